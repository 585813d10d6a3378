//! Reads the witness of a failover cluster from the output of `Get-ClusterQuorum`.

use headroom_model::model::Witness;

use crate::cells::mapped_table::Entry;
use crate::headers::columns::Column;
use crate::layout::json_cells::NONE;

/// Infers the witness type from the quorum resource's name or type, and defaults to a disk. Returns
/// `None` if the cells are empty.
pub(crate) fn read_witness(entry: &Entry<'_>) -> Option<Witness> {
    let cells: Vec<&str> = entry.texts(Column::Witness).collect();
    let text = cells.join(" ").to_lowercase();
    let contains_any = |keywords: &[&str]| keywords.iter().any(|keyword| text.contains(keyword));
    Some(match text.as_str() {
        "" => return None,
        NONE => Witness::None,
        _ if contains_any(&["cloud"]) => Witness::Cloud,
        _ if contains_any(&["share", "freigabe", "partage"]) => Witness::FileShare,
        _ => Witness::Disk,
    })
}
