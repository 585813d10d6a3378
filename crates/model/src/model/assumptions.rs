//! Reads and changes the marks of a plan's assumed values.

use super::{Assumable, Assumed, CheckKind, HostGroup, Plan};
use crate::units::{BitRate, Memory};

impl Assumable {
    /// Its value in a plan, as a number that is only compared. The reserves have no single value.
    pub fn value(self, plan: &Plan) -> Option<u64> {
        match self {
            Assumable::Platform => Some(plan.platform as u64),
            Assumable::HostReserve => None,
            Assumable::VcpusPerCore => plan.policy.vcpus_per_core.map(|ratio| ratio.thousandths()),
            Assumable::Quorum => plan.policy.quorum.map(|rule| rule as u64),
            Assumable::LinkSpeed => plan.network.link_speed.map(BitRate::bits_per_second),
            Assumable::StorageKind => plan.storage.kind.map(|kind| kind as u64),
            Assumable::Protection => plan.storage.protection.map(|protection| protection as u64),
            Assumable::VmsPerHost => plan.policy.vms_per_host.map(u64::from),
        }
    }
}

impl Plan {
    /// Whether the value of this field is assumed.
    pub fn is_assumed(&self, field: Assumable) -> bool {
        field.value(self).is_some_and(|value| self.assumed.contains(field, value))
    }

    /// Whether a host's reserve is an estimate.
    pub(crate) fn is_reserve_assumed(&self, host: &HostGroup) -> bool {
        host.reserve
            .is_some_and(|reserve| self.assumed.contains(Assumable::HostReserve, reserve.kib()))
    }

    /// Whether the field with this path is assumed. `amount` is its value, which selects the hosts.
    pub(crate) fn is_path_assumed(&self, path: &str, amount: u64) -> bool {
        match Assumable::from_path(path) {
            Some(field @ Assumable::HostReserve) => self.assumed.contains(field, amount),
            field => field.is_some_and(|field| self.is_assumed(field)),
        }
    }

    /// Whether a host has the default clock only because no other was given.
    pub fn is_clock_assumed(&self, host: &HostGroup) -> bool {
        host.clock == HostGroup::DEFAULT_CLOCK && !self.assumed.is_clock_known
    }

    /// The assumed reserves, each once and in the order of the hosts.
    pub fn assumed_reserves(&self) -> Vec<Memory> {
        let mut reserves = Vec::new();
        for host in self.hosts.iter().filter(|host| self.is_reserve_assumed(host)) {
            reserves.extend(host.reserve.filter(|reserve| !reserves.contains(reserve)));
        }
        reserves
    }

    /// Whether the changes of a fix have assumed the data protection.
    pub fn accepts_assumed_protection(&self) -> bool {
        let mut notes = self.import_notes.iter();
        self.is_assumed(Assumable::Protection)
            && notes.any(|note| note.check == CheckKind::Storage && note.is_assumed_harmless())
    }

    /// Records that the present value of a field is assumed.
    pub fn assume(&mut self, field: Assumable) {
        self.confirm(field);
        if let Some(value) = field.value(self) {
            self.assumed.insert(field, value);
        }
    }

    /// Records that the hosts with this reserve have it as an estimate.
    pub fn assume_reserve(&mut self, reserve: Memory) {
        self.assumed.insert(Assumable::HostReserve, reserve.kib());
    }

    /// Ends the assumption about a field, because its value was entered or read.
    pub fn confirm(&mut self, field: Assumable) {
        self.assumed.marks.retain(|(marked, _)| *marked != field);
    }

    /// The same for the hosts with this reserve.
    pub(crate) fn confirm_reserve(&mut self, reserve: Memory) {
        self.assumed.marks.retain(|mark| *mark != (Assumable::HostReserve, reserve.kib()));
    }

    /// Records that the hosts with the default clock really have it.
    pub fn confirm_clock(&mut self) {
        self.assumed.is_clock_known |= self.has_default_clock();
    }

    /// The marks that still hold, for a plan that copies this one's values.
    pub fn current_assumptions(&self) -> Assumed {
        let holds = |&(field, value): &(Assumable, u64)| match field {
            Assumable::HostReserve => {
                self.hosts.iter().any(|host| host.reserve == Some(Memory::from_kib(value)))
            }
            _ => field.value(self) == Some(value),
        };
        Assumed {
            marks: self.assumed.marks.iter().copied().filter(holds).collect(),
            is_clock_known: self.assumed.is_clock_known && self.has_default_clock(),
        }
    }

    /// Completes an edit by removing the marks that it has ended. They then cannot apply to a later
    /// value, and the plan equals its saved copy.
    pub fn drop_ended_assumptions(&mut self) {
        self.assumed = self.current_assumptions();
    }

    fn has_default_clock(&self) -> bool {
        self.hosts.iter().any(|host| host.clock == HostGroup::DEFAULT_CLOCK)
    }
}
