//! Checks the content of JSON reports, and that every field is documented.

mod effective;
mod readiness;
mod schema;

use std::collections::BTreeSet;

use headroom::format::report::{self, Effort, Options};
use headroom::format::{document, module};
use headroom::model::{FailureUnit, Plan, PlatformId, WorkloadProfile};
use headroom::units::{BitRate, Percent};
use proptest::prelude::*;
use serde_json::{Value, json};

use test_support::arbitrary;
use test_support::plain::plain;
use test_support::wording;

const DOCUMENTATION: &str = include_str!("../../../../docs/report.md");

fn report_of(plan: &Plan) -> Value {
    let options = Options {
        restart_plans: true,
        moves: true,
        advice: true,
        rules: true,
        schedule: true,
        outage: true,
        year: true,
        ..Options::default()
    };
    serde_json::from_str(&report::to_json(&report::assess(plan, &options))).unwrap()
}

/// Plans whose reports have nearly every field between them.
fn samples() -> Vec<Plan> {
    let fails = plain(&[10; 3], &[(6, 0), (6, 1), (6, 2)]);
    let survives = plain(&[16; 3], &[(6, 0), (4, 1), (4, 1)]);
    let mut confined = plain(&[16; 3], &[(6, 0), (4, 1), (4, 1)]);
    confined.vms[0].possible_owners = vec!["h0".to_owned()];
    confined.vms[1].anti_affinity = Some("apart".to_owned());
    confined.vms[2].anti_affinity = Some("apart".to_owned());
    let mut busy = plain(&[64; 2], &[(16, 0), (16, 1)]);
    busy.network.link_speed = Some(BitRate::from_megabits(100));
    busy.vms[0].workload.profile = WorkloadProfile::Cache;
    busy.platform = PlatformId::Proxmox;
    busy.growth_per_month = Some(Percent::new(10));
    let mut wrong = plain(&[8; 2], &[(4, 7)]);
    wrong.hosts[1].name = "h0".to_owned();
    vec![fails, survives, confined, busy, wrong]
}

#[test]
fn a_failing_cluster_is_reported_with_its_certificate() {
    let report = report_of(&plain(&[10; 2], &[(6, 0), (6, 1)]));
    let level = &report["answers"]["failoverCapacity"]["levels"][1];
    assert_eq!(
        level,
        &json!({
            "failures": 1,
            "verdict": "fails",
            "room": "fails",
            "votes": "kept", "data": "not-told",
            "sets": 2,
            "tested": 2,
            "survived": 0,
            "failed": 2,
            "breaksAntiAffinity": false,
            "worst": {
                "hosts": ["h0"],
                "firstLeftOver": "v0",
                "leftOver": ["v0"],
                "leftOverMemoryMib": 6144,
                "shortage": {"missing": {"memoryMib": 2048}, "onHost": "h1"},
                "reason": {
                    "kind": "fitsNowhere",
                    "vm": "v0",
                    "shortage": {"missing": {"memoryMib": 2048}, "onHost": "h1"},
                },
            },
        })
    );
    let placement = &report["answers"]["placement"];
    assert_eq!(placement["verdict"], "impossible");
    assert_eq!(placement["refutation"]["hosts"], json!(["h0"]));
    assert_eq!(placement["refutation"]["reason"]["kind"], "sum");
    assert_eq!(
        placement["refutation"]["reason"]["needed"],
        json!({"memoryMib": 12288})
    );
}

#[test]
fn a_value_in_force_names_its_origin() {
    let report = report_of(&plain(&[10; 2], &[]));
    assert_eq!(
        report["policy"]["vmOverheadMib"],
        json!({"value": 0, "origin": "plan", "source": null, "verified": null})
    );
    assert_eq!(report["policy"]["tolerate"]["origin"], "default");
    assert_eq!(report["policy"]["failureOrder"]["value"], "at-once");
    assert_eq!(report["policy"]["shed"]["origin"], "default");
    assert_eq!(report["network"]["linkGigabitsPerSecond"]["value"], 10);
}

#[test]
fn the_votes_of_a_cluster_are_reported() {
    let _wording = wording::snapshot!();
    let mut plan = plain(&[64; 3], &[(8, 0), (8, 1)]);
    let quorum = |plan: &Plan| report_of(plan)["answers"]["failoverCapacity"]["quorum"].take();
    let mut found = quorum(&plan);
    let sentence = found.as_object_mut().unwrap().remove("sentence").unwrap();
    wording::check(sentence.as_str().unwrap(), &["3", "2"]);
    assert_eq!(
        found,
        json!({
            "votes": 3,
            "needed": 2,
            "survivedAtOnce": 1,
            "survivedOneAfterAnother": 2,
            "survivedIfWitnessElsewhere": 1,
            "oneSurvivedWithoutWitness": true,
        })
    );
    plan.platform = PlatformId::Vsphere8;
    assert_eq!(quorum(&plan)["votes"], Value::Null);
}

