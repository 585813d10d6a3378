//! Finds the removed hosts that an incomplete input may only have left out.
//!
//! These are hosts with running VMs, whether or not the input lists those, and hosts with settings
//! that no later input can restore. Their removal is doubtful whatever the result, because the harm
//! shows only when they return.

use super::changes::{KeptSettings, describe_field, name_list, setting_fields};
use super::hosts::common_reserve;
use super::matching::{Pairs, unpaired};
use super::stated::Stated;
use crate::base::{Interner, code};
use crate::model::{HostGroup, Plan, Power};
use crate::settings::HasSettings;
use crate::units::Memory;

/// Assumption: a reserve that is derived from measurements varies by this much between two exports.
const GUESS_VARIATION: Memory = Memory::from_gib(2);

/// Explains why a removal of hosts needs confirmation. The plans have single hosts and VMs.
///
/// With `are_kept`, the update removes nothing, and only the VMs that the input lists are affected.
pub(super) fn doubt(
    [before, after]: [&Plan; 2],
    input: &Plan,
    stated: &Stated,
    are_kept: bool,
) -> Option<String> {
    let pairs = Pairs::new(before, after);
    let removed = unpaired(&pairs.hosts, before.hosts.len());
    let mut removed = Vec::from_iter(removed.into_iter().map(|host| &before.hosts[host]));
    // A host without a size was only named by its VMs.
    removed.retain(|host| host.memory.kib() > 0);
    if removed.is_empty() {
        return None;
    }
    let mut reasons = Vec::new();
    let occupied = hosts_of_unplaced_vms([before, after], &pairs);
    let has_unlisted_host =
        input.import_notes.iter().any(|note| note.code == Some(code::UNLISTED_HOST.into()));
    if has_unlisted_host || removed.iter().any(|host| occupied.contains(&host.name)) {
        reasons.push("Running VMs would be left without a host.".to_owned());
    }
    let vanished = removed_running_vms(before, &pairs, &removed);
    if !are_kept && !vanished.is_empty() {
        reasons.push(format!("Running VMs would be removed too: {}.", name_list(vanished)));
    }
    let mut lost = Vec::new();
    for host in removed.iter().filter(|_| !are_kept) {
        let settings = entered_fields(host, after, input, stated);
        if !settings.is_empty() {
            lost.push(KeptSettings { names: name_list([&host.name]), settings });
        }
    }
    if !lost.is_empty() {
        reasons.push(format!("These settings would be lost: {}.", KeptSettings::list(&lost)));
    }
    let names = name_list(removed.iter().map(|host| &host.name));
    (!reasons.is_empty()).then(|| format!("The input lacks {names}. {}", reasons.join(" ")))
}

/// The names of the removed VMs that ran on these hosts.
fn removed_running_vms<'a>(
    before: &'a Plan,
    pairs: &Pairs,
    hosts: &[&HostGroup],
) -> Vec<&'a String> {
    let hosts: Interner<&String> = hosts.iter().map(|host| &host.name).collect();
    let removed = unpaired(&pairs.vms, before.vms.len()).into_iter().map(|vm| &before.vms[vm]);
    removed
        .filter(|vm| vm.power == Power::Running)
        .filter(|vm| vm.current_hosts.iter().any(|host| hosts.contains(&host)))
        .map(|vm| &vm.name)
        .collect()
}

/// The earlier hosts of the running VMs that now have none.
fn hosts_of_unplaced_vms<'a>(
    [before, after]: [&'a Plan; 2],
    pairs: &Pairs,
) -> Interner<&'a String> {
    let mut hosts = Interner::default();
    for (vm, earlier) in after.vms.iter().zip(&pairs.vms) {
        if let Some(earlier) = earlier
            && vm.power == Power::Running
            && vm.current_hosts.iter().all(String::is_empty)
        {
            hosts.extend(&before.vms[*earlier].current_hosts);
        }
    }
    hosts
}

/// The values that a host would not get back from the input or from the remaining hosts.
fn entered_fields(host: &HostGroup, after: &Plan, input: &Plan, stated: &Stated) -> Vec<String> {
    let (fields, blank) = (setting_fields::<HostGroup>(stated), HostGroup::plain());
    let reserve = host.reserve.filter(|own| Some(*own) != common_reserve(after));
    let host = HostGroup { reserve, ..host.clone() };
    let mut values = Vec::new();
    for field in fields.differing(&host, &blank) {
        let is_stated = stated.has_field(field.path)
            || input.hosts.iter().any(|other| !fields.is_blank(field, other));
        if !is_stated || field.path == "hosts[].reserveMib" && exceeds_guesses(&host, input, stated)
        {
            values.push(describe_field(field, &host));
        }
    }
    values
}

/// Whether the input guesses reserves, and this host has a larger one than any of those.
fn exceeds_guesses(host: &HostGroup, input: &Plan, stated: &Stated) -> bool {
    let guessed = input.hosts.iter().filter(|other| stated.guesses_reserve(&other.name));
    let largest = guessed.filter_map(|other| other.reserve).max();
    largest.is_some_and(|largest| host.reserve > Some(largest.plus(GUESS_VARIATION)))
}
