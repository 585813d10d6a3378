//! The guarantee for unknown schedulers: no order and no choice of hosts strands a VM.
//!
//! It covers every scheduler that checks capacity, obeys the hard rules, gives up on a VM only if
//! no host can take it, and leaves running VMs alone. Each restarting VM is considered as the
//! *victim*, and its *rivals* are the VMs that may start before it. The sum test (`sum_test.rs`)
//! decides most failures. A depth-first search decides the rest, and finds hosts for the rivals
//! that leave none for the victim.
//!
//! Invariant: the guarantee is reported as broken only with an order that strands a VM, and never
//! holds merely because the budget ran out.
//!
//! To *strand* a VM is to leave it without a host. The *sum test* shows that the rivals together
//! are too small to block every host, so it can prove the guarantee but never refute it. A *batch*
//! is a VM, or VMs that restart together. `hard` is the free capacity under the hard rules.

use std::collections::BTreeSet;

use headroom_model::base::Interner;
use headroom_model::base::sorting::{sort_by, sort_by_key};
use headroom_solver::cluster::{Cluster, Dimension, FreeCapacity, HostIndex, Size};
use headroom_solver::survival::slack::{Displaced, exclusion_span};

use super::bound::Bound;
use super::budget::Budget;
use super::greedy::{HostRule, Recovery};
use super::layout::{Layout, RestartBatch};
use super::prediction::{Prediction, PredictionKind};
use super::sum_test::{Rivals, keeps_a_host};

/// The maximum number of VMs with rules that the initial sum test checks individually. That test
/// does not count steps.
const MAX_SINGLE_TESTS: usize = 16;

/// Whether the guarantee holds for one failure.
pub(super) enum Guarantee {
    Holds,
    /// The order in this prediction strands a VM.
    Broken(Box<Prediction>),
    /// An order strands a VM, but preferred hosts may keep the platform from taking it.
    DependsOnPreferences,
    /// The step budget ran out.
    Undecided,
}

/// The bound that proves the guarantee for failures of up to `max_failed` hosts.
pub(super) fn bound(layout: &Layout, max_failed: usize) -> Option<Bound> {
    let mut displaced = Displaced::new(&layout.hard, &layout.blocked_by_group);
    for (host, batches) in layout.cluster.host_indices().zip(&layout.batches) {
        for batch in batches.iter().filter(|batch| batch.competes) {
            displaced.add(host, &batch.claim, 1);
        }
    }
    Some(Bound { max_failed, conditions: displaced.conditions(max_failed)? })
}

/// The number of hosts from which `rival` can exclude `victim` by anti-affinity.
fn blocked_by(cluster: &Cluster, victim: &RestartBatch, rival: &RestartBatch) -> usize {
    let groups = cluster.hard_groups(&victim.claim);
    let shared = groups.filter(|group| rival.claim.exclusions.contains(group));
    shared.map(|group| exclusion_span(cluster, group)).sum()
}

/// Decides the guarantee for one failure. If the hosts fail one after another, VMs of any priority
/// may start first, and on a host that fails later.
pub(super) fn decide(
    layout: &Layout,
    failed: &[HostIndex],
    is_sequence: bool,
    budget: &mut Budget,
) -> Guarantee {
    // Sorting the batches of several hosts takes longer than the sum test, which needs no order.
    let batches = failed.iter().flat_map(|host| &layout.batches[*host]);
    if failed.len() > 1
        && batches.clone().all(|batch| batch.preferred.is_empty())
        && holds_by_sums(layout, failed)
    {
        let steps = layout.cluster.hosts.len() + batches.filter(|batch| batch.competes).count();
        return budget.spend(steps).map_or(Guarantee::Undecided, |()| Guarantee::Holds);
    }
    let by_priority = layout.simulator.orders_by_priority && !is_sequence;
    let mut pending = layout.restart_batches(failed);
    let pinned = (!is_sequence).then(|| start_pinned(layout, failed, &mut pending));
    let state = pinned.flatten().unwrap_or_else(|| Recovery::new(layout, failed));
    decide_from(state, pending, by_priority, budget)
}

