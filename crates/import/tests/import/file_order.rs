//! Repeating a file, reordering files or adding a table of known facts never improves the status.

use headroom::assess::checks::SummaryStatus;
use headroom::format::import::{Options, open_each};
use proptest::prelude::*;
use serde_json::json;
use test_support::inventories::sources;

use crate::facts::summary;

/// Memory in GiB, the host's index, and whether the VM runs.
type Vm = (u64, usize, bool);

fn table(header: &str, rows: impl Iterator<Item = String>) -> String {
    rows.fold(format!("{header}\n"), |text, row| text + &row + "\n")
}

/// The files of a cluster as plain tables, or from RVTools, the Proxmox VE API or the vSphere collector.
fn export(format: usize, hosts: &[u64], vms: &[Vm]) -> Vec<String> {
    let (hosts, vms) = (hosts.iter().enumerate(), vms.iter().enumerate());
    let power = |runs: &bool| if *runs { "poweredOn" } else { "poweredOff" };
    match format {
        0 => vec![
            table(
                "Host,Memory (GiB),Cores,Reserve (GiB)",
                hosts.map(|(at, gib)| format!("h{at},{gib},16,12")),
            ),
            table(
                "VM,Memory (GiB),vCPUs,Host,Power",
                vms.map(|(at, (gib, host, runs))| format!("v{at},{gib},2,h{host},{}", power(runs))),
            ),
        ],
        1 => vec![
            table(
                "Host,# Memory,# Cores,Cores per CPU,Cluster,Datacenter",
                hosts.map(|(at, gib)| format!("h{at},{},16,8,lab,dc", gib << 10)),
            ),
            table(
                "VM,Memory,CPUs,Host,Powerstate,Template,VM ID,Cluster,Datacenter",
                vms.map(|(at, (gib, host, runs))| {
                    format!(
                        "v{at},{},2,h{host},{},False,vm-{at},lab,dc",
                        gib << 10,
                        power(runs)
                    )
                }),
            ),
        ],
        2 => {
            let hosts = hosts.map(|(at, gib)| json!({
                    "id": format!("node/h{at}"), "type": "node", "node": format!("h{at}"), "status": "online",
                    "maxmem": gib << 30, "maxcpu": 16,
                }));
            let vms = vms.map(|(at, (gib, host, runs))| json!({
                    "id": format!("qemu/10{at}"), "type": "qemu", "name": format!("v{at}"), "node": format!("h{host}"),
                    "status": if *runs { "running" } else { "stopped" }, "maxmem": gib << 30, "maxcpu": 2, "hastate": "started",
                }));
            vec![json!(hosts.chain(vms).collect::<Vec<_>>()).to_string()]
        }
        _ => {
            let ids: Vec<_> = hosts.clone().map(|(at, _)| format!("h{at}")).collect();
            let hosts = hosts.map(|(at, gib)| json!({"id": ids[at], "cluster": "c", "state": "connected", "memory": gib << 30, "cores": 16}));
            let vms = vms.map(|(at, (gib, host, runs))| json!({
                    "id": format!("v{at}"), "host": ids[*host], "power": power(runs), "memoryMB": gib << 10, "vcpus": 2,
                    "datastores": ["san"],
                }));
            let inventory = json!({
                "clusters": [{"id": "c", "name": "lab", "haEnabled": true}], "datastores": [{"id": "san", "hosts": ids}],
                "hosts": hosts.collect::<Vec<_>>(), "vms": vms.collect::<Vec<_>>(),
            });
            vec![format!(
                "#headroom-inventory 1 vsphere\n#section inventory\n{inventory}\n#end\n"
            )]
        }
    }
}

/// The status and the numbers of hosts and VMs of each cluster.
fn results(files: &[String]) -> Vec<(SummaryStatus, u64, u64)> {
    let names: Vec<_> = (0..files.len()).map(|at| format!("file{at}")).collect();
    let files: Vec<_> = names
        .iter()
        .zip(files)
        .map(|(name, text)| (&**name, &**text))
        .collect();
    let each = open_each(&sources(&files).unwrap(), &Options::default()).unwrap();
    let plans = each
        .clusters
        .into_iter()
        .map(|one| one.opened.unwrap().plan);
    plans
        .map(|plan| (summary(&plan).status, plan.host_count(), plan.vm_count()))
        .collect()
}

proptest! {
    #[test]
    fn known_facts_in_any_order_change_nothing(
        format in 0..4_usize,
        hosts in prop::collection::vec(48..128_u64, 3..5),
        vms in prop::collection::vec((4..48_u64, 0..3_usize, prop::bool::weighted(0.8)), 2..8),
        extras in prop::collection::vec(0..6_usize, 0..4),
        order in Just((0..5).collect::<Vec<usize>>()).prop_shuffle(),
    ) {
        let own = export(format, &hosts, &vms);
        let (hosts, vms) = (hosts.iter().enumerate(), vms.iter().enumerate());
        let known = [
            own[0].clone(),
            own[own.len() - 1].clone(),
            table("Host,RAM (GiB),Cores", hosts.clone().rev().map(|(at, gib)| format!("H{at}.example.org,{gib},16"))),
            table("Host,RAM (GiB),Cores,Cluster", hosts.map(|(at, gib)| format!("h{at},{gib},16,lab"))),
            table("VM,RAM (GiB),vCPUs", vms.clone().rev().map(|(at, vm)| format!("V{at},{},2", vm.0))),
            table("VM,RAM (GiB),Host", vms.skip(1).map(|(at, vm)| format!("v{at},{},h{}", vm.0, vm.1))),
        ];
        let all: Vec<_> = own.iter().chain(extras.iter().map(|&at| &known[at])).collect();
        let shuffled: Vec<_> = order.iter().filter_map(|&at| all.get(at).copied().cloned()).collect();
        prop_assert_eq!(results(&shuffled), results(&own));
    }
}

#[test]
fn tables_that_disagree_about_a_host_are_unconfirmed_in_either_order() {
    let of = |host| export(0, &[128; 3], &[(8, host, true), (8, 1, true)]);
    for files in [[of(0), of(1)], [of(1), of(0)]] {
        assert_eq!(
            results(&files.concat()),
            [(SummaryStatus::Unconfirmed, 3, 2)]
        );
    }
}

#[test]
fn the_tables_of_different_hosts_keep_their_namesakes() {
    let of = |host| export(0, &[128; 3], &[(8, host, true); 2]);
    assert_eq!(results(&[of(0), of(1)].concat())[0].2, 4);
}
