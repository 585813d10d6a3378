//! Reads tables of placement rules, and applies each rule to its VMs.
//!
//! `Get-DrsRule` identifies VMs by reference (`VirtualMachine-vm-42`) or by name.
//! `Get-DrsVMHostRule` specifies `MustRunOn` or `ShouldRunOn`. Proxmox VE has HA rules (`vm:100`),
//! or node groups before version 9. CloudStack lists each VM's groups in its row.
//!
//! Node groups are read first, because a row can refer to one instead of defining a rule. Each row
//! is then parsed into a [`RuleEffect`] and applied to its members. VMs are looked up by the keys
//! of `Inventory::index_vms`, in which an ID has the prefix `id `.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{PlacementRule, RuleKind};
use headroom_model::units::excerpt;

use crate::cells::mapped_table::{Entry, MappedTable};
use crate::cells::vm_names::cluster_key;
use crate::cluster::ClusterName;
use crate::facts::Issue;
use crate::headers::columns::Column;
use crate::inventory::{Inventory, VmRecord};
use crate::problems::Problems;
use crate::report::list_names;
use crate::values::{self, states};

/// The constraint that a rule imposes on its VMs.
#[derive(Clone)]
pub(crate) enum RuleEffect {
    /// An affinity or anti-affinity rule, and whether it is hard. `None`: the platform's default.
    Rule(RuleKind, Option<bool>),
    MustRunOn(Vec<String>),
    ShouldRunOn(Vec<String>),
}

/// References that occur in several clusters, and are therefore ambiguous in a rule.
fn ambiguous_ids(vms: &[VmRecord]) -> Interner<String> {
    let mut seen = Interner::default();
    let ids = vms.iter().map(|record| record.id.as_str());
    let repeated = ids.filter(|id| !id.is_empty() && !seen.insert(*id));
    repeated.map(|id| format!("id {id}")).collect()
}

/// Applies the rules in these tables to the inventory's VMs.
pub(crate) fn apply_tables(inventory: &mut Inventory, tables: Vec<&MappedTable<'_>>) {
    if tables.is_empty() {
        return;
    }
    let vm_indices = inventory.index_vms();
    let (vms, problems) = (&mut inventory.vms, &mut inventory.problems);
    let (rules, groups): (Vec<&MappedTable>, Vec<&MappedTable>) =
        tables.iter().partition(|table| is_rule_table(table));
    let groups = groups.into_iter().flat_map(MappedTable::entries);
    let groups: Vec<(String, RuleEffect)> =
        groups.map(|entry| (entry.text_or_empty(Column::Name), host_affinity(&entry))).collect();
    // Reversed, so that the first group with a name wins.
    let by_name: Lookup<&str, &RuleEffect> =
        groups.iter().rev().map(|(name, effect)| (name.as_str(), effect)).collect();
    let has_rule_tables = !rules.is_empty();
    let ambiguous = ambiguous_ids(vms);
    for entry in rules.into_iter().flat_map(MappedTable::entries) {
        // An id that several clusters have is known only if the rule's file is one of them.
        let file_cluster = ClusterName::new(&entry.table().cluster);
        let find_vm = |key: &String| {
            let anywhere = || vm_indices.get(key).filter(|_| !ambiguous.contains(key));
            let in_file = vm_indices
                .get(&cluster_key(&file_cluster, key))
                .filter(|_| !file_cluster.name.is_empty());
            in_file.or_else(anywhere).copied()
        };
        let parsed = match entry.text(Column::HostGroup) {
            Some(name) => by_name.get(name).map(|&effect| Some(effect.clone())).ok_or_else(|| {
                not_imported(&entry, "the nodes of this Proxmox VE group are not listed")
            }),
            None => parse_rule(&entry),
        };
        match parsed {
            Ok(Some(effect)) => {
                let members = entry.text(Column::Members).unwrap_or_default();
                apply(&entry, members, &effect, vms, &find_vm, problems);
            }
            Ok(None) => {}
            Err(problem) => problems.push_for(entry.origin(), problem, None),
        }
    }
    // Without a rule table, no VM is assigned to these groups, so their restrictions are lost.
    let strict_groups =
        groups.iter().filter(|(_, effect)| matches!(effect, RuleEffect::MustRunOn(_)));
    for (name, _) in strict_groups.filter(|_| !has_rule_tables) {
        problems.push(rule_warning(0, name, "no table lists the guests of this group"));
    }
}

/// Whether a table has rule types or member VMs. The other tables define node groups.
fn is_rule_table(table: &MappedTable<'_>) -> bool {
    let columns = [Column::Members, Column::RuleType, Column::KeepTogether];
    columns.iter().any(|&column| table.has(column))
}

