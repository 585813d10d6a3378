//! Replacing hosts names what the new ones need.

use serde_json::{Value, json};

use crate::support::{self, run, run_assess};

const REPLACE_ALL: &str = "--add-hosts 3,256GiB,32 --retire h1 --retire h2 --retire h3 --retire h4";

/// Four hosts, and one VM with these further fields.
fn plan(mut vm: Value) -> Value {
    (vm["name"], vm["currentHosts"]) = (json!("db"), json!(["h1"]));
    (vm["memoryMib"], vm["vcpus"]) = (json!(8192), json!(2));
    json!({
        "format": "headroom-plan", "version": 6, "platform": "vsphere-8", "vms": [vm],
        "hosts": [{"name": "h1", "count": 4, "memoryMib": 65536, "cores": 32}],
    })
}

fn ask(plan: &Value, changes: &str) -> Value {
    let arguments = Vec::from_iter(changes.split(' ').chain(["-", "--format", "json"]));
    let output = run("what-if", &arguments, &plan.to_string());
    assert_eq!(output.status, 0, "{output:?}");
    support::json(&output)
}

#[track_caller]
fn assert_condition(plan: &Value, condition: &str) {
    let result = ask(plan, REPLACE_ALL);
    assert_eq!(result["answer"], "yes-if", "{}", result["headline"]);
    for field in ["headline", "script"] {
        assert!(result[field].to_string().contains(condition), "{}", result[field]);
    }
    assert_eq!(run_assess(&["-", "--require", "1"], &result["plan"].to_string()).status, 0);
}

#[test]
fn each_tie_to_the_old_hosts_becomes_a_condition() {
    let hosts = ["h1", "h2"];
    for (vm, condition) in [
        (json!({"storageHosts": hosts, "limitedBy": {"networks": ["DMZ"]}}), "the network DMZ"),
        (json!({"storageHosts": hosts, "limitedBy": {"datastores": ["nfs"]}}), "the storage nfs"),
        (json!({"storageHosts": hosts}), "networks and devices of db"),
        (json!({"possibleOwners": hosts}), "db to run on the new hosts"),
        (
            json!({"storageHosts": ["h1"], "hostBound": true, "limitedBy": {"datastores": ["ssd"]}}),
            "the disks of db to shared storage",
        ),
    ] {
        assert_condition(&plan(vm), condition);
    }
}

#[test]
fn fewer_hosts_with_their_own_storage_get_the_space_as_a_condition() {
    let mut plan = plan(json!({"diskMib": 33_390_000}));
    plan["storage"] = json!({"kind": "vsan", "spaceGigabytes": 40_000, "spaceHosts": 4});
    assert_condition(&plan, "at least 35.1 TB");
}

#[test]
fn a_network_that_enough_hosts_keep_is_no_condition() {
    let vm = json!({"storageHosts": ["h1", "h2", "h3"], "limitedBy": {"networks": ["DMZ"]}});
    assert_eq!(ask(&plan(vm), "--add-hosts 1,64GiB,32 --retire h3")["answer"], "yes");
}

#[test]
fn a_device_still_gets_a_no_with_its_name() {
    let vm = json!({"storageHosts": ["h1"], "hostBound": true, "limitedBy": {"devices": ["HBA"]}});
    let result = ask(&plan(vm), REPLACE_ALL);
    assert_eq!(result["answer"], "no");
    assert!(result["headline"].to_string().contains("the device HBA"), "{}", result["headline"]);
}

#[test]
fn retiring_all_hosts_but_one_is_not_safe() {
    let result = ask(&plan(json!({})), "--retire h2 --retire h3 --retire h4");
    assert_eq!((&result["possible"], &result["answer"]), (&json!(true), &json!("no")));
}
