//! The effect of a rolling update on the plan's services.
//!
//! A node is interrupted if it cannot migrate live while its host is patched. Hosts do not share a wave if their
//! interrupted nodes together stop a service. An anti-affinity group counts as a service that needs its majority.
//!
//! Outages are found by a sweep over the schedule's steps in order of their start.
//!
//! Invariant: a wave of one host is always allowed, because its nodes go down together in any
//! grouping.
//!
//! A *node* is a VM of a service, not a host. A *wave* is a set of hosts that are patched together.
//! A *unit* is a VM, or VMs that must share a host.

use std::collections::{BTreeMap, BTreeSet};

use headroom_model::base::sorting::inserted;
use headroom_model::model::{Plan, Power, Service, Takeover};
use headroom_model::settings::service::{EffectiveService, has_unsupported_disk};
use headroom_solver::cluster::{Cluster, HostIndex, Placement, UnitIndex, VmIndex};

use super::move_model::MoveModel;
use super::wave::WavePlanner;
use super::{MoveKind, Schedule, Step, Wave};

/// The number of a service's running nodes that may be down simultaneously, or `None` if too few
/// run. A guest cluster also needs a majority, in which a witness votes if the number of nodes is
/// even.
pub fn spare_nodes(takeover: Takeover, running: u32, needed: u32, witness: bool) -> Option<u32> {
    let spare = running.checked_sub(needed)?;
    let votes = running.saturating_add(u32::from(witness && running.is_multiple_of(2)));
    Some(match takeover {
        Takeover::GuestCluster => spare.min(votes.saturating_sub(1) / 2),
        _ => spare,
    })
}

/// A running VM of a service.
#[derive(Clone, Copy)]
struct Node {
    vm: VmIndex,
    unit: UnitIndex,
    host: HostIndex,
}

/// The running nodes of a service.
struct ServiceNodes {
    /// The nodes in this cluster, sorted by VM index.
    nodes: Vec<Node>,
    /// The number of running nodes, including those outside this cluster.
    running: u32,
    /// The result of [`spare_nodes`].
    spare: Option<u32>,
}

impl ServiceNodes {
    fn from_plan(
        plan: &Plan,
        cluster: &Cluster,
        placement: &Placement,
        service: &Service,
    ) -> ServiceNodes {
        let groups = plan.vms.iter();
        let members: Vec<Vec<u32>> = groups.map(|group| service.members(group)).collect();
        let nodes = cluster.vms.iter().zip(0..).filter_map(|(vm, index)| {
            members[vm.group].binary_search(&vm.member).ok()?;
            let runs = plan.vms[vm.group].power == Power::Running;
            let unit = vm.unit.filter(|_| runs)?;
            Some(Node { vm: VmIndex(index), unit, host: placement.host_of(unit)? })
        });
        let nodes: Vec<Node> = nodes.collect();
        let settings = EffectiveService::from_service(service);
        // With an unsupported shared disk, the nodes cannot take over from each other.
        let (takeover, needed) = if has_unsupported_disk(plan, service) {
            (Takeover::HostCluster, service.needed)
        } else {
            (settings.takeover.value, settings.needed.value)
        };
        let plus_external =
            |local_count: usize| settings.elsewhere.value.saturating_add(local_count as u32);
        let total_nodes = plus_external(members.iter().map(Vec::len).sum());
        // Without a specified number, the service needs all its nodes.
        let (running, needed) = (plus_external(nodes.len()), needed.unwrap_or(total_nodes).max(1));
        // A witness is assumed unless the plan rules it out.
        let witness = service.has_witness != Some(false);
        ServiceNodes { nodes, running, spare: spare_nodes(takeover, running, needed, witness) }
    }

    /// The running VMs of each anti-affinity group that is not part of one of the `services`.
    fn from_anti_affinity_groups(
        plan: &Plan,
        cluster: &Cluster,
        placement: &Placement,
        services: &[ServiceNodes],
    ) -> Vec<ServiceNodes> {
        let mut groups = vec![Vec::new(); cluster.exclusion_groups.len()];
        for (vm, index) in cluster.vms.iter().zip(0..) {
            let unit = vm.unit.filter(|_| plan.vms[vm.group].power == Power::Running);
            let Some((unit, host)) = unit.and_then(|unit| Some((unit, placement.host_of(unit)?)))
            else {
                continue;
            };
            for group in &vm.claim.exclusions {
                groups[*group as usize].push(Node { vm: VmIndex(index), unit, host });
            }
        }
        // A service takes precedence over a group of its nodes, because it specifies how many it
        // needs.
        groups.retain(|nodes| !services.iter().any(|service| service.covers(nodes)));
        let members = groups.into_iter().map(|nodes| {
            let running = nodes.len() as u32;
            let spare = spare_nodes(Takeover::GuestCluster, running, 1, false);
            ServiceNodes { nodes, running, spare }
        });
        members.collect()
    }

    /// Whether this service has a spare node and includes all of `nodes`.
    fn covers(&self, nodes: &[Node]) -> bool {
        let is_member =
            |node: &Node| self.nodes.binary_search_by_key(&node.vm, |member| member.vm).is_ok();
        self.spare.is_some_and(|spare| spare > 0) && nodes.iter().all(is_member)
    }

    /// How many nodes one wave may interrupt. A service without a spare node stops in any order, but still keeps
    /// one node running.
    fn max_interrupted(&self) -> usize {
        let spare = self.spare.filter(|spare| *spare > 0);
        spare.unwrap_or(self.running.saturating_sub(1)) as usize
    }
}

