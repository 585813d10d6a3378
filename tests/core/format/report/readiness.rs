//! Checks that the JSON report has the same services and readiness checks as the text.

use headroom_model::model::{Service, Takeover};
use headroom_output::report::{self, Options};
use serde_json::json;

use test_support::simple::simple_plan;
use test_support::wording;

#[test]
fn services_and_checks_are_reported_with_advice() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[64; 3], &[(8, 0), (8, 1)]);
    plan.services.push(Service {
        name: "Shop".to_owned(),
        vms: vec!["v0".to_owned(), "v1".to_owned()],
        takeover: Some(Takeover::GuestCluster),
        replica_seconds: Some(300),
        ..Service::default()
    });
    let readiness_report = |advice| {
        let options = Options { advice, ..Options::default() };
        let report = serde_json::to_value(report::assess(&plan, &options)).unwrap();
        report["answers"]["readiness"].clone()
    };
    assert_eq!(readiness_report(false), json!(null));
    let readiness = readiness_report(true);
    let service = &readiness["services"][0];
    assert_eq!(service["name"], "Shop");
    assert_eq!((&service["nodes"], &service["needed"]), (&json!(2), &json!(1)));
    assert_eq!(service["goesOnAfter"], 1);
    assert_eq!((&service["siteLoss"], &service["lostSeconds"]), (&json!("replica"), &json!(600)));
    let takeovers: Vec<&serde_json::Value> =
        service["times"].as_array().unwrap().iter().map(|times| &times["takeover"]).collect();
    assert_eq!(takeovers, ["guest-cluster", "nothing", "host-cluster"]);
    // The service keeps its replica under an alternative failover method.
    assert_eq!(service["times"][1]["siteLoss"], "replica");
    let checks = readiness["checks"].as_array().unwrap();
    let monitored = checks.iter().find(|check| check["code"] == "S3").unwrap();
    assert_eq!(monitored["state"], "notTold");
    wording::check(monitored["found"].as_str().unwrap(), &["Shop"]);
    assert_eq!(monitored["place"]["kind"], "service");
    assert_eq!(monitored["place"]["field"], "services[].monitored");
}
