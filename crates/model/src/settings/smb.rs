//! What Hyper-V's live migrations have with SMB, whichever transport is selected.
//!
//! TCP uses the first network in the cluster's order, and SMB Multichannel all of the best adapters.
//! The plan's link is that of the transport that the inventory had, and these settings have the other.

use crate::model::platform::Fact;
use crate::model::{Plan, Transport};
use crate::units::{BitRate, ByteRate, Percent};

const ADAPTERS_SOURCE: &str = "the adapters of this transport";
pub(super) const LIMIT_SOURCE: &str = "the SMB bandwidth limit for live migration";

fn is_selected(plan: &Plan) -> bool {
    matches!(plan.network.transport, Some(Transport::Smb | Transport::Rdma))
}

/// The bandwidth limit that applies if SMB is selected.
pub fn limit(plan: &Plan) -> Option<ByteRate> {
    known_limit(plan).filter(|limit| limit.bytes_per_second() > 0)
}

/// The same, or zero if the hosts are known to have none.
pub(crate) fn known_limit(plan: &Plan) -> Option<ByteRate> {
    plan.network.smb_limit.filter(|_| plan.platform.is_windows())
}

/// The share of the links that a limit leaves. All migrations of a host divide it.
pub fn share(limit: ByteRate, links: u32, speed: BitRate) -> Fact<Percent> {
    let all_bits = speed.bits_per_second().saturating_mul(links.into());
    let hundredths = match limit.bytes_per_second() {
        0 => 10_000,
        bytes => bytes.saturating_mul(8 * 10_000) / all_bits.max(1),
    };
    Fact::verified(Percent::from_hundredths(hundredths.clamp(1, 10_000)), LIMIT_SOURCE)
}

/// The limit of the selected transport as a cap.
pub(super) fn cap(plan: &Plan) -> Option<Fact<Option<ByteRate>>> {
    limit(plan).filter(|_| is_selected(plan)).map(|limit| Fact::verified(Some(limit), LIMIT_SOURCE))
}

/// The number and speed of the selected transport's links, where the plan has its own for them.
pub(super) fn links(plan: &Plan) -> (Option<Fact<u32>>, Option<Fact<BitRate>>) {
    if !plan.platform.is_windows() {
        return (None, None);
    }
    let network = &plan.network;
    let count = network.smb_links.filter(|_| is_selected(plan));
    let speed = if is_selected(plan) { network.smb_link_speed } else { network.tcp_link_speed };
    (
        count.map(|count| Fact::verified(count, ADAPTERS_SOURCE)),
        speed.map(|speed| Fact::verified(speed, ADAPTERS_SOURCE)),
    )
}
