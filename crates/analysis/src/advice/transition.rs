//! Finds the moves and the hardware that lead from the current plan to a proposed one.
//!
//! VMs are matched by position, so the proposed plan may split groups and append VMs.

use serde::{Deserialize, Serialize};

use super::recommendation::names::members;
use crate::advice::moves::{Moves, moves_towards};
use crate::assess::{Answers, assess};
use crate::cluster::{HostIndex, Placement};
use crate::model::{HostState, Plan};
use crate::settings::Effort;
use crate::units::Memory;

/// Orders the moves from `current` to `proposed`. Returns the starting plan, its assessment and the
/// moves.
pub fn plan_moves(current: &Plan, proposed: &Plan) -> Option<(Plan, Answers, Moves)> {
    let start = before_moves(current, proposed);
    let answers = assess(&start, Effort::INTERACTIVE).answers?;
    let cluster = &answers.cluster;
    let mut target = Placement::given(cluster);
    for (vm, (group, member)) in cluster.vms.iter().zip(members(proposed)) {
        let host = group.current_host(member);
        if let Some((unit, host)) = vm.unit.zip(host.and_then(|host| start.host_index(host))) {
            target.0[unit] = Some(HostIndex(host));
        }
    }
    let moves = moves_towards(cluster, &target, &answers.migration)?;
    Some((start, answers, moves))
}

/// The cluster while the VMs move. New hosts have joined it, and no host has left it yet.
fn before_moves(current: &Plan, proposed: &Plan) -> Plan {
    let mut start = current.clone();
    for group in &proposed.hosts {
        match start
            .hosts
            .iter_mut()
            .find(|existing| existing.name == group.name)
        {
            Some(existing) if group.state == HostState::InService => existing.clone_from(group),
            Some(_) => {}
            None => start.hosts.push(group.clone()),
        }
    }
    start
}

/// How many VMs a placement takes from their current host.
pub fn count_moved_vms(answers: &Answers, placement: &Placement) -> u64 {
    let vms = answers.cluster.vms.iter();
    let hosts = vms.filter_map(|vm| Some((vm.current_host()?, placement.host_of(vm.unit?)?)));
    hosts.filter(|(from, to)| from != to).count() as u64
}

/// The hardware that a proposed plan adds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct AddedHardware {
    /// The number of new hosts.
    pub hosts: u64,
    /// The increase in installed memory, on new and existing hosts.
    pub memory: Memory,
}

impl AddedHardware {
    /// Compares the hosts of two plans.
    pub fn between(current: &Plan, proposed: &Plan) -> AddedHardware {
        let installed_memory = |plan: &Plan| {
            let groups = plan
                .hosts
                .iter()
                .map(|host| host.memory.times(host.count.into()));
            groups.fold(Memory::ZERO, Memory::plus)
        };
        AddedHardware {
            hosts: proposed.host_count().saturating_sub(current.host_count()),
            memory: installed_memory(proposed).minus(installed_memory(current)),
        }
    }

    /// The sum over several clusters, or `None` if there are none.
    pub fn total(clusters: impl Iterator<Item = AddedHardware>) -> Option<AddedHardware> {
        clusters.reduce(|sum, added| AddedHardware {
            hosts: sum.hosts + added.hosts,
            memory: sum.memory.plus(added.memory),
        })
    }
}
