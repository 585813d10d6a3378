//! Finds the placement rules that make a plan unsafe.
//!
//! A rule is blocking if the plan would be safe without it. Each rule is removed in turn. If no
//! single rule is blocking, all are removed together, and a deletion filter reduces that set to the
//! rules whose removal is necessary. If removing all rules does not help, the cause is capacity.
//!
//! Invariant: removing the reported rules was verified to help. The work is limited, so the result
//! may be neither complete nor minimal.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use headroom_model::base::Interner;
use headroom_model::base::access_gap::AccessGap;
use headroom_model::model::{HostState, Plan, Power, RuleKind};
use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, HostIndex, Placement, PlanRules, Vm};
use headroom_solver::packing::bounds::Reason;
use headroom_solver::placement::{self, Answer};
use headroom_solver::survival::restart::Restart;
use headroom_solver::survival::{self, Level, PlacementState, Verdict};
use headroom_solver::validate;

/// A rule of the plan.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum VmRule {
    /// VMs of this group must not share a host.
    AntiAffinity(String),
    /// VMs of this group must share a host.
    Affinity(String),
    /// VMs may run only on these hosts.
    PossibleOwners(Vec<String>),
    /// VMs that cannot leave their hosts.
    HostBound,
    /// VMs whose disks only some hosts have.
    CopiesOn,
    /// No host runs more than a number of VMs.
    VmsPerHost,
}

/// The rules that prevent a restart or a placement.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct BlockingRules {
    /// The blocking rules. Empty if there are none, or if the search was skipped.
    pub rules: Vec<VmRule>,
    /// Whether all these rules must be removed together. Otherwise, removing any one is enough.
    pub together: bool,
}

/// The limit on the number of VMs times the number of rules tried, because each trial rebuilds the
/// cluster.
const MAX_WORK: usize = 16_000;

/// Finds the rules without which the worst failure of the first failing level would be survived.
pub(crate) fn for_restart(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    levels: &[Level],
    effort: Effort,
) -> BlockingRules {
    match worst_failure(levels) {
        Some(failed) => find_blocking_rules(plan, |relaxed| {
            survives(cluster, placement, relaxed, failed, effort)
        }),
        None => BlockingRules::default(),
    }
}

/// Finds the missing networks, datastores and devices with which that failure would be survived.
pub(crate) fn access_gaps(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    levels: &[Level],
    effort: Effort,
) -> Vec<AccessGap> {
    let Some(failed) = worst_failure(levels) else {
        return Vec::new();
    };
    let mut groups = BTreeSet::new();
    for vm in cluster.vms.iter().filter(|vm| vm.restarts) {
        let host = vm.unit.and_then(|unit| placement.host_of(unit));
        if host.is_some_and(|host| failed.contains(&host))
            && !plan.vms[vm.group].storage_hosts.is_empty()
        {
            groups.insert(vm.group);
        }
    }
    let is_enough = |gaps: &[AccessGap]| {
        let mut plan = plan.clone();
        for group in gaps.iter().flat_map(AccessGap::groups) {
            plan.vms[*group].remove_access_limits();
        }
        validate::cluster(&plan)
            .is_some_and(|relaxed| survives(cluster, placement, &relaxed, failed, effort))
    };
    let gaps = AccessGap::find(plan, groups);
    if gaps.is_empty() || !is_enough(&gaps) {
        return Vec::new();
    }
    minimize(gaps, MAX_WORK / cluster.vms.len().max(1), is_enough)
}

/// A failure that rules or missing objects block, however much capacity there is.
pub(crate) struct Conflict {
    pub(crate) failed: Vec<HostIndex>,
    pub(crate) rules: BlockingRules,
    pub(crate) gaps: Vec<AccessGap>,
}

/// Finds a conflict that a shortage in `levels` hides, by giving every host ample capacity.
pub(crate) fn hidden_conflict(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    levels: &[Level],
    effort: Effort,
) -> Option<Conflict> {
    const AMPLE_FACTOR: u64 = 8;
    levels.iter().find(|level| level.verdict == Verdict::Fails)?;
    let is_restricted =
        |vm: &Vm| vm.claim.allowed.is_some() || cluster.hard_groups(&vm.claim).next().is_some();
    cluster.vms.iter().find(|vm| is_restricted(vm))?;
    let mut ample_plan = plan.clone();
    ample_plan.policy.vcpus_per_core = None;
    for host in &mut ample_plan.hosts {
        host.memory = host.memory.times(AMPLE_FACTOR);
    }
    let ample = validate::cluster(&ample_plan)?;
    let placement = translate_placement(cluster, placement, &ample);
    let state = PlacementState::new(&ample, &placement);
    let levels = [survival::level_until_failure(
        &state,
        ample.target(),
        effort.at_most(Effort::INTERACTIVE),
    )];
    let failed = worst_failure(&levels)?.to_vec();
    let rules = for_restart(&ample_plan, &ample, &placement, &levels, effort);
    let gaps = access_gaps(&ample_plan, &ample, &placement, &levels, effort);
    (!rules.rules.is_empty() || !gaps.is_empty()).then_some(Conflict { failed, rules, gaps })
}

