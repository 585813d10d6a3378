//! The `restart` check: the platform's scheduler finds a host for every protected VM.
//!
//! Capacity can suffice while the scheduler still *strands* a VM, which means that it leaves the VM
//! down. `check` words the result of the simulation, and `reconcile` corrects it once the other
//! checks are known. `Check::and` appends a sentence, and `""` stands for none.

use headroom_model::base::words::{counted, verb};
use headroom_model::model::{CheckKind, Plan, PlatformId, Scheduler, VmGroup, VmMemory};
use headroom_model::settings::choices::Choice;
use headroom_model::units::Percent;
use headroom_solver::cluster::{Cluster, Dimension, HostIndex};

use super::words::{by_size, failed_clause, host_names, memory_rounded_up, shortfall, vm_name};
use super::{Check, CheckState, LimitingVm, RestartEffect};
use crate::assess::memory_totals::MemoryTotals;
use crate::assess::{Assessment, RestartBlocker};
use crate::scheduler::{Evidence, Prediction, PredictionKind, RestartState, restrictions};

const RESERVATION_NOTE: &str =
    "vSphere HA admits a VM by its reservation plus overhead, not by its configured memory.";

const ORDER_NOTE: &str = "The plan does not specify the order, so the worst start order counts. Import the \
    cluster to check its real order.";

const VERSION_NOTE: &str = "It depends on the version, because pve-ha-manager counts guests outside HA only since 5.1.2. \
    Choose your version as the platform, or collect the cluster with the current proxmox-ve.sh.";

/// Converts the result of the scheduler simulation to a check.
pub(super) fn check(plan: &Plan, assessment: &Assessment) -> Check {
    let (result, simulator) = (&assessment.restart, &assessment.simulator);
    let state = match (result.state, result.evidence) {
        (_, Evidence::NothingToRestart) => CheckState::NotApplicable,
        (RestartState::Pass, _) => CheckState::Pass,
        (RestartState::Fail, _) => CheckState::Fail,
        (RestartState::Unconfirmed, _) => CheckState::Unconfirmed,
    };
    let new_check = |finding: &str| Check::new(CheckKind::Restart, state, finding);
    let scheduler = simulator.effective.scheduler;
    let name = scheduler.word().phrase;
    let order_note = if simulator.assumes_start_order() { ORDER_NOTE } else { "" };
    let check = match (&result.finding, result.evidence) {
        (Some(prediction), _) => describe_failure(assessment, prediction, state).and(order_note),
        (_, Evidence::NothingToRestart) => return new_check("No VM has to restart."),
        // The finding must stay true even if the capacity check, which counts configured memory,
        // fails.
        (_, Evidence::Guarantee) if simulator.admits_by_reservation => {
            return new_check(
                "vSphere HA admits every VM, counting only reservations and overhead.",
            )
            .and("The capacity check shows whether the VMs get their memory.");
        }
        (_, Evidence::Guarantee) if simulator.admits_by_startup => new_check(
            "Every VM restarts in any order, counting dynamic memory at its startup size.",
        ),
        (_, Evidence::Guarantee) if scheduler == Scheduler::Any => {
            new_check("Every VM restarts in any order, with any scheduler that checks capacity.")
        }
        (_, Evidence::Guarantee) => new_check("Every VM restarts in any order."),
        (_, Evidence::Simulation) if simulator.assumes_start_order() => {
            new_check(&format!("Every VM restarts with {name}, even in the worst start order."))
                .and(missing_rules_warning(plan, assessment))
        }
        (_, Evidence::PossibleFailure) => {
            new_check(&format!("With {name}, the restarts may depend on the start order."))
                .and("No order was found that fails, but one could not be ruled out.")
                .and(order_note)
        }
        (_, Evidence::Simulation) => {
            new_check(&format!("Every VM restarts in a simulation of {name}."))
                .and(missing_rules_warning(plan, assessment))
        }
        (_, Evidence::NotModeled)
            if plan.platform == PlatformId::Proxmox && scheduler != Scheduler::Any =>
        {
            new_check(
                "A failure splits an affinity group, so HA may migrate running guests afterward.",
            )
            .and("Check the anti-affinity rules of its members, including stopped ones.")
        }
        (_, Evidence::NotModeled) if !simulator.is_pacemaker => {
            new_check("Whether every VM restarts depends on the preferred owners.")
                .and(
                    "Some restart orders leave a VM down, and the preferences were not shown to \
                     prevent all of them.",
                )
                .and("Replace them with the exported restart preferences, or add capacity.")
        }
        (_, Evidence::NotModeled) => {
            new_check("Pacemaker's choice of hosts cannot be predicted exactly.")
                .and(
                    "Every VM restarts in the simulation, but the result depends on constraint \
                     scores or ties that the plan does not contain.",
                )
                .and("Confirm it with crm_simulate.")
        }
        _ => new_check("The restart check reached its step limit before it covered every failure.")
            .and("It found no failure that leaves a VM down.")
            .and(
                "Set the search budget to long. If that is not enough, add capacity or check \
                 fewer failures.",
            ),
    };
    if simulator.admits_by_reservation {
        check.and(RESERVATION_NOTE)
    } else if simulator.effective.is_stated || !scheduler.counts_vms() {
        check
    } else {
        check.and("The plan specifies no scheduler, so the platform's default is assumed.")
    }
}

