//! Finds a change that raises the headroom at no cost.
//!
//! The fix searches run on the plan with one VM more than the headroom. A fix is then checked on the
//! plan as it is, and its headroom is counted.
//!
//! Invariant: the change is advisable without any new VM.

use super::super::recommendation::{Assessed, Baseline};
use super::super::relocation::{Relocation, existing_part, relocate};
use super::action::Action;
use super::restart::Method;
use super::step::Step;
use crate::advice::moves::MoveMethod;
use crate::assess::addition::with_probes;
use crate::packing::budget;
use crate::settings::Effort;

/// Nothing is searched unless the totals allow the headroom to grow by this fraction of itself.
const MIN_GAIN_DIVISOR: u32 = 10;

/// A free change, and the headroom after it.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct HeadroomGain {
    /// The change.
    pub action: Action,
    /// The VMs that can then be added.
    pub vms: u32,
}

/// The change of the least effort after which more than `vms` VMs can be added.
pub(crate) fn find(baseline: Baseline, vms: u32) -> Option<HeadroomGain> {
    if baseline.answers.max_additions(baseline.plan) <= vms + vms / MIN_GAIN_DIVISOR {
        return None;
    }
    budget::separate(budget::limit(baseline.effort), || search(baseline, vms)).0
}

fn search(baseline: Baseline, vms: u32) -> Option<HeadroomGain> {
    let Baseline { plan, effort, .. } = baseline;
    let larger = Assessed::new(&with_probes(plan, vms + 1), Vec::new(), effort).ok()?;
    let larger = Baseline::new(larger.plan(), larger.answers(), effort);
    for method in [Method::Mode, Method::Priorities] {
        if let Some(fix) = method.fix(larger, None)
            && let Some(action) = Action::new(baseline, Vec::new(), fix.fixes, fix.changes)
            && let Some(gain) = gain(baseline, action, vms)
        {
            return Some(gain);
        }
    }
    // Without current hosts, moves can only be exported from a fix, which a full cluster gets.
    if vms > 0 && !baseline.answers.is_placement_known() {
        return None;
    }
    gain(baseline, moves(baseline, larger)?, vms)
}

/// The live migrations of existing VMs after which the new ones of `larger` fit.
fn moves(baseline: Baseline, larger: Baseline) -> Option<Action> {
    let Baseline { plan, answers, effort } = baseline;
    let effort = Effort { joint_steps: Effort::INTERACTIVE.joint_steps, ..effort };
    let found = relocate(larger.plan, Some(answers), answers.cluster.failures, effort).ok()?;
    if found
        .moves
        .iter()
        .flat_map(|moves| &moves.steps)
        .any(|step| step.time.way != MoveMethod::Live)
    {
        return None;
    }
    let placement = existing_part(&answers.cluster, &found.cluster, &found.placement);
    let step = Step::moving(
        plan,
        Relocation { cluster: answers.cluster.clone(), placement, moves: found.moves },
    );
    Action::from_steps(baseline, vec![step])
}

fn gain(baseline: Baseline, action: Action, before: u32) -> Option<HeadroomGain> {
    if action.changes.is_empty()
        || !action.is_fix_for(baseline)
        || action.then.summary.status < baseline.answers.summary().status
    {
        return None;
    }
    let (vms, _) = action.then.answers.count_additions(&action.plan, u32::MAX);
    (vms > before).then_some(HeadroomGain { action, vms })
}
