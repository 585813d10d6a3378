//! Finds the placement rules that make a plan unsafe.
//!
//! A rule is blocking if the plan would be safe without it. Each rule is removed in turn. If no
//! single rule is blocking, all are removed together, and that set is reduced to the rules whose
//! removal is necessary. If removing all rules does not help, the cause is capacity.

use std::cell::LazyCell;

use crate::base::Interner;
use crate::cluster::{Cluster, HostIndex, Placement, PlanRules};
use crate::model::{Plan, RuleKind};
use crate::packing::bounds::Reason;
use crate::placement::{self, Answer};
use crate::settings::Effort;
use crate::survival::restart::Restart;
use crate::survival::{self, Level, PlacementState, Verdict};
use crate::validate;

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

/// The rules that make an answer "no".
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Blame {
    /// The rules; empty: none is to blame, or it was not looked for.
    pub rules: Vec<VmRule>,
    /// Whether all these rules must be lifted together; otherwise any one is enough.
    pub together: bool,
}

/// More VMs times rules than this are not looked at: the plan is built anew for each rule.
const MAX_WORK: usize = 16_000;

/// The rules without which the first loss that certainly fails would be survived.
pub(crate) fn of_restart(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    levels: &[Level],
    effort: Effort,
) -> Blame {
    let failing = levels.iter().find(|level| level.verdict == Verdict::Fails);
    let Some(worst) = failing.and_then(|level| level.worst.as_ref()) else {
        return Blame::default();
    };
    let at_once = !matches!(worst.reason, Some(Reason::NoRestart { .. }));
    if worst.hosts.is_empty() || !at_once {
        return Blame::default();
    }
    let survives = |lifted: &Cluster| {
        let placement = same_places(cluster, placement, lifted);
        let situation = PlacementState::new(lifted, &placement);
        let restart = survival::test(&situation, &worst.hosts, effort);
        matches!(restart, Restart::Complete(_))
    };
    look(plan, survives)
}

/// The rules without which some placement would survive. Each takes a search of its own, and explains
/// an answer that is proved already: so none is worth as much as that.
pub(crate) fn of_placement(plan: &Plan, planned: &Answer, effort: Effort) -> Blame {
    let effort = effort.at_most(Effort::QUICK);
    match planned {
        Answer::Impossible(_) => look(plan, |lifted| {
            let answer = placement::plan(lifted, lifted.failures, effort);
            matches!(answer, Answer::Placed(_))
        }),
        _ => Blame::default(),
    }
}

fn look(plan: &Plan, is_possible: impl Fn(&Cluster) -> bool) -> Blame {
    let rules = rules(plan);
    let most = MAX_WORK / (plan.vm_count() as usize).max(1);
    let possible_without = |lifted: &[VmRule]| {
        let mut plan = plan.clone();
        lift_all(lifted, &mut plan);
        let cluster = validate::cluster(&plan);
        cluster.is_some_and(|cluster| is_possible(&cluster))
    };
    // Removing these two can also make things worse.
    let is_monotone = !rules.contains(&VmRule::HostBound) && !rules.contains(&VmRule::CopiesOn);
    let all_help = LazyCell::new(|| possible_without(&rules));
    if is_monotone && rules.len() > 1 && most > 0 && !*all_help {
        return Blame::default();
    }
    let to_blame: Vec<VmRule> = rules
        .iter()
        .take(most)
        .filter(|rule| possible_without(std::slice::from_ref(rule)))
        .cloned()
        .collect();
    let together = to_blame.is_empty() && rules.len() > 1 && most > 0;
    if together && *all_help {
        let rules = needed(rules.clone(), most, possible_without);
        Blame {
            rules,
            together: true,
        }
    } else {
        Blame {
            rules: to_blame,
            together: false,
        }
    }
}

