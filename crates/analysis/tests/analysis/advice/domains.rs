//! Hosts to buy, with fault domains and quorum.

use headroom_analysis::advice::fixes::Fix;
use headroom_analysis::advice::hosts::purchases;
use headroom_model::model::{
    Disk, FailureUnit, Plan, PlatformId, Pool, StorageKind, VmGroup, Witness, WitnessPlace,
};
use headroom_model::settings::Effort;
use headroom_model::units::{DiskSpace, Memory};
use headroom_solver::placement::Answer;
use test_support::advice::next_actions;

use test_support::advice::fixes_of;
use test_support::sites::{lightly_loaded, sites};
use test_support::wording;

/// The hosts to buy to tolerate one failure, as `(largest insufficient count, smallest sufficient
/// count, new hosts per fault domain)`.
#[track_caller]
fn purchase_bounds(plan: &Plan) -> (Option<u32>, Option<u32>, Vec<(String, u32)>) {
    let result = purchases(plan, 1, Effort::THOROUGH).unwrap();
    let hosts = &result.classes[0].hosts;
    let above = hosts.above.as_ref();
    (
        hosts.below.as_ref().map(|end| end.number),
        above.map(|end| end.number),
        above.map_or_else(Vec::new, |end| end.tried.domains.clone()),
    )
}

fn domain(site: usize, hosts: u32) -> (String, u32) {
    (format!("site{site}"), hosts)
}

#[test]
fn buys_hosts_for_undersized_fault_domains() {
    let _wording = wording::snapshot!();
    // Six VMs of 16 GiB need two hosts of 64 GiB in each site; there is one.
    let mut plan = sites(PlatformId::Vsphere8, &[1, 1]);
    plan.vms = vec![VmGroup { count: 6, ..VmGroup::new("vm", Memory::from_gib(16), 1) }];
    assert_eq!(purchase_bounds(&plan), (Some(1), Some(2), vec![domain(0, 1), domain(1, 1)]));
    // The second site has two already.
    let mut larger_second_site = plan.clone();
    larger_second_site.hosts.push(headroom_model::model::HostGroup {
        name: "more".to_owned(),
        ..plan.hosts[1].clone()
    });
    assert_eq!(
        purchase_bounds(&larger_second_site),
        (Some(0), Some(1), vec![domain(0, 1), domain(1, 0)])
    );
    // With three sites, the two survivors can run all VMs together.
    let mut three_sites = plan.clone();
    three_sites.hosts.push(headroom_model::model::HostGroup {
        name: "third".to_owned(),
        fault_domain: Some("site2".to_owned()),
        ..plan.hosts[1].clone()
    });
    let result = purchases(&three_sites, 1, Effort::THOROUGH).unwrap();
    assert!(matches!(result.now.answer, Answer::Placed(_)));
    // Tolerating two site failures needs a third site, and each of the three must be able to run
    // all VMs.
    let two_failures = purchases(&plan, 2, Effort::THOROUGH).unwrap();
    let enough = two_failures.classes[0].hosts.above.as_ref().unwrap();
    let new = (new_domain(&enough.tried.domains), 2);
    assert_eq!(
        (enough.number, enough.tried.domains.as_slice()),
        (4, [domain(0, 1), domain(1, 1), new].as_slice())
    );
}

/// Three VMs must not share a rack, and there are three racks. Surviving a rack failure needs a
/// fourth.
#[test]
fn adds_a_fault_domain_if_existing_ones_cannot_suffice() {
    let _wording = wording::snapshot!();
    let mut plan = sites(PlatformId::Vsphere8, &[2, 1, 1]);
    plan.vms = vec![VmGroup {
        count: 3,
        anti_affinity: Some("nodes".to_owned()),
        anti_affinity_by: FailureUnit::FaultDomain,
        ..VmGroup::new("node", Memory::from_gib(4), 1)
    }];
    let (below, above, domains) = purchase_bounds(&plan);
    assert_eq!((below, above), (Some(0), Some(1)));
    assert_eq!(domains.last(), Some(&(new_domain(&domains), 1)));
    let actions = next_actions(&plan, Effort::THOROUGH).unwrap().actions;
    assert!(
        actions[0].fixes().all(Fix::is_condition) && actions[0].condition().unwrap().gives_up()
    );
    assert!(matches!(fixes_of(&actions[1]).as_slice(), [Fix::Buy(_)]));
    assert!(actions[1].then.is_settled());
}

