//! The Affinity rules tab: every rule with its VMs, and the VMs that are restricted to hosts.
//!
//! A rule is either an entry of `plan.rules` (`RuleId::Named`), or a group name that its VMs share
//! (`RuleId::Group`). Its members are indices into `plan.vms`. A *chip* is a VM's small label.

use std::collections::BTreeMap;

use headroom_model::base::words::{counted, list};
use headroom_model::model::{CheckKind, FailureUnit, Plan, RuleKind, VmGroup};
use headroom_model::units::count;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::inputs::FormInputs;
use super::settings::{add_button, check_result};
use crate::browser::dom::focus_soon;
use crate::kit::{Card, Icon, empty_state, placeholder, sends};
use crate::page::{Page, focus_field};
use crate::state::rules::{self, Rule, RuleId};
use crate::state::{Action, Edit, Field, Path, rule_inputs};

/// The number of rules listed before the user clicks “Show more”.
const PAGE_SIZE: usize = 10;
/// The maximum number of VMs shown for a collapsed rule, and of VMs suggested for an open one.
const MAX_CHIPS: usize = 8;
/// The maximum number of members listed for an open rule. Its search finds the others.
const MAX_LISTED: usize = 100;

/// The Affinity rules tab.
pub fn affinity(page: Page<'_>) -> Html {
    html! {
        <>
            { check_result(page, CheckKind::Rules) }
            <Rules inputs={FormInputs::from_page(page)} />
            <HostRules inputs={FormInputs::from_page(page)} />
        </>
    }
}

#[derive(Properties, PartialEq)]
struct RulesProps {
    inputs: FormInputs,
}

/// The searchable list of rules, of which one at a time is open for editing.
#[component]
fn Rules(props: &RulesProps) -> Html {
    let (inputs, plan) = (&props.inputs, &props.inputs.plan);
    let (query, limit) = (use_state(String::new), use_state(|| PAGE_SIZE));
    let open_rule = use_state(|| None::<RuleId>);
    {
        let open_rule = open_rule.setter();
        use_effect_with(inputs.focus_target, move |focus_target| {
            if let Some((Field::Rule(index, _), _)) = focus_target {
                open_rule.set(Some(RuleId::Named(*index)));
            }
        });
    }
    let new_name_field = Field::Rule(plan.rules.len(), "rules[].name");
    let add = add_button(inputs, "Add a rule", Edit::AddRule, new_name_field);
    let all_rules = rules::effective_rules(plan);
    if all_rules.is_empty() {
        let text = "A rule keeps VMs on separate hosts, such as two domain controllers, or together on one.";
        return empty_state(Icon::Layers, "No affinity rules", text, add);
    }
    let needle = query.trim().to_lowercase();
    let contains = |name: &str| name.to_lowercase().contains(&needle);
    let (mut rows, mut matches) = (Vec::new(), 0);
    for rule in &all_rules {
        let is_open = open_rule.as_ref() == Some(&rule.id);
        let is_match = contains(&rule.name)
            || rule.members.iter().any(|index| contains(&plan.vms[*index].name));
        matches += usize::from(is_match);
        // The open rule stays listed regardless of the search and the limit.
        if is_open || (is_match && matches <= *limit) {
            rows.push(row(inputs, rule, is_open, &open_rule.setter()));
        }
    }
    let actions = html! {
        <>
            if all_rules.len() > MAX_CHIPS || !query.is_empty() {
                <span class="search-box">
                    { Icon::Search.html() }
                    <input type="search" aria-label="Find a rule or VM" placeholder="Find a rule or VM"
                        value={(*query).clone()} oninput={on_text(&query)} />
                </span>
            }
            { add }
        </>
    };
    html! {
        <Card title={counted(all_rules.len() as u64, "rule", "rules")} class="rules-card" {actions}>
            if rows.is_empty() {
                <p class="soft">{ "No rule matches." }</p>
            }
            <ul class="rule-list">{ for rows }</ul>
            { show_more(&limit, matches) }
        </Card>
    }
}

fn on_text(text: &UseStateHandle<String>) -> Callback<InputEvent> {
    let text = text.setter();
    Callback::from(move |event: InputEvent| {
        text.set(event.target_unchecked_into::<HtmlInputElement>().value());
    })
}

/// A button that lengthens a list of `total` items, while it is cut off.
fn show_more(limit: &UseStateHandle<usize>, total: usize) -> Html {
    let (limit, remaining) = (limit.clone(), total.saturating_sub(**limit));
    html! {
        if remaining > 0 {
            <p class="row-buttons">
                <button type="button" onclick={move |_| limit.set(*limit + 10 * PAGE_SIZE)}>
                    { format!("Show more ({})", count(remaining as u64)) }
                </button>
            </p>
        }
    }
}

