//! Unusual plans that must still get a fix, a sensible size or a consistent report.

use headroom_analysis::analysis::Analysis;
use headroom_document::document;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_output::export;
use headroom_output::report::{self, Options};
use serde_json::{Value, json};

/// Three hosts of 96 GiB, with these further fields.
fn plan(platform: &str, fields: Value) -> Plan {
    let mut value = json!({ "format": "headroom-plan", "version": 4, "platform": platform, "hosts": [{ "name": "n1", "count": 3, "memoryMib": 98_304, "cores": 24 }] });
    value.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    document::decode(&value.to_string()).unwrap()
}

fn assert_has_fix(plan: &Plan) {
    let analysis = Analysis::new(plan, Effort::THOROUGH);
    let advice = analysis.next_actions(&mut |_| {}).unwrap();
    assert!(!advice.now.summary.status.recovers());
    assert!(advice.actions[0].then.summary.status.recovers());
}

#[test]
fn a_soft_rule_on_pacemaker_has_a_fix() {
    let vms = json!([{ "name": "app1", "count": 3, "memoryMib": 4096, "vcpus": 1, "currentHosts": ["n2"], "rules": ["together"] }]);
    let rules = json!([{ "name": "together", "kind": "affinity", "hard": false }]);
    assert_has_fix(&plan("kvm-pacemaker", json!({ "vms": vms, "rules": rules })));
}

#[test]
fn vms_move_before_their_rule_becomes_mandatory() {
    let vms = json!([{ "name": "app1", "count": 2, "memoryMib": 4096, "vcpus": 1, "currentHosts": ["n1", "n2"], "rules": ["together"] }]);
    let rules = json!([{ "name": "together", "kind": "affinity", "hard": false }]);
    let plan = plan("kvm-pacemaker", json!({ "vms": vms, "rules": rules }));
    let analysis = Analysis::new(&plan, Effort::THOROUGH);
    let fix = &analysis.next_actions(&mut |_| {}).unwrap().actions[0];
    let steps = headroom_text::report::advice::action_sentences(fix).join(" ");
    assert!(steps.find("Move app").unwrap() < steps.find("mandatory").unwrap(), "{steps}");
}

#[test]
fn bound_vms_without_ha_have_a_fix() {
    let vms = json!([{ "name": "lab1", "count": 3, "memoryMib": 4096, "vcpus": 1, "currentHosts": ["n3"], "hostBound": true, "highlyAvailable": false }]);
    assert_has_fix(&plan("vsphere-8", json!({ "vms": vms })));
}

#[test]
fn a_report_mentions_omitted_migrations_only_if_there_are_some() {
    for (step_mib, is_truncated) in [(0, false), (64, true)] {
        let vm = |number: u32| json!({ "name": format!("s{number}-a"), "memoryMib": 512 + number * step_mib, "vcpus": 1 });
        let plan = plan("hyper-v-2025", json!({ "vms": Vec::from_iter((0..60).map(vm)) }));
        let text = export::exported(&plan, "report", Effort::QUICK).unwrap().text;
        assert_eq!(text.contains("faster are not listed"), is_truncated);
    }
}

#[test]
fn a_service_boots_again_after_each_stop_of_the_cluster() {
    let yearly_seconds = |boot: u32| {
        let vms = json!([{ "name": "erp", "memoryMib": 4096, "vcpus": 1, "workload": { "bootSeconds": boot } }]);
        let operations = json!({ "patchesPerYear": 0, "guestPatchesPerYear": 0, "guestMtbfHours": 100_000_000, "hostMtbfHours": 4380, "repairHours": 1 });
        let mut plan = plan(
            "proxmox-ve",
            json!({ "vms": vms, "services": [{ "name": "ERP", "vms": ["erp"] }], "operations": operations }),
        );
        plan.hosts[0].count = 2;
        let analysis = Analysis::new(&plan, Effort::QUICK);
        let services = headroom_analysis::outage::service::services(
            &plan,
            analysis.overview().unwrap().assessment(),
            Effort::QUICK,
        );
        services[0].times.as_ref().unwrap().year.likely.as_secs()
    };
    // Two hosts fail twice a year each, and either failure costs the quorum.
    assert!((yearly_seconds(1_100) - yearly_seconds(100)).abs_diff(4_000) < 10);
}

#[test]
fn the_json_has_the_moves_of_the_text() {
    let mut options = Options::default();
    (options.moves, options.restart_plans) = (true, true);
    let mut beyond_capacity = 0;
    for seed in 0..40 {
        let plan = test_support::clusters::varied_plan(seed);
        let json = serde_json::to_value(report::assess(&plan, &options)).unwrap();
        let (_, text) = headroom_text::report::advice::moves_with_status(&Analysis::new(
            &plan,
            Effort::THOROUGH,
        ))
        .unwrap();
        assert_eq!(
            json["answers"]["checkedMoves"]["steps"].as_array().unwrap().len(),
            text.rows.len(),
            "seed {seed}"
        );
        let has_capacity = json["answers"]["summary"]["checks"][0]["state"] == "pass";
        beyond_capacity += usize::from(has_capacity && !text.rows.is_empty());
    }
    assert!(beyond_capacity > 0);
}

#[test]
fn a_few_large_vms_leave_many_failures_decided() {
    let hosts: Vec<String> = (0..2_400).map(|vm| format!("n{}", 1 + vm % 60)).collect();
    let plan = plan(
        "hyper-v-2022",
        json!({
            "policy": { "tolerate": 6 },
            "hosts": [{ "name": "n1", "count": 60, "memoryMib": 524_288, "cores": 64 }],
            "vms": [
                { "name": "web1", "count": 2_400, "memoryMib": 6144, "vcpus": 1, "currentHosts": hosts },
                { "name": "db1", "count": 9, "memoryMib": 98_304, "vcpus": 8, "currentHosts": hosts[..9] },
            ],
        }),
    );
    let summary = Analysis::new(&plan, Effort::THOROUGH).overview().unwrap().assessment().summary();
    assert!(summary.status.recovers(), "{summary:?}");
}

#[test]
fn a_target_for_racks_is_not_met_without_racks() {
    let vms = json!([{ "name": "app1", "count": 3, "memoryMib": 4096, "vcpus": 1 }]);
    for (unit, unmet) in [("host", 0), ("fault-domain", 1)] {
        let plan = plan("proxmox-ve", json!({ "vms": vms, "policy": { "failureUnit": unit } }));
        let summary =
            Analysis::new(&plan, Effort::THOROUGH).overview().unwrap().assessment().summary();
        assert_eq!(summary.serious_concerns().count(), unmet, "{unit}");
    }
}
