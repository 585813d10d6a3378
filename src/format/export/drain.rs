//! The script that empties hosts and puts them into maintenance.

use super::commands::{Runbook, Task, VmName};
use super::steps;
use crate::base::words::list;
use crate::what_if::WhatIf;
use headroom_text::report::what_if::interrupted_vms;

/// The steps are the user's consent to each interruption, the single moves, and the maintenance command.
pub(super) fn runbook(result: &WhatIf) -> Runbook {
    let hosts = &result.request().emptied;
    let automatic_count =
        result.steps.as_ref().map_or(0, |steps| steps.single_and_automatic().1.len());
    let mut runbook = steps::runbook(result.checked(), purpose(result), automatic_count);
    runbook.retires_hosts = !result.request().retired.is_empty();
    runbook.rebooted = result
        .rebooted()
        .iter()
        .map(|vm| VmName::new(&result.plan, &result.after.cluster, *vm))
        .collect();
    // The platform would attempt a move that is predicted to fail, and might then stop the VM.
    let moves = std::mem::take(&mut runbook.tasks).into_iter().map(Task::manual_if_refused);
    let (automatic, single): (Vec<Task>, Vec<Task>) =
        moves.partition(|task| matches!(task, Task::Move(step) if step.is_automatic));
    runbook.tasks.extend(interruptions(result));
    runbook.tasks.extend(single.into_iter().chain(automatic));
    runbook.tasks.extend(hosts.iter().cloned().map(Task::Drain));
    runbook
}

fn purpose(result: &WhatIf) -> Vec<String> {
    let request = result.request();
    let [emptied, retired] =
        [&request.emptied, &request.retired].map(|hosts| list(hosts.iter().cloned(), usize::MAX));
    if retired.is_empty() {
        return vec![format!("This script empties {emptied} for maintenance.")];
    }
    vec![
        format!("This script empties {emptied}."),
        format!("Afterward, remove {retired} from the cluster yourself."),
    ]
}

/// The step that names every VM that is stopped, saved or rebooted.
fn interruptions(result: &WhatIf) -> Option<Task> {
    let [shut_down, interrupted] =
        [result.shut_down.clone(), interrupted_vms(result)].map(|vms| list(vms, usize::MAX));
    let mut sentences = Vec::new();
    if !shut_down.is_empty() {
        sentences.push(format!("Shut down {shut_down}, which cannot migrate. Use the cluster manager for a VM that it protects."));
    }
    if !interrupted.is_empty() {
        sentences.push(format!("The next steps save or restart {interrupted}. Make sure that this interruption is acceptable now."));
    }
    (!sentences.is_empty()).then(|| Task::Manual(sentences.join(" ")))
}
