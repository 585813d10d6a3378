//! The line that lists what the answers assume.

use crate::assess::Answers;
use crate::assess::checks::{CheckState, Summary, storage_assumptions};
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
    let mut phrases = match (is_assumed(CheckKind::Storage), answers.checks_disk_space()) {
        (true, _) if let Some(model) = &answers.ground.data => storage_assumptions(plan, model),
        (true, true) => vec!["shared storage"],
        (true, false) => vec!["enough shared storage"],
        (false, false) => vec!["enough disk space"],
        (false, true) => Vec::new(),
    };
    let quorum = if plan.assumes_two_node() { "Corosync's two_node option" } else { "a witness" };
    let link = assumed_link(plan);
    let others = [
        is_assumed(CheckKind::Quorum).then_some(quorum),
        is_assumed(CheckKind::Ha).then_some("HA"),
        is_assumed(CheckKind::Rules).then_some("no placement rules"),
        answers.simulator.start_order_assumption(),
        link.as_deref(),
    ];
    phrases.extend(others.into_iter().flatten());
    // Storage and quorum may rely on the same witness.
    phrases.dedup();
    let assumed = (!phrases.is_empty()).then(|| format!("Assumes {}.", list(phrases, usize::MAX)));
    let snapshot = cpu_snapshot::sentence(plan, &answers.cluster, summary.status);
    // The headline of a cluster that recovers has these hosts.
    let hosts = answers.assumed_hosts().filter(|_| summary.success().is_none());
    let hosts = hosts.map(|phrase| format!("This is with {phrase}. Enter the host of every VM."));
    hosts.into_iter().chain(assumed).chain(assumed_clock(plan, answers)).chain(snapshot).collect()
}
