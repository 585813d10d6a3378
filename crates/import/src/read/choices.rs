//! Applies the choices of the preview's form to a generic table.
//!
//! Invariant: a choice replaces only its own column, and one that repeats the preview changes nothing.
//!
//! The fields name a table by its headers and its detected kind, because hosts and VMs can share their headers.
//! Browsers may also have stored a *whole form*. That names only the headers, has a field for every
//! column, and cannot tell an ignored column from one whose meaning the form does not offer.

use crate::headers::columns::{CHOICES, Column};
use crate::headers::header_row::{Recognized, RowKind};
use crate::layout::split::{Table, TableChoice};
use crate::options::Options;

/// The form's value for a meaning that it does not offer.
pub(crate) const DETECTED: &str = "detected";

/// The form's value for a kind of rows.
pub(crate) fn kind_key(kind: Option<RowKind>) -> &'static str {
    match kind {
        Some(RowKind::Hosts) => "hosts",
        Some(_) => "vms",
        None => "none",
    }
}

/// The form's value for the meaning of a column.
pub(crate) fn column_key(column: Option<Column>) -> &'static str {
    let offered = |column| CHOICES.iter().find(|choice| choice.0 == column);
    column.map_or("", |column| offered(column).map_or(DETECTED, |choice| choice.1))
}

fn detected_kind(table: &Table<'_>) -> Option<RowKind> {
    match table.recognized() {
        Recognized::As(kind) => Some(kind),
        _ => None,
    }
}

fn form_id(table: &Table<'_>) -> String {
    table.header.fingerprint() + kind_key(detected_kind(table))
}

/// Gives each generic table its chosen kind of rows, as a reading would.
pub(crate) fn choose_kinds(tables: &mut [Table<'_>], options: &Options) {
    let ids = Vec::from_iter(tables.iter().map(form_id));
    for (table, id) in tables.iter_mut().zip(&ids).filter(|(table, _)| !table.has_vendor_format()) {
        let (headers, detected) = (table.header.fingerprint(), detected_kind(table));
        let stored = options.mapping_field(&format!("table-{headers}"));
        // A whole form may describe another table with these headers.
        let stored_choice =
            stored.filter(|key| !table.is_kind_stated && !ids.contains(&format!("{headers}{key}")));
        let kind = match options.mapping_field(&format!("table-{id}")).or(stored_choice) {
            Some("hosts") => Some(RowKind::Hosts),
            Some("vms") => Some(RowKind::Vms),
            Some(_) => None,
            None => detected,
        };
        if let Some(kind) = kind.filter(|_| kind != detected) {
            (table.header, table.row_kind) = (table.header.with_chosen_kind(kind), Some(kind));
        }
        let whole_form = (stored == Some(kind_key(kind))).then_some(headers);
        table.choice =
            TableChoice { id: id.clone(), kind, is_detected: detected.is_some(), whole_form };
    }
}

/// Changes the detected `mapping`, and returns the indexes of the changed columns.
pub(super) fn choose_columns(
    table: &Table<'_>,
    options: &Options,
    mapping: &mut Vec<(Column, usize)>,
) -> Vec<usize> {
    let mut changed = Vec::new();
    for (index, header) in table.header.columns().enumerate() {
        let field = |id: &String| options.mapping_field(&format!("column-{id}-{index}"));
        let detected =
            Vec::from_iter(mapping.iter().filter(|pair| pair.1 == index).map(|pair| pair.0));
        let shown = column_key(detected.first().copied());
        let is_real_choice = |key: &&str| match *key {
            "" => shown != DETECTED && detected.first() != Some(&Column::ReportedState),
            key => !detected.iter().any(|column| column_key(Some(*column)) == key),
        };
        let whole_form = table.choice.whole_form.as_ref().filter(|_| header.chosen.is_none());
        let key = field(&table.choice.id).or(whole_form.and_then(field).filter(is_real_choice));
        if let Some(key) = key.filter(|key| ![shown, DETECTED].contains(key)) {
            mapping.retain(|pair| pair.1 != index);
            // The first column with a meaning is preferred.
            let chosen = CHOICES.iter().find(|choice| choice.1 == key);
            mapping.splice(0..0, chosen.map(|choice| (choice.0, index)));
            changed.push(index);
        }
    }
    changed
}