/// Decides the guarantee for the `pending` VMs, once those of `state` have started.
pub(super) fn decide_from(
    mut state: Recovery,
    mut pending: Vec<&RestartBatch>,
    by_priority: bool,
    budget: &mut Budget,
) -> Guarantee {
    let mut competing = pending.clone();
    competing.retain(|batch| batch.competes);
    let host_count = state.hard.cluster().hosts.len();
    if budget.spend(host_count + competing.len()).is_none() {
        return Guarantee::Undecided;
    }
    if holds_for_each(&state.hard, &competing) {
        return Guarantee::Holds;
    }
    // A lower rank starts earlier. Without priorities, all ranks are `None` and so equal.
    let rank = |batch: &RestartBatch| by_priority.then_some(batch.priority);
    sort_by_key(&mut competing, |batch| (rank(batch), -batch.memory()));
    let mut victims = competing.clone();
    victims.retain(|batch| batch.is_required);
    sort_by_key(&mut victims, |batch| (-batch.memory(), rank(batch)));
    victims.dedup_by(|a, b| a.claim == b.claim && rank(a) == rank(b));
    let mut result = Guarantee::Holds;
    for victim in victims {
        let mut rivals = competing.clone();
        rivals.retain(|rival| rival.unit != victim.unit && rank(rival) <= rank(victim));
        if budget.spend(host_count + 4 * competing.len()).is_none() {
            return Guarantee::Undecided;
        }
        if is_safe(&state.hard, victim, &rivals) {
            continue;
        }
        let higher_priority_count = rivals.partition_point(|rival| rank(rival) < rank(victim));
        let search =
            StrandingSearch::new(state.hard.clone(), victim, &rivals, higher_priority_count);
        let Some(search_result) = search.run(budget) else {
            result = Guarantee::Undecided;
            continue;
        };
        let Some(choices) = search_result else {
            continue;
        };
        // The search ignores preferences, so its order may be one that the platform never takes.
        let mut is_possible = true;
        let snapshot = (state.clone(), pending.clone());
        for (rival, host) in rivals.iter().zip(choices).filter(|(_, to)| to.is_some()) {
            is_possible &= state.preferred_host(rival).is_none_or(|to| Some(to) == host);
            state.start(rival, host);
            pending.retain(|batch| batch.unit != rival.unit);
        }
        sort_by_key(&mut pending, |batch| (rank(batch), batch.unit != victim.unit));
        // Try another order instead, with the smallest VMs of each rank first.
        if !is_possible {
            (state, pending) = snapshot;
            sort_by_key(&mut pending, |batch| (rank(batch), batch.memory()));
        }
        let mut prediction = state.finish(&pending, HostRule::MostFreeMemory);
        prediction.kind = PredictionKind::StrandingOrder;
        if prediction.succeeds() {
            return Guarantee::DependsOnPreferences;
        }
        return Guarantee::Broken(Box::new(prediction));
    }
    result
}

/// One possible outcome: by priority and size, each VM on the host with the most free memory.
pub(super) fn example(layout: &Layout, failed: &[HostIndex]) -> Prediction {
    let mut queue = layout.restart_batches(failed);
    sort_by_key(&mut queue, |batch| (batch.priority, -batch.memory()));
    let mut prediction = Recovery::new(layout, failed).finish(&queue, HostRule::MostFreeMemory);
    (prediction.kind, prediction.is_exact) = (PredictionKind::Example, false);
    prediction
}

/// Whether the sum test alone proves the guarantee for one failure.
pub(super) fn holds_by_sums(layout: &Layout, failed: &[HostIndex]) -> bool {
    let pending = failed.iter().flat_map(|host| &layout.batches[*host]);
    let competing: Vec<&RestartBatch> = pending.filter(|batch| batch.competes).collect();
    holds_for_each(&layout.hard.after_failure_of(failed), &competing)
}

