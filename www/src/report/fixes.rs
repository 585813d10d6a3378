//! View data for the ranked fixes of a plan.

use std::time::Duration;

use headroom::advice::RecommendedActions;
use headroom::advice::fixes::step::Cost;
use headroom::advice::fixes::{Action, Deficiency, Fix, PlanEvaluation, Step};
use headroom::assess::checks::SummaryStatus;
use headroom::base::words::{counted, list};
use headroom::model::Plan;
use headroom::report::migration::rounded_time;
use headroom::report::verdict;
use headroom::settings::choices::Choice;
use headroom_text::report::advice::{action_remarks, action_sentences, fix_sentence};
use serde::{Deserialize, Serialize};

use super::change::ChangeSummary;
use crate::kit::Shared;

/// The fixes that are offered for a plan.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Fixes {
    /// Alternatives after which no check fails, the best one first.
    pub options: Vec<FixOption>,
    /// Inputs and settings that would decide unconfirmed checks, other than those in the
    /// alternatives.
    pub confirmations: Vec<String>,
    /// Problems that the alternatives leave unsolved, or the reason why there are no alternatives.
    pub notes: Vec<String>,
    /// Whether something is wrong that does not affect the status, such as a readiness check.
    pub has_gaps: bool,
}

/// One alternative way to fix a plan.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct FixOption {
    /// The difference from the current plan.
    pub change: ChangeSummary,
    /// A short cost label, such as `No purchase`.
    pub cost: String,
    /// Whether the fix needs only settings or VM moves.
    pub is_free: bool,
    /// Whether the fix is an improvement that the status does not require.
    pub is_optional: bool,
    /// Instructions that the lines of the change do not contain.
    pub notes: Vec<String>,
    /// A sentence with the total migration time, if any.
    pub duration: Option<String>,
    /// The status after the change.
    pub status: SummaryStatus,
    /// That status and the main gain, such as `Safe, with capacity for 2 failures`.
    pub result: String,
    /// The proposed plan, or `None` if the result depends on a new import.
    pub plan: Option<Shared<Plan>>,
}

impl Fixes {
    /// Describes the advice for a plan, with at most `max_options` alternatives.
    pub fn new(plan: &Plan, advice: &RecommendedActions, max_options: usize) -> Fixes {
        let is_listed = |fix: &&Fix| {
            advice
                .actions
                .iter()
                .any(|action| action.fixes.contains(fix))
        };
        let unlisted = advice.confirmations.iter().filter(|fix| !is_listed(fix));
        let actions = advice.actions.iter().take(max_options);
        Fixes {
            options: actions
                .map(|action| FixOption::new(plan, &advice.now, action))
                .collect(),
            confirmations: unlisted.map(fix_sentence).collect(),
            notes: limitation_notes(advice),
            has_gaps: !advice.now.lacks.is_empty(),
        }
    }
}

impl FixOption {
    pub(super) fn new(plan: &Plan, current: &PlanEvaluation, action: &Action) -> FixOption {
        let needs_import = action.fixes.iter().any(|fix| {
            matches!(
                fix,
                Fix::SupplyInput(_) | Fix::CorrectFinding(_) | Fix::ShareAccess(_)
            )
        });
        let mut result = result_label(current, &action.then);
        if needs_import {
            result = format!(
                "{}, if the new import adds no constraint",
                action.then.summary.label
            );
        }
        let (cost, is_free) = match action.cost() {
            None | Some(Cost::Setting | Cost::Moves) => ("No purchase", true),
            Some(Cost::Work) => ("Infrastructure work", false),
            Some(Cost::Later) => ("Later purchase", false),
            Some(Cost::Purchase) => ("Purchase", false),
            Some(Cost::Wish) => ("Accepts a risk", false),
        };
        FixOption {
            change: ChangeSummary::between(plan, &action.plan),
            cost: cost.to_owned(),
            is_free,
            notes: action_remarks(action),
            is_optional: action.is_optional(current),
            duration: duration_sentence(action),
            status: action.then.summary.status,
            result,
            plan: (!needs_import).then(|| Shared::new(action.plan.clone())),
        }
    }
}

/// The status after a fix, followed by any remaining concerns or else by a gain in tolerated
/// failures.
fn result_label(current: &PlanEvaluation, after: &PlanEvaluation) -> String {
    let (label, answers) = (&after.summary.label, &after.answers);
    let concerns = after
        .summary
        .concerns()
        .map(|check| check.kind.word().phrase);
    let concerns = list(concerns, usize::MAX);
    if !concerns.is_empty() {
        return format!("{label} ({concerns})");
    }
    let is_improvement = |tolerated: &u32| {
        *tolerated > answers.cluster.failures && Some(*tolerated) > current.answers.tolerated()
    };
    match answers.tolerated().filter(is_improvement) {
        Some(tolerated) => format!(
            "{label}, with capacity for {}",
            counted(tolerated.into(), "failure", "failures")
        ),
        None => label.clone(),
    }
}

fn duration_sentence(action: &Action) -> Option<String> {
    let times = action.steps.iter().filter_map(|step| match step {
        Step::Move(moved) => Some(moved.moves.as_ref()?.total),
        _ => None,
    });
    let total: Duration = times.sum();
    (!total.is_zero()).then(|| format!("About {} of migration.", rounded_time(total)))
}

/// Reports the first platform limit that the plan exceeds. If no action improves the plan, adds
/// partial fixes and general advice.
fn limitation_notes(advice: &RecommendedActions) -> Vec<String> {
    let current = &advice.now;
    let limits = current.limits.iter().take(1);
    let mut notes: Vec<String> = limits
        .map(|problem| format!("{} {}", problem.cause, problem.action))
        .collect();
    if advice
        .actions
        .iter()
        .any(|action| action.then.improves_on(current))
    {
        return notes;
    }
    if let Some(partial) = &advice.partial {
        notes.push(format!(
            "{} That helps, but it is not enough. {}",
            action_sentences(partial).join(" "),
            partial.then.summary.headline
        ));
    } else if !current.summary.status.recovers() {
        notes.extend(verdict(&current.answers, &current.answers.levels).next);
    }
    notes.extend(
        current
            .lacks
            .iter()
            .filter_map(|deficiency| match deficiency {
                Deficiency::Danger { remedy, .. } => Some((*remedy).to_owned()),
                _ => None,
            }),
    );
    notes
}
