//! The migration settings that each platform offers. Advice is limited to these.
//!
//! Of libvirt's settings, KubeVirt's `MigrationConfiguration` has only post-copy.

use headroom_model::model::Transport;
use headroom_model::model::platform::{MoveTool, Platform};
use headroom_model::units::Percent;

/// Whether one migration can get more connections, by multifd, SMB Multichannel or VMkernel adapters.
pub(super) fn has_streams(platform: &Platform, transport: Transport) -> bool {
    match platform.move_tool {
        // AHV can use more threads since AOS 6.7 (Nutanix, AHV Best Practices).
        MoveTool::Libvirt | MoveTool::Nutanix => !platform.is_kubevirt(),
        MoveTool::PowerCli => !platform.adds_streams,
        MoveTool::PowerShell => transport == Transport::Smb,
        _ => false,
    }
}

pub(super) fn has_compression(platform: &Platform) -> bool {
    platform.compression.value > Percent::HUNDRED
        || matches!(platform.move_tool, MoveTool::Libvirt | MoveTool::Xe | MoveTool::Ganeti)
            && !platform.is_kubevirt()
}

pub(super) fn has_downtime_limit(platform: &Platform) -> bool {
    matches!(platform.move_tool, MoveTool::Libvirt | MoveTool::Proxmox | MoveTool::Ganeti)
        && !platform.is_kubevirt()
}

pub(super) fn has_post_copy(platform: &Platform) -> bool {
    matches!(platform.move_tool, MoveTool::Libvirt | MoveTool::Ganeti)
}