/// Decides which hosts the services allow in one wave.
pub(super) struct ServiceConstraints {
    services: Vec<ServiceNodes>,
    /// The nodes that cannot migrate live, whatever capacity the other hosts have.
    interrupted: BTreeSet<VmIndex>,
}

impl ServiceConstraints {
    /// `concurrency` is the largest number of migrations that share a link.
    pub(super) fn from_plan(
        plan: &Plan,
        planner: &WavePlanner,
        moves: &MoveModel,
        concurrency: u32,
    ) -> ServiceConstraints {
        let cluster: &Cluster = &planner.cluster;
        let services = plan.services.iter();
        let services = services
            .map(|service| ServiceNodes::from_plan(plan, cluster, planner.placement, service));
        let mut services: Vec<ServiceNodes> = services.collect();
        services.extend(ServiceNodes::from_anti_affinity_groups(
            plan,
            planner.original,
            planner.placement,
            &services,
        ));
        // A single node is on one host, so it rules out no wave.
        services.retain(|members| members.nodes.len() > 1);
        // VMs of one shape move in the same way. `None` means that they cannot move.
        let mut kind_cache = BTreeMap::new();
        let mut move_kind = |vm: VmIndex| {
            let shape = moves.shape(vm);
            let find = || moves.staged_move(shape, concurrency).map(|staged_move| staged_move.kind);
            *kind_cache.entry(shape).or_insert_with(find)
        };
        let nodes = services.iter().flat_map(|members| &members.nodes);
        let interrupted = nodes.filter(|node| {
            let claim = &cluster.kind_of(node.unit).running;
            let mut hosts = cluster.hosts_in_service();
            let has_target = hosts.any(|host| host != node.host && cluster.is_allowed(claim, host));
            // One VM that cannot move keeps its whole affinity group on the host.
            let can_move = cluster.unit(node.unit).vms.iter().all(|vm| move_kind(*vm).is_some());
            !has_target || !can_move || move_kind(node.vm) != Some(MoveKind::Live)
        });
        let interrupted = inserted(interrupted.map(|node| node.vm));
        ServiceConstraints { services, interrupted }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.services.is_empty()
    }

    /// Whether these hosts may share a wave, if the other hosts have capacity for their VMs.
    pub(super) fn allow(&self, hosts: &[HostIndex]) -> bool {
        self.interrupted.is_empty() || self.allow_with(hosts, |_| false)
    }

    /// Whether a wave is allowed with all the VMs that it shuts down.
    pub(super) fn allow_wave(&self, wave: &Wave) -> bool {
        let is_down = |unit: UnitIndex| wave.down.iter().any(|(down, _)| *down == unit);
        self.allow_with(&wave.hosts, is_down)
    }

    /// Whether every service allows the wave, if the units that match `is_down` are interrupted
    /// too.
    fn allow_with(&self, hosts: &[HostIndex], is_down: impl Fn(UnitIndex) -> bool) -> bool {
        self.services.iter().all(|members| {
            let nodes = members.nodes.iter();
            let interrupted_nodes = nodes
                .filter(|node| hosts.contains(&node.host))
                .filter(|node| self.interrupted.contains(&node.vm) || is_down(node.unit));
            let affected_hosts: Vec<HostIndex> = interrupted_nodes.map(|node| node.host).collect();
            // Nodes on a single host go down together in any grouping, so they rule out no wave.
            affected_hosts.len() <= members.max_interrupted()
                || affected_hosts.iter().all(|host| *host == affected_hosts[0])
        })
    }
}

/// A service that stops during a rolling update.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ServiceOutage {
    /// The service's position in the plan.
    pub service: usize,
    /// The hosts whose patching stops it, ascending.
    pub hosts: Vec<HostIndex>,
    /// Its VMs that are down while it is stopped, ascending.
    pub vms: Vec<VmIndex>,
}

/// The services that have too few running nodes at some time of a schedule that starts from `placement`.
pub fn service_outages(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    schedule: &Schedule,
) -> Vec<ServiceOutage> {
    let services = plan.services.iter().enumerate();
    let outages = services.filter_map(|(index, service)| {
        let members = ServiceNodes::from_plan(plan, cluster, placement, service);
        let spare = members.spare? as usize;
        let node_of = |step: &Step| {
            let index = members.nodes.binary_search_by_key(&step.vm, |node| node.vm);
            index.ok().map(|index| &members.nodes[index])
        };
        let steps = schedule.steps.iter();
        let steps =
            steps.filter(|step| matches!(step.way, MoveKind::Quick(_) | MoveKind::ShutDown(_)));
        let down: Vec<(&Step, &Node)> =
            steps.filter_map(|step| Some((step, node_of(step)?))).collect();
        let (mut hosts, mut vms) = (BTreeSet::new(), BTreeSet::new());
        // The steps are sorted by their start.
        let mut overlapping: Vec<(&Step, &Node)> = Vec::new();
        for (step, node) in down {
            overlapping.retain(|(earlier, _)| earlier.end > step.start);
            overlapping.push((step, node));
            if overlapping.len() > spare {
                hosts.extend(overlapping.iter().map(|(_, node)| node.host));
                vms.extend(overlapping.iter().map(|(_, node)| node.vm));
            }
        }
        (!vms.is_empty()).then(|| ServiceOutage {
            service: index,
            hosts: hosts.into_iter().collect(),
            vms: vms.into_iter().collect(),
        })
    });
    outages.collect()
}