/// The hosts of the worst simultaneous failure in the first failing level.
fn worst_failure(levels: &[Level]) -> Option<&[HostIndex]> {
    let failing = levels.iter().find(|level| level.verdict == Verdict::Fails)?;
    let worst = failing.worst.as_ref()?;
    let is_simultaneous = !matches!(worst.reason, Some(Reason::NoRestart { .. }));
    (is_simultaneous && !worst.hosts.is_empty()).then_some(&worst.hosts)
}

/// Whether a placement of `cluster` survives a failure with the fewer restrictions of `relaxed`.
fn survives(
    cluster: &Cluster,
    placement: &Placement,
    relaxed: &Cluster,
    failed: &[HostIndex],
    effort: Effort,
) -> bool {
    let placement = translate_placement(cluster, placement, relaxed);
    let state = PlacementState::new(relaxed, &placement);
    matches!(survival::test(&state, failed, effort), Restart::Complete(_))
}

/// The hard anti-affinity rules that have as many running VMs as there are hosts in service, so that
/// none of them can restart. Each comes with the positions of its VM groups.
pub fn one_per_host_rules(plan: &Plan) -> Vec<(String, Vec<usize>)> {
    let in_service = plan.hosts.iter().filter(|host| host.state == HostState::InService);
    let hosts: u64 = in_service.map(|host| u64::from(host.count)).sum();
    let mut found = Vec::new();
    for rule in &PlanRules::from_plan(plan).all {
        let mut groups = rule.groups.clone();
        groups.retain(|group| plan.vms[*group].power == Power::Running);
        let vms: u64 = groups.iter().map(|group| u64::from(plan.vms[*group].count)).sum();
        if rule.is_hard && rule.kind == RuleKind::AntiAffinity && vms == hosts && hosts > 1 {
            found.push((rule.name.to_owned(), groups));
        }
    }
    found
}

/// Finds the rules without which some placement would survive.
///
/// Each rule needs a separate search, which only explains a proved result, so the effort is capped
/// at [`Effort::QUICK`].
pub(crate) fn for_placement(plan: &Plan, planned: &Answer, effort: Effort) -> BlockingRules {
    let effort = effort.at_most(Effort::QUICK);
    match planned {
        Answer::Impossible(_) => find_blocking_rules(plan, |relaxed| {
            let answer = placement::plan(relaxed, relaxed.failures, effort);
            matches!(answer, Answer::Placed(_))
        }),
        _ => BlockingRules::default(),
    }
}

/// Finds the rules whose removal makes `is_feasible` true for the plan's cluster.
fn find_blocking_rules(plan: &Plan, is_feasible: impl Fn(&Cluster) -> bool) -> BlockingRules {
    let rules = hard_rules(plan);
    let max_trials = MAX_WORK / (plan.vm_count() as usize).max(1);
    let is_feasible_without = |removed: &[VmRule]| {
        let mut plan = plan.clone();
        remove_rules(removed, &mut plan);
        let cluster = validate::cluster(&plan);
        cluster.is_some_and(|cluster| is_feasible(&cluster))
    };
    // Removing a rule only relaxes the problem, except for these two, which can also make it
    // harder.
    let is_monotone = !rules.contains(&VmRule::HostBound) && !rules.contains(&VmRule::CopiesOn);
    let is_feasible_without_all = LazyCell::new(|| is_feasible_without(&rules));
    if is_monotone && rules.len() > 1 && max_trials > 0 && !*is_feasible_without_all {
        return BlockingRules::default();
    }
    let blocking: Vec<VmRule> = rules
        .iter()
        .take(max_trials)
        .filter(|rule| is_feasible_without(std::slice::from_ref(rule)))
        .cloned()
        .collect();
    let try_together = blocking.is_empty() && rules.len() > 1 && max_trials > 0;
    if try_together && *is_feasible_without_all {
        let rules = minimize(rules.clone(), max_trials, is_feasible_without);
        BlockingRules { rules, together: true }
    } else {
        BlockingRules { rules: blocking, together: false }
    }
}

