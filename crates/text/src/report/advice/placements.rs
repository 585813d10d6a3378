//! Compares alternative placements by the failures that they tolerate and the moves that they need.

use std::collections::BTreeSet;

use crate::advice::change::placed;
use crate::advice::moves::Advice;
use crate::analysis::Analysis;
use crate::assess::{Answers, Basis};
use crate::base::words::{list, vms};
use crate::cluster::{Cluster, Dimension, HostIndex, Placement, UnitIndex};
use crate::report::FailureModel;
use crate::report::blocks::{Cell, Row, Table};
use crate::report::caveats::cannot_run_reason;
use crate::report::placement::moves_to;
use crate::report::words::{memory, vms_of};
use crate::units::count;

/// Compares the current placement, the one with the fewest moves, and the proposed ones. `None` if
/// the plan has no current placement.
pub fn compare_placements(analysis: &Analysis) -> Option<Table> {
    let (plan, answers) = (analysis.plan(), analysis.answers()?);
    if answers.basis == Basis::Planned {
        return None;
    }
    let cluster = &answers.cluster;
    // VMs on a host that is out of service must move in any case.
    let must_move = |unit: &UnitIndex| {
        let unit = cluster.unit(*unit);
        unit.leaves.or(unit.off).is_some()
    };
    let leaving = cluster.unit_indices().filter(must_move);
    let with_placement = |row: Row, placement: &Placement| Row {
        changed: Some(Box::new(placed(plan, cluster, placement))),
        ..row
    };
    let mut rows = vec![placement_row(
        answers,
        "Current",
        answers.tolerated(),
        move_cost(cluster, &leaving.collect::<Vec<UnitIndex>>()),
    )];
    let choices = analysis.placement_choices()?;
    if let (Some(Advice::Moves(moves)), Some(choice)) = (analysis.moves(), &choices.fewest_moves) {
        // A move through a third host has two steps.
        let units: BTreeSet<UnitIndex> = moves.steps.iter().map(|step| step.unit).collect();
        let units: Vec<UnitIndex> = units.into_iter().collect();
        let row = placement_row(
            answers,
            "Fewest moves",
            choice.tolerated,
            move_cost(cluster, &units),
        );
        rows.push(with_placement(row, &choice.placement));
    }
    for planned in &choices.planned {
        let moves = moves_to(cluster, &planned.placement);
        let moved_kib = moves
            .iter()
            .map(|step| cluster.vms[step.vm].claim.demand[Dimension::Memory]);
        let row = placement_row(
            answers,
            &match planned.spares.as_slice() {
                [] => "Spread evenly".to_owned(),
                spares => format!("With {} kept empty", host_names(cluster, spares)),
            },
            planned.tolerated,
            (moves.len() as u64, moved_kib.sum()),
        );
        rows.push(if moves.is_empty() {
            row
        } else {
            with_placement(row, &planned.placement)
        });
    }
    Some(Table::new(
        "Alternative placements",
        [
            "Placement",
            "Capacity, quorum and storage survive",
            "Moves",
            "Memory moved",
        ],
        rows,
    ))
}

/// Returns (number of VMs, memory in KiB) for moving these units.
fn move_cost(cluster: &Cluster, units: &[UnitIndex]) -> (u64, i64) {
    let memory = units
        .iter()
        .map(|unit| cluster.kind_of(*unit).running.demand[Dimension::Memory]);
    (vms_of(cluster, units, true), memory.sum())
}

fn host_names(cluster: &Cluster, host_names: &[HostIndex]) -> String {
    let names: Vec<String> = host_names
        .iter()
        .map(|host| cluster.host_label(*host))
        .collect();
    list(&names, 4)
}

/// The row for one placement. `tolerated` is `None` if the cluster cannot run even without a
/// failure.
fn placement_row(
    answers: &Answers,
    name: &str,
    tolerated: Option<u32>,
    (moved_vms, moved_kib): (u64, i64),
) -> Row {
    let failure_model = FailureModel::from_cluster(&answers.cluster);
    let tolerance = match tolerated {
        None => cannot_run_reason(&answers.cluster).to_owned(),
        Some(0) => format!("at risk if 1 {} fails", failure_model.noun(1)),
        Some(failures) => format!("any {}", failure_model.failures(failures)),
    };
    Row::from(vec![
        Cell::from(name),
        tolerance.into(),
        match moved_vms {
            0 => "none".to_owned(),
            vm_count => vms(vm_count),
        }
        .into(),
        match moved_kib {
            0 => count(0),
            kib => memory(kib),
        }
        .into(),
    ])
}
