//! Allows for migrations that ran at the same time.
//!
//! If n migrations each reached the rate r, one alone reaches between r and n · r. It is r if its own
//! connection limits it, and n · r if the link does. The logs do not show which, so the plan's rate
//! changes only if it is outside that range, or if it cannot explain how slow they were together.

use std::time::Duration;

use headroom_model::model::Plan;
use headroom_model::settings::EffectiveNetwork;
use headroom_model::units::{ByteRate, Percent};

use super::{LoggedMigration, MAX_RATIO, find_speed, lower_median};
use crate::goodput;

/// Rates and times within this ratio of each other count as equal.
pub(super) const TOLERANCE: f64 = 1.15;
/// The maximum number of durations that are each turned into a rate.
const MAX_SAMPLES: usize = 32;

/// The lowest and the highest rate of one migration that the overlapping ones allow.
pub(super) fn rate_range(plan: &Plan, logged: &[LoggedMigration]) -> Option<[ByteRate; 2]> {
    let shared = Vec::from_iter(logged.iter().filter(|entry| entry.is_shared()));
    let network = EffectiveNetwork::from_plan(plan);
    let fixed = network.setup.value + network.resume.value;
    let rate = |factor: fn(&LoggedMigration) -> f64| {
        let alone = shared.iter().map(|entry| {
            let shorten = |time: Duration| time.div_f64(factor(entry));
            let total =
                entry.total.map(|total| total.min(fixed) + shorten(total.saturating_sub(fixed)));
            LoggedMigration {
                total,
                copying: entry.copying.map(shorten),
                sending_rate: entry.sending_rate.map(|rate| {
                    ByteRate::from_bytes_per_second(
                        (rate.bytes_per_second() as f64 * factor(entry)) as u64,
                    )
                }),
                sharing: None,
                ..(*entry).clone()
            }
        });
        let alone = Vec::from_iter(alone);
        // The shortened times may be too short to count, but are as exact as the logged ones.
        let measured = shared.iter().zip(&alone).filter(|(entry, _)| entry.shows_rate());
        lower_median(measured.filter_map(|(_, alone)| alone.rate())).or_else(|| {
            // One line would not fit copies that had different shares.
            let rates = alone.iter().take(MAX_SAMPLES).map(std::slice::from_ref);
            lower_median(rates.filter_map(|entry| find_speed(plan, entry).rate))
        })
    };
    let lowest = rate(|_| 1.0)?;
    Some([lowest, rate(|entry| entry.sharing.map_or(1.0, Percent::factor))?.max(lowest)])
}

/// The nearest rate in the range, unless the plan already reproduces the logs. `percent_of_logs`
/// compares its times with the logged ones.
pub(super) fn corrected_rate(
    plan: &Plan,
    logged: &[LoggedMigration],
    [lowest, highest]: [ByteRate; 2],
    percent_of_logs: Option<u64>,
) -> Option<ByteRate> {
    let own = goodput::alone(&EffectiveNetwork::from_plan(plan));
    let ratio =
        own.bytes_per_second() as f64 / own.clamp(lowest, highest).bytes_per_second() as f64;
    let is_near = |ratio: f64| (1.0 / TOLERANCE..TOLERANCE).contains(&ratio);
    // A guest that shares the link sends more pages again, which only the model covers.
    let fits_durations = logged.iter().all(|entry| entry.sent.is_none())
        && percent_of_logs.is_some_and(|percent| is_near(percent as f64 / 100.0));
    if is_near(ratio) {
        // The plan's links carry far more than the logged copies did, so each had its own limit.
        return percent_of_logs
            .filter(|percent| *percent as f64 * MAX_RATIO < 100.0)
            .map(|_| lowest);
    }
    (!fits_durations).then(|| own.clamp(lowest, highest))
}
