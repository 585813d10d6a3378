//! The failures that are tolerated during each wave, for the table and the chart of a maintenance
//! window.

use std::time::Duration;

use headroom_assess::migration::schedule::{RollingUpdate, Schedule};
use headroom_model::base::Status;
use headroom_model::base::words::capitalized;
use headroom_model::model::FailureUnit;
use headroom_solver::cluster::Cluster;

use super::super::FailureModel;
use super::super::blocks::Cell;
use super::safety::tolerance_cell;
use super::steps::span;
use crate::chart::bars::Span;
use crate::chart::drawing::Tone;

/// One kind of failure, and whether it is tolerated while hosts are in maintenance.
pub(super) struct WaveTolerance {
    /// The column header.
    pub(super) header: String,
    /// The short name of its lane in the chart.
    pub(super) name: String,
    /// A table cell with the result for each wave.
    pub(super) waves: Vec<Cell>,
    /// The same results, worded for the bars of the chart, which have no column header.
    bars: Vec<Cell>,
}

/// Returns the tolerance for the target's failure unit and, if given, for `other_failure`, along
/// with a sentence that summarizes the latter.
///
/// `other_failure` is a second failure unit and whether each wave tolerates its failure. That unit
/// is a single host if the target is sites or fault domains. Otherwise it is a site if all hosts
/// have one, or a fault domain if none has.
pub(super) fn wave_tolerances(
    cluster: &Cluster,
    update: &RollingUpdate,
    other_failure: Option<&(FailureUnit, Vec<bool>)>,
) -> (Vec<WaveTolerance>, Option<String>) {
    let waves = update.waves.iter().map(|wave| tolerance_cell(cluster, wave));
    let bars = update.waves.iter().zip(waves.clone()).map(|(wave, cell)| match wave.tolerates {
        Some(0) => Cell {
            text: format!("No {} may fail", FailureModel::from_cluster(cluster).noun(1)),
            ..cell
        },
        _ => cell,
    });
    let mut tolerances = vec![WaveTolerance {
        header: "Failures tolerated".to_owned(),
        name: "Tolerance".to_owned(),
        bars: bars.collect(),
        waves: waves.collect(),
    }];
    let Some((unit, tolerated_by_wave)) = other_failure else {
        return (tolerances, None);
    };
    let (unit_phrase, name) = match unit {
        FailureUnit::Host => ("another host", "Another host"),
        FailureUnit::Site => ("a whole site", "A site"),
        FailureUnit::FaultDomain => ("a whole fault domain", "A fault domain"),
    };
    let sentence = if tolerated_by_wave.iter().all(|is_tolerated| *is_tolerated) {
        format!("The cluster also tolerates the failure of {unit_phrase} throughout the update.")
    } else {
        format!(
            "The cluster is not proved to tolerate the failure of {unit_phrase} during the update."
        )
    };
    let waves = tolerated_by_wave.iter().copied().map(|is_tolerated| {
        if is_tolerated {
            Cell::with_status("tolerated", Status::Ok)
        } else {
            Cell::with_status("unconfirmed", Status::Unknown)
        }
    });
    tolerances.push(WaveTolerance {
        header: capitalized(unit_phrase),
        name: name.to_owned(),
        bars: waves.clone().collect(),
        waves: waves.collect(),
    });
    (tolerances, Some(sentence))
}

impl WaveTolerance {
    /// The results over time. Consecutive waves with the same result share a bar.
    pub(super) fn spans(&self, schedule: &Schedule) -> Vec<Span> {
        // The result, start and end of each bar.
        let mut spans: Vec<(&Cell, Duration, Duration)> = Vec::new();
        for (wave_index, cell) in self.bars.iter().enumerate() {
            let lanes = schedule.lanes.iter();
            let lanes = lanes.filter(|lane| lane.wave as usize == wave_index);
            let interval = lanes.map(|lane| (lane.start, lane.refilled));
            let interval = interval.reduce(|a, b| (a.0.min(b.0), a.1.max(b.1)));
            match (spans.last_mut(), interval) {
                (Some((last_cell, _, to)), Some(interval)) if *last_cell == cell => {
                    *to = interval.1
                }
                (_, Some((from, to))) => spans.push((cell, from, to)),
                (_, None) => {}
            }
        }
        let spans = spans.into_iter();
        spans.map(|(cell, from, to)| span(from, to, tone(cell), &cell.text)).collect()
    }
}

fn tone(cell: &Cell) -> Tone {
    match cell.tone {
        Some(Status::Ok) => Tone::Good,
        Some(Status::Tight) => Tone::Strict,
        Some(Status::Broken) => Tone::Bad,
        Some(Status::Unknown) | None => Tone::Open,
    }
}
