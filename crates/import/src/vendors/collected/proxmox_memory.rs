//! Finds the memory that each guest of Proxmox VE occupies on its node.
//!
//! A VM's `mem` is its own view, without the free pages that it has touched and still holds. `memhost`
//! is the node's view, from Proxmox VE 9 on. Without it, the memory that a node uses beyond its reserve
//! and the guests' own figures is divided among its VMs, in proportion to what each could still hold.
//!
//! Source: `vmstatus` in qemu-server.

use headroom_model::model::Power;
use headroom_model::settings::host::host_reserve;
use headroom_model::units::Memory;
use serde_json::Value;

use super::CollectedCluster;
use super::fields::service_id;
use super::fields::{Fields, of_type};

/// Raises the memory in use of the guests. `resources` are the rows of `/cluster/resources`.
pub(crate) fn apply_host_view(cluster: &mut CollectedCluster, resources: &[Value]) {
    let mut is_measured = vec![false; cluster.plan.vms.len()];
    for guest in resources {
        let index = service_id(guest.text("id")).and_then(|id| cluster.vm_index(&id));
        if let Some((index, bytes)) = index.zip(guest.number("memhost").filter(|bytes| *bytes > 0))
        {
            let vm = &mut cluster.plan.vms[index];
            let on_host = Memory::from_bytes_up(bytes).min(vm.memory.assigned());
            (vm.memory_in_use, is_measured[index]) = (vm.memory_in_use.max(Some(on_host)), true);
        }
    }
    for node in of_type(resources, "node") {
        let Some((index, used)) = cluster.host_index(node.text("node")).zip(node.number("mem"))
        else {
            continue;
        };
        let host = &cluster.plan.hosts[index];
        let mut rest = Memory::from_bytes_up(used).minus(host_reserve(&cluster.plan, host).value);
        let mut unused = Vec::new();
        for (index, vm) in cluster.plan.vms.iter().enumerate() {
            if vm.power == Power::Running && vm.current_host(0) == Some(&host.name) {
                let own = vm.memory_in_use.unwrap_or(vm.memory.assigned());
                rest = rest.minus(own);
                // A container's figure comes from the node.
                if !is_measured[index] && vm.id(0).is_some_and(|id| id.starts_with("vm:")) {
                    unused.push((index, u128::from(vm.memory.assigned().minus(own).kib())));
                }
            }
        }
        let total: u128 = unused.iter().map(|(_, kib)| kib).sum();
        for (index, kib) in unused.into_iter().filter(|(_, kib)| *kib > 0) {
            let share = kib * u128::from(rest.kib()).min(total) / total;
            let in_use = &mut cluster.plan.vms[index].memory_in_use;
            *in_use = in_use.map(|own| own.plus(Memory::from_mib((share / 1024) as u64)));
        }
    }
}
