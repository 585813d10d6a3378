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

use super::bracket::{Side, bisect};
use super::judge::assess_current;
use super::moves::{Moves, moves_towards};
use super::recommendation::difference::moves_to;
use super::recommendation::{Change, Recommendation};
use super::{Bracket, BracketEnd, Trial, quick_effort, surviving_current_placement};
use crate::assess::checks::Check;
use crate::assess::{Answers, Basis};
use crate::cluster::{Cluster, HostIndex, Placement};
use crate::model::{HostGroup, HostState, Plan, QuorumRule, StorageKind, member_name};
use crate::packing::budget;
use crate::placement::Answer;
use crate::settings::costs::idle_watts;
use crate::settings::{EffectivePolicy, Effort};
use crate::survival::{ClusterHealth, Health, QuorumAndStorage};
use constraints::Constraints;
#[doc(hidden)]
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
    /// The plan with the hosts off, and its assessment. `None` if all must stay on.
    pub then: Option<(Plan, Answers)>,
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

/// Finds the hosts that can be powered off overnight. Returns `None` if the plan has errors.
///
/// ```
/// use headroom::advice::power_off::hosts_to_power_off;
/// use headroom::settings::Effort;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Seven hosts of 64 GiB, and VMs that fill two.
/// let mut plan = Plan::empty("Branch office", PlatformId::HyperV2022);
/// plan.hosts.push(HostGroup { count: 7, ..HostGroup::new("node1", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 10, ..VmGroup::new("vm", Memory::from_gib(10), 2) });
/// plan.policy.tolerate = Some(1);
/// let off = hosts_to_power_off(&plan, Effort::THOROUGH).ok_or("the plan has errors")?;
/// assert_eq!(off.hosts.len(), 4);
/// # Ok::<(), &str>(())
/// ```
pub fn hosts_to_power_off(plan: &Plan, effort: Effort) -> Option<PowerOffAdvice> {
    budget::shared(effort, || {
        search(plan, &assess_current(plan, effort).answers?, effort)
    })
    .map(|(advice, _)| advice)
}

/// Whether the hosts store the VM disks by default, but the plan does not specify how.
#[doc(hidden)]
pub fn needs_storage_type(plan: &Plan) -> bool {
    plan.storage_kinds()
        .all(|kind| kind == StorageKind::NotTold)
        && EffectivePolicy::from_plan(plan).quorum.value == QuorumRule::DynamicWithPool
}

