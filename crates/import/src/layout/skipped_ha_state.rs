//! Keeps a skipped table from hiding that HA is off.

use crate::base::problem::{Place, Problem};
use crate::facts::Origin;
use crate::headers::extra_columns::HA;
use crate::headers::header::Header;
use crate::headers::titles::{Title, folded};
use crate::headers::vocabulary::is_one_of;
use crate::model::{CheckKind, NoteResult};
use crate::problems::Problems;
use crate::units::shown;
use headroom_document::code;

/// Words that name HA. vSphere's API calls it DAS.
const NAMES: &str = "ha dasconfig";

/// Words that say whether something is switched on.
const SWITCHES: &str = "\
    on off enabled disabled active inactive activated configured protected state status \
    aktiv aktiviert deaktiviert actif activado habilitado attivo abilitato";

/// Whether a column says if HA is on: “HA”, “vSphere HA status” or “DasConfig.Enabled”.
fn is_ha_state(title: &Title) -> bool {
    let text = folded(&title.raw);
    let has = |known| {
        let mut words = text.split(|letter: char| !letter.is_alphanumeric());
        words.any(|word| !word.is_empty() && is_one_of(word, known))
    };
    let names_ha = has(NAMES) || title.has_part("highavailability");
    title.is_one_of(HA)
        || title.has_part("haenabled hadisabled dasenabled")
        || names_ha && has(SWITCHES)
}

/// Leaves the HA check unconfirmed if a skipped table has a column for the HA state. `place` names its
/// file or sheet, and may be empty.
pub(crate) fn note_skipped_ha_state(header: &Header, place: &str, problems: &mut Problems) {
    let column = header.places_where(is_ha_state).into_iter().next();
    let Some(title) = column.and_then(|column| header.raw().nth(column)) else {
        return;
    };
    let table = match place {
        "" => "A table".to_owned(),
        place => format!("A table in {place}"),
    };
    let problem = Problem::warning(
        code::UNREAD_LIST,
        Place::Text,
        format!(
            "{table} has the column “{}”, but too few other columns to be imported.",
            shown(title)
        ),
        "Export the table again with all its columns.",
    );
    problems.push_for(
        Origin::default(),
        problem,
        Some((CheckKind::Ha, NoteResult::Unread)),
    );
}
