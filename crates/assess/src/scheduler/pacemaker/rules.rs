//! Derives colocation constraints from the rules of a plan, which do not specify their direction.
//!
//! Affinity becomes a chain, and anti-affinity a constraint for each pair.
//!
//! Invariant: a dependent always follows its primaries in the simulated direction, so the
//! constraints of one rule have no cycle.

use headroom_model::model::FailureUnit;
use headroom_model::model::pacemaker::INFINITY;
use headroom_solver::cluster::{Cluster, VmIndex};

use super::constraint::Colocation;

/// The score assumed for a soft anti-affinity rule, whose real score a plan does not contain.
const SOFT_SCORE: i32 = -1_000;
/// Up to this size of a set, no sum of its scores reaches infinity.
const MAX_SIMPLE_MEMBERS: usize = 64;

/// The resources of one rule, in the order of the plan.
#[derive(Clone)]
pub(super) struct ColocationSet {
    pub(super) members: Vec<usize>,
    score: i32,
    scope: FailureUnit,
    /// Whether it is a simple set, as `simple_sets` defines it.
    pub(super) is_simple: bool,
}

impl ColocationSet {
    /// Whether this is a hard anti-affinity rule between hosts.
    pub(super) fn separates_hosts(&self) -> bool {
        self.score == -INFINITY && self.scope == FailureUnit::Host
    }

    /// Whether `simple_sets` applies while this many nodes are up.
    #[inline]
    pub(super) fn has_closed_form(&self, nodes: usize) -> bool {
        self.is_simple && self.members.len() <= MAX_SIMPLE_MEMBERS.min(nodes / 2)
    }

    #[inline]
    pub(super) fn member(&self, position: usize, is_reversed: bool) -> usize {
        self.members[if is_reversed { self.members.len() - 1 - position } else { position }]
    }

    /// The constraints of a resource set: a chain for affinity, and all pairs for anti-affinity.
    pub(super) fn colocations(&self, is_reversed: bool) -> impl Iterator<Item = Colocation> {
        let count = self.members.len();
        let member = move |position: usize| self.member(position, is_reversed);
        (1..count).flat_map(move |position| {
            let first = if self.score > 0 { position - 1 } else { 0 };
            (first..position).map(move |earlier| Colocation {
                scope: self.scope,
                ..Colocation::new(member(position), member(earlier), self.score)
            })
        })
    }
}

/// The rules among the selected VMs, and whether they only approximate the plan. `positions` has each VM's resource.
pub(super) fn colocation_sets(
    cluster: &Cluster,
    positions: &[Option<usize>],
    is_selected: impl Fn(VmIndex) -> bool,
) -> (Vec<ColocationSet>, bool) {
    let mut group_members: Vec<Vec<VmIndex>> = vec![Vec::new(); cluster.exclusion_groups.len()];
    for (index, vm) in (0..).map(VmIndex).zip(&cluster.vms) {
        for group in vm.claim.exclusions.iter().filter(|_| vm.unit.is_some()) {
            group_members[*group as usize].push(index);
        }
    }
    let anti_affinity = group_members.iter().zip(0_u32..).map(|(vms, group)| {
        let is_hard = cluster.is_hard(group);
        let score = if is_hard { -INFINITY } else { SOFT_SCORE };
        (vms, score, cluster.exclusion_groups[group as usize].by)
    });
    let units = cluster.units.iter();
    let affinity = units.map(|unit| (&unit.vms, INFINITY, FailureUnit::Host));
    let mut sets = Vec::new();
    let mut is_approximate = !cluster.soft_affinity.is_empty() || !cluster.apart.is_empty();
    for (vms, score, scope) in anti_affinity.chain(affinity).filter(|rule| rule.0.len() > 1) {
        let selected = vms.iter().filter(|vm| is_selected(**vm));
        let mut members: Vec<usize> = selected.clone().filter_map(|vm| positions[*vm]).collect();
        members.sort_unstable();
        is_approximate |= !members.is_empty() && members.len() < selected.count();
        if members.len() > 1 {
            is_approximate |= score == SOFT_SCORE;
            sets.push(ColocationSet { members, score, scope, is_simple: false });
        }
    }
    sort(&mut sets);
    (sets, is_approximate)
}

/// The same sets after each resource has got a new index.
pub(super) fn renumbered(sets: &[ColocationSet], new_indices: &[u32]) -> Vec<ColocationSet> {
    let mut sets = sets.to_vec();
    for set in &mut sets {
        set.members.iter_mut().for_each(|member| *member = new_indices[*member] as usize);
        set.members.sort_unstable();
    }
    sort(&mut sets);
    sets
}

fn sort(sets: &mut [ColocationSet]) {
    headroom_model::base::sorting::sort_by(sets, |a, b| {
        (a.score > 0, &a.members).cmp(&(b.score > 0, &b.members))
    });
}
