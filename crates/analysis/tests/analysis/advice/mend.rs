//! A problem in the plan's settings gets an action that fixes it, instead of a purchase.

use headroom::advice::next;
use headroom::advice::next::{Action, Lack, Mend, Next, Step};
use headroom::model::{
    FailureUnit, HostState, Plan, PlatformId, Protection, QuorumRule, Service, SharedDisk,
    StorageKind, Takeover, VmGroup, Witness, WitnessPlace,
};
use headroom::report;
use headroom::settings::Effort;
use headroom::units::{BitRate, DiskSpace, Percent};

use test_support::plain::plain;
use test_support::wording;

/// Three hosts of which two may fail by their memory, with a few small VMs.
fn roomy() -> Plan {
    plain(&[64; 3], &[(4, 0), (4, 1), (4, 2)])
}

#[track_caller]
fn list(plan: &Plan) -> Next {
    next(plan, Effort::THOROUGH).unwrap()
}

/// The first action is this one alone, mends all, and is told first; the plan asks for nothing else then.
#[track_caller]
fn is_mended(plan: &Plan, mend: &Mend, values: &[&str]) -> Plan {
    let next = list(plan);
    assert!(!next.now.is_settled());
    let first = &next.actions[0];
    let [Step::Mend(found)] = first.steps.as_slice() else {
        panic!("{:?}", first.steps);
    };
    assert_eq!(found, mend);
    assert!(first.then.is_settled(), "{:?}", first.then.lacks);
    assert!(next.actions.iter().all(|action| !buys(action)));
    let text = report::advice::next(&next);
    wording::check(&text.headline, values);
    first.plan.clone()
}

fn buys(action: &Action) -> bool {
    let mut steps = action.steps.iter();
    steps.any(|step| matches!(step, Step::Buy(_)))
}

/// Two hosts may fail as long as the disk is there; with votes it is one, which is what is asked for.
#[test]
fn hosts_vote_where_a_disk_alone_did() {
    let _wording = wording::snapshot!();
    let mut plan = roomy();
    plan.policy.quorum = Some(QuorumRule::DiskOnly);
    let mended = is_mended(&plan, &Mend::HostsVote, &[]);
    assert_eq!(mended.policy.quorum, None);
}

#[test]
fn hosts_with_the_disks_are_connected_faster() {
    let _wording = wording::snapshot!();
    let mut plan = roomy();
    plan.storage.kind = Some(StorageKind::StorageSpacesDirect);
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    let speed = Mend::LinkSpeed(BitRate::from_gigabits(10));
    is_mended(&plan, &speed, &["10 Gbit/s"]);
}

