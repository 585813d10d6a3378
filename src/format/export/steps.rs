//! Turns the moves of an analysis into the steps of a script, each with its method and time.

use super::commands::{Mode, Motion, Runbook, Task, VmMove};
use crate::advice::moves::{
    Advice, Move, MoveMethod, MoveTime, Moves, between, move_times, moves_towards,
};
use crate::assess::Answers;
use crate::cluster::{HostIndex, VmIndex};
use crate::model::{Plan, Power, StorageKind};
use crate::placement::Answer;
use crate::report;
use crate::units::duration;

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
    Runbook {
        remarks: [title].into_iter().chain(sentences).collect(),
        tasks: Vec::new(),
    }
}

fn ordered_tasks(plan: &Plan, answers: &Answers, found: &Moves) -> Vec<Task> {
    let cluster = &answers.cluster;
    let mut tasks = Vec::new();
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
            let motions = vms.map(|vm| motion(plan, answers, *vm, one.from, one.to, one.time));
            tasks.extend(motions.map(task));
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
    let task = |one: report::placement::Move| {
        let unit = answers.cluster.vms.get(one.vm.position())?.unit?;
        let time = times.get(unit.position()).copied();
        let time = time.filter(|time| !is_start(*time))?;
        let moved = (unit, one.from, one.to);
        let time = between(&answers.cluster, moved, time, &answers.migration);
        Some(Task::Move(motion(
            plan, answers, one.vm, one.from, one.to, time,
        )))
    };
    moves.filter_map(task).collect()
}

/// Whether no command moves a unit, because its host is off.
fn is_start(time: MoveTime) -> bool {
    time.way == MoveMethod::Start
}

fn motion(
    plan: &Plan,
    answers: &Answers,
    vm: VmIndex,
    from: HostIndex,
    to: HostIndex,
    time: MoveTime,
) -> Motion {
    let cluster = &answers.cluster;
    let member = cluster.vms.get(vm.position());
    let group = member.and_then(|vm| plan.vms.get(vm.group));
    let way = match time.way {
        _ if group.is_some_and(|group| group.power == Power::Stopped) => Mode::Stopped,
        _ if group.is_some_and(|group| group.restarts_to_move) => Mode::Restarted,
        MoveMethod::Restart => Mode::StartedAnew,
        MoveMethod::Quick => Mode::Quick,
        MoveMethod::Unknown if !plan.platform_facts().live_migration.value => Mode::Quick,
        MoveMethod::Live | MoveMethod::Start | MoveMethod::Unknown => Mode::Live,
    };
    let likely = time.total.filter(|_| way != Mode::Stopped);
    let id = group
        .zip(member)
        .and_then(|(group, vm)| group.id(vm.member));
    Motion {
        step: VmMove {
            vm: cluster.vm_name(vm),
            from: cluster.host_name(from),
            to: cluster.host_name(to),
            way,
            time: likely.map_or_else(String::new, duration),
        },
        id: id.map(str::to_owned),
        has_local_disks: group.is_some_and(|group| !group.copies_on.is_empty())
            || plan.storage.kind == Some(StorageKind::Replicated),
    }
}
