//! Compares values learned from migration logs with the previous values, in a table and a chart.

use std::time::Duration;

use crate::base::words::counted;
use crate::chart::Drawing;
use crate::chart::drawing::{Tone, legend};
use crate::chart::ranges::{Bar, ranges};
use crate::migration::calibration::{
    Calibration, LoggedMigration, find_vm_group, learn, total, with_vm_names,
};
use crate::migration::{Environment, goodput, ranges};
use crate::model::{Plan, VmGroup};
use crate::report::blocks::{Block, Table, TextSection};
use crate::report::migration::{measure, with_range};
use crate::settings::priors::UncertainInput;
use crate::settings::ranges::Range;
use crate::units::{count, duration, excerpt};

/// The chart shows at most this many logged migrations.
const MAX_CHART_ROWS: usize = 16;

const NO_LOG: &str = "No completed live migration was found in this text. Use a Proxmox VE task log, \
                      the output of “virsh domjobinfo VM --completed”, Hyper-V events, vCenter events \
                      or tasks, or the nova-compute log.";
const ONLY_TIMES: &str = "These logs contain durations or downtimes, but not the amount of data transferred. Provide at least \
 three migrations of VMs in this plan whose memory differs by more than 1 GiB.";

/// Describes the values learned from the logs, and returns the plan with them applied. The plan is
/// `None` if nothing could be learned.
pub fn learned(plan: &Plan, logged: &[LoggedMigration]) -> (TextSection, Option<Plan>) {
    let named = with_vm_names(plan, logged);
    let logged = named.as_slice();
    let learned = learn(plan, logged);
    if learned.is_empty() {
        let sentence = match logged {
            [] => NO_LOG,
            _ => ONLY_TIMES,
        };
        let tool = plan.platform_facts().move_tool;
        let command = measure::command(tool, UncertainInput::Orchestration);
        let command =
            command.map(|command| format!("Collect logs on this platform with: {command}"));
        return (TextSection::new(sentence.to_owned(), command), None);
    }
    let (updated_plan, matched_vms) = learned.apply_to(plan);
    let has_bytes_sent = logged.iter().any(|entry| entry.sent.is_some());
    let mut blocks = vec![Block::Table(comparison_table(
        plan,
        &learned,
        (matched_vms, has_bytes_sent),
    ))];
    blocks.extend(comparison_chart(&updated_plan, logged).map(Block::Picture));
    let migrations = counted(logged.len() as u64, "migration", "migrations");
    let text = TextSection {
        headline: format!("Found {migrations} in the logs."),
        blocks,
    };
    (text, Some(updated_plan))
}

/// Tabulates learned and previous values. `matched_vms` counts the logged VMs that are in the plan,
/// and `has_bytes_sent` is whether the logs include the amount transferred.
fn comparison_table(
    plan: &Plan,
    learned: &Calibration,
    (matched_vms, has_bytes_sent): (usize, bool),
) -> Table {
    let network = Environment::from_plan(plan).network;
    let mut rows = Vec::new();
    if let Some(rate) = learned.rate {
        rows.push(vec![
            "Transfer rate per migration".to_owned(),
            rate.to_string(),
            goodput::alone(&network).to_string(),
        ]);
    }
    if let Some(setup) = learned.setup {
        rows.push(vec![
            "Setup time".to_owned(),
            duration(setup),
            duration(network.setup.value),
        ]);
    }
    if let Some(resume) = learned.resume {
        rows.push(vec![
            "Resume time".to_owned(),
            duration(resume),
            duration(network.resume.value),
        ]);
    }
    if !learned.in_use.is_empty() {
        rows.push(vec![
            "Memory in use".to_owned(),
            format!(
                "{} for {} ({} in this plan)",
                if has_bytes_sent {
                    "measured"
                } else {
                    "as assumed"
                },
                counted(learned.in_use.len() as u64, "VM", "VMs"),
                count(matched_vms as u64)
            ),
            "a share of assigned memory".to_owned(),
        ]);
    }
    let headers = ["Value", "Learned", "Previous"];
    Table::new("Values learned from the logs", headers, rows)
}

/// Charts each logged migration against the prediction with the learned values.
fn comparison_chart(plan: &Plan, logged: &[LoggedMigration]) -> Option<Drawing> {
    let environment = Environment::from_plan(plan);
    let lanes = logged.iter().take(MAX_CHART_ROWS).filter_map(|entry| {
        let measured = total(entry)?;
        let vm = match entry.memory {
            Some(memory) => VmGroup {
                memory_in_use: entry.sent,
                ..VmGroup::new(&entry.vm, memory, 1)
            },
            None => find_vm_group(plan, &entry.vm)?.clone(),
        };
        let predicted = ranges::live(&environment, &vm)?.total;
        let bar = |tone, range: Range, label: &str| Bar {
            tone,
            range,
            title: format!("{label} {}", with_range(&range)),
        };
        let bars = vec![
            Some(bar(Tone::Work, predicted, "predicted")),
            Some(bar(Tone::Bad, Range::exact(measured), "logged")),
        ];
        Some((excerpt(&entry.vm), duration(measured), bars))
    });
    let lanes: Vec<_> = lanes.collect();
    let longest = logged
        .iter()
        .filter_map(total)
        .max()
        .unwrap_or(Duration::ZERO);
    (!lanes.is_empty()).then(|| Drawing {
        title: "Predicted and logged migration times".to_owned(),
        caption: format!("The longest migration took {}.", duration(longest)),
        rows: ranges(&lanes),
        legend: legend([
            (Tone::Work, "bar: predicted with the learned values"),
            (Tone::Bad, "dot: logged"),
        ]),
    })
}
