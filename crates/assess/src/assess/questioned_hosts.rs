//! Tests a cluster without the hosts that may not belong to it, such as one with an unusual note.
//!
//! Invariant: a job can accept those hosts only if the cluster passes without all of them
//! together. The inventory stays unconfirmed either way.

use headroom_model::edit::remove_host;
use headroom_model::model::{HostGroup, Plan, Power};

/// The plan without those hosts and their notes. `None` if it has none, or if one runs a VM.
pub(super) fn remove(plan: &Plan) -> Option<Plan> {
    let notes = plan.import_notes.iter().filter(|note| note.questions_hosts());
    let names = Vec::from_iter(notes.flat_map(|note| &note.hosts));
    if names.is_empty() {
        return None;
    }
    let running = plan.vms.iter().filter(|vm| vm.power == Power::Running);
    if running.flat_map(|vm| &vm.current_hosts).any(|host| names.contains(&host)) {
        return None;
    }
    let mut without = plan.clone();
    without.import_notes.retain(|note| !note.questions_hosts());
    for name in names {
        let has_name = |group: &&HostGroup| group.member(name).is_some();
        remove_host(&mut without, &plan.hosts.iter().find(has_name)?.name);
    }
    Some(without)
}
