//! The JSON form of the advice: recommended actions and growth.

#![allow(missing_docs)] // A field has a comment only if its name and type do not explain it.

use headroom_analysis::advice;
use headroom_analysis::analysis::Analysis;
use headroom_solver::placement::Answer;
use headroom_text::report::advice::{action_sentences, describe, describe_all};
use headroom_text::report::blocks::{Block, Row, TextSection};
use serde::Serialize;

use super::change::ClusterChange;
use super::number::Number;
use super::reason::Impossible;

/// Recommended actions and the capacity forecast.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Advice {
    /// `None` if the plan specifies no growth.
    pub growth: Option<Growth>,
    /// Every result as text and tables, starting with the next step.
    pub answers: Vec<Answered>,
    /// The recommended actions, the best one first. They are alternatives, and none leaves the cluster `not-safe`.
    pub actions: Vec<RecommendedAction>,
    /// `None` if no host can be powered off.
    pub power_off: Option<RecommendedAction>,
}

/// A recommended action, and the verdict that it leads to.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct RecommendedAction {
    /// One sentence for each step, in their order.
    pub steps: Vec<String>,
    /// The value of `answers.summary.status` after all steps.
    pub status: &'static str,
    /// The headline after all steps, for the plan's target.
    pub headline: String,
    /// The steps in the form that a what-if reads.
    pub changes: Vec<ClusterChange>,
    /// Whether it is an improvement that the status does not need.
    pub optional: bool,
}

/// A result as text and tables.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Answered {
    /// `next`, `moves`, `start`, `balance`, `worth`, `off`, `storage`, `readiness`, `migration` or `growth`.
    pub topic: &'static str,
    /// The heading of the section.
    pub title: &'static str,
    /// The result in one sentence.
    pub headline: String,
    /// The paragraphs below the headline.
    pub notes: Vec<String>,
    pub tables: Vec<Figures>,
}

/// A table, with its column headers and rows.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Figures {
    /// The title of the table.
    pub caption: String,
    /// The column headers.
    pub heads: Vec<String>,
    /// The cells of each row, as text.
    pub rows: Vec<Vec<String>>,
}

/// How long the capacity lasts.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Growth {
    /// The number of failures to tolerate.
    pub failures: u32,
    /// The growth in the number of VMs.
    pub percent_per_month: Number,
    /// Up to 120 months or 100,000 VMs.
    pub months_looked_at: u32,
    /// The last month found up to which the cluster is `safe` or `tight`, and the plan's margins hold. `None`: not
    /// even now.
    pub verified_until: Option<Month>,
    /// The status in the month `verifiedUntil`.
    pub status: Option<&'static str>,
    /// The first month in which a check stops passing, or a margin is used up. It is 0 if a check fails now.
    pub ends_in: Option<Month>,
    /// The proof that no placement fits the VMs of that month. `None` if something else ends the growth.
    pub reason: Option<Impossible>,
}

/// A month from now.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Month {
    /// The number of months from now.
    pub month: u32,
    /// The number of VMs in that month.
    pub vms: Number,
}

impl Advice {
    pub(super) fn new(analysis: &Analysis) -> Advice {
        let fixes = analysis.next_actions(&mut |_| {});
        let actions = fixes.iter().flat_map(|fixes| &fixes.actions);
        let actions = actions.map(|action| RecommendedAction {
            steps: action_sentences(action),
            status: action.then.summary.status.key(),
            headline: action.then.summary.headline.clone(),
            changes: ClusterChange::list(&action.changes()),
            optional: fixes.is_some_and(|fixes| action.is_optional(&fixes.now)),
        });
        let power_off = analysis.advice().hosts_off().and_then(|(power_off, _)| {
            let summary = power_off.then.as_ref()?.summary.clone();
            Some(RecommendedAction {
                steps: vec![describe(analysis, "off")?.headline],
                status: summary.status.key(),
                headline: summary.headline,
                changes: ClusterChange::list(&power_off.changes),
                optional: true,
            })
        });
        Advice {
            power_off,
            actions: actions.collect(),
            growth: analysis.advice().growth().map(Growth::new),
            answers: describe_all(analysis).into_iter().map(Answered::new).collect(),
        }
    }
}

impl Answered {
    fn new((topic, title, text): (&'static str, &'static str, TextSection)) -> Answered {
        let mut section = Answered {
            topic,
            title,
            headline: text.headline,
            notes: Vec::new(),
            tables: Vec::new(),
        };
        section.add_blocks(text.blocks);
        section
    }

    /// Collects the notes and tables, including nested ones. Charts are omitted, because tables
    /// have the same data.
    fn add_blocks(&mut self, blocks: Vec<Block>) {
        for block in blocks {
            match block {
                Block::Note(note) => self.notes.push(note),
                Block::Table(table) => self.tables.push(Figures {
                    rows: table.rows.iter().map(Row::texts).collect(),
                    caption: table.caption,
                    heads: table.heads,
                }),
                Block::Details(details) => self.add_blocks(details.blocks),
                Block::Picture(_) => {}
            }
        }
    }
}

impl Growth {
    fn new(growth: &advice::Growth) -> Growth {
        let month = |month: u32| Month { month, vms: Number::count(growth.vms_in(month)) };
        let last_safe = growth.last_safe_month();
        Growth {
            failures: growth.failures,
            percent_per_month: Number::percent(growth.per_month),
            months_looked_at: growth.most,
            verified_until: last_safe.map(|(last, _)| month(last)),
            status: last_safe.map(|(_, summary)| summary.status.key()),
            ends_in: growth.end().map(month),
            reason: growth.full_month().and_then(|full| match &full.tried.answer {
                Answer::Impossible(proof) => Some(Impossible::new(&full.tried.cluster, proof)),
                Answer::Placed(_) | Answer::Undecided => None,
            }),
        }
    }
}
