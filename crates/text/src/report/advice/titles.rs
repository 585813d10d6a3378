//! The title of a fix that has several steps, or one with a long instruction.

use headroom_analysis::advice::fixes::{Action, Cost, Fix, HostPurchase};
use headroom_analysis::capacity::memory_sizes::nominal;
use headroom_model::base::words::{capitalized, counted, list, vms};
use headroom_model::model::AccessKind;
use headroom_model::settings::choices::Choice;
use headroom_model::units::excerpt;

use super::move_steps::moved_vms;
use super::steps::{Source, new_hosts};
use crate::report::proposal::has_automated_drs;
use crate::report::reason::rule;

/// The most phrases in the title of a free fix.
const MAX_PHRASES: usize = 3;

/// What stands for the phrases that a long title leaves out.
pub(super) const FURTHER_CHANGES: &str = "make further changes";

/// Joins a phrase for each kind of step, a purchase first. Of many, only the first and the last remain, unless that
/// could hide a purchase or a risk. Alternatives differ in the last.
pub(super) fn title<'a>(action: &Action, sources: impl Iterator<Item = Source<'a>>) -> String {
    let is_purchase = |source: &Source| match source {
        Source::Fix(fix) => fix.cost() == Cost::Purchase,
        Source::Balancer(_) => false,
    };
    let (purchases, others): (Vec<_>, Vec<_>) = sources.partition(is_purchase);
    let (mut phrases, sources) = (Vec::new(), purchases.into_iter().chain(others));
    for source in sources {
        let phrase = step_phrase(action, source);
        if !phrases.contains(&phrase) {
            phrases.push(phrase);
        }
    }
    if action.is_free() && phrases.len() > MAX_PHRASES {
        phrases.drain(1..phrases.len() - 1);
        phrases.push(FURTHER_CHANGES.to_owned());
    }
    // A comma separates the next step from the size of a host, which has its own "and".
    if let [first, _] = &mut phrases[..]
        && first.contains(" and ")
    {
        first.push(',');
    }
    capitalized(&list(phrases, usize::MAX))
}

/// One step in a few words.
pub(super) fn step_phrase(action: &Action, source: Source) -> String {
    match source {
        Source::Balancer(_) if has_automated_drs(&action.then.plan) => "add DRS rules".to_owned(),
        Source::Balancer(_) => "turn off the balancer".to_owned(),
        Source::Fix(Fix::Buy(bought)) => format!("buy {}", new_hosts(&action.then.plan, bought)),
        Source::Fix(fix) => fix_phrase(fix),
    }
}

/// Whether the phrase of a fix has everything that one needs in order to make it.
pub(super) fn is_complete_phrase(fix: &Fix) -> bool {
    match fix {
        Fix::AddMemoryTo { hosts, .. } => hosts.len() <= 2,
        Fix::Move(moved) => moved_vms(moved).is_none_or(|vms| vms > 2),
        _ => matches!(
            fix,
            Fix::EnableHa
                | Fix::EnableHostMonitoring
                | Fix::AddMemory(_)
                | Fix::AddGpus { .. }
                | Fix::Buy(_)
                | Fix::SetScheduler(_)
                | Fix::AutomateDrs
                | Fix::Protect(_)
                | Fix::EqualizeVotes
                | Fix::InstallPreferences(_)
        ),
    }
}

