//! Sets the cluster manager for OpenNebula, and notes that its exports lack placement rules and HA.

use headroom_model::model::PlatformId;

use super::Vendor;
use crate::formats::opennebula::FORMATS;

pub(super) const VENDOR: Vendor = Vendor {
    finish: |inventory, tables| {
        super::set_platform(inventory, tables, FORMATS, PlatformId::KvmOther);
        super::note_no_rules(inventory, tables, FORMATS);
        super::note_optional_ha(inventory, tables, FORMATS, "a hook for host errors");
    },
    ..Vendor::new(FORMATS)
};
