//! Compares link speeds, and finds the slowest one that meets a downtime or duration.
//!
//! It scans the standard speeds and the requested one in ascending order.
//!
//! Invariant: a reported speed was estimated together with any setting that is suggested with it,
//! and met every requested limit.

use std::time::Duration;

use headroom_model::model::VmGroup;
use headroom_model::settings::network::STANDARD_SPEEDS;
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::{BitRate, ByteRate};

use super::request::EstimateRequest;
use crate::ranges::{self, MigrationRanges, Range};
use crate::{Environment, VmInputs, tunables};

/// A live migration at one link speed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LinkResult {
    /// The speed of one link.
    pub speed: BitRate,
    /// The times. `None` if the migration is impossible or does not converge.
    pub live: Option<MigrationRanges>,
}

/// The slowest of the compared link speeds that meet the requested limits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RequiredLink {
    /// The speed at which the likely times meet the limits.
    pub likely: Option<BitRate>,
    /// The speed at which the upper ends of the ranges meet them too.
    pub whole_range: Option<BitRate>,
    /// If no speed is sufficient, a lower downtime limit for the hypervisor and the speed that
    /// suffices with it.
    pub with_downtime_limit: Option<(Duration, BitRate)>,
    /// If no speed is sufficient, a higher number of connections and the speed that suffices with
    /// it.
    pub with_streams: Option<(u32, BitRate)>,
}

/// The migration at each standard speed and at the requested one, slowest first.
pub(super) fn compare(request: &EstimateRequest, vm: &VmGroup) -> Vec<LinkResult> {
    let mut speeds = STANDARD_SPEEDS.map(BitRate::from_gigabits).to_vec();
    if let Some(requested_speed) = request.link_speed
        && let Err(position) = speeds.binary_search(&requested_speed)
    {
        speeds.insert(position, requested_speed);
    }
    let result = |speed| {
        let plan = request.with_link_speed(speed).plan();
        let live = ranges::live(&Environment::from_plan(&plan), vm);
        LinkResult { speed, live }
    };
    speeds.into_iter().map(result).collect()
}

/// The required link speed. `None` if the request has no limit.
pub(super) fn required(
    request: &EstimateRequest,
    vm: &VmGroup,
    results: &[LinkResult],
) -> Option<RequiredLink> {
    request.max_downtime.or(request.max_duration)?;
    let likely = slowest_sufficient(request, results, |range| Some(range.likely));
    let retry = |changed: EstimateRequest| {
        let results = likely.is_none().then(|| compare(&changed, vm))?;
        slowest_sufficient(request, &results, |range| Some(range.likely))
    };
    let Environment { network, platform, .. } = Environment::from_plan(&request.plan());
    let scan = VmInputs::from_group(vm, platform.id).dirty_scan;
    let lower_limit =
        request.max_downtime.filter(|_| tunables::has_downtime_limit(platform)).and_then(|max| {
            let limit = max.checked_sub(network.resume.value + scan)?;
            let limit = Duration::from_millis(u64::try_from(limit.as_millis()).ok()?);
            (!limit.is_zero() && limit < network.downtime_limit.value?).then_some(limit)
        });
    let more_streams = [2, 4, 8].into_iter();
    let mut more_streams = more_streams.filter(|streams| {
        tunables::has_streams(platform, network.transport.value) && *streams > network.streams.value
    });
    Some(RequiredLink {
        likely,
        whole_range: slowest_sufficient(request, results, |range| range.high),
        with_downtime_limit: lower_limit.and_then(|limit| {
            let downtime_limit = Some(limit);
            let changed = EstimateRequest { downtime_limit, ..*request };
            Some((limit, retry(changed)?))
        }),
        with_streams: more_streams.find_map(|count| {
            let streams = Some(count);
            let changed = EstimateRequest {
                streams,
                // Each added connection is assumed to be as fast as the measured ones.
                throughput: request.throughput.map(|rate| {
                    let per_stream =
                        rate.bytes_per_second() / u64::from(network.streams.value.max(1));
                    ByteRate::from_bytes_per_second(per_stream.saturating_mul(count.into()))
                }),
                ..*request
            };
            Some((count, retry(changed)?))
        }),
    })
}

/// The other transport that meets the limits on the slowest link, with that link's speed.
pub(super) fn required_transport(
    request: &EstimateRequest,
    vm: &VmGroup,
) -> Option<(TransportOption, BitRate)> {
    let mut sufficient = Vec::new();
    let options = crate::transport::alternatives(&request.plan()).into_iter();
    // `required` has tried more connections.
    for option in options.filter(|option| *option != TransportOption::Parallel) {
        let results = compare(&request.with_transport(option), vm);
        if let Some(speed) = slowest_sufficient(request, &results, |range| Some(range.likely)) {
            sufficient.push((option, speed));
        }
    }
    let plan = request.plan();
    sufficient.into_iter().min_by_key(|(option, speed)| (*speed, option.may_need_adapters(&plan)))
}

/// The slowest speed at which the selected value of each range is within its limit.
fn slowest_sufficient(
    request: &EstimateRequest,
    results: &[LinkResult],
    value: fn(&Range) -> Option<Duration>,
) -> Option<BitRate> {
    let within = |range: &Range, max: Option<Duration>| {
        max.is_none_or(|max| value(range).is_some_and(|time| time <= max))
    };
    let meets_limits = |live: MigrationRanges| {
        within(&live.downtime, request.max_downtime) && within(&live.total, request.max_duration)
    };
    let first_sufficient = results.iter().find(|result| result.live.is_some_and(meets_limits));
    first_sufficient.map(|result| result.speed)
}
