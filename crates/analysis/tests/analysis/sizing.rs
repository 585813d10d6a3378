//! Sizing, compared with the exhaustive oracle and with hand calculations.

mod examples;
mod inputs;
mod onto;
mod properties;

use headroom_analysis::sizing::{Design, HostModel, Request, Resource, size};
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::model::{Plan, PlatformId, VmGroup, VmOverhead};
use headroom_model::settings::Effort;
use headroom_model::units::{Memory, Percent};
use test_support::oracle::{Case, Oracle, Random};
use test_support::valid_plans::valid_plan;

/// A sizing request with a single host model.
fn host_request(gib: u64, cores: u32) -> Request {
    let mut request = Request::default();
    request.hosts.push(HostModel::new(Memory::from_gib(gib), cores));
    request
}

/// A plan without hosts. Each VM group is (count, GiB per VM, vCPUs per VM).
fn workload(platform: PlatformId, groups: &[(u32, u64, u32)]) -> Plan {
    let mut plan = Plan::empty("", platform);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    for (index, &(count, gib, vcpus)) in groups.iter().enumerate() {
        let vm = VmGroup::new(&format!("g{index}-"), Memory::from_gib(gib), vcpus);
        plan.vms.push(VmGroup { count, ..vm });
    }
    plan
}

/// Sizes the plan and returns the design of the first option.
fn first_design(plan: &Plan, request: &Request) -> Design {
    let sizing = size(std::slice::from_ref(plan), request, Effort::THOROUGH).unwrap();
    sizing.options[0].design.clone().unwrap()
}

/// Asserts that each cluster passes all checks, except those that an import note leaves open.
#[track_caller]
fn assert_passes(design: &Design) {
    for plan in &design.clusters {
        let analysis = headroom_analysis::analysis::Analysis::new(plan, Effort::QUICK);
        let summary = analysis.overview().unwrap().assessment().summary();
        let is_standalone = summary.status == SummaryStatus::NotApplicable;
        let is_import_gap = |check: &headroom_assess::assess::checks::Check| {
            plan.import_notes.iter().any(|note| note.check == check.kind)
        };
        assert!(is_standalone || summary.concerns().all(is_import_gap), "{summary:#?}");
    }
}

/// vSphere has no quorum and admits VMs by reservation, so capacity alone sets the count.
#[test]
fn the_bare_minimum_agrees_with_the_oracle() {
    let mut limited_by_rules = 0;
    for seed in test_support::oracle::rotating(60) {
        let mut random = Random::new(seed);
        let failures = 1 + random.below(5) as u32 / 4;
        let mut plan = workload(PlatformId::Vsphere8, &[]);
        let mut sizes = Vec::new();
        for index in 0..2 + random.below(4) {
            let (gib, has_anti_affinity) = (2 + random.below(11), random.chance(35));
            let mut vm = VmGroup::new(&format!("vm{index}"), Memory::from_gib(gib), 1);
            vm.anti_affinity = has_anti_affinity.then(|| "apart".to_owned());
            plan.vms.push(vm);
            sizes.push((gib, has_anti_affinity));
        }
        let mut request = host_request(16 + random.below(12), 16);
        request.tolerate = Some(failures);
        request.memory_target = Some(Percent::HUNDRED);
        let design = first_design(&plan, &request);
        let sized = &design.clusters[0];
        let reserve = headroom_model::settings::host::host_reserve(sized, &sized.hosts[0]).value;
        let is_feasible = |hosts: u64| {
            let gib = request.hosts[0].memory.kib() >> 20;
            let case = Case::uniform(hosts as usize, gib, reserve.kib().div_ceil(1024), &sizes);
            Oracle::placement_exists(&case, failures)
        };
        let minimum = design.bare_minimum.unwrap();
        assert!(is_feasible(minimum) && minimum <= design.hosts(), "seed {seed}");
        assert!(!is_feasible(minimum - 1), "seed {seed}: {:?}", design.limit);
        limited_by_rules += usize::from(design.limit.resource == Resource::Rules);
    }
    assert!(limited_by_rules > 0);
}

#[test]
fn the_limit_names_the_resource_that_sets_the_count() {
    let cases = [
        (workload(PlatformId::Vsphere8, &[(100, 16, 2)]), 5, Resource::Memory),
        // 1,200 vCPUs need ten hosts of 32 cores at 4:1.
        (workload(PlatformId::Vsphere8, &[(150, 2, 8)]), 11, Resource::Cpu),
        (workload(PlatformId::Proxmox, &[(4, 2, 1)]), 3, Resource::Quorum),
        (workload(PlatformId::Vsphere8, &[(4, 2, 1)]), 2, Resource::Minimum),
    ];
    for (plan, hosts, resource) in cases {
        let design = first_design(&plan, &host_request(512, 32));
        assert_eq!((design.hosts(), design.limit.resource), (hosts, resource));
        assert_passes(&design);
    }
}

