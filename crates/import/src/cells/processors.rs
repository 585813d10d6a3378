//! Reads a host's CPU model and compatibility mode.

use headroom_model::settings::processors::vendor;

use crate::cells::mapped_table::Entry;
use crate::headers::columns::Column;
use crate::values::states;

/// The generation or the model of a host's processors, if the row names one.
pub(crate) fn read_model(entry: &Entry<'_>) -> Option<String> {
    let mut cells = entry.texts(Column::Processor);
    let model = cells.find(|name| vendor(name).is_some())?;
    Some(strip_count(model).to_owned())
}

/// Removes a leading socket count, so that “2 x Xeon 6248” becomes “Xeon 6248”.
fn strip_count(name: &str) -> &str {
    let after_count = name.trim_start_matches(|c: char| c.is_ascii_digit() || c == ' ');
    match after_count.split_once(' ') {
        Some(("x" | "×" | "*", model)) if after_count.len() < name.len() => model,
        _ => name,
    }
}

/// Whether VMs see a common CPU generation instead of the host's own (VMware EVC). Returns `None`
/// if the table has no such column.
pub(crate) fn read_evc_enabled(entry: &Entry<'_>) -> Option<bool> {
    let evc_mode = entry.text(Column::SeenProcessor);
    let is_enabled =
        evc_mode.is_some_and(|evc_mode| !states::means_none(evc_mode) && !states::is_off(evc_mode));
    entry.has_column(Column::SeenProcessor).then_some(is_enabled)
}
