//! Describes a list of moves.
//!
//! A solution has ordered `steps`, and `stuck` moves for which no order was found. `at_least` is
//! the proved lower bound on the number of moves. A *unit* is a VM, or several that move together.

use std::time::Duration;

use headroom_analysis::advice::moves::{Move, MoveMethod, Moves, Proof};
use headroom_analysis::advice::reversal::failing_back;
use headroom_model::base::words::{are, counted, list, verb, vms};
use headroom_model::units::count;
use headroom_solver::cluster::{Cluster, UnitIndex};

use super::blocks::{Block, Table};
use super::migration::impact::{GPU_DOWNTIME_LABEL, GPU_DOWNTIME_SENTENCE};
use super::migration::rounded;
use super::placement::reduced_spread_note;
use crate::report::words::{unit_name, unit_verb};

/// The recommended moves, as sentences and table rows.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MovesText {
    /// The proof that fewer moves are not enough.
    pub why: Option<String>,
    /// How long the moves take.
    pub times: Option<String>,
    /// Caveats about individual moves.
    pub notes: Vec<String>,
    /// The moves, in execution order.
    pub rows: Vec<MoveRow>,
}

/// A move as a row of a table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MoveRow {
    /// The step number, starting at 1.
    pub step: String,
    /// The VM, or the VMs that move together.
    pub vm: String,
    /// The host on which the VM runs before the move.
    pub from: String,
    /// The host on which the VM runs after the move.
    pub to: String,
    /// How long the migration takes.
    pub time: String,
    /// The downtime of the VM.
    pub downtime: String,
}

impl MovesText {
    /// The moves as a table, or `None` if there are no moves.
    pub(super) fn table(&self) -> Option<Block> {
        let rows = self.rows.iter().cloned().map(|row| {
            let cells = [row.step, row.vm, row.from, row.to, row.time, row.downtime];
            cells.to_vec()
        });
        let headers = ["Step", "VM", "From", "To", "Time", "Downtime"];
        (!self.rows.is_empty()).then(|| {
            let caption = "Moves, in order";
            Block::Table(Table::new(caption, headers, rows))
        })
    }
}

/// Describes these moves. It does not state the status that they lead to.
pub fn moves(cluster: &Cluster, solution: &Moves) -> MovesText {
    MovesText {
        why: lower_bound_reason(cluster, solution.at_least, solution.proof)
            .filter(|_| solution.steps.len() > 1),
        times: duration_sentence(solution),
        notes: notes(cluster, solution),
        rows: rows(cluster, solution),
    }
}

/// Explains why fewer than `at_least` moves are not enough. `None` if there is no proof.
fn lower_bound_reason(cluster: &Cluster, at_least: u32, proof: Proof) -> Option<String> {
    let min_moves = u64::from(at_least);
    match proof {
        Proof::Nothing => None,
        Proof::NotSafe => {
            let fault = if cluster.breaks_rules() {
                "violates a rule"
            } else {
                "does not survive the target failures"
            };
            Some(format!("At least 1 move is needed, because the current placement {fault}."))
        }
        Proof::Mending => Some(format!(
            "At least {} must leave hosts that are over capacity or not permitted.",
            vms(min_moves)
        )),
        Proof::Room { unit, places } => Some(format!(
            "{} {} capacity on {} to restart. At least {} must move to free it.",
            unit_name(cluster, unit),
            unit_verb(cluster, unit, "need"),
            match places {
                1 => "another host".to_owned(),
                host_count => format!("{} other hosts", count(host_count.into())),
            },
            vms(min_moves),
        )),
        Proof::Tried { placements } => Some(format!(
            "Every sequence of fewer than {} was tried ({}), and none is both feasible and \
             sufficient.",
            counted(min_moves, "move", "moves"),
            counted(placements, "placement", "placements"),
        )),
    }
}

/// States the total migration time and the longest downtime. `None` if there are no steps.
fn duration_sentence(solution: &Moves) -> Option<String> {
    if solution.steps.is_empty() {
        return None;
    }
    let total = rounded::time(solution.total);
    Some(match (solution.steps.len(), solution.longest_downtime().map(rounded::time)) {
        (1, Some(downtime)) => format!("The migration takes {total}, with {downtime} of downtime."),
        (_, Some(downtime)) => format!(
            "The migrations take {total} in sequence. The longest downtime of a VM is {downtime}."
        ),
        (1, None) => format!("The migration takes {total}. {GPU_DOWNTIME_SENTENCE}"),
        (_, None) => format!("The migrations take {total} in sequence. {GPU_DOWNTIME_SENTENCE}"),
    })
}

