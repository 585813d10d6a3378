//! Calculates usable storage capacity, with and without space to rebuild after failures.
//!
//! Each of the n pieces of the data is in a separate location. If one piece of all data takes p,
//! the data fits exactly if Σ min(space, p) ≥ n · p. Equivalently, p ≤ (space of all but the j
//! largest locations) / (n − j) for every j below n.
//!
//! Pools on the same drives fit together if each can get a share of every drive. A pool's share is
//! its data divided by the capacity that it would have alone, and the shares must sum to at most
//! one.
//!
//! A *holder* is a host that stores pieces. `holders` parameters are indices into the pool's
//! holders.
//!
//! A *piece* is a copy or an erasure-coded fragment, a *location* is a host or a fault domain, and
//! a *unit* is a set of hosts that fail together. A protection *scheme* needs `places` locations,
//! and uses `taken` bytes of raw space for `written` bytes of data. `fill` is the share of the
//! space that may be used, and `outside` is the capacity of external storage.
//!
//! Invariant: an unknown capacity is `None`, and never counts as too small.

use headroom_model::base::sorting::{sort_by, sort_by_key};
use headroom_model::model::StorageKind;
use headroom_model::units::{DiskSpace, Percent};

use super::pool::PoolState;
use super::scheme::{HOSTS_PER_SITE_MIRROR, is_mirrored_in_two_sites};
use super::{Pool, Scheme, StorageModel};
use crate::cluster::{Holder, HostIndex, Location, MIN_DRIVES};

/// The maximum number of drives that Storage Spaces Direct reserves, at one per server.
const MAX_RESERVE_DRIVES: usize = 4;

impl StorageModel {
    /// Whether the data fits every pool, and can be rebuilt after that many failures if enough
    /// locations remain.
    pub fn data_fits(&self, failures: u32) -> bool {
        self.pools.iter().all(|pool| pool.data_fits(failures))
    }

    /// The number of additional VMs with average disk usage that fit with space to rebuild after
    /// that many failures, found by bisection. `None` if no limit is known.
    pub fn more_vms(&self, failures: u32) -> Option<u32> {
        let fits = |extra_vms: u32| {
            let mut grown = self.clone();
            grown.pools.iter_mut().for_each(|pool| pool.grow(extra_vms));
            grown.data_fits(failures)
        };
        if fits(u32::MAX) {
            return None;
        }
        let (mut max_fitting, mut too_many) = (0, u32::MAX);
        while too_many - max_fitting > 1 {
            let middle = max_fitting + (too_many - max_fitting) / 2;
            if fits(middle) { max_fitting = middle } else { too_many = middle }
        }
        Some(max_fitting)
    }
}

impl Pool {
    /// Adds VMs with average disk usage to this pool and to the others on the same drives.
    fn grow(&mut self, extra_vms: u32) {
        let storage = &mut self.storage;
        let per_vm = storage.used.mul_div(1, storage.vms.max(1));
        storage.used = storage.used.plus(per_vm.times(extra_vms.into()));
        self.sibling_pools.iter_mut().for_each(|sibling| sibling.grow(extra_vms));
    }

    /// The usable capacity with full protection after the `failures` largest units fail. `None` if
    /// the plan does not specify drive capacity, or too few locations remain.
    pub fn usable(&self, failures: u32) -> Option<DiskSpace> {
        if self.is_external() {
            let external_capacity = self.storage.outside?;
            return Some(external_capacity.share(self.storage.fill));
        }
        let units = self.storage.units.iter();
        let mut units: Vec<_> = units.map(|unit| (self.lost_space(unit), unit)).collect();
        sort_by_key(&mut units, |(space, _)| std::cmp::Reverse(*space));
        let failed = units.into_iter().take(failures as usize);
        let failed: Vec<&HostIndex> = failed.flat_map(|(_, unit)| unit).collect();
        let holders = self.storage.holders.iter().enumerate();
        // A paused server keeps its share of the data, but takes no part in a rebuild.
        let has_space =
            |holder: &Holder| holder.is_up || failures == 0 && self.keeps_copies(holder);
        let survivors =
            holders.filter(|(_, holder)| has_space(holder) && !failed.contains(&&holder.host));
        let survivors: Vec<usize> = survivors.map(|(index, _)| index).collect();
        // After a failure, only a witness at an independent location is certain to be up.
        let has_witness = match failures {
            0 => !self.witness_location().is_unavailable(&[]),
            _ => self.witness_location() == Location::Elsewhere,
        };
        let can_protect = failures == 0
            || self.is_self_healing() && self.has_locations_to_rebuild(&survivors, has_witness);
        self.capacity_on(&survivors, has_witness).filter(|_| can_protect)
    }

