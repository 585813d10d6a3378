//! Reads the hyper-threading and the memory tiering of the hosts in vHost.

use crate::cells::mapped_table::Entry;
use crate::facts::memory_tiering;
use crate::headers::columns::Column;
use crate::inventory::HostRecord;
use crate::values::states;

pub(super) fn read(entry: &Entry<'_>, record: &mut HostRecord) {
    if let Some(Ok(is_active)) = entry.field("htactive, vhosthtactive").map(states::parse_bool)
        && record.host.cores > 0
    {
        record.host.threads = Some(record.host.cores.saturating_mul(if is_active { 2 } else { 1 }));
    }
    if let Some(issue) = entry.text(Column::MemoryTiering).and_then(memory_tiering) {
        record.flag(issue, "");
    }
}
