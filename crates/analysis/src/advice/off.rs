//! Finds how many hosts can be powered off overnight.
//!
//! The remaining hosts must meet the target for capacity, quorum and storage. As for hosts to buy,
//! the number is shown by a placement, and one more is proved infeasible. The placement also
//! respects hard and soft anti-affinity rules, separates the nodes of services, and moves no
//! running VM to an incompatible CPU. No check may get worse, and none may be failed or unconfirmed now.

mod constraints;
mod services;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::enclose::{Side, enclose};
use super::judge::current;
use super::moves::{Moves, moves_towards};
use super::recommendation::difference::moves_to;
use super::recommendation::{Change, Recommendation};
use super::{At, Enclosed, Tried, as_it_is, quick};
use crate::assess::checks::Check;
use crate::assess::{Answers, Basis};
use crate::base::sorting::sort_by;
use crate::cluster::{Cluster, HostIndex, Placement};
use crate::model::{HostGroup, HostState, Plan, Power, QuorumRule, StorageKind, member_name};
use crate::packing::budget;
use crate::placement::Answer;
use crate::settings::costs::idle_watts;
use crate::settings::{Effort, PolicyInForce};
use crate::survival::{ClusterHealth, Health, QuorumAndStorage};
use constraints::Constraints;
#[doc(hidden)]
pub use constraints::Obstacle;

/// Hosts that may be off together.
#[derive(Debug, Clone)]
pub struct Off {
    /// Hosts in service.
    pub serving: u32,
    /// Failures to tolerate meanwhile.
    pub failures: u32,
    /// The hosts that may be off; empty: none may.
    pub hosts: Vec<String>,
    /// Below: a number that certainly may be off. Above: one that certainly may not.
    pub found: Enclosed,
    /// The plan in which they are off, and what is known about it; `None`: none may be.
    pub then: Option<(Plan, Answers)>,
    /// What a number of hosts that is too many leaves of votes and data.
    pub too_many: ClusterHealth,
    /// The hosts with which one more, or a few more, would be off.
    pub tried: Vec<String>,
    /// What they draw together while nothing runs on them, their cooling included, in watts.
    pub watts: u64,
    /// The changes that lead to [`Off::then`].
    pub changes: Vec<Change>,
    /// The moves among them in their order, with the cluster that they refer to. `None` also without a current placement.
    pub moves: Option<(Cluster, Moves)>,
}

/// Which hosts may be off at night; nothing if the plan has errors.
///
/// ```
/// use headroom::advice::off::off;
/// use headroom::settings::Effort;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// // Seven hosts of 64 GiB, and VMs that fill two.
/// let mut plan = Plan::empty("Branch office", PlatformId::HyperV2022);
/// plan.hosts.push(HostGroup { count: 7, ..HostGroup::new("node1", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 10, ..VmGroup::new("vm", Memory::from_gib(10), 2) });
/// plan.policy.tolerate = Some(1);
/// let off = off(&plan, Effort::THOROUGH).ok_or("the plan has errors")?;
/// assert_eq!(off.hosts.len(), 4);
/// # Ok::<(), &str>(())
/// ```
pub fn off(plan: &Plan, effort: Effort) -> Option<Off> {
    budget::shared(effort, || {
        search(plan, &current(plan, effort).answers?, effort)
    })
    .map(|(off, _)| off)
}

/// Whether the hosts store the VM disks by default, but the plan does not specify how.
#[doc(hidden)]
pub fn needs_storage_type(plan: &Plan) -> bool {
    plan.storage_kinds()
        .all(|kind| kind == StorageKind::NotTold)
        && PolicyInForce::of(plan).quorum.value == QuorumRule::DynamicWithPool
}

