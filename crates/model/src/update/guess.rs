//! Values that an importer supplies without having read them.
//!
//! Invariant: a guess replaces only an earlier guess, and the plan marks it as assumed.

use serde::{Deserialize, Serialize};

use crate::model::{Assumable, HostGroup, Plan, QuorumRule, StorageKind, short_name};
use crate::units::{BitRate, CpuRatio, Memory};

/// A better default than the platform's, which an inventory suggests but does not contain.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Guess {
    /// The speed of the migration link, from the hosts' NICs.
    LinkSpeed(BitRate),
    /// The storage type, from the names or types of other objects.
    Storage(StorageKind),
    /// The platform has a management server instead of a quorum.
    NoQuorum,
    /// The VMs are sized for their peak load, so each vCPU needs a core.
    NoCpuOvercommit,
    /// The VMs that a node may run, from its pod limit and an assumed number of other pods.
    VmsPerHost(u32),
    /// The memory that a host keeps for itself.
    Reserve {
        /// The name of the host.
        host: String,
        /// The guessed reserve.
        amount: Memory,
        /// The part of it that was read. An earlier reserve below this is outdated.
        read: Memory,
    },
}

impl Guess {
    /// Enters the value if its field is blank, and returns whether it was.
    pub(super) fn fill(&self, plan: &mut Plan) -> bool {
        let is_filled = match self {
            Guess::LinkSpeed(speed) => {
                plan.network.ports.is_empty() && fill(&mut plan.network.link_speed, *speed)
            }
            Guess::Storage(kind) => fill(&mut plan.storage.kind, *kind),
            Guess::NoQuorum => fill(&mut plan.policy.quorum, QuorumRule::NotNeeded),
            Guess::NoCpuOvercommit => fill(&mut plan.policy.vcpus_per_core, CpuRatio::new(1)),
            Guess::VmsPerHost(limit) => fill(&mut plan.policy.vms_per_host, *limit),
            Guess::Reserve { host, amount, read } => find_host(plan, host).is_some_and(|host| {
                host.reserve.take_if(|reserve| *reserve < *read);
                fill(&mut host.reserve, *amount)
            }),
        };
        match self {
            _ if !is_filled => {}
            Guess::Reserve { amount, .. } => assume_reserve(plan, *amount),
            _ => plan.assume(self.field()),
        }
        is_filled
    }

    /// Clears the field if it has the guess of an earlier import.
    pub(super) fn withdraw_earlier(&self, plan: &mut Plan) {
        let is_assumed = match self {
            Guess::Reserve { host, .. } => {
                let host = find_host(plan, host).map(|host| host.clone());
                host.is_some_and(|host| plan.is_reserve_assumed(&host))
            }
            _ => plan.is_assumed(self.field()),
        };
        if is_assumed {
            self.withdraw(plan);
        }
    }

    /// The field that it fills.
    pub(super) fn field(&self) -> Assumable {
        match self {
            Guess::LinkSpeed(_) => Assumable::LinkSpeed,
            Guess::Storage(_) => Assumable::StorageKind,
            Guess::NoQuorum => Assumable::Quorum,
            Guess::NoCpuOvercommit => Assumable::VcpusPerCore,
            Guess::VmsPerHost(_) => Assumable::VmsPerHost,
            Guess::Reserve { .. } => Assumable::HostReserve,
        }
    }

    /// Clears the field in the plan that [`Guess::fill`] has filled.
    pub(super) fn withdraw(&self, plan: &mut Plan) {
        match self {
            Guess::LinkSpeed(_) => plan.set_link_speed(None),
            Guess::Storage(_) => plan.storage.kind = None,
            Guess::NoQuorum => plan.policy.quorum = None,
            Guess::NoCpuOvercommit => plan.policy.vcpus_per_core = None,
            Guess::VmsPerHost(_) => plan.policy.vms_per_host = None,
            Guess::Reserve { host, .. } => {
                if let Some(host) = find_host(plan, host) {
                    host.reserve = None;
                }
            }
        }
    }
}

/// Marks a reserve that one host has just got, unless that would also mark another host's entry.
fn assume_reserve(plan: &mut Plan, amount: Memory) {
    if plan.hosts.iter().filter(|host| host.reserve == Some(amount)).count() == 1 {
        plan.assume_reserve(amount);
    }
}

/// Ends the assumptions about the values that an input has read. It no longer has its guesses.
pub(super) fn confirm_read_values(plan: &mut Plan, input: &Plan, has_hosts: bool) {
    for field in Assumable::ALL.into_iter().filter(|field| *field != Assumable::Platform) {
        if field.value(input).is_some_and(|value| field.value(plan) == Some(value)) {
            plan.confirm(field);
        }
    }
    if !has_hosts {
        return;
    }
    for reserve in input.hosts.iter().filter_map(|host| host.reserve) {
        if !input.is_path_assumed(Assumable::HostReserve.path(), reserve.kib()) {
            plan.confirm_reserve(reserve);
        }
    }
    let mut defaults = input.hosts.iter().filter(|host| host.clock == HostGroup::DEFAULT_CLOCK);
    if defaults.any(|host| !input.is_clock_assumed(host)) {
        plan.confirm_clock();
    }
}

fn fill<T>(field: &mut Option<T>, value: T) -> bool {
    let is_blank = field.is_none();
    field.get_or_insert(value);
    is_blank
}

/// The host with this name, or else with the same name in another domain.
fn find_host<'a>(plan: &'a mut Plan, name: &str) -> Option<&'a mut HostGroup> {
    let exact = plan.hosts.iter().position(|host| host.name == name);
    let similar = || plan.hosts.iter().position(|host| short_name(&host.name) == short_name(name));
    exact.or_else(similar).map(|position| &mut plan.hosts[position])
}
