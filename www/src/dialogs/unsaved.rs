//! Reports what browser storage has refused, and offers it as a file.

use headroom::format::plans;
use yew::Callback;

use crate::browser::files;
use crate::browser::storage::library;
use crate::library::Listed;
use crate::state::{Action, Notice, Offer};
use crate::versions::{MAX_GUARDED, Unkept};

/// The message for a failed save.
pub fn not_saved(cause: Unkept) -> Notice {
    let cause = match cause {
        Unkept::Refused => "Browser storage is full or blocked.".to_owned(),
        Unkept::TooMany => format!("This plan has {MAX_GUARDED} versions from other tabs."),
    };
    Notice {
        details: vec![format!(
            "{cause} Download your work before you close this tab, or free space under “Plans in \
             this browser”. Plans saved earlier are not affected."
        )],
        offer: Some(Offer::Download),
        ..Notice::failure("Your work could not be saved in this browser.")
    }
}

/// Saves several plans and fleets as one file, and returns whether that worked.
pub fn save_backup(name: &str, all: Vec<Listed>) -> bool {
    let texts = all.into_iter().map(|one| one.text).collect();
    files::save(
        name,
        "application/json",
        &plans::encode(plans::Kind::Stored, texts),
    )
}

/// Downloads the plans and fleets that are only in memory, or all of them if there are none.
pub fn download_unsaved(dispatch: &Callback<Action>) {
    let mut all = library(|library| library.list());
    if all.iter().any(|one| one.is_unsaved) {
        all.retain(|one| one.is_unsaved);
    }
    let is_saved = match all.as_slice() {
        [only] => files::save(
            &files::file_name(&only.name),
            "application/json",
            &only.text,
        ),
        _ => save_backup("plans.headroom.json", all),
    };
    if !is_saved {
        dispatch.emit(Action::Notify(Notice::failure(
            "The browser could not save the file.",
        )));
    }
}
