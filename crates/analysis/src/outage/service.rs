//! Estimates the downtime of a service when a guest, host or site is patched or fails.
//!
//! A service is up as long as enough of its nodes are. After an event, it waits only for as many
//! nodes as it needs:
//!
//! | event | which nodes are down | until |
//! |---|---|---|
//! | a guest is patched, or crashes | this one | it is patched, or the crash is detected and it has booted |
//! | a host is patched | those that cannot move | the host is patched, and they have booted |
//! | a host fails | all that ran there | each has restarted elsewhere, or its host is repaired |
//! | a site fails | the same | the same, if the other sites keep quorum and storage |
//!
//! If enough nodes remain, the downtime lasts only until another guest takes over or a load
//! balancer detects the failure. A *node* is one instance of the service, and `spare` is the number
//! of nodes that may be down simultaneously.
//!
//! Invariant: all services and their alternatives are evaluated on the same simulated failures. The
//! extra nodes and restarts of an alternative are assumed to fit.

mod downtime;
mod nodes;
mod spread;

use std::time::Duration;

pub use downtime::{OPERATOR_RESPONSE, ServiceDowntime, hang_detection, load_balancer_detection};
pub use spread::spread_nodes;

use headroom_assess::assess::{Assessment, Basis};
use headroom_assess::migration::schedule::vms_without_destination;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{Plan, Takeover};
use headroom_model::settings::Effort;
use headroom_model::settings::ranges::Range;
use headroom_model::settings::service::{
    DEFAULT_REPLICA_SECONDS, EffectiveService, can_replicate, is_cluster_aware, is_stateful,
};
use headroom_solver::cluster::{FailureUnit, HostIndex, VmIndex};
use headroom_solver::survival::{ClusterHealth, Health};

use super::interruptions::NO_DOWNTIME;
use super::timeline::{Timeline, simulate_failures, site_timelines};
use downtime::DowntimeModel;
use nodes::PlacedService;
pub use nodes::has_anti_affinity;

/// The effect on a service of its worst site failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SiteFailureOutcome {
    /// Enough nodes remain in the cluster. They take over after this time.
    GoesOn(Range),
    /// Enough nodes remain outside the cluster, provided that they are not in the failed site. They
    /// take over after this time.
    Elsewhere(Range),
    /// Enough VMs restart in another site. The service recovers after this time.
    Restarts(Range),
    /// An operator starts a replica manually.
    Replica {
        /// The maximum data loss (recovery point).
        lost: Duration,
        /// The time until the replica responds (recovery time).
        back: Range,
    },
    /// The service is down until the site recovers or a backup is restored.
    Down,
}

/// The redundancy and downtime of one service.
#[derive(Debug, Clone, PartialEq)]
pub struct ServiceAnswer {
    /// The number of running nodes, including those outside the cluster.
    pub nodes: u32,
    /// How many of them must run.
    pub needed: u32,
    /// The effective settings.
    pub settings: EffectiveService,
    /// Whether the nodes share a type of disk that does not support failover on this platform.
    pub has_wrong_disk: bool,
    /// The number of hosts, fault domains or sites that may fail without the service needing a
    /// restart.
    pub goes_on_after: u32,
    /// The name of a host, fault domain or site that runs more nodes than the service can lose.
    /// `None` if there is none, or if the service has no spare nodes.
    pub stops_with: Option<String>,
    /// Whether the plan specifies where its VMs run, or an anti-affinity rule for them.
    pub is_placed: bool,
    /// The downtime as configured. `None` if too few nodes are running even without a failure.
    pub times: Option<ServiceDowntime>,
    /// The results under each other applicable protection method.
    pub others: Vec<Alternative>,
    /// The effect of the worst site failure.
    pub site: SiteFailureOutcome,
    /// The worst health among site failures that the cluster survives only if its witness or
    /// storage is at a third site. `None` if no failure depends on that.
    pub needs_third_place: Option<ClusterHealth>,
    /// Whether a witness would let the guest cluster lose more nodes, and the plan specifies none.
    pub needs_witness: bool,
}

/// The results for a service under a different protection method.
#[derive(Debug, Clone, PartialEq)]
pub struct Alternative {
    /// The mechanism that takes over when a VM is down.
    pub takeover: Takeover,
    /// The replication interval in seconds, if this alternative adds a replica.
    pub replica_seconds: Option<u32>,
    /// The resulting downtime.
    pub times: ServiceDowntime,
    /// The effect of the worst site failure.
    pub site: SiteFailureOutcome,
}

/// The `spare` value of a hypothetical service that has as many nodes as it needs.
const UNLIMITED_SPARES: u32 = u32::MAX;

