//! Checks whether one storage pool stays available when hosts fail.
//!
//! A greedy simulation repeatedly fails the most damaging unit, and compares the missing pieces
//! with the number that the protection scheme tolerates. If survival depends on rebuilds between
//! failures, [`super::order`] checks the other failure orders.
//!
//! A *piece* is a copy or an erasure-coded fragment of the data, and a *holder* is a host that
//! stores pieces. A *unit* is a set of hosts that fail together. The pool's *dependency* is the
//! external array, or the witness if the hosts store the data.
//!
//! Hosts in `down` are temporarily unavailable before the failure, for example for patching. Hosts
//! in `failed` are the failure itself. A protection *scheme* stores `pieces` pieces, needs `places`
//! locations (hosts or fault domains), and `tolerates` some missing pieces.
//!
//! Invariant: if the dependency's location is not specified, survival is reported as certain only
//! if it applies to every location.

use headroom_model::base::sorting::sort_by;
use headroom_model::model::{Protection, StorageKind};
use headroom_model::settings::choices::Choice;
use headroom_model::units::DiskSpace;

use super::scheme::{Scheme, is_mirrored_in_two_sites, is_two_rack_s2d, scheme_of};
use super::unit_kinds::UnitKinds;
use crate::cluster::{Cluster, FailureOrder, HostIndex, Location, Storage};
use crate::survival::Health;

/// The maximum number of failures that Storage Spaces Direct (S2D) tolerates, regardless of the
/// number of hosts and of rebuilds in between.
///
/// Source: Microsoft, manage cluster quorum.
const MAX_S2D_FAILURES: u32 = 2;

/// The failure and capacity model of one storage pool.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pool {
    /// The pool's configuration, drives and contents.
    pub storage: Storage,
    /// Other pools on the same drives.
    pub(super) sibling_pools: Vec<Pool>,
    /// The maximum capacity, if the written data exceeds it. The pool then counts as unavailable.
    pub(super) exceeded_capacity: Option<DiskSpace>,
    /// Whether failures are sequential, so that the pool can rebuild between them.
    pub(super) is_sequential: bool,
    /// The plan's protection, if the storage does not support it. It still determines the space needed.
    unsupported_protection: Option<Protection>,
}

/// The state of a pool during a simulated sequence of failures.
#[derive(Debug, Clone)]
pub(super) struct PoolState {
    /// The holders that are up, as indices into [`Storage::holders`].
    pub(super) up: Vec<usize>,
    /// The holders that are down and whose pieces have not been rebuilt.
    pub(super) missing: Vec<usize>,
    /// Whether the witness is still up. Also true if the pool has no witness.
    pub(super) has_witness: bool,
}

/// The criterion by which the greedy simulation picks the next unit to fail.
#[derive(Clone, Copy)]
enum DamageMetric {
    /// Maximize the missing pieces.
    Pieces,
    /// Maximize the lost space until a rebuild is impossible, then the missing pieces.
    Space,
    /// Minimize the remaining locations until a rebuild is impossible, then maximize the missing
    /// pieces.
    Locations,
}

impl DamageMetric {
    const ALL: [DamageMetric; 3] =
        [DamageMetric::Pieces, DamageMetric::Space, DamageMetric::Locations];
}

impl Pool {
    /// Builds the model of a pool, ignoring other pools on the same drives.
    pub(super) fn new(cluster: &Cluster, storage: &Storage) -> Pool {
        let mut pool = Pool {
            storage: storage.clone(),
            sibling_pools: Vec::new(),
            exceeded_capacity: None,
            unsupported_protection: None,
            is_sequential: cluster.failure_order == FailureOrder::OneAfterAnother,
        };
        let up = pool.initial_state(&[], pool.witness_location()).up;
        if !pool.is_external() && pool.scheme_of(&up, &[]).is_none() {
            // Validation warns about an unsupported protection. Assume the weakest one instead.
            pool.unsupported_protection = Some(storage.protection);
            pool.storage.protection = Protection::TwoCopies;
        }
        pool
    }

