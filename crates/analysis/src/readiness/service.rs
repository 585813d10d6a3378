//! Readiness checks for applications and guest clusters.
//!
//! A *service* is an application whose *nodes* are VMs of this cluster or run `elsewhere`. Its
//! *takeover* is the mechanism that protects it, such as a guest cluster or a load balancer.
//!
//! The arguments of `check` are the code, severity, title, risk, remedy and source. Only the user
//! can answer a check without `evaluated_by`. An evaluator returns `None` if its check does not
//! apply, `decided(place, passes, evidence)` if the plan settles it, and otherwise `unanswered`.
//! The place is the plan field to correct or fill in.

use std::collections::BTreeSet;

use headroom_assess::assess::Assessment;
use headroom_model::base::problem::Place;
use headroom_model::base::words::{counted, list};
use headroom_model::model::{Plan, Power, RuleKind, Service, SharedDisk, Takeover};
use headroom_model::settings::service::{
    EffectiveService, has_node_failover, has_unsupported_disk, is_stateful,
};
use headroom_solver::cluster::PlanRules;

use super::Severity::{Advice, Error, Warning};
use super::{Check, Evaluation, check, decided, unanswered};
use crate::outage::service::{has_anti_affinity, single_points_of_failure};

pub(super) const CHECKS: &[Check] = &[
    check(
        "S1",
        Error,
        "Redundant VMs have an anti-affinity rule",
        "Two nodes of a service on the same host fail together.",
        "A new rule can migrate VMs that share a host, or stop one that has no other host. Move \
         the VMs to separate hosts first, then put them in an anti-affinity group.",
        "Microsoft, guest clustering: anti-affinity of the nodes",
    )
    .evaluated_by(check_anti_affinity),
    check(
        "S2",
        Error,
        "Guest clusters use a supported type of shared disk",
        "A pass-through disk can bind a node to its host, and some disk types prevent backups and \
         migration.",
        "Changing the disk type interrupts the guest cluster. Use a VHD set (2016), a shared \
         VHDX (2012 R2), iSCSI, virtual Fibre Channel or an SMB share. With a physical node, only \
         the last three work.",
        "Microsoft, guest clusters and their storage",
    )
    .non_windows_remedy(
        "Changing the disk type interrupts the guest cluster. Use a multi-writer virtual disk, \
         iSCSI or a file share.",
    )
    .evaluated_by(check_shared_disks),
    check(
        "S3",
        Warning,
        "Monitoring detects hung applications",
        "HA restarts failed VMs, but not an application that stops responding.",
        "Adding a watchdog device needs a restart of the VM. Enable application monitoring or a \
         watchdog for important services.",
        "Microsoft, VM monitoring in failover clusters",
    )
    .evaluated_by(check_monitoring),
    check(
        "S4",
        Error,
        "A domain controller and DNS are available while the cluster is down",
        "If the hosts need these services to start, the cluster cannot recover from a full \
         outage.",
        "Run one of each outside the cluster, or where it can start without the cluster.",
        "assumption: a common problem after power outages",
    ),
    check(
        "S5",
        Advice,
        "Stateless services have several instances behind a load balancer",
        "A restart takes minutes, while another instance responds immediately.",
        "Use Network Load Balancing, but not on the nodes of a failover cluster.",
        "Microsoft, network load balancing",
    )
    .non_windows_remedy(
        "Use a dedicated or in-guest load balancer, but not on the nodes of a failover cluster.",
    )
    .evaluated_by(check_load_balancing),
    check(
        "S6",
        Warning,
        "No guest cluster depends on a physical server",
        "A cluster that mixes VMs and physical servers has different drivers and adapters, and \
         suits only testing.",
        "The server is down during its conversion. Convert the physical server to a VM in \
         another cluster.",
        "assumption: common advice about mixed clusters",
    )
    .evaluated_by(check_physical_nodes),
    check(
        "S7",
        Error,
        "A guest cluster with an even number of nodes has a witness",
        "If half of its nodes fail, the others may lose quorum and stop.",
        "Add a witness that is independent of the nodes, such as a file share or a cloud witness \
         (Windows Server 2016 and later).",
        "Microsoft, manage cluster quorum",
    )
    .evaluated_by(check_guest_witness),
];