/// The result of [`off`], and the constraint that rules out the hosts in [`Off::tried`], if one does.
pub(crate) fn search(
    plan: &Plan,
    now: &Answers,
    effort: Effort,
) -> Option<(Off, Option<Obstacle>)> {
    let original = plan;
    let plan = &services::with_rules(plan);
    let cluster = crate::validate::cluster(plan)?;
    let failures = cluster.failures;
    let ground = QuorumAndStorage::of(&cluster);
    let serving = cluster.hosts_in_service().count() as u32;
    let constraints = Constraints::of(&cluster, effort);
    let out = needed_last(&cluster, &order(plan), &constraints);
    let hosts = out.iter().map(|host| cluster.host(*host));
    let order: Vec<(usize, u32)> = hosts.map(|host| (host.group, host.member)).collect();
    let obstacle =
        |count: u32, tried: &Tried| constraints.obstacle(&out[..count as usize], &tried.cluster);
    let name = |at: &(usize, u32)| {
        let group = &plan.hosts[at.0];
        member_name(&group.name, group.count, at.1)
    };
    // Copies on hosts that are off for a night are not rebuilt, and these hosts come back with their votes.
    // But a place in which none stays on has taken along what stands there.
    let standing = |count: u32, tried: &Tried| {
        let off = &out[..count as usize];
        let off = cluster.host_indices().filter(|host| off.contains(host));
        let for_a_night = ground.survives_beside(&off.collect::<Vec<HostIndex>>(), failures);
        for_a_night.worse(QuorumAndStorage::of(&tried.cluster).survives_beside(&[], failures))
    };
    let most = serving
        .saturating_sub(failures.saturating_add(1))
        .min(order.len() as u32);
    let ask = |count: u32, closely: bool| {
        let effort = if closely { effort } else { quick(effort) };
        let mut tried = Tried::of(&without(plan, &order[..count as usize]), failures, effort)?;
        // Of hosts to buy few are too few; here few may be off.
        let side = match &tried.answer {
            Answer::Impossible(_) => Side::Above,
            _ if standing(count, &tried).footing() != Health::Kept => Side::Above,
            _ if obstacle(count, &tried).is_some() => Side::Above,
            Answer::Placed(_) if count == 0 => Side::Below,
            Answer::Placed(found) => {
                tried.answer =
                    Answer::Placed(constraints.placement(&tried.cluster, found, effort)?);
                Side::Below
            }
            Answer::Undecided => Side::Open,
        };
        Some((side, tried))
    };
    let judge = |count: u32, tried: &Tried| {
        let Answer::Placed(found) = &tried.answer else {
            return None;
        };
        let drained = as_it_is(&tried.cluster, effort)
            .filter(|one| constraints.are_met(&tried.cluster, &one.placement));
        let hosts: Vec<String> = order[..count as usize].iter().map(name).collect();
        let mut concern = None;
        for candidate in drained.iter().chain([found]) {
            match power_off(
                original,
                now,
                &hosts,
                (&tried.cluster, &candidate.placement),
                effort,
            ) {
                Some(Ok(result)) => return Some(Ok(result)),
                other => concern = concern.or(other),
            }
        }
        concern
    };
    let judge_end = |end: &Option<At>| {
        let at = end.as_ref().filter(|at| at.number > 0)?;
        judge(at.number, &at.tried)
    };
    // Judging takes an assessment, so the search judges each number only if its first result is rejected.
    let mut found = enclose(0, most, None, ask);
    let mut then = judge_end(&found.below);
    if let (Some(Err(_)) | None, Some(rejected @ At { number: 1.., .. })) = (&then, &found.below) {
        found = enclose(0, rejected.number, None, |count, closely| {
            match ask(count, closely)? {
                (Side::Below, tried) if count > 0 && judge(count, &tried)?.is_err() => {
                    Some((Side::Above, tried))
                }
                other => Some(other),
            }
        });
        then = judge_end(&found.below);
    }
    let then = then
        .and_then(Result::ok)
        .filter(|_| !needs_storage_type(plan));
    let count = found
        .below
        .as_ref()
        .filter(|_| then.is_some())
        .map_or(0, |at| at.number as usize);
    let above = found.above.as_ref();
    let too_many = above.map_or(0, |at| at.number);
    let chosen = &order[..count];
    let obstacle = above.and_then(|at| {
        let is_placed = matches!(at.tried.answer, Answer::Placed(_));
        let by_check = || judge_end(&found.above)?.err().map(Obstacle::Check);
        obstacle(at.number, &at.tried).or_else(|| is_placed.then(by_check)?)
    });
    let off = Off {
        serving,
        failures,
        hosts: chosen.iter().map(name).collect(),
        changes: then
            .as_ref()
            .map(|(result, _)| result.changes.clone())
            .unwrap_or_default(),
        moves: then
            .as_ref()
            .and_then(|(_, moves)| Some((now.cluster.clone(), moves.clone()?))),
        then: then.map(|(result, _)| (result.plan, result.answers)),
        watts: chosen
            .iter()
            .map(|at| u64::from(idle_watts(plan, plan.hosts[at.0].cores.into())))
            .sum(),
        too_many: above.map_or(ClusterHealth::FIRM, |at| standing(at.number, &at.tried)),
        tried: order[..too_many as usize].iter().map(name).collect(),
        found,
    };
    Some((off, obstacle))
}

