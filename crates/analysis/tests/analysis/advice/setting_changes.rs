//! A problem in the plan's settings gets an action that fixes it, instead of a purchase.

use headroom_analysis::advice::fixes::{Action, Deficiency, Fix, RecommendedActions};
use headroom_model::model::{
    FailureUnit, HostState, Plan, PlatformId, Protection, QuorumRule, Service, SharedDisk,
    StorageKind, Takeover, VmGroup, Witness, WitnessPlace,
};
use headroom_model::settings::Effort;
use headroom_model::units::{BitRate, DiskSpace, Percent};
use headroom_text::report;

use test_support::advice::fixes_of;
use test_support::simple::simple_plan;
use test_support::wording;

/// Three hosts with three small VMs, so that memory suffices for two failures.
fn lightly_loaded() -> Plan {
    simple_plan(&[64; 3], &[(4, 0), (4, 1), (4, 2)])
}

#[track_caller]
fn next_actions(plan: &Plan) -> RecommendedActions {
    test_support::advice::next_actions(plan, Effort::THOROUGH).unwrap()
}

/// Asserts that the first action is just this change and resolves everything, that no action buys
/// hosts, and that the headline contains `values`. Returns the fixed plan.
#[track_caller]
fn assert_fixed_by(plan: &Plan, change: &Fix, values: &[&str]) -> Plan {
    let next = next_actions(plan);
    assert!(!next.now.is_settled());
    let first = &next.actions[0];
    let [actual] = &fixes_of(first)[..] else {
        panic!("{:?}", fixes_of(first));
    };
    assert_eq!(actual, change);
    assert!(first.then.is_settled(), "{:?}", first.then.lacks);
    assert!(next.actions.iter().all(|action| !buys_hosts(action)));
    let text = report::advice::recommendations(&next);
    wording::check(&text.headline, values);
    first.then.plan.clone()
}

fn buys_hosts(action: &Action) -> bool {
    let mut steps = action.fixes();
    steps.any(|step| matches!(step, Fix::Buy(_)))
}

/// Disk-only quorum tolerates two host failures, but depends on the disk. Host votes tolerate one,
/// which meets the target.
#[test]
fn replaces_disk_only_quorum_with_host_votes() {
    let _wording = wording::snapshot!();
    let mut plan = lightly_loaded();
    plan.policy.quorum = Some(QuorumRule::DiskOnly);
    let fixed = assert_fixed_by(&plan, &Fix::HostsVote, &[]);
    assert_eq!(fixed.policy.quorum, None);
}

#[test]
fn advises_faster_links_for_hyperconverged_storage() {
    let _wording = wording::snapshot!();
    let mut plan = lightly_loaded();
    plan.storage.kind = Some(StorageKind::StorageSpacesDirect);
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    let speed = Fix::LinkSpeed(BitRate::from_gigabits(10));
    assert_fixed_by(&plan, &speed, &["10 Gbit/s"]);
}

fn guest_cluster_plan(shared_disk: SharedDisk) -> Plan {
    let mut plan = lightly_loaded();
    plan.services.push(Service {
        name: "Finance".to_owned(),
        vms: vec!["v0".to_owned(), "v1".to_owned()],
        takeover: Some(Takeover::GuestCluster),
        shared_disk: Some(shared_disk),
        ..Service::default()
    });
    plan
}

#[test]
fn advises_a_shared_disk_type_that_supports_failover() {
    let _wording = wording::snapshot!();
    let mut plan = guest_cluster_plan(SharedDisk::PassThrough);
    for vm in &mut plan.vms[..2] {
        vm.anti_affinity = Some("finance".to_owned());
    }
    let disk = Fix::SharedDisk(SharedDisk::VhdSet, vec![0]);
    let fixed = assert_fixed_by(&plan, &disk, &["Finance", "VHD"]);
    assert_eq!(fixed.services[0].shared_disk, Some(SharedDisk::VhdSet));
    // A physical node cannot access a virtual disk file on the hosts.
    plan.services[0].elsewhere = Some(1);
    plan.services[0].physical = Some(1);
    let disk = Fix::SharedDisk(SharedDisk::Iscsi, vec![0]);
    assert_fixed_by(&plan, &disk, &["Finance", "iSCSI"]);
}

