//! Repeating a file, reordering files or adding a table of known facts never improves the status.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_import::Options;
use headroom_output::import::open_each;
use proptest::prelude::*;
use serde_json::json;
use test_support::inventories::sources;

use crate::import_notes::summary;

/// Memory in GiB, the host's index, and whether the VM runs.
type Vm = (u64, usize, bool);

fn table(header: &str, rows: impl Iterator<Item = String>) -> String {
    rows.fold(format!("{header}\n"), |text, row| text + &row + "\n")
}

/// Renders a cluster as generic tables (`format` 0), or as the output of RVTools (1), the Proxmox
/// VE API (2) or the vSphere collector (3). `hosts` has each host's memory in GiB.
fn export(format: usize, hosts: &[u64], vms: &[Vm]) -> Vec<String> {
    let (hosts, vms) = (hosts.iter().enumerate(), vms.iter().enumerate());
    let power = |is_running: &bool| {
        if *is_running { "poweredOn" } else { "poweredOff" }
    };
    match format {
        0 => vec![
            table(
                "Host,Memory (GiB),Cores,Reserve (GiB)",
                hosts.map(|(index, gib)| format!("h{index},{gib},16,12")),
            ),
            table(
                "VM,Memory (GiB),vCPUs,Host,Power",
                vms.map(|(index, (gib, host, is_running))| {
                    format!("v{index},{gib},2,h{host},{}", power(is_running))
                }),
            ),
        ],
        1 => vec![
            table(
                "Host,# Memory,# Cores,Cores per CPU,Cluster,Datacenter",
                hosts.map(|(index, gib)| format!("h{index},{},16,8,lab,dc", gib << 10)),
            ),
            table(
                "VM,Memory,CPUs,Host,Powerstate,Template,VM ID,Cluster,Datacenter",
                vms.map(|(index, (gib, host, is_running))| {
                    format!(
                        "v{index},{},2,h{host},{},False,vm-{index},lab,dc",
                        gib << 10,
                        power(is_running)
                    )
                }),
            ),
        ],
        2 => {
            let hosts = hosts.map(|(index, gib)| {
                json!({
                    "id": format!("node/h{index}"), "type": "node",
                    "node": format!("h{index}"),
                    "status": "online",
                    "maxmem": gib << 30, "maxcpu": 16,
                })
            });
            let vms = vms.map(|(index, (gib, host, is_running))| {
                json!({
                    "id": format!("qemu/10{index}"), "type": "qemu", "name": format!("v{index}"),
                    "node": format!("h{host}"),
                    "status": if *is_running { "running" } else { "stopped" },
                    "maxmem": gib << 30, "maxcpu": 2, "hastate": "started",
                })
            });
            vec![json!(hosts.chain(vms).collect::<Vec<_>>()).to_string()]
        }
        _ => {
            let ids: Vec<_> = hosts.clone().map(|(index, _)| format!("h{index}")).collect();
            let hosts = hosts.map(|(index, gib)| {
                json!({
                    "id": ids[index], "cluster": "c", "state": "connected",
                    "memory": gib << 30, "cores": 16,
                })
            });
            let vms = vms.map(|(index, (gib, host, is_running))| {
                json!({
                    "id": format!("v{index}"), "host": ids[*host], "power": power(is_running),
                    "memoryMB": gib << 10, "vcpus": 2,
                    "datastores": ["san"],
                })
            });
            let inventory = json!({
                "clusters": [{"id": "c", "name": "lab", "haEnabled": true}],
                "datastores": [{"id": "san", "hosts": ids}],
                "hosts": hosts.collect::<Vec<_>>(), "vms": vms.collect::<Vec<_>>(),
            });
            vec![format!("#headroom-inventory 1 vsphere\n#section inventory\n{inventory}\n#end\n")]
        }
    }
}

/// The status and the numbers of hosts and VMs of each cluster.
fn results(files: &[String]) -> Vec<(SummaryStatus, u64, u64)> {
    let names: Vec<_> = (0..files.len()).map(|index| format!("file{index}")).collect();
    let files: Vec<_> = names.iter().zip(files).map(|(name, text)| (&**name, &**text)).collect();
    let imported = open_each(&sources(&files).unwrap(), &Options::default()).unwrap();
    let plans = imported.clusters.into_iter().map(|cluster| cluster.opened.unwrap().plan);
    plans.map(|plan| (summary(&plan).status, plan.host_count(), plan.vm_count())).collect()
}

proptest! {
    #[test]
    fn redundant_files_in_any_order_change_nothing(
        format in 0..4_usize,
        hosts in prop::collection::vec(48..128_u64, 3..5),
        vms in prop::collection::vec((4..48_u64, 0..3_usize, prop::bool::weighted(0.8)), 2..8),
        extras in prop::collection::vec(0..6_usize, 0..4),
        order in Just((0..5).collect::<Vec<usize>>()).prop_shuffle(),
    ) {
        let original = export(format, &hosts, &vms);
        let (hosts, vms) = (hosts.iter().enumerate(), vms.iter().enumerate());
        let redundant_files = [
            original[0].clone(),
            original[original.len() - 1].clone(),
            table(
                "Host,RAM (GiB),Cores",
                hosts
                    .clone()
                    .rev()
                    .map(|(index, gib)| format!("H{index}.example.org,{gib},16")),
            ),
            table(
                "Host,RAM (GiB),Cores,Cluster",
                hosts.map(|(index, gib)| format!("h{index},{gib},16,lab")),
            ),
            table(
                "VM,RAM (GiB),vCPUs",
                vms.clone()
                    .rev()
                    .map(|(index, vm)| format!("V{index},{},2", vm.0)),
            ),
            table(
                "VM,RAM (GiB),Host",
                vms.skip(1)
                    .map(|(index, vm)| format!("v{index},{},h{}", vm.0, vm.1)),
            ),
        ];
        let files: Vec<_> = original
            .iter()
            .chain(extras.iter().map(|&index| &redundant_files[index]))
            .collect();
        let shuffled: Vec<_> = order
            .iter()
            .filter_map(|&index| files.get(index).copied().cloned())
            .collect();
        prop_assert_eq!(results(&shuffled), results(&original));
    }
}

#[test]
fn tables_that_disagree_about_a_host_are_unconfirmed_in_either_order() {
    let export_with_host = |host| export(0, &[128; 3], &[(8, host, true), (8, 1, true)]);
    for files in
        [[export_with_host(0), export_with_host(1)], [export_with_host(1), export_with_host(0)]]
    {
        assert_eq!(results(&files.concat()), [(SummaryStatus::Unconfirmed, 3, 2)]);
    }
}

#[test]
fn per_host_tables_keep_vms_with_the_same_name() {
    let export_with_host = |host| export(0, &[128; 3], &[(8, host, true); 2]);
    assert_eq!(results(&[export_with_host(0), export_with_host(1)].concat())[0].2, 4);
}
