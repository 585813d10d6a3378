//! Describes the moves that balance the load of the hosts. Each *level* is the result for one load
//! threshold.

use headroom_analysis::advice::balance::{Balance, Level};
use headroom_model::base::words::{counted, vms};
use headroom_model::units::fixed;
use headroom_solver::cluster::Dimension;

use super::super::FailureModel;
use super::super::blocks::{Block, Cell, Row, Table, TextSection};
use super::super::caveats::cannot_run_reason;
use super::move_steps::move_details;
use super::outcome::status_cell;
use crate::report::advice::method_note;

/// Describes the load, with a table row for each threshold.
pub fn balance(balance: &Balance) -> TextSection {
    let (fullest, max_percent) = balance.fullest;
    let (emptiest, min_percent) = balance.emptiest;
    let name = |host| balance.cluster.host_label(host);
    let resource = match balance.fullest_in {
        Dimension::Vcpus => "its vCPU limit",
        _ => "its memory",
    };
    let loads = if fullest == emptiest {
        format!("{} uses {max_percent}% of {resource}.", name(fullest))
    } else {
        format!(
            "The busiest host, {}, uses {max_percent}% of {resource}, and {} uses {min_percent}%.",
            name(fullest),
            name(emptiest)
        )
    };
    let first_exceeded = balance.levels.iter().find(|level| level.above > 0);
    let headline = match first_exceeded {
        None => {
            let lowest_threshold = balance.levels.iter().map(|level| level.percent).min();
            let lowest_threshold = lowest_threshold.unwrap_or_default();
            format!("{loads} No moves are needed, because no host is above {lowest_threshold}%.")
        }
        Some(level) => format!("{loads} {}", describe_moves(level)),
    };
    let cpu_note = balance.uncounted.map_or(String::new(), |(host, ratio)| {
        format!(
            " CPU is not balanced, because the plan has no vCPU-to-core limit ({} is at {}:1).",
            name(host),
            fixed(ratio as f64 / 100.0, 1)
        )
    });
    let headline = headline + &cpu_note;
    let rows = balance.levels.iter().map(|level| threshold_row(balance, level));
    let table = Table::new(
        "Moves for each load threshold",
        [
            "Threshold",
            "Hosts above",
            "VMs to move",
            "Still above",
            "Tolerance after moves",
            "Status",
        ],
        rows,
    );
    let note = "Windows Server balances at 80% by default, and optionally at 70% or 60%. Load is VM memory, or vCPUs \
     if the plan has a vCPU-to-core limit. Moves are recommended only if the cluster tolerates as many \
     failures afterward and no check gets worse.";
    TextSection { headline, blocks: vec![Block::Table(table), method_note(note)] }
}

/// States the result of the moves for one load threshold.
fn describe_moves(level: &Level) -> String {
    let percent = level.percent;
    match (move_count(level), level.left) {
        (0, _) => format!(
            "No moves were found that bring a host below {percent}% without making the cluster less safe."
        ),
        (count, 0) => {
            format!("Moving {} would bring every host to {percent}% or less.", vms(count))
        }
        (count, still_above) => format!(
            "Moving {} would leave {} above {percent}%.",
            vms(count),
            counted(still_above.into(), "host", "hosts")
        ),
    }
}

fn move_count(level: &Level) -> u64 {
    level.moves.as_ref().map_or(0, |moves| moves.steps.len() as u64)
}

fn threshold_row(balance: &Balance, level: &Level) -> Row {
    let hosts_cell = |count: u32| match count {
        0 => Cell::from("none"),
        count => Cell::from(counted(count.into(), "host", "hosts")),
    };
    let vms_to_move = match (level.above, move_count(level)) {
        (0, _) => "none needed".to_owned(),
        (_, 0) => "none found".to_owned(),
        (_, count) => vms(count),
    };
    let tolerance = match level.survives {
        None => cannot_run_reason(&balance.cluster).to_owned(),
        Some(0) => {
            format!("at risk if 1 {} fails", FailureModel::from_cluster(&balance.cluster).noun(1))
        }
        Some(count) => {
            format!("survives any {}", FailureModel::from_cluster(&balance.cluster).failures(count))
        }
    };
    Row {
        details: level.moves.as_ref().map(|moves| move_details(&balance.cluster, moves)),
        changed: level.plan.clone().map(Box::new),
        ..Row::from(vec![
            Cell::from(format!("{}%", level.percent)),
            hosts_cell(level.above),
            vms_to_move.into(),
            hosts_cell(level.left),
            tolerance.into(),
            status_cell(&level.summary),
        ])
    }
}
