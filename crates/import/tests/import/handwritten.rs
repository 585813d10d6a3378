//! Layouts of manually maintained tables: units in their own column or row, several machines in one
//! row, switches among servers, and wiki tables.
//!
//! `assert_import` takes the input and the expected plan, as one line per host or VM group. Hosts
//! have the default clock speed of 2.5 GHz.

use headroom_import::{Opened, detect_and_open_text};
use headroom_model::model::PlatformId;
use test_support::inventories::{codes, open_with_form, plan_lines};

use crate::helpers::assert_import;

// Problem codes.
const SEVERAL_CLUSTERS: &str = "E3410";
const ASSUMED_PLATFORM: &str = "E3412";
const SUSPICIOUS_HOST: &str = "E3428";
const UNEXPANDED_NAME_RANGE: &str = "E3430";

const EXPECTED_HOSTS: &str = "k1 192 GiB 24 cores 2.5 GHz\nk2 192 GiB 24 cores 2.5 GHz\n";
const HOSTS: &str = "Host,Cores,RAM (GB)\nk1,24,192\nk2,24,192\n\n";

/// Like `assert_import`, for a VM table that follows `HOSTS`.
#[track_caller]
fn assert_vms(text: &str, expected: &str) -> Opened {
    assert_import(&format!("{HOSTS}{text}"), &format!("{EXPECTED_HOSTS}{expected}"))
}

#[test]
fn reads_units_from_separate_column_or_row() {
    let expected = "post 16 GiB 4 vCPU\nprint 512 MiB 1 vCPU\n";
    assert_vms("VM,vCPU,RAM,Unit\npost,4,16,GB\nprint,1,512,MB\n", expected);
    assert_vms(
        "VM,vCPU,RAM,Host\n,,[GB],\npost,4,16,k1\nmap,8,64,k2\n",
        "post 16 GiB 4 vCPU on k1\nmap 64 GiB 8 vCPU on k2\n",
    );
    // A "Unit" column may also contain something else, such as a business unit.
    assert_vms(
        "VM,vCPU,RAM (GB),Unit\npost,4,16,Sales\nmap,8,64,Finance\n",
        "post 16 GiB 4 vCPU\nmap 64 GiB 8 vCPU\n",
    );
}

/// If any number in a file has a decimal comma, points in the other numbers are thousands
/// separators.
#[test]
fn decimal_comma_makes_points_thousands_separators() {
    assert_vms(
        "VM,vCPU,RAM (GB)\nbig,4,1.024\nodd,4,\"12,5\"\n",
        "big 1,024 GiB 4 vCPU\nodd 12.5 GiB 4 vCPU\n",
    );
    assert_import(
        "Host\tKerne\tRAM (GB)\nk1\t24\t1.536\n\nVM\tvCPU\tRAM (GB)\nodd\t4\t12,5\n",
        "k1 1,536 GiB 24 cores 2.5 GHz\nodd 12.5 GiB 4 vCPU\n",
    );
}

#[test]
fn expands_name_ranges_and_multipliers() {
    let table =
        "VM,vCPU,RAM (GB)\nweb08 - web10,2,8\ndb[1-2],4,32\n5x Desktop,2,4\nsql-01-02,1,1\n";
    assert_eq!(
        plan_lines(&open_with_form(&[("l", table)], "ranges=on").plan),
        "web08 8 GiB 2 vCPU\nweb09 8 GiB 2 vCPU\nweb10 8 GiB 2 vCPU\ndb1 32 GiB 4 vCPU\n\
         db2 32 GiB 4 vCPU\n5 × 5x Desktop 4 GiB 2 vCPU\nsql-01-02 1 GiB 1 vCPU\n",
    );
    assert_eq!(codes(&open_with_form(&[("l", table)], "")), [UNEXPANDED_NAME_RANGE]);
    // Names in a tool's export are never expanded.
    let tool_export = "Name,PowerState,NumCpu,MemoryGB,VMHost\ndb1-db2,PoweredOn,2,8,k1\n";
    assert_eq!(assert_vms(tool_export, "db1-db2 8 GiB 2 vCPU on k1\n").plan.vms.len(), 1);
}

