//! The table row of a host, VM or group, with its expandable details.

use std::collections::BTreeSet;
use std::rc::Rc;

use headroom::base::words::counted;
use headroom::model::{HostGroup, Plan, Power, VmGroup};
use headroom::settings::choices::Choice;
use yew::prelude::*;

use super::field_list::FieldList;
use super::inputs::Inputs;
use super::layout::{Headed, details};
use crate::ask::inventory::ReadRows;
use crate::browser::page::focus_soon;
use crate::browser::worker::ask_aside;
use crate::kit::Icon;
use crate::state::open::Arrived;
use crate::state::{Action, Edit, Field, Groups, Notice, Path, cells, has_titles};

/// The headers of the read-only columns that summarize a row's details.
pub fn summary_headers(groups: Groups) -> [&'static str; 3] {
    match groups {
        Groups::Hosts => ["Host reserve", "Location", "State"],
        Groups::Vms => ["Runs on", "HA priority", "Rules"],
    }
}

/// The cells below [`summary_headers`].
pub fn summary_texts(groups: Groups, at: usize, plan: &Plan) -> Option<[String; 3]> {
    match groups {
        Groups::Hosts => plan.hosts.get(at).map(|host| host_summary(plan, at, host)),
        Groups::Vms => plan.vms.get(at).map(|vm| vm_summary(plan, vm)),
    }
}

fn summary(groups: Groups, at: usize, plan: &Plan) -> Html {
    let texts = summary_texts(groups, at, plan);
    let cell = |text: String| {
        html! { <span class="row-fact">{ if text.is_empty() { "–".to_owned() } else { text } }</span> }
    };
    html! { <>{ for texts.into_iter().flatten().map(cell) }</> }
}

fn joined<'a>(names: impl Iterator<Item = &'a String>) -> String {
    names.map(String::as_str).collect::<Vec<_>>().join(", ")
}

fn host_summary(plan: &Plan, at: usize, host: &HostGroup) -> [String; 3] {
    [
        Field::Host(at, "hosts[].reserveMib").show(plan).text,
        joined(host.site.iter().chain(&host.fault_domain)),
        host.state.word().label.to_owned(),
    ]
}

fn vm_summary(plan: &Plan, vm: &VmGroup) -> [String; 3] {
    let hosts = vm.current_hosts.iter().filter(|host| !host.is_empty());
    let hosts: BTreeSet<&String> = hosts.collect();
    let runs_on = match hosts.len() {
        0 | 1 => plan.short_host_name(&joined(hosts.into_iter())).to_owned(),
        number => counted(number as u64, "host", "hosts"),
    };
    let restart = match vm.priority {
        _ if vm.power == Power::Stopped => "Stopped",
        _ if !vm.restarts() => "No restart",
        priority => priority.word().label,
    };
    let rules = vm.rules.iter().chain(&vm.anti_affinity).chain(&vm.affinity);
    [runs_on, restart.to_owned(), joined(rules)]
}

/// A row of a table.
#[derive(Properties)]
pub struct GroupRowProps {
    /// Which table.
    pub groups: Groups,
    /// The position of the row.
    pub at: usize,
    /// The inputs.
    pub inputs: Inputs,
}

impl PartialEq for GroupRowProps {
    /// A row changes with its group, its messages and the platform's defaults.
    fn eq(&self, other: &GroupRowProps) -> bool {
        let (here, there) = (&self.inputs, &other.inputs);
        if (self.groups, self.at) == (other.groups, other.at) && here == there {
            return true;
        }
        let is_same_group = match self.groups {
            Groups::Hosts => {
                here.plan.hosts.get(self.at) == there.plan.hosts.get(self.at)
                    && here.messages.of_host(self.at) == there.messages.of_host(self.at)
            }
            Groups::Vms => {
                here.plan.vms.get(self.at) == there.plan.vms.get(self.at)
                    && here.messages.of_vm(self.at) == there.messages.of_vm(self.at)
            }
        };
        (self.groups, self.at) == (other.groups, other.at)
            && is_same_group
            && here.plan.platform == there.plan.platform
            && (here.epoch, here.aim) == (there.epoch, there.aim)
            && here.dispatch == there.dispatch
    }
}

/// A row that can be unfolded.
#[component]
pub fn GroupRow(props: &GroupRowProps) -> Html {
    let (groups, at, inputs) = (props.groups, props.at, &props.inputs);
    let (kind, name) = name_of(groups, at, &inputs.plan);
    let is_open = use_open(&name, inputs.epoch);
    let fields = |paths: &[Path]| paths.iter().map(|path| groups.field(at, path)).collect();
    let parts = details(groups).iter();
    let parts: Headed<Field> = parts
        .map(|(title, paths)| (*title, fields(paths)))
        .collect();
    let behind: Vec<Field> = parts
        .iter()
        .flat_map(|(_, fields)| fields)
        .copied()
        .collect();
    let aimed = inputs.aim.filter(|(field, _)| behind.contains(field));
    {
        let is_open = is_open.setter();
        use_effect_with(aimed, move |aimed| {
            if aimed.is_some() {
                is_open.set(true);
            }
        });
    }
    let (class, state) = match inputs.messages.worst(&behind) {
        None => (None, ""),
        Some(true) => (Some("is-wrong"), ", has an error"),
        Some(false) => (Some("is-doubtful"), ", has a warning"),
    };
    let toggle = {
        let is_open = is_open.clone();
        Callback::from(move |_: MouseEvent| is_open.set(!*is_open))
    };
    let column = |(number, path): (usize, Path)| {
        html! {
            <div class="cell" onpaste={on_paste(props, number)}>{ inputs.input(groups.field(at, path), true) }</div>
        }
    };
    html! {
        <div class="row" role="group" aria-label={format!("{kind} {name}")}>
            { for groups.columns().into_iter().enumerate().map(column) }
            { summary(groups, at, &inputs.plan) }
            <button type="button" class={classes!("unfold", class)} aria-expanded={is_open.to_string()}
                aria-label={format!("More about {name}{state}")} onclick={toggle}>
                if class.is_some() {
                    { "!" }
                }
                { Icon::Dropdown.html() }
            </button>
            if *is_open {
                <div class="row-more">
                    <FieldList groups={parts} inputs={inputs.clone()} actions={buttons(props, &name)} />
                </div>
            }
        </div>
    }
}

