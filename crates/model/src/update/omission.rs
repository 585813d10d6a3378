//! Finds the removed VMs that an incomplete input may only have left out.
//!
//! Any removal of running VMs is doubtful if it makes a failing cluster pass. Some VMs are *suspect*:
//! all VMs of a host, with or without that host, and VMs with settings that no later input can restore.
//! Their removal is also doubtful if it keeps a cluster passing. It is always doubtful if a running VM
//! takes a placement rule with it, because the VM could return and break that rule unnoticed.
//! A VM that has stopped on an offline host is suspect too, because it may be waiting for a restart.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::changes::{KeptSettings, describe_field, name_list, setting_fields};
use super::matching::{Pairs, unpaired};
use super::stated::Stated;
use super::{devices, rules, vms};
use crate::base::{Interner, Lookup};
use crate::edit::names::members;
use crate::model::bounds::MAX_VMS;
use crate::model::{HostState, Plan, Power, VmGroup, short_name};
use crate::settings::HasSettings;
use crate::units::{count, excerpt};

/// Removed VMs that may still exist.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct Omission {
    /// The hosts that have lost all their VMs.
    hosts: Vec<String>,
    vms: Vec<String>,
    /// The settings of the VMs that the input cannot state.
    pub(super) settings: Vec<KeptSettings>,
    /// Whether those settings include a placement rule of a running VM.
    pub(super) loses_rule: bool,
    /// The updated plan with these VMs.
    pub(super) restored: Plan,
}

impl Omission {
    /// The removed VMs that need capacity. The plans have single hosts and VMs.
    pub(super) fn running(removed: &[&VmGroup], [before, after]: [&Plan; 2]) -> Option<Omission> {
        let mut running = removed.to_vec();
        running.retain(|vm| vm.power == Power::Running || after.policy.count_stopped == Some(true));
        (!running.is_empty()).then(|| Omission {
            hosts: Vec::new(),
            vms: running.iter().map(|vm| vm.name.clone()).collect(),
            settings: Vec::new(),
            loses_rule: false,
            restored: restore(&running, before, after),
        })
    }

    /// The input's last VM, if its memory may have lost a digit because the file was cut short.
    /// `restored` is the updated plan with the removed VMs.
    pub(super) fn cut_size(input: &Plan, before: &Plan, restored: &Plan) -> Option<Omission> {
        let last = input.vms.last()?;
        let earlier = before.vms.iter().find(|vm| vm.name == last.name)?;
        if last.memory.assigned().times(9) > earlier.memory.assigned() {
            return None;
        }
        let mut restored = restored.clone();
        restored.vms.iter_mut().find(|vm| vm.name == last.name)?.memory = earlier.memory;
        let vms = vec![last.name.clone()];
        Some(Omission { hosts: Vec::new(), vms, settings: Vec::new(), loses_rule: false, restored })
    }

    /// The VMs that were running, and are now stopped on an offline host.
    pub(super) fn down_with_host(before: &Plan, after: &Plan) -> Option<Omission> {
        let offline = after.hosts.iter().filter(|host| host.state == HostState::Offline);
        let offline: Interner<&str> = offline.map(|host| host.name.as_str()).collect();
        if offline.is_empty() {
            return None;
        }
        let (mut restored, mut vms) = (after.clone(), Vec::new());
        for (vm, earlier) in restored.vms.iter_mut().zip(Pairs::new(before, after).vms) {
            if vm.power != Power::Running
                && earlier.is_some_and(|earlier| before.vms[earlier].power == Power::Running)
                && vm.current_host(0).is_some_and(|host| offline.contains(host))
            {
                vm.power = Power::Running;
                vms.push(vm.name.clone());
            }
        }
        vms.first()?;
        Some(Omission { hosts: Vec::new(), vms, settings: Vec::new(), loses_rule: false, restored })
    }

    /// The removed VMs that are suspect. Unlike `before`, `stored` still has the VMs that have moved
    /// to other clusters.
    pub(super) fn suspects(
        removed: &[&VmGroup],
        stored: &Plan,
        [before, after]: [&Plan; 2],
        input: &Plan,
        stated: &Stated,
    ) -> Option<Omission> {
        if removed.is_empty() {
            return None;
        }
        let hosts = emptied_hosts(stored, removed);
        let (mut omitted, mut by_settings) = (Vec::new(), Lookup::<_, Vec<&String>>::default());
        let stated_rules = rules::stated_names(before, input, stated);
        let states_owners = stated.has_field("vms[].possibleOwners")
            || input.vms.iter().any(|vm| !vm.possible_owners.is_empty());
        let mut loses_rule = false;
        for (vm, mut settings) in removed.iter().zip(entered_fields(removed, input, stated)) {
            let rules = entered_rules(vm, &stated_rules, stated);
            let has_rule = !rules.is_empty() || !states_owners && !vm.possible_owners.is_empty();
            loses_rule |= has_rule && vm.power == Power::Running;
            settings.extend(rules.into_iter().chain(services(vm, before)));
            if !settings.is_empty() {
                by_settings.entry(settings).or_default().push(&vm.name);
                omitted.push(*vm);
            } else if vm.current_hosts.iter().any(|host| hosts.contains(host)) {
                omitted.push(*vm);
            }
        }
        let settings = by_settings
            .into_iter()
            .map(|(settings, names)| KeptSettings { names: name_list(names), settings });
        (!omitted.is_empty()).then(|| Omission {
            hosts,
            vms: omitted.iter().map(|vm| vm.name.clone()).collect(),
            settings: settings.collect(),
            loses_rule,
            restored: restore(&omitted, before, after),
        })
    }

