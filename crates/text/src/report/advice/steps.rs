//! The instruction for each kind of fix.
//!
//! The number passed to `list` limits how many items are named.

use headroom_analysis::advice::change::{added_raw_space, sites_of_last};
use headroom_analysis::advice::fixes::{Fix, HostPurchase};
use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::words::generated_size;
use headroom_model::base::words::{alternatives, counted, list, vms};
use headroom_model::edit::names::{members, vm_labels};
use headroom_model::model::{
    CheckKind, HostGroup, ImportNote, Plan, PlatformId, Priority, Scheduler, VmGroup, member_name,
};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{CpuRatio, DiskSpace, excerpt, significant};
use headroom_solver::validate::pool_display_name;

use super::super::quorum::{independent_location, witness};
use super::super::reason::rule;
use super::super::storage::{ADD_WITNESS, separate_copies_advice};
use super::hosts::{host_size, list_locations};
use super::move_steps::move_instruction;

/// What a step or a condition stands for.
#[derive(Clone, Copy)]
pub(in crate::report) enum Source<'a> {
    /// Turning off the balancer, which keeps the moves in effect.
    Balancer(&'static str),
    Fix(&'a Fix),
}

/// The VMs that get a high priority in `plan`, by size or by name.
pub(in crate::report) fn raised_vms(plan: &Plan, names: &[String]) -> String {
    priority_by_size(plan, names)
        .unwrap_or_else(|| list(names.iter().map(|name| excerpt(name)), usize::MAX))
}

/// Describes raised priorities by size instead of many or generated names. A raised VM is still
/// named if another of at least its size keeps the default priority.
fn priority_by_size(plan: &Plan, names: &[String]) -> Option<String> {
    const MAX_NAMED: usize = 4;
    let size_of = |vm: &VmGroup| vm.memory.assigned();
    let kept = plan.vms.iter().filter(|vm| vm.restarts() && vm.priority == Priority::Medium);
    let largest_kept = kept.map(size_of).max();
    let (mut sizes, mut smaller) = (Vec::new(), Vec::new());
    for ((vm, _), label) in members(plan).zip(vm_labels(plan)) {
        match names.contains(&label) {
            true if Some(size_of(vm)) > largest_kept => sizes.push(size_of(vm)),
            true => smaller.push(excerpt(&label)),
            false => {}
        }
    }
    if sizes.len() <= MAX_NAMED && names.iter().any(|name| generated_size(name).is_none()) {
        return None;
    }

    let size = *sizes.iter().min()?;
    let large = members(plan).filter(|(vm, _)| size_of(vm) >= size).count();
    let scope = if large > sizes.len() { " with HA and the default priority" } else { "" };
    smaller.push(format!("the {} of {size} or more{scope}", vms(sizes.len() as u64)));
    Some(list(smaller, usize::MAX))
}

/// The instruction for a fix, in the terms of the plan that it leads to and that plan's assessment.
pub fn instruction(fix: &Fix, plan: &Plan, assessment: &Assessment) -> String {
    let location_count = assessment.ground.quorum.location_count();
    let names = |names: &[String]| list(names.iter().map(|name| label(name)), 3);
    let ratio = |limit: &CpuRatio| significant(limit.thousandths() as f64 / 1000.0);
    let services = |indices: &[usize]| {
        let services = indices.iter().filter_map(|index| plan.services.get(*index));
        list(services.map(|service| excerpt(&service.name)), 3)
    };
    match fix {
        Fix::AutomateDrs => "Turn on DRS, and set it to fully automated.".to_owned(),
        Fix::EnableHa => "Enable HA for the cluster.".to_owned(),
        Fix::EnableHostMonitoring => "Enable host monitoring.".to_owned(),
        Fix::ConfirmActiveMemory => {
            "Check that the active memory fits in DRAM after a failure, and mark the import \
             note as resolved."
                .to_owned()
        }
        Fix::ProtectVms if plan.platform.is_same_product(PlatformId::Vsphere8) => {
            "Set the VM restart priority to a value other than Disabled.".to_owned()
        }
        Fix::ProtectVms => "Enable HA for the VMs.".to_owned(),
        Fix::RestoreHosts { hosts, vms } => {
            format!("Return {} to service and start {}.", names(hosts), names(vms))
        }
        Fix::AwaitRebuild(hosts) => format!(
            "Wait until the copies on {} are rebuilt, then set the drives of each \
             absent host to 0 in the plan.",
            names(hosts)
        ),
        Fix::ShareAccess(vms) => format!(
            "Make the storage, networks and devices of {} available on the other hosts. For \
             a datastore, mount it there or move the files to shared storage.",
            all_names(vms)
        ),
        Fix::ProvideAccess(gap) => gap.instruction(),
        Fix::LeaveDown { vms, .. } | Fix::LeaveBoundDown { vms, .. } => staying_down(vms),
        Fix::ConfirmVersion(release) => {
            format!("Check that the cluster has {release} or later.")
        }
        Fix::EnlargeControlPlane(nodes) => format!(
            "Run the control plane on {nodes} hosts if your distribution supports that, or \
             else on separate machines."
        ),
        Fix::AddWitnessNode => "Add a small witness node (an arbiter on OpenShift), which \
             votes with both hosts but runs no VMs."
            .to_owned(),
        Fix::AddMonitors(hosts) => {
            format!("Run a Ceph monitor on {}.", list(hosts.iter().map(|name| excerpt(name)), 7))
        }
        Fix::AddDiskSpace(space) => {
            format!("Free or add {space} of usable space on the shared datastores.")
        }
        Fix::RepairStorage(hosts) => format!(
            "Bring the drives and monitors that are down on {} back, and let the storage recover.",
            names(hosts)
        ),
        Fix::LowerMinHealthy(hosts) => format!(
            "Change the node health check so that it still fences with {} left.",
            counted((*hosts).into(), "healthy host", "healthy hosts")
        ),
        Fix::RepairVolumes(volumes) => format!("Let the repair of {} finish.", names(volumes)),
        Fix::ConfirmProtection(protection) => format!(
            "Check that all data is stored with {}, and enter that as the data protection.",
            protection.word().phrase
        ),
        Fix::ConfirmLabels(names) => format!(
            "Specify whether {} limits where VMs run.",
            list(names.iter().map(|name| format!("“{}”", excerpt(name))), 3)
        ),
        Fix::ConfirmDatastores => {
            "Check that every host mounts the datastores of the arriving VMs.".to_owned()
        }
        Fix::ConfirmDiskSpace => "Enter the type and the drives of the new storage.".to_owned(),
        Fix::Inspect { check, finding } if finding.is_empty() => format!(
            "Check the import note about the {} check on the cluster, and mark it as \
             resolved if it blocks no restart.",
            check.word().phrase
        ),
        Fix::Inspect { finding, .. } => format!(
            "Check this on the cluster, and mark its import note as resolved if it blocks no \
             restart: {finding}"
        ),
        Fix::CorrectFinding(kind) => format!(
            "Correct what the import found for the {} check, and import the cluster again.",
            kind.word().phrase
        ),
        Fix::SupplyInput(CheckKind::Rules) => {
            "Import the cluster again with its placement rules.".to_owned()
        }
        Fix::SupplyInput(CheckKind::Inventory) => {
            "Import a complete export of the cluster.".to_owned()
        }
        Fix::SupplyInput(kind) => format!(
            "Import the cluster again with the information that the {} check lacks.",
            kind.word().phrase
        ),
        Fix::LimitCpu(limit) => format!(
            "Measure the peak CPU load, or keep to {} vCPUs per core after a failure.",
            ratio(limit)
        ),
        Fix::AcceptCpuRatio(limit) => format!(
            "If the measured CPU load allows it, accept up to {} vCPUs per core in the plan.",
            ratio(limit)
        ),
        Fix::SetScheduler(mode) => scheduler_instruction(*mode),
        Fix::RestrictToDisks(count) => format!(
            "Restrict {} to the nodes that have the disks, with strict HA rules.",
            vms(*count as u64)
        ),
        Fix::LimitCpuByLoad(_) => {
            "Lower the CPU load or add hosts, until the measured load fits.".to_owned()
        }
        Fix::MeasureCpu => "Measure the peak CPU load, and enter it.".to_owned(),
        Fix::InstallPreferences(count) => {
            format!("Set a preferred failover host for {}.", vms(*count as u64))
        }
        Fix::RaisePriority(vms) => {
            format!("Give {} a high restart priority.", raised_vms(plan, vms))
        }
        Fix::AddMemory(memory) => format!("Add {memory} of memory to each host."),
        Fix::AddMemoryTo { hosts, memory } => {
            let each = if hosts.len() > 1 { "each of " } else { "" };
            format!("Add {memory} of memory to {each}{}.", all_names(hosts))
        }
        Fix::ShareDisks(vms) => {
            format!("Give {} shared storage and no host devices.", all_names(vms))
        }
        Fix::ReduceVcpus { vms, vcpus } => {
            format!("Reduce {} to {}.", all_names(vms), counted((*vcpus).into(), "vCPU", "vCPUs"))
        }
        Fix::RemoveOvercommit => "Remove the memory overcommit from the plan.".to_owned(),
        Fix::HardenRules(rules) => format!(
            "Make these rules mandatory: {}. To keep them soft, import the CIB, which has \
             their scores.",
            names(rules)
        ),
        Fix::ConfirmSiteStorage => {
            "Enter the storage type and its location. This result is for external storage \
             that survives the loss of any site."
                .to_owned()
        }
        Fix::ConfirmMirror => "Enter whether the storage is mirrored between the rooms.".to_owned(),
        Fix::ConfirmThirdPlace => {
            "Enter where the witness or the storage's tie-breaker runs.".to_owned()
        }
        Fix::ConfirmSupport => {
            "Ask your vendor whether the platform supports this, and enter the answer.".to_owned()
        }
        Fix::MirrorStorage => {
            "Mirror the storage between the rooms, with its tie-breaker in a third location."
                .to_owned()
        }
        Fix::AddGpus { gpus, spares_others } => {
            format!("Add {}.", super::hosts::added_gpus(*gpus, *spares_others))
        }
        Fix::ReplaceTwoNode => "Replace the two_node option with a quorum device.".to_owned(),
        Fix::Witness { .. }
            if plan.import_notes.iter().any(ImportNote::is_about_failed_witness) =>
        {
            "Repair the cluster's witness.".to_owned()
        }
        Fix::Witness { kind, is_elsewhere } => {
            format!("Add {}.", witness(*kind, is_elsewhere.then_some(location_count)))
        }
        Fix::ThirdPlace => format!(
            "Move the witness to {}, or specify that it is already there.",
            independent_location(location_count)
        ),
        Fix::EqualizeVotes => "Give each host one quorum vote.".to_owned(),
        Fix::AddTieBreaker => format!(
            "Add a Ceph tie-breaker monitor in {}, on a small machine without VMs or data. Run \
             two monitors in each of the other two.",
            independent_location(2)
        ),
        Fix::Return(hosts) => {
            let groups = (plan.hosts.iter())
                .filter(|group| hosts.iter().any(|name| group.member(name).is_some()));
            let names = groups.map(|group| match group.count {
                1 => excerpt(&group.name),
                count => format!(
                    "{} starting with {}",
                    counted(count.into(), "host", "hosts"),
                    excerpt(&member_name(&group.name, count, 0))
                ),
            });
            format!("Return {} to service.", list(names, 3))
        }
        Fix::Move(relocation) => move_instruction(relocation),
        Fix::StorageElsewhere(pools) => {
            let names = list(pools.iter().map(|index| pool_display_name(plan, *index)), 3);
            let subject = match pools.len() {
                1 => "it is",
                _ => "they are",
            };
            let location = independent_location(location_count);
            format!("Move {names} to {location}, or specify that {subject} already there.")
        }
        Fix::DataWitnessElsewhere => ADD_WITNESS.to_owned(),
        Fix::KeepCopiesApart(unit) => separate_copies_advice(*unit),
        Fix::Protect(protection) => {
            format!("Change the data protection to {}.", protection.word().phrase)
        }
        Fix::Settle { remedy, .. } => (*remedy).to_owned(),
        Fix::HostsVote => "Change the quorum mode from disk only to node majority.".to_owned(),
        Fix::LinkSpeed(speed) => format!(
            "Upgrade the storage network to {speed}, or specify that it already has that speed."
        ),
        Fix::SharedDisk(disk, indices) => {
            format!("Change the shared disk of {} to {}.", services(indices), disk.word().phrase)
        }
        Fix::KeepApart(indices) => format!(
            "Add an anti-affinity rule for the VMs of {}{}.",
            if indices.len() > 1 { "each of " } else { "" },
            services(indices)
        ),
        Fix::PatchSafely => {
            "Patch fewer hosts simultaneously. Clear that setting to patch one at a time."
                .to_owned()
        }
        Fix::BuyLater { month, bought: purchases } => format!(
            "With growth, the cluster misses its target in month {month}. Buy {} before then.",
            new_hosts(plan, purchases)
        ),
        Fix::Buy(purchases) => format!("Buy {}.", new_hosts(plan, purchases)),
        Fix::Enlarge { month, pools } => {
            let describe_pool = |(index, size): &(usize, DiskSpace)| {
                format!("{} to {size}", pool_display_name(plan, *index))
            };
            let pools = list(pools.iter().map(describe_pool), 3);
            match month {
                None => format!("Enlarge {pools}."),
                Some(month) => format!(
                    "With growth, the disks no longer fit in month {month}. Enlarge {pools} before then."
                ),
            }
        }
        Fix::AddDrives { month, pools } => {
            let describe_pool = |(index, count): &(usize, u32)| {
                let drives = match added_raw_space(plan, *count).filter(|_| *index == 0) {
                    Some(added) => format!("{added} of raw space"),
                    None => counted((*count).into(), "drive", "drives"),
                };
                if plan.pools.is_empty() {
                    format!("{drives} to each storage host")
                } else {
                    format!("{drives} to each host of {}", pool_display_name(plan, *index))
                }
            };
            let drives = list(pools.iter().map(describe_pool), 3);
            match month {
                None => format!("Add {drives}."),
                Some(month) => format!(
                    "With growth, the disks no longer fit in month {month}. Add {drives} before then."
                ),
            }
        }
        Fix::Lift(dropped_rule) => format!("Remove {}.", rule(dropped_rule)),
    }
}

/// The instruction to accept that these VMs are not restarted.
pub(in crate::report) fn staying_down(vms: &[String]) -> String {
    let subject = match vms.len() {
        ..=3 => alternatives(&Vec::from_iter(vms.iter().map(|name| label(name)))),
        _ => format!("each of {}", all_names(vms)),
    };
    format!("Accept that {subject} stays down until its host returns.")
}

fn label(name: &str) -> String {
    if name.trim().is_empty() { "Unnamed VM".to_owned() } else { excerpt(name) }
}

fn all_names(names: &[String]) -> String {
    list(names.iter().map(|name| label(name)), usize::MAX)
}

fn scheduler_instruction(mode: Scheduler) -> String {
    // The key starts with the product, and the rest is that product's own name for the mode.
    let key = mode.word().key;
    match key.split_once('-') {
        Some(("pacemaker", strategy)) => {
            format!("Set Pacemaker's placement-strategy to {strategy}.")
        }
        Some(("proxmox", mode)) => {
            format!("Set the HA scheduler mode to {mode} (crs: ha={mode} in datacenter.cfg).")
        }
        _ => format!("Set the scheduler to {key}."),
    }
}

/// The hosts that some purchases have added to `plan`, with their sizes and locations.
pub(super) fn new_hosts(plan: &Plan, purchases: &[HostPurchase]) -> String {
    list(purchases.iter().map(describe_purchase), 2) + &sites_clause(plan, purchases)
}

/// A trailing clause that assigns the new hosts to sites, which matters if VMs must share a site.
/// Empty if there is only one site, or the purchases already name their fault domains.
fn sites_clause(plan: &Plan, purchases: &[HostPurchase]) -> String {
    let has_domains = purchases.iter().any(|purchase| !purchase.domains.is_empty());
    let sites = sites_of_last(plan, purchases.iter().map(HostPurchase::hosts).sum());
    if has_domains || sites.is_empty() {
        String::new()
    } else {
        format!(", {}", list_locations(&sites))
    }
}

/// Formats a purchase, such as `1 host of 256 GiB and 32 cores (1 in A)`.
pub(in crate::report) fn describe_purchase(purchase: &HostPurchase) -> String {
    // Nobody orders a reserve.
    let size = host_size(&HostGroup { reserve: None, ..purchase.like.clone() });
    let hosts = format!("{} of {size}", counted(purchase.hosts(), "host", "hosts"));
    match list_locations(&purchase.domains).as_str() {
        "" => hosts,
        locations => format!("{hosts} ({locations})"),
    }
}
