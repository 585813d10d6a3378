//! Incomplete inventories: flavors without sizes, guests of single nodes, unnamed hosts and missing
//! values.

use headroom::format::import::{Opened, detect_and_open_text, leaves_rows_out};
use headroom::model::PlatformId;

use test_support::inventories::{codes, lines, opened, sources};
use test_support::wording;

/// Whether what is proved of it is proved of a part of the cluster only.
fn is_part(opened: &Opened) -> bool {
    opened.problems.iter().any(leaves_rows_out)
}

const HYPERVISORS: &str = r#"[{"ID":1,"Hypervisor Hostname":"n1","State":"up","vCPUs":16,"Memory MB":65536},
    {"ID":2,"Hypervisor Hostname":"n2","State":"up","vCPUs":16,"Memory MB":65536}]"#;

#[test]
fn servers_of_openstack_are_as_large_as_their_flavor() {
    let _wording = wording::snapshot!();
    let command_line = r#"[{"ID":"a","Name":"a","Status":"ACTIVE","Networks":"x","Flavor Name":"big","Flavor ID":"f1","Host":"n1"},
        {"ID":"b","Name":"b","Status":"SHUTOFF","Networks":"x","Flavor Name":"small","Flavor ID":"f2","Host":"n2"}]"#;
    let interface = r#"{"servers":[{"id":"a","name":"a","status":"ACTIVE","addresses":{"x":[{"addr":"1"}]},"flavor":{"id":"f1"},"OS-EXT-SRV-ATTR:host":"n1"},
        {"id":"b","name":"b","status":"SHUTOFF","flavor":{"id":"f2"},"OS-EXT-SRV-ATTR:host":"n2"}]}"#;
    let flavors = [
        r#"[{"ID":"f1","Name":"big","RAM":8192,"Disk":1,"Ephemeral":0,"VCPUs":4,"Is Public":true},
            {"ID":"f2","Name":"small","RAM":512,"Disk":1,"Ephemeral":0,"VCPUs":1,"Is Public":true}]"#,
        r#"{"flavors":[{"id":"f1","name":"big","ram":8192,"disk":1,"vcpus":4,"os-flavor-access:is_public":true},
            {"id":"f2","name":"small","ram":512,"disk":1,"vcpus":1,"os-flavor-access:is_public":true}]}"#,
    ];
    for (servers, flavors) in [command_line, interface].into_iter().zip(flavors) {
        let found = opened(&[("f", flavors), ("h", HYPERVISORS), ("s", servers)], "");
        let all = lines(&found.plan);
        let vms = "a 8 GiB 4 vCPU on n1\nb 512 MiB 1 vCPU on n2, stopped\n";
        assert!(all.ends_with(vms), "{all}{:#?}", found.problems);
        assert!(!is_part(&found));
        let sources = sources(&[("h", HYPERVISORS), ("s", servers)]).unwrap();
        let alone = headroom::format::import::open(&sources, &Default::default(), None);
        let problem = alone.unwrap_err();
        wording::check(&problem.action, &["openstack flavor list"]);
    }
    let only_one = r#"[{"ID":"f1","Name":"big","RAM":8192,"Ephemeral":0,"VCPUs":4}]"#;
    let files = [("f", only_one), ("h", HYPERVISORS), ("s", command_line)];
    let found = opened(&files, "");
    assert!(is_part(&found), "{:#?}", found.problems);
    assert_eq!(found.plan.vms.len(), 1);
}