/// Makes the restart check agree with the HA and capacity checks, which it does not consider by itself.
pub(super) fn reconcile(assessment: &Assessment, checks: &mut [Check]) {
    let capacity = checks.iter().find(|check| check.kind == CheckKind::Capacity);
    let capacity_effect =
        capacity.filter(|check| check.state == CheckState::Fail).and_then(|check| check.effect);
    let is_ha_off = assessment.findings.ha.blocker == Some(RestartBlocker::HaOff);
    let new_check = |state, finding| Check::new(CheckKind::Restart, state, finding);
    for check in checks {
        match (check.kind, check.state, capacity_effect) {
            (CheckKind::Ha, CheckState::Fail, _) if is_ha_off => {
                check.effect = Some(RestartEffect::NoRestarts)
            }
            (CheckKind::Restart, CheckState::NotApplicable, _) => {}
            (CheckKind::Restart, ..) if is_ha_off => {
                *check = new_check(
                    CheckState::NotApplicable,
                    "The scheduler does not run while HA is off.",
                )
            }
            (CheckKind::Restart, _, Some(RestartEffect::Overcommitted))
                if assessment.simulator.request_share.is_some() =>
            {
                let finding =
                    "Kubernetes admits each VM by its request, which is less than its memory.";
                *check =
                    new_check(CheckState::Pass, finding).with_effect(RestartEffect::Overcommitted);
            }
            // The VMs restart by overcommitting memory, so both checks report that effect.
            (CheckKind::Restart, state, Some(RestartEffect::Overcommitted))
                if state == CheckState::Pass
                    || check.effect == Some(RestartEffect::HostOverloaded) =>
            {
                if check.effect.is_some() && lacks_memory_in_total(assessment) {
                    let note = "That amount is the excess of one host, not what the cluster lacks in total.";
                    *check = check.clone().and(note);
                }
                check.effect = capacity_effect
            }
            // The VMs do not fit, so a scheduler that checks their full size cannot start them all.
            (CheckKind::Restart, CheckState::Unconfirmed, Some(RestartEffect::VmsDown))
                if assessment.simulator.checks_capacity()
                    && !assessment.simulator.admits_below_demand() =>
            {
                *check = new_check(CheckState::Fail, "No restart order starts every VM.")
                    .with_notes(&assessment.findings.notes);
            }
            _ => {}
        }
    }
}

fn lacks_memory_in_total(assessment: &Assessment) -> bool {
    let totals =
        MemoryTotals::new(&assessment.cluster, assessment.assumed_placement(), assessment.target());
    let remaining =
        assessment.cluster.hosts_in_service().count().saturating_sub(totals.failed().len());
    totals.missing_kib().is_some() && remaining > 1
}

/// A warning about guests that reach a node with their disks only because of the present load.
/// It is empty if there are none.
fn missing_rules_warning(plan: &Plan, assessment: &Assessment) -> String {
    match restrictions::find(
        plan,
        &assessment.simulator,
        &assessment.cluster,
        &assessment.placement,
    )
    .len()
    {
        0 => String::new(),
        count => format!(
            "No HA rule keeps {} on the nodes that have the disks, so starting another guest can change \
             this. Export the restart preferences to add the rules.",
            counted(count as u64, "VM", "VMs")
        ),
    }
}

/// Returns an unconfirmed check if the plan overcommits static memory, which Hyper-V and Xen
/// allocate in full.
pub fn impossible_overcommit(plan: &Plan) -> Option<Check> {
    let allocates_all = plan.platform.is_windows()
        || matches!(plan.platform, PlatformId::XenServer8 | PlatformId::XcpNg);
    let is_static = |vm: &VmGroup| matches!(vm.memory, VmMemory::Static(_));
    let share = plan.policy.memory_overcommit.filter(|share| *share > Percent::HUNDRED)?;
    (allocates_all && plan.vms.iter().all(is_static)).then(|| {
        let finding = format!(
            "The plan overcommits memory to {share}, but this platform starts a VM only if all \
             its memory is free."
        );
        Check::new(CheckKind::Restart, CheckState::Unconfirmed, finding)
            .and("Set the overcommit to 100%.")
    })
}