/// With a witness at a third site, either site may fail only if both have equal votes. Against 1 or
/// 2 hosts, the site with 3 is essential for quorum. Exactly two new hosts are needed, since a
/// third would unbalance the votes again.
#[test]
fn buys_hosts_to_equalize_site_votes() {
    let mut plan = sites(PlatformId::HyperV2022, &[1, 3]);
    plan.policy.witness = Some(Witness::Cloud);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    assert_eq!(purchase_bounds(&plan), (Some(1), Some(2), vec![domain(0, 2), domain(1, 0)]));
    let first = &next_actions(&plan, Effort::THOROUGH).unwrap().actions[0];
    assert!(first.then.survives(1));
}

/// More hosts cannot compensate for storage that fails with a site.
#[test]
fn relocates_single_site_storage_instead_of_buying_hosts() {
    let mut plan = sites(PlatformId::Vsphere8, &[2, 2]);
    plan.storage.kind = Some(StorageKind::External);
    plan.storage.place = Some(WitnessPlace::FaultDomain("site0".to_owned()));
    let result = purchases(&plan, 1, Effort::THOROUGH).unwrap();
    assert!(result.needs_no_purchase());
    let first = &next_actions(&plan, Effort::THOROUGH).unwrap().actions[0];
    assert!(matches!(fixes_of(first).as_slice(), [Fix::StorageElsewhere(_)]));
    assert!(first.then.survives(1));
}

/// The first pool is already at a third site.
#[test]
fn the_pool_that_fails_with_a_site_is_named() {
    let _wording = wording::snapshot!();
    let mut plan = sites(PlatformId::Vsphere8, &[2, 2]);
    plan.storage.kind = Some(StorageKind::External);
    plan.storage.place = Some(WitnessPlace::Elsewhere);
    plan.pools.push(Pool {
        name: "Archive".to_owned(),
        place: Some(WitnessPlace::FaultDomain("site0".to_owned())),
        ..Pool::default()
    });
    for vm in &mut plan.vms {
        vm.disks = ["", "Archive"]
            .map(|pool| Disk {
                pool: pool.to_owned(),
                size: DiskSpace::from_gigabytes(10),
                used: None,
            })
            .to_vec();
    }
    let next = next_actions(&plan, Effort::THOROUGH).unwrap();
    assert!(next.actions[0].then.survives(1));
    let text = headroom_text::report::advice::recommendations(&next).headline;
    wording::check_line(&text, &["Archive"]);
}

#[test]
fn buys_a_host_for_quorum() {
    // Capacity is sufficient, but quorum needs a third vote.
    let plan = lightly_loaded(PlatformId::Proxmox, 2);
    assert_eq!(purchase_bounds(&plan), (Some(0), Some(1), Vec::new()));
}

/// Nine VMs fill three hosts. Two more in two of three racks are enough, or a single one in a fourth.
#[test]
fn next_actions_include_every_purchase_option() {
    let mut plan = sites(PlatformId::Vsphere8, &[1, 1, 1]);
    plan.vms = vec![VmGroup { count: 9, ..VmGroup::new("vm", Memory::from_gib(16), 1) }];
    let result = purchases(&plan, 1, Effort::THOROUGH).unwrap();
    let options = [&result.classes[0], result.in_new_places.as_ref().unwrap()];
    let next = next_actions(&plan, Effort::THOROUGH).unwrap();
    let buying =
        Vec::from_iter(next.actions.iter().filter(|action| action.upgrade_size().is_none()));
    // The verdict's choice keeps the racks equal.
    assert_eq!((buying.len(), buying[0].then.plan.host_count()), (3, 6));
    for ((action, option), hosts) in buying.into_iter().skip(1).zip(options).zip([2, 1]) {
        let [Fix::Buy(bought)] = &fixes_of(action)[..] else {
            panic!("{:?}", fixes_of(action));
        };
        let expected_domains = &option.hosts.above.as_ref().unwrap().tried.domains;
        assert_eq!((bought[0].hosts(), &bought[0].domains), (hosts, expected_domains));
        assert!(action.then.survives(1));
    }
}

/// The name of the last fault domain. Asserts that it is not in the original plan.
fn new_domain(domains: &[(String, u32)]) -> String {
    let (name, _) = domains.last().unwrap();
    assert!(!name.starts_with("site"), "{name}");
    wording::record(name);
    name.clone()
}
