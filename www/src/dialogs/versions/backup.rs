//! Saves everything in this browser as a file, and restores such a file.

use headroom_model::base::words::{counted, list};

use yew::Callback;

use super::OpenPlan;
use crate::browser::storage::{self, now, with_library};
use crate::browser::worker;
use crate::dialogs::unsaved::{permission_notice, save_backup, save_failure_notice};
use crate::library::{LibraryEntry, Restored};
use crate::requests::backup_file::Backup;
use crate::requests::open::OpenError;
use crate::requests::proposal_link::StoreProposal;
use crate::state::{Action, Notice, NoticeButton, Origin};

/// Saves the library and the open plan, and passes on the message for the user.
pub fn save_all(open: Option<OpenPlan>, on_done: Callback<&'static str>) {
    // The library has the proposals of all other plans.
    let shared = open.as_ref().filter(|open| open.origin == Origin::Shared);
    let Some((id, plans)) = shared
        .and_then(|open| Some((open.id.to_string(), [open.plan.clone(), open.proposed.clone()?])))
    else {
        return on_done.emit(save(open.as_ref(), None));
    };
    worker::send(StoreProposal(plans), None, move |text| {
        on_done.emit(match text {
            Some(text) => save(open.as_ref(), Some((id, text))),
            None => "The proposed change could not be saved. Try again.",
        });
    });
}

fn save(open: Option<&OpenPlan>, proposal: Option<(String, String)>) -> &'static str {
    let (mut entries, versions) = with_library(|library| (library.list(), library.list_versions()));
    let shared = open.filter(|open| open.origin == Origin::Shared);
    entries.extend(shared.map(|open| LibraryEntry { time: now(), ..open.entry() }));
    if entries.is_empty() && versions.is_empty() {
        "There are no plans to save."
    } else if !save_backup("all-plans.headroom.json", entries, proposal) {
        "The browser could not save the file."
    } else if open.is_some_and(|open| open.origin == Origin::Example) {
        "Saved, without the open example. Open the file in any browser to restore the plans."
    } else {
        "Saved. Open the file in any browser to restore the plans."
    }
}

/// Adds the content of backups to this browser, and returns the action that reports the result.
pub fn restore_backup(backups: Result<Vec<Backup>, OpenError>) -> Action {
    Action::Notify(
        backups.map_or_else(|error| Notice::open_failed(&error), |backups| restore(&backups)),
    )
}

fn restore(backups: &[Backup]) -> Notice {
    if backups.iter().all(|backup| backup.plans.is_empty() && backup.versions.is_empty()) {
        return Notice::failure("The file contains no plans.");
    }
    if storage::needs_permission() {
        let advice = "If you accept that, select “Save in this browser”, and open the file again.";
        return permission_notice("The backup is not restored yet.", advice);
    }
    let Restored { mut plans, mut fleets, mut versions, mut failures } = Restored::default();
    for backup in backups {
        let added = with_library(|library| library.restore(backup, storage::random(), now()));
        (plans, fleets) = (plans + added.plans, fleets + added.fleets);
        (versions, failures) = (versions + added.versions, failures + added.failures);
    }
    if let Err(cause) = storage::flush() {
        return save_failure_notice(cause);
    }
    let added = [
        (plans, "plan", "plans"),
        (fleets, "fleet", "fleets"),
        (versions, "earlier version", "earlier versions"),
    ];
    let added = added.into_iter().filter(|(count, ..)| *count > 0);
    let added = Vec::from_iter(added.map(|(count, one, several)| counted(count, one, several)));
    let notice = if failures > 0 {
        Notice {
            details: vec!["Browser storage is full. Delete plans that you no longer need, and open the file again.".to_owned()],
            ..Notice::failure("Some versions or proposed changes could not be restored.")
        }
    } else if added.is_empty() {
        Notice::note("This browser already has every plan in the file.")
    } else {
        Notice::note(format!("Added {} to this browser.", list(&added, added.len())))
    };
    notice.with_button(NoticeButton::Versions)
}
