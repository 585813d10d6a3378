//! May something else fail meanwhile, at each moment of a patch night? Told once, for the table of the
//! night and for its picture.

use std::time::Duration;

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

/// What may fail beside the hosts that are out.
pub(super) struct Meanwhile {
    /// The head of its column.
    pub(super) head: String,
    /// The name of its lane: a short one.
    pub(super) name: String,
    /// The answer while each wave is out.
    pub(super) waves: Vec<Cell>,
}

/// Whatever is to be tolerated, and beside it a single host, where sites or fault domains are to be
/// tolerated; or a whole site, where hosts are and all of them name one; or a fault domain, where no host
/// names a site.
pub(super) fn meanwhile(
    cluster: &Cluster,
    night: &PatchNight,
    other_failure: Option<&(FailureUnit, Vec<bool>)>,
) -> (Vec<Meanwhile>, Option<String>) {
    let waves = night.waves.iter().map(|wave| may_fail(cluster, wave));
    let mut all = vec![Meanwhile {
        head: "May fail meanwhile".to_owned(),
        name: "May fail".to_owned(),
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
        format!("All the time {other} may fail as well: proved.")
    } else {
        format!("It is not proved that {other} may fail meanwhile.")
    };
    let waves = holds.iter().copied().map(|holds| {
        if holds {
            Cell::toned("may fail", Status::Ok)
        } else {
            Cell::toned("not proved", Status::Unknown)
        }
    });
    all.push(Meanwhile {
        head: capitalised(other),
        name: name.to_owned(),
        waves: waves.collect(),
    });
    (all, Some(sentence))
}

impl Meanwhile {
    /// The answers over time: one bar for neighbours with the same answer.
    pub(super) fn spans(&self, schedule: &Schedule) -> Vec<Span> {
        let mut spans: Vec<(&Cell, Duration, Duration)> = Vec::new();
        for (number, answer) in self.waves.iter().enumerate() {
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
