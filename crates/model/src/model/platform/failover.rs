//! The failover timers and concurrency limits of each platform.
//!
//! The time from a host failure to the restart of its VMs is the sum of the heartbeat timeout, the resiliency
//! period, the decision time and fencing.

use std::time::Duration;

use super::Fact;
use crate::model::Resiliency;
use crate::units::BitRate;

/// The timers and limits of a failover.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Failover {
    /// Heartbeats between hosts of one subnet.
    pub heartbeats: Fact<Heartbeats>,
    /// Heartbeats between subnets. `None` if they are the same as within a subnet.
    pub across_subnets: Fact<Option<Heartbeats>>,
    /// The time that each host beyond two adds to Corosync's token timeout. `None` if the timers
    /// are fixed. See [`Failover::with_hosts`].
    pub token_coefficient: Option<Duration>,
    /// The time from the heartbeat timeout until the host is declared failed.
    pub decision: Fact<Duration>,
    /// The time to fence the failed host before any VM restarts.
    pub fencing: Fact<Duration>,
    /// How much `[sooner, later]` restarts may begin, for example if the master itself failed.
    pub spread: Fact<[Duration; 2]>,
    /// The handling of VMs on an unresponsive host in a Windows cluster.
    pub resiliency: Fact<Resiliency>,
    /// The time that the cluster waits for an unresponsive host, in seconds. Zero if it does not
    /// wait.
    pub resiliency_seconds: Fact<u32>,
    /// When the VMs of an isolated host restart elsewhere.
    pub isolation: Fact<Isolation>,
    /// Concurrent VM starts per host.
    pub starts_at_once: Fact<u32>,
    /// The time to detect a failed member of a guest cluster.
    pub guest_detection: Fact<Duration>,
    /// The heartbeat timeout after which a monitored guest is restarted.
    pub guest_silence: Fact<Duration>,
    /// Whether a drain saves and restores VMs of low priority instead of migrating them live.
    pub drains_low_by_quick: Fact<bool>,
    /// Whether incoming and outgoing migrations have separate limits.
    pub limits_each_way: Fact<bool>,
    /// Whether the setup of the next migrations overlaps the current copies, and does not count against the limit.
    pub prepares_ahead: Fact<bool>,
    /// A link speed, and the lower limit on concurrent live migrations that applies below it.
    pub slow_links: Fact<Option<(BitRate, u32)>>,
}

/// The handling of VMs on a host that is running but isolated from the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Isolation {
    /// They restart elsewhere as if the host had failed.
    AsIfDead,
    /// They restart elsewhere after this time.
    After(Duration),
    /// The cluster waits for the resiliency period.
    Waits,
    /// They keep running on the isolated host, and are not restarted.
    KeepRunning,
}

/// Heartbeats of a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Heartbeats {
    /// The time between two heartbeats, if known.
    pub interval: Option<Duration>,
    /// The heartbeat timeout, after which a host counts as failed.
    pub silence: Duration,
}

/// One heartbeat per second, with a timeout after `missed_heartbeats`.
const fn every_second(missed_heartbeats: u64) -> Heartbeats {
    Heartbeats {
        interval: Some(Duration::from_secs(1)),
        silence: Duration::from_secs(missed_heartbeats),
    }
}

const fn heartbeat_timeout(seconds: u64) -> Heartbeats {
    Heartbeats { interval: None, silence: Duration::from_secs(seconds) }
}

const IMMEDIATE: Fact<Duration> =
    Fact::unverified(Duration::ZERO, "assumption: included in the heartbeat timeout");
const NO_FENCING: Fact<Duration> =
    Fact::unverified(Duration::ZERO, "assumption: no separate fencing step");
const ISOLATION_AS_FAILURE: Fact<Isolation> =
    Fact::unverified(Isolation::AsIfDead, "assumption: handled like a host failure");
const NO_SPREAD: Fact<[Duration; 2]> =
    Fact::unverified([Duration::ZERO; 2], "no published variation found");
const NO_RESILIENCY: Fact<Resiliency> = Fact::verified(
    Resiliency::IsolateOnSpecialHeartbeat,
    "the platform does not wait for an unresponsive host",
);
const NO_RESILIENCY_PERIOD: Fact<u32> =
    Fact::verified(0, "the platform does not wait for an unresponsive host");

