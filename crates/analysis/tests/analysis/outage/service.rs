//! Service downtime matches the failover method, and safety is never overstated.

use headroom_analysis::outage::service::{
    Alternative, ServiceAnswer, ServiceDowntime, SiteFailureOutcome, services,
};
use headroom_model::model::{
    HostGroup, HostState, Plan, PlatformId, Power, Priority, Service, SharedDisk, Takeover,
    VmGroup, Witness, WitnessPlace,
};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use std::time::Duration;
use test_support::full::assess_fully;

/// Four hosts in two sites, and a service whose two VMs run on `vm_hosts`.
fn service_plan(takeover: Takeover, vm_hosts: [&str; 2]) -> Plan {
    let mut plan = Plan::empty("", PlatformId::HyperV2022);
    for (name, site) in [("a1", "A"), ("a2", "A"), ("b1", "B"), ("b2", "B")] {
        plan.hosts.push(HostGroup {
            site: Some(site.to_owned()),
            ..HostGroup::new(name, Memory::from_gib(64), 16)
        });
    }
    plan.vms.push(VmGroup {
        count: 2,
        current_hosts: vm_hosts.map(str::to_owned).to_vec(),
        ..VmGroup::new("sql", Memory::from_gib(8), 4)
    });
    plan.services.push(Service {
        name: "Finance".to_owned(),
        vms: vec!["sql".to_owned()],
        takeover: Some(takeover),
        ..Service::default()
    });
    plan
}

#[track_caller]
fn assess_service(plan: &Plan) -> ServiceAnswer {
    let assessment = assess_fully(plan, Effort::THOROUGH).assessment;
    let results = assessment.map(|assessment| services(plan, &assessment, Effort::THOROUGH));
    let [result] = results.as_deref().unwrap_or_default() else {
        panic!("expected exactly one service result");
    };
    result.clone()
}

#[track_caller]
fn downtimes(plan: &Plan) -> ServiceDowntime {
    assess_service(plan).times.expect("the service runs")
}

#[track_caller]
fn host_failure_downtime(plan: &Plan) -> Duration {
    downtimes(plan).host_failure.expect("the cluster keeps running").likely
}

const DAY: Duration = Duration::from_secs(24 * 3_600);

#[test]
fn guest_failover_needs_a_node_on_another_host() {
    let separate_hosts = service_plan(Takeover::GuestCluster, ["a1", "b1"]);
    let result = assess_service(&separate_hosts);
    assert_eq!((result.nodes, result.needed), (2, 1));
    assert_eq!((result.goes_on_after, result.stops_with), (1, None));
    let same_host = service_plan(Takeover::GuestCluster, ["a1", "a1"]);
    assert_eq!(assess_service(&same_host).goes_on_after, 0);
    assert_eq!(assess_service(&same_host).stops_with.as_deref(), Some("a1"));
    let host_cluster = service_plan(Takeover::HostCluster, ["a1", "a1"]);
    // The guest cluster needs only one VM, so the first restart ends its outage.
    assert!(host_failure_downtime(&same_host) <= host_failure_downtime(&host_cluster));
    assert!(host_failure_downtime(&separate_hosts) < host_failure_downtime(&same_host));
}

#[test]
fn load_balancer_avoids_patch_downtime() {
    let load_balanced = service_plan(Takeover::LoadBalancer, ["a1", "b1"]);
    assert_eq!(downtimes(&load_balanced).guest_patch.high, Some(Duration::ZERO));
    assert_eq!(downtimes(&load_balanced).host_patch.high, Some(Duration::ZERO));
    assert!(host_failure_downtime(&load_balanced) < Duration::from_secs(60));
    let mut both_needed = load_balanced;
    both_needed.services[0].needed = Some(2);
    assert!(downtimes(&both_needed).guest_patch.likely > Duration::from_secs(60));
}