    /// Whether all missing pieces can be rebuilt on the hosts that are up.
    pub(super) fn can_rebuild(&self, state: &PoolState) -> bool {
        let fits = |capacity: DiskSpace| capacity >= self.storage.used;
        let (up, has_witness) = (&state.up, state.has_witness);
        !self.waits_for_host()
            && self.has_enough_locations(up, has_witness)
            && self.capacity_on(up, has_witness).is_none_or(fits)
    }

    /// Whether the data fits, and can be rebuilt after each of that many failures that leaves
    /// enough locations. A pool that must survive a failure also needs the space to rebuild a drive.
    pub fn data_fits(&self, failures: u32) -> bool {
        self.first_too_small(failures).is_none()
            && (failures == 0 || !self.fills_with_a_lost_drive())
    }

    /// Whether the rebuild of one drive would fill the others of its host. A host's only drive is not
    /// rebuilt, and so fills nothing.
    pub fn fills_with_a_lost_drive(&self) -> bool {
        self.usable_with_a_lost_drive().is_some_and(|usable| usable < self.storage.used)
            && self.storage.holders.iter().all(|holder| holder.drives != 1)
    }

    /// The first number of failures, up to `failures`, after which the data does not fit, with the
    /// capacity at that point. `None` if it fits, or too few locations remain to rebuild.
    pub fn first_too_small(&self, failures: u32) -> Option<(u32, DiskSpace)> {
        self.required_capacities(failures).find(|(_, capacity)| *capacity < self.storage.used)
    }

    /// The capacities that the data must fit in, each with its number of failures, up to `failures`.
    pub fn required_capacities(&self, failures: u32) -> impl Iterator<Item = (u32, DiskSpace)> {
        let rebuilt = if self.storage.rebuilds_hosts { failures } else { 0 };
        let max_failures = rebuilt.min(self.storage.units.len() as u32);
        (0..=max_failures).filter_map(|failures| Some((failures, self.usable(failures)?)))
    }

    /// The capacity when completely full, including offline hosts, if known.
    pub fn max_capacity(&self) -> Option<DiskSpace> {
        if self.is_external() {
            return self.storage.outside;
        }
        let mut full = self.clone();
        full.storage.fill = Percent::HUNDRED;
        // A drive size of zero removes the reserve for failed drives.
        full.storage.drive = DiskSpace::default();
        let all_holders: Vec<usize> = (0..self.storage.holders.len()).collect();
        let standalone = full.standalone_capacity(&all_holders)?;
        // With fewer locations than the scheme requires, the number of copies is unknown. It is at
        // least one, so the raw space is an upper bound.
        let add_space = |sum: DiskSpace, holder: &Holder| sum.plus(holder.space);
        let raw_space = self.storage.holders.iter().fold(DiskSpace::default(), add_space);
        Some(if standalone > DiskSpace::default() { standalone } else { raw_space })
    }

    /// The capacity that leaves space to rebuild a failed drive within its host, if no other host
    /// can take the data. `None` if one can, or if the capacity is unknown.
    pub fn usable_with_a_lost_drive(&self) -> Option<DiskSpace> {
        // The percentage to which Ceph fills a drive during a rebuild.
        const BACKFILL_PERCENT: u64 = 90;
        let holders =
            Some(&self.storage.holders).filter(|_| self.storage.kind == StorageKind::Ceph)?;
        let all_holders: Vec<usize> = (0..holders.len()).collect();
        let scheme = self.scheme_of(&all_holders, &[])?;
        // A plan with only a raw capacity has an assumed number of drives.
        let drives = |holder: &Holder| if holder.drives == 0 { MIN_DRIVES } else { holder.drives };
        let drives = u64::from(holders.iter().map(drives).min()?);
        let must_rebuild_in_host = holders.len() as u32 == scheme.pieces
            && holders.iter().all(|holder| holder.space > DiskSpace::default());
        // Each host stores one piece of all data, so the smallest host is the limit. Its piece must
        // fit on all its drives but one.
        let min_space = holders.iter().map(|holder| holder.space).min()?;
        let when_full =
            min_space.mul_div(u64::from(scheme.pieces) * scheme.written, scheme.taken.max(1));
        let capacity = when_full.mul_div(BACKFILL_PERCENT * drives.saturating_sub(1), 100 * drives);
        must_rebuild_in_host.then(|| self.minus_sibling_shares(capacity, &all_holders, true))
    }