/// There is no deficiency while the nodes run on separate hosts. The rule is still advised ahead of
/// a host for one more failure.
#[test]
fn advises_anti_affinity_for_nodes_separated_by_chance() {
    let _wording = wording::snapshot!();
    let next = next_actions(&guest_cluster_plan(SharedDisk::VhdSet));
    assert!(next.now.is_settled());
    let first = &next.actions[0];
    assert!(matches!(
        fixes_of(first).as_slice(),
        [Fix::KeepApart(services)] if *services == [0]
    ));
    let rules = first.then.plan.vms.iter().map(|vm| vm.anti_affinity.as_deref());
    let rules: Vec<Option<&str>> = rules.collect();
    assert_eq!(rules, [Some("Finance"), Some("Finance"), None]);
    let text = report::advice::recommendations(&next).headline;
    wording::check(&text, &["Finance"]);
}

/// Four nodes run on two hosts, and the service needs two nodes. No rule can separate all four, and
/// none is needed.
#[test]
fn advises_no_unsatisfiable_anti_affinity_rule() {
    for is_placed in [true, false] {
        let mut plan = simple_plan(&[64; 2], &[(4, 0), (4, 0), (4, 1), (4, 1)]);
        plan.services.push(Service {
            name: "Shop".to_owned(),
            vms: plan.vms.iter().map(|vm| vm.name.clone()).collect(),
            takeover: Some(Takeover::LoadBalancer),
            needed: Some(2),
            ..Service::default()
        });
        if !is_placed {
            plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
        }
        let steps = next_actions(&plan).actions;
        let mut steps = steps.iter().flat_map(|action| action.fixes());
        assert!(!steps.any(|step| matches!(step, Fix::KeepApart(_))));
    }
}

/// The nodes of a service are on separate hosts, but two domain controllers violate their
/// anti-affinity rule.
#[test]
fn healthy_service_does_not_hide_a_rule_violation() {
    let mut plan = guest_cluster_plan(SharedDisk::VhdSet);
    plan.vms.extend(lightly_loaded().vms.drain(..2).map(|vm| VmGroup {
        name: format!("dc-{}", vm.name),
        anti_affinity: Some("controllers".to_owned()),
        current_hosts: vec!["h2".to_owned()],
        ..vm
    }));
    let next = next_actions(&plan);
    assert!(matches!(next.now.lacks.as_slice(), [Deficiency::Danger { code: "S1", .. }]));
    let first = &next.actions[0];
    assert!(matches!(fixes_of(first).as_slice(), [Fix::Move(_)]));
    assert!(first.then.is_settled());
}

/// Each of four hosts uses 12 of 32 GiB. With two hosts down the others are full, and with one down
/// another may still fail.
#[test]
fn reduces_unsafe_patch_concurrency() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[32; 4], &[(12, 0), (12, 1), (12, 2), (12, 3)]);
    plan.policy.witness = Some(Witness::Cloud);
    plan.operations.hosts_at_once = Some(2);
    let next = next_actions(&plan);
    assert_eq!(next.now.lacks, [Deficiency::Night]);
    let fixed = assert_fixed_by(&plan, &Fix::PatchSafely, &[]);
    assert_eq!(fixed.operations.hosts_at_once, None);
}

/// The 70 GiB of VMs need five hosts of 16 GiB and a spare. Three are in service, so restoring the
/// fourth leaves two to buy instead of three.
#[test]
fn restoring_an_offline_host_reduces_the_purchase() {
    let mut plan = simple_plan(&[16; 4], &[(7, 0); 10]);
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    plan.hosts[3].state = HostState::Offline;
    let next = next_actions(&plan);
    let bought = next.actions.iter().filter(|action| buys_hosts(action)).map(|action| {
        let steps = action.fixes();
        let bought = steps.filter_map(|step| match step {
            Fix::Buy(purchases) => {
                Some(purchases.iter().map(|purchase| purchase.hosts()).sum::<u64>())
            }
            _ => None,
        });
        let returns = matches!(fixes_of(action)[0], Fix::Return(_));
        (returns, bought.sum::<u64>())
    });
    assert_eq!(bought.collect::<Vec<_>>(), [(true, 2), (false, 3)]);
    assert!(next.actions.iter().all(|action| action.then.survives(1)));
}

