//! Applies the changes that only edit a plan, and collects those that make VMs move.

use std::collections::BTreeMap;

use super::change::Change;
use super::names;
use crate::advice::change::{with_hosts, with_vms};
use crate::advice::hosts::usual_host;
use crate::base::code;
use crate::base::problem::{Place, Problem};
use crate::model::bounds::{MAX_HOSTS, MAX_VMS};
use crate::model::{HostGroup, HostState, Plan, ProbeVm, VmGroup, VmMemory, fresh_name};
use crate::units::{Memory, shown};

/// How a host leaves the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Departure {
    Drain,
    Retire,
    Fail,
}

/// A plan with its new sizes and hosts, before any VM has moved or started.
pub(super) struct Edited {
    pub(super) plan: Plan,
    pub(super) new_vms: Vec<VmGroup>,
    /// Each of these hosts has a group of its own.
    pub(super) departures: BTreeMap<String, Departure>,
    /// The requested host of some VMs.
    pub(super) targets: BTreeMap<String, String>,
    /// Whether hosts or existing VMs are added, resized or removed.
    pub(super) changes_capacity: bool,
}

fn invalid(cause: String, action: &str) -> Problem {
    Problem::error(code::INVALID_CHANGE, Place::Text, cause, action)
}

fn check_count(count: u32, present: u64, limit: u64, kind: &str) -> Result<(), Problem> {
    if count > 0 && present + u64::from(count) <= limit {
        return Ok(());
    }
    let action = format!(
        "Enter a number from 1 to {}.",
        limit.saturating_sub(present)
    );
    Err(invalid(format!("{count} {kind} cannot be added."), &action))
}

fn resize(host: &mut HostGroup, memory_mib: u32, cores: u32) {
    host.threads = host
        .threads
        .map(|threads| (threads / host.cores.max(1)).saturating_mul(cores));
    (host.memory, host.cores) = (Memory::from_mib(memory_mib.into()), cores);
}

impl Edited {
    pub(super) fn new(plan: Plan, changes: &[Change]) -> Result<Edited, Problem> {
        let mut edited = Edited {
            plan,
            new_vms: Vec::new(),
            departures: BTreeMap::new(),
            targets: BTreeMap::new(),
            changes_capacity: changes.iter().any(|change| {
                matches!(
                    change,
                    Change::RemoveVm { .. }
                        | Change::ResizeVm { .. }
                        | Change::AddHosts { .. }
                        | Change::ResizeHost { .. }
                )
            }),
        };
        changes.iter().try_for_each(|change| edited.apply(change))?;
        Ok(edited)
    }

    fn apply(&mut self, change: &Change) -> Result<(), Problem> {
        let plan = &mut self.plan;
        match change {
            Change::AddVms {
                count,
                memory_mib,
                vcpus,
            } => {
                check_count(*count, plan.vm_count(), MAX_VMS, "VMs")?;
                let taken = plan
                    .vms
                    .iter()
                    .chain(&self.new_vms)
                    .map(|vm| (vm.name.as_str(), vm.count));
                let name = fresh_name(taken, "new-vm1", *count);
                let size = ProbeVm {
                    memory: Memory::from_mib((*memory_mib).into()),
                    vcpus: *vcpus,
                };
                let added = with_vms(plan, size, *count).vms.pop();
                self.new_vms.extend(added.map(|vm| VmGroup { name, ..vm }));
            }
            Change::RemoveVm { vm } => {
                let position = names::vm(plan, vm)?;
                plan.vms.remove(position);
                for service in &mut plan.services {
                    service.vms.retain(|name| name != vm);
                }
                if let Some(configuration) = &mut plan.pacemaker {
                    configuration
                        .resources
                        .retain(|resource| resource.name != *vm);
                }
            }
            Change::ResizeVm {
                vm,
                memory_mib,
                vcpus,
            } => {
                let (position, memory) =
                    (names::vm(plan, vm)?, Memory::from_mib((*memory_mib).into()));
                let vm = &mut plan.vms[position];
                (vm.memory, vm.vcpus, vm.memory_in_use) = (VmMemory::Static(memory), *vcpus, None);
                vm.memory_reservation = vm.memory_reservation.min(memory);
            }
            Change::MoveVm { vm, host } => {
                names::vm(plan, vm)?;
                names::host(plan, host)?;
                self.targets.insert(vm.clone(), host.clone());
            }
            Change::AddHosts {
                count,
                memory_mib,
                cores,
            } => {
                check_count(*count, plan.host_count(), MAX_HOSTS, "hosts")?;
                let mut like =
                    usual_host(plan).unwrap_or_else(|| HostGroup::new("", Memory::ZERO, 0));
                resize(&mut like, *memory_mib, *cores);
                *plan = with_hosts(plan, &like, *count);
            }
            Change::ResizeHost {
                host,
                memory_mib,
                cores,
            } => {
                let position = names::host(plan, host)?;
                resize(&mut plan.hosts[position], *memory_mib, *cores);
            }
            Change::Drain { host } => self.depart(host, Departure::Drain)?,
            Change::Retire { host } => self.depart(host, Departure::Retire)?,
            Change::Fail { host } => self.depart(host, Departure::Fail)?,
        }
        Ok(())
    }

    fn depart(&mut self, host: &str, how: Departure) -> Result<(), Problem> {
        names::host(&mut self.plan, host)?;
        match self.departures.insert(host.to_owned(), how) {
            Some(other) if other != how => Err(invalid(
                format!(
                    "The changes take “{}” out of service in two different ways.",
                    shown(host)
                ),
                "Either drain, retire or fail it.",
            )),
            _ => Ok(()),
        }
    }

    /// The hosts that leave in this way.
    pub(super) fn hosts(&self, how: Departure) -> Vec<&String> {
        let all = self.departures.iter();
        all.filter_map(|(host, own)| (*own == how).then_some(host))
            .collect()
    }
}

/// Takes hosts out of service. One that is already off stays off.
pub(super) fn set_state(plan: &mut Plan, hosts: &[&String], state: HostState) {
    for host in &mut plan.hosts {
        if hosts.contains(&&host.name) && host.state != HostState::Offline {
            host.state = state;
        }
    }
}

/// Removes an emptied host and all references to it.
pub(super) fn remove_host(plan: &mut Plan, name: &String) {
    plan.hosts.retain(|host| host.name != *name);
    // An empty list would mean all hosts.
    let remove_unless_last = |hosts: &mut Vec<String>| {
        if hosts.iter().any(|host| host != name) {
            hosts.retain(|host| host != name);
        }
    };
    for pool in &mut plan.pools {
        remove_unless_last(&mut pool.hosts);
    }
    for vm in &mut plan.vms {
        remove_unless_last(&mut vm.storage_hosts);
        remove_unless_last(&mut vm.possible_owners);
        vm.preferred_owners.retain(|host| host != name);
        vm.current_hosts
            .iter_mut()
            .filter(|host| *host == name)
            .for_each(String::clear);
        if vm.copies_on.contains(name) {
            vm.copies_on.retain(|host| host != name);
            vm.local_disks |= vm.copies_on.is_empty();
        }
    }
    if let Some(configuration) = &mut plan.pacemaker {
        configuration.nodes.retain(|node| node.name != *name);
    }
}
