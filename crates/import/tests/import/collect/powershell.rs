//! `hyper-v.ps1`, its one-liner and `vsphere-powercli.ps1`, in the real PowerShell.
//!
//! PowerShell starts slowly, so all cases of a platform run in one process.

use std::collections::BTreeMap;

use headroom_assess::assess::checks::CheckState::{Fail, Unconfirmed};
use headroom_import::detect_and_open_each;
use headroom_model::model::CheckKind::{Capacity, Cpu, Ha, Inventory, Quorum, Rules, Storage};
use headroom_model::model::{
    AfterFailure, HostState, Plan, PlatformId, Priority, Protection, Transport, Witness,
};
use headroom_model::settings::EffectiveNetwork;
use headroom_model::units::Memory;
use test_support::powershell;

use super::{
    assert_safe, assert_tied, assert_unconfirmed, assert_unsafe, one_liner, open, summary, vm,
};

/// Maps each case to the collector's output, or to `error` if it throws. A case that starts with
/// `line-` runs the one-liner `line` instead. Returns `None` if PowerShell is not installed.
fn run(
    mock_script: &str,
    collector: &str,
    line: &str,
    cases: &[&str],
) -> Option<BTreeMap<String, String>> {
    let root = test_support::ROOT;
    let text = format!(
        "foreach ($key in '{}') {{
            $case = $key -replace '^line-'
            . '{root}/crates/import/tests/import/collect/{mock_script}'
            $result = try {{ if ($key -ne $case) {{ {line} }} else {{ & '{root}/docs/collect/{collector}' }} }} catch {{ 'error' }}
            [Console]::WriteLine(\"$key $result\")
        }}",
        cases.join("', '")
    );
    let output = powershell::run(&text, &[])?;
    output.lines().filter(|line| line.contains("#i1")).for_each(super::assert_no_secret);
    let lines = output.lines().filter_map(|line| line.split_once(' '));
    Some(lines.map(|(case, link)| (case.to_owned(), link.to_owned())).collect())
}

#[test]
fn unsafe_hyper_v_clusters_are_never_safe() {
    let faults = [
        ("not-clustered", Ha, Fail),
        ("no-witness", Quorum, Fail),
        ("failed-witness", Quorum, Fail),
        ("Paused", Capacity, Fail),
        ("Down", Inventory, Unconfirmed),
        ("rule", Rules, Fail),
        ("enforced", Rules, Fail),
        ("possible-owners", Capacity, Fail),
        ("local-disk", Storage, Fail),
        ("local-image", Storage, Unconfirmed),
        ("device", Rules, Unconfirmed),
        ("busy", Cpu, Unconfirmed),
        ("network", Rules, Fail),
        ("line-Paused", Capacity, Fail),
        ("line-not-clustered", Ha, Fail),
    ];
    let failures = ["fail-quorum", "fail-cim", "fail-vm", "fail-owners", "line-fail-vm", "remote"];
    let cases = [
        &["healthy", "own-disk", "balancer", "line-healthy"][..],
        &faults.map(|fault| fault.0),
        &failures,
    ]
    .concat();
    let Some(links) = run("hyper-v.ps1", "hyper-v.ps1", one_liner("Get-ClusterNode"), &cases)
    else {
        return;
    };
    for (case, check, state) in faults {
        assert_unsafe(&open(&links[case]), check, state, case);
    }
    for case in failures {
        assert_eq!(links[case], "error", "{case}");
    }
    let plan = open(&links["healthy"]);
    assert_safe(&plan);
    assert_safe(&open(&links["own-disk"]));
    let balanced = open(&links["balancer"]);
    assert_safe(&balanced);
    let mentions_balancer =
        |plan: &Plan| format!("{:?}", summary(plan)).contains("balances VMs automatically");
    assert!(mentions_balancer(&balanced) && !mentions_balancer(&plan));
    for case in ["network", "local-disk"] {
        assert!(vm(&open(&links[case]), "vm1").is_bound_by_access(), "{case}");
    }
    assert_eq!(
        (plan.platform, plan.policy.witness),
        (PlatformId::HyperV2019, Some(Witness::FileShare))
    );
    assert_eq!(plan.hosts[0].reserve, Some(Memory::from_gib(8)));
    // The cluster groups are named differently from their VMs.
    let first = vm(&plan, "vm1");
    assert_eq!(
        (first.id(0), first.priority),
        (Some("0000000a-0000-0000-0000-000000000001"), Priority::High)
    );
    assert_eq!(first.preferred_owners, ["hv1"]);
    assert_eq!(open(&links["Down"]).hosts[1].state, HostState::Offline);
    assert_unconfirmed(&open(&links["line-healthy"]), &[Quorum, Storage, Rules]);
}

