//! Expresses a fix of the layout as changes.
//!
//! A search combines such fixes in several orders, and their changes depend on those before them.
//! They are therefore recorded only when the fix joins a draft.

use headroom_model::model::{HostState, Plan, Witness, WitnessPlace};

use super::super::change::add_drives;
use super::super::protection::change_protection;
use super::super::recommendation::{Change, record};
use super::fix::Fix;

/// The changes that make this fix in a plan. A fix of another stage has none here, because it gets
/// them from the edit that finds it.
pub(super) fn changes(fix: &Fix, before: &Plan) -> Vec<Change> {
    if let Fix::Move(moved) = fix {
        return record::moves_to_hosts(before, &moved.places);
    }
    let mut plan = before.clone();
    match fix {
        Fix::Witness { kind, is_elsewhere } => {
            plan.policy.witness = Some(*kind);
            plan.policy.witness_place = is_elsewhere.then_some(WitnessPlace::Elsewhere);
        }
        Fix::ThirdPlace => plan.policy.witness_place = Some(WitnessPlace::Elsewhere),
        Fix::EqualizeVotes => plan.hosts.iter_mut().for_each(|host| host.votes = None),
        Fix::AddTieBreaker => plan.storage.tie_breaker = Some(true),
        Fix::Return(hosts) => {
            for group in &mut plan.hosts {
                if hosts.iter().any(|name| group.member(name).is_some()) {
                    group.state = HostState::InService;
                }
            }
        }
        Fix::Protect(protection) => {
            change_protection(&mut plan, *protection);
            // The change scales the measured space by itself, whatever precedes it.
            plan.storage.space = before.storage.space;
        }
        Fix::KeepCopiesApart(unit) => {
            plan.storage.apart = Some(*unit);
            for pool in plan.pools.iter_mut().filter(|pool| pool.apart.is_some()) {
                pool.apart = Some(*unit);
            }
        }
        Fix::StorageElsewhere(pools) => {
            for index in pools {
                let place = match index.checked_sub(1) {
                    None => Some(&mut plan.storage.place),
                    Some(index) => plan.pools.get_mut(index).map(|pool| &mut pool.place),
                };
                if let Some(place) = place {
                    *place = Some(WitnessPlace::Elsewhere);
                }
            }
        }
        Fix::MirrorStorage => {
            (plan.storage.mirrored, plan.storage.place) = (Some(true), None);
            plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
        }
        Fix::DataWitnessElsewhere => {
            // Host-based storage has a witness by default, so clear an explicit
            // `Witness::None`.
            plan.policy.witness = plan.policy.witness.filter(|witness| *witness != Witness::None);
            plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
        }
        Fix::Settle { code, .. } => {
            plan.readiness.missing.retain(|missing| missing != code);
            plan.readiness.met.push((*code).to_owned());
        }
        Fix::Enlarge { pools, .. } => {
            for (index, size) in pools {
                let pool = match index.checked_sub(1) {
                    None => Some(&mut plan.storage.usable),
                    Some(index) => plan.pools.get_mut(index).map(|pool| &mut pool.usable),
                };
                if let Some(usable) = pool {
                    *usable = Some(*size);
                }
            }
        }
        Fix::AddDrives { pools, .. } => {
            for (index, added) in pools {
                add_drives(&mut plan, *index, *added);
            }
        }
        Fix::Lift(rule) => rule.remove_from(&mut plan),
        Fix::HostsVote => plan.policy.quorum = None,
        Fix::LinkSpeed(speed) => plan.network.link_speed = Some(*speed),
        Fix::SharedDisk(disk, services) => {
            for index in services {
                if let Some(service) = plan.services.get_mut(*index) {
                    service.shared_disk = Some(*disk);
                }
            }
        }
        Fix::KeepApart(services) => {
            for service in services.iter().filter_map(|index| plan.services.get(*index)) {
                let groups = plan.vms.iter_mut();
                for group in groups.filter(|group| !service.members(group).is_empty()) {
                    group.anti_affinity = Some(service.name.clone());
                }
            }
        }
        Fix::PatchSafely => plan.operations.hosts_at_once = None,
        Fix::Buy(purchases) | Fix::BuyLater { bought: purchases, .. } => {
            for purchase in purchases {
                plan = purchase.added_to(&plan);
            }
        }
        _ => debug_assert!(!fix.changes_layout(), "{fix:?} has no changes"),
    }
    record::settings(before, &plan)
}
