//! Tests tables of counts and sizes, and counts inside names. The inputs are model-written.

use headroom_model::base::code;
use test_support::inventories::open_with_form;

use crate::helpers::{is_incomplete, open};
use crate::import_notes::summary;

/// Two hosts of 256 GiB and three of 512 GiB, each with 32 cores.
const HOSTS: [&str; 6] = [
    "Hosts,RAM (GB),Cores\n2,256,32\n3,512,32",
    "Cores,Memory (GiB),Count\n32,256,2\n32,512,3",
    "Hosts\nModel,Qty,RAM (GB),Cores\nR650,2,256,32\nR651,3,512,32",
    "Servers,RAM per host,Cores\n2x,256 GB,2x16\n3x,512 GB,2x16",
    "Anzahl,Arbeitsspeicher (GB),Kerne\n2,256,32\n3,512,32",
    "Host,Memory (GiB),Cores,Count\npve,256,32,2\nkvm,512,32,3",
];

/// One VM of 64 GiB, two of 16 GiB and three of 8 GiB, each with 4 vCPUs.
const VMS: [&str; 6] = [
    "VMs,RAM (GB),vCPU\n1,64,4\n2,16,4\n3,8,4",
    "Count,GiB,vCPUs\n1,64,4\n2,16,4\n3,8,4",
    "vCPU,Memory (MB),Qty,Disk (GB)\n4,65536,1,90\n4,16384,2,90\n4,8192,3,90",
    "VMs\nRole,Qty,RAM (GB),Cores\nSQL,1,64,4\nApp,2,16,4\nWeb,3,8,4",
    "Role,Units,RAM (GB),vCPU\nSQL,1,64,4\nApp,2,16,4\nWeb,3,8,4",
    "VM,Units,RAM (GB),vCPU\nSQL,1,64,4\nApp,2,16,4\nWeb,3,8,4",
];

#[track_caller]
fn check(files: &[(&str, &str)]) {
    let opened = open_with_form(files, "");
    let (hosts, vms) = (opened.plan.hosts.iter(), opened.plan.vms.iter());
    let hosts = hosts.map(|host| (host.count, host.memory.kib() >> 20, host.cores));
    let vms = vms.map(|vm| (vm.count, vm.memory.assigned().kib() >> 20, vm.vcpus));
    let expected = [(2, 256, 32), (3, 512, 32), (1, 64, 4), (2, 16, 4), (3, 8, 4)];
    assert_eq!(Vec::from_iter(hosts.chain(vms)), expected, "{files:?}\n{:#?}", opened.problems);
    assert!(summary(&opened.plan).status.recovers(), "{files:?}\n{:#?}", opened.problems);
}

#[test]
fn each_layout_gives_the_same_cluster() {
    for hosts in HOSTS {
        for vms in VMS {
            check(&[("a", hosts), ("b", vms)]);
            check(&[("a", &format!("{hosts}\n\n{vms}"))]);
            check(&[("a", &format!("{vms}\n{hosts}").replace(',', ";"))]);
        }
    }
}

#[test]
fn a_caption_can_replace_the_header() {
    check(&[("a", "Hosts\n2,256,32\n3,512,32\n\nVMs\n1,64,4\n2,16,4\n3,8,4")]);
}

#[test]
fn a_summary_adds_no_hosts_to_a_host_table() {
    let hosts = "Host,RAM (GB),Cores\na,256,32\nb,256,32\n\nHosts,RAM (GB),Cores\n2,512,64";
    assert_eq!(open(&format!("{hosts}\n\n{}", VMS[0])).plan.host_count(), 2);
}

#[test]
fn a_plural_header_may_have_names() {
    let plan = open("Hosts,RAM (GB),Cores\na,256,32\nb,256,32\n\nVMs,RAM (GB),vCPU\nweb,8,2").plan;
    assert_eq!((&*plan.hosts[1].name, plan.hosts[1].cores, &*plan.vms[0].name), ("b", 32, "web"));
}

#[test]
fn a_count_in_a_name_is_reported() {
    let names = "8 x RDS|8x RDS|8×RDS|8xRDS|8 * RDS|RDS x 8|RDS 8x|RDS (x8)|RDS (8 VMs)|\
                 RDS [8 instances]|RDS - 8 servers|RDS (qty: 8)|RDS (8)|8 terminal servers";
    for name in names.split('|') {
        for (header, count) in [("", ""), (",Count", ",2")] {
            let opened = open(&format!("VM,RAM (GB),vCPU{header}\ndc,8,2{count}\n{name},64,8"));
            let mut codes = opened.problems.iter().map(|problem| problem.code.0);
            assert!(codes.any(|code| code == code::SEVERAL_IN_NAME), "{name}{header}");
        }
    }
}

#[test]
fn other_numbers_in_names_are_not_counts() {
    for name in
        "dc (2)|mail (101)|Windows 11 VM|Debian (x64)|SQL 2019|8x8 gateway|2xlarge".split('|')
    {
        assert!(!is_incomplete(&open(&format!("VM,RAM (GB),vCPU\ndc,8,2\n{name},64,8"))), "{name}");
    }
}

#[test]
fn a_missing_or_unreadable_count_is_not_taken_for_one() {
    assert!(is_incomplete(&open("Count,RAM (GB),vCPU\n,8,2\n5,16,4")));
    let refused = headroom_import::detect_and_open_text("Count,RAM (GB),vCPU\n10-15,8,2", None);
    assert_eq!(refused.unwrap_err().code.0, code::UNREADABLE_CELL);
}
