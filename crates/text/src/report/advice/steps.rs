//! The sentences for the steps and fixes of a recommended action.
//!
//! An action has two lists of parts, `steps` (such as purchases and moves) and `fixes` (such as
//! enabling HA). Its `plan` already contains all of them, and `then` is that plan's evaluation. The
//! number passed to `list` limits how many items are named.

use super::super::quorum::{independent_location, witness};
use super::super::reason::rule;
use super::super::storage::{ADD_WITNESS, separate_copies_advice};
use super::hosts::{host_size, list_locations};
use super::move_steps::move_instruction;
use super::side_effects;
use crate::advice::change::sites_of_last;
use crate::advice::fixes::{Action, Fix, HostPurchase, SettingChange, Step};
use crate::base::words::{counted, list};
use crate::model::{ImportNote, Plan, member_name};
use crate::settings::choices::Choice;
use crate::units::{DiskSpace, excerpt};
use crate::validate::pool_display_name;

/// Returns the instruction for each part of an action in order, with its effect on running VMs.
pub fn sentences(action: &Action) -> Vec<String> {
    describe(action, true)
}

/// Like [`sentences`], but omits the instructions that a list of plan changes already shows. All
/// side effects remain.
pub fn notes(action: &Action) -> Vec<String> {
    describe(action, false)
}

/// Builds the sentences in execution order: any check to run first, early fixes, steps, late fixes.
///
/// An instruction is *listed* if a list of plan changes also shows it.
fn describe(action: &Action, include_listed: bool) -> Vec<String> {
    let (late_fixes, early_fixes): (Vec<&Fix>, Vec<&Fix>) =
        action.fixes.iter().partition(|part| part.comes_last());
    let [before, after] = side_effects::for_action(action);
    let mut sentences = Vec::from_iter(before);
    for part in early_fixes {
        sentences.extend(describe_fix(action, part, include_listed));
    }
    for part in &action.steps {
        sentences.extend(describe_step(action, part, include_listed));
    }
    for part in late_fixes {
        sentences.extend(describe_fix(action, part, include_listed));
    }

    // The closing side effect joins the last entry, so that it is not an instruction of its own.
    let last = join_sentences(sentences.pop(), after);
    sentences.extend(last);
    sentences
}

fn describe_fix(action: &Action, part: &Fix, include_listed: bool) -> Option<String> {
    let is_listed = matches!(
        part,
        Fix::EnableHa | Fix::InstallPreferences(_) | Fix::RaisePriority(_) | Fix::AddMemory(_)
    );
    let instruction = (include_listed || !is_listed).then(|| fix(part));
    join_sentences(instruction, side_effects::for_fix(&action.plan, part))
}

fn describe_step(action: &Action, part: &Step, include_listed: bool) -> Option<String> {
    let is_listed = match part {
        Step::Move(relocation) => relocation.moves.is_some(),
        other => matches!(other, Step::Buy(_) | Step::Return(_) | Step::Settle { .. }),
    };
    let instruction = (include_listed || !is_listed).then(|| step(action, part));
    join_sentences(instruction, side_effects::for_step(action, part))
}

fn join_sentences(instruction: Option<String>, effect: Option<String>) -> Option<String> {
    instruction.into_iter().chain(effect).reduce(|first, second| format!("{first} {second}"))
}

/// The instruction for a fix.
pub fn fix(fix: &Fix) -> String {
    fix.instruction()
}

/// The instruction for a step.
fn step(action: &Action, step: &Step) -> String {
    let (plan, quorum_after) = (&action.plan, &action.then.answers.ground.quorum);
    let location_count = quorum_after.location_count();
    match step {
        Step::Witness { .. }
            if plan.import_notes.iter().any(ImportNote::is_about_failed_witness) =>
        {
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
                let drives = counted((*count).into(), "drive", "drives");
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
fn describe_purchase(purchase: &HostPurchase) -> String {
    let hosts =
        format!("{} of {}", counted(purchase.hosts(), "host", "hosts"), host_size(&purchase.like));
    match list_locations(&purchase.domains).as_str() {
        "" => hosts,
        locations => format!("{hosts} ({locations})"),
    }
}
