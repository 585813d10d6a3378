//! The sentences for the steps and fixes of a recommended action.
//!
//! An action has two lists of parts, `steps` (such as purchases and moves) and `fixes` (such as
//! enabling HA). Its `plan` already contains all of them, and `then` is that plan's evaluation. The
//! number passed to `list` limits how many items are named.

use headroom_analysis::advice::change::{added_raw_space, sites_of_last};
use headroom_analysis::advice::fixes::{Action, Fix, HostPurchase, SettingChange, Step};
use headroom_assess::assess::checks::words::generated_size;
use headroom_model::base::words::{counted, list, vms};
use headroom_model::edit::names::{members, vm_labels};
use headroom_model::model::{
    HostGroup, ImportNote, Plan, PlatformId, Priority, VmGroup, member_name,
};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{DiskSpace, excerpt};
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
    Step(&'a Step),
}

/// The instruction for a fix, in the terms of the changed plan.
pub(super) fn fix_in_plan(plan: &Plan, part: &Fix) -> String {
    match part {
        Fix::RaisePriority(names) => {
            format!("Give {} a high restart priority.", raised_vms(plan, names))
        }
        Fix::ProtectVms if plan.platform.is_same_product(PlatformId::Vsphere8) => {
            "Set the VM restart priority to a value other than Disabled.".to_owned()
        }
        _ => fix(part),
    }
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

/// The instruction for a fix.
pub fn fix(fix: &Fix) -> String {
    fix.instruction()
}

/// The instruction for a step.
pub(super) fn step(action: &Action, step: &Step) -> String {
    let (plan, quorum_after) = (&action.plan, &action.then.answers.ground.quorum);
    let location_count = quorum_after.location_count();
    match step {
        Step::Witness { .. } if plan.findings().any(ImportNote::is_about_failed_witness) => {
            "Repair the cluster's witness.".to_owned()
        }
        Step::Witness { kind, is_elsewhere } => {
            format!("Add {}.", witness(*kind, is_elsewhere.then_some(location_count)))
        }
        Step::ThirdPlace => format!(
            "Move the witness to {}, or specify that it is already there.",
            independent_location(location_count)
        ),
        Step::Return(groups) => {
            let groups = groups.iter().filter_map(|index| plan.hosts.get(*index));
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
        Step::Move(relocation) => move_instruction(relocation),
        Step::StorageElsewhere(pools) => {
            let names = list(pools.iter().map(|index| pool_display_name(plan, *index)), 3);
            let subject = match pools.len() {
                1 => "it is",
                _ => "they are",
            };
            let location = independent_location(location_count);
            format!("Move {names} to {location}, or specify that {subject} already there.")
        }
        Step::DataWitnessElsewhere => ADD_WITNESS.to_owned(),
        Step::KeepCopiesApart(unit) => separate_copies_advice(*unit),
        Step::Protect(protection) => {
            format!("Change the data protection to {}.", protection.word().phrase)
        }
        Step::Settle { remedy, .. } => (*remedy).to_owned(),
        Step::Mend(change) => describe_setting_change(plan, change),
        Step::BuyLater { month, bought: purchases } => format!(
            "With growth, the cluster misses its target in month {month}. Buy {}{} before then.",
            list(purchases.iter().map(describe_purchase), 2),
            sites_clause(plan, purchases)
        ),
        Step::Buy(purchases) => format!(
            "Buy {}{}.",
            list(purchases.iter().map(describe_purchase), 2),
            sites_clause(plan, purchases)
        ),
        Step::Enlarge { month, pools } => {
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
        Step::AddDrives { month, pools } => {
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
        Step::Lift(dropped_rule) => format!("Remove {}.", rule(dropped_rule)),
    }
}

/// Describes a change of a setting.
fn describe_setting_change(plan: &Plan, change: &SettingChange) -> String {
    let services = |indices: &[usize]| {
        let services = indices.iter().filter_map(|index| plan.services.get(*index));
        list(services.map(|service| excerpt(&service.name)), 3)
    };
    match change {
        SettingChange::HostsVote => {
            "Change the quorum mode from disk only to node majority.".to_owned()
        }
        SettingChange::LinkSpeed(speed) => format!(
            "Upgrade the storage network to {speed}, or specify that it already has that speed."
        ),
        SettingChange::SharedDisk(disk, indices) => {
            format!("Change the shared disk of {} to {}.", services(indices), disk.word().phrase)
        }
        SettingChange::KeepApart(indices) => format!(
            "Add an anti-affinity rule for the VMs of {}{}.",
            if indices.len() > 1 { "each of " } else { "" },
            services(indices)
        ),
        SettingChange::PatchSafely => {
            "Patch fewer hosts simultaneously. Clear that setting to patch one at a time."
                .to_owned()
        }
    }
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
