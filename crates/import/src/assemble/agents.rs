//! Replaces the VMs that belong to a host, such as storage controllers, with that host's reserve.
//!
//! The reserve is their memory plus the hypervisor's own, which may be measured.

use headroom_model::base::Interner;
use headroom_model::model::{Plan, Power, VmGroup};
use headroom_model::settings::host::host_reserve;
use headroom_model::units::Memory;
use headroom_model::update::{Guess, Stated};

use crate::assemble::selection::Selection;
use crate::facts::measured_reserve;
use crate::values::names::is_cluster_service;

/// Assumption: the default reserve covers cluster service VMs up to this size.
const MAX_COVERED: Memory = Memory::from_mib(256);

/// Removes the agents from a plan whose VMs are those of `selection`. One stays if its host's size is unknown.
///
/// `measured` has the memory that each hypervisor keeps. That includes vSAN, so it replaces the
/// default instead of adding to it.
pub(super) fn move_to_reserves(
    plan: &mut Plan,
    selection: &Selection<'_>,
    measured: &[Memory],
    stated: &mut Stated,
) {
    let (mut removed, mut memory_by_host) =
        (Interner::default(), vec![Memory::ZERO; plan.hosts.len()]);
    for (vm, (record, _)) in plan.vms.iter().zip(&selection.vms) {
        if !record.is_agent() {
            continue;
        }
        if is_cluster_service(&vm.name) && vm.memory.assigned() <= MAX_COVERED {
            removed.insert(vm.name.clone());
        } else if let Some(host) = sized_host(plan, vm) {
            memory_by_host[host] = memory_by_host[host].plus(vm.memory.assigned());
            removed.insert(vm.name.clone());
        }
    }
    for (host, (agents, measured)) in memory_by_host.into_iter().zip(measured).enumerate() {
        if agents.plus(*measured) > Memory::ZERO {
            set_reserve(plan, host, agents, *measured, stated);
        }
    }
    if !removed.is_empty() {
        remove(plan, &removed);
    }
}

/// Sets a host's reserve. In an update, a larger one that was entered stays.
fn set_reserve(
    plan: &mut Plan,
    position: usize,
    agents: Memory,
    measured: Memory,
    stated: &mut Stated,
) {
    let host = &plan.hosts[position];
    let default = host_reserve(plan, host).value;
    let measured = if measured.plus(agents) < host.memory { measured } else { Memory::ZERO };
    if host.reserve.is_some() && !stated.guesses_reserve(&host.name) {
        plan.hosts[position].reserve = Some(default.max(measured).plus(agents));
        return;
    }
    let own =
        if measured > Memory::ZERO { measured_reserve(plan, host, measured) } else { default };
    let (amount, read) = (own.plus(agents), measured.plus(agents));
    if read > Memory::ZERO {
        let guess = Guess::Reserve { host: host.name.clone(), amount, read };
        stated.guess(plan, guess);
    }
}

/// The position of a running agent's host, if the host's memory is known.
fn sized_host(plan: &Plan, vm: &VmGroup) -> Option<usize> {
    let name = vm.current_host(0).filter(|_| vm.count == 1 && vm.power == Power::Running)?;
    plan.hosts
        .iter()
        .position(|host| host.name == name && host.count == 1 && host.memory > vm.memory.assigned())
}

/// Removes VMs, and keeps the measured CPU load and the free disk space.
fn remove(plan: &mut Plan, names: &Interner<String>) {
    let load = plan.policy.cpu_load.and_then(|_| plan.running_cpu_load());
    for vm in plan.vms.extract_if(.., |vm| names.contains(&vm.name)) {
        let used = vm.used_disk_space().unwrap_or_default();
        plan.storage.space = plan.storage.space.map(|space| space.minus(used));
    }
    if let Some(load) = load {
        plan.set_cpu_load(load, plan.policy.cpu_load_is_peak == Some(true));
    }
}
