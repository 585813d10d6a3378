//! Removes the logged migrations that do not show a memory copy over the plan's transport.

use std::time::Duration;

use headroom_model::base::sorting::set_of;
use headroom_model::model::Plan;
use headroom_model::settings::EffectiveNetwork;
use headroom_model::settings::transport::TransportOption;

use super::{LoggedMigration, MAX_POINTS, drains, find_vm_group, member_names, with_vm_names};
use crate::goodput;

/// A shorter migration is plausible at any size, because its setup may have been slow.
const MAX_PLAUSIBLE_SETUP: Duration = Duration::from_secs(60);
/// A fifth of 1 GbE, in bytes per second. Assumption: a slower migration has also copied disks.
const MIN_PLAUSIBLE_RATE: f64 = 25e6;

/// The logged migrations, with the names that their VMs have in a plan.
pub struct Screened {
    /// Those to learn from.
    pub usable: Vec<LoggedMigration>,
    /// Those of another platform than the plan's.
    pub other_platform: Vec<LoggedMigration>,
    /// Those that took too long for a copy of their memory.
    pub too_slow: Vec<LoggedMigration>,
    /// Those that used another transport than the plan.
    pub other_transport: Vec<LoggedMigration>,
    /// The logged transport, if the plan only assumes another.
    pub transport: Option<TransportOption>,
    /// The logged VMs that the plan lacks.
    pub unknown_vms: Vec<String>,
}

/// Divides the logged migrations by their use for a plan.
pub fn screen(plan: &Plan, logged: &[LoggedMigration]) -> Screened {
    let mut usable = with_vm_names(plan, logged);
    let is_foreign =
        |entry: &mut LoggedMigration| entry.origin.is_some_and(|it| !it.is_used_by(plan));
    let other_platform = usable.extract_if(.., is_foreign).collect();
    // The latest ones show the present network.
    usable.drain(..usable.len().saturating_sub(MAX_POINTS));
    let own = TransportOption::from_plan(plan);
    let offered = TransportOption::offered(plan.platform);
    let is_other = |entry: &LoggedMigration| {
        entry.transport.is_some_and(|logged| logged != own && offered.contains(&logged))
    };
    let is_assumed = plan.network.transport.is_none() && offered.first() == Some(&own);
    let transport = usable
        .last()
        .and_then(|entry| entry.transport)
        .filter(|_| is_assumed && usable.iter().all(is_other));
    let other_transport =
        usable.extract_if(.., |entry| transport.is_none() && is_other(entry)).collect();
    let network = EffectiveNetwork::from_plan(plan);
    let too_slow =
        usable.extract_if(.., |entry| is_too_slow(plan, &network, entry) == Some(true)).collect();
    drains::mark_shared(&network, &mut usable);
    let mut seen = set_of(plan.vms.iter().flat_map(member_names).chain([String::new()]));
    let names = usable.iter().map(|entry| entry.vm.clone());
    let unknown_vms = names.filter(|name| seen.insert(name.clone())).collect();
    Screened { usable, other_platform, too_slow, other_transport, transport, unknown_vms }
}

/// Whether a migration of which only the duration is known cannot have copied memory alone.
fn is_too_slow(plan: &Plan, network: &EffectiveNetwork, entry: &LoggedMigration) -> Option<bool> {
    let total = entry.total.filter(|total| entry.sent.is_none() && *total > MAX_PLAUSIBLE_SETUP)?;
    let sharing = entry.sharing.map_or(1.0, |sharing| sharing.factor());
    let planned = find_vm_group(plan, &entry.vm).map(|vm| vm.memory.assigned());
    let rate = planned.or(entry.memory)?.bytes() * sharing / total.as_secs_f64();
    let expected = goodput::alone(network).bytes_per_second() as f64;
    let minimum = match MIN_PLAUSIBLE_RATE.min(expected / 4.0) {
        _ if entry.may_include_disks => expected / 3.0,
        minimum if network.is_link_assumed() => minimum,
        minimum => minimum.max(expected / 20.0),
    };
    Some(rate < minimum)
}
