//! The free fix, the condition, or what else to do.

use super::AdviceName;
use crate::advice::fixes::{Action, Fix};
use crate::analysis::overview::{Overview, SecondPlan};
use crate::assess::checks::SummaryStatus;
use crate::model::{ImportNote, Plan, Witness};
use crate::report::advice::fix_summary::purchase_caution;
use crate::report::advice::{action_notes, action_title, condition, free_steps_title};

const NEXT_STEP: &str = "Next step";

/// The label and the text. Without `advice`, the text does not refer to it.
pub fn next_step(overview: Overview, advice: Option<AdviceName>) -> Option<(String, String)> {
    let (label, text) = match overview.second_plan() {
        // The finding is already on the screen.
        Some(second)
            if second.fix().steps.is_empty()
                && matches!(second.fix().fixes[..], [Fix::Inspect { .. }]) =>
        {
            (
                NEXT_STEP,
                "Check this on the cluster, and remove its import note if it blocks no restart."
                    .to_owned(),
            )
        }
        Some(second) => second_plan_step(second, advice),
        None => (NEXT_STEP, other_step(overview, advice)?),
    };
    Some((label.to_owned(), text))
}

fn second_plan_step(second: SecondPlan, advice: Option<AdviceName>) -> (&'static str, String) {
    let fix = second.fix();
    let (label, title) = match (free_steps_title(fix), second.condition()) {
        (None, Some(condition)) if second.gives_up() => {
            return (
                "Condition",
                format!("The cluster recovers {}.", condition::clause(condition)),
            );
        }
        (Some(steps), _) if second.gives_up() => ("Free fix", steps),
        (Some(_), _) => ("Free fix", action_title(fix)),
        // The title of a column has no space for several assumptions.
        (None, Some(condition)) if condition.assumptions().len() > 1 => {
            let clause = condition::clause(condition);
            ("Condition", format!("The cluster recovers {clause}. {}", action_title(fix)))
        }
        (None, _) => (NEXT_STEP, action_title(fix)),
    };
    (label, with_caution(&title, fix, advice))
}

fn with_caution(title: &str, action: &Action, advice: Option<AdviceName>) -> String {
    match advice.filter(|_| !action_notes(action).is_empty()) {
        Some(advice) => format!("{title}. See {} for its side effects.", advice.phrase()),
        None => format!("{title}."),
    }
}

fn other_step(overview: Overview, advice: Option<AdviceName>) -> Option<String> {
    let text = match overview.status() {
        _ if overview.answers().cluster.vms.is_empty() => {
            "Add VMs to the plan, or assess an inventory that lists them."
        }
        SummaryStatus::NotApplicable => "Add a host so that VMs can fail over.",
        SummaryStatus::NotSafe | SummaryStatus::Unconfirmed => {
            return Some(partial_steps(overview, advice));
        }
        _ if has_failed_witness(overview.plan()) => {
            "Repair the cluster's witness, which is not online."
        }
        _ => return None,
    };
    Some(text.to_owned())
}

/// The steps for a cluster that no free fix or condition makes Safe or Tight.
fn partial_steps(overview: Overview, advice: Option<AdviceName>) -> String {
    let (steps, problems) = (overview.free_steps(), overview.fix_problems());
    let mut sentences =
        Vec::from_iter(steps.map(|steps| with_caution(&action_title(steps), steps, advice)));
    sentences.extend(problems.iter().map(ToString::to_string));
    if overview.may_lack_inventory() {
        sentences.push("Complete or correct the inventory, then assess it again.".to_owned());
        return sentences.join(" ");
    }
    if steps.is_some() {
        sentences.push("That alone is not enough.".to_owned());
    } else if problems.is_empty() {
        sentences.push("No free fix was found.".to_owned());
    }
    sentences
        .extend(purchase_caution(steps.map_or(overview.answers(), |steps| &steps.then.answers)));
    sentences.extend(
        advice.map(|advice| format!("See {} for what to buy or give up.", advice.phrase())),
    );
    sentences.join(" ")
}

fn has_failed_witness(plan: &Plan) -> bool {
    plan.policy.witness == Some(Witness::None)
        && plan.findings().any(ImportNote::is_about_failed_witness)
}
