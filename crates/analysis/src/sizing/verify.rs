//! Completes the plan of a sized cluster, and gives it the full verdict.

use super::limit::{Limit, Resource, fullest};
use super::search::{Found, max_hosts};
use super::storage::{needed_raw, specified_raw};
use super::template::Template;
use super::trial::{Outcome, Trial};
use crate::advice::recommendation::Recommendation;
use crate::assess::Answers;
use crate::base::problem::Problem;
use crate::cluster::Dimension;
use crate::model::{ImportNote, Plan};
use crate::settings::Effort;

/// No host is added for one more VM if it would take fewer such VMs than this.
const MIN_VMS_PER_EXTRA_HOST: i64 = 4;

/// The verdict on the plan to save. A cluster in which no further VM would fit first gets another host.
pub(super) fn verify(
    found: &mut Found,
    template: &Template,
    gaps: &[ImportNote],
    effort: Effort,
) -> Result<Recommendation, Problem> {
    let verdict = |trial: &Trial| trial.checked.completed(&finished(trial, gaps), effort);
    let (first, hosts) = (verdict(&found.trial)?, found.hosts());
    let can_grow =
        found.trial.outcome == Outcome::Passes && hosts > 1 && hosts < max_hosts(&first.plan);
    let Some(resource) = exhausted(&first.answers).filter(|_| can_grow) else {
        return Ok(first);
    };
    let mut plan = found.trial.checked.plan.clone();
    plan.policy.scheduler = template.plan.policy.scheduler;
    let larger = Trial::new(&plan, hosts + 1, &template.goal, effort)?;
    let second = verdict(&larger)?;
    if larger.outcome != Outcome::Passes || exhausted(&second.answers).is_some() {
        return Ok(first);
    }
    found.trial = larger;
    let reason =
        format!("With {hosts} hosts the status would be Tight, because no further VM would fit.");
    found.set_limit(Limit {
        hosts,
        resource,
        reason,
        is_proved: true,
        is_undecided: false,
    });
    Ok(second)
}

/// The resource that rules out one more VM of ordinary size.
fn exhausted(answers: &Answers) -> Option<Resource> {
    let (cluster, headroom) = (&answers.cluster, &answers.headroom);
    if !headroom.base_fits || headroom.at_most > 0 {
        return None;
    }
    if headroom.is_by_disks {
        return Some(Resource::Storage);
    }
    let (probe, capacity) = (
        cluster.kind(cluster.probe).running.demand,
        cluster.hosts.first()?.capacity,
    );
    let is_ordinary = Dimension::ALL
        .into_iter()
        .all(|one| probe[one] <= capacity[one] / MIN_VMS_PER_EXTRA_HOST);
    (is_ordinary && headroom.platform_limit.is_none()).then(|| fullest(cluster))
}

/// The plan of a trial with its placement, the raw capacity that it relies on, and the inventory's gaps.
fn finished(trial: &Trial, gaps: &[ImportNote]) -> Plan {
    let (mut plan, answers) = (trial.checked.plan.clone(), &trial.checked.answers);
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    for vm in &answers.cluster.vms {
        let host = vm.unit.and_then(|unit| answers.placement.host_of(unit));
        plan.vms[vm.group].current_hosts.push(
            host.map(|host| answers.cluster.host_name(host))
                .unwrap_or_default(),
        );
    }
    for vm in plan
        .vms
        .iter_mut()
        .filter(|vm| vm.current_hosts.iter().all(String::is_empty))
    {
        vm.current_hosts.clear();
    }
    if plan.storage_kind().is_on_hosts() && specified_raw(&plan).is_none() {
        plan.storage.raw = needed_raw(&plan);
    }
    plan.import_notes = gaps.to_vec();
    plan
}