#[test]
fn hyper_v_collector_reads_volumes_and_settings() {
    let cases = ["s2d", "s2d-degraded", "s2d-simple", "failed-witness"];
    let Some(links) = run("hyper-v.ps1", "hyper-v.ps1", "", &cases) else {
        return;
    };
    let plan = open(&links["s2d"]);
    assert_safe(&plan);
    assert_eq!(
        [plan.storage.protection, plan.pools[0].protection],
        [Protection::TwoCopies, Protection::NestedMirror].map(Some)
    );
    // Of 64 GiB, 8 are assigned and 53 are available.
    assert_eq!(plan.hosts[0].reserve, Some(Memory::from_gib(3)));
    assert_eq!((plan.network.transport, plan.network.concurrent), (Some(Transport::Smb), Some(4)));
    assert_eq!(plan.operations.resiliency_seconds, Some(30));
    assert_eq!(plan.policy.processor_compatibility, Some(false));
    let modes = ["vm1", "vm2"].map(|name| vm(&plan, name).limited_by.processor_compatibility);
    assert_eq!(modes, [true, false]);
    assert_eq!(vm(&plan, "vm1").memory_in_use, None);
    for case in ["s2d-degraded", "s2d-simple"] {
        assert_unsafe(&open(&links[case]), Storage, Unconfirmed, case);
    }
    assert!(
        format!("{:?}", summary(&open(&links["failed-witness"]))).contains("witness is not online")
    );
}

fn clusters(text: &str) -> Vec<Plan> {
    let imported = detect_and_open_each(text.as_bytes()).unwrap();
    imported.clusters.into_iter().map(|cluster| cluster.opened.unwrap().plan).collect()
}

#[test]
fn unsafe_vsphere_clusters_are_never_safe() {
    let faults = [
        ("ha-off", Ha, Fail),
        ("maintenance", Capacity, Fail),
        ("rule", Rules, Fail),
        ("must-not", Capacity, Fail),
        ("local-disk", Storage, Fail),
        ("device", Storage, Fail),
        ("tiering", Capacity, Unconfirmed),
        ("busy", Cpu, Unconfirmed),
        ("network", Rules, Fail),
    ];
    let cases = [
        &["healthy", "two", "fail-rules", "fail-datastore", "drs-auto", "drs-manual"][..],
        &faults.map(|fault| fault.0),
    ]
    .concat();
    let Some(links) = run("powercli.ps1", "vsphere-powercli.ps1", "", &cases) else {
        return;
    };
    for (case, check, state) in faults {
        assert_unsafe(&open(&links[case]), check, state, case);
    }
    assert_eq!([&links["fail-rules"], &links["fail-datastore"]], ["error"; 2]);
    let plan = open(&links["healthy"]);
    assert_safe(&plan);
    let rearranges =
        |case: &str| open(&links[case]).policy.after_failure == Some(AfterFailure::Rearrange);
    assert_eq!(["drs-auto", "drs-manual", "healthy"].map(rearranges), [true, false, false]);
    let db = vm(&plan, "db");
    assert_eq!(
        (db.id(0), db.priority, db.memory_reservation),
        (Some("vm-1"), Priority::High, Memory::from_gib(1))
    );
    // Both clusters have a VM "db", but only the one in cluster B has a rule.
    let recovers: Vec<bool> =
        clusters(&links["two"]).iter().map(|plan| summary(plan).status.recovers()).collect();
    assert_eq!(recovers, [true, false]);
}

