//! Finds the transports that a cluster could use instead of its own.

use headroom_model::model::{Plan, PlatformId};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::settings::transport::TransportOption::{Parallel, Rdma, Smb, Tunnel};
use headroom_model::settings::transport::{PARALLEL_STREAMS, TransportOption};
use headroom_model::units::Percent;

/// The options that the cluster could select instead. There are none after a measurement, which
/// does not carry over to another transport.
pub(super) fn alternatives(plan: &Plan) -> Vec<TransportOption> {
    let network = EffectiveNetwork::from_plan(plan);
    if !network.stream_limit.is_default() {
        return Vec::new();
    }
    let current = TransportOption::from_plan(plan);
    // An SMB limit protects storage traffic, and TCP would bypass it.
    let must_use_smb = plan.platform.is_windows()
        && matches!(current, Smb | Rdma)
        && (network.has_smb_limit() || network.share.value < Percent::HUNDRED);
    // Only these platforms have a setting for the connections.
    let can_add_streams = matches!(
        plan.platform,
        PlatformId::KvmPacemaker | PlatformId::Ovirt | PlatformId::OpenStack
    );
    let is_usable = |option: &TransportOption| match option {
        Parallel => {
            can_add_streams && current != Tunnel && network.streams.value < PARALLEL_STREAMS
        }
        _ if *option == current => false,
        // SMB uses RDMA by itself if the adapters support it.
        Smb => plan.network.smb_direct != Some(true),
        // Few KVM clusters can use RDMA, and parallel connections are faster there.
        Rdma => plan.platform.is_windows() && plan.network.smb_direct != Some(false),
        _ => !must_use_smb,
    };
    // Of equally fast options, the first is advised.
    TransportOption::offered(plan.platform).iter().rev().copied().filter(is_usable).collect()
}
