//! Parses VM states, host states and yes/no values with the [word lists](crate::values::state_words).
//!
//! An unrecognized word never means stopped, so a VM in an unknown state needs capacity.
//!
//! Each kind of host column has its own parser, because the same word can have opposite meanings.
//! “Yes” means maintenance in [`maintenance_state`], but in service in [`enabled_state`] and
//! [`live_state`].
//!
//! Words are listed in lowercase and without accents, as `folded` returns them. Lists that are
//! compared with `compact` text also omit spaces and punctuation, as in `notclustered`.

use headroom_model::model::{HostState, Power};
use headroom_model::units::excerpt;

use crate::headers::column_header::{compact, folded};
use crate::headers::vocabulary::is_one_of;
use crate::values::state_words::{MachineState, NEGATIONS, exact_state, negated_state, state_of};

const YES: &str = "\
    t 真 kylla igen evet \
    yes y true 1 x on enabled ja j wahr waar oui vrai si verdadero vero sim verdadeiro tak prawda \
    ano pravda да истина sand sant はい 是 ✓ ✔ ☑ ✅ 👍 🟢 completed inprogress active aktiv actif active \
    activo activa attivo attiva ativo ativa aktywny actief ein eingeschaltet lauft running activee \
    activado encendido acceso ligado";
const NO: &str = "\
    f 假 ei nem hayir \
    no n false 0 - off disabled nein falsch nee onwaar non faux falso nao nie falsz ne nepravda \
    нет ложь nej falsk falskt いいえ 否 ✗ ✘ ☐ ❌ ✖ 👎 🔴 ⛔ 🛑 notinitiated inactive inaktiv inactif \
    inactivo inattivo inativo nieaktywny inactief aus ausgeschaltet desactive desactivado apagado \
    spento desligado";

/// Removes the `k` from Nutanix constants such as `kEnteredMaintenanceMode`.
fn strip_constant_prefix(cell: &str) -> &str {
    let name = cell.strip_prefix('k');
    name.filter(|name| name.starts_with(|c: char| c.is_ascii_uppercase())).unwrap_or(cell)
}

/// Looks up the whole cell in the word lists, and then its first clause.
fn parse_state(cell: &str) -> Option<MachineState> {
    let word = compact(strip_constant_prefix(cell.trim()));
    // An explanation may follow the state, as in “Powered off (archive)”.
    let first_clause = cell.split(['(', ',', ';', ':']).next();
    let first_clause = first_clause.and_then(|cell| cell.split(" - ").next());
    state_of(&word).or_else(|| state_of(&compact(first_clause?)))
}