/// Reads the hosts of a rule or node group. They are required if it is strict, and otherwise
/// preferred.
fn host_affinity(entry: &Entry<'_>) -> RuleEffect {
    let hosts = values::split_names(entry.text(Column::RuleHosts).unwrap_or_default());
    // `pve1:2` has a priority.
    let hosts = hosts.iter().map(|host| host.split(':').next());
    let hosts: Vec<String> = hosts.flatten().map(str::to_owned).collect();
    match entry.text(Column::Strict).map(states::parse_bool) {
        Some(Ok(true)) => RuleEffect::MustRunOn(hosts),
        _ => RuleEffect::ShouldRunOn(hosts),
    }
}

/// Parses the rule in a row. Returns `None` if it is disabled or the row is not a rule, such as a
/// Proxmox VE resource without a group.
fn parse_rule(entry: &Entry<'_>) -> Result<Option<RuleEffect>, Problem> {
    let is_rule = entry.has_column(Column::KeepTogether) || entry.has_column(Column::RuleType);
    let is_off = entry.read(Column::Enabled, states::parse_bool)? == Some(false)
        || entry.read(Column::Disabled, states::parse_bool)? == Some(true);
    if !is_rule || is_off {
        return Ok(None);
    }
    let hosts = entry.text(Column::RuleHosts).map(values::split_names);
    let kind = entry.text_or_empty(Column::RuleType).to_ascii_lowercase();
    let effect = match (kind.as_str(), hosts) {
        ("mustrunon", Some(hosts)) => RuleEffect::MustRunOn(hosts),
        ("shouldrunon", Some(hosts)) => RuleEffect::ShouldRunOn(hosts),
        ("node-affinity", Some(_)) => host_affinity(entry),
        _ => {
            let kind = entry.text(Column::KeepTogether).and_then(parse_affinity);
            kind.ok_or_else(|| not_imported(entry, "this kind of rule is not supported"))?
        }
    };
    let members = entry.text(Column::Members).unwrap_or_default();
    // PowerShell's CSV export writes a type name (`System.…`) instead of the list.
    if members.is_empty() || members.starts_with("System.") {
        return Err(not_imported(entry, "its VMs are not named"));
    }
    Ok(Some(effect))
}

/// Parses a rule type of Proxmox VE, govc or OpenStack, or a boolean "keep together" value.
fn parse_affinity(cell: &str) -> Option<RuleEffect> {
    use RuleKind::{Affinity, AntiAffinity};
    Some(match cell {
        "positive" | "affinity" => RuleEffect::Rule(Affinity, Some(true)),
        "negative" | "anti-affinity" => RuleEffect::Rule(AntiAffinity, Some(true)),
        "soft-affinity" => RuleEffect::Rule(Affinity, Some(false)),
        "soft-anti-affinity" => RuleEffect::Rule(AntiAffinity, Some(false)),
        "ClusterAffinityRuleSpec" => RuleEffect::Rule(Affinity, None),
        "ClusterAntiAffinityRuleSpec" => RuleEffect::Rule(AntiAffinity, None),
        cell if states::parse_bool(cell).ok()? => RuleEffect::Rule(Affinity, None),
        _ => RuleEffect::Rule(AntiAffinity, None),
    })
}

