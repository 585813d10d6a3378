//! Sizes a cluster that survives the loss of one of two rooms.
//!
//! The rooms are ordinary sites. A design has as many hosts in one as in the other, and everything else
//! that it needs: a witness in a third location, and copies of the data in both rooms.

use headroom_model::base::problem::Problem;
use headroom_model::base::sorting::set_of;
use headroom_model::edit::rooms::{ROOMS, survive_one_room, survives_one_room};
use headroom_model::model::{
    FailureUnit, HostGroup, Plan, PlatformId, Protection, StorageKind, WitnessPlace,
};
use headroom_model::settings::EffectivePolicy;
use headroom_model::settings::choices::Choice;

use super::errors::impossible;
use super::request::Request;

/// Whether the new cluster must survive the loss of a room. `hosts` is empty unless they are given.
pub(super) fn are_wanted(source: &Plan, request: &Request, hosts: &[HostGroup]) -> bool {
    let sites = set_of(hosts.iter().filter_map(|host| host.site.as_ref()));
    sites.len() <= 2
        && (request.two_rooms || request.tolerate.is_none() && survives_one_room(source))
}

/// Whether the hosts of a sizing's plan are in two rooms.
pub(super) fn has_rooms(plan: &Plan) -> bool {
    plan.policy.failure_unit == Some(FailureUnit::Site)
}

/// The hosts that are added together.
pub(super) fn step(plan: &Plan) -> u32 {
    if has_rooms(plan) { 2 } else { 1 }
}

/// The hosts of a cluster in which this many remain after the failures.
pub(super) fn with_spares(plan: &Plan, survivors: u64) -> u64 {
    let spares = if has_rooms(plan) { survivors } else { failures(plan) };
    survivors.saturating_add(spares)
}

/// The inverse of [`with_spares`].
pub(super) fn survivors(plan: &Plan, hosts: u64) -> u64 {
    if has_rooms(plan) { hosts / 2 } else { hosts.saturating_sub(failures(plan)) }
}

fn failures(plan: &Plan) -> u64 {
    EffectivePolicy::from_plan(plan).tolerate.value.into()
}

/// Gives the plan this many hosts like its first. For two rooms, an odd number is rounded up.
pub(super) fn set_host_count(plan: &mut Plan, hosts: u32) {
    let count = hosts.next_multiple_of(step(plan));
    plan.hosts.truncate(1);
    plan.hosts.iter_mut().for_each(|group| group.count = count);
    if has_rooms(plan) {
        survive_one_room(plan);
    }
}

/// Lays out the storage and the witness for two rooms. It fails if the platform
/// or the storage cannot span them.
pub(super) fn complete(plan: &mut Plan, requested: Option<Protection>) -> Result<(), Problem> {
    check_support(plan)?;
    let kind = plan.storage_kind();
    plan.hosts.iter_mut().for_each(|host| host.site = Some(ROOMS[0].to_owned()));
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    let storage = &mut plan.storage;
    if !kind.is_on_hosts() {
        (storage.kind, storage.place) =
            (Some(StorageKind::External), Some(WitnessPlace::Elsewhere));
        return Ok(());
    }
    (storage.apart, storage.protection) = (Some(FailureUnit::Site), requested);
    if kind == StorageKind::Ceph {
        // Source: Ceph, "Stretch Clusters".
        storage.protection.get_or_insert(Protection::FourCopies);
        storage.tie_breaker = Some(true);
    }
    Ok(())
}

fn check_support(plan: &Plan) -> Result<(), Problem> {
    const TWO_CLUSTERS: &str = "Size one cluster for a host failure, and buy it for each room.";
    let (cause, action) = match (plan.storage_kind(), plan.platform) {
        (StorageKind::Nutanix, _) => (
            "A Nutanix cluster cannot span two rooms. Metro Availability pairs two clusters instead."
                .to_owned(),
            TWO_CLUSTERS,
        ),
        (_, PlatformId::KubeVirt) => (
            format!(
                "{} cannot span only two rooms, because its control plane needs a majority.",
                plan.platform_facts().name
            ),
            TWO_CLUSTERS,
        ),
        // Source: Microsoft's announcement of campus clusters, and the rack-aware clusters of Azure Local.
        (kind @ StorageKind::StorageSpacesDirect, platform)
            if !matches!(platform, PlatformId::HyperV2025 | PlatformId::AzureLocal) =>
        {
            (
                format!(
                    "One pool of {} cannot span two rooms on {}.",
                    kind.word().label,
                    plan.platform_facts().name
                ),
                "Choose Windows Server 2025, Azure Local or external storage.",
            )
        }
        _ => return Ok(()),
    };
    Err(impossible(cause, action))
}

/// The most hosts in both rooms together, if that is less than in one room.
///
/// Source: Microsoft's requirements for rack-aware clusters, which have at most four machines in each zone.
/// Five in each room of a campus cluster are an assumption.
pub(super) fn max_hosts(plan: &Plan) -> Option<u32> {
    (has_rooms(plan) && plan.storage_kind() == StorageKind::StorageSpacesDirect)
        .then_some(if plan.platform == PlatformId::AzureLocal { 8 } else { 10 })
}
