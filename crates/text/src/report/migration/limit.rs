//! States what limits a live migration, and what would shorten it.

use headroom_migration::speedup::{MigrationLimit, MigrationRemedy, Speedups};
use headroom_model::model::{Plan, PlatformId};
use headroom_model::settings::transport::PARALLEL_STREAMS;
use headroom_model::settings::transport::TransportOption;
use headroom_model::settings::{EffectiveNetwork, smb};
use headroom_model::units::BitRate;

use super::rounded::time;

/// The limit, unless it is the link, and the change that helps most.
pub(crate) fn limit_and_remedy(plan: &Plan, speedups: &Speedups) -> String {
    let best = speedups.best().map(|best| remedy(plan, speedups, &best));
    let best = best.or_else(|| unused_smb_limit(plan));
    Vec::from_iter(limit(plan, speedups).into_iter().chain(best)).join(" ")
}

/// The same without the time on a faster link.
pub(super) fn brief_limit(plan: &Plan, speedups: &Speedups) -> Option<String> {
    match speedups.best() {
        Some(best) if best.transport().is_none() => limit(plan, speedups),
        _ => Some(limit_and_remedy(plan, speedups)),
    }
}

/// The SMB limit of a cluster that uses another transport.
fn unused_smb_limit(plan: &Plan) -> Option<String> {
    let limit = smb::limit(plan).filter(|_| !EffectiveNetwork::from_plan(plan).has_smb_limit())?;
    Some(format!("SMB is limited to {limit}."))
}

fn limit(plan: &Plan, speedups: &Speedups) -> Option<String> {
    let probably = if speedups.is_limit_assumed { "probably " } else { "" };
    let subject = match speedups.limit {
        MigrationLimit::Link => return None,
        MigrationLimit::LinkShare => {
            let share = EffectiveNetwork::from_plan(plan).share.value;
            let verb = if speedups.is_limit_assumed { "is assumed to get" } else { "gets" };
            return Some(format!("Migration {verb} {share} of the link's bandwidth."));
        }
        MigrationLimit::Connection => "The top speed of each network connection",
        MigrationLimit::Tunnel if plan.platform == PlatformId::Proxmox => "The SSH tunnel",
        MigrationLimit::Tunnel => "The encrypted tunnel",
        MigrationLimit::Compression => "Compression",
        MigrationLimit::Cap if !speedups.is_limit_assumed => {
            let network = EffectiveNetwork::from_plan(plan);
            let kind = if network.has_smb_limit() { "SMB" } else { "configured" };
            let rate = network.bandwidth_cap.value?;
            return Some(format!("The {kind} bandwidth limit of {rate} slows the copy."));
        }
        MigrationLimit::Cap => "The platform's default bandwidth limit",
        MigrationLimit::Storage => "The storage",
        _ => return Some("A faster link would save less than 10% of that time.".to_owned()),
    };
    Some(format!("{subject} {probably}slows the copy."))
}

/// A change with its time.
pub(super) fn remedy(plan: &Plan, speedups: &Speedups, remedy: &MigrationRemedy) -> String {
    // Only Windows has transports that replace one another, and the limit may have named this one.
    let names_current = plan.platform.is_windows() && speedups.limit != MigrationLimit::Compression;
    let change = match remedy.transport() {
        Some(TransportOption::Insecure) => "Without encryption (insecure mode)".to_owned(),
        Some(option) if names_current => {
            let current = match TransportOption::from_plan(plan) {
                current @ (TransportOption::Compression | TransportOption::Tcp) => {
                    transport(plan, current)
                }
                current => current.label_on(plan.platform).to_owned(),
            };
            format!("With {} instead of {current}", transport(plan, option))
        }
        Some(option) => format!("With {}", transport(plan, option)),
        None => format!("At {}", links(plan, remedy.link_speed().unwrap_or_default())),
    };
    format!("{change}, it would take {}.", time(remedy.total()))
}

/// A transport inside a sentence, with what it needs if the cluster may lack that.
pub(in crate::report) fn transport(plan: &Plan, option: TransportOption) -> String {
    match option {
        TransportOption::Insecure => "insecure mode (unencrypted memory)".to_owned(),
        TransportOption::Compression => "compression".to_owned(),
        TransportOption::Tcp => "plain TCP".to_owned(),
        TransportOption::Parallel => {
            let since = match plan.platform {
                PlatformId::Ovirt => ", from oVirt 4.5",
                PlatformId::OpenStack => ", from OpenStack 2026.1",
                _ => "",
            };
            format!("{PARALLEL_STREAMS} parallel connections (multifd{since})")
        }
        _ if option.may_need_adapters(plan) => {
            format!("{} on RDMA adapters", option.label_on(plan.platform))
        }
        _ => option.label_on(plan.platform).to_owned(),
    }
}

/// The plan's links at this speed, such as `2 × 25 Gbit/s`.
pub fn links(plan: &Plan, speed: BitRate) -> String {
    match EffectiveNetwork::from_plan(plan).links.value {
        ..=1 => speed.to_string(),
        links => format!("{links} × {speed}"),
    }
}
