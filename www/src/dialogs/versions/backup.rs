//! Saves everything in this browser as a file, and restores such a file.

use headroom_model::base::words::{counted, list};

use super::OpenPlan;
use crate::browser::storage::{self, now, with_library};
use crate::dialogs::unsaved::{permission_notice, save_backup, save_failure_notice};
use crate::library::{LibraryEntry, Restored};
use crate::requests::backup_file::Backup;
use crate::requests::open::OpenError;
use crate::state::{Action, Notice, NoticeButton, Origin};

/// Saves the library and the open plan, and returns the message for the user.
pub fn save_all(open: Option<&OpenPlan>) -> &'static str {
    let (mut entries, versions) = with_library(|library| (library.list(), library.list_versions()));
    let shared = open.filter(|open| open.origin == Origin::Shared);
    entries.extend(shared.map(|open| LibraryEntry { time: now(), ..open.entry() }));
    if entries.is_empty() && versions.is_empty() {
        "There are no plans to save."
    } else if !save_backup("all-plans.headroom.json", entries) {
        "The browser could not save the file."
    } else if open.is_some_and(|open| open.origin == Origin::Example) {
        "Saved, without the open example. Open the file in any browser to restore the plans."
    } else {
        "Saved. Open the file in any browser to restore the plans."
    }
}

/// Adds the content of a backup to this browser, and returns the action that reports the result.
pub fn restore_backup(backup: Result<Backup, OpenError>) -> Action {
    Action::Notify(
        backup.map_or_else(|error| Notice::open_failed(&error), |backup| restore(&backup)),
    )
}

fn restore(backup: &Backup) -> Notice {
    if backup.plans.is_empty() && backup.versions.is_empty() {
        return Notice::failure("The file contains no plans.");
    }
    if storage::needs_permission() {
        let advice = "If you accept that, select “Save in this browser”, and open the file again.";
        return permission_notice("The backup is not restored yet.", advice);
    }
    let Restored { plans, fleets, versions, failures } =
        with_library(|library| library.restore(backup, storage::random(), now()));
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
