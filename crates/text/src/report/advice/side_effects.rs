//! Describes the immediate side effects of a recommended action on running VMs, or how to test for
//! them.

use headroom_analysis::advice::fixes::{Action, Fix, HostPurchase, PlacementChange};
use headroom_analysis::advice::moves::MoveMethod;
use headroom_analysis::what_if::prerequisites::resets_quorum_device;
use headroom_assess::assess::blocking_rules::VmRule;
use headroom_assess::assess::checks::CheckState;
use headroom_assess::migration::timeout;
use headroom_model::base::words::list;
use headroom_model::model::StorageKind;
use headroom_model::model::pacemaker::INFINITY;
use headroom_model::model::{CheckKind, HostGroup, Plan, PlatformId, Scheduler};
use headroom_model::settings::choices::Choice;
use headroom_model::settings::storage_memory::assumed_for_ceph;

use super::drawback::{FEWER_VCPUS, uneven_load};
use crate::report::moves::failback_note;
use crate::report::quorum::{PURCHASE_NEEDS_WITNESS, REMOVE_QUORUM_DEVICE, after_device_removal};
use crate::report::words::{unit_name, vm_name};

pub(super) fn uses_pacemaker(plan: &Plan) -> bool {
    plan.schedulers().contains(&Scheduler::PacemakerDefault)
}

/// Whether Pacemaker reacts to a fix by itself. Scripts check their own changes.
pub(super) fn fix_triggers_scheduler(fix: &Fix) -> bool {
    matches!(
        fix,
        Fix::SetScheduler(_)
            | Fix::RaisePriority(_)
            | Fix::EnableHa
            | Fix::ProtectVms
            | Fix::RestoreHosts { .. }
            | Fix::Return(_)
            | Fix::Lift(_)
            | Fix::KeepApart(_)
    )
}

fn triggers_scheduler(action: &Action) -> bool {
    uses_pacemaker(&action.then.plan) && action.fixes().any(fix_triggers_scheduler)
}

/// Returns [a check to run before the action, Pacemaker's reaction after it].
pub(super) fn for_action(action: &Action) -> [Option<String>; 2] {
    let Some(effect) = action.immediate_effect() else {
        return [triggers_scheduler(action).then(|| dry_run_instructions(action)), None];
    };
    let cluster = &action.then.assessment.cluster;
    let migrations = effect.displaced.iter().filter_map(|(vm, host)| {
        Some(format!("{} to {}", vm_name(cluster, *vm), cluster.host_label((*host)?)))
    });
    let after = match list(migrations, 6).as_str() {
        "" => triggers_scheduler(action).then(|| {
            let further = if action.moves_vms() { " further" } else { "" };
            format!("Pacemaker then stops and moves no{further} VM.")
        }),
        migrations => Some(format!("Pacemaker then migrates {migrations}.")),
    };
    [None, after]
}

/// The commands that simulate a change on a copy of the Cluster Information Base (CIB).
fn dry_run_instructions(action: &Action) -> String {
    const SIMULATE: &str = "crm_simulate --xml-file copy.xml --run";
    const CONDITION: &str = "Continue only if it lists no Stop, Move or Restart of a VM.";
    let strategy = action.fixes().find_map(|fix| match fix {
        Fix::SetScheduler(mode) => mode.word().key.strip_prefix("pacemaker-"),
        _ => None,
    });
    match strategy {
        Some(strategy) => format!(
            "First make sure that each VM has its memory as a utilization attribute, and that each node has every attribute that a VM has. \
             Then run “cibadmin --query >copy.xml && CIB_file=copy.xml crm_attribute --name placement-strategy --update {strategy} && {SIMULATE}”. {CONDITION}"
        ),
        None => format!(
            "First run “cibadmin --query >copy.xml”, make this change with “pcs -f copy.xml”, and run “{SIMULATE}”. {CONDITION}"
        ),
    }
}

/// The side effect of a fix, if there is one to mention.
pub(super) fn for_fix(action: &Action, fix: &Fix) -> Option<String> {
    let plan = &action.then.plan;
    let text = match fix {
        Fix::RestoreHosts { .. } | Fix::Return(_) => return failback_warning(plan),
        Fix::AddMemoryTo { hosts, .. } if hosts.len() == 1 => {
            "If a VM fits on no other host, it must stop during the upgrade."
        }
        Fix::AddMemory(_) | Fix::AddMemoryTo { .. } | Fix::AddGpus { .. } => {
            "Upgrade the hosts one at a time. If a VM fits on no other host, it must stop meanwhile."
        }
        Fix::ReduceVcpus { .. } => FEWER_VCPUS,
        Fix::LeaveDown { .. } | Fix::LeaveBoundDown { .. } => "Leave HA on.",
        Fix::AutomateDrs => {
            "DRS then migrates running VMs by itself, and frees capacity after a failover. Your vSphere license must include it."
        }
        Fix::ShareDisks(_) => "Removing a device requires a shutdown of its VM.",
        Fix::ReplaceTwoNode => "This can require stopping the cluster and its VMs.",
        Fix::SetScheduler(_) if plan.platform == PlatformId::Proxmox => {
            "The setting itself moves no guest, unless automatic rebalancing is on."
        }
        Fix::ProtectVms if plan.platform == PlatformId::Proxmox => {
            "HA starts a stopped guest unless you add it with --state stopped."
        }
        Fix::Move(relocation) => return for_moves(action, relocation),
        Fix::Buy(_) | Fix::BuyLater { .. } if assumes_witness(action) => PURCHASE_NEEDS_WITNESS,
        Fix::Buy(bought) | Fix::BuyLater { bought, .. } => {
            return quorum_device_warning(action, bought);
        }
        Fix::KeepApart(_) if !uses_pacemaker(plan) => {
            "The platform may migrate those that share a host at once."
        }
        Fix::SharedDisk(..) => "The application is down while its disk is replaced.",
        Fix::Lift(VmRule::AntiAffinity(_)) => {
            "This removes redundancy, because its VMs may then fail together."
        }
        Fix::Protect(_) if action.weakens_protection() => "This gives up a copy of the data.",
        Fix::Protect(_) => "This copies data, and can need more disk space.",
        Fix::KeepCopiesApart(_)
            if action.then.plan.storage_kind() == StorageKind::StorageSpacesDirect =>
        {
            "Existing data does not follow new fault domains, so you must build the pool again."
        }
        Fix::KeepCopiesApart(_) => "This copies data between the hosts.",
        _ => return None,
    };
    Some(
        ceph_caution(plan, fix)
            .map_or_else(|| text.to_owned(), |caution| format!("{text} {caution}")),
    )
}