#[test]
fn host_bound_vms_are_down_with_their_host() {
    assert!(host_failure_downtime(&service_plan(Takeover::Nothing, ["a1", "b1"])) >= DAY);
    let mut host_bound = service_plan(Takeover::HostCluster, ["a1", "a1"]);
    host_bound.vms[0].host_bound = true;
    assert!(host_failure_downtime(&host_bound) >= DAY);
    // They are shut down while their host is patched, for half an hour.
    assert!(downtimes(&host_bound).host_patch.likely > Duration::from_secs(30 * 60));
    // A guest cluster fails over to its node on the other host instead.
    let mut separate_hosts = service_plan(Takeover::GuestCluster, ["a1", "b1"]);
    separate_hosts.vms[0].host_bound = true;
    assert!(downtimes(&separate_hosts).host_patch.likely < Duration::from_secs(60));
}

#[test]
fn yearly_downtime_grows_with_required_vms() {
    let two_vm_downtime = downtimes(&service_plan(Takeover::HostCluster, ["a1", "b1"])).year.likely;
    let mut one_vm = service_plan(Takeover::HostCluster, ["a1", "b1"]);
    one_vm.services[0].vms = vec!["sql2".to_owned()];
    assert_eq!(assess_service(&one_vm).nodes, 1);
    let one_vm_downtime = downtimes(&one_vm).year.likely;
    let ratio = two_vm_downtime.as_secs_f64() / one_vm_downtime.as_secs_f64();
    assert!((ratio - 2.0).abs() < 0.01, "{two_vm_downtime:?} and {one_vm_downtime:?}");
}

#[test]
fn only_running_vms_count_as_nodes() {
    let mut stopped = service_plan(Takeover::GuestCluster, ["a1", "b1"]);
    stopped.services[0].needed = Some(3);
    assert_eq!(assess_service(&stopped).times, None);
    stopped.services[0].needed = None;
    assert!(assess_service(&stopped).times.is_some());
    stopped.vms[0].power = Power::Stopped;
    assert_eq!(assess_service(&stopped).times, None);
    let mut in_maintenance = service_plan(Takeover::GuestCluster, ["a1", "b1"]);
    in_maintenance.vms[0].host_bound = true;
    in_maintenance.hosts[0].state = HostState::Maintenance;
    let result = assess_service(&in_maintenance);
    assert_eq!((result.nodes, result.goes_on_after), (1, 0));
    in_maintenance.services[0].vms = vec!["nobody".to_owned()];
    assert_eq!(assess_service(&in_maintenance).times, None);
}

/// The seconds of changes lost in a site failure, or `None` if recovery does not use a replica.
fn data_loss_seconds(site: SiteFailureOutcome) -> Option<u64> {
    match site {
        SiteFailureOutcome::Replica { lost, .. } => Some(lost.as_secs()),
        _ => None,
    }
}

/// An operator takes 30 minutes to respond and decide, and 5 s to start each of the two VMs, which
/// then boot.
#[test]
fn replica_recovery_includes_manual_failover() {
    let mut plan = service_plan(Takeover::HostCluster, ["a1", "a2"]);
    plan.policy.witness = Some(Witness::None);
    plan.vms[0].workload.boot_seconds = Some(60);
    plan.services[0].replica_seconds = Some(30);
    let SiteFailureOutcome::Replica { lost, back } = assess_service(&plan).site else {
        panic!("a replica is started");
    };
    assert_eq!(lost, Duration::from_secs(60));
    assert_eq!(back.likely, Duration::from_secs(30 * 60 + 2 * 5 + 60));
}

