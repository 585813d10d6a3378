//! A placement before any failure, prepared for testing many failures quickly.

use crate::cluster::Placement;
use crate::cluster::{AfterFailure, Claim, Cluster, HostIndex, KindIndex, Rooms, UnitIndex};
use crate::packing::bounds::Reason;
use crate::packing::into_lots;
use crate::packing::{Assignment, Batch, Need, Ranks, Weights};

/// Rooms left by what runs in them, with and without soft anti-affinity.
#[derive(Debug, Clone)]
pub struct Places<'a> {
    /// All anti-affinity groups apply.
    pub obeyed: Rooms<'a>,
    /// Only the hard groups apply. `None` if no group is soft.
    pub ignored: Option<Rooms<'a>>,
}

impl<'a> Places<'a> {
    fn empty(cluster: &'a Cluster) -> Places<'a> {
        let may_ignore = !cluster.exclusion_is_hard && !cluster.exclusion_groups.is_empty();
        Places {
            obeyed: Rooms::empty(cluster, true),
            ignored: may_ignore.then(|| Rooms::empty(cluster, false)),
        }
    }

    pub(super) fn put(&mut self, claim: &Claim, host: HostIndex, count: u32) {
        for rooms in self.each_mut() {
            rooms.put(claim, host, count);
        }
    }

    fn shift(&mut self, claim: &Claim, from: HostIndex, to: HostIndex) {
        for rooms in self.each_mut() {
            rooms.take_back(claim, from, 1);
            rooms.put(claim, to, 1);
        }
    }

    fn each_mut(&mut self) -> impl Iterator<Item = &mut Rooms<'a>> {
        std::iter::once(&mut self.obeyed).chain(&mut self.ignored)
    }

    /// Under the rules, then without them, where they may be ignored.
    pub fn each(&self) -> impl Iterator<Item = &Rooms<'a>> {
        std::iter::once(&self.obeyed).chain(&self.ignored)
    }
}

/// A cluster with a placement, and each host's free capacity and units.
#[derive(Debug, Clone)]
pub struct PlacementState<'a> {
    /// The cluster.
    pub cluster: &'a Cluster,
    /// Where each unit runs; `None`: only kinds and counts are known.
    pub placement: Option<&'a Placement>,
    /// What is left while nothing has failed.
    pub before: Places<'a>,
    /// What is left once something has failed: VMs that may be shut down need no room then.
    pub after: Places<'a>,
    /// What is left then by units that cannot be moved; `None`: none is ever moved.
    pub fixed: Option<Places<'a>>,
    /// What each host carries that would restart, a lot a kind.
    pub restarting: Vec<Vec<Batch>>,
    /// Units without a host.
    pub homeless: Vec<UnitIndex>,
    /// Why they certainly find none; `None`: not proved.
    pub homeless_reason: Option<Reason>,
    /// What scores are made of.
    pub weights: Weights,
    /// In which order kinds are restarted.
    pub ranks: Ranks,
}

