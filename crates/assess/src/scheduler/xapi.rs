//! The restart plan of XenServer and XCP-ng: the largest VM first, on the host with the most free
//! memory. If that plan is incomplete, the VMs start in their start order instead. Best-effort VMs,
//! which a plan lists with low priority, are not planned. They start afterward, in any order.
//!
//! Invariant: all protected VMs are decided before any other starts, so a best-effort VM never
//! takes their capacity.
//!
//! Source: xen-api, `ocaml/xapi/xapi_ha_vm_failover.ml` and `binpack.ml`.

use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{Dimension, HostIndex, Priority};

use super::bound::sum_of_largest;
use super::budget::Budget;
use super::greedy::{HostRule, Recovery};
use super::guarantee::{self, Guarantee};
use super::layout::{Layout, RestartBatch};
use super::prediction::Prediction;

const RULE: HostRule = HostRule::MostFreeMemory;

/// A protected VM is rarely compared with more than the emptiest host, so it costs less than a step per host.
const COMPARISONS_PER_STEP: usize = 8;

fn is_best_effort(batch: &RestartBatch) -> bool {
    batch.priority >= Priority::Low
}

/// The state once the protected VMs have started, and the other VMs.
fn start_protected<'a>(
    layout: &'a Layout<'a>,
    failed: &'a [HostIndex],
) -> (Recovery<'a>, Vec<&'a RestartBatch<'a>>) {
    let mut protected = layout.batches_in_order(failed, 0, |batch| -batch.memory());
    let others =
        protected.extract_if(.., |batch| !batch.is_required || is_best_effort(batch)).collect();
    let start = |queue: &[&RestartBatch]| {
        let mut state = Recovery::new(layout, failed);
        state.start_all(queue, RULE);
        state
    };
    let planned = start(&protected);
    if planned.has_started_all() {
        return (planned, others);
    }
    sort_by_key(&mut protected, |batch| batch.priority);
    (start(&protected), others)
}

/// Whether names cannot decide if VMs without rules recover from a failure of up to `max_failed` hosts.
///
/// Names break ties in memory. A tie matters only if another resource can run out, or if a VM that
/// may stay down can start before one that must restart.
pub(super) fn ignores_names(layout: &Layout, max_failed: usize) -> bool {
    let never_runs_out = |dimension: Dimension| {
        let mut by_host = Vec::new();
        for batches in &layout.batches {
            by_host.push(batches.iter().map(|batch| batch.claim.demand[dimension]).sum());
        }
        let displaced = sum_of_largest(by_host, max_failed);
        layout.hard.open_hosts().all(|host| displaced <= layout.hard.on_host(host)[dimension])
    };
    layout.batches.iter().flatten().all(|batch| batch.is_required || !batch.competes)
        && Dimension::ALL
            .into_iter()
            .all(|dimension| dimension == Dimension::Memory || never_runs_out(dimension))
}

pub(super) fn simulate(layout: &Layout, failed: &[HostIndex]) -> Prediction {
    let (state, others) = start_protected(layout, failed);
    state.finish(&others, RULE)
}

/// Decides whether the best-effort VMs restart in every order. Returns `None` if their order does
/// not affect the outcome.
pub(super) fn decide_best_effort(
    layout: &Layout,
    failed: &[HostIndex],
    budget: &mut Budget,
) -> Option<Guarantee> {
    let batches = failed.iter().flat_map(|host| &layout.batches[*host]);
    // The order matters only with at least two best-effort VMs.
    batches.filter(|batch| batch.is_required && is_best_effort(batch)).nth(1)?;
    let (state, others) = start_protected(layout, failed);
    let restart_count: usize = failed.iter().map(|host| layout.batches[*host].len()).sum();
    let comparisons = (restart_count - others.len()) * layout.cluster.hosts.len();
    if budget.spend(comparisons / COMPARISONS_PER_STEP).is_none() {
        return Some(Guarantee::Undecided);
    }
    state.has_started_all().then(|| guarantee::decide_from(state, others, false, budget))
}
