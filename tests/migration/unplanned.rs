//! Outage when a host fails.

use headroom_migration::range;
use std::time::Duration;

use headroom_analysis::outage;
use headroom_migration::StaysDown;
use headroom_model::model::{Plan, PlatformId, Priority, Resiliency, VmGroup};
use headroom_model::units::Memory;

use super::plan;

/// With heartbeat datastores, vSphere HA declares a host failed after 18 s. A startup time of 5 s
/// is assumed.
#[test]
fn detection_start_up_and_boot_add_up() {
    let mut vm = VmGroup::new("vm", Memory::from_gib(8), 2);
    vm.workload.boot_seconds = Some(40);
    let plan = plan(PlatformId::Vsphere8, &[vm]);
    let outage = headroom_migration::migration_times(&plan)[0].unplanned;
    assert_eq!(outage.map(|outage| outage.total()), Ok(Duration::from_secs(18 + 5 + 40)));
}

#[test]
fn a_vm_that_is_not_restarted_stays_down() {
    let mut unprotected = VmGroup::new("vm", Memory::from_gib(8), 2);
    unprotected.highly_available = false;
    let mut manual = VmGroup::new("vm", Memory::from_gib(8), 2);
    manual.priority = Priority::NoAutoStart;
    let plan = plan(PlatformId::Vsphere8, &[unprotected, manual]);
    for times in headroom_migration::migration_times(&plan) {
        assert_eq!(times.unplanned, Err(StaysDown::NotRestarted));
    }
    assert_eq!(outage::explain::unplanned(&plan, 0), None);
}

/// Defaults are less certain than specified values. Sources also differ on whether Windows declares
/// a host failed after 10 s without heartbeats, or waits another 240 s. Startup adds 5 s, and the
/// boot 60 s.
#[test]
fn an_outage_lies_between_good_and_bad_values() {
    let mut plan = plan(PlatformId::HyperV2022, &[VmGroup::new("vm", Memory::from_gib(4), 1)]);
    let seconds = |plan: &Plan| {
        let range = range(plan, &plan.vms[0]);
        let high = range.high.unwrap();
        [range.low, range.likely, high].map(|time| time.as_secs_f64())
    };
    let estimate = headroom_migration::migration_times(&plan)[0].unplanned.unwrap();
    let [low, likely, high] = seconds(&plan);
    assert_eq!((likely, likely), (estimate.total().as_secs_f64(), 315.0));
    assert!(low < 10.0 + 10.0 + 120.0 && high > 250.0 + 5.0 + 60.0);
    plan.operations.resiliency = Some(Resiliency::IsolateOnSpecialHeartbeat);
    plan.vms[0].workload.boot_seconds = Some(60);
    let [low, likely, high] = seconds(&plan);
    assert_eq!(likely, 75.0);
    assert!(low > 9.0 + 2.5 + 48.0 && high < 10.0 + 10.0 + 75.0);
}

/// The longer cross-subnet timeout applies to both the point estimate and the range.
#[test]
fn failure_detection_takes_longer_across_subnets() {
    let mut plan = plan(PlatformId::HyperV2022, &[VmGroup::new("vm", Memory::from_gib(4), 1)]);
    let outage = |plan: &Plan| {
        let likely = headroom_migration::migration_times(plan)[0].unplanned.unwrap();
        assert_eq!(range(plan, &plan.vms[0]).likely, likely.total());
        likely.detection
    };
    assert_eq!(outage(&plan), Duration::from_secs(250));
    plan.operations.cross_subnet = Some(true);
    assert_eq!(outage(&plan), Duration::from_secs(260));
}
