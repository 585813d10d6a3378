//! Checks the quorum of hyperconverged storage, which is separate from the cluster's.
//!
//! Ceph needs a majority of its monitors, and Storage Spaces Direct a majority of a pool's drives.
//!
//! The worst case is that the failure units with the most hosts, or the most drives, fail.
//!
//! Invariant: a number of failures passes only if every smaller number does.

use super::pool::Pool;
use crate::base::sorting::sort_by_key;
use crate::cluster::{Holder, HostIndex};
use crate::model::StorageKind;

impl Pool {
    /// The largest number of hosts that can be down after `failures` failures, including those
    /// already down.
    fn max_hosts_down(&self, down: &[HostIndex], failures: u32) -> usize {
        let is_up = |host: &&HostIndex| !down.contains(host);
        let units = self.storage.units.iter();
        let mut sizes: Vec<usize> = units
            .map(|unit| unit.iter().filter(is_up).count())
            .collect();
        sort_by_key(&mut sizes, |size| std::cmp::Reverse(*size));
        down.len() + sizes.iter().take(failures as usize).sum::<usize>()
    }

    /// Whether Ceph's monitors keep quorum after every number of failures up to `failures`.
    pub(super) fn keeps_monitor_quorum(&self, down: &[HostIndex], failures: u32) -> bool {
        let mut failure_counts = 0..=failures.min(self.storage.units.len() as u32);
        failure_counts.all(|failures| self.has_monitor_quorum(self.max_hosts_down(down, failures)))
    }

    /// Whether Ceph's monitors have quorum after `down_count` running hosts go down. Assumes the
    /// best case of one monitor per host. The cluster's witness is not a monitor.
    pub(super) fn has_monitor_quorum(&self, down_count: usize) -> bool {
        let up: usize = self.storage.units.iter().map(Vec::len).sum();
        let remaining = up.saturating_sub(down_count);
        self.storage.kind != StorageKind::Ceph
            || remaining == 0
            || 2 * remaining > self.storage.hosts
    }

    /// Whether a Storage Spaces Direct pool keeps a majority of its drives after every number of
    /// failures up to `failures`. If all hosts have equal drive counts, the cluster's quorum check
    /// already covers this.
    pub(super) fn keeps_drive_quorum(&self, down: &[HostIndex], failures: u32) -> bool {
        if !self.needs_drive_count() {
            return true;
        }
        let drives = |unit: &&Vec<HostIndex>| {
            let holders = self.storage.holders.iter().filter(|holder| holder.is_up);
            let in_unit = holders
                .filter(|holder| unit.contains(&holder.host) && !down.contains(&holder.host));
            in_unit.map(|holder| holder.drives.max(1)).sum::<u32>()
        };
        let mut units: Vec<&Vec<HostIndex>> = self.storage.units.iter().collect();
        sort_by_key(&mut units, |unit| std::cmp::Reverse(drives(unit)));
        // Check smaller counts too. The case without any surviving host passes trivially, although
        // quorum was lost on the way there.
        (0..=units.len().min(failures as usize)).all(|failures| {
            let failed = units[..failures].iter().copied().flatten();
            let failed: Vec<HostIndex> = failed.chain(down).copied().collect();
            let has_failed = |host| failed.contains(&host);
            !self.any_running_host(|host| !has_failed(host)) || self.has_drive_quorum(has_failed)
        })
    }

    /// Whether the drives can decide differently from the cluster's votes: if hosts have unequal numbers of them,
    /// or a paused server votes while its drives are out of service.
    fn needs_drive_count(&self) -> bool {
        let mut holders = self.storage.holders.iter();
        let first_count = holders.next().map(|holder| holder.drives);
        let have_equal_drives = holders.all(|holder| Some(holder.drives) == first_count)
            && self.storage.holders.len() == self.storage.hosts;
        self.storage.kind == StorageKind::StorageSpacesDirect
            && (!have_equal_drives || self.has_paused_server())
    }

    /// Whether more than half of the drives are online, or exactly half with a tie-breaker.
    ///
    /// Source: Microsoft, understand cluster and pool quorum.
    pub(super) fn has_drive_quorum(&self, is_down: impl Fn(HostIndex) -> bool) -> bool {
        // Pausing alone does not take the pool offline.
        let is_running =
            |holder: &Holder| !is_down(holder.host) && (holder.is_up || self.is_paused(holder));
        if !self.needs_drive_count() || self.storage.holders.iter().all(is_running) {
            return true;
        }
        let holders = self.storage.holders.iter();
        let (online, offline): (Vec<_>, Vec<_>) =
            holders.partition(|holder| holder.is_up && !is_down(holder.host));
        let [online_drives, offline_drives] = [online, offline].map(|holders| {
            let drives = holders
                .iter()
                .map(|holder: &&Holder| u64::from(holder.drives.max(1)));
            drives.sum::<u64>()
        });
        online_drives > offline_drives
            || online_drives == offline_drives && self.storage.has_tie_breaker
    }
}
