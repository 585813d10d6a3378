//! Completes the plan of a sized cluster, and gives it the full verdict.
//!
//! Invariant: at most one host is added for headroom, and only if the larger cluster passes its own
//! trial.

use headroom_assess::assess::{Assessment, Basis};
use headroom_model::base::problem::Problem;
use headroom_model::model::{ImportNote, Plan};
use headroom_model::settings::Effort;
use headroom_solver::cluster::Dimension;

use super::limit::{Limit, Resource, scarcest_resource};
use super::search::{ClusterSize, max_hosts};
use super::storage::{needed_raw, specified_raw};
use super::template::Template;
use super::trial::{Trial, TrialOutcome, keeps_scheduler};
use crate::advice::fixes::restart::SIZE_AWARE;
use crate::advice::recommendation::Assessed;

/// A host is added for headroom only if it has capacity for at least this many probe VMs.
const MIN_VMS_PER_EXTRA_HOST: i64 = 4;

/// The verdict on the plan to save. A cluster in which no further VM would fit first gets another host.
pub(super) fn verify(
    size: &mut ClusterSize,
    template: &Template,
    gaps: &[ImportNote],
    effort: Effort,
) -> Result<Assessed, Problem> {
    let assess_fully = |trial: &Trial| trial.checked.completed(&final_plan(trial, gaps), effort);
    let (initial, hosts) = (assess_fully(&size.trial)?, size.hosts());
    let can_grow = size.trial.outcome == TrialOutcome::Passes
        && hosts > 1
        && hosts < max_hosts(initial.plan());
    if !can_grow {
        return Ok(initial);
    }
    let Some(resource) = exhausted_in_either(&size.trial, &initial, effort)? else {
        return Ok(initial);
    };
    let mut plan = size.trial.checked.plan().clone();
    let had_rule = size.trial.has_large_vm_rule;
    // The raised priorities stay in the plan.
    let retry = |plan: &Plan, hosts| {
        let mut trial = Trial::new(plan, hosts, &template.goal, effort)?;
        trial.has_large_vm_rule |= had_rule;
        Ok::<_, Problem>(trial)
    };
    // Another scheduler mode may give the headroom without another host.
    for mode in SIZE_AWARE {
        if keeps_scheduler(&template.plan) || !plan.schedulers().contains(&mode) {
            continue;
        }
        plan.policy.scheduler = Some(mode);
        let trial = retry(&plan, hosts)?;
        let assessed = assess_fully(&trial)?;
        if trial.outcome == TrialOutcome::Passes
            && exhausted_in_either(&trial, &assessed, effort)?.is_none()
        {
            size.trial = trial;
            return Ok(assessed);
        }
    }
    plan.policy.scheduler = template.plan.policy.scheduler;
    let larger = retry(&plan, hosts + super::rooms::step(&plan))?;
    let enlarged = assess_fully(&larger)?;
    if larger.outcome != TrialOutcome::Passes || exhausted_resource(enlarged.assessment()).is_some()
    {
        return Ok(initial);
    }
    size.trial = larger;
    let reason = format!("With {hosts} hosts, there would be no headroom for a further VM.");
    size.set_limit(Limit { hosts, resource, reason, is_proved: true, is_undecided: false });
    Ok(enlarged)
}

/// Like [`exhausted_resource`], for the saved placement or for an even spread that includes the further VM.
fn exhausted_in_either(
    trial: &Trial,
    placed: &Assessed,
    effort: Effort,
) -> Result<Option<Resource>, Problem> {
    if let Some(resource) = exhausted_resource(placed.assessment()) {
        return Ok(Some(resource));
    }
    // An even spread is tested in the same way, with or without the hosts in the plan.
    if trial.checked.assessment().basis == Basis::Planned || trial.has_large_vm_rule {
        return Ok(None);
    }
    let mut unplaced = placed.plan().clone();
    unplaced.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    Ok(exhausted_resource(trial.checked.completed(&unplaced, effort)?.assessment()))
}

/// The resource that rules out one more VM of ordinary size.
fn exhausted_resource(assessment: &Assessment) -> Option<Resource> {
    let (cluster, bound) = (&assessment.cluster, &assessment.best_placement.bound);
    if !assessment.is_full() && (!bound.base_fits || bound.at_most > 0) {
        return None;
    }
    if bound.is_by_disks {
        return Some(Resource::Storage);
    }
    let (probe, capacity) =
        (cluster.kind(cluster.probe).running.demand, cluster.hosts.first()?.capacity);
    let is_ordinary = Dimension::ALL
        .into_iter()
        .all(|dimension| probe[dimension] <= capacity[dimension] / MIN_VMS_PER_EXTRA_HOST);
    (is_ordinary && bound.platform_limit.is_none()).then(|| scarcest_resource(cluster))
}

/// The plan of a trial with its placement, the raw capacity that it relies on, and the inventory's gaps.
fn final_plan(trial: &Trial, gaps: &[ImportNote]) -> Plan {
    let (mut plan, assessment) = (trial.checked.plan().clone(), trial.checked.assessment());
    // The protection of a new cluster is a choice, not a guess.
    if let Some(storage) =
        assessment.cluster.storage.first().filter(|storage| storage.kind.is_on_hosts())
    {
        plan.storage.protection = Some(storage.protection);
    }
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    for vm in &assessment.cluster.vms {
        let host = vm.unit.and_then(|unit| assessment.placement.host_of(unit));
        plan.vms[vm.group]
            .current_hosts
            .push(host.map(|host| assessment.cluster.host_name(host)).unwrap_or_default());
    }
    for vm in plan.vms.iter_mut().filter(|vm| vm.current_hosts.iter().all(String::is_empty)) {
        vm.current_hosts.clear();
    }
    if plan.storage_kind().is_on_hosts() && specified_raw(&plan).is_none() {
        plan.storage.raw = needed_raw(&plan, 1);
    }
    plan.import_notes = gaps.to_vec();
    plan
}