/// Builds the check for a prediction that leaves a VM down or overloads a host.
fn describe_failure(assessment: &Assessment, prediction: &Prediction, state: CheckState) -> Check {
    // In a sequence of failures, `earlier` has the hosts that failed before the last one.
    let (cluster, earlier) = (&assessment.cluster, &assessment.restart.earlier);
    let mut last_failed: Vec<HostIndex> = prediction.failed.clone();
    last_failed.retain(|host| !earlier.contains(host));
    let mut clause = failed_clause(cluster, &last_failed);
    if !earlier.is_empty() {
        clause += &format!(" after {}", host_names(cluster, earlier));
    }
    let scheduler = assessment.simulator.effective.scheduler;
    let is_certain = assessment.restart.evidence == Evidence::SimulatedFailure;
    let subject = match (prediction.kind, scheduler) {
        (PredictionKind::StrandingOrder, _) => "some restart orders".to_owned(),
        (_, Scheduler::Any) => "Pacemaker".to_owned(),
        _ => scheduler.word().phrase.to_owned(),
    };
    // For example, "some restart orders leave", "Pacemaker leaves" or "Pacemaker may leave".
    let inflect = |stem: &str| match (prediction.kind, is_certain) {
        (PredictionKind::StrandingOrder, _) => stem.to_owned(),
        (_, true) if state == CheckState::Fail => verb(1, stem),
        _ => format!("may {stem}"),
    };
    let predicate = describe_effect(cluster, prediction, &inflect);
    let condition = if prediction.depends_on_order { " in some start orders" } else { "" };
    let finding = format!("If {clause}, {subject} {predicate}{condition}.");
    let effect = if prediction.stranded.is_empty() {
        RestartEffect::HostOverloaded
    } else {
        RestartEffect::VmsDown
    };
    let check = Check::new(CheckKind::Restart, state, finding).with_effect(effect);
    let mut check = check.with_shortage(describe_shortfall(cluster, prediction));
    let overcommitted = prediction.overcommitted.first().map(|host| &host.vm);
    check.vm = prediction
        .stranded
        .first()
        .or(overcommitted)
        .map(|vm| LimitingVm::new(cluster, *vm, lacking(prediction)));
    if assessment.simulator.needs_manual_shutdowns(cluster) {
        check = check.and("This platform does not stop VMs of a lower priority, so someone must shut them down first.");
    }
    // Explain what an uncertain result depends on.
    check.and(match scheduler {
        _ if is_certain || prediction.kind == PredictionKind::StrandingOrder => "",
        _ if assessment.simulator.depends_on_version(
            cluster,
            &assessment.placement,
            &prediction.failed,
        ) =>
        {
            VERSION_NOTE
        }
        _ if prediction.depends_on_order => "",
        Scheduler::FewestGroups => "It depends on the order in which the VMs start.",
        Scheduler::ProxmoxDynamic => "It depends on the load at the time of the failure.",
        _ => "It depends on details of the cluster's rules that the plan does not contain.",
    })
}

/// The resource that the first VM without capacity lacks. `None` if it gets no host that may run it.
fn lacking(prediction: &Prediction) -> Option<Dimension> {
    match (prediction.stranded.first(), prediction.shortfall) {
        (Some(vm), _) if prediction.wrong_host(*vm).is_some() => None,
        (Some(_), Some(deficit)) => deficit.most_free.map(|_| deficit.dimension),
        _ => Some(Dimension::Memory),
    }
}

/// The worst effect of a prediction, as a predicate: "leaves db1 down". `inflect` conjugates the
/// verb.
pub fn describe_effect(
    cluster: &Cluster,
    prediction: &Prediction,
    inflect: &dyn Fn(&str) -> String,
) -> String {
    if let Some((first, others)) = prediction.stranded.split_first() {
        let name = vm_name(cluster, *first);
        let names = match others.len() as u64 {
            0 => name,
            count => format!("{name} and {}", counted(count, "other VM", "other VMs")),
        };
        // A displaced VM without a new host was running and is stopped.
        return if prediction.displaced.contains(&(*first, None)) {
            format!("{} the running VM {names}", inflect("stop"))
        } else {
            let names = by_size(cluster, &prediction.stranded).unwrap_or(names);
            format!("{} {names} down", inflect("leave"))
        };
    }
    prediction.overcommitted.first().map_or_else(String::new, |worst| {
        let (host, excess) = (cluster.host_label(worst.host), memory_rounded_up(worst.excess_kib));
        format!("{} {host} by {excess}", inflect("overcommit"))
    })
}

/// A sentence with the VM and the amount behind [`describe_effect`].
pub fn describe_shortfall(cluster: &Cluster, prediction: &Prediction) -> String {
    if let (Some(vm), Some(deficit)) = (prediction.stranded.first(), prediction.shortfall) {
        let name = vm_name(cluster, *vm);
        if let Some(host) = prediction.wrong_host(*vm) {
            return format!(
                "It sends {name} to {}, which lacks its disks. Limit {name} to the nodes that have them, with a \
                 strict node affinity rule or, on Proxmox VE 8, a restricted HA group.",
                cluster.host_label(host)
            );
        }
        let needed = match deficit.dimension {
            Dimension::Memory => format!("{} of memory", Dimension::Memory.show(deficit.needed)),
            dimension => shortfall(dimension, deficit.needed),
        };
        return match deficit.most_free {
            Some(free) => format!(
                "Once the other VMs have started, the best host for {name} ({needed}) lacks {}.",
                shortfall(deficit.dimension, deficit.needed - free)
            ),
            None => format!("Its restrictions leave no host for {name}."),
        };
    }
    prediction.overcommitted.first().map_or_else(String::new, |worst| {
        let (vm, host) = (vm_name(cluster, worst.vm), cluster.host_label(worst.host));
        format!("It starts {vm} on {host} without checking free memory.")
    })
}
