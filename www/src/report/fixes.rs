//! View data for the ranked fixes of a plan.

use std::time::Duration;

use headroom::advice::Next;
use headroom::advice::next::step::Cost;
use headroom::advice::next::{Action, Fix, Lack, Outlook, Step};
use headroom::assess::checks::SummaryStatus;
use headroom::base::words::{counted, list};
use headroom::model::Plan;
use headroom::report::migration::rounded_time;
use headroom::report::verdict;
use headroom::settings::choices::Choice;
use headroom_text::report::advice::{action_remarks, action_sentences, fix_sentence};
use serde::{Deserialize, Serialize};

use super::change::Change;
use crate::kit::Shared;

/// What can be done about a plan.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Fixes {
    /// Alternatives after which no check fails, the best one first.
    pub options: Vec<Remedy>,
    /// What to supply or set for unconfirmed checks, beyond these alternatives.
    pub confirmations: Vec<String>,
    /// What the alternatives leave open, or why there is none.
    pub notes: Vec<String>,
    /// Whether something is wrong that does not affect the status, such as a readiness check.
    pub has_gaps: bool,
}

/// One alternative.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Remedy {
    /// What changes.
    pub change: Change,
    /// What it takes, in a word or two.
    pub cost: String,
    /// Whether it takes neither hardware nor a concession.
    pub is_free: bool,
    /// Whether it is an improvement that the status does not need.
    pub is_optional: bool,
    /// Instructions that the lines of the change do not contain.
    pub remarks: Vec<String>,
    /// How long its moves take.
    pub duration: Option<String>,
    /// The status after the change.
    pub status: SummaryStatus,
    /// That status and the main gain, such as `Safe, with capacity for 2 failures`.
    pub result: String,
    /// The proposed plan; `None`: only a new import can tell the result.
    pub plan: Option<Shared<Plan>>,
}

impl Fixes {
    /// Describes the advice for a plan, with at most `most` alternatives.
    pub fn new(plan: &Plan, next: &Next, most: usize) -> Fixes {
        let is_listed = |fix: &&Fix| next.actions.iter().any(|one| one.fixes.contains(fix));
        let open = next.confirmations.iter().filter(|fix| !is_listed(fix));
        let actions = next.actions.iter().take(most);
        Fixes {
            options: actions
                .map(|action| Remedy::new(plan, &next.now, action))
                .collect(),
            confirmations: open.map(fix_sentence).collect(),
            notes: notes(next),
            has_gaps: !next.now.lacks.is_empty(),
        }
    }
}

impl Remedy {
    pub(super) fn new(plan: &Plan, now: &Outlook, action: &Action) -> Remedy {
        let needs_import = action.fixes.iter().any(|fix| {
            matches!(
                fix,
                Fix::SupplyInput(_) | Fix::CorrectFinding(_) | Fix::ShareAccess(_)
            )
        });
        let mut result = result(now, &action.then);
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
        Remedy {
            change: Change::between(plan, &action.plan),
            cost: cost.to_owned(),
            is_free,
            remarks: action_remarks(action),
            is_optional: action.is_optional(now),
            duration: duration(action),
            status: action.then.summary.status,
            result,
            plan: (!needs_import).then(|| Shared::new(action.plan.clone())),
        }
    }
}

fn result(now: &Outlook, then: &Outlook) -> String {
    let (label, answers) = (&then.summary.label, &then.answers);
    let open = then
        .summary
        .concerns()
        .map(|check| check.kind.word().phrase);
    let open = list(open, usize::MAX);
    if !open.is_empty() {
        return format!("{label} ({open})");
    }
    let is_more =
        |most: &u32| *most > answers.cluster.failures && Some(*most) > now.answers.tolerated();
    match answers.tolerated().filter(is_more) {
        Some(most) => format!(
            "{label}, with capacity for {}",
            counted(most.into(), "failure", "failures")
        ),
        None => label.clone(),
    }
}

fn duration(action: &Action) -> Option<String> {
    let times = action.steps.iter().filter_map(|step| match step {
        Step::Move(moved) => Some(moved.moves.as_ref()?.total),
        _ => None,
    });
    let total: Duration = times.sum();
    (!total.is_zero()).then(|| format!("About {} of migration.", rounded_time(total)))
}

fn notes(next: &Next) -> Vec<String> {
    let now = &next.now;
    let limits = now.limits.iter().take(1);
    let mut notes: Vec<String> = limits
        .map(|one| format!("{} {}", one.cause, one.action))
        .collect();
    if next
        .actions
        .iter()
        .any(|action| action.then.improves_on(now))
    {
        return notes;
    }
    if let Some(partial) = &next.partial {
        notes.push(format!(
            "{} That helps, but it is not enough. {}",
            action_sentences(partial).join(" "),
            partial.then.summary.headline
        ));
    } else if !now.summary.status.recovers() {
        notes.extend(verdict(&now.answers, &now.answers.levels).next);
    }
    notes.extend(now.lacks.iter().filter_map(|lack| match lack {
        Lack::Danger { remedy, .. } => Some((*remedy).to_owned()),
        _ => None,
    }));
    notes
}
