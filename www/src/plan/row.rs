//! The table row of a host, VM or group, with its expandable details.
//!
//! A *group* is a number of identical hosts or VMs. The *epoch* is a counter that increases when
//! the plan changes other than by typing. A row renders again only if `GroupRowProps::eq` finds a
//! difference, so extend that comparison when a row starts to show other data.

use headroom_model::base::sorting::inserted;
use std::collections::BTreeSet;

use headroom_model::base::problem::Severity;
use headroom_model::base::words::counted;
use headroom_model::model::{HostGroup, Plan, Power, VmGroup};
use headroom_model::settings::choices::Choice;
use yew::prelude::*;

use super::field_list::FieldList;
use super::inputs::FormInputs;
use super::layout::{Sections, detail_sections};
use crate::browser::dom::focus_soon;
use crate::kit::Icon;
use crate::kit::form::severity_class;
use crate::state::{Action, Edit, Field, Path, TableKind};

/// The headers of the read-only columns that summarize a row's details.
pub fn summary_headers(table: TableKind) -> [&'static str; 3] {
    match table {
        TableKind::Hosts => ["Host reserve", "Location", "State"],
        TableKind::Vms => ["Runs on", "HA priority", "Rules"],
    }
}

/// The cells below [`summary_headers`].
pub fn summary_texts(table: TableKind, index: usize, plan: &Plan) -> Option<[String; 3]> {
    match table {
        TableKind::Hosts => plan.hosts.get(index).map(|host| host_summary(plan, index, host)),
        TableKind::Vms => plan.vms.get(index).map(|vm| vm_summary(plan, vm)),
    }
}

fn summary_cells(table: TableKind, index: usize, plan: &Plan) -> Html {
    let texts = summary_texts(table, index, plan);
    let cell = |text: String| {
        html! { <span class="row-fact">{ if text.is_empty() { "–".to_owned() } else { text } }</span> }
    };
    html! { <>{ for texts.into_iter().flatten().map(cell) }</> }
}

fn join_names<'a>(names: impl Iterator<Item = &'a String>) -> String {
    names.map(String::as_str).collect::<Vec<_>>().join(", ")
}

fn host_summary(plan: &Plan, index: usize, host: &HostGroup) -> [String; 3] {
    [
        Field::Host(index, "hosts[].reserveMib").display_value(plan).text,
        join_names(host.site.iter().chain(&host.fault_domain)),
        host.state.word().label.to_owned(),
    ]
}

fn vm_summary(plan: &Plan, vm: &VmGroup) -> [String; 3] {
    let hosts = vm.current_hosts.iter().filter(|host| !host.is_empty());
    let hosts: BTreeSet<&String> = inserted(hosts);
    let runs_on = match hosts.len() {
        0 | 1 => plan.short_host_name(&join_names(hosts.into_iter())).to_owned(),
        host_count => counted(host_count as u64, "host", "hosts"),
    };
    let restart = match vm.priority {
        _ if vm.power == Power::Stopped => "Stopped",
        _ if !vm.restarts() => "No restart",
        priority => priority.word().label,
    };
    let rules = vm.rules.iter().chain(&vm.anti_affinity).chain(&vm.affinity);
    [runs_on, restart.to_owned(), join_names(rules)]
}

/// Properties of [`GroupRow`] and [`BriefRow`].
#[derive(Properties)]
pub struct GroupRowProps {
    /// The table that contains the row.
    pub table: TableKind,
    /// The position of the row.
    pub index: usize,
    /// The form state that all inputs share.
    pub inputs: FormInputs,
}

impl PartialEq for GroupRowProps {
    /// Ignores the groups and messages of other rows, so that typing in one row does not render the
    /// others again.
    fn eq(&self, other: &GroupRowProps) -> bool {
        let (inputs, other_inputs) = (&self.inputs, &other.inputs);
        if (self.table, self.index) == (other.table, other.index) && inputs == other_inputs {
            return true;
        }
        let is_same_group = match self.table {
            TableKind::Hosts => {
                inputs.plan.hosts.get(self.index) == other_inputs.plan.hosts.get(self.index)
                    && inputs.messages.for_host(self.index)
                        == other_inputs.messages.for_host(self.index)
            }
            TableKind::Vms => {
                inputs.plan.vms.get(self.index) == other_inputs.plan.vms.get(self.index)
                    && inputs.messages.for_vm(self.index)
                        == other_inputs.messages.for_vm(self.index)
            }
        };
        (self.table, self.index) == (other.table, other.index)
            && is_same_group
            && inputs.plan.platform == other_inputs.plan.platform
            && (inputs.epoch, inputs.focus_target)
                == (other_inputs.epoch, other_inputs.focus_target)
            && inputs.dispatch == other_inputs.dispatch
    }
}

