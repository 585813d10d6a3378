//! States whether a faster link helps, and what else makes a migration converge.

use std::cmp::Ordering;

use headroom::migration::Outcome;
use headroom::migration::help::Change;
use headroom::settings::NetworkInForce;
use headroom::units::significant;
use headroom_text::report::migration::{effects, rounded_time};

use super::{AtSpeed, ethernet};

/// Compares the selected link speed with the others, which are sorted from slow to fast.
pub(super) fn takeaway(all: &[AtSpeed], own: &AtSpeed) -> String {
    let faster = || all.iter().filter(|one| one.speed > own.speed);
    let converges = |one: &&AtSpeed| matches!(one.live(), Some(Outcome::Converged(_)));
    if own.live().is_none() {
        let shown = |one: &AtSpeed| one.quick_time().map(rounded_time);
        let better = faster().find(|one| shown(one) != shown(own));
        return match better.and_then(|one| Some((one.speed, shown(one)?))) {
            Some((speed, time)) => format!("{} cuts the downtime to {time}.", ethernet(speed)),
            None => "A faster link does not help, because the storage sets the time.".to_owned(),
        };
    }
    let Some((total, downtime)) = own.live_times().filter(|_| converges(&own)) else {
        let enough = faster().find(converges);
        return match enough.and_then(|one| Some((one.speed, one.live_times()?))) {
            Some((speed, (total, downtime))) => format!(
                "At {}, the migration converges in {}, with {} of downtime.",
                ethernet(speed),
                rounded_time(total),
                rounded_time(downtime)
            ),
            None => "A faster link alone does not make this migration converge.".to_owned(),
        };
    };
    let mut others = faster().filter_map(|one| Some((one.speed, one.live_times()?)));
    let better = others
        .find(|(_, (other, _))| *other < total && rounded_time(*other) != rounded_time(total));
    if let Some((speed, (other_total, other_downtime))) = better {
        let shown = rounded_time(other_downtime);
        let change = match other_downtime.cmp(&downtime) {
            _ if shown == rounded_time(downtime) => "stays the same".to_owned(),
            Ordering::Less => format!("falls to {shown}"),
            _ => format!("rises to {shown}"),
        };
        let saved = rounded_time(total.saturating_sub(other_total));
        return format!(
            "{} saves about {saved} of copying. The downtime {change}.",
            ethernet(speed)
        );
    }
    match all.iter().find(|one| one.live_times() == own.live_times()) {
        Some(equal) if equal.speed < own.speed => {
            format!(
                "A faster link does not help. Even {} is just as fast.",
                ethernet(equal.speed)
            )
        }
        _ if faster().next().is_none() => {
            format!("{} is the fastest link compared.", ethernet(own.speed))
        }
        _ => "A faster link does not shorten this migration noticeably.".to_owned(),
    }
}

/// Why a migration is no faster at this speed than at the one below it.
pub(super) fn bottleneck(at: &AtSpeed) -> &'static str {
    if NetworkInForce::of(&at.plan).bandwidth_cap.value.is_some() {
        "the platform caps the bandwidth"
    } else if at.has_local_disks() {
        "storage and connections set the limit"
    } else {
        "one migration cannot fill this link"
    }
}

/// The changes that make a migration converge, after their effect on the running VM.
pub(super) fn remedies(at: &AtSpeed) -> Vec<String> {
    let changes: Vec<String> = at.scenario.helps.iter().filter_map(remedy).collect();
    let effect = effects::of_settings(&at.plan).filter(|_| !changes.is_empty());
    effect
        .map(str::to_owned)
        .into_iter()
        .chain(changes)
        .collect()
}

/// Describes a change that makes a migration converge. The takeaway covers faster links.
fn remedy(change: &Change) -> Option<String> {
    Some(match *change {
        Change::FasterLinks(_) => return None,
        Change::LongerDowntime(limit) => {
            format!("Raise the downtime limit to about {}.", rounded_time(limit))
        }
        Change::Compression(ratio) => format!(
            "Compress memory at least {}:1.",
            significant(ratio.factor())
        ),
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
