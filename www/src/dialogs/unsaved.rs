//! Reports failed writes to browser storage, and offers the unsaved work as a download.

use yew::Callback;

use crate::browser::files;
use crate::browser::storage::{self, with_library};
use crate::library::LibraryEntry;
use crate::state::place::Place;
use crate::state::{Action, Notice, NoticeButton};
use crate::versions::{MAX_PROTECTED, SaveError};

/// Why the single file asks before it saves.
pub const RISK: &str =
    "Other pages that you open from disk may be able to read what this browser saves.";

/// The message for a failed save.
pub fn save_failure_notice(cause: SaveError) -> Notice {
    if storage::needs_permission() {
        let advice = "To keep a confidential plan, select “Save as a file” in the cluster menu.";
        return permission_notice("Your work is not saved yet.", advice);
    }
    let mut notice = download_notice(cause);
    if with_library(|library| library.has_unsaved_proposal()) {
        let advice = "The download may omit your proposed change. Use Share to keep it in a link.";
        notice.details.push(advice.to_owned());
    }
    notice
}

/// Asks whether the single file may save in this browser.
pub fn permission_notice(title: &str, advice: &str) -> Notice {
    Notice {
        details: vec![format!("{RISK} {advice}")],
        button: Some(NoticeButton::AllowStorage),
        ..Notice::failure(title)
    }
}

/// Lets the single file save in this browser, and saves what is waiting.
pub fn allow_storage(place: &Place, dispatch: &Callback<Action>) {
    storage::grant_permission();
    dispatch.emit(Action::Saved);
    match storage::flush() {
        Ok(()) => _ = with_library(|library| library.set_last_opened(place)),
        Err(cause) => dispatch.emit(Action::Notify(download_notice(cause))),
    }
}

fn download_notice(cause: SaveError) -> Notice {
    if storage::is_local_file() && !storage::is_available() {
        return Notice {
            details: vec!["Download your plan before you close this tab.".to_owned()],
            button: Some(NoticeButton::Download),
            ..Notice::failure("This browser keeps no storage for local files.")
        };
    }
    let cause = match cause {
        SaveError::WriteFailed => "Browser storage is full or blocked.".to_owned(),
        SaveError::TooManyVersions => {
            format!("This plan has {MAX_PROTECTED} versions from other tabs.")
        }
    };
    Notice {
        details: vec![format!(
            "{cause} Download your work before you close this tab, or free space under “Plans in \
             this browser”. Plans saved earlier are not affected."
        )],
        button: Some(NoticeButton::Download),
        ..Notice::failure("Your work could not be saved in this browser.")
    }
}

/// Saves plans and fleets as one file, and returns whether that worked. `proposal` has the ID of a plan
/// and its proposed change, if the library lacks that.
pub fn save_backup(
    name: &str,
    entries: Vec<LibraryEntry>,
    proposal: Option<(String, String)>,
) -> bool {
    let mut backup = with_library(|library| library.backup(entries));
    backup.proposals.extend(proposal);
    files::save(name, "application/json", &backup.to_json())
}

/// Downloads the only unsaved plan or fleet, or else everything in the library.
pub fn download_unsaved(dispatch: &Callback<Action>) {
    let entries = with_library(|library| library.list());
    let unsaved = Vec::from_iter(entries.iter().filter(|entry| entry.is_unsaved));
    let is_saved = match unsaved.as_slice() {
        [only] => files::save(&files::file_name(&only.name), "application/json", &only.text),
        _ => save_backup("plans.headroom.json", entries, None),
    };
    if !is_saved {
        dispatch.emit(Action::Notify(Notice::failure("The browser could not save the file.")));
    }
}
