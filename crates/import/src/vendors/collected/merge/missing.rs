//! Handles the sizes that neither a collected file nor a table specifies. Readers leave them at zero.

use headroom_model::base::code;
use headroom_model::model::{CheckKind, HostState, ImportNote, NoteResult, PlatformId, VmGroup};
use headroom_model::units::Memory;

use super::super::cluster::Finding;
use super::{CollectedCluster, MergedCluster};
use crate::inventory::Inventory;
use crate::report::{list_names, refusal};

const MAX_PLACEHOLDER_CORES: u32 = 1024;

const NO_MEMORY: Finding = Finding::blocking(
    CheckKind::Inventory,
    "These VMs have no memory size in the inventory and are left out: {}. Import a VM table together with it.",
);
const NO_CORES: Finding = Finding::unconfirmed(
    CheckKind::Cpu,
    "The CIB has no CPU capacity for these nodes: {}. Their cores are placeholders. Import a host table together with it.",
);

/// Drops VMs without memory and fills in missing CPU counts. Fails the import if no VM has a memory
/// size.
pub(super) fn handle_missing_sizes(clusters: &mut [MergedCluster], inventory: &mut Inventory) {
    let mut vms = clusters.iter().flat_map(|merged| &merged.cluster.plan.vms);
    let has_sized_vm = !inventory.vms.is_empty() || vms.any(has_memory);
    for merged in clusters {
        let vms = std::mem::take(&mut merged.cluster.plan.vms).into_iter();
        let (mut sized, without_memory): (Vec<_>, Vec<_>) = vms.partition(has_memory);
        let names: Vec<&str> = without_memory.iter().map(|vm| vm.name.as_str()).collect();
        if !has_sized_vm && !names.is_empty() {
            inventory.problems.refuse(refusal(
                code::MISSING_COLUMN,
                format!(
                    "No file specifies the memory of the VMs in {}: {}.",
                    merged.source(),
                    list_names(&names)
                ),
                "Import it together with a table that has these names and the columns “VM, \
                 Memory (MiB), vCPUs”.",
            ));
        }
        let cluster = &mut merged.cluster;
        for name in names {
            cluster.flag(NO_MEMORY, name);
        }
        if cluster.plan.platform == PlatformId::Proxmox {
            note_down_guests(cluster, &without_memory);
        }
        for vm in &mut sized {
            vm.vcpus = vm.vcpus.max(1);
        }
        cluster.plan.vms = sized;
        if cluster.plan.platform == PlatformId::KvmPacemaker {
            add_placeholder_cores(cluster);
        }
        cluster.note_findings();
    }
}

/// Records the left-out guests of each node that is off, so that a recovery can name them.
fn note_down_guests(cluster: &mut CollectedCluster, left_out: &[VmGroup]) {
    for host in cluster.plan.hosts.iter().filter(|host| host.state == HostState::Offline) {
        let guests = left_out.iter().filter(|vm| vm.current_host(0) == Some(&host.name));
        let names: Vec<&str> = guests.map(|vm| vm.name.as_str()).collect();
        if names.is_empty() {
            continue;
        }
        let text = format!("These guests are down with {}: {}.", host.name, list_names(&names));
        cluster.plan.import_notes.push(ImportNote {
            code: Some(code::DOWN_WITH_HOST.into()),
            vms: names.into_iter().map(str::to_owned).collect(),
            hosts: vec![host.name.clone()],
            ..ImportNote::new(CheckKind::Inventory, NoteResult::Read, &text)
        });
    }
}

fn has_memory(vm: &VmGroup) -> bool {
    vm.memory.assigned() > Memory::ZERO
}

/// CPU capacity is optional in a CIB. A node without it counts as large enough for all VMs.
fn add_placeholder_cores(cluster: &mut CollectedCluster) {
    let vcpus = cluster.plan.vms.iter().map(|vm| vm.vcpus).fold(0, u32::saturating_add);
    let mut names = Vec::new();
    for host in cluster.plan.hosts.iter_mut().filter(|host| host.cores == 0) {
        host.cores = vcpus.clamp(1, MAX_PLACEHOLDER_CORES);
        if host.state == HostState::InService {
            names.push(host.name.clone());
        }
    }
    for name in names {
        cluster.flag(NO_CORES, &name);
    }
}