    /// Whether the pool stays available when these hosts fail simultaneously while others are down.
    pub fn after_failure_of(&self, down: &[HostIndex], failed: &[HostIndex]) -> Health {
        // If each VM names its replica hosts, hosts that are down are accounted for per VM.
        let down = if self.storage.has_named_copies { &[] } else { down };
        self.health_across_locations(|location| {
            let loses_dependency =
                location.is_unavailable(down) || self.fails_location(down, failed, location);
            self.is_available_after(down, failed, !loses_dependency)
        })
    }

    /// The location of the external array, or of the witness if the hosts store the data.
    fn dependency_location(&self) -> Location {
        if self.is_external() { self.storage.place } else { self.witness_location() }
    }

    /// Evaluates `survives_at` for the location of the pool's dependency. If the plan does not
    /// specify it, tries a third location and every fault domain.
    fn health_across_locations(&self, survives_at: impl Fn(Location) -> bool) -> Health {
        let location = self.dependency_location();
        // `NotTold` is an unspecified location. `IfElsewhere` means that the pool survives only if
        // the dependency is outside the failed fault domains.
        let mut fault_domains = self.storage.places.iter();
        match location {
            _ if !self.is_viable() => Health::Lost,
            Location::NotTold if !survives_at(Location::Elsewhere) => Health::Lost,
            Location::NotTold if !fault_domains.all(|unit| survives_at(Location::In(*unit))) => {
                Health::IfElsewhere
            }
            Location::NotTold => Health::Kept,
            location if survives_at(location) => Health::Kept,
            _ => Health::Lost,
        }
    }

    /// Whether the pool is available after the `failed` hosts fail, given the state of its
    /// dependency.
    fn is_available_after(
        &self,
        down: &[HostIndex],
        failed: &[HostIndex],
        is_dependency_up: bool,
    ) -> bool {
        if self.is_external() {
            return is_dependency_up;
        }
        let mut state = self.initial_state(down, self.witness_location());
        state.fail_hosts(self, failed);
        state.has_witness &= is_dependency_up;

        let is_up = |host| !down.contains(&host) && !failed.contains(&host);
        !self.any_running_host(is_up)
            || self.has_enough_pieces(&state)
                && self.keeps_monitor_quorum(&[down, failed].concat(), 0)
                && self.has_drive_quorum(|host| !is_up(host))
    }

    /// Whether this failure takes down `location`, by failing its host or the rest of its unit.
    fn fails_location(&self, down: &[HostIndex], failed: &[HostIndex], location: Location) -> bool {
        let unit = location.unit().and_then(|unit| self.storage.units.get(unit));
        let unit_fails = |unit: &Vec<HostIndex>| {
            let is_down = |host: &HostIndex| down.contains(host) || failed.contains(host);
            unit.iter().all(is_down) && unit.iter().any(|host| failed.contains(host))
        };
        location.is_unavailable(failed) || unit.is_some_and(unit_fails)
    }

    /// Whether any running host satisfies `is_up`. Without a host, storage availability is
    /// irrelevant.
    pub(super) fn any_running_host(&self, is_up: impl Fn(HostIndex) -> bool) -> bool {
        let mut hosts = self.storage.units.iter().flatten();
        hosts.any(|host| is_up(*host))
    }

    /// Whether the pool stays available when one host fails without the rest of its fault domain.
    pub fn after_host_failure(&self, host: HostIndex) -> Health {
        let location = self.dependency_location();
        if self.is_viable()
            && self.is_available_after(&[], &[host], !location.is_unavailable(&[host]))
        {
            Health::Kept
        } else {
            Health::Lost
        }
    }

    /// Whether the pool survives every set of `failures` failures while these hosts are down.
    pub fn survives(&self, down: &[HostIndex], failures: u32) -> Health {
        // A VM without a replica on another host stops, but the other VMs keep running.
        let down = match failures {
            0 if self.storage.has_named_copies => &[],
            _ => down,
        };
        self.health_across_locations(|location| {
            if self.is_external() {
                // An array inside a failure unit is lost with that unit.
                !location.is_unavailable(down) && (failures == 0 || location.unit().is_none())
            } else {
                self.hyperconverged_survives(down, failures, location)
            }
        })
    }