pub(super) fn fix_phrase(fix: &Fix) -> String {
    let hosts = |bought: &[HostPurchase]| {
        let hosts = counted(bought.iter().map(HostPurchase::hosts).sum(), "host", "hosts");
        match bought {
            [only] => format!("{hosts} of {}", nominal(only.like.memory)),
            _ => hosts,
        }
    };
    let phrase = match fix {
        Fix::EnableHa | Fix::ProtectVms => "enable HA",
        Fix::EnableHostMonitoring => "enable host monitoring",
        Fix::RestoreHosts { .. } | Fix::Return(_) => "return hosts to service",
        Fix::AwaitRebuild(_) | Fix::RepairVolumes(_) => "let the storage rebuild",
        Fix::RepairStorage(_) => "repair the storage",
        Fix::LowerMinHealthy(_) => "lower the health check's minHealthy",
        Fix::CorrectFinding(_) => "correct the import's findings",
        Fix::SetScheduler(mode) => {
            // The key starts with the product, and the rest is that product's own name for the mode.
            let key = mode.word().key;
            return match key.split_once('-').unwrap_or(("", key)) {
                ("pacemaker", name) => format!("set the placement strategy to {name}"),
                (_, name) => format!("set the HA scheduler to {name}"),
            };
        }
        Fix::InstallPreferences(_) => "set preferred failover hosts",
        Fix::RestrictToDisks(_) => "keep VMs with their disks",
        Fix::RaisePriority(names) => {
            return format!("raise the restart priority of {}", vms(names.len() as u64));
        }
        Fix::AddMemory(memory) => return format!("add {memory} to each host"),
        Fix::AddMemoryTo { hosts, memory } => {
            return match &hosts[..] {
                [host] => format!("add {memory} to {}", excerpt(host)),
                [first, second] => {
                    format!("add {memory} each to {} and {}", excerpt(first), excerpt(second))
                }
                _ => format!("add {memory} to each of {} hosts", hosts.len()),
            };
        }
        Fix::ReduceVcpus { vms: names, .. } => {
            return format!("reduce the vCPUs of {}", vms(names.len() as u64));
        }
        Fix::ProvideAccess(gap) => match gap.kind() {
            Some(AccessKind::Network) => "add missing networks",
            Some(AccessKind::Image) => "eject ISO images",
            Some(AccessKind::Device) => "remove devices",
            _ => "put VMs on shared storage",
        },
        Fix::ShareDisks(_) | Fix::ShareAccess(_) => "let other hosts run VMs that are tied to one",
        Fix::HardenRules(_) => "make soft rules mandatory",
        Fix::ReplaceTwoNode => "add a quorum device",
        Fix::AddMonitors(_) => "add Ceph monitors",
        Fix::EnlargeControlPlane(_) => "add control-plane nodes",
        Fix::AddWitnessNode => "add a witness node",
        Fix::AddDiskSpace(_) => "add disk space",
        Fix::AutomateDrs => "fully automate DRS",
        Fix::LeaveDown { vms: names, .. } | Fix::LeaveBoundDown { vms: names, .. } => {
            return format!("accept that {} can stay down", vms(names.len() as u64));
        }
        Fix::MeasureCpu | Fix::LimitCpu(_) | Fix::LimitCpuByLoad(_) | Fix::AcceptCpuRatio(_) => {
            "check the CPU load"
        }
        Fix::ConfirmLabels(_) => "specify where VMs may run",
        Fix::ConfirmActiveMemory => "check the active memory",
        Fix::ConfirmSiteStorage
        | Fix::ConfirmMirror
        | Fix::ConfirmDiskSpace
        | Fix::ConfirmProtection(_) => "confirm the storage",
        Fix::SupplyInput(_) => "import what is missing",
        Fix::Inspect { .. } => "check the import's findings",
        Fix::RemoveOvercommit | Fix::ConfirmDatastores | Fix::ConfirmVersion(_) => {
            "correct the plan"
        }
        Fix::Witness { .. } => "add a witness",
        Fix::EqualizeVotes => "give each host one vote",
        Fix::AddTieBreaker => "add a Ceph tie-breaker",
        Fix::ThirdPlace | Fix::DataWitnessElsewhere => "put the witness in another location",
        Fix::Move(moved) => match moved_vms(moved) {
            Some(number) => return format!("move {}", vms(number)),
            None => "place the VMs as proposed",
        },
        Fix::Protect(protection) => {
            return format!("change the data protection to {}", protection.word().phrase);
        }
        Fix::KeepCopiesApart(_) => "separate the copies of the data",
        Fix::MirrorStorage => "mirror the storage between the rooms",
        Fix::ConfirmThirdPlace => "confirm the location of the witness",
        Fix::ConfirmSupport => "confirm the vendor's support",
        Fix::AddGpus { gpus, spares_others } => {
            return format!("add {}", super::hosts::added_gpus(*gpus, *spares_others));
        }
        Fix::StorageElsewhere(_) => "move the storage to another location",
        Fix::Settle { code, .. } => return format!("meet readiness check {code}"),
        Fix::HostsVote => "change the quorum mode",
        Fix::LinkSpeed(_) => "upgrade the storage network",
        Fix::SharedDisk(..) => "change the shared disks",
        Fix::KeepApart(_) => "add anti-affinity rules",
        Fix::PatchSafely => "patch fewer hosts simultaneously",
        Fix::BuyLater { month, bought } => {
            return format!("buy {} before month {month}", hosts(bought));
        }
        Fix::Buy(bought) => return format!("buy {}", hosts(bought)),
        Fix::Enlarge { month: Some(month), .. } | Fix::AddDrives { month: Some(month), .. } => {
            return format!("add disk space before month {month}");
        }
        Fix::Enlarge { .. } | Fix::AddDrives { .. } => "add disk space",
        Fix::Lift(lifted) => return format!("remove {}", rule(lifted)),
    };
    phrase.to_owned()
}
