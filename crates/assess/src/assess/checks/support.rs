//! Checks a plan against what its platform and its storage support.
//!
//! Invariant: a documented limit fails a check. A limit or a feature without a source leaves it unconfirmed, until
//! the plan confirms it.

use headroom_model::base::words::{counted, vms};
use headroom_model::edit::rooms::survives_one_room;
use headroom_model::model::{CheckKind, HostGroup, Plan, PlatformId, Power, StorageKind, VmGroup};
use headroom_model::settings::EffectivePolicy;
use headroom_model::settings::choices::Choice;
use headroom_model::units::DiskSpace;
use headroom_solver::cluster::MIN_DRIVES;

use super::{Check, CheckState};

const CONFIRM: &str = "Check that with your vendor, then set policy.supportConfirmed.";

/// The failed and unconfirmed findings about a plan. The detail of each is what to do.
pub fn findings(plan: &Plan) -> Vec<Check> {
    let findings = [gpu_restart(plan), two_rooms(plan), room_fencing(plan), drives(plan)];
    let is_open = |check: &Check| {
        check.state == CheckState::Fail || plan.policy.support_confirmed != Some(true)
    };
    findings.into_iter().flatten().filter(is_open).collect()
}

/// Combines a check with the findings of its kind. Those come first, because no other change cures them.
pub(super) fn apply(findings: &[Check], check: Check) -> Check {
    let own = findings.iter().filter(|finding| finding.kind == check.kind).cloned();
    match own.reduce(Check::worst_of) {
        Some(finding) => finding.worst_of(check),
        None => check,
    }
}

/// What HA must have to restart the VMs of a lost room, such as `watchdog fencing`.
pub fn needed_fencing(plan: &Plan) -> Option<&'static str> {
    plan.platform.room_fencing().value.filter(|_| survives_one_room(plan))
}

/// The most raw capacity in one host, if the storage has such a limit.
///
/// Source: Microsoft, "Storage Spaces Direct hardware requirements", which also has the other limits of the drives.
pub fn max_raw_per_host(plan: &Plan) -> Option<DiskSpace> {
    let terabytes = if plan.platform == PlatformId::HyperV2016 { 100 } else { 400 };
    (plan.storage_kind() == StorageKind::StorageSpacesDirect)
        .then(|| DiskSpace::from_gigabytes(terabytes * 1_000))
}

fn failed(kind: CheckKind, finding: String, action: &str) -> Check {
    Check::new(kind, CheckState::Fail, finding).and(action)
}

fn unconfirmed(kind: CheckKind, finding: String) -> Check {
    Check::new(kind, CheckState::Unconfirmed, finding).and(CONFIRM)
}

fn gpu_restart(plan: &Plan) -> Option<Check> {
    let restart = plan.platform.gpu_support().restart;
    if restart.value && restart.verified {
        return None;
    }
    // An import has its own finding about GPUs that it could not count.
    let has_gpu = |vm: &VmGroup| if restart.verified { vm.has_gpu() } else { vm.gpu_parts > 0 };
    let affected =
        plan.vms.iter().filter(|vm| has_gpu(vm) && vm.power == Power::Running && vm.restarts());
    let number: u64 = affected.map(|vm| u64::from(vm.count)).sum();
    if number == 0 || EffectivePolicy::from_plan(plan).tolerate.value == 0 {
        return None;
    }
    let (name, affected) = (plan.platform_facts().name, vms(number));
    if !restart.verified {
        let finding =
            format!("It is not known whether HA restarts the {affected} with a GPU on {name}.");
        return Some(unconfirmed(CheckKind::Ha, finding));
    }
    let alternative = if plan.platform.is_windows() {
        "Upgrade to Windows Server 2025"
    } else {
        "Let the applications fail over by themselves"
    };
    Some(failed(
        CheckKind::Ha,
        format!("HA cannot restart the {affected} with a GPU on {name}."),
        &format!("{alternative}, or set highlyAvailable to false to accept that they stay down."),
    ))
}

fn two_rooms(plan: &Plan) -> Option<Check> {
    // Several pools can each stay in one room.
    if !survives_one_room(plan) || !plan.pools.is_empty() {
        return None;
    }
    let (kind, name) = (plan.storage_kind(), plan.platform_facts().name);
    let support = plan.platform.room_support(kind);
    let subject = match kind {
        StorageKind::Nutanix => "A Nutanix cluster".to_owned(),
        kind => format!("On {name}, a cluster with {}", kind.word().phrase),
    };
    if let Some(obstacle) = support.obstacle {
        let finding = format!("{subject} cannot span two rooms.");
        return Some(failed(CheckKind::Storage, finding, obstacle.value));
    }
    let limit = support.hosts_per_room?;
    let in_site = |site: &str| {
        let hosts = plan.hosts.iter().filter(|host| host.site.as_deref() == Some(site));
        hosts.map(|host| u64::from(host.count)).sum::<u64>()
    };
    let most = plan.sites().into_iter().map(in_site).max()?;
    (most > limit.value.into()).then(|| {
        let hosts = counted(limit.value.into(), "host", "hosts");
        if limit.verified {
            let finding = format!("{subject} can have at most {hosts} in each room, not {most}.");
            failed(CheckKind::Storage, finding, "Use fewer and larger hosts, or several clusters.")
        } else {
            let finding = format!("{subject} may not support more than {hosts} in each room.");
            unconfirmed(CheckKind::Storage, finding)
        }
    })
}

fn room_fencing(plan: &Plan) -> Option<Check> {
    (!plan.platform.room_fencing().verified && survives_one_room(plan)).then(|| {
        let finding = format!(
            "It is not known whether {} restarts the VMs of a room that it cannot reach to fence.",
            plan.platform_facts().name
        );
        unconfirmed(CheckKind::Ha, finding)
    })
}

/// Too few drives in a host, or too much space.
fn drives(plan: &Plan) -> Option<Check> {
    let max_raw = max_raw_per_host(plan)?;
    let exceeded = |limit: String, action| {
        let finding = format!("On {}, Storage Spaces Direct {limit}.", plan.platform_facts().name);
        Some(failed(CheckKind::Storage, finding, action))
    };
    let min_drives = if plan.platform == PlatformId::AzureLocal { 2 } else { MIN_DRIVES };
    let drives = |host: &HostGroup| host.drives.or(plan.storage.drives);
    let raw = |host: &HostGroup| {
        let specified = drives(host).zip(host.drive_size.or(plan.storage.drive_size));
        specified.map(|(count, size)| size.times(count.into())).or(plan.storage.raw)
    };
    if let Some(few) =
        plan.hosts.iter().filter_map(drives).find(|count| (1..min_drives).contains(count))
    {
        let limit =
            format!("needs at least {min_drives} data drives in each host, and these have {few}");
        return exceeded(limit, "Use more and smaller drives.");
    }
    if let Some(much) = plan.hosts.iter().filter_map(raw).find(|raw| *raw > max_raw) {
        let limit = format!("supports at most {max_raw} in a host, and these would have {much}");
        return exceeded(limit, "Spread the space over more hosts.");
    }
    let totals = plan.hosts.iter().filter_map(|host| Some(raw(host)?.times(host.count.into())));
    let (total, max_pool) = (totals.fold(DiskSpace::default(), DiskSpace::plus), max_raw.times(10));
    if total <= max_pool {
        return None;
    }
    let limit = format!("supports a pool of at most {max_pool}, and this one would have {total}");
    exceeded(limit, "Divide the VMs among several clusters.")
}
