//! The failover timers of a plan, which an imported Pacemaker configuration overrides.

use std::time::Duration;

use super::pacemaker::Configuration;
use super::platform::{Fact, Failover, Heartbeats};
use super::{Plan, PlatformId};

impl Plan {
    /// The imported Pacemaker configuration, unless the plan now has another platform.
    pub fn pacemaker_configuration(&self) -> Option<&Configuration> {
        self.pacemaker.as_deref().filter(|_| self.platform == PlatformId::KvmPacemaker)
    }

    /// The failover timers and limits for the plan's platform and number of hosts.
    pub fn failover(&self) -> Failover {
        let defaults = self.platform.failover().with_hosts(self.host_count());
        self.pacemaker_configuration()
            .map_or(defaults, |configuration| with_imported_timers(defaults, configuration))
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
