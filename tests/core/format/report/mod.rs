//! Checks the content of JSON reports.

mod effective;
mod readiness;
mod schema;

use headroom_document::document;
use headroom_model::model::{FailureUnit, Plan, PlatformId, WorkloadProfile};
use headroom_model::units::{BitRate, Percent};
use headroom_output::report::{self, Effort, Options};
use proptest::prelude::*;
use serde_json::{Value, json};

use test_support::arbitrary;
use test_support::simple::simple_plan;
use test_support::wording;

/// The JSON report with all optional sections.
fn full_report(plan: &Plan) -> Value {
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

/// Plans whose reports together cover nearly every field.
fn samples() -> Vec<Plan> {
    let fails = simple_plan(&[10; 3], &[(6, 0), (6, 1), (6, 2)]);
    let survives = simple_plan(&[16; 3], &[(6, 0), (4, 1), (4, 1)]);
    let mut constrained = simple_plan(&[16; 3], &[(6, 0), (4, 1), (4, 1)]);
    constrained.vms[0].possible_owners = vec!["h0".to_owned()];
    constrained.vms[1].anti_affinity = Some("apart".to_owned());
    constrained.vms[2].anti_affinity = Some("apart".to_owned());
    let mut busy = simple_plan(&[64; 2], &[(16, 0), (16, 1)]);
    busy.network.link_speed = Some(BitRate::from_megabits(100));
    busy.vms[0].workload.profile = WorkloadProfile::Cache;
    busy.platform = PlatformId::Proxmox;
    busy.growth_per_month = Some(Percent::new(10));
    let mut invalid = simple_plan(&[8; 2], &[(4, 7)]);
    invalid.hosts[1].name = "h0".to_owned();
    vec![fails, survives, constrained, busy, invalid]
}

#[test]
fn a_failing_cluster_is_reported_with_its_certificate() {
    let report = full_report(&simple_plan(&[10; 2], &[(6, 0), (6, 1)]));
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
    assert_eq!(placement["refutation"]["reason"]["needed"], json!({"memoryMib": 12288}));
}

#[test]
fn effective_values_include_their_origin() {
    let report = full_report(&simple_plan(&[10; 2], &[]));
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
fn reports_quorum() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[64; 3], &[(8, 0), (8, 1)]);
    let quorum = |plan: &Plan| full_report(plan)["answers"]["failoverCapacity"]["quorum"].take();
    let mut actual = quorum(&plan);
    let sentence = actual.as_object_mut().unwrap().remove("sentence").unwrap();
    wording::check(sentence.as_str().unwrap(), &["3", "2"]);
    assert_eq!(
        actual,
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
fn partial_reports_match_the_full_report() {
    for plan in samples() {
        let options = Options::default();
        let full = report::assess(&plan, &options).answers;
        let capacity = report::failover_capacity(&plan, &options);
        let migration = report::migration_times(&plan, &options);
        let placement = report::placement(&plan, &options);
        let parts =
            full.map(|answers| (answers.failover_capacity, answers.migration, answers.placement));
        assert_eq!(parts.clone().map(|(capacity, ..)| capacity), capacity.answer);
        assert_eq!(parts.clone().map(|(_, migration, _)| migration), migration.answer);
        assert_eq!(parts.map(|(.., placement)| placement), placement.answer);
    }
}

#[test]
fn options_are_read_strictly() {
    let parse = |text: &str| Options::from_json(text);
    assert_eq!(parse(""), Ok(Options::default()));
    assert_eq!(parse("null"), Ok(Options::default()));
    assert_eq!(
        parse(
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
    for invalid in ["[]", "{\"failure\": 1}", "{\"failures\": -1}", "7", "{"] {
        let problem = parse(invalid).unwrap_err();
        assert_eq!(problem.code.to_string(), "E3008", "{invalid}");
    }
}

#[test]
fn the_option_failures_reports_only_that_level() {
    let plan = test_support::simple::simple_plan(
        &[16; 8],
        &[(12, 0), (12, 1), (12, 2), (12, 3), (12, 4), (12, 5)],
    );
    for (failures, level, verdict) in [(1, 1, "survives"), (7, 7, "fails"), (20, 8, "fails")] {
        let options = Options { failures: Some(failures), ..Options::default() };
        let capacity = report::assess(&plan, &options).answers.unwrap().failover_capacity;
        let levels =
            Vec::from_iter(capacity.levels.iter().map(|level| (level.failures, level.verdict)));
        assert_eq!(levels, [(level, verdict)]);
        assert!(capacity.tolerated <= Some(failures));
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    /// Every plan has a report, which is unchanged after the plan is saved and reopened.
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

/// If the failure unit is the site, the report covers both site failures and host failures.
#[test]
fn restart_plans_and_rolling_update_cover_sites_and_hosts() {
    let mut plan = simple_plan(&[16; 4], &[(2, 0), (2, 2)]);
    for (host, site) in plan.hosts.iter_mut().zip(["a", "a", "b", "b"]) {
        host.site = Some(site.to_owned());
    }
    plan.policy.failure_unit = Some(FailureUnit::Site);
    let report = &full_report(&plan)["answers"];
    let count = |field: &str| report["failoverCapacity"][field].as_array().unwrap().len();
    assert_eq!((count("domainRestartPlans"), count("restartPlans")), (2, 4));
    let update = &report["patchNight"];
    assert_eq!(update["otherUnit"], "host");
    let waves = update["waves"].as_array().unwrap();
    assert!(waves.iter().all(|wave| wave["otherMayFail"].is_boolean()), "{waves:?}");
}
