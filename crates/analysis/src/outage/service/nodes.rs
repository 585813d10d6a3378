//! The running VMs of a service, their hosts, and how many of them it can lose.

use headroom_assess::assess::Assessment;
use headroom_assess::migration::schedule::spare_nodes;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{Plan, Power, RuleKind, Service, Takeover};
use headroom_model::settings::service::{EffectiveService, has_unsupported_disk, replica};
use headroom_solver::cluster::{FailureUnit, HostIndex, VmIndex};
use headroom_solver::cluster::{PlanRules, Rule};
use headroom_solver::survival::Verdict;

use super::UNLIMITED_SPARES;

/// A running VM of a service.
#[derive(Clone, Copy)]
pub(super) struct Node {
    pub(super) vm: VmIndex,
    pub(super) host: HostIndex,
    pub(super) group: usize,
}

/// A service with the hosts of its running VMs.
pub(super) struct PlacedService<'a> {
    /// Whether anti-affinity rules separate all its VMs.
    pub(super) has_anti_affinity: bool,
    pub(super) plan: &'a Plan,
    pub(super) assessment: &'a Assessment,
    pub(super) settings: EffectiveService,
    pub(super) nodes: Vec<Node>,
    /// The number of its VMs, running or not.
    pub(super) vm_count: u32,
    /// The replication interval in seconds. `None` if there is no replica, or the specified one is
    /// not supported.
    pub(super) replica_seconds: Option<u32>,
    /// Whether the nodes share a type of disk that does not support failover on this platform.
    pub(super) has_unsupported_disk: bool,
    /// Whether the guest cluster has a witness, if specified.
    pub(super) has_witness: Option<bool>,
    /// The service as specified in the plan.
    pub(super) service: &'a Service,
}

