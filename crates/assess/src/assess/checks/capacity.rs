//! The `capacity` check: all protected VMs fit after the target failures, within the platform's limits.

use super::words::{
    any_of, failed_clause, failures_clause, memory_up, order, shortfall, vm_names, vms_of,
};
use super::{Check, CheckState, what_goes_wrong};
use crate::assess::{Answers, Basis};
use crate::base::code;
use crate::base::problem::Problem;
use crate::base::words::{are, verb};
use crate::cluster::{Cluster, Dimension, VmIndex};
use crate::model::CheckKind;
use crate::packing::bounds::Reason;
use crate::scheduler::RestartState;
use crate::survival::{FailingSet, Level, Verdict};

/// Whether a problem reports that the VMs exceed a limit of the platform.
pub(super) fn is_limit(problem: &Problem) -> bool {
    matches!(
        problem.code.0,
        code::CLUSTER_VM_LIMIT
            | code::DRIVE_LETTER_LIMIT
            | code::VM_VCPU_LIMIT
            | code::VM_MEMORY_LIMIT
            | code::HOST_VCPU_LIMIT
    )
}

pub(super) fn check(answers: &Answers, levels: &[Level]) -> Check {
    let (verdict, level) = answers.capacity_in(levels);
    let worst = level.and_then(|level| level.worst.as_ref());
    let fit = match (verdict, worst) {
        (Verdict::Survives, _) => fits(answers),
        (Verdict::Fails, Some(worst)) if worst.reason.is_some() => failure(answers, worst),
        (Verdict::Fails, _) => refuted(answers),
        (Verdict::Undecided, _) => undecided(answers),
    };
    let fit = match answers.basis {
        Basis::Planned => {
            fit.and("This uses the proposed placement, because the plan has no current one.")
        }
        Basis::Given | Basis::Completed(_) => fit,
    };
    let fit = match answers.memory_comparison() {
        Some(comparison) => fit.and(comparison.sentence(verdict)),
        None => fit,
    };
    let limit = answers.findings.limits.first();
    let limit =
        limit.map(|problem| fail("The VMs exceed a limit of the platform.").and(&problem.cause));
    let all = already_down(&answers.cluster)
        .into_iter()
        .chain([fit])
        .chain(limit);
    all.reduce(Check::worst_of)
        .unwrap_or_else(|| undecided(answers))
}

fn fail(finding: impl Into<String>) -> Check {
    Check::new(CheckKind::Capacity, CheckState::Fail, finding)
}

fn fits(answers: &Answers) -> Check {
    let (cluster, target) = (&answers.cluster, answers.target());
    let finding = match target {
        0 => "All VMs fit. The target is to survive no failure.".to_owned(),
        _ if !cluster.must_restart_any() => "No VM has to restart.".to_owned(),
        _ => format!(
            "All protected VMs fit if {} {}{}.",
            any_of(cluster, target),
            verb(target.into(), "fail"),
            order(cluster, target)
        ),
    };
    let check = Check::new(CheckKind::Capacity, CheckState::Pass, finding);
    let indexed = (0..).map(VmIndex).zip(&cluster.vms);
    let shed = indexed.filter(|(_, vm)| vm.sheddable && vm.unit.is_some());
    let shed: Vec<VmIndex> = shed.map(|(index, _)| index).collect();
    if shed.is_empty() || target == 0 {
        return check;
    }
    let names = vm_names(cluster, &shed);
    check.and(format!(
        "The policy allows {names} to stay down or be shut down."
    ))
}

/// Protected VMs that are down now, because no host that may run them is in service.
fn already_down(cluster: &Cluster) -> Option<Check> {
    let indexed = (0..).map(VmIndex).zip(&cluster.vms);
    let down = indexed.filter(|(_, vm)| {
        vm.restarts && !vm.is_stopped && vm.unit.is_none() && vm.leaves.is_none()
    });
    let down: Vec<VmIndex> = down.map(|(index, _)| index).collect();
    let them = if down.len() == 1 { "it" } else { "them" };
    (!down.is_empty()).then(|| {
        let (names, is) = (vm_names(cluster, &down), are(down.len() as u64));
        fail(format!("{names} {is} down and cannot restart."))
            .and(format!("No host that may run {them} is in service."))
    })
}

pub(super) fn failure(answers: &Answers, worst: &FailingSet) -> Check {
    let cluster = &answers.cluster;
    let first = worst.left_over.first();
    let is_placed = first.is_some_and(|unit| answers.placement.host_of(*unit).is_some());
    let names = vm_names(cluster, &vms_of(cluster, &worst.left_over));
    let finding = match (worst.hosts.as_slice(), worst.shortage) {
        ([], Some(shortage)) if is_placed => {
            let host = cluster.host_name(shortage.host);
            let excess = shortfall(shortage.dimension, shortage.missing);
            return fail(format!("{host} is over capacity before any host fails."))
                .and(format!("It is {excess} short."));
        }
        (_, _) if first.is_none() => return refuted(answers),
        ([], _) => format!("{names} cannot be placed even if no host fails."),
        (failed, _) => {
            let clause = failed_clause(cluster, failed);
            if let Some(check) = after_displacement(answers, worst, &clause, &names) {
                return check.and(evidence(cluster, worst));
            }
            if is_overcommitted_instead(answers, worst) {
                let missing = memory_up(missing_memory(worst));
                return fail(format!(
                    "If {clause}, HA restarts {names}, but memory is overcommitted by {missing}."
                ))
                .and(format!(
                    "No host has capacity for {names}, so VMs may slow down."
                ));
            }
            format!("If {clause}, {names} cannot restart.")
        }
    };
    fail(finding).and(evidence(cluster, worst))
}