/// The kind and the name of a row.
fn name_of(groups: Groups, at: usize, plan: &Plan) -> (&'static str, String) {
    let (kind, name, nameless) = match groups {
        Groups::Hosts => (
            "Host",
            plan.hosts.get(at).map(|host| &host.name),
            "unnamed host",
        ),
        Groups::Vms => ("VM", plan.vms.get(at).map(|vm| &vm.name), "unnamed VM"),
    };
    let name = name.filter(|name| !name.is_empty());
    (kind, name.map_or(nameless, String::as_str).to_owned())
}

/// A row as plain text, which is faster to render while the table scrolls.
#[component]
pub fn BriefRow(props: &GroupRowProps) -> Html {
    let (groups, at, inputs) = (props.groups, props.at, &props.inputs);
    let (kind, name) = name_of(groups, at, &inputs.plan);
    let column = |path: Path| {
        let field = groups.field(at, path);
        let typed = inputs.messages.typed(field).map(str::to_owned);
        html! { <span>{ typed.unwrap_or_else(|| field.show(&inputs.plan).text) }</span> }
    };
    html! {
        <div class="row is-brief" role="group" aria-label={format!("{kind} {name}")}>
            { for groups.columns().into_iter().map(column) }
            { summary(groups, at, &inputs.plan) }
        </div>
    }
}

/// Whether a row is unfolded. It folds when a removal or a sort puts another host or VM in its place.
#[hook]
fn use_open(name: &str, epoch: u32) -> UseStateHandle<bool> {
    let is_open = use_state(|| false);
    let seen = use_mut_ref(|| (name.to_owned(), epoch));
    let seen = seen.replace((name.to_owned(), epoch));
    // A name that is being typed does not begin a new epoch.
    let is_another = seen.0 != name && seen.1 != epoch;
    if is_another && *is_open {
        is_open.set(false);
    }
    is_open
}

/// The buttons that copy and remove a row.
fn buttons(props: &GroupRowProps, name: &str) -> Html {
    let at = props.at;
    let (duplicate, remove) = match props.groups {
        Groups::Hosts => (Edit::DuplicateHost(at), Edit::RemoveHost(at)),
        Groups::Vms => (Edit::DuplicateVm(at), Edit::RemoveVm(at)),
    };
    let to_name = |at: usize| props.groups.field(at, props.groups.columns()[0]).id();
    // The focus moves to the copy, or to the row that replaces the removed one.
    let last = props.groups.len(&props.inputs.plan).saturating_sub(2);
    let edits = |edit: Edit, next: usize| {
        let (dispatch, next) = (props.inputs.dispatch.clone(), to_name(next));
        Callback::from(move |_: MouseEvent| {
            dispatch.emit(Action::Edit(edit.clone()));
            focus_soon(next.clone());
        })
    };
    html! {
        <span class="inline end">
            <button type="button" onclick={edits(duplicate, at + 1)} aria-label={format!("Duplicate {name}")}>
                { "Duplicate" }
            </button>
            <button type="button" onclick={edits(remove, at.min(last))} aria-label={format!("Remove {name}")}>
                { "Remove" }
            </button>
        </span>
    }
}

/// Pastes spreadsheet cells from this row on. A range with headers is imported, and inserted below.
fn on_paste(props: &GroupRowProps, column: usize) -> Callback<Event> {
    let (groups, at, dispatch) = (props.groups, props.at, props.inputs.dispatch.clone());
    let plan = props.inputs.plan.clone();
    Callback::from(move |event: Event| {
        let Some(text) = crate::browser::clipboard::pasted(&event) else {
            return;
        };
        let Some(cells) = cells(&text) else { return };
        event.prevent_default();
        if !has_titles(&cells) {
            return dispatch.emit(Action::Edit(Edit::Paste(groups, (at, column), cells)));
        }
        let dispatch = dispatch.clone();
        ask_aside(ReadRows { text }, Some(&plan), move |arrived| {
            let arrived = arrived.unwrap_or_else(Arrived::unanswered);
            match arrived.outcome {
                Ok(read) => {
                    // A list of hosts belongs to the hosts, wherever it was pasted.
                    let (into, at) = match groups.len(&read) {
                        0 => (groups.other(), usize::MAX),
                        _ => (groups, at),
                    };
                    dispatch.emit(Action::Edit(Edit::Insert(into, at, Rc::new(read))));
                    dispatch.emit(Action::Notify(Notice::opened(
                        "the pasted text",
                        arrived.remarks,
                    )));
                }
                Err(refusal) => dispatch.emit(Action::Notify(Notice::refused(&refusal))),
            }
        });
    })
}
