//! Checks the quorum of hyperconverged storage, which is separate from the cluster's.
//!
//! Ceph needs a majority of its monitors, and Storage Spaces Direct a majority of a pool's drives.
//!
//! The worst case is that the failure units with the most monitors, or the most drives, fail.
//!
//! Invariant: a number of failures passes only if every smaller number does.

use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::StorageKind;

use super::pool::Pool;
use crate::cluster::{Holder, HostIndex};

/// Source: Ceph, "Stretch Clusters": two monitors in each data center, and a tie-breaker in a third.
const MONITORS_PER_SITE: usize = 2;

impl Pool {
    /// Whether Ceph's monitors keep quorum after every number of failures up to `failures`.
    ///
    /// Unless the plan specifies their hosts, this is the best case of one monitor per host, and the
    /// storage check states the assumption. With a tie-breaker, it is at most two in each site. The
    /// cluster's witness is not a monitor.
    pub(super) fn keeps_monitor_quorum(&self, down: &[HostIndex], failures: u32) -> bool {
        if self.storage.kind != StorageKind::Ceph {
            return true;
        }
        let monitors = self.storage.monitors.as_ref();
        let outside = usize::from(self.storage.has_outside_monitor);
        let per_unit =
            if outside > 0 && monitors.is_none() { MONITORS_PER_SITE } else { usize::MAX };
        let mut counts = Vec::new();
        for unit in &self.storage.units {
            let mut running = unit.iter().filter(|host| !down.contains(host)).peekable();
            if running.peek().is_some() {
                counts.push(
                    running
                        .filter(|host| monitors.is_none_or(|monitors| monitors.contains(host)))
                        .filter(|host| !self.storage.stopped_monitors.contains(host))
                        .take(per_unit)
                        .count(),
                );
            }
        }
        sort_by_key(&mut counts, |count| std::cmp::Reverse(*count));
        // Without any surviving host, no VM needs the storage.
        let Some(max_failures) = counts.len().checked_sub(1) else {
            return true;
        };
        let remaining: usize = counts[max_failures.min(failures as usize)..].iter().sum();
        let without_monitor: usize =
            self.storage.units.iter().map(|unit| unit.len().saturating_sub(per_unit)).sum();
        let on_hosts =
            monitors.map_or(self.storage.hosts.saturating_sub(without_monitor), Vec::len);
        2 * (remaining + outside) > on_hosts + outside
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
            in_unit.map(|holder| u64::from(holder.drives.max(1))).sum::<u64>()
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
            && (!have_equal_drives || self.waits_for_host())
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
            let drives = holders.iter().map(|holder: &&Holder| u64::from(holder.drives.max(1)));
            drives.sum::<u64>()
        });
        online_drives > offline_drives
            || online_drives == offline_drives && self.storage.has_tie_breaker
    }
}
