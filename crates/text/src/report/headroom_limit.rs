//! Explains what would happen to the VMs with one more than the headroom.

use headroom_analysis::advice::headroom::VerifiedHeadroom;
use headroom_assess::assess::addition::HeadroomLimit;
use headroom_assess::assess::checks::{Check, CheckState, LimitingVm, RestartEffect};
use headroom_model::base::words::counted;
use headroom_model::model::{CheckKind, Scheduler};
use headroom_model::settings::choices::Choice;
use headroom_solver::cluster::Dimension;

/// The share of the spare memory that a headroom must use for the sum to count as its limit. Some
/// memory remains on each host in any placement.
const MIN_USED_PERCENT: u64 = 90;

const ONE_MORE: &str = "With one more VM";

/// The sentence that follows the count, if the limit is known.
pub(super) fn limit_sentence(verified: &VerifiedHeadroom) -> Option<String> {
    sentence(verified, if verified.vms == 0 { ONE_MORE } else { "Beyond that" })
}

/// The same for a count that is elsewhere on the screen, unless the memory sum shows the limit.
pub(super) fn unexpected_limit(verified: &VerifiedHeadroom) -> Option<String> {
    let start = match verified.vms {
        0 => ONE_MORE.to_owned(),
        vms => format!("With more than {}", counted(vms.into(), "new VM", "new VMs")),
    };
    sentence(verified, &start).filter(|_| !uses_spare_memory(verified))
}

/// The limit in a few words, such as `limited by CPU`. `None` if the memory sum shows it.
pub(super) fn short_limit(verified: &VerifiedHeadroom) -> Option<String> {
    let limit = match verified.cause()? {
        _ if verified.vms >= verified.spare_vms() => return None,
        HeadroomLimit::DiskSpace => "disk space",
        HeadroomLimit::MemoryTarget(_) => "the memory target",
        HeadroomLimit::OverBudget(_) => return None,
        HeadroomLimit::Check(check) => match check.vm.as_ref().map(|vm| (vm, vm.lacks)) {
            _ if check.kind == CheckKind::Cpu => "CPU",
            Some((_, Some(Dimension::Vcpus | Dimension::Megahertz))) => "CPU",
            Some((_, Some(Dimension::GpuParts))) => "GPUs",
            Some((_, Some(Dimension::Vms))) => "VMs per host",
            _ if uses_spare_memory(verified) || !verified.is_far_below_spare() => return None,
            Some((vm, lacks)) if vm.is_restricted || lacks.is_none() => "a rule",
            _ if is_by_scheduler(check, verified) => "the HA scheduler",
            Some((vm, _)) if vm.is_large => "a large VM",
            _ if check.kind == CheckKind::Restart => "the HA scheduler",
            _ => return None,
        },
    };
    Some(format!("limited by {limit}"))
}

/// Whether the scheduler overfills a host although another one has room.
fn is_by_scheduler(check: &Check, verified: &VerifiedHeadroom) -> bool {
    check.effect == Some(RestartEffect::HostOverloaded) && !verified.fills_every_host()
}

fn uses_spare_memory(verified: &VerifiedHeadroom) -> bool {
    100 * u64::from(verified.vms) >= MIN_USED_PERCENT * u64::from(verified.spare_vms())
}

fn sentence(verified: &VerifiedHeadroom, start: &str) -> Option<String> {
    let after = if verified.target().0 == 0 { "" } else { " after a failure" };
    let effect = match verified.limiting_cpu_targets() {
        (Some(ratio), _) => {
            format!("the cluster would exceed the plan's vCPU-to-core target of {ratio}")
        }
        (_, Some(load)) => format!("the CPU load would exceed the plan's target of {load}{after}"),
        _ => match verified.cause()? {
            HeadroomLimit::Check(check) => match check_effect(check, verified, after) {
                Some(effect) => effect,
                None => {
                    let name = check.kind.word().phrase;
                    return Some(format!(
                        "{start}, the {name} check would not pass. {}",
                        check.finding
                    ));
                }
            },
            HeadroomLimit::OverBudget(check) if verified.is_far_below_spare() => {
                let name = check.kind.word().phrase;
                return Some(format!(
                    "More VMs may fit, but the {name} check could not confirm that."
                ));
            }
            HeadroomLimit::MemoryTarget(target) => {
                format!(
                    "memory use would exceed the plan's target of {target} of the installed memory{after}"
                )
            }
            HeadroomLimit::DiskSpace => {
                return Some(format!("{start}, disk space would run out.{}", free_space(verified)));
            }
            _ => return None,
        },
    };
    Some(format!("{start}, {effect}."))
}

