//! States what limits a live migration, and what would shorten it.

use super::rounded::time;
use crate::migration::speedup::{MigrationLimit, MigrationRemedy, Speedups};
use crate::migration::transport::TransportOption;
use crate::model::{Plan, PlatformId};
use crate::settings::EffectiveNetwork;
use crate::units::BitRate;

/// The limit, unless it is the link, and the change that helps most.
pub fn limit_and_remedy(plan: &Plan, speedups: &Speedups) -> String {
    let best = speedups.best().map(|best| remedy(plan, &best));
    Vec::from_iter(limit(plan, speedups).into_iter().chain(best)).join(" ")
}

/// The same for an output that already has the time at the link speed `shown`.
pub(super) fn limit_beside_speed(plan: &Plan, speedups: &Speedups, shown: BitRate) -> String {
    if speedups.best().and_then(|best| best.link_speed()) != Some(shown) {
        return limit_and_remedy(plan, speedups);
    }
    limit(plan, speedups).unwrap_or_else(|| "The link limits the time.".to_owned())
}

fn limit(plan: &Plan, speedups: &Speedups) -> Option<String> {
    let subject = match speedups.limit {
        MigrationLimit::Link => return None,
        MigrationLimit::LinkShare => {
            let share = EffectiveNetwork::from_plan(plan).share.value;
            let assumed = if speedups.is_limit_assumed { "an assumed " } else { "" };
            return Some(format!("It gets {assumed}{share} of the bandwidth."));
        }
        MigrationLimit::Connection => "The speed per connection",
        MigrationLimit::Tunnel if plan.platform == PlatformId::Proxmox => "The SSH tunnel",
        MigrationLimit::Tunnel => "The encrypted tunnel",
        MigrationLimit::Compression => "Compression",
        MigrationLimit::Cap => "The bandwidth cap",
        MigrationLimit::Storage => "The storage",
        _ => return Some("A faster link would save under 10%.".to_owned()),
    };
    let assumed = if speedups.is_limit_assumed { "assumed " } else { "" };
    Some(format!("{subject} is the {assumed}limit."))
}

/// A change with its time.
pub(super) fn remedy(plan: &Plan, remedy: &MigrationRemedy) -> String {
    let total = time(remedy.total());
    match remedy.transport() {
        Some(option) => format!("With {} it would take {total}.", transport(plan, option)),
        None => format!(
            "At {} it would take {total}.",
            links(plan, remedy.link_speed().unwrap_or_default())
        ),
    }
}

/// A transport inside a sentence.
pub(in crate::report) fn transport(plan: &Plan, option: TransportOption) -> &'static str {
    match option {
        TransportOption::Insecure => "insecure mode (unencrypted memory)",
        TransportOption::Compression => "compression",
        TransportOption::Tcp => "plain TCP",
        _ => option.label_on(plan.platform),
    }
}

/// The plan's links at this speed, such as `2 × 25 Gbit/s`.
pub fn links(plan: &Plan, speed: BitRate) -> String {
    match EffectiveNetwork::from_plan(plan).links.value {
        ..=1 => speed.to_string(),
        links => format!("{links} × {speed}"),
    }
}
