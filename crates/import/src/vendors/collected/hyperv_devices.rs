//! Reads the devices of Hyper-V VMs: assigned devices, GPU partitions, virtual Fibre Channel and TPMs.
//!
//! Sources: Microsoft, "Plan for deploying devices using Discrete Device Assignment", "GPU
//! partitioning", and the references of `Get-VMGpuPartitionAdapter` and `Get-VMSan`.

use headroom_model::model::{AccessKind, PlatformId};
use serde_json::Value;

use super::CollectedCluster;
use super::fields::Fields;
use crate::devices::Device;
use crate::inventory::short_name;

const PARTITION: &str = headroom_model::model::AccessLimits::GPU_PARTITION;

/// Enters each host's GPU partitions, if a VM has one and every host reports its number.
pub(super) fn read_hosts(cluster: &mut CollectedCluster, inventory: &Value) {
    let (hosts, vms) = (inventory.list("hosts"), inventory.list("vms"));
    if vms.iter().any(|vm| !vm.field("gpuPartitions").is_null()) {
        cluster.stated_fields.push("vms[].gpuParts vms[].needsCertificates");
    }
    if vms.iter().all(|vm| vm.list("gpuPartitions").is_empty())
        || hosts.iter().any(|host| host.count("gpuPartitions").is_none())
    {
        return;
    }
    for host in hosts {
        if let Some(index) = cluster.host_index(&short_name(host.text("name"))) {
            cluster.plan.hosts[index].gpu_parts = host.count("gpuPartitions");
        }
    }
}

/// Applies the devices in a VM's record.
pub(super) fn apply(cluster: &mut CollectedCluster, index: usize, record: &Value, hosts: &[Value]) {
    if record.is_true("devices") {
        cluster.add_device(index, Device::Passthrough, "Discrete Device Assignment");
    }
    for san in record.texts("sans") {
        let has_san =
            |host: &&Value| host.texts("sans").iter().any(|name| name.eq_ignore_ascii_case(san));
        let ids = hosts.iter().filter(has_san).map(|host| short_name(host.text("name")));
        let with_san = cluster.host_names(ids);
        cluster.require_access(index, AccessKind::Device, &format!("virtual SAN {san}"), &with_san);
    }
    if record.is_true("tpm") && !share_guardians(hosts) {
        cluster.add_device(index, Device::Tpm, "");
    }
    apply_partitions(cluster, index, record.list("gpuPartitions"));
}

/// Whether all hosts have the same certificates. With a Host Guardian Service, they may all have none.
fn share_guardians(hosts: &[Value]) -> bool {
    let mut guardians = hosts.iter().map(|host| host.field("guardians").as_str());
    guardians.next().flatten().is_some_and(|first| guardians.all(|other| other == Some(first)))
}

fn apply_partitions(cluster: &mut CollectedCluster, index: usize, partitions: &[Value]) {
    if partitions.is_empty() {
        return;
    }
    // Windows Server 2025 is the first version that can migrate a partition.
    let by_default = cluster.plan.platform == PlatformId::HyperV2025;
    let is_live = partitions.iter().all(|partition| partition.flag("live").unwrap_or(by_default));
    if cluster.plan.hosts.iter().all(|host| host.gpu_parts.is_none()) {
        return cluster.add_device(index, Device::gpu(is_live), PARTITION);
    }
    cluster.plan.vms[index].gpu_parts = partitions.len() as u32;
    if !is_live {
        cluster.add_device(index, Device::CountedPartition, PARTITION);
    }
}