    /// The space that Storage Spaces Direct reserves for failed drives: one drive per server, up to
    /// four.
    pub fn reserve(&self, servers: usize) -> DiskSpace {
        match self.storage.kind {
            StorageKind::StorageSpacesDirect => {
                self.storage.drive.times(servers.min(MAX_RESERVE_DRIVES) as u64)
            }
            _ => DiskSpace::default(),
        }
    }

    /// The number of locations that these holders provide for a scheme. A fault domain counts
    /// several times if it stores several pieces.
    fn usable_locations(&self, scheme: Scheme, holders: &[usize]) -> u32 {
        let per_domain = if is_mirrored_in_two_sites(&self.storage) {
            HOSTS_PER_SITE_MIRROR
        } else {
            self.max_pieces_per_domain(scheme)
        };
        let mut domains: Vec<u32> = self.domains(holders.iter().copied());
        sort_by(&mut domains, Ord::cmp);
        let hosts = domains.chunk_by(|a, b| a == b).map(<[u32]>::len);
        hosts.map(|hosts| (hosts as u32).min(per_domain)).sum()
    }

    /// A sort key for how much the failure of `unit` reduces the locations. It is larger if fewer
    /// locations remain. Ties go to the unit that leaves fewer hosts in its fault domains, which
    /// are then closer to being lost.
    pub(super) fn location_damage(&self, after: &PoolState, unit: usize) -> (u32, u64) {
        let scheme = self.scheme_of(&after.up, &after.missing);
        let locations = scheme.map_or(0, |scheme| self.usable_locations(scheme, &after.up));
        let failed = self.storage.holders.iter();
        let failed = failed.filter(|holder| self.storage.units[unit].contains(&holder.host));
        let failed_domains: Vec<u32> = failed.map(|holder| holder.domain).collect();
        let surviving_domains = self.domains(after.up.iter().copied()).into_iter();
        let surviving_peers =
            surviving_domains.filter(|domain| failed_domains.contains(domain)).count() as u64;
        if failed_domains.is_empty() {
            (0, 0)
        } else {
            (u32::MAX - locations, u64::MAX - surviving_peers)
        }
    }

    /// The usable capacity on these holders, after other pools on the same drives take their share.
    fn capacity_on(&self, holders: &[usize], has_witness: bool) -> Option<DiskSpace> {
        Some(self.minus_sibling_shares(self.standalone_capacity(holders)?, holders, has_witness))
    }

    /// Reduces a `standalone` capacity by the shares of the other pools on the same drives.
    fn minus_sibling_shares(
        &self,
        standalone: DiskSpace,
        holders: &[usize],
        has_witness: bool,
    ) -> DiskSpace {
        let siblings = self.sibling_pools.iter();
        let nonempty = siblings.filter(|sibling| sibling.storage.used > DiskSpace::default());
        let shares = nonempty.map(|sibling| {
            let capacity = if sibling.has_enough_locations(holders, has_witness) {
                sibling.standalone_capacity(holders)
            } else {
                sibling.degraded_capacity(holders)
            };
            let capacity = capacity.unwrap_or_default();
            // The share is standalone × used / capacity. Calculating it from the unused part caps
            // it at `standalone`.
            let unused = capacity.minus(sibling.storage.used);
            standalone.minus(standalone.mul_div(unused.bytes(), capacity.bytes().max(1)))
        });
        shares.fold(standalone, DiskSpace::minus)
    }

    /// The capacity if each of these holders stored one piece of all data. This is the worst case
    /// for a pool that cannot rebuild, because its pieces stay in place and their distribution is
    /// unknown.
    fn degraded_capacity(&self, holders: &[usize]) -> Option<DiskSpace> {
        let scheme = self.scheme_of(holders, &[])?;
        let spaces = holders.iter().map(|index| self.storage.holders[*index].space);
        // Each host contributes an equal part of the reserve for failed drives.
        let hosts = holders.len().max(1) as u64;
        let reserve = DiskSpace::from_bytes(self.reserve(holders.len()).bytes().div_ceil(hosts));
        let numerator = u64::from(scheme.pieces) * scheme.written;
        let capacity = spaces.min()?.minus(reserve);
        let capacity = capacity.mul_div(numerator, scheme.taken.max(1));
        Some(capacity.share(self.storage.fill))
    }