/// Neither site has capacity for all VMs, and there is no witness.
#[test]
fn advises_hosts_and_a_third_site_witness_together() {
    let mut plan =
        simple_plan(&[32; 4], &[(10, 0), (10, 1), (10, 2), (10, 3), (10, 0), (10, 2), (10, 3)]);
    for (index, host) in plan.hosts.iter_mut().enumerate() {
        host.site = Some(if index < 2 { "A" } else { "B" }.to_owned());
    }
    plan.policy.failure_unit = Some(FailureUnit::Site);
    plan.storage.kind = Some(StorageKind::External);
    plan.storage.place = Some(WitnessPlace::Elsewhere);
    plan.policy.witness = Some(Witness::None);
    let next = next_actions(&plan);
    let with_hosts = next.actions.iter().find(|action| buys_hosts(action)).unwrap();
    for action in [&next.actions[0], with_hosts] {
        assert!(action.then.is_settled(), "{:?}", fixes_of(action));
        assert_eq!(action.then.plan.policy.witness_place, Some(WitnessPlace::Elsewhere));
        assert_eq!(action.then.plan.sites().len(), 2);
    }
}

/// 12 VMs of 4 GiB use 48 of the 64 GiB that remain after a failure. At 10% growth a month, there
/// are 17 VMs in month 4.
#[test]
fn growth_schedules_a_host_purchase() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[32; 3], &[(4, 0); 12]);
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    plan.growth_per_month = Some(Percent::new(10));
    let next = next_actions(&plan);
    assert!(next.now.is_settled());
    let first = &next.actions[0];
    let [Fix::BuyLater { month, bought }] = &fixes_of(first)[..] else {
        panic!("{:?}", fixes_of(first));
    };
    assert_eq!((*month, bought[0].count), (4, 1));
    let text = report::advice::recommendations(&next).headline;
    wording::check_line(&text, &["4", "32 GiB", "16"]);
}

/// A SAN of 450 GB stores four disks of 100 GB. At 10% growth a month, a fifth is added in month 3.
#[test]
fn expands_external_storage_before_it_is_full() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[32; 3], &[(4, 0); 4]);
    for vm in &mut plan.vms {
        vm.current_hosts.clear();
        vm.disk = Some(DiskSpace::from_gigabytes(100));
    }
    plan.storage.kind = Some(StorageKind::External);
    plan.storage.place = Some(WitnessPlace::Elsewhere);
    plan.storage.usable = Some(DiskSpace::from_gigabytes(450));
    plan.growth_per_month = Some(Percent::new(10));
    let text = report::advice::recommendations(&next_actions(&plan)).headline;
    wording::check_line(&text, &["3", "500 GB"]);
    // A smaller SAN is already full.
    plan.storage.usable = Some(DiskSpace::from_gigabytes(350));
    let text = report::advice::recommendations(&next_actions(&plan)).headline;
    wording::check_line(&text, &["400 GB"]);
}

/// Each of three hosts stores a full copy and may be 75% full. 4.5 TB then need six drives of 1 TB
/// per host, and eight once growth adds a fourth VM.
#[test]
fn adds_drives_when_hyperconverged_storage_is_full() {
    let _wording = wording::snapshot!();
    let mut plan = lightly_loaded();
    plan.platform = PlatformId::Proxmox;
    for vm in &mut plan.vms {
        vm.disk = Some(DiskSpace::from_gigabytes(1_500));
    }
    plan.storage.kind = Some(StorageKind::Ceph);
    plan.storage.protection = Some(Protection::ThreeCopies);
    plan.storage.drives = Some(4);
    plan.storage.drive_size = Some(DiskSpace::from_gigabytes(1_000));
    plan.storage.fill = Some(Percent::new(75));
    let full = next_actions(&plan);
    assert_eq!(full.now.lacks, [Deficiency::DiskSpace]);
    let first = &full.actions[0];
    // Each host stores the three disks and one more, which is 6 TB and 75% of eight drives.
    assert!(first.then.is_settled() && first.then.plan.storage.drives == Some(8));
    let text = report::advice::recommendations(&full).headline;
    wording::check_line(&text, &["4"]);
    let mut plan = first.then.plan.clone();
    plan.growth_per_month = Some(Percent::new(10));
    let text = report::advice::recommendations(&next_actions(&plan)).headline;
    wording::check_line(&text, &["4"]);
}

