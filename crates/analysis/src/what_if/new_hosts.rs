//! Gives new hosts what the VMs need from the hosts that they replace.
//!
//! Invariant: each edit of the plan is recorded as a [`Need`], which becomes a condition of the answer.

use std::collections::BTreeSet;

use headroom_model::base::code;
use headroom_model::edit::references::remove_subject;
use headroom_model::model::{DiskBudget, ImportNote, Plan, VmGroup, member_name};
use headroom_model::settings::EffectivePolicy;
use headroom_model::settings::storage_memory::is_controller;
use headroom_model::units::DiskSpace;
use headroom_solver::cluster::sizing::is_counted;

use crate::advice::recommendation::edit::{Departure, EditedPlan};

/// What must be provided before new hosts can replace the retired ones. Lists are not empty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Need {
    /// The new hosts have these networks.
    Networks(Vec<String>),
    /// The new hosts reach these datastores.
    Datastores(Vec<String>),
    /// The new hosts have whatever limits these VMs to some hosts. The plan does not name it.
    Access(Vec<String>),
    /// These VMs have their disks on shared storage, instead of a datastore of a retired host.
    SharedDisks(Vec<String>),
    /// The new hosts are possible owners of these VMs.
    Owners(Vec<String>),
    /// The new hosts together provide this much usable space.
    Space(DiskSpace),
}

/// The names in each kind of [`Need`].
#[derive(Default)]
struct Names {
    networks: BTreeSet<String>,
    datastores: BTreeSet<String>,
    access: BTreeSet<String>,
    shared_disks: BTreeSet<String>,
    owners: BTreeSet<String>,
}

impl Names {
    fn into_needs(self) -> Vec<Need> {
        let need = |names: BTreeSet<String>, kind: fn(Vec<String>) -> Need| {
            (!names.is_empty()).then(|| kind(Vec::from_iter(names)))
        };
        let needs = [
            need(self.networks, Need::Networks),
            need(self.datastores, Need::Datastores),
            need(self.access, Need::Access),
            need(self.shared_disks, Need::SharedDisks),
            need(self.owners, Need::Owners),
        ];
        needs.into_iter().flatten().collect()
    }
}

/// The edited plan in which the new hosts have all that they need. `None` if they lack nothing.
pub(super) fn equip(original: &Plan, edited: &EditedPlan) -> Option<(EditedPlan, Vec<Need>)> {
    let retired = edited.departing_hosts(Departure::Retire);
    if retired.is_empty() {
        return None;
    }
    let added = Some(added_hosts(original, edited)).filter(|hosts| !hosts.is_empty())?;
    let loses_host = |hosts: &[String]| hosts.iter().any(|host| retired.contains(&host));
    let (mut equipped, mut names) = (edited.clone(), Names::default());
    let policy = EffectivePolicy::from_plan(&edited.plan);
    // Pacemaker follows its own constraints, which a change of the possible owners would not alter.
    let can_change_owners = edited.plan.pacemaker_configuration().is_none();
    let mut findings = equipped.plan.import_notes.clone();
    let vms = &mut equipped.plan.vms;
    for vm in vms.iter_mut().filter(|vm| is_counted(&policy, vm) && !stays_with_host(vm)) {
        if loses_host(&vm.storage_hosts) && !vm.is_held_by_image() {
            remove_findings(&mut findings, vm);
            extend_access(vm, &added, &mut names);
        }
        let is_admitted = !vm.limited_by.avoided_hosts.is_empty()
            && added.iter().all(|host| vm.possible_owners.contains(host));
        if can_change_owners && loses_host(&vm.possible_owners) && !is_admitted {
            extend_hosts(&mut vm.possible_owners, &added);
            names.owners.extend(vm.member_names());
        }
    }
    equipped.plan.import_notes = findings;
    let mut needs = names.into_needs();
    needs.extend(provide_space(&mut equipped, added.len() as u64).map(Need::Space));
    (!needs.is_empty()).then_some((equipped, needs))
}

fn added_hosts(original: &Plan, edited: &EditedPlan) -> Vec<String> {
    let mut names = Vec::new();
    for group in &edited.plan.hosts {
        names.extend((0..group.count).map(|member| member_name(&group.name, group.count, member)));
    }
    names.retain(|name| {
        original.host_index(name).is_none() && !edited.departures.contains_key(name)
    });
    names
}

/// Whether a device or the VM's purpose may tie it to its hardware.
fn stays_with_host(vm: &VmGroup) -> bool {
    !vm.limited_by.devices.is_empty()
        || vm.host_bound && !vm.is_bound_by_access()
        || is_controller(&vm.name)
}

fn extend_hosts(hosts: &mut Vec<String>, added: &[String]) {
    hosts.retain(|host| !added.contains(host));
    hosts.extend_from_slice(added);
}

fn extend_access(vm: &mut VmGroup, added: &[String], names: &mut Names) {
    if vm.limited_by.objects().next().is_none() {
        names.access.extend(vm.member_names());
    }
    if vm.storage_hosts.len() == 1 && !vm.limited_by.datastores.is_empty() {
        names.shared_disks.extend(vm.member_names());
        vm.limited_by.datastores.clear();
        if vm.limited_by.networks.is_empty() {
            // An ISO image stays on record, so that the move ejects it.
            vm.share_access();
            vm.storage_hosts.clear();
            return;
        }
    }
    names.networks.extend(vm.limited_by.networks.iter().cloned());
    names.datastores.extend(vm.limited_by.datastores.iter().cloned());
    if !vm.has_local_image() {
        names.datastores.extend(vm.limited_by.images.iter().cloned());
    }
    vm.host_bound = false;
    extend_hosts(&mut vm.storage_hosts, added);
}

/// Removes the VM from the findings that only its own host has its storage or its network.
fn remove_findings(notes: &mut Vec<ImportNote>, vm: &VmGroup) {
    if !vm.is_bound_by_access() {
        return;
    }
    let is_rule = |note: &ImportNote| {
        note.code == Some(code::RULE_NOT_TAKEN.into()) && note.vms.contains(&vm.name)
    };
    // Unread rules have the same code, so two findings about this VM cannot be told apart.
    let is_network = !vm.limited_by.networks.is_empty()
        && notes.iter().filter(|note| is_rule(note)).count() == 1;
    notes.retain_mut(|note| {
        let is_resolved = note.is_about_local_storage() || is_network && is_rule(note);
        !(is_resolved && remove_subject(&mut note.vms, &vm.name))
    });
}

/// Enlarges storage on the hosts if the disks would not fit with the old hosts' share for each new
/// one. Returns the space of all new hosts.
fn provide_space(edited: &mut EditedPlan, added: u64) -> Option<DiskSpace> {
    let storage = &edited.plan.storage;
    let assumed = storage.space?.mul_div(added, storage.space_hosts?.max(1).into());
    let mut finished = edited.clone().finish();
    let missing = DiskBudget::new(&finished)?.shortfall()?;
    finished.set_free_space(DiskSpace::default(), true);
    edited.plan.storage.space = finished.storage.space;
    edited.plan.storage.space_hosts = finished.storage.space_hosts;
    Some(rounded_up(assumed.plus(missing)))
}

/// Rounds up to the three digits that a sentence shows.
fn rounded_up(space: DiskSpace) -> DiskSpace {
    let step = 10_u64.pow(space.bytes().max(1).ilog10().saturating_sub(2));
    DiskSpace::from_bytes(step).times(space.bytes().div_ceil(step))
}