#[test]
fn vms_of_kubevirt_are_as_large_as_their_instance_or_its_type() {
    let items = r#"{"kind":"List","items":[
        {"kind":"VirtualMachine","metadata":{"name":"a","namespace":"x"},"spec":{"instancetype":{"name":"big"},"template":{"spec":{"domain":{}}}},"status":{"printableStatus":"Running"}},
        {"kind":"VirtualMachine","metadata":{"name":"a","namespace":"y"},"spec":{"template":{"spec":{"domain":{"cpu":{"cores":1},"memory":{"guest":"1Gi"}}}}},"status":{"printableStatus":"Running"}},
        {"kind":"VirtualMachine","metadata":{"name":"b","namespace":"y"},"spec":{"instancetype":{"name":"big"}},"status":{"printableStatus":"Stopped"}},
        {"kind":"VirtualMachineInstance","metadata":{"name":"a","namespace":"y"},"spec":{"domain":{"cpu":{"cores":1},"memory":{"guest":"1Gi"}}},"status":{"phase":"Running","nodeName":"k2"}},
        {"kind":"VirtualMachineInstance","metadata":{"name":"a","namespace":"x"},"spec":{"domain":{"cpu":{"cores":2,"sockets":2},"memory":{"guest":"8Gi"}}},"status":{"phase":"Running","nodeName":"k1"}},
        {"kind":"Node","metadata":{"name":"k1"},"status":{"capacity":{"cpu":"16","memory":"67108864Ki"}}},
        {"kind":"Node","metadata":{"name":"k2"},"status":{"capacity":{"cpu":"16","memory":"67108864Ki"}}}TYPE]}"#;
    let types = r#",{"kind":"VirtualMachineClusterInstancetype","metadata":{"name":"big"},"spec":{"cpu":{"guest":4},"memory":{"guest":"8Gi"}}}"#;
    let found = opened(&[("k", &items.replace("TYPE", types))], "");
    let all = lines(&found.plan);
    assert_eq!(found.plan.vms.len(), 3, "{all}");
    assert!(
        all.contains("8 GiB 4 vCPU on k1") && all.contains("1 GiB 1 vCPU on k2"),
        "{all}"
    );
    assert!(
        all.ends_with("b 8 GiB 4 vCPU, stopped, reserves 0 GiB and 1 GHz\n"),
        "{all}"
    );
    let without = opened(&[("k", &items.replace("TYPE", ""))], "");
    assert!(is_part(&without) && without.plan.vms.len() == 2);
}

const NODES: &str = r#"[{"node":"p1","id":"node/p1","type":"node","status":"online","maxmem":68719476736,"maxcpu":8},
    {"node":"p2","id":"node/p2","type":"node","status":"online","maxmem":68719476736,"maxcpu":8}]"#;

#[test]
fn guests_of_one_node_are_a_part_of_the_cluster() {
    let guests = |name: &str| {
        format!(
            r#"[{{"vmid":1{name},"name":"vm{name}","status":"running","maxmem":4294967296,"cpus":2,"maxdisk":1}}]"#
        )
    };
    let (first, second) = (guests("1"), guests("2"));
    let found = opened(&[("n", NODES), ("a", &first)], "");
    assert!(is_part(&found));
    let mut said = found.problems.iter();
    assert!(said.any(|one| one.action.contains("/cluster/resources")));
    assert!(
        !codes(&found).contains(&"E3411".to_owned()),
        "{:#?}",
        found.problems
    );
    let all = opened(&[("n", NODES), ("a", &first), ("b", &second)], "");
    assert!(!is_part(&all), "{:#?}", all.problems);
}

const NODE_INFO: &str =
    "CPU(s):              16\nThread(s) per core:  2\nMemory size:         67108864 KiB\n";

#[test]
fn hosts_without_a_name_go_by_that_of_their_file_and_have_the_vms_below_them() {
    let file = |vm: &str| {
        format!(
            "{NODE_INFO}\nName:           {vm}\nUUID:           {vm}\nState:          running\nCPU(s):         2\nMax memory:     4194304 KiB\nUsed memory:    4194304 KiB\n"
        )
    };
    let (first, second) = (file("a"), file("b"));
    let found = opened(&[("kvm1.txt", &first), ("kvm2.txt", &second)], "");
    assert_eq!(
        lines(&found.plan),
        "kvm1 64 GiB 8 cores 16 threads 2.5 GHz\nkvm2 64 GiB 8 cores 16 threads 2.5 GHz\n\
         a 4 GiB 2 vCPU on kvm1, uses 4 GiB\nb 4 GiB 2 vCPU on kvm2, uses 4 GiB\n"
    );
}