/// The hosts of `order`, with those at the end that a constraint needs once the earlier ones are off.
fn needed_last(
    cluster: &Cluster,
    order: &[(usize, u32)],
    constraints: &Constraints,
) -> Vec<HostIndex> {
    let hosts = cluster.hosts.iter().map(|host| (host.group, host.member));
    let indices: BTreeMap<(usize, u32), HostIndex> = hosts.zip(cluster.host_indices()).collect();
    let (mut off, mut needed) = (Vec::new(), Vec::new());
    for host in order.iter().filter_map(|at| indices.get(at)) {
        off.push(*host);
        if constraints.shortage(&off).is_some() {
            needed.extend(off.pop());
        }
    }
    off.extend(needed);
    off
}

/// Assesses the plan with these hosts off and its VMs in this placement. `None`: the moves have no order.
fn power_off(
    plan: &Plan,
    now: &Answers,
    hosts: &[String],
    (night, placement): (&Cluster, &Placement),
    effort: Effort,
) -> Option<Result<(Recommendation, Option<Moves>), Check>> {
    let off: Vec<Change> = hosts
        .iter()
        .map(|host| Change::PowerOff { host: host.clone() })
        .collect();
    let mut before = now.summary();
    if before.status.recovers() && now.basis == Basis::Planned {
        // No moves can be listed, so an even spread must pass too.
        before = Recommendation::checked(plan, off.clone(), effort)
            .ok()?
            .summary;
    }
    if let Some(check) = before.concerns().next() {
        return Some(Err(check.clone()));
    }
    let target = now
        .cluster
        .units
        .iter()
        .map(|unit| placement.host_of(night.vms[*unit.vms.first()?].unit?));
    let moves = moves_towards(&now.cluster, &Placement(target.collect()), &now.migration);
    if moves.as_ref().is_some_and(|moves| !moves.stuck.is_empty()) {
        return None;
    }
    let result = Recommendation::new(
        plan,
        [moves_to(plan, night, placement), off].concat(),
        effort,
    )
    .ok()?;
    let concern = result.summary.concerns().next().cloned();
    Some(concern.map_or(Ok((result, moves)), Err))
}

/// A host that may be switched off; the least one is the first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Candidate {
    /// Of the VMs that may run on some hosts only, among them this one: among how many hosts the one with the fewest
    /// can choose.
    choices: Reverse<usize>,
    /// Its memory, in KiB.
    memory: u64,
    /// The memory of the VMs there.
    runs: u64,
    /// Its group and its number there.
    at: Reverse<(usize, u32)>,
}

/// Hosts of a site or a fault domain that are on.
#[derive(Default)]
struct Place {
    /// Their memory together.
    memory: u64,
    hosts: Vec<Candidate>,
}

