//! Detects text which states that HA is off.

use headroom_model::model::HostState;

use crate::headers::column_header::{compact, folded};
use crate::headers::vocabulary::is_one_of;
use crate::values::state_words::{MachineState, exact_state};
use crate::values::states::{parse_bool, parse_state_from_note};

/// Whether a line states that HA is off, as in “HA status: disabled”.
pub(crate) fn mentions_ha_off(line: &str) -> bool {
    const HA_TERMS: &str = "\
        ha failover highavailability hochverfugbarkeit hautedisponibilite altadisponibilidad altadisponibilita";
    /// The number of words after the HA term that are searched for its state.
    const MAX_DISTANCE: usize = 2;
    let line = folded(line);
    let words = line.split(|c: char| !c.is_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    let ha_term_ends_at = |end: usize| {
        let is_single_word = words.get(end).is_some_and(|word| is_one_of(word, HA_TERMS));
        let pair = end.checked_sub(1).and_then(|start| words.get(start..=end));
        is_single_word || pair.is_some_and(|pair| is_one_of(&pair.concat(), HA_TERMS))
    };
    // “0” is a boolean too, but in “HA errors: 0” it is a count.
    let is_off = |word: &&str| word.chars().all(char::is_alphabetic) && means_off(word);
    let mut ends = (0..words.len()).filter(|end| ha_term_ends_at(*end));
    ends.any(|end| words.iter().skip(end + 1).take(MAX_DISTANCE).any(is_off))
}

/// Whether a word means “no” or “disabled”.
fn means_off(word: &str) -> bool {
    const OFF: &str =
        "off disabled stopped deaktiviert deactivated desactivee disattivato notconfigured";
    parse_bool(word) == Ok(false) || is_one_of(word, OFF)
}

/// Whether a cell of an “HA” column means that HA is off.
pub(crate) fn is_ha_off(cell: &str) -> bool {
    !cell.trim().is_empty() && means_off(&compact(cell))
}

/// Parses a cell that specifies whether HA restarts a VM.
pub(crate) fn parse_protected(cell: &str) -> Result<bool, String> {
    const YES: &str = "\
        protected managed geschutzt verwaltet protege protegee protegido protegida protetto protetta beschermd";
    const NO: &str = "\
        unprotected unmanaged ignored ungeschutzt nonprotege nonprotegee noprotegido noprotegida nonprotetto \
        nonprotetta naoprotegida onbeschermd notprotected nichtgeschutzt nietbeschermd notmanaged none keine";
    let word = compact(cell);
    if is_one_of(&word, YES) {
        return Ok(true);
    }
    if is_one_of(&word, NO) {
        return Ok(false);
    }
    match parse_bool(cell) {
        // Running states such as “OK” and “Started” also mean yes.
        Err(_) if exact_state(&word) == Some(MachineState::On) => Ok(true),
        parsed => parsed,
    }
}

/// Derives a host's state from its “HA state” cell, which may show that it is unreachable. A host
/// with HA turned off is still in service.
pub(crate) fn parse_host_ha_state(cell: &str) -> Result<HostState, String> {
    if is_ha_off(cell) { Ok(HostState::InService) } else { parse_state_from_note(cell) }
}
