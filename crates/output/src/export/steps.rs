//! Turns a checked change into the steps of a script, each with its method and time.

use headroom_analysis::advice::moves::{Move, MoveMethod, MoveTime};
use headroom_analysis::advice::recommendation::{Advised, Checked, Route};
use headroom_analysis::advice::reversal::displaced_again;
use headroom_analysis::analysis::{Analysis, PlacementGoal};
use headroom_assess::migration::timeout;
use headroom_migration::Environment;
use headroom_model::base::words::list;
use headroom_model::model::{Plan, VmGroup};
use headroom_model::units::duration;
use headroom_solver::audit::Violation;
use headroom_solver::cluster::Cluster;
use headroom_text::report;
use headroom_text::report::passages::{manual_restart, preparation_steps};
use headroom_text::report::proposal::{ProposalText, UNKNOWN_HOSTS, rejection, status_lines};

use super::commands::{Runbook, ScriptedMove, Task, VmName};
use super::move_builder::MoveBuilder;

/// The moves to the proposed placement. Without any, the header gives the reason.
pub(super) fn for_placement(analysis: &Analysis, goal: PlacementGoal) -> Option<Runbook> {
    let (assessment, purpose) =
        (analysis.overview()?.assessment(), ProposalText::new(analysis, goal)?.text());
    let Ok(change) = analysis.overview()?.placement_for(goal) else {
        let summary = assessment.uncounted_summary();
        return Some(empty_runbook(
            analysis.plan(),
            [purpose].into_iter().chain(status_lines(&summary, &summary)),
        ));
    };
    let mut runbook = for_advice(change, vec![purpose]);
    if !assessment.is_placement_known() {
        runbook.notes.push(UNKNOWN_HOSTS.to_owned());
        if !runbook.tasks.is_empty() {
            let instruction = "Check that each target has capacity for its VM, because the current placement is incomplete.";
            runbook.tasks.insert(0, Task::Manual(instruction.to_owned()));
        }
    }
    Some(runbook)
}

/// The moves of a change that Headroom recommends.
pub(super) fn for_advice(change: &Advised, purpose: Vec<String>) -> Runbook {
    runbook(change, purpose, 0)
}

/// The moves of a change that the user asked for, which may lower the status.
pub(super) fn for_request(change: &Checked) -> Runbook {
    let mut purpose = vec![
        "These are the moves of a proposed change. The status after it includes all its parts."
            .to_owned(),
    ];
    purpose.extend(change.rejection().map(|reason| format!("Warning: {}", rejection(&reason))));
    runbook(change, purpose, 0)
}

/// The platform's maintenance command makes the last `automatic_count` moves.
pub(super) fn runbook(change: &Checked, purpose: Vec<String>, automatic_count: usize) -> Runbook {
    let mut runbook = empty_runbook(
        change.plan(),
        purpose.into_iter().chain(status_lines(change.before(), change.after())),
    );
    if let Some(route @ Route { assessment, moves, .. }) = change.route() {
        let mut single = moves.clone();
        single.steps.truncate(moves.steps.len() - automatic_count);
        // A script makes its own moves one at a time.
        single.total = single.steps.iter().filter_map(|step| step.time.total).sum();
        let preparations = preparation_steps(&assessment.cluster, &moves.steps, usize::MAX);
        runbook.tasks.extend(preparations.into_iter().map(Task::Manual));
        runbook.tasks.extend(pacemaker_prerequisite(change, &assessment.cluster, &single.steps));
        runbook.tasks.extend(ordered_tasks(route, single.steps.len()));
        let mut text = report::moves::moves(&assessment.cluster, &single);
        // The preparations are steps of their own.
        let prepared = preparation_steps(
            &assessment.cluster,
            &moves.steps[..moves.steps.len() - automatic_count],
            6,
        );
        text.notes.retain(|note| !prepared.contains(note));
        let time = match automatic_count {
            0 => text.times,
            _ => Some(format!("The drain takes about {}.", duration(moves.total))),
        };
        runbook.notes.extend(time.into_iter().chain(text.notes));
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
             network.linkGigabitsPerSecond and export again. Pacemaker restarts a VM whose \
             migration times out.",
            speed.value
        )
    });
    Runbook {
        assumption,
        notes: [title].into_iter().chain(sentences).collect(),
        ..Runbook::default()
    }
}

