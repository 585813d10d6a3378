//! Compares values learned from migration logs with the previous values, and with the logs themselves.

use headroom_migration::calibration::replay::{self, CheckedCalibration};
use headroom_migration::calibration::{Calibration, LoggedMigration, total, with_vm_names};
use headroom_migration::{Environment, goodput};
use headroom_model::base::words::{counted, list};
use headroom_model::model::Plan;
use headroom_model::settings::priors::UncertainInput;
use headroom_model::units::{count, duration, excerpt};

use crate::report::blocks::{Block, Table, TextSection};
use crate::report::migration::{measure, rounded_time};

/// The replay shows at most this many logged migrations.
const MAX_ROWS: usize = 100;

const NO_LOG: &str = "No completed live migration was found in this text. Use a Proxmox VE task log, \
                      the output of “virsh domjobinfo VM --completed”, Hyper-V events, vCenter events \
                      or tasks, ESXi's hostd.log, or the nova-compute log.";
const ONLY_TIMES: &str = "These logs contain durations or downtimes, but not the amount of data transferred. Provide the \
 duration for a large VM of this plan.";

/// Describes the values learned from the logs, and returns the plan with them applied. The plan is
/// `None` if nothing could be learned.
pub fn learned(plan: &Plan, logged: &[LoggedMigration]) -> (TextSection, Option<Plan>) {
    let named = with_vm_names(plan, logged);
    let logged = named.as_slice();
    let checked = replay::check(plan, logged);
    let learned = &checked.accepted;
    let has_bytes_sent = logged.iter().any(|entry| entry.sent.is_some());
    if learned.is_empty() && checked.rejected.is_empty() && !has_bytes_sent {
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
    let values = (!learned.is_empty())
        .then(|| comparison_table([plan, &updated_plan], learned, (matched_vms, has_bytes_sent)));
    let blocks = values
        .into_iter()
        .chain([replay_table([plan, &updated_plan], logged)])
        .map(Block::Table)
        .collect();
    let migrations = counted(logged.len() as u64, "migration", "migrations");
    let mut sentences = vec![format!("Found {migrations} in the logs.")];
    sentences.extend(mismatch_warning(&updated_plan, logged));
    sentences.extend(omissions(&checked, logged));
    let text = TextSection { headline: sentences.join(" "), blocks };
    (text, Some(updated_plan))
}

/// Warns if a plan's times are far from the logs.
#[doc(hidden)]
pub fn mismatch_warning(plan: &Plan, logged: &[LoggedMigration]) -> Option<String> {
    let mismatch = replay::worst_mismatch(plan, &with_vm_names(plan, logged))?;
    let vm = if mismatch.vm.is_empty() { "a VM".to_owned() } else { excerpt(&mismatch.vm) };
    let predicted = mismatch.predicted.map_or("no end".to_owned(), rounded_time);
    Some(format!(
        "The plan is still far from the logs: it predicts {predicted} for {vm}, which took {}. \
         Check the entered link speed and limits, and that VM's memory in use.",
        rounded_time(mismatch.logged)
    ))
}

/// Tabulates learned and previous values. `matched_vms` counts the logged VMs that are in the plan,
/// and `has_bytes_sent` is whether the logs include the amount transferred.
fn comparison_table(
    [plan, updated_plan]: [&Plan; 2],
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
    let speed = Environment::from_plan(updated_plan).network.link_speed.value;
    if speed != network.link_speed.value {
        rows.push(vec![
            "Link speed".to_owned(),
            format!("{speed}, which that rate needs"),
            format!("{} assumed", network.link_speed.value),
        ]);
    }
    if let Some(setup) = learned.setup {
        rows.push(vec!["Setup time".to_owned(), duration(setup), duration(network.setup.value)]);
    }
    if let Some(pauses) = learned.pauses {
        let describe = |pauses: [_; 3]| {
            let [shortest, typical, longest] = pauses.map(duration);
            format!("{typical} (range {shortest}–{longest})")
        };
        rows.push(vec![
            "Pause".to_owned(),
            describe(pauses),
            network.logged_pauses.map_or("calculated".to_owned(), describe),
        ]);
    }
    if !learned.in_use.is_empty() {
        rows.push(vec![
            "Memory in use".to_owned(),
            format!(
                "{} for {} ({} in this plan)",
                if has_bytes_sent { "measured" } else { "as assumed" },
                counted(learned.in_use.len() as u64, "VM", "VMs"),
                count(matched_vms as u64)
            ),
            "a share of assigned memory".to_owned(),
        ]);
    }
    let headers = ["Value", "Learned", "Previous"];
    Table::new("Values learned from the logs", headers, rows)
}

/// The logged times of each migration, and the predictions before and after learning.
fn replay_table(plans: [&Plan; 2], logged: &[LoggedMigration]) -> Table {
    let environments = plans.map(Environment::from_plan);
    let rows = (1..).zip(logged).take(MAX_ROWS).map(|(number, entry)| {
        let [before, after] = [0, 1].map(|position| {
            let vm = replay::planned_vm(plans[position], entry)?;
            replay::predict(&environments[position], entry, &vm)
        });
        let times = [
            total(entry),
            after.map(|times| times.total),
            before.map(|times| times.total),
            entry.downtime,
            after.map(|times| times.downtime),
        ];
        let mut row =
            vec![if entry.vm.is_empty() { format!("Entry {number}") } else { excerpt(&entry.vm) }];
        row.extend(times.map(|time| time.map_or("–".to_owned(), rounded_time)));
        row
    });
    Table::new(
        "Replay of the logs, without disk copies",
        ["VM", "Logged time", "Predicted", "Before learning", "Logged pause", "Predicted pause"],
        rows,
    )
}

/// Explains each value that the logs contain, but that is not applied.
fn omissions(checked: &CheckedCalibration, logged: &[LoggedMigration]) -> Vec<String> {
    let CheckedCalibration { accepted, rejected, .. } = checked;
    let mut values = Vec::from_iter(rejected.rate.map(|rate| format!("a rate of {rate}")));
    values.extend(rejected.setup.map(|setup| format!("a setup time of {}", duration(setup))));
    values.extend(
        rejected.in_use.iter().map(|(vm, memory)| format!("{memory} in use for {}", excerpt(vm))),
    );
    let mut sentences = Vec::new();
    if !values.is_empty() {
        sentences.push(format!(
            "The replay rejects {}, because the plan's values fit better.",
            list(values, 4)
        ));
    }
    if let Some(rate) = logged
        .iter()
        .filter_map(LoggedMigration::rate)
        .max()
        .filter(|_| accepted.rate.or(rejected.rate).is_none())
    {
        sentences.push(format!("The copies show only that the rate is at least {rate}. Add the log of a large VM that uses most of its memory."));
    }
    if accepted.pauses.is_none() && logged.iter().any(|entry| entry.downtime.is_some()) {
        sentences.push("The range of the pause needs at least three migrations.".to_owned());
    }
    sentences
}
