//! Checks that the report has the effective settings and the values that the verdict is based on.

use headroom_analysis::analysis::Analysis;
use headroom_document::document;
use headroom_model::model::Plan;
use headroom_model::settings::{Effort, HasSettings};
use headroom_output::report;
use serde_json::{Value, json};

use super::full_report;

/// Only h1 has capacity for `db`. If h2 fails, a balancing scheduler starts `web` there first.
fn plan(policy: &Value) -> Plan {
    let host = |name, gib: u32| json!({"name": name, "memoryMib": gib * 1024, "cores": 16, "reserveMib": 0});
    let vm = |name, gib: u32, host| json!({"name": name, "memoryMib": gib * 1024, "vcpus": 2, "currentHosts": [host]});
    let plan = json!({
        "format": "headroom-plan", "version": 3, "platform": "kvm-pacemaker",
        "hosts": [host("h1", 100), host("h2", 98), host("h3", 98)],
        "vms": [vm("dns", 20, "h1"), vm("web", 20, "h2"), vm("db", 70, "h2"), vm("mail", 40, "h3")],
        "policy": policy,
    });
    document::decode(&plan.to_string()).unwrap()
}

#[test]
fn every_setting_of_a_section_is_reported() {
    let report = full_report(&plan(&json!({})));
    for section in ["policy", "network", "storage", "operations"] {
        let fields = Plan::fields().filter(|field| field.path.starts_with(section));
        assert_eq!(report[section].as_object().unwrap().len(), fields.count());
    }
}

#[test]
fn settings_have_their_effective_value_and_origin() {
    let mut plan = plan(&json!({"haEnabled": false}));
    plan.storage.kind = Some(headroom_model::model::StorageKind::Ceph);
    plan.pools.push(headroom_model::model::Pool::default());
    plan.pools[0].hosts = vec!["h1".to_owned()];
    let report = full_report(&plan);
    for (path, value, origin) in [
        ("/policy/haEnabled", json!(false), "plan"),
        ("/policy/scheduler", json!("pacemaker-default"), "default"),
        ("/policy/manager", json!("pacemaker"), "default"),
        ("/policy/twoNode", json!(false), "default"),
        ("/storage/name", json!(null), "default"),
        ("/storage/protection", json!("three-copies"), "default"),
        ("/pools/0/kind", json!("ceph"), "default"),
        ("/pools/0/hosts", json!(["h1"]), "plan"),
    ] {
        let setting = report.pointer(path).unwrap();
        assert_eq!(setting["value"], value, "{path}");
        assert_eq!(setting["origin"], origin, "{path}");
    }
}

#[test]
fn the_worst_host_is_the_one_whose_vm_the_scheduler_strands() {
    let mut plan = plan(&json!({"scheduler": "pacemaker-balanced"}));
    plan.vms[0].workload.boot_seconds = Some(900);
    assert_eq!(full_report(&plan)["answers"]["outages"]["worstHost"], "h2");
    let analysis = Analysis::new(&plan, Effort::THOROUGH);
    let cluster = &analysis.overview().unwrap().assessment().cluster;
    let failed = analysis.overview().unwrap().worst_failure().best_case.failed.iter();
    let names: Vec<String> = failed.map(|host| cluster.host_name(*host)).collect();
    assert_eq!(names, ["h2"]);
}

#[test]
fn the_summary_and_the_fleet_tolerate_the_same_failures() {
    for (policy, vms, expected) in [
        (json!({"scheduler": "pacemaker-balanced"}), 2, 1),
        (json!({"scheduler": "pacemaker-balanced"}), 4, 0),
        (json!({"haEnabled": false}), 2, 0),
    ] {
        let mut plan = plan(&policy);
        plan.vms.truncate(vms);
        let answers = &full_report(&plan)["answers"];
        assert_eq!(answers["failoverCapacity"]["tolerated"], expected);
        assert_eq!(answers["summary"]["failuresTolerated"], expected);
        assert_eq!(report::fleet::row("", &plan).survives, Some(expected));
    }
}
