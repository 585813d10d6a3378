//! Hosts that can be powered off overnight.

use std::collections::BTreeSet;

use headroom_analysis::advice::power_off::PoweredOff;
use headroom_model::model::{
    FailureUnit, Plan, PlatformId, QuorumRule, StorageKind, Witness, WitnessPlace,
};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::validate::check;
use test_support::advice::{advice, hosts_off};

use test_support::oracle::Random;
use test_support::simple::simple_plan;
use test_support::sites::{in_site, sites};
use test_support::wording;

fn powered_off_names(plan: &Plan) -> Vec<String> {
    hosts_off(plan, Effort::THOROUGH).hosts
}

/// Four VMs of 30 GiB fill two hosts of 64 GiB, and a third host stays on for failover.
#[test]
fn powers_off_as_many_hosts_as_capacity_allows() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[64; 5], &[(30, 0), (30, 1), (30, 2), (30, 3)]);
    plan.platform = PlatformId::KvmPacemaker;
    plan.policy.witness = Some(Witness::None);
    plan.policy.quorum = Some(headroom_model::model::QuorumRule::NotNeeded);
    // The default strategy ignores memory, and would overcommit one of three hosts.
    assert_eq!(powered_off_names(&plan), ["h4"]);
    plan.policy.scheduler = Some(headroom_model::model::Scheduler::PacemakerBalanced);
    let result = hosts_off(&plan, Effort::THOROUGH);
    // The empty host is chosen first, then the last of the equally loaded hosts.
    assert_eq!(result.hosts, ["h4", "h3"]);
    assert!(result.found.is_exact());
    let PoweredOff { plan: reduced_plan, assessment, .. } = result.then.unwrap();
    assert_eq!(assessment.capacity_only().tolerated(), Some(1));
    assert!(check(&reduced_plan).problems.iter().all(|problem| problem.code.0 != 1013));
    // A 16-core host draws 100 W when idle, plus 40% for cooling. At 10 hours a day, that is 0.5
    // MWh per host and year.
    assert_eq!(result.watts, 2 * 140);
    let text = advice(&plan, "off", Effort::THOROUGH).unwrap();
    wording::check(&text.headline, &["2", "5"]);
    assert!(format!("{text:?}").contains("\"1 MWh\""), "{text:?}");
}

/// On Proxmox, powered-off hosts still count toward the expected votes. Three of five hosts must
/// remain after the tolerated failures.
#[test]
fn quorum_limits_powered_off_hosts() {
    let mut plan = simple_plan(&[64; 5], &[(8, 0)]);
    plan.platform = PlatformId::Proxmox;
    plan.policy.quorum = None;
    plan.policy.witness = Some(Witness::None);
    assert_eq!(powered_off_names(&plan).len(), 1);
    plan.policy.tolerate = Some(2);
    assert_eq!(powered_off_names(&plan), [""; 0]);
    plan.policy.tolerate = Some(0);
    assert_eq!(powered_off_names(&plan).len(), 2);
}

#[test]
fn powers_off_hosts_evenly_across_sites() {
    let mut plan = simple_plan(&[64; 6], &[(8, 0)]);
    plan.platform = PlatformId::HyperV2022;
    plan.policy.witness = Some(Witness::Cloud);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    for (index, host) in plan.hosts.iter_mut().enumerate() {
        host.site = Some(["north", "south"][index / 3].to_owned());
    }
    let powered_off = powered_off_names(&plan);
    let north = powered_off.iter().filter(|name| ["h0", "h1", "h2"].contains(&name.as_str()));
    assert_eq!((powered_off.len(), north.count()), (4, 2), "{powered_off:?}");
}

/// The plan does not specify whether the storage fails with a site. That risk is the same whichever
/// hosts are on.
#[test]
fn reports_storage_location_risk_with_all_hosts_on() {
    let _wording = wording::snapshot!();
    let mut plan = sites(PlatformId::HyperV2022, &[2, 2]);
    plan.policy.witness = Some(Witness::Cloud);
    plan.storage.kind = Some(StorageKind::External);
    let advice_text = |plan: &Plan, topic| advice(plan, topic, Effort::INTERACTIVE).unwrap();
    wording::record_advice(&advice_text(&plan, "off"));
    wording::record_advice(&advice_text(&plan, "next"));
    plan.storage.place = in_site(0);
    wording::record_advice(&advice_text(&plan, "off"));
}

/// Three of five hosts can be powered off, but not h0 and h1, the only hosts that can run v0.
#[test]
fn hosts_needed_by_a_restricted_vm_stay_on() {
    let restrictions: [fn(&mut Plan); 3] = [
        |plan| plan.vms[0].possible_owners = vec!["h0".to_owned(), "h1".to_owned()],
        |plan| plan.vms[0].copies_on = vec!["h1".to_owned()],
        |plan| {
            plan.set_platform(headroom_model::model::PlatformId::HyperV2025);
            plan.vms[0].gpu_parts = 1;
            for host in &mut plan.hosts[..2] {
                host.gpu_parts = Some(1);
            }
        },
    ];
    for restrict in restrictions {
        let mut plan = simple_plan(&[64, 32, 64, 64, 64], &[(4, 0), (8, 2), (8, 3), (8, 4)]);
        plan.policy.quorum = Some(headroom_model::model::QuorumRule::NotNeeded);
        restrict(&mut plan);
        assert_eq!(powered_off_names(&plan), ["h4", "h3", "h2"]);
    }
}

