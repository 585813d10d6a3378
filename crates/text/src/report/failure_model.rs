//! Phrases for the failure model: what fails, in which order, and what may move afterwards.

use headroom_model::base::words::counted;
use headroom_model::edit::rooms::ROOMS;
use headroom_model::model::{FailureUnit, HostGroup, Plan, Shed};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::count;
use headroom_solver::cluster::{AfterFailure, Cluster, FailureOrder};

use crate::report::words::sets;

/// The name of a failure unit, singular or plural according to `number`.
pub(super) fn noun(unit: FailureUnit, number: u64) -> &'static str {
    match (unit, number) {
        (FailureUnit::Host, 1) => "host",
        (FailureUnit::Host, _) => "hosts",
        (FailureUnit::FaultDomain, 1) => "fault domain",
        (FailureUnit::FaultDomain, _) => "fault domains",
        (FailureUnit::Site, 1) => "site",
        (FailureUnit::Site, _) => "sites",
    }
}

/// The failure model of a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FailureModel {
    unit: FailureUnit,
    /// Whether the sites are called rooms.
    has_rooms: bool,
    /// Whether units fail one after another instead of simultaneously.
    is_sequential: bool,
    /// Whether running VMs may be moved to free capacity.
    rearranges: bool,
    /// Whether lower-priority VMs may stay down or be shut down.
    sheds: bool,
}

impl FailureModel {
    /// The failure model of a validated cluster.
    pub fn from_cluster(cluster: &Cluster) -> FailureModel {
        let is_domain = |unit: &headroom_solver::cluster::FailureUnit| unit.name.is_some();
        FailureModel {
            unit: if cluster.failure_units.iter().any(is_domain) {
                cluster.failure_unit
            } else {
                FailureUnit::Host
            },
            has_rooms: cluster.has_rooms(),
            is_sequential: cluster.failure_order == FailureOrder::OneAfterAnother,
            rearranges: cluster.after_failure == AfterFailure::Rearrange,
            sheds: cluster.sheds(),
        }
    }

    /// The failure model of a plan that has not been validated.
    pub fn from_plan(plan: &Plan) -> FailureModel {
        let policy = EffectivePolicy::from_plan(plan);
        let unit = policy.failure_unit.value;
        let has_domain = |host: &HostGroup| host.fails_with(unit).is_some();
        FailureModel {
            unit: if plan.hosts.iter().any(has_domain) { unit } else { FailureUnit::Host },
            has_rooms: unit == FailureUnit::Site && plan.sites().into_iter().eq(ROOMS),
            is_sequential: policy.failure_order.value == FailureOrder::OneAfterAnother,
            rearranges: policy.after_failure.value == AfterFailure::Rearrange,
            sheds: policy.shed.value != Shed::Nothing,
        }
    }

    /// Whether fault domains or sites fail, including any witness or storage in them.
    pub(crate) fn has_domain_failures(self) -> bool {
        self.unit != FailureUnit::Host
    }

    /// The unit of failure: `host`, `fault domains`.
    pub fn noun(self, number: u64) -> &'static str {
        match (self.has_rooms, number) {
            (true, 1) => "room",
            (true, _) => "rooms",
            (false, _) => noun(self.unit, number),
        }
    }

    /// A number of failure units, such as `1 host` or `12 fault domains`.
    pub fn counted(self, number: u64) -> String {
        format!("{} {}", count(number), self.noun(number))
    }

    /// Any set of this size: `any 2 of 12 hosts`, `any 2 of 12 hosts one after another`.
    pub fn any(self, number: u32, total: u64) -> String {
        let any = format!("any {} of {}", count(number.into()), self.counted(total));
        if self.is_sequential && number > 1 { format!("{any} {}", self.order()) } else { any }
    }

    /// The order of failures: `simultaneously` or `one after another`.
    pub fn order(self) -> &'static str {
        if self.is_sequential { "one after another" } else { "simultaneously" }
    }

    /// The units that fail, such as `1 host`, `2 hosts` or `2 hosts one after another`.
    pub fn failures(self, number: u32) -> String {
        let counted = self.counted(number.into());
        if self.is_sequential && number > 1 {
            format!("{counted} one after another")
        } else {
            counted
        }
    }

    /// A number of failures as events: `1 host failure`, `2 consecutive site failures`, `no host failures`.
    pub fn events(self, number: u32) -> String {
        let noun = self.noun(1);
        match number {
            0 => format!("no {noun} failures"),
            1 => format!("1 {noun} failure"),
            _ if self.is_sequential => {
                format!("{} consecutive {noun} failures", count(number.into()))
            }
            _ => format!("{} {noun} failures", count(number.into())),
        }
    }

    /// Whether scenarios are counted by the unit that fails first, instead of as sets of units.
    pub(crate) fn counts_first_failures(self, failures: u32) -> bool {
        self.is_sequential && !self.rearranges && failures > 1
    }

    /// The scenarios of a level: `12 hosts`, `66 pairs`, `12 first failures`.
    pub fn sets(self, failures: u32, number: u64) -> String {
        match failures {
            _ if self.counts_first_failures(failures) => {
                counted(number, "first failure", "first failures")
            }
            1 => self.counted(number),
            _ if self.unit != FailureUnit::Host => {
                let sets = sets(failures, number);
                format!("{sets} of {}", self.noun(2))
            }
            _ => sets(failures, number),
        }
    }

    /// Describes the failure model.
    pub fn label(self) -> String {
        let noun = match self.unit {
            FailureUnit::Host => "Hosts",
            FailureUnit::FaultDomain => "Fault domains",
            FailureUnit::Site => "Sites",
        };
        let moves = if self.rearranges {
            "Running VMs may be moved to free capacity."
        } else {
            "Running VMs are not moved."
        };
        let sheds = if self.sheds {
            " Lower-priority VMs stay down or are shut down if necessary."
        } else {
            ""
        };
        format!("{noun} fail {}. {moves}{sheds}", self.order())
    }
}
