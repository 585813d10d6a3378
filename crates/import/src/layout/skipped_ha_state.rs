//! Keeps a skipped table from hiding that HA is off.

use crate::base::problem::{Place, Problem};
use crate::facts::Origin;
use crate::headers::header::Header;
use crate::model::{CheckKind, NoteResult};
use crate::problems::Problems;
use headroom_document::code;

/// Leaves the HA check unconfirmed if a skipped table has a column for the HA state. `place` names its
/// file or sheet, and may be empty.
pub(crate) fn note_skipped_ha_state(header: &Header, place: &str, problems: &mut Problems) {
    if !header.has_key("haenabled") {
        return;
    }
    let table = match place {
        "" => "A table".to_owned(),
        place => format!("A table in {place}"),
    };
    let problem = Problem::warning(
        code::UNREAD_LIST,
        Place::Text,
        format!("{table} has an “HA enabled” column, but too few other columns to be imported."),
        "Export the table again with all its columns.",
    );
    problems.push_for(
        Origin::default(),
        problem,
        Some((CheckKind::Ha, NoteResult::Unread)),
    );
}
