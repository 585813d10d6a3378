//! Headlines and advice describe what the platform does, and not the best case.

use serde_json::{Value, json};

use super::support::{self, run_assess};

fn vm(name: &str, gib: u32, host: &str) -> Value {
    json!({"name": name, "memoryMib": gib * 1024, "vcpus": 2, "currentHosts": [host]})
}

/// A plan with hosts of 100 GiB. h1 runs `db`, which has `gib` GiB, and each other host runs a VM
/// of 45 GiB.
fn plan(platform: &str, hosts: u32, gib: u32) -> Value {
    let others = (2..=hosts).map(|host| vm(&format!("app{host}"), 45, &format!("h{host}")));
    json!({
        "format": "headroom-plan", "version": 3, "platform": platform, "policy": {"vmOverheadMib": 0},
        "hosts": [{"name": "h1", "count": hosts, "memoryMib": 102_400, "cores": 32, "reserveMib": 0}],
        "vms": Vec::from_iter([vm("db", gib, "h1")].into_iter().chain(others)),
    })
}

fn summary(plan: &Value) -> Value {
    support::json(&run_assess(&["--format=json", "-"], &plan.to_string()))["answers"]["summary"]
        .take()
}

#[test]
fn a_vm_that_needs_its_host_is_unsafe_or_counted_as_unprotected() {
    for field in ["hostBound", "localDisks"] {
        let mut plan = plan("xcp-ng", 3, 8);
        plan["vms"][0][field] = true.into();
        assert_eq!(summary(&plan)["headline"], "If h1 fails, db cannot restart.");
        plan["vms"][0]["highlyAvailable"] = false.into();
        assert!(summary(&plan)["headline"].as_str().unwrap().contains("only 2 of 3 VMs"));
    }
}

#[test]
fn a_bound_vm_on_a_host_in_maintenance_does_not_fail_the_ha_check() {
    let mut plan = plan("xcp-ng", 3, 8);
    let drained = json!({"name": "old", "memoryMib": 102_400, "cores": 32, "state": "maintenance"});
    plan["hosts"].as_array_mut().unwrap().push(drained);
    plan["vms"][0] = vm("db", 8, "old");
    plan["vms"][0]["hostBound"] = true.into();
    assert_eq!(summary(&plan)["checks"][5]["state"], "assumed");
}

#[test]
fn only_some_platforms_stop_vms_of_a_lower_priority() {
    for (platform, state) in
        [("xcp-ng", "unconfirmed"), ("proxmox-ve", "unconfirmed"), ("hyper-v-2022", "pass")]
    {
        let mut plan = plan(platform, 3, 70);
        plan["policy"]["shed"] = "low".into();
        (plan["vms"][1]["priority"], plan["vms"][2]["priority"]) = ("low".into(), "low".into());
        let checks = &summary(&plan)["checks"];
        assert_eq!([&checks[0]["state"], &checks[1]["state"]], ["pass", state], "{platform}");
    }
}

#[test]
fn vsphere_overcommits_unless_memory_is_reserved() {
    let mut plan = plan("vsphere-8", 3, 70);
    assert_eq!(
        summary(&plan)["headline"],
        "If h1 fails, HA restarts db, but memory is overcommitted by 15 GiB."
    );
    for vm in plan["vms"].as_array_mut().unwrap() {
        vm["memoryReservationMib"] = vm["memoryMib"].clone();
    }
    assert_eq!(summary(&plan)["headline"], "If h1 fails, db cannot restart.");
}

#[test]
fn power_off_is_not_advised_for_unsafe_cluster() {
    for (gib, is_advised) in [(8, true), (70, false)] {
        let output =
            run_assess(&["--advice", "--details", "-"], &plan("xcp-ng", 7, gib).to_string());
        assert_eq!(
            output.stdout.contains("can be powered off at night"),
            is_advised,
            "{}",
            output.stdout
        );
    }
}

#[test]
fn vm_on_single_host_datastore_is_never_moved() {
    let vms = "VM,Powerstate,Template,CPUs,Memory,Path,Cluster,Host
lonely,poweredOn,False,2,24576,[lun] a.vmx,A,e1
web,poweredOn,False,2,12288,[san] b.vmx,A,e1
mail,poweredOn,False,2,12288,[san] c.vmx,A,e1";
    let hosts = "Host,Cluster,# Cores,Cores per CPU,# Memory\ne1,A,16,8,65536\ne2,A,16,8,65536\ne3,A,16,8,65536";
    let datastores = "Name,Accessible,Capacity MiB,# Hosts,Hosts\nsan,True,9000,3,\"e1, e2, e3\"\nlun,True,9000,2,\"e1, x9\"";
    let files = [("lun-vms.csv", vms), ("lun-hosts.csv", hosts), ("lun-stores.csv", datastores)]
        .map(|(name, text)| crate::support::write_file(name, text));
    let advice =
        crate::support::run_assess(&["--advice", "--details", &files[0], &files[1], &files[2]], "")
            .stdout;
    assert!(advice.contains("Move the disks of lonely from datastore lun"), "{advice}");
    let is_moved = |vm: &str| {
        advice.lines().any(|line| {
            let words: Vec<&str> = line.split_whitespace().collect();
            words.contains(&vm) && words.windows(2).any(|pair| matches!(pair, ["e1", "e2" | "e3"]))
        })
    };
    assert!((is_moved("web") || is_moved("mail")) && !is_moved("lonely"), "{advice}");
}
