//! A placement before any failure, prepared for testing many failures quickly.

use super::slack::{self, Condition, Displaced};
use crate::cluster::Placement;
use crate::cluster::{AfterFailure, Claim, Cluster, FreeCapacity, HostIndex, KindIndex, UnitIndex};
use crate::packing::bounds::Reason;
use crate::packing::into_batches;
use crate::packing::{Assignment, Batch, Need, Ranks, Weights};

/// Two views of the hosts' free capacity, with and without soft anti-affinity.
#[derive(Debug, Clone)]
pub struct CapacityViews<'a> {
    /// All anti-affinity groups apply.
    pub obeyed: FreeCapacity<'a>,
    /// Only the hard groups apply. `None` if no group is soft.
    pub ignored: Option<FreeCapacity<'a>>,
}

impl<'a> CapacityViews<'a> {
    fn empty(cluster: &'a Cluster) -> CapacityViews<'a> {
        let may_ignore = !cluster.exclusion_is_hard && !cluster.exclusion_groups.is_empty();
        CapacityViews {
            obeyed: FreeCapacity::empty(cluster, true),
            ignored: may_ignore.then(|| FreeCapacity::empty(cluster, false)),
        }
    }

    pub(super) fn place(&mut self, claim: &Claim, host: HostIndex, count: u32) {
        for free in self.iter_mut() {
            free.put(claim, host, count);
        }
    }

    fn move_unit(&mut self, claim: &Claim, from: HostIndex, to: HostIndex) {
        for free in self.iter_mut() {
            free.take_back(claim, from, 1);
            free.put(claim, to, 1);
        }
    }

    fn iter_mut(&mut self) -> impl Iterator<Item = &mut FreeCapacity<'a>> {
        std::iter::once(&mut self.obeyed).chain(&mut self.ignored)
    }

    /// Yields the view with all rules, then the view with only hard rules if there is one.
    pub fn iter(&self) -> impl Iterator<Item = &FreeCapacity<'a>> {
        std::iter::once(&self.obeyed).chain(&self.ignored)
    }
}

/// A cluster with a placement, and each host's free capacity and units.
#[derive(Debug, Clone)]
pub struct PlacementState<'a> {
    /// The cluster.
    pub cluster: &'a Cluster,
    /// The host of each unit. `None` if only kinds and counts are known.
    pub placement: Option<&'a Placement>,
    /// The free capacity before any failure.
    pub before: CapacityViews<'a>,
    /// The free capacity after a failure, when VMs that may be shut down no longer count.
    pub after: CapacityViews<'a>,
    /// The free capacity after a failure if only immovable units count. `None` if the plan does not
    /// allow rearrangement.
    pub fixed: Option<CapacityViews<'a>>,
    /// For each host, the units that restart if it fails, batched by kind.
    pub restarting: Vec<Vec<Batch>>,
    /// The unplaced units, which have no host.
    pub homeless: Vec<UnitIndex>,
    /// The proof that the unplaced units cannot be placed, if there is one.
    pub homeless_reason: Option<Reason>,
    /// The weight of each resource in packing scores.
    pub weights: Weights,
    /// The orders in which kinds are packed for a restart.
    pub ranks: Ranks,
}

