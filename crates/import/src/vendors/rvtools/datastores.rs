//! Reads the rows of vDatastore.

use std::collections::BTreeMap;

use headroom_model::base::Interner;
use headroom_model::units::DiskSpace;

use super::access::HostAccess;
use crate::cells::mapped_table::Entry;
use crate::headers::columns::Column;
use crate::inventory::short_name;
use crate::values::{self, states};

/// The datastores by name, which can repeat across datacenters.
pub(super) type Datastores = BTreeMap<String, Vec<Datastore>>;

/// A row of vDatastore.
pub(super) struct Datastore {
    pub(super) access: HostAccess,
    pub(super) is_local: bool,
    pub(super) is_vsan: bool,
    pub(super) is_accessible: bool,
    pub(super) free: Option<DiskSpace>,
}

impl Datastore {
    pub(super) fn new(entry: &Entry<'_>) -> Datastore {
        // "# Hosts" and "Hosts" have the same key.
        let (counts, names): (Vec<_>, Vec<_>) =
            entry.texts(Column::HostCount).partition(|cell| cell.parse::<u32>().is_ok());
        let hosts: Interner<_> =
            names.into_iter().flat_map(values::split_names).map(|host| short_name(&host)).collect();
        Datastore {
            free: mebibytes(entry, "free"),
            is_local: hosts.len() == 1 || counts == ["1"],
            access: HostAccess { vcenter: entry.text_or_empty(Column::Source), hosts },
            is_vsan: entry.field("type").is_some_and(|kind| kind.eq_ignore_ascii_case("vsan")),
            is_accessible: entry.field("accessible").map(states::parse_bool) != Some(Ok(false)),
        }
    }
}

/// The value of a column in MiB. `Free %` has the same key as `Free MiB`.
pub(super) fn mebibytes(entry: &Entry<'_>, key: &str) -> Option<DiskSpace> {
    let columns = entry
        .table()
        .header
        .indexes_where(|header| header.key == key && matches!(&*header.unit, "mib" | "mb"));
    let mib = entry.parse_decimal(entry.cell(*columns.first()?))?;
    Some(DiskSpace::from_bytes(1 << 20).times(mib as u64))
}

/// The datastore of a disk, or of an image that is listed as "ISO [datastore] file". In newer
/// exports, `Disk Path` has the guest's mount points instead.
pub(super) fn datastore_of(entry: &Entry<'_>) -> Option<String> {
    entry.texts(Column::Path).find_map(|path| values::datastore(path.trim_start_matches("ISO")))
}
