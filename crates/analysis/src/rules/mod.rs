//! The admission control rules of the vendors, evaluated on the plan.
//!
//! Each platform has its own rule for how many hosts can fail, based on slots, totals, reserves or a greedy plan.
//! Each rule has a file here with its assumptions, guarantee and source. All are computed on the same data as the
//! proved answer ([`compare()`]).
//!
//! Rules count single hosts ([`target_host_failures`]) and use the tested placement. Most check only memory, none follows
//! anti-affinity, and only Ganeti's read possible owners.

mod aggregate;
mod compare;
mod ganeti_drbd;
mod ganeti_global;
pub mod judgment;
mod no_admission;
mod nutanix;
pub mod power_off;
mod proxmox_tools;
mod rule_view;
pub mod scvmm;
mod scvmm_tables;
mod vmm_2008;
mod vsphere_degradation;
mod vsphere_failover_hosts;
mod vsphere_percentage;
mod vsphere_slots;
mod xapi;
pub mod xapi_plan;

pub use compare::{Discrepancy, RuleComparison, compare, compare_with};
pub use judgment::{Agreement, Proof, accepts_failures, judge, judge_acceptance};
pub use rule_view::UNLIMITED;
pub use rule_view::{RuleView, target_host_failures};

use headroom_model::model::{Plan, PlatformId};
use headroom_model::units::{Megahertz, Memory, Percent};
use headroom_solver::cluster::{Dimension, HostIndex};

/// A vendor's rule.
#[derive(Debug)]
pub struct Rule {
    /// Stable name in reports.
    pub key: &'static str,
    /// The display name.
    pub name: &'static str,
    /// The platforms that use the rule. Empty for a generic calculation.
    pub platforms: &'static [PlatformId],
    /// The rule's assumptions.
    pub assumptions: &'static [&'static str],
    /// The reliability of the rule's answer under its assumptions.
    pub guarantee: Guarantee,
    /// Where the rule is published.
    pub source: &'static str,
    /// Whether the rule needs the host of each VM.
    needs_placement: bool,
    /// Evaluates the rule.
    answer: fn(&RuleView) -> RuleAnswer,
}

/// The platforms with Windows Failover Clustering, the oldest first.
const WINDOWS: &[PlatformId] = &[
    PlatformId::HyperV2008,
    PlatformId::HyperV2008R2,
    PlatformId::HyperV2012,
    PlatformId::HyperV2012R2,
    PlatformId::HyperV2016,
    PlatformId::HyperV2019,
    PlatformId::HyperV2022,
    PlatformId::HyperV2025,
    PlatformId::AzureLocal,
];

/// The platforms with vSphere HA.
const VSPHERE: &[PlatformId] =
    &[PlatformId::Vsphere6, PlatformId::Vsphere7, PlatformId::Vsphere8, PlatformId::Vsphere9];

/// The reliability of a rule's answer under its assumptions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Guarantee {
    /// A “yes” is reliable, but a “no” may be wrong.
    NeverYesWrongly,
    /// A “no” is reliable, but a “yes” may be wrong.
    NeverNoWrongly,
    /// Both “yes” and “no” may be wrong.
    Neither,
    /// The rule gives no answer.
    Silent,
}

/// A rule's result for a cluster.
#[derive(Debug, Clone, PartialEq)]
pub struct RuleAnswer {
    /// The rule's verdict on the plan's failure target.
    pub says: RuleVerdict,
    /// The largest number of failures that the rule accepts, along with every smaller one. `None`
    /// if it accepts none, or gives no number.
    pub largest: Option<u32>,
    /// The failed hosts that it examined. For a “no”, this is the set that it rejects.
    pub loss: Vec<HostIndex>,
    /// The rule's intermediate results.
    pub figures: Vec<ValueTable>,
}

/// A rule's verdict on the plan's failure target.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RuleVerdict {
    /// The rule accepts the target.
    Yes,
    /// The rule rejects the target, or cannot show that it is met.
    No,
    /// The rule cannot be applied to this cluster, for the given reason.
    NotApplicable(&'static str),
    /// The rule makes no claim about failures, for the given reason.
    Nothing(&'static str),
}

/// A table of intermediate results. The first cell of each row is its label.
#[derive(Debug, Clone, PartialEq)]
pub struct ValueTable {
    /// The table's caption.
    pub caption: &'static str,
    /// The column headers.
    pub heads: &'static [&'static str],
    /// The table's rows.
    pub rows: Vec<Vec<Value>>,
}

