//! The form for the VMs to add. The URL stores its rows as typed, as in
//! `rows=2:8:2,1:16:4&names=web,db`.

use headroom_model::base::words::{counted, vms};
use headroom_model::model::ProbeVm;
use headroom_model::model::bounds::{MAX_VM_MEMORY, MAX_VMS};
use headroom_model::units::Memory;
use yew::prelude::*;

use crate::browser::clipboard::pasted_text;
use crate::browser::dom::focus_soon;
use crate::kit::inputs::{self, FormErrors, TextInput};
use crate::kit::{Card, Icon, patches};
use crate::percent::{escape, escape_row, unescape_cells};
use crate::requests::what_if::NewVms;
use crate::state::{Action, Patch, ViewState};

const COLUMNS: [&str; 4] = ["Name", "Count", "Memory", "vCPUs"];
const MAX_ROWS: usize = 100;
/// The id for errors that concern the table as a whole.
const TABLE_ID: &str = "new-vms";

/// The texts of a row, in the order of [`COLUMNS`].
type Row = [String; 4];

/// The form's content.
#[derive(Clone, PartialEq)]
pub struct VmRows {
    rows: Vec<Row>,
    /// The initial content of a new row.
    default_row: Row,
}

fn id(row: usize, column: usize) -> String {
    format!("new-vms-{row}-{column}")
}

impl VmRows {
    /// Decodes the rows from the URL parameters. If there are none, the form has one VM of `size`.
    pub fn from_view_state(view_state: &ViewState, size: ProbeVm) -> VmRows {
        let default_row =
            [String::new(), "1".to_owned(), size.memory.exact(), size.vcpus.to_string()];
        let mut names = view_state.param(ViewState::NAMES).unwrap_or_default().split(',');
        let row = |text: &str| {
            let name = names.next().unwrap_or_default();
            unescape_cells([name].into_iter().chain(text.splitn(3, ':')))
        };
        let rows = match view_state.param("rows") {
            Some(text) => text.split(',').map(row).collect(),
            None => vec![default_row.clone()],
        };
        VmRows { rows, default_row }
    }

    /// The action that changes the rows in the URL.
    pub fn edit(patch: Patch<VmRows>, size: ProbeVm) -> Action {
        Action::edit_view(move |view| {
            let mut rows = VmRows::from_view_state(view, size);
            patch.apply(&mut rows);
            view.params = rows.params();
        })
    }

    /// Removes a row, unless it is the only one.
    fn remove(&mut self, row: usize) {
        if row < self.rows.len() && self.rows.len() > 1 {
            self.rows.remove(row);
        }
    }

    /// Encodes the rows as URL parameters.
    pub fn params(&self) -> Vec<(String, String)> {
        let joined =
            |cell: fn(&Row) -> String| Vec::from_iter(self.rows.iter().map(cell)).join(",");
        let sizes = joined(|[_, sizes @ ..]| escape_row(sizes));
        let mut params = vec![("rows".to_owned(), sizes)];
        if self.rows.iter().any(|[name, ..]| !name.is_empty()) {
            params.push((ViewState::NAMES.to_owned(), joined(|[name, ..]| escape(name))));
        }
        params
    }

    /// The VMs of the valid rows, and the errors of the others.
    pub fn parse(&self) -> (Vec<NewVms>, FormErrors) {
        let mut errors = FormErrors::default();
        if self.rows.len() > MAX_ROWS {
            errors.add(
                TABLE_ID,
                format!("Enter at most {MAX_ROWS} rows. Use the count for VMs of the same size."),
            );
        }
        let parse = |(row, [name, count, memory, vcpus]): (usize, &Row)| {
            let count = errors.check(&id(row, 1), inputs::integer(count, 1..=MAX_VMS as u32));
            let memory = errors.check(&id(row, 2), inputs::memory(memory, MAX_VM_MEMORY));
            let vcpus = errors.check(&id(row, 3), inputs::cpu_count(vcpus));
            let memory_mib = u32::try_from(memory?.kib().div_ceil(1024)).unwrap_or(u32::MAX);
            Some(NewVms { name: name.trim().to_owned(), count: count?, memory_mib, vcpus: vcpus? })
        };
        (self.rows.iter().enumerate().filter_map(parse).collect(), errors)
    }

