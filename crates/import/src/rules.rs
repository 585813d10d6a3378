//! Which VMs does a rule keep together, apart, or on some hosts?
//!
//! `Get-DrsRule` names its VMs by reference (`VirtualMachine-vm-42`), or by name where a script
//! has put names there; `Get-DrsVMHostRule` says `MustRunOn` or `ShouldRunOn`. Proxmox VE has rules of
//! its HA (`vm:100`), and before version 9 groups of nodes that its resources name; CloudStack says of
//! each VM which groups it is in. A VM of the plan is in one group of each kind: the rule that is read
//! first holds, and others are said.

use std::collections::BTreeSet;

use super::cells;
use super::columns::Column;
use super::inventory::{Places, VmRecord};
use super::list::{Entry, List};
use super::report::Problems;
use super::states;
use crate::base::problem::{Place, Problem};
use crate::base::words::counted;
use crate::model::VmGroup;
use crate::units::shown;
use headroom_document::code;

/// What a rule says about its VMs.
#[derive(Clone)]
pub(super) enum Says {
    Together,
    Apart,
    MustRunOn(Vec<String>),
    ShouldRunOn(Vec<String>),
}

/// References that VMs of several clusters have: of those nobody knows which one a rule means.
fn doubled(vms: &[VmRecord]) -> BTreeSet<String> {
    let mut seen = BTreeSet::new();
    let ids = vms.iter().map(|record| record.id.as_str());
    let again = ids.filter(|id| !id.is_empty() && !seen.insert(*id));
    again.map(|id| format!("id {id}")).collect()
}