/// Failure and drain results that all services share.
struct FailureScenarios {
    /// The failure of each host that runs a service node, or without which the cluster stops.
    hosts: Vec<Timeline>,
    /// The failure of each site. Empty if there are fewer than two sites.
    sites: Vec<Timeline>,
    /// VMs that fit on no other host when theirs is drained.
    unmovable: Vec<VmIndex>,
    /// How many VMs have a replica, which an operator starts one after another.
    replicas: usize,
}

impl FailureScenarios {
    /// See [`ServiceAnswer::needs_third_place`].
    fn third_site_dependency(&self) -> Option<ClusterHealth> {
        let sites = self.sites.iter().map(|site| site.standing);
        let dependent = sites.filter(|site| site.overall() == Health::IfElsewhere);
        dependent.reduce(ClusterHealth::worse)
    }
}

/// Evaluates every service, in the order of the plan.
pub fn services(plan: &Plan, assessment: &Assessment, effort: Effort) -> Vec<ServiceAnswer> {
    if plan.services.is_empty() {
        return Vec::new();
    }
    let services = plan.services.iter();
    let placed_services: Vec<PlacedService> =
        services.map(|service| PlacedService::new(plan, assessment, service)).collect();
    let quorum_and_storage = &assessment.ground;
    let is_relevant = |host: &HostIndex| {
        placed_services.iter().any(|placed| placed.nodes_on(&[*host]) > 0)
            || quorum_and_storage.after_host_failure(*host).overall() == Health::Lost
            || !quorum_and_storage.is_available_without(&[*host])
    };
    let hosts = assessment.cluster.hosts_in_service().filter(is_relevant);
    let scenarios = FailureScenarios {
        hosts: simulate_failures(
            plan,
            assessment.tested_failures(),
            hosts.map(FailureUnit::host),
            effort,
        ),
        sites: site_timelines(plan, assessment, effort).map_or_else(Vec::new, |(_, sites)| sites),
        unmovable: vms_without_destination(&assessment.cluster, &assessment.placement),
        replicas: placed_services
            .iter()
            .filter(|placed| placed.replica_seconds.is_some())
            .map(|placed| placed.nodes.len())
            .sum(),
    };
    placed_services.iter().map(|placed| placed.evaluate(&scenarios)).collect()
}

/// Finds redundant services that have too many nodes on one host, fault domain or site. Returns the
/// index of each service and the name of that location.
pub(crate) fn single_points_of_failure(
    plan: &Plan,
    assessment: &Assessment,
) -> Vec<(usize, String)> {
    let services = plan.services.iter().enumerate();
    let exposed = services.filter_map(|(index, service)| {
        let placed = PlacedService::new(plan, assessment, service);
        Some((index, placed.single_point_of_failure_name()?))
    });
    exposed.collect()
}

