//! The JSON form of the comparison with vendor admission rules.

#![allow(missing_docs)] // A field has a comment only if its name and type do not explain it.

use headroom_analysis::analysis::overview::Overview;
use headroom_analysis::rules::{Agreement, RuleComparison, RuleVerdict, target_host_failures};
use headroom_assess::assess::Assessment;
use headroom_text::report::blocks::{Row, Table};
use headroom_text::report::rules::{calculation_tables, headline, why};
use serde::Serialize;

/// The admission rules of the plan's platform, compared with the proved result.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Rules {
    /// The number of failures to tolerate.
    pub failures: u32,
    /// The number of host failures for which each rule is evaluated.
    pub hosts: u32,
    /// The result in one sentence.
    pub headline: String,
    /// The rules at their documented defaults. Empty if Headroom models none for the platform.
    pub rules: Vec<RuleResult>,
}

/// The result of one rule.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct RuleResult {
    /// The rule's identifier.
    pub key: &'static str,
    /// The rule's name for display.
    pub name: &'static str,
    /// Always true, because only the rules of the plan's platform are listed.
    pub of_this_platform: bool,
    /// `yes`, `no`, `notApplicable`, or `nothing` if the rule does not cover failures.
    pub says: &'static str,
    /// The most failures that the rule accepts, along with all smaller numbers.
    pub yes_up_to: Option<u32>,
    /// `right`, `yesThoughNo` (it accepts a number that is proved to fail), `noThoughYes` (it rejects a target that
    /// is survived), `undecided` or `silent`. Rules check only capacity, and the proof includes quorum and storage.
    pub judgement: &'static str,
    /// `None`: the rule is right, or nothing is proved.
    pub why: Option<String>,
    pub figures: Vec<FigureTable>,
    /// The conditions of `guarantee`.
    pub assumptions: Vec<&'static str>,
    /// If the assumptions are true: `neverYesWrongly`, `neverNoWrongly`, `neither` or `silent`.
    pub guarantee: &'static str,
    /// Where the rule is documented.
    pub source: &'static str,
}

/// The rule's calculation.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct FigureTable {
    /// The title of the table.
    pub caption: String,
    /// The column headers.
    pub heads: Vec<String>,
    /// The cells of each row, as text.
    pub rows: Vec<Vec<String>>,
}

impl Rules {
    /// Evaluates the platform's rules with their documented defaults.
    pub(super) fn new(overview: Overview) -> Rules {
        let (plan, assessment) = (overview.plan(), overview.assessment());
        let comparisons = overview.analysis().vendor_rules();
        Rules {
            failures: assessment.cluster.failures,
            hosts: target_host_failures(&assessment.cluster),
            headline: headline(plan, overview.capacity_levels(), comparisons),
            rules: comparisons
                .iter()
                .map(|comparison| RuleResult::new(assessment, comparison))
                .collect(),
        }
    }
}

impl RuleResult {
    fn new(assessment: &Assessment, comparison: &RuleComparison) -> RuleResult {
        let rule = comparison.rule;
        let table = |table: Table| FigureTable {
            caption: table.caption,
            heads: table.heads,
            rows: table.rows.iter().map(Row::texts).collect(),
        };
        RuleResult {
            key: rule.key,
            name: rule.name,
            of_this_platform: true,
            says: match comparison.answer.says {
                RuleVerdict::Yes => "yes",
                RuleVerdict::No => "no",
                RuleVerdict::NotApplicable(_) => "notApplicable",
                RuleVerdict::Nothing(_) => "nothing",
            },
            yes_up_to: match comparison.answer.says {
                RuleVerdict::Yes | RuleVerdict::No => comparison.answer.largest,
                RuleVerdict::NotApplicable(_) | RuleVerdict::Nothing(_) => None,
            },
            judgement: match comparison.agreement {
                Agreement::Right => "right",
                Agreement::NoThoughYes => "noThoughYes",
                Agreement::YesThoughNo => "yesThoughNo",
                Agreement::Undecided => "undecided",
                Agreement::Silent => "silent",
            },
            why: Some(why(assessment, comparison)).filter(|why| !why.is_empty()),
            figures: calculation_tables(&assessment.cluster, comparison)
                .into_iter()
                .map(table)
                .collect(),
            assumptions: rule.assumptions.to_vec(),
            guarantee: rule.guarantee.key(),
            source: rule.source,
        }
    }
}
