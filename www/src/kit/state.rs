//! Statuses and check states. Each has its own shape and word, so color is never the only signal.

use headroom_assess::assess::checks::{CheckState, Summary};
use headroom_model::base::Status;
use yew::prelude::*;

/// The icon of a status.
pub fn icon(tone: Status) -> Html {
    let path = match tone {
        Status::Ok => "m8 12.3 2.8 2.8L16 9.5",
        Status::Tight => "M12 7.5V13M12 16.5v.1",
        Status::Broken => "m8.5 8.5 7 7m0-7-7 7",
        Status::Unknown => "M9.5 9.7a2.5 2.5 0 1 1 3.6 2.2c-.7.4-1.1.8-1.1 1.6M12 16.6v.1",
    };
    circle_icon(tone.key(), path)
}

fn circle_icon(class: &'static str, path: &'static str) -> Html {
    html! {
        <svg class={classes!("i", "icon", class)} viewBox="0 0 24 24" aria-hidden="true">
            <circle cx="12" cy="12" r="9.5" /><path d={path} />
        </svg>
    }
}

/// An icon and a text in the color of a status.
pub fn status_text(tone: Status, text: &str) -> Html {
    html! { <span class={classes!("status", tone.key())}>{ icon(tone) }{ text.to_owned() }</span> }
}

/// An icon and a text on a tinted background.
pub fn pill(tone: Status, text: &str) -> Html {
    html! { <span class={classes!("pill", tone.key())}>{ icon(tone) }{ text.to_owned() }</span> }
}

/// A large value with its unit, and optionally a second one of the same size.
pub fn hero(
    class: Option<&'static str>,
    [value, unit]: [&String; 2],
    second: Option<&[String; 2]>,
) -> Html {
    let figure =
        |value: &String, unit: &String| html! { <>{ value }{ " " }<span>{ unit }</span></> };
    html! {
        <p class={classes!("hero", class, second.map(|_| "is-pair"))}>
            if let Some([second_value, second_unit]) = second {
                <b>{ figure(value, unit) }</b>{ " " }<b>{ figure(second_value, second_unit) }</b>
            } else {
                { figure(value, unit) }
            }
        </p>
    }
}

/// The status of a plan.
pub fn status_pill(summary: &Summary) -> Html {
    pill(summary.status.tone(), &summary.label)
}

/// The class that colors a check state.
pub fn check_class(state: CheckState) -> &'static str {
    match state {
        CheckState::Pass => Status::Ok.key(),
        CheckState::Fail => Status::Broken.key(),
        CheckState::Unconfirmed => Status::Unknown.key(),
        CheckState::Assumed => "assumed",
        CheckState::NotApplicable => "none",
    }
}

/// The icon of a check state.
pub fn check_icon(state: CheckState) -> Html {
    match state {
        CheckState::Pass => icon(Status::Ok),
        CheckState::Fail => icon(Status::Broken),
        CheckState::Unconfirmed => icon(Status::Unknown),
        CheckState::Assumed => circle_icon("assumed", "m8 12.3 2.8 2.8L16 9.5"),
        CheckState::NotApplicable => circle_icon("none", "M8 12h8"),
    }
}

/// The class and the icon of a check's result.
pub fn check_style(check: &headroom_assess::assess::checks::Check) -> (&'static str, Html) {
    if check.is_overcommitted() {
        (Status::Tight.key(), icon(Status::Tight))
    } else {
        (check_class(check.state), check_icon(check.state))
    }
}

/// A check's result as an icon and a word.
pub fn check_state(check: &headroom_assess::assess::checks::Check) -> Html {
    let (class, icon) = check_style(check);
    html! { <span class={classes!("status", class)}>{ icon }{ check.state_label() }</span> }
}
