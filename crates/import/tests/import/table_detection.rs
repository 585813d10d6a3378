//! Tests of distinguishing host and VM tables from similar tables, and of recognizing their
//! columns.

use headroom_import::{Sheet, columns_read};
use headroom_model::model::Power;
use test_support::inventories::{
    MERGE_CLUSTERS, V_HOST, V_INFO, codes, open_with_form, plan_lines,
};
use test_support::wording;

use crate::helpers::{assert_problem, open};

/// A table of two hosts, to which a test appends its VM table.
const HOSTS: &str = "Host,Memory (GiB),Cores\nh1,256,32\nh2,256,32\n\n";

#[test]
fn reports_skipped_device_sheets_in_one_warning() {
    let _wording = wording::snapshot!();
    let files = [("vInfo.csv", V_INFO), ("vHost.csv", V_HOST)];
    let baseline = open_with_form(&files, MERGE_CLUSTERS);
    let device_sheets = [
        (
            "vHBA.csv",
            "Host,Datacenter,Cluster,Device,Type,Status,Model,WWN,VI SDK Server\nesx1,dc,C1,vmhba0,FC,offline,X,50:06,vc\n",
        ),
        (
            "vSC_VMK.csv",
            "Host,Cluster,Port Group,Device,IP Address,Subnet mask,VI SDK Server\nesx1,C1,Mgmt,vmk0,10.0.0.1,255.0.0.0,vc\n",
        ),
        (
            "vSnapshot.csv",
            "VM,Powerstate,Name,Description,Size MiB (total),Quiesced,Host,VM ID,VI SDK Server\nweb,poweredOn,before,,100,False,esx1,vm-1,vc\n",
        ),
    ];
    let all_files: Vec<_> = files.into_iter().chain(device_sheets).collect();
    let with_devices = open_with_form(&all_files, MERGE_CLUSTERS);
    assert_eq!(plan_lines(&with_devices.plan), plan_lines(&baseline.plan));
    assert_eq!(with_devices.problems.len(), baseline.problems.len() + 1);
    assert_problem(&with_devices, 3422, &["2 sheets"]);
}

#[test]
fn skips_hyper_v_checkpoints() {
    let imported = open(
        r#"{"Get-VM":[{"Name":"a","VMId":"1","State":2,"ProcessorCount":4,"MemoryAssigned":8589934592,"MemoryStartup":8589934592,"ComputerName":"hv1"}],
        "Get-VMSnapshot":[{"Name":"a - before","VMName":"a","SnapshotType":0,"State":2,"ProcessorCount":4,"MemoryStartup":8589934592,"ComputerName":"hv1"}]}"#,
    );
    assert_eq!(imported.plan.vms.len(), 1);
}

#[test]
fn reports_guest_not_managed_by_ha() {
    let _wording = wording::snapshot!();
    let guest = |name: &str, extra_fields: &str| {
        format!(
            r#"{{"type":"qemu","id":"qemu/{name}","name":"{name}","node":"n1","status":"running","maxcpu":2,"maxmem":4294967296{extra_fields}}}"#
        )
    };
    let managed = r#","hastate":"started""#;
    let imported = open(&format!(
        r#"[{{"type":"node","node":"n1","status":"online","maxcpu":8,"maxmem":68719476736}},{},{}]"#,
        guest("a", managed),
        guest("b", "")
    ));
    assert_problem(&imported, 3415, &["b"]);
}

#[test]
fn placeholders_and_vendor_names_are_not_hosts() {
    for placeholder in ["-", "--", "—", "unassigned", "none"] {
        let imported = open(&format!("VM,Memory (GiB),vCPU,Host\na,4,2,h1\nb,4,2,{placeholder}\n"));
        assert_eq!(imported.plan.hosts.len(), 1, "{placeholder}");
    }
    let imported = open(
        "*Server name,*Cores,*Memory (In MB),*OS name,Hypervisor\nweb,4,8192,Linux,VMware\ndb,4,8192,Linux,VMware\n",
    );
    assert!(imported.plan.hosts.is_empty(), "{:?}", imported.plan.hosts);
    assert_eq!(imported.plan.platform.facts().key, "vsphere-8");
}

#[test]
fn detects_platform_with_or_without_version() {
    for (header, name, expected) in [
        ("Hypervisor", "VMware ESXi", "vsphere-8"),
        ("Hypervisor", "Hyper-V 2019", "hyper-v-2019"),
        ("Platform", "AHV", "nutanix-ahv"),
        ("Version", "PVE 8.2.4", "proxmox-ve"),
        ("Hypervisor", "KVM", "kvm-pacemaker"),
    ] {
        let imported = open(&format!(
            "Host,{header},Memory (GiB),Cores\nh1,{name},256,32\nh2,{name},256,32\n"
        ));
        assert_eq!(imported.plan.platform.facts().key, expected, "{name}");
        let is_assumed = imported.problems.iter().any(|problem| problem.code.0 == 3412);
        let is_vague = ["VMware ESXi", "KVM"].contains(&name);
        assert_eq!(is_assumed, is_vague, "{name}: {:#?}", imported.problems);
    }
    let by_header = open("VM,Memory (GiB),vCPU,esxi_hostname\na,4,2,h1\n");
    assert_eq!(by_header.plan.platform.facts().key, "vsphere-8");
}

/// The workbook reader keeps only the columns that the importer selects, so these must include the
/// version.
#[test]
fn version_column_is_read_from_workbooks() {
    let mut sheet = Sheet::new("vHost");
    for header in ["Host", "# Memory", "# Cores", "Cores per CPU", "Vendor", "ESX Version"] {
        sheet.push(header);
    }
    sheet.end_row(1);
    let used_columns = sheet.rows().next().and_then(|row| columns_read(&row)).unwrap();
    assert!(used_columns.contains(&5) && !used_columns.contains(&4), "{used_columns:?}");
}

