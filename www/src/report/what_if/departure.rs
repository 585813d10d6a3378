//! View data for hosts that fail, are drained or are retired.

use headroom_analysis::what_if::WhatIf;
use headroom_analysis::what_if::step_times::leading_move_count;
use headroom_assess::assess::checks::Summary;
use headroom_model::model::{CheckKind, Priority};
use headroom_output::export::what_if_script;
use headroom_solver::cluster::VmIndex;
use headroom_text::report::FailureModel;
use headroom_text::report::change::ChangeLine;
use headroom_text::report::what_if::headlines::{Headline, answer, name_list};
use headroom_text::report::what_if::instructions::{Instruction, assumed_placement_note};
use headroom_text::report::what_if::maintenance_mode::departure_instructions;
use headroom_text::report::what_if::reboot_warning;
use serde::{Deserialize, Serialize};

use super::board::board_after;
use crate::report::board_view::{Arrival, BoardView};
use crate::report::worst_failure::UNKNOWN_ORDER;
use crate::shared::Shared;

/// How hosts leave the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DepartureKind {
    Fail,
    Drain,
    Retire,
}

/// The result and the required steps when hosts leave the cluster.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Departure {
    pub event: DepartureKind,
    pub headline: Headline,
    /// Warnings to show before the first step.
    pub cautions: Vec<String>,
    pub steps: Vec<Instruction>,
    /// The script of the steps, if it would run any command.
    pub script: Option<String>,
    /// Where the VMs run after a failure, before any step.
    pub prediction: Option<Shared<BoardView>>,
    /// A sentence on the start order, if that is unknown.
    pub order_note: Option<String>,
    /// Whether the plan specifies the host of every VM.
    pub is_placement_known: bool,
    /// Where they run after the steps, if every VM then does.
    pub board: Option<Shared<BoardView>>,
    /// The status of the cluster after the steps and during a reboot, as `(title, summary)` pairs.
    pub risks: Vec<(String, Summary)>,
    /// The running VMs of low priority, with their memory and host.
    pub low_priority: Vec<ChangeLine>,
}

impl Departure {
    /// Describes a what-if in which the hosts with these labels leave.
    pub fn new(
        result: &WhatIf,
        event: DepartureKind,
        hosts: &[String],
        prediction: Option<BoardView>,
    ) -> Departure {
        let hosts = name_list(hosts);
        let moved = result.steps.iter().flat_map(|steps| {
            let units =
                steps.moves.steps.iter().map(|step| steps.assessment.cluster.unit(step.unit));
            units.flat_map(|unit| unit.vms.iter().copied())
        });
        let reboot_warnings = reboot_warning(result, &hosts).into_iter();
        Departure {
            event,
            headline: answer(result),
            cautions: assumed_placement_note(result).into_iter().chain(reboot_warnings).collect(),
            steps: departure_instructions(result),
            script: what_if_script(result)
                .filter(|_| event != DepartureKind::Fail || leading_move_count(result) > 0),
            order_note: (prediction.is_some() && result.before.simulator.assumes_start_order())
                .then(|| UNKNOWN_ORDER.to_owned()),
            prediction: prediction.map(Shared::new),
            is_placement_known: result.is_placement_known(),
            board: result
                .is_possible()
                .then(|| board_after(&result.plan, &result.after, moved, Arrival::Moved)),
            risks: risks(result, event, &hosts),
            low_priority: low_priority_vms(result, event),
        }
    }

    /// The answer and the steps as plain text.
    pub fn ticket_text(&self) -> String {
        let Headline { lead, rest, reason, .. } = &self.headline;
        let mut lines = vec![format!("{lead} {rest}"), reason.clone()];
        lines.extend(self.cautions.iter().cloned());
        lines.extend(
            (1..).zip(&self.steps).map(|(number, step)| format!("{number}. {}", step.text())),
        );
        lines.extend(
            self.risks.iter().map(|(title, summary)| {
                format!("{title}: {}. {}", summary.label, summary.headline)
            }),
        );
        lines.join("\n") + "\n"
    }
}

fn risks(result: &WhatIf, event: DepartureKind, hosts: &str) -> Vec<(String, Summary)> {
    if !result.is_possible() {
        return Vec::new();
    }
    let after = &result.after;
    let counted = || after.counted_summary(&result.plan);
    let main_risk = match event {
        // The plan's target may be more or less than one failure.
        DepartureKind::Fail => (
            format!("If another {} fails", FailureModel::from_cluster(&after.cluster).noun(1)),
            after.summary_with_target(&result.plan, 1),
        ),
        DepartureKind::Drain => (format!("With {hosts} drained"), counted()),
        DepartureKind::Retire => (format!("Without {hosts}"), counted()),
    };
    if result.during_reboot.as_ref().is_some_and(|reboot| reads_alike(reboot, &main_risk.1)) {
        return vec![(format!("With {hosts} drained or rebooting"), main_risk.1)];
    }
    let reboot_risk =
        result.during_reboot.clone().map(|summary| ("During the reboot".to_owned(), summary));
    [main_risk].into_iter().chain(reboot_risk).collect()
}

/// Whether two summaries would give the same card.
fn reads_alike(a: &Summary, b: &Summary) -> bool {
    (a.status, &a.headline) == (b.status, &b.headline)
        && a.checks.iter().all(|check| b.state(check.kind) == check.state)
}

/// Lists the running low-priority VMs that could be stopped after a host failure. Empty unless
/// capacity is short, now or after another failure.
fn low_priority_vms(result: &WhatIf, event: DepartureKind) -> Vec<ChangeLine> {
    let cluster = &result.after.cluster;
    if event != DepartureKind::Fail
        || result.after.uncounted_summary().state(CheckKind::Capacity).is_acceptable()
    {
        return Vec::new();
    }
    let all_vms = (0..).map(VmIndex).zip(&cluster.vms);
    let candidates = all_vms.filter(|(_, vm)| vm.priority == Priority::Low && !vm.is_stopped);
    let lines = candidates.filter_map(|(index, vm)| {
        let memory = result.plan.vms.get(vm.group)?.memory.assigned();
        let detail = format!("{memory} on {}", cluster.host_label(vm.home?));
        Some(ChangeLine::new(cluster.vm_name(index), detail))
    });
    lines.collect()
}