/// Hosts in service that no VM is bound to, each as its group and its number there, in the order in which they are switched off: from the
/// place with most memory first, so that sites stay balanced, and there the one that runs least.
fn order(plan: &Plan) -> Vec<(usize, u32)> {
    let mut running: BTreeMap<&str, u64> = BTreeMap::new();
    let mut has_to_stay: BTreeSet<&str> = BTreeSet::new();
    for vm in &plan.vms {
        for member in 0..vm.count {
            if let Some(host) = vm.current_host(member) {
                if vm.is_bound() && vm.power == Power::Running {
                    has_to_stay.insert(host);
                }
                let memory = running.entry(host).or_default();
                *memory = memory.saturating_add(vm.memory.assigned().kib());
            }
        }
    }
    let choices = choices(plan);
    let mut places: BTreeMap<(&Option<String>, &Option<String>), Place> = BTreeMap::new();
    let groups = plan.hosts.iter().enumerate();
    for (at, group) in groups.filter(|(_, group)| group.state == HostState::InService) {
        let place = places
            .entry((&group.site, &group.fault_domain))
            .or_default();
        for member in 0..group.count {
            let name = member_name(&group.name, group.count, member);
            if has_to_stay.contains(name.as_str()) {
                continue;
            }
            let runs = running.get(name.as_str()).copied().unwrap_or_default();
            let memory = group.memory.kib();
            place.memory = place.memory.saturating_add(memory);
            place.hosts.push(Candidate {
                choices: Reverse(choices.get(&name).copied().unwrap_or(usize::MAX)),
                memory,
                runs,
                at: Reverse((at, member)),
            });
        }
    }
    for place in places.values_mut() {
        // The last one is taken first.
        sort_by(&mut place.hosts, |one, other| other.cmp(one));
    }
    let mut order = Vec::new();
    let fullest = |places: &mut BTreeMap<_, Place>| {
        let all = places.values_mut().filter(|place| !place.hosts.is_empty());
        let place = all.max_by_key(|place| place.memory)?;
        let host = place.hosts.pop()?;
        place.memory = place.memory.saturating_sub(host.memory);
        Some(host.at.0)
    };
    while let Some(host) = fullest(&mut places) {
        order.push(host);
    }
    order
}

/// For each host that some VMs need, because they may not run anywhere: among how many hosts the one with the fewest
/// can choose. Owners, copies of disks and parts of GPUs limit them.
fn choices(plan: &Plan) -> BTreeMap<String, usize> {
    let members = |group: &HostGroup| {
        let (name, count) = (group.name.clone(), group.count);
        (0..count).map(move |member| member_name(&name, count, member))
    };
    let serving = plan.hosts.iter();
    let serving = serving.filter(|group| group.state == HostState::InService);
    let with_gpu = serving.filter(|group| group.gpu_parts.is_some_and(|parts| parts > 0));
    let with_gpu: Vec<String> = with_gpu.flat_map(members).collect();
    let mut fewest: BTreeMap<String, usize> = BTreeMap::new();
    for vm in plan.vms.iter().filter(|vm| vm.power == Power::Running) {
        let with_copy: BTreeSet<String> = match vm.copies_on.as_slice() {
            [] => BTreeSet::new(),
            copies => vm.current_hosts.iter().chain(copies).cloned().collect(),
        };
        let with_copy: Vec<String> = with_copy.into_iter().collect();
        let with_gpu: &[String] = if vm.gpu_parts > 0 { &with_gpu } else { &[] };
        for hosts in [&*vm.usable_hosts(), &with_copy, with_gpu] {
            for host in hosts {
                let least = fewest.entry(host.clone()).or_insert(usize::MAX);
                *least = hosts.len().min(*least);
            }
        }
    }
    fewest
}

/// The plan with these hosts off. A group of which some are off becomes several.
fn without(plan: &Plan, off: &[(usize, u32)]) -> Plan {
    let mut hosts: Vec<HostGroup> = Vec::new();
    for (at, group) in plan.hosts.iter().enumerate() {
        let is_off = |member: u32| off.contains(&(at, member));
        let mut first = 0;
        while first < group.count {
            let alike = (first..group.count).take_while(|member| is_off(*member) == is_off(first));
            let count = alike.count() as u32;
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