/// The worst host state in any phrase of up to three words, as in “old one, out of order”. Phrases
/// after a negation are skipped.
pub(crate) fn find_host_state(cell: &str) -> Option<HostState> {
    const MAX_PHRASE_WORDS: usize = 3;
    /// Shorter phrases are too ambiguous.
    const MIN_PHRASE_LEN: usize = 4;
    let folded = folded(cell);
    let words = folded.split(|c: char| !c.is_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    let phrases = (1..=MAX_PHRASE_WORDS).flat_map(|length| {
        let parts = words.windows(length).enumerate();
        parts.filter(|(start, _)| {
            let previous = start.checked_sub(1).and_then(|previous| words.get(previous));
            !previous.is_some_and(|word| is_one_of(word, NEGATIONS))
        })
    });
    let phrases = phrases.map(|(_, part)| part.concat());
    let phrases = phrases.filter(|word| word.len() >= MIN_PHRASE_LEN && state_of(word).is_some());
    phrases.filter_map(|word| host_state(&word).ok()).reduce(worse)
}

/// The worse of two states of a host.
pub(crate) fn worse(a: HostState, b: HostState) -> HostState {
    match (a, b) {
        (HostState::Offline, _) | (_, HostState::Offline) => HostState::Offline,
        (HostState::Maintenance, _) | (_, HostState::Maintenance) => HostState::Maintenance,
        (HostState::InService, HostState::InService) => HostState::InService,
    }
}

/// Like [`worse`], but either state may be unknown.
pub(crate) fn worse_known(a: Option<HostState>, b: Option<HostState>) -> Option<HostState> {
    match (a, b) {
        (Some(a), Some(b)) => Some(worse(a, b)),
        _ => a.or(b),
    }
}

fn unrecognized(cell: &str, expected: &str) -> String {
    format!("“{}” is not recognized. Use {expected}.", excerpt(cell))
}

/// Whether a cell means “none” instead of a name, such as “standalone” in a cluster column.
pub(crate) fn means_none(cell: &str) -> bool {
    const NONE: &str = "\
        none na null no nocluster notclustered standalone standalonehost single kein keine keiner \
        keins nein non nee nao ohne einzeln einzelhost einzelserver aucun aucune ninguno ninguna nessuno nessuna \
        nenhum nenhuma geen brak нет 无 なし";
    let word = compact(cell);
    word.is_empty() || is_one_of(&word, NONE)
}

/// Whether a cell is a check mark or an “x”.
pub(crate) fn is_check_mark(cell: &str) -> bool {
    is_one_of(&folded(cell), "x ✓ ✔ ☑ ✅")
}

/// Parses yes or no, in many languages.
pub(crate) fn parse_bool(cell: &str) -> Result<bool, String> {
    let word = folded(cell);
    if is_one_of(&word, YES) {
        Ok(true)
    } else if is_one_of(&word, NO) {
        Ok(false)
    } else {
        Err(unrecognized(cell, "yes or no"))
    }
}

/// A VM state that the import reports, because the plan does not show it directly.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SpecialState {
    /// The VM is paused and keeps its memory, so it counts as running.
    Paused,
    /// The VM's host does not respond. The VM counts as running.
    Unknown,
    /// The state word is not recognized. The VM counts as running.
    Unrecognized,
    /// The VM is a platform agent, which runs only on its own host.
    Agent,
}

/// A VM's power state, and the reason if it is only counted as running.
pub(crate) type PowerStatus = (Power, Option<SpecialState>);

/// Parses a VM's power state. Any VM that occupies memory on a host counts as running. Numbers are
/// Hyper-V's state codes.
///
/// Codes take precedence over state words, and those over yes/no values.
pub(crate) fn parse_power(cell: &str) -> Result<PowerStatus, String> {
    const RUNNING: PowerStatus = (Power::Running, None);
    const STOPPED: PowerStatus = (Power::Stopped, None);
    let from_code = match cell.trim() {
        "0" => Some(STOPPED),
        "1" | "2" | "4" | "10" | "11" | "32773" | "32776" | "32777" | "32780" => Some(RUNNING),
        "9" => Some((Power::Running, Some(SpecialState::Paused))),
        "3" | "6" | "32779" => Some(STOPPED),
        _ => None,
    };
    if let Some(status) = from_code {
        return Ok(status);
    }
    let from_state = |state| match state {
        MachineState::On | MachineState::Transitioning => RUNNING,
        MachineState::Paused => (Power::Running, Some(SpecialState::Paused)),
        MachineState::Unreachable | MachineState::Broken => {
            (Power::Running, Some(SpecialState::Unknown))
        }
        MachineState::Off | MachineState::Absent => STOPPED,
        // A VM under maintenance is not necessarily off.
        MachineState::Maintenance => (Power::Running, Some(SpecialState::Unrecognized)),
    };
    let word = compact(cell);
    // A disabled host is in maintenance, but a disabled VM is off.
    if is_one_of(&word, "disabled") {
        return Ok(STOPPED);
    }
    if let Some(state) = parse_state(cell) {
        return Ok(from_state(state));
    }
    if is_one_of(&word, IN_USE) {
        return Ok(RUNNING);
    }
    // A symbol such as “-” must not be read as “no”, which would stop the VM.
    if !cell.trim().starts_with(char::is_alphabetic) {
        return Err(unrecognized(cell, "running or stopped"));
    }
    Ok(match parse_bool(cell) {
        Ok(true) => RUNNING,
        Ok(false) => STOPPED,
        Err(_) => (Power::Running, Some(SpecialState::Unrecognized)),
    })
}