/// An editable row with expandable details.
#[component]
pub fn GroupRow(props: &GroupRowProps) -> Html {
    let (table, index, inputs) = (props.table, props.index, &props.inputs);
    let (kind, name) = kind_and_name(table, index, &inputs.plan);
    let is_expanded = use_expanded(&name, inputs.epoch);
    let fields = |paths: &[Path]| paths.iter().map(|path| table.field(index, path)).collect();
    let sections = detail_sections(table).iter();
    let sections: Sections<Field> =
        sections.map(|(title, paths)| (*title, fields(paths))).collect();
    let detail_fields: Vec<Field> =
        sections.iter().flat_map(|(_, fields)| fields).copied().collect();
    // Expand the row when a search or link targets one of its detail fields.
    let focus_target = inputs.focus_target.filter(|(field, _)| detail_fields.contains(field));
    {
        let is_expanded = is_expanded.setter();
        use_effect_with(focus_target, move |focus_target| {
            if focus_target.is_some() {
                is_expanded.set(true);
            }
        });
    }
    let severity = inputs.messages.worst_severity(&detail_fields);
    let class = severity.map(severity_class);
    let label_suffix = match severity {
        None => "",
        Some(Severity::Error) => ", has an error",
        Some(Severity::Warning) => ", has a warning",
    };
    let toggle = {
        let is_expanded = is_expanded.clone();
        Callback::from(move |_: MouseEvent| is_expanded.set(!*is_expanded))
    };
    let column = |(column_index, path): (usize, Path)| {
        html! {
            <div class="cell" data-row={index.to_string()} data-column={column_index.to_string()}>{ inputs.input(table.field(index, path), true) }</div>
        }
    };
    html! {
        <div class="row" role="group" aria-label={format!("{kind} {name}")}>
            { for table.columns().into_iter().enumerate().map(column) }
            { summary_cells(table, index, &inputs.plan) }
            <button type="button" class={classes!("unfold", class)} aria-expanded={is_expanded.to_string()}
                aria-label={format!("More about {name}{label_suffix}")} onclick={toggle}>
                if class.is_some() {
                    { "!" }
                }
                { Icon::Dropdown.html() }
            </button>
            if *is_expanded {
                <div class="row-more">
                    <FieldList groups={sections} inputs={inputs.clone()} actions={buttons(props, &name)} />
                </div>
            }
        </div>
    }
}

/// Returns "Host" or "VM", and the row's name or a placeholder.
fn kind_and_name(table: TableKind, index: usize, plan: &Plan) -> (&'static str, String) {
    let (kind, name, placeholder) = match table {
        TableKind::Hosts => ("Host", plan.hosts.get(index).map(|host| &host.name), "unnamed host"),
        TableKind::Vms => ("VM", plan.vms.get(index).map(|vm| &vm.name), "unnamed VM"),
    };
    let name = name.filter(|name| !name.is_empty());
    (kind, name.map_or(placeholder, String::as_str).to_owned())
}

/// A row as plain text, which is faster to render while the table scrolls.
#[component]
pub fn BriefRow(props: &GroupRowProps) -> Html {
    let (table, index, inputs) = (props.table, props.index, &props.inputs);
    let (kind, name) = kind_and_name(table, index, &inputs.plan);
    let column = |path: Path| {
        let field = table.field(index, path);
        let invalid_text = inputs.messages.invalid_text(field).map(str::to_owned);
        html! { <span>{ invalid_text.unwrap_or_else(|| field.display_value(&inputs.plan).text) }</span> }
    };
    html! {
        <div class="row is-brief" role="group" aria-label={format!("{kind} {name}")}>
            { for table.columns().into_iter().map(column) }
            { summary_cells(table, index, &inputs.plan) }
        </div>
    }
}

/// Tracks whether a row is expanded. It collapses when a removal or a sort moves another host or VM
/// to its index.
#[hook]
fn use_expanded(name: &str, epoch: u32) -> UseStateHandle<bool> {
    let is_expanded = use_state(|| false);
    let previous = use_mut_ref(|| (name.to_owned(), epoch));
    let (previous_name, previous_epoch) = previous.replace((name.to_owned(), epoch));
    // Typing a new name leaves the epoch unchanged, so renaming does not collapse the row.
    let is_different_group = previous_name != name && previous_epoch != epoch;
    if is_different_group && *is_expanded {
        is_expanded.set(false);
    }
    is_expanded
}

/// The buttons that copy and remove a row.
fn buttons(props: &GroupRowProps, name: &str) -> Html {
    let index = props.index;
    let (duplicate, remove) = match props.table {
        TableKind::Hosts => (Edit::DuplicateHost(index), Edit::RemoveHost(index)),
        TableKind::Vms => (Edit::DuplicateVm(index), Edit::RemoveVm(index)),
    };
    let name_input_id = |index: usize| props.table.field(index, props.table.columns()[0]).id();
    // The focus moves to the copy, or to the row that replaces the removed one.
    let last_after_removal = props.table.len(&props.inputs.plan).saturating_sub(2);
    let edit_and_focus = |edit: Edit, focus_row: usize| {
        let (dispatch, focus_id) = (props.inputs.dispatch.clone(), name_input_id(focus_row));
        Callback::from(move |_: MouseEvent| {
            dispatch.emit(Action::Edit(edit.clone()));
            focus_soon(focus_id.clone());
        })
    };
    html! {
        <span class="inline end">
            <button type="button" onclick={edit_and_focus(duplicate, index + 1)} aria-label={format!("Duplicate {name}")}>
                { "Duplicate" }
            </button>
            <button type="button" onclick={edit_and_focus(remove, index.min(last_after_removal))} aria-label={format!("Remove {name}")}>
                { "Remove" }
            </button>
        </span>
    }
}
