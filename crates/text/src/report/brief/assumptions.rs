//! The line that lists what the answers assume.

use crate::assess::Answers;
use crate::assess::checks::{CheckState, Summary};
use crate::base::words::list;
use crate::model::{CheckKind, Plan};
use crate::report::cpu_capacity::assumed_clock;
use crate::report::cpu_snapshot;
use crate::report::migration::answer::assumed_link;

/// What the answers assume because the plan does not specify it.
pub fn assumptions(plan: &Plan, answers: &Answers, summary: &Summary) -> String {
    assumption_sentences(plan, answers, summary).join(" ")
}

/// The sentences of [`assumptions`].
pub(in crate::report) fn assumption_sentences(
    plan: &Plan,
    answers: &Answers,
    summary: &Summary,
) -> Vec<String> {
    let is_assumed = |kind| summary.state(kind) == CheckState::Assumed;
    let storage = match (is_assumed(CheckKind::Storage), answers.checks_disk_space()) {
        (true, _) if answers.ground.data.is_some() => Some("the default data protection"),
        (true, true) => Some("shared storage"),
        (true, false) => Some("enough shared storage"),
        (false, false) => Some("enough disk space"),
        (false, true) => None,
    };
    let quorum = if plan.assumes_two_node() { "Corosync's two_node option" } else { "a witness" };
    let link = assumed_link(plan);
    let phrases = [
        storage,
        is_assumed(CheckKind::Quorum).then_some(quorum),
        is_assumed(CheckKind::Ha).then_some("HA"),
        is_assumed(CheckKind::Rules).then_some("no placement rules"),
        answers.simulator.start_order_assumption(),
        link.as_deref(),
    ];
    let phrases = Vec::from_iter(phrases.into_iter().flatten());
    let assumed = (!phrases.is_empty()).then(|| format!("Assumes {}.", list(phrases, usize::MAX)));
    let snapshot = cpu_snapshot::sentence(plan, &answers.cluster, summary.status);
    assumed.into_iter().chain(assumed_clock(plan, answers)).chain(snapshot).collect()
}
