//! The Import notes tab: the findings that affect a check, and the other remarks of the import.

use headroom::base::Status;
use headroom::base::code::HA_IS_OFF;
use headroom::base::sorting::sort_by_key;
use headroom::base::words::{counted, list, verb};
use headroom::model::{CheckKind, ImportNote, NoteResult};
use headroom::settings::choices::Choice;
use yew::prelude::*;

use super::{Target, search};
use crate::browser::page::pick_files;
use crate::kit::{Card, Icon, empty_state, icon, sends};
use crate::page::Page;
use crate::state::{Action, Edit, Field};

const NO_EFFECT: &str = "No import note affects the status";

/// The Import notes tab.
pub fn notes(page: Page<'_>) -> Html {
    let notes = &page.model.plan().import_notes;
    let remarks = page.model.remarks().map_or(&[][..], |all| &all[..]);
    let mut open: Vec<(usize, &ImportNote)> = notes.iter().enumerate().collect();
    open.retain(|(_, note)| note.result != NoteResult::Read);
    sort_by_key(&mut open, |(_, note)| note.result != NoteResult::Failed);
    let is_note = |remark: &String| {
        open.iter()
            .any(|(_, note)| action_in(remark, note).is_some())
    };
    // An import stores this finding in the policy, not in a note.
    let is_imported = !(notes.is_empty() && remarks.is_empty());
    let is_ha_off = is_imported && page.model.plan().policy.ha_enabled == Some(false);
    let is_about_ha = |remark: &String| is_ha_off && remark.starts_with(&format!("E{HA_IS_OFF}"));
    let others = remarks
        .iter()
        .filter(|one| !is_note(one) && !is_about_ha(one));
    let others: Vec<&String> = others.collect();
    let number = open.len() as u64 + u64::from(is_ha_off);
    let first = if number > 0 {
        let title = format!(
            "{} {} the status",
            counted(number, "note", "notes"),
            verb(number, "affect")
        );
        html! {
            <Card {title} subtitle="Such notes are saved with the cluster, and are part of its links and reports.">
                <ul class="note-list">
                    { for is_ha_off.then(|| ha_is_off(page)) }
                    { for open.iter().map(|(at, one)| note(page, *at, one, remarks)) }
                </ul>
            </Card>
        }
    } else if !is_imported {
        let import = html! {
            <button type="button" class="primary" onclick={|_| pick_files()}>{ Icon::Upload.html() }{ "Choose files…" }</button>
        };
        let text = "The hosts and VMs that you entered are assumed to be complete. Import an \
                    inventory to confirm them.";
        empty_state(Icon::Upload, "No import notes", text, import)
    } else if others.is_empty() {
        empty_state(
            Icon::Report,
            NO_EFFECT,
            &completeness(notes),
            Html::default(),
        )
    } else {
        html! { <Card title={NO_EFFECT} class="item-card" subtitle={completeness(notes)} /> }
    };
    html! {
        <>
            { search(page) }
            { first }
            if !others.is_empty() {
                <Card title="Other notes from the import"
                    subtitle="Assumptions and warnings at the time of the import. They are stored in this browser only.">
                    <ul class="note-list">{ for others.into_iter().map(|one| remark(one)) }</ul>
                </Card>
            }
        </>
    }
}

/// What the import read completely, as a sentence.
fn completeness(notes: &[ImportNote]) -> String {
    let subjects = notes.iter().map(|note| match note.check {
        CheckKind::Inventory => "the hosts and VMs".to_owned(),
        CheckKind::Rules => "the placement rules".to_owned(),
        other => format!("the {} settings", other.word().phrase),
    });
    match notes {
        [] => String::new(),
        _ => format!("The import read {} completely.", list(subjects, 8)),
    }
}

/// The advice in the remark that a note was made from. A remark is “code: cause action”.
fn action_in<'a>(remark: &'a str, note: &ImportNote) -> Option<&'a str> {
    let text = note.text.as_deref()?;
    let cause = ["Host list: ", "VM list: "]
        .iter()
        .find_map(|label| text.strip_prefix(label));
    let (_, action) = remark.split_once(cause.unwrap_or(text))?;
    Some(action.trim())
}

/// The general advice for a note about a check, and a link to the place to follow it.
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

fn ha_is_off(page: Page<'_>) -> Html {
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

fn note(page: Page<'_>, at: usize, note: &ImportNote, remarks: &[String]) -> Html {
    let check = note.check.word().label;
    let (tone, effect) = match note.result {
        NoteResult::Failed => (Status::Broken, format!("The {check} check fails")),
        _ => (
            Status::Unknown,
            format!("The {check} check cannot be confirmed"),
        ),
    };
    let finding = note.text.as_deref().unwrap_or(match note.result {
        NoteResult::Failed => "The imported inventory shows a fault.",
        NoteResult::NotExported => "The export lacks information that this check needs.",
        _ => "Part of the export could not be used.",
    });
    let (general, link, target) = resolution(note.check);
    let specific = remarks.iter().find_map(|remark| action_in(remark, note));
    let advice = specific
        .filter(|advice| !advice.is_empty())
        .unwrap_or(general);
    html! {
        <li>
            { icon(tone) }
            <div>
                <h3>{ effect }{ for note.code.map(|code| html! { <small>{ format!("E{code}") }</small> }) }</h3>
                <p>{ finding.to_owned() }</p>
                <p class="soft">{ advice.to_owned() }{ " " }{ page.link_to(target, link) }</p>
            </div>
            <button type="button" title="Removes the note and its effect on the check"
                onclick={sends(page.dispatch, Action::Edit(Edit::RemoveNote(at)))}>{ "Mark as resolved" }</button>
        </li>
    }
}

fn remark(remark: &str) -> Html {
    let coded = remark
        .split_once(": ")
        .filter(|(code, _)| !code.contains(' '));
    let (code, text) = coded.unwrap_or(("", remark));
    html! { <li>{ Icon::Info.html() }<p>{ text.to_owned() }</p><small>{ code.to_owned() }</small></li> }
}
