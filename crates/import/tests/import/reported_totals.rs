//! A list of VMs is compared with what its hosts report. The inputs are model-written.

use serde_json::{Value, json};
use test_support::inventories::open_with_form;

use crate::helpers::is_incomplete;

const GIB: u64 = 1 << 30;

/// Two hosts of 256 GiB that each report `reported` VMs of 16 GiB, and a list with two on each.
fn export(platform: &str, reported: u64) -> [Value; 2] {
    let hosts = ["kvm1", "kvm2"].map(|name| match platform {
        "openstack" => json!({
            "hypervisor_hostname": name, "vcpus": 48, "memory_mb": 262_144, "state": "up", "status": "enabled",
            "memory_mb_used": reported * 16_384 + 512, "running_vms": reported,
        }),
        "openstack client" => json!({
            "Hypervisor Hostname": name, "vCPUs": 48, "Memory MB": 262_144, "State": "up",
            "Memory MB Used": reported * 16_384 + 512,
        }),
        _ => json!({
            "id": name, "name": name, "type": "Routing", "cpunumber": 48, "cpuspeed": 2400, "state": "Up",
            "memorytotal": 256 * GIB, "memoryallocated": reported * 16 * GIB, "resourcestate": "Enabled",
        }),
    });
    let vms = [("a", "kvm1"), ("b", "kvm1"), ("c", "kvm2"), ("d", "kvm2")].map(|(name, host)| match platform {
        "cloudstack" => json!({
            "id": name, "name": name, "cpunumber": 4, "memory": 16_384, "haenable": true, "state": "Running",
            "hostname": host,
        }),
        _ => json!({
            "id": name, "name": name, "status": "ACTIVE", "flavor": { "ram": 16_384, "vcpus": 4 },
            "OS-EXT-SRV-ATTR:hypervisor_hostname": host,
        }),
    });
    [json!(hosts), json!(vms)]
}

#[test]
fn a_list_with_clearly_too_few_vms_is_doubted() {
    for platform in ["openstack", "openstack client", "cloudstack"] {
        for (reported, is_doubted) in [(2, false), (11, true)] {
            let [hosts, vms] = export(platform, reported).map(|list| list.to_string());
            let opened = open_with_form(&[("hosts.json", &hosts), ("vms.json", &vms)], "");
            assert_eq!(opened.plan.vm_count(), 4);
            assert_eq!(is_incomplete(&opened), is_doubted, "{platform}: {:#?}", opened.problems);
        }
    }
}
