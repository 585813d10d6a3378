//! Infers the column meanings of tables that match no tool's format.
//!
//! Throughout this module, `mapping` pairs the meaning of each mapped column with its index.
//!
//! [`map_columns`] runs first. For a host table,
//! [`map_extra_host_columns`] then finds more columns by their values.
//!
//! Keyword lists are separated by spaces. `has_part` matches a fragment of a header, and
//! `is_one_of` the whole header.

use headroom_model::base::Interner;
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::sorting::sort_by_key;
use headroom_model::units::excerpt;

use super::cluster_columns;
use crate::headers::column_header::{ColumnHeader, compact};
use crate::headers::columns::Column;
use crate::headers::extra_columns::HA_KEYS;
use crate::headers::header_row::RowKind;
use crate::headers::hints::{GPU, PRICE};
use crate::headers::meaning::Meaning;
use crate::inventory::short_name;
use crate::layout::size_tables::host_count_column;
use crate::layout::split::Table;
use crate::problems::Problems;
use crate::values::{self, ha, states, vm_ids};

/// Maps additional state, cluster, note and reserve columns of a host table. Returns the state columns
/// that are ignored, because their values are not recognized.
pub(crate) fn map_extra_host_columns(
    table: &Table<'_>,
    mapping: &mut Vec<(Column, usize)>,
) -> Vec<(Column, usize)> {
    // The order matters, because each search that takes `mapping` sees the earlier results.
    mapping.extend(table.header.extra_state_columns(mapping));
    map_out_of_service_notes(table, mapping);
    mapping.extend(cluster_columns::find(table, mapping).map(|index| (Column::Cluster, index)));
    mapping.extend(table.header.note_columns());
    remap_usable_memory(table, mapping);
    mapping.extend(find_reserve_column(table, mapping).map(|index| (Column::Reserve, index)));
    mapping
        .extract_if(.., |(column, index)| is_state(*column) && !contains_state(table, *index))
        .collect()
}

/// Maps the memory that a host offers to VMs, if another column has its installed memory. “Available” alone may
/// be the memory that is free now.
fn remap_usable_memory(table: &Table<'_>, mapping: &mut Vec<(Column, usize)>) {
    let usable = table.header.indexes_where(|header| {
        let is_memory = header.has_part("ram mem speicher")
            || header.key.ends_with("vms") && !header.unit.is_empty();
        header.chosen == Some(Meaning::Usable)
            || header.chosen.is_none()
                && is_memory
                && header.has_part("usable nutzbar utilisable allocatable forvms furvms")
                && !header.has_part("disk storage space used reserv")
    });
    if mapping.iter().any(|(column, index)| *column == Column::Memory && !usable.contains(index)) {
        mapping.retain(|(_, index)| !usable.contains(index));
        mapping.extend(usable.into_iter().map(|index| (Column::UsableMemory, index)));
    }
}

fn is_state(column: Column) -> bool {
    matches!(
        column,
        Column::ReportedState
            | Column::OtherState
            | Column::Maintenance
            | Column::Enabled
            | Column::Live
    )
}

/// Whether a column is empty or contains a state. A “Maintenance” column may instead name the
/// service provider.
fn contains_state(table: &Table<'_>, index: usize) -> bool {
    let cells = table.rows.iter().map(|row| row.cell(index).trim());
    let mut cells = cells.filter(|cell| !cell.is_empty()).peekable();
    cells.peek().is_none()
        || cells.any(|cell| {
            states::reported_state(cell).is_ok() || states::maintenance_state(cell).is_ok()
        })
}

/// Maps an unrecognized column as a note if any of its cells means “out of service”.
fn map_out_of_service_notes(table: &Table<'_>, mapping: &mut Vec<(Column, usize)>) {
    for (index, header) in table.header.columns().enumerate() {
        let mut cells = table.rows.iter().map(|row| row.cell(index).trim());
        let is_read = mapping.iter().any(|(_, mapped)| *mapped == index);
        if !is_read && !header.is_about_contract() && cells.any(states::is_out_of_service) {
            mapping.push((Column::Note, index));
        }
    }
}