/// With a supported shared disk, the guest cluster would fail over to its external node when the
/// host cluster stops.
#[test]
fn guest_cluster_alternative_uses_an_external_node() {
    let mut plan = service_plan(Takeover::GuestCluster, ["a1", "a1"]);
    plan.vms[0].count = 1;
    plan.vms[0].current_hosts.truncate(1);
    plan.policy.witness = Some(Witness::None);
    plan.services[0].shared_disk = Some(SharedDisk::PassThrough);
    let site_outcome_with_guest_cluster = |plan: &Plan| {
        let mut alternatives = assess_service(plan).others.into_iter();
        let guest_cluster =
            alternatives.find(|alternative| alternative.takeover == Takeover::GuestCluster);
        guest_cluster.unwrap().site
    };
    assert_eq!(site_outcome_with_guest_cluster(&plan), SiteFailureOutcome::Down);
    plan.services[0].elsewhere = Some(1);
    assert!(matches!(site_outcome_with_guest_cluster(&plan), SiteFailureOutcome::Elsewhere(_)));
}

#[test]
fn site_failure_leads_to_failover_restart_or_replica() {
    let mut plan = service_plan(Takeover::GuestCluster, ["a1", "b1"]);
    // Without a witness, the surviving site has two of four votes and loses quorum.
    plan.policy.witness = Some(Witness::None);
    assert_eq!(assess_service(&plan).site, SiteFailureOutcome::Down);
    plan.services[0].replica_seconds = Some(300);
    assert_eq!(data_loss_seconds(assess_service(&plan).site), Some(600));
    // One external node of three is not a majority. Two of four are, with the guest cluster's
    // witness.
    plan.services[0].elsewhere = Some(1);
    assert_eq!(data_loss_seconds(assess_service(&plan).site), Some(600));
    plan.services[0].elsewhere = Some(2);
    assert!(matches!(assess_service(&plan).site, SiteFailureOutcome::Elsewhere(_)));

    plan.policy.witness = Some(Witness::Cloud);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    plan.services[0].elsewhere = None;
    // The other guest takes over, which takes as long as after a host failure.
    let failover_time = downtimes(&plan).host_failure.unwrap();
    assert_eq!(assess_service(&plan).site, SiteFailureOutcome::GoesOn(failover_time));
    plan.services[0].takeover = None;
    assert!(matches!(assess_service(&plan).site, SiteFailureOutcome::Restarts(_)));
}

#[test]
fn handles_extreme_node_counts() {
    let mut plan = service_plan(Takeover::GuestCluster, ["a1", "b1"]);
    plan.services[0].elsewhere = Some(u32::MAX);
    assert_eq!(assess_service(&plan).nodes, u32::MAX);
    plan.services[0].needed = Some(u32::MAX);
    assert!(assess_service(&plan).times.is_some());
}

/// If two of three guest nodes fail simultaneously, the third loses quorum.
#[test]
fn guest_cluster_needs_its_own_quorum() {
    let tolerated_failures = |nodes: usize| {
        let mut plan = service_plan(Takeover::GuestCluster, ["a1", "b1"]);
        plan.policy.failure_unit = Some(headroom_model::model::FailureUnit::Host);
        plan.policy.witness = Some(Witness::Cloud);
        plan.hosts.extend(
            (3..=5).map(|index| HostGroup::new(&format!("a{index}"), Memory::from_gib(64), 16)),
        );
        plan.vms[0].count = nodes as u32;
        let hosts = ["a1", "b1", "a2", "b2", "a3"];
        plan.vms[0].current_hosts = hosts[..nodes].iter().map(|host| (*host).to_owned()).collect();
        assess_service(&plan).goes_on_after
    };
    // An even number of nodes is assumed to have a witness.
    assert_eq!([2, 3, 4, 5].map(tolerated_failures), [1, 1, 2, 2]);
}

/// The alternatives have no guest failover, so each has more downtime.
#[test]
fn no_alternative_beats_a_guest_cluster() {
    let result = assess_service(&service_plan(Takeover::GuestCluster, ["a1", "b1"]));
    let current_downtime = result.times.unwrap().year.likely;
    // A load balancer would be faster, but is not offered because a guest cluster is stateful.
    for alternative in &result.others {
        let times = &alternative.times;
        assert!(times.year.likely > current_downtime, "{:?}", alternative.takeover);
        assert!(times.host_failure.unwrap().likely > Duration::from_secs(60));
    }
}