/// The result of [`hosts_to_power_off`], and the constraint that rules out the hosts in
/// [`PowerOffAdvice::tried`], if one does.
pub(crate) fn search(
    plan: &Plan,
    current: &Answers,
    effort: Effort,
) -> Option<(PowerOffAdvice, Option<Obstacle>)> {
    let original = plan;
    let plan = &services::with_rules(plan);
    let cluster = crate::validate::cluster(plan)?;
    let failures = cluster.failures;
    let quorum_and_storage = QuorumAndStorage::from_cluster(&cluster);
    let in_service = cluster.hosts_in_service().count() as u32;
    let constraints = Constraints::new(&cluster, effort);
    let candidates = defer_needed_hosts(&cluster, &shutdown_order(plan), &constraints);
    let hosts = candidates.iter().map(|host| cluster.host(*host));
    let order: Vec<(usize, u32)> = hosts.map(|host| (host.group, host.member)).collect();
    let obstacle = |count: u32, trial: &Trial| {
        constraints.obstacle(&candidates[..count as usize], &trial.cluster)
    };
    let host_name = |host_id: &(usize, u32)| {
        let group = &plan.hosts[host_id.0];
        member_name(&group.name, group.count, host_id.1)
    };
    // Data copies on hosts that are off overnight are not rebuilt, and the hosts return with their
    // votes. However, a location with all hosts off also loses any witness or storage in it. Take
    // the worse of both views.
    let health = |count: u32, trial: &Trial| {
        let off = &candidates[..count as usize];
        let off = cluster.host_indices().filter(|host| off.contains(host));
        let while_off =
            quorum_and_storage.survives_capped(&off.collect::<Vec<HostIndex>>(), failures);
        while_off
            .worse(QuorumAndStorage::from_cluster(&trial.cluster).survives_capped(&[], failures))
    };
    let max_off = in_service
        .saturating_sub(failures.saturating_add(1))
        .min(order.len() as u32);
    // The fast test of capacity, quorum, storage and constraints, with the first `count` hosts off.
    let test_count = |count: u32, full_effort: bool| {
        let effort = if full_effort {
            effort
        } else {
            quick_effort(effort)
        };
        let mut trial = Trial::run(
            &with_hosts_off(plan, &order[..count as usize]),
            failures,
            effort,
        )?;
        // Unlike in a purchase, the small counts are the feasible ones.
        let side = match &trial.answer {
            Answer::Impossible(_) => Side::Above,
            _ if health(count, &trial).overall() != Health::Kept => Side::Above,
            _ if obstacle(count, &trial).is_some() => Side::Above,
            Answer::Placed(_) if count == 0 => Side::Below,
            Answer::Placed(planned) => {
                trial.answer =
                    Answer::Placed(constraints.placement(&trial.cluster, planned, effort)?);
                Side::Below
            }
            Answer::Undecided => Side::Undecided,
        };
        Some((side, trial))
    };
    // The full assessment. It first tries to move only the VMs of those hosts, and then the trial's
    // placement.
    let verify = |count: u32, trial: &Trial| {
        let Answer::Placed(planned) = &trial.answer else {
            return None;
        };
        let drained = surviving_current_placement(&trial.cluster, effort)
            .filter(|planned| constraints.are_met(&trial.cluster, &planned.placement));
        let hosts: Vec<String> = order[..count as usize].iter().map(host_name).collect();
        let mut concern = None;
        for candidate in drained.iter().chain([planned]) {
            match assess_power_off(
                original,
                current,
                &hosts,
                (&trial.cluster, &candidate.placement),
                effort,
            ) {
                Some(Ok(result)) => return Some(Ok(result)),
                other => concern = concern.or(other),
            }
        }
        concern
    };
    let verify_end = |end: &Option<BracketEnd>| {
        let end = end.as_ref().filter(|end| end.number > 0)?;
        verify(end.number, &end.tried)
    };
    // Verification is slow, so the search includes it for each count only if the first result is
    // rejected.
    let mut bracket = bisect(0, max_off, None, test_count);
    let mut verified = verify_end(&bracket.below);
    if let (Some(Err(_)) | None, Some(rejected @ BracketEnd { number: 1.., .. })) =
        (&verified, &bracket.below)
    {
        bracket = bisect(
            0,
            rejected.number,
            None,
            |count, full_effort| match test_count(count, full_effort)? {
                (Side::Below, trial) if count > 0 && verify(count, &trial)?.is_err() => {
                    Some((Side::Above, trial))
                }
                other => Some(other),
            },
        );
        verified = verify_end(&bracket.below);
    }
    let verified = verified
        .and_then(Result::ok)
        .filter(|_| !needs_storage_type(plan));
    let count = bracket
        .below
        .as_ref()
        .filter(|_| verified.is_some())
        .map_or(0, |end| end.number as usize);
    let above = bracket.above.as_ref();
    let too_many = above.map_or(0, |end| end.number);
    let chosen = &order[..count];
    let obstacle = above.and_then(|end| {
        let is_placed = matches!(end.tried.answer, Answer::Placed(_));
        let by_check = || verify_end(&bracket.above)?.err().map(Obstacle::Check);
        obstacle(end.number, &end.tried).or_else(|| is_placed.then(by_check)?)
    });
    let advice = PowerOffAdvice {
        serving: in_service,
        failures,
        hosts: chosen.iter().map(host_name).collect(),
        changes: verified
            .as_ref()
            .map(|(result, _)| result.changes.clone())
            .unwrap_or_default(),
        moves: verified
            .as_ref()
            .and_then(|(_, moves)| Some((current.cluster.clone(), moves.clone()?))),
        then: verified.map(|(result, _)| (result.plan, result.answers)),
        watts: chosen
            .iter()
            .map(|host_id| u64::from(idle_watts(plan, plan.hosts[host_id.0].cores.into())))
            .sum(),
        too_many: above.map_or(ClusterHealth::HEALTHY, |end| health(end.number, &end.tried)),
        tried: order[..too_many as usize].iter().map(host_name).collect(),
        found: bracket,
    };
    Some((advice, obstacle))
}

/// Assesses the plan with these hosts off and its VMs in this placement. The error is the first
/// failed or unconfirmed check. Returns `None` if the moves cannot be ordered or the changed plan
/// has errors.
fn assess_power_off(
    plan: &Plan,
    current: &Answers,
    hosts: &[String],
    (reduced, placement): (&Cluster, &Placement),
    effort: Effort,
) -> Option<Result<(Recommendation, Option<Moves>), Check>> {
    let shutdowns: Vec<Change> = hosts
        .iter()
        .map(|host| Change::PowerOff { host: host.clone() })
        .collect();
    let mut before = current.summary();
    if before.status.recovers() && current.basis == Basis::Planned {
        // No moves can be listed, so an even spread must pass too.
        before = Recommendation::checked(plan, shutdowns.clone(), effort)
            .ok()?
            .summary;
    }
    if let Some(check) = before.concerns().next() {
        return Some(Err(check.clone()));
    }
    let target = current
        .cluster
        .units
        .iter()
        .map(|unit| placement.host_of(reduced.vms[*unit.vms.first()?].unit?));
    let moves = moves_towards(
        &current.cluster,
        &Placement(target.collect()),
        &current.migration,
    );
    if moves.as_ref().is_some_and(|moves| !moves.stuck.is_empty()) {
        return None;
    }
    let result = Recommendation::new(
        plan,
        [moves_to(plan, reduced, placement), shutdowns].concat(),
        effort,
    )
    .ok()?;
    let concern = result.summary.concerns().next().cloned();
    Some(concern.map_or(Ok((result, moves)), Err))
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
                state: if is_off(first) {
                    HostState::Offline
                } else {
                    group.state
                },
                ..group.clone()
            });
            first += count;
        }
        if group.count == 0 {
            hosts.push(group.clone());
        }
    }
    Plan {
        hosts,
        ..plan.clone()
    }
}
