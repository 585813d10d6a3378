//! Verbatim API and cmdlet responses, with numeric states and states of objects other than hosts.

use headroom_import::{Opened, leaves_rows_out};
use headroom_model::model::{HostState, Power, Priority};

use test_support::inventories::{form_for_cluster, open_with_form, plan_lines};
use test_support::wording;

/// Asserts that the import reports no missing or ambiguous data.
#[track_caller]
fn assert_complete(opened: &Opened) {
    let warnings = opened.problems.iter().filter(|problem| leaves_rows_out(problem));
    assert_eq!(warnings.count(), 0, "{:#?}", opened.problems);
}

fn host_states(opened: &Opened) -> Vec<HostState> {
    opened.plan.hosts.iter().map(|host| host.state).collect()
}

#[test]
fn disabled_features_leave_ovirt_hosts_in_service() {
    let host = |id: &str, spm: &str| {
        format!(
            r#"{{"id":"{id}","name":"kvm-{id}","memory":"68719476736","status":"up","kdump_status":"disabled",
            "cpu":{{"speed":"2500","topology":{{"cores":"8","sockets":"2","threads":"1"}}}},
            "external_status":"ok","auto_numa_status":"unknown","spm":{{"status":"{spm}"}}}}"#
        )
    };
    let vm = r#"{"id":"7","name":"web","memory":"8589934592","status":"up","host":{"id":"b1"},
        "cpu":{"topology":{"cores":"2","sockets":"1","threads":"1"}}}"#;
    let hosts = format!("{{\"host\":[{},{}]}}", host("a1", "spm"), host("b1", "none"));
    let imported =
        open_with_form(&[("h.json", &hosts), ("v.json", &format!("{{\"vm\":[{vm}]}}"))], "");
    assert_eq!(host_states(&imported), [HostState::InService; 2]);
    assert_complete(&imported);
}

#[test]
fn disabled_host_ha_leaves_cloudstack_hosts_in_service() {
    let host = |name: &str, state: &str| {
        format!(
            r#"{{"id":"{name}-id","name":"{name}","type":"Routing","state":"{state}","resourcestate":"Enabled",
            "cpunumber":16,"cpuspeed":2500,"memorytotal":68719476736,
            "hostha":{{"haenable":false,"hastate":"Disabled"}},
            "outofbandmanagement":{{"enabled":false,"powerstate":"Disabled"}}}}"#
        )
    };
    let hosts = [host("c1", "Up"), host("c2", "Up"), host("c3", "Down")];
    let response = format!("{{\"listhostsresponse\":{{\"host\":[{}]}}}}", hosts.join(","));
    let expected = [HostState::InService, HostState::InService, HostState::Offline];
    assert_eq!(host_states(&open_with_form(&[("h.json", &response)], "")), expected);
}

#[test]
fn decodes_numeric_scvmm_states() {
    let host = |name: &str, state: u32| {
        format!(
            r#"{{"Name":"{name}","TotalMemory":68719476736,"MemoryReserveMB":4096,"PhysicalCPUCount":2,
            "CoresPerCPU":8,"LogicalProcessorCount":32,"CommunicationState":{state},"OverallState":1,
            "MaintenanceHost":false}}"#
        )
    };
    let vm = |name: &str, state: u32| {
        format!(
            r#"{{"Name":"{name}","CPUCount":2,"Memory":8192,"Status":{state},"VirtualMachineState":{state},
            "VMHost":{{"Name":"s1"}},"IsHighlyAvailable":true}}"#
        )
    };
    let hosts = [host("s1", 2), host("s2", 3), host("s3", 4), host("s4", 8)].join(",");
    let vms = [vm("on", 0), vm("off", 1), vm("saved", 3), vm("paused", 6), vm("starts", 11)];
    let files = [("h.json", format!("[{hosts}]")), ("v.json", format!("[{}]", vms.join(",")))];
    let files = files.each_ref().map(|(name, text)| (*name, text.as_str()));
    let imported = open_with_form(&files, "stopped=1");
    let expected =
        [HostState::InService, HostState::Offline, HostState::Offline, HostState::Maintenance];
    assert_eq!(host_states(&imported), expected);
    let is_running = imported.plan.vms.iter().map(|vm| vm.power == Power::Running);
    assert_eq!(is_running.collect::<Vec<_>>(), [true, false, false, true, true]);
    let csv = "Name,TotalMemory,MemoryReserveMB,CoresPerCPU,PhysicalCPUCount,HostCluster,OverallState,CommunicationState\n\
               s1,68719476736,4096,8,2,C,OK,Responding\ns2,68719476736,4096,8,2,C,OK,NotResponding\n";
    let imported = open_with_form(&[("h.csv", csv)], "");
    assert_eq!(host_states(&imported), [HostState::InService, HostState::Offline]);
    assert_complete(&imported);
}

