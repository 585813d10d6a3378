//! Rows of VM sizes, each with a count, memory and vCPUs.

use headroom::base::words::vms;
use headroom::model::bounds::{MAX_VM_MEMORY, MAX_VMS};
use headroom::model::{VmGroup, fresh_name};
use headroom::units::Memory;
use yew::prelude::*;

use crate::browser::dom::focus_soon;
use crate::kit::Icon;
use crate::kit::inputs::{self, FormErrors, TextInput};

/// The maximum number of rows in a form. For more VM sizes, an import is more practical.
pub const MAX_ROWS: usize = 12;

/// The texts of a row, in the order of [`COLUMNS`].
pub type Row = [String; 3];

/// Each column's input id suffix, header and unit.
const COLUMNS: [(&str, &str, &str); 3] = [
    ("count", "Count", ""),
    ("memory", "Memory", "GiB"),
    ("vcpus", "vCPUs", ""),
];

/// The id for errors that concern the table as a whole.
pub const TABLE_ID: &str = "vm-rows";

/// A small, a medium and a large size, with these counts.
pub fn presets([small, medium, large]: [&str; 3]) -> Vec<Row> {
    let rows = [[small, "4", "2"], [medium, "16", "4"], [large, "64", "8"]];
    rows.map(|row| row.map(str::to_owned)).to_vec()
}

fn id(row: usize, column: usize) -> String {
    format!("size-{}-{}", row + 1, COLUMNS[column].0)
}

/// Converts the rows to VM groups. Rows without a count are skipped, and no VM may exceed `host_memory`.
pub fn parse(rows: &[Row], host_memory: Option<Memory>, errors: &mut FormErrors) -> Vec<VmGroup> {
    let mut groups: Vec<VmGroup> = Vec::new();
    let mut is_blank = true;
    for (row, [count, memory, vcpus]) in rows.iter().enumerate() {
        let count =
            inputs::integer(count, 0..=MAX_VMS as u32).or_else(|error| match count.trim() {
                "" => Ok(0),
                _ => Err(error),
            });
        if count == Ok(0) {
            continue;
        }
        is_blank = false;
        let memory = inputs::memory(memory, MAX_VM_MEMORY).and_then(|memory| match host_memory {
            Some(host) if memory > host => Err(format!(
                "A VM of {memory} does not fit on a host of {host}. Correct one of the sizes."
            )),
            _ => Ok(memory),
        });
        let count = errors.check(&id(row, 0), count);
        let memory = errors.check(&id(row, 1), memory);
        let vcpus = errors.check(&id(row, 2), inputs::cpu_count(vcpus));
        if let (Some(count), Some(memory), Some(vcpus)) = (count, memory, vcpus) {
            let used_names = groups.iter().map(|vm| (vm.name.as_str(), vm.count));
            let name = fresh_name(
                used_names,
                &format!("vm-{}g-01", memory.gib().ceil() as u64),
                count,
            );
            groups.push(VmGroup {
                count,
                ..VmGroup::new(&name, memory, vcpus)
            });
        }
    }
    if is_blank {
        errors.add(&id(0, 0), "Enter the number of VMs for at least one size.");
    } else if groups.iter().map(|vm| u64::from(vm.count)).sum::<u64>() > MAX_VMS {
        errors.add(
            &id(0, 0),
            format!("Enter at most {} in total.", vms(MAX_VMS)),
        );
    }
    groups
}

/// The rows as inputs, and a button that adds one.
pub fn table(rows: &[Row], errors: &FormErrors, onchange: &Callback<Vec<Row>>) -> Html {
    let cell = |row: usize, column: usize| {
        let (_, header, unit) = COLUMNS[column];
        let before = rows.to_vec();
        let oninput = onchange.reform(move |text| {
            let mut rows = before.clone();
            rows[row][column] = text;
            rows
        });
        let (id, label) = (id(row, column), format!("VM size {}: {header}", row + 1));
        let input = TextInput::new(&id, &label, &rows[row][column], oninput).unit(unit);
        input
            .placeholder(if column == 0 { "0" } else { "" })
            .in_row(errors)
    };
    let line = |row: usize| {
        html! {
            <div class="vm-sizes-row">
                { cell(row, 0) }<span class="soft" aria-hidden="true">{ "×" }</span>{ cell(row, 1) }{ cell(row, 2) }
                { for (0..COLUMNS.len()).map(|column| errors.message(&id(row, column))) }
            </div>
        }
    };
    let add = {
        let before = rows.to_vec();
        onchange.reform(move |_: MouseEvent| {
            focus_soon(id(before.len(), 0));
            let mut rows = before.clone();
            rows.push(["", "8", "2"].map(str::to_owned));
            rows
        })
    };
    let [count, memory, vcpus] = COLUMNS.map(|(_, header, _)| html! { <small>{ header }</small> });
    html! {
        <div class="vm-sizes">
            <div class="vm-sizes-row" aria-hidden="true">{ count }<span />{ memory }{ vcpus }</div>
            { for (0..rows.len()).map(line) }
            { errors.message(TABLE_ID) }
            if rows.len() < MAX_ROWS {
                <button type="button" class="plain" onclick={add}>{ Icon::Add.html() }{ "Add a VM size" }</button>
            }
        </div>
    }
}
