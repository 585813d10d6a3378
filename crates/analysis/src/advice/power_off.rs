//! Finds how many hosts can be powered off overnight, by bisection over a fixed shutdown order.
//!
//! The remaining hosts must meet the target for capacity, quorum and storage. As for hosts to buy,
//! the number is shown by a placement, and one more is proved infeasible. The placement also
//! respects hard and soft anti-affinity rules, separates the nodes of services, and moves no
//! running VM to an incompatible CPU.
//!
//! Invariant: hosts are recommended only if no check is failed or unconfirmed, before or after they
//! are powered off.

mod constraints;
mod order;
mod services;

use headroom_assess::assess::CapacityLevels;
use headroom_assess::assess::checks::Check;
use headroom_assess::assess::checks::Summary;
use headroom_assess::assess::{Assessment, Basis};
use headroom_model::model::{HostGroup, HostState, Plan, QuorumRule, StorageKind, member_name};
use headroom_model::settings::costs::idle_watts;
use headroom_model::settings::{EffectivePolicy, Effort};
use headroom_solver::cluster::{Cluster, HostIndex, Placement};
use headroom_solver::placement::Answer;
use headroom_solver::survival::{ClusterHealth, Health, QuorumAndStorage};

use super::bracket::{Side, bisect};
use super::moves::{Moves, moves_towards};
use super::recommendation::record::moves_to;
use super::recommendation::{Advised, Baseline};
use super::recommendation::{Assessed, Change};
use super::{Bracket, BracketEnd, Trial, quick_effort, surviving_current_placement};
use constraints::Constraints;
pub use constraints::Obstacle;
use order::{defer_needed_hosts, shutdown_order};

/// The hosts that can be powered off together.
#[derive(Debug, Clone)]
pub struct PowerOffAdvice {
    /// The number of hosts in service.
    pub serving: u32,
    /// The number of failures that the remaining hosts must tolerate.
    pub failures: u32,
    /// The names of the hosts to power off. Empty if all must stay on.
    pub hosts: Vec<String>,
    /// Powering off `below` hosts is proved possible, and powering off `above` hosts is ruled out.
    pub found: Bracket,
    /// The plan with the hosts off, and its results. `None` if all must stay on.
    pub then: Option<PoweredOff>,
    /// The state of quorum and storage after the failures, if the hosts in `tried` were off.
    pub too_many: ClusterHealth,
    /// The names of the smallest set of hosts that was ruled out.
    pub tried: Vec<String>,
    /// The total idle power of `hosts` in watts, including cooling.
    pub watts: u64,
    /// The changes that lead to [`PowerOffAdvice::then`].
    pub changes: Vec<Change>,
    /// The moves among those changes in order, with the cluster that they refer to. `None` if all
    /// hosts stay on or there is no current placement.
    pub moves: Option<(Cluster, Moves)>,
}

/// A plan in which the advised hosts are off.
#[derive(Debug, Clone)]
pub struct PoweredOff {
    /// The changed plan.
    pub plan: Plan,
    /// Its assessment.
    pub assessment: Assessment,
    /// Its verdict, whose headline states whether more failures than the target may be tolerated.
    pub summary: Summary,
}

/// Whether the hosts store the VM disks by default, but the plan does not specify how.
pub fn needs_storage_type(plan: &Plan) -> bool {
    plan.storage_kinds().all(|kind| kind == StorageKind::NotTold)
        && EffectivePolicy::from_plan(plan).quorum.value == QuorumRule::DynamicWithPool
}

/// Finds the hosts that can be powered off overnight, and the constraint that rules out the hosts
/// in [`PowerOffAdvice::tried`], if one does.
pub(crate) fn search(
    plan: &Plan,
    current: &Assessment,
    effort: Effort,
) -> Option<(PowerOffAdvice, Option<Obstacle>)> {
    let with_rules = services::with_rules(plan);
    let cluster = headroom_solver::validate::cluster(&with_rules)?;
    let constraints = Constraints::new(&cluster, effort);
    let search = PowerOffSearch {
        original: plan,
        current,
        plan: &with_rules,
        cluster: &cluster,
        quorum_and_storage: QuorumAndStorage::from_cluster(&cluster),
        order: defer_needed_hosts(&cluster, &shutdown_order(&with_rules), &constraints),
        constraints,
        effort,
    };
    let (bracket, verified) = search.find_count();
    let verified = verified.filter(|_| !needs_storage_type(&with_rules));
    let obstacle = bracket.above.as_ref().and_then(|end| search.explain_rejection(end));
    Some((search.advice(bracket, verified), obstacle))
}

/// A power-off after which no check is failed or unconfirmed.
struct Verified {
    result: Advised,
    /// The moves that empty the hosts. `None` if there is no current placement.
    moves: Option<Moves>,
}

