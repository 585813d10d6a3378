//! Proposes placements for a changed plan, each with the moves that lead to it.
//!
//! Invariant: a placement is proposed only if its moves can be ordered so that none is stuck.

use std::collections::BTreeMap;

use crate::advice::change::move_to;
use crate::advice::moves::{Advice, Moves, fewest_moves, moves_towards};
use crate::advice::recommendation::names::vm_labels;
use crate::assess::{Answers, tested_placement};
use crate::cluster::{Cluster, Dimension, HostIndex, Placement, Unit};
use crate::model::Plan;
use crate::placement::{self, Answer};
use crate::settings::Effort;

/// A placement and the moves that lead to it.
pub(super) struct Proposal {
    pub(super) placement: Placement,
    pub(super) moves: Moves,
}

/// Why no placement is proposed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ProposalError {
    Impossible,
    OverBudget,
}

/// The plan with a provisional host for each new VM, so that the searches for moves have a start. A VM that fits
/// nowhere goes to the host with the most free memory.
pub(super) fn with_provisional_hosts(plan: &Plan, answers: &Answers) -> Plan {
    let (cluster, free) = (&answers.cluster, answers.placement_state().before.obeyed);
    let emptiest = free
        .open_hosts()
        .max_by_key(|host| free.on_host(*host)[Dimension::Memory]);
    let units = cluster.units.iter().zip(&answers.assumed_placement().0);
    let hosts = units.map(|(unit, assumed)| unit.current_host().or(*assumed).or(emptiest));
    let mut completed = plan.clone();
    let mut hosts_by_group = vec![Vec::new(); plan.vms.len()];
    let hosts: Vec<Option<HostIndex>> = hosts.collect();
    for vm in &cluster.vms {
        let host = vm
            .home
            .or(vm.leaves)
            .or(vm.off)
            .or(vm.unit.and_then(|unit| hosts[unit]));
        hosts_by_group[vm.group].push(host.map(|host| cluster.host_name(host)).unwrap_or_default());
    }
    for (group, host_names) in completed.vms.iter_mut().zip(hosts_by_group) {
        move_to(group, &host_names);
    }
    completed
}

/// Moves only the VMs that are requested to move or that must leave their hosts.
pub(super) fn propose_direct(
    plan: &Plan,
    answers: &Answers,
    targets: &BTreeMap<String, String>,
) -> Option<Proposal> {
    let cluster = &answers.cluster;
    let mut requested = cluster
        .restricted_to_compatible_cpus(&Placement(
            cluster.units.iter().map(Unit::current_host).collect(),
        ))
        .into_owned();
    for (label, vm) in vm_labels(plan).iter().zip(&cluster.vms) {
        if let Some(host) = targets.get(label) {
            let host = HostIndex(plan.host_index(host)?);
            requested.units[vm.unit?].home = Some(
                cluster
                    .hosts_in_service()
                    .find(|candidate| *candidate == host)?,
            );
        }
    }
    let placement = tested_placement(&requested, &Answer::Undecided).placement;
    let moves = moves_towards(cluster, &placement, &answers.migration)?;
    moves
        .stuck
        .is_empty()
        .then_some(Proposal { placement, moves })
}

/// The fewest moves of any VMs after which all fit, also after this number of failures.
pub(super) fn propose_fewest_moves(
    answers: &Answers,
    failures: u32,
    effort: Effort,
) -> Result<Proposal, ProposalError> {
    let mut cluster: Cluster = answers.cluster.clone();
    let planned = if std::mem::replace(&mut cluster.failures, failures) == failures {
        answers.planned.clone()
    } else {
        placement::plan(&cluster, failures, effort)
    };
    match fewest_moves(&cluster, &planned, &answers.migration, effort) {
        Advice::Moves(moves) if moves.stuck.is_empty() => Ok(Proposal {
            placement: moves.leads_to(&cluster),
            moves,
        }),
        Advice::Impossible(_) | Advice::Safe | Advice::NotKnown { .. } => {
            Err(ProposalError::Impossible)
        }
        Advice::Moves(_) | Advice::NotFound { .. } => Err(ProposalError::OverBudget),
    }
}
