//! Which moves does a script make? Those to the planned placement, or the fewest that make the
//! cluster safe; each with its way and its time.

use super::commands::{Mode, Script, VmMove};
use crate::advice::moves::{
    Advice, Move, MoveMethod, MoveTime, Moves, between, move_times, moves_towards,
};
use crate::assess::Answers;
use crate::cluster::{HostIndex, VmIndex};
use crate::model::{Plan, Power};
use crate::placement::Answer;
use crate::report;
use crate::units::duration;

/// The moves from where the VMs run now to the planned placement.
pub(super) fn to_planned(plan: &Plan, answers: &Answers) -> Script {
    let text = report::placement::placement(answers);
    let mut script = about(plan, [text.sentence].into_iter().chain(text.spares));
    let Answer::Placed(planned) = &answers.planned else {
        return script;
    };
    match moves_towards(&answers.cluster, &planned.placement, &answers.migration) {
        Some(found) => {
            script.remarks.extend(text.moves);
            take(&mut script, plan, answers, &found);
            let stops = report::moves::by_way_of(&answers.cluster, &found);
            script.remarks.extend(stops);
            if !script.steps.is_empty() {
                let order = "In this order each VM finds room when its turn comes.";
                script.remarks.push(order.to_owned());
            }
        }
        None => {
            let unordered = "The plan does not say where every VM runs now: VMs without a known \
                             host are left out, and no order was looked for.";
            script.remarks.push(unordered.to_owned());
            script.steps = unordered_steps(plan, answers);
        }
    }
    script
}

/// The fewest moves that make the cluster safe.
pub(super) fn fewest(plan: &Plan, answers: &Answers, advice: &Advice) -> Script {
    let text = report::moves::moves(&answers.cluster, advice);
    let sentences = [text.headline]
        .into_iter()
        .chain(text.times)
        .chain(text.notes);
    let mut script = about(plan, sentences);
    if let Advice::Moves(found) = advice {
        take(&mut script, plan, answers, found);
    }
    script
}

fn about(plan: &Plan, sentences: impl Iterator<Item = String>) -> Script {
    let title = format!("Headroom, plan: {}", report::title(plan));
    Script {
        remarks: [title].into_iter().chain(sentences).collect(),
        ..Script::default()
    }
}

fn take(script: &mut Script, plan: &Plan, answers: &Answers, found: &Moves) {
    let steps = |moves: &[Move]| -> Vec<VmMove> {
        let of_unit = |one: &Move| {
            let vms = &answers.cluster.unit(one.unit).vms;
            let (from, to, time) = (one.from, one.to, one.time);
            let step = move |vm: &VmIndex| step(plan, answers, *vm, from, to, time);
            vms.iter().map(step).collect::<Vec<VmMove>>()
        };
        let moves = moves.iter().filter(|one| !is_start(one.time));
        moves.flat_map(of_unit).collect()
    };
    script.steps = steps(&found.steps);
    let to_start = found.steps.iter().filter(|one| is_start(one.time));
    script.remarks.extend(to_start.map(|one| {
        format!(
            "Start {} on {}: {} is off.",
            report::words::unit_name(&answers.cluster, one.unit),
            answers.cluster.host_name(one.to),
            answers.cluster.host_name(one.from)
        )
    }));
    script.stuck = steps(&found.stuck);
}

/// The moves of the VMs whose host is known, in the order of the plan.
fn unordered_steps(plan: &Plan, answers: &Answers) -> Vec<VmMove> {
    let times = move_times(&answers.cluster, &answers.migration);
    let moves = report::placement::moves(answers).into_iter();
    let step = |one: report::placement::Move| {
        let unit = answers.cluster.vms.get(one.vm.position())?.unit?;
        let time = times.get(unit.position()).copied();
        let time = time.filter(|time| !is_start(*time))?;
        let moved = (unit, one.from, one.to);
        let time = between(&answers.cluster, moved, time, &answers.migration);
        Some(step(plan, answers, one.vm, one.from, one.to, time))
    };
    moves.filter_map(step).collect()
}

/// Whether no command moves a unit, because its host is off.
fn is_start(time: MoveTime) -> bool {
    time.way == MoveMethod::Start
}

fn step(
    plan: &Plan,
    answers: &Answers,
    vm: VmIndex,
    from: HostIndex,
    to: HostIndex,
    time: MoveTime,
) -> VmMove {
    let cluster = &answers.cluster;
    let group = cluster.vms.get(vm.position()).map(|vm| vm.group);
    let group = group.and_then(|group| plan.vms.get(group));
    let way = match time.way {
        _ if group.is_some_and(|group| group.power == Power::Stopped) => Mode::Stopped,
        _ if group.is_some_and(|group| group.restarts_to_move) => Mode::Restarted,
        MoveMethod::Restart => Mode::StartedAnew,
        MoveMethod::Quick => Mode::Quick,
        MoveMethod::Unknown if !plan.platform_facts().live_migration.value => Mode::Quick,
        MoveMethod::Live | MoveMethod::Start | MoveMethod::Unknown => Mode::Live,
    };
    let likely = time.total.filter(|_| way != Mode::Stopped);
    VmMove {
        vm: cluster.vm_name(vm),
        from: cluster.host_name(from),
        to: cluster.host_name(to),
        way,
        time: likely.map_or_else(String::new, duration),
    }
}
