//! Combines a what-if that adds VMs with the search for the fixes that the addition needs.

use crate::advice::RecommendedActions;
use crate::advice::fixes::{Action, Fix, Step};
use crate::advice::moves::Move;
use crate::advice::recommendation::Recommendation;
use crate::analysis::Analysis;
use crate::assess::checks::SummaryStatus;
use crate::base::code;
use crate::base::problem::{Place, Problem};
use crate::cluster::Cluster;
use crate::model::{Plan, fresh_name, member_index, member_name};
use crate::settings::Effort;
use crate::units::excerpt;
use crate::what_if::{Change, WhatIf, what_if};

/// Runs a what-if in which each change adds one VM group, named by the same entry of `names`. An
/// empty name is generated.
pub fn add_named_vms(
    plan: &Plan,
    changes: &[Change],
    names: &[&str],
    effort: Effort,
) -> Result<WhatIf, Problem> {
    let mut result = what_if(plan, changes, effort)?;
    if names.iter().any(|name| !name.is_empty()) {
        // A scheduler may order VMs by name, so the named plan gets its own assessment.
        let named = Recommendation::new(&name_new_groups(result.plan, names)?, Vec::new(), effort)?;
        (result.plan, result.after) = (named.plan, named.answers);
    }
    Ok(result)
}

/// Names the new groups, which are the last ones of the plan.
fn name_new_groups(mut plan: Plan, names: &[&str]) -> Result<Plan, Problem> {
    let added = plan
        .vms
        .split_off(plan.vms.len().saturating_sub(names.len()));
    for (mut group, name) in added.into_iter().zip(names) {
        let existing = plan.vms.iter().map(|vm| (vm.name.as_str(), vm.count));
        group.name = match *name {
            "" => fresh_name(existing.clone(), "new-vm1", group.count),
            name => name.to_owned(),
        };
        let mut members =
            (0..group.count).map(|member| member_name(&group.name, group.count, member));
        let is_taken = |name: &String| {
            existing
                .clone()
                .any(|(other, count)| member_index(other, count, name).is_some())
        };
        if let Some(name) = members.find(is_taken) {
            let cause = format!("Another VM is named “{}”.", excerpt(&name));
            return Err(Problem::error(
                code::INVALID_CHANGE,
                Place::Text,
                cause,
                "Enter a different name.",
            ));
        }
        plan.vms.push(group);
    }
    Ok(plan)
}

/// Searches for fixes of the plan with the new VMs. Returns `None` if it needs none.
pub fn search_fixes(
    result: &WhatIf,
    effort: Effort,
    on_progress: &mut dyn FnMut(&RecommendedActions),
) -> Option<RecommendedActions> {
    if result.is_possible() && result.after.summary().status > SummaryStatus::Unconfirmed {
        return None;
    }
    Analysis::new(&result.plan, effort)
        .next_actions(on_progress)
        .cloned()
}

/// Splits the required fixes into the one to carry out while adding the VMs, and the alternatives.
pub fn choose_fix<'a>(
    result: &WhatIf,
    advice: Option<&'a RecommendedActions>,
) -> (Option<&'a Action>, Vec<&'a Action>) {
    let mut fixes: Vec<&Action> = advice
        .iter()
        .flat_map(|advice| {
            advice
                .actions
                .iter()
                .filter(|action| !action.is_optional(&advice.now))
        })
        .map(|action| &**action)
        .collect();
    let can_include_fix = result.is_possible() && result.is_placement_known();
    let first_new_vm = result.before.cluster.vms.len() as u32;
    let candidates =
        (0..fixes.len()).filter(|position| can_include_fix && only_places_vms(fixes[*position]));
    // Include the fix that leaves the fewest concerns. Break ties by the fewest moves of
    // existing VMs.
    let included_position = candidates.min_by_key(|position| {
        let fix = fixes[*position];
        (
            fix.then.summary.concerns().count(),
            moves_of_existing_vms(fix, first_new_vm).len(),
        )
    });
    let fix = included_position.map(|position| fixes.remove(position));
    (fix, fixes)
}

/// Whether a fix only decides where VMs run and restart, so that it can be a part of adding them.
fn only_places_vms(action: &Action) -> bool {
    let is_ordered_move = |step: &Step| matches!(step, Step::Move(moved) if moved.moves.as_ref().is_some_and(|moves| moves.stuck.is_empty()));
    let is_about_restarts =
        |fix: &Fix| matches!(fix, Fix::InstallPreferences(_) | Fix::RaisePriority(_));
    action.steps.iter().all(is_ordered_move) && action.fixes.iter().all(is_about_restarts)
}

/// The moves of a fix, without those of new VMs, which are created directly on their final hosts.
/// New VMs have indices from `first_new_vm` up. Each move comes with the cluster that it refers to.
pub fn moves_of_existing_vms(fix: &Action, first_new_vm: u32) -> Vec<(&Cluster, &Move)> {
    let mut found = Vec::new();
    for step in &fix.steps {
        let Step::Move(moved) = step else { continue };
        let cluster: &Cluster = &moved.cluster;
        let steps = moved.moves.iter().flat_map(|moves| &moves.steps);
        let existing = steps.filter(|step| {
            cluster
                .unit(step.unit)
                .vms
                .iter()
                .any(|vm| vm.0 < first_new_vm)
        });
        found.extend(existing.map(|step| (cluster, step)));
    }
    found
}