/// Uses the output format of `hyper-v.ps1` in release 0.1.0.
#[test]
fn released_hyper_v_output_takes_ha_from_is_clustered_field() {
    let vm = |name: &str| {
        format!(
            r#"{{"Name":"{name}","State":2,"ProcessorCount":2,"MemoryAssigned":4294967296,"IsClustered":true,"ComputerName":"hv1"}}"#
        )
    };
    let group =
        |name: &str| format!(r#"{{"Name":"{name}","State":0,"Priority":2000,"OwnerNode":"hv1"}}"#);
    let plan = open(&format!(
        r#"{{"Get-VM":[{},{}],"Get-ClusterGroup":[{},{}],
        "Get-VMHost":[{{"Name":"hv1","LogicalProcessorCount":8,"MemoryCapacity":68719476736}},
        {{"Name":"hv2","LogicalProcessorCount":8,"MemoryCapacity":68719476736}}]}}"#,
        vm("a"),
        vm("b"),
        group("a"),
        group("SCVMM b Resources")
    ));
    assert!(plan.vms.iter().all(|vm| vm.highly_available));
    assert_unconfirmed(&plan, &[Quorum, Storage, Rules, Inventory]);
}

/// Uses the output format of `vsphere-powercli.ps1` in release 0.1.0.
#[test]
fn released_powercli_output_applies_no_rule_to_an_ambiguous_name() {
    let host = |name: &str, cluster: &str| {
        format!(r#"{{"Name":"{name}","NumCpu":8,"MemoryTotalGB":64,"ParentName":"{cluster}"}}"#)
    };
    let web = |host: &str| {
        format!(
            r#"{{"Name":"web","Id":"VirtualMachine-{host}","PowerState":1,"NumCpu":2,"MemoryGB":4,"VMHostName":"{host}"}}"#
        )
    };
    let hosts = [host("e1", "A"), host("e2", "A"), host("e3", "B"), host("e4", "B")].join(",");
    let plans = clusters(&format!(
        r#"{{"Get-VMHost":[{hosts}],"Get-VM":[{},{}],
        "Get-DrsVMHostRule":[{{"Name":"pin","Enabled":true,"Type":"MustRunOn","VMs":["web"],"Hosts":["e3"]}}]}}"#,
        web("e1"),
        web("e3")
    ));
    assert_eq!(plans.len(), 2);
    for plan in plans {
        assert!(plan.vms[0].possible_owners.is_empty());
        assert_unsafe(&plan, Rules, Unconfirmed, &plan.name);
    }
}

#[test]
fn hyper_v_has_its_adapters_its_smb_limit_and_its_devices() {
    let Some(links) =
        run("hyper-v.ps1", "hyper-v.ps1", "", &["links", "links-unlimited", "device"])
    else {
        return;
    };
    for (case, share) in [("links", "20%"), ("links-unlimited", "100%")] {
        let plan = open(&links[case]);
        let network = &plan.network;
        assert_eq!((network.transport, network.links), (Some(Transport::Rdma), Some(2)));
        assert_eq!(network.link_speed.unwrap().to_string(), "25 Gbit/s");
        assert_eq!(EffectiveNetwork::from_plan(&plan).share.value.to_string(), share);
    }
    assert!(vm(&open(&links["device"]), "vm1").restarts_to_move);
}

#[test]
fn vsphere_has_the_uplinks_of_its_vmotion_adapters() {
    let Some(links) = run("powercli.ps1", "vsphere-powercli.ps1", "", &["links"]) else {
        return;
    };
    let network = open(&links["links"]).network;
    assert_eq!(network.link_speed.unwrap().to_string(), "1 Gbit/s");
    assert_eq!(network.links, Some(2));
}