impl PlacedService<'_> {
    fn evaluate(&self, scenarios: &FailureScenarios) -> ServiceAnswer {
        let takeover = self.settings.takeover.value;
        let spare = self.spare();
        let model = DowntimeModel::new(self, scenarios);
        let current_spare = spare.unwrap_or_default();
        let site = self.worst_site_failure(&model, (takeover, current_spare), self.replica_seconds);
        ServiceAnswer {
            nodes: self.running(),
            needed: self.needed(),
            settings: self.settings,
            has_wrong_disk: self.has_unsupported_disk,
            goes_on_after: self.failures_tolerated(),
            stops_with: self.single_point_of_failure_name(),
            is_placed: self.assessment.basis == Basis::Given || self.has_anti_affinity,
            times: spare.map(|spare| model.downtime(takeover, spare)),
            others: self.alternatives(&model),
            needs_third_place: scenarios.third_site_dependency(),
            site,
            needs_witness: self.needs_witness(),
        }
    }

    /// Evaluates each other protection method that the plan does not rule out. A stateful service
    /// cannot rely on a load balancer, and a guest cluster needs a cluster-aware application.
    fn alternatives(&self, model: &DowntimeModel) -> Vec<Alternative> {
        let configured = self.settings.takeover.value;
        let is_possible = |takeover: &Takeover| match takeover {
            Takeover::GuestCluster => is_cluster_aware(self.service) != Some(false),
            Takeover::LoadBalancer => is_stateful(self.service) != Some(true),
            Takeover::HostCluster | Takeover::Nothing => true,
        };
        let options = [
            Takeover::Nothing,
            Takeover::HostCluster,
            Takeover::GuestCluster,
            Takeover::LoadBalancer,
        ];
        let options =
            options.into_iter().filter(|takeover| *takeover != configured && is_possible(takeover));
        let options = options.map(|takeover| (takeover, None));
        let can_add_replica =
            self.replica_seconds.is_none() && can_replicate(self.plan, self.service);
        let with_replica =
            can_add_replica.then_some((Takeover::HostCluster, Some(DEFAULT_REPLICA_SECONDS)));
        let options = options.chain(with_replica);
        let to_alternative = |(takeover, replica_seconds): (Takeover, Option<u32>)| {
            let spare = match takeover {
                // Assume enough nodes, each on a separate host.
                Takeover::GuestCluster | Takeover::LoadBalancer => UNLIMITED_SPARES,
                // Without the guest cluster or load balancer, no node takes over from another.
                _ if configured != Takeover::HostCluster && configured != Takeover::Nothing => 0,
                _ => self.spare().unwrap_or_default(),
            };
            let replica = replica_seconds.or(self.replica_seconds);
            Alternative {
                takeover,
                replica_seconds,
                times: model.downtime(takeover, spare),
                site: self.worst_site_failure(model, (takeover, spare), replica),
            }
        };
        options.filter(|_| !self.nodes.is_empty()).map(to_alternative).collect()
    }

    /// The worst outcome of any site failure. A cluster in a single site fails as a whole.
    /// `protection` is the takeover mechanism and the number of spare nodes, and `replica` is the
    /// replication interval in seconds.
    fn worst_site_failure(
        &self,
        model: &DowntimeModel,
        protection: (Takeover, u32),
        replica: Option<u32>,
    ) -> SiteFailureOutcome {
        let severity = |outcome: &SiteFailureOutcome| match outcome {
            SiteFailureOutcome::GoesOn(time) => (0, time.likely),
            SiteFailureOutcome::Elsewhere(time) => (1, time.likely),
            SiteFailureOutcome::Restarts(time) => (2, time.likely),
            SiteFailureOutcome::Replica { .. } | SiteFailureOutcome::Down => (3, Duration::ZERO),
        };
        let failover_time = model.failover_times(protection.0).1;
        let sites = model.scenarios.sites.iter();
        let outcomes =
            sites.map(|failure| self.after_site_failure(failure, model, protection, failover_time));
        let cluster_outcome = || self.after_cluster_outage(protection, failover_time);
        let worst = outcomes.max_by_key(severity).unwrap_or_else(cluster_outcome);
        match (worst, replica) {
            (SiteFailureOutcome::Down, Some(interval)) => SiteFailureOutcome::Replica {
                lost: replica_data_loss(interval),
                back: model.replica_recovery_time(),
            },
            (outcome, _) => outcome,
        }
    }

    /// The outcome if the entire cluster is down, so that only external nodes remain.
    fn after_cluster_outage(
        &self,
        (takeover, spare): (Takeover, u32),
        failover_time: Range,
    ) -> SiteFailureOutcome {
        let is_enough =
            spare > 0 && self.nodes.len() as u32 <= self.spare_in_cluster_outage(takeover, spare);
        if is_enough {
            SiteFailureOutcome::Elsewhere(failover_time)
        } else {
            SiteFailureOutcome::Down
        }
    }

    /// The outcome of one site failure.
    fn after_site_failure(
        &self,
        failure: &Timeline,
        model: &DowntimeModel,
        protection: (Takeover, u32),
        failover_time: Range,
    ) -> SiteFailureOutcome {
        let (takeover, spare) = protection;
        let Ok(restarted) = &failure.restarts else {
            return self.after_cluster_outage(protection, failover_time);
        };
        let failed_nodes = self.nodes_on(&failure.failed.hosts);
        let Some(missing) = failed_nodes.checked_sub(spare).filter(|missing| *missing > 0) else {
            let surviving_nodes = self.nodes.len() as u32 - failed_nodes;
            return if failed_nodes == 0 {
                SiteFailureOutcome::GoesOn(NO_DOWNTIME)
            } else if spare == UNLIMITED_SPARES || surviving_nodes >= self.needed() {
                SiteFailureOutcome::GoesOn(failover_time)
            } else {
                SiteFailureOutcome::Elsewhere(failover_time)
            };
        };
        // The service recovers once the fastest `missing` nodes have restarted.
        let nodes = self.nodes.iter();
        let failed = nodes.filter(|node| failure.failed.hosts.contains(&node.host));
        let restart_times = failed.filter_map(|node| model.restart_time(restarted, node, takeover));
        let mut restart_times: Vec<Range> = restart_times.collect();
        sort_by_key(&mut restart_times, |time| time.likely);
        let last = restart_times.get(missing as usize - 1);
        last.map_or(SiteFailureOutcome::Down, |last| SiteFailureOutcome::Restarts(*last))
    }
}

/// The most data that a replica can lack. One interval of changes is in transit while the next one
/// accumulates.
pub(crate) fn replica_data_loss(interval_seconds: u32) -> Duration {
    Duration::from_secs(2 * u64::from(interval_seconds))
}