#[test]
fn storage_redundancy_follows_the_target() {
    let (plan, mut request) =
        (workload(PlatformId::NutanixAhv, &[(4, 2, 1)]), host_request(512, 32));
    request.tolerate = Some(2);
    let design = first_design(&plan, &request);
    assert_eq!((design.hosts(), design.limit.resource), (5, Resource::Storage));
    request.tolerate = Some(3);
    assert_eq!(size(&[plan], &request, Effort::QUICK).unwrap_err().code.0, 1096);
}

#[test]
fn growth_is_compounded_and_utilization_is_capped() {
    let (plan, mut request) =
        (workload(PlatformId::Vsphere8, &[(100, 16, 2)]), host_request(512, 32));
    (request.growth, request.years) = (Percent::new(10), 2);
    assert_eq!(first_design(&plan, &request).clusters[0].vm_count(), 121);
    request.max_utilization = Some(Percent::new(70));
    let capped = first_design(&plan, &request);
    // 70% of a host fits the reserve and 21 VMs, so six hosts must survive.
    assert_eq!(capped.hosts(), 7);
    assert!(capped.utilization <= Percent::new(70));
}

#[test]
fn splits_vms_that_exceed_one_cluster() {
    // Hyper-V 2008 R2 supports 16 hosts, and each takes one of these VMs.
    let mut plan = workload(PlatformId::HyperV2008R2, &[(20, 40, 2), (2, 2, 1)]);
    plan.vms[1].affinity = Some("pair".to_owned());
    let design = first_design(&plan, &host_request(64, 8));
    assert_eq!((design.clusters.len(), design.hosts()), (2, 22));
    assert_eq!(design.clusters.iter().map(Plan::vm_count).sum::<u64>(), 22);
    assert_passes(&design);
}

#[test]
fn every_design_passes_all_checks() {
    let mut designs = 0;
    for seed in test_support::oracle::rotating(40) {
        let sizing =
            size(&[valid_plan(seed), valid_plan(seed + 1)], &host_request(256, 32), Effort::QUICK);
        for option in sizing.iter().flat_map(|sizing| &sizing.options) {
            assert_passes(option.design.as_ref().unwrap());
            designs += 1;
        }
    }
    assert!(designs >= 30, "{designs}");
}

#[test]
fn each_resource_has_its_own_minimum() {
    let minimums = |plan: &Plan| -> Vec<(Resource, u64)> {
        let minimums = first_design(plan, &host_request(512, 16)).minimums.into_iter();
        minimums.map(|minimum| (minimum.resource, minimum.hosts)).collect()
    };
    // 1,600 GiB fill four hosts, 200 vCPUs at 4:1 fill four, and one more host may fail.
    let plan = workload(PlatformId::Vsphere8, &[(100, 16, 2)]);
    assert_eq!(minimums(&plan), [(Resource::Memory, 5), (Resource::Cpu, 5)]);

    // The sum of 1,500 GiB fits on three hosts, but each VM needs its own.
    let plan = workload(PlatformId::Vsphere8, &[(5, 300, 2)]);
    assert_eq!(minimums(&plan), [(Resource::Memory, 6), (Resource::Cpu, 2)]);

    // Three copies need three hosts, even for one small VM.
    let mut plan = workload(PlatformId::Proxmox, &[(1, 4, 2)]);
    plan.storage.kind = Some(headroom_model::model::StorageKind::Ceph);
    let ceph = minimums(&plan);
    assert!(ceph.contains(&(Resource::Memory, 2)), "{ceph:?}");
    assert!(ceph.contains(&(Resource::Storage, 3)), "{ceph:?}");
}

#[test]
fn soft_rules_on_pacemaker_are_replaced_and_named() {
    let mut plan = workload(PlatformId::KvmPacemaker, &[(9, 8, 2)]);
    plan.vms[0].anti_affinity = Some("web".to_owned());
    plan.policy.anti_affinity_is_hard = Some(false);
    let design = first_design(&plan, &host_request(256, 32));
    assert_passes(&design);
    let vms = &design.clusters[0].vms;
    let separated = vms.iter().filter(|vm| vm.anti_affinity.is_some()).count();
    assert_eq!((design.hosts(), vms.len(), separated), (3, 9, 2));
    assert!(design.notes.iter().any(|note| note.contains("“web”")));
}
