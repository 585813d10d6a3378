//! Divides VMs among heterogeneous hosts by rounding the linear relaxation.
//!
//! If some hosts have more memory and others more CPU, heuristics that fill one host at a time
//! strand capacity. The relaxation divides the kinds among host classes. Whole units follow it
//! class by class, and the few that rounding leaves go wherever they fit.
//!
//! Invariant: the packing satisfies capacities and rules. Unplaced units do not prove
//! infeasibility.

use crate::cluster::FreeCapacity;
use crate::packing::portfolio::{Density, Portfolio};
use crate::packing::prices::HostClass;
use crate::packing::relaxation::{RelaxationResult, Strength, relax};
use crate::packing::{Batch, Packing, nonempty};

/// Packs all batches as the relaxation divides them among the host classes. Returns `None` if that
/// fails or there is only one class.
pub(crate) fn pack_by_relaxation(
    portfolio: &Portfolio,
    free: &FreeCapacity,
    batches: &[Batch],
    density: Density,
) -> Option<Packing> {
    let RelaxationResult::Feasible(shares) =
        relax(free, batches, portfolio.need, Strength::Capacity)
    else {
        return None;
    };
    if shares.len() < 2 {
        return None;
    }
    Some(pack_shares(portfolio, free, batches, &shares, density)).filter(Packing::is_complete)
}

/// Packs each class's share of the batches onto its hosts, and then the remaining units onto any
/// host.
pub(crate) fn pack_shares(
    portfolio: &Portfolio,
    free: &FreeCapacity,
    batches: &[Batch],
    shares: &[(HostClass, Vec<f64>)],
    density: Density,
) -> Packing {
    let mut unplaced = nonempty(batches);
    let mut trial = free.clone();
    let mut packing = Packing::default();
    for (class, share) in shares {
        let class_batches: Vec<Batch> = unplaced
            .iter()
            .zip(share)
            .map(|(batch, units)| Batch {
                kind: batch.kind,
                // Round down, with a tolerance for floating-point error.
                count: ((units + 1e-6).floor().max(0.0) as u32).min(batch.count),
            })
            .filter(|batch| batch.count > 0)
            .collect();
        let mut class_free = trial.clone();
        for host in trial.open_hosts().filter(|host| !class.hosts.contains(host)) {
            class_free.close(host);
        }
        let packed = portfolio.pack_partially(&class_free, &class_batches, density);
        for assignment in packed.puts {
            let claim = portfolio.need.claim(free.cluster().kind(assignment.kind));
            trial.put(claim, assignment.host, assignment.count);
            if let Some(batch) = unplaced.iter_mut().find(|batch| batch.kind == assignment.kind) {
                batch.count -= assignment.count;
            }
            packing.puts.push(assignment);
        }
    }
    unplaced.retain(|batch| batch.count > 0);
    let remainder = portfolio.pack_partially(&trial, &unplaced, density);
    packing.puts.extend(remainder.puts);
    packing.left_over = remainder.left_over;
    packing
}
