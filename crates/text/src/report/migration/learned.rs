//! Compares values learned from migration logs with the previous values, and with the logs themselves.

mod notes;

use headroom_migration::calibration::screening::screen;
use headroom_migration::calibration::{
    Calibration, LoggedMigration, MigrationLog, find_vm_group, replay, total,
};
use headroom_migration::{Environment, goodput};
use headroom_model::base::words::counted;
use headroom_model::model::Plan;
use headroom_model::settings::priors::UncertainInput;
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::{duration, excerpt};
use serde::{Deserialize, Serialize};

use crate::report::blocks::{Block, Table, TextSection};
use crate::report::migration::{measure, rounded_time};

/// The replay shows at most this many logged migrations.
const MAX_ROWS: usize = 100;

const NO_LOG: &str = "No completed live migration was found in this text. Use a Proxmox VE task log, \
                      the output of “virsh domjobinfo VM --completed”, Hyper-V events, vCenter events \
                      or tasks, ESXi's hostd.log, or the nova-compute log.";
const TOO_SHORT: &str =
    "These migrations are too short to show the transfer rate. Add the log of a large VM.";

/// What some logs show about a plan.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Learned {
    /// The findings, the learned values and the replay.
    pub text: TextSection,
    /// The plan with the learned values. `None` if the logs can be compared with no plan.
    pub plan: Option<Plan>,
    /// The names of the values that were learned, such as “setup time”.
    pub values: Vec<String>,
    /// The logged VMs whose memory is in neither the plan nor the logs.
    pub unsized_vms: Vec<String>,
    /// A warning if the times of the learned plan are far from the logs.
    pub mismatch: Option<String>,
}

/// Learns from the logs, and describes the result.
pub fn learned(plan: &Plan, log: &MigrationLog) -> Learned {
    let screened = screen(plan, &log.migrations);
    let (logged, checked) = (&screened.usable[..], replay::check(plan, &screened));
    let (updated_plan, matched_vms) = checked.accepted.apply_to(plan);
    let rows = comparison_rows([plan, &updated_plan], &checked.accepted, logged, matched_vms);
    let unsized_vms = notes::unsized_vms(&screened);
    let has_result = !rows.is_empty()
        || !checked.rejected.is_empty()
        || checked.rate_range.is_some()
        || logged.iter().any(|entry| entry.sent.is_some());
    let mismatch = has_result.then(|| mismatch_warning(&updated_plan, logged)).flatten();
    let mut sentences = vec![match log.migrations.len() {
        0 => NO_LOG.to_owned(),
        found => format!("Found {} in the logs.", counted(found as u64, "migration", "migrations")),
    }];
    sentences.extend(notes::left_out(plan, log, &screened));
    sentences.extend(notes::unknown_vms(&screened, &unsized_vms));
    let values = rows.iter().map(|row| row[0].to_lowercase()).collect();
    let mut blocks = Vec::new();
    if has_result {
        sentences.extend(notes::overlaps(&checked, logged));
        sentences.extend(mismatch.clone());
        sentences.extend(notes::omissions(&checked, logged));
        let table =
            Table::new("Values learned from the logs", ["Value", "Learned", "Previous"], rows);
        blocks.extend((!table.rows.is_empty()).then_some(Block::Table(table)));
        blocks.push(Block::Table(replay_table([plan, &updated_plan], logged)));
    } else if unsized_vms.is_empty() && !logged.is_empty() {
        sentences.push(TOO_SHORT.to_owned());
    }
    let text = if has_result {
        TextSection { headline: sentences.join(" "), blocks }
    } else {
        let command =
            measure::command(plan.platform_facts().move_tool, UncertainInput::Orchestration);
        TextSection::new(
            sentences.join(" "),
            command.map(|command| format!("Collect logs on this platform with: {command}")),
        )
    };
    Learned { text, plan: has_result.then_some(updated_plan), values, unsized_vms, mismatch }
}

fn mismatch_warning(plan: &Plan, logged: &[LoggedMigration]) -> Option<String> {
    let mismatch = replay::worst_mismatch(plan, logged)?;
    let vm = if mismatch.vm.is_empty() { "a VM".to_owned() } else { excerpt(&mismatch.vm) };
    let predicted = mismatch.predicted.map_or("no end".to_owned(), rounded_time);
    Some(format!(
        "The plan is still far from the logs: it predicts {predicted} for {vm}, which took {}. \
         Check the entered link speed and limits, and that VM's memory in use.",
        rounded_time(mismatch.logged)
    ))
}

/// Each learned value with its name and the previous value. `matched_vms` counts the VMs whose
/// memory in use was learned.
fn comparison_rows(
    [plan, updated_plan]: [&Plan; 2],
    learned: &Calibration,
    logged: &[LoggedMigration],
    matched_vms: usize,
) -> Vec<Vec<String>> {
    let network = Environment::from_plan(plan).network;
    let transport = |plan: &Plan| TransportOption::from_plan(plan).label_on(plan.platform);
    let mut rows = Vec::new();
    let mut add = |name: &str, new: String, old: String| rows.push(vec![name.to_owned(), new, old]);
    if learned.transport.is_some() {
        add(
            "Transport",
            transport(updated_plan).to_owned(),
            format!("{} assumed", transport(plan)),
        );
    }
    if let Some(rate) = learned.rate {
        let mut text = rate.to_string();
        if !TransportOption::offered(plan.platform).is_empty() {
            text += &format!(", only for {}", transport(updated_plan));
        }
        let is_assumed =
            |entry| replay::replayed_vm(plan, entry).is_some_and(|vm| vm.memory_in_use.is_none());
        if logged.iter().all(|entry| entry.sent.is_none()) && logged.iter().any(is_assumed) {
            text += ", with the assumed memory in use";
        }
        add("Transfer rate", text, goodput::alone(&network).to_string());
    }
    let (old, new) =
        (network.link_speed.value, Environment::from_plan(updated_plan).network.link_speed.value);
    if new != old {
        add(
            "Link speed",
            format!("{new} assumed, which that rate needs"),
            format!("{old} assumed"),
        );
    }
    if let Some(setup) = learned.setup {
        add("Setup time", duration(setup), duration(network.setup.value));
    }
    if let Some(pauses) = learned.pauses {
        let describe = |pauses: [_; 3]| {
            let [shortest, typical, longest] = pauses.map(duration);
            format!("{typical} (range {shortest}–{longest})")
        };
        add(
            "Pause",
            describe(pauses),
            network.logged_pauses.map_or("calculated".to_owned(), describe),
        );
    }
    if matched_vms > 0 {
        let was_assumed = learned.in_use.iter().any(|(name, _)| {
            find_vm_group(plan, name).is_some_and(|vm| vm.memory_in_use.is_none())
        });
        let previous = if was_assumed { "a share of assigned memory" } else { "as in the plan" };
        add(
            "Memory in use",
            format!("measured for {}", counted(matched_vms as u64, "VM", "VMs")),
            previous.to_owned(),
        );
    }
    rows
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
        if let Some(sharing) = entry.sharing.filter(|_| entry.is_shared()) {
            row[0] += &format!(" ({:.1} at a time)", sharing.factor()).replace(".0", "");
        }
        row.extend(times.map(|time| time.map_or("–".to_owned(), rounded_time)));
        row
    });
    Table::new(
        "Replay of the logs, without disk copies",
        ["VM", "Logged time", "Predicted", "Before learning", "Logged pause", "Predicted pause"],
        rows,
    )
}
