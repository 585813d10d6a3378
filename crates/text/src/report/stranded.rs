//! Explains stranded capacity: a resource that is unusable because a host runs out of another one first.
//!
//! A fractional knapsack for each host class bounds the usable amount. If the VMs need more than
//! that bound, although the total capacity would be enough, the stranded amount is the reason why
//! they do not fit.
//!
//! Invariant: the usable amount is an upper bound, so the stranded amount is never overstated.

use crate::base::sorting::sort_by;
use crate::base::words::list;
use crate::cluster::{Cluster, Dimension, Size};
use crate::packing::Need;
use crate::packing::prices::{PriceProof, PricedClass};
use crate::report::words::amount;

/// Returns a sentence such as "96 GiB of memory on h1 and h2 is unusable, because …", or `None` if
/// stranded capacity does not explain the proof.
pub(super) fn explain_stranded(
    cluster: &Cluster,
    proof: &PriceProof,
    need: Need,
) -> Option<String> {
    let sizes: Vec<(Size, i128)> = proof
        .kinds
        .iter()
        .map(|kind| {
            let demand = need.claim(cluster.kind(kind.kind)).demand;
            (demand, i128::from(kind.count))
        })
        .collect();
    let mut dimensions = cluster.dimensions.iter();
    dimensions.find_map(|dimension| explain_dimension(cluster, proof, &sizes, *dimension))
}

/// Tries to explain the proof by stranded capacity in one dimension. `sizes` has the demand and
/// count of each kind of VM.
fn explain_dimension(
    cluster: &Cluster,
    proof: &PriceProof,
    sizes: &[(Size, i128)],
    dimension: Dimension,
) -> Option<String> {
    let needed: i128 = sizes
        .iter()
        .map(|(size, count)| i128::from(size[dimension]) * count)
        .sum();
    let (mut usable, mut stranded) = (0i128, 0i128);
    let mut names: Vec<String> = Vec::new();
    let (mut scarce, mut no_vm_fits, mut few_vms_fit) = (None, false, false);
    for class in &proof.classes {
        let capacity = i128::from(class.room[dimension].max(0)) * class.hosts.len() as i128;
        let other_dimensions = cluster
            .dimensions
            .iter()
            .filter(|other| **other != dimension);
        // The lowest bound that another dimension imposes, if it is below the capacity.
        let tightest = other_dimensions
            .map(|other| (max_usable(class, sizes, dimension, *other), *other))
            .min_by_key(|((bound, _), _)| *bound)
            .filter(|((bound, _), _)| *bound < capacity);
        usable += tightest.map_or(capacity, |((bound, _), _)| bound);
        if let Some(((bound, is_used_up), other)) = tightest {
            stranded += capacity - bound;
            if !sizes.iter().any(|(size, _)| size.fits(&class.room)) {
                no_vm_fits = true;
            } else if is_used_up {
                scarce = scarce.or(Some(other));
            } else {
                few_vms_fit = true;
            }
            names.extend(class.hosts.iter().map(|host| cluster.host_label(*host)));
        }
    }
    if needed <= usable || needed > usable + stranded {
        return None;
    }
    let used_up = scarce.map(|scarce| {
        let are = match scarce {
            Dimension::Memory | Dimension::Megahertz => "is",
            _ => "are",
        };
        format!("{} {are} used up first", scarce.noun())
    });
    let too_small = no_vm_fits.then(|| "no VM is small enough for it".to_owned());
    let too_large = few_vms_fit.then(|| "most VMs are too large for it".to_owned());
    let reasons = used_up.into_iter().chain(too_small).chain(too_large);
    let reasons: Vec<String> = reasons.collect();
    let show = |sum: i128| amount(dimension, i64::try_from(sum).unwrap_or(i64::MAX));
    Some(format!(
        "{} on {} is unusable, because {}. The VMs need {}, with {} usable.",
        show(stranded),
        list(&names, 4),
        reasons.join(", or "),
        show(needed),
        show(usable),
    ))
}

/// Returns an upper bound on the amount of `dimension` that the hosts of a class can use, and
/// whether `other` runs out first. If it does not, the bound includes every VM that is small
/// enough.
fn max_usable(
    class: &PricedClass,
    sizes: &[(Size, i128)],
    dimension: Dimension,
    other: Dimension,
) -> (i128, bool) {
    // The knapsack items, as (gain in `dimension`, cost in `other`, count).
    let mut fitting: Vec<(i128, i128, i128)> = sizes
        .iter()
        .filter(|(size, _)| size.fits(&class.room))
        .map(|(size, count)| (i128::from(size[dimension]), i128::from(size[other]), *count))
        .collect();
    // Sort by descending gain per unit of the other dimension.
    sort_by(&mut fitting, |a, b| (b.0 * a.1).cmp(&(a.0 * b.1)));
    let mut remaining = i128::from(class.room[other].max(0)) * class.hosts.len() as i128;
    let mut used = 0;
    for (gain, cost, count) in fitting {
        let taken = match cost {
            0 => count,
            cost => count.min(remaining / cost),
        };
        used += gain * taken;
        remaining -= cost * taken;
        if taken < count {
            // Add a fraction of one more VM, rounded up to keep an upper bound.
            return (used + gain * remaining / cost + 1, true);
        }
    }
    (used, false)
}

#[cfg(test)]
mod tests {
    use super::max_usable;
    use crate::cluster::{Dimension, HostIndex, Size};
    use crate::packing::prices::{BoundReason, PricedClass};

    #[test]
    fn exhausted_cpu_strands_memory() {
        // The host has 100 units of memory and 10 of CPU, so only one VM of size (10, 10) fits.
        let class = PricedClass {
            hosts: vec![HostIndex(0)],
            room: Size([100, 10, 0, 0, 0]),
            most: 0,
            ground: BoundReason::Search,
        };
        let sizes = [(Size([10, 10, 0, 0, 0]), 5)];
        let (bound, is_used_up) = max_usable(&class, &sizes, Dimension::Memory, Dimension::Vcpus);
        assert!((10..=11).contains(&bound) && is_used_up, "{bound}");
        // Only the small VM fits, and it exhausts neither resource.
        let one_fitting = [(Size([10, 1, 0, 0, 0]), 1), (Size([200, 1, 0, 0, 0]), 4)];
        let bound = max_usable(&class, &one_fitting, Dimension::Memory, Dimension::Vcpus);
        assert_eq!(bound, (10, false));
    }
}