const fn spread_seconds(sooner: u64, later: u64, source: &'static str) -> Fact<[Duration; 2]> {
    let spread = [Duration::from_secs(sooner), Duration::from_secs(later)];
    Fact::unverified(spread, source)
}
const ASSUMED_STARTS: Fact<u32> =
    Fact::unverified(32, "assumption: 32, as in Windows failover clustering");
const SAME_ACROSS_SUBNETS: Fact<Option<Heartbeats>> =
    Fact::unverified(None, "assumption: same as within a subnet");
const GUEST_DETECTION: Fact<Duration> = Fact::verified(
    Duration::from_secs(20),
    "TechNet dn440540: SameSubnetThreshold 20 is recommended for guest clusters, at 1 s",
);
const ASSUMED_GUEST_TIMEOUT: Fact<Duration> =
    Fact::unverified(Duration::from_secs(60), "assumption: same as Windows failover clustering");
const ALL_LIVE: Fact<bool> =
    Fact::unverified(false, "assumption: VMs of all priorities migrate live");
const SHARED_MIGRATION_LIMIT: Fact<bool> =
    Fact::unverified(false, "assumption: incoming and outgoing migrations share one limit");
const NO_SLOW_LINK_LIMIT: Fact<Option<(BitRate, u32)>> =
    Fact::verified(None, "no limit by link speed found");

const WSFC_FIVE: Fact<Heartbeats> =
    Fact::verified(every_second(5), "Microsoft, SameSubnetDelay 1 s × SameSubnetThreshold 5");
const WSFC_TEN: Fact<Heartbeats> =
    Fact::verified(every_second(10), "Microsoft, SameSubnetDelay 1 s × SameSubnetThreshold 10");
const WSFC_CROSS_FIVE: Fact<Option<Heartbeats>> = Fact::verified(
    Some(every_second(5)),
    "Microsoft, CrossSubnetDelay 1 s × CrossSubnetThreshold 5",
);
const WSFC_CROSS_TWENTY: Fact<Option<Heartbeats>> = Fact::verified(
    Some(every_second(20)),
    "Microsoft, CrossSubnetDelay 1 s × CrossSubnetThreshold 20",
);

/// Windows Server Failover Clustering (WSFC) in version 2012. The other rows override its fields.
pub(super) const WSFC: Failover = Failover {
    heartbeats: WSFC_FIVE,
    across_subnets: WSFC_CROSS_FIVE,
    token_coefficient: None,
    decision: IMMEDIATE,
    fencing: NO_FENCING,
    spread: NO_SPREAD,
    resiliency: NO_RESILIENCY,
    resiliency_seconds: NO_RESILIENCY_PERIOD,
    isolation: ISOLATION_AS_FAILURE,
    starts_at_once: Fact::verified(
        32,
        "Microsoft, failover placement (2010): 32 concurrent VM starts per node",
    ),
    guest_detection: GUEST_DETECTION,
    guest_silence: Fact::verified(
        Duration::from_secs(60),
        "Microsoft (robertvi, 2011), VM heartbeat monitoring: reset after one minute",
    ),
    drains_low_by_quick: Fact::verified(
        true,
        "Microsoft, node drain: high and medium priority live, low by quick migration",
    ),
    limits_each_way: SHARED_MIGRATION_LIMIT,
    prepares_ahead: Fact::unverified(
        true,
        "Kevin Holman (2013): Windows Server 2012 drained 18 VMs in 65 s, the transfer time of their memory on 10 GbE",
    ),
    slow_links: NO_SLOW_LINK_LIMIT,
};

/// Windows Server 2008 and 2008 R2, which have neither VM priorities nor node drain.
pub(super) const WSFC_2008: Failover = Failover {
    drains_low_by_quick: Fact::unverified(
        false,
        "VM priorities were introduced in Windows Server 2012",
    ),
    ..WSFC
};

