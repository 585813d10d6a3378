//! Keeps soft affinity rules where possible, by solving the plan again with them as hard rules.
//!
//! The cluster of a plan ignores soft affinity, so such a rule never changes what is survived.

use crate::audit;
use crate::cluster::{Cluster, Placement, Planned};
use crate::model::{Plan, RuleKind};
use crate::placement::{self, Answer};
use crate::settings::Effort;
use crate::survival::{self, PlacementState, Verdict};
use crate::validate;

/// If the rules cannot all be kept, this many are tried one at a time.
const MAX_RULES_TRIED: usize = 6;

/// The planned placement, or an equally safe one that keeps more soft affinity rules.
pub(super) fn keep(plan: &Plan, cluster: &Cluster, planned: Answer, effort: Effort) -> Answer {
    let Answer::Placed(first) = &planned else {
        return planned;
    };
    let kept = |planned: &Planned| {
        let rules = cluster.soft_affinity.iter();
        rules
            .filter(|rule| rule.is_kept(cluster, &planned.placement))
            .count()
    };
    if kept(first) == cluster.soft_affinity.len() {
        return planned;
    }
    let effort = effort.at_most(Effort::QUICK);
    let names: Vec<&str> = cluster
        .soft_affinity
        .iter()
        .map(|rule| &*rule.name)
        .collect();
    if let Some(all) = place(plan, cluster, &names, effort) {
        return Answer::Placed(all);
    }
    let (mut best, mut hard) = (first.clone(), Vec::new());
    for name in names
        .iter()
        .take(MAX_RULES_TRIED)
        .filter(|_| names.len() > 1)
    {
        hard.push(*name);
        match place(plan, cluster, &hard, effort.at_most(Effort::INTERACTIVE)) {
            Some(other) if kept(&other) >= kept(&best) => best = other,
            _ => drop(hard.pop()),
        }
    }
    Answer::Placed(best)
}

/// A placement that keeps these rules and survives the cluster's failures.
fn place(plan: &Plan, cluster: &Cluster, names: &[&str], effort: Effort) -> Option<Planned> {
    let strict = hardened(plan.clone(), names)?;
    let Answer::Placed(found) = placement::plan(&strict, cluster.failures, effort) else {
        return None;
    };
    let hosts = cluster.units.iter().map(|unit| {
        let unit = strict.vms[*unit.vms.first()?].unit?;
        found.placement.host_of(unit)
    });
    let placement = Placement(hosts.collect());
    let planned = Planned { placement, ..found };
    let survives = || {
        let situation = PlacementState::new(cluster, &planned.placement);
        survival::survives(&situation, cluster.failures, effort) == Verdict::Survives
    };
    let is_valid = audit::planned(cluster, cluster.failures, &planned).is_empty()
        && (planned.by_theorem || survives());
    is_valid.then_some(planned)
}

/// Whether restarts after `failures` failures may have to break a soft rule in a plan with soft affinity.
///
/// Returns the affinity rules of the VMs that would otherwise stay down, which may be none. Returns
/// `None` if every rule can be kept, or if a soft affinity rule is broken already.
pub(super) fn broken_by_failure(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    failures: u32,
    effort: Effort,
) -> Option<Vec<String>> {
    let rules = &cluster.soft_affinity;
    if rules.is_empty() || rules.iter().any(|rule| !rule.is_kept(cluster, placement)) {
        return None;
    }
    let names: Vec<&str> = rules.iter().map(|rule| &*rule.name).collect();
    let Some(strict) = hardened(placed(plan, cluster, placement), &names) else {
        return Some(Vec::new());
    };
    let given = Placement::given(&strict);
    let level = survival::level(&PlacementState::new(&strict, &given), failures, effort);
    if level.verdict == Verdict::Survives && !level.breaks_soft_exclusion {
        return None;
    }
    let down = || {
        let units = level.worst.iter().flat_map(|worst| &worst.left_over);
        units.flat_map(|unit| &strict.unit(*unit).vms)
    };
    let affected = rules
        .iter()
        .filter(|rule| down().any(|vm| rule.vms.contains(vm)));
    Some(affected.map(|rule| rule.name.clone()).collect())
}

/// The plan with this placement as its current one.
fn placed(plan: &Plan, cluster: &Cluster, placement: &Placement) -> Plan {
    let mut plan = plan.clone();
    for group in &mut plan.vms {
        group.current_hosts.clear();
    }
    for vm in &cluster.vms {
        let host = vm
            .unit
            .and_then(|unit| placement.host_of(unit))
            .or(vm.now());
        let name = host.map(|host| cluster.host_name(host));
        plan.vms[vm.group]
            .current_hosts
            .push(name.unwrap_or_default());
    }
    plan
}

/// The cluster in which these affinity rules are hard, unless they then conflict with other rules.
fn hardened(mut plan: Plan, names: &[&str]) -> Option<Cluster> {
    for rule in &mut plan.rules {
        if rule.kind == RuleKind::Affinity && names.contains(&rule.name.as_str()) {
            rule.hard = Some(true);
        }
    }
    validate::cluster(&plan)
}
