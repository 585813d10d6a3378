//! Pacemaker's scheduler, for its four placement strategies.
//!
//! Pacemaker assigns all resources again after a failure, including those that run on healthy
//! nodes. It does so greedily, giving each resource the node with the highest score. This module
//! uses Pacemaker's terms:
//!
//! - The *CIB* (cluster information base) is the configuration and status.
//! - A *transition* is one run of the scheduler.
//! - A *primitive* is a single resource, such as a VM. A *clone* runs on several nodes.
//! - A *colocation* places a *dependent* resource relative to a *primary* one.
//! - *Stickiness* is the score for staying on the current node.
//!
//! Invariant: a prediction is marked exact only if it depends on no undetermined tie and no
//! approximated rule.
//!
//! Source: Pacemaker 2.1.5, `lib/pacemaker/pcmk_sched_*.c`. The tests compare this module with
//! `crm_simulate`.

mod actions;
pub(super) mod bound;
mod choices;
mod cib;
mod clones;
mod colocation;
mod constraint;
mod counted;
mod cursors;
pub(super) mod first_fit;
pub(super) mod imported;
mod nodes;
mod order;
mod outcome;
mod rules;
mod settings;
mod shortcuts;
mod simple_sets;
mod tournament;
mod transition;
mod turns;

use headroom_solver::cluster::{HostIndex, VmIndex};

use super::budget::Budget;
use super::layout::Layout;
use super::prediction::Prediction;
use choices::Choices;
pub use cib::Cib;
pub use settings::{Settings, Strategy};
use transition::Transition;
use turns::Turns;

/// The maximum number of combinations of undetermined choices that are simulated for one failure.
const MAX_RUNS: usize = 128;
/// The maximum number of consecutive transitions. Without stickiness, each may cause another.
const MAX_TRANSITIONS: usize = 4;

/// Predicts the recovery from one failure. If only some outcomes are unsuccessful, the result is
/// one of those. Returns `None` if the budget runs out.
pub fn simulate(
    layout: &Layout,
    cib: &Cib,
    failed: &[HostIndex],
    settings: Settings,
    budget: &mut Budget,
) -> Option<Prediction> {
    let mut choices = Choices::default();
    let mut reported = run_transitions(layout, cib, failed, settings, &mut choices, budget)?.0;
    let is_modeled = reported.is_exact && !cib.is_approximate;
    reported.is_exact = is_modeled && choices.is_empty();
    // A configuration that is derived from the plan is too uncertain to justify more runs.
    if cib.imported.is_none() || !is_modeled {
        return Some(reported);
    }
    for _ in 0..MAX_RUNS {
        if !choices.advance() {
            reported.holds_for_all_ties = true;
            break;
        }
        let mut other = run_transitions(layout, cib, failed, settings, &mut choices, budget)?.0;
        if !other.is_exact || other.succeeds() != reported.succeeds() {
            other.is_exact = false;
            return Some(if reported.succeeds() { other } else { reported });
        }
    }
    Some(reported)
}

/// Like [`simulate`], for an order of all VMs that have a host and were not imported.
pub fn simulate_in<'a>(
    layout: &Layout<'a>,
    cib: &Cib<'a>,
    order: &[VmIndex],
    failed: &[HostIndex],
    settings: Settings,
    budget: &mut Budget,
) -> Option<Prediction> {
    match Turns::new(cib, order, settings, surviving_nodes(layout, failed)) {
        Some(turns) => simulate_turns(layout, cib, turns, failed, budget),
        None => simulate(layout, &cib.reordered(layout, order), failed, settings, budget),
    }
}

/// Like [`simulate_in`], for the configured order with these VMs last. `None` also if the whole order is needed.
pub fn simulate_with_last<'a>(
    layout: &Layout<'a>,
    cib: &Cib<'a>,
    last: &[VmIndex],
    failed: &[HostIndex],
    settings: Settings,
    budget: &mut Budget,
) -> Option<Prediction> {
    let turns = Turns::with_last(cib, last, settings, surviving_nodes(layout, failed))?;
    simulate_turns(layout, cib, turns, failed, budget)
}

fn surviving_nodes(layout: &Layout, failed: &[HostIndex]) -> usize {
    layout.hard.open_hosts().filter(|host| !failed.contains(host)).count()
}

fn simulate_turns<'a>(
    layout: &Layout<'a>,
    cib: &Cib<'a>,
    (turns, settings): (Turns, Settings),
    failed: &[HostIndex],
    budget: &mut Budget,
) -> Option<Prediction> {
    let choices = &mut Choices::default();
    let outcome = Transition::run(layout, cib, &turns, failed, settings, choices, budget)?;
    let is_exact = !cib.is_approximate && choices.is_empty();
    Some(Prediction { is_exact, ..outcome.prediction(layout, cib, failed) })
}

/// The state that an imported cluster reaches with all hosts up. `None` if nothing changes.
pub(super) fn settle<'a>(layout: &Layout, cib: &Cib<'a>, settings: Settings) -> Option<Cib<'a>> {
    cib.imported?;
    let (choices, budget) = (&mut Choices::default(), &mut Budget::default());
    run_transitions(layout, cib, &[], settings, choices, budget)?.1
}

/// Runs transitions until nothing changes. Returns a prediction, and the final state if it changed.
/// The prediction is that of the first transition, unless only a later one is unsuccessful.
fn run_transitions<'a>(
    layout: &Layout,
    cib: &Cib<'a>,
    failed: &[HostIndex],
    settings: Settings,
    choices: &mut Choices,
    budget: &mut Budget,
) -> Option<(Prediction, Option<Cib<'a>>)> {
    let mut state = cib.with_chosen_hosts(layout, choices);
    let mut reported: Option<Prediction> = None;
    for _ in 0..MAX_TRANSITIONS {
        let before = state.as_ref().unwrap_or(cib);
        let outcome =
            Transition::run(layout, before, &Turns::Configured, failed, settings, choices, budget)?;
        let prediction = outcome.prediction(layout, before, failed);
        if reported.as_ref().is_none_or(|reported| reported.succeeds() && !prediction.succeeds()) {
            reported = Some(prediction);
        }
        match before.after_transition(&outcome.hosts, &outcome.instances) {
            Some(after) => state = Some(after),
            None => break,
        }
    }
    Some((reported?, state))
}