/// Microsoft's table has different numbers for clusters created by SCVMM. Windows Server 2008 has
/// no core parking.
#[test]
fn describes_scvmm_power_optimization() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[64; 6], &[(8, 0)]);
    let advice_text = |plan: &Plan| advice(plan, "off", Effort::INTERACTIVE).unwrap();
    wording::record_advice(&advice_text(&plan));
    plan.platform = PlatformId::HyperV2008;
    wording::record_advice(&advice_text(&plan));
}

/// The members of a host group keep their names when some of them are powered off.
#[test]
fn splits_a_host_group_into_its_members() {
    let mut plan = simple_plan(&[64], &[(8, 0)]);
    plan.policy.quorum = Some(headroom_model::model::QuorumRule::NotNeeded);
    plan.hosts[0].name = "esx08".to_owned();
    plan.hosts[0].count = 4;
    plan.vms[0].current_hosts = vec!["esx09".to_owned()];
    let result = hosts_off(&plan, Effort::THOROUGH);
    assert_eq!(result.hosts, ["esx11", "esx10"]);
    let reduced_plan = result.then.unwrap().plan;
    let groups = reduced_plan.hosts.iter().map(|host| (host.name.as_str(), host.count));
    assert_eq!(
        groups.collect::<Vec<_>>(),
        [("esx08", 1), ("esx09", 1), ("esx10", 1), ("esx11", 1)]
    );
}

/// Data copies on powered-off hosts are unavailable, so on hyperconverged platforms the result
/// depends on the storage type.
#[test]
fn makes_no_promise_about_unspecified_storage() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[64; 6], &[(8, 0)]);
    let headline = |plan: &Plan| advice(plan, "off", Effort::INTERACTIVE).unwrap().headline;
    wording::record(&headline(&plan));
    for platform in [PlatformId::NutanixAhv, PlatformId::AzureLocal] {
        plan.platform = platform;
        plan.storage.kind = None;
        let text = headline(&plan);
        wording::record(&text);
        plan.storage.kind = Some(StorageKind::External);
        plan.storage.place = Some(WitnessPlace::Elsewhere);
        let text = headline(&plan);
        wording::check(&text, &["6"]);
    }
}

/// Quorum is three of four votes. Powering off the large host leaves only two if the file share
/// witness is in its site.
#[test]
fn a_site_whose_witness_is_needed_is_not_switched_off() {
    let mut plan = sites(PlatformId::HyperV2022, &[1, 2]);
    plan.hosts[0].memory = Memory::from_gib(256);
    plan.policy.tolerate = Some(0);
    plan.policy.quorum = Some(headroom_model::model::QuorumRule::Majority);
    plan.policy.witness = Some(Witness::FileShare);
    for (place, is_off) in [(Some(WitnessPlace::Elsewhere), true), (in_site(0), false)] {
        plan.policy.witness_place = place;
        let result = hosts_off(&plan, Effort::THOROUGH);
        assert_eq!(result.hosts.contains(&"h0".to_owned()), is_off);
        assert!(result.then.is_none_or(|off| off.assessment.runs_without_failure()));
    }
}

#[test]
fn reason_does_not_capitalize_a_leading_vm_name() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[64; 3], &[(8, 0)]);
    plan.vms[0].possible_owners = vec!["h0".to_owned()];
    let text = advice(&plan, "off", Effort::THOROUGH).unwrap().headline;
    wording::check_line(&text, &["v0"]);
}

/// Six hosts of 64 GiB that need no quorum.
fn six_hosts(vms: &[(u64, usize)]) -> Plan {
    let mut plan = simple_plan(&[64; 6], vms);
    plan.policy.quorum = Some(QuorumRule::NotNeeded);
    plan
}

fn record_advice(plan: &Plan) {
    wording::record_advice(&advice(plan, "off", Effort::THOROUGH).unwrap());
}

/// A soft rule must hold while nothing fails, and a hard one also after a failure.
#[test]
fn enough_hosts_stay_on_for_anti_affinity() {
    let _wording = wording::snapshot!();
    let mut plan = six_hosts(&[(8, 0), (8, 1), (8, 2)]);
    for vm in &mut plan.vms {
        vm.anti_affinity = Some("etcd".to_owned());
    }
    plan.policy.anti_affinity_is_hard = Some(true);
    assert_eq!(powered_off_names(&plan).len(), 2);
    plan.policy.anti_affinity_is_hard = Some(false);
    assert_eq!(powered_off_names(&plan).len(), 3);
    record_advice(&plan);
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    assert_eq!(powered_off_names(&plan).len(), 3);
}

