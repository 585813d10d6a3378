//! Explains stranded capacity: a resource that is unusable because a host runs out of another one first.
//!
//! A fractional knapsack for each host class bounds the usable amount. If the VMs need more than
//! that bound, although the total capacity would be enough, the stranded amount is the reason why
//! they do not fit.
//!
//! Invariant: the usable amount is an upper bound, so the stranded amount is never overstated.

use headroom_analysis::capacity::stranded::max_usable;
use headroom_model::base::words::list;
use headroom_solver::cluster::{Cluster, Dimension, Size};
use headroom_solver::packing::Need;
use headroom_solver::packing::prices::PriceProof;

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
    let needed: i128 = sizes.iter().map(|(size, count)| i128::from(size[dimension]) * count).sum();
    let (mut usable, mut stranded) = (0i128, 0i128);
    let mut names: Vec<String> = Vec::new();
    let (mut scarce, mut no_vm_fits, mut few_vms_fit) = (None, false, false);
    for class in &proof.classes {
        let capacity = i128::from(class.room[dimension].max(0)) * class.hosts.len() as i128;
        let other_dimensions = cluster.dimensions.iter().filter(|other| **other != dimension);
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
