//! Bounds the number of additional VMs of one size that fit while any k hosts can fail.
//!
//! That size is the *probe VM*, and all VMs may be moved. Bisection with sum bounds finds the upper
//! bound, which is valid because removing a VM never hurts. Stronger certificates then lower it by
//! the amount of their excess. The lower bound comes from a single packing pass
//! ([`super::max_packing`]). Where that does not apply, it is the largest count that bisection
//! placed.
//!
//! Invariant: a placement proves the lower bound, and one more than the upper bound is proved
//! infeasible, unless the count reaches `MAX_HEADROOM`.

use headroom_model::model::DiskBudget;
use headroom_model::settings::Effort;
use serde::{Deserialize, Serialize};

use super::max_packing::MaxPacking;
use super::refutation::{Refutation, refute_all_placements, refute_by_divisor, refute_by_sums};
use super::{Answer, Decision, Planner, all_batches};
use crate::bisect::bisect;
use crate::cluster::{Cluster, KindIndex, PlatformLimit};
use crate::packing::bounds::Reason;
use crate::packing::{Assignment, Batch};
use crate::survival::storage::StorageModel;

/// Bounds on the number of additional probe VMs that fit.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Headroom {
    /// The lower bound, for which an arrangement was found.
    pub at_least: u32,
    /// The upper bound. If no limiting reason is set, it is only the number at which counting
    /// stopped.
    pub at_most: u32,
    /// The proof that `at_most + 1` VMs do not fit on the hosts.
    pub limit: Option<Refutation>,
    /// Whether the existing VMs are known to fit.
    pub base_fits: bool,
    /// Whether storage space sets the upper bound instead of `limit`.
    pub is_by_disks: bool,
    /// The platform limit that sets the upper bound instead of `limit`, if any.
    pub platform_limit: Option<PlatformLimit>,
}

impl Headroom {
    /// Caps both bounds at `max_vms`, the number of VMs whose disks fit in storage.
    fn within_storage(self, max_vms: Option<u32>) -> Headroom {
        match max_vms.filter(|max_vms| *max_vms < self.at_most) {
            Some(max_vms) => Headroom {
                at_least: self.at_least.min(max_vms),
                at_most: max_vms,
                limit: None,
                is_by_disks: true,
                ..self
            },
            None => self,
        }
    }

    /// Caps both bounds at the number of additional VMs that the platform supports.
    fn within_platform(self, supported: Option<(u32, PlatformLimit)>) -> Headroom {
        match supported.filter(|(max_vms, _)| *max_vms < self.at_most) {
            Some((max_vms, limit)) => Headroom {
                at_least: self.at_least.min(max_vms),
                at_most: max_vms,
                limit: None,
                is_by_disks: false,
                platform_limit: Some(limit),
                ..self
            },
            None => self,
        }
    }
}

/// The count at which the search stops, far above any practical need.
const MAX_HEADROOM: u32 = 1_000_000;

/// Bounds the number of additional VMs of the probe size that fit while any `failures` hosts can
/// fail, within the storage space and the platform's limits. `planned` indicates whether the
/// existing VMs fit.
pub fn headroom(cluster: &Cluster, failures: u32, planned: &Answer, effort: Effort) -> Headroom {
    let storage = StorageModel::from_cluster(cluster);
    let by_pools = storage.and_then(|storage| storage.more_vms(failures));
    let by_disks = by_pools.into_iter().chain(cluster.disk_budget.map(DiskBudget::more_vms)).min();
    let supported = cluster.more_vms_supported(failures);
    let cap = by_disks.into_iter().chain(supported.map(|(max_vms, _)| max_vms)).min();
    by_host_capacity(cluster, failures, planned, cap, effort)
        .within_storage(by_disks)
        .within_platform(supported)
}

