//! Reads the settings of a Hyper-V cluster that affect migration and failover times.
//!
//! Source: Microsoft's references of `Get-Cluster`, `Set-VMHost` and `Set-VMProcessor`.

use headroom_model::model::{Resiliency, Transport};
use headroom_model::units::Percent;
use serde_json::Value;

use super::CollectedCluster;
use super::fields::Fields;
use super::migration_links;

pub(super) fn read(cluster: &mut CollectedCluster, inventory: &Value) {
    let (settings, hosts) = (inventory.field("cluster"), inventory.list("hosts"));
    let network = &mut cluster.plan.network;
    let all_use = |option: &str| {
        !hosts.is_empty() && hosts.iter().all(|host| host.text("transport") == option)
    };
    if all_use("SMB") {
        network.transport = Some(Transport::Smb);
    } else if all_use("Compression") {
        network.transport = Some(Transport::Tcp);
    } else if all_use("TCPIP") {
        (network.transport, network.compression_ratio) =
            (Some(Transport::Tcp), Some(Percent::HUNDRED));
    }
    // Where the cluster has this setting, it overrides those of the hosts.
    network.concurrent =
        migration_limit(settings).or(hosts.iter().filter_map(migration_limit).min());
    migration_links::read_hyper_v(cluster, hosts);

    let operations = &mut cluster.plan.operations;
    if let Some((milliseconds, missed)) =
        settings.count("heartbeatDelay").zip(settings.count("heartbeatThreshold"))
    {
        operations.heartbeat_seconds = Some(milliseconds.saturating_mul(missed).div_ceil(1000));
    }
    operations.resiliency_seconds = settings.count("resiliencySeconds");
    operations.resiliency = match settings.text("resiliency") {
        "IsolateOnSpecialHeartbeat" | "1" => Some(Resiliency::IsolateOnSpecialHeartbeat),
        "AlwaysIsolate" | "2" => Some(Resiliency::AlwaysIsolate),
        _ => None,
    };

    // The cluster's compatibility mode is on only if every running VM has it.
    let running = inventory.list("vms").iter().filter(|vm| vm.text("state") == "Running");
    cluster.hides_processor = running.filter_map(|vm| vm.flag("compatible")).min();
}

fn migration_limit(record: &Value) -> Option<u32> {
    record.count("migrations").filter(|limit| *limit > 0)
}
