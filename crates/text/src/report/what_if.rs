//! Describes the result of a what-if scenario in sentences and tables.

mod cautions;
pub mod headlines;
pub mod instructions;
pub mod maintenance_mode;
mod new_hosts;
mod sizes;

use headroom_analysis::advice::fixes::Action;
use headroom_analysis::advice::moves::{Move, MoveMethod};
use headroom_analysis::what_if::prerequisites::Prerequisite;
use headroom_analysis::what_if::{NewVmHosts, Steps, WhatIf};
use headroom_assess::assess::checks::Summary;
use headroom_migration::mobility::Preparation;
use headroom_model::base::words::{counted, list};
use headroom_model::units::{count, duration, excerpt};

use super::advice::FixText;
use super::blocks::{Block, Table, TextSection};
use super::brief::follows_from_capacity;
use super::migration::answer::slowest_move;
use super::passages::{method, preparation_clause};
use super::words::{host_counts, unit_name};
pub use cautions::same_generation;
use instructions::Instruction;

/// Maximum number of VMs that a sentence names.
const MAX_NAMES: usize = 4;

/// More equal new VMs than this are counted by host.
const MAX_LISTED_VMS: usize = 10;

fn names(vms: &[String]) -> String {
    list(vms.iter().map(|name| excerpt(name)), MAX_NAMES)
}

/// The answer to the question that the changes ask, and its reason.
pub fn headline(result: &WhatIf) -> String {
    headlines::answer(result).text()
}

/// Describes the CPU shortage because of which the answer advises against the changes.
pub fn overload(result: &WhatIf) -> Option<String> {
    result.caused_cpu_shortage().map(super::cpu_capacity::shortage_sentence)
}

/// The prerequisites of the changes, each as a clause that follows "if you".
pub fn conditions(result: &WhatIf) -> Vec<String> {
    result.prerequisites().iter().map(|prerequisite| clause(result, prerequisite)).collect()
}

/// The steps beyond the changes themselves, in the same form. They include the remedy.
pub fn further_steps(result: &WhatIf) -> Vec<String> {
    let prerequisites = result.further_prerequisites();
    let clauses = prerequisites.iter().map(|prerequisite| clause(result, prerequisite));
    result.remedy().map(remedy_clause).into_iter().chain(clauses).collect()
}

/// The title of a fix is an instruction, so it starts with a verb.
fn remedy_clause(fix: &Action) -> String {
    let title = FixText::new(fix).title;
    let mut letters = title.chars();
    letters.next().map(|first| first.to_ascii_lowercase()).into_iter().chain(letters).collect()
}

fn clause(result: &WhatIf, prerequisite: &Prerequisite) -> String {
    let names =
        |all: &[String]| sizes::by_size(result.original(), all).unwrap_or_else(|| names(all));
    match prerequisite {
        Prerequisite::Provide(need) => new_hosts::clause(need, MAX_NAMES),
        Prerequisite::SetUpQuorumDevice { is_odd } => {
            let algorithm = if *is_odd { " with the “lms” algorithm" } else { "" };
            format!("set up the quorum device again{algorithm}")
        }
        Prerequisite::RaiseTimeout(vms) => format!("raise the migration timeout of {}", names(vms)),
        Prerequisite::Prepare(step @ Preparation::DisconnectDevice, devices) => {
            preparation_clause(*step, &list(devices.iter().cloned(), MAX_NAMES))
        }
        Prerequisite::Prepare(preparation, vms) => preparation_clause(*preparation, &names(vms)),
        Prerequisite::LowerPoolTarget(failures) => {
            format!("lower the pool's ha-host-failures-to-tolerate to {failures}")
        }
        Prerequisite::Move(vms) => format!("move {}", names(vms)),
        Prerequisite::TurnOffFailback(vms) => format!("turn off failback for {}", names(vms)),
        Prerequisite::ChangeConstraints(vms) => {
            format!("change the location constraints or the stickiness of {}", names(vms))
        }
        Prerequisite::Ban(bans) => {
            let bans = bans.iter().map(|(vm, host)| format!("{} from {host}", excerpt(vm)));
            format!("ban {}", list(bans, MAX_NAMES))
        }
        Prerequisite::Start(vms) => format!("start {}", names(vms)),
        Prerequisite::AcceptInterruption(vms) => {
            format!("accept an interruption of {}", names(vms))
        }
        Prerequisite::ReplaceMonitors(hosts) => {
            format!("first replace the Ceph monitor on {}", names(hosts))
        }
        Prerequisite::ShutDown(_, vms) | Prerequisite::ShutDownForRule(vms) => {
            format!("shut down {}", names(vms))
        }
        Prerequisite::ShutDownController => "shut down the controller VM last".to_owned(),
        Prerequisite::RelocateStopped(vms) => format!("relocate the powered-off {}", names(vms)),
        Prerequisite::RelocateTemplates(_) => "relocate the templates".to_owned(),
        Prerequisite::PlaceNewVms => new_vms_clause(result),
        Prerequisite::AcceptMemoryUse(target) => {
            format!("accept memory use above the plan's target of {target} of the installed memory")
        }
        Prerequisite::KeepRunning => "keep the drained hosts running".to_owned(),
    }
}