/// Whether only memory is short, and the platform starts every VM regardless.
fn is_overcommitted_instead(answers: &Answers, worst: &FailingSet) -> bool {
    answers.simulator.admits_by_reservation
        && answers.restart.state == RestartState::Pass
        && worst.hosts.len() <= answers.target() as usize
        && worst
            .shortage
            .is_some_and(|one| one.dimension == Dimension::Memory)
        && answers
            .ground
            .after(answers.target())
            .and(Verdict::Survives)
            == Verdict::Survives
        && !answers
            .findings
            .settled
            .iter()
            .any(|check| check.kind == CheckKind::Ha && check.state == CheckState::Fail)
}

/// What the cluster lacks in total, or else on the best host, in KiB.
fn missing_memory(worst: &FailingSet) -> i64 {
    match worst.reason {
        Some(Reason::Sum {
            dimension: Dimension::Memory,
            needed,
            room,
            hosts: None,
        }) if needed > room => needed - room,
        _ => worst.shortage.map_or(0, |one| one.missing),
    }
}

/// The finding if the scheduler starts a VM that does not fit by moving or stopping others. It names a VM that is
/// really lost, if there is one.
fn after_displacement(
    answers: &Answers,
    worst: &FailingSet,
    clause: &str,
    names: &str,
) -> Option<Check> {
    let (cluster, simulator) = (&answers.cluster, &answers.simulator);
    simulator.may_move_running_vms().then_some(())?;
    let predicted = simulator.predict(cluster, &answers.placement, &worst.hosts);
    let is_lost = |vm: &VmIndex| predicted.stranded.contains(vm);
    if !predicted.overcommitted.is_empty() || vms_of(cluster, &worst.left_over).iter().all(is_lost)
    {
        return None;
    }
    let no_room =
        format!("If {clause}, there is no capacity for {names} unless other VMs make way.");
    let mut losses = [&predicted].into_iter().chain(&answers.restart.finding);
    Some(match losses.find(|one| !one.stranded.is_empty()) {
        Some(loss) => {
            let what = what_goes_wrong(cluster, loss, &|stem| verb(1, stem));
            fail(format!(
                "If {}, Pacemaker {what}.",
                failed_clause(cluster, &loss.failed)
            ))
            .and(no_room)
        }
        None => fail(no_room),
    })
}

/// The amount that is missing after a failure.
fn evidence(cluster: &Cluster, worst: &FailingSet) -> String {
    let first = worst.left_over.get(..1).unwrap_or_default();
    let name = vm_names(cluster, &vms_of(cluster, first));
    let needs = verb(vms_of(cluster, first).len() as u64, "need");
    let Some(shortage) = worst.shortage else {
        let is_last = cluster
            .hosts_in_service()
            .all(|host| worst.hosts.contains(&host));
        return if is_last {
            "No host would be left.".to_owned()
        } else {
            format!("No remaining host may run {name}.")
        };
    };
    if let Some(Reason::Sum {
        dimension,
        needed,
        room,
        hosts: None,
    }) = worst.reason
        && needed > room
    {
        return format!(
            "The cluster is {} short.",
            shortfall(dimension, needed - room)
        );
    }
    let host = cluster.host_name(shortage.host);
    let missing = shortfall(shortage.dimension, shortage.missing);
    let demand = first
        .iter()
        .map(|unit| cluster.restarted_claim(cluster.unit(*unit).kind));
    match shortage.dimension {
        Dimension::Memory => format!(
            "{name} {needs} {}, and the closest fit, {host}, is {} short.",
            memory_up(demand.map(|claim| claim.demand[Dimension::Memory]).sum()),
            memory_up(shortage.missing)
        ),
        _ => format!("The closest fit for {name}, {host}, is {missing} short."),
    }
}

fn refuted(answers: &Answers) -> Check {
    let failures = answers.refuted().unwrap_or(answers.target());
    let clause = failures_clause(&answers.cluster, failures);
    fail(format!(
        "The VMs do not fit if {clause}, whatever their placement."
    ))
}

fn undecided(answers: &Answers) -> Check {
    let clause = failures_clause(&answers.cluster, answers.target());
    let finding =
        format!("The search ended before it could decide whether all VMs fit if {clause}.");
    Check::new(CheckKind::Capacity, CheckState::Unconfirmed, finding)
        .and("A longer search budget may decide it.")
        .blocking()
}