/// Applies only to guest clusters.
fn check_guest_witness(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    let clustered = services_where(plan, |service| takeover(service) == Takeover::GuestCluster);
    let even_clusters = |specified: Option<bool>| {
        services_where(plan, |service| {
            let is_even = running_nodes(plan, service).is_multiple_of(2);
            takeover(service) == Takeover::GuestCluster
                && is_even
                && service.has_witness == specified
        })
    };
    let (without_witness, unspecified) = (even_clusters(Some(false)), even_clusters(None));
    let place_of =
        |services: &[usize]| first_service_field(plan, services, "services[].guestWitness");
    match clustered.is_empty() {
        true => None,
        false if !without_witness.is_empty() => decided(
            place_of(&without_witness),
            false,
            format!("no witness for {}", names(plan, &without_witness)),
        ),
        false if !unspecified.is_empty() => unanswered(
            place_of(&unspecified),
            format!("not specified for {}", names(plan, &unspecified)),
        ),
        false => decided(place_of(&clustered), true, names(plan, &clustered)),
    }
}

/// Applies only to guest clusters that have nodes outside this cluster.
fn check_physical_nodes(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    let with_external_nodes = |predicate: fn(&Service) -> bool| {
        services_where(plan, |service| {
            let external_nodes = EffectiveService::from_service(service).elsewhere.value;
            takeover(service) == Takeover::GuestCluster && external_nodes > 0 && predicate(service)
        })
    };
    let applicable = with_external_nodes(|_| true);
    let mixed = with_external_nodes(|service| service.physical.is_some_and(|nodes| nodes > 0));
    let unspecified = with_external_nodes(|service| service.physical.is_none());
    let place_of =
        |services: &[usize]| first_service_field(plan, services, "services[].physicalNodes");
    if applicable.is_empty() {
        None
    } else if !mixed.is_empty() {
        let evidence = format!("physical nodes in {}", names(plan, &mixed));
        decided(place_of(&mixed), false, evidence)
    } else if !unspecified.is_empty() {
        let evidence =
            format!("type of the outside nodes not specified for {}", names(plan, &unspecified));
        unanswered(place_of(&unspecified), evidence)
    } else {
        decided(place_of(&applicable), true, names(plan, &applicable))
    }
}

/// The indices of the services that match.
fn services_where(plan: &Plan, predicate: impl Fn(&Service) -> bool) -> Vec<usize> {
    let services = plan.services.iter().enumerate();
    let matching = services.filter(|(_, service)| predicate(service));
    matching.map(|(index, _)| index).collect()
}

fn names(plan: &Plan, services: &[usize]) -> String {
    list(services.iter().map(|index| &plan.services[*index].name), 3)
}

/// The field of the first of these services, or of the next service to be added.
fn first_service_field(plan: &Plan, services: &[usize], field: &'static str) -> Place {
    let next = plan.services.len();
    Place::Service(services.first().copied().unwrap_or(next), field)
}

fn takeover(service: &Service) -> Takeover {
    EffectiveService::from_service(service).takeover.value
}

