//! Sizes VMs and nodes by the pod requests that kube-scheduler counts.
//!
//! A CPU request becomes a CPU reservation at a nominal clock. `kubevirt.sh` adds the fields `podRequests` to
//! instances and `otherPodRequests` to nodes.
//!
//! Source: `pkg/virt-controller/services/renderresources.go` in KubeVirt.

use super::{NODES, VMS, instances, quantity};
use crate::cells::list::{Entry, List};
use crate::headers::columns::Column;
use crate::inventory::{Inventory, VmRecord};
use crate::model::platform::kubevirt_overhead;
use crate::model::{CheckKind, HostGroup, ImportNote, NoteResult, VmMemory};
use crate::transforms::rules::{Says, put};
use crate::units::{Megahertz, Memory};
use crate::vendors::rows;

/// The clock that one CPU stands for. Nodes do not report theirs.
const NOMINAL_MHZ: u64 = 2_500;
/// KubeVirt's default `cpuAllocationRatio`.
const VCPUS_PER_CPU: u64 = 10;
const CPU_MANAGER: &str = "metadatalabelscpumanager, metadatalabelskubevirtio/cpumanager";

pub(super) fn apply(inventory: &mut Inventory, lists: &[List<'_>]) {
    let labeled = rows(lists, NODES).filter(|node| node.field(CPU_MANAGER) == Some("true"));
    let with_cpu_manager: Vec<_> = labeled.collect();
    inventory.edit_vms(rows(lists, VMS).chain(instances(lists)), |entry, record| {
        let is_dedicated = domain(entry, "cpudedicatedcpuplacement") == Some("true");
        read_cpu(entry, record, is_dedicated);
        read_memory(entry, record);
        if is_dedicated && !with_cpu_manager.is_empty() {
            let nodes = with_cpu_manager
                .iter()
                .filter(|node| node.list().cluster == entry.list().cluster);
            put(
                record,
                &Says::MustRunOn(nodes.map(|node| node.owned(Column::Name)).collect()),
                "dedicated CPUs",
            );
        }
    });
    for list in lists.iter().filter(|list| list.format == NODES) {
        let (result, text) = if list.entries().all(|node| of_other_pods(&node).is_some()) {
            (
                NoteResult::Read,
                "The VMs of a failed node are assumed to be scheduled before its other pods.",
            )
        } else {
            (
                NoteResult::NotExported,
                "The export does not show what other pods request. Collect the cluster with kubevirt.sh.",
            )
        };
        inventory.note(
            list.origin(),
            ImportNote::new(CheckKind::Capacity, result, text),
        );
    }
}

/// The memory that the pods other than VMs request on a node.
pub(super) fn of_other_pods(node: &Entry<'_>) -> Option<Memory> {
    node.field("otherpodrequestsmemory")?
        .parse()
        .ok()
        .map(Memory::from_bytes_up)
}

/// Adds other pods to the host's reserve, and lowers its clock to the share of its CPUs that VMs can request.
pub(super) fn withhold_from_node(node: &Entry<'_>, host: &mut HostGroup) {
    if let Some(memory) = of_other_pods(node).filter(|&memory| memory > Memory::ZERO) {
        host.reserve = Some(host.reserve.unwrap_or_default().plus(memory));
    }
    let all = u64::from(host.cores) * 1000;
    let allocatable = node
        .field("statusallocatablecpu")
        .and_then(millicores)
        .unwrap_or(all)
        .min(all);
    let free = allocatable.saturating_sub(
        node.field("otherpodrequestscpu")
            .and_then(millicores)
            .unwrap_or(0),
    );
    if let Some(mhz) = (free * NOMINAL_MHZ).checked_div(all) {
        host.clock = Megahertz::new(mhz.max(1));
    }
}

/// A field of the domain of a VM or an instance.
fn domain<'a>(entry: &Entry<'a>, key: &str) -> Option<&'a str> {
    let prefix = if entry.list().format == VMS {
        "spectemplatespecdomain"
    } else {
        "specdomain"
    };
    entry.field(&[prefix, key].concat())
}

/// Reads a CPU quantity such as `1.5` or `1500m`.
fn millicores(cell: &str) -> Option<u64> {
    let (number, scale) = cell
        .strip_suffix('m')
        .map_or((cell, 1000.0), |number| (number, 1.0));
    Some(libm::round(number.parse::<f64>().ok()? * scale) as u64)
}

fn read_cpu(entry: &Entry<'_>, record: &mut VmRecord, is_dedicated: bool) {
    let [request, limit] = ["resourcesrequestscpu", "resourceslimitscpu"]
        .map(|key| domain(entry, key).and_then(millicores));
    if let Some(amount) = limit.or(request).filter(|_| !record.has_vcpus) {
        record.vm.vcpus = amount.div_ceil(1000).try_into().unwrap_or(u32::MAX);
        record.has_vcpus = true;
    }
    let vcpus = u64::from(record.vm.vcpus);
    let specified = if is_dedicated {
        1000 * (vcpus + u64::from(domain(entry, "cpuisolateemulatorthread") == Some("true")))
    } else {
        request.or(limit).unwrap_or(1000 * vcpus / VCPUS_PER_CPU)
    };
    let reservation =
        |amount: u64| Megahertz::new(amount.saturating_mul(NOMINAL_MHZ).div_ceil(1000));
    record.vm.cpu_reservation = match entry.field("podrequestscpu").and_then(millicores) {
        Some(actual) => reservation(actual),
        None => reservation(specified).max(record.vm.cpu_reservation),
    };
}

/// Raises the VM's memory to its request. A smaller request overcommits the node, so the guest's size stays.
fn read_memory(entry: &Entry<'_>, record: &mut VmRecord) {
    let vm = &mut record.vm;
    let request =
        domain(entry, "resourcesrequestsmemory").or_else(|| domain(entry, "resourceslimitsmemory"));
    let sizes = [request, domain(entry, "memoryguest")]
        .into_iter()
        .flatten()
        .filter_map(quantity);
    let size = sizes.fold(vm.memory.assigned(), Memory::max);
    // The real pod also has sidecars and the overhead of devices.
    let pod = entry
        .field("podrequestsmemory")
        .and_then(quantity)
        .unwrap_or_default();
    vm.memory = VmMemory::Static(size.max(pod.minus(kubevirt_overhead(size, vm.vcpus))));
}
