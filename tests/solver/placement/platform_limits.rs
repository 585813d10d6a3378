//! Headroom stops at the limits of the platform.

use headroom_model::model::{FailureUnit, HostGroup, Plan, PlatformId, ProbeVm, VmGroup};
use headroom_model::units::Memory;
use headroom_output::report::{self, Options};
use headroom_solver::cluster::PlatformLimit;
use headroom_solver::validate::check;
use test_support::oracle::{Random, cases};
use test_support::simple::assessment;

fn probe_vm(gib: u64, vcpus: u32) -> ProbeVm {
    ProbeVm { memory: Memory::from_gib(gib), vcpus }
}

fn with_vms(plan: &Plan, size: ProbeVm, count: u32) -> Plan {
    let mut plan = plan.clone();
    let added = VmGroup { count, ..VmGroup::new("further", size.memory, size.vcpus) };
    plan.vms.extend((count > 0).then_some(added));
    plan
}

/// Hyper-V 2008 R2 hosts with ample memory and these threads, and VMs of 1 GiB.
fn cluster(threads: &[u32], vms: u32, vcpus: u32) -> Plan {
    let mut plan = Plan::empty("limits", PlatformId::HyperV2008R2);
    for (index, threads) in threads.iter().enumerate() {
        let mut host = HostGroup::new(&format!("h{index}"), Memory::from_gib(1_024), *threads);
        host.threads = Some(*threads);
        plan.hosts.push(host);
    }
    plan.vms.push(VmGroup { count: vms, ..VmGroup::new("vm", Memory::from_gib(1), vcpus) });
    plan.probe = Some(probe_vm(1, vcpus));
    plan
}

/// Whether validation reports a platform limit. Asserts that the cluster model agrees.
fn exceeds_a_limit(plan: &Plan) -> bool {
    let checked = check(plan);
    let mut codes = checked.problems.iter().map(|problem| problem.code.0);
    let is_reported = codes.any(|code| [2002, 2005, 2009, 2010, 2011].contains(&code));
    assert_eq!(checked.cluster.unwrap().exceeded_limit().is_some(), is_reported);
    is_reported
}

/// The headroom and its limit, after checking that this many VMs exceed no limit and one more does.
#[track_caller]
fn verified_headroom(plan: &Plan) -> (u32, PlatformLimit) {
    let headroom = assessment(plan).best_placement.bound;
    let with_extra_vms = |count| with_vms(plan, plan.probe.unwrap(), count);
    assert!(!exceeds_a_limit(&with_extra_vms(headroom.at_most)), "{plan:?}");
    assert!(exceeds_a_limit(&with_extra_vms(headroom.at_most + 1)), "{plan:?}");
    (headroom.at_most, headroom.platform_limit.unwrap())
}

#[test]
fn running_vcpus_count_on_the_hosts_that_remain() {
    let per_host = PlatformLimit::VcpusPerHost;
    assert_eq!(verified_headroom(&cluster(&[8; 3], 20, 4)), (12, per_host(64)));
    // The large host fails.
    assert_eq!(verified_headroom(&cluster(&[32, 4, 4], 10, 4)), (6, per_host(256)));
    // Each host runs 21 whole VMs.
    assert_eq!(verified_headroom(&cluster(&[8; 4], 60, 3)), (3, per_host(64)));
}

#[test]
fn the_number_and_size_of_vms_are_limited() {
    let mut plan = cluster(&[64; 5], 950, 1);
    assert_eq!(verified_headroom(&plan), (50, PlatformLimit::VmsPerCluster(1_000)));
    plan.vms[0].count = 18;
    plan.storage.drive_letter_per_vm = Some(true);
    assert_eq!(verified_headroom(&plan), (3, PlatformLimit::DriveLetters(21)));
    plan.probe = Some(probe_vm(1, 6));
    assert_eq!(verified_headroom(&plan), (0, PlatformLimit::VcpusPerVm(4)));
    plan.probe = Some(probe_vm(96, 1));
    let memory = PlatformLimit::MemoryPerVm(Memory::from_gib(64));
    assert_eq!(verified_headroom(&plan), (0, memory));
}

#[test]
fn the_report_names_the_limit() {
    let plan = cluster(&[8; 3], 20, 4);
    let report = report::assess(&plan, &Options::default());
    let report = serde_json::to_value(report).unwrap();
    let headroom = &report["answers"]["placement"]["headroom"];
    assert_eq!(headroom["platformLimit"]["kind"], "vcpus-per-host");
    assert_eq!(headroom["platformLimit"]["text"], "64 running vCPUs per host");
}

#[test]
fn headroom_is_exact_for_random_clusters() {
    let mut checked_cases = 0;
    for seed in cases(120) {
        let mut random = Random::new(seed);
        let mut between = |low: u32, high: u32| low + random.below((high - low + 1).into()) as u32;
        let threads: Vec<u32> = (0..between(3, 6)).map(|_| between(4, 12)).collect();
        let mut plan = cluster(&threads, between(1, 15), between(1, 4));
        plan = with_vms(&plan, probe_vm(2, between(1, 4)), between(0, 8));
        plan.probe = Some(probe_vm(1, between(1, 4)));
        plan.policy.tolerate = Some(between(0, 1));
        plan.storage.drive_letter_per_vm = Some(between(0, 3) == 0);
        if between(0, 2) == 0 {
            plan.policy.failure_unit = Some(FailureUnit::FaultDomain);
            for host in &mut plan.hosts[..2] {
                host.fault_domain = Some("rack".to_owned());
            }
        }
        let max_vcpus: u32 = threads.iter().map(|threads| 8 * threads).sum();
        if !exceeds_a_limit(&plan) {
            assert!(verified_headroom(&plan).0 * plan.probe.unwrap().vcpus < max_vcpus);
            checked_cases += 1;
        }
    }
    assert!(checked_cases > 0);
}