    /// Whether a pool on the hosts' own drives survives `failures` failures, given the location of
    /// its witness.
    fn hyperconverged_survives(
        &self,
        down: &[HostIndex],
        failures: u32,
        witness: Location,
    ) -> bool {
        let exceeds_s2d_limit = failures > MAX_S2D_FAILURES
            && self.storage.units.len() > MAX_S2D_FAILURES as usize
            && self.storage.kind == StorageKind::StorageSpacesDirect
            && !is_two_rack_s2d(&self.storage);
        let keeps_quorum =
            self.keeps_monitor_quorum(down, failures) && self.keeps_drive_quorum(down, failures);
        if exceeds_s2d_limit || !keeps_quorum {
            return false;
        }
        // Surviving simultaneous failures implies surviving sequential ones.
        if self.survives_greedy_failures(down, failures, witness, None) {
            return true;
        }
        // Only rebuilds can help now. A host that is down for patching returns before any rebuild.
        if !self.is_sequential || !down.is_empty() || !self.is_self_healing() {
            return false;
        }
        let mut metrics = DamageMetric::ALL.iter();
        metrics.all(|metric| self.survives_greedy_failures(down, failures, witness, Some(*metric)))
            && (self.differs_in_space_only() || {
                self.survives_every_order(&self.initial_state(down, witness), failures, witness)
            })
    }

    /// Whether each host is its own failure unit and its own location. Failing the largest hosts
    /// first is then the worst order, because any other order leaves at least as much space on as
    /// many hosts.
    fn differs_in_space_only(&self) -> bool {
        let mut units = self.storage.units.iter();
        !self.storage.is_apart_by_domain && units.all(|unit| unit.len() == 1)
    }

    /// A sort key for the damage that the failure of `unit` does under `metric`. Larger is worse.
    fn damage(
        &self,
        state: &PoolState,
        unit: usize,
        witness: Location,
        metric: DamageMetric,
    ) -> (u32, u64) {
        let mut after = state.clone();
        after.fail_unit(self, unit, witness);
        let space = self.lost_space(&self.storage.units[unit]);
        match metric {
            DamageMetric::Space if state.missing.is_empty() => (0, space),
            DamageMetric::Locations if state.missing.is_empty() => {
                self.location_damage(&after, unit)
            }
            _ => (self.missing_pieces(&after), space),
        }
    }

    /// The location of the witness of a two-host or two-site pool. Without a witness, a location
    /// that never fails.
    pub(super) fn witness_location(&self) -> Location {
        self.storage.witness.unwrap_or(Location::Elsewhere)
    }

    /// The failures tolerated in the plan's failure order. `None` if the pool is unavailable before
    /// any failure.
    pub fn tolerated_failures(&self) -> Option<u32> {
        // A pool on the hosts' drives cannot survive the failure of all hosts.
        let unit_count = self.storage.units.len() as u32;
        let max_failures =
            if self.is_external() { unit_count } else { unit_count.saturating_sub(1) };
        // A pool that rebuilds can survive nearly all of its hosts, so larger counts are bisected.
        let (mut tolerated, mut too_many) = (None, max_failures + 1);
        loop {
            let least = tolerated.map_or(0, |count| count + 1);
            if least == too_many {
                return tolerated;
            }
            let failures = (least + least / 2).min((least + too_many) / 2);
            match self.survives(&[], failures) {
                Health::Kept => tolerated = Some(failures),
                _ => too_many = failures,
            }
        }
    }

    /// This pool, analyzed for simultaneous or sequential failures.
    pub fn with_sequential_failures(&self, is_sequential: bool) -> Pool {
        Pool { is_sequential, ..self.clone() }
    }

    /// This pool with another protection, or `None` if the hosts do not support it or lack the
    /// space.
    pub fn with_protection(&self, protection: Protection) -> Option<Pool> {
        let mut pool = self.clone();
        pool.storage.protection = protection;
        pool.unsupported_protection = None;
        let is_possible = pool.has_too_few_locations() == Some(false) && pool.data_fits(0);
        pool.exceeded_capacity = None;
        is_possible.then_some(pool)
    }