/// A sentence after a space, or nothing if the space was not measured.
fn free_space(verified: &VerifiedHeadroom) -> String {
    verified.limiting_space().map_or_else(String::new, |space| {
        let shared =
            if verified.shares_disk_space() { " (shared with another cluster)" } else { "" };
        format!(
            " There is {} free{shared}, and the average VM uses {}.",
            space.free(),
            space.per_vm()
        )
    })
}

/// Why a check does not pass, as a clause. `None` if only its own finding can explain that.
fn check_effect(check: &Check, verified: &VerifiedHeadroom, after: &str) -> Option<String> {
    let runs_out = |resource: &str| format!("the hosts could run out of {resource}{after}");
    let Some(vm) = &check.vm else {
        return match check.kind {
            CheckKind::Cpu => Some(runs_out("CPU")),
            CheckKind::Restart if uses_spare_memory(verified) => Some(runs_out("memory")),
            CheckKind::Restart => Some("the HA scheduler might not restart every VM".to_owned()),
            _ => None,
        };
    };
    Some(match vm.lacks {
        None => format!("{} might not restart, because only some hosts may run it", name(vm)),
        Some(Dimension::Vcpus | Dimension::Megahertz) => runs_out("CPU"),
        Some(Dimension::Vms) => format!("a host could exceed its maximum number of VMs{after}"),
        Some(Dimension::GpuParts) => runs_out("GPUs"),
        _ if uses_spare_memory(verified) => runs_out("memory"),
        _ if is_by_scheduler(check, verified) => overfilled_host(verified),
        _ => stranded_vm(check, vm, verified, after),
    })
}

fn overfilled_host(verified: &VerifiedHeadroom) -> String {
    let subject = match verified.scheduler() {
        (Scheduler::ProxmoxBasic, true) => "by default Proxmox VE",
        (Scheduler::PacemakerDefault, true) => "by default Pacemaker",
        (scheduler, _) if scheduler.counts_vms() => scheduler.word().phrase,
        _ => return "the HA scheduler could overfill a host when it restarts VMs".to_owned(),
    };
    format!(
        "a failure could overfill a host, because {subject} restarts VMs without looking at free memory"
    )
}

/// Why a VM finds no host, although the hosts together have enough memory.
fn stranded_vm(check: &Check, vm: &LimitingVm, verified: &VerifiedHeadroom, after: &str) -> String {
    let is_special = vm.is_large || vm.is_restricted;
    let host = if vm.is_restricted { "no permitted host" } else { "no host" };
    let lack = match vm.unnamed_gib {
        _ if !is_special => format!("{host} with enough memory for one of the last VMs to restart"),
        Some(_) => format!("{host} with enough memory for {}", name(vm)),
        None => {
            format!(
                "{host} with the {} that {} needs",
                Dimension::Memory.show(vm.memory_kib),
                vm.name
            )
        }
    };
    match (check.kind, check.state) {
        (CheckKind::Restart, CheckState::Unconfirmed) if !verified.has_one_size() => {
            let first = if vm.is_large { "small" } else { "other" };
            format!("{first} VMs could restart first and leave {lack}")
        }
        (CheckKind::Restart, CheckState::Fail) => format!("the HA scheduler could leave {lack}"),
        _ => format!("there could be {lack}{after}"),
    }
}

fn name(vm: &LimitingVm) -> String {
    vm.unnamed_gib.map_or_else(|| vm.name.clone(), |gib| format!("a VM of {gib} GiB"))
}