/// An unformatted value.
#[derive(Debug, Clone, PartialEq)]
pub enum Value {
    /// A word or a short sentence.
    Text(&'static str),
    /// A list of hosts. An empty list is shown as "no host".
    Hosts(Vec<HostIndex>),
    /// An amount of a dimension; may be negative.
    Amount(Dimension, i64),
    /// A number.
    Count(u64),
    /// A share.
    Percent(Percent),
    /// Whether a check passes.
    Holds(bool),
}

/// Rule parameters that are not part of a plan. The defaults are those that the vendors document.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct RuleOptions {
    /// The maximum CPU of a vSphere slot (`das.slotcpuinmhz`).
    pub slot_cpu_cap: Option<Megahertz>,
    /// The maximum memory of a vSphere slot (`das.slotmeminmb`).
    pub slot_memory_cap: Option<Memory>,
    /// CPU of a VM without a reservation (`das.vmcpuminmhz`): 32 MHz since vSphere 5.0.
    pub least_cpu: Megahertz,
    /// Memory of a VM without a reservation (`das.vmmemoryminmb`), without overhead.
    pub least_memory: Memory,
    /// The share that vSphere's percentage policy reserves. `None` means failures / hosts.
    pub reserved: Option<Percent>,
    /// Performance degradation that VMs tolerate: 100% never warns.
    pub degradation: Percent,
    /// The memory that SCVMM adds to each VM. `None` means the plan's fixed overhead, or else 64
    /// MB.
    pub scvmm_overhead: Option<Memory>,
}

impl Default for RuleOptions {
    fn default() -> RuleOptions {
        RuleOptions {
            slot_cpu_cap: None,
            slot_memory_cap: None,
            least_cpu: Megahertz::new(32),
            least_memory: Memory::ZERO,
            reserved: None,
            degradation: Percent::HUNDRED,
            scvmm_overhead: None,
        }
    }
}

/// Every rule, in the order in which they are shown.
pub static RULES: [&Rule; 17] = [
    &scvmm::RULE,
    &vmm_2008::RULE,
    &no_admission::FAILOVER_CLUSTERING,
    &vsphere_slots::RULE,
    &vsphere_percentage::RULE,
    &vsphere_failover_hosts::RULE,
    &vsphere_degradation::RULE,
    &xapi::RULE,
    &ganeti_global::RULE,
    &ganeti_drbd::RULE,
    &nutanix::RULE,
    &no_admission::PROXMOX,
    &proxmox_tools::PROXCENTER,
    &proxmox_tools::PEGAPROX,
    &no_admission::PACEMAKER,
    &aggregate::RULE,
    &aggregate::MEAN_HOST,
];

impl Rule {
    /// The rule with this key.
    pub fn from_key(key: &str) -> Option<&'static Rule> {
        RULES.into_iter().find(|rule| rule.key == key)
    }

    /// Whether the plan's platform uses this rule.
    pub fn applies_to(&self, plan: &Plan) -> bool {
        self.platforms.contains(&plan.platform)
    }

    /// Evaluates the rule.
    pub fn answer(&self, view: &RuleView) -> RuleAnswer {
        if view.hosts.is_empty() {
            return RuleAnswer::new(RuleVerdict::NotApplicable("No host is in service."));
        }
        if self.needs_placement && view.unplaced > 0 {
            return RuleAnswer::new(RuleVerdict::NotApplicable(
                "The rule needs the host of every VM, and some VMs have none.",
            ));
        }
        (self.answer)(view)
    }
}

impl RuleAnswer {
    /// An answer with only a verdict.
    pub fn new(verdict: RuleVerdict) -> RuleAnswer {
        RuleAnswer { says: verdict, largest: None, loss: Vec::new(), figures: Vec::new() }
    }

    /// An answer with the verdict for the target, and the largest failure count up to which
    /// `passes` is true.
    fn with_max_failures(
        accepts_target: bool,
        view: &RuleView,
        mut passes: impl FnMut(u32) -> bool,
    ) -> RuleAnswer {
        let host_count = view.hosts.len() as u32;
        let largest = (0..=host_count).take_while(|failures| passes(*failures)).last();
        RuleAnswer {
            largest,
            ..RuleAnswer::new(if accepts_target { RuleVerdict::Yes } else { RuleVerdict::No })
        }
    }
}

impl Guarantee {
    /// Describes the guarantee for display.
    pub fn description(self) -> &'static str {
        match self {
            Guarantee::NeverYesWrongly => "a “yes” is reliable, but a “no” may be wrong",
            Guarantee::NeverNoWrongly => "a “no” is reliable, but a “yes” may be wrong",
            Guarantee::Neither => "both “yes” and “no” may be wrong",
            Guarantee::Silent => "the rule gives no answer",
        }
    }

    /// The guarantee's name in reports.
    pub fn key(self) -> &'static str {
        match self {
            Guarantee::NeverYesWrongly => "neverYesWrongly",
            Guarantee::NeverNoWrongly => "neverNoWrongly",
            Guarantee::Neither => "neither",
            Guarantee::Silent => "silent",
        }
    }
}
