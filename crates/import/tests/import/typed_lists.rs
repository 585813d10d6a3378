//! Tests the IDs, host names and sizes in ordinary tables. The inputs are model-written.

use headroom_model::model::{PlatformId, Power};
use headroom_model::units::Memory;
use test_support::inventories::open_with_form;

use crate::helpers::{is_incomplete, open};

#[test]
fn reads_platform_ids_but_no_row_numbers() {
    for (header, cells, expected) in [
        ("VMID", ["100", "2001"], "vm:100 ct:2001"),
        ("VM ID", ["100", "-"], "vm:100"),
        ("ID", ["qemu/100", "lxc/101"], "vm:100 ct:101"),
        ("VM ID", ["vm-7", "vm-812"], "vm-7 vm-812"),
        ("VM ID", ["1", "200"], ""),
        ("ID", ["100", "101"], ""),
    ] {
        let [a, b] = cells;
        let plan = open(&format!("{header},VM,RAM (GB),Type\n{a},a,8,VM\n{b},b,8,LXC")).plan;
        let ids = Vec::from_iter(plan.vms.iter().filter_map(|vm| vm.id(0)));
        assert_eq!(ids.join(" "), expected);
        assert_eq!(plan.platform == PlatformId::Proxmox, expected.contains(':'), "{cells:?}");
    }
}

#[test]
fn other_platforms_get_no_proxmox_ids() {
    let files = [("vms", "VMID,VM,RAM (GB)\n100,a,8")];
    assert!(open_with_form(&files, "platform=hyper-v-2022").plan.vms[0].ids.is_empty());
}

#[test]
fn a_host_may_have_the_name_of_a_product() {
    for name in ["pve", "esxi", "proxmox", "kvm", "ahv", "hyperv"] {
        let text = format!("Host,RAM (GB),Cores\n{name},64,8\n\nVM,RAM (GB),Host\na,8,{name}");
        assert_eq!(open(&text).plan.vms[0].current_hosts, [name]);
    }
}

#[test]
fn reads_the_total_of_used_and_total_memory() {
    for header in ["Memory (used / max)", "RAM used/total"] {
        for cell in ["2 / 8 GB", "512 MB / 8 GB", "1.5GB/8GB"] {
            let plan = open(&format!("VM,vCPU,{header}\na,2,{cell}")).plan;
            assert_eq!(plan.vms[0].memory.assigned(), Memory::from_gib(8), "{header} {cell}");
        }
    }
}

#[test]
fn host_sizes_in_a_vm_table_are_not_zones() {
    let table = "VM,VM RAM,vCPU,Host,Host RAM,Host Cores\na,8,2,h1,256,24\nb,8,2,h2,384,32";
    assert!(!is_incomplete(&open(table)));
}

#[test]
fn only_prism_shows_that_a_vm_without_a_host_is_off() {
    let stopped = |last_header: &str, host: &str| {
        let header = format!("VM Name,Host,Cores,Memory Capacity,Memory Usage,{last_header}");
        let rows = format!("a,{host},2,8 GiB,40%,No\nb,,2,8 GiB,0%,No\nc,,2,8 GiB,30%,No");
        let plan = open(&format!("{header}\n{rows}")).plan;
        assert!(plan.hosts.iter().all(|host| host.name == "n1"));
        Vec::from_iter(plan.vms.iter().map(|vm| vm.power == Power::Stopped))
    };
    assert_eq!(stopped("Flash Mode", "n1/AHV"), [false, true, false]);
    assert_eq!(stopped("Flash Mode", ""), [false; 3]);
    assert_eq!(stopped("Backup", "n1"), [false; 3]);
}