/// Hyper-V clusters of 2012 R2 already use the timers that all clusters have since 2016.
pub(super) const WSFC_2012_R2: Failover =
    Failover { heartbeats: WSFC_TEN, across_subnets: WSFC_CROSS_TWENTY, ..WSFC };

pub(super) const WSFC_2016: Failover = Failover {
    heartbeats: WSFC_TEN,
    across_subnets: WSFC_CROSS_TWENTY,
    resiliency: Fact::unverified(
        Resiliency::AlwaysIsolate,
        "sources disagree: petri.com (2017) and a 5 min failover on Windows Server 2022 indicate AlwaysIsolate, but Microsoft documents IsolateOnSpecialHeartbeat",
    ),
    resiliency_seconds: Fact::verified(240, "Microsoft, ResiliencyDefaultPeriod: 240 s"),
    isolation: Fact::verified(
        Isolation::Waits,
        "Microsoft, ResiliencyDefaultPeriod: an isolated node keeps its VMs for this period",
    ),
    ..WSFC
};

pub(super) const VSPHERE: Failover = Failover {
    heartbeats: Fact::verified(
        every_second(18),
        "vSphere HA deep dive: 18 s with heartbeat datastores, which are the default",
    ),
    spread: spread_seconds(
        3,
        17,
        "vSphere HA deep dive: 15 s without heartbeat datastores, 35 s if the host was the master",
    ),
    across_subnets: SAME_ACROSS_SUBNETS,
    isolation: Fact::verified(
        Isolation::KeepRunning,
        "vSphere HA deep dive: the isolation response is disabled by default, and otherwise triggers after 60 s (35 s on the master)",
    ),
    starts_at_once: Fact::verified(
        32,
        "vSphere HA deep dive (5.x, 6.x), das.perHostConcurrentFailoversLimit: 32",
    ),
    guest_silence: Fact::verified(
        Duration::from_secs(30),
        "VMware, ClusterVmToolsMonitoringSettings: failure interval 30 s",
    ),
    drains_low_by_quick: ALL_LIVE,
    slow_links: Fact::verified(
        Some((BitRate::from_gigabits(10), 4)),
        "VMware vSphere 6.7, limits on simultaneous migrations: 4 at 1 GbE, 8 at 10 GbE",
    ),
    ..WSFC
};

pub(super) const XEN: Failover = Failover {
    heartbeats: Fact::verified(
        Heartbeats { interval: Some(Duration::from_secs(7)), silence: Duration::from_secs(60) },
        "XenServer xhad.conf: heartbeat every 7 s, timeout 60 s",
    ),
    across_subnets: SAME_ACROSS_SUBNETS,
    spread: spread_seconds(
        20,
        15,
        "40 to 45 s observed, plus an election if the failed host was the master",
    ),
    isolation: Fact::verified(
        Isolation::After(Duration::from_secs(75)),
        "XenServer xhad.conf: the state file watchdog restarts an isolated host after 75 s",
    ),
    starts_at_once: ASSUMED_STARTS,
    guest_silence: ASSUMED_GUEST_TIMEOUT,
    drains_low_by_quick: ALL_LIVE,
    ..WSFC
};

/// The values that the KVM platforms share.
const KVM: Failover = Failover {
    heartbeats: Fact::unverified(
        heartbeat_timeout(3),
        "assumption: same as a two-node Pacemaker cluster",
    ),
    across_subnets: SAME_ACROSS_SUBNETS,
    fencing: Fact::unverified(
        Duration::from_secs(10),
        "assumption: the BMC powers a host off within seconds",
    ),
    spread: spread_seconds(
        8,
        50,
        "RHEL 7 High Availability reference, table 5.2: fencing times out after 60 s (pcmk_reboot_timeout)",
    ),
    starts_at_once: ASSUMED_STARTS,
    guest_silence: ASSUMED_GUEST_TIMEOUT,
    drains_low_by_quick: ALL_LIVE,
    limits_each_way: Fact::verified(true, "oVirt engine.log: 2 incoming and 2 outgoing per host"),
    prepares_ahead: Fact::unverified(
        true,
        "OpenStack Nova drained 12 VMs of 8 GB serially in 206 s, although one alone takes 22 s",
    ),
    ..WSFC
};

