//! Which hosts are bought? Those that "Hosts to buy" tells.

use super::super::hosts::{ClassPurchase, Purchases, of_classes};
use super::Bought;
use crate::model::{FailureUnit, Plan};
use crate::settings::Effort;

/// The [`offers`] with which these failures are survived.
pub(super) fn bought(plan: &Plan, failures: u32, effort: Effort) -> Vec<Vec<Bought>> {
    of_classes(plan, failures, effort).map_or_else(Vec::new, |purchases| offers(&purchases))
}

/// Each by itself is enough: what costs least where prices are known, else the fewest of one class; then fewer
/// in new places, where there are such.
pub(super) fn offers(purchases: &Purchases) -> Vec<Vec<Bought>> {
    if let Some(mix) = &purchases.cheapest {
        let each = mix.hosts.iter().map(|(like, count)| Bought {
            like: like.clone(),
            count: *count,
            unit: FailureUnit::Host,
            domains: Vec::new(),
        });
        return vec![each.collect()];
    }
    let enough = |class: &ClassPurchase| {
        let at = class.hosts.above.as_ref().filter(|at| at.number > 0)?;
        Some(vec![Bought {
            like: class.like.clone(),
            count: at.number,
            unit: at.tried.cluster.failure_unit,
            domains: at.tried.domains.clone(),
        }])
    };
    let advised = purchases.advised().map(|(class, _)| class);
    let classes = advised.into_iter().chain(&purchases.in_new_places);
    classes.filter_map(enough).collect()
}
