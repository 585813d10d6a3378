//! Decides whether the rows of a generic table are known to be single machines.
//!
//! Only cells that are understood are evidence. A “Status” of “Existing” or a “Host” of “any” is none.

use crate::cells::mapped_table::{Entry, MappedTable};
use crate::headers::columns::Column;
use crate::headers::extra_columns::ROLE_KEYS;
use crate::layout::host_columns::ListedHosts;
use crate::values::states::{SpecialState, parse_power};

/// Whether a row has a known power state.
pub(crate) fn has_power_state(entry: &Entry<'_>) -> bool {
    let state = entry.text(Column::Power).and_then(|cell| parse_power(cell).ok());
    state.is_some_and(|(_, special)| special != Some(SpecialState::Unrecognized))
}

/// Whether the rows are named by their role. A role can be “Active” and still have several VMs.
fn names_roles(mapped: &MappedTable<'_>) -> bool {
    let header = mapped.index_of(Column::Name).and_then(|index| mapped.header.columns().nth(index));
    header.is_some_and(|header| header.is_one_of(ROLE_KEYS))
}

/// Whether the rows name listed hosts, or are no roles and mostly have known power states.
pub(crate) fn shows_single_vms(mapped: &MappedTable<'_>, hosts: &ListedHosts) -> bool {
    let cells = |column| mapped.entries().filter_map(move |entry| entry.text(column));
    // Under “Running”, numbers above 1 are no states.
    let are_counts = mapped.header.find_phrase("running") == mapped.index_of(Column::Power)
        && cells(Column::Power).any(|cell| cell.parse::<u32>().is_ok_and(|number| number > 1));
    hosts.are_named_in(&cells(Column::CurrentHost).collect())
        || !are_counts
            && !names_roles(mapped)
            && 2 * mapped.entries().filter(has_power_state).count() > cells(Column::Power).count()
}
