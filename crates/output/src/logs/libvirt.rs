//! Reads the output of `virsh domjobinfo VM --completed`, which has no names and no times of day.

use std::time::Duration;

use headroom_migration::calibration::LoggedMigration;
use headroom_model::units::{Memory, seconds};

use super::record::{Outcome, Record};
use super::words::{parse_duration, parse_size};

pub(super) fn read(lines: &[&str]) -> Vec<Record> {
    let fields = lines.iter().filter_map(|line| line.split_once(':'));
    let fields = Vec::from_iter(fields.map(|(name, value)| (name.trim(), value.trim())));
    fields.chunk_by(|_, (name, _)| *name != "Job type").filter_map(job).collect()
}

fn job(fields: &[(&str, &str)]) -> Option<Record> {
    let field = |name| fields.iter().find(|(own, _)| *own == name).map(|(_, value)| *value);
    let memory = |name| parse_size(field(name)?.trim_end_matches("/s"));
    let time = |name| parse_duration(field(name)?);
    let state = field("Job type").filter(|state| *state != "None")?;
    // Saving, dumping and backing up a VM are jobs too.
    if field("Operation").is_some_and(|operation| !operation.contains("migration")) {
        return None;
    }
    let outcome = match state {
        "Completed" if memory("File processed") > Some(Memory::ZERO) => Outcome::Storage,
        "Completed" => Outcome::Completed,
        _ => Outcome::Incomplete,
    };
    let mut migration = LoggedMigration {
        memory: memory("Memory total"),
        sent: memory("Memory processed"),
        total: time("Time elapsed"),
        downtime: time("Total downtime"),
        setup: time("Setup time"),
        ..LoggedMigration::default()
    };
    let LoggedMigration { total, downtime, setup, .. } = migration;
    let outside = setup.map(|setup| setup.saturating_add(downtime.unwrap_or_default()));
    migration.copying = total.zip(outside).and_then(|(total, outside)| total.checked_sub(outside));
    if let Some(transfer) =
        memory("Memory bandwidth").and_then(|bandwidth| transfer_time(&migration, bandwidth))
    {
        // libvirt's “Setup time” covers only QEMU's part of the time outside the transfer.
        migration.setup = total.map(|total| total.saturating_sub(transfer));
        migration.copying = Some(transfer);
    }
    Some(Record { migration, outcome, ..Record::default() })
}

/// The transfer time of a libvirt job, or `None` if the bandwidth contradicts the job's duration.
///
/// QEMU reports the bandwidth of a completed job as the average over its transfer, including the
/// final copy (`migration_calculate_complete` in `migration/migration.c`).
fn transfer_time(job: &LoggedMigration, bandwidth: Memory) -> Option<Duration> {
    let transfer = job.sent?.bytes() / bandwidth.bytes();
    (transfer <= job.total?.as_secs_f64()).then(|| seconds(transfer))
}