impl<'a> PlacedService<'a> {
    pub(super) fn new(
        plan: &'a Plan,
        assessment: &'a Assessment,
        service: &'a Service,
    ) -> PlacedService<'a> {
        let members: Vec<Vec<u32>> = plan.vms.iter().map(|group| service.members(group)).collect();
        let mut nodes = Vec::new();
        for (index, vm) in assessment.cluster.vms.iter().enumerate() {
            let host = vm.unit.and_then(|unit| assessment.placement.host_of(unit));
            let is_member = members[vm.group].binary_search(&vm.member).is_ok();
            let runs = is_member && plan.vms[vm.group].power == Power::Running;
            if let Some(host) = host.filter(|_| runs) {
                nodes.push(Node { vm: VmIndex(index as u32), host, group: vm.group });
            }
        }
        let mut settings = EffectiveService::from_service(service);
        let has_unsupported_disk = has_unsupported_disk(plan, service);
        if has_unsupported_disk {
            settings = without_node_failover(settings);
        }
        PlacedService {
            has_anti_affinity: has_anti_affinity(plan, service),
            replica_seconds: replica(plan, service).unwrap_or_default(),
            has_unsupported_disk,
            has_witness: service.has_witness,
            service,
            plan,
            assessment,
            settings,
            nodes,
            vm_count: members.iter().map(|members| members.len() as u32).sum(),
        }
    }

    /// The number of running nodes, including those outside the cluster.
    pub(super) fn running(&self) -> u32 {
        let external_nodes = self.settings.elsewhere.value;
        external_nodes.saturating_add(self.nodes.len() as u32)
    }

    /// The number of nodes that must run, at least 1. Without a value in the settings, all are
    /// needed.
    pub(super) fn needed(&self) -> u32 {
        let total = self.settings.elsewhere.value.saturating_add(self.vm_count);
        self.settings.needed.value.unwrap_or(total).max(1)
    }

    /// The number of nodes that may be down simultaneously. `None` if too few are running.
    ///
    /// A guest cluster also needs quorum. With an even number of nodes it is assumed to have a
    /// witness, unless the plan specifies that it has none.
    pub(super) fn spare(&self) -> Option<u32> {
        self.spare_with_witness(self.has_witness != Some(false))
    }

    /// Whether fewer nodes may be down without a witness, and none is specified.
    pub(super) fn needs_witness(&self) -> bool {
        self.has_witness != Some(true)
            && self.spare_with_witness(false) < self.spare_with_witness(true)
    }

    fn spare_with_witness(&self, witness: bool) -> Option<u32> {
        self.spare_by(self.settings.takeover.value, self.needed(), witness)
    }

    fn spare_by(&self, takeover: Takeover, needed: u32, witness: bool) -> Option<u32> {
        spare_nodes(takeover, self.running(), needed, witness)
    }

    /// The number of nodes that may be down when the entire cluster stops.
    ///
    /// [`UNLIMITED_SPARES`] assumes extra nodes only inside the cluster. In that case, the result
    /// is all nodes in the cluster if the existing external nodes suffice, and 0 otherwise.
    pub(super) fn spare_in_cluster_outage(&self, takeover: Takeover, spare: u32) -> u32 {
        if spare != UNLIMITED_SPARES {
            return spare;
        }
        let needed = self.service.needed.unwrap_or(1).max(1);
        let spare = self.spare_by(takeover, needed, self.has_witness != Some(false));
        let cluster_nodes = self.nodes.len() as u32;
        if spare.is_some_and(|spare| spare >= cluster_nodes) { cluster_nodes } else { 0 }
    }

    /// How many of its VMs run on these hosts.
    pub(super) fn nodes_on(&self, hosts: &[HostIndex]) -> u32 {
        let nodes = self.nodes.iter();
        nodes.filter(|node| hosts.contains(&node.host)).count() as u32
    }

    /// The first host, or else fault domain or site, that runs more nodes than the service can
    /// lose. `None` also if the service has no spare nodes.
    pub(super) fn single_point_of_failure(&self) -> Option<FailureUnit> {
        let spare = self.spare().filter(|spare| *spare > 0)?;
        let cluster = &self.assessment.cluster;
        let hosts = cluster.hosts_in_service().map(FailureUnit::host);
        let mut units = hosts.chain(cluster.failure_units.iter().cloned());
        units.find(|unit| self.nodes_on(&unit.hosts) > spare)
    }

    /// The name of that host, fault domain or site.
    pub(super) fn single_point_of_failure_name(&self) -> Option<String> {
        let FailureUnit { name, hosts } = self.single_point_of_failure()?;
        let host = |host: &HostIndex| self.assessment.cluster.host_name(*host);
        name.or_else(|| hosts.first().map(host))
    }

    /// The largest number of failures that always leaves enough nodes, as well as quorum and
    /// storage.
    pub(super) fn failures_tolerated(&self) -> u32 {
        let units = self.assessment.cluster.failure_units.iter();
        let mut nodes_per_unit: Vec<u32> = units.map(|unit| self.nodes_on(&unit.hosts)).collect();
        sort_by_key(&mut nodes_per_unit, |vms| std::cmp::Reverse(*vms));
        let mut remaining_spare = self.spare().unwrap_or_default();
        let survived = nodes_per_unit.iter().zip(1..).take_while(|(vms, failures)| {
            let is_enough = remaining_spare >= **vms && **vms > 0;
            remaining_spare = remaining_spare.saturating_sub(**vms);
            let health = self.assessment.ground.after(*failures);
            is_enough && health.and(Verdict::Survives) == Verdict::Survives
        });
        survived.count() as u32
    }
}

/// Changes the settings so that no node takes over from another. VMs only restart, and by default
/// all are needed.
pub(super) fn without_node_failover(mut settings: EffectiveService) -> EffectiveService {
    settings.takeover.value = Takeover::HostCluster;
    if settings.needed.is_default() {
        settings.needed.value = None;
    }
    settings
}

/// Whether anti-affinity separates every two VMs of a service.
pub fn has_anti_affinity(plan: &Plan, service: &Service) -> bool {
    let sizes = plan.vms.iter().map(|group| service.members(group).len());
    let groups: Vec<(usize, usize)> = sizes.enumerate().filter(|(_, vms)| *vms > 0).collect();
    if groups.iter().map(|(_, vms)| vms).sum::<usize>() < 2 {
        return true;
    }
    let rules = PlanRules::from_plan(plan);
    let anti_affinity_rules = |group: usize| {
        let group_rules = rules.for_vm_group(group);
        group_rules.filter(|rule| rule.kind == RuleKind::AntiAffinity)
    };
    let covers = |rule: &Rule, group: usize| rule.groups.binary_search(&group).is_ok();
    let covers_all = |rule: &Rule| groups.iter().all(|(group, _)| covers(rule, *group));
    let covers_pairs = |(group, vms): &(usize, usize)| {
        let mut others = groups.iter().filter(|(other, _)| other != group || *vms > 1);
        others.all(|(other, _)| anti_affinity_rules(*group).any(|rule| covers(rule, *other)))
    };
    anti_affinity_rules(groups[0].0).any(covers_all) || groups.iter().all(covers_pairs)
}
