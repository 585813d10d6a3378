//! Selects the hosts that fail, are drained or are retired.
//!
//! The URL stores the selection, as in `failed=1&action=drain`. It also stores *corrections*, with
//! which the user overrides a VM's predicted host. For example, `failed=1&on=7:2,8:0` means that VM
//! 7 runs on host 2 and VM 8 is down.

use headroom_model::model::{HostState, Plan};
use headroom_text::report::change::hosts_of;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::kit::{Segment, patches, segmented, sends};
use crate::report::what_if::departure::DepartureKind;
use crate::requests::what_if::RemoveHosts;
use crate::state::{Action, Patch, ViewState};

/// More hosts than this are chosen from a menu.
const MAX_BUTTONS: usize = 16;

/// Each event with its URL value, its button label and the label of the host selector.
const EVENTS: [(DepartureKind, &str, &str, &str); 3] = [
    (DepartureKind::Fail, "fail", "It failed", "Hosts that are down"),
    (DepartureKind::Drain, "drain", "Drain it", "Hosts to drain"),
    (DepartureKind::Retire, "retire", "Retire it", "Hosts to retire"),
];

/// A host of the plan.
#[derive(Clone, PartialEq)]
pub struct Host {
    /// The 1-based position in the plan.
    pub number: u32,
    pub label: String,
    pub is_offline: bool,
}

/// All hosts of a plan.
pub fn hosts(plan: &Plan) -> Vec<Host> {
    let numbered = (1..).zip(hosts_of(plan));
    numbered
        .map(|(number, (name, group))| Host {
            number,
            label: plan.short_host_name(&name).to_owned(),
            is_offline: group.state == HostState::Offline,
        })
        .collect()
}

/// Decodes the selection from the URL parameters.
pub fn from_view_state(view_state: &ViewState) -> RemoveHosts {
    let event = EVENTS.iter().find(|(_, key, ..)| view_state.param("action") == Some(key));
    let parse_correction = |text: &str| {
        let (vm, host) = text.split_once(':')?;
        Some((vm.parse().ok()?, Some(host.parse().ok()?).filter(|host| *host > 0)))
    };
    RemoveHosts {
        event: event.map_or(DepartureKind::Fail, |(event, ..)| *event),
        hosts: view_state.failed.clone(),
        corrections: view_state
            .param("on")
            .unwrap_or_default()
            .split(',')
            .filter_map(parse_correction)
            .collect(),
    }
}

/// Encodes a selection for the URL. The first event is the default, and is omitted.
pub fn to_view_state(choice: RemoveHosts) -> ViewState {
    let event = EVENTS.iter().skip(1).find(|(event, ..)| *event == choice.event);
    let mut params =
        Vec::from_iter(event.map(|(_, key, ..)| ("action".to_owned(), (*key).to_owned())));
    if !choice.corrections.is_empty() {
        let entries =
            choice.corrections.iter().map(|(vm, host)| format!("{vm}:{}", host.unwrap_or(0)));
        params.push(("on".to_owned(), Vec::from_iter(entries).join(",")));
    }
    ViewState { view: "down".to_owned(), failed: choice.hosts, params }
}

/// The action that changes the selection in the URL.
pub fn edit(patch: Patch<RemoveHosts>) -> Action {
    Action::edit_view(move |view| {
        let mut choice = from_view_state(view);
        patch.apply(&mut choice);
        *view = to_view_state(choice);
    })
}

/// Adds the inventory's offline hosts to the selection, if the event is a failure.
pub fn with_offline(mut choice: RemoveHosts, hosts: &[Host]) -> RemoveHosts {
    for host in hosts.iter().filter(|host| host.is_offline) {
        if choice.event == DepartureKind::Fail && !choice.hosts.contains(&host.number) {
            choice.hosts.push(host.number);
        }
    }
    choice
}

/// Any change of the selection drops the corrections, which apply to only one failure.
fn selection_edits(
    hosts: &[Host],
    onchange: &Callback<Patch<RemoveHosts>>,
) -> Callback<Patch<RemoveHosts>> {
    let numbers = 1..=hosts.len() as u32;
    patches(onchange, move |choice, patch: Patch<RemoveHosts>| {
        patch.apply(choice);
        choice.hosts.retain(|host| numbers.contains(host));
        choice.corrections.clear();
    })
}

/// A callback that selects a host by its number, or deselects it.
pub fn toggle(hosts: &[Host], onchange: &Callback<Patch<RemoveHosts>>) -> Callback<u32> {
    patches(&selection_edits(hosts, onchange), |choice, host: u32| {
        if choice.hosts.contains(&host) {
            choice.hosts.retain(|other| *other != host);
        } else {
            choice.hosts.push(host);
        }
    })
}

/// Renders the event and host selectors.
pub fn controls(
    choice: &RemoveHosts,
    hosts: &[Host],
    onchange: &Callback<Patch<RemoveHosts>>,
) -> Html {
    let event = choice.event;
    let (toggle, onchange) = (toggle(hosts, onchange), selection_edits(hosts, onchange));
    let segments = EVENTS.map(|(option, _, label, _)| Segment {
        label: html! { label },
        is_selected: option == event,
        onclick: patches(&onchange, move |choice, _| choice.event = option),
    });
    let is_locked = |host: &Host| host.is_offline && event == DepartureKind::Fail;
    let is_selected = |host: &Host| is_locked(host) || choice.hosts.contains(&host.number);
    let (as_buttons, in_menu): (Vec<&Host>, Vec<&Host>) =
        hosts.iter().partition(|host| hosts.len() <= MAX_BUTTONS || is_selected(host));
    let button = |host: &&Host| {
        html! {
            <button type="button" aria-pressed={is_selected(host).to_string()} disabled={is_locked(host)}
                title={is_locked(host).then_some("Offline in the inventory")} onclick={sends(&toggle, host.number)}>{ &host.label }</button>
        }
    };
    let add = toggle.reform(|event: web_sys::Event| {
        let menu = event.target_unchecked_into::<HtmlSelectElement>();
        let host = menu.value().parse().unwrap_or_default();
        menu.set_value("");
        host
    });
    let label =
        EVENTS.iter().find(|(option, ..)| *option == event).map_or("", |(.., label)| *label);
    html! {
        <section class="card host-choice" aria-label="Selection">
            <div><small aria-hidden="true">{ "Situation" }</small>{ segmented("Situation", segments) }</div>
            <div>
                <small aria-hidden="true">{ label }</small>
                <div class="inline" role="group" aria-label={label}>
                    if !in_menu.is_empty() {
                        <select aria-label="Select a host" onchange={add}>
                            <option value="" selected=true>{ "Select a host" }</option>
                            { for in_menu.iter().map(|host| html! { <option value={host.number.to_string()}>{ &host.label }</option> }) }
                        </select>
                    }
                    if !as_buttons.is_empty() { <div class="seg">{ for as_buttons.iter().map(button) }</div> }
                </div>
            </div>
        </section>
    }
}