#[test]
fn hyper_v_counts_gpu_partitions_and_virtual_sans() {
    let cases = ["gpu", "gpu-full", "gpu-offline", "gpu-unknown", "san", "san-on-one", "healthy"];
    let Some(links) = run("hyper-v.ps1", "hyper-v.ps1", "", &cases) else {
        return;
    };
    for (case, restarts) in [("gpu", false), ("gpu-offline", true)] {
        let mut plan = open(&links[case]);
        // Windows Server 2019 restarts none of these VMs.
        let analysis = headroom_analysis::analysis::Analysis::for_plan(&plan);
        assert_eq!(analysis.overview().unwrap().status().key(), "not-safe", "{case}");
        drop(analysis);
        plan.set_platform(headroom_model::model::PlatformId::HyperV2025);
        // No further VM would get a partition after a failure.
        let analysis = headroom_analysis::analysis::Analysis::for_plan(&plan);
        assert_eq!(analysis.overview().unwrap().status().key(), "tight", "{case}");
        let vm = vm(&plan, "vm1");
        assert_eq!((plan.hosts[0].gpu_parts, vm.gpu_parts), (Some(2), 1), "{case}");
        assert_eq!(vm.restarts_to_move, restarts, "{case}");
    }
    let on_2025 = |case: &str| {
        let mut plan = open(&links[case]);
        plan.set_platform(headroom_model::model::PlatformId::HyperV2025);
        plan
    };
    assert_unsafe(&on_2025("gpu-full"), Capacity, Fail, "every partition is taken");
    assert_unconfirmed(&on_2025("gpu-unknown"), &[Rules]);
    assert_eq!(open(&links["healthy"]).hosts[0].gpu_parts, None);
    assert_safe(&open(&links["san"]));
    assert_unsafe(&open(&links["san-on-one"]), Storage, Fail, "hv2 lacks the SAN");
}

#[test]
fn hyper_v_reads_what_else_a_vm_needs_to_start() {
    let safe = ["tpm-shared", "parent-shared", "reserve-fits"];
    let faults = [
        ("tpm", Rules, Unconfirmed),
        ("tpm-unknown", Rules, Unconfirmed),
        ("parent-local", Storage, Unconfirmed),
        ("node-share", Storage, Fail),
        // Two VMs reserve 34 of the 32 logical processors.
        ("reserve-full", Capacity, Fail),
    ];
    let cases = [&safe[..], &faults.map(|fault| fault.0)].concat();
    let Some(links) = run("hyper-v.ps1", "hyper-v.ps1", "", &cases) else {
        return;
    };
    for case in safe {
        assert!(summary(&open(&links[case])).status.recovers(), "{case}");
    }
    for (case, check, state) in faults {
        assert_unsafe(&open(&links[case]), check, state, case);
    }
}

#[test]
fn a_tpm_moves_once_its_certificates_are_copied() {
    let Some(links) = run("hyper-v.ps1", "hyper-v.ps1", "", &["tpm", "tpm-shared"]) else {
        return;
    };
    let needs_copy = |plan: &Plan| {
        super::drain(plan, "hv1").starts_with("Yes, if you copy the certificates of ")
    };
    let mut plan = open(&links["tpm"]);
    assert!(needs_copy(&open(&headroom_document::link::encode(&plan))));
    assert_eq!(super::findings_after_drain(&plan, "hv1"), [""; 0]);
    assert!(!needs_copy(&open(&links["tpm-shared"])));
    assert!(!needs_copy(&super::updated(&plan, &links["tpm-shared"])));

    let note = plan.import_notes.iter().position(|note| note.needs_inspection()).unwrap();
    headroom_model::edit::resolve_note(&mut plan, note);
    assert_safe(&plan);
    assert!(!needs_copy(&plan));
}

#[test]
fn vsphere_reports_each_device_of_a_host() {
    let cases = ["idle-devices", "serial", "usb", "usb-vmotion", "shared-bus", "sr-iov"];
    let Some(links) = run("powercli.ps1", "vsphere-powercli.ps1", "", &cases) else {
        return;
    };
    assert_safe(&open(&links["idle-devices"]));
    assert_unsafe(&open(&links["sr-iov"]), Storage, Fail, "sr-iov");
    for (case, blockers) in [
        ("usb", &["USB 1"][..]),
        ("serial", &[]),
        ("usb-vmotion", &[]),
        ("shared-bus", &["SCSI controller 1"]),
    ] {
        assert_tied(&open(&links[case]), "db", blockers);
    }
}

#[test]
fn vsphere_counts_ballooned_and_swapped_memory_as_in_use() {
    let Some(links) = run("powercli.ps1", "vsphere-powercli.ps1", "", &["balloon"]) else {
        return;
    };
    let in_use = vm(&open(&links["balloon"]), "db").memory_in_use;
    assert_eq!(in_use, Some(headroom_model::units::Memory::from_mib(2_700)));
}