/// The sum test for each VM with a rule, and for one that is as large as any of the others.
fn holds_for_each(capacity: &FreeCapacity, pending: &[&RestartBatch]) -> bool {
    let has_rule =
        |batch: &RestartBatch| batch.claim.allowed.is_some() || !batch.claim.exclusions.is_empty();
    let (mut largest, mut rivals) = (Size::ZERO, Rivals::default());
    for batch in pending {
        rivals.total += batch.claim.demand;
        if !has_rule(batch) {
            largest = Size(std::array::from_fn(|index| {
                largest.0[index].max(batch.claim.demand.0[index])
            }));
        }
    }
    let free = capacity.open_hosts().map(|host| capacity.on_host(host));
    let mut with_rules = pending.iter().filter(|batch| has_rule(batch));
    pending.is_empty()
        || (with_rules.clone().count() <= MAX_SINGLE_TESTS
            && keeps_a_host(free, &largest, &rivals)
            && with_rules.all(|batch| is_safe(capacity, batch, pending)))
}

/// The sum test without common divisors, which clears most VMs before a search is set up.
fn is_safe(capacity: &FreeCapacity, victim: &RestartBatch, others: &[&RestartBatch]) -> bool {
    let mut rivals = Rivals::default();
    for rival in others.iter().filter(|rival| rival.unit != victim.unit) {
        rivals.total += rival.claim.demand;
        if !rival.claim.exclusions.is_empty() {
            rivals.blocked_hosts += blocked_by(capacity.cluster(), victim, rival);
        }
    }
    let hosts = capacity.open_hosts().filter(|host| capacity.is_legal(&victim.claim, *host));
    keeps_a_host(hosts.map(|host| capacity.on_host(host)), &victim.claim.demand, &rivals)
}

/// Starts the VMs that have a preferred host and removes them from `pending`. Returns `None` if
/// there are none, or if some order could keep one from that host.
fn start_pinned<'a>(
    layout: &'a Layout<'a>,
    failed: &'a [HostIndex],
    pending: &mut Vec<&RestartBatch>,
) -> Option<Recovery<'a>> {
    pending.iter().find(|batch| !batch.preferred.is_empty())?;
    let initial_state = Recovery::new(layout, failed);
    let target =
        |batch: &RestartBatch| initial_state.preferred_host(batch).filter(|_| batch.competes);
    let (mut unpinned, mut groups) = (Size::ZERO, BTreeSet::new());
    for batch in pending.iter().filter(|batch| batch.competes && target(batch).is_none()) {
        unpinned += batch.claim.demand;
        groups.extend(batch.claim.exclusions.iter().copied());
    }
    let mut state = Recovery::new(layout, failed);
    for batch in pending.iter() {
        let Some(host) = target(batch) else { continue };
        // In the worst order, all VMs without a preferred host start on this host first.
        let mut worst_demand = unpinned;
        worst_demand += batch.claim.demand;
        let has_partner = batch.claim.exclusions.iter().any(|group| groups.contains(group));
        let is_available = state.preferred_host(batch) == Some(host);
        if has_partner || !is_available || !worst_demand.fits(state.hard.on_host(host)) {
            return None;
        }
        state.start(batch, Some(host));
    }
    pending.retain(|batch| target(batch).is_none());
    Some(state)
}

/// A host for a rival, or `None` if it starts after the victim.
type Choice = Option<HostIndex>;

/// The search for hosts for the rivals that leave none for the victim. An assignment that fits does
/// so in every order, so the rivals are taken in one fixed order.
struct StrandingSearch<'a> {
    capacity: FreeCapacity<'a>,
    victim: &'a RestartBatch<'a>,
    rivals: &'a [&'a RestartBatch<'a>],
    /// How many of the rivals have a higher priority, and so cannot wait.
    higher_priority_count: usize,
    /// The totals of the rivals from each position on.
    remaining: Vec<Rivals>,
    /// Whether free capacity alone describes a state, so that equal states can be skipped.
    is_unconstrained: bool,
    /// The visited states, each as its depth and the sorted free capacities.
    seen: Interner<(usize, Vec<Size>)>,
}

