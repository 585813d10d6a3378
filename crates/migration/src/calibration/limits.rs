//! Enters a measured rate into a plan.
//!
//! Invariant: each assumed limit that the rate exceeds is raised. An entered one stays, except for
//! the speeds of a connection and of its compression, which are what a log measures.

use headroom_model::model::{Assumable, Plan};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::settings::network::STANDARD_SPEEDS;
use headroom_model::units::{BitRate, ByteRate, Percent};

use crate::goodput;

/// Rates within this ratio of each other count as equal.
const SATURATION_THRESHOLD: f64 = 0.9;

/// Changes the network so that one migration has this rate.
pub(super) fn adopt_rate(plan: &mut Plan, rate: ByteRate) {
    raise_assumed_limits(plan, rate);
    // The number of connections depends on whether they have an entered limit.
    plan.network.stream_limit = Some(BitRate::default());
    let network = EffectiveNetwork::from_plan(plan);
    let per_stream = rate.bytes_per_second() / u64::from(network.streams.value.max(1));
    let ratio = network.compression_ratio.value;
    if ratio > Percent::HUNDRED {
        // Pin the compression settings with which the rate was measured.
        let speed = ByteRate::from_bytes_per_second(per_stream);
        plan.network.compression_ratio = Some(ratio);
        plan.network.compression_speed = Some(network.compression_speed.value.max(speed));
    }
    // Saturated links are no evidence of a connection limit. Faster links would transmit more.
    let bits = per_stream as f64 * 8.0 / ratio.factor().max(1.0);
    plan.network.stream_limit =
        (!is_link_limited(plan, rate)).then_some(BitRate::from_bits_per_second(bits as u64));
}

/// Raises the assumptions one after another, until the links carry the rate.
fn raise_assumed_limits(plan: &mut Plan, rate: ByteRate) {
    let before = EffectiveNetwork::from_plan(plan);
    if before.bandwidth_cap.is_default() && before.bandwidth_cap.value.is_some_and(|cap| cap < rate)
    {
        plan.network.bandwidth_cap = Some(rate);
    }
    let shortfall = |plan: &Plan| {
        rate.bytes_per_second() as f64 / goodput::of_links(&EffectiveNetwork::from_plan(plan))
    };
    let is_short = |plan: &Plan| SATURATION_THRESHOLD * shortfall(plan) > 1.0;
    if is_short(plan) && before.share.is_default() && before.share.value < Percent::HUNDRED {
        plan.network.share = Some(Percent::HUNDRED);
    }
    if is_short(plan) && before.streams.is_default() && before.streams.value < before.links.value {
        plan.network.streams = Some(before.links.value);
    }
    if before.is_link_assumed() {
        for speed in STANDARD_SPEEDS.into_iter().chain([200, 400]).map(BitRate::from_gigabits) {
            if speed > before.link_speed.value && is_short(plan) {
                // The log shows only that the link is at least this fast.
                plan.network.link_speed = Some(speed);
                plan.assume(Assumable::LinkSpeed);
            }
        }
    }
    let ratio = before.compression_ratio;
    if is_short(plan) && ratio.is_default() && ratio.value > Percent::HUNDRED {
        /// A higher ratio is less likely than a wrong link speed.
        const MAX_RATIO: Percent = Percent::new(400);
        let needed = (ratio.value.hundredths() as f64 * shortfall(plan)).ceil() as u64;
        plan.network.compression_ratio = Some(Percent::from_hundredths(needed).min(MAX_RATIO));
    }
}

/// Whether `rate` saturates the links, and the default connection limit would allow about that
/// rate.
fn is_link_limited(plan: &Plan, rate: ByteRate) -> bool {
    let mut default_plan = plan.clone();
    default_plan.network.stream_limit = None;
    let network = EffectiveNetwork::from_plan(&default_plan);
    let rate = rate.bytes_per_second() as f64;
    rate >= SATURATION_THRESHOLD * goodput::of_links(&network)
        && goodput::alone(&network).bytes_per_second() as f64 >= SATURATION_THRESHOLD * rate
}
