//! Reads tables of placement rules, and puts each rule into the VMs that it names.
//!
//! `Get-DrsRule` names its VMs by reference (`VirtualMachine-vm-42`) or by name. `Get-DrsVMHostRule`
//! says `MustRunOn` or `ShouldRunOn`. Proxmox VE has HA rules (`vm:100`), and before version 9 groups
//! of nodes. CloudStack lists the groups of each VM in its row.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::problem::{Place, Problem};
use crate::cells::list::{Entry, List};
use crate::cells::states;
use crate::cells::values;
use crate::clusters::cluster::ClusterName;
use crate::facts::Issue;
use crate::headers::columns::Column;
use crate::inventory::{Inventory, VmRecord};
use crate::model::{PlacementRule, RuleKind};
use crate::problems::Problems;
use crate::report::listed;
use crate::transforms::vm_names::of_cluster;
use crate::units::shown;
use headroom_document::code;

/// What a rule says about its VMs.
#[derive(Clone)]
pub(crate) enum Says {
    /// An affinity or anti-affinity rule, and whether it is hard. `None`: the platform's default.
    Rule(RuleKind, Option<bool>),
    MustRunOn(Vec<String>),
    ShouldRunOn(Vec<String>),
}

/// References that occur in several clusters, and are therefore ambiguous in a rule.
fn doubled(vms: &[VmRecord]) -> BTreeSet<String> {
    let mut seen = BTreeSet::new();
    let ids = vms.iter().map(|record| record.id.as_str());
    let again = ids.filter(|id| !id.is_empty() && !seen.insert(*id));
    again.map(|id| format!("id {id}")).collect()
}

/// Puts the rules of lists into the VMs that they name.
pub(crate) fn add(inventory: &mut Inventory, lists: Vec<&List<'_>>) {
    if lists.is_empty() {
        return;
    }
    let places = inventory.places_of_vms();
    let (vms, problems) = (&mut inventory.vms, &mut inventory.problems);
    let (rules, groups): (Vec<&List>, Vec<&List>) = lists.iter().partition(|list| says_what(list));
    let groups = groups.into_iter().flat_map(List::entries);
    let groups: Vec<(String, Says)> = groups
        .map(|entry| (entry.owned(Column::Name), on_hosts(&entry)))
        .collect();
    let by_name: BTreeMap<&str, &Says> = groups
        .iter()
        .rev()
        .map(|(name, says)| (name.as_str(), says))
        .collect();
    let has_members = !rules.is_empty();
    let doubled = doubled(vms);
    for entry in rules.into_iter().flat_map(List::entries) {
        // An id that several clusters have is known only if the rule's file is one of them.
        let file = ClusterName::new(&entry.list().cluster);
        let places = |called: &String| {
            let anywhere = || places.get(called).filter(|_| !doubled.contains(called));
            let in_file = places
                .get(&of_cluster(&file, called))
                .filter(|_| !file.name.is_empty());
            in_file.or_else(anywhere).copied()
        };
        let read = match entry.text(Column::HostGroup) {
            Some(name) => by_name
                .get(name)
                .map(|&says| Some(says.clone()))
                .ok_or_else(|| {
                    not_taken(&entry, "the nodes of this Proxmox VE group are not listed")
                }),
            None => rule(&entry),
        };
        match read {
            Ok(Some(says)) => {
                let members = entry.text(Column::Members).unwrap_or_default();
                apply(&entry, members, &says, vms, &places, problems);
            }
            Ok(None) => {}
            Err(problem) => problems.push_for(entry.origin(), problem, None),
        }
    }
    let binding = groups
        .iter()
        .filter(|(_, says)| matches!(says, Says::MustRunOn(_)));
    for (name, _) in binding.filter(|_| !has_members) {
        problems.push(lost(0, name, "no table lists the guests of this group"));
    }
}

/// Whether a list says what its rules are, and of which VMs; others say which nodes are in a group.
fn says_what(list: &List<'_>) -> bool {
    let columns = [Column::Members, Column::RuleType, Column::KeepTogether];
    columns.iter().any(|&column| list.has(column))
}

/// What a rule about hosts says that is strict or is not.
fn on_hosts(entry: &Entry<'_>) -> Says {
    let hosts = values::names(entry.text(Column::RuleHosts).unwrap_or_default());
    // `pve1:2` has a priority.
    let hosts = hosts.iter().map(|host| host.split(':').next());
    let hosts: Vec<String> = hosts.flatten().map(str::to_owned).collect();
    match entry.text(Column::Strict).map(states::truth) {
        Some(Ok(true)) => Says::MustRunOn(hosts),
        _ => Says::ShouldRunOn(hosts),
    }
}

/// What a rule says; nothing if it is off, or if it is none: resources of Proxmox VE need no group.
fn rule(entry: &Entry<'_>) -> Result<Option<Says>, Problem> {
    let is_rule = entry.has_column(Column::KeepTogether) || entry.has_column(Column::RuleType);
    let is_off = entry.read(Column::Enabled, states::truth)? == Some(false)
        || entry.read(Column::Disabled, states::truth)? == Some(true);
    if !is_rule || is_off {
        return Ok(None);
    }
    let hosts = entry.text(Column::RuleHosts).map(values::names);
    let kind = entry.owned(Column::RuleType).to_ascii_lowercase();
    let says = match (kind.as_str(), hosts) {
        ("mustrunon", Some(hosts)) => Says::MustRunOn(hosts),
        ("shouldrunon", Some(hosts)) => Says::ShouldRunOn(hosts),
        ("node-affinity", Some(_)) => on_hosts(entry),
        _ => {
            let kind = entry.text(Column::KeepTogether).and_then(kind_of);
            kind.ok_or_else(|| not_taken(entry, "this kind of rule is not supported"))?
        }
    };
    let members = entry.text(Column::Members).unwrap_or_default();
    if members.is_empty() || members.starts_with("System.") {
        return Err(not_taken(entry, "its VMs are not named"));
    }
    Ok(Some(says))
}