/// The search for the number of hosts. A `count` stands for that many hosts from the start of
/// `order`, and a `trial` has those hosts off.
struct PowerOffSearch<'a> {
    /// The user's plan.
    original: &'a Plan,
    /// The assessment of `original`.
    current: &'a Assessment,
    /// The plan with a rule for each redundant service. The remaining fields refer to it.
    plan: &'a Plan,
    cluster: &'a Cluster,
    quorum_and_storage: QuorumAndStorage,
    constraints: Constraints<'a>,
    order: Vec<HostIndex>,
    effort: Effort,
}

impl PowerOffSearch<'_> {
    /// Brackets the count, and verifies its lower end. Verification is slow, so the bisection
    /// includes it only if the first result is rejected.
    fn find_count(&self) -> (Bracket, Option<Verified>) {
        let in_service = self.cluster.hosts_in_service().count() as u32;
        let max_off = in_service
            .saturating_sub(self.cluster.failures.saturating_add(1))
            .min(self.order.len() as u32);
        let verify_lower_end = |bracket: &Bracket| {
            let end = bracket.below.as_ref()?;
            self.verify(end.number, &end.tried)?.ok()
        };
        let bracket = bisect(0, max_off, None, |count, full_effort| self.test(count, full_effort));
        let verified = verify_lower_end(&bracket);
        let proposed = bracket.below.as_ref().map_or(0, |end| end.number);
        if verified.is_some() || proposed == 0 {
            return (bracket, verified);
        }
        let bracket = bisect(0, proposed, None, |count, full_effort| {
            let (side, trial) = self.test(count, full_effort)?;
            let is_rejected =
                side == Side::Below && count > 0 && self.verify(count, &trial)?.is_err();
            Some((if is_rejected { Side::Above } else { side }, trial))
        });
        let verified = verify_lower_end(&bracket);
        (bracket, verified)
    }

    /// The fast test of capacity, quorum, storage and constraints. Feasible counts are `Below`.
    fn test(&self, count: u32, full_effort: bool) -> Option<(Side, Trial)> {
        let effort = if full_effort { self.effort } else { quick_effort(self.effort) };
        let reduced = with_hosts_off(self.plan, &Vec::from_iter(self.members(count)));
        let mut trial = Trial::run(&reduced, self.cluster.failures, effort)?;
        let side = match &trial.answer {
            Answer::Impossible(_) => Side::Above,
            _ if self.health(count, &trial).overall() != Health::Kept => Side::Above,
            _ if self.violated_constraint(count, &trial).is_some() => Side::Above,
            Answer::Placed(_) if count == 0 => Side::Below,
            Answer::Placed(planned) => {
                let planned = self.constraints.placement(&trial.cluster, planned, effort)?;
                trial.answer = Answer::Placed(planned);
                Side::Below
            }
            Answer::Undecided => Side::Undecided,
        };
        Some((side, trial))
    }

    /// Runs all checks, first with only the VMs of those hosts moved, and then with the trial's
    /// placement. Returns `None` if no host is off or no placement can be assessed.
    fn verify(&self, count: u32, trial: &Trial) -> Option<Result<Verified, Check>> {
        let planned = match &trial.answer {
            Answer::Placed(planned) if count > 0 => planned,
            _ => return None,
        };
        let drained = surviving_current_placement(&trial.cluster, self.effort)
            .filter(|planned| self.constraints.are_met(&trial.cluster, &planned.placement));
        let hosts = self.host_names(count);
        let mut concern = None;
        for candidate in drained.iter().chain([planned]) {
            let target = (&trial.cluster, &candidate.placement);
            match assess_power_off(self.original, self.current, &hosts, target, self.effort) {
                Some(Ok(verified)) => return Some(Ok(verified)),
                other => concern = concern.or(other),
            }
        }
        concern
    }

    /// The state of quorum and storage after the failures to tolerate.
    ///
    /// Data copies on hosts that are off overnight are not rebuilt, and the hosts return with their
    /// votes. However, a location with all hosts off also loses any witness or storage in it. The
    /// result is the worse of both views.
    fn health(&self, count: u32, trial: &Trial) -> ClusterHealth {
        let failures = self.cluster.failures;
        let is_off = |host: &HostIndex| self.hosts(count).contains(host);
        let off: Vec<HostIndex> = self.cluster.host_indices().filter(is_off).collect();
        let while_off = self.quorum_and_storage.survives_capped(&off, failures);
        let reduced = QuorumAndStorage::from_cluster(&trial.cluster);
        while_off.worse(reduced.survives_capped(&[], failures))
    }

    fn violated_constraint(&self, count: u32, trial: &Trial) -> Option<Obstacle> {
        self.constraints.obstacle(self.hosts(count), &trial.cluster)
    }

    /// The constraint or check that rules out the upper end of the bracket, if one does.
    fn explain_rejection(&self, end: &BracketEnd) -> Option<Obstacle> {
        self.violated_constraint(end.number, &end.tried).or_else(|| {
            let check = self.verify(end.number, &end.tried)?.err()?;
            Some(Obstacle::Check(check))
        })
    }

    /// Builds the result. Without a verified power-off, all hosts stay on.
    fn advice(&self, bracket: Bracket, verified: Option<Verified>) -> PowerOffAdvice {
        let below = bracket.below.as_ref().filter(|_| verified.is_some());
        let count = below.map_or(0, |end| end.number);
        let above = bracket.above.as_ref();
        let watts = self
            .members(count)
            .map(|(group, _)| idle_watts(self.plan, self.plan.hosts[group].cores.into()));
        let mut advice = PowerOffAdvice {
            serving: self.cluster.hosts_in_service().count() as u32,
            failures: self.cluster.failures,
            hosts: self.host_names(count),
            watts: watts.map(u64::from).sum(),
            too_many: above
                .map_or(ClusterHealth::HEALTHY, |end| self.health(end.number, &end.tried)),
            tried: self.host_names(above.map_or(0, |end| end.number)),
            found: bracket,
            changes: Vec::new(),
            moves: None,
            then: None,
        };
        if let Some(Verified { result, moves }) = verified {
            advice.changes = result.changes().to_vec();
            advice.moves = moves.map(|moves| (self.current.cluster.clone(), moves));
            let (plan, assessment) = (result.plan(), result.assessment());
            let levels = CapacityLevels::search(plan, assessment, self.effort.to_decide(plan));
            let summary = assessment.capacity_only().with_levels(&levels).uncounted_summary();
            advice.then =
                Some(PoweredOff { plan: plan.clone(), assessment: assessment.clone(), summary });
        }
        advice
    }

    fn hosts(&self, count: u32) -> &[HostIndex] {
        &self.order[..count as usize]
    }

    /// The hosts as `(group, member)` indices in the plan.
    fn members(&self, count: u32) -> impl Iterator<Item = (usize, u32)> {
        let hosts = self.hosts(count).iter().map(|host| self.cluster.host(*host));
        hosts.map(|host| (host.group, host.member))
    }

    fn host_names(&self, count: u32) -> Vec<String> {
        let names = self.members(count).map(|(group, member)| {
            let group = &self.plan.hosts[group];
            member_name(&group.name, group.count, member)
        });
        names.collect()
    }
}

