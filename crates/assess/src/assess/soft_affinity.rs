//! Satisfies soft affinity rules where possible, by solving the plan again with them as hard rules.
//!
//! All rules are tried together first. If that fails, they are added greedily, one at a time.
//!
//! Invariant: soft affinity never changes which failures are survived, because the solver's cluster
//! model does not enforce it.

use headroom_model::model::{Plan, RuleKind};
use headroom_model::settings::Effort;
use headroom_solver::audit;
use headroom_solver::cluster::{Cluster, Placement, Planned};
use headroom_solver::placement::{self, Answer};
use headroom_solver::survival::{self, PlacementState, Verdict};
use headroom_solver::validate;

/// If the rules cannot all be kept, this many are tried one at a time.
const MAX_RULES_TRIED: usize = 6;

/// Returns the planned placement, or an equally safe one that satisfies more soft affinity rules.
pub(super) fn improve_placement(
    plan: &Plan,
    cluster: &Cluster,
    planned: Answer,
    effort: Effort,
) -> Answer {
    let Answer::Placed(initial) = &planned else {
        return planned;
    };
    let satisfied_count = |planned: &Planned| {
        let rules = cluster.soft_affinity.iter();
        rules.filter(|rule| rule.is_satisfied(cluster, &planned.placement)).count()
    };
    if satisfied_count(initial) == cluster.soft_affinity.len() {
        return planned;
    }
    let effort = effort.at_most(Effort::QUICK);
    let names: Vec<&str> = cluster.soft_affinity.iter().map(|rule| &*rule.name).collect();
    if let Some(compliant) = place_with_rules(plan, cluster, &names, effort) {
        return Answer::Placed(compliant);
    }
    let (mut best, mut enforced) = (initial.clone(), Vec::new());
    for name in names.iter().take(MAX_RULES_TRIED).filter(|_| names.len() > 1) {
        enforced.push(*name);
        match place_with_rules(plan, cluster, &enforced, effort.at_most(Effort::INTERACTIVE)) {
            Some(candidate) if satisfied_count(&candidate) >= satisfied_count(&best) => {
                best = candidate
            }
            _ => drop(enforced.pop()),
        }
    }
    Answer::Placed(best)
}

/// Searches for a placement that satisfies the named rules and survives the cluster's failures.
fn place_with_rules(
    plan: &Plan,
    cluster: &Cluster,
    names: &[&str],
    effort: Effort,
) -> Option<Planned> {
    let strict_cluster = cluster_with_hard_rules(plan.clone(), names)?;
    let Answer::Placed(solution) = placement::plan(&strict_cluster, cluster.failures, effort)
    else {
        return None;
    };
    // Hard affinity merges units, so map the solution back to the original ones.
    let hosts = cluster.units.iter().map(|unit| {
        let unit = strict_cluster.vms[*unit.vms.first()?].unit?;
        solution.placement.host_of(unit)
    });
    let placement = Placement(hosts.collect());
    let planned = Planned { placement, ..solution };
    let survives = || {
        let state = PlacementState::new(cluster, &planned.placement);
        survival::survives(&state, cluster.failures, effort) == Verdict::Survives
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
    if rules.is_empty() || rules.iter().any(|rule| !rule.is_satisfied(cluster, placement)) {
        return None;
    }
    let names: Vec<&str> = rules.iter().map(|rule| &*rule.name).collect();
    let Some(strict_cluster) =
        cluster_with_hard_rules(plan_with_placement(plan, cluster, placement), &names)
    else {
        return Some(Vec::new());
    };
    let given = Placement::given(&strict_cluster);
    let level = survival::level(&PlacementState::new(&strict_cluster, &given), failures, effort);
    if level.verdict == Verdict::Survives && !level.breaks_soft_exclusion {
        return None;
    }
    let down_vms = || {
        let units = level.worst.iter().flat_map(|worst| &worst.left_over);
        units.flat_map(|unit| &strict_cluster.unit(*unit).vms)
    };
    let affected = rules.iter().filter(|rule| down_vms().any(|vm| rule.vms.contains(vm)));
    Some(affected.map(|rule| rule.name.clone()).collect())
}

/// The plan with this placement as its current one.
fn plan_with_placement(plan: &Plan, cluster: &Cluster, placement: &Placement) -> Plan {
    let mut plan = plan.clone();
    for group in &mut plan.vms {
        group.current_hosts.clear();
    }
    for vm in &cluster.vms {
        let host = vm.unit.and_then(|unit| placement.host_of(unit)).or(vm.current_host());
        let name = host.map(|host| cluster.host_name(host));
        plan.vms[vm.group].current_hosts.push(name.unwrap_or_default());
    }
    plan
}

/// The cluster in which these affinity rules are hard, unless they then conflict with other rules.
fn cluster_with_hard_rules(mut plan: Plan, names: &[&str]) -> Option<Cluster> {
    for rule in &mut plan.rules {
        if rule.kind == RuleKind::Affinity && names.contains(&rule.name.as_str()) {
            rule.hard = Some(true);
        }
    }
    validate::cluster(&plan)
}
