//! The vSphere HA warning for “performance degradation VMs tolerate”.
//!
//! With tolerance p, vSphere warns if memory in use × (1 − p) exceeds the capacity after the
//! failures. It never blocks, and at the default p = 100% it never warns. Source: vSphere
//! Availability 8.0.
//!
//! The rule therefore gives no answer, and shows only the lowest tolerance without a warning.

use headroom_model::units::Percent;
use headroom_solver::cluster::Dimension;
use headroom_solver::cluster::sizing::running_memory;

use crate::rules::rule_view::{kib, sum_without_largest};
use crate::rules::{
    Guarantee, Rule, RuleAnswer, RuleVerdict, RuleView, VSPHERE, Value, ValueTable,
};

/// Performance degradation VMs tolerate.
pub static RULE: Rule = Rule {
    key: "vsphere-degradation",
    name: "vSphere HA performance degradation",
    platforms: VSPHERE,
    assumptions: &[
        "VMs count with their memory in use, or with all their memory if that is unknown.",
        "VMs can be split freely across the remaining hosts.",
        "The default tolerance of 100% never warns. vSphere warns if it is below the tolerance needed.",
    ],
    guarantee: Guarantee::Silent,
    source: "VMware vSphere Availability 8.0, performance degradation",
    needs_placement: false,
    answer,
};

fn answer(view: &RuleView) -> RuleAnswer {
    let in_use = view.by_group(|vm| {
        let counted = running_memory(&view.policy, vm);
        kib(vm.memory_in_use.map_or(counted, |used| used.min(counted)))
    });
    let vms = view.cluster.vms.iter().filter(|vm| vm.unit.is_some());
    let used = vms.map(|vm| in_use[vm.group]).fold(0, i64::saturating_add);
    let capacity = view.capacities(Dimension::Memory);
    let amount = |kib| Value::Amount(Dimension::Memory, kib);
    let remaining = sum_without_largest(&capacity, view.failures);
    let shortfall = i128::from(used.saturating_sub(remaining).max(0));
    let needed_tolerance = (shortfall as u128 * 10_000).div_ceil(used.max(1) as u128);
    let table = ValueTable {
        caption: "Usage and remaining capacity",
        heads: &["Memory in use", "Left after the failures", "Tolerance needed"],
        rows: vec![vec![
            amount(used),
            amount(remaining),
            Value::Percent(Percent::from_hundredths(needed_tolerance as u64)),
        ]],
    };
    let verdict = RuleVerdict::Nothing("At its default of 100%, this setting never warns.");
    RuleAnswer { figures: vec![table], ..RuleAnswer::new(verdict) }
}
