//! States whether a faster link helps, and what else makes a migration converge.

use headroom_analysis::advice::link_speeds::SpeedEstimate;
use headroom_migration::Outcome;
use headroom_migration::convergence::Change;
use headroom_migration::goodput::{self, Bottleneck};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::units::{BitRate, significant};

use crate::report::migration::limit::limit_and_remedy;
use crate::report::migration::{effects, pause, rounded_time};

/// Compares the selected link speed with the others, which are sorted from slow to fast.
pub fn takeaway(estimates: &[SpeedEstimate], selected: &SpeedEstimate) -> String {
    let faster = || estimates.iter().filter(|estimate| estimate.speed > selected.speed);
    let converges =
        |estimate: &&SpeedEstimate| matches!(estimate.live_outcome(), Some(Outcome::Converged(_)));
    if selected.live_outcome().is_none() {
        let quick_label = |estimate: &SpeedEstimate| estimate.quick_time().map(rounded_time);
        let better = faster().find(|estimate| quick_label(estimate) != quick_label(selected));
        return match better.and_then(|estimate| Some((estimate.speed, quick_label(estimate)?))) {
            Some((speed, time)) => {
                format!("{} cuts the downtime to {time}.", ethernet_label(speed))
            }
            None => "A faster link does not help, because the storage sets the time.".to_owned(),
        };
    }
    let Some(speedups) = selected.speedups.as_ref().filter(|_| converges(&selected)) else {
        let first_converging = faster().find(converges);
        return match first_converging
            .and_then(|estimate| Some((estimate.speed, estimate.live_times()?)))
        {
            Some((speed, (total, downtime))) => format!(
                "At {}, the migration converges in {}, with {} of downtime.",
                ethernet_label(speed),
                rounded_time(total),
                rounded_time(downtime)
            ),
            None => "A faster link alone does not make this migration converge.".to_owned(),
        };
    };
    limit_and_remedy(&selected.plan, speedups)
}

/// Explains the downtime of each method that can move the VM, in a paragraph for each.
pub fn downtime_causes(estimates: &[SpeedEstimate], selected: &SpeedEstimate) -> Vec<String> {
    let times = Vec::from_iter(estimates.iter().filter_map(SpeedEstimate::live_times));
    let live = selected.live_times().and_then(|_| pause::live(&selected.plan, &times));
    let saved = (selected.quick_time())
        .and_then(|_| pause::saved_state(&selected.plan, selected.has_local_disks()));
    live.into_iter().chain(saved).collect()
}

/// Explains why a migration is no faster at this link speed than at the next slower one.
pub fn bottleneck(estimate: &SpeedEstimate) -> &'static str {
    if estimate.has_local_disks() {
        return "storage and connections set the limit";
    }
    match goodput::bottleneck(&EffectiveNetwork::from_plan(&estimate.plan)) {
        Bottleneck::Cap => "the platform caps the bandwidth",
        Bottleneck::Compression => "compression sets the limit",
        Bottleneck::Link | Bottleneck::Connections => "one migration cannot fill this link",
    }
}

/// Lists the changes that make a migration converge, preceded by a note on how the settings affect
/// the running VM.
pub fn remedies(estimate: &SpeedEstimate) -> Vec<String> {
    let changes: Vec<String> = estimate.scenario.helps.iter().filter_map(remedy).collect();
    let effect = effects::settings_warning(&estimate.plan).filter(|_| !changes.is_empty());
    effect.map(str::to_owned).into_iter().chain(changes).collect()
}

/// Describes a change that makes a migration converge. The takeaway covers faster links.
fn remedy(change: &Change) -> Option<String> {
    Some(match *change {
        Change::FasterLinks(_) => return None,
        Change::LongerDowntime(limit) => {
            format!("Raise the downtime limit to about {}.", rounded_time(limit))
        }
        Change::Compression(ratio) => {
            format!("Compress memory at least {}:1.", significant(ratio.factor()))
        }
        Change::SlowerGuest(share) => {
            format!("Migrate when the VM writes at most {share} as much.")
        }
        Change::PostCopy { downtime, at_risk } => format!(
            "Use post-copy, with {} of downtime. A host or network failure in the next {} loses the VM.",
            rounded_time(downtime),
            rounded_time(at_risk)
        ),
    })
}

/// A link speed in Gbit/s, without its unit.
pub fn gigabits(speed: BitRate) -> String {
    significant(speed.bits_per_second() as f64 / 1e9)
}

/// A link speed such as `25 GbE`.
pub fn ethernet_label(speed: BitRate) -> String {
    format!("{} GbE", gigabits(speed))
}
