//! Derives the next step from the checks, without searching for advice.

use super::outline::Outline;
use crate::assess::checks::{Check, CheckState, Summary, SummaryStatus};
use crate::assess::{Answers, Basis};
use crate::model::{CheckKind, ImportNote, Plan, Witness};
use crate::survival::Verdict;
use headroom_analysis::analysis::{Analysis, PlacementGoal};

/// Adds the recommended action for the most serious check, and the CLI option that shows more.
pub(super) fn add(
    outline: &mut Outline,
    analysis: &Analysis,
    answers: &Answers,
    summary: &Summary,
) {
    let step = match (summary.status, summary.concerns().next()) {
        _ if answers.cluster.vms.is_empty() => {
            "Add VMs to the plan, or assess an inventory that lists them."
        }
        (SummaryStatus::NotApplicable, _) => {
            "Add a host so that VMs can fail over. Run with --advice --details to see which hosts to buy."
        }
        (_, Some(_)) if is_fixed_by_moves(analysis) => {
            "Rebalance the VMs. Run with --moves to list the migrations."
        }
        (_, Some(check)) => remedy(answers, check),
        (_, None) if has_failed_witness(analysis.plan()) => {
            "Repair the cluster's witness, which is not online."
        }
        (SummaryStatus::Tight, None) => {
            "Run with --advice to see what would give the cluster more margin."
        }
        (_, None) if answers.basis == Basis::Planned => {
            "Keep the VMs spread evenly, or enter their current hosts to check your own placement."
        }
        (_, None) => "No change is needed. Run with --advice to plan for growth.",
    };
    outline.blank();
    outline.labeled("Next step:".into(), step);
    if answers.fits_only_by_consumed_memory() {
        outline
            .paragraphs(0, ["To assess this cluster by consumed memory, add --memory consumed."]);
    }
}

fn remedy(answers: &Answers, check: &Check) -> &'static str {
    let fails = check.state == CheckState::Fail;
    let capacity = answers.capacity_in(&answers.levels).0;

    match check.kind {
        _ if answers.spread_concern() == Some(check) => {
            "Enter the current host of each VM, or run with --advice for possible fixes."
        }

        CheckKind::Capacity
            if !answers.access_gaps().is_empty() || !answers.blame_for_loss.rules.is_empty() =>
        {
            "A restriction blocks the restart. Run with --advice for possible fixes."
        }
        CheckKind::Capacity if capacity == Verdict::Fails => {
            "Run with --advice to see which hosts to add, or what else would make the VMs fit."
        }
        CheckKind::Capacity if capacity == Verdict::Undecided => {
            "Run with --advice to look for a change that is proved to be safe."
        }
        CheckKind::Capacity => {
            "Resolve the finding of the capacity check. Run with --advice for possible fixes."
        }
        CheckKind::Restart => {
            "Run with --restarts to see which VMs are at risk, or with --advice for possible fixes."
        }
        CheckKind::Quorum if fails => {
            "Add a witness or hosts to keep quorum. Run with --advice to see which change works."
        }
        CheckKind::Quorum => {
            "Confirm the cluster's witness and votes, and specify them in the plan."
        }
        CheckKind::Storage => {
            "Check the storage configuration. Run with --advice for possible fixes."
        }
        CheckKind::Rules if fails => {
            "Resolve the rule violation. Run with --advice for possible fixes."
        }
        CheckKind::Rules => "Confirm the cluster's placement rules, and specify them in the plan.",
        CheckKind::Ha => "Check the cluster's HA settings, then assess it again.",
        CheckKind::Cpu => "Check the CPU load of the hosts. Run with --advice for possible fixes.",
        CheckKind::Inventory => "Complete or correct the inventory, then assess it again.",
    }
}

fn is_fixed_by_moves(analysis: &Analysis) -> bool {
    let change = analysis.placement_change(PlacementGoal::Fewest).and_then(Result::ok);
    change.is_some_and(|change| change.route().is_some() && change.answers().placement_passes())
}

fn has_failed_witness(plan: &Plan) -> bool {
    plan.policy.witness == Some(Witness::None)
        && plan.import_notes.iter().any(ImportNote::is_about_failed_witness)
}