/// The manual step without which Pacemaker would reverse some of these moves.
fn pacemaker_prerequisite(change: &Checked, cluster: &Cluster, moves: &[Move]) -> Option<Task> {
    let vms = displaced_again(cluster, moves, change.assessment());
    let names = list(vms.iter().map(|vm| cluster.vm_name(*vm)), usize::MAX);
    (!vms.is_empty()).then(|| Task::Manual(format!("Pacemaker would move {names} again. Remove the location constraints that prefer another node, or raise resource-stickiness above their scores.")))
}

/// Whether a rule keeps a VM from its target, so that free capacity would not help.
fn breaks_rule(route: &Route, violations: &[Violation], step: &Move) -> bool {
    let cluster = &route.assessment.cluster;
    let vms = cluster.unit(step.unit).vms.iter().map(|vm| &route.plan.vms[cluster.vms[*vm].group]);
    violations.iter().any(|violation| match violation {
        Violation::Forbidden(unit, _) | Violation::Apart(unit) => *unit == step.unit,
        Violation::Together(_, rule) => {
            vms.clone().flat_map(VmGroup::rule_names).any(|name| name == rule)
        }
        _ => false,
    })
}

/// The name that a VM probably has in the cluster, if an import has numbered it as a duplicate.
fn numbered_name<'a>(plan: &Plan, vm: &'a str) -> Option<&'a str> {
    let (name, number) = vm.strip_suffix(')')?.rsplit_once(" (")?;
    let has_original = plan.vms.iter().any(|other| other.name.eq_ignore_ascii_case(name));
    (number.parse::<u32>().is_ok() && has_original).then_some(name)
}

/// Converts ordered moves to tasks. Those after the first `single_count` are left to the platform.
/// Moves without a feasible order become manual steps at the end.
fn ordered_tasks(route: &Route, single_count: usize) -> Vec<Task> {
    let Route { plan, assessment, moves, passages, .. } = route;
    let cluster = &assessment.cluster;
    let (mut tasks, mut builder) = (Vec::new(), MoveBuilder::new(plan, assessment));
    let violations = route.final_violations();
    for (position, step) in moves.steps.iter().chain(&moves.stuck).enumerate() {
        for (vm, passage) in passages.vms(step) {
            if is_start(step.time) {
                let [from, to] = [step.from, step.to].map(|host| cluster.host_name(host));
                let instruction =
                    format!("Start {} on {to}, because {from} is off.", cluster.vm_name(*vm));
                tasks.push(Task::Start(VmName::new(plan, cluster, *vm), instruction));
                continue;
            }
            let vm_move = builder.build(*vm, passage.kind, step);
            let is_stuck = position >= moves.steps.len();
            tasks.push(if is_stuck && breaks_rule(route, &violations, step) {
                Task::forbidden(&vm_move.step)
            } else if is_stuck {
                Task::stuck(&vm_move.step)
            } else if passage.needs_manual_shutdown {
                Task::Manual(manual_restart(&vm_move.step.vm, &vm_move.step.to))
            } else if position >= single_count {
                Task::Move(ScriptedMove { is_automatic: true, option: None, ..vm_move })
            } else if vm_move.id.is_none()
                && let Some(name) = numbered_name(plan, &vm_move.step.vm)
            {
                Task::with_shared_name(&vm_move.step, name)
            } else if plan.platform.is_windows()
                && !plan.vms[cluster.vms[*vm].group].highly_available
            {
                Task::without_role(&vm_move)
            } else {
                Task::Move(vm_move)
            });
        }
    }
    tasks
}

/// Whether a unit must be started on its target instead of migrated, because its current host is
/// off.
fn is_start(time: MoveTime) -> bool {
    time.way == MoveMethod::Start
}