/// Applies the rule of a row to its members, which are given by id or by name.
pub(crate) fn apply(
    entry: &Entry<'_>,
    members: &str,
    effect: &RuleEffect,
    vms: &mut [VmRecord],
    find_vm: &dyn Fn(&String) -> Option<u32>,
    problems: &mut Problems,
) {
    let name = entry.text_or_empty(Column::Name);
    let (mut member_indices, mut missing) = (Vec::new(), Vec::new());
    let mut origin = entry.origin();
    for member in values::split_names(members) {
        let mut prefixes = ["VirtualMachine-", "VirtualMachine:", "vm:", "ct:"].iter();
        let id = prefixes.find_map(|prefix| member.strip_prefix(prefix));
        let id = id.unwrap_or(&member);
        // IDs take precedence over the name. Proxmox VE lists `vm:100` as `qemu/100`.
        let keys = [
            format!("id {member}"),
            format!("id {id}"),
            format!("id qemu/{id}"),
            format!("id lxc/{id}"),
            member.clone(),
        ];
        match keys.iter().find_map(find_vm) {
            Some(index) => member_indices.push(index as usize),
            None => missing.push(member),
        }
    }
    // "At most n on a host" becomes n anti-affinity rules. VMs that share a host go into different ones.
    let per_host = entry.optional(Column::MostPerHost, values::parse_count_cell, problems);
    let parts = per_host.map_or(1, |limit| limit.max(1) as usize);
    if parts > 1 {
        let host = |vm_index: &usize| vms.get(*vm_index).map(|record| &record.vm.current_hosts);
        headroom_model::base::sorting::sort_by(&mut member_indices, |a, b| host(a).cmp(&host(b)));
    }
    for (index, &vm_index) in member_indices.iter().enumerate() {
        let Some(record) = vms.get_mut(vm_index) else {
            continue;
        };
        origin = record.origin();
        // A group with at most `parts` members cannot exceed the limit, so it needs no rule.
        if parts == 1 {
            apply_to_vm(record, effect, &name);
        } else if member_indices.len() > parts {
            apply_to_vm(record, effect, &format!("{name}, part {}", index % parts + 1));
            record.flag(&SPLIT_GROUP, &name);
        }
    }
    if !missing.is_empty() {
        let missing: Vec<&str> = missing.iter().map(String::as_str).collect();
        let reason = format!("it names VMs that are not listed ({})", list_names(&missing));
        problems.push_for(origin, not_imported(entry, &reason), None);
    }
}

/// A VM has a rule that a plan cannot express. The value is the rule's name.
pub(crate) const UNSUPPORTED: Issue = Issue {
    code: code::RULE_NOT_TAKEN,
    note: None,
    text: (
        "VM has a placement rule that could not be imported",
        "VMs have placement rules that could not be imported",
    ),
    action: "Enter the rule as affinity, anti-affinity or possible owners.",
};

const SPLIT_GROUP: Issue = Issue {
    code: code::LOST_MEANING,
    note: None,
    text: (
        "VM is in a group that allows several members per host, which is imported as stricter anti-affinity rules",
        "VMs are in groups that allow several members per host, which are imported as stricter anti-affinity rules",
    ),
    action: "If one of these rules blocks a restart, move a VM to another part of its group.",
};

/// Puts a VM into the groups that its own row names: `host anti-affinity:databases`.
pub(crate) fn join_groups(record: &mut VmRecord, entry: &Entry<'_>) {
    let groups = entry.text(Column::Groups).unwrap_or_default().split(", ");
    for group in groups.filter(|group| !group.is_empty()) {
        let (kind, name) = group.split_once(':').unwrap_or((group, group));
        let kind = kind.to_ascii_lowercase();
        let hard = Some(!kind.starts_with("non-strict "));
        match kind.trim_start_matches("non-strict ") {
            "host anti-affinity" => {
                apply_to_vm(record, &RuleEffect::Rule(RuleKind::AntiAffinity, hard), name)
            }
            "host affinity" => {
                apply_to_vm(record, &RuleEffect::Rule(RuleKind::Affinity, hard), name)
            }
            _ => record.flag(&UNSUPPORTED, name),
        }
    }
}

/// Applies a rule to a VM. Several lists of required hosts leave the hosts that are in all of them.
pub(crate) fn apply_to_vm(record: &mut VmRecord, effect: &RuleEffect, name: &str) {
    let vm = &mut record.vm;
    match effect {
        &RuleEffect::Rule(kind, hard) => record.join_rule(PlacementRule {
            name: name.to_owned(),
            kind,
            hard,
            ..PlacementRule::default()
        }),
        RuleEffect::MustRunOn(hosts) => {
            let mut allowed = hosts.clone();
            if !vm.possible_owners.is_empty() {
                allowed.retain(|host| vm.possible_owners.contains(host));
            }
            // An empty list of possible owners would mean all hosts.
            if allowed.is_empty() {
                record.flag(&UNSUPPORTED, name);
            } else {
                vm.possible_owners = allowed;
            }
        }
        RuleEffect::ShouldRunOn(hosts) => {
            for host in hosts {
                if !vm.preferred_owners.contains(host) {
                    vm.preferred_owners.push(host.clone());
                }
            }
        }
    }
}

/// The problem of a rule that is not imported, or only in part.
pub(crate) fn not_imported(entry: &Entry<'_>, reason: &str) -> Problem {
    rule_warning(entry.line(), &entry.text_or_empty(Column::Name), reason)
}

fn rule_warning(line: usize, name: &str, reason: &str) -> Problem {
    Problem::warning(
        code::RULE_NOT_TAKEN,
        Place::Row(line),
        format!("The rule {} could not be imported completely: {reason}.", excerpt(name)),
        UNSUPPORTED.action,
    )
}
