//! The Import notes tab, which lists the findings that affect a check and the other import
//! warnings.

use headroom_model::base::sorting::inserted;
use std::collections::BTreeSet;

use headroom_model::base::Status;
use headroom_model::base::code::HA_IS_OFF;
use headroom_model::base::sorting::sort_by_key;
use headroom_model::base::words::{counted, list, verb};
use headroom_model::model::{CheckKind, ImportNote, NoteResult};
use headroom_model::settings::choices::Choice;
use yew::prelude::*;

use super::{label_questions, search};
use crate::browser::dom::pick_files;
use crate::kit::{Card, Icon, empty_state, icon, sends};
use crate::page::{Page, Target};
use crate::report::warning::Warning;
use crate::state::{Action, Edit, Field};

const NO_EFFECT: &str = "No import note affects the status";

/// The Import notes tab.
pub fn notes(page: Page<'_>) -> Html {
    let notes = &page.model.plan().import_notes;
    let stored = page.model.import_warnings().map_or(&[][..], |warnings| &warnings[..]);
    let warnings = &Vec::from_iter(stored.iter().map(|text| Warning::decode(text)));
    let mut open_notes: Vec<(usize, &ImportNote)> = notes.iter().enumerate().collect();
    open_notes.retain(|(_, note)| note.result != NoteResult::Read);
    sort_by_key(&mut open_notes, |(_, note)| note.result != NoteResult::Failed);
    let duplicates_note =
        |warning: &Warning| open_notes.iter().any(|(_, note)| warning.is_source_of(note));
    // An import records that HA is off in the policy, not in a note, so list that separately.
    let is_imported = page.model.plan().is_imported() || !warnings.is_empty();
    let is_ha_off = is_imported && page.model.plan().policy.ha_enabled == Some(false);
    let is_about_ha = |warning: &Warning| is_ha_off && warning.code == Some(HA_IS_OFF.into());
    let other_warnings =
        warnings.iter().filter(|warning| !duplicates_note(warning) && !is_about_ha(warning));
    let other_warnings: Vec<&Warning> = other_warnings.collect();
    let finding_count = open_notes.len() as u64 + u64::from(is_ha_off);
    let questions_card = label_questions::card(page);
    let findings_card = if finding_count > 0 {
        let title = format!(
            "{} {} the status",
            counted(finding_count, "note", "notes"),
            verb(finding_count, "affect")
        );
        html! {
            <Card {title} subtitle="Such notes are saved with the cluster, and are part of its links and reports.">
                <ul class="note-list">
                    { for is_ha_off.then(|| ha_off_item(page)) }
                    { for open_notes.iter().map(|(index, open_note)| note(page, *index, open_note, warnings)) }
                </ul>
            </Card>
        }
    } else if questions_card.is_some() {
        Html::default()
    } else if !is_imported {
        let import_button = html! {
            <button type="button" class="primary" onclick={|_| pick_files()}>{ Icon::Upload.html() }{ "Choose files…" }</button>
        };
        let text = "The hosts and VMs that you entered are assumed to be complete. Import an \
                    inventory to confirm them.";
        empty_state(Icon::Upload, "No import notes", text, import_button)
    } else if other_warnings.is_empty() {
        empty_state(Icon::Report, NO_EFFECT, &completeness_sentence(notes), Html::default())
    } else {
        html! { <Card title={NO_EFFECT} class="item-card" subtitle={completeness_sentence(notes)} /> }
    };
    html! {
        <>
            { search(page) }
            { findings_card }
            { for questions_card }
            if !other_warnings.is_empty() {
                <Card title="Other notes from the import"
                    subtitle="Assumptions and warnings at the time of the import. They are stored in this browser only.">
                    <ul class="note-list">{ for other_warnings.into_iter().map(warning_item) }</ul>
                </Card>
            }
        </>
    }
}

/// A sentence that lists the parts of the inventory that were imported completely.
fn completeness_sentence(notes: &[ImportNote]) -> String {
    let mut checks: BTreeSet<CheckKind> = inserted(notes.iter().map(|note| note.check));
    // A finding that the user has resolved keeps its text.
    checks.retain(|check| !notes.iter().any(|note| note.check == *check && note.text.is_some()));
    if checks.is_empty() {
        return String::new();
    }
    let subjects = checks.into_iter().map(|check| match check {
        CheckKind::Inventory => "the hosts and VMs".to_owned(),
        CheckKind::Rules => "the placement rules".to_owned(),
        other => format!("the {} settings", other.word().phrase),
    });
    format!("The import read {} completely.", list(subjects, 8))
}