impl<'a> PlacementState<'a> {
    /// Prepares a placement of every unit.
    pub fn new(cluster: &'a Cluster, placement: &'a Placement) -> PlacementState<'a> {
        let mut kinds_by_host: Vec<Vec<KindIndex>> = vec![Vec::new(); cluster.hosts.len()];
        let mut unplaced = Vec::new();
        for unit in cluster.unit_indices() {
            match placement.host_of(unit) {
                Some(host) => kinds_by_host[host].push(cluster.unit(unit).kind),
                None => unplaced.push(unit),
            }
        }
        let assignments = kinds_by_host.into_iter().zip(0..).flat_map(|(kinds, host)| {
            into_batches(kinds).into_iter().map(move |batch| Assignment {
                kind: batch.kind,
                host: HostIndex(host),
                count: batch.count,
            })
        });
        let mut state = PlacementState::from_assignments(cluster, assignments);
        state.placement = Some(placement);
        state.homeless = unplaced;
        state
    }

    /// Prepares a placement of which only the kinds and counts on each host are known.
    pub fn from_assignments(
        cluster: &'a Cluster,
        assignments: impl IntoIterator<Item = Assignment>,
    ) -> PlacementState<'a> {
        let weights = Weights::new(cluster);
        let rearranges = cluster.after_failure == AfterFailure::Rearrange;
        let mut state = PlacementState {
            cluster,
            placement: None,
            before: CapacityViews::empty(cluster),
            after: CapacityViews::empty(cluster),
            fixed: rearranges.then(|| CapacityViews::empty(cluster)),
            restarting: vec![Vec::new(); cluster.hosts.len()],
            homeless: Vec::new(),
            homeless_reason: None,
            ranks: Ranks::new(cluster, &weights, Need::Restart),
            weights,
        };
        for assignment in assignments {
            state.add(assignment);
        }
        state
    }

    /// The state after a drain, and whether each drained unit has a host that accepts it.
    ///
    /// `cluster` is a copy with more hosts out of service. The result equals that of
    /// [`PlacementState::new`], but only the drained units are placed again. Returns `None` unless
    /// `placement` moves exactly the units of those hosts.
    pub fn drained<'b>(
        &self,
        cluster: &'b Cluster,
        placement: &'b Placement,
    ) -> Option<(PlacementState<'b>, bool)>
    where
        'a: 'b,
    {
        let is_drained = |host: &HostIndex| !cluster.host(*host).in_service;
        let hosts: Vec<HostIndex> = self.cluster.hosts_in_service().filter(is_drained).collect();
        let drained = |views: &CapacityViews<'a>| CapacityViews {
            obeyed: views.obeyed.drained(cluster, &hosts),
            ignored: views.ignored.as_ref().map(|free| free.drained(cluster, &hosts)),
        };
        let weights = Weights::new(cluster);
        let mut state = PlacementState {
            cluster,
            placement: Some(placement),
            before: drained(&self.before),
            after: drained(&self.after),
            fixed: self.fixed.as_ref().map(drained),
            restarting: self.restarting.clone(),
            homeless: Vec::new(),
            homeless_reason: None,
            ranks: Ranks::new(cluster, &weights, Need::Restart),
            weights,
        };
        for host in &hosts {
            state.restarting[*host].clear();
        }
        let mut is_accepted = true;
        for (unit, from) in cluster.unit_indices().zip(&self.placement?.0) {
            let to = placement.host_of(unit);
            if !is_drained(from.as_ref()?) {
                (to == *from).then_some(())?;
            } else if let Some(host) = to {
                is_accepted &= state.insert(cluster.unit(unit).kind, host);
            } else {
                state.homeless.push(unit);
                is_accepted = false;
            }
        }
        Some((state, is_accepted))
    }

    /// Adds a unit, and keeps its host's batches sorted by kind. Returns whether capacity and hard rules allow it.
    fn insert(&mut self, kind: KindIndex, host: HostIndex) -> bool {
        let free = self.before.ignored.as_ref().unwrap_or(&self.before.obeyed);
        let is_accepted = free.accepts(&self.cluster.kind(kind).running, host);
        self.add(Assignment { kind, host, count: 1 });
        let batches = &mut self.restarting[host];
        if let Some(added) = batches.pop_if(|batch| batch.kind == kind) {
            match batches.binary_search_by_key(&kind, |batch| batch.kind) {
                Ok(index) => batches[index].count += 1,
                Err(index) => batches.insert(index, added),
            }
        }
        is_accepted
    }

    /// Adds a batch of units to a host.
    pub(crate) fn add(&mut self, assignment: Assignment) {
        let kind = self.cluster.kind(assignment.kind);
        self.before.place(&kind.running, assignment.host, assignment.count);
        self.after.place(&kind.kept, assignment.host, assignment.count);
        if let Some(fixed) = &mut self.fixed
            && !self.cluster.is_movable(assignment.kind)
        {
            fixed.place(&kind.kept, assignment.host, assignment.count);
        }
        if kind.restarts {
            self.restarting[assignment.host]
                .push(Batch { kind: assignment.kind, count: assignment.count });
        }
    }

    /// Moves one unit of a kind to another host. No other member of its anti-affinity groups may be
    /// running on `from`.
    pub fn move_unit(&mut self, kind_index: KindIndex, from: HostIndex, to: HostIndex) {
        let kind = self.cluster.kind(kind_index);
        self.before.move_unit(&kind.running, from, to);
        self.after.move_unit(&kind.kept, from, to);
        if let Some(fixed) = &mut self.fixed
            && !self.cluster.is_movable(kind_index)
        {
            fixed.move_unit(&kind.kept, from, to);
        }
        if kind.restarts {
            let source_batches = &mut self.restarting[from];
            if let Some(batch) = source_batches.iter_mut().find(|batch| batch.kind == kind_index) {
                batch.count = batch.count.saturating_sub(1);
            }
            source_batches.retain(|batch| batch.count > 0);
            let target_batches = &mut self.restarting[to];
            match target_batches.iter_mut().find(|batch| batch.kind == kind_index) {
                Some(batch) => batch.count += 1,
                None => target_batches.push(Batch { kind: kind_index, count: 1 }),
            }
        }
    }

    /// The conditions under which the VMs restart in any order after this many failures, and keep
    /// their soft rules.
    pub(super) fn slack_conditions(&self, failures: u32) -> Option<Vec<Condition>> {
        let blocked_hosts = slack::blocked_hosts_by_group(self.cluster);
        let mut displaced = Displaced::new(&self.after.obeyed, &blocked_hosts);
        for (host, batches) in self.cluster.host_indices().zip(&self.restarting) {
            for batch in batches {
                displaced.add(host, &self.cluster.kind(batch.kind).restart, batch.count);
            }
        }
        displaced.conditions(slack::max_failed_hosts(self.cluster, failures as usize))
    }

    /// Ignores soft anti-affinity from now on. Must be called before any unit is placed.
    pub(crate) fn ignore_exclusions(&mut self) {
        let free = FreeCapacity::empty(self.cluster, false);
        let views = CapacityViews { obeyed: free, ignored: None };
        self.fixed = self.fixed.take().map(|_| views.clone());
        self.before = views.clone();
        self.after = views;
    }

    /// A copy in which restarts either always enforce soft anti-affinity or always ignore it.
    /// `None` if `enforce` is false and there are no soft rules.
    pub(crate) fn with_soft_rules(&self, enforce: bool) -> Option<PlacementState<'a>> {
        let mut state = self.clone();
        let views = &mut state.after;
        if !enforce {
            views.obeyed = views.ignored.take()?;
        }
        views.ignored = None;
        Some(state)
    }

    /// The state after these hosts have failed and their VMs have restarted.
    pub(crate) fn after_restart(
        &self,
        failed: &[HostIndex],
        restarts: &[Assignment],
    ) -> PlacementState<'a> {
        let mut state = self.clone();
        for host in failed {
            state.restarting[*host].clear();
        }
        for free in state.after.iter_mut() {
            free.fail_hosts(failed);
        }
        for assignment in restarts {
            let claim = &self.cluster.kind(assignment.kind).restart;
            state.after.place(claim, assignment.host, assignment.count);
            state.restarting[assignment.host]
                .push(Batch { kind: assignment.kind, count: assignment.count });
        }
        state
    }
    /// Whether the placement gives every unit a host, and obeys every rule.
    pub fn is_legal(&self) -> bool {
        let mut free = FreeCapacity::empty(self.cluster, self.cluster.exclusion_is_hard);
        let mut try_place = |unit: UnitIndex| {
            let host = self.placement.and_then(|placement| placement.host_of(unit));
            let claim = &self.cluster.kind_of(unit).running;
            host.is_some_and(|host| {
                let is_accepted = free.accepts(claim, host);
                free.put(claim, host, 1);
                is_accepted
            })
        };
        self.cluster.unit_indices().all(&mut try_place)
    }
}
