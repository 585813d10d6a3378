//! A wave stops no service that another order of hosts keeps running.

use headroom_analysis::analysis::Analysis;
use headroom_assess::migration::schedule::{MoveKind, service_outages};
use headroom_model::model::{Plan, QuorumRule, Service, Takeover};
use headroom_model::settings::Effort;
use headroom_solver::cluster::HostIndex;
use headroom_text::report::operations;
use test_support::oracle::Random;
use test_support::simple::{assessment, simple_plan};
use test_support::wording;

use super::schedule_update;

/// Hosts of 64 GiB, and a service whose nodes are bound to these hosts.
fn bound_service(hosts: usize, homes: &[usize], takeover: Takeover) -> Plan {
    let vms: Vec<(u64, usize)> = homes.iter().map(|home| (4, *home)).collect();
    let mut plan = simple_plan(&vec![64; hosts], &vms);
    plan.policy.quorum = Some(QuorumRule::NotNeeded);
    plan.vms.iter_mut().for_each(|vm| vm.host_bound = true);
    plan.services.push(Service {
        name: "AD".to_owned(),
        vms: plan.vms.iter().map(|vm| vm.name.clone()).collect(),
        takeover: Some(takeover),
        ..Service::default()
    });
    plan
}

/// For each wave, how many VMs it shuts down or saves. Also, the hosts that are reported to stop a service.
fn interruptions(plan: &Plan) -> (Vec<usize>, Vec<HostIndex>) {
    let assessment = assessment(plan);
    let update = schedule_update(plan, &assessment);
    let mut interrupted = vec![0; update.waves.len()];
    for step in &update.schedule.steps {
        interrupted[step.wave as usize] += usize::from(!step.back && step.way != MoveKind::Live);
    }
    let outages =
        service_outages(plan, &assessment.cluster, &assessment.placement, &update.schedule);
    let hosts = outages.into_iter().flat_map(|outage| outage.hosts);
    (interrupted, hosts.collect())
}

#[test]
fn nodes_that_cannot_migrate_live_are_in_different_waves() {
    let mut plan = bound_service(6, &[0, 1], Takeover::GuestCluster);
    assert_eq!(interruptions(&plan), (vec![1, 1], vec![]));
    plan.operations.hosts_at_once = Some(3);
    assert_eq!(interruptions(&plan), (vec![1, 1], vec![]));
    for vm in &mut plan.vms {
        (vm.host_bound, vm.restarts_to_move) = (false, true);
    }
    assert_eq!(interruptions(&plan), (vec![1, 1], vec![]));
}

#[test]
fn a_guest_cluster_keeps_its_majority() {
    let plan = bound_service(6, &[0, 1, 2], Takeover::GuestCluster);
    assert_eq!(interruptions(&plan), (vec![1, 1, 1], vec![]));
}

#[test]
fn an_anti_affinity_group_keeps_its_majority() {
    for (homes, expected) in [(&[0, 1][..], vec![1, 1]), (&[0, 1, 2], vec![1, 1, 1])] {
        let mut plan = bound_service(6, homes, Takeover::GuestCluster);
        plan.services.clear();
        assert!(interruptions(&plan).0.contains(&homes.len()));
        for vm in &mut plan.vms {
            vm.anti_affinity = Some("etcd".to_owned());
        }
        assert_eq!(interruptions(&plan).0, expected);
    }
}

/// No host has the capacity for another one's VM, so each is shut down in any order.
#[test]
fn nodes_without_capacity_elsewhere_are_in_different_waves() {
    let mut plan = simple_plan(&[64; 4], &[(40, 0), (40, 1), (40, 2), (40, 3)]);
    plan.policy.quorum = Some(QuorumRule::NotNeeded);
    plan.services = bound_service(4, &[0, 1], Takeover::LoadBalancer).services;
    plan.operations.hosts_at_once = Some(2);
    assert!(interruptions(&plan).1.is_empty());
}

#[test]
fn an_unavoidable_outage_is_reported() {
    let _wording = wording::snapshot!();
    let plan = bound_service(4, &[1, 1], Takeover::GuestCluster);
    assert_eq!(interruptions(&plan).1, [HostIndex(1)]);
    let text = operations::describe_maintenance_window(&Analysis::new(&plan, Effort::INTERACTIVE))
        .unwrap();
    wording::check(&text.headline, &["AD"]);
    wording::record_advice(&text);
}

#[test]
fn a_service_stops_only_if_one_host_alone_stops_it() {
    for seed in test_support::oracle::rotating(100) {
        let mut random = Random::new(seed);
        let (hosts, nodes) = (3 + random.below(9), 2 + random.below(4));
        let homes: Vec<usize> = (0..nodes).map(|_| random.below(hosts) as usize).collect();
        let mut plan = bound_service(hosts as usize, &homes, Takeover::LoadBalancer);
        let needed = 1 + random.below(nodes - 1);
        plan.services[0].needed = Some(needed as u32);
        plan.operations.hosts_at_once = random.chance(50).then_some(4);
        let spare_nodes = (nodes - needed) as usize;
        let nodes_on =
            |host: &HostIndex| homes.iter().filter(|home| **home == host.position()).count();
        let all_hosts = (0..hosts as u32).map(HostIndex);
        let crowded: Vec<HostIndex> =
            all_hosts.filter(|host| nodes_on(host) > spare_nodes).collect();
        let (interrupted, reported) = interruptions(&plan);
        let stopping = interrupted.iter().filter(|interrupted| **interrupted > spare_nodes);
        assert_eq!(stopping.count(), crowded.len(), "seed {seed}");
        assert_eq!(reported, crowded, "seed {seed}");
    }
}