/// Finds a column with the memory that hosts reserve for their own services, such as “Controller VM
/// memory” or “ZFS ARC (GB)”.
fn find_reserve_column(table: &Table<'_>, mapping: &[(Column, usize)]) -> Option<usize> {
    const KEYWORDS: &str = "\
        controllervm cvm vsan arc osd eigenbedarf reserv hostos hypervisormemory hypervisorram overhead \
        system dom0 parentpartition";
    // These rule out headers such as “System disk”, and “Search”, which contains “arc”.
    const EXCLUDED: &str = "disk cpu core port ip search";
    let is_chosen =
        |index| table.header.columns().nth(index).is_some_and(|header| header.chosen.is_some());
    if mapping.iter().any(|(column, index)| *column == Column::Reserve && !is_chosen(*index)) {
        return None;
    }
    let is_read = |index: &usize| mapping.iter().any(|(_, mapped)| mapped == index);
    let indexes = table
        .header
        .indexes_where(|header| header.has_part(KEYWORDS) && !header.has_part(EXCLUDED));
    let has_amounts = |index: &usize| {
        let cells = table.rows.iter().map(|row| row.cell(*index).trim());
        let mut cells = cells.filter(|cell| !cell.is_empty()).peekable();
        cells.peek().is_some() && cells.all(values::is_amount)
    };
    let mut indexes = indexes.into_iter().filter(|index| !is_read(index));
    indexes.find(has_amounts)
}

/// Warns if a column shows that HA is off on any host.
pub(crate) fn warn_if_ha_off(table: &Table<'_>, problems: &mut Problems) {
    let indexes = table.header.indexes_where(|header| header.is_one_of(HA_KEYS));
    let off_column = indexes.into_iter().find(|index| {
        let mut cells = table.rows.iter().map(|row| row.cell(*index));
        cells.any(ha::is_ha_off)
    });
    if let Some(header) = off_column.and_then(|index| table.header.raw().nth(index)) {
        problems.warn_input(
            code::HA_IS_OFF,
            format!(
                "HA is off on some hosts (column “{}”), so no VM restarts on them. Capacity is \
                 calculated as if HA were on.",
                excerpt(header)
            ),
            "Enable HA.",
        );
    }
}

/// Unmaps the columns that yield to another one for the same size, as “Total RAM” does to “RAM per host”.
pub(crate) fn prefer_single_sizes(
    table: &Table<'_>,
    kind: RowKind,
    mapping: &mut Vec<(Column, usize)>,
) {
    let (headers, all) = (Vec::from_iter(table.header.columns()), mapping.clone());
    let has = |wanted| all.iter().any(|(column, _)| *column == wanted);
    let precedence = |index: usize| headers.get(index).map(|header| header.precedence());
    // In the row of a single host, “Total memory” is the installed memory.
    if kind != RowKind::Vms && !has(Column::Count) {
        let is_video =
            |index: usize| headers.get(index).is_some_and(|header| header.may_be_video_memory());
        sort_by_key(mapping, |(_, index)| (precedence(*index) != Some(0), is_video(*index)));
        return;
    }
    sort_by_key(mapping, |(_, index)| precedence(*index) != Some(0));
    let has_sockets = has(Column::CoresPerSocket) && (has(Column::Sockets) || has(Column::Cpus));
    mapping.retain(|&(column, index)| {
        let is_total = headers.get(index).is_some_and(|header| header.is_total);
        let mut rivals = all.iter().filter(|(other, _)| *other == column);
        let is_outranked = rivals.any(|(_, other)| precedence(*other) < precedence(index));
        let is_size = column == Column::Memory || has(Column::Count) && column.is_numeric();
        !(is_size && column != Column::Count && is_outranked
            || column == Column::Cores && is_total && has_sockets)
    });
}