/// Assesses the plan with these hosts off and its VMs in this placement. The error is the first
/// failed or unconfirmed check. Returns `None` if the moves cannot be ordered or the changed plan
/// has errors.
fn assess_power_off(
    plan: &Plan,
    current: &Assessment,
    hosts: &[String],
    (reduced, placement): (&Cluster, &Placement),
    effort: Effort,
) -> Option<Result<Verified, Check>> {
    let shutdowns: Vec<Change> =
        hosts.iter().map(|host| Change::PowerOff { host: host.clone() }).collect();
    let mut before = current.summary();
    if before.status.recovers() && current.basis == Basis::Planned {
        // No moves can be listed, so an even spread must pass too.
        before = Assessed::quick(plan, &shutdowns, effort).ok()?.summary().clone();
    }
    if let Some(check) = before.concerns().next() {
        return Some(Err(check.clone()));
    }
    let target = current
        .cluster
        .units
        .iter()
        .map(|unit| placement.host_of(reduced.vms[*unit.vms.first()?].unit?));
    let moves = moves_towards(&current.cluster, &Placement(target.collect()), &current.migration);
    if moves.as_ref().is_some_and(|moves| !moves.stuck.is_empty()) {
        return None;
    }
    let changes = [moves_to(plan, reduced, placement), shutdowns].concat();
    let result = Baseline::new(plan, current, effort).check(changes).ok()?;
    if let Some(concern) = result.after().concerns().next() {
        return Some(Err(concern.clone()));
    }
    Some(Ok(Verified { result: result.advise().ok()?, moves }))
}

/// The plan with these `(group, member)` hosts offline. A group is split into runs of members with
/// the same state.
fn with_hosts_off(plan: &Plan, off: &[(usize, u32)]) -> Plan {
    let mut hosts: Vec<HostGroup> = Vec::new();
    for (index, group) in plan.hosts.iter().enumerate() {
        let is_off = |member: u32| off.contains(&(index, member));
        let mut first = 0;
        while first < group.count {
            let run = (first..group.count).take_while(|member| is_off(*member) == is_off(first));
            let count = run.count() as u32;
            hosts.push(HostGroup {
                name: if count == group.count {
                    group.name.clone()
                } else {
                    member_name(&group.name, group.count, first)
                },
                count,
                state: if is_off(first) { HostState::Offline } else { group.state },
                ..group.clone()
            });
            first += count;
        }
        if group.count == 0 {
            hosts.push(group.clone());
        }
    }
    Plan { hosts, ..plan.clone() }
}