fn check_shared_disks(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    let is_clustered = |service: &Service| takeover(service) == Takeover::GuestCluster;
    let clustered = services_where(plan, is_clustered);
    let unsupported = services_where(plan, |service| has_unsupported_disk(plan, service));
    let unspecified = services_where(plan, |service| {
        is_clustered(service) && service.shared_disk.unwrap_or_default() == SharedDisk::NotTold
    });
    let place_of =
        |services: &[usize]| first_service_field(plan, services, "services[].sharedDisk");
    if !unsupported.is_empty() {
        let evidence = format!("unsupported shared disk in {}", names(plan, &unsupported));
        decided(place_of(&unsupported), false, evidence)
    } else if clustered.is_empty() {
        unanswered(place_of(&[]), "no guest cluster specified")
    } else if !unspecified.is_empty() {
        unanswered(
            place_of(&unspecified),
            format!("not specified for {}", names(plan, &unspecified)),
        )
    } else {
        decided(place_of(&clustered), true, names(plan, &clustered))
    }
}

fn check_monitoring(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    let unmonitored = services_where(plan, |service| service.is_monitored == Some(false));
    let unspecified = services_where(plan, |service| service.is_monitored.is_none());
    let place_of = |services: &[usize]| first_service_field(plan, services, "services[].monitored");
    match plan.services.len() {
        _ if !unmonitored.is_empty() => {
            let evidence = format!("no monitoring for {}", names(plan, &unmonitored));
            decided(place_of(&unmonitored), false, evidence)
        }
        0 => unanswered(place_of(&[]), "no services specified"),
        _ if !unspecified.is_empty() => unanswered(
            place_of(&unspecified),
            format!("not specified for {}", names(plan, &unspecified)),
        ),
        count => decided(place_of(&[0]), true, counted(count as u64, "service", "services")),
    }
}

/// The nodes of all guest clusters, as `(VM group index, member index)`.
fn clustered_nodes(plan: &Plan) -> BTreeSet<(usize, u32)> {
    let clustered = plan.services.iter();
    let clustered = clustered.filter(|service| takeover(service) == Takeover::GuestCluster);
    clustered.flat_map(|service| nodes(plan, service)).collect()
}

/// The VMs of a service, as `(VM group index, member index)`.
fn nodes(plan: &Plan, service: &Service) -> impl Iterator<Item = (usize, u32)> {
    let groups = plan.vms.iter().enumerate();
    groups.flat_map(|(index, group)| service.members(group).into_iter().map(move |vm| (index, vm)))
}

/// Reports only the first type of violation that any service has.
fn check_load_balancing(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    let is_balanced = |service: &Service| takeover(service) == Takeover::LoadBalancer;
    let has_disk = |service: &Service| {
        let disk = service.shared_disk.unwrap_or_default();
        !matches!(disk, SharedDisk::None | SharedDisk::NotTold)
    };
    let clustered = clustered_nodes(plan);
    let shares_node =
        |service: &Service| nodes(plan, service).any(|node| clustered.contains(&node));
    // Each entry has the offending services, the field to fix, and a description.
    let violations: [(Vec<usize>, &str, &str); 5] = [
        (
            services_where(plan, |service| is_balanced(service) && shares_node(service)),
            "services[].vms",
            "a VM is also a guest cluster node",
        ),
        (
            services_where(plan, |service| is_balanced(service) && has_disk(service)),
            "services[].sharedDisk",
            "a shared disk needs a guest cluster",
        ),
        (
            services_where(plan, |service| {
                is_balanced(service) && service.keeps_data == Some(true)
            }),
            "services[].takeover",
            "stored data needs a guest cluster or VM restart",
        ),
        (
            services_where(plan, |service| is_balanced(service) && has_no_spare(plan, service)),
            "services[].vms",
            "no spare node",
        ),
        (
            services_where(plan, |service| {
                !is_balanced(service) && is_stateful(service) == Some(false)
            }),
            "services[].takeover",
            "stateless, but not load balanced",
        ),
    ];
    if let Some((services, field, description)) =
        violations.iter().find(|(services, ..)| !services.is_empty())
    {
        let evidence = format!("{}: {description}", names(plan, services));
        return decided(first_service_field(plan, services, field), false, evidence);
    }
    let balanced = services_where(plan, is_balanced);
    let place = first_service_field(plan, &balanced, "services[].takeover");
    if balanced.is_empty() {
        unanswered(place, "no load-balanced service specified")
    } else {
        decided(place, true, names(plan, &balanced))
    }
}

