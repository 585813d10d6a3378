//! Lets the workbook reader skip the sheets and columns that no stage reads.

use crate::cells::{cpu_load, totals};
use crate::checks::unread_columns;
use crate::decode::sheet::Row;
use crate::formats;
use crate::headers::column_header::ColumnHeader;
use crate::headers::header_row::{HeaderRow, RowKind};
use crate::headers::hints::gives_vm_size;
use crate::layout::{platform, size_tables};
use crate::values;

/// The indexes of the columns that the importer reads under this header row. An empty vector means
/// all columns.
///
/// Returns `None` if the header is not recognized, so that its sheet need not be unpacked.
pub fn columns_read(row: &Row<'_>) -> Option<Vec<usize>> {
    let header_row = HeaderRow::new(row);
    let formats = formats::matching_formats(&header_row);
    if formats.is_empty() {
        // A generic table is useless without a size column.
        let is_usable_table = formats::is_known(&header_row) && header_row.has_size()
            || size_tables::is_header(&header_row);
        return is_usable_table.then(Vec::new);
    }
    let are_hosts = formats.iter().any(|format| format.rows == RowKind::Hosts);
    let mut indexes = header_row.indexes_where(|header| {
        totals::is_total_column(header)
            || cpu_load::is_load_column(header)
            || unread_columns::is_flagged_column(header)
            || platform::is_platform_column(header, are_hosts)
    });
    for format in formats {
        let (mapping, _) = header_row.map_by_keys(format.rows, format.reads);
        indexes.extend(mapping.into_iter().map(|(_, index)| index));
        indexes.extend(format.row_filter().and_then(|(key, _)| header_row.find_key(key)));
    }
    Some(indexes)
}

/// Whether an unrecognized header row names memory or vCPUs. The import then needs the rows below it,
/// to see whether they list machines. The sheets of RVTools never do.
pub fn has_size_headers(row: &Row<'_>) -> bool {
    values::has_no_amount(row) && {
        let header = HeaderRow::new(row);
        header.non_empty_count() > 1
            && !header.has_key("visdkserver")
            && !header.size_columns().is_empty()
    }
}

/// Whether a row has the vCPUs of several machines after its label, as in a transposed table, or a
/// size with its units.
pub fn is_row_of_vcpus(row: &Row<'_>) -> bool {
    let mut cells = row.cells().filter(|cell| !cell.is_empty());
    cells.next().is_some_and(|label| ColumnHeader::new(label).matches("vcpu, cpu"))
        && cells.filter(|cell| values::is_amount(cell)).count() > 1
        || gives_vm_size(&Vec::from_iter(row.cells()).join(" "))
}

/// Whether a row contains no number, and so may be a header row or a note.
pub fn may_be_header_row(row: &Row<'_>) -> bool {
    values::has_no_amount(row)
}
