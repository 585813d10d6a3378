//! Checks that the published schema accepts every report, and rejects incomplete ones.

use std::time::Duration;

use headroom_model::model::{Plan, PlatformId, VmGroup};
use headroom_model::units::{Memory, Percent};
use headroom_output::report::{self, Effort, Options};
use proptest::prelude::*;
use serde_json::{Value, json};

use test_support::json_schema::schema_violations;
use test_support::small_cluster::three_hosts;
use test_support::strategies;

const SCHEMA: &str = include_str!("../../../../docs/schema/report-v1.schema.json");

fn schema() -> Value {
    serde_json::from_str(SCHEMA).unwrap()
}

fn report_json(plan: &Plan, options: &Options) -> Value {
    serde_json::to_value(report::assess(plan, options)).unwrap()
}

#[test]
fn published_schema_matches_the_types() {
    let text = serde_json::to_string_pretty(&report::schema()).unwrap() + "\n";
    #[cfg(not(target_family = "wasm"))]
    if std::env::var("HEADROOM_BLESS").is_ok_and(|value| value == "1") {
        let root = env!("CARGO_MANIFEST_DIR");
        std::fs::write(format!("{root}/docs/schema/report-v1.schema.json"), text).unwrap();
        return;
    }
    assert!(
        text == SCHEMA,
        "docs/schema/report-v1.schema.json differs from the types; HEADROOM_BLESS=1 regenerates it"
    );
}

/// A report with all optional sections.
fn full_report() -> Value {
    let plan = three_hosts("Three", PlatformId::HyperV2022, "h1");
    let options = Options {
        effort: Effort::Interactive,
        failures: None,
        restart_plans: true,
        moves: true,
        advice: true,
        rules: true,
        schedule: true,
        outage: true,
        year: true,
    };
    report_json(&plan, &options)
}

#[test]
fn full_report_is_valid_and_every_field_is_required() {
    let (schema, report) = (schema(), full_report());
    assert_eq!(schema_violations(&schema, &report), Vec::<String>::new(), "{report}");
    for field in report.as_object().unwrap().keys() {
        let mut incomplete = report.clone();
        incomplete.as_object_mut().unwrap().remove(field);
        assert!(!schema_violations(&schema, &incomplete).is_empty(), "without {field}");
    }
    for (pointer, value) in [
        ("/version", json!(2)),
        ("/format", json!("headroom-plan")),
        ("/policy", json!([])),
        ("/answers/failoverCapacity/tolerated", json!("one")),
        ("/answers/migration/vms", json!({})),
    ] {
        let mut invalid = report.clone();
        *invalid.pointer_mut(pointer).unwrap() = value;
        assert!(!schema_violations(&schema, &invalid).is_empty(), "{pointer}");
    }
}

/// A regression case from `every_report_is_valid`, with an empty cluster and extreme values.
#[test]
fn a_report_without_hosts_and_vms_is_valid() {
    let mut plan = Plan::empty("a", PlatformId::HyperV2008);
    let mut vms = VmGroup::new("a", Memory::from_mib(23), 3701);
    vms.count = 0;
    vms.memory_in_use = Some(Memory::from_mib(691_200));
    vms.workload.boot_seconds = Some(3_489_940_377);
    vms.host_bound = true;
    plan.vms.push(vms);
    plan.policy.vms_per_host = Some(950_883_191);
    plan.policy.memory_overcommit = Some(Percent::new(202_784));
    plan.network.links = Some(2_343_570_709);
    plan.network.mtu = Some(2_740_131_159);
    plan.network.downtime_limit = Some(Duration::from_millis(586_529_004));
    plan.operations.host_mtbf_hours = Some(1_459_053_717);
    plan.operations.repair_hours = Some(3_608_780_274);
    plan.operations.application_seconds = Some(4_125_153_440);
    let report = report_json(&plan, &Options::default());
    assert_eq!(schema_violations(&schema(), &report), [""; 0], "{report}");
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn every_report_is_valid(
        plan in prop_oneof![test_support::extreme_plans::extreme_plans(), strategies::clusters()],
    ) {
        let options = Options { effort: Effort::Interactive, ..Options::default() };
        let report = report_json(&plan, &options);
        prop_assert_eq!(schema_violations(&schema(), &report), Vec::<String>::new(), "{}", report);
    }
}
