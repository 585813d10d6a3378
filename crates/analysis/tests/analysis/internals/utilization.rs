//! Tests of `capacity::utilization`.

use headroom_analysis::capacity::utilization::Utilization;
use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup, VmOverhead};
use headroom_model::units::Memory;

fn percent(tolerate: u32) -> Option<u64> {
    let mut plan = Plan::empty("", PlatformId::Proxmox);
    let host = |(name, gib)| HostGroup {
        reserve: Some(Memory::ZERO),
        ..HostGroup::new(name, Memory::from_gib(gib), 16)
    };
    plan.hosts = [("a", 100), ("b", 300), ("c", 200)].map(host).into();
    plan.vms = vec![VmGroup::new("db", Memory::from_gib(100), 2)];
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    plan.policy.tolerate = Some(tolerate);
    let cluster = headroom_solver::validate::check(&plan).cluster.expect("a valid plan");
    Utilization::new(&cluster).percent()
}

#[test]
fn the_largest_hosts_are_held_in_reserve() {
    assert_eq!([0, 1, 2].map(percent), [Some(17), Some(34), Some(100)]);
}
