//! Finds what limits a live migration, by running the model with faster links and other transports.
//!
//! Invariant: each remedy has the time of a plan with only that change. The link counts as the limit
//! exactly if a faster one saves a tenth of the time.

use std::time::Duration;

use headroom_model::model::{Plan, PlatformId, Transport, VmGroup};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::settings::network::STANDARD_SPEEDS;
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::{BitRate, Percent};

use crate::goodput::{self, Bottleneck};
use crate::precopy::{Outcome, outcome};
use crate::vm::{Environment, VmInputs, network_plan};

/// A change helps if it leaves at most this share of the time.
const MAX_REMAINING_SHARE: f64 = 0.9;
/// A smaller gain is no reason to give up encryption.
const MIN_UNENCRYPTED_GAIN: Duration = Duration::from_secs(10);
/// A remedy replaces an earlier one only if it takes less than this share of its time.
const TIE_SHARE: f64 = 0.98;
/// The speeds in Gbit/s that are tried only for links of at least a quarter of them.
const HIGH_SPEEDS: [u64; 3] = [200, 400, 800];

/// What limits the total time of a live migration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum MigrationLimit {
    /// The link speed.
    Link,
    /// The share of the links that migrations may use.
    LinkShare,
    /// The throughput of each connection.
    Connection,
    /// An encrypted tunnel, such as SSH on Proxmox VE.
    Tunnel,
    /// The speed of compression.
    Compression,
    /// The bandwidth cap.
    Cap,
    /// The storage, while disks are copied.
    Storage,
    /// Work that does not depend on the network, such as the setup.
    Overhead,
}

impl MigrationLimit {
    /// Its key in JSON.
    pub fn key(self) -> &'static str {
        match self {
            MigrationLimit::Link => "link",
            MigrationLimit::LinkShare => "link-share",
            MigrationLimit::Connection => "connection",
            MigrationLimit::Tunnel => "tunnel",
            MigrationLimit::Compression => "compression",
            MigrationLimit::Cap => "cap",
            MigrationLimit::Storage => "storage",
            MigrationLimit::Overhead => "overhead",
        }
    }
}

/// A change to the migration network.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Improvement {
    Link(BitRate),
    Transport(TransportOption),
}

/// A faster link or another transport, with the total time that it gives.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MigrationRemedy {
    improvement: Improvement,
    total: Duration,
    /// Whether it is only a setting, and needs no other hardware.
    is_free: bool,
}

impl MigrationRemedy {
    /// The new speed of each link, unless the transport changes.
    pub fn link_speed(&self) -> Option<BitRate> {
        match self.improvement {
            Improvement::Link(speed) => Some(speed),
            Improvement::Transport(_) => None,
        }
    }

    /// The new transport, unless the link speed changes.
    pub fn transport(&self) -> Option<TransportOption> {
        match self.improvement {
            Improvement::Transport(option) => Some(option),
            Improvement::Link(_) => None,
        }
    }

    /// The total time of the migration after the change.
    pub fn total(&self) -> Duration {
        self.total
    }
}

/// The limit of a live migration, and the changes that each save at least a tenth of its time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Speedups {
    /// What limits the time.
    pub limit: MigrationLimit,
    /// Whether that limit is a default, and not a value of the plan.
    pub is_limit_assumed: bool,
    /// The transports that help, and then the slowest common link that does.
    pub remedies: Vec<MigrationRemedy>,
}

impl Speedups {
    /// Returns `None` if the VM does not finish a live migration.
    pub fn new(plan: &Plan, vm: &VmGroup) -> Option<Speedups> {
        Speedups::with_trials(plan, vm, &|improvement| trial_plan(plan, improvement))
    }

    /// The same, where `changed` gives a plan with the network after a change.
    pub(super) fn with_trials(
        plan: &Plan,
        vm: &VmGroup,
        changed: &dyn Fn(Improvement) -> Plan,
    ) -> Option<Speedups> {
        let (group, vm) = (vm, VmInputs::from_group(vm, plan.platform));
        let environment = Environment::from_plan(plan).for_vm(plan, group);
        let current = outcome(&environment.live(&vm)?);
        let total = current.times()?.total;
        let after = |improvement| {
            let changed = changed(improvement);
            Environment { network: EffectiveNetwork::from_plan(&changed), ..environment }
                .for_vm(&changed, group)
        };
        let attempt = |improvement| {
            let shorter = shorter_time(&current, &outcome(&after(improvement).live(&vm)?))?;
            let is_worthwhile = improvement != Improvement::Transport(TransportOption::Insecure)
                || total.saturating_sub(shorter) >= MIN_UNENCRYPTED_GAIN;
            let is_free = matches!(improvement, Improvement::Transport(option) if !option.may_need_adapters(plan));
            is_worthwhile.then_some(MigrationRemedy { improvement, total: shorter, is_free })
        };

        let links = faster_links(environment.network.link_speed.value);
        let link_remedy = links.iter().copied().find_map(attempt);
        let limit = match link_remedy {
            Some(_) if environment.network.share.value < Percent::HUNDRED => {
                MigrationLimit::LinkShare
            }
            Some(_) => MigrationLimit::Link,
            None => {
                other_limit(plan, &links.last().copied().map_or(environment, after), &vm, total)
            }
        };
        let transports =
            crate::transport::alternatives(plan).into_iter().map(Improvement::Transport);
        Some(Speedups {
            limit,
            is_limit_assumed: is_assumed(limit, &environment),
            remedies: transports.filter_map(attempt).chain(link_remedy).collect(),
        })
    }