/// Asks for the drives if the memory that is assumed for Ceph has grown with an upgrade.
fn ceph_caution(upgraded: &Plan, fix: &Fix) -> Option<String> {
    let (added, names) = fix.added_memory()?;
    let is_upgraded = |host: &HostGroup| {
        names.is_none_or(|names| names.iter().any(|name| host.member(name).is_some()))
    };
    let mut hosts =
        upgraded.hosts.iter().filter(|host| host.reserve.is_none() && is_upgraded(host));
    hosts.find_map(|host| {
        let earlier = HostGroup { memory: host.memory.minus(added), ..host.clone() };
        let (old, new) = assumed_for_ceph(upgraded, &earlier).zip(assumed_for_ceph(upgraded, host))?;
        (old < new).then(|| format!("Ceph is then assumed to use {new} instead of {old}, so enter the drives per host before you buy."))
    })
}

/// Whether a status that the action promises depends on a witness that the plan does not name.
fn assumes_witness(action: &Action) -> bool {
    let mut summaries = action.beyond_target().into_iter().chain([&action.then.summary]);
    !action.then.plan.assumes_two_node()
        && summaries.any(|summary| summary.state(CheckKind::Quorum) == CheckState::Assumed)
}

/// Warns that new hosts cannot simply join a cluster that already has a quorum device.
fn quorum_device_warning(action: &Action, bought: &[HostPurchase]) -> Option<String> {
    let hosts = action.then.plan.host_count();
    let earlier_hosts = hosts.saturating_sub(bought.iter().map(HostPurchase::hosts).sum());
    let is_new = action.fixes().any(|fix| matches!(fix, Fix::Witness { .. } | Fix::ReplaceTwoNode));
    (!is_new && resets_quorum_device(&action.then.plan, earlier_hosts, false)).then(|| {
        format!("{REMOVE_QUORUM_DEVICE}. {}", after_device_removal(!hosts.is_multiple_of(2)))
    })
}

/// Warns that VMs with preferred owners may move when a host returns to service.
fn failback_warning(plan: &Plan) -> Option<String> {
    let has_preferences =
        plan.vms.iter().any(|vm| !vm.preferred_owners.is_empty() && vm.failback != Some(false));
    (has_preferences && !uses_pacemaker(plan))
        .then(|| "With failback, VMs move to their preferred hosts at once.".to_owned())
}

/// Warns about moves that interrupt a VM, may time out, or are blocked by resource stickiness.
fn for_moves(action: &Action, relocation: &PlacementChange) -> Option<String> {
    let (plan, cluster, moves) =
        (&action.then.plan, &relocation.cluster, relocation.moves.as_ref()?);
    let overruns = timeout::overruns(plan, &action.then.assessment.migration);
    let (mut interrupted, mut may_time_out) = (Vec::new(), Vec::new());
    for step in moves.steps.iter().chain(&moves.stuck) {
        let mut groups = cluster
            .unit(step.unit)
            .vms
            .iter()
            .map(|vm| action.then.assessment.cluster.vms[*vm].group);
        let names = match step.time.way {
            MoveMethod::Start => continue,
            MoveMethod::Live
                if groups.any(|group| overruns.iter().any(|overrun| overrun.group == group)) =>
            {
                &mut may_time_out
            }
            MoveMethod::Live => continue,
            _ => &mut interrupted,
        };
        let name = unit_name(cluster, step.unit);
        if !names.contains(&name) {
            names.push(name);
        }
    }
    let mut sentences = Vec::from_iter(failback_note(cluster, &moves.steps));
    sentences.extend(crate::report::passages::preparation_steps(cluster, &moves.steps, 6));
    if !interrupted.is_empty() {
        sentences
            .push(format!("This interrupts {}, which cannot migrate live.", list(interrupted, 6)));
        if plan.pacemaker_configuration().is_some_and(|config| !config.orders.is_empty()) {
            sentences.push(
                "Pacemaker also restarts any VM that is ordered after a restarted one.".to_owned(),
            );
        }
    }
    let mut resources = plan.pacemaker_configuration().into_iter().flat_map(|config| config.vms());
    if resources.any(|vm| vm.stickiness >= INFINITY) {
        sentences.push(
            "Lower resource-stickiness to 100000 during the move, because INFINITY prevents it."
                .to_owned(),
        );
    }
    if !may_time_out.is_empty() {
        sentences.push(format!(
            "Live migration may time out for {}, so raise the timeout first.",
            list(may_time_out, 6)
        ));
        sentences.push(timeout::consequence(plan).to_string());
    }
    sentences.extend(uneven_load(action, relocation));
    (!sentences.is_empty()).then(|| sentences.join(" "))
}
