//! Values that an importer supplies without having read them.
//!
//! Invariant: a guess fills only a blank field, so it never replaces an entered value.

use serde::{Deserialize, Serialize};

use crate::model::{HostGroup, Plan, QuorumRule, StorageKind, short_name};
use crate::units::{BitRate, CpuRatio, Memory};

/// A better default than the platform's, which an inventory suggests but does not contain.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Guess {
    /// The speed of the migration link, from the hosts' NICs.
    LinkSpeed(BitRate),
    /// The storage type, from the names or types of other objects.
    Storage(StorageKind),
    /// The platform has a management server instead of a quorum.
    NoQuorum,
    /// The VMs are sized for their peak load, so each vCPU needs a core.
    NoCpuOvercommit,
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
        match self {
            Guess::LinkSpeed(speed) => {
                let is_blank = plan.network.ports.is_empty() && plan.network.link_speed.is_none();
                if is_blank {
                    plan.guess_link_speed(*speed);
                }
                is_blank
            }
            Guess::Storage(kind) => fill(&mut plan.storage.kind, *kind),
            Guess::NoQuorum => fill(&mut plan.policy.quorum, QuorumRule::NotNeeded),
            Guess::NoCpuOvercommit => fill(&mut plan.policy.vcpus_per_core, CpuRatio::new(1)),
            Guess::Reserve { host, amount, read } => find_host(plan, host).is_some_and(|host| {
                host.reserve.take_if(|reserve| *reserve < *read);
                fill(&mut host.reserve, *amount)
            }),
        }
    }

    /// Clears the field in the plan that [`Guess::fill`] has filled.
    pub(super) fn withdraw(&self, plan: &mut Plan) {
        match self {
            Guess::LinkSpeed(_) => plan.set_link_speed(None),
            Guess::Storage(_) => plan.storage.kind = None,
            Guess::NoQuorum => plan.policy.quorum = None,
            Guess::NoCpuOvercommit => plan.policy.vcpus_per_core = None,
            Guess::Reserve { host, .. } => {
                if let Some(host) = find_host(plan, host) {
                    host.reserve = None;
                }
            }
        }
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
