//! Where in the inventory a field is, and which field settles a check.

use headroom::model::{CheckKind, HostState, NoteResult, Plan, StorageKind, VmGroup, VmMemory};
use headroom::units::Percent;
use headroom::{Check, CheckState};

use super::layout::{self, Panel};
use crate::state::Field;

/// A place in the inventory.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Target {
    Field(Field),
    /// A view, by its key.
    View(&'static str),
}

/// The text and the target of a link.
type Link = (&'static str, Target);

/// The Import notes tab.
pub const NOTES: Target = Target::View("plan/notes");

/// The key of the view that contains a field.
pub fn route_of(field: Field) -> &'static str {
    match field {
        Field::Name | Field::Platform | Field::Host(..) => "plan",
        Field::Vm(..) => "plan/vms",
        Field::Pool(..) => layout::STORAGE,
        Field::Service(..) => layout::POLICY,
        Field::Rule(..) => "affinity",
        Field::Setting(path) => Panel::containing(path).map_or(layout::POLICY, |one| one.route),
    }
}

/// The link that settles an assumed or unconfirmed check. An open import note comes before any
/// other cause.
pub fn settles(plan: &Plan, check: &Check) -> Option<Link> {
    let is_assumed = match check.state {
        CheckState::Assumed => true,
        CheckState::Unconfirmed => false,
        _ => return None,
    };
    let mut notes = plan.import_notes.iter();
    if notes.any(|note| note.check == check.kind && note.result != NoteResult::Read) {
        return Some(("Review the import notes", NOTES));
    }
    Some(match check.kind {
        CheckKind::Capacity => setting("Search longer", "policy.searchBudget"),
        CheckKind::Restart => restart(plan),
        CheckKind::Quorum if is_assumed => setting("Set the witness", "policy.witness"),
        CheckKind::Quorum if check.blocks_requirement => witness_location(),
        CheckKind::Quorum => setting("Review two_node", "policy.twoNode"),
        CheckKind::Storage if is_assumed => assumed_storage(plan),
        CheckKind::Storage if check.blocks_requirement => unconfirmed_storage(plan),
        CheckKind::Storage => disk_usage(plan),
        CheckKind::Rules => ("Add rules", Target::View("affinity")),
        CheckKind::Ha if is_assumed => setting("Confirm HA", "policy.haEnabled"),
        CheckKind::Ha => ("Add a service", Target::View(layout::POLICY)),
        CheckKind::Cpu if plan.policy.vcpu_target.is_some() => {
            setting("Review the target", "policy.vcpusPerCoreTarget")
        }
        CheckKind::Cpu if plan.policy.cpu_load.is_some() => {
            setting("Check the load and the limit", "policy.cpuLoadMhz")
        }
        CheckKind::Cpu => setting("Set a limit", "policy.vcpusPerCore"),
        CheckKind::Inventory if !plan.import_notes.is_empty() => ("Review the import", NOTES),
        CheckKind::Inventory => ("Import an export", NOTES),
    })
}

fn setting(text: &'static str, path: &'static str) -> Link {
    (text, Target::Field(Field::Setting(path)))
}

fn witness_location() -> Link {
    setting("Set the witness location", "policy.witnessPlace")
}

/// No field settles a result that depends on the restart order, so that leads to the simulation.
fn restart(plan: &Plan) -> Link {
    let is_static = |vm: &VmGroup| matches!(vm.memory, VmMemory::Static(_));
    let overcommits = plan.policy.memory_overcommit > Some(Percent::HUNDRED);
    if overcommits && !plan.platform.overcommits_memory() && plan.vms.iter().all(is_static) {
        setting("Set the overcommit", "policy.memoryOvercommitPercent")
    } else if plan.policy.scheduler.is_none() && plan.schedulers().len() > 2 {
        setting("Set the scheduler", "policy.scheduler")
    } else {
        ("Simulate the failure", Target::View("hosts"))
    }
}

fn assumed_storage(plan: &Plan) -> Link {
    let is_replicated = plan
        .storage_kinds()
        .any(|kind| kind == StorageKind::Replicated);
    let lacks_replicas = |vm: &VmGroup| vm.count > 0 && vm.restarts() && vm.copies_on.is_empty();
    match plan.vms.iter().position(lacks_replicas) {
        Some(at) if is_replicated => (
            "Set the replica hosts",
            Target::Field(Field::Vm(at, "vms[].copiesOn")),
        ),
        _ if plan.storage_kinds().any(StorageKind::is_on_hosts) => witness_location(),
        _ => setting("Set the storage type", "storage.kind"),
    }
}

/// The causes are an unknown location of external storage or of a witness, and a pending rebuild.
fn unconfirmed_storage(plan: &Plan) -> Link {
    const LOCATION: &str = "Set the storage location";
    if plan
        .storage_kinds()
        .all(|kind| kind == StorageKind::NotTold)
    {
        return assumed_storage(plan);
    }
    let others = plan.pools.iter().map(|pool| &pool.place);
    let places = std::iter::once(&plan.storage.place).chain(others);
    let mut pools = plan.storage_kinds().zip(places);
    let unlocated =
        pools.position(|(kind, place)| kind == StorageKind::External && place.is_none());
    let mut hosts = plan.hosts.iter();
    let absent =
        hosts.position(|host| host.state != HostState::InService && host.drives != Some(0));
    match (unlocated, absent) {
        (_, Some(at)) if plan.storage_kinds().any(StorageKind::is_on_hosts) => (
            "Confirm the rebuild",
            Target::Field(Field::Host(at, "hosts[].drives")),
        ),
        (Some(0), _) => setting(LOCATION, "storage.place"),
        (Some(at), _) => (
            LOCATION,
            Target::Field(Field::Pool(at - 1, "pools[].place")),
        ),
        (None, _) => witness_location(),
    }
}

/// Leads to the first VM whose disks have a size but no used space.
fn disk_usage(plan: &Plan) -> Link {
    let field = plan.vms.iter().enumerate().find_map(|(at, vm)| {
        if vm.disks.iter().any(|disk| disk.used.is_none()) {
            return Some(Field::Vm(at, "vms[].disks"));
        }
        let is_unknown = vm.disks.is_empty() && vm.disk.is_some() && vm.disk_used.is_none();
        is_unknown.then_some(Field::Vm(at, "vms[].diskUsedMib"))
    });
    let target = field.map_or(Target::View("plan/vms"), Target::Field);
    ("Enter the used space", target)
}

#[cfg(test)]
mod tests;
