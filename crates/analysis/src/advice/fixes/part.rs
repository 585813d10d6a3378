//! One part of an action: a fix with its own changes.

use std::mem::discriminant;
use std::sync::Arc;

use headroom_assess::assess::Assessment;

use super::super::moves::moves_towards;
use super::super::recommendation::Change;
use super::fix::Fix;
use super::host_purchase::HostPurchase;
use super::placement_change::PlacementChange;

/// A fix, with the changes that stand for it.
#[derive(Debug, Clone)]
pub struct Part {
    /// What the administrator does. The cost and the wording follow from it.
    pub fix: Fix,
    /// What that changes in the plan.
    pub changes: Vec<Change>,
    /// The changes of earlier parts that need this one too, as for a VM that lacks two networks.
    pub(super) enables: Vec<Change>,
}

impl Part {
    pub(super) fn new(fix: Fix, changes: Vec<Change>) -> Part {
        Part { fix, changes, enables: Vec::new() }
    }

    /// Whether both are the same in a few words, which have the number of hosts or VMs but no names.
    pub(super) fn resembles(&self, other: &Part) -> bool {
        let sizes = |bought: &[HostPurchase]| {
            Vec::from_iter(bought.iter().map(|bought| (bought.hosts(), bought.like.memory)))
        };
        let upgrade =
            |fix: &Fix| fix.added_memory().map(|(memory, hosts)| (memory, hosts.map(<[_]>::len)));
        match (&self.fix, &other.fix) {
            (a, b) if discriminant(a) != discriminant(b) => false,
            (Fix::Move(a), Fix::Move(b)) => a.moved_vms() == b.moved_vms(),
            (Fix::Buy(a), Fix::Buy(b)) => sizes(a) == sizes(b),
            (Fix::RaisePriority(a), Fix::RaisePriority(b)) => a.len() == b.len(),
            (Fix::SetScheduler(a), Fix::SetScheduler(b)) => a == b,
            (Fix::ProvideAccess(a), Fix::ProvideAccess(b)) => a.kind() == b.kind(),
            (a, _) if a.changes_layout() => self.changes == other.changes,
            (a, b) => upgrade(a) == upgrade(b),
        }
    }
}

/// The fixes of these parts, in order.
pub(super) fn fixes(parts: &[Part]) -> impl DoubleEndedIterator<Item = &Fix> + Clone {
    parts.iter().map(|part| &part.fix)
}

/// The changes of these parts, in order.
pub(super) fn changes<'a>(parts: impl IntoIterator<Item = &'a Part>) -> Vec<Change> {
    parts.into_iter().flat_map(|part| &part.changes).cloned().collect()
}

/// Removes a part, with the changes that need it. A version goes with its scheduler mode.
pub(super) fn remove(parts: &mut Vec<Part>, position: usize) -> Part {
    let removed = parts.remove(position);
    for part in parts.iter_mut() {
        part.changes.retain(|change| !removed.enables.contains(change));
    }
    if matches!(removed.fix, Fix::SetScheduler(_)) {
        parts.retain(|part| !matches!(part.fix, Fix::ConfirmVersion(_)));
    }
    removed
}

/// Appends a part, which absorbs an earlier one of its kind. `after` is the result of all parts.
pub(super) fn append(parts: &mut Vec<Part>, mut part: Part, after: &Assessment) {
    let merged = (0..parts.len()).rev().find_map(|position| {
        let fix = match (&parts[position].fix, &part.fix) {
            (Fix::SetScheduler(_), Fix::SetScheduler(mode)) => Fix::SetScheduler(*mode),
            (Fix::RaisePriority(first), Fix::RaisePriority(second)) => {
                Fix::RaisePriority([&first[..], second].concat())
            }
            (Fix::Move(first), Fix::Move(second)) => {
                let are_adjacent = !fixes(&parts[position + 1..]).any(Fix::changes_layout);
                Fix::Move(Arc::new(merged_moves([first, second], are_adjacent, after)?))
            }
            _ => return None,
        };
        Some((position, fix))
    });
    if let Some((position, fix)) = merged {
        let mut changes = remove(parts, position).changes;
        changes.retain(
            |change| !matches!(change, Change::Set { key, .. } if key == "policy.scheduler"),
        );
        changes.append(&mut part.changes);
        part = Part { fix, changes, ..part };
    }
    parts.push(part);
}

/// Two lists of moves as one, so that no VM moves twice.
fn merged_moves(
    [first, second]: [&PlacementChange; 2],
    are_adjacent: bool,
    after: &Assessment,
) -> Option<PlacementChange> {
    let (moves, places) = if are_adjacent
        && first.cluster.apart.is_empty()
        && first.places.len() == second.places.len()
        && first.cluster.units.len() == after.cluster.units.len()
        && first.cluster.hosts.len() == after.cluster.hosts.len()
        && let Some(moves) = moves_towards(&first.cluster, &after.placement, &after.migration)
        && moves.stuck.is_empty()
    {
        (Some(moves), second.places.clone())
    } else if first.moves.is_none() {
        // Without current hosts, only the last placement matters.
        (None, second.places_in(&first.cluster)?)
    } else {
        return None;
    };
    Some(PlacementChange { cluster: first.cluster.clone(), moves, places })
}