/// A clock is no number of cores, and a share no amount.
#[test]
fn tables_of_consoles_are_read_as_far_as_they_go() {
    let prism = [
        "Host Name,Host IP,CVM IP,Hypervisor,CPU Usage,CPU Capacity,Memory Usage,Memory Capacity\nn1,1,2,AHV,1%,67.2 GHz,20%,64 GiB\n",
        "VM Name,Host,Cores,Memory Capacity,CPU Usage,Memory Usage,Controller Read IOPS\na,n1,2,4 GiB,1%,50%,0\n",
    ];
    let v_center = [
        "Name,State,Status,Cluster,Consumed CPU %,Consumed Memory %,HA State,Uptime,Memory Size,CPUs\nn1,Connected,Normal,C,12%,11%,Connected,1 day,64 GB,2\n",
        "Name,State,Status,Provisioned Space,Used Space,Host CPU,Host Mem,Memory Size,CPUs,Host,Cluster\na,Powered On,Normal,9 GB,8 GB,1 GHz,1 GB,4 GB,2,n1,C\n",
    ];
    for (files, platform) in [
        (prism, PlatformId::NutanixAhv),
        (v_center, PlatformId::Vsphere8),
    ] {
        let found = opened(&[("h", files[0]), ("v", files[1])], "");
        let expect = "n1 64 GiB 0 cores 2.5 GHz\na 4 GiB 2 vCPU on n1\n";
        assert_eq!(lines(&found.plan), expect);
        assert_eq!(found.plan.platform, platform);
        assert_eq!(codes(&found), ["E3423"]);
    }
    let names = r#"{"value":[{"host":"host-1","name":"e1","connection_state":"CONNECTED","power_state":"POWERED_ON"},
        {"host":"host-2","name":"e2","connection_state":"DISCONNECTED"}]}"#;
    let found = opened(&[("h", names)], "");
    let expect = "e1 0 GiB 0 cores 2.5 GHz\ne2 0 GiB 0 cores 2.5 GHz offline\n";
    assert_eq!(lines(&found.plan), expect);
    let ncli = "    Uuid                      : h1\n    Name                      : n1\n    Number of CPU Cores       : 32\n    \
                Number of CPU Threads     : 64\n    Memory                    : 64 GiB (68,719,476,736 bytes)\n    \
                Under Maintenance Mode    : true\n    Host Status               : NORMAL\n";
    let found = opened(&[("h", ncli)], "");
    let expect = "n1 64 GiB 32 cores 64 threads 2.5 GHz maintenance\n";
    assert_eq!(lines(&found.plan), expect);
}

#[test]
fn amounts_of_dynamic_memory_need_no_word_for_memory() {
    let text = "VM,Startup GB,Min GB,Max GB,Assigned GB,vCPU,Host\na,2,1,64,60,4,h1\n";
    let plan = detect_and_open_text(text, None).unwrap().plan;
    assert!(
        lines(&plan).ends_with("a 1 GiB–2 GiB–64 GiB 4 vCPU on h1\n"),
        "{}",
        lines(&plan)
    );
    let spanish = "Servidor físico;Memoria total (GB);Memoria en uso (GB);Núcleos;Estado\ns1;64;9;8;Conectado\n\n\
                   Máquina virtual;Memoria asignada (GB);CPU virtuales;Anfitrión;Estado\na;4;2;s1;Encendida\n";
    let plan = detect_and_open_text(spanish, None).unwrap().plan;
    let expect = "s1 64 GiB 8 cores 2.5 GHz\na 4 GiB 2 vCPU on s1\n";
    assert_eq!(lines(&plan), expect);
}

#[test]
fn what_a_console_shows_names_the_command_that_can_be_read() {
    for (text, command) in [
        (
            "\nName   ConnectionState PowerState NumCpu MemoryTotalGB\n----   --------------- ---------- ------ -------------\ne1     Connected       PoweredOn      32       127.966\n",
            "Get-VMHost | Select-Object",
        ),
        (
            "Name      ID   Mem VCPUs\tState\tTime(s)\nDomain-0   0  4096     8     r-----    1234.5\n",
            "xe vm-list params=all",
        ),
        (
            "Domain: 'a'\n  state.state=1\n  balloon.current=50331648\n",
            "virsh dominfo",
        ),
        (
            "apiVersion: v1\nitems:\n- apiVersion: kubevirt.io/v1\n  kind: VirtualMachineInstance\n  metadata:\n    name: a\n",
            "-o json",
        ),
    ] {
        let problem = detect_and_open_text(text, None).unwrap_err();
        assert!(problem.action.contains(command), "{text}: {problem}");
    }
}