/// Bounds the headroom by host capacity alone. The search stops early if more than `cap` VMs fit,
/// which is all that storage and the platform allow.
fn by_host_capacity(
    cluster: &Cluster,
    failures: u32,
    planned: &Answer,
    cap: Option<u32>,
    effort: Effort,
) -> Headroom {
    let merged = cluster.with_merged_affinity();
    let cluster = &*merged;
    if let Answer::Impossible(refutation) = planned {
        return Headroom {
            at_least: 0,
            at_most: 0,
            limit: Some(refutation.clone()),
            base_fits: false,
            is_by_disks: false,
            platform_limit: None,
        };
    }
    let batches = all_batches(cluster);
    let planner = Planner::new(cluster, failures, effort);
    let batches_with = |extra: u32| with_probe_vms(cluster, &batches, extra);
    // Places `extra` probe VMs and returns a lower bound, which is higher if the arrangement has
    // capacity left.
    let try_place = |extra: u32| {
        let arrangement = planner.find_arrangement(&batches_with(extra))?;
        Some(extra + planner.extra_fit_count(&arrangement, cluster.probe))
    };
    let (at_most, limit) = upper_bound(cluster, failures, &batches_with, effort);
    let mut bracket = Headroom {
        at_least: 0,
        at_most,
        limit,
        base_fits: *planned != Answer::Undecided,
        is_by_disks: false,
        platform_limit: None,
    };
    if !bracket.base_fits {
        return bracket;
    }
    if effort.tries == 0 {
        narrow_by_search(&mut bracket, at_most.min(1), &planner, &batches_with);
        return bracket;
    }
    // One more shows that the cap is the limit, and not the hosts.
    if let Some(at_least) = cap.filter(|cap| *cap < at_most).and_then(|cap| try_place(cap + 1)) {
        return Headroom { at_least: at_least.min(at_most), ..bracket };
    }
    let packing = planner.maximize(&batches_with(at_most), cluster.probe);
    let at_least = match &packing {
        Some(packing) => at_most.saturating_sub(packing.unplaced),
        None => largest_placed(at_most, effort.tries, try_place),
    };
    bracket.at_least = at_least.min(at_most);
    let seed = packing.as_ref().map_or(&[][..], MaxPacking::assignments);
    narrow_by_patterns(&mut bracket, &planner, cluster.probe, &batches_with, seed);
    let at_most = bracket.at_most;
    narrow_by_search(&mut bracket, at_most, &planner, &batches_with);
    bracket
}

/// The largest count that `try_place` achieves. It tries `at_most` first and then bisects.
pub fn largest_placed(at_most: u32, tries: u32, try_place: impl Fn(u32) -> Option<u32>) -> u32 {
    let mut at_least = try_place(0).unwrap_or(0);
    let mut too_many = at_most + 1;
    let mut attempt = at_most;
    for _ in 0..tries {
        if at_least + 1 >= too_many {
            break;
        }
        match try_place(attempt) {
            Some(placed) => at_least = at_least.max(placed),
            None => too_many = attempt,
        }
        // `at_least` can exceed `too_many`, because a failed heuristic attempt proves nothing.
        attempt = at_least.midpoint(too_many);
    }
    at_least
}

/// Tightens both bounds with the pattern program, starting from the packing `seed`.
fn narrow_by_patterns(
    bracket: &mut Headroom,
    planner: &Planner,
    probe: KindIndex,
    batches_with: &dyn Fn(u32) -> Vec<Batch>,
    seed: &[Assignment],
) {
    let gap = bracket.at_most - bracket.at_least;
    if gap == 0 {
        return;
    }
    let upper = bracket.at_most;
    let narrowed = planner.narrow_gap(&batches_with(upper), probe, gap, seed);
    if let Some(packing) = narrowed.packing {
        bracket.at_least = bracket.at_least.max(upper.saturating_sub(packing.unplaced));
    }
    if let Some((unplaced, refutation)) = narrowed.refuted.filter(|refuted| refuted.0 <= upper) {
        bracket.at_most = upper - unplaced;
        bracket.limit = Some(refutation);
    }
}

/// Tightens both bounds by bisection with exhaustive search, testing counts up to `high`.
fn narrow_by_search(
    bracket: &mut Headroom,
    mut high: u32,
    planner: &Planner,
    batches_with: &dyn Fn(u32) -> Vec<Batch>,
) {
    const MAX_TRIES: u32 = 12;
    // `low..=high` are the counts that remain to be tested.
    let mut low = bracket.at_least + 1;
    for _ in 0..MAX_TRIES {
        if low > high {
            return;
        }
        let middle = low + (high - low) / 2;
        match planner.decide_small(&batches_with(middle)) {
            Decision::Feasible(_) => {
                bracket.at_least = middle;
                low = middle + 1;
            }
            Decision::Infeasible(refutation) => {
                bracket.at_most = middle - 1;
                bracket.limit = Some(refutation);
                high = bracket.at_most;
            }
            // A larger count may be easier to refute.
            Decision::Undecided => low = middle + 1,
        }
    }
}