    /// Names the VMs after these opening words, and explains why they are suspect.
    pub(super) fn sentences(&self, opening: &str) -> String {
        let mut text = format!("{opening} {}.", name_list(&self.vms));
        if !self.hosts.is_empty() {
            text += &format!(" All VMs of {} are missing.", name_list(&self.hosts));
        }
        if !self.settings.is_empty() {
            text +=
                &format!(" These settings would be lost: {}.", KeptSettings::list(&self.settings));
        }
        text
    }
}

/// The VMs that an update has removed.
pub(super) fn removed_vms<'a>(before: &'a Plan, after: &Plan) -> Vec<&'a VmGroup> {
    let removed = unpaired(&Pairs::new(before, after).vms, before.vms.len());
    removed.into_iter().map(|vm| &before.vms[vm]).collect()
}

/// Explains that more than a fifth of the VMs, and at least five, were removed.
pub(super) fn many_missing(removed: &[&VmGroup], before: &Plan) -> Option<String> {
    let missing: u64 = removed.iter().map(|vm| u64::from(vm.count)).sum();
    (missing >= 5 && 5 * missing > before.vm_count()).then(|| {
        format!(
            "The input lacks {} of the plan's {} VMs ({}).",
            count(missing),
            count(before.vm_count()),
            name_list(removed.iter().map(|vm| &vm.name))
        )
    })
}

/// The hosts whose VMs were all removed.
fn emptied_hosts(stored: &Plan, removed: &[&VmGroup]) -> Vec<String> {
    let mut balance: Lookup<&str, i64> = Lookup::default();
    for host in removed.iter().filter_map(|vm| vm.current_host(0)) {
        *balance.entry(host).or_default() += 1;
    }
    for host in members(stored)
        .take(MAX_VMS as usize)
        .filter_map(|(group, member)| group.current_host(member))
    {
        balance.entry(host).and_modify(|count| *count -= 1);
    }
    balance.retain(|_, count| *count == 0);
    balance.into_keys().map(str::to_owned).collect()
}

/// For each VM, its values in the fields that the input has for no VM.
fn entered_fields(removed: &[&VmGroup], input: &Plan, stated: &Stated) -> Vec<Vec<String>> {
    let (fields, blank) = (setting_fields::<VmGroup>(stated), VmGroup::plain());
    let mut is_stated: Lookup<&str, bool> = Lookup::default();
    let mut rows = Vec::new();
    for vm in removed {
        let (mut vm, mut values) = ((*vm).clone(), Vec::new());
        devices::update(&mut vm, &blank, stated);
        vms::update_access(&mut vm, stated);
        for field in fields.differing(&vm, &blank) {
            let has_values = || input.vms.iter().any(|other| !fields.is_blank(field, other));
            if !stated.has_field(field.path)
                && !*is_stated.entry(field.path).or_insert_with(has_values)
            {
                values.push(describe_field(field, &vm));
            }
        }
        rows.push(values);
    }
    rows
}

/// The rules of a VM that did not come from an input like this one.
fn entered_rules(vm: &VmGroup, stated_rules: &BTreeSet<String>, stated: &Stated) -> Vec<String> {
    let anti_affinity = vm.anti_affinity.iter().filter(|_| !stated.has_field("vms[].antiAffinity"));
    let affinity = vm.affinity.iter().filter(|_| !stated.has_field("vms[].affinity"));
    let rules = anti_affinity.chain(affinity).chain(&vm.rules);
    let entered = rules.filter(|rule| !stated_rules.contains(*rule));
    entered.map(|rule| format!("Rule {}", excerpt(rule))).collect()
}

/// The services of a VM, which no inventory states.
fn services(vm: &VmGroup, plan: &Plan) -> Vec<String> {
    let services = plan.services.iter().filter(|service| service.vms.contains(&vm.name));
    services.map(|service| format!("Service {}", excerpt(&service.name))).collect()
}

/// The updated plan with these VMs of the earlier one, and their hosts, rules, services and findings.
fn restore(omitted: &[&VmGroup], before: &Plan, after: &Plan) -> Plan {
    let mut plan = after.clone();
    plan.vms.extend(omitted.iter().copied().cloned());
    let listed: Interner<String> = after.hosts.iter().map(|host| short_name(&host.name)).collect();
    let needed: Interner<&String> = omitted.iter().flat_map(|vm| &vm.current_hosts).collect();
    for host in before.hosts.iter().filter(|host| needed.contains(&host.name)) {
        if !listed.contains(&short_name(&host.name)) {
            plan.hosts.push(host.clone());
        }
    }
    let names: Interner<&String> = omitted.iter().map(|vm| &vm.name).collect();
    let rule_names: Interner<&String> = omitted.iter().flat_map(|vm| &vm.rules).collect();
    for rule in before.rules.iter().filter(|rule| rule_names.contains(&rule.name)) {
        if after.rules.iter().all(|other| other.name != rule.name) {
            plan.rules.push(rule.clone());
        }
    }
    for (service, earlier) in plan.services.iter_mut().zip(&before.services) {
        service.vms.extend(earlier.vms.iter().filter(|vm| names.contains(vm)).cloned());
    }
    for note in &before.import_notes {
        if note.vms.iter().any(|vm| names.contains(vm)) {
            plan.import_notes.push(note.clone());
        }
    }
    plan
}