/// Hyper-V 2008 R2 allows at most four vCPUs per VM, regardless of failures.
#[test]
fn reports_an_exceeded_platform_limit() {
    let _wording = wording::snapshot!();
    let mut plan = lightly_loaded();
    plan.platform = PlatformId::HyperV2008R2;
    plan.vms[1].vcpus = 8;
    let text = report::advice::recommendations(&next_actions(&plan)).headline;
    wording::check(&text, &["4"]);
}

/// Defines one load-balanced service for each pair of VM indices.
fn service_pairs(plan: &mut Plan, service_pairs: &[[usize; 2]]) {
    let service = |vms: &[usize; 2]| Service {
        name: format!("s{}", vms[0]),
        vms: vms.iter().map(|vm| format!("v{vm}")).collect(),
        takeover: Some(Takeover::LoadBalancer),
        needed: Some(1),
        ..Service::default()
    };
    plan.services = service_pairs.iter().map(service).collect();
}

/// For each advised anti-affinity step, the indices of the services that it covers.
fn advised_rules(plan: &Plan) -> Vec<Vec<usize>> {
    let next = next_actions(plan);
    let steps = next.actions.iter().flat_map(|action| action.fixes());
    let rules = steps.filter_map(|step| match step {
        Fix::KeepApart(services) => Some(services.clone()),
        _ => None,
    });
    rules.collect()
}

#[test]
fn combines_rules_for_several_services_in_one_action() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[64; 3], &[(4, 0), (4, 1), (4, 2), (4, 0)]);
    service_pairs(&mut plan, &[[0, 1], [2, 3]]);
    assert_eq!(advised_rules(&plan), [[0, 1]]);
    let text = report::advice::recommendations(&next_actions(&plan)).headline;
    wording::check_line(&text, &["s0", "s2"]);
    // A VM in two services can take the rule of either, so the rules are separate actions.
    service_pairs(&mut plan, &[[0, 1], [1, 2]]);
    assert_eq!(advised_rules(&plan), [[0], [1]]);
    // Two VMs that share a host must move first.
    service_pairs(&mut plan, &[[0, 3], [1, 2]]);
    assert!(advised_rules(&plan).is_empty());
}

/// Hosts of 64 GiB that alternate between two sites and fail individually, with a witness at a
/// third site.
fn in_two_sites(hosts: usize, vms: &[(u64, usize)]) -> Plan {
    let mut plan = simple_plan(&vec![64; hosts], vms);
    for (index, host) in plan.hosts.iter_mut().enumerate() {
        host.site = Some(["north", "south"][index % 2].to_owned());
    }
    plan.policy.witness = Some(Witness::Cloud);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    plan
}

/// Any one host may fail. But 144 GiB of VMs need three hosts in the surviving site, and each site
/// has two.
#[test]
fn buys_hosts_to_pass_the_site_readiness_check() {
    let _wording = wording::snapshot!();
    let vms: Vec<(u64, usize)> = (0..9).map(|vm| (16, vm % 4)).collect();
    let next = next_actions(&in_two_sites(4, &vms));
    assert!(next.now.survives(1) && !next.now.is_settled());
    assert!(next.actions[0].then.is_settled());
    let text = report::advice::recommendations(&next).headline;
    wording::check_line(&text, &["2", "64 GiB", "16", "north", "south"]);
    let hosts = &next.actions[0].then.plan.hosts;
    assert!(hosts.iter().all(|host| host.site.is_some() && host.fault_domain.is_none()));
}

/// If the north site fails, its VM of 40 GiB fits on neither south host, since each runs 30 GiB.
/// One move empties a host.
#[test]
fn moves_vms_to_pass_the_site_readiness_check() {
    let next = next_actions(&in_two_sites(4, &[(40, 0), (30, 1), (30, 3)]));
    assert!(next.now.survives(1) && !next.now.is_settled());
    let first = &next.actions[0];
    assert!(matches!(fixes_of(first).as_slice(), [Fix::Move(_)]));
    assert!(first.then.is_settled());
}