/// A rule by the words of Proxmox VE, govc and OpenStack, or by whether it keeps VMs together.
fn kind_of(cell: &str) -> Option<Says> {
    use RuleKind::{Affinity, AntiAffinity};
    Some(match cell {
        "positive" | "affinity" => Says::Rule(Affinity, Some(true)),
        "negative" | "anti-affinity" => Says::Rule(AntiAffinity, Some(true)),
        "soft-affinity" => Says::Rule(Affinity, Some(false)),
        "soft-anti-affinity" => Says::Rule(AntiAffinity, Some(false)),
        "ClusterAffinityRuleSpec" => Says::Rule(Affinity, None),
        "ClusterAntiAffinityRuleSpec" => Says::Rule(AntiAffinity, None),
        cell if states::truth(cell).ok()? => Says::Rule(Affinity, None),
        _ => Says::Rule(AntiAffinity, None),
    })
}

/// Applies the rule of a row to its members, which are given by id or by name.
pub(crate) fn apply(
    entry: &Entry<'_>,
    members: &str,
    says: &Says,
    vms: &mut [VmRecord],
    places: &dyn Fn(&String) -> Option<u32>,
    problems: &mut Problems,
) {
    let name = entry.owned(Column::Name);
    let (mut found, mut missing) = (Vec::new(), Vec::new());
    let mut origin = entry.origin();
    for member in values::names(members) {
        let mut kinds = ["VirtualMachine-", "VirtualMachine:", "vm:", "ct:"].iter();
        let id = kinds.find_map(|kind| member.strip_prefix(kind));
        let id = id.unwrap_or(&member);
        let called = [
            format!("id {member}"),
            format!("id {id}"),
            format!("id qemu/{id}"),
            format!("id lxc/{id}"),
            member.clone(),
        ];
        match called.iter().find_map(places) {
            Some(place) => found.push(place as usize),
            None => missing.push(member),
        }
    }
    // "At most n on a host" becomes n anti-affinity rules. VMs that share a host go into different ones.
    let per_host = entry.optional(Column::MostPerHost, values::count, problems);
    let parts = per_host.map_or(1, |most| most.max(1) as usize);
    if parts > 1 {
        let host = |place: &usize| vms.get(*place).map(|record| &record.vm.current_hosts);
        crate::base::sorting::sort_by(&mut found, |one, other| host(one).cmp(&host(other)));
    }
    for (index, &place) in found.iter().enumerate() {
        let Some(record) = vms.get_mut(place) else {
            continue;
        };
        origin = record.origin();
        if parts == 1 {
            put(record, says, &name);
        } else if found.len() > parts {
            put(record, says, &format!("{name}, part {}", index % parts + 1));
            record.flag(&SPLIT, &name);
        }
    }
    if !missing.is_empty() {
        let missing: Vec<&str> = missing.iter().map(String::as_str).collect();
        let why = format!("it names VMs that are not listed ({})", listed(&missing));
        problems.push_for(origin, not_taken(entry, &why), None);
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

const SPLIT: Issue = Issue {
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
            "host anti-affinity" => put(record, &Says::Rule(RuleKind::AntiAffinity, hard), name),
            "host affinity" => put(record, &Says::Rule(RuleKind::Affinity, hard), name),
            _ => record.flag(&UNSUPPORTED, name),
        }
    }
}

/// Applies a rule to a VM. Several lists of required hosts leave the hosts that are in all of them.
pub(crate) fn put(record: &mut VmRecord, says: &Says, name: &str) {
    let vm = &mut record.vm;
    match says {
        &Says::Rule(kind, hard) => record.join_rule(PlacementRule {
            name: name.to_owned(),
            kind,
            hard,
            ..PlacementRule::default()
        }),
        Says::MustRunOn(hosts) => {
            let mut allowed = hosts.clone();
            if !vm.possible_owners.is_empty() {
                allowed.retain(|host| vm.possible_owners.contains(host));
            }
            if allowed.is_empty() {
                record.flag(&UNSUPPORTED, name);
            } else {
                vm.possible_owners = allowed;
            }
        }
        Says::ShouldRunOn(hosts) => {
            for host in hosts {
                if !vm.preferred_owners.contains(host) {
                    vm.preferred_owners.push(host.clone());
                }
            }
        }
    }
}

/// The problem of a rule that is not imported, or only in part.
pub(crate) fn not_taken(entry: &Entry<'_>, why: &str) -> Problem {
    lost(entry.line(), &entry.owned(Column::Name), why)
}

fn lost(line: usize, name: &str, why: &str) -> Problem {
    Problem::warning(
        code::RULE_NOT_TAKEN,
        Place::Row(line),
        format!(
            "The rule {} could not be imported completely: {why}.",
            shown(name)
        ),
        UNSUPPORTED.action,
    )
}
