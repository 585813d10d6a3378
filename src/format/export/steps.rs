//! Turns the moves of an analysis into the steps of a script, each with its method and time.

use super::commands::{Motion, Runbook, Task};
use super::motions::Motions;
use crate::advice::moves::{
    Advice, Move, MoveMethod, MoveTime, Moves, between, move_times, moves_towards,
};
use crate::assess::Answers;
use crate::model::Plan;
use crate::placement::Answer;
use crate::report;
use headroom_assess::migration::{Environment, timeout};

/// The moves from where the VMs run now to the proposed placement.
pub(super) fn to_planned(plan: &Plan, answers: &Answers) -> Runbook {
    let text = report::placement::placement(answers);
    let mut script = about(plan, [text.sentence].into_iter().chain(text.spares));
    let Answer::Placed(planned) = &answers.planned else {
        return script;
    };
    match moves_towards(&answers.cluster, &planned.placement, &answers.migration) {
        Some(found) => {
            script.remarks.extend(text.moves);
            script.tasks = ordered_tasks(plan, answers, &found);
            let stops = report::moves::by_way_of(&answers.cluster, &found);
            script.remarks.extend(stops);
            if !found.steps.is_empty() {
                let order = "In this order, each target has capacity for its VM.";
                script.remarks.push(order.to_owned());
            }
        }
        None => {
            let unordered = "The plan does not specify the current host of every VM. Those VMs are \
                             left out, and the moves are in no particular order.";
            script.remarks.push(unordered.to_owned());
            script.tasks = unordered_tasks(plan, answers);
            if !script.tasks.is_empty() {
                let check = "Check that each target has capacity for its VM, because the current \
                             placement is incomplete.";
                script.tasks.insert(0, Task::Manual(check.to_owned()));
            }
        }
    }
    script
}

/// The fewest moves that make the cluster safe.
pub(super) fn fewest(plan: &Plan, answers: &Answers, advice: &Advice) -> Runbook {
    let text = report::moves::moves(&answers.cluster, advice);
    let sentences = [text.headline]
        .into_iter()
        .chain(text.times)
        .chain(text.notes);
    let mut script = about(plan, sentences);
    if let Advice::Moves(found) = advice {
        script.tasks = ordered_tasks(plan, answers, found);
    }
    script
}

/// The moves of a proposed change.
pub(super) fn proposed(plan: &Plan, answers: &Answers, moves: &Moves) -> Runbook {
    let purpose = "These are the moves of a proposed change.".to_owned();
    let mut script = about(plan, [purpose].into_iter());
    let stops = report::moves::by_way_of(&answers.cluster, moves);
    script.remarks.extend(stops);
    script.tasks = ordered_tasks(plan, answers, moves);
    script
}

fn about(plan: &Plan, sentences: impl Iterator<Item = String>) -> Runbook {
    let title = format!("Headroom, plan: {}", report::title(plan));
    let speed = Environment::of(plan).network.link_speed;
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
        remarks: [title].into_iter().chain(sentences).collect(),
        tasks: Vec::new(),
    }
}

fn ordered_tasks(plan: &Plan, answers: &Answers, found: &Moves) -> Vec<Task> {
    let cluster = &answers.cluster;
    let (mut tasks, mut motions) = (Vec::new(), Motions::new(plan, answers));
    let mut add = |one: &Move, task: fn(Motion) -> Task| {
        if is_start(one.time) {
            tasks.push(Task::Manual(format!(
                "Start {} on {}, because {} is off.",
                report::words::unit_name(cluster, one.unit),
                cluster.host_name(one.to),
                cluster.host_name(one.from)
            )));
        } else {
            let vms = cluster.unit(one.unit).vms.iter();
            tasks.extend(vms.map(|vm| task(motions.motion(*vm, [one.from, one.to], one.time))));
        }
    };
    for one in &found.steps {
        add(one, Task::Move);
    }
    for one in &found.stuck {
        add(one, |motion| Task::stuck(&motion.step));
    }
    tasks
}

/// The moves of the VMs whose host is known, in the order of the plan.
fn unordered_tasks(plan: &Plan, answers: &Answers) -> Vec<Task> {
    let times = move_times(&answers.cluster, &answers.migration);
    let moves = report::placement::moves(answers).into_iter();
    let mut motions = Motions::new(plan, answers);
    let task = |one: report::placement::Move| {
        let unit = answers.cluster.vms.get(one.vm.position())?.unit?;
        let time = times.get(unit.position()).copied();
        let time = time.filter(|time| !is_start(*time))?;
        let moved = (unit, one.from, one.to);
        let time = between(&answers.cluster, moved, time, &answers.migration);
        Some(Task::Move(motions.motion(one.vm, [one.from, one.to], time)))
    };
    moves.filter_map(task).collect()
}

/// Whether no command moves a unit, because its host is off.
fn is_start(time: MoveTime) -> bool {
    time.way == MoveMethod::Start
}
