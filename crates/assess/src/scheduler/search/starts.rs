//! Builds whole placements, and long sequences of moves, which single moves would reach too slowly.

use std::collections::BTreeMap;

use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{Dimension, FreeCapacity, HostIndex, Placement, Unit, UnitIndex};

use super::space::{Move, Space};
use crate::scheduler::even_spread::{Fill, distribute, used_share};

fn free_memory(free: &FreeCapacity, host: HostIndex) -> i64 {
    free.on_host(host)[Dimension::Memory]
}

impl Space<'_> {
    /// Completes a placement. A unit that fits nowhere overloads the permitted host with the most free memory.
    pub(super) fn filled(&self, given: &Placement, fill: Fill) -> Placement {
        let mut placement = distribute(&self.compatible, given, &self.units, fill);
        if !placement.0.contains(&None) {
            return placement;
        }
        let mut free = self.free(&placement, false);
        for &unit in &self.units {
            let claim = self.claim(unit);
            if placement.host_of(unit).is_none()
                && let Some(&host) = self
                    .hosts
                    .iter()
                    .min_by_key(|host| (!free.is_legal(claim, **host), -free_memory(&free, **host)))
            {
                free.put(claim, host, 1);
                placement.0[unit] = Some(host);
            }
        }
        placement
    }

    /// Completes the origin so that the largest VMs can still restart. The emptiest host is filled
    /// last, because they restart there. Their own hosts come just before it, because the VMs that
    /// fail with them compete for that memory. `is_even` spreads the units within each of these classes.
    pub(super) fn around_large_vms(&self, is_even: bool) -> Option<Placement> {
        let (mut placement, mut largest) = (self.origin.clone(), vec![0; self.cluster.hosts.len()]);
        for unit in self.cluster.unit_indices() {
            if let Some(host) = placement.host_of(unit) {
                largest[host] =
                    self.cluster.kind_of(unit).restart.demand[Dimension::Memory].max(largest[host]);
            }
        }
        let (mut free, max) = (self.free(&placement, true), *largest.iter().max()?);
        let spare = *self
            .hosts
            .iter()
            .max_by_key(|host| (largest[**host] < max, free_memory(&free, **host)))?;
        for &unit in self.units.iter().filter(|unit| self.origin.host_of(**unit).is_none()) {
            let claim = self.claim(unit);
            let hosts = self.hosts.iter().copied().filter(|host| free.accepts(claim, *host));
            let host = hosts.min_by_key(|host| {
                let (size, left) = (largest[*host], free_memory(&free, *host));
                let (class, order) =
                    if is_even { (i64::from(2 * size > max), -left) } else { (size, left) };
                (*host == spare, class, order)
            })?;
            free.put(claim, host, 1);
            placement.0[unit] = Some(host);
        }
        Some(placement)
    }

    /// Places all of the search's units from scratch.
    pub(super) fn refilled(&self, fill: Fill) -> Placement {
        let mut fixed = self.origin.clone();
        for unit in &self.units {
            fixed.0[*unit] = None;
        }
        self.aligned(&self.filled(&fixed, fill))
    }

    /// Exchanges identical units of a placement, so that as many as possible keep their current hosts.
    pub(super) fn aligned(&self, target: &Placement) -> Placement {
        let mut placement = target.clone();
        let mut arrivals: BTreeMap<_, Vec<UnitIndex>> = BTreeMap::new();
        let returns = self.returns(target);
        let slot =
            |unit: UnitIndex, host: Option<HostIndex>| (self.compatible.unit(unit).kind, host);
        for &(unit, _) in &returns {
            arrivals.entry(slot(unit, target.host_of(unit))).or_default().push(unit);
        }
        for (unit, home) in returns {
            let host = placement.host_of(unit);
            if host == Some(home) {
                continue;
            }
            let Some(other) = arrivals.get_mut(&slot(unit, Some(home))).and_then(Vec::pop) else {
                continue;
            };
            (placement.0[unit], placement.0[other]) = (Some(home), host);
            let others = arrivals.entry(slot(unit, host)).or_default();
            others.retain(|arrival| *arrival != unit);
            if self.has_left_home(&placement, other) {
                others.push(other);
            }
        }
        placement
    }

    /// A key that is equal for placements that only exchange new members of one VM group.
    pub(super) fn canonical(&self, placement: &Placement) -> Vec<Option<HostIndex>> {
        let class = |unit: &Unit| match unit.vms[..] {
            [vm] if unit.current_host().is_none() => Some((self.cluster.vms[vm].group, unit.kind)),
            _ => None,
        };
        let (mut hosts, mut start) = (placement.0.clone(), 0);
        for members in self
            .cluster
            .units
            .chunk_by(|left, right| class(left).is_some() && class(left) == class(right))
        {
            hosts[start..start + members.len()].sort_unstable();
            start += members.len();
        }
        hosts
    }

    /// The hosts, those with the most free memory first.
    pub(super) fn emptiest_hosts(&self, placement: &Placement) -> Vec<HostIndex> {
        let (free, mut hosts) = (self.free(placement, false), self.hosts.clone());
        sort_by_key(&mut hosts, |host| -free_memory(&free, *host));
        hosts
    }

    /// Whether no preferred host or soft affinity rule ties a unit to its host.
    fn is_untied(&self, unit: UnitIndex) -> bool {
        let unit = self.cluster.unit(unit);
        let mut members = self.cluster.soft_affinity.iter().flat_map(|rule| &rule.vms);
        unit.preferred.is_empty() && !members.any(|vm| unit.vms.contains(vm))
    }

    /// Whether a unit is untied, and keeps running while it moves.
    pub(super) fn moves_freely(&self, unit: UnitIndex) -> bool {
        let mut vms = self.cluster.unit(unit).vms.iter().map(|vm| &self.cluster.vms[*vm]);
        self.is_untied(unit) && vms.all(|vm| vm.moves_running || vm.is_stopped)
    }

    /// Moves that gather the free memory on `sources`, by filling the other hosts one after another.
    /// A large VM then finds a host even if small ones start first.
    pub(super) fn gathering(&self, placement: &Placement, sources: &[HostIndex]) -> Vec<Move> {
        let (mut free, mut moves) = (self.free(placement, true).without(sources), Vec::new());
        for &unit in &self.units {
            if !placement.host_of(unit).is_some_and(|host| sources.contains(&host))
                || !self.is_untied(unit)
            {
                continue;
            }
            let claim = self.claim(unit);
            let targets = self.hosts.iter().filter(|host| free.accepts(claim, **host));
            if let Some(&to) = targets.min_by_key(|host| free_memory(&free, **host)) {
                free.put(claim, to, 1);
                moves.push((unit, to));
            }
        }
        moves
    }

    /// Moves from full hosts to the emptiest one, while their used shares differ by more than `gap`.
    pub(super) fn leveling(&self, placement: &Placement, gap: i64) -> Vec<Move> {
        let (mut free, mut by_host) = (self.free(placement, true), self.units_by_host(placement));
        for units in &mut by_host {
            units.retain(|unit| self.is_untied(*unit));
        }
        let (mut hosts, mut moves) = (self.hosts.clone(), Vec::new());
        loop {
            sort_by_key(&mut hosts, |host| -used_share(&free, *host));
            let Some(&to) = hosts.last() else {
                return moves;
            };
            let mut sources = hosts
                .iter()
                .take_while(|from| used_share(&free, **from) - used_share(&free, to) > gap);
            let Some((from, unit)) = sources.find_map(|from| {
                Some((*from, self.leveling_unit(&free, &by_host[*from], *from, to)?))
            }) else {
                hosts.pop();
                continue;
            };
            by_host[from].retain(|other| *other != unit);
            free.take_back(self.claim(unit), from, 1);
            free.put(self.claim(unit), to, 1);
            moves.push((unit, to));
        }
    }

    /// The unit whose move brings the used shares of two hosts closest, if any brings them closer.
    fn leveling_unit(
        &self,
        free: &FreeCapacity,
        units: &[UnitIndex],
        from: HostIndex,
        to: HostIndex,
    ) -> Option<UnitIndex> {
        let (source, target) = (self.cluster.host(from), self.cluster.host(to));
        let [source_size, target_size] =
            [source, target].map(|host| i128::from(host.capacity[Dimension::Memory]));
        let ideal = (i128::from(free_memory(free, to)) * source_size
            - i128::from(free_memory(free, from)) * target_size)
            / (source_size + target_size).max(1);
        let error = |unit: &UnitIndex| (i128::from(self.memory(*unit)) - ideal).abs();
        let useful = units
            .iter()
            .copied()
            .filter(|unit| error(unit) < ideal && free.accepts(self.claim(*unit), to));
        // An anti-affinity member moves last, because it may then share a fault domain with another.
        useful.min_by_key(|unit| (!self.claim(*unit).exclusions.is_empty(), error(unit)))
    }
}
