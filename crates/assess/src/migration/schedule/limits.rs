//! The limit on concurrent migrations per host.
//!
//! The plan's value overrides the platform's limit, including a limit that the platform lowers on
//! slow links. The schedule never exceeds [`MAX_CONCURRENCY`].

use std::time::Duration;

use headroom_model::model::{Plan, StorageKind};
use headroom_model::settings::{EffectiveOperations, EffectiveStorage, Origin};
use headroom_model::units::seconds;

use super::Environment;

/// The highest concurrency that is tried. Every link is saturated by then.
pub const MAX_CONCURRENCY: u32 = 32;

/// The effective limits on migrations.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Limits {
    /// The maximum number of concurrent migrations per host.
    pub at_once: u32,
    /// Whether the limit applies separately to incoming and outgoing migrations.
    pub each_way: bool,
    /// Whether the next migrations are prepared while others are copied.
    pub prepares_ahead: bool,
    /// Where the limit comes from.
    pub origin: Origin,
    /// The time to resynchronize storage after a wave, by copying the writes that its hosts missed.
    pub repair: Duration,
}

impl Limits {
    /// The limits of this plan.
    pub fn from_plan(plan: &Plan) -> Limits {
        let network = Environment::from_plan(plan).network;
        let failover = plan.platform.failover();
        let (mut concurrency, mut origin) = (network.concurrent.value, network.concurrent.origin);
        if let Some((speed, slow_link_limit)) = failover.slow_links.value
            && network.concurrent.is_default()
            && network.link_speed.value < speed
        {
            concurrency = concurrency.min(slow_link_limit);
            origin = Origin::Default {
                source: failover.slow_links.source,
                verified: failover.slow_links.verified,
            };
        }
        Limits {
            at_once: concurrency.clamp(1, MAX_CONCURRENCY),
            each_way: failover.limits_each_way.value,
            prepares_ahead: failover.prepares_ahead.value,
            origin,
            repair: resync_time(plan),
        }
    }
}

/// The data written during a patch, divided by a host's write throughput. Zero if the hosts store
/// no data.
fn resync_time(plan: &Plan) -> Duration {
    if !plan.storage_kinds().any(StorageKind::is_on_hosts) {
        return Duration::ZERO;
    }
    let storage = EffectiveStorage::from_plan(plan);
    let patch_seconds = u64::from(EffectiveOperations::from_plan(plan).patch_minutes.value) * 60;
    let written_megabytes = storage.written.value.megabytes() * patch_seconds as f64;
    seconds(written_megabytes / storage.write.value.megabytes().max(1.0))
}
