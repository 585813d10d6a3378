//! Compares the schedule with published measurements of host drains.
//!
//! The sources give memory, link speed and the number of VMs. Each VM is assumed to use all its
//! memory and to be almost idle. A real VM sends less, because zero pages are skipped.

use std::time::Duration;

use headroom_assess::migration::schedule::time_ranges;
use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup, Workload, WorkloadProfile};
use headroom_model::units::{BitRate, Memory};

use super::{assessment, drain};

/// Two hosts, the first of which has these VMs.
fn two_host_plan(platform: PlatformId, vm_count: u32, vm_memory: Memory) -> Plan {
    let mut plan = Plan::empty("measured", platform);
    let mut hosts = HostGroup::new("host1", Memory::from_gib(256), 16);
    hosts.count = 2;
    plan.hosts.push(hosts);
    plan.vms.push(VmGroup {
        count: vm_count,
        current_hosts: vec!["host1".to_owned()],
        workload: Workload { profile: WorkloadProfile::Idle, ..Workload::default() },
        memory_in_use: Some(vm_memory),
        ..VmGroup::new("vm001", vm_memory, 1)
    });
    plan
}

/// Seconds to empty a host of Windows Server 2012 with these VMs.
fn drain_seconds(vm_count: u32, vm_memory: Memory, gigabits: u64, concurrency: u32) -> f64 {
    let mut plan = two_host_plan(PlatformId::HyperV2012, vm_count, vm_memory);
    plan.network.link_speed = Some(BitRate::from_gigabits(gigabits));
    plan.network.concurrent = Some(concurrency);
    let drained = drain(&plan, &assessment(&plan), 0);
    assert_eq!(drained.schedule.steps.len(), vm_count as usize);
    drained.schedule.total.as_secs_f64()
}

#[track_caller]
fn assert_close(predicted: f64, measured: f64, tolerance: f64) {
    let error = (predicted - measured) / measured;
    println!("{predicted:.1} s, measured {measured} s: {:+.1} %", 100.0 * error);
    assert!(error.abs() <= tolerance, "{predicted} s, measured {measured} s");
}

/// Kevin Holman (TechNet 2013) moved 18 VMs of about 80 GB in total, in 13 min 15 s over 1 GbE and
/// 65 s over 10 GbE. The concurrency and the bytes sent are unknown, and 80 GiB would need more
/// than 65 s. The tolerances of 15% and 30% allow for that.
#[test]
fn eighteen_vms_over_two_kinds_of_link() {
    let vm_memory = Memory::from_mib(80 * 1024 / 18);
    assert_close(drain_seconds(18, vm_memory, 1, 18), 795.0, 0.15);
    assert_close(drain_seconds(18, vm_memory, 10, 18), 65.0, 0.30);
}

/// On aidanfinn.com (Windows Server 2012 beta), 1, 10 and 20 VMs of 512 MB took 7, 40 and 80 s,
/// rounded to seconds, with up to 20 concurrent migrations over 1 GbE. Ten VMs sent 4.9 GB, which
/// is 9% less than their assigned 5.4 GB.
#[test]
fn small_vms_over_gigabit_ethernet() {
    let vm_memory = Memory::from_mib(512);
    assert_close(drain_seconds(1, vm_memory, 1, 20), 7.0, 0.5 / 7.0);
    assert_close(drain_seconds(10, vm_memory, 1, 20), 40.0, 0.25);
    assert_close(drain_seconds(20, vm_memory, 1, 20), 80.0, 0.25);
}

/// OpenStack Nova moves one VM at a time, however many are requested. Twelve 8 GB VMs took 206 s on
/// 10 GbE, despite 7 s of overhead each. Memory and throughput come from the source's single
/// migrations.
#[test]
fn twelve_vms_one_at_a_time() {
    let vm_memory = Memory::from_mib(7_629);
    let mut plan = two_host_plan(PlatformId::KvmPacemaker, 12, vm_memory);
    plan.network.link_speed = Some(BitRate::from_gigabits(10));
    plan.network.stream_limit = Some(BitRate::from_megabits(3_400));
    plan.network.setup = Some(Duration::from_secs(7));
    plan.network.concurrent = Some(1);
    assert_in_range(&plan, 206.0);
}

/// Holman's 18 VMs on 10 GbE, with the default concurrency of Windows Server.
#[test]
fn eighteen_vms_two_at_a_time() {
    let vm_memory = Memory::from_mib(80_000_000_000 / 18 / 1_048_576);
    let mut plan = two_host_plan(PlatformId::HyperV2012, 18, vm_memory);
    plan.network.link_speed = Some(BitRate::from_gigabits(10));
    assert_in_range(&plan, 65.0);
}

/// Asserts that the measured seconds lie in the predicted range for draining the first host.
#[track_caller]
fn assert_in_range(plan: &Plan, measured: f64) {
    let assessment = assessment(plan);
    let drained = drain(plan, &assessment, 0);
    let (cluster, placement) = (&assessment.cluster, &assessment.placement);
    let total = time_ranges::drains(plan, cluster, placement, &[drained])[0].total;
    let [low, high] = [total.low, total.high.unwrap()].map(|time| time.as_secs_f64());
    println!("{measured} s, {total:?}");
    assert!(low <= measured && measured <= high, "{measured} s, {total:?}");
}

/// The xapi project drained ten Windows guests of 64 GB over 25 GbE (`doc/content/design/migration-tls.md`). Xen's
/// default shares of memory are fitted to these two times.
#[test]
fn ten_xen_guests_send_their_free_memory() {
    for (profile, measured) in [(WorkloadProfile::Idle, 185.0), (WorkloadProfile::General, 249.0)] {
        let mut plan = two_host_plan(PlatformId::XenServer8, 10, Memory::from_gib(64));
        plan.hosts[0].memory = Memory::from_gib(1024);
        plan.vms[0].memory_in_use = None;
        plan.vms[0].workload.profile = profile;
        plan.network.link_speed = Some(BitRate::from_gigabits(25));
        assert_close(
            drain(&plan, &assessment(&plan), 0).schedule.total.as_secs_f64(),
            measured,
            0.1,
        );
        assert_in_range(&plan, measured);
    }
}