    /// The first feasible protection that survives `failures` failures, with the number of failures
    /// that it tolerates.
    pub fn protection_for(&self, failures: u32) -> Option<(Protection, u32)> {
        Protection::ALL.iter().find_map(|protection| {
            let tolerated = self.with_protection(*protection)?.tolerated_failures();
            let tolerated = tolerated.filter(|tolerated| *tolerated >= failures)?;
            Some((*protection, tolerated))
        })
    }

    /// The first protection that would tolerate `failures` missing pieces, given enough hosts.
    /// Prefers the current one.
    pub fn protection_on_more_hosts(&self, failures: u32) -> Option<Protection> {
        let mut storage = self.storage.clone();
        let mut candidates =
            [self.storage.protection].into_iter().chain(Protection::ALL.iter().copied());
        candidates.find(|protection| {
            storage.protection = *protection;
            let hosts = storage.holders.len() as u32;
            // At least three hosts, which rules out the two-node schemes.
            let scheme = scheme_of(&storage, hosts.max(3));
            scheme.is_some_and(|scheme| self.tolerated_missing_pieces(scheme) >= failures)
        })
    }

    /// Whether the pool has fewer hosts, counting its witness, than its protection requires. `None`
    /// if the storage does not support the protection.
    pub fn has_too_few_locations(&self) -> Option<bool> {
        let up = self.initial_state(&[], self.witness_location()).up;
        let scheme = self.scheme_of(&up, &[])?;
        let locations = up.len() as u32 + u32::from(self.storage.witness.is_some());
        Some(locations < scheme.places)
    }

    /// Whether the pool fails only for lack of a Ceph monitor quorum, after `failures` failures
    /// while these hosts are down.
    pub fn lacks_monitors(&self, down: &[HostIndex], failures: u32) -> bool {
        let loses_monitor_quorum = !self.keeps_monitor_quorum(down, failures);
        let mut ignoring_monitors = self.clone();
        // With a total of zero monitors, the monitor check always passes.
        ignoring_monitors.storage.hosts = 0;
        ignoring_monitors.storage.monitors = None;
        loses_monitor_quorum && ignoring_monitors.survives(down, failures) == Health::Kept
    }

    /// This pool with each copy in a separate failure unit. With two units, it gets a witness if
    /// the storage supports one.
    pub fn spread_across_units(&self) -> Pool {
        let mut pool = self.clone();
        let storage = &mut pool.storage;
        for (holder, index) in storage.holders.iter_mut().zip(0u32..) {
            let mut units = (0u32..).zip(&storage.units);
            let unit = units.find(|(_, unit)| unit.contains(&holder.host));
            // An offline host is in no unit, so it gets a location of its own.
            holder.domain = unit.map_or(u32::MAX - index, |(unit, _)| unit);
        }
        storage.is_apart_by_domain = !storage.places.is_empty();
        let has_witness = pool.storage.kind.has_witness() && pool.location_count() == 2;
        pool.storage.witness = has_witness.then_some(Location::Elsewhere);
        pool
    }

    /// Whether the platform supports this storage type and the written data fits.
    fn is_viable(&self) -> bool {
        self.exceeded_capacity.is_none() && !self.storage.is_foreign
    }

    /// The maximum capacity, if the data exceeds it.
    pub fn exceeded_capacity(&self) -> Option<DiskSpace> {
        self.exceeded_capacity
    }

    /// Whether missing pieces are rebuilt automatically. Replicated disks are not, because an
    /// administrator configures each replica.
    pub(super) fn is_self_healing(&self) -> bool {
        self.storage.kind != StorageKind::Replicated
    }

    /// Whether the data is on external storage rather than on the hosts' drives.
    pub fn is_external(&self) -> bool {
        self.storage.kind == StorageKind::External
    }