#[test]
fn detects_unavailable_hosts_from_any_column() {
    for (table, state) in [
        ("Host,Cores,RAM (GB)\nk1,24,192\nk2 (offline),24,192\n", " offline"),
        ("Host,Cores,RAM (GB),Notes\nk1,24,192,\nk2,24,192,defective board - RMA\n", " offline"),
        ("Host,Cores,RAM (GB),Notes\nk1,24,192,\nk2,24,192,switched off in summer\n", " offline"),
        (
            "Host,Cores,RAM (GB),Usage\nk1,24,192,Cluster\nk2,24,192,Standby (powered off)\n",
            " offline",
        ),
        ("Host,Cores,RAM (GB),Active\nk1,24,192,x\nk2,24,192,\n", " maintenance"),
        // Notes about the past or the future leave a host in service.
        ("Host,Cores,RAM (GB),Notes\nk1,24,192,\nk2,24,192,replaced broken disk in March\n", ""),
        ("Host,Cores,RAM (GB),Notes\nk1,24,192,\nk2,24,192,will be in maintenance in May\n", ""),
        ("Host,Cores,RAM (GB),Status\nk1,24,192,Busy\nk2,24,192,Idle\n", ""),
    ] {
        let imported = detect_and_open_text(table, None).unwrap();
        let summary = plan_lines(&imported.plan);
        // A host's line ends with its clock speed and its state, which is empty if in service.
        let last_host_state = summary.trim_end().rsplit("GHz").next().unwrap();
        assert_eq!(last_host_state, state, "{table}{:#?}", imported.problems);
    }
}

#[test]
fn splits_mixed_table_into_hosts_and_vms() {
    let expected = format!("{EXPECTED_HOSTS}post 16 GiB 4 vCPU on k1\n");
    for table in [
        "Name,Role,CPU cores,RAM (GB),Parent\nk1,Hypervisor,24,192,\nk2,Hypervisor,24,192,\npost,VM,4,16,k1\n",
        "Server,Virtual,CPU,RAM (GB),Host\nk1,No,24,192,\nk2,No,24,192,\npost,Yes,4,16,k1\n",
        "Type,Name,Cores,RAM (GB),On\nHost,k1,24,192,\nHost,k2,24,192,\nSwitch,s1,2,4,\nVM,post,4,16,k1\n\
         Template,t1,4,16,k1\nPhysical server,ora,64,1024,\n",
    ] {
        assert_import(table, &expected);
    }
    // VM names may equal keywords, here the German abbreviations for yes and no.
    assert_vms("VM,vCPU,RAM (GB)\nj,1,4\nn,1,4\n", "j 4 GiB 1 vCPU\nn 4 GiB 1 vCPU\n");
    let servers = "Server,Cores,RAM (GB),Role\nk1,24,192,Hypervisor\nk2,24,192,Hypervisor\nb1,24,192,Backup server\n";
    assert_import(servers, EXPECTED_HOSTS);
}

#[test]
fn no_cluster_spans_two_vcenters_or_datacenters() {
    for header in ["vCenter", "Datacenter", "Cluster no.", "Cluster ID", "Member of cluster"] {
        let table =
            format!("Host,Cores,RAM (GB),{header}\nk1,24,192,7\nk2,24,192,7\nk3,24,192,8\n");
        let problem = detect_and_open_text(&table, None).unwrap_err();
        assert_eq!(problem.code.to_string(), SEVERAL_CLUSTERS, "{header}: {problem}");
    }
}

#[test]
fn reads_wiki_markdown_json_and_key_value_layouts() {
    let expected = format!("{EXPECTED_HOSTS}post 16 GiB 4 vCPU on k1\n");
    let pipe_separated =
        "Host|Cores|RAM (GB)\nk1|24|192\nk2|24|192\n\nVM|vCPU|RAM (GB)|Host\npost|4|16|k1\n";
    let wiki = "{| class=\"wikitable\"\n! Host !! Cores !! RAM\n|-\n| k1 || 24 || 192 GB\n|-\n| k2\n| 24\n\
                | 192 GB\n|}\n\n{|\n! VM !! vCPU !! RAM !! Host\n|-\n| post || 4 || 16 GB || k1\n|}\n";
    let jira = "||Host||Cores||RAM||\n|k1|24|192 GB|\n|k2|24|192 GB|\n\n||VM||vCPU||RAM||Host||\n|post|4|16 GB|k1|\n";
    // Code and link markup is removed, and the struck-out VM is skipped.
    let markdown = "| Host | Cores | RAM |\n|---|---|---|\n| `k1` | 24 | 192 GB |\n| [k2](k2.md) | 24 | 192 GB |\n\n\
                    | VM | vCPU | RAM | Host |\n|---|---|---|---|\n| post | 4 | 16 GB | k1 |\n| ~~old~~ | 4 | 16 GB | k2 |\n";
    let json_lines = "{\"name\":\"k1\",\"type\":\"host\",\"cores\":24,\"memory_gb\":192}\n\
                 {\"name\":\"k2\",\"type\":\"host\",\"cores\":24,\"memory_gb\":192}\n\
                 {\"name\":\"post\",\"type\":\"vm\",\"vcpus\":4,\"memory_gb\":16,\"host\":\"k1\"}\n";
    let keyed_json = "{\"cluster\":\"prod\",\"hosts\":{\"k1\":{\"cores\":24,\"ram_gb\":192},\"k2\":{\"cores\":24,\"ram_gb\":192}},\
                 \"vms\":{\"post\":{\"vcpu\":4,\"ram_gb\":16,\"host\":\"k1\"}}}";
    let key_value = "Host: k1\nCores: 24\nRAM: 192 GB\n\nHost: k2\nCores: 24\nRAM: 192 GB\n\n\
                    VM: post\nvCPU: 4\nRAM: 16 GB\nHost: k1\n";
    let multiline_headers = "\"Host\nname\";\"CPU\ncores\";\"RAM\n(GB)\"\nk1;24;192\nk2;24;192\n\nVM;vCPU;RAM (GB);Host\npost;4;16;k1\n";
    // Headers with line breaks also work in a VM table without a host table.
    let vms_only = "\"VM\nname\";vCPU;\"RAM\n(GB)\";Host\npost;4;16;k1\n";
    assert_eq!(open_with_form(&[("list", vms_only)], "").plan.vms.len(), 1);
    for text in
        [pipe_separated, wiki, jira, markdown, json_lines, keyed_json, key_value, multiline_headers]
    {
        assert_import(text, &expected);
    }
}

