//! Columns other than sizes: host states, HA, placement and row types.

use headroom_import::{Content, DecodedInput, File, Opened, decode_files};
use headroom_model::model::{HostState, Plan, VmMemory};
use headroom_model::units::Memory;
use test_support::inventories::{MERGE_CLUSTERS, open_with_form};
use test_support::wording;

use crate::helpers::assert_problem;

fn open(texts: &[&str]) -> Opened {
    let names = ["a", "b"].into_iter();
    open_with_form(&names.zip(texts.iter().copied()).collect::<Vec<_>>(), MERGE_CLUSTERS)
}

fn host_states(plan: &Plan) -> Vec<HostState> {
    plan.hosts.iter().map(|host| host.state).collect()
}

/// A Kubernetes node, with the placeholders `NAME`, `SPEC` and `STATUS`.
const NODE: &str = r#"{"kind":"Node","metadata":{"name":"NAME"},"spec":{SPEC},"status":{"capacity":{"cpu":"16","memory":"64Gi"},"conditions":[{"reason":"x","status":"False","type":"DiskPressure"},{"reason":"y","status":"STATUS","type":"Ready"}]}}"#;

#[test]
fn unready_or_tainted_nodes_are_out_of_service() {
    let node = |name: &str, spec: &str, status: &str| {
        let node = NODE.replace("NAME", name).replace("SPEC", spec);
        node.replace("STATUS", status)
    };
    let taint = r#""taints":[{"effect":"NoSchedule","key":"dedicated"}]"#;
    let nodes = [node("n1", "", "True"), node("n2", taint, "True"), node("n3", "", "Unknown")];
    let plan = open(&[&format!(r#"{{"items":[{}]}}"#, nodes.join(","))]).plan;
    let expected = [HostState::InService, HostState::Maintenance, HostState::Offline];
    assert_eq!(host_states(&plan), expected);
    // No node has a role, so the plan gets the default control plane.
    assert!(plan.control_plane().is_some_and(|control_plane| control_plane.is_assumed));
}

#[test]
fn host_state_combines_all_state_fields() {
    let _wording = wording::snapshot!();
    let node = |name: &str, ha: &str| {
        format!(
            r#"{{"type":"node","node":"{name}","status":"online","maxmem":68719476736,"maxcpu":16,"hastate":"{ha}"}}"#
        )
    };
    let proxmox = format!("[{},{}]", node("p1", "online"), node("p2", "maintenance"));
    let expected = [HostState::InService, HostState::Maintenance];
    assert_eq!(host_states(&open(&[&proxmox]).plan), expected);
    let host = |name: &str, state: &str| {
        format!(
            r#"{{"type":"Routing","name":"{name}","cpunumber":16,"memorytotal":68719476736,"state":"{state}","resourcestate":"Enabled"}}"#
        )
    };
    let cloudstack = format!(r#"{{"host":[{},{}]}}"#, host("c1", "Up"), host("c2", "Alert"));
    let expected = [HostState::InService, HostState::Offline];
    assert_eq!(host_states(&open(&[&cloudstack]).plan), expected);
    // An unrecognized state is reported, and leaves the host in service.
    let unknown = "Host,Memory (GiB),Cores,State\nh1,64,16,Up\nh2,64,16,Sulking\n";
    let opened = open(&[unknown]);
    assert_eq!(host_states(&opened.plan), [HostState::InService; 2]);
    assert_problem(&opened, 3405, &["Sulking"]);
}

const THREE_HOSTS: &str = r#"[{"uuid":"h1","name":"n1","num_cpu_cores":16,"memory_capacity_in_bytes":68719476736},
    {"uuid":"h2","name":"n2","num_cpu_cores":16,"memory_capacity_in_bytes":68719476736},
    {"uuid":"h3","name":"n3","num_cpu_cores":16,"memory_capacity_in_bytes":68719476736}]"#;

#[test]
fn host_affinity_becomes_possible_owners() {
    let vm = r#"[{"uuid":"v","name":"licensed","num_vcpus":2,"num_cores_per_vcpu":1,"memory_mb":4096,"power_state":"on","host_uuid":"h1","affinity":{"policy":"AFFINITY","host_uuids":["h1","h2"]}}]"#;
    let plan = open(&[THREE_HOSTS, vm]).plan;
    assert_eq!(plan.vms[0].possible_owners, ["n1", "n2"]);
}

#[test]
fn reports_ha_as_off_when_no_vm_is_protected() {
    let _wording = wording::snapshot!();
    let vms = |ha: [&str; 2]| {
        let vm = |name: &str, ha: &str| {
            format!(
                r#"{{"name":"{name}","cpunumber":2,"memory":4096,"state":"Running","haenable":{ha},"hostname":"c1"}}"#
            )
        };
        format!(r#"{{"virtualmachine":[{},{}]}}"#, vm("a", ha[0]), vm("b", ha[1]))
    };
    let all_off = open(&[&vms(["false", "false"])]);
    assert!(all_off.plan.vms.iter().all(|vm| vm.highly_available));
    assert_problem(&all_off, 3431, &[]);
    let one_off = open(&[&vms(["true", "false"])]);
    let is_protected: Vec<bool> = one_off.plan.vms.iter().map(|vm| vm.highly_available).collect();
    assert_eq!(is_protected, [true, false]);
    assert_problem(&one_off, 3415, &["b"]);
}

#[test]
fn matches_cluster_references_by_id_and_name() {
    let id = "0005c1a2-0000-1111-2222-333344445555";
    let host = |name: &str| {
        format!(
            r#"{{"status":{{"name":"{name}","resources":{{"num_cpu_cores":16,"memory_capacity_mib":65536}},"cluster_reference":{{"uuid":"{id}"}}}},"metadata":{{"uuid":"{name}"}}}}"#
        )
    };
    let hosts = format!(r#"{{"entities":[{},{}]}}"#, host("n1"), host("n2"));
    let vm = format!(
        r#"{{"entities":[{{"status":{{"name":"a","resources":{{"num_sockets":2,"num_vcpus_per_socket":1,"memory_size_mib":4096,"power_state":"ON","host_reference":{{"uuid":"n1"}}}},"cluster_reference":{{"uuid":"{id}","name":"Bonn"}}}},"metadata":{{"uuid":"a"}}}}]}}"#
    );
    let opened = open(&[&hosts, &vm]);
    assert_eq!((opened.plan.hosts.len(), opened.plan.vms.len()), (2, 1));
    assert_eq!(opened.plan.name, "Bonn");
    assert!(opened.problems.iter().all(|problem| problem.code.0 != 3410));
}

#[test]
fn standalone_hosts_in_one_folder_are_not_a_cluster() {
    let _wording = wording::snapshot!();
    let hosts = "Name,ConnectionState,NumCpu,MemoryTotalGB,IsStandalone,Parent\n\
                 e1,Connected,16,64,True,Branches\ne2,Connected,16,64,True,Branches\n";
    assert_problem(&open(&[hosts]), 3410, &[]);
    let parents = "Name,Parent Cluster,CPU Cores,Total Memory (GB)\ne1,Prod,16,64\ne2,Test,16,64\n";
    assert_problem(&open(&[parents]), 3410, &[]);
}

#[test]
fn reads_migration_assessment_rows_as_vms() {
    let _wording = wording::snapshot!();
    let azure_assessment =
        "Machine,Azure VM readiness,Recommended size,Cores,Memory(MB)\nweb,Ready,D4s,4,16384\n";
    let plan = open(&[azure_assessment]).plan;
    assert_eq!((plan.hosts.len(), plan.vms.len()), (0, 1));
    let physical =
        "Server Name,CPU Cores,Memory (MB),Is Virtual?\nweb,4,16384,TRUE\nold,8,32768,FALSE\n";
    assert_problem(&open(&[physical]), 3425, &[]);
}

#[test]
fn reads_scientific_notation_and_fullwidth_digits() {
    let hosts = "ComputerName,LogicalProcessorCount,MemoryCapacity\nhv1,32,1.37439E+11\n";
    let memory = open(&[hosts]).plan.hosts[0].memory;
    assert_eq!(memory.kib(), 137_439_000_000 / 1024);
    for cell in ["4.05E+01", "4.05E1", "405E-1", "40.5", "４０．５"] {
        let vms = format!("VM,Memory (GiB),vCPUs\nweb,{cell},2\n");
        let memory = open(&[&vms]).plan.vms[0].memory;
        assert_eq!(memory, VmMemory::Static(Memory::from_mib(41_472)), "{cell}");
    }
}

#[test]
fn strips_markdown_code_fences() {
    let table = "```csv\nVM,Memory (GiB),vCPUs\nweb,16,2\n```\n";
    assert_eq!(open(&[table]).plan.vms.len(), 1);
    let plan = "```json\n{\"format\": \"headroom-plan\", \"version\": 1, \"platform\": \"kvm-pacemaker\", \"hosts\": [], \
                \"vms\": [{\"name\": \"web\", \"memoryMib\": 1024, \"vcpus\": 1}]}\n```";
    let file =
        File { name: "plan.md".to_owned(), content: Content::Bytes(plan.as_bytes().to_vec()) };
    assert!(
        matches!(decode_files(vec![file]), Ok(DecodedInput::Plan(opened)) if opened.plan.vms.len() == 1)
    );
}

/// Management tools often export host sizes and host states as separate tables.
#[test]
fn applies_separate_state_table_to_hosts() {
    let hosts =
        "Host,Memory (GB),Cores\nn1,64,8\nn2,64,8\nn3,64,8\n\nVM,Memory (GB),vCPUs\nv,4,1\n";
    let expected = [HostState::InService, HostState::InService, HostState::Maintenance];
    for table in [
        "Host,Status\nn1,OK\nn2,OK\nn3,In maintenance\n",
        "Host,Binary,Status,State\nn1,nova-compute,enabled,up\nn2,nova-compute,enabled,up\n\
         n2,nova-conductor,disabled,up\nn3,nova-compute,disabled,up\n",
        r#"[{"id":"master","node":"n1","status":"n1 (active, now)","timestamp":1,"type":"master"},
            {"id":"lrm:n1","node":"n1","status":"n1 (active, now)","timestamp":1,"type":"lrm"},
            {"id":"lrm:n3","node":"n3","status":"n3 (maintenance mode, now)","timestamp":1,"type":"lrm"}]"#,
        r#"[{"server_name":"n1","status":"Online","message":"Fully operational"},
            {"server_name":"n3","status":"Evacuated","message":"Unavailable"}]"#,
    ] {
        let opened = open(&[hosts, table]);
        assert_eq!(host_states(&opened.plan), expected, "{table}: {:#?}", opened.problems);
    }
    let nodes = r#"[{"type":"cluster","id":"cluster","name":"k","nodes":3,"quorate":1},
        {"type":"node","id":"node/n3","name":"n3","nodeid":3,"online":0,"ip":"::1"}]"#;
    assert_eq!(host_states(&open(&[hosts, nodes]).plan)[2], HostState::Offline);
    // Several rows per host describe adapters. An adapter that is down does not make its host
    // offline.
    let adapters = "Host,Status\nn1,Up\nn1,Down\nn2,Up\nn3,Up\n";
    assert_eq!(host_states(&open(&[hosts, adapters]).plan)[0], HostState::InService);
}
