//! Interprets the caption above a table, which may name its cluster or the type of its rows.

use crate::headers::column_header::folded;
use crate::headers::header_row::{HeaderRow, RowKind};
use crate::headers::vocabulary::is_one_of;

/// The text of a row that has exactly one non-empty cell.
pub(crate) fn single_cell(row: &HeaderRow) -> Option<&str> {
    let mut cells = row.raw().filter(|cell| !cell.is_empty());
    match (cells.next(), cells.next()) {
        (Some(line), None) => Some(line),
        _ => None,
    }
}

/// Whether a row is a sentence that is too long for a caption.
pub(crate) fn is_sentence(row: &HeaderRow) -> bool {
    const MAX_CAPTION_WORDS: usize = 7;
    single_cell(row).is_some_and(|line| {
        !line.ends_with(':') && line.split_whitespace().count() > MAX_CAPTION_WORDS
    })
}

/// The cluster that a caption row names, if any.
pub(crate) fn cluster(row: &HeaderRow) -> Option<String> {
    parse_cluster_name(single_cell(row)?)
}

/// The name in a text such as “Cluster Prod” or “Cluster: Prod”.
pub(crate) fn parse_cluster_name(line: &str) -> Option<String> {
    /// Words after “Cluster” that are not a name, as in “Cluster hosts”.
    const NON_NAME_WORDS: &str = "\
        host node vm virtual guest server member overview summary inventory resource capacity \
        report configuration";
    let (first, name) = line.trim().split_once([' ', ':'])?;
    let name = name.trim_matches([' ', ':', '"', '\'']);
    let is_cluster =
        ["cluster", "pool", "failovercluster"].contains(&first.to_lowercase().as_str());
    let is_name = !NON_NAME_WORDS.split(' ').any(|word| folded(name).starts_with(word));
    (is_cluster && is_name && !name.is_empty()).then(|| name.to_owned())
}

/// The row kind that a caption row such as “Virtual machines” indicates.
pub(crate) fn row_kind(row: &HeaderRow) -> Option<RowKind> {
    parse_row_kind(single_cell(row)?)
}

/// The row kind that a caption, sheet name or JSON key indicates. The first keyword wins, so “VMs
/// per host” means VMs.
pub(crate) fn parse_row_kind(line: &str) -> Option<RowKind> {
    const VMS: &str = "\
        vm vms virtualmachine virtualmachines instances virtual guest guests virtuelle virtuelles \
        virtuales virtuali virtuele gaste wirtualne";
    const HOSTS: &str = "\
        hostsystem hostsystems host hosts hypervisor hypervisors node nodes esx esxi knoten hotes \
        nodos physical";
    let line = folded(line);
    let mut words = line.split(|c: char| !c.is_alphanumeric());
    words.find_map(|word| {
        if is_one_of(word, VMS) {
            Some(RowKind::Vms)
        } else if is_one_of(word, HOSTS) {
            Some(RowKind::Hosts)
        } else {
            None
        }
    })
}

/// Whether a caption or sheet name marks its machines as planned or retired.
pub(crate) fn is_planned_or_retired(line: &str) -> bool {
    const WORDS: &str = "\
        planned future proposed target geplant geplante soll zukunftig prevu prevus planificado \
        previsto gepland planowane";
    /// Prefixes of words for purchases and spare parts.
    const PREFIXES: &str =
        "bestell beschaff angebot ersatzteil commande achat pedido compra ordine acquist zakup";
    const PHRASES: &str = "to buy|on order|purchase|quote|in stock|spare part|im lager|en stock|wish list|wunschliste";
    let line = folded(line);
    let mut words = line.split(|c: char| !c.is_alphanumeric());
    let has_prefix = |word: &str| PREFIXES.split(' ').any(|prefix| word.starts_with(prefix));
    words.any(|word| is_one_of(word, WORDS) || has_prefix(word))
        || PHRASES.split('|').any(|phrase| line.contains(phrase))
        || is_retired(&line)
}

/// Whether a caption or sheet name marks its machines as retired.
pub(crate) fn is_retired(line: &str) -> bool {
    const WORDS: &str =
        "decommissioned retired scrapped stillgelegt ausgemustert verschrottet dismesso wycofane";
    folded(line).split(|c: char| !c.is_alphanumeric()).any(|word| is_one_of(word, WORDS))
}

/// The host in a caption such as “VMs on hv01”; empty if there is none.
pub(crate) fn host(row: &HeaderRow) -> String {
    if row_kind(row) != Some(RowKind::Vms) {
        return String::new();
    }
    let line = single_cell(row).unwrap_or_default();
    let separators = [" on ", " auf ", " sur ", " en ", " su ", " op ", ": "];
    let name = separators.iter().find_map(|separator| line.split_once(separator));
    name.map_or(String::new(), |(_, name)| name.trim().to_owned())
}

/// Whether a caption such as “Remarks” starts a block that belongs to no table.
pub(crate) fn starts_notes(row: &HeaderRow) -> bool {
    const NOTE_WORDS: &str =
        "remark note comment legend bemerkung anmerkung hinweis remarque nota uwag";
    let line = single_cell(row).map(folded).unwrap_or_default();
    NOTE_WORDS.split(' ').any(|word| line.starts_with(word))
}