#[test]
fn unsupported_shared_disk_prevents_failover() {
    let mut plan = service_plan(Takeover::GuestCluster, ["a1", "b1"]);
    plan.services[0].shared_disk = Some(SharedDisk::PassThrough);
    let result = assess_service(&plan);
    assert!(result.has_wrong_disk && result.goes_on_after == 0);
    // A shared VHDX cannot be replicated, so the replica does not count.
    plan.services[0].shared_disk = Some(SharedDisk::SharedVhdx);
    plan.services[0].replica_seconds = Some(300);
    plan.policy.witness = Some(Witness::None);
    assert_eq!(assess_service(&plan).site, SiteFailureOutcome::Down);
}

/// With two Proxmox hosts and no witness, patching either loses quorum, as it does in the rolling
/// update schedule.
#[test]
fn a_patch_may_stop_the_whole_cluster() {
    let mut two_hosts = service_plan(Takeover::GuestCluster, ["a1", "b1"]);
    two_hosts.hosts.retain(|host| host.name.ends_with('1'));
    assert!(!downtimes(&two_hosts).stops_for_patch);
    two_hosts.platform = PlatformId::Proxmox;
    let stopped = downtimes(&two_hosts);
    assert!(stopped.stops_for_patch);
    // Half an hour until the host is back.
    assert!(stopped.host_patch.likely > Duration::from_secs(1_800));
    assert!(stopped.host_failure.is_err());
}

/// Host a1 runs no VM of the service. If it runs the witness, its failure leaves b1 without quorum.
#[test]
fn failure_of_the_witness_host_can_stop_a_service() {
    let mut plan = service_plan(Takeover::HostCluster, ["b1", "b1"]);
    plan.hosts.retain(|host| host.name.ends_with('1'));
    plan.policy.witness = Some(Witness::FileShare);
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    let external_witness = downtimes(&plan);
    assert!(external_witness.host_failure.is_ok());
    plan.policy.witness_place = Some(WitnessPlace::FaultDomain("a1".to_owned()));
    let witness_on_host = downtimes(&plan);
    assert!(witness_on_host.host_failure.is_err());
    assert!(witness_on_host.year.likely > external_witness.year.likely * 2);
}

/// A guest cluster of two nodes needs a witness to fail over. One of three nodes does not.
#[test]
fn unspecified_guest_witness_is_assumed_and_flagged() {
    let tolerance_and_witness_need = |has_witness, external_nodes| {
        let mut plan = service_plan(Takeover::GuestCluster, ["a1", "b1"]);
        plan.services[0].has_witness = has_witness;
        plan.services[0].elsewhere = external_nodes;
        let result = assess_service(&plan);
        (result.goes_on_after, result.needs_witness)
    };
    assert_eq!(tolerance_and_witness_need(None, None), (1, true));
    assert_eq!(tolerance_and_witness_need(Some(true), None), (1, false));
    assert_eq!(tolerance_and_witness_need(Some(false), None), (0, true));
    assert_eq!(tolerance_and_witness_need(None, Some(1)), (1, false));
}

/// A physical server can attach a LUN, but not a virtual disk file.
#[test]
fn physical_node_cannot_use_a_shared_vhdx() {
    let has_wrong_disk = |disk, physical| {
        let mut plan = service_plan(Takeover::GuestCluster, ["a1", "b1"]);
        plan.services[0].shared_disk = Some(disk);
        plan.services[0].physical = physical;
        assess_service(&plan).has_wrong_disk
    };
    assert!(has_wrong_disk(SharedDisk::SharedVhdx, Some(1)));
    assert!(!has_wrong_disk(SharedDisk::SharedVhdx, Some(0)));
    assert!(!has_wrong_disk(SharedDisk::Iscsi, Some(1)));
}

