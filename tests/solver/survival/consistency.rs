//! Verdicts, advice, outages and services account for quorum and storage consistently, especially
//! when a site fails.

use headroom_analysis::advice::fixes::Fix;
use headroom_analysis::outage::service::{SiteFailureOutcome, services};
use headroom_analysis::outage::timelines;
use headroom_model::base::Status;
use headroom_model::model::{
    FailureUnit, HostState, Plan, PlatformId, Power, Service, StorageKind, Takeover, Witness,
    WitnessPlace,
};
use headroom_model::settings::Effort;
use headroom_solver::survival::QuorumAndStorage;
use headroom_text::report::verdict;

use test_support::advice::{advice, fixes_of, next_actions};
use test_support::simple::{assessment, simple_plan};
use test_support::wording;

/// A plan in which whole sites fail, with this number of hosts in each site.
fn sites(sizes: &[usize]) -> Plan {
    let mut plan = test_support::sites::sites(PlatformId::HyperV2022, sizes);
    plan.policy.failure_unit = Some(FailureUnit::Site);
    for host in &mut plan.hosts {
        host.site = host.fault_domain.take();
    }
    plan
}

/// The first site has three of five votes, including that of a host in maintenance.
#[test]
fn site_outage_counts_votes_of_hosts_in_maintenance() {
    let mut plan = sites(&[3, 2]);
    plan.hosts[2].state = HostState::Maintenance;
    plan.policy.witness = Some(Witness::None);
    let assessment = assessment(&plan);
    let outages = timelines(&plan, &assessment, Effort::THOROUGH);
    let mut site_outages = outages.iter().filter(|outage| outage.failed.name.is_some());
    assert!(site_outages.next().is_some_and(|first| first.restarts.is_err()));
    assert!(site_outages.next().is_some_and(|second| second.restarts.is_ok()));
}

/// A majority of four votes is three, whether or not a VM runs.
#[test]
fn quorum_applies_when_all_vms_are_stopped() {
    let mut plan = simple_plan(&[16; 4], &[(4, 0)]);
    plan.policy.witness = Some(Witness::None);
    let tolerated = |plan: &Plan| assessment(plan).tolerated();
    let running = tolerated(&plan);
    plan.vms[0].power = Power::Stopped;
    assert_eq!((running, tolerated(&plan)), (Some(1), Some(1)));
    let times = &assessment(&plan).migration[0];
    assert!(times.unplanned.is_err());
}

/// Three copies may all be in the site that fails, unless they are spread across sites.
#[test]
fn recommends_spreading_copies_across_sites() {
    let _wording = wording::snapshot!();
    let mut plan = sites(&[3, 3, 3]);
    plan.policy.witness = Some(Witness::Cloud);
    plan.storage.kind = Some(StorageKind::StorageSpacesDirect);
    let suggestions = next_actions(&plan, Effort::THOROUGH).unwrap();
    let first = fixes_of(&suggestions.actions[0]);
    assert_eq!(first, [Fix::KeepCopiesApart(FailureUnit::Site)]);
    let text = advice(&plan, "next", Effort::THOROUGH).unwrap();
    wording::record(&text.headline);
}

/// Each VM has a copy of its disks in both sites, so either site may fail.
#[test]
fn replicas_in_another_site_survive_site_failure() {
    let mut plan = sites(&[2, 2]);
    plan.policy.witness = Some(Witness::FileShare);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    plan.storage.kind = Some(StorageKind::Replicated);
    for vm in &mut plan.vms {
        vm.copies_on = vec!["h2".to_owned()];
    }
    assert_eq!(assessment(&plan).tolerated(), Some(1));
    plan.vms[0].copies_on = vec!["h1".to_owned()];
    assert_eq!(assessment(&plan).tolerated(), Some(0));
    // A host-bound VM does not restart, so it needs no copy in the other site.
    plan.vms[0].host_bound = true;
    assert_eq!(assessment(&plan).tolerated(), Some(1));
}

/// Listing a VM's own host as a replica host does not add a copy.
#[test]
fn the_copy_that_a_vm_runs_from_is_counted_once() {
    let tolerated = |copies: &[&str]| {
        let mut plan = simple_plan(&[64; 5], &[(8, 0), (8, 1)]);
        plan.storage.kind = Some(StorageKind::Replicated);
        for vm in &mut plan.vms {
            vm.copies_on = copies.iter().map(|host| (*host).to_owned()).collect();
        }
        QuorumAndStorage::from_cluster(&assessment(&plan).cluster)
            .data
            .unwrap()
            .tolerated_failures()
    };
    assert_eq!(tolerated(&["h2", "h3"]), Some(2));
    assert_eq!(tolerated(&["h0", "h1"]), Some(1));
    assert_eq!(tolerated(&["h0", "h1", "h2"]), Some(2));
}

/// A storage type that the platform does not support counts as unavailable.
#[test]
fn unsupported_storage_counts_as_unavailable() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[64; 5], &[(8, 0), (8, 1)]);
    plan.storage.kind = Some(StorageKind::StorageSpacesDirect);
    plan.policy.witness = Some(Witness::FileShare);
    assert_eq!(assessment(&plan).tolerated(), Some(2));
    plan.platform = PlatformId::Vsphere8;
    let assessment = assessment(&plan);
    let text = verdict(assessment.capacity_only());
    assert_eq!((assessment.tolerated(), text.status), (None, Status::Broken));
    wording::record(&text.headline);
}

/// A service without failover stays down, whether its host fails alone or with its site.
#[test]
fn service_without_takeover_is_down_with_its_site() {
    let mut plan = sites(&[2, 2]);
    plan.policy.witness = Some(Witness::FileShare);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    plan.services.push(Service {
        vms: vec!["v0".to_owned()],
        takeover: Some(Takeover::Nothing),
        ..Service::default()
    });
    let services = services(&plan, &assessment(&plan), Effort::THOROUGH);
    assert_eq!(services[0].site, SiteFailureOutcome::Down);
}