impl<'a> PlacementState<'a> {
    /// Prepares a placement of every unit.
    pub fn new(cluster: &'a Cluster, placement: &'a Placement) -> PlacementState<'a> {
        let mut carried: Vec<Vec<KindIndex>> = vec![Vec::new(); cluster.hosts.len()];
        let mut homeless = Vec::new();
        for unit in cluster.unit_indices() {
            match placement.host_of(unit) {
                Some(host) => carried[host].push(cluster.unit(unit).kind),
                None => homeless.push(unit),
            }
        }
        let puts = carried.into_iter().zip(0..).flat_map(|(kinds, host)| {
            into_lots(kinds).into_iter().map(move |lot| Assignment {
                kind: lot.kind,
                host: HostIndex(host),
                count: lot.count,
            })
        });
        let mut situation = PlacementState::of_puts(cluster, puts);
        situation.placement = Some(placement);
        situation.homeless = homeless;
        situation
    }

    /// Prepares an arrangement of kinds and counts.
    pub fn of_puts(
        cluster: &'a Cluster,
        puts: impl IntoIterator<Item = Assignment>,
    ) -> PlacementState<'a> {
        let weights = Weights::of(cluster);
        let rearranges = cluster.after_failure == AfterFailure::Rearrange;
        let mut situation = PlacementState {
            cluster,
            placement: None,
            before: Places::empty(cluster),
            after: Places::empty(cluster),
            fixed: rearranges.then(|| Places::empty(cluster)),
            restarting: vec![Vec::new(); cluster.hosts.len()],
            homeless: Vec::new(),
            homeless_reason: None,
            ranks: Ranks::of(cluster, &weights, Need::Restart),
            weights,
        };
        for put in puts {
            situation.add(put);
        }
        situation
    }

    /// The state after a drain, and whether each drained unit has a host that accepts it.
    ///
    /// `cluster` is a copy with further hosts out of service. The result equals that of [`PlacementState::new`], but
    /// only the drained units are placed again. `None`: `placement` does not move exactly the units of those hosts.
    #[doc(hidden)]
    pub fn drained<'b>(
        &self,
        cluster: &'b Cluster,
        placement: &'b Placement,
    ) -> Option<(PlacementState<'b>, bool)>
    where
        'a: 'b,
    {
        let is_out = |host: &HostIndex| !cluster.host(*host).in_service;
        let hosts: Vec<HostIndex> = self.cluster.hosts_in_service().filter(is_out).collect();
        let drained = |places: &Places<'a>| Places {
            obeyed: places.obeyed.drained(cluster, &hosts),
            ignored: places
                .ignored
                .as_ref()
                .map(|free| free.drained(cluster, &hosts)),
        };
        let weights = Weights::of(cluster);
        let mut state = PlacementState {
            cluster,
            placement: Some(placement),
            before: drained(&self.before),
            after: drained(&self.after),
            fixed: self.fixed.as_ref().map(drained),
            restarting: self.restarting.clone(),
            homeless: Vec::new(),
            homeless_reason: None,
            ranks: Ranks::of(cluster, &weights, Need::Restart),
            weights,
        };
        for host in &hosts {
            state.restarting[*host].clear();
        }
        let mut is_accepted = true;
        for (unit, from) in cluster.unit_indices().zip(&self.placement?.0) {
            let to = placement.host_of(unit);
            if !is_out(from.as_ref()?) {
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
        self.add(Assignment {
            kind,
            host,
            count: 1,
        });
        let batches = &mut self.restarting[host];
        if let Some(added) = batches.pop_if(|batch| batch.kind == kind) {
            match batches.binary_search_by_key(&kind, |batch| batch.kind) {
                Ok(at) => batches[at].count += 1,
                Err(at) => batches.insert(at, added),
            }
        }
        is_accepted
    }

    /// More units of a kind on a host.
    pub(crate) fn add(&mut self, put: Assignment) {
        let kind = self.cluster.kind(put.kind);
        self.before.put(&kind.running, put.host, put.count);
        self.after.put(&kind.kept, put.host, put.count);
        if let Some(fixed) = &mut self.fixed
            && !self.cluster.is_movable(put.kind)
        {
            fixed.put(&kind.kept, put.host, put.count);
        }
        if kind.restarts {
            self.restarting[put.host].push(Batch {
                kind: put.kind,
                count: put.count,
            });
        }
    }

    /// A unit of a kind runs on another host from now on. No other member of its anti-affinity groups may
    /// run on the host that it leaves.
    #[doc(hidden)]
    pub fn shift(&mut self, index: KindIndex, from: HostIndex, to: HostIndex) {
        let kind = self.cluster.kind(index);
        self.before.shift(&kind.running, from, to);
        self.after.shift(&kind.kept, from, to);
        if let Some(fixed) = &mut self.fixed
            && !self.cluster.is_movable(index)
        {
            fixed.shift(&kind.kept, from, to);
        }
        if kind.restarts {
            let left = &mut self.restarting[from];
            if let Some(lot) = left.iter_mut().find(|lot| lot.kind == index) {
                lot.count = lot.count.saturating_sub(1);
            }
            left.retain(|lot| lot.count > 0);
            let joined = &mut self.restarting[to];
            match joined.iter_mut().find(|lot| lot.kind == index) {
                Some(lot) => lot.count += 1,
                None => joined.push(Batch {
                    kind: index,
                    count: 1,
                }),
            }
        }
    }

    /// Ignores soft anti-affinity from now on. Only before anything is placed.
    pub(crate) fn ignore_exclusions(&mut self) {
        let rooms = Rooms::empty(self.cluster, false);
        let places = Places {
            obeyed: rooms,
            ignored: None,
        };
        self.fixed = self.fixed.take().map(|_| places.clone());
        self.before = places.clone();
        self.after = places;
    }

    /// This situation where anti-affinity is a rule, or where it is none.
    pub(crate) fn under_rules(&self, obeyed: bool) -> Option<PlacementState<'a>> {
        let mut situation = self.clone();
        let places = &mut situation.after;
        if !obeyed {
            places.obeyed = places.ignored.take()?;
        }
        places.ignored = None;
        Some(situation)
    }

    /// What runs where after these hosts have failed and their VMs have restarted.
    pub(crate) fn after_restart(
        &self,
        failed: &[HostIndex],
        restarts: &[Assignment],
    ) -> PlacementState<'a> {
        let mut situation = self.clone();
        for host in failed {
            situation.restarting[*host].clear();
        }
        for rooms in situation.after.each_mut() {
            rooms.lose(failed);
        }
        for put in restarts {
            let claim = &self.cluster.kind(put.kind).restart;
            situation.after.put(claim, put.host, put.count);
            situation.restarting[put.host].push(Batch {
                kind: put.kind,
                count: put.count,
            });
        }
        situation
    }
    /// Whether the placement gives every unit a host, and obeys every rule.
    #[doc(hidden)]
    pub fn is_legal(&self) -> bool {
        let mut rooms = Rooms::empty(self.cluster, self.cluster.exclusion_is_hard);
        let mut finds_room = |unit: UnitIndex| {
            let host = self.placement.and_then(|placement| placement.host_of(unit));
            let claim = &self.cluster.kind_of(unit).running;
            host.is_some_and(|host| {
                let takes = rooms.accepts(claim, host);
                rooms.put(claim, host, 1);
                takes
            })
        };
        self.cluster.unit_indices().all(&mut finds_room)
    }
}