    /// Whether the pool stays available while the most damaging unit fails, `failures` times in a
    /// row.
    ///
    /// With a `rebuild_metric`, the pool rebuilds between failures if it can, and that metric picks
    /// the failures that prevent it. With `None`, nothing is rebuilt.
    fn survives_greedy_failures(
        &self,
        down: &[HostIndex],
        failures: u32,
        witness: Location,
        rebuild_metric: Option<DamageMetric>,
    ) -> bool {
        let mut state = self.initial_state(down, witness);
        let mut units: Vec<usize> = (0..self.storage.units.len()).collect();
        let mut is_available = self.has_enough_pieces(&state);
        let metric = rebuild_metric.unwrap_or(DamageMetric::Pieces);
        if failures == 0 {
            return is_available;
        }
        let kinds = UnitKinds::new(&self.storage, &state.up, witness);
        for _ in 0..failures {
            let candidates = kinds.first_of_each(&units).into_iter();
            let damage = |unit: usize| self.damage(&state, unit, witness, metric);
            // The first unit wins a tie.
            let next =
                candidates.max_by_key(|(index, unit)| (damage(*unit), std::cmp::Reverse(*index)));
            let Some((index, _)) = next.filter(|_| is_available) else {
                break;
            };
            state.fail_unit(self, units.remove(index), witness);
            let mut remaining_hosts = units.iter().flat_map(|unit| &self.storage.units[*unit]);
            if remaining_hosts.all(|host| down.contains(host)) {
                // No host remains to use the data.
                break;
            }
            is_available &= self.has_enough_pieces(&state);
            if rebuild_metric.is_some() && self.can_rebuild(&state) {
                state.missing.clear();
            }
        }
        is_available
    }

    /// The state before any failure. The pieces of offline hosts have been rebuilt if possible.
    /// Those of the temporarily `down` hosts are missing.
    ///
    /// Replicated disks are treated the same way, although nothing rebuilds them. A VM restarts only
    /// on its replica hosts that are in service, so the capacity check finds a missing replica.
    pub(super) fn initial_state(&self, down: &[HostIndex], witness: Location) -> PoolState {
        let holders = self.storage.holders.iter().enumerate();
        let (up, absent): (Vec<_>, Vec<_>) = holders.partition(|(_, holder)| holder.is_up);
        let positions =
            |holders: Vec<(usize, _)>| holders.into_iter().map(|(index, _)| index).collect();
        let mut state = PoolState {
            up: positions(up),
            missing: positions(absent),
            has_witness: !witness.is_unavailable(&[]),
        };
        if self.can_rebuild(&state) {
            state.missing.clear();
        }
        state.fail_hosts(self, down);
        state.has_witness &= !witness.is_unavailable(down);
        state
    }

    /// Whether enough pieces remain for all data to be available.
    pub(super) fn has_enough_pieces(&self, state: &PoolState) -> bool {
        let scheme = self.scheme_of(&state.up, &state.missing);
        let tolerates = |scheme| {
            self.missing_pieces(state) <= self.tolerated_missing_pieces(scheme)
                && self.has_min_copies(state, scheme)
        };
        !state.up.is_empty() && scheme.is_some_and(tolerates)
    }

    /// Whether enough hosts are up for Ceph to accept writes (`min_size`). This can be false even
    /// before a failure, if the pool has fewer hosts than copies.
    fn has_min_copies(&self, state: &PoolState, scheme: Scheme) -> bool {
        let min_copies = scheme.pieces.saturating_sub(scheme.tolerates);
        self.storage.kind != StorageKind::Ceph || state.up.len() as u32 >= min_copies
    }

    /// The number of pieces that may be missing. Storage Spaces Direct allows at most two, unless
    /// it spans two racks and can lose a whole one.
    fn tolerated_missing_pieces(&self, scheme: Scheme) -> u32 {
        match self.storage.kind {
            StorageKind::StorageSpacesDirect if !is_two_rack_s2d(&self.storage) => {
                scheme.tolerates.min(MAX_S2D_FAILURES)
            }
            _ => scheme.tolerates,
        }
    }