/// Where the new VMs must run, if not each can go to the host with the most free memory.
fn new_vms_clause(result: &WhatIf) -> String {
    let by_host = new_vms_by_host(result);
    match (result.new_vm_hosts(), &by_host[..]) {
        (NewVmHosts::EvenSpread, _) => "spread all VMs evenly again".to_owned(),
        (_, [(host, 1)]) => format!("put the new VM on {host}"),
        (_, [(host, _)]) => format!("put the new VMs on {host}"),
        _ => format!(
            "put the new VMs on certain hosts ({})",
            host_counts(by_host.into_iter(), MAX_NAMES)
        ),
    }
}

/// The label of each host that gets new VMs, with their number.
fn new_vms_by_host(result: &WhatIf) -> Vec<(String, u32)> {
    let mut counts = std::collections::BTreeMap::new();
    let added = result.added_with_remedy();
    for (_, host) in &added {
        counts.entry(result.plan.host_index(host)).or_insert((host, 0)).1 += 1;
    }
    counts.into_values().map(|(host, vms)| (result.plan.host_label(host).to_owned(), vms)).collect()
}

/// The host of each new VM or, if there are many of one group, their number on each host.
fn new_vms_table(result: &WhatIf) -> Option<Block> {
    const CAPTION: &str = "Hosts for the new VMs";
    let is_one_group =
        result.plan.vms.last().is_some_and(|group| group.count as usize == result.added.len());
    let table = if is_one_group && result.added.len() > MAX_LISTED_VMS {
        let rows =
            new_vms_by_host(result).into_iter().map(|(host, vms)| vec![host, count(vms.into())]);
        Table::new(CAPTION, ["Host", "New VMs"], rows)
    } else {
        Table::new(
            CAPTION,
            ["VM", "Host"],
            result.added_with_remedy().into_iter().map(|(vm, host)| vec![vm, host]),
        )
    };
    (!result.added.is_empty()).then_some(Block::Table(table))
}

