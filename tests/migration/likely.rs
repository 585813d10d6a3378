//! The likely time of a VM is the same with and without its range.

use headroom_migration::migration_times;
use headroom_migration::ranges::RangeSampler;
use headroom_model::model::{PlatformId, VmGroup};
use headroom_model::units::Memory;

use super::plan;
use super::ranges::half_used_vm;

/// The verdict's times are computed without sampling. They must equal the likely values of the
/// ranges that are sampled later.
#[test]
fn point_estimates_equal_the_likely_values_of_the_ranges() {
    let vms = [1, 16, 256].map(|gib| VmGroup::new("vm", Memory::from_gib(gib), 4));
    for platform in PlatformId::all() {
        let plan = plan(platform, &[&vms[..], &[half_used_vm()]].concat());
        let mut sampler = RangeSampler::from_plan(&plan);
        for (vm, times) in plan.vms.iter().zip(migration_times(&plan)) {
            let ranges = sampler.downtime(vm);
            let live = times.live.and_then(|live| live.times());
            assert_eq!(
                live.map(|live| [live.total, live.downtime]),
                ranges.live.map(|live| [live.total.likely, live.downtime.likely]),
                "{platform:?}"
            );
            let quick = times.quick.ok().map(|quick| quick.downtime());
            assert_eq!(quick, ranges.quick.map(|quick| quick.likely), "{platform:?}");
            let outage = times.unplanned.map(|outage| outage.total());
            assert_eq!(outage, Ok(ranges.outage.likely), "{platform:?}");
        }
    }
}
