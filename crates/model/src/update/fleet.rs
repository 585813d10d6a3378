//! Updates several plans from one input, as a whole.
//!
//! Hosts and VMs that have changed clusters are [transferred](super::transfers) between the plans
//! first. Each plan is then updated on its own.
//!
//! Invariants:
//! - A host or VM that the input lists is in one plan afterward, with its settings.
//! - An input that leaves the inventory of a cluster unconfirmed removes none of its hosts and VMs.

use serde::{Deserialize, Serialize};

use super::matching::Match;
use super::stated::Stated;
use super::transfers::{self, Destination, Source, Transfers};
use super::{Update, changes, groups, update_singles};
use crate::edit::private;
use crate::model::Plan;

/// The plan that a cluster of the input belongs to, by its position.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Pairing {
    /// It is a new cluster.
    New,
    /// It updates this plan.
    Updates(usize),
    /// It resembles this plan, but the update is not confirmed. Neither takes part.
    Declined(usize),
}

/// The effect of an input on one cluster.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ClusterUpdate {
    /// The position of the earlier plan. `None` for a new cluster that has taken over hosts or VMs.
    pub plan: Option<usize>,
    /// The position in the input. `None` if the cluster has only lost hosts or VMs to others.
    pub input: Option<usize>,
    /// How well the two match, apart from the hosts and VMs that have moved to other clusters.
    pub evidence: Option<Match>,
    /// The updated plan and its changes.
    pub result: Update,
    /// If the cluster has ceased to exist, the cluster of the input that has its first host.
    pub merged_into: Option<usize>,
}

/// Updates the plans. Returns an entry for each plan that is paired or changed, and for each new
/// cluster that differs from its input.
pub fn update_fleet(
    plans: &[&Plan],
    inputs: &[(&Plan, &Stated)],
    pairings: &[Pairing],
) -> Vec<ClusterUpdate> {
    let input_of = |plan| pairings.iter().position(|pairing| *pairing == Pairing::Updates(plan));
    let mut sources = Vec::new();
    for (position, plan) in plans.iter().enumerate() {
        let is_declined = pairings.contains(&Pairing::Declined(position));
        let input = input_of(position);
        let is_fixed = is_declined || input.is_some_and(|input| inputs[input].1.is_whole_plan);
        sources.push(Source { plan: groups::split(plan), input, is_fixed });
    }
    let mut destinations = Vec::new();
    for ((input, stated), pairing) in inputs.iter().zip(pairings) {
        let is_fixed = stated.is_whole_plan || matches!(pairing, Pairing::Declined(_));
        let source = if let Pairing::Updates(plan) = pairing { Some(*plan) } else { None };
        destinations.push(Destination { input: groups::split(input), stated, source, is_fixed });
    }
    let transfers = Transfers::find(&sources, &destinations);

    let mut updates = Vec::new();
    for (position, source) in sources.iter().enumerate() {
        let (remaining, departures) = transfers.without_departures(position);
        match source.input {
            Some(input) => {
                let (later, stated) = inputs[input];
                let evidence = Match::new(&remaining, later, stated);
                let (before, arrivals) = transfers.with_arrivals(remaining, input);
                let mut stated = stated.clone();
                stated.fields.extend(evidence.is_rename().then(|| "name".to_owned()));
                let mut result = update_paired(&before, plans[position], later, stated);
                result.changes = changes::merge([departures, arrivals, result.changes].concat());
                updates.push(ClusterUpdate::new(
                    Some(position),
                    Some(input),
                    Some(evidence),
                    result,
                ));
            }
            None if departures.is_empty() => {}
            None => {
                let merged_into = transfers.merged_into(position);
                let result =
                    remainder(remaining, plans[position], departures, merged_into.is_some());
                updates.push(ClusterUpdate {
                    merged_into,
                    ..ClusterUpdate::new(Some(position), None, None, result)
                });
            }
        }
    }
    for (position, (later, stated)) in inputs.iter().enumerate() {
        if pairings[position] != Pairing::New || !transfers.has_arrivals(position) {
            continue;
        }
        let (before, arrivals) = transfers.with_arrivals(transfers::without_rows(later), position);
        let mut result = update_singles(&before, &before, later, stated);
        result.changes = changes::merge([arrivals, result.changes].concat());
        updates.push(ClusterUpdate::new(None, Some(position), None, result));
    }
    updates
}

/// Updates one plan. Some findings appear only in the result, so an update that leaves the inventory
/// unconfirmed is repeated without its removals.
fn update_paired(before: &Plan, current: &Plan, input: &Plan, stated: Stated) -> Update {
    if stated.is_whole_plan && !private::is_present(input) {
        let mut returned = input.clone();
        private::restore(&mut returned, current);
        return update_singles(before, current, &returned, &stated);
    }
    let result = update_singles(before, current, input, &stated);
    if !result.is_unconfirmed || !result.has_removals() {
        return result;
    }
    let incomplete = Stated { is_incomplete: true, ..stated };
    let repeated = update_singles(before, current, input, &incomplete);
    Update { missing_doubt: result.missing_doubt, ..repeated }
}

impl ClusterUpdate {
    fn new(
        plan: Option<usize>,
        input: Option<usize>,
        evidence: Option<Match>,
        result: Update,
    ) -> ClusterUpdate {
        ClusterUpdate { plan, input, evidence, result, merged_into: None }
    }
}

/// The update of a plan that the input does not describe. One without hosts loses its other VMs too.
fn remainder(
    mut remaining: Plan,
    current: &Plan,
    mut departures: Vec<changes::Change>,
    is_merged: bool,
) -> Update {
    if is_merged {
        let emptied = Plan { vms: Vec::new(), ..remaining.clone() };
        departures.extend(changes::between(&remaining, &emptied, &Stated::whole_plan()));
        remaining = emptied;
    }
    groups::rejoin(&mut remaining, current, current);
    Update::new(remaining, changes::merge(departures))
}
