//! Marks clustered Hyper-V VMs as protected, and notes the data that the cmdlets omit.

use headroom_model::model::CheckKind;

use super::Vendor;
use super::gaps::{self, Gap};
use crate::formats::hyperv::{FORMATS, NODES, QUORUM, VMS};
use crate::values::states;

const GAPS: [Gap; 3] = [
    (CheckKind::Inventory, &[NODES], "which nodes are paused or down"),
    (CheckKind::Quorum, &[QUORUM], "the cluster's current quorum and witness configuration"),
    gaps::STORAGE,
];

pub(super) const VENDOR: Vendor = Vendor {
    // A clustered VM is protected, whatever its cluster group is called.
    on_vm: |entry, record| {
        if entry.table().format == VMS
            && entry.field("isclustered").map(states::parse_bool) == Some(Ok(true))
        {
            record.ha_state = Some(true);
        }
    },
    finish: |inventory, tables| gaps::add_notes(inventory, tables, &[VMS], &GAPS, "hyper-v.ps1"),
    rules_source: "the output of hyper-v.ps1",
    ..Vendor::new(FORMATS)
};
