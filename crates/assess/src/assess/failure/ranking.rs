//! Ranks failures by severity, worst first.
//!
//! The candidates are the failures that the checks report, and a greedy selection of those that
//! cost the most free memory. They are sorted by [`FailureRank`].
//!
//! Invariant: the ranking never changes the verdict. It does not cover every failure set.

use std::cmp::Reverse;

use headroom_model::base::sorting::sort_by_key;
use headroom_model::settings::Effort;
use headroom_solver::cluster::{Dimension, FailureUnit, HostIndex};
use headroom_solver::survival::{Health, Verdict};

use super::{FailureResult, Failures, is_same_host_set};
use crate::scheduler::RestartState;

/// The maximum number of ranked failures, in addition to those that the checks report.
const MAX_CANDIDATES: usize = 64;

/// The severity of a failure, compared field by field in declaration order. All failures from which
/// the cluster recovers have the default, lowest rank.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct FailureRank {
    stops_cluster: bool,
    certainly_leaves_vms_down: bool,
    fails: bool,
    is_capacity_finding: bool,
    is_restart_finding: bool,
    vms_down: usize,
    memory_down: i64,
    host_count: usize,
    first_host: Option<Reverse<HostIndex>>,
}

/// An entry of [`Failures::ranked`].
#[derive(Debug, Clone, PartialEq)]
pub struct RankedFailure {
    /// The hosts that fail, ascending.
    pub hosts: Vec<HostIndex>,
    /// `None` if the checks already prove that the cluster recovers.
    pub result: Option<FailureResult>,
}