#[test]
fn ignores_numeric_powercli_priorities() {
    let import_with_priority = |priority: &str| {
        let vm = format!(
            r#"[{{"Name":"v","PowerState":1,"NumCpu":2,"MemoryGB":8,"HARestartPriority":{priority}}}]"#
        );
        open_with_form(&[("v.json", &vm)], "")
    };
    for priority in ["0", "4"] {
        let imported = import_with_priority(priority);
        assert_eq!(imported.plan.vms[0].priority, Priority::Medium);
        assert!(imported.plan.vms[0].highly_available);
        assert_complete(&imported);
    }
    assert_eq!(import_with_priority("\"High\"").plan.vms[0].priority, Priority::High);
}

/// Xen Orchestra keys all objects by ID, and VMs refer to their host by ID.
#[test]
fn resolves_host_references_by_id() {
    let host = |id: &str| {
        format!(
            r#""{id}":{{"type":"host","id":"{id}","name_label":"xcp-{id}","enabled":true,"power_state":"Running",
            "CPUs":{{"cpu_count":"16"}},"memory":{{"size":68719476736,"usage":1}},"$pool":"p"}}"#
        )
    };
    let vm = |id: &str, host_id: &str| {
        format!(
            r#""{id}":{{"type":"VM","id":"{id}","name_label":"vm-{id}","power_state":"Running",
            "CPUs":{{"max":2,"number":2}},"memory":{{"size":8589934592}},"$container":"{host_id}","$pool":"p"}}"#
        )
    };
    let objects = [host("h-1"), host("h-2"), vm("v-1", "h-1"), vm("v-2", "h-2")];
    assert_complete(&open_with_form(&[("all.json", &format!("{{{}}}", objects.join(",")))], ""));
}

#[test]
fn proxmox_datacenter_manager_has_a_cluster_for_each_remote() {
    let node = |name: &str| {
        format!(
            r#"{{"type":"pve-node","id":"n/{name}","node":"{name}","maxcpu":16,"maxmem":68719476736,"mem":1,"status":"online"}}"#
        )
    };
    let guest = |kind: &str, name: &str, node_name: &str| {
        format!(
            r#"{{"type":"pve-{kind}","id":"g/{name}","name":"{name}","node":"{node_name}","vmid":100,"maxcpu":2,"mem":1,"maxmem":8589934592,"status":"running","template":false}}"#
        )
    };
    let graz = [node("a1"), node("a2"), guest("qemu", "db", "a1"), guest("lxc", "dns", "a2")];
    let linz = [node("b1"), node("b2"), guest("qemu", "web", "b2")];
    let response = format!(
        r#"{{"data":[{{"remote":"graz","resources":[{}]}},{{"remote":"linz","resources":[{}]}}]}}"#,
        graz.join(","),
        linz.join(",")
    );
    let files = [("resources.json", response.as_str())];
    let imported = open_with_form(&files, &form_for_cluster(&files, "graz", ""));
    assert_eq!(
        plan_lines(&imported.plan),
        "a1 64 GiB 16 cores 16 threads 2.5 GHz\na2 64 GiB 16 cores 16 threads 2.5 GHz\n\
         db 8 GiB 2 vCPU on a1\ndns 8 GiB 2 vCPU on a2\n"
    );
    assert!(imported.plan.vms[1].restarts_to_move);
}

#[test]
fn reads_prism_central_group_results_as_tables() {
    let _wording = wording::snapshot!();
    let field = |(name, value): &(&str, &str)| {
        format!(r#"{{"name":"{name}","values":[{{"time":1,"values":["{value}"]}}]}}"#)
    };
    let entity = |id: &str, fields: &[(&str, &str)]| {
        let fields: Vec<String> = fields.iter().map(field).collect();
        format!(r#"{{"entity_id":"{id}","data":[{}]}}"#, fields.join(","))
    };
    let vm = |name, power| {
        let memory = ("memory_size_bytes", "8589934592");
        let location_fields = [("node_name", "ahv-1"), ("cluster_name", "C")];
        let vm_fields = [("vm_name", name), ("num_vcpus", "2"), memory, ("power_state", power)];
        entity(name, &[vm_fields.as_slice(), &location_fields].concat())
    };
    let response = |total_count: u32| {
        format!(
            r#"{{"entity_type":"vm","filtered_entity_count":{total_count},"group_results":[{{"entity_results":[{},{}]}}]}}"#,
            vm("db", "on"),
            vm("old", "off")
        )
    };
    let imported = open_with_form(&[("groups.json", &response(2))], "stopped=1");
    let vms = plan_lines(&imported.plan);
    assert!(vms.contains("db 8 GiB 2 vCPU on ahv-1\nold 8 GiB 2 vCPU on ahv-1, stopped"), "{vms}");
    // The other pages are missing.
    let page = open_with_form(&[("groups.json", &response(40))], "");
    wording::check_problem(&page.problems, 3427, &["38"]);
}
