//! What the answer to a what-if assumes, and the CPU shortage that speaks against a change.

use headroom_analysis::what_if::WhatIf;
use headroom_assess::assess::checks::{CheckState, SummaryStatus};
use headroom_model::model::CheckKind;
use headroom_model::units::excerpt;
use headroom_solver::cluster::Dimension;

use super::new_hosts::added_hosts;
use crate::report::cpu_capacity::{CpuShortage, assumed_clock, has_load};

/// The shortage after a possible change that the administrator chooses to make.
fn cpu_shortage(result: &WhatIf) -> Option<CpuShortage> {
    CpuShortage::find(&result.plan, &result.after.cluster)
        .filter(|_| result.is_possible() && result.request().failed.is_empty())
}

/// The shortage, if the change causes it or makes it worse.
pub(super) fn caused_cpu_shortage(result: &WhatIf) -> Option<CpuShortage> {
    let after = cpu_shortage(result)?;
    let before = CpuShortage::find(result.original(), &result.before.cluster);
    before.is_none_or(|before| after.exceeds(before)).then_some(after)
}

/// The sentences that end the answer to a possible change.
pub(super) fn sentences(result: &WhatIf) -> Vec<String> {
    if !result.is_possible() {
        return Vec::new();
    }
    let remaining = cpu_shortage(result).filter(|_| caused_cpu_shortage(result).is_none());
    let shortage = remaining.map(CpuShortage::sentence).or_else(|| shortage_after_failure(result));
    let sentences = [
        shortage,
        witness(result),
        clock(result),
        lower_peak(result),
        below_memory_in_use(result),
        new_gpus(result),
    ];
    sentences.into_iter().flatten().collect()
}

/// States that the hosts which remain after a failure do not carry the load.
fn shortage_after_failure(result: &WhatIf) -> Option<String> {
    let shortage = CpuShortage::find(&result.plan, &result.after.cluster)
        .filter(|_| !result.request().failed.is_empty())?;
    Some(format!("CPU is then short: {}.", shortage.amounts()))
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
