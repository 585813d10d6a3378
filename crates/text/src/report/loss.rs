//! What fails, in which order, and what may move afterwards? The words that label an answer.

use crate::base::words::{counted, list};
use crate::cluster::{AfterFailure, Cluster, FailureOrder};
use crate::model::{FailureUnit, HostGroup, Plan, Shed};
use crate::report::words::sets;
use crate::settings::PolicyInForce;
use crate::units::count;

/// `host`, or for several `fault domains`.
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

/// How failures come about in a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Loss {
    unit: FailureUnit,
    one_after_another: bool,
    rearranges: bool,
    sheds: bool,
}

impl Loss {
    /// As the plan says.
    pub fn of(cluster: &Cluster) -> Loss {
        let named = |unit: &crate::cluster::FailureUnit| unit.name.is_some();
        Loss {
            unit: if cluster.failure_units.iter().any(named) {
                cluster.failure_unit
            } else {
                FailureUnit::Host
            },
            one_after_another: cluster.failure_order == FailureOrder::OneAfterAnother,
            rearranges: cluster.after_failure == AfterFailure::Rearrange,
            sheds: cluster.sheds(),
        }
    }

    /// As the plan says, before it is checked.
    pub fn of_plan(plan: &Plan) -> Loss {
        let policy = PolicyInForce::of(plan);
        let unit = policy.failure_unit.value;
        let named = |host: &HostGroup| host.fails_with(unit).is_some();
        Loss {
            unit: if plan.hosts.iter().any(named) {
                unit
            } else {
                FailureUnit::Host
            },
            one_after_another: policy.failure_order.value == FailureOrder::OneAfterAnother,
            rearranges: policy.after_failure.value == AfterFailure::Rearrange,
            sheds: policy.shed.value != Shed::Nothing,
        }
    }

    /// Whether places fail, with whatever stands in them beside the hosts.
    pub fn is_of_places(self) -> bool {
        self.unit != FailureUnit::Host
    }

    /// What fails as one: `host`, or where fault domains fail, `fault domain`.
    pub fn noun(self, number: u64) -> &'static str {
        noun(self.unit, number)
    }

    /// `1 host`, `12 fault domains`.
    pub fn counted(self, number: u64) -> String {
        format!("{} {}", count(number), self.noun(number))
    }

    /// A number of failures, whichever they are: `any 2 of 12 hosts`, and where that is not at once, `any 2 of
    /// 12 hosts one after another`.
    pub fn any(self, number: u32, all: u64) -> String {
        let any = format!("any {} of {}", count(number.into()), self.counted(all));
        if self.one_after_another && number > 1 {
            format!("{any} {}", self.order())
        } else {
            any
        }
    }

    /// How several fail: `at once` or `one after another`.
    pub fn order(self) -> &'static str {
        if self.one_after_another {
            "one after another"
        } else {
            "at once"
        }
    }

    /// A number of failures: `1 host`, `2 hosts at once`, `2 hosts one after another`.
    pub fn failures(self, number: u32) -> String {
        match number {
            1 => self.counted(1),
            more => format!("{} {}", self.counted(more.into()), self.order()),
        }
    }

    /// Whether the things counted for a number of failures are what can fail first, not sets.
    pub fn counts_first(self, failures: u32) -> bool {
        self.one_after_another && !self.rearranges && failures > 1
    }

    /// The things counted for a number of failures: `12 hosts`, `66 pairs`; one after another what
    /// can fail first: `12 first failures`.
    pub fn sets(self, failures: u32, number: u64) -> String {
        match failures {
            _ if self.counts_first(failures) => counted(number, "first failure", "first failures"),
            1 => self.counted(number),
            _ if self.unit != FailureUnit::Host => {
                let sets = sets(failures, number);
                format!("{sets} of {}", self.noun(2))
            }
            _ => sets(failures, number),
        }
    }

    /// What is decided, in one sentence.
    pub fn label(self) -> String {
        let noun = match self.unit {
            FailureUnit::Host => "Hosts",
            FailureUnit::FaultDomain => "Fault domains",
            FailureUnit::Site => "Sites",
        };
        let mut moves = if self.rearranges {
            "VMs on the others may be moved to make room".to_owned()
        } else {
            "nothing moves but the VMs that restart".to_owned()
        };
        if self.sheds {
            moves = list(
                &[
                    moves,
                    "VMs that may stay down make room if needed".to_owned(),
                ],
                2,
            );
        }
        format!("{noun} fail {}; {moves}.", self.order())
    }
}