/// The three AMD hosts are needed for their own VMs, so only Intel hosts can be off.
#[test]
fn each_cpu_type_keeps_hosts_for_its_running_vms() {
    let _wording = wording::snapshot!();
    let mut plan = six_hosts(&[(8, 0), (40, 3), (40, 4), (40, 5)]);
    for (index, host) in plan.hosts.iter_mut().enumerate() {
        host.processor = Some(["Intel Ice Lake", "AMD Genoa"][index / 3].to_owned());
    }
    assert_eq!(powered_off_names(&plan), ["h2", "h1"]);
    plan.vms.truncate(2);
    plan.policy.tolerate = Some(0);
    assert_eq!(powered_off_names(&plan).len(), 4);
    record_advice(&plan);
    // A container restarts to move, on any CPU.
    plan.vms[0].restarts_to_move = true;
    assert_eq!(powered_off_names(&plan).len(), 5);
}

/// The group needs all three AMD hosts, although they have the lowest load.
#[test]
fn an_anti_affinity_group_keeps_hosts_of_its_own_cpu_type() {
    let mut plan = six_hosts(&[(2, 3), (2, 4), (2, 5), (8, 0), (8, 1), (8, 2)]);
    for (index, host) in plan.hosts.iter_mut().enumerate() {
        host.processor = Some(["Intel", "AMD"][index / 3].to_owned());
    }
    for vm in &mut plan.vms[..3] {
        vm.anti_affinity = Some("etcd".to_owned());
    }
    plan.policy.anti_affinity_is_hard = Some(false);
    assert_eq!(powered_off_names(&plan), ["h2", "h1"]);
}

#[test]
fn a_vm_keeps_one_of_its_possible_owners() {
    let mut plan = six_hosts(&[(8, 0), (8, 2)]);
    plan.policy.tolerate = Some(0);
    plan.vms[0].possible_owners = vec!["h0".to_owned(), "h1".to_owned()];
    plan.vms[1].possible_owners = vec!["h2".to_owned(), "h3".to_owned()];
    let powered_off = powered_off_names(&plan);
    for vm in &plan.vms {
        assert!(vm.possible_owners.iter().any(|host| !powered_off.contains(host)));
    }
}

/// A cluster with two CPU vendors, three racks and two anti-affinity rules.
fn mixed_cluster(random: &mut Random) -> Plan {
    let hosts = 4 + random.below(5);
    let vms: Vec<(u64, usize)> = (0..3 + random.below(8))
        .map(|_| (2 + random.below(10), random.below(hosts) as usize))
        .collect();
    let mut plan = simple_plan(&vec![64; hosts as usize], &vms);
    plan.policy.quorum = Some(QuorumRule::NotNeeded);
    plan.policy.tolerate = Some(random.below(2) as u32);
    plan.policy.anti_affinity_is_hard = Some(random.chance(25));
    for host in &mut plan.hosts {
        host.processor = Some(["Intel", "AMD"][usize::from(random.chance(40))].to_owned());
        host.fault_domain = Some(format!("rack{}", random.below(3)));
    }
    for vm in &mut plan.vms {
        (vm.anti_affinity, vm.anti_affinity_by) = match random.below(5) {
            0 => (Some("hosts".to_owned()), FailureUnit::Host),
            1 => (Some("racks".to_owned()), FailureUnit::FaultDomain),
            _ => continue,
        };
    }
    plan
}

#[test]
fn applying_the_advice_keeps_rules_and_cpu_types() {
    let host_of = |plan: &Plan, vm: usize| {
        let name = plan.vms[vm].current_host(0).unwrap();
        let mut hosts = plan.hosts.iter();
        hosts.find(|host| host.name == name).unwrap().clone()
    };
    let distinct_locations = |plan: &Plan, rule: &str| {
        let vms = 0..plan.vms.len();
        let members = vms.filter(|vm| plan.vms[*vm].anti_affinity.as_deref() == Some(rule));
        let locations = members.map(|vm| match rule {
            "hosts" => host_of(plan, vm).name,
            _ => host_of(plan, vm).fault_domain.unwrap(),
        });
        locations.collect::<BTreeSet<String>>().len()
    };
    let mut plans_with_advice = 0;
    for seed in test_support::oracle::rotating(100) {
        let before = mixed_cluster(&mut Random::new(seed));
        let result = hosts_off(&before, Effort::INTERACTIVE);
        let Some(PoweredOff { plan: after, assessment, .. }) = &result.then else {
            continue;
        };
        plans_with_advice += 1;
        assert!(assessment.capacity_only().tolerated() >= Some(result.failures), "seed {seed}");
        for vm in 0..before.vms.len() {
            let (from, to) = (host_of(&before, vm), host_of(after, vm));
            assert!(!result.hosts.contains(&to.name), "seed {seed}");
            assert_eq!(from.processor, to.processor, "seed {seed}");
        }
        for rule in ["hosts", "racks"] {
            assert!(
                distinct_locations(after, rule) >= distinct_locations(&before, rule),
                "seed {seed}"
            );
        }
    }
    assert!(plans_with_advice >= 50, "only {plans_with_advice} plans had hosts to power off");
}