#[test]
fn the_parts_are_those_of_the_whole() {
    for plan in samples() {
        let options = Options::default();
        let whole = report::assess(&plan, &options).answers;
        let capacity = report::failover_capacity(&plan, &options);
        let migration = report::migration_times(&plan, &options);
        let placement = report::placement(&plan, &options);
        let parts = whole.map(|all| (all.failover_capacity, all.migration, all.placement));
        assert_eq!(
            parts.clone().map(|(capacity, ..)| capacity),
            capacity.answer
        );
        assert_eq!(
            parts.clone().map(|(_, migration, _)| migration),
            migration.answer
        );
        assert_eq!(parts.map(|(.., placement)| placement), placement.answer);
    }
}

/// The names of all fields that a schema knows.
fn fields(schema: &Value, found: &mut BTreeSet<String>) {
    match schema {
        Value::Object(parts) => {
            if let Some(named) = parts.get("properties").and_then(Value::as_object) {
                found.extend(named.keys().cloned());
            }
            parts.values().for_each(|part| fields(part, found));
        }
        Value::Array(parts) => parts.iter().for_each(|part| fields(part, found)),
        _ => {}
    }
}

#[test]
fn each_field_is_documented() {
    let calculators = [
        include_str!("../../../../docs/migration.md"),
        include_str!("../../../../docs/sizing.md"),
        include_str!("../../../../docs/what-if.md"),
    ];
    let pages = calculators.concat() + DOCUMENTATION;
    let mut found = BTreeSet::new();
    fields(&report::schema(), &mut found);
    fields(&module::schema(), &mut found);
    assert!(found.len() > 80, "only {} fields found", found.len());
    for field in found {
        assert!(
            pages.contains(&format!("`{field}`")),
            "`{field}` is not in docs/report.md, docs/migration.md or docs/sizing.md"
        );
    }
}

#[test]
fn options_are_read_strictly() {
    let read = |text: &str| Options::from_json(text);
    assert_eq!(read(""), Ok(Options::default()));
    assert_eq!(read("null"), Ok(Options::default()));
    assert_eq!(
        read(
            r#"{"effort": "interactive", "failures": 2, "restartPlans": true, "moves": true, "advice": true, "rules": true, "schedule": true, "outage": true, "year": true}"#
        ),
        Ok(Options {
            effort: Effort::Interactive,
            failures: Some(2),
            restart_plans: true,
            moves: true,
            advice: true,
            rules: true,
            schedule: true,
            outage: true,
            year: true,
        })
    );
    for wrong in ["[]", "{\"failure\": 1}", "{\"failures\": -1}", "7", "{"] {
        let problem = read(wrong).unwrap_err();
        assert_eq!(problem.code.to_string(), "E3008", "{wrong}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    /// Any plan has a report, and the same one however it arrives.
    #[test]
    fn any_plan_has_a_report(plan in arbitrary::plans(), failures in proptest::option::of(0u32..5)) {
        let options = Options {
            effort: Effort::Interactive,
            failures,
            restart_plans: true,
            moves: true,
            advice: false,
            rules: true,
            schedule: true,
            outage: true,
            year: true,
        };
        let text = report::to_json(&report::assess(&plan, &options));
        prop_assert!(serde_json::from_str::<Value>(&text).is_ok());
        let reopened = document::decode(&document::encode(&plan)).unwrap();
        prop_assert_eq!(text, report::to_json(&report::assess(&reopened, &options)));
    }
}

/// Where sites fail, they and their hosts are answered alike.
#[test]
fn sites_have_restart_plans_and_patch_nights_say_what_else_may_fail() {
    let mut plan = plain(&[16; 4], &[(2, 0), (2, 2)]);
    for (host, site) in plan.hosts.iter_mut().zip(["a", "a", "b", "b"]) {
        host.site = Some(site.to_owned());
    }
    plan.policy.failure_unit = Some(FailureUnit::Site);
    let report = &report_of(&plan)["answers"];
    let number = |field: &str| report["failoverCapacity"][field].as_array().unwrap().len();
    assert_eq!(
        (number("domainRestartPlans"), number("restartPlans")),
        (2, 4)
    );
    let night = &report["patchNight"];
    assert_eq!(night["otherUnit"], "host");
    let waves = night["waves"].as_array().unwrap();
    assert!(
        waves.iter().all(|wave| wave["otherMayFail"].is_boolean()),
        "{waves:?}"
    );
}