/// Whether a cell marks the secondary of a fault-tolerant VM. Role 1 is the primary.
pub(crate) fn is_ft_secondary(cell: &str) -> bool {
    matches!(compact(cell).as_str(), "2" | "secondary")
}

/// Whether HA manages a VM, according to Proxmox VE's `hastate` or XenServer's restart priority.
pub(crate) fn is_ha_managed(cell: &str) -> bool {
    !matches!(compact(cell).as_str(), "" | "ignored" | "disabled" | "none" | "false")
}

/// Parses a host state or a yes/no maintenance flag. A host in maintenance is a cluster member that
/// runs no VMs. An offline host is an unreachable member.
pub(crate) fn host_state(cell: &str) -> Result<HostState, String> {
    match parse_state(cell) {
        Some(MachineState::On) => Ok(HostState::InService),
        Some(
            MachineState::Transitioning
            | MachineState::Paused
            | MachineState::Maintenance
            | MachineState::Absent,
        ) => Ok(HostState::Maintenance),
        Some(MachineState::Off | MachineState::Unreachable | MachineState::Broken) => {
            Ok(HostState::Offline)
        }
        // “T” and “F” are valid booleans, but not states.
        None if is_one_of(&folded(cell), "t f") => {
            Err(unrecognized(cell, "in service, maintenance or offline"))
        }
        None => maintenance_state(cell),
    }
}

/// Parses a maintenance mode flag, where “on” and “enabled” mean yes. Also accepts a state word.
pub(crate) fn maintenance_state(cell: &str) -> Result<HostState, String> {
    match (parse_bool(cell), parse_state(cell)) {
        (Ok(true), _) => Ok(HostState::Maintenance),
        (Ok(false), _) => Ok(HostState::InService),
        (Err(_), None) if means_none(cell) => Ok(HostState::InService),
        // Windows codes: a node that is paused or joining, or a drain that has completed or failed.
        (Err(_), None) if matches!(cell.trim(), "2" | "3") => Ok(HostState::Maintenance),
        (Err(_), Some(_)) => host_state(cell),
        (Err(_), None) => Err(unrecognized(cell, "in service, maintenance or offline")),
    }
}

/// Parses an `enabled` flag. A disabled host accepts no VMs and counts as in maintenance.
pub(crate) fn enabled_state(cell: &str) -> Result<HostState, String> {
    match parse_bool(cell) {
        Ok(true) => Ok(HostState::InService),
        Ok(false) => Ok(HostState::Maintenance),
        // CloudStack has more than two values.
        Err(_) => host_state(cell),
    }
}

/// Informal words that imply a running machine, regardless of its health or purpose.
const IN_USE: &str = "\
    degraded alert warning warnung green yellow good gut correcto inordnung na prod production \
    produktion produktiv productive enproduction enproduccion inproduzione emproducao inproductie \
    produkcja produkcyjny primary busy idle new neu none test testsystem dev staging";

/// Parses a host state in a generic table.
pub(crate) fn reported_state(cell: &str) -> Result<HostState, String> {
    let word = compact(cell);
    // A symbol such as “❌” marks a host as unavailable, but “-” does not.
    let is_negative_symbol = word.is_empty() && parse_bool(cell) == Ok(false) && cell != "-";
    if is_negative_symbol {
        return Ok(HostState::Maintenance);
    }
    if is_one_of(&word, IN_USE) || word.is_empty() {
        return Ok(HostState::InService);
    }
    match (host_state(cell), find_host_state(cell)) {
        (Ok(cell_state), Some(phrase_state)) => Ok(worse(cell_state, phrase_state)),
        (Err(_), Some(phrase_state)) => Ok(phrase_state),
        (cell_state, None) => cell_state,
    }
}