/// The timers of a cluster of two hosts.
pub(super) const PACEMAKER: Failover = Failover {
    heartbeats: Fact::verified(
        heartbeat_timeout(3),
        "Corosync, corosync.conf(5): the token timeout is 3 s, plus 0.65 s per node beyond two",
    ),
    token_coefficient: Some(Duration::from_millis(650)),
    decision: Fact::verified(
        consensus(Duration::from_secs(3)),
        "Corosync, corosync.conf(5): the consensus timeout is 1.2 times the token timeout",
    ),
    ..KVM
};

const UNMODELED_TIMERS: &str = "assumption: 5 min (range 1 to 15 min), because the timers of this cluster manager are not modeled";

/// KVM with a manager other than Pacemaker.
pub(super) const OTHER_MANAGER: Failover = Failover {
    heartbeats: Fact::unverified(heartbeat_timeout(300), UNMODELED_TIMERS),
    decision: Fact::unverified(Duration::ZERO, UNMODELED_TIMERS),
    fencing: Fact::unverified(Duration::ZERO, UNMODELED_TIMERS),
    spread: Fact::unverified(
        [Duration::from_secs(240), Duration::from_secs(600)],
        UNMODELED_TIMERS,
    ),
    ..KVM
};

/// Corosync's default consensus timeout for a token timeout.
const fn consensus(token: Duration) -> Duration {
    Duration::from_millis(token.as_millis() as u64 * 12 / 10)
}

pub(super) const PROXMOX: Failover = Failover {
    heartbeats: Fact::verified(heartbeat_timeout(60), "Proxmox ha-manager: watchdog 60 s"),
    decision: Fact::verified(
        Duration::from_secs(60),
        "Proxmox ha-manager: detection and failover typically about 2 minutes, watchdog included",
    ),
    fencing: Fact::verified(
        Duration::ZERO,
        "Proxmox ha-manager: fencing is included in the watchdog time",
    ),
    spread: spread_seconds(
        10,
        120,
        "Proxmox ha-manager: up to 120 s more if the failed host held the manager lock",
    ),
    starts_at_once: Fact::verified(4, "Proxmox ha-manager: at most 4 workers"),
    limits_each_way: SHARED_MIGRATION_LIMIT,
    prepares_ahead: Fact::verified(
        false,
        "Proxmox ha-manager: a worker is busy until its migration has ended",
    ),
    ..KVM
};

pub(super) const NUTANIX: Failover = Failover {
    heartbeats: Fact::verified(
        heartbeat_timeout(50),
        "magander.se: checked every second, failover after 40 to 60 s",
    ),
    fencing: NO_FENCING,
    spread: spread_seconds(10, 10, "magander.se: failover after 40 to 60 s"),
    limits_each_way: SHARED_MIGRATION_LIMIT,
    ..KVM
};

/// Ganeti publishes no timers.
pub(super) const GANETI: Failover = Failover { limits_each_way: SHARED_MIGRATION_LIMIT, ..KVM };

impl Failover {
    /// The timers of a cluster with this number of hosts.
    pub fn with_hosts(&self, hosts: u64) -> Failover {
        let mut timers = *self;
        if let Some(per_host) = self.token_coefficient {
            let extra_hosts = hosts.saturating_sub(2).min(u64::from(u32::MAX)) as u32;
            timers.heartbeats.value.silence += per_host.saturating_mul(extra_hosts);
            timers.decision.value = consensus(timers.heartbeats.value.silence);
            timers.token_coefficient = None;
        }
        timers
    }

    /// The total time from a host failure until its VMs begin to restart, according to these
    /// timers.
    pub fn detection(&self) -> Fact<Duration> {
        let wait = match self.resiliency.value {
            Resiliency::AlwaysIsolate => u64::from(self.resiliency_seconds.value),
            Resiliency::IsolateOnSpecialHeartbeat => 0,
        };
        let timeout = self.heartbeats.value.silence + Duration::from_secs(wait);
        let total = timeout + self.decision.value + self.fencing.value;
        Fact {
            verified: self.heartbeats.verified && self.resiliency.verified,
            ..self.heartbeats.with(total)
        }
    }
}
