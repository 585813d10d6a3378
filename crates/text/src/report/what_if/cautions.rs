//! What the answer to a what-if assumes, and any CPU shortage that does not decide it.

use crate::report::headroom::demand_phrases;
use headroom_analysis::what_if::WhatIf;
use headroom_analysis::what_if::prerequisites::Prerequisite;
use headroom_assess::assess::checks::{CheckState, SummaryStatus};
use headroom_assess::assess::freedom::PlacementFreedom;
use headroom_migration::mobility::Preparation;
use headroom_model::base::words::list;
use headroom_model::edit::planned;
use headroom_model::model::CheckKind;
use headroom_model::units::excerpt;
use headroom_solver::cluster::Dimension;

use super::new_hosts::added_hosts;
use crate::report::cpu_capacity::{assumed_clock, has_load, shortage_clause, shortage_sentence};

/// The sentences that end the answer to a possible change.
pub(super) fn sentences(result: &WhatIf) -> Vec<String> {
    if !result.is_possible() {
        return Vec::new();
    }
    let sentences = [
        cpu_shortage(result),
        witness(result),
        clock(result),
        lower_peak(result),
        below_memory_in_use(result),
        new_gpus(result),
        new_demands(result),
        new_host_gpus(result),
        only_this_placement(result),
        same_generation(result),
        planned::sentence(result.original()).filter(|_| !planned::has_finding(result.original())),
    ];
    sentences.into_iter().flatten().collect()
}

/// States a shortage after a failure, or one that the cluster already had.
fn cpu_shortage(result: &WhatIf) -> Option<String> {
    let shortage = result.cpu_shortage().filter(|_| result.caused_cpu_shortage().is_none())?;
    Some(if result.request().failed.is_empty() {
        shortage_sentence(shortage)
    } else {
        format!("CPU is then short: {}.", shortage_clause(shortage))
    })
}

/// What quorum assumes, if that is new or the voters change.
fn witness(result: &WhatIf) -> Option<String> {
    let after = result.remedy().map_or(result.checked().after(), |fix| &fix.then.summary);
    let check =
        after.check(CheckKind::Quorum).filter(|check| check.state == CheckState::Assumed)?;
    let is_affected = result.checked().before().state(CheckKind::Quorum) != CheckState::Assumed
        || !result.request().retired.is_empty()
        || !added_hosts(result).is_empty();
    (is_affected && after.status != SummaryStatus::NotSafe).then(|| check.reason())
}

/// New hosts copy the clock of a present host.
fn clock(result: &WhatIf) -> Option<String> {
    assumed_clock(&result.plan, &result.after).or_else(|| {
        let clock = added_hosts(result).first()?.1.clock;
        let is_copied = result.original().hosts.iter().any(|host| host.clock == clock);
        (is_copied && has_load(&result.plan))
            .then(|| format!("The new cores are assumed to run at {clock}."))
    })
}

/// The load follows the VMs that are removed or shrunk.
fn lower_peak(result: &WhatIf) -> Option<String> {
    let (before, after) = (result.original().cpu_peak()?, result.plan.cpu_peak()?);
    (after < before).then(|| format!("The CPU peak is assumed to fall from {before} to {after}."))
}

/// Warns about the first VM that gets less memory than it uses.
fn below_memory_in_use(result: &WhatIf) -> Option<String> {
    let (vm, [used, size]) = result.request().too_small.as_ref()?;
    Some(format!("{} uses {used} today, so it may swap or fail with {size}.", excerpt(vm)))
}

/// States whether new VMs count with a GPU, in a cluster whose VMs need some.
fn new_gpus(result: &WhatIf) -> Option<String> {
    Some(match result.request().new_vm_gpus.filter(|_| result.original().needs_gpus())? {
        0 => "The new VMs are assumed to need no GPU.".to_owned(),
        gpus => format!(
            "Like the present VMs, each new one is assumed to need {}.",
            Dimension::GpuParts.show(gpus.into())
        ),
    })
}

/// Names the reservations and labels that new VMs have copied.
fn new_demands(result: &WhatIf) -> Option<String> {
    let phrases = Vec::from_iter(result.request().new_vm_demands.iter().flat_map(demand_phrases));
    let phrases = Some(list(phrases, 5)).filter(|phrases| !phrases.is_empty())?;
    Some(format!("Like the present VMs, new ones are assumed to have {phrases}."))
}

/// States whether new hosts count with GPUs, in a cluster whose VMs need some.
fn new_host_gpus(result: &WhatIf) -> Option<String> {
    Some(match result.request().new_host_gpus.filter(|_| result.plan.needs_gpus())? {
        0 => "The new hosts are assumed to have no GPU.".to_owned(),
        gpus => format!(
            "Like the present hosts, each new one is assumed to have {}.",
            Dimension::GpuParts.show(gpus.into())
        ),
    })
}

/// The condition of a resize that is safe only where the VMs then run.
fn only_this_placement(result: &WhatIf) -> Option<String> {
    let applies = !result.request().resizes.is_empty()
        && result.is_placement_known()
        && result.after.placement_freedom(&result.plan)? != PlacementFreedom::Any;
    applies.then(|| {
        "The result holds only for this placement, so check each later move first.".to_owned()
    })
}

/// Explains the targets of a drain that avoids other CPU generations.
pub fn same_generation(result: &WhatIf) -> Option<String> {
    let cluster = &result.steps.as_ref()?.assessment.cluster;
    let needs_mode = |step: &Prerequisite| {
        matches!(step, Prerequisite::Prepare(Preparation::CheckCpuMode(_), _))
    };
    let applies = result.before.cluster.has_open_cpu_mode()
        && !result.request().emptied.is_empty()
        && !result.prerequisites().iter().any(needs_mode);
    applies.then(|| {
        format!(
            "The VMs go to hosts of the same CPU generation. For any other host, they need {}.",
            cluster.cpu_mode()
        )
    })
}
