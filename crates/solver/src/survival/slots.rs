//! Proves that all sets of k failures are survived by counting slots, without enumeration.
//!
//! A slot is large enough for any restartable VM. A host offers as many slots as fit its free
//! capacity. Its failure costs those slots, plus one for each VM that must restart. If the k
//! costliest failures together cost no more than the total slots, every set is survived. The test
//! decides clusters with ample capacity and too many sets to enumerate.
//!
//! For a VM with rules, only its legal hosts offer slots. Each anti-affinity partner may restart
//! first, and is assumed to block the best of those hosts.
//!
//! A few large VMs make that slot far too large for the others. So simultaneous failures are also
//! counted with one slot per class. VMs with rules restart first, and large ones before small ones.
//! A VM of an earlier class uses up at most as many slots as cover it.
//!
//! Invariant: the test can prove survival, but never failure.

use headroom_model::model::FailureUnit;

use super::level::is_sequential;
use crate::cluster::{Claim, Cluster, Dimension, HostIndex, Size};
use crate::packing::Batch;
use crate::survival::PlacementState;

/// Sizes of one class differ in memory by less than a factor of two.
const SIZE_CLASSES: usize = i64::BITS as usize;

/// Whether slot counting proves that every set of `failures` failures is survived.
pub(super) fn all_survive(state: &PlacementState, failures: u32) -> bool {
    let mut slot_for_all = Size::ZERO;
    let mut slot_by_class = [None; 2 * SIZE_CLASSES];
    let mut with_rules = Vec::new();
    let mut members = vec![0; state.cluster.exclusion_groups.len()];
    for batch in state.restarting.iter().flatten() {
        let claim = &state.cluster.kind(batch.kind).restart;
        with_rules.extend(has_rules(claim).then_some(claim));
        for group in &claim.exclusions {
            members[*group as usize] += batch.count as usize;
        }
        enlarge(&mut slot_for_all, &claim.demand);
        enlarge(slot_by_class[class_of(claim)].get_or_insert(Size::ZERO), &claim.demand);
    }
    // With fallbacks, the legal hosts depend on the failure.
    if !with_rules.is_empty() && state.cluster.has_fallbacks() {
        return false;
    }

    let fits = |slot: &Size, class: Option<usize>| {
        let slots = Slots::new(state, failures, slot, class.unwrap_or(0));
        let mut claims =
            with_rules.iter().filter(|claim| class.is_none_or(|class| class == class_of(claim)));
        slots.are_enough(&slots.offered, 0)
            && claims.all(|claim| slots.are_enough_for(claim, &members))
    };
    let class_fits =
        |(class, slot): (usize, &Option<Size>)| slot.is_none_or(|slot| fits(&slot, Some(class)));
    fits(&slot_for_all, None)
        || !is_sequential(state, failures) && slot_by_class.iter().enumerate().all(class_fits)
}

fn has_rules(claim: &Claim) -> bool {
    claim.allowed.is_some() || !claim.exclusions.is_empty()
}

/// Higher classes restart first.
fn class_of(claim: &Claim) -> usize {
    let size_class = claim.demand[Dimension::Memory].max(1).ilog2() as usize;
    size_class + if has_rules(claim) { SIZE_CLASSES } else { 0 }
}

fn enlarge(slot: &mut Size, demand: &Size) {
    for (size, demand) in slot.0.iter_mut().zip(demand.0) {
        *size = demand.max(*size);
    }
}

/// The most slots that a host loses by taking this demand.
fn slots_to_cover(demand: &Size, slot: &Size) -> u64 {
    let dimensions =
        demand.0.into_iter().zip(slot.0).filter(|(demand, size)| *size > 0 && demand > size);
    let counts =
        dimensions.map(|(demand, size)| demand.unsigned_abs().div_ceil(size.unsigned_abs()));
    counts.max().unwrap_or(1)
}

/// The number of hosts in the largest location of a scope.
fn largest_location(cluster: &Cluster, scope: FailureUnit) -> usize {
    let mut sizes = vec![0; cluster.hosts.len()];
    for host in cluster.host_indices() {
        sizes[cluster.location_of(scope, host)] += 1;
    }
    sizes.into_iter().max().unwrap_or(0)
}

fn sum_of_largest(mut values: Vec<u64>, count: usize) -> u64 {
    let skipped = values.len().saturating_sub(count);
    if skipped < values.len() {
        values.select_nth_unstable(skipped);
    }
    values.into_iter().skip(skipped).fold(0, u64::saturating_add)
}

/// The slots of one size, by host.
struct Slots<'a> {
    state: &'a PlacementState<'a>,
    failures: u32,
    offered: Vec<u64>,
    /// What the host's VMs use up elsewhere if it fails.
    needed: Vec<u64>,
}

impl<'a> Slots<'a> {
    /// Counts the VMs of `min_class` and above.
    fn new(
        state: &'a PlacementState<'a>,
        failures: u32,
        slot: &Size,
        min_class: usize,
    ) -> Slots<'a> {
        let offered_by =
            |host: HostIndex| u64::from(slot.times_in(state.after.obeyed.on_host(host), u32::MAX));
        let needed_by = |batch: &Batch| {
            let claim = &state.cluster.kind(batch.kind).restart;
            (class_of(claim) >= min_class)
                .then(|| slots_to_cover(&claim.demand, slot).saturating_mul(batch.count.into()))
        };
        let needed_by_all = |batches: &Vec<Batch>| {
            batches.iter().filter_map(needed_by).fold(0, u64::saturating_add)
        };
        Slots {
            state,
            failures,
            offered: state.cluster.host_indices().map(offered_by).collect(),
            needed: state.restarting.iter().map(needed_by_all).collect(),
        }
    }

    /// Whether a VM with rules always finds a slot. `members` counts the restartable VMs of each
    /// anti-affinity group.
    fn are_enough_for(&self, claim: &Claim, members: &[usize]) -> bool {
        let (cluster, free) = (self.state.cluster, &self.state.after.obeyed);
        let mut offered = self.offered.clone();
        for host in cluster.host_indices().filter(|host| !free.is_legal(claim, *host)) {
            offered[host] = 0;
        }
        let mut blocked_hosts = 0;
        for group in claim.exclusions.iter().map(|group| *group as usize) {
            let partners = members[group].saturating_sub(1).min(offered.len());
            blocked_hosts +=
                partners * largest_location(cluster, cluster.exclusion_groups[group].by);
            blocked_hosts = blocked_hosts.min(offered.len());
        }
        self.are_enough(&offered, sum_of_largest(offered.clone(), blocked_hosts))
    }

    /// Whether these slots cover every failure, with `spare` slots left over.
    fn are_enough(&self, offered: &[u64], spare: u64) -> bool {
        let mut costs = Vec::new();
        let mut total = 0u64;
        for unit in &self.state.cluster.failure_units {
            let lost: u64 = unit.hosts.iter().map(|host| offered[host.position()]).sum();
            total += lost;
            costs.push(
                unit.hosts.iter().map(|host| self.needed[*host]).fold(lost, u64::saturating_add),
            );
        }
        sum_of_largest(costs, self.failures as usize).saturating_add(spare) <= total
    }
}
