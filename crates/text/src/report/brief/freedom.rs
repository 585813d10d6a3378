//! How much the placement matters.

use headroom_analysis::analysis::overview::Overview;
use headroom_assess::assess::checks::words::{generated_size, vm_names};
use headroom_assess::assess::freedom::{LargeVmRule, PlacementFreedom};
use headroom_model::base::words::{capitalized, list};
use headroom_model::units::count;
use headroom_solver::cluster::Priority;

use super::second_plan_label;
use crate::report::headroom::failure_events;

/// The most VMs that a rule names.
const MAX_NAMES: usize = 3;

/// Where the VMs may run in the plan that passes. `None` if none does, or if it assumes hosts for
/// the VMs and holds only for those.
pub fn freedom_sentences(overview: Overview) -> Option<String> {
    let passing = overview.passing();
    let is_known = overview.assessment().is_placement_known();
    let text = match passing.placement_freedom()? {
        PlacementFreedom::Any => any_host(passing),
        PlacementFreedom::Rule(rule) => {
            format!(
                "any placement works if you {}. The smaller VMs can use any of the remaining room.",
                rule_steps(passing, rule)
            )
        }
        PlacementFreedom::Tested if is_known => {
            "the result holds only for this placement, so check each later move first.".to_owned()
        }
        PlacementFreedom::Tested => return None,
    };
    Some(match second_plan_label(overview).filter(|_| overview.placed_plan().is_none()) {
        Some(label) => format!("{label}, {text}"),
        None => capitalized(&text),
    })
}

fn any_host(passing: Overview) -> String {
    let cluster = &passing.assessment().cluster;
    let has_rules = !cluster.exclusion_groups.is_empty()
        || cluster.vms.iter().any(|vm| vm.claim.allowed.is_some())
        || cluster.units.iter().any(|unit| unit.vms.len() > 1);
    let rules = if has_rules { " and that their rules allow" } else { "" };
    // The headline's count may exceed the target.
    let counted =
        passing.failures().count().filter(|count| passing.assessment().survives_anywhere(*count));
    let events = failure_events(counted.unwrap_or(passing.target()), cluster.failure_unit);
    let result = events.map(|events| format!(" Wherever they run, the cluster survives {events}."));
    format!(
        "the VMs can run on any host that has room for them{rules}.{}",
        result.unwrap_or_default()
    )
}

/// The rule as instructions, without a capital and a period.
fn rule_steps(passing: Overview, rule: &LargeVmRule) -> String {
    let (cluster, subject) = (&passing.assessment().cluster, large_vms(passing, rule));
    let is_single = rule.vms.len() == 1;
    let spread = match rule.max_per_host {
        _ if is_single => None,
        1 => Some(format!("keep {subject} on different hosts")),
        most => Some(format!("run at most {most} of {subject} on each host")),
    };
    let has_priority = rule.vms.iter().all(|vm| cluster.vms[*vm].priority == Priority::High);
    let priority = (!has_priority).then(|| {
        format!(
            "give {} a high restart priority",
            if is_single { subject.as_str() } else { "them" }
        )
    });
    let hosts = if rule.hosts == 1 {
        "a host that does".to_owned()
    } else {
        format!("{} hosts that do", rule.hosts)
    };
    let large = if is_single && has_priority {
        subject.as_str()
    } else if is_single {
        "that VM"
    } else {
        "any of them"
    };
    let room = format!("keep {} free on {hosts} not run {large}", rule.free);
    list(spread.into_iter().chain(priority).chain([room]), usize::MAX)
}

/// The VMs of a rule by name if they are few, and otherwise by size.
fn large_vms(passing: Overview, rule: &LargeVmRule) -> String {
    let (plan, cluster) = (passing.plan(), &passing.assessment().cluster);
    let has_names = rule.vms.iter().all(|vm| generated_size(&cluster.vm_name(*vm)).is_none());
    if has_names && rule.vms.len() <= MAX_NAMES {
        return vm_names(cluster, &rule.vms);
    }
    let sizes = cluster
        .vms
        .iter()
        .filter(|vm| vm.unit.is_some())
        .map(|vm| plan.vms[vm.group].memory.assigned());
    let large = Vec::from_iter(sizes.filter(|size| *size >= rule.min_size));
    let kind = if large.len() > rule.vms.len() { "protected " } else { "" };
    let more = if large.iter().any(|size| *size > rule.min_size) { " or more" } else { "" };
    match rule.vms.len() as u64 {
        1 => format!("the {kind}VM of {}{more}", rule.min_size),
        number => format!("the {} {kind}VMs of {}{more}", count(number), rule.min_size),
    }
}
