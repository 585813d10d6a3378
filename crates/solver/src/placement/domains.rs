//! Keeps anti-affinity members in the separate fault domains or sites where they run now.
//!
//! A pair that spans two sites survives a site failure. On two hosts of one site it does not,
//! although the host rule is met. If a placement joins such members, the problem is solved again
//! with each member restricted to its current location. If that fails, the first placement stays,
//! and [`joined`] lists the groups.
//!
//! Invariant: a placement is replaced only by one that is valid for the original cluster and joins
//! fewer groups.

use std::collections::BTreeSet;

use headroom_model::settings::Effort;

use crate::audit;
use crate::cluster::{Cluster, Placement, Planned, UnitIndex};
use crate::placement::{Answer, plan_in_any_domains};
use crate::survival::{self, PlacementState, Verdict};

/// The anti-affinity groups that span fewer fault domains or sites in `placement` than they
/// currently do, as indices into [`Cluster::exclusion_groups`].
pub fn joined(cluster: &Cluster, placement: &Placement) -> Vec<u32> {
    groups_by_spread(cluster, placement, |before, after| after < before)
}

/// The groups that satisfy `predicate(before, after)` for fault domains or for sites. The arguments
/// are the numbers of locations that a group spans currently and in `placement`.
fn groups_by_spread(
    cluster: &Cluster,
    placement: &Placement,
    predicate: fn(usize, usize) -> bool,
) -> Vec<u32> {
    let mut matching = BTreeSet::new();
    for location_of in cluster.shared_scopes() {
        let mut locations =
            vec![[BTreeSet::new(), BTreeSet::new()]; cluster.exclusion_groups.len()];
        for unit in cluster.unit_indices() {
            let (Some(old_host), Some(new_host)) =
                (cluster.unit(unit).home, placement.host_of(unit))
            else {
                continue;
            };
            for group in anti_affinity_groups(cluster, unit) {
                let [before, after] = &mut locations[group as usize];
                before.insert(location_of(cluster.host(old_host)));
                after.insert(location_of(cluster.host(new_host)));
            }
        }
        let groups = (0..).zip(&locations);
        let groups = groups.filter(|(_, [before, after])| predicate(before.len(), after.len()));
        matching.extend(groups.map(|(group, _)| group));
    }
    matching.into_iter().collect()
}

/// Returns copies of the cluster in which group members must stay in their current locations, or
/// none if `placement` joins no group.
///
/// The first copy restricts every group that spans several locations, because other groups could be
/// joined instead. The second restricts only the joined groups.
pub fn clusters_preserving_spread(cluster: &Cluster, placement: &Placement) -> Vec<Cluster> {
    let joined = joined(cluster, placement);
    if joined.is_empty() {
        return Vec::new();
    }
    let mut group_sets = vec![groups_by_spread(cluster, placement, |before, _| before > 1), joined];
    group_sets.dedup();
    let restricted = group_sets.iter().map(|group_set| {
        let is_member = |unit: &UnitIndex| {
            anti_affinity_groups(cluster, *unit).any(|group| group_set.contains(&group))
        };
        let members: Vec<UnitIndex> = cluster.unit_indices().filter(is_member).collect();
        cluster.restricted_to_current_locations(&members)
    });
    restricted.collect()
}

/// The anti-affinity groups of a unit's VMs.
fn anti_affinity_groups(cluster: &Cluster, unit: UnitIndex) -> impl Iterator<Item = u32> + '_ {
    let vms = cluster.unit(unit).vms.iter();
    vms.flat_map(|vm| cluster.vms[*vm].claim.exclusions.iter().copied())
}

/// Returns a placement that joins fewer groups if one is found, and otherwise `answer`.
pub(super) fn preserve_spread(
    cluster: &Cluster,
    failures: u32,
    effort: Effort,
    answer: Answer,
) -> Answer {
    let Answer::Placed(planned) = &answer else {
        return answer;
    };
    let joined_count = |planned: &Planned| joined(cluster, &planned.placement).len();
    let is_better = |alternative: &Planned| {
        joined_count(alternative) < joined_count(planned)
            && is_valid(cluster, alternative, failures, effort)
    };
    let restricted = clusters_preserving_spread(cluster, &planned.placement);
    let mut alternatives =
        restricted.iter().map(|restricted| plan_in_any_domains(restricted, failures, effort).0);
    alternatives
        .find(|alternative| matches!(alternative, Answer::Placed(alternative) if is_better(alternative)))
        .unwrap_or(answer)
}

/// Whether a placement found for a restricted copy passes the audit and survives in the original
/// cluster.
fn is_valid(cluster: &Cluster, planned: &Planned, failures: u32, effort: Effort) -> bool {
    let state = PlacementState::new(cluster, &planned.placement);
    let survives = || survival::survives(&state, failures, effort) == Verdict::Survives;
    audit::planned(cluster, failures, planned).is_empty() && (planned.by_theorem || survives())
}
