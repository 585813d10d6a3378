//! Failover timers and configuration that depend on the manager of a KVM cluster.

use std::time::Duration;

use super::pacemaker::Configuration;
pub use super::platform::ASSUMED_OTHER_PODS;
use super::platform::{Fact, Failover, Heartbeats, OTHER_MANAGER};
use super::{ClusterManager, Plan, PlatformId};

impl Plan {
    /// The manager of a KVM cluster that does not use Pacemaker.
    pub fn foreign_manager(&self) -> Option<ClusterManager> {
        let is_kvm = self.platform == PlatformId::KvmPacemaker;
        let manager = self.policy.manager;
        manager.filter(|manager| is_kvm && *manager != ClusterManager::Pacemaker)
    }

    /// Whether KubeVirt manages the cluster.
    pub fn is_kubevirt(&self) -> bool {
        self.foreign_manager() == Some(ClusterManager::KubeVirt)
    }

    /// The imported Pacemaker configuration, unless the plan now has another platform or manager.
    pub fn pacemaker_configuration(&self) -> Option<&Configuration> {
        let applies = self.platform == PlatformId::KvmPacemaker && self.foreign_manager().is_none();
        self.pacemaker.as_deref().filter(|_| applies)
    }

    /// The failover timers and limits for the plan's platform, cluster manager and number of hosts.
    pub fn failover(&self) -> Failover {
        let defaults = self.platform.failover().with_hosts(self.host_count());
        if let Some(configuration) = self.pacemaker_configuration() {
            return with_imported_timers(defaults, configuration);
        }
        if self.foreign_manager().is_some() { OTHER_MANAGER } else { defaults }
    }
}

/// Overrides the default timers with the Corosync timeouts and fencing delay of an imported
/// cluster.
fn with_imported_timers(mut timers: Failover, configuration: &Configuration) -> Failover {
    const COROSYNC_SOURCE: &str = "the cluster's corosync.conf";
    let duration = |milliseconds: u32| Duration::from_millis(milliseconds.into());
    if let Some(token) = configuration.token_milliseconds {
        let heartbeats = Heartbeats { interval: None, silence: duration(token) };
        timers.heartbeats = Fact::verified(heartbeats, COROSYNC_SOURCE);
    }
    if let Some(consensus) = configuration.consensus_milliseconds {
        timers.decision = Fact::verified(duration(consensus), COROSYNC_SOURCE);
    }
    let delay = configuration.fencing_delay(|_| true);
    if !delay.is_zero() {
        timers.fencing = Fact::unverified(
            timers.fencing.value + delay,
            "the configured fencing delay, and the assumption that a host powers off within seconds",
        );
    }
    timers
}
