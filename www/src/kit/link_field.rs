//! The one input for the migration links of a plan.

use headroom_model::model::Plan;
use headroom_model::settings::EffectiveNetwork;
use headroom_model::units::{BitRate, parse_links};
use headroom_text::report::migration::link_speeds::gigabits;
use yew::prelude::*;

use super::inputs::{FormErrors, TextInput};
use crate::shared::Shared;
use crate::state::{Action, Edit, Patch};

pub const ID: &str = "migration-link";

/// The text for the plan's links. It is empty if the plan specifies neither their speed nor their number.
pub fn text(plan: &Plan) -> String {
    let has_speed = plan.network.link_speed.is_some() && !plan.has_guessed_link();
    if !has_speed && plan.network.links.is_none() {
        return String::new();
    }
    effective_text(plan)
}

fn effective_text(plan: &Plan) -> String {
    let network = EffectiveNetwork::from_plan(plan);
    match (network.links.value, gigabits(network.link_speed.value)) {
        (..=1, speed) => speed,
        (links, speed) => format!("{links} × {speed}"),
    }
}

/// Sets the plan's links from a typed text. The error says how to correct it.
pub fn apply(plan: &mut Plan, typed: &str) -> Result<(), String> {
    let typed = typed.trim();
    if typed == text(plan) {
        return Ok(());
    }
    let (links, speed) = parse(typed)?.unzip();
    plan.network.links = links.flatten();
    plan.set_link_speed(speed);
    Ok(())
}

/// The number and the speed of the links, or `None` for an empty text.
fn parse(typed: &str) -> Result<Option<(Option<u32>, BitRate)>, String> {
    let typed = Some(typed.trim()).filter(|typed| !typed.is_empty());
    match typed.map(parse_links).transpose().map_err(|error| error.to_string())? {
        Some((_, speed)) if speed == BitRate::from_gigabits(0) => {
            Err("Enter a speed above zero.".to_owned())
        }
        links => Ok(links),
    }
}

/// The input with its hint. An empty one shows the value that `plan` assumes.
pub fn input(
    value: &str,
    plan: Option<&Plan>,
    errors: &FormErrors,
    oninput: Callback<String>,
) -> Html {
    let placeholder = plan.map_or(String::new(), |plan| {
        let origin = if plan.network.ports.is_empty() { "assumed" } else { "from the ports" };
        format!("{} ({origin})", effective_text(plan))
    });
    let input = TextInput::new(ID, "Migration link", value, oninput).unit("Gbit/s").for_text();
    html! {
        <div class="link-field">
            { input.placeholder(&placeholder).labeled(errors) }
            <small class="no-print">{ "Such as 2.5, 10 or 2 × 25" }</small>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct LinkFieldProps {
    pub plan: Shared<Plan>,
    /// Counts plan changes other than typing. A new epoch discards the typed text.
    pub epoch: u32,
    pub dispatch: Callback<Action>,
}

/// The input as an editor of the open plan.
#[component]
pub fn LinkField(props: &LinkFieldProps) -> Html {
    // The text as typed, and the epoch that it belongs to.
    let draft = use_state(|| None::<(String, u32)>);
    let saved = text(&props.plan);
    let typed = draft.as_ref().filter(|(_, epoch)| *epoch == props.epoch);
    let value = typed.map_or(saved.as_str(), |(typed, _)| typed);
    let mut errors = FormErrors::default();
    if typed.is_some() && value.trim() != saved {
        errors.check(ID, parse(value));
    }
    let oninput = {
        let (epoch, draft) = (props.epoch, draft.setter());
        props.dispatch.reform(move |typed: String| {
            draft.set(Some((typed.clone(), epoch)));
            if parse(&typed).is_err() {
                return Action::RevertKeystrokes;
            }
            Action::Edit(Edit::Keystroke(Patch::new(move |plan| drop(apply(plan, &typed)))))
        })
    };
    let end_typing = props.dispatch.reform(|_| Action::EndTyping);
    html! {
        <div data-edits-plan="" onfocusin={end_typing.clone()} onfocusout={end_typing}>
            { input(value, Some(&props.plan), &errors, oninput) }
            if errors.first_id().is_some() {
                <small><b>{ "Outdated: " }</b>{ format!("The times are for {} Gbit/s.", effective_text(&props.plan)) }</small>
            }
        </div>
    }
}