/// States that may describe a host's services or devices rather than the host.
const COMPONENT_STATES: &str = "disabled degraded joining standby";

/// Whether a cell means that a host is out of service, regardless of its header. “Stopped” and
/// “disabled” do not qualify, because they may describe something else.
pub(crate) fn is_out_of_service(cell: &str) -> bool {
    const OFFLINE_TERMS: &str = "decommissioned retired stillgelegt isolated wycofany";
    let word = compact(cell);
    let is_out = matches!(
        state_of(&word),
        Some(MachineState::Maintenance | MachineState::Broken | MachineState::Absent)
    );
    is_out && !is_one_of(&word, COMPONENT_STATES) || is_one_of(&word, OFFLINE_TERMS)
}

/// Whether a text starts with a word for a planned or disposed host, as in “planned for Q3” or
/// “scrapped”.
pub(crate) fn is_absent(text: &str) -> bool {
    const FILLER_WORDS: &str = "host server node is was ist already bereits the";
    let text = folded(text);
    let words = text.split(|c: char| !c.is_alphanumeric());
    let mut words = words.filter(|word| !(word.is_empty() || is_one_of(word, FILLER_WORDS)));
    words.next().and_then(state_of) == Some(MachineState::Absent)
}

/// Words for poor health or an unknown state, which do not imply that a host is down.
const INCONCLUSIVE: &str = "error unknown unassigned";

/// Parses an additional state column of a host. Numbers and health values leave the host in
/// service.
pub(crate) fn other_state(cell: &str) -> Result<HostState, String> {
    let word = compact(cell);
    let is_word = !word.is_empty() && word.chars().all(char::is_alphabetic);
    if !is_word || is_one_of(&word, INCONCLUSIVE) || is_one_of(&word, IN_USE) {
        return Ok(HostState::InService);
    }
    match (parse_state(cell), parse_bool(cell)) {
        (Some(_), _) => host_state(cell),
        (None, Ok(true)) => Ok(HostState::InService),
        (None, Ok(false)) => Ok(HostState::Maintenance),
        (None, Err(_)) => Err(unrecognized(cell, "in service, maintenance or offline")),
    }
}

/// Whether a note is a state or starts with one (“in maintenance since Monday”), rather than only
/// mentioning it.
pub(crate) fn starts_with_state(cell: &str) -> bool {
    let words: Vec<&str> = cell.split_whitespace().collect();
    let prefix_is_state = |length: usize| {
        let prefix = words.get(..length).map(|words| compact(&words.concat()));
        prefix.is_some_and(|prefix| exact_state(&prefix).is_some())
    };
    // In a longer note, the first word alone is not enough. The state must span two or three words.
    words.len() <= 2 && state_of(&compact(cell)).is_some()
        || prefix_is_state(2)
        || prefix_is_state(3)
}

/// Whether a note is empty, a yes/no value, or a word for a running host.
pub(crate) fn is_benign(cell: &str) -> bool {
    let word = compact(cell);
    word.is_empty()
        || state_of(&word) == Some(MachineState::On)
        || is_one_of(&word, IN_USE)
        || parse_bool(cell).is_ok()
}