    /// Pastes tab-separated lines, starting at the given cell. Surplus values stay in the last
    /// column, where they cause an error.
    fn paste(&mut self, (row, column): (usize, usize), text: &str) {
        for (row, line) in (row..).zip(text.lines().filter(|line| !line.trim().is_empty())) {
            while row >= self.rows.len() {
                self.rows.push(self.default_row.clone());
            }
            let values = line.splitn(COLUMNS.len() - column, '\t');
            for (cell, value) in self.rows[row][column..].iter_mut().zip(values) {
                *cell = value.trim().replace('\t', "; ");
            }
        }
    }
}

/// Renders the editable rows, with the totals of the `parsed` VMs.
pub fn form(
    rows: &VmRows,
    parsed: &[NewVms],
    errors: &FormErrors,
    onchange: &Callback<Patch<VmRows>>,
) -> Html {
    let cell = |row: usize, column: usize| {
        let oninput = patches(onchange, move |rows, text| {
            if let Some(row) = rows.rows.get_mut(row) {
                row[column] = text;
            }
        });
        let onpaste = onchange.filter_reform(move |event: Event| {
            let text = pasted_text(&event).filter(|text| text.trim().contains(['\t', '\n']))?;
            event.prevent_default();
            Some(Patch::new(move |rows: &mut VmRows| rows.paste((row, column), &text)))
        });
        let (id, label) = (id(row, column), format!("Row {}: {}", row + 1, COLUMNS[column]));
        let input = TextInput::new(&id, &label, &rows.rows[row][column], oninput);
        let input = match column {
            0 => input.for_text().placeholder("new-vm"),
            2 => input.unit("GiB"),
            _ => input,
        };
        html! { <div onpaste={move |event| { onpaste.emit(event); }}>{ input.in_row(errors) }</div> }
    };
    let line = |row: usize| {
        let remove = onchange.reform(move |_: MouseEvent| {
            focus_soon(id(row.saturating_sub(1), 0));
            Patch::new(move |rows: &mut VmRows| rows.remove(row))
        });
        html! {
            <div class="new-vms-row">
                { for (0..COLUMNS.len()).map(|column| cell(row, column)) }
                <button type="button" class="quiet" aria-label={format!("Remove row {}", row + 1)}
                    disabled={rows.rows.len() == 1} onclick={remove}>{ "×" }</button>
                { for (0..COLUMNS.len()).map(|column| errors.message(&id(row, column))) }
            </div>
        }
    };
    let row_count = rows.rows.len();
    let add = onchange.reform(move |_: MouseEvent| {
        focus_soon(id(row_count, 0));
        Patch::new(|rows: &mut VmRows| rows.rows.push(rows.default_row.clone()))
    });
    html! {
        <Card title="VMs to add" subtitle="Type them, or paste rows from a spreadsheet." class="new-vms">
            <div class="new-vms-row" aria-hidden="true">{ for COLUMNS.map(|header| html! { <small>{ header }</small> }) }</div>
            { for (0..row_count.min(MAX_ROWS + 1)).map(line) }
            { errors.message(TABLE_ID) }
            <div class="row-buttons">
                <button type="button" class="plain" disabled={row_count >= MAX_ROWS} onclick={add}>{ Icon::Add.html() }{ " Add a row" }</button>
                if errors.first_id().is_none() { <small class="end">{ totals_text(parsed) }</small> }
            </div>
        </Card>
    }
}

fn totals_text(rows: &[NewVms]) -> String {
    let sum = |per_vm: fn(&NewVms) -> u32| {
        rows.iter().map(|row| u64::from(row.count) * u64::from(per_vm(row))).sum::<u64>()
    };
    let memory = Memory::from_mib(sum(|row| row.memory_mib));
    format!("{}, {memory}, {}", vms(sum(|_| 1)), counted(sum(|row| row.vcpus), "vCPU", "vCPUs"))
}
