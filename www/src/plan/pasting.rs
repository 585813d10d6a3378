//! Handles a paste into the host or VM table.

use std::rc::Rc;

use yew::prelude::*;

use super::inputs::FormInputs;
use crate::browser::clipboard::pasted_text;
use crate::browser::dom::number_at;
use crate::browser::worker::send_detached;
use crate::requests::inventory::ReadRows;
use crate::requests::open::OpenResult;
use crate::state::{
    Action, Edit, Notice, Paste, TableKind, is_table_with_headers, keep_counts, parse_cells,
};

/// Pastes spreadsheet cells into the `shown` rows, from the focused cell on. Columns with headers
/// are imported, and inserted below that cell.
pub fn on_paste(table: TableKind, shown: Rc<Vec<usize>>, inputs: &FormInputs) -> Callback<Event> {
    let inputs = inputs.clone();
    Callback::from(move |event: Event| {
        let cell = number_at(&event, "data-row").zip(number_at(&event, "data-column"));
        let text = pasted_text(&event).unwrap_or_default();
        // The browser pastes a single value.
        let Some(((row, column), cells)) = cell.zip(parse_cells(&text)) else {
            return;
        };
        event.prevent_default();
        if is_table_with_headers(&text) {
            return import(text, table, row, &inputs);
        }
        let rows = shown.iter().copied().skip_while(|other| *other != row).collect();
        let is_filtered = shown.len() < table.len(&inputs.plan);
        inputs.dispatch.emit(Action::Edit(Edit::Paste(Paste {
            table,
            rows,
            is_filtered,
            column,
            cells,
        })));
    })
}

fn import(text: String, table: TableKind, row: usize, inputs: &FormInputs) {
    let (dispatch, plan) = (inputs.dispatch.clone(), inputs.plan.clone());
    let request = ReadRows { text: text.clone(), is_among_vms: table == TableKind::Vms };
    send_detached(request, Some(&inputs.plan), move |result| {
        let result = result.unwrap_or_else(OpenResult::worker_failed);
        match result.outcome {
            Ok(mut imported) => {
                keep_counts(&text, &plan, &mut imported);
                // Append the rows to the other table if hosts were pasted among the VMs, or vice versa.
                let (table, row) = match table.len(&imported) {
                    0 => (table.other(), usize::MAX),
                    _ => (table, row),
                };
                dispatch.emit(Action::Edit(Edit::Insert(table, row, Rc::new(imported))));
                dispatch.emit(Action::Notify(Notice::opened("the pasted text", result.warnings)));
            }
            Err(error) => dispatch.emit(Action::Notify(Notice::open_failed(&error))),
        }
    });
}