/// The number of running nodes of a service, including those outside this cluster.
fn running_nodes(plan: &Plan, service: &Service) -> u64 {
    let running = plan.vms.iter().filter(|group| group.power == Power::Running);
    let nodes = running.map(|group| service.members(group).len());
    nodes.sum::<usize>() as u64 + u64::from(EffectiveService::from_service(service).elsewhere.value)
}

/// Whether a service has no spare node. Stopped VMs do not count.
fn has_no_spare(plan: &Plan, service: &Service) -> bool {
    let needed = EffectiveService::from_service(service).needed.value;
    running_nodes(plan, service) <= needed.unwrap_or_default().into()
}

/// The anti-affinity field of the first VM of a service.
fn anti_affinity_field(plan: &Plan, service: &Service) -> Place {
    let mut groups = plan.vms.iter();
    let first = groups.position(|group| !service.members(group).is_empty());
    Place::Vm(first.unwrap_or_default(), "vms[].antiAffinity")
}

/// Whether the plan specifies the host of every VM of a service.
fn is_placed(plan: &Plan, service: &Service) -> bool {
    let mut groups = plan.vms.iter();
    groups.all(|group| {
        let members = service.members(group);
        members.iter().all(|member| group.current_host(*member).is_some())
    })
}

/// Fails if a service depends on one host, or if a rule is currently violated. Otherwise it passes
/// if every redundant service has a rule. Without such services, any rule for several VMs suffices.
fn check_anti_affinity(plan: &Plan, assessment: &Assessment) -> Option<Evaluation> {
    let exposed = single_points_of_failure(plan, assessment);
    if let Some((service, host)) = exposed.first() {
        let service = &plan.services[*service];
        let evidence = format!("too many VMs of {} run on {host}", service.name);
        return decided(anti_affinity_field(plan, service), false, evidence);
    }
    let mut rules = PlanRules::from_plan(plan).all;
    rules.retain(|rule| rule.kind == RuleKind::AntiAffinity);
    let first = rules.iter().find_map(|rule| Some(Place::Vm(*rule.groups.first()?, rule.field())));
    let place = first.unwrap_or(Place::Vm(0, "vms[].antiAffinity"));
    if assessment.cluster.violates_anti_affinity() {
        return decided(place, false, "some VMs of a rule currently run together");
    }
    // A service that needs every node has no redundancy. Another check reports that.
    let is_redundant =
        |service: &Service| has_node_failover(service) && !has_no_spare(plan, service);
    let services = services_where(plan, is_redundant);
    if let Some(first) = services.first() {
        let without_rule = services_where(plan, |service| {
            is_redundant(service) && !has_anti_affinity(plan, service)
        });
        return match without_rule.first() {
            Some(first_without_rule) => {
                let vms = names(plan, &without_rule);
                let place = anti_affinity_field(plan, &plan.services[*first_without_rule]);
                let are_placed =
                    without_rule.iter().all(|index| is_placed(plan, &plan.services[*index]));
                let evidence = if are_placed {
                    format!("the VMs of {vms} are on separate hosts, but no rule enforces it")
                } else {
                    format!("no placement or anti-affinity rule specified for {vms}")
                };
                unanswered(place, evidence)
            }
            _ => decided(
                anti_affinity_field(plan, &plan.services[*first]),
                true,
                names(plan, &services),
            ),
        };
    }
    let size = |group: &usize| u64::from(plan.vms[*group].count);
    let members = rules.iter().map(|rule| rule.groups.iter().map(size).sum::<u64>());
    // A rule with one member has no effect.
    let groups = members.filter(|members| *members > 1);
    match groups.count() as u64 {
        0 => unanswered(place, "no anti-affinity rules specified"),
        count => decided(place, true, counted(count, "group", "groups")),
    }
}