/// Maps the columns by their headers.
pub(crate) fn map_columns(table: &Table<'_>, kind: Option<RowKind>) -> Vec<(Column, usize)> {
    let (mut mapping, _) = table.header.map_by_words(kind.unwrap_or(RowKind::Vms));
    remap_pinned_hosts(table, &mut mapping);
    remap_french_count(table, &mut mapping);
    // “Nodes” suggests hosts. It still has the counts if the user says so, or that the table lists VMs.
    let of_hosts = host_count_column(&table.header).filter(|_| kind == Some(RowKind::Vms));
    for (index, header) in table.header.columns().enumerate() {
        let is_count = header.chosen == Some(Meaning::Count) || of_hosts == Some(index);
        if is_count && !mapping.contains(&(Column::Count, index)) {
            mapping.retain(|(_, mapped)| *mapped != index);
            mapping.push((Column::Count, index));
        }
    }
    let is_gpu = |header: &ColumnHeader| {
        GPU.is_in(&header.raw) && !header.raw.contains(['%', '.']) && !PRICE.is_in(&header.raw)
    };
    mapping
        .extend(table.header.indexes_where(is_gpu).into_iter().map(|index| (Column::Gpus, index)));
    if kind == Some(RowKind::Vms) {
        prefer_unique_names(table, &mut mapping);
        mapping.extend(find_id_column(table).map(|index| (Column::VmId, index)));
    }
    // A “Template” column without yes/no values names the template that a VM was cloned from.
    let has_boolean = |index: usize| {
        let mut cells = table.rows.iter().map(|row| row.cell(index));
        cells.any(|cell| states::parse_bool(cell).is_ok())
    };
    mapping.retain(|(column, index)| *column != Column::Template || has_boolean(*index));
    mapping
}

/// Reads “Cores” beside “Sockets” as cores per socket, as Proxmox VE shows them, unless another
/// column has the vCPUs. Returns a warning if the cores could also be a total.
pub(crate) fn remap_cores_of_vms(
    table: &Table<'_>,
    mapping: &mut [(Column, usize)],
) -> Option<Problem> {
    let indexes = |wanted| {
        let columns = mapping.iter().filter(move |(column, _)| *column == wanted);
        Vec::from_iter(columns.map(|(_, index)| *index))
    };
    let (&[cores], &[sockets], []) = (
        &indexes(Column::Vcpus)[..],
        &indexes(Column::Sockets)[..],
        &indexes(Column::CoresPerSocket)[..],
    ) else {
        return None;
    };
    let header = table.header.columns().nth(cores);
    let header = header.filter(|header| header.matches("core, core vm") && !header.is_total)?;
    for (column, _) in mapping.iter_mut().filter(|(column, _)| *column == Column::Vcpus) {
        *column = Column::CoresPerSocket;
    }
    let (mut has_several_sockets, mut may_be_total) = (false, true);
    for row in &table.rows {
        let count = |index| values::parse_count_cell(row.cell(index).trim()).unwrap_or(1).max(1);
        has_several_sockets |= count(sockets) > 1;
        may_be_total &= count(cores).is_multiple_of(count(sockets));
    }
    (has_several_sockets && may_be_total).then(|| {
        Problem::warning(
            code::LOST_MEANING,
            Place::Text,
            format!(
                "“{}” is read as cores per socket, so a VM has sockets × cores vCPUs.",
                excerpt(&header.raw)
            ),
            "If the column has the total, rename it to “vCPUs”.",
        )
    })
}

