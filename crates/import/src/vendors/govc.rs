//! Notes the data that govc's tables cannot contain.

use headroom_model::model::CheckKind;

use super::Vendor;
use super::gaps::{self, Gap};
use crate::formats::govc::{FORMATS, VM_INFO, VMS};
use crate::formats::powercli;

const GAPS: [Gap; 3] = [
    (CheckKind::Ha, &[powercli::CLUSTERS], "whether HA is enabled"),
    (CheckKind::Rules, &[], "all placement rules"),
    gaps::STORAGE,
];

pub(super) const VENDOR: Vendor = Vendor {
    finish: |inventory, tables| {
        gaps::add_notes(inventory, tables, &[VMS, VM_INFO], &GAPS, "vsphere-govc.sh");
    },
    ..Vendor::new(FORMATS)
};
