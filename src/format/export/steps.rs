//! Turns a checked change into the steps of a script, each with its method and time.

use super::commands::{Runbook, ScriptedMove, Task};
use super::move_builder::MoveBuilder;
use crate::advice::moves::{Advice, Move, MoveMethod, MoveTime, Moves};
use crate::assess::Answers;
use crate::model::Plan;
use crate::report;
use headroom_analysis::advice::recommendation::{Advised, Checked, Route};
use headroom_analysis::analysis::{Analysis, PlacementGoal};
use headroom_assess::migration::{Environment, timeout};
use headroom_text::report::proposal::{ProposalText, UNKNOWN_HOSTS, rejection, status_lines};

/// The moves to the proposed placement. Without any, the header gives the reason.
pub(super) fn for_placement(analysis: &Analysis, goal: PlacementGoal) -> Option<Runbook> {
    let (answers, purpose) = (
        analysis.answers()?,
        ProposalText::new(analysis, goal)?.text(),
    );
    let Ok(change) = analysis.placement_change(goal)? else {
        let summary = answers.summary();
        return Some(empty_runbook(
            analysis.plan(),
            [purpose]
                .into_iter()
                .chain(status_lines(&summary, &summary)),
        ));
    };
    let mut runbook = for_advice(change, vec![purpose]);
    if !answers.is_placement_known() {
        runbook.notes.push(UNKNOWN_HOSTS.to_owned());
        if !runbook.tasks.is_empty() {
            let instruction = "Check that each target has capacity for its VM, because the current placement is incomplete.";
            runbook
                .tasks
                .insert(0, Task::Manual(instruction.to_owned()));
        }
    }
    Some(runbook)
}

/// The moves of a change that Headroom recommends.
pub(super) fn for_advice(change: &Advised, purpose: Vec<String>) -> Runbook {
    runbook(change, purpose)
}

/// The moves of a change that the user asked for, which may lower the status.
pub(super) fn for_request(change: &Checked) -> Runbook {
    let mut purpose = vec![
        "These are the moves of a proposed change. The status after it includes all its parts."
            .to_owned(),
    ];
    purpose.extend(
        change
            .rejection()
            .map(|reason| format!("Warning: {}", rejection(&reason))),
    );
    runbook(change, purpose)
}

fn runbook(change: &Checked, purpose: Vec<String>) -> Runbook {
    let mut runbook = empty_runbook(
        change.plan(),
        purpose
            .into_iter()
            .chain(status_lines(change.before(), change.after())),
    );
    if let Some(Route {
        plan,
        answers,
        moves,
        ..
    }) = change.route()
    {
        let text = report::moves::moves(&answers.cluster, &Advice::Moves(moves.clone()));
        runbook
            .notes
            .extend(text.times.into_iter().chain(text.notes));
        runbook.tasks = ordered_tasks(plan, answers, moves);
    }
    runbook
}

/// Creates a runbook with `sentences` in its header and no tasks.
fn empty_runbook(plan: &Plan, sentences: impl Iterator<Item = String>) -> Runbook {
    let title = format!("Headroom, plan: {}", report::title(plan));
    let speed = Environment::from_plan(plan).network.link_speed;
    let assumption = (timeout::restarts_vm(plan) && speed.is_default()).then(|| {
        format!(
            "The times assume a migration network of {}. If yours is slower, set \
             network.linkGigabitsPerSecond and export again. Pacemaker restarts a VM whose migration \
             times out.",
            speed.value
        )
    });
    Runbook {
        assumption,
        notes: [title].into_iter().chain(sentences).collect(),
        tasks: Vec::new(),
    }
}

/// Converts ordered moves to tasks. Moves without a feasible order become manual steps at the end.
fn ordered_tasks(plan: &Plan, answers: &Answers, moves: &Moves) -> Vec<Task> {
    let cluster = &answers.cluster;
    let (mut tasks, mut builder) = (Vec::new(), MoveBuilder::new(plan, answers));
    let mut add = |step: &Move, to_task: fn(ScriptedMove) -> Task| {
        if is_start(step.time) {
            tasks.push(Task::Manual(format!(
                "Start {} on {}, because {} is off.",
                report::words::unit_name(cluster, step.unit),
                cluster.host_name(step.to),
                cluster.host_name(step.from)
            )));
        } else {
            let vms = cluster.unit(step.unit).vms.iter();
            tasks
                .extend(vms.map(|vm| to_task(builder.build(*vm, [step.from, step.to], step.time))));
        }
    };
    for step in &moves.steps {
        add(step, Task::Move);
    }
    for step in &moves.stuck {
        add(step, |vm_move| Task::stuck(&vm_move.step));
    }
    tasks
}

/// Whether a unit must be started on its target instead of migrated, because its current host is
/// off.
fn is_start(time: MoveTime) -> bool {
    time.way == MoveMethod::Start
}