    /// Whether these holders, plus the witness if it is up, provide enough locations for full
    /// protection.
    fn has_enough_locations(&self, holders: &[usize], has_witness: bool) -> bool {
        let witness = u32::from(self.storage.witness.is_some() && has_witness);
        let scheme = self.scheme_of(holders, &[]);
        scheme
            .is_some_and(|scheme| self.usable_locations(scheme, holders) + witness >= scheme.places)
    }

    /// Whether missing data pieces can be rebuilt on these holders. Nutanix needs only one host per
    /// data copy. The additional hosts that it requires are for metadata, which then stays one copy
    /// short.
    ///
    /// Source: Nutanix, resilient capacity. It is the capacity of all hosts but the largest, even
    /// with only three hosts.
    fn has_locations_to_rebuild(&self, holders: &[usize], has_witness: bool) -> bool {
        let scheme = self.scheme_of(holders, &[]);
        self.has_enough_locations(holders, has_witness)
            || self.storage.kind == StorageKind::Nutanix
                && scheme
                    .is_some_and(|scheme| self.usable_locations(scheme, holders) >= scheme.pieces)
    }

    /// The usable capacity on these holders if no other pool shared their drives, by the formula in
    /// the module documentation. `None` if their space is not specified.
    fn standalone_capacity(&self, holders: &[usize]) -> Option<DiskSpace> {
        let scheme = self.scheme_of(holders, &[])?;
        let mut spaces: Vec<u64> = self.space_per_location(holders, scheme);
        sort_by(&mut spaces, |a, b| b.cmp(a));
        let total_space: u64 = spaces.iter().fold(0, |sum, space| sum.saturating_add(*space));
        let pieces = u64::from(scheme.pieces);
        let has_space = |index: &usize| self.storage.holders[*index].space > DiskSpace::default();
        if !holders.iter().any(has_space) {
            return None;
        }
        if (spaces.len() as u64) < pieces {
            return Some(DiskSpace::default());
        }
        // The data that fits if `space` must store `piece_count` pieces of it, rounded only once.
        let capacity_for = |space: u64, piece_count: u64| {
            let fill = self.storage.fill.hundredths();
            DiskSpace::from_bytes(space).mul_div(
                pieces * scheme.written * fill,
                piece_count * scheme.taken * Percent::HUNDRED.hundredths(),
            )
        };
        // For a small cluster, `space_per_location` has already subtracted the reserve.
        let reserve = match holders.len() {
            ..=MAX_RESERVE_DRIVES => 0,
            servers => self.reserve(servers).bytes(),
        };
        let mut capacity = capacity_for(total_space.saturating_sub(reserve), pieces);
        let mut remaining_space = total_space;
        // Apply the bound for each j, dropping the largest remaining location each time.
        for (largest, piece_count) in spaces.iter().zip((1..=pieces).rev()) {
            capacity = capacity.min(capacity_for(remaining_space, piece_count));
            remaining_space = remaining_space.saturating_sub(*largest);
        }
        Some(capacity)
    }

    /// The space of each location in bytes. A fault domain that stores several pieces is split into
    /// that many equal locations.
    fn space_per_location(&self, holders: &[usize], scheme: Scheme) -> Vec<u64> {
        // In a small cluster, every server reserves one drive.
        let reserve = self.reserve(1).bytes() * u64::from(holders.len() <= MAX_RESERVE_DRIVES);
        let per_domain = self.max_pieces_per_domain(scheme);
        let holders = holders.iter().map(|index| &self.storage.holders[*index]);
        let spaces =
            holders.map(|holder| (holder.domain, holder.space.bytes().saturating_sub(reserve)));
        if !self.storage.is_apart_by_domain {
            return spaces.map(|(_, space)| space).collect();
        }
        let mut domains = std::collections::BTreeMap::<u32, u64>::new();
        for (domain, host_space) in spaces {
            let space = domains.entry(domain).or_default();
            *space = space.saturating_add(host_space);
        }
        let parts = domains.values().map(|space| space / u64::from(per_domain));
        parts.flat_map(|part| vec![part; per_domain as usize]).collect()
    }
}
