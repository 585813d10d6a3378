//! Notifications, and the banners about the origin of the open plan.

use gloo_timers::callback::Timeout;
use headroom_model::base::Status;
use yew::prelude::*;

use crate::browser::address::{self, Address};
use crate::browser::dom::activate_new_version;
use crate::browser::storage::keep_copy;
use crate::dialogs::unsaved::{allow_storage, download_unsaved};
use crate::example;
use crate::kit::{Icon, icon, sends};
use crate::page::{Opened, Page};
use crate::state::{Action, AddressWarning, Notice, NoticeButton, Origin, Tone};

/// How long a confirmation stays, in milliseconds. One with a button to act on stays longer.
fn duration_ms(notice: &Notice) -> u32 {
    match notice.button {
        None | Some(NoticeButton::StartOver) => 5_000,
        Some(_) => 12_000,
    }
}

/// Dismisses the newest notice after a timeout, if it is transient.
#[hook]
pub fn use_auto_dismiss(notices: &[Notice], dispatch: &Callback<Action>) {
    let dispatch = dispatch.clone();
    let deps = (notices.len(), notices.last().cloned());
    use_effect_with(deps, move |(count, newest)| {
        let transient = newest.as_ref().filter(|notice| notice.is_transient());
        let dismiss = Action::DismissNotice(count.saturating_sub(1));
        let timer = transient
            .map(|notice| Timeout::new(duration_ms(notice), move || dispatch.emit(dismiss)));
        move || drop(timer)
    });
}

/// Renders the shared-plan banner and the newest notice at the bottom of the window.
pub fn notices(page: Page<'_>) -> Html {
    let model = page.model;
    html! {
        <div class="notices">
            if model.is_shared() && model.route().section != crate::routes::Section::Update {
                { shared_banner(page) }
            }
            <div class="toasts" role="status">
                { for model.notices.iter().enumerate().next_back().map(|(index, notice)| toast(page, index, notice)) }
            </div>
        </div>
    }
}

/// Renders one notice. Its `index` is also the number of older notices waiting behind it.
fn toast(page: Page<'_>, index: usize, notice: &Notice) -> Html {
    let tone = (notice.tone == Tone::Failure).then_some("is-wrong");
    let waiting = match index {
        1 => "1 more message is waiting.".to_owned(),
        more => format!("{more} more messages are waiting."),
    };
    html! {
        <div class={classes!("notice", tone)}>
            { if notice.tone == Tone::Failure { icon(Status::Broken) } else { Icon::Info.html() } }
            <div class="notice-text">
                <p>{ &notice.text }</p>
                { for notice.details.iter().map(|text| html! { <p class="soft">{ text }</p> }) }
                if index > 0 {
                    <p class="caption">{ waiting }</p>
                }
            </div>
            if let Some(offer) = notice.button {
                <button type="button" onclick={on_offer(page, offer, index)}>{ offer_label(offer) }</button>
            }
            <button type="button" class="quiet" onclick={sends(page.dispatch, Action::DismissNotice(index))}
                aria-label="Dismiss this message">{ "✕" }</button>
        </div>
    }
}

fn offer_label(offer: NoticeButton) -> &'static str {
    match offer {
        NoticeButton::StartOver => "Start over",
        NoticeButton::Undo => "Undo",
        NoticeButton::Versions => "Saved plans",
        NoticeButton::Download => "Download",
        NoticeButton::AllowStorage => "Save in this browser",
        NoticeButton::NewVersion => "Reload",
    }
}

fn on_offer(page: Page<'_>, offer: NoticeButton, index: usize) -> Callback<MouseEvent> {
    let dispatch = page.dispatch.clone();
    match offer {
        NoticeButton::Versions => sends(page.open, Opened::Versions),
        NoticeButton::Download => Callback::from(move |_| download_unsaved(&dispatch)),
        NoticeButton::AllowStorage => {
            let place = page.model.place();
            Callback::from(move |_| allow_storage(&place, &dispatch))
        }
        NoticeButton::NewVersion => Callback::from(|_| activate_new_version()),
        NoticeButton::Undo => Callback::from(move |_| {
            dispatch.emit(Action::DismissNotice(index));
            dispatch.emit(Action::UndoNotice);
        }),
        NoticeButton::StartOver => Callback::from(move |_| {
            dispatch.emit(Action::DismissNotice(index));
            dispatch.emit(Action::StartOver);
        }),
    }
}

/// The whole view for a URL with the ID of a plan or fleet that this browser lacks.
pub fn missing_plan(page: Page<'_>) -> Html {
    html! {
        <section class="card empty-state" aria-label="About this address">
            <span class="emblem">{ Icon::Link.html() }</span>
            <h1>{ "The cluster in this address is not available in this browser" }</h1>
            <p>
                { "It was saved in another browser, or deleted. Ask the sender to use Share, which \
                   puts the whole cluster into a link." }
            </p>
            <a class="button" href={page.href("new")} onclick={page.on_link("new")}>{ "Check my cluster" }</a>
        </section>
    }
}

/// The banner for a URL that does not contain the plan or fleet that its sender had open.
pub fn address_warning(page: Page<'_>) -> Html {
    let model = page.model;
    let Some(warning) = &model.address_warning else {
        return Html::default();
    };
    let no_cluster = "The address contains no cluster.";
    let (result, reason) = match warning {
        AddressWarning::Unknown(_) => return Html::default(),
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
            <button type="button" class="quiet" onclick={sends(page.dispatch, Action::DismissWarning)}
                aria-label="Hide this note">{ "✕" }</button>
        </section>
    }
}

/// The banner of the user's own address, whose plan differs from the saved one. Either may be the newer.
fn other_version_banner(page: Page<'_>) -> Html {
    let (place, view_state) = (page.model.place(), page.model.view_state.clone());
    let newer = Address { place, view_state, ..Address::default() }.fragment();
    html! {
        <section class="notice shared" aria-label="Another version">
            { Icon::Link.html() }
            <p class="notice-text">
                { "This version of your plan differs from the one in this browser. Until you save a copy, your edits are kept only in this page's address." }
            </p>
            <button type="button" onclick={move |_| address::navigate(&newer)}>{ "Open the saved plan" }</button>
            <button type="button" onclick={sends(page.dispatch, keep_copy())}>{ "Save a copy" }</button>
        </section>
    }
}

/// The banner of a plan that was opened from a link.
fn shared_banner(page: Page<'_>) -> Html {
    if page.model.document().newer.is_some() {
        return other_version_banner(page);
    }
    let own_plan = page.model.own_plan();
    // The example does not count as a plan of the user.
    let has_own_plan = own_plan.is_some_and(|own_plan| **own_plan != example::plan());
    let (text, back_label) = match own_plan {
        Some(_) if has_own_plan => ("Your own plan is unchanged", "Back to my plan"),
        Some(_) => ("It is not saved in this browser", "Show the example"),
        None => ("Your own plan could not be read and is unchanged", "Close and show the example"),
    };
    html! {
        <section class="notice shared" aria-label="Shared plan">
            { Icon::Link.html() }
            <p class="notice-text">
                { format!("Shared plan. {text}. Until you save a copy, your edits are kept only in this page's address.") }
            </p>
            <button type="button" onclick={sends(page.dispatch, keep_copy())}>
                { "Save a copy" }
            </button>
            if has_own_plan {
                <button type="button" onclick={page.go_to("compare")}>{ "Update my plan…" }</button>
            }
            <button type="button" onclick={sends(page.dispatch, Action::CloseShared)}>{ back_label }</button>
        </section>
    }
}