/// Returns the upper bound, and the proof that one more VM does not fit.
///
/// Sum bounds give the initial value. Each proof by points then lowers it to the largest count that
/// this proof does not refute.
fn upper_bound(
    cluster: &Cluster,
    failures: u32,
    batches_with: &dyn Fn(u32) -> Vec<Batch>,
    effort: Effort,
) -> (u32, Option<Refutation>) {
    let by_sums = |extra: u32| refute_by_sums(cluster, &batches_with(extra), failures);
    let first_refuted = first_refuted_by_sums(cluster, &by_sums);
    let mut limit = by_sums(first_refuted);
    let mut at_most = first_refuted - 1;
    while at_most > 0 {
        let batches = batches_with(at_most);
        // Patterns take long to find the same proof, and rarely do if a host runs many VMs.
        let by_divisor =
            || (effort.rounds > 0).then(|| refute_by_divisor(cluster, &batches, failures))?;
        let Some(refutation) =
            refute_all_placements(cluster, &batches, failures).or_else(by_divisor)
        else {
            break;
        };
        // Restate the proof for the smallest count that it refutes.
        let removed = excess_probe_vms(cluster, &refutation.reason).clamp(1, at_most);
        at_most -= removed;
        limit = Some(Refutation {
            failed: refutation.failed,
            reason: match refutation.reason {
                Reason::Prices(proof) => {
                    Reason::Prices(Box::new(proof.with_fewer(cluster.probe, removed - 1)))
                }
                reason => reason,
            },
        });
    }
    (at_most, limit)
}

/// The smallest number of additional VMs that sum bounds refute, up to [`MAX_HEADROOM`]. A sum over
/// all hosts shows by how many VMs it is exceeded, which saves most bisection steps.
fn first_refuted_by_sums(cluster: &Cluster, by_sums: &dyn Fn(u32) -> Option<Refutation>) -> u32 {
    const MAX_JUMPS: u32 = 8;
    let mut refuted = MAX_HEADROOM;
    for _ in 0..MAX_JUMPS {
        if refuted == 1 {
            break;
        }
        let Some(refutation) = by_sums(refuted - 1) else {
            return refuted;
        };
        refuted -= 1;
        let Reason::Sum { dimension, needed, room: capacity, hosts: None } = refutation.reason
        else {
            break;
        };
        let size = refutation.need().claim(cluster.kind(cluster.probe)).demand[dimension];
        let surplus = (needed - capacity - 1).checked_div(size).unwrap_or(0);
        refuted -= surplus.clamp(0, i64::from(refuted - 1)) as u32;
    }
    bisect(1, refuted, |extra| by_sums(extra).is_some())
}

/// The number of probe VMs that must be removed to invalidate a proof, or 1 if that is unknown.
fn excess_probe_vms(cluster: &Cluster, reason: &Reason) -> u32 {
    let Reason::Prices(proof) = reason else {
        return 1;
    };
    let probe = proof.kinds.iter().find(|kind| kind.kind == cluster.probe);
    let points = probe.map_or(0, |kind| kind.points);
    if points <= 0 {
        return 1;
    }
    let excess_points = proof.needed - proof.possible;
    u32::try_from((excess_points + points - 1) / points).unwrap_or(1)
}

/// Returns the batches with `extra` additional probe VMs.
pub fn with_probe_vms(cluster: &Cluster, batches: &[Batch], extra: u32) -> Vec<Batch> {
    let mut batches = batches.to_vec();
    match batches.iter_mut().find(|batch| batch.kind == cluster.probe) {
        Some(batch) => batch.count = batch.count.saturating_add(extra),
        None => batches.push(Batch { kind: cluster.probe, count: extra }),
    }
    batches
}
