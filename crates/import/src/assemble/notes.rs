//! Stores the findings of an import in the plan, so that they decide its checks.

use crate::assemble::selection::Selection;
use crate::base::problem::{Place, Problem};
use crate::base::words::counted;
use crate::facts::{Finding, Origin};
use crate::model::{CheckKind, ImportNote, NoteResult, Plan, Power};
use crate::problems::{Half, Problems, unconfirmed_check};
use crate::report::listed;
use headroom_document::code;

/// The most notes for one check with one result.
const MAX_ALIKE: usize = 5;

/// Problems that fail no requirement, but after which the inventory is not known to be complete.
const NOT_COMPLETE: [u16; 4] = [
    code::NO_ROWS,
    code::UNLISTED_HOST,
    code::UNLISTED_NODE,
    code::LONGER_ROWS,
];

/// How a note about the inventory begins. A later import of that half replaces the note.
fn label(half: Half) -> &'static str {
    match half {
        Half::Hosts => "Host list: ",
        Half::Vms => "VM list: ",
    }
}

/// Removes the notes of an earlier import about the halves that this one replaces.
pub(crate) fn remove_outdated(plan: &mut Plan, replaced: &[Half]) {
    let is_whole = replaced.len() == 2;
    plan.import_notes.retain(|note| {
        let text = note.text.as_deref().unwrap_or_default();
        let mut halves = [Half::Hosts, Half::Vms].into_iter();
        let half = match note.check {
            CheckKind::Rules | CheckKind::Storage | CheckKind::Ha => Some(Half::Vms),
            CheckKind::Quorum => Some(Half::Hosts),
            _ => halves.find(|&half| text.starts_with(label(half))),
        };
        // This import determines again whether the inventory is complete.
        let is_complete = *note == ImportNote::read(CheckKind::Inventory);
        note.is_platform_guess()
            || !(is_whole || is_complete || half.is_some_and(|half| replaced.contains(&half)))
    });
}

/// Reports each issue of the selected hosts and VMs once, with their names.
pub(crate) fn report_findings(selection: &Selection<'_>, problems: &mut Problems) {
    let hosts = selection.hosts.iter();
    let hosts = hosts.map(|(record, _)| (&record.host.name, &record.findings, false));
    report(hosts, Half::Hosts, problems);
    let vms = selection.vms.iter();
    let vms = vms.map(|(record, _)| {
        (
            &record.vm.name,
            &record.findings,
            record.vm.power == Power::Stopped,
        )
    });
    report(vms, Half::Vms, problems);
}

/// Each record has its name, its findings and whether it is powered off.
fn report<'a>(
    records: impl Iterator<Item = (&'a String, &'a Vec<Finding>, bool)>,
    half: Half,
    problems: &mut Problems,
) {
    let mut issues: Vec<(_, Vec<String>)> = Vec::new();
    for (name, findings, is_stopped) in records {
        for (index, finding) in findings.iter().enumerate() {
            let is_alike = |other: &&Finding| other.issue == finding.issue;
            if findings.iter().take(index).any(|other| is_alike(&other)) {
                continue;
            }
            let values = findings.iter().filter(is_alike).map(|one| &*one.value);
            let values: Vec<&str> = values.filter(|value| !value.is_empty()).collect();
            let name = crate::units::shown(name);
            let subject = match values.as_slice() {
                [] => name,
                values => format!("{name} ({})", listed(values)),
            };
            let issue = finding.issue;
            let check = issue
                .note
                .map(|note| note.0)
                .or(unconfirmed_check(issue.code));
            let key = (issue, check.filter(|_| is_stopped));
            match issues.iter_mut().find(|(one, _)| *one == key) {
                Some((_, subjects)) => subjects.push(subject),
                None => issues.push((key, vec![subject])),
            }
        }
    }
    let mark = problems.mark();
    for ((issue, check_if_counted), subjects) in issues {
        let text = counted(subjects.len() as u64, issue.text.0, issue.text.1);
        let cause = format!("{text}: {}.", crate::report::first_few(&subjects));
        let problem = Problem::warning(issue.code, Place::Text, cause, issue.action);
        match check_if_counted {
            Some(check) => problems.push_about_stopped(problem, check),
            None => problems.push_for(Origin::default(), problem, issue.note),
        }
    }
    problems.attribute_to_half(mark, half);
}

/// Adds a note for each problem that affects a check. `only` is the half that was imported alone.
pub(crate) fn add(plan: &mut Plan, problems: &Problems, only: Option<Half>) {
    for reported in problems.grouped() {
        let Some((check, result)) = reported.note else {
            continue;
        };
        let half = reported.half.or(only);
        let label = half.filter(|_| check == CheckKind::Inventory).map(label);
        let text = format!("{}{}", label.unwrap_or_default(), reported.problem.cause);
        plan.import_notes.push(ImportNote {
            code: Some(reported.problem.code.0.into()),
            ..ImportNote::new(check, result, text)
        });
    }
    if problems.has(code::HA_IS_OFF) {
        plan.policy.ha_enabled = Some(false);
    }
    if !NOT_COMPLETE.iter().any(|&code| problems.has(code)) {
        let complete = ImportNote::read(CheckKind::Inventory);
        plan.import_notes.push(complete);
    }
    plan.import_notes = without_repeats(&plan.import_notes);
}

/// Drops repeated notes, and `Read` where another note contradicts it.
fn without_repeats(notes: &[ImportNote]) -> Vec<ImportNote> {
    let label_of = |note: &ImportNote| {
        let text = note.text.as_deref().unwrap_or_default();
        [Half::Hosts, Half::Vms].map(|half| text.starts_with(label(half)))
    };
    let mut kept: Vec<ImportNote> = Vec::new();
    for note in notes {
        let is_worse = |other: &ImportNote| other.check == note.check && other.result > note.result;
        let is_alike = |other: &&ImportNote| {
            (other.check, other.result) == (note.check, note.result)
                && label_of(other) == label_of(note)
        };
        let is_contradicted =
            note.result == NoteResult::Read && note.code.is_none() && notes.iter().any(is_worse);
        let is_full = kept.iter().filter(is_alike).count() >= MAX_ALIKE && note.text.is_some();
        if !(is_contradicted || is_full || kept.contains(note)) {
            kept.push(note.clone());
        }
    }
    kept
}
