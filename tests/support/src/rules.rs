//! Helpers to evaluate vendor rules and read their values.

use crate::full::assess_fully;
use headroom_analysis::rules::{Agreement, RULES, Rule, RuleVerdict, compare};
use headroom_document::document;
use headroom_model::model::{Plan, VmMemory};
use headroom_model::settings::Effort;
use headroom_text::report::rules::{calculation_tables, why};
use std::path::Path;

/// The result of a vendor rule, in a form that is easy to assert on.
#[derive(Debug)]
pub struct RuleOutput {
    pub verdict: RuleVerdict,
    /// The most failures that the rule tolerates, or `None` if it reports no number.
    pub max_failures: Option<u32>,
    pub agreement: Agreement,
    pub explanation: String,
    /// One line per row of the rule's tables, with cells separated by ` | `.
    pub lines: Vec<String>,
}

/// The rule with this key.
pub fn rule(key: &str) -> &'static Rule {
    RULES.into_iter().find(|rule| rule.key == key).unwrap()
}

/// Evaluates the rule with this key, whatever the plan's platform.
pub fn evaluate_rule(plan: &Plan, key: &str) -> RuleOutput {
    let assessment = assess_fully(plan, Effort::THOROUGH).assessment.unwrap();
    let comparison = &compare(plan, assessment.capacity_only(), [rule(key)])[0];
    let tables = calculation_tables(&assessment.cluster, comparison);
    let rows = tables.iter().flat_map(|table| &table.rows);
    RuleOutput {
        verdict: comparison.answer.says,
        max_failures: comparison.answer.largest,
        agreement: comparison.agreement,
        explanation: why(&assessment, comparison),
        lines: rows
            .map(|row| row.texts().join(" | ").trim_end_matches([' ', '|']).to_owned())
            .collect(),
    }
}

impl RuleOutput {
    #[track_caller]
    pub fn assert_lines(&self, lines: &[&str]) {
        for line in lines {
            assert!(self.lines.iter().any(|actual| actual == line), "{line} in {self:#?}");
        }
    }
}

/// A copy of the plan that must tolerate `failures` failures.
pub fn tolerating(plan: &Plan, failures: u32) -> Plan {
    let mut plan = plan.clone();
    plan.policy.tolerate = Some(failures);
    plan
}

/// A copy of the plan in which each VM reserves all of its static memory.
pub fn all_reserved(plan: &Plan) -> Plan {
    let mut plan = plan.clone();
    for vm in &mut plan.vms {
        if let VmMemory::Static(memory) = vm.memory {
            vm.memory_reservation = memory;
        }
    }
    plan
}

/// Reads a plan file. The path is relative to the repository root.
pub fn read_plan_file(path: &str) -> Plan {
    let path = Path::new(crate::ROOT).join(path);
    document::decode(&std::fs::read_to_string(path).unwrap()).unwrap()
}
