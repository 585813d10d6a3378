//! The selection of hosts that leave the cluster, which the address stores: `failed=1&action=drain`, or
//! `failed=1&on=7:2,8:0` if VM 7 runs on host 2 and VM 8 is down.

use headroom::model::{HostState, Plan};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::ask::what_if::RemoveHosts;
use crate::kit::{Segment, segmented, sends};
use crate::report::change::hosts_of;
use crate::report::what_if::departure::Event;
use crate::state::Look;

/// More hosts than this are chosen from a menu.
const MAX_BUTTONS: usize = 16;

/// Each event with its value in the address, its button and the label of the hosts.
const EVENTS: [(Event, &str, &str, &str); 3] = [
    (Event::Fail, "fail", "It failed", "Hosts that are down"),
    (Event::Drain, "drain", "Drain it", "Hosts to drain"),
    (Event::Retire, "retire", "Retire it", "Hosts to retire"),
];

/// A host of the plan.
#[derive(Clone, PartialEq)]
pub struct Host {
    /// Its number, from 1.
    pub number: u32,
    pub label: String,
    pub is_offline: bool,
}

/// All hosts of a plan.
pub fn hosts(plan: &Plan) -> Vec<Host> {
    let all = (1..).zip(hosts_of(plan));
    all.map(|(number, (name, group))| Host {
        number,
        label: plan.short_host_name(&name).to_owned(),
        is_offline: group.state == HostState::Offline,
    })
    .collect()
}

/// Reads the address.
pub fn from_look(look: &Look) -> RemoveHosts {
    let event = EVENTS
        .iter()
        .find(|(_, key, ..)| look.param("action") == Some(key));
    let correction = |text: &str| {
        let (vm, host) = text.split_once(':')?;
        Some((
            vm.parse().ok()?,
            Some(host.parse().ok()?).filter(|host| *host > 0),
        ))
    };
    RemoveHosts {
        event: event.map_or(Event::Fail, |(event, ..)| *event),
        hosts: look.failed.clone(),
        corrections: look
            .param("on")
            .unwrap_or_default()
            .split(',')
            .filter_map(correction)
            .collect(),
    }
}

/// The address of a selection.
pub fn to_look(choice: RemoveHosts) -> Look {
    let event = EVENTS
        .iter()
        .skip(1)
        .find(|(event, ..)| *event == choice.event);
    let mut params =
        Vec::from_iter(event.map(|(_, key, ..)| ("action".to_owned(), (*key).to_owned())));
    if !choice.corrections.is_empty() {
        let each = choice
            .corrections
            .iter()
            .map(|(vm, host)| format!("{vm}:{}", host.unwrap_or(0)));
        params.push(("on".to_owned(), Vec::from_iter(each).join(",")));
    }
    Look {
        view: "down".to_owned(),
        failed: choice.hosts,
        params,
    }
}

/// The selection with the hosts that the inventory already lists as down.
pub fn with_offline(mut choice: RemoveHosts, hosts: &[Host]) -> RemoveHosts {
    for host in hosts.iter().filter(|host| host.is_offline) {
        if choice.event == Event::Fail && !choice.hosts.contains(&host.number) {
            choice.hosts.push(host.number);
        }
    }
    choice
}

/// The controls. Any change drops the corrections, which apply to one failure.
pub fn controls(choice: &RemoveHosts, hosts: &[Host], onchange: &Callback<RemoveHosts>) -> Html {
    let event = choice.event;
    let selected: Vec<u32> = hosts
        .iter()
        .map(|host| host.number)
        .filter(|host| choice.hosts.contains(host))
        .collect();
    let segments = EVENTS.map(|(own, _, label, _)| Segment {
        label: html! { label },
        is_selected: own == event,
        onclick: sends(
            onchange,
            RemoveHosts {
                event: own,
                hosts: selected.clone(),
                corrections: Vec::new(),
            },
        ),
    });
    let toggle = onchange.reform(move |host: u32| {
        let mut hosts = selected.clone();
        hosts.retain(|other| *other != host);
        hosts.extend((!selected.contains(&host)).then_some(host));
        RemoveHosts {
            event,
            hosts,
            corrections: Vec::new(),
        }
    });
    let is_fixed = |host: &Host| host.is_offline && event == Event::Fail;
    let is_selected = |host: &Host| is_fixed(host) || choice.hosts.contains(&host.number);
    let (shown, listed): (Vec<&Host>, Vec<&Host>) = hosts
        .iter()
        .partition(|host| hosts.len() <= MAX_BUTTONS || is_selected(host));
    let button = |host: &&Host| {
        html! {
            <button type="button" aria-pressed={is_selected(host).to_string()} disabled={is_fixed(host)}
                title={is_fixed(host).then_some("Offline in the inventory")} onclick={sends(&toggle, host.number)}>{ &host.label }</button>
        }
    };
    let add = toggle.reform(|event: web_sys::Event| {
        let menu = event.target_unchecked_into::<HtmlSelectElement>();
        let host = menu.value().parse().unwrap_or_default();
        menu.set_value("");
        host
    });
    let label = EVENTS
        .iter()
        .find(|(own, ..)| *own == event)
        .map_or("", |(.., label)| *label);
    html! {
        <section class="card host-choice" aria-label="Selection">
            <div><small aria-hidden="true">{ "Situation" }</small>{ segmented("Situation", segments) }</div>
            <div>
                <small aria-hidden="true">{ label }</small>
                <div class="inline" role="group" aria-label={label}>
                    if !listed.is_empty() {
                        <select aria-label="Select a host" onchange={add}>
                            <option value="" selected=true>{ "Select a host" }</option>
                            { for listed.iter().map(|host| html! { <option value={host.number.to_string()}>{ &host.label }</option> }) }
                        </select>
                    }
                    if !shown.is_empty() { <div class="seg">{ for shown.iter().map(button) }</div> }
                </div>
            </div>
        </section>
    }
}