#[test]
fn reads_count_columns() {
    assert_vms(
        "Group,Number of VMs,vCPU per VM,RAM per VM (GB),Total RAM (GB)\nWeb,6,2,8,48\nMap,2,4,32,64\n",
        "6 × Web 8 GiB 2 vCPU\n2 × Map 32 GiB 4 vCPU\n",
    );
    let imported = assert_import(
        "Model,Number of hosts,CPU,RAM\nR740,4,2 x 16 cores,256 GB\n",
        "R740 256 GiB 32 cores 2.5 GHz\n",
    );
    assert_eq!(imported.plan.host_count(), 4);
}

#[test]
fn detects_platform_from_caption_or_column() {
    for (table, platform) in [
        ("Proxmox VE cluster\nNode,Cores,RAM (GB)\nk1,24,192\nk2,24,192\n", PlatformId::Proxmox),
        ("Host,Cores,RAM (GB),Hypervisor\nk1,24,192,VMware ESXi 7.0.3\n", PlatformId::Vsphere7),
        (
            "Host,Cores,RAM (GB),Operating system\nk1,24,192,Windows Server 2019\n",
            PlatformId::HyperV2019,
        ),
    ] {
        let imported = detect_and_open_text(table, None).unwrap();
        assert_eq!(imported.plan.platform, platform, "{table}");
        assert!(!codes(&imported).contains(&ASSUMED_PLATFORM.to_owned()), "{table}");
    }
}

/// If a VM refers to a row by its exact name, that row is one host, even if it looks like a range
/// or a group.
#[test]
fn row_referenced_by_a_vm_is_a_single_host() {
    for hosts in [
        "Host,Number,Cores,RAM (GB)\nalpha,17,24,192\nbeta,23,24,192\n",
        "Host,Cores,RAM (GB)\nnode1-node2,24,192\nnode3-node4,24,192\n",
        "Name,State,Power state,CPU cores,Memory GB\nalpha,OK,On,24,192\nbeta,OK,On,24,192\n",
    ] {
        let first_host = hosts.lines().nth(1).unwrap().split(',').next().unwrap();
        let table = format!("{hosts}\nVM,vCPU,RAM (GB),Host\npost,4,16,{first_host}\n");
        let imported = detect_and_open_text(&table, None).unwrap();
        assert_eq!(imported.plan.host_count(), 2, "{table}{:#?}", imported.problems);
        assert_eq!(imported.plan.vms[0].current_hosts, [first_host], "{table}");
    }
}

/// A skipped total is not also flagged as a suspicious host (E3428).
#[test]
fn skips_localized_totals_without_second_warning() {
    for total in ["Gesamtergebnis", "Total général", "Totalsumma", "Totale complessivo", "總計"]
    {
        let table = format!("Host;Kerne;RAM (GB)\nanna;24;192\nbert;24;192\n{total};48;384\n");
        let imported = open_with_form(&[("list", &table)], "");
        assert_eq!(imported.plan.host_count(), 2, "{total}");
        assert!(
            !codes(&imported).contains(&SUSPICIOUS_HOST.to_owned()),
            "{total}: {:#?}",
            imported.problems
        );
    }
}
