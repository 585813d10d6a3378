//! The rows of VMs to add, which the address stores as typed: `rows=2:8:2,1:16:4&names=web,db`.

use headroom::base::words::{counted, vms};
use headroom::model::ProbeVm;
use headroom::model::bounds::{MAX_VM_MEMORY, MAX_VMS};
use headroom::units::Memory;
use yew::prelude::*;

use crate::ask::what_if::NewVms;
use crate::browser::clipboard::pasted;
use crate::browser::page::focus_soon;
use crate::kit::{Card, Icon};
use crate::state::{Look, escape, unescape};
use crate::views::start::inputs::{self, Errors, Input};

const COLUMNS: [&str; 4] = ["Name", "Count", "Memory", "vCPUs"];
const MAX_ROWS: usize = 100;
/// The id of the message about the rows as a whole.
const ALL_ROWS: &str = "new-vms";

/// The texts of a row, in the order of [`COLUMNS`].
type Row = [String; 4];

/// The form's content.
#[derive(Clone, PartialEq)]
pub struct Rows {
    rows: Vec<Row>,
    /// What a new row contains.
    default: Row,
}

fn id(row: usize, column: usize) -> String {
    format!("new-vms-{row}-{column}")
}

impl Rows {
    /// Reads the address. Without rows in it, there is one VM of the usual size.
    pub fn from_look(look: &Look, size: ProbeVm) -> Rows {
        let default = [
            String::new(),
            "1".to_owned(),
            size.memory.exact(),
            size.vcpus.to_string(),
        ];
        let mut names = look.param(Look::NAMES).unwrap_or_default().split(',');
        let row = |text: &str| {
            let mut cells = [names.next().unwrap_or_default()]
                .into_iter()
                .chain(text.splitn(3, ':'));
            std::array::from_fn(|_| unescape(cells.next().unwrap_or_default()))
        };
        let rows = match look.param("rows") {
            Some(text) => text.split(',').map(row).collect(),
            None => vec![default.clone()],
        };
        Rows { rows, default }
    }

    /// The parameters of the address.
    pub fn params(&self) -> Vec<(String, String)> {
        let joined =
            |cell: fn(&Row) -> String| Vec::from_iter(self.rows.iter().map(cell)).join(",");
        let sizes = joined(|[_, sizes @ ..]| sizes.each_ref().map(|text| escape(text)).join(":"));
        let mut params = vec![("rows".to_owned(), sizes)];
        if self.rows.iter().any(|[name, ..]| !name.is_empty()) {
            params.push((Look::NAMES.to_owned(), joined(|[name, ..]| escape(name))));
        }
        params
    }

    /// The VMs of the valid rows, and the errors of the others.
    pub fn parse(&self) -> (Vec<NewVms>, Errors) {
        let mut errors = Errors::default();
        if self.rows.len() > MAX_ROWS {
            errors.add(
                ALL_ROWS,
                format!("Enter at most {MAX_ROWS} rows. Use the count for VMs of the same size."),
            );
        }
        let parse = |(row, [name, count, memory, vcpus]): (usize, &Row)| {
            let count = errors.check(&id(row, 1), inputs::whole(count, 1..=MAX_VMS as u32));
            let memory = errors.check(&id(row, 2), inputs::memory(memory, MAX_VM_MEMORY));
            let vcpus = errors.check(&id(row, 3), inputs::processors(vcpus));
            let memory_mib = u32::try_from(memory?.kib().div_ceil(1024)).unwrap_or(u32::MAX);
            Some(NewVms {
                name: name.trim().to_owned(),
                count: count?,
                memory_mib,
                vcpus: vcpus?,
            })
        };
        (
            self.rows.iter().enumerate().filter_map(parse).collect(),
            errors,
        )
    }

    /// Writes tab-separated lines into the cells from this one on. Surplus cells stay in the last column, where
    /// they cause an error.
    fn paste(&mut self, (row, column): (usize, usize), text: &str) {
        for (row, line) in (row..).zip(text.lines().filter(|line| !line.trim().is_empty())) {
            if row == self.rows.len() {
                self.rows.push(self.default.clone());
            }
            let values = line.splitn(COLUMNS.len() - column, '\t');
            for (cell, value) in self.rows[row][column..].iter_mut().zip(values) {
                *cell = value.trim().replace('\t', "; ");
            }
        }
    }
}

/// The form.
pub fn form(rows: &Rows, parsed: &[NewVms], errors: &Errors, onchange: &Callback<Rows>) -> Html {
    type Edit = Box<dyn FnOnce(&mut Rows)>;
    let before = rows.clone();
    let edit = onchange.reform(move |edit: Edit| {
        let mut rows = before.clone();
        edit(&mut rows);
        rows
    });
    let cell = |row: usize, column: usize| {
        let oninput =
            edit.reform(move |text: String| Box::new(move |rows| rows.rows[row][column] = text));
        let onpaste = edit.filter_reform(move |event: Event| {
            let text = pasted(&event).filter(|text| text.trim().contains(['\t', '\n']))?;
            event.prevent_default();
            Some(Box::new(move |rows: &mut Rows| rows.paste((row, column), &text)) as Edit)
        });
        let (id, label) = (
            id(row, column),
            format!("Row {}: {}", row + 1, COLUMNS[column]),
        );
        let input = Input::new(&id, &label, &rows.rows[row][column], oninput);
        let input = match column {
            0 => input.for_text().placeholder("new-vm"),
            2 => input.unit("GiB"),
            _ => input,
        };
        html! { <div onpaste={move |event| { onpaste.emit(event); }}>{ input.in_row(errors) }</div> }
    };
    let line = |row: usize| {
        let remove = edit.reform(move |_: MouseEvent| {
            focus_soon(id(row.saturating_sub(1), 0));
            Box::new(move |rows| drop(rows.rows.remove(row)))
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
    let number = rows.rows.len();
    let add = edit.reform(move |_: MouseEvent| {
        focus_soon(id(number, 0));
        Box::new(|rows| rows.rows.push(rows.default.clone()))
    });
    html! {
        <Card title="VMs to add" subtitle="Type them, or paste rows from a spreadsheet." class="new-vms">
            <div class="new-vms-row" aria-hidden="true">{ for COLUMNS.map(|header| html! { <small>{ header }</small> }) }</div>
            { for (0..number.min(MAX_ROWS + 1)).map(line) }
            { errors.message(ALL_ROWS) }
            <div class="row-buttons">
                <button type="button" class="plain" disabled={number >= MAX_ROWS} onclick={add}>{ Icon::Add.html() }{ " Add a row" }</button>
                if errors.first().is_none() { <small class="end">{ total(parsed) }</small> }
            </div>
        </Card>
    }
}

fn total(rows: &[NewVms]) -> String {
    let sum = |each: fn(&NewVms) -> u32| {
        rows.iter()
            .map(|row| u64::from(row.count) * u64::from(each(row)))
            .sum::<u64>()
    };
    let memory = Memory::from_mib(sum(|row| row.memory_mib));
    format!(
        "{}, {memory}, {}",
        vms(sum(|_| 1)),
        counted(sum(|row| row.vcpus), "vCPU", "vCPUs")
    )
}