impl Failures<'_> {
    /// The number of simultaneous failures to rank. It is the target, or fewer if capacity is
    /// already insufficient for those.
    pub fn ranked_size(&self) -> u32 {
        let level = self.assessment.capacity_in(self.levels).1;
        level.map_or(self.assessment.target(), |level| level.failures).max(1)
    }

    /// The most demanding failures, the worst first. Among equals, the one that leaves least memory is first.
    pub fn ranked(&self) -> Vec<RankedFailure> {
        self.evaluate_and_sort(self.candidates())
    }

    /// The hosts of the worst failure within the target. Empty if the target is 0 or capacity is short already.
    pub fn worst(&self) -> Vec<HostIndex> {
        if self.assessment.target() == 0
            || self.capacity_finding().is_some_and(|set| set.hosts.is_empty())
        {
            return Vec::new();
        }
        let candidates = self.candidates();
        let reported = candidates.iter().filter(|hosts| {
            self.is_reported(hosts).contains(&true) || self.health(hosts).overall() == Health::Lost
        });
        // No other failure can outrank a reported one that leaves VMs down.
        if let Some(first) = self.evaluate_and_sort(reported.cloned().collect()).into_iter().next()
            && first.result.is_some_and(|result| result.rank.certainly_leaves_vms_down)
        {
            return first.hosts;
        }
        let first = self.evaluate_and_sort(candidates).into_iter().next();
        first.map(|failure| failure.hosts).unwrap_or_default()
    }

    /// Whether the checks prove that the cluster recovers from this failure.
    pub fn is_proved_safe(&self, hosts: &[HostIndex]) -> bool {
        self.assessment.capacity_in(self.levels).0 == Verdict::Survives
            && self.restart.state == RestartState::Pass
            && self.ha_blocker().is_none()
            && self.assessment.findings.ha.stuck.is_empty()
            && !self.is_beyond_target(hosts)
            && self.health(hosts).overall() == Health::Kept
    }

    pub(super) fn rank(&self, result: &FailureResult) -> FailureRank {
        if result.verdict == Verdict::Survives {
            return FailureRank::default();
        }
        let (hosts, fails) = (&result.expected.failed, result.verdict == Verdict::Fails);
        let [is_capacity_finding, is_restart_finding] = self.is_reported(hosts);
        let memory =
            result.down.iter().map(|vm| self.cluster().vms[*vm].claim.demand[Dimension::Memory]);
        FailureRank {
            stops_cluster: result.expected.stops(),
            certainly_leaves_vms_down: fails && !result.down.is_empty(),
            fails,
            is_capacity_finding,
            is_restart_finding,
            vms_down: result.down.len(),
            memory_down: memory.fold(0, i64::saturating_add),
            host_count: hosts.len(),
            first_host: hosts.iter().copied().min().map(Reverse),
        }
    }

    /// The failed hosts that the `[capacity, restart]` checks report. Both are `None` without HA,
    /// because those failures are then no worse than others.
    fn reported_failures(&self) -> [Option<&Vec<HostIndex>>; 2] {
        let reported = [
            self.capacity_finding().map(|set| &set.hosts),
            self.restart_finding().map(|finding| &finding.failed),
        ];
        reported.map(|hosts| hosts.filter(|hosts| !hosts.is_empty() && self.ha_blocker().is_none()))
    }

    /// Whether the `[capacity, restart]` checks report the failure of exactly these hosts.
    fn is_reported(&self, hosts: &[HostIndex]) -> [bool; 2] {
        self.reported_failures()
            .map(|reported| reported.is_some_and(|reported| is_same_host_set(reported, hosts)))
    }

    /// Evaluates the candidates that are not proved safe, and sorts all by descending rank. Ties
    /// keep their order.
    fn evaluate_and_sort(&self, candidates: Vec<Vec<HostIndex>>) -> Vec<RankedFailure> {
        let evaluate = |hosts: Vec<HostIndex>| RankedFailure {
            result: (!self.is_proved_safe(&hosts))
                .then(|| self.evaluate_hosts(&hosts, Effort::INTERACTIVE)),
            hosts,
        };
        let mut ranked: Vec<_> = candidates.into_iter().map(evaluate).enumerate().collect();
        sort_by_key(&mut ranked, |(position, failure)| {
            (
                Reverse(failure.result.as_ref().map(|result| result.rank).unwrap_or_default()),
                *position,
            )
        });
        ranked.into_iter().map(|(_, failure)| failure).collect()
    }

    /// The host sets to rank: the reported failures, then each failure unit together with the most
    /// demanding others.
    fn candidates(&self) -> Vec<Vec<HostIndex>> {
        let units = self.units_by_demand();
        let with_others = |unit: &&FailureUnit| {
            let others =
                units.iter().filter(|other| *other != unit).take(self.ranked_size() as usize - 1);
            others.chain([unit]).flat_map(|unit| unit.hosts.clone()).collect()
        };
        let reported = self.reported_failures().into_iter().flatten().cloned();
        let mut candidates = Vec::new();
        for mut hosts in reported.chain(units.iter().take(MAX_CANDIDATES).map(with_others)) {
            sort_by_key(&mut hosts, |host| *host);
            if !candidates.contains(&hosts) {
                candidates.push(hosts);
            }
        }
        candidates
    }

    /// The failure units in descending order of the free memory that their failure costs, and then
    /// of the memory that must restart.
    fn units_by_demand(&self) -> Vec<&FailureUnit> {
        let cluster = self.cluster();
        // For each host, the memory of its VMs as `(while running, to restart)`.
        let mut loads = vec![(0_i64, 0_i64); cluster.hosts.len()];
        for unit in cluster.unit_indices() {
            if let Some(host) = self.placement.host_of(unit) {
                let kind = cluster.kind_of(unit);
                loads[host].0 += kind.running.demand[Dimension::Memory];
                loads[host].1 += kind.restart.demand[Dimension::Memory];
            }
        }
        let mut units: Vec<&FailureUnit> = cluster.failure_units.iter().collect();
        sort_by_key(&mut units, |unit| {
            let (mut free_memory_drop, mut restarting) = (0_i64, 0_i64);
            for host in &unit.hosts {
                let (running, restart) = loads[*host];
                free_memory_drop +=
                    cluster.host(*host).capacity[Dimension::Memory] - running + restart;
                restarting += restart;
            }
            (-free_memory_drop, -restarting, unit.hosts.first().copied())
        });
        units
    }
}
