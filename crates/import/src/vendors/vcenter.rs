//! Notes that vCenter's tables contain no placement rules.

use super::Vendor;
use crate::formats::vcenter::FORMATS;

pub(super) const VENDOR: Vendor =
    Vendor { rules_source: "the output of vsphere-powercli.ps1", ..Vendor::new(FORMATS) };
