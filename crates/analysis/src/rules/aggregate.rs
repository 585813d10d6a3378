//! The N+k totals that spreadsheets and sizing calculators use.
//!
//! In each dimension, Σ demand ≤ Σ capacity − the k largest capacities. Calculators for identical hosts test ⌈Σ
//! demand / capacity per host⌉ + k ≤ hosts instead.
//!
//! Invariant: under the rules' assumptions, both tests are necessary conditions. A “no” is
//! reliable, but a “yes” ignores that a VM cannot be split across hosts.

use headroom_solver::cluster::Dimension;

use crate::rules::rule_view::{largest_positions, sum_without_largest, total};
use crate::rules::{Guarantee, Rule, RuleAnswer, RuleVerdict, RuleView, Value, ValueTable};

/// Compares total demand with total capacity, less the largest hosts.
pub static RULE: Rule = Rule {
    key: "aggregate",
    name: "Total capacity without the largest hosts (N+1)",
    platforms: &[],
    assumptions: &[
        "VMs can be split freely across the remaining hosts.",
        "Every VM must restart, including those without HA.",
        "There are no placement rules.",
    ],
    guarantee: Guarantee::NeverNoWrongly,
    source: "spreadsheets; cld2day N+1 planner, ODIN, vcf-sizer and others",
    needs_placement: false,
    answer: by_totals,
};

/// Counts the hosts needed, treating all hosts as average-sized.
pub static MEAN_HOST: Rule = Rule {
    key: "node-count",
    name: "Host count by average host size",
    platforms: &[],
    assumptions: &[
        "All hosts have the average amount of memory.",
        "VMs can be split freely across the remaining hosts.",
        "Every VM must restart, and only memory counts.",
    ],
    guarantee: Guarantee::NeverNoWrongly,
    source: "ODIN: nodes = demand / usable memory per node, rounded up, plus one",
    needs_placement: false,
    answer: by_host_count,
};

/// The total demand, and the capacity of each host, in one dimension.
struct DimensionTotals {
    dimension: Dimension,
    needed: i64,
    capacities: Vec<i64>,
}

impl DimensionTotals {
    fn new(view: &RuleView, dimension: Dimension) -> DimensionTotals {
        let vms = view.cluster.vms.iter().filter(|vm| vm.unit.is_some());
        let needs = vms.map(|vm| vm.claim.demand[dimension]);
        DimensionTotals {
            dimension,
            needed: needs.fold(0, i64::saturating_add),
            capacities: view.capacities(dimension),
        }
    }

    fn remaining(&self, failures: u32) -> i64 {
        sum_without_largest(&self.capacities, failures)
    }

    fn passes(&self, failures: u32) -> bool {
        self.needed <= self.remaining(failures)
    }
}

fn by_totals(view: &RuleView) -> RuleAnswer {
    let dimensions = view.cluster.dimensions.iter();
    let resources = dimensions.filter(|dimension| **dimension != Dimension::Vms);
    let totals: Vec<DimensionTotals> =
        resources.map(|dimension| DimensionTotals::new(view, *dimension)).collect();
    let failures = view.failures;
    let passes = |failures| totals.iter().all(|totals| totals.passes(failures));
    let worst = totals.iter().find(|totals| !totals.passes(failures)).or(totals.first());
    let rows = totals.iter().map(|totals| {
        vec![
            Value::Text(totals.dimension.noun()),
            Value::Amount(totals.dimension, totals.needed),
            Value::Amount(totals.dimension, total(&totals.capacities)),
            Value::Amount(totals.dimension, totals.remaining(failures)),
            Value::Holds(totals.passes(failures)),
        ]
    });
    RuleAnswer {
        loss: worst.map_or_else(Vec::new, |totals| {
            view.hosts_at(&largest_positions(&totals.capacities, failures))
        }),
        figures: vec![ValueTable {
            caption: "Totals",
            heads: &["Resource", "Needed", "All hosts", "Without the largest hosts", "Enough"],
            rows: rows.collect(),
        }],
        ..RuleAnswer::with_max_failures(passes(failures), view, passes)
    }
}

fn by_host_count(view: &RuleView) -> RuleAnswer {
    let totals = DimensionTotals::new(view, Dimension::Memory);
    let (total_memory, hosts) = (i128::from(total(&totals.capacities)), view.hosts.len() as i128);
    if total_memory == 0 {
        return RuleAnswer::new(RuleVerdict::NotApplicable("The hosts have no memory for VMs."));
    }
    // ⌈needed / (total_memory / hosts)⌉ in exact integer arithmetic.
    let hosts_for_demand = (i128::from(totals.needed) * hosts + total_memory - 1) / total_memory;
    let passes = |failures: u32| hosts_for_demand + i128::from(failures) <= hosts;
    let count = |number: i128| Value::Count(u64::try_from(number).unwrap_or(u64::MAX));
    let amount = |kib| Value::Amount(Dimension::Memory, kib);
    let needed = hosts_for_demand.saturating_add(i128::from(view.failures));
    RuleAnswer {
        loss: view.hosts_at(&largest_positions(&totals.capacities, view.failures)),
        figures: vec![ValueTable {
            caption: "Number of hosts",
            heads: &[
                "Memory needed",
                "Average host",
                "Hosts needed",
                "With spares",
                "Hosts in service",
            ],
            rows: vec![vec![
                amount(totals.needed),
                amount((total_memory / hosts) as i64),
                count(hosts_for_demand),
                count(needed),
                count(hosts),
            ]],
        }],
        ..RuleAnswer::with_max_failures(passes(view.failures), view, passes)
    }
}
