//! Explains which parts of the logs were not learned, and why.

use headroom_migration::calibration::replay::CheckedCalibration;
use headroom_migration::calibration::screening::Screened;
use headroom_migration::calibration::{LoggedMigration, MigrationLog};
use headroom_model::base::words::{counted, list};
use headroom_model::model::Plan;
use headroom_model::settings::transport::TransportOption;
use headroom_model::units::{duration, excerpt};

use crate::report::migration::rounded_time;

fn migrations(number: usize) -> String {
    counted(number as u64, "migration", "migrations")
}

/// Counts the migrations that are left out, for each reason.
pub(super) fn left_out(plan: &Plan, log: &MigrationLog, screened: &Screened) -> Vec<String> {
    let own = TransportOption::from_plan(plan).label_on(plan.platform);
    let counts = [
        (log.incomplete, "that did not complete".to_owned()),
        (log.with_storage, "of storage or of a stopped VM".to_owned()),
        (screened.other_transport.len(), format!("over another transport than the plan's {own}")),
    ];
    let parts = counts.iter().filter(|(number, _)| *number > 0);
    let parts =
        Vec::from_iter(parts.map(|(number, reason)| format!("{} {reason}", migrations(*number))));
    let mut sentences =
        Vec::from_iter((!parts.is_empty()).then(|| format!("Ignored {}.", list(parts, 3))));
    if let Some(origin) = screened.other_platform.iter().find_map(|entry| entry.origin) {
        sentences.push(format!(
            "Ignored {} from {}, because the platform of this plan is {}. Use a log of this cluster, \
             or correct the platform.",
            migrations(screened.other_platform.len()),
            origin.name(),
            plan.platform_facts().name
        ));
    }
    if !screened.too_slow.is_empty() {
        let times = screened.too_slow.iter().map(|entry| {
            format!("{} in {}", excerpt(&entry.vm), rounded_time(entry.total.unwrap_or_default()))
        });
        sentences.push(format!(
            "Ignored {} that took too long for a copy of memory, and probably moved disks too ({}). \
             If the link is that slow, enter its speed first.",
            migrations(screened.too_slow.len()),
            list(times, 3)
        ));
    }
    sentences
}

/// The VMs that the plan lacks, and whose duration shows nothing without their size.
pub(super) fn unsized_vms(screened: &Screened) -> Vec<String> {
    let lacks_size = |name: &&String| {
        let mut entries = screened.usable.iter().filter(|entry| entry.vm == **name);
        entries.any(|entry| entry.total.is_some() && entry.memory.or(entry.sent).is_none())
    };
    screened.unknown_vms.iter().filter(lacks_size).cloned().collect()
}

/// Names the logged VMs that the plan lacks.
pub(super) fn unknown_vms(screened: &Screened, unsized_vms: &[String]) -> Vec<String> {
    let has_sent = |name: &&String| {
        screened.usable.iter().any(|entry| entry.vm == **name && entry.sent.is_some())
    };
    let measured = Vec::from_iter(screened.unknown_vms.iter().filter(has_sent).cloned());
    let sentence = |names: &[String], ending: &dyn Fn(&str) -> String| {
        let [noun, verb, pronoun] =
            if names.len() == 1 { ["VM", "is", "its"] } else { ["VMs", "are", "their"] };
        let listed = list(names.iter().map(|name| excerpt(name)), 5);
        (!names.is_empty())
            .then(|| format!("The {noun} {listed} {verb} not in this plan{}", ending(pronoun)))
    };
    let sentences = [
        sentence(unsized_vms, &|its| {
            format!(". The transfer rate can be learned only with {its} memory size.")
        }),
        sentence(&measured, &|its| format!(", so {its} memory in use changes no estimate.")),
    ];
    sentences.into_iter().flatten().collect()
}

/// Explains how migrations that ran at the same time are used.
pub(super) fn overlaps(checked: &CheckedCalibration, logged: &[LoggedMigration]) -> Option<String> {
    let shared = logged.iter().filter(|entry| entry.is_shared()).count();
    let subject = format!("{} shared the link with others", migrations(shared));
    match checked.rate_range {
        Some([lowest, highest]) => Some(format!(
            "{subject}, which shows only that one alone reaches between {lowest} and {highest}. {} \
             For an exact rate, add the log of a migration that ran alone.",
            match checked.accepted.rate {
                Some(rate) if rate == lowest => "The lower rate replaces the plan's.",
                Some(_) => "The higher rate replaces the plan's.",
                None => "The plan keeps its rate.",
            }
        )),
        None if checked.accepted.rate.is_none() => None,
        None if shared > 0 => {
            Some(format!("{subject}, so the rate comes from those that ran alone."))
        }
        None => {
            logged.iter().all(|entry| entry.sharing.is_none() && entry.sent.is_some()).then(|| {
                "These logs have no times of day, so each migration is assumed to have run alone."
                    .to_owned()
            })
        }
    }
}

/// Explains each value that the logs contain, but that is not applied.
pub(super) fn omissions(checked: &CheckedCalibration, logged: &[LoggedMigration]) -> Vec<String> {
    let CheckedCalibration { accepted, rejected, rate_range, .. } = checked;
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
        .filter(|_| accepted.rate.or(rejected.rate).is_none() && rate_range.is_none())
    {
        sentences.push(format!("The copies show only that the rate is at least {rate}. Add the log of a large VM that uses most of its memory."));
    }
    if accepted.pauses.is_none() && logged.iter().any(|entry| entry.downtime.is_some()) {
        sentences.push("The range of the pause needs at least three migrations.".to_owned());
    }
    sentences
}