    /// The number of pieces that the worst-affected data is missing, normally one per failed
    /// location.
    fn missing_pieces(&self, state: &PoolState) -> u32 {
        let Some(scheme) = self.scheme_of(&state.up, &state.missing) else {
            return 0;
        };
        let holders = &self.storage.holders;
        let missing = state.missing.iter().map(|index| holders[*index].domain);
        let mut missing: Vec<u32> = missing.collect();
        sort_by(&mut missing, Ord::cmp);
        if is_mirrored_in_two_sites(&self.storage) {
            // Each site has two copies, and the witness has as many votes as a site.
            let sites = missing.chunk_by(|a, b| a == b);
            let lost_pieces: u32 = sites.map(|hosts| hosts.len().min(2) as u32).sum();
            let has_witness = self.storage.witness.is_some() && state.has_witness;
            return lost_pieces + 2 * u32::from(!has_witness);
        }
        // With fewer locations or hosts than the scheme requires, each stores several pieces.
        let witness_count = u32::from(self.storage.witness.is_some());
        let pieces_per = |locations: u32| {
            let pieces = scheme.places.max(scheme.pieces);
            pieces.div_ceil((locations + witness_count).max(1))
        };
        let (per_location, per_host) =
            (pieces_per(self.location_count()), pieces_per(holders.len() as u32));
        let by_domain = missing.chunk_by(|a, b| a == b);
        let lost_pieces = by_domain.map(|hosts| {
            let on_hosts = (hosts.len() as u32).saturating_mul(per_host);
            on_hosts.min(per_location)
        });
        // A lost witness counts as one piece.
        lost_pieces.sum::<u32>() + u32::from(!state.has_witness)
    }

    /// The number of locations (hosts or fault domains) that store data when all hosts are up.
    pub(super) fn location_count(&self) -> u32 {
        self.distinct_locations(0..self.storage.holders.len())
    }

    /// The maximum number of pieces of the same data in one fault domain.
    pub(super) fn max_pieces_per_domain(&self, scheme: Scheme) -> u32 {
        let domains = self.location_count();
        if self.storage.is_apart_by_domain { scheme.pieces.div_ceil(domains.max(1)) } else { 1 }
    }

    /// The number of distinct locations among these holders.
    fn distinct_locations(&self, holders: impl IntoIterator<Item = usize>) -> u32 {
        let mut domains = self.domains(holders);
        sort_by(&mut domains, Ord::cmp);
        domains.dedup();
        domains.len() as u32
    }

    /// The location of each holder, which is its fault domain or the host itself.
    pub(super) fn domains(&self, holders: impl IntoIterator<Item = usize>) -> Vec<u32> {
        let holders = holders.into_iter();
        let domain = |index: usize| Some(self.storage.holders.get(index)?.domain);
        holders.filter_map(domain).collect()
    }

    /// The raw space in bytes that is lost if these hosts fail.
    pub(super) fn lost_space(&self, hosts: &[HostIndex]) -> u64 {
        let holders = self.storage.holders.iter();
        let failed = holders.filter(|holder| holder.is_up && hosts.contains(&holder.host));
        failed.fold(0, |sum, holder| sum.saturating_add(holder.space.bytes()))
    }

    /// The protection scheme of a pool on the `up` and `missing` holders. `None` if it is not
    /// supported.
    pub(super) fn scheme_of(&self, up: &[usize], missing: &[usize]) -> Option<Scheme> {
        // A larger cluster that has shrunk to two hosts does not qualify for two-node schemes.
        let min_hosts = self.storage.holders.len().min(3);
        let host_count = (up.len() + missing.len()).max(min_hosts) as u32;
        let scheme = scheme_of(&self.storage, host_count)?;
        Some(match self.unsupported_protection {
            Some(protection) => scheme.with_space_of(protection, &self.storage),
            None => scheme,
        })
    }
}

impl PoolState {
    /// Marks these hosts as failed and their pieces as missing.
    fn fail_hosts(&mut self, pool: &Pool, hosts: &[HostIndex]) {
        let holders = &pool.storage.holders;
        let (failed, up): (Vec<usize>, Vec<usize>) =
            self.up.iter().partition(|index| hosts.contains(&holders[**index].host));
        self.up = up;
        self.missing.extend(failed);
    }

    /// Fails the hosts of `unit`, and the witness if it is located there.
    pub(super) fn fail_unit(&mut self, pool: &Pool, unit: usize, witness: Location) {
        self.fail_hosts(pool, &pool.storage.units[unit]);
        self.has_witness &= witness.unit() != Some(unit);
    }
}
