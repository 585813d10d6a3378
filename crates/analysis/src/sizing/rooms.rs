//! Sizes a cluster that survives the loss of one of two rooms.
//!
//! The rooms are ordinary sites. A design has as many hosts in one as in the other, and everything else
//! that it needs: a witness in a third location, and copies of the data in both rooms.

use headroom_model::base::sorting::set_of;
use headroom_model::edit::rooms::{ROOMS, RoomDesign, survive_one_room, survives_one_room};
use headroom_model::model::{FailureUnit, HostGroup, Plan, Protection};
use headroom_model::settings::EffectivePolicy;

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

/// Lays out the storage and the witness for two rooms.
pub(super) fn complete(plan: &mut Plan, requested: Option<Protection>) {
    plan.hosts.iter_mut().for_each(|host| host.site = Some(ROOMS[0].to_owned()));
    plan.storage.protection = None;
    RoomDesign::COMPLETE.apply(plan);
    if plan.storage_kind().is_on_hosts() {
        plan.storage.protection = requested.or(plan.storage.protection);
    }
}

/// The most hosts in both rooms together, if that is less than in one room.
pub(super) fn max_hosts(plan: &Plan) -> Option<u32> {
    let limit = plan.platform.room_support(plan.storage_kind()).hosts_per_room;
    limit.filter(|_| has_rooms(plan)).map(|limit| 2 * limit.value)
}