/// Of rules that help when all are lifted those that have to be: each of the first `most` that the
/// others help without is left out.
fn needed(
    mut rules: Vec<VmRule>,
    most: usize,
    possible_without: impl Fn(&[VmRule]) -> bool,
) -> Vec<VmRule> {
    for rule in rules.clone().into_iter().take(most) {
        let others = rules.iter().filter(|other| **other != rule);
        let others: Vec<VmRule> = others.cloned().collect();
        if possible_without(&others) {
            rules = others;
        }
    }
    rules
}

/// Every hard rule of the plan, once.
fn rules(plan: &Plan) -> Vec<VmRule> {
    let mut rules: Interner<VmRule> = Interner::default();
    let named = PlanRules::of(plan);
    for (group, vm) in plan.vms.iter().enumerate().filter(|(_, vm)| vm.count > 0) {
        for rule in named.of_vm(group).filter(|rule| rule.is_hard) {
            rules.insert_full(match rule.kind {
                RuleKind::AntiAffinity => VmRule::AntiAffinity(rule.name.to_owned()),
                RuleKind::Affinity => VmRule::Affinity(rule.name.to_owned()),
            });
        }
        let groups = [
            vm.host_bound.then_some(VmRule::HostBound),
            (!vm.copies_on.is_empty()).then_some(VmRule::CopiesOn),
            (!vm.usable_hosts().is_empty())
                .then(|| VmRule::PossibleOwners(vm.usable_hosts().into_owned())),
        ];
        for rule in groups.into_iter().flatten() {
            rules.insert_full(rule);
        }
    }
    if plan.policy.vms_per_host.is_some() {
        rules.insert_full(VmRule::VmsPerHost);
    }
    rules.into_iter().collect()
}

impl VmRule {
    /// Takes the rule out of a plan.
    #[doc(hidden)]
    pub fn lift(&self, plan: &mut Plan) {
        lift_all(std::slice::from_ref(self), plan);
    }
}

/// Takes rules out of a plan, in one pass over its VMs.
fn lift_all(rules: &[VmRule], plan: &mut Plan) {
    let rules: Interner<&VmRule> = rules.iter().collect();
    let has = |rule: VmRule| rules.contains(&rule);
    if has(VmRule::VmsPerHost) {
        plan.policy.vms_per_host = None;
    }
    let declared = plan.rules.extract_if(.., |rule| match rule.kind {
        RuleKind::AntiAffinity => has(VmRule::AntiAffinity(rule.name.clone())),
        RuleKind::Affinity => has(VmRule::Affinity(rule.name.clone())),
    });
    let removed: Interner<String> = declared.map(|rule| rule.name).collect();
    let (unbinds, drops_copies) = (has(VmRule::HostBound), has(VmRule::CopiesOn));
    for vm in &mut plan.vms {
        vm.rules.retain(|name| !removed.contains(name));
        vm.anti_affinity
            .take_if(|name| has(VmRule::AntiAffinity(name.clone())));
        vm.affinity
            .take_if(|name| has(VmRule::Affinity(name.clone())));
        if has(VmRule::PossibleOwners(vm.usable_hosts().into_owned())) {
            vm.possible_owners.clear();
            vm.storage_hosts.clear();
        }
        vm.host_bound &= !unbinds;
        if drops_copies {
            vm.local_disks = vm.has_only_local_disks();
            vm.copies_on.clear();
        }
    }
}

/// A placement's hosts for the same VMs in a cluster with fewer rules, whose units may differ.
fn same_places(cluster: &Cluster, placement: &Placement, lifted: &Cluster) -> Placement {
    let host_of = |vm: usize| -> Option<HostIndex> {
        let vm = cluster.vms.get(vm)?;
        placement.host_of(vm.unit?)
    };
    // Without a rule a VM may run that stayed down: those that must share its host run where they did.
    let places = lifted.units.iter().map(|unit| {
        let mut vms = unit.vms.iter();
        vms.find_map(|vm| host_of(vm.position()))
    });
    Placement(places.collect())
}