/// Derives a host's state from a note, which may be a phrase (“in maintenance since Monday”) or a
/// role (“Witness”, “Standby”).
pub(crate) fn parse_state_from_note(cell: &str) -> Result<HostState, String> {
    const MAINTENANCE_PHRASES: &str = "maintenance|wartung|manutenzione|mantenimiento|onderhoud";
    const OFFLINE_TERMS: &str = "out of order|out of service|decommissioned|broken|defect|not in use|do not use|\
                        defekt|ausser betrieb|ausser dienst|hors service|not in cluster|not in the cluster|switched off|turned off|powered off|\
                        shut down|unreachable|not reachable|nicht erreichbar|injoignable|ausgeschaltet|abgeschaltet|apagado|spento| rma |\
                        abgebaut|ausgebaut|gestohlen|zuruckgegeben|kommt im|burnt out|being repaired|dado de baja|kapot|vadny|entsorgt|noch nicht geliefert|nicht in betrieb|aus dem cluster entfernt|removed from|unplugged|\
                        en reparation|vendu | roto |not yet delivered|not delivered|im lager|returned to";
    /// Phrases which show that a note is about a contract, the past or the future.
    const IRRELEVANT_PHRASES: &str = "contract|vertrag|contrat|support| was | were | will |replaced|repaired| fixed|\
                          ersetzt|repariert|getauscht|behoben| war | wird | wurde | etait | sera |remplace";
    // The padding lets a phrase with spaces, such as “ rma ”, match a whole word at either end.
    let text = format!(" {} ", folded(cell).replace(|c: char| !c.is_alphanumeric(), " "));
    let contains_any = |phrases: &str| phrases.split('|').any(|phrase| text.contains(phrase));
    let word = compact(cell);
    let is_state = state_of(&word).is_some() && !is_one_of(&word, INCONCLUSIVE);
    // Irrelevant phrases come first, so that “broken fan replaced” and “maintenance contract” leave
    // the host in service.
    if contains_any(IRRELEVANT_PHRASES) || state_of(&word) == Some(MachineState::On) {
        Ok(HostState::InService)
    } else if contains_any(OFFLINE_TERMS) {
        Ok(HostState::Offline)
    } else if contains_any(MAINTENANCE_PHRASES) {
        Ok(HostState::Maintenance)
    } else if is_state {
        host_state(cell)
    } else {
        Ok(HostState::InService)
    }
}

/// Derives a host's state from the status of one of its components. A stopped component, such as
/// SNMP, leaves the host in service.
pub(crate) fn condition_state(cell: &str) -> Result<HostState, String> {
    const STOPPED: &str = "\
        off stopped inactive deaktiviert inaktiv aus gestoppt inactif arrete desactive inactivo detenido \
        desactivado inattivo fermo disattivato inativo parado inactief gestopt nieaktywny";
    let word = compact(cell);
    let is_negated = negated_state(&word) == Some(MachineState::Off);
    if is_negated || is_one_of(&word, COMPONENT_STATES) || is_one_of(&word, STOPPED) {
        Ok(HostState::InService)
    } else {
        parse_state_from_note(cell)
    }
}

/// Whether a word means off or unreachable.
pub(crate) fn is_off(word: &str) -> bool {
    matches!(state_of(word), Some(MachineState::Off | MachineState::Unreachable))
}

/// Parses a `live` flag. A host that does not respond is offline.
pub(crate) fn live_state(cell: &str) -> Result<HostState, String> {
    match parse_bool(cell) {
        Ok(true) => Ok(HostState::InService),
        Ok(false) => Ok(HostState::Offline),
        Err(_) => host_state(cell),
    }
}

#[cfg(test)]
mod tests {
    use headroom_model::model::{HostState, Power};

    use super::{host_state, parse_power};

    #[test]
    fn parses_vendor_specific_and_localized_states() {
        for (word, expected) in [
            ("ACTIVE", Power::Running),
            ("Halted", Power::Stopped),
            ("PowerOff", Power::Stopped),
            ("SHELVED_OFFLOADED", Power::Stopped),
            ("VM deallocated", Power::Stopped),
            ("Wird ausgeführt", Power::Running),
            ("hors tension", Power::Stopped),
            ("Выключена", Power::Stopped),
            ("CrashLoopBackOff", Power::Running),
        ] {
            assert_eq!(parse_power(word).map(|status| status.0), Ok(expected), "{word}");
        }
        for (word, expected) in [
            ("ENTERED_MAINTENANCE_MODE", HostState::Maintenance),
            ("Ready,SchedulingDisabled", HostState::Maintenance),
            ("non_operational", HostState::Offline),
            ("ACROPOLIS_NORMAL", HostState::InService),
            ("HA_FAILOVER_SOURCE", HostState::Offline),
            ("Up", HostState::InService),
        ] {
            assert_eq!(host_state(word), Ok(expected), "{word}");
        }
    }
}
