//! The virtualized table of hosts or VMs, with search, sorting and bulk editing.

use headroom::base::words::{counted, vms};
use headroom::model::Plan;
use headroom::units::{Memory, count};
use web_sys::{Element, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::inputs::Inputs;
use super::layout::details;
use super::printed_rows::PrintedRows;
use super::row::{BriefRow, GroupRow, summary_headers};
use crate::browser::grid;
use crate::browser::page::{focus_soon, follow_arrows};
use crate::kit::window::use_window;
use crate::kit::{Card, Icon, sends, stop};
use crate::state::{Action, Edit, Field, Groups, Path};

/// Tables with more rows have a search.
const FEW: usize = 12;

/// Hosts or VMs.
#[derive(Properties, PartialEq)]
pub struct GroupTableProps {
    /// Whether the table lists hosts or VMs.
    pub groups: Groups,
    /// The inputs.
    pub inputs: Inputs,
}

/// A table of the plan.
#[component]
pub fn GroupTable(props: &GroupTableProps) -> Html {
    let (groups, inputs) = (props.groups, &props.inputs);
    let wanted = use_state(String::new);
    let found = found(&inputs.plan, groups, &wanted);
    let number = groups.len(&inputs.plan);
    let window = use_window(found.len());
    let rows = use_node_ref();
    {
        let rows = rows.clone();
        use_effect(move || rows.cast::<Element>().iter().for_each(grid::keep_one_stop));
    }
    {
        let (rows, window) = (rows.clone(), window.clone());
        use_effect_with((), move |()| {
            if let Some(list) = rows.cast().filter(|_| window.scrolls()) {
                window.follow(&list);
            }
        });
    }
    {
        let (wanted, window) = (wanted.clone(), window.clone());
        use_effect_with(inputs.aim, move |aim| {
            let row = match aim {
                Some((Field::Host(at, _), _)) if groups == Groups::Hosts => at,
                Some((Field::Vm(at, _), _)) if groups == Groups::Vms => at,
                _ => return,
            };
            wanted.set(String::new());
            window.show(*row);
        });
    }
    let (id, find, one) = match groups {
        Groups::Hosts => ("find-hosts", "Find a host", "Add a host"),
        Groups::Vms => ("find-vms", "Find a VM, host or rule", "Add a VM"),
    };
    let (title, subtitle) = totals(groups, &inputs.plan);
    let add = {
        let (dispatch, wanted, window) = (inputs.dispatch.clone(), wanted.setter(), window.clone());
        Callback::from(move |_: MouseEvent| {
            dispatch.emit(Action::Edit(Edit::add(groups)));
            wanted.set(String::new());
            window.show(number);
            focus_soon(groups.field(number, groups.columns()[0]).id());
        })
    };
    let search = {
        let (wanted, window) = (wanted.setter(), window.clone());
        Callback::from(move |event: InputEvent| {
            wanted.set(event.target_unchecked_into::<HtmlInputElement>().value());
            window.show(0);
        })
    };
    let row = |position: usize| {
        let at = found[position];
        if let Some(slot) = window.slot(position) {
            html! { <BriefRow key={format!("slot {slot}")} {groups} {at} inputs={inputs.clone()} /> }
        } else if window.is_whole(position) {
            html! { <GroupRow key={at} {groups} {at} inputs={inputs.clone()} /> }
        } else {
            html! { <BriefRow key={at} {groups} {at} inputs={inputs.clone()} /> }
        }
    };
    let is_searched = found.len() < number;
    let actions = html! {
        if number > FEW || !wanted.is_empty() {
            <output class="caption">
                if is_searched {
                    { format!("{} of {}", count(found.len() as u64), count(number as u64)) }
                }
            </output>
            <span class="search-box no-print">
                { Icon::Search.html() }
                <input type="search" {id} aria-label={find} placeholder={find} value={(*wanted).clone()} oninput={search} />
            </span>
        }
    };
    html! {
        <Card {title} {subtitle} {actions} class="groups">
            if !found.is_empty() {
                { heads(groups, window.scrolls(), &inputs.dispatch) }
            }
            if window.scrolls() {
                <PrintedRows {groups} rows={found.clone()} inputs={inputs.clone()} />
            }
            <div ref={rows} class={classes!("rows", window.scrolls().then_some("is-long"), window.flies().then_some("flies"))} onscroll={window.onscroll()}
                onkeydown={|event: KeyboardEvent| grid::follow_key(&event)}
                onfocusin={|event: FocusEvent| grid::enter(&event)}>
                { window.draw(row) }
            </div>
            <div class="table-foot no-print">
                <button type="button" onclick={add}>{ Icon::Add.html() }{ one }</button>
                if found.len() > 1 {
                    <BulkEdit {groups} rows={found} dispatch={inputs.dispatch.clone()} />
                }
                <small class="end desktop-only">{ "Paste rows from a spreadsheet into any cell." }</small>
            </div>
        </Card>
    }
}

/// The title of a table, and the sums of its memory and CPU columns.
fn totals(groups: Groups, plan: &Plan) -> (String, String) {
    let (mut memory, mut cpus) = (Memory::ZERO, 0_u64);
    let mut add = |number: u32, each: Memory, cpus_each: u32| {
        memory = memory.plus(each.times(number.into()));
        cpus = cpus.saturating_add(u64::from(number) * u64::from(cpus_each));
    };
    let (title, one, many) = match groups {
        Groups::Hosts => {
            plan.hosts
                .iter()
                .for_each(|host| add(host.count, host.memory, host.cores));
            (counted(plan.host_count(), "host", "hosts"), "core", "cores")
        }
        Groups::Vms => {
            plan.vms
                .iter()
                .for_each(|vm| add(vm.count, vm.memory.assigned(), vm.vcpus));
            (vms(plan.vm_count()), "vCPU", "vCPUs")
        }
    };
    let gib = count(memory.gib().round() as u64);
    (
        title,
        format!(
            "{gib} GiB of memory and {} in total",
            counted(cpus, one, many)
        ),
    )
}

/// The column headers. Those of the editable columns sort the rows. Above a long list they leave space
/// for its scroll bar.
fn heads(groups: Groups, is_long: bool, dispatch: &Callback<Action>) -> Html {
    let last = match groups {
        Groups::Hosts => "Cores",
        Groups::Vms => "vCPUs",
    };
    let head = |(at, (path, title)): (usize, (Path, &'static str))| {
        let sort = sends(dispatch, Action::Edit(Edit::Sort(groups, path)));
        html! {
            <button type="button" title={format!("Sort by {}", title.to_lowercase())} tabindex={stop(at == 0)} onclick={sort}>
                { title }
            </button>
        }
    };
    let titles = ["Name", "Count", "Memory", last];
    let heads = groups.columns().into_iter().zip(titles).enumerate();
    html! {
        <div class={classes!("row-heads", is_long.then_some("is-long"))} data-arrows="true" onkeydown={|event: KeyboardEvent| follow_arrows(&event)}>
            { for heads.map(head) }
            { for summary_headers(groups).map(|title| html! { <span class="row-fact">{ title }</span> }) }
        </div>
    }
}

/// The rows whose name, hosts or rules contain a text.
fn found(plan: &Plan, groups: Groups, wanted: &str) -> Vec<usize> {
    let wanted = wanted.trim().to_lowercase();
    let contains = |text: &String| text.to_lowercase().contains(&wanted);
    let is_found = |at: &usize| match groups {
        _ if wanted.is_empty() => true,
        Groups::Hosts => {
            let host = &plan.hosts[*at];
            contains(&host.name) || host.fault_domain.iter().any(contains)
        }
        Groups::Vms => {
            let vm = &plan.vms[*at];
            contains(&vm.name)
                || vm.current_hosts.iter().any(contains)
                || vm.anti_affinity.iter().chain(&vm.affinity).any(contains)
                || vm.rules.iter().any(contains)
        }
    };
    (0..groups.len(plan)).filter(is_found).collect()
}

/// The rows that are edited together.
#[derive(Properties, PartialEq)]
pub struct BulkEditProps {
    groups: Groups,
    rows: Vec<usize>,
    dispatch: Callback<Action>,
}

/// Sets one field of all matching rows, as one undo step.
#[component]
fn BulkEdit(props: &BulkEditProps) -> Html {
    let groups = props.groups;
    let others = details(groups)
        .iter()
        .flat_map(|(_, paths)| paths.iter().copied());
    let paths: Vec<Path> = groups.columns().into_iter().skip(2).chain(others).collect();
    let chosen = use_state(|| 0_usize);
    let text = use_state(String::new);
    let Some(path) = paths.get(*chosen).copied() else {
        return Html::default();
    };
    let choose = {
        let (chosen, text) = (chosen.setter(), text.setter());
        Callback::from(move |event: Event| {
            let list: HtmlSelectElement = event.target_unchecked_into();
            chosen.set(usize::try_from(list.selected_index()).unwrap_or(0));
            text.set(String::new());
        })
    };
    let typed = {
        let text = text.setter();
        Callback::from(move |event: InputEvent| {
            text.set(event.target_unchecked_into::<HtmlInputElement>().value());
        })
    };
    let picked = {
        let text = text.setter();
        Callback::from(move |event: Event| {
            text.set(event.target_unchecked_into::<HtmlSelectElement>().value());
        })
    };
    let words = groups.field(0, path).words();
    // Without `selected`, a browser selects the option that was rendered first, which is the last one.
    let what = |of: &Path| {
        html! { <option selected={*of == path}>{ groups.field(0, of).words().label }</option> }
    };
    let value = |key: &'static str, label: &'static str| {
        html! { <option value={key} selected={*key == **text}>{ label }</option> }
    };
    let set = Edit::SetAll(groups, props.rows.clone(), path, (*text).clone());
    html! {
        <details class="together">
            <summary>{ format!("Change all {} rows", count(props.rows.len() as u64)) }</summary>
            <span>
                <select aria-label="Field to change" onchange={choose}>
                    { for paths.iter().map(what) }
                </select>
                if words.choices.is_empty() {
                    <input aria-label="New value" value={(*text).clone()} oninput={typed} />
                } else {
                    <select aria-label="New value" onchange={picked}>
                        { value("", "default") }
                        { for words.choices.iter().map(|word| value(word.key, word.label)) }
                    </select>
                }
                <button type="button" onclick={sends(&props.dispatch, Action::Edit(set))}>{ "Change" }</button>
            </span>
        </details>
    }
}