impl<'a> StrandingSearch<'a> {
    fn new(
        capacity: FreeCapacity<'a>,
        victim: &'a RestartBatch<'a>,
        rivals: &'a [&'a RestartBatch<'a>],
        higher_priority_count: usize,
    ) -> StrandingSearch<'a> {
        let mut sum = Rivals::default();
        let mut remaining = vec![sum];
        for rival in rivals.iter().rev() {
            sum.add(rival.claim.demand);
            sum.blocked_hosts += blocked_by(capacity.cluster(), victim, rival);
            remaining.push(sum);
        }
        remaining.reverse();
        let has_no_rule = |batch: &RestartBatch| {
            let mut groups = capacity.cluster().hard_groups(&batch.claim);
            batch.claim.allowed.is_none() && groups.next().is_none()
        };
        let is_unconstrained = has_no_rule(victim) && rivals.iter().all(|rival| has_no_rule(rival));
        StrandingSearch {
            capacity,
            victim,
            rivals,
            higher_priority_count,
            remaining,
            is_unconstrained,
            seen: Interner::default(),
        }
    }

    /// Returns the choices that strand the victim, `Some(None)` if there are none, or `None` if the
    /// budget runs out.
    fn run(mut self, budget: &mut Budget) -> Option<Option<Vec<Choice>>> {
        // Two stacks with an entry per rival: its current choice, and its remaining alternatives.
        let mut chosen: Vec<Choice> = Vec::new();
        let mut untried: Vec<Vec<Choice>> = Vec::new();
        loop {
            let hosts = self.capacity.open_hosts();
            let usable = hosts.filter(|host| self.capacity.accepts(&self.victim.claim, *host));
            let usable: Vec<HostIndex> = usable.collect();
            if usable.is_empty() {
                return Some(Some(chosen));
            }
            untried.push(self.choices(chosen.len(), &usable));
            let next = loop {
                if let Some(choice) = untried.last_mut().and_then(Vec::pop) {
                    break choice;
                }
                untried.pop();
                let Some(undone) = chosen.pop() else {
                    return Some(None);
                };
                if let Some(host) = undone {
                    let claim = &self.rivals[chosen.len()].claim;
                    self.capacity.take_back(claim, host, 1);
                }
            };
            budget.spend_on_search(self.capacity.cluster().hosts.len())?;
            if let Some(host) = next {
                self.capacity.put(&self.rivals[chosen.len()].claim, host, 1);
            }
            chosen.push(next);
        }
    }

    /// The choices for the rival at `depth`, the most promising last. Empty if none can strand the
    /// victim.
    fn choices(&mut self, depth: usize, usable: &[HostIndex]) -> Vec<Choice> {
        let (capacity, victim) = (&self.capacity, self.victim);
        let free = usable.iter().map(|host| capacity.on_host(*host));
        let Some(rival) = self.rivals.get(depth) else {
            return Vec::new();
        };
        if keeps_a_host(free, &victim.claim.demand, &self.remaining[depth]) {
            return Vec::new();
        }
        let must_start = depth < self.higher_priority_count;
        // A rival that can wait matters only on the victim's usable hosts, unless anti-affinity
        // lets it block them from another host.
        let mut hosts = if must_start || blocked_by(capacity.cluster(), victim, rival) > 0 {
            capacity.open_hosts().collect()
        } else {
            usable.to_vec()
        };
        if self.is_unconstrained {
            let mut state: Vec<Size> = hosts.iter().map(|host| *capacity.on_host(*host)).collect();
            sort_by(&mut state, Ord::cmp);
            if !self.seen.insert((depth, state)) {
                return Vec::new();
            }
        }
        hosts.retain(|host| capacity.accepts(&rival.claim, *host));
        // The usable host with the most free memory is the hardest to block.
        sort_by_key(&mut hosts, |host| {
            let free = capacity.on_host(*host);
            (victim.claim.demand.fits(free), free[Dimension::Memory])
        });
        let wait_choice = (!must_start || hosts.is_empty()).then_some(None);
        wait_choice.into_iter().chain(hosts.into_iter().map(Some)).collect()
    }
}