    /// The setting that helps most, or else the purchase that does.
    pub fn best(&self) -> Option<MigrationRemedy> {
        let has_free = self.remedies.iter().any(|remedy| remedy.is_free);
        let mut candidates = self.remedies.iter().filter(|remedy| remedy.is_free == has_free);
        let mut best = *candidates.next()?;
        for remedy in candidates {
            if remedy.total.div_duration_f64(best.total) < TIE_SHARE {
                best = *remedy;
            }
        }
        Some(best)
    }
}

/// The plan's network after a change.
fn trial_plan(plan: &Plan, improvement: Improvement) -> Plan {
    let mut trial = network_plan(plan);
    match improvement {
        Improvement::Link(speed) => trial.set_link_speed(Some(speed)),
        Improvement::Transport(option) => option.apply_to(&mut trial),
    }
    trial
}

/// The common speeds above this one, slowest first.
fn faster_links(current: BitRate) -> Vec<Improvement> {
    let high = HIGH_SPEEDS.into_iter().filter(|speed| BitRate::from_gigabits(speed / 4) <= current);
    let speeds = STANDARD_SPEEDS.into_iter().chain(high).map(BitRate::from_gigabits);
    speeds.filter(|speed| *speed > current).map(Improvement::Link).collect()
}

/// The total time of a trial, if it helps. Stopping the VM earlier by force does not count.
fn shorter_time(current: &Outcome, trial: &Outcome) -> Option<Duration> {
    let (before, after) = (current.times()?, trial.times()?);
    let is_cut_short = matches!(trial, Outcome::Forced { .. })
        && after.downtime > before.downtime.saturating_mul(2);
    let is_shorter = after.total.div_duration_f64(before.total) <= MAX_REMAINING_SHARE;
    (is_shorter && !is_cut_short).then_some(after.total)
}

/// What keeps the migration at about its `total` time even on the fastest link.
fn other_limit(
    plan: &Plan,
    fastest: &Environment,
    vm: &VmInputs,
    total: Duration,
) -> MigrationLimit {
    let network = &fastest.network;
    if network.setup.value >= total / 2 {
        return MigrationLimit::Overhead;
    }
    if let Some(copy) = fastest.disk_copy(vm, 1)
        && copy.storage < copy.network
        && copy.while_running() >= Some(total / 2)
    {
        return MigrationLimit::Storage;
    }
    let has_tunnel = match plan.platform {
        PlatformId::Proxmox => !plan.has_insecure_migration(),
        _ => network.transport.value == Transport::Tunnel,
    };
    match goodput::bottleneck(network) {
        Bottleneck::Link if network.has_smb_limit() && network.share.value < Percent::HUNDRED => {
            MigrationLimit::Cap
        }
        Bottleneck::Link => MigrationLimit::Overhead,
        Bottleneck::Connections if has_tunnel && network.stream_limit.is_default() => {
            MigrationLimit::Tunnel
        }
        Bottleneck::Connections => MigrationLimit::Connection,
        Bottleneck::Compression => MigrationLimit::Compression,
        Bottleneck::Cap => MigrationLimit::Cap,
    }
}

fn is_assumed(limit: MigrationLimit, environment: &Environment) -> bool {
    let Environment { network, storage, .. } = environment;
    match limit {
        MigrationLimit::Link => network.is_link_assumed(),
        MigrationLimit::LinkShare => network.share.is_default(),
        MigrationLimit::Connection | MigrationLimit::Tunnel => network.stream_limit.is_default(),
        MigrationLimit::Compression => network.compression_speed.is_default(),
        MigrationLimit::Cap => network.bandwidth_cap.is_default() && !network.has_smb_limit(),
        MigrationLimit::Storage if storage.read.value < storage.write.value => {
            storage.read.is_default()
        }
        MigrationLimit::Storage => storage.write.is_default(),
        MigrationLimit::Overhead => network.setup.is_default(),
    }
}