/// Puts the rules of lists into the VMs that they name; `places` finds a VM.
pub(super) fn add(
    lists: &[&List<'_>],
    vms: &mut [VmRecord],
    places: &Places,
    problems: &mut Problems,
) {
    let (rules, groups): (Vec<&List>, Vec<&List>) = lists.iter().partition(|list| says_what(list));
    let groups = groups.into_iter().flat_map(List::entries);
    let groups: Vec<(String, Says)> = groups
        .map(|entry| (entry.owned(Column::Name), on_hosts(&entry)))
        .collect();
    let has_members = !rules.is_empty();
    let doubled = doubled(vms);
    let places = |called: &String| {
        let place = places.get(called).filter(|_| !doubled.contains(called));
        place.copied()
    };
    for entry in rules.into_iter().flat_map(List::entries) {
        let read = match entry.text(Column::HostGroup) {
            Some(name) => {
                let mut groups = groups.iter();
                let group = groups.find(|(group, _)| group == name);
                group.map(|(_, says)| Some(says.clone())).ok_or_else(|| {
                    not_taken(
                        &entry,
                        "the nodes of this group of Proxmox VE are not listed",
                    )
                })
            }
            None => rule(&entry),
        };
        match read {
            Ok(Some(says)) => apply(&entry, &says, vms, &places, problems),
            Ok(None) => {}
            Err(problem) => problems.push(problem),
        }
    }
    let binding = groups
        .iter()
        .filter(|(_, says)| matches!(says, Says::MustRunOn(_)));
    for (name, _) in binding.filter(|_| !has_members) {
        problems.push(lost(0, name, "no list says which guests are in this group"));
    }
}

/// Whether a list says what its rules are, and of which VMs; others say which nodes are in a group.
fn says_what(list: &List<'_>) -> bool {
    let columns = [Column::Members, Column::RuleType, Column::KeepTogether];
    columns.iter().any(|&column| list.has(column))
}

/// What a rule about hosts says that is strict or is not.
fn on_hosts(entry: &Entry<'_>) -> Says {
    let hosts = cells::names(entry.text(Column::RuleHosts).unwrap_or_default());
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
    let hosts = entry.text(Column::RuleHosts).map(cells::names);
    let kind = entry.owned(Column::RuleType).to_ascii_lowercase();
    let says = match (kind.as_str(), hosts) {
        ("mustrunon", Some(hosts)) => Says::MustRunOn(hosts),
        ("shouldrunon", Some(hosts)) => Says::ShouldRunOn(hosts),
        ("node-affinity", Some(_)) => on_hosts(entry),
        _ => match entry.text(Column::KeepTogether).map(keeps_together) {
            Some(Ok(true)) => Says::Together,
            Some(Ok(false)) => Says::Apart,
            _ => return Err(not_taken(entry, "a plan has no rule of its kind")),
        },
    };
    let members = entry.text(Column::Members).unwrap_or_default();
    if members.is_empty() || members.starts_with("System.") {
        return Err(not_taken(entry, "its VMs are not named"));
    }
    Ok(Some(says))
}

/// Yes or no, or the words of Proxmox VE, govc and OpenStack.
fn keeps_together(cell: &str) -> Result<bool, String> {
    match cell {
        "positive" | "ClusterAffinityRuleSpec" | "affinity" | "soft-affinity" => Ok(true),
        "negative" | "ClusterAntiAffinityRuleSpec" | "anti-affinity" | "soft-anti-affinity" => {
            Ok(false)
        }
        cell => states::truth(cell),
    }
}

fn apply(
    entry: &Entry<'_>,
    says: &Says,
    vms: &mut [VmRecord],
    places: &dyn Fn(&String) -> Option<u32>,
    problems: &mut Problems,
) {
    let name = entry.owned(Column::Name);
    let (mut missing, mut taken) = (0_u64, 0_u64);
    for member in cells::names(entry.text(Column::Members).unwrap_or_default()) {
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
        let place = called.iter().find_map(places);
        match place.and_then(|place| vms.get_mut(place as usize)) {
            Some(record) => taken += u64::from(!is_put(record, says, &name)),
            None => missing += 1,
        }
    }
    if missing > 0 {
        let why = counted(
            missing,
            "VM of it is not listed",
            "VMs of it are not listed",
        );
        problems.push(not_taken(entry, &why));
    }
    if taken > 0 {
        let why = counted(
            taken,
            "VM of it is in another rule of the kind, which holds",
            "VMs of it are in another rule of the kind, which holds",
        );
        problems.push(not_taken(entry, &why));
    }
}

/// Puts a VM into the groups that its own row names: `host anti-affinity:databases`.
pub(super) fn join_groups(vm: &mut VmGroup, entry: &Entry<'_>, problems: &mut Problems) {
    let groups = entry.text(Column::Groups).unwrap_or_default().split(", ");
    for group in groups.filter(|group| !group.is_empty()) {
        let (kind, name) = group.split_once(':').unwrap_or((group, group));
        let is_taken = match kind.to_ascii_lowercase().as_str() {
            "host anti-affinity" => is_group(&mut vm.anti_affinity, name),
            "host affinity" => is_group(&mut vm.affinity, name),
            // What is only preferred binds nobody.
            kind => kind.starts_with("non-strict"),
        };
        if !is_taken {
            let why = format!(
                "{} is in another group of the kind, which holds, or a plan has no such kind",
                shown(&vm.name)
            );
            problems.push(lost(entry.line(), name, &why));
        }
    }
}

/// Puts a rule into a VM; false: another one of its kind is there.
pub(super) fn is_put(record: &mut VmRecord, says: &Says, name: &str) -> bool {
    let vm = &mut record.vm;
    match says {
        Says::Together => is_group(&mut vm.affinity, name),
        Says::Apart => is_group(&mut vm.anti_affinity, name),
        Says::MustRunOn(hosts) => is_owners(&mut vm.possible_owners, hosts),
        Says::ShouldRunOn(hosts) => is_owners(&mut vm.preferred_owners, hosts),
    }
}

fn is_group(group: &mut Option<String>, name: &str) -> bool {
    group.get_or_insert_with(|| name.to_owned()) == name
}

fn is_owners(owners: &mut Vec<String>, hosts: &[String]) -> bool {
    if owners.is_empty() {
        owners.extend_from_slice(hosts);
    }
    owners == hosts
}

fn not_taken(entry: &Entry<'_>, why: &str) -> Problem {
    lost(entry.line(), &entry.owned(Column::Name), why)
}

fn lost(line: usize, name: &str, why: &str) -> Problem {
    Problem::warning(
        code::RULE_NOT_TAKEN,
        Place::Row(line),
        format!(
            "The rule {} is not taken over as it is: {why}.",
            shown(name)
        ),
        "Enter it by hand as affinity, anti-affinity, possible or preferred owners if it matters.",
    )
}