/// The answer, the hosts of the VMs, the steps, and the verdicts before and after.
pub fn what_if(result: &WhatIf) -> TextSection {
    let host_table = |caption: &str, vms: &[(String, String)]| {
        let rows = vms.iter().map(|(vm, host)| vec![vm.clone(), host.clone()]);
        (!vms.is_empty()).then(|| Block::Table(Table::new(caption, ["VM", "Host"], rows)))
    };
    let mut blocks = Vec::from_iter(host_table("Predicted restarts", &result.restarted));
    let (single_moves, automatic) =
        result.steps.as_ref().map(Steps::single_and_automatic).unwrap_or_default();
    let table = |caption: &str, moves: &[Move]| {
        let steps = result.steps.as_ref().filter(|_| !moves.is_empty())?;
        Some(Block::Table(step_table(caption, steps, moves)))
    };
    let note = |step: Instruction| Block::Note(step.text());
    blocks.extend(reboot_warning(result, "the drained hosts").map(Block::Note));
    blocks.extend(instructions::before_moves(result).into_iter().map(note));
    blocks.extend(table(
        &counted(single_moves.len() as u64, "step", "steps, in order"),
        single_moves,
    ));
    if let Some(steps) = &result.steps {
        let manual =
            single_moves.iter().flat_map(|step| instructions::manual_restarts(steps, step));
        blocks.extend(manual.map(Block::Note));
    }
    blocks.extend(instructions::after_moves(result).into_iter().map(note));
    blocks.extend(maintenance_mode::instructions(result).into_iter().map(note));
    blocks.extend(table("Expected moves of the maintenance command", automatic));
    blocks.extend(new_vms_table(result));
    blocks.push(Block::Table(verdict_table(result)));
    for (vm, added) in &result.request().enlarged {
        blocks.push(Block::Note(format!(
            "This assumes that {} uses all of its additional {added}.",
            excerpt(vm)
        )));
    }
    blocks.extend(instructions::assumed_placement_note(result).map(Block::Note));
    TextSection { headline: headline(result), blocks }
}

/// Why the drained hosts must keep running, or else those that were already in maintenance. `hosts`
/// names the drained ones.
pub fn reboot_warning(result: &WhatIf, hosts: &str) -> Option<String> {
    if let Some((others, check)) = &result.needed_in_maintenance {
        let others = list(others.iter().map(|host| excerpt(host).to_string()), 4);
        return Some(format!(
            "Keep {others} running while you reboot {hosts}. If you do not: {}",
            check.finding
        ));
    }
    let check = result.reboot_obstacle.as_ref()?;
    Some(format!("Do not reboot or power off {hosts}. If you do: {}", check.finding))
}

/// What limits the slowest live migration among the steps.
pub fn migration_limit(result: &WhatIf) -> Option<String> {
    let steps = result.steps.as_ref()?;
    let cluster = &steps.assessment.cluster;
    let live = steps.moves.steps.iter().filter(|step| step.time.way == MoveMethod::Live);
    let vms = live.flat_map(|step| &cluster.unit(step.unit).vms);
    slowest_move(&steps.plan, vms.map(|vm| cluster.vms[*vm].group).collect())
}

fn verdict_table(result: &WhatIf) -> Table {
    let mut rows = vec![verdict_row("Before", &result.before.counted_summary(result.original()))];
    if result.is_possible() {
        rows.push(verdict_row("After", &result.after.counted_summary(&result.plan)));
    }
    rows.extend(result.during_reboot.iter().map(|summary| verdict_row("During a reboot", summary)));
    if let Some(fix) = result.remedy() {
        rows.push(verdict_row(
            "With that change",
            &fix.then.assessment.counted_summary(&fix.then.plan),
        ));
    }
    Table::new("What the cluster tolerates", ["When", "Status", "Result"], rows)
}

fn verdict_row(when: &str, summary: &Summary) -> Vec<String> {
    let causes = summary.concerns().filter(|check| !follows_from_capacity(summary, check, true));
    let findings: Vec<&str> = causes.map(|check| check.finding.as_str()).collect();
    let result = if findings.is_empty() { summary.headline.clone() } else { findings.join(" ") };
    vec![when.to_owned(), summary.label.clone(), result]
}

fn step_table(caption: &str, steps: &Steps, moves: &[Move]) -> Table {
    let cluster = &steps.assessment.cluster;
    let rows = moves.iter().map(|step| {
        let action = method(&steps.passages, step);
        let from = match step.time.way {
            MoveMethod::Start => "–".to_owned(),
            _ => cluster.host_label(step.from),
        };
        let time = step.time.total.map_or_else(|| "–".to_owned(), duration);
        vec![
            action.to_owned(),
            unit_name(cluster, step.unit),
            from,
            cluster.host_label(step.to),
            time,
        ]
    });
    Table::new(caption, ["Action", "VM", "From", "To", "Duration"], rows)
}
