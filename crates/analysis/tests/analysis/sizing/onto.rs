//! VMs onto given hosts: properties of random merges, and hand calculations.

use std::collections::{BTreeMap, BTreeSet};

use headroom::analyze;
use headroom_analysis::sizing::{Conversion, Fit, Request, Target, size_onto};
use headroom_assess::assess::checks::SummaryStatus;
use headroom_document::document;
use headroom_model::model::PlatformId::*;
use headroom_model::model::{
    CheckKind, FailureUnit, HostGroup, HostState, PlacementRule, Plan, PlatformId, Power, RuleKind,
    VmGroup, Witness,
};
use headroom_model::units::{Megahertz, Memory, Percent};
use headroom_output::report::overview::OverviewReport;
use test_support::oracle::{Random, quarter, rotating};

use super::properties::{pick, random_case};
use super::{first_design, workload};

/// A cluster with hosts of these sizes, and `vms` VMs of 16 GiB that are dealt out to them.
fn cluster(name: &str, platform: PlatformId, host_gib: &[u64], vms: u32) -> Plan {
    let mut plan = Plan { name: name.to_owned(), ..workload(platform, &[(vms, 16, 1)]) };
    for (number, gib) in host_gib.iter().enumerate() {
        let host = HostGroup::new(&format!("h{number}"), Memory::from_gib(*gib), 32);
        plan.hosts.push(HostGroup { reserve: Some(Memory::ZERO), ..host });
    }
    let hosts = (0..vms as usize).map(|vm| format!("h{}", vm % host_gib.len()));
    plan.vms[0].current_hosts = hosts.collect();
    plan
}

fn on(platform: PlatformId) -> Request {
    let mut request = Request::default();
    request.platforms.push(platform);
    request
}

fn fit(plans: &[Plan], target: Target, request: &Request) -> Fit {
    size_onto(plans, target, request).unwrap().options.remove(0).fit.unwrap()
}

fn status(plan: &Plan) -> SummaryStatus {
    analyze(plan).overview().unwrap().status()
}

/// All clusters use the same names. The memory of a VM identifies it.
fn random_cluster(number: u64, random: &mut Random) -> Plan {
    let sizes = Vec::from_iter((0..2 + random.below(3)).map(|_| pick(random, &[96, 128, 256])));
    let platform = pick(random, &[Vsphere8, Proxmox]);
    let mut plan = cluster(&format!("C{number}"), platform, &sizes, 0);
    plan.vms.clear();
    for index in 0..6 + random.below(8) {
        let mib = 1024 * pick(random, &[2, 8, 32]) + 20 * number + index;
        let mut vm =
            VmGroup::new(&format!("vm{index}"), Memory::from_mib(mib), pick(random, &[1, 4]));
        vm.current_hosts = vec![format!("h{}", index / 2 % 2)];
        match index {
            0 | 2 => vm.anti_affinity = Some("apart".to_owned()),
            1 | 4 => vm.rules.push("together".to_owned()),
            _ if random.chance(20) => vm.power = Power::Stopped,
            _ => {}
        }
        plan.vms.push(vm);
    }
    let name = "together".to_owned();
    plan.rules.push(PlacementRule { name, kind: RuleKind::Affinity, ..Default::default() });
    plan
}

fn sizes(plans: &[Plan]) -> Vec<(Memory, u32, u32, bool)> {
    let size =
        |vm: &VmGroup| (vm.memory.assigned(), vm.vcpus, vm.count, vm.power == Power::Running);
    let mut sizes = Vec::from_iter(plans.iter().flat_map(|plan| &plan.vms).map(size));
    sizes.sort();
    sizes
}

/// For each rule, whether it is an affinity, and its members.
fn rules(plan: &Plan) -> Vec<(bool, BTreeSet<Memory>)> {
    let mut members: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for vm in &plan.vms {
        for name in vm.rules.iter().chain(&vm.anti_affinity) {
            members.entry(name).or_default().insert(vm.memory.assigned());
        }
    }
    let is_affinity = |name: &String| {
        plan.rules.iter().any(|rule| rule.name == *name && rule.kind == RuleKind::Affinity)
    };
    members.into_iter().map(|(name, vms)| (is_affinity(name), vms)).collect()
}

#[test]
fn every_vm_arrives_once_with_its_rules_and_the_saved_plan_has_the_same_answers() {
    for seed in quarter(rotating(96)) {
        let random = &mut Random::new(seed);
        let all = [0, 1, 2].map(|number| random_cluster(number, random));
        let request = on(pick(random, &[Vsphere8, Proxmox, Proxmox, HyperV2025, XcpNg]));
        let result = match random.below(3) {
            0 => fit(&all, Target::Same, &request),
            1 => fit(&all, Target::Cluster(&all[2]), &request),
            _ => fit(&all[..2], Target::Cluster(&all[2]), &request),
        };
        let saved = document::decode(&document::encode(result.plan())).unwrap();
        assert_eq!(sizes(std::slice::from_ref(&saved)), sizes(&all), "seed {seed}");
        let expected = BTreeSet::from_iter(all.iter().flat_map(rules));
        assert_eq!(BTreeSet::from_iter(rules(&saved)), expected, "seed {seed}");
        let names = BTreeSet::from_iter(saved.vms.iter().map(|vm| &vm.name));
        assert_eq!(names.len(), saved.vms.len(), "seed {seed}");
        if result.keeps_running() {
            assert_eq!(saved.vms[..all[2].vms.len()], all[2].vms, "seed {seed}");
            assert_eq!((&saved.hosts, &saved.policy), (&all[2].hosts, &all[2].policy));
        }
        let [shown, assessed] =
            [result.plan(), &saved].map(|plan| OverviewReport::new("", &analyze(plan)));
        assert_eq!(shown, assessed, "seed {seed}");
    }
}

