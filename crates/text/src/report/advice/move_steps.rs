//! The sentences and the table for the moves of a recommended action.

use headroom_analysis::advice::fixes::{Action, PlacementChange};
use headroom_analysis::advice::moves::{Move, MoveMethod, Moves};
use headroom_model::base::sorting::sort_by;
use headroom_model::base::words::{counted, list, vms};
use headroom_solver::cluster::{Cluster, UnitIndex};

use super::super::blocks::{Block, Details};
use super::super::moves::{has_disk_replicas, moves as describe_moves};
use super::super::words::{unit_name, vms_of};

/// Up to this many moves are named in the sentence itself.
const MAX_INLINE_MOVES: usize = 2;

/// Names each move if there are few, and otherwise only counts the VMs.
pub(super) fn move_instruction(relocation: &PlacementChange) -> String {
    let Some(moves) = &relocation.moves else {
        return placement_instruction(relocation);
    };
    // `stuck` lists the moves for which no feasible order was found.
    let steps: Vec<&Move> = moves.steps.iter().chain(&moves.stuck).collect();
    if steps.len() <= MAX_INLINE_MOVES {
        return named_moves(&relocation.cluster, &steps);
    }

    format!("Move {}.", vms(moved_vms(relocation).unwrap_or(0)))
}

/// The number of VMs that move. `None` if their current hosts are unknown.
pub(super) fn moved_vms(relocation: &PlacementChange) -> Option<u64> {
    let moves = relocation.moves.as_ref()?;
    let mut units: Vec<UnitIndex> =
        moves.steps.iter().chain(&moves.stuck).map(|step| step.unit).collect();
    sort_by(&mut units, Ord::cmp);
    units.dedup();
    Some(vms_of(&relocation.cluster, &units, true))
}

/// Refers to the proposed placement, for VMs whose current hosts are unknown.
fn placement_instruction(relocation: &PlacementChange) -> String {
    let (cluster, used_hosts) = (&relocation.cluster, relocation.places.concat());
    let empty =
        cluster.hosts_in_service().filter(|host| !used_hosts.contains(&cluster.host_name(*host)));
    let empty = list(empty.map(|host| cluster.host_label(host)), 3);
    if !empty.is_empty() {
        return format!("Move the VMs to the proposed placement, and keep {empty} empty.");
    }

    match relocation.moves_from_even_spread() {
        Some(moves @ 1..) => format!(
            "Move the VMs to the proposed placement. If they are spread evenly now, that takes {}.",
            counted(moves, "move", "moves")
        ),
        _ => "Move the VMs to the proposed placement.".to_owned(),
    }
}

/// A sentence for the VMs that migrate, and one for those that are started.
fn named_moves(cluster: &Cluster, steps: &[&Move]) -> String {
    let (mut migrated, mut started) = (Vec::new(), Vec::new());
    for step in steps {
        let (name, from, to) = (
            unit_name(cluster, step.unit),
            cluster.host_label(step.from),
            cluster.host_label(step.to),
        );
        if step.time.way == MoveMethod::Start {
            started.push(format!("{name} on {to}"));
        } else if has_disk_replicas(cluster, step.unit) {
            migrated.push(format!("{name} from {from} to {to}, and its copy to {from}"));
        } else {
            migrated.push(format!("{name} from {from} to {to}"));
        }
    }

    let mut sentences = Vec::new();
    for (verb, objects) in [("Move", migrated), ("Start", started)] {
        if !objects.is_empty() {
            sentences.push(format!("{verb} {}.", list(objects, MAX_INLINE_MOVES)));
        }
    }
    sentences.join(" ")
}

/// The moves of an action in order, if its sentence does not name them.
pub(super) fn action_move_details(action: &Action) -> Option<Details> {
    let per_step = action.placements().filter_map(|relocation| {
        let moves = relocation.moves.as_ref()?;
        (moves.steps.len() + moves.stuck.len() > MAX_INLINE_MOVES)
            .then(|| move_details(&relocation.cluster, moves))
    });
    per_step.reduce(|mut merged, later| {
        merged.blocks.extend(later.blocks);
        merged
    })
}

/// An expandable table of the moves in order, with their notes.
pub(super) fn move_details(cluster: &Cluster, moves: &Moves) -> Details {
    let text = describe_moves(cluster, moves);
    let notes = text.times.iter().chain(&text.notes).cloned();
    Details {
        summary: "Moves, in order".to_owned(),
        blocks: text.table().into_iter().chain(notes.map(Block::Note)).collect(),
    }
}
