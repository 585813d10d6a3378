//! Updates the hosts.

use super::fields::Fields;
use super::matching::{Pairs, unpaired};
use super::stated::Stated;
use crate::base::{Interner, Lookup};
use crate::edit::{BuiltStorage, admit_hosts, references, remove_host};
use crate::model::{HostGroup, HostState, Plan, Power, VmGroup};
use crate::units::Memory;

/// Gives each host one name in both plans. Only a collector's spelling replaces that of the plan.
pub(super) fn align_names(plan: &mut Plan, input: &mut Plan, pairs: &Pairs, stated: &Stated) {
    let mut names: Lookup<String, String> = Lookup::default();
    for (host, position) in input.hosts.iter().zip(&pairs.hosts) {
        if let Some(old) =
            position.map(|position| &plan.hosts[position].name).filter(|old| **old != host.name)
        {
            let (from, to) =
                if stated.is_collected { (old, &host.name) } else { (&host.name, old) };
            names.insert(from.clone(), to.clone());
        }
    }
    if !names.is_empty() {
        references::rename_hosts(if stated.is_collected { plan } else { input }, &names);
    }
}

/// Updates, adds and removes hosts. Returns the hosts that VMs run on, but that the plan then lacks.
pub(super) fn update(plan: &mut Plan, input: &Plan, pairs: &Pairs, stated: &Stated) -> Vec<String> {
    let names_other_hosts = !input.hosts.is_empty() && pairs.hosts.iter().all(Option::is_none);
    if stated.has_hosts || names_other_hosts && !stated.extends_plan {
        let (storage, count) = (BuiltStorage::new(plan), plan.hosts.len());
        let missing =
            unpaired(&pairs.hosts, count).into_iter().map(|position| &plan.hosts[position]);
        let removed: Vec<String> = missing
            .filter(|host| host.count > 0 && !stated.is_incomplete)
            .map(|host| host.name.clone())
            .collect();
        let (fields, reserve) = (Fields::new(stated, &[]), common_reserve(plan));
        for (host, position) in input.hosts.iter().zip(&pairs.hosts) {
            match position {
                Some(position) => update_host(&mut plan.hosts[*position], host, &fields, stated),
                None => {
                    let reserve = host.reserve.or(reserve.filter(|reserve| *reserve < host.memory));
                    plan.hosts.push(HostGroup { reserve, ..host.clone() });
                }
            }
        }
        if count > 0 && plan.hosts.len() > count && !stated.is_collected {
            storage.restore(plan);
        }
        admit_hosts(plan, count..plan.hosts.len());
        for name in &removed {
            remove_host(plan, name);
        }
    }
    clear_unknown_hosts(plan)
}

/// Whether the input's VMs run on all hosts that the plan has in service, and name no other host.
pub(super) fn are_shown_by_vms(plan: &Plan, input: &Plan) -> bool {
    let known: Interner<&String> = plan.hosts.iter().map(|host| &host.name).collect();
    let mut occupied = Interner::default();
    for vm in &input.vms {
        let is_running = vm.power == Power::Running;
        match vm.current_hosts.first().filter(|host| !host.is_empty()) {
            Some(host) if known.contains(&host) => occupied.extend(is_running.then_some(host)),
            None if !is_running => {}
            _ => return false,
        }
    }
    let mut in_service = plan.hosts.iter().filter(|host| host.state == HostState::InService);
    in_service.all(|host| occupied.contains(&&host.name))
}

/// The reserve that every host has. A new or renamed host gets it too.
pub(super) fn common_reserve(plan: &Plan) -> Option<Memory> {
    let first = plan.hosts.first()?.reserve?;
    plan.hosts.iter().all(|host| host.reserve == Some(first)).then_some(first)
}

fn update_host(
    host: &mut HostGroup,
    input: &HostGroup,
    fields: &Fields<HostGroup>,
    stated: &Stated,
) {
    let (cores, threads) = (host.cores, host.threads);
    fields.copy(input, host);
    let is_assumed = stated.assumed_cores.contains(&crate::model::short_name(&input.name));
    if is_assumed
        && (1..=input.cores).contains(&cores)
        && threads.is_none_or(|threads| threads == input.cores)
    {
        host.cores = cores;
    } else if input.threads.is_none() && cores > 0 && host.cores != cores {
        host.threads = threads.map(|threads| (threads / cores).saturating_mul(host.cores));
    }
}

fn clear_unknown_hosts(plan: &mut Plan) -> Vec<String> {
    let known: Interner<&String> = plan.hosts.iter().map(|host| &host.name).collect();
    let mut unknown = Interner::default();
    for vm in plan.vms.iter_mut().filter(|_| !known.is_empty()) {
        if vm.current_hosts.first().is_some_and(|host| !known.contains(host)) {
            let is_counted = vm.power == Power::Running || plan.policy.count_stopped == Some(true);
            unknown
                .extend(vm.current_hosts.drain(..).filter(|host| is_counted && !host.is_empty()));
            vm.share_access();
        }
    }
    unknown.into_iter().collect()
}

/// Returns an emptied host to service if the input has no host states, and shows VMs running there.
pub(super) fn return_refilled(plan: &mut Plan, before: &Plan, stated: &Stated) {
    if stated.has_field("hosts[].state") {
        return;
    }
    let runs_vms = |vms: &[VmGroup], host: &String| {
        vms.iter().any(|vm| vm.power == Power::Running && vm.current_hosts.contains(host))
    };
    for host in plan.hosts.iter_mut().filter(|host| host.state != HostState::InService) {
        let was_out =
            before.hosts.iter().any(|old| old.name == host.name && old.state == host.state);
        if was_out && runs_vms(&plan.vms, &host.name) && !runs_vms(&before.vms, &host.name) {
            host.state = HostState::InService;
        }
    }
}