#[test]
fn the_recommended_hosts_pass() {
    let mut checked = 0;
    for seed in quarter(rotating(96)) {
        let random = &mut Random::new(seed);
        let (plan, mut request) = random_case(random.below(8), random);
        let [sized] = &first_design(&plan, &request).clusters[..] else { continue };
        checked += 1;
        let (model, mut quote) = (request.hosts.remove(0), Plan::empty("", plan.platform));
        let host = HostGroup::new("host01", model.memory, model.cores);
        quote.hosts.push(HostGroup { count: sized.hosts[0].count, ..host });
        quote.storage.raw = sized.storage.raw;
        (request.core_price, request.license_years) = (None, None);
        request.given_hosts = model.details;
        request.given_hosts.price = None;
        let result = fit(&[plan], Target::Cluster(&quote), &request);
        assert!(
            status(result.plan()).recovers(),
            "seed {seed}: {}",
            document::encode(result.plan())
        );
    }
    assert!(checked >= 12, "{checked} designs have one cluster");
}

#[test]
fn a_running_target_gains_the_load_and_the_growth_and_loses_excluded_vms() {
    let mut plans = ["A", "B"].map(|name| cluster(name, Proxmox, &[512; 3], 11));
    plans.iter_mut().for_each(|plan| plan.set_cpu_load(Megahertz::new(11_000), false));
    let mut request = Request::default();
    (request.exclude, request.growth, request.years) = (vec!["g0-11".into()], Percent::new(50), 1);
    let result = fit(&plans[..1], Target::Cluster(&plans[1]), &request);
    assert!(result.keeps_running() && result.conversion().is_none());
    assert_eq!(result.plan().vm_count(), 30);
    assert_eq!(result.plan().policy.cpu_load, Some(Megahertz::new(30_000)));
    assert!(result.plan().vms.iter().all(|vm| !vm.current_hosts.is_empty()));
}

#[test]
fn the_conversion_counts_the_largest_hosts_that_are_not_needed() {
    // Proxmox VE reserves 2 GiB, which leaves 256, 128, 128, 128 and 128 GiB.
    for (vms, expected) in [
        (16, Conversion::SpareHosts(3)),
        (17, Conversion::SpareHosts(2)),
        (32, Conversion::SpareHosts(1)),
        (33, Conversion::Short { missing: Memory::from_gib(16), is_on_present_platform: false }),
    ] {
        let plan = cluster("A", Vsphere8, &[130, 258, 130, 130, 130], vms);
        assert_eq!(fit(&[plan], Target::Same, &on(Proxmox)).conversion(), Some(expected));
    }
}

#[test]
fn a_shortfall_gets_the_smallest_purchase() {
    // A host takes 8 VMs, and 12 with 64 GiB more.
    for (vms, gib, hosts) in [(24, Some(64), 1), (72, None, 7)] {
        let result = fit(&[cluster("A", Vsphere8, &[130; 3], vms)], Target::Same, &on(Proxmox));
        let analysis = analyze(result.plan());
        let purchase = analysis.overview().unwrap().smallest_purchase().unwrap();
        assert_eq!(purchase.memory_per_host(), gib.map(Memory::from_gib));
        assert_eq!(purchase.hosts().unwrap().0, hosts);
    }
}

#[test]
fn two_hosts_get_a_witness_and_an_offline_one_has_no_capacity() {
    let pair = fit(&[cluster("A", Vsphere8, &[130; 2], 4)], Target::Same, &on(Proxmox));
    assert_eq!(pair.plan().policy.witness, Some(Witness::QuorumDevice));
    assert_eq!(status(pair.plan()), SummaryStatus::Safe);

    let mut plan = cluster("A", Vsphere8, &[130; 5], 4);
    plan.hosts[4].state = HostState::Offline;
    let result = fit(&[plan], Target::Same, &on(Proxmox));
    let remaining = analyze(result.plan()).overview().unwrap().memory().remaining();
    assert_eq!(remaining, Memory::from_gib(3 * 128));
}

#[test]
fn sites_stay_in_the_target_and_in_the_rules() {
    let mut plan = cluster("A", Vsphere8, &[130; 4], 20);
    for (host, site) in plan.hosts.iter_mut().zip(["east", "west", "east", "west"]) {
        host.site = Some(site.to_owned());
    }
    let mut pair = VmGroup { count: 2, ..VmGroup::new("dc", Memory::from_gib(1), 1) };
    (pair.anti_affinity, pair.anti_affinity_by) = (Some("dc".to_owned()), FailureUnit::Site);
    plan.vms.push(pair);
    plan.policy.failure_unit = Some(FailureUnit::Site);
    let result = fit(&[plan], Target::Same, &on(Proxmox));
    assert_eq!(result.plan().vms[1].anti_affinity_by, FailureUnit::Site);
    // Three hosts would take the 322 GiB, but one site does not.
    let summary = analyze(result.plan()).overview().unwrap().summary();
    assert!(!summary.state(CheckKind::Capacity).is_acceptable());
}
