//! Readiness checks for applications and guest clusters.

use std::collections::BTreeSet;

use super::Severity::{Advice, Error, Warning};
use super::{Check, Seen, check, known, unknown};
use crate::assess::Answers;
use crate::base::problem::Place;
use crate::base::words::{counted, list};
use crate::cluster::PlanRules;
use crate::model::{Plan, Power, RuleKind, Service, SharedDisk, Takeover};
use crate::outage::service::{crowded, has_rule};
use crate::settings::service::{ServiceInForce, has_stand_ins, has_wrong_disk, keeps_data};

pub(super) const CHECKS: &[Check] = &[
    check(
        "S1",
        Error,
        "Redundant VMs have an anti-affinity rule",
        "Two nodes of a service on the same host fail together.",
        "A new rule can migrate VMs that share a host, or stop one that has no other host. Move the VMs to separate hosts first, then put them in an anti-affinity group.",
        "Microsoft, guest clustering: anti-affinity of the nodes",
    )
    .by(anti_affinity),
    check(
        "S2",
        Error,
        "Guest clusters use a supported type of shared disk",
        "A pass-through disk binds a node to its host, and some disk types prevent backups and migration.",
        "Changing the disk type interrupts the guest cluster. Use a VHD set (2016), a shared VHDX (2012 R2), iSCSI, virtual Fibre Channel or an SMB share. With a physical node, only the last three work.",
        "Microsoft, guest clusters and their storage",
    )
    .elsewhere("Changing the disk type interrupts the guest cluster. Use a multi-writer virtual disk, iSCSI or a file share.")
    .by(shared_disks),
    check(
        "S3",
        Warning,
        "Monitoring detects hung applications",
        "HA restarts failed VMs, but not an application that stops responding.",
        "Adding a watchdog device needs a restart of the VM. Enable application monitoring or a watchdog for important services.",
        "Microsoft, VM monitoring in failover clusters",
    )
    .by(monitored),
    check(
        "S4",
        Error,
        "A domain controller and DNS are available while the cluster is down",
        "If the hosts need these services to start, the cluster cannot recover from a full outage.",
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
    .elsewhere("Use a dedicated or in-guest load balancer, but not on the nodes of a failover cluster.")
    .by(balanced),
    check(
        "S6",
        Warning,
        "No guest cluster depends on a physical server",
        "A cluster that mixes VMs and physical servers has different drivers and adapters, and suits only testing.",
        "The server is down during its conversion. Convert the physical server to a VM in another cluster.",
        "assumption: common advice about mixed clusters",
    )
    .by(virtual_only),
    check(
        "S7",
        Error,
        "A guest cluster with an even number of nodes has a witness",
        "If half of its nodes fail, the others may lose quorum and stop.",
        "Add a witness that is independent of the nodes, such as a file share or a cloud witness (Windows Server 2016 and later).",
        "Microsoft, manage cluster quorum",
    )
    .by(guest_witness),
];

/// Only for guest clusters.
fn guest_witness(plan: &Plan, _: &Answers) -> Option<Seen> {
    let clustered = with(plan, |one| takeover(one) == Takeover::GuestCluster);
    let even = |specified: Option<bool>| {
        with(plan, |one| {
            let is_even = running(plan, one).is_multiple_of(2);
            takeover(one) == Takeover::GuestCluster && is_even && one.has_witness == specified
        })
    };
    let (without, open) = (even(Some(false)), even(None));
    let at = |services: &[usize]| first(plan, services, "services[].guestWitness");
    match clustered.is_empty() {
        true => None,
        false if !without.is_empty() => known(
            at(&without),
            false,
            format!("no witness for {}", names(plan, &without)),
        ),
        false if !open.is_empty() => unknown(
            at(&open),
            format!("not specified for {}", names(plan, &open)),
        ),
        false => known(at(&clustered), true, names(plan, &clustered)),
    }
}

/// Only for guest clusters that have nodes elsewhere.
fn virtual_only(plan: &Plan, _: &Answers) -> Option<Seen> {
    let with_nodes = |is: fn(&Service) -> bool| {
        with(plan, |one| {
            let elsewhere = ServiceInForce::of(one).elsewhere.value;
            takeover(one) == Takeover::GuestCluster && elsewhere > 0 && is(one)
        })
    };
    let all = with_nodes(|_| true);
    let mixed = with_nodes(|one| one.physical.is_some_and(|nodes| nodes > 0));
    let open = with_nodes(|one| one.physical.is_none());
    let at = |services: &[usize]| first(plan, services, "services[].physicalNodes");
    if all.is_empty() {
        None
    } else if !mixed.is_empty() {
        let found = format!("physical nodes in {}", names(plan, &mixed));
        known(at(&mixed), false, found)
    } else if !open.is_empty() {
        let found = format!(
            "type of the outside nodes not specified for {}",
            names(plan, &open)
        );
        unknown(at(&open), found)
    } else {
        known(at(&all), true, names(plan, &all))
    }
}

/// The indices of the services that match.
fn with(plan: &Plan, is: impl Fn(&Service) -> bool) -> Vec<usize> {
    let services = plan.services.iter().enumerate();
    let found = services.filter(|(_, service)| is(service));
    found.map(|(at, _)| at).collect()
}

fn names(plan: &Plan, services: &[usize]) -> String {
    list(services.iter().map(|at| &plan.services[*at].name), 3)
}

/// The field of the first of these services, or of the next service to be added.
fn first(plan: &Plan, services: &[usize], field: &'static str) -> Place {
    let next = plan.services.len();
    Place::Service(services.first().copied().unwrap_or(next), field)
}

fn takeover(service: &Service) -> Takeover {
    ServiceInForce::of(service).takeover.value
}

fn shared_disks(plan: &Plan, _: &Answers) -> Option<Seen> {
    let is_clustered = |one: &Service| takeover(one) == Takeover::GuestCluster;
    let clustered = with(plan, is_clustered);
    let wrong = with(plan, |one| has_wrong_disk(plan, one));
    let open = with(plan, |one| {
        is_clustered(one) && one.shared_disk.unwrap_or_default() == SharedDisk::NotTold
    });
    let at = |services: &[usize]| first(plan, services, "services[].sharedDisk");
    if !wrong.is_empty() {
        let found = format!("unsupported shared disk in {}", names(plan, &wrong));
        known(at(&wrong), false, found)
    } else if clustered.is_empty() {
        unknown(at(&[]), "no guest cluster specified")
    } else if !open.is_empty() {
        unknown(
            at(&open),
            format!("not specified for {}", names(plan, &open)),
        )
    } else {
        known(at(&clustered), true, names(plan, &clustered))
    }
}

fn monitored(plan: &Plan, _: &Answers) -> Option<Seen> {
    let hangs = with(plan, |service| service.is_monitored == Some(false));
    let open = with(plan, |service| service.is_monitored.is_none());
    let at = |services: &[usize]| first(plan, services, "services[].monitored");
    match plan.services.len() {
        _ if !hangs.is_empty() => {
            let found = format!("no monitoring for {}", names(plan, &hangs));
            known(at(&hangs), false, found)
        }
        0 => unknown(at(&[]), "no services specified"),
        _ if !open.is_empty() => unknown(
            at(&open),
            format!("not specified for {}", names(plan, &open)),
        ),
        all => known(at(&[0]), true, counted(all as u64, "service", "services")),
    }
}

/// The nodes of all guest clusters: VM groups and members.
fn clustered_nodes(plan: &Plan) -> BTreeSet<(usize, u32)> {
    let clustered = plan.services.iter();
    let clustered = clustered.filter(|one| takeover(one) == Takeover::GuestCluster);
    clustered.flat_map(|one| nodes(plan, one)).collect()
}

/// The VMs of a service: their groups, and which members of these.
fn nodes(plan: &Plan, service: &Service) -> impl Iterator<Item = (usize, u32)> {
    let groups = plan.vms.iter().enumerate();
    groups.flat_map(|(at, group)| service.members(group).into_iter().map(move |vm| (at, vm)))
}

fn balanced(plan: &Plan, _: &Answers) -> Option<Seen> {
    let is_balanced = |one: &Service| takeover(one) == Takeover::LoadBalancer;
    let has_disk = |one: &Service| {
        let disk = one.shared_disk.unwrap_or_default();
        !matches!(disk, SharedDisk::None | SharedDisk::NotTold)
    };
    let clustered = clustered_nodes(plan);
    let shares_node = |one: &Service| nodes(plan, one).any(|node| clustered.contains(&node));
    let wrong: [(Vec<usize>, &str, &str); 5] = [
        (
            with(plan, |one| is_balanced(one) && shares_node(one)),
            "services[].vms",
            "a VM is also a guest cluster node",
        ),
        (
            with(plan, |one| is_balanced(one) && has_disk(one)),
            "services[].sharedDisk",
            "a shared disk needs a guest cluster",
        ),
        (
            with(plan, |one| is_balanced(one) && one.keeps_data == Some(true)),
            "services[].takeover",
            "stored data needs a guest cluster or VM restart",
        ),
        (
            with(plan, |one| is_balanced(one) && has_no_spare(plan, one)),
            "services[].vms",
            "no spare node",
        ),
        (
            with(plan, |one| {
                !is_balanced(one) && keeps_data(one) == Some(false)
            }),
            "services[].takeover",
            "stateless, but not load balanced",
        ),
    ];
    if let Some((services, field, what)) = wrong.iter().find(|(services, ..)| !services.is_empty())
    {
        let found = format!("{}: {what}", names(plan, services));
        return known(first(plan, services, field), false, found);
    }
    let balanced = with(plan, is_balanced);
    let place = first(plan, &balanced, "services[].takeover");
    if balanced.is_empty() {
        unknown(place, "no load-balanced service specified")
    } else {
        known(place, true, names(plan, &balanced))
    }
}

/// How many nodes of a service run, those outside of this cluster among them.
fn running(plan: &Plan, service: &Service) -> u64 {
    let running = plan
        .vms
        .iter()
        .filter(|group| group.power == Power::Running);
    let nodes = running.map(|group| service.members(group).len());
    nodes.sum::<usize>() as u64 + u64::from(ServiceInForce::of(service).elsewhere.value)
}

/// Whether a service has no spare node. Stopped VMs do not count.
fn has_no_spare(plan: &Plan, service: &Service) -> bool {
    let needed = ServiceInForce::of(service).needed.value;
    running(plan, service) <= needed.unwrap_or_default().into()
}

/// The rule of the first VM of a service.
fn rule_of(plan: &Plan, service: &Service) -> Place {
    let mut groups = plan.vms.iter();
    let first = groups.position(|group| !service.members(group).is_empty());
    Place::Vm(first.unwrap_or_default(), "vms[].antiAffinity")
}

/// Whether the plan specifies the host of every VM of a service.
fn is_placed(plan: &Plan, service: &Service) -> bool {
    let mut groups = plan.vms.iter();
    groups.all(|group| {
        let members = service.members(group);
        members
            .iter()
            .all(|member| group.current_host(*member).is_some())
    })
}

fn anti_affinity(plan: &Plan, answers: &Answers) -> Option<Seen> {
    let crowded = crowded(plan, answers);
    if let Some((service, host)) = crowded.first() {
        let service = &plan.services[*service];
        let found = format!("too many VMs of {} run on {host}", service.name);
        return known(rule_of(plan, service), false, found);
    }
    let mut rules = PlanRules::of(plan).all;
    rules.retain(|rule| rule.kind == RuleKind::AntiAffinity);
    let first = rules
        .iter()
        .find_map(|rule| Some(Place::Vm(*rule.groups.first()?, rule.field())));
    let place = first.unwrap_or(Place::Vm(0, "vms[].antiAffinity"));
    if answers.cluster.has_met() {
        return known(place, false, "some VMs of a rule currently run together");
    }
    // A service that needs every node has no redundancy. Another check reports that.
    let is_redundant = |one: &Service| has_stand_ins(one) && !has_no_spare(plan, one);
    let services = with(plan, is_redundant);
    if let Some(first) = services.first() {
        let loose = with(plan, |one| is_redundant(one) && !has_rule(plan, one));
        return match loose.first() {
            Some(loosest) => {
                let vms = names(plan, &loose);
                let place = rule_of(plan, &plan.services[*loosest]);
                let are_placed = loose.iter().all(|at| is_placed(plan, &plan.services[*at]));
                let found = if are_placed {
                    format!("the VMs of {vms} are on separate hosts, but no rule enforces it")
                } else {
                    format!("no placement or anti-affinity rule specified for {vms}")
                };
                unknown(place, found)
            }
            _ => known(
                rule_of(plan, &plan.services[*first]),
                true,
                names(plan, &services),
            ),
        };
    }
    let size = |group: &usize| u64::from(plan.vms[*group].count);
    let members = rules
        .iter()
        .map(|rule| rule.groups.iter().map(size).sum::<u64>());
    // A rule with one member has no effect.
    let groups = members.filter(|members| *members > 1);
    match groups.count() as u64 {
        0 => unknown(place, "no anti-affinity rules specified"),
        some => known(place, true, counted(some, "group", "groups")),
    }
}
