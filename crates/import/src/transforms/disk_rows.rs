//! Totals the disks of a VM that has several rows in one table.
//!
//! The rows are separate disks if their disk sizes or disk names differ. Otherwise they repeat one
//! size, as in a table with a row for each IP address. A generic table could also mean disks of equal
//! size, so its storage check is then unconfirmed.

use headroom_model::base::code;
use headroom_model::base::{Interner, Lookup};
use headroom_model::model::{CheckKind, NoteResult};
use headroom_model::units::DiskSpace;

use crate::cells::mapped_table::MappedTable;
use crate::facts::Issue;
use crate::headers::header_row::RowKind;
use crate::headers::vocabulary::is_one_of;
use crate::inventory::VmRecord;

const REPEATED_SIZE: Issue = Issue {
    code: code::LEFT_OUT_ROWS,
    note: Some((CheckKind::Storage, NoteResult::NotExported)),
    text: (
        "VM has several rows with the same disk size, which is counted once",
        "VMs have several rows with the same disk size, which is counted once",
    ),
    action: "If the rows are separate disks, add a “Disk name” column. Otherwise, keep one row per VM.",
};

/// The keys of headers for columns that can identify a disk.
const DISK_NAME_KEYS: &str =
    "disk diskname disklabel diskid diskkey diskpath harddisk vmdk vhdpath";

/// The cells that identify the disk of each row, by table number and line.
pub(super) struct DiskNames<'a>(Lookup<(usize, usize), Vec<&'a str>>);

impl<'a> DiskNames<'a> {
    pub(super) fn new(tables: &'a [MappedTable<'_>]) -> DiskNames<'a> {
        let mut names = Lookup::default();
        for table in tables.iter().filter(|table| table.kind == RowKind::Vms) {
            let columns =
                table.header.indexes_where(|header| is_one_of(&header.key, DISK_NAME_KEYS));
            for entry in table.entries() {
                let cells = columns.iter().map(|&index| entry.cell(index));
                names.insert((table.number, entry.line()), cells.collect());
            }
        }
        DiskNames(names)
    }
}

/// Sets the disk sizes in the first record of a VM to the total of all its rows.
pub(super) fn add_disks(first: &mut VmRecord, later: &[VmRecord], names: &DiskNames<'_>) {
    let rows = std::iter::once(&*first).chain(later);
    let mut rows: Vec<&VmRecord> = rows.filter(|row| row.vm.disk.is_some()).collect();
    let disks = rows.iter().map(|row| (row.vm.disk, names.0.get(&(row.table_number, row.line))));
    let repeats_size = rows.len() > 1 && disks.collect::<Interner<_>>().len() == 1;
    if repeats_size {
        rows.truncate(1);
    }
    let size = rows.iter().filter_map(|row| row.vm.disk).reduce(DiskSpace::plus);
    let used = rows.iter().filter_map(|row| row.vm.disk_used).reduce(DiskSpace::plus);
    first.vm.disk = size;
    first.vm.disk_used = used.or(first.vm.disk_used);
    if repeats_size && !first.is_from_tool {
        first.flag(&REPEATED_SIZE, "");
    }
}
