//! Keeps the search for new VMs from deciding by chance whether the cluster is Tight.
//!
//! They go to the emptiest hosts, or to the first ones that pass. If that leaves no room, the search is repeated with one more
//! typical VM, which is then left out.

use headroom_model::base::problem::Problem;
use headroom_model::settings::EffectivePolicy;
use headroom_solver::cluster::probe_vm;

use super::{Change, WhatIf, apply};
use crate::advice::recommendation::Baseline;

/// The result with hosts that leave room for another VM, if those exist. A result without moves never gets any.
pub(super) fn leave_room(
    baseline: Baseline,
    result: WhatIf,
    changes: &[Change],
    names: &[&str],
) -> Result<WhatIf, Problem> {
    let only_adds = changes.iter().all(|change| matches!(change, Change::AddVms { .. }));
    if !(only_adds
        && result.request.new_vms > 0
        && result.is_placement_known()
        && result.is_safe()
        && result.after.is_full())
    {
        return Ok(result);
    }
    let size = probe_vm(&result.plan, &EffectivePolicy::from_plan(&result.plan));
    let memory_mib = u32::try_from(size.memory.kib().div_ceil(1024)).unwrap_or(u32::MAX);
    let further = Change::AddVms { count: 1, memory_mib, vcpus: size.vcpus, gpus: None };
    let larger = apply(baseline, &[changes, &[further]].concat(), names);
    let has_moves =
        |result: &WhatIf| result.steps.as_ref().is_some_and(|steps| !steps.moves.steps.is_empty());
    let larger =
        larger.ok().filter(|larger| larger.is_safe() && (has_moves(&result) || !has_moves(larger)));
    let Some(WhatIf { mut plan, mut added, steps, .. }) = larger else {
        return Ok(result);
    };
    plan.vms.pop();
    added.pop();
    let roomy = WhatIf::new(baseline, &result.request, &plan)?;
    let roomy = WhatIf { added, new_vm_hosts: result.new_vm_hosts, ..roomy }.with_steps(steps);
    Ok(if roomy.is_safe() && !roomy.after.is_full() { roomy } else { result })
}