/// “Nombre” is a name in Spanish, but a count in French. Small numbers beside other names decide.
fn remap_french_count(table: &Table<'_>, mapping: &mut Vec<(Column, usize)>) {
    const MIN_ID: u32 = 100;
    let Some(index) = table.header.find_key("nombre") else { return };
    let cells = |index: usize| {
        table.rows.iter().map(move |row| row.cell(index).trim()).filter(|cell| !cell.is_empty())
    };
    let numbers: Option<Vec<u32>> = cells(index).map(|cell| cell.parse().ok()).collect();
    if numbers.is_none_or(|numbers| numbers.iter().all(|number| *number >= MIN_ID))
        || mapping.iter().any(|(column, _)| *column == Column::Count)
    {
        return;
    }
    let named = mapping.iter().find(|(column, mapped)| *column == Column::Name && *mapped != index);
    let has_text = |other: &usize| cells(*other).any(|cell| cell.starts_with(char::is_alphabetic));
    let names = named.map(|(_, mapped)| *mapped);
    let Some(names) = names.or_else(|| (0..table.header.raw().count()).find(has_text)) else {
        return;
    };
    mapping.retain(|(_, mapped)| ![index, names].contains(mapped));
    mapping.extend([(Column::Name, names), (Column::Count, index)]);
}

/// Maps a column such as “Pinned to” as possible owners if it contains host names instead of yes or
/// no.
fn remap_pinned_hosts(table: &Table<'_>, mapping: &mut [(Column, usize)]) {
    let hosts = table.hosts_of_vms();
    let hosts: Interner<String> = hosts.iter().map(|host| short_name(host)).collect();
    let is_host = |name: &String| hosts.contains(&short_name(name));
    let columns = mapping.iter_mut();
    for (column, index) in columns.filter(|(column, _)| *column == Column::HostBound) {
        let mut cells = table.rows.iter().map(|row| values::split_names(row.cell(*index)));
        if cells.any(|names| names.iter().any(is_host)) {
            *column = Column::PossibleOwners;
        }
    }
}

/// Describes each column for the preview, as (header, meaning, first non-empty cell).
pub(crate) fn preview_columns(
    table: &Table<'_>,
    mapping: &[(Column, usize)],
) -> Vec<(String, Option<Column>, String)> {
    let headers = table.header.raw().enumerate();
    headers
        .map(|(index, header)| {
            let mapped = mapping.iter().find(|(_, mapped)| *mapped == index);
            let column = mapped.map(|(column, _)| *column);
            (header.to_owned(), column, table.first_value(index).to_owned())
        })
        .collect()
}

/// Ignores a “Guest” column with repeated values if “Name” is unique. It is the operating system.
fn prefer_unique_names(table: &Table<'_>, mapping: &mut Vec<(Column, usize)>) {
    let is_unique = |index: usize| {
        let names: Interner<&str> = table.rows.iter().map(|row| row.cell(index).trim()).collect();
        names.len() == table.rows.len()
    };
    let find = |name: &str| table.header.raw().position(|header| compact(header) == name);
    if let Some((name, guest)) = find("name").zip(find("guest"))
        && mapping.contains(&(Column::Name, name))
        && is_unique(name)
        && !is_unique(guest)
    {
        mapping.retain(|(_, index)| *index != guest);
    }
}

/// Finds the column with the platform's VM IDs. Under a plain “ID”, a bare number may come from any
/// database, so it needs a prefix such as `qemu/`.
fn find_id_column(table: &Table<'_>) -> Option<usize> {
    const KEYS: &str = "vmid ctid vmid/ctid vm/ctid ct/vmid guestid proxmoxid pveid idvm";
    for (index, header) in table.header.columns().enumerate() {
        let is_explicit = header.is_one_of(KEYS);
        if !is_explicit && !header.is_one_of("id sid") {
            continue;
        }
        let is_id = |cell: &str| {
            (is_explicit || cell.contains([':', '/'])) && vm_ids::parse(cell, false).is_some()
        };
        let cells = table.rows.iter().map(|row| row.cell(index).trim());
        let mut cells = cells.filter(|cell| cell.contains(|c: char| c.is_ascii_digit())).peekable();
        if cells.peek().is_some() && cells.all(is_id) {
            return Some(index);
        }
    }
    None
}