/// Shrinks a set of rules whose joint removal makes the plan feasible. Each of the first
/// `max_trials` rules is dropped from the set if removing the others is enough.
fn minimize<T: Clone + PartialEq>(
    mut rules: Vec<T>,
    max_trials: usize,
    is_feasible_without: impl Fn(&[T]) -> bool,
) -> Vec<T> {
    for rule in rules.clone().into_iter().take(max_trials) {
        let others = rules.iter().filter(|other| **other != rule);
        let others: Vec<T> = others.cloned().collect();
        if is_feasible_without(&others) {
            rules = others;
        }
    }
    rules
}

/// The distinct hard rules of the plan.
fn hard_rules(plan: &Plan) -> Vec<VmRule> {
    let mut rules: Interner<VmRule> = Interner::default();
    let named_rules = PlanRules::from_plan(plan);
    for (group, vm) in plan.vms.iter().enumerate().filter(|(_, vm)| vm.count > 0) {
        for rule in named_rules.for_vm_group(group).filter(|rule| rule.is_hard) {
            rules.insert_full(match rule.kind {
                RuleKind::AntiAffinity => VmRule::AntiAffinity(rule.name.to_owned()),
                RuleKind::Affinity => VmRule::Affinity(rule.name.to_owned()),
            });
        }
        let implicit_rules = [
            vm.host_bound.then_some(VmRule::HostBound),
            (!vm.copies_on.is_empty()).then_some(VmRule::CopiesOn),
            (!vm.possible_owners.is_empty())
                .then(|| VmRule::PossibleOwners(vm.possible_owners.clone())),
        ];
        for rule in implicit_rules.into_iter().flatten() {
            rules.insert_full(rule);
        }
    }
    if plan.policy.vms_per_host.is_some() {
        rules.insert_full(VmRule::VmsPerHost);
    }
    rules.into_iter().collect()
}

impl VmRule {
    /// Removes this rule from a plan.
    pub fn remove_from(&self, plan: &mut Plan) {
        remove_rules(std::slice::from_ref(self), plan);
    }
}

/// Removes rules from a plan, in one pass over its VMs.
fn remove_rules(rules: &[VmRule], plan: &mut Plan) {
    let rules: Interner<&VmRule> = rules.iter().collect();
    let is_removed = |rule: VmRule| rules.contains(&rule);
    if is_removed(VmRule::VmsPerHost) {
        plan.policy.vms_per_host = None;
    }
    let declared = plan.rules.extract_if(.., |rule| match rule.kind {
        RuleKind::AntiAffinity => is_removed(VmRule::AntiAffinity(rule.name.clone())),
        RuleKind::Affinity => is_removed(VmRule::Affinity(rule.name.clone())),
    });
    let removed: Interner<String> = declared.map(|rule| rule.name).collect();
    let (unbinds, drops_copies) = (is_removed(VmRule::HostBound), is_removed(VmRule::CopiesOn));
    for vm in &mut plan.vms {
        vm.rules.retain(|name| !removed.contains(name));
        vm.anti_affinity.take_if(|name| is_removed(VmRule::AntiAffinity(name.clone())));
        vm.affinity.take_if(|name| is_removed(VmRule::Affinity(name.clone())));
        if is_removed(VmRule::PossibleOwners(vm.possible_owners.clone())) {
            vm.possible_owners.clear();
        }
        vm.host_bound &= !unbinds;
        if drops_copies {
            vm.local_disks = vm.has_only_local_disks();
            vm.copies_on.clear();
        }
    }
}

/// Translates a placement to `relaxed`, which has the same VMs and fewer rules, so its units may
/// differ.
fn translate_placement(cluster: &Cluster, placement: &Placement, relaxed: &Cluster) -> Placement {
    let host_of = |vm: usize| -> Option<HostIndex> {
        let vm = cluster.vms.get(vm)?;
        placement.host_of(vm.unit?)
    };
    // Removing a rule may add a VM that was down to a unit, so use the first member that has a
    // host.
    let hosts = relaxed.units.iter().map(|unit| {
        let mut vms = unit.vms.iter();
        vms.find_map(|vm| host_of(vm.position()))
    });
    Placement(hosts.collect())
}