/// A watchdog restarts a hung guest within a minute or two. Otherwise the outage lasts until a user
/// reports it.
#[test]
fn crash_downtime_depends_on_monitoring() {
    let crash_downtime = |monitored| {
        let mut plan = service_plan(Takeover::HostCluster, ["a1", "b1"]);
        plan.services[0].is_monitored = monitored;
        downtimes(&plan).guest_crash
    };
    let (with_monitoring, without_monitoring, unspecified) =
        (crash_downtime(Some(true)), crash_downtime(Some(false)), crash_downtime(None));
    assert_eq!(without_monitoring.likely - with_monitoring.likely, Duration::from_secs(29 * 60));
    assert_eq!(unspecified.likely, with_monitoring.likely);
    assert!(unspecified.high > with_monitoring.high && unspecified.high <= without_monitoring.high);
    // Outside of a cluster there is no watchdog.
    let mut standalone = service_plan(Takeover::Nothing, ["a1", "b1"]);
    standalone.services[0].is_monitored = Some(true);
    assert_eq!(downtimes(&standalone).guest_crash, without_monitoring);
}

/// The VMs are currently not restarted. A host cluster would recover them within minutes, unless
/// they are host-bound.
#[test]
fn host_cluster_alternative_protects_all_but_host_bound_vms() {
    // Returns (recovers from a host failure within an hour, restarts after a site failure).
    let recovers_with_host_cluster = |change: fn(&mut VmGroup)| {
        let mut plan = service_plan(Takeover::Nothing, ["a1", "b1"]);
        plan.policy.witness = Some(Witness::Cloud);
        change(&mut plan.vms[0]);
        assert!(host_failure_downtime(&plan) >= DAY);
        let mut alternatives = assess_service(&plan).others.into_iter();
        let host_cluster =
            alternatives.find(|alternative| alternative.takeover == Takeover::HostCluster);
        let Alternative { times, site, .. } = host_cluster.unwrap();
        let restarts = matches!(site, SiteFailureOutcome::Restarts(_));
        (times.host_failure.unwrap().likely < DAY / 24, restarts)
    };
    assert_eq!(recovers_with_host_cluster(|_| {}), (true, true));
    assert_eq!(recovers_with_host_cluster(|vm| vm.highly_available = false), (true, true));
    let manual_start = |vm: &mut VmGroup| vm.priority = Priority::NoAutoStart;
    assert_eq!(recovers_with_host_cluster(manual_start), (true, true));
    assert_eq!(recovers_with_host_cluster(|vm| vm.host_bound = true), (false, false));
}

/// A load balancer requires a stateless service, and a guest cluster a cluster-aware one. A replica
/// requires neither.
#[test]
fn only_possible_protections_are_compared() {
    let options = |keeps_data, knows_clusters| {
        let mut plan = service_plan(Takeover::HostCluster, ["a1", "a2"]);
        plan.services[0].keeps_data = keeps_data;
        plan.services[0].knows_clusters = knows_clusters;
        let alternatives = assess_service(&plan).others.into_iter();
        let alternatives =
            alternatives.map(|alternative| (alternative.takeover, alternative.replica_seconds));
        alternatives.collect::<Vec<_>>()
    };
    let (standalone, replicated) = ((Takeover::Nothing, None), (Takeover::HostCluster, Some(300)));
    let (guest_cluster, load_balanced) =
        ((Takeover::GuestCluster, None), (Takeover::LoadBalancer, None));
    assert_eq!(options(None, None), [standalone, guest_cluster, load_balanced, replicated]);
    assert_eq!(options(Some(true), None), [standalone, guest_cluster, replicated]);
    assert_eq!(options(Some(false), Some(false)), [standalone, load_balanced, replicated]);
    let mut plan = service_plan(Takeover::HostCluster, ["a1", "a2"]);
    plan.policy.witness = Some(Witness::None);
    let result = assess_service(&plan);
    assert_eq!(result.site, SiteFailureOutcome::Down);
    let last = result.others.last().map(|alternative| alternative.site);
    assert_eq!(last.and_then(data_loss_seconds), Some(600));
}
