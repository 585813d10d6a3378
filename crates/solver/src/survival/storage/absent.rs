//! Hosts that serve no data before anything fails, because they are offline, in maintenance or have a
//! drive that is down.

use headroom_model::model::StorageKind;

use super::pool::Pool;
use crate::cluster::{Holder, HostIndex};

impl Pool {
    /// Whether this host is running, but serves no data because it is in maintenance.
    fn is_in_maintenance(&self, holder: &Holder) -> bool {
        !holder.is_up && !holder.has_drive_down && self.any_running_host(|host| host == holder.host)
    }

    /// Whether this is a paused server of Storage Spaces Direct. Its copies stay on its drives until it resumes.
    pub(super) fn is_paused(&self, holder: &Holder) -> bool {
        self.storage.kind == StorageKind::StorageSpacesDirect && self.is_in_maintenance(holder)
    }

    /// Whether the copies of an absent host stay on its drives, and are not rebuilt.
    pub(super) fn keeps_copies(&self, holder: &Holder) -> bool {
        holder.has_drive_down || self.is_paused(holder)
    }

    /// Whether any absent host keeps its copies. Nothing is rebuilt in that case.
    pub(super) fn waits_for_host(&self) -> bool {
        self.storage.holders.iter().any(|holder| self.keeps_copies(holder))
    }

    /// The hosts with a drive that is down.
    pub fn hosts_with_drives_down(&self) -> Vec<HostIndex> {
        let holders = self.storage.holders.iter().filter(|holder| holder.has_drive_down);
        holders.map(|holder| holder.host).collect()
    }

    /// The hosts that serve no data because they are in maintenance.
    pub fn hosts_in_maintenance(&self) -> Vec<HostIndex> {
        let holders = self.storage.holders.iter();
        let absent = holders.filter(|holder| self.is_in_maintenance(holder));
        absent.map(|holder| holder.host).collect()
    }

    /// The absent hosts whose data is assumed to have been rebuilt on the others.
    pub fn rebuilt_hosts(&self) -> Vec<HostIndex> {
        if !self.is_self_healing()
            || !self.initial_state(&[], self.witness_location()).missing.is_empty()
        {
            return Vec::new();
        }
        let absent = self.storage.holders.iter().filter(|holder| !holder.is_up);
        absent.map(|holder| holder.host).collect()
    }

    /// The absent hosts of a replicated pool. Nothing rebuilds their replicas, and the pool's fault
    /// tolerance applies only to VMs that have none there.
    pub fn absent_replica_hosts(&self) -> Vec<HostIndex> {
        let holders = self.storage.holders.iter();
        let absent = holders.filter(|holder| !holder.is_up && !self.is_self_healing());
        absent.map(|holder| holder.host).collect()
    }

    /// This pool after all hosts have left maintenance.
    pub fn after_maintenance(&self) -> Pool {
        let mut pool = self.clone();
        for holder in &mut pool.storage.holders {
            holder.is_up |= self.is_in_maintenance(holder);
        }
        pool.sibling_pools = self.sibling_pools.iter().map(Pool::after_maintenance).collect();
        pool
    }
}