fn guests(shared_disk: SharedDisk) -> Plan {
    let mut plan = roomy();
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
fn guests_share_a_disk_from_which_others_take_over() {
    let _wording = wording::snapshot!();
    let mut plan = guests(SharedDisk::PassThrough);
    for vm in &mut plan.vms[..2] {
        vm.anti_affinity = Some("finance".to_owned());
    }
    let disk = Mend::SharedDisk(SharedDisk::VhdSet, vec![0]);
    let mended = is_mended(&plan, &disk, &["Finance", "VHD"]);
    assert_eq!(mended.services[0].shared_disk, Some(SharedDisk::VhdSet));
    // A physical server reaches no file of the hosts.
    plan.services[0].elsewhere = Some(1);
    plan.services[0].physical = Some(1);
    let disk = Mend::SharedDisk(SharedDisk::Iscsi, vec![0]);
    is_mended(&plan, &disk, &["Finance", "iSCSI"]);
}

/// Nothing is lacking while they happen to run apart; the rule is advised before a host for one more failure.
#[test]
fn guests_that_only_happen_to_be_apart_get_a_rule() {
    let _wording = wording::snapshot!();
    let next = list(&guests(SharedDisk::VhdSet));
    assert!(next.now.is_settled());
    let first = &next.actions[0];
    assert!(matches!(
        first.steps.as_slice(),
        [Step::Mend(Mend::KeepApart(services))] if *services == [0]
    ));
    let rules = first.plan.vms.iter().map(|vm| vm.anti_affinity.as_deref());
    let rules: Vec<Option<&str>> = rules.collect();
    assert_eq!(rules, [Some("Finance"), Some("Finance"), None]);
    let text = report::advice::next(&next).headline;
    wording::check(&text, &["Finance"]);
}

/// Four VMs on two hosts, of which two are enough: no rule can part them all, and none is needed.
#[test]
fn no_rule_is_advised_that_hosts_cannot_keep() {
    for is_placed in [true, false] {
        let mut plan = plain(&[64; 2], &[(4, 0), (4, 0), (4, 1), (4, 1)]);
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
        let steps = list(&plan).actions;
        let mut steps = steps.iter().flat_map(|action| &action.steps);
        assert!(!steps.any(|step| matches!(step, Step::Mend(Mend::KeepApart(_)))));
    }
}

/// The guests of a service are apart; two controllers are not, though a rule asks for it.
#[test]
fn a_service_hides_no_rule_that_is_broken() {
    let mut plan = guests(SharedDisk::VhdSet);
    plan.vms.extend(roomy().vms.drain(..2).map(|vm| VmGroup {
        name: format!("dc-{}", vm.name),
        anti_affinity: Some("controllers".to_owned()),
        current_hosts: vec!["h2".to_owned()],
        ..vm
    }));
    let next = list(&plan);
    assert!(matches!(
        next.now.lacks.as_slice(),
        [Lack::Danger { code: "S1", .. }]
    ));
    let first = &next.actions[0];
    assert!(matches!(first.steps.as_slice(), [Step::Move(_)]));
    assert!(first.then.is_settled());
}

/// Each host runs 12 of 32 GiB: while two of four are out, the others are full, and while one is, one more may fail.
#[test]
fn no_more_hosts_are_patched_at_once_than_is_safe() {
    let _wording = wording::snapshot!();
    let mut plan = plain(&[32; 4], &[(12, 0), (12, 1), (12, 2), (12, 3)]);
    plan.policy.witness = Some(Witness::Cloud);
    plan.operations.hosts_at_once = Some(2);
    let next = list(&plan);
    assert_eq!(next.now.lacks, [Lack::Night]);
    let mended = is_mended(&plan, &Mend::PatchSafely, &[]);
    assert_eq!(mended.operations.hosts_at_once, None);
}

/// 70 GiB need five hosts of 16 and one to spare: three are there, one comes back, and two are bought, not three.
#[test]
fn hosts_that_come_back_need_not_be_bought() {
    let mut plan = plain(&[16; 4], &[(7, 0); 10]);
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    plan.hosts[3].state = HostState::Offline;
    let next = list(&plan);
    let bought = next.actions.iter().map(|action| {
        let steps = action.steps.iter();
        let bought = steps.filter_map(|step| match step {
            Step::Buy(all) => Some(all.iter().map(|one| one.hosts()).sum::<u64>()),
            _ => None,
        });
        let returns = matches!(action.steps[0], Step::Return(_));
        (returns, bought.sum::<u64>())
    });
    assert_eq!(bought.collect::<Vec<_>>(), [(true, 2), (false, 3)]);
    assert!(next.actions.iter().all(|action| action.then.survives(1)));
}

/// Either building has room for half of the VMs, and the witness is not told to stand in a third one.
#[test]
fn sites_get_hosts_and_a_witness_in_a_third_place() {
    let mut plan = plain(
        &[32; 4],
        &[
            (10, 0),
            (10, 1),
            (10, 2),
            (10, 3),
            (10, 0),
            (10, 2),
            (10, 3),
        ],
    );
    for (at, host) in plan.hosts.iter_mut().enumerate() {
        host.site = Some(if at < 2 { "A" } else { "B" }.to_owned());
    }
    plan.policy.failure_unit = Some(FailureUnit::Site);
    plan.storage.kind = Some(StorageKind::External);
    plan.storage.place = Some(WitnessPlace::Elsewhere);
    plan.policy.witness = Some(Witness::None);
    let next = list(&plan);
    let first = &next.actions[0];
    assert!(first.then.is_settled() && buys(first), "{:?}", first.steps);
    assert_eq!(
        first.plan.policy.witness_place,
        Some(WitnessPlace::Elsewhere),
        "{:?}",
        first.steps
    );
    assert_eq!(first.plan.sites().len(), 2);
}

/// 12 VMs of 4 GiB fill two of three hosts of 32 to 48 of 64 GiB; at 10 % a month there are 17 in month 4.
#[test]
fn growth_says_when_a_host_has_to_be_bought() {
    let _wording = wording::snapshot!();
    let mut plan = plain(&[32; 3], &[(4, 0); 12]);
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    plan.growth_per_month = Some(Percent::new(10));
    let next = list(&plan);
    assert!(next.now.is_settled());
    let first = &next.actions[0];
    let [Step::BuyLater { month, bought }] = first.steps.as_slice() else {
        panic!("{:?}", first.steps);
    };
    assert_eq!((*month, bought[0].count), (4, 1));
    let text = report::advice::next(&next).headline;
    wording::check_line(&text, &["4", "32 GiB", "16"]);
}

/// Four disks of 100 GB on a SAN of 450 GB, and 10 % more VMs a month: in month 3 there is a fifth one.
#[test]
fn storage_outside_the_hosts_is_enlarged_before_it_is_full() {
    let _wording = wording::snapshot!();
    let mut plan = plain(&[32; 3], &[(4, 0); 4]);
    for vm in &mut plan.vms {
        vm.current_hosts.clear();
        vm.disk = Some(DiskSpace::from_gigabytes(100));
    }
    plan.storage.kind = Some(StorageKind::External);
    plan.storage.place = Some(WitnessPlace::Elsewhere);
    plan.storage.usable = Some(DiskSpace::from_gigabytes(450));
    plan.growth_per_month = Some(Percent::new(10));
    let text = report::advice::next(&list(&plan)).headline;
    wording::check_line(&text, &["3", "500 GB"]);
    // Now it is full already.
    plan.storage.usable = Some(DiskSpace::from_gigabytes(350));
    let text = report::advice::next(&list(&plan)).headline;
    wording::check_line(&text, &["400 GB"]);
}

/// Three hosts with a copy each, of which 75 % may be written: 4.5 TB take six drives of 1 TB in each, and the four VMs
/// of some month eight.
#[test]
fn drives_are_added_where_those_of_the_hosts_are_full() {
    let _wording = wording::snapshot!();
    let mut plan = roomy();
    plan.platform = PlatformId::Proxmox;
    for vm in &mut plan.vms {
        vm.disk = Some(DiskSpace::from_gigabytes(1_500));
    }
    plan.storage.kind = Some(StorageKind::Ceph);
    plan.storage.protection = Some(Protection::ThreeCopies);
    plan.storage.drives = Some(4);
    plan.storage.drive_size = Some(DiskSpace::from_gigabytes(1_000));
    plan.storage.fill = Some(Percent::new(75));
    let full = list(&plan);
    assert_eq!(full.now.lacks, [Lack::DiskSpace]);
    let first = &full.actions[0];
    assert!(first.then.is_settled() && first.plan.storage.drives == Some(6));
    let text = report::advice::next(&full).headline;
    wording::check_line(&text, &["2"]);
    let mut plan = first.plan.clone();
    plan.growth_per_month = Some(Percent::new(10));
    let text = report::advice::next(&list(&plan)).headline;
    wording::check_line(&text, &["2"]);
}

/// Four processors are the most for a VM there, whatever fails.
#[test]
fn limits_of_the_platform_are_something_to_do() {
    let _wording = wording::snapshot!();
    let mut plan = roomy();
    plan.platform = PlatformId::HyperV2008R2;
    plan.vms[1].vcpus = 8;
    let text = report::advice::next(&list(&plan)).headline;
    wording::check(&text, &["4"]);
}

/// Services of two VMs each, by the numbers of these.
fn pairs(plan: &mut Plan, pairs: &[[usize; 2]]) {
    let service = |vms: &[usize; 2]| Service {
        name: format!("s{}", vms[0]),
        vms: vms.iter().map(|vm| format!("v{vm}")).collect(),
        takeover: Some(Takeover::LoadBalancer),
        needed: Some(1),
        ..Service::default()
    };
    plan.services = pairs.iter().map(service).collect();
}

/// The services that get a rule, a list for each line.
fn ruled(plan: &Plan) -> Vec<Vec<usize>> {
    let next = list(plan);
    let steps = next.actions.iter().flat_map(|action| &action.steps);
    let rules = steps.filter_map(|step| match step {
        Step::Mend(Mend::KeepApart(services)) => Some(services.clone()),
        _ => None,
    });
    rules.collect()
}

#[test]
fn many_services_get_their_rules_in_one_line() {
    let _wording = wording::snapshot!();
    let mut plan = plain(&[64; 3], &[(4, 0), (4, 1), (4, 2), (4, 0)]);
    pairs(&mut plan, &[[0, 1], [2, 3]]);
    assert_eq!(ruled(&plan), [[0, 1]]);
    let text = report::advice::next(&list(&plan)).headline;
    wording::check_line(&text, &["s0", "s2"]);
    // A VM of two services can have the rule of either.
    pairs(&mut plan, &[[0, 1], [1, 2]]);
    assert_eq!(ruled(&plan), [[0], [1]]);
    // Two that run together have to move first.
    pairs(&mut plan, &[[0, 3], [1, 2]]);
    assert!(ruled(&plan).is_empty());
}

/// Hosts of 64 GiB by turns in two sites, each failing by itself, and a witness in a third place.
fn in_two_sites(hosts: usize, vms: &[(u64, usize)]) -> Plan {
    let mut plan = plain(&vec![64; hosts], vms);
    for (at, host) in plan.hosts.iter_mut().enumerate() {
        host.site = Some(["north", "south"][at % 2].to_owned());
    }
    plan.policy.witness = Some(Witness::Cloud);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    plan
}

/// Any host may fail, but 144 GiB take three hosts in the site that is left, and each has two.
#[test]
fn hosts_are_bought_for_sites_though_only_a_check_asks_for_their_loss() {
    let _wording = wording::snapshot!();
    let vms: Vec<(u64, usize)> = (0..9).map(|vm| (16, vm % 4)).collect();
    let next = list(&in_two_sites(4, &vms));
    assert!(next.now.survives(1) && !next.now.is_settled());
    assert!(next.actions[0].then.is_settled());
    let text = report::advice::next(&next).headline;
    wording::check_line(&text, &["2", "64 GiB", "16", "north", "south"]);
    let hosts = &next.actions[0].plan.hosts;
    assert!(
        hosts
            .iter()
            .all(|host| host.site.is_some() && host.fault_domain.is_none())
    );
}

/// Without the north 40 GiB find no room beside 30 on either host of the south; after a move one is empty.
#[test]
fn vms_move_for_sites_though_only_a_check_asks_for_their_loss() {
    let next = list(&in_two_sites(4, &[(40, 0), (30, 1), (30, 3)]));
    assert!(next.now.survives(1) && !next.now.is_settled());
    let first = &next.actions[0];
    assert!(matches!(first.steps.as_slice(), [Step::Move(_)]));
    assert!(first.then.is_settled());
}
