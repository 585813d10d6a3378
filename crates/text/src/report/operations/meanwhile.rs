//! The failures that are tolerated during each wave, for the table and the chart of a maintenance
//! window.

use std::time::Duration;

use super::super::Loss;
use super::super::blocks::Cell;
use super::safety::may_fail;
use super::steps::span;
use crate::base::Status;
use crate::base::words::capitalised;
use crate::chart::bars::Span;
use crate::chart::drawing::Tone;
use crate::cluster::Cluster;
use crate::migration::schedule::{PatchNight, Schedule};
use crate::model::FailureUnit;

/// One kind of failure, and whether it is tolerated while hosts are in maintenance.
pub(super) struct Meanwhile {
    /// The column header.
    pub(super) head: String,
    /// The short name of its lane in the chart.
    pub(super) name: String,
    /// The answer while each wave is out.
    pub(super) waves: Vec<Cell>,
    /// The same for the bars of the chart, which have no column header.
    bars: Vec<Cell>,
}

/// The tolerance for the target's failure unit and for one other. That is a single host if the
/// target is sites or fault domains. Otherwise it is a site if all hosts have one, or a fault
/// domain if none has.
pub(super) fn meanwhile(
    cluster: &Cluster,
    night: &PatchNight,
    other_failure: Option<&(FailureUnit, Vec<bool>)>,
) -> (Vec<Meanwhile>, Option<String>) {
    let waves = night.waves.iter().map(|wave| may_fail(cluster, wave));
    let bars = night
        .waves
        .iter()
        .zip(waves.clone())
        .map(|(wave, cell)| match wave.tolerates {
            Some(0) => Cell {
                text: format!("No spare {}", Loss::of(cluster).noun(1)),
                ..cell
            },
            _ => cell,
        });
    let mut all = vec![Meanwhile {
        head: "Failures tolerated".to_owned(),
        name: "Tolerance".to_owned(),
        bars: bars.collect(),
        waves: waves.collect(),
    }];
    let Some((unit, holds)) = other_failure else {
        return (all, None);
    };
    let (other, name) = match unit {
        FailureUnit::Host => ("another host", "Another host"),
        FailureUnit::Site => ("a whole site", "A site"),
        FailureUnit::FaultDomain => ("a whole fault domain", "A fault domain"),
    };
    let sentence = if holds.iter().all(|holds| *holds) {
        format!("The cluster also tolerates the failure of {other} throughout the update.")
    } else {
        format!("The cluster is not proved to tolerate the failure of {other} during the update.")
    };
    let waves = holds.iter().copied().map(|holds| {
        if holds {
            Cell::toned("tolerated", Status::Ok)
        } else {
            Cell::toned("not proved", Status::Unknown)
        }
    });
    all.push(Meanwhile {
        head: capitalised(other),
        name: name.to_owned(),
        bars: waves.clone().collect(),
        waves: waves.collect(),
    });
    (all, Some(sentence))
}

impl Meanwhile {
    /// The results over time. Consecutive waves with the same result share a bar.
    pub(super) fn spans(&self, schedule: &Schedule) -> Vec<Span> {
        let mut spans: Vec<(&Cell, Duration, Duration)> = Vec::new();
        for (number, answer) in self.bars.iter().enumerate() {
            let lanes = schedule.lanes.iter();
            let lanes = lanes.filter(|lane| lane.wave as usize == number);
            let ends = lanes.map(|lane| (lane.start, lane.refilled));
            let ends = ends.reduce(|one, other| (one.0.min(other.0), one.1.max(other.1)));
            match (spans.last_mut(), ends) {
                (Some((same, _, to)), Some(ends)) if *same == answer => *to = ends.1,
                (_, Some((from, to))) => spans.push((answer, from, to)),
                (_, None) => {}
            }
        }
        let spans = spans.into_iter();
        spans
            .map(|(answer, from, to)| span(from, to, tone(answer), &answer.text))
            .collect()
    }
}

fn tone(answer: &Cell) -> Tone {
    match answer.tone {
        Some(Status::Ok) => Tone::Good,
        Some(Status::Tight) => Tone::Strict,
        Some(Status::Broken) => Tone::Bad,
        Some(Status::Unknown) | None => Tone::Open,
    }
}
