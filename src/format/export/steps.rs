//! Turns the moves of an analysis into the steps of a script, each with its method and time.

use super::commands::{Runbook, ScriptedMove, Task};
use super::move_builder::MoveBuilder;
use crate::advice::moves::{
    Advice, Move, MoveMethod, MoveTime, Moves, move_times, moves_towards, time_between_hosts,
};
use crate::assess::Answers;
use crate::model::Plan;
use crate::placement::Answer;
use crate::report;
use headroom_assess::migration::{Environment, timeout};

/// The moves from where the VMs run now to the proposed placement.
pub(super) fn for_planned_placement(plan: &Plan, answers: &Answers) -> Runbook {
    let text = report::placement::placement(answers);
    let mut runbook = empty_runbook(plan, [text.sentence].into_iter().chain(text.spares));
    let Answer::Placed(planned) = &answers.planned else {
        return runbook;
    };
    match moves_towards(&answers.cluster, &planned.placement, &answers.migration) {
        Some(moves) => {
            runbook.notes.extend(text.moves);
            runbook.tasks = ordered_tasks(plan, answers, &moves);
            let detour_note = report::moves::detour_note(&answers.cluster, &moves);
            runbook.notes.extend(detour_note);
            if !moves.steps.is_empty() {
                let order_note = "In this order, each target has capacity for its VM.";
                runbook.notes.push(order_note.to_owned());
            }
        }
        None => {
            let warning = "The plan does not specify the current host of every VM. Those VMs are \
                             left out, and the moves are in no particular order.";
            runbook.notes.push(warning.to_owned());
            runbook.tasks = unordered_tasks(plan, answers);
            if !runbook.tasks.is_empty() {
                let instruction = "Check that each target has capacity for its VM, because the current \
                             placement is incomplete.";
                runbook
                    .tasks
                    .insert(0, Task::Manual(instruction.to_owned()));
            }
        }
    }
    runbook
}

/// The fewest moves that make the cluster safe.
pub(super) fn for_move_advice(plan: &Plan, answers: &Answers, advice: &Advice) -> Runbook {
    let text = report::moves::moves(&answers.cluster, advice);
    let sentences = [text.headline]
        .into_iter()
        .chain(text.times)
        .chain(text.notes);
    let mut runbook = empty_runbook(plan, sentences);
    if let Advice::Moves(moves) = advice {
        runbook.tasks = ordered_tasks(plan, answers, moves);
    }
    runbook
}

/// The moves of a proposed change.
pub(super) fn for_proposed_change(plan: &Plan, answers: &Answers, moves: &Moves) -> Runbook {
    let purpose = "These are the moves of a proposed change.".to_owned();
    let mut runbook = empty_runbook(plan, [purpose].into_iter());
    let detour_note = report::moves::detour_note(&answers.cluster, moves);
    runbook.notes.extend(detour_note);
    runbook.tasks = ordered_tasks(plan, answers, moves);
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

/// The moves of the VMs whose host is known, in the order of the plan.
fn unordered_tasks(plan: &Plan, answers: &Answers) -> Vec<Task> {
    let times = move_times(&answers.cluster, &answers.migration);
    let moves = report::placement::moves(answers).into_iter();
    let mut builder = MoveBuilder::new(plan, answers);
    let to_task = |step: report::placement::Move| {
        let unit = answers.cluster.vms.get(step.vm.position())?.unit?;
        let time = times.get(unit.position()).copied();
        let time = time.filter(|time| !is_start(*time))?;
        let moved = (unit, step.from, step.to);
        let time = time_between_hosts(&answers.cluster, moved, time, &answers.migration);
        Some(Task::Move(builder.build(
            step.vm,
            [step.from, step.to],
            time,
        )))
    };
    moves.filter_map(to_task).collect()
}

/// Whether a unit must be started on its target instead of migrated, because its current host is
/// off.
fn is_start(time: MoveTime) -> bool {
    time.way == MoveMethod::Start
}
