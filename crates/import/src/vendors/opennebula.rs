//! Sets the cluster manager for OpenNebula, and notes that its exports lack placement rules.

use headroom_model::model::ClusterManager;

use super::Vendor;
use crate::formats::opennebula::FORMATS;

pub(super) const VENDOR: Vendor = Vendor {
    finish: |inventory, tables| {
        super::set_manager(inventory, tables, FORMATS, ClusterManager::Other);
        super::note_no_rules(inventory, tables, FORMATS);
    },
    ..Vendor::new(FORMATS)
};
