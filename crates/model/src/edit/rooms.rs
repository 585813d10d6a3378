//! Divides hosts between two rooms. A room is an ordinary site.

use crate::model::{
    FailureUnit, HostGroup, Plan, Protection, StorageKind, Witness, WitnessPlace, member_name,
};
use crate::settings::EffectivePolicy;
use crate::units::Memory;

/// The sites that [`survive_one_room`] gives to hosts.
pub const ROOMS: [&str; 2] = ["Room A", "Room B"];

/// What a cluster in two rooms needs beside its hosts.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct RoomDesign {
    /// Whether each room has a copy of the data.
    pub is_mirrored: bool,
    /// The location of the witness, and of the storage's tie-breaker.
    pub witness: Option<WitnessPlace>,
}

impl RoomDesign {
    /// The design that survives the loss of either room.
    pub const COMPLETE: RoomDesign =
        RoomDesign { is_mirrored: true, witness: Some(WitnessPlace::Elsewhere) };

    /// The design that a plan specifies.
    pub fn new(plan: &Plan) -> RoomDesign {
        let is_mirrored = if plan.storage_kind().is_on_hosts() {
            plan.storage.apart == Some(FailureUnit::Site)
        } else {
            plan.storage.mirrored == Some(true)
        };
        RoomDesign { is_mirrored, witness: plan.policy.witness_place.clone() }
    }

    /// Enters the design. A platform without a witness by default gets its quorum device.
    pub fn apply(&self, plan: &mut Plan) {
        plan.policy.witness_place.clone_from(&self.witness);
        if self.witness.is_some()
            && plan.platform_facts().witnesses.contains(&Witness::QuorumDevice)
            && EffectivePolicy::from_plan(plan).witness.value == Witness::None
        {
            plan.policy.witness = Some(Witness::QuorumDevice);
        }
        let (kind, storage) = (plan.storage_kind(), &mut plan.storage);
        storage.mirrored = (self.is_mirrored && !kind.is_on_hosts()).then_some(true);
        if storage.mirrored.is_some() {
            (storage.kind, storage.place) = (Some(StorageKind::External), None);
        } else if kind.is_on_hosts() {
            storage.apart = self.is_mirrored.then_some(FailureUnit::Site);
        }
        if kind == StorageKind::Ceph {
            // Source: Ceph, "Stretch Clusters".
            let other = storage.protection.filter(|copies| *copies != Protection::FourCopies);
            storage.protection =
                if self.is_mirrored { Some(Protection::FourCopies) } else { other };
            storage.tie_breaker = (*self == RoomDesign::COMPLETE).then_some(true);
        }
    }
}

/// Whether the plan must survive the loss of one of its two sites.
pub fn survives_one_room(plan: &Plan) -> bool {
    plan.policy.failure_unit == Some(FailureUnit::Site)
        && plan.policy.tolerate.unwrap_or(1) == 1
        && plan.sites().len() == 2
}

/// Makes the loss of a site the target, and leaves the hosts where they are.
pub fn set_target(plan: &mut Plan) {
    (plan.policy.failure_unit, plan.policy.tolerate) = (Some(FailureUnit::Site), None);
}

/// Makes the loss of a site the target. Hosts that are not in several sites yet are divided between
/// the [`ROOMS`], and keep their names.
pub fn survive_one_room(plan: &mut Plan) {
    set_target(plan);
    if plan.sites().len() < 2 {
        plan.hosts = divided(&plan.hosts);
    }
}

/// Splits each group in halves. An odd host goes to the room with less memory so far.
fn divided(groups: &[HostGroup]) -> Vec<HostGroup> {
    let (mut halves, mut totals) = (Vec::new(), [Memory::ZERO; 2]);
    for group in groups {
        let first = if totals[0] <= totals[1] { group.count.div_ceil(2) } else { group.count / 2 };
        for (room, start, count) in [(0, 0, first), (1, first, group.count - first)] {
            totals[room] = totals[room].plus(group.memory.times(count.into()));
            halves.extend((count > 0).then(|| HostGroup {
                name: member_name(&group.name, group.count, start),
                count,
                site: Some(ROOMS[room].to_owned()),
                ..group.clone()
            }));
        }
    }
    halves
}

/// Reverses [`survive_one_room`]. `None` unless that would give exactly this plan again.
pub fn without_rooms(plan: &Plan) -> Option<Plan> {
    if plan.policy.failure_unit != Some(FailureUnit::Site) || plan.policy.tolerate.is_some() {
        return None;
    }
    let mut groups: Vec<HostGroup> = Vec::new();
    let mut previous_room = None;
    for half in &plan.hosts {
        let group = HostGroup { site: None, ..half.clone() };
        let is_second = previous_room == Some(ROOMS[0]) && half.site.as_deref() == Some(ROOMS[1]);
        match groups.last_mut().filter(|first| is_second && continues(first, &group)) {
            Some(first) => first.count += group.count,
            None => groups.push(group),
        }
        previous_room = half.site.as_deref();
    }
    let mut joined = Plan { hosts: groups, ..plan.clone() };
    joined.policy.failure_unit = None;
    (divided(&joined.hosts) == plan.hosts).then_some(joined)
}

/// Whether `second` has the next hosts of the same kind.
fn continues(first: &HostGroup, second: &HostGroup) -> bool {
    let name = member_name(&first.name, first.count + second.count, first.count);
    *second == HostGroup { name, count: second.count, ..first.clone() }
}
