//! Notifications, and the banners about the origin of the open plan.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use headroom::base::Status;
use yew::prelude::*;

use crate::browser::page::take_new_version;
use crate::dialogs::unsaved::download_unsaved;
use crate::kit::{Icon, icon, sends};
use crate::page::{Opened, Page};
use crate::state::{Action, AddressWarning, Notice, Offer, Origin, Tone, example};

/// How long a confirmation stays, in milliseconds. One with a button to act on stays longer.
fn duration(notice: &Notice) -> u32 {
    match notice.offer {
        None | Some(Offer::StartAfresh) => 5_000,
        Some(_) => 12_000,
    }
}

/// Dismisses a confirmation after its time.
#[hook]
pub fn use_passing(notices: &[Notice], dispatch: &Callback<Action>) {
    let dispatch = dispatch.clone();
    let shown = (notices.len(), notices.last().cloned());
    use_effect_with(shown, move |(number, shown)| {
        let passing = shown.as_ref().filter(|notice| notice.is_passing());
        let dismiss = Action::Dismiss(number.saturating_sub(1));
        let timer =
            passing.map(|notice| Timeout::new(duration(notice), move || dispatch.emit(dismiss)));
        move || drop(timer)
    });
}

/// The newest message, at the bottom.
pub fn notices(page: Page<'_>) -> Html {
    let model = page.model;
    html! {
        <div class="notices">
            if model.is_shared() {
                { shared_banner(page) }
            }
            <div class="toasts" role="status">
                { for model.notices.iter().enumerate().next_back().map(|(at, notice)| one(page, at, notice)) }
            </div>
        </div>
    }
}

fn one(page: Page<'_>, at: usize, notice: &Notice) -> Html {
    let tone = (notice.tone == Tone::Failure).then_some("is-wrong");
    let waiting = match at {
        1 => "1 more message is waiting.".to_owned(),
        more => format!("{more} more messages are waiting."),
    };
    html! {
        <div class={classes!("notice", tone)}>
            { if notice.tone == Tone::Failure { icon(Status::Broken) } else { Icon::Info.html() } }
            <div class="notice-text">
                <p>{ &notice.text }</p>
                { for notice.details.iter().map(|text| html! { <p class="soft">{ text }</p> }) }
                if at > 0 {
                    <p class="caption">{ waiting }</p>
                }
            </div>
            if let Some(offer) = notice.offer {
                <button type="button" onclick={on_offer(page, offer, at)}>{ words(offer) }</button>
            }
            <button type="button" class="quiet" onclick={sends(page.dispatch, Action::Dismiss(at))}
                aria-label="Dismiss this message">{ "✕" }</button>
        </div>
    }
}

fn words(offer: Offer) -> &'static str {
    match offer {
        Offer::StartAfresh => "Start over",
        Offer::Undo => "Undo",
        Offer::Versions => "Saved plans",
        Offer::Download => "Download",
        Offer::NewVersion => "Reload",
    }
}

fn on_offer(page: Page<'_>, offer: Offer, at: usize) -> Callback<MouseEvent> {
    let dispatch = page.dispatch.clone();
    match offer {
        Offer::Versions => sends(page.open, Opened::Versions),
        Offer::Download => Callback::from(move |_| download_unsaved(&dispatch)),
        Offer::NewVersion => Callback::from(|_| take_new_version()),
        Offer::Undo => Callback::from(move |_| {
            dispatch.emit(Action::Dismiss(at));
            dispatch.emit(Action::Undo);
        }),
        Offer::StartAfresh => Callback::from(move |_| {
            dispatch.emit(Action::Dismiss(at));
            let notice = Notice::note("Opened the example. Undo restores your plan.");
            let plan = Rc::new(example::plan());
            dispatch.emit(Action::Open(plan, notice.offering(Offer::Undo)));
        }),
    }
}

/// The banner for an address that does not contain what its sender saw.
pub fn address_warning(page: Page<'_>) -> Html {
    let model = page.model;
    let Some(warning) = &model.warning else {
        return Html::default();
    };
    let no_cluster = "The address contains no cluster.";
    let (result, reason) = match warning {
        AddressWarning::Unknown(_) => (
            "The cluster in this address is not available in this browser.",
            "It was saved in another browser, or deleted.",
        ),
        AddressWarning::NoFleet => ("These are your own clusters.", no_cluster),
        AddressWarning::NoPlan(Origin::Own) => ("This is your own plan.", no_cluster),
        AddressWarning::NoPlan(Origin::Shared) => {
            ("This plan is from an earlier link.", no_cluster)
        }
        AddressWarning::NoPlan(Origin::Example | Origin::Blank) => {
            ("This is an example.", no_cluster)
        }
    };
    html! {
        <section class="address-warning no-print" aria-label="About this address">
            { Icon::Info.html() }
            <p><b>{ result }</b>{ format!(" {reason} Ask the sender to use Share.") }</p>
            if !model.is_unknown_address() {
                <button type="button" class="quiet" onclick={sends(page.dispatch, Action::DismissWarning)}
                    aria-label="Hide this note">{ "✕" }</button>
            }
        </section>
    }
}

/// The banner of a plan that was opened from a link.
fn shared_banner(page: Page<'_>) -> Html {
    let own = page.model.own_plan();
    // The example does not count as a plan of the user.
    let has_own = own.is_some_and(|own| **own != example::plan());
    let (text, back) = match own {
        Some(_) if has_own => ("Your own plan is unchanged", "Back to my plan"),
        Some(_) => ("It is not saved in this browser", "Show the example"),
        None => (
            "Your own plan could not be read and is unchanged",
            "Close and show the example",
        ),
    };
    html! {
        <section class="notice shared" aria-label="Shared plan">
            { Icon::Link.html() }
            <p class="notice-text">
                { format!("Shared plan. {text}. Edits change only the link until you save a copy.") }
            </p>
            <button type="button" onclick={sends(page.dispatch, Action::KeepCopy)}>
                { "Save a copy" }
            </button>
            if has_own {
                <button type="button" onclick={page.go("compare")}>{ "Compare with my plan" }</button>
            }
            <button type="button" onclick={sends(page.dispatch, Action::BackToMine)}>{ back }</button>
        </section>
    }
}