#[test]
fn openstack_service_table_is_not_mistaken_for_devices() {
    let hosts = r#"[{"ID":1,"Hypervisor Hostname":"n1","State":"up","vCPUs":16,"Memory MB":65536},
        {"ID":2,"Hypervisor Hostname":"n2","State":"up","vCPUs":16,"Memory MB":65536}]"#;
    let services = r#"[{"Binary":"nova-compute","Host":"n1","Zone":"nova","Status":"enabled","State":"up"},
        {"Binary":"nova-compute","Host":"n2","Zone":"nova","Status":"disabled","State":"up"}]"#;
    let imported =
        open_with_form(&[("hosts.json", hosts), ("services.json", services)], MERGE_CLUSTERS);
    let expected = "n1 64 GiB 16 cores 16 threads 2.5 GHz\nn2 64 GiB 16 cores 16 threads 2.5 GHz maintenance\n";
    assert_eq!(plan_lines(&imported.plan), expected, "{:?}", codes(&imported));
}

#[test]
fn skips_or_flags_rows_below_grand_total() {
    let _wording = wording::snapshot!();
    let import_with_last_row = |last_row: &str| {
        let text = format!(
            "{HOSTS}Guest,Allocated RAM (GB),vCPU,Runs on\na,100,8,h1\nb,50,8,h2\nGrand total,150,16,\n{last_row}\n"
        );
        open(&text)
    };
    assert_eq!(import_with_last_row("Largest,100,8,").plan.vms.len(), 2);
    let with_growth_row = import_with_last_row("Growth,70,3,");
    assert_eq!(with_growth_row.plan.vms.len(), 3);
    assert_problem(&with_growth_row, 3424, &[]);
    assert_eq!(import_with_last_row("late,100,8,h1").plan.vms.len(), 3);
}

#[test]
fn recognizes_synonyms_for_host_and_power_headers() {
    for header in ["Hyper-V Host", "Placed on", "Resides on", "KVM host"] {
        let imported = open(&format!("{HOSTS}VM,Memory (GiB),vCPU,{header}\na,4,2,h2\n"));
        assert_eq!(imported.plan.vms[0].current_hosts, ["h2"], "{header}");
    }
    for (header, stopped_value) in [
        ("Powered On", "no"),
        ("Run state", "Saved State"),
        ("Status", "Turned off"),
        ("Power", "Switched off"),
        ("State", "Hibernated"),
        ("State", "Not powered on"),
    ] {
        let imported =
            open(&format!("{HOSTS}VM,Memory (GiB),Logical CPUs,{header}\na,4,2,{stopped_value}\n"));
        let vm = &imported.plan.vms[0];
        assert_eq!((vm.power, vm.vcpus), (Power::Stopped, 2), "{header}: {stopped_value}");
    }
    // A `Get-VM` export whose `State` column was renamed to `PowerState`.
    let imported = open(
        "Name,ProcessorCount,MemoryStartup,PowerState\na,4,8589934592,Running\nb,4,8589934592,Off\n",
    );
    let power: Vec<Power> = imported.plan.vms.iter().map(|vm| vm.power).collect();
    assert_eq!(power, [Power::Running, Power::Stopped]);
}

#[test]
fn reads_cpu_models_and_evc_mode() {
    let compatibility_with_evc = |evc: &str| {
        let imported = open(&format!(
            "Host,Cluster,CPU Model,Speed,# CPU,Cores per CPU,# Cores,# Memory,Current EVC,Max EVC\n\
             e1,C,Intel(R) Xeon(R) Gold 6248,2500,2,16,32,262144,{evc},intel-cascadelake\n\
             e2,C,Intel(R) Xeon(R) Gold 6126,2500,2,16,32,262144,{evc},intel-skylake\n"
        ));
        let hosts = imported.plan.hosts.iter();
        let processors: Vec<_> = hosts.filter_map(|host| host.processor.clone()).collect();
        assert_eq!(processors, ["intel-cascadelake", "intel-skylake"]);
        imported.plan.policy.processor_compatibility
    };
    assert_eq!(compatibility_with_evc("intel-skylake"), Some(true));
    assert_eq!(compatibility_with_evc(""), Some(false));
    let generic_table =
        open("Host,RAM (GB),Cores,CPU model\na,128,16,AMD EPYC 7313\nb,128,16,2x AMD EPYC 7313\n");
    assert_eq!(generic_table.plan.hosts[0].processor.as_deref(), Some("AMD EPYC 7313"));
    assert_eq!(generic_table.plan.hosts[1].processor, generic_table.plan.hosts[0].processor);
    assert_eq!(generic_table.plan.policy.processor_compatibility, None);
}

#[test]
fn boolean_host_column_is_not_read_as_names() {
    let imported = open(
        "Name,CPU Sockets,Cores per CPU,Installed Memory,Hypervisor host?\nk1,2,16,384 GB,yes\nk2,2,16,384 GB,yes\n",
    );
    let expected = "k1 384 GiB 32 cores 2.5 GHz\nk2 384 GiB 32 cores 2.5 GHz\n";
    assert_eq!(plan_lines(&imported.plan), expected);
}

#[test]
fn reads_owner_as_contact() {
    let imported = open("VM,Memory (GiB),vCPU,Owner,Host\na,4,2,Anna,h1\n");
    let vm = &imported.plan.vms[0];
    assert_eq!(vm.contact.as_deref(), Some("Anna"));
    assert_eq!(vm.current_hosts, ["h1"]);
}