/// Returns `(advice, link text, link target)` for resolving any note about this check.
fn resolution(check: CheckKind) -> (&'static str, &'static str, Target) {
    let setting = |path| Target::Field(Field::Setting(path));
    match check {
        CheckKind::Rules => (
            "Look up the rules in your cluster, and add those that are missing.",
            "Open the affinity rules",
            Target::View("affinity"),
        ),
        CheckKind::Storage => (
            "Check the storage of these VMs in your cluster, and correct the inventory.",
            "Open the storage settings",
            Target::View("plan/storage"),
        ),
        CheckKind::Quorum => (
            "Check the votes and the witness in your cluster, and correct the settings.",
            "Open the quorum settings",
            setting("policy.witness"),
        ),
        CheckKind::Ha => (
            "Check the HA configuration of your cluster, and correct the inventory.",
            "Open the HA setting",
            setting("policy.haEnabled"),
        ),
        CheckKind::Restart => (
            "Check how your cluster restarts VMs, and correct the settings.",
            "Open the policy",
            Target::View("plan/policy"),
        ),
        CheckKind::Capacity | CheckKind::Cpu | CheckKind::Inventory => (
            "Import a complete export, or correct the hosts and VMs by hand.",
            "Open the VMs",
            Target::View("plan/vms"),
        ),
    }
}

fn ha_off_item(page: Page<'_>) -> Html {
    let setting = Target::Field(Field::Setting("policy.haEnabled"));
    html! {
        <li>
            { icon(Status::Broken) }
            <div>
                <h3>{ "The HA check fails" }</h3>
                <p>{ "HA is off, so no VM restarts after a host failure." }</p>
                <p class="soft">{ "Enable HA in your cluster, and then here. " }{ page.link_to(setting, "Open the HA setting") }</p>
            </div>
        </li>
    }
}

/// Renders a note with its effect, advice and a button to resolve it. `index` is its position in
/// the plan's findings.
fn note(page: Page<'_>, index: usize, note: &ImportNote, warnings: &[Warning]) -> Html {
    let check = note.check.word().label;
    let (tone, effect) = match note.result {
        NoteResult::Failed => (Status::Broken, format!("The {check} check fails")),
        _ if note.limits_to_dram() => (Status::Unknown, "The VMs must fit in DRAM".to_owned()),
        _ => (Status::Unknown, format!("The {check} check cannot be confirmed")),
    };
    let finding = note.full_text_or(match note.result {
        NoteResult::Failed => "The imported inventory shows a fault.",
        NoteResult::NotExported => "The export lacks information that this check needs.",
        _ => "Part of the export could not be used.",
    });
    let (general_advice, link, target) = resolution(note.check);
    let specific_advice =
        warnings.iter().find(|warning| warning.is_source_of(note)).map(|warning| warning.action);
    let advice = specific_advice.filter(|advice| !advice.is_empty()).unwrap_or(general_advice);
    html! {
        <li>
            { icon(tone) }
            <div>
                <h3>{ effect }{ for note.code.map(|code| html! { <small>{ format!("E{code}") }</small> }) }</h3>
                <p>{ finding.to_owned() }</p>
                <p class="soft">{ advice.to_owned() }{ " " }{ page.link_to(target, link) }</p>
            </div>
            <button type="button" title="Ends its effect on the check, until an update finds other facts"
                onclick={sends(page.dispatch, Action::Edit(Edit::ResolveNote(index)))}>{ "Mark as resolved" }</button>
        </li>
    }
}

/// Renders a warning, with its problem code if it has one.
fn warning_item(warning: &Warning) -> Html {
    let text = format!("{} {}", warning.cause, warning.action);
    let code = warning.code.map(|code| format!("E{code}")).unwrap_or_default();
    html! { <li>{ Icon::Info.html() }<p>{ text }</p><small>{ code }</small></li> }
}
