//! Recognizes a drain in logs without times of day, such as libvirt's.

use headroom_model::settings::EffectiveNetwork;
use headroom_model::units::Percent;

use super::sharing::TOLERANCE;
use super::{LoggedMigration, lower_median};
use crate::goodput;

/// Two copies that share a link are each slower than one alone by at least this ratio.
const MIN_SLOWDOWN: f64 = 1.45;

/// Marks the copies without times of day that look like a drain: together, they are as fast as the
/// fastest copy or as the link.
pub(super) fn mark_shared(network: &EffectiveNetwork, logged: &mut [LoggedMigration]) {
    let rate = |entry: &LoggedMigration| {
        let rate = entry.rate().filter(|_| entry.sharing.is_none() && entry.shows_rate());
        rate.map(|rate| rate.bytes_per_second() as f64)
    };
    let fastest = logged.iter().filter_map(rate).fold(0.0, f64::max);
    let concurrent = network.concurrent.value.into();
    let link = goodput::together(network, concurrent).bytes_per_second() as f64;
    for (whole, is_logged) in [(fastest, true), (link, false)] {
        let is_slow =
            |entry: &LoggedMigration| rate(entry).is_some_and(|rate| rate * MIN_SLOWDOWN < whole);
        let slow = Vec::from_iter(logged.iter().filter(|entry| is_slow(entry)));
        let Some(median) = lower_median(slow.iter().filter_map(|entry| entry.rate())) else {
            continue;
        };
        let (median, count) = (median.bytes_per_second() as f64, slow.len() as f64);
        let sent: f64 = slow.iter().filter_map(|entry| entry.sent).map(|sent| sent.bytes()).sum();
        let longest = slow.iter().filter_map(|entry| entry.copying).max().unwrap_or_default();
        let fills_link = |total: f64| (whole / TOLERANCE..whole * TOLERANCE).contains(&total);
        let is_drain = if is_logged {
            whole <= TOLERANCE * median * count
        } else {
            // They started together, or ran as many at a time as the platform allows.
            fastest * MIN_SLOWDOWN < whole
                && (fills_link(sent / longest.as_secs_f64())
                    || fills_link(median * count.min(concurrent as f64)))
        };
        if is_drain {
            for entry in logged.iter_mut().filter(|entry| is_slow(entry)) {
                entry.sharing = rate(entry).map(|rate| Percent::new((100.0 * whole / rate) as u64));
            }
            return;
        }
    }
}
