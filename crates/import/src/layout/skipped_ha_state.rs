//! Keeps a skipped table from hiding that HA is off.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::model::{CheckKind, NoteResult};
use headroom_model::units::excerpt;

use crate::facts::Origin;
use crate::headers::column_header::{ColumnHeader, folded};
use crate::headers::extra_columns::HA_KEYS;
use crate::headers::header_row::HeaderRow;
use crate::headers::vocabulary::is_one_of;
use crate::problems::Problems;

/// Words that name HA. vSphere's API calls it DAS.
const HA_KEYWORDS: &str = "ha dasconfig";

/// Words that denote an on/off state.
const STATE_KEYWORDS: &str = "\
    on off enabled disabled active inactive activated configured protected state status \
    aktiv aktiviert deaktiviert actif activado habilitado attivo abilitato";

/// Whether a header denotes the HA state, such as “HA”, “vSphere HA status” or “DasConfig.Enabled”.
fn is_ha_state(column_header: &ColumnHeader) -> bool {
    let text = folded(&column_header.raw);
    let has_keyword = |keywords| {
        let mut words = text.split(|letter: char| !letter.is_alphanumeric());
        words.any(|word| !word.is_empty() && is_one_of(word, keywords))
    };
    let names_ha = has_keyword(HA_KEYWORDS) || column_header.has_part("highavailability");
    column_header.is_one_of(HA_KEYS)
        || column_header.has_part("haenabled hadisabled dasenabled")
        || names_ha && has_keyword(STATE_KEYWORDS)
}

/// Leaves the HA check unconfirmed if a skipped table has a column for the HA state. `location`
/// names its file or sheet, and may be empty.
pub(crate) fn note_skipped_ha_state(header: &HeaderRow, location: &str, problems: &mut Problems) {
    let column = header.indexes_where(is_ha_state).into_iter().next();
    let Some(column_header) = column.and_then(|column| header.raw().nth(column)) else {
        return;
    };
    let table = match location {
        "" => "A table".to_owned(),
        location => format!("A table in {location}"),
    };
    let problem = Problem::warning(
        code::UNREAD_LIST,
        Place::Text,
        format!(
            "{table} has the column “{}”, but too few other columns to be imported.",
            excerpt(column_header)
        ),
        "Export the table again with all its columns.",
    );
    problems.push_for(Origin::default(), problem, Some((CheckKind::Ha, NoteResult::Unread)));
}