/// Caveats about moves that are not live, affect disk replicas, reduce the spread of a group, need
/// a detour, or could not be ordered.
fn notes(cluster: &Cluster, solution: &Moves) -> Vec<String> {
    let mut notes = Vec::new();
    let count_by_method = |method: MoveMethod| {
        let steps = solution.steps.iter();
        steps.filter(|step| step.time.way == method).count() as u64
    };
    let (quick, unknown) =
        (count_by_method(MoveMethod::Quick), count_by_method(MoveMethod::Unknown));
    let started = count_by_method(MoveMethod::Start);
    if started > 0 {
        notes.push(format!(
            "{} {} started on another host, because the current host is powered off.",
            vms(started),
            are(started),
        ));
    }
    let restarted = count_by_method(MoveMethod::Restart);
    if restarted > 0 {
        notes.push(format!(
            "{} {} a restart, because the destination has an incompatible CPU.",
            counted(restarted, "move", "moves"),
            verb(restarted, "require"),
        ));
    }
    if quick > 0 {
        notes.push(format!(
            "{} {} a save and restore or a shutdown, because live migration is unavailable or \
             does not converge.",
            counted(quick, "move", "moves"),
            verb(quick, "require"),
        ));
    }
    if unknown > 0 {
        notes.push(format!(
            "The time of {} is unknown, so the total excludes {}.",
            counted(unknown, "move", "moves"),
            if unknown == 1 { "it" } else { "them" },
        ));
    }
    if solution.steps.iter().any(|step| has_disk_replicas(cluster, step.unit)) {
        notes.push(
            "Disk replicas must also change. A moved VM runs from the copy on its new host, and \
             its previous host must then keep a replica."
                .to_owned(),
        );
    }
    notes.extend(reduced_spread_note(cluster, &solution.leads_to(cluster)));
    notes.extend(detour_note(cluster, solution));
    notes.extend(failback_note(cluster, &solution.steps));
    notes.extend(super::passages::preparation_steps(cluster, &solution.steps, 6));
    if !solution.stuck.is_empty() {
        let describe_move = |step: &Move| {
            let (unit, to) = (unit_name(cluster, step.unit), cluster.host_label(step.to));
            format!("{unit} to {to}")
        };
        let stuck_moves = solution.stuck.iter().map(describe_move);
        notes.push(format!("No feasible order was found for moving {}.", list(stuck_moves, 6)));
    }
    notes
}

/// Whether the unit has a VM that can run only on hosts with a replica of its disks.
pub(super) fn has_disk_replicas(cluster: &Cluster, unit: UnitIndex) -> bool {
    let mut vms = cluster.unit(unit).vms.iter();
    vms.any(|vm| cluster.vms[*vm].has_copies)
}

/// Names the units that move through a third host, because their destination has no capacity until
/// others leave. `None` if there are none.
pub(crate) fn detour_note(cluster: &Cluster, solution: &Moves) -> Option<String> {
    let last_step = |unit| solution.steps.iter().rfind(|step| step.unit == unit);
    let is_intermediate = |step: &&Move| last_step(step.unit) != Some(*step);
    let detours = solution.steps.iter().filter(is_intermediate).map(|step| {
        let destination = last_step(step.unit).unwrap_or(step).to;
        let go = match cluster.unit(step.unit).vms.len() {
            1 => "goes",
            _ => "go",
        };
        format!(
            "{} {go} to {} through {}",
            unit_name(cluster, step.unit),
            cluster.host_label(destination),
            cluster.host_label(step.to)
        )
    });
    let detours: Vec<String> = detours.collect();
    (!detours.is_empty()).then(|| {
        format!(
            "Some destinations have no capacity until other VMs leave, so {}.",
            list(&detours, 6)
        )
    })
}

fn rows(cluster: &Cluster, solution: &Moves) -> Vec<MoveRow> {
    let format_time =
        |time: Option<Duration>| time.map_or_else(|| "unknown".to_owned(), rounded::time);
    let row = |(position, step): (usize, &Move)| MoveRow {
        step: count(position as u64 + 1),
        vm: unit_name(cluster, step.unit),
        from: cluster.host_label(step.from),
        to: cluster.host_label(step.to),
        time: format_time(step.time.total),
        downtime: if step.time.depends_on_gpu() {
            GPU_DOWNTIME_LABEL.to_owned()
        } else {
            format_time(step.time.downtime)
        },
    };
    solution.steps.iter().enumerate().map(row).collect()
}

/// Names the moved VMs that the cluster manager would move back.
pub(crate) fn failback_note(cluster: &Cluster, moves: &[Move]) -> Option<String> {
    let vms = failing_back(cluster, moves);
    let names = list(vms.iter().map(|vm| super::words::vm_name(cluster, *vm)), 6);
    (!vms.is_empty()).then(|| {
        format!(
            "First turn off failback for {names}, or HA reverses the move. The script does this."
        )
    })
}
