//! One part of an action: a step or a fix, with its own changes.

use std::mem::discriminant;
use std::sync::Arc;

use headroom_assess::assess::Answers;
use headroom_model::edit::names::single_hosts;
use headroom_model::model::Plan;

use super::super::moves::moves_towards;
use super::super::recommendation::Change;
use super::purpose::{Fix, Role};
use super::step::{Cost, HostPurchase, PlacementChange, Step};

#[derive(Debug, Clone)]
enum Purpose {
    Step(Arc<Step>),
    Fix(Fix),
}

/// A step or a fix, with the changes that stand for it.
#[derive(Debug, Clone)]
pub(super) struct Part {
    purpose: Purpose,
    pub(super) changes: Vec<Change>,
    /// The changes of earlier parts that need this one too, as for a VM that lacks two networks.
    pub(super) enables: Vec<Change>,
    /// The names of the hosts that return to service.
    returned: Vec<String>,
}

impl Part {
    /// Applies a step to a plan, and records its changes.
    pub(super) fn from_step(step: Step, plan: &mut Plan) -> Part {
        let groups = if let Step::Return(groups) = &step { &groups[..] } else { &[] };
        let hosts = groups.iter().flat_map(|group| single_hosts(&plan.hosts[*group]));
        Part {
            returned: hosts.map(|host| host.name).collect(),
            changes: step.apply_and_record(plan),
            purpose: Purpose::Step(Arc::new(step)),
            enables: Vec::new(),
        }
    }

    pub(super) fn from_fix(fix: Fix, changes: Vec<Change>) -> Part {
        Part { purpose: Purpose::Fix(fix), changes, enables: Vec::new(), returned: Vec::new() }
    }

    /// Its step in the terms of the final plan, in which another part may have split a host group.
    pub(super) fn step_in(&self, plan: &Plan) -> Option<Step> {
        let returns = |group: &usize| {
            single_hosts(&plan.hosts[*group]).any(|host| self.returned.contains(&host.name))
        };
        Some(match self.step()? {
            Step::Return(_) => Step::Return((0..plan.hosts.len()).filter(returns).collect()),
            step => step.clone(),
        })
    }

    pub(super) fn step(&self) -> Option<&Step> {
        match &self.purpose {
            Purpose::Step(step) => Some(step),
            Purpose::Fix(_) => None,
        }
    }

    pub(super) fn fix(&self) -> Option<&Fix> {
        match &self.purpose {
            Purpose::Step(_) => None,
            Purpose::Fix(fix) => Some(fix),
        }
    }

    pub(super) fn placement(&self) -> Option<&PlacementChange> {
        match self.step()? {
            Step::Move(moved) => Some(moved),
            _ => None,
        }
    }

    pub(super) fn role(&self) -> Role {
        self.fix().map_or(Role::Work, Fix::role)
    }

    /// Whether both are the same in a few words, which have the number of hosts or VMs but no names.
    pub(super) fn resembles(&self, other: &Part) -> bool {
        let sizes = |bought: &[HostPurchase]| {
            Vec::from_iter(bought.iter().map(|bought| (bought.hosts(), bought.like.memory)))
        };
        match (self.step().zip(other.step()), self.fix().zip(other.fix())) {
            (Some((Step::Move(a), Step::Move(b))), _) => a.moved_vms() == b.moved_vms(),
            (Some((Step::Buy(a), Step::Buy(b))), _) => sizes(a) == sizes(b),
            (Some((a, b)), _) => {
                discriminant(a) == discriminant(b) && self.changes == other.changes
            }
            (_, Some((Fix::RaisePriority(a), Fix::RaisePriority(b)))) => a.len() == b.len(),
            (_, Some((Fix::SetScheduler(a), Fix::SetScheduler(b)))) => a == b,
            (_, Some((Fix::ProvideAccess(a), Fix::ProvideAccess(b)))) => a.kind() == b.kind(),
            (_, Some((a, b))) => {
                let [own, others] = [a, b].map(|fix| {
                    fix.added_memory().map(|(memory, hosts)| (memory, hosts.map(<[_]>::len)))
                });
                discriminant(a) == discriminant(b) && own == others
            }
            (None, None) => false,
        }
    }

    pub(super) fn is_purchase(&self) -> bool {
        self.cost() == Cost::Purchase
    }

    pub(super) fn cost(&self) -> Cost {
        match &self.purpose {
            Purpose::Step(step) => step.cost(),
            Purpose::Fix(fix) => fix.cost(),
        }
    }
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
    if matches!(removed.fix(), Some(Fix::SetScheduler(_))) {
        parts.retain(|part| !matches!(part.fix(), Some(Fix::ConfirmVersion(_))));
    }
    removed
}

/// Appends a part, which absorbs an earlier one of its kind. `after` is the result of all parts.
pub(super) fn append(parts: &mut Vec<Part>, mut part: Part, after: &Answers) {
    let merged = (0..parts.len()).rev().find_map(|position| {
        let is_last_step = || parts[position + 1..].iter().all(|later| later.step().is_none());
        let purpose = match (parts[position].fix(), part.fix()) {
            (Some(Fix::SetScheduler(_)), Some(Fix::SetScheduler(_))) => part.purpose.clone(),
            (Some(Fix::RaisePriority(first)), Some(Fix::RaisePriority(second))) => {
                Purpose::Fix(Fix::RaisePriority([&first[..], second].concat()))
            }
            _ => {
                let both = [parts[position].placement()?, part.placement()?];
                let moved = merged_moves(both, is_last_step(), after)?;
                Purpose::Step(Arc::new(Step::Move(Box::new(moved))))
            }
        };
        Some((position, purpose))
    });
    if let Some((position, purpose)) = merged {
        let mut changes = remove(parts, position).changes;
        changes.retain(
            |change| !matches!(change, Change::Set { key, .. } if key == "policy.scheduler"),
        );
        changes.append(&mut part.changes);
        part = Part { purpose, changes, ..part };
    }
    parts.push(part);
}

/// Two lists of moves as one, so that no VM moves twice.
fn merged_moves(
    [first, second]: [&PlacementChange; 2],
    are_adjacent: bool,
    after: &Answers,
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
