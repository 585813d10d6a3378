//! Notes the data that govc's tables cannot contain.

use super::Vendor;
use super::gaps::{self, Gap};
use crate::formats::govc::FORMATS;
use crate::model::CheckKind;

const GAPS: [Gap; 3] = [
    (
        CheckKind::Ha,
        &["a cluster of PowerCLI"],
        "whether HA is enabled",
    ),
    (CheckKind::Rules, &[], "all placement rules"),
    gaps::STORAGE,
];

pub(super) const VENDOR: Vendor = Vendor {
    finish: |inventory, tables| {
        gaps::add_notes(
            inventory,
            tables,
            &["VMs of govc", "govc vm.info"],
            &GAPS,
            "vsphere-govc.sh",
        );
    },
    ..Vendor::new(FORMATS)
};
