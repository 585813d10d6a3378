//! Reads the hyper-threading and the memory tiering of the hosts in vHost.
//!
//! Source: the vSphere Web Services API, `HostMemoryTieringType`.

use headroom_model::base::code;
use headroom_model::model::{CheckKind, NoteResult};

use crate::cells::mapped_table::Entry;
use crate::facts::Issue;
use crate::headers::column_header::compact;
use crate::headers::columns::Column;
use crate::inventory::HostRecord;
use crate::values::states;

const CHECK_ACTIVE_MEMORY: &str =
    "If the active memory fits in DRAM after a failure, mark the import note as resolved.";

const NVME_TIER: Issue = Issue {
    code: code::MEMORY_TIERING,
    note: Some((CheckKind::Capacity, NoteResult::NotExported)),
    text: (
        "host uses memory tiering, and half of its memory is assumed to be DRAM",
        "hosts use memory tiering, and half of their memory is assumed to be DRAM",
    ),
    action: CHECK_ACTIVE_MEMORY,
};

/// With persistent memory, no default ratio gives the size of the DRAM.
const HARDWARE_TIER: Issue = Issue {
    code: code::NEEDS_INSPECTION,
    note: Some((CheckKind::Capacity, NoteResult::NotExported)),
    text: (
        "host uses hardware memory tiering, and the export does not show its DRAM",
        "hosts use hardware memory tiering, and the export does not show their DRAM",
    ),
    action: CHECK_ACTIVE_MEMORY,
};

pub(super) fn read(entry: &Entry<'_>, record: &mut HostRecord) {
    if let Some(Ok(is_active)) = entry.field("htactive, vhosthtactive").map(states::parse_bool)
        && record.host.cores > 0
    {
        record.host.threads = Some(record.host.cores.saturating_mul(if is_active { 2 } else { 1 }));
    }
    let tiering = entry.text(Column::MemoryTiering).unwrap_or_default();
    match compact(tiering).as_str() {
        "" | "notiering" | "none" | "disabled" => {}
        "hardwaretiering" => record.flag(&HARDWARE_TIER, ""),
        _ => record.flag(&NVME_TIER, ""),
    }
}
