//! Sets the cluster manager for OpenStack, and notes that its exports do not show HA.

use headroom_model::model::PlatformId;

use super::Vendor;
use crate::formats::openstack::FORMATS;

pub(super) const VENDOR: Vendor = Vendor {
    finish: |inventory, tables| {
        super::set_platform(inventory, tables, FORMATS, PlatformId::OpenStack);
        super::note_optional_ha(inventory, tables, FORMATS, "a service such as Masakari");
    },
    rules_source: "the output of openstack server group list --all-projects --long -f json",
    ..Vendor::new(FORMATS)
};
