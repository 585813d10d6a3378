//! The script that empties hosts and puts them into maintenance.

use headroom_analysis::what_if::WhatIf;
use headroom_analysis::what_if::prerequisites::Prerequisite;
use headroom_model::base::words::list;
use headroom_text::report::proposal::status_line;
use headroom_text::report::what_if::instructions::{after_moves, first_step};
use headroom_text::report::what_if::maintenance_mode::{evacuates_vsan, removal, start_command};
use headroom_text::report::what_if::{reboot_warning, same_generation};

use super::commands::{Departure, Runbook, Task, VmName};
use super::steps;

/// The steps are those of the answer: the prerequisites, the single moves, and the maintenance command.
pub(super) fn runbook(result: &WhatIf) -> Runbook {
    let automatic_count =
        result.steps.as_ref().map_or(0, |steps| steps.single_and_automatic().1.len());
    let mut runbook = steps::runbook(result.checked(), purpose(result), automatic_count);
    runbook.notes.extend(reboot_status(result));
    runbook.notes.extend(same_generation(result));
    runbook.maintenance_command = start_command(result);
    runbook.rebooted = result
        .rebooted()
        .iter()
        .map(|vm| VmName::new(&result.plan, &result.after.cluster, *vm))
        .collect();
    // The platform would attempt a move that is predicted to fail, and might then stop the VM.
    let moves = std::mem::take(&mut runbook.tasks).into_iter().map(Task::manual_if_refused);
    let (automatic, single): (Vec<Task>, Vec<Task>) =
        moves.partition(|task| matches!(task, Task::Move(step) if step.is_automatic));
    let prerequisites = result.prerequisites();
    runbook.tasks.extend(reboot_warning(result, &emptied_hosts(result)).map(Task::Manual));
    runbook.tasks.extend(prerequisites.iter().filter_map(|step| manual_step(result, step)));
    runbook.tasks.extend(single);
    runbook.tasks.extend(after_moves(result).iter().map(|step| Task::Manual(step.text())));
    runbook.tasks.extend(automatic);
    for host in &result.request().emptied {
        let departure = match result.request().emptied_for_good.contains(host) {
            false => Departure::Temporary,
            true if evacuates_vsan(&result.plan) => Departure::PermanentWithVsan,
            true => Departure::Permanent,
        };
        runbook.tasks.push(Task::Drain(host.clone(), departure));
    }
    runbook
}

/// The status while the drained hosts reboot, if that is worse than after the drain.
fn reboot_status(result: &WhatIf) -> Option<String> {
    let after = result.checked().after().status;
    let summary = result.during_reboot.as_ref().filter(|summary| summary.status < after)?;
    Some(status_line("while a drained host reboots", summary))
}

fn emptied_hosts(result: &WhatIf) -> String {
    list(result.request().emptied.iter().cloned(), usize::MAX)
}

fn purpose(result: &WhatIf) -> Vec<String> {
    let emptied = emptied_hosts(result);
    match removal(result) {
        Some(removal) => vec![format!("This script empties {emptied}."), removal.text()],
        None => vec![format!("This script empties {emptied} for maintenance.")],
    }
}

/// The step at which the script waits for the administrator, if a prerequisite needs one.
fn manual_step(result: &WhatIf, prerequisite: &Prerequisite) -> Option<Task> {
    Some(Task::Manual(match prerequisite {
        // Every script has these with its moves.
        Prerequisite::Prepare(..) => return None,
        Prerequisite::AcceptInterruption(vms) => format!(
            "The next steps save or restart {}. Make sure that this interruption is acceptable now.",
            list(vms.iter().cloned(), usize::MAX)
        ),
        Prerequisite::ShutDown(..) | Prerequisite::ShutDownForRule(_) => {
            let text = first_step(result, prerequisite)?.text();
            format!("{text} Use the cluster manager for a VM that it protects.")
        }
        _ => first_step(result, prerequisite)?.text(),
    }))
}