/// Describes a rule, such as "Must run on separate hosts".
fn requirement(rule: &Rule) -> String {
    let scope = match (rule.kind, rule.scope) {
        (RuleKind::AntiAffinity, FailureUnit::Host) => "on separate hosts",
        (RuleKind::AntiAffinity, FailureUnit::FaultDomain) => "in separate fault domains",
        (RuleKind::AntiAffinity, FailureUnit::Site) => "in separate sites",
        (RuleKind::Affinity, FailureUnit::Host) => "on the same host",
        (RuleKind::Affinity, FailureUnit::FaultDomain) => "in the same fault domain",
        (RuleKind::Affinity, FailureUnit::Site) => "in the same site",
    };
    format!("{} run {scope}", if rule.is_hard { "Must" } else { "Should" })
}

/// The name of a VM, with the size of its group.
fn vm_label(vm: &VmGroup) -> String {
    match vm.count {
        1 => vm.name.clone(),
        number => format!("{} × {}", vm.name, count(number.into())),
    }
}

/// Renders "and N more" if a list is truncated.
fn omitted_note(total: usize, shown: usize) -> Html {
    html! {
        if total > shown {
            <span class="soft">{ format!("and {} more", count((total - shown) as u64)) }</span>
        }
    }
}

fn row(
    inputs: &FormInputs,
    rule: &Rule,
    is_open: bool,
    open_rule: &UseStateSetter<Option<RuleId>>,
) -> Html {
    let key = match &rule.id {
        RuleId::Named(index) => index.to_string(),
        RuleId::Group(kind, name) => format!("{} {name}", *kind == RuleKind::Affinity),
    };
    let toggle = {
        let (open_rule, next) = (open_rule.clone(), (!is_open).then(|| rule.id.clone()));
        Callback::from(move |_: MouseEvent| open_rule.set(next.clone()))
    };
    let remove = {
        let edit = match &rule.id {
            RuleId::Named(index) => Edit::RemoveRule(*index),
            // A group exists only on its VMs, so removing all members deletes it.
            group => Edit::Assign(group.clone(), rule.members.clone(), false),
        };
        let (open_rule, dispatch) = (open_rule.clone(), inputs.dispatch.clone());
        Callback::from(move |_: MouseEvent| {
            open_rule.set(None);
            dispatch.emit(Action::Edit(edit.clone()));
        })
    };
    let chip = |index: &usize| html! { <span class="vm-chip">{ vm_label(&inputs.plan.vms[*index]) }</span> };
    let verb = if is_open { "Close" } else { "Edit" };
    html! {
        <li {key}>
            <div class="rule-line">
                <h3>{ &rule.name }</h3>
                <p>{ requirement(rule) }{ " " }<small>{ if rule.is_hard { "Hard rule" } else { "Soft rule" } }</small></p>
                <div class="vm-chips">
                    if rule.members.is_empty() {
                        <span class="soft">{ "No VMs yet" }</span>
                    } else if !is_open {
                        { for rule.members.iter().take(MAX_CHIPS).map(chip) }
                        { omitted_note(rule.members.len(), MAX_CHIPS) }
                    }
                </div>
                <button type="button" aria-expanded={is_open.to_string()} aria-label={format!("{verb} {}", rule.name)}
                    onclick={toggle}>{ verb }</button>
            </div>
            if is_open {
                <RuleEditor rule={rule.clone()} inputs={inputs.clone()} {remove} />
            }
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct RuleEditorProps {
    rule: Rule,
    inputs: FormInputs,
    remove: Callback<MouseEvent>,
}

/// The `id` of the input that finds VMs for the open rule.
const VM_SEARCH_ID: &str = "rule-find-vms";

/// The settings and the VMs of one rule.
#[component]
fn RuleEditor(props: &RuleEditorProps) -> Html {
    let (rule, inputs, plan) = (&props.rule, &props.inputs, &props.inputs.plan);
    let query = use_state(String::new);
    let needle = query.trim().to_lowercase();
    let is_match = |index: &usize| plan.vms[*index].name.to_lowercase().contains(&needle);
    let candidates = (0..plan.vms.len()).filter(|index| rule.id.accepts(plan, &plan.vms[*index]));
    let candidates: Vec<usize> = candidates.filter(is_match).collect();
    // The search also filters the members if there are too many to list.
    let is_long = rule.members.len() > MAX_LISTED;
    let members = rule.members.iter().filter(|index| !is_long || is_match(index));
    let members: Vec<&usize> = members.collect();
    // The clicked button disappears, so the focus returns to the search.
    let assign = |vms: Vec<usize>, should_be_member: bool| {
        let edit = Action::Edit(Edit::Assign(rule.id.clone(), vms, should_be_member));
        let send = sends(&inputs.dispatch, edit);
        Callback::from(move |event: MouseEvent| {
            send.emit(event);
            focus_soon(VM_SEARCH_ID.to_owned());
        })
    };
    let chip = |index: usize, is_member: bool| {
        let name = vm_label(&plan.vms[index]);
        let label = if is_member {
            format!("Remove {name} from the rule")
        } else {
            format!("Add {name} to the rule")
        };
        html! {
            <button type="button" key={index} class={classes!("vm-chip", is_member.then_some("is-member"))}
                aria-label={label} onclick={assign(vec![index], !is_member)}>{ name }{ Icon::Add.html() }</button>
        }
    };
    html! {
        <div class="rule-editor">
            if let RuleId::Named(index) = rule.id {
                <div class="form-grid">{ for rule_inputs(index).map(|field| inputs.input(field, false)) }</div>
            } else {
                <p class="soft">{ "This rule is a group that is set on each of its VMs, where its name and scope can be changed." }</p>
            }
            if !rule.members.is_empty() {
                <div>
                    <span class="label">{ "VMs in this rule" }</span>
                    <div class="vm-chips">
                        { for members.iter().take(MAX_LISTED).map(|index| chip(**index, true)) }
                        { omitted_note(members.len(), MAX_LISTED) }
                    </div>
                </div>
            }
            <div>
                <label class="label" for={VM_SEARCH_ID}>{ "Add VMs" }</label>
                <div class="vm-chips">
                    <span class="search-box">
                        { Icon::Search.html() }
                        <input type="search" id={VM_SEARCH_ID} placeholder="Find by name" autocomplete="off"
                            value={(*query).clone()} oninput={on_text(&query)} />
                    </span>
                    { for candidates.iter().take(MAX_CHIPS).map(|index| chip(*index, false)) }
                    { omitted_note(candidates.len(), MAX_CHIPS) }
                    if candidates.is_empty() {
                        <span class="soft">{ "No other VM matches." }</span>
                    } else if candidates.len() > 1 && !needle.is_empty() {
                        <button type="button" onclick={assign(candidates.clone(), true)}>
                            { format!("Add all {}", count(candidates.len() as u64)) }
                        </button>
                    }
                </div>
            </div>
            <p><button type="button" onclick={props.remove.clone()}>{ "Delete the rule" }</button></p>
        </div>
    }
}

/// Maps each host restriction, as `(field path, host names)`, to the indices of its VM groups.
/// VMs that are bound to their current host share one entry without host names.
fn host_rules(plan: &Plan) -> BTreeMap<(Path, &[String]), Vec<usize>> {
    let mut rules: BTreeMap<(Path, &[String]), Vec<usize>> = BTreeMap::new();
    for (index, vm) in plan.vms.iter().enumerate() {
        let lists =
            [(POSSIBLE_OWNERS, &vm.possible_owners), (PREFERRED_OWNERS, &vm.preferred_owners)];
        for (path, hosts) in lists.into_iter().filter(|(_, hosts)| !hosts.is_empty()) {
            rules.entry((path, hosts)).or_default().push(index);
        }
        if vm.host_bound {
            rules.entry(("vms[].hostBound", &[])).or_default().push(index);
        }
    }
    rules
}

const POSSIBLE_OWNERS: Path = "vms[].possibleOwners";
const PREFERRED_OWNERS: Path = "vms[].preferredOwners";

/// The read-only list of host restrictions. Each VM links to the field that sets its restriction.
#[component]
fn HostRules(props: &RulesProps) -> Html {
    let (inputs, plan) = (&props.inputs, &props.inputs.plan);
    let limit = use_state(|| PAGE_SIZE);
    let rules = host_rules(plan);
    if rules.is_empty() {
        return placeholder();
    }
    let row = |((path, hosts), vms): (&(Path, &[String]), &Vec<usize>)| {
        let hosts = list(hosts.iter().map(|name| plan.short_host_name(name)), 6);
        let requirement = match *path {
            POSSIBLE_OWNERS => format!("May run only on {hosts}"),
            PREFERRED_OWNERS => format!("Prefers {hosts}"),
            _ => "Cannot leave the current host".to_owned(),
        };
        let chip = |index: &usize| {
            let onclick = focus_field(inputs.dispatch.clone(), Field::Vm(*index, path));
            html! { <button type="button" class="vm-chip" {onclick}>{ vm_label(&plan.vms[*index]) }</button> }
        };
        html! {
            <li>
                <div class="rule-line">
                    <h3>{ Field::Vm(0, path).labels().label }</h3>
                    <p>{ requirement }</p>
                    <div class="vm-chips">{ for vms.iter().take(MAX_CHIPS).map(chip) }{ omitted_note(vms.len(), MAX_CHIPS) }</div>
                </div>
            </li>
        }
    };
    html! {
        <Card title="VM-to-host rules" subtitle="These are set on each VM. Select a VM to change its hosts." class="rules-card">
            <ul class="rule-list">{ for rules.iter().take(*limit).map(row) }</ul>
            { show_more(&limit, rules.len()) }
        </Card>
    }
}
