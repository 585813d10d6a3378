//! Builds a plan from rows of host and VM sizes, for the web app's form and the CLI's options.

mod names;
pub mod parse;

use super::conversion;
use crate::model::{HostGroup, Plan, PlatformId, StorageKind, VmGroup, VmMemory, fresh_name};
use crate::units::Memory;
use names::{FIRST_HOST, vm_name};
pub use names::{is_generated_vm_name, is_typed};

/// Some hosts or VMs of one size.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Size {
    /// The position of the group whose other settings they keep, if the plan has one.
    pub row: usize,
    /// The number of hosts or VMs.
    pub count: u32,
    /// The memory of each.
    pub memory: Memory,
    /// The cores or vCPUs of each.
    pub cpus: u32,
}

/// A cluster that is described by sizes instead of an inventory.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TypedCluster {
    /// The key of the platform or its version. `None` keeps that of the plan.
    pub platform: Option<&'static str>,
    /// The rows of hosts.
    pub hosts: Vec<Size>,
    /// The rows of VMs.
    pub vms: Vec<Size>,
    /// The chosen storage type; see [`storage`].
    pub storage: Option<StorageKind>,
}

impl TypedCluster {
    /// Builds the plan. Everything else comes from `base`, or from an empty Hyper-V plan.
    pub fn plan(&self, base: Option<&Plan>) -> Plan {
        let mut plan =
            base.cloned().unwrap_or_else(|| Plan::empty("My cluster", PlatformId::HyperV2022));
        if let Some(key) = self.platform.filter(|key| *key != plan.platform_key()) {
            conversion::move_to_platform(&mut plan, key);
        }
        plan.hosts = host_groups(&self.hosts, &plan.hosts);
        plan.vms = vm_groups(&self.vms, &plan.vms);
        if base.is_some_and(|base| !has_same_members(base, &plan)) {
            plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
        }
        let kind = storage(plan.platform, self.storage);
        if base.map(Plan::storage_kind) != kind || Some(plan.storage_kind()) != kind {
            conversion::edit_field(&mut plan, "storage.kind", |plan| plan.storage.kind = kind);
        }
        plan
    }
}

/// The storage types that suit a platform. The first one is the default.
pub fn storage_choices(platform: PlatformId, chosen: Option<StorageKind>) -> Vec<StorageKind> {
    let facts = platform.facts();
    if let Some(implied) = facts.implied_storage {
        return vec![implied.value];
    }
    let replicates = matches!(
        platform,
        PlatformId::Proxmox | PlatformId::KvmPacemaker | PlatformId::XcpNg | PlatformId::Ganeti
    );
    let replicated = replicates.then_some(StorageKind::Replicated);
    let unspecified = chosen.filter(|kind| *kind == StorageKind::NotTold);
    [&[StorageKind::External], facts.storages, replicated.as_slice(), unspecified.as_slice()]
        .concat()
}

/// The chosen storage type if it suits the platform, and otherwise the default.
pub fn storage(platform: PlatformId, chosen: Option<StorageKind>) -> Option<StorageKind> {
    let choices = storage_choices(platform, chosen);
    chosen.filter(|kind| choices.contains(kind)).or(choices.first().copied())
}

/// Converts the rows to host groups. Each keeps the other settings of the `existing` group at its position.
fn host_groups(sizes: &[Size], existing: &[HostGroup]) -> Vec<HostGroup> {
    let mut groups: Vec<HostGroup> = Vec::new();
    for &Size { row, count, memory, cpus } in sizes {
        let mut group =
            existing.get(row).cloned().unwrap_or_else(|| HostGroup::new(FIRST_HOST, memory, cpus));
        // An earlier row may have grown into this row's numbers.
        if group.name.ends_with(|c: char| c.is_ascii_digit()) {
            group.name = fresh_name(
                groups.iter().map(|host| (host.name.as_str(), host.count)),
                &group.name,
                count,
            );
        }
        groups.push(HostGroup { count, memory, cores: cpus, ..group });
    }
    groups
}

/// Converts the rows to VM groups. Each keeps the other settings of the `existing` group at its position.
pub fn vm_groups(sizes: &[Size], existing: &[VmGroup]) -> Vec<VmGroup> {
    let mut groups: Vec<VmGroup> = Vec::new();
    for &Size { row, count, memory, cpus } in sizes {
        let mut group = existing
            .get(row)
            .cloned()
            .unwrap_or_else(|| VmGroup::new(&vm_name(memory), memory, cpus));
        if group.name == vm_name(group.memory.assigned()) {
            let used_names = groups.iter().map(|vm| (vm.name.as_str(), vm.count));
            group.name = fresh_name(used_names, &vm_name(memory), count);
        }
        if group.memory.assigned() != memory {
            group.memory_in_use = group.memory_in_use.map(|in_use| in_use.min(memory));
        }
        groups.push(VmGroup { count, memory: VmMemory::Static(memory), vcpus: cpus, ..group });
    }
    groups
}

/// Whether two plans have the same hosts and numbers of VMs, so that a placement applies to both.
fn has_same_members(left: &Plan, right: &Plan) -> bool {
    let hosts =
        |plan: &Plan| Vec::from_iter(plan.hosts.iter().map(|host| (host.name.clone(), host.count)));
    let counts = |plan: &Plan| Vec::from_iter(plan.vms.iter().map(|vm| vm.count));
    hosts(left) == hosts(right) && counts(left) == counts(right)
}
