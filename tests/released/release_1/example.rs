//! The `assess` example and the `patterns` feature.

use serde_json::Value;

#[allow(dead_code)] // Its `main`.
#[path = "../../../examples/assess.rs"]
mod assess;

const PLAN: &str = r#"{"format": "headroom-plan", "version": 1, "name": "Lab", "platform": "hyper-v-2022",
    "hosts": [{"name": "node", "count": 3, "memoryMib": 131072, "cores": 16}],
    "vms": [{"name": "vm", "count": 12, "memoryMib": 16384, "vcpus": 4}]}"#;

/// Returns the exit status, standard output and standard error.
fn run(arguments: &str, input: &str) -> (u8, String, String) {
    let arguments: Vec<&str> = arguments.split_whitespace().collect();
    let (mut output, mut errors) = (Vec::new(), Vec::new());
    let status = assess::run(&arguments, &mut input.as_bytes(), &mut output, &mut errors);
    let [output, errors] = [output, errors].map(|bytes| String::from_utf8(bytes).unwrap());
    (status, output, errors)
}

#[test]
fn each_option_adds_its_section() {
    let answers = |option: &str| {
        let output = run(&format!("--json {option} -"), PLAN).1;
        serde_json::from_str::<Value>(&output).unwrap()["answers"].take()
    };
    let (plain, text) = (answers(""), run("-", PLAN).1);
    assert_eq!(plain["failoverCapacity"]["tolerated"], 1);
    assert!(text.starts_with("Lab"));
    for (option, section) in [
        ("--advice", "/advice"),
        ("--rules", "/rules"),
        ("--restarts", "/failoverCapacity/restartPlans"),
        ("--moves", "/moves"),
        ("--schedule", "/patchNight"),
        ("--outage", "/outages"),
        ("--year", "/year"),
    ] {
        assert!(plain.pointer(section).unwrap().is_null(), "{option}");
        assert!(!answers(option).pointer(section).unwrap().is_null(), "{option}");
        assert!(run(&format!("{option} -"), PLAN).1.len() > text.len(), "{option}");
    }
    let level = &answers("--failures 2")["failoverCapacity"]["levels"][0];
    assert_eq!((&level["failures"], &level["verdict"]), (&2.into(), &"fails".into()));
}

#[test]
fn exit_status_distinguishes_unmet_requirements_from_errors() {
    let invalid = PLAN.replace("131072", "0");
    for (arguments, input, expected) in [
        ("--help", "", 0),
        ("--require 1 -", PLAN, 0),
        ("--require 2 -", PLAN, 1),
        ("--require 1 -", &invalid, 2),
        ("-", "{", 2),
        ("--require", PLAN, 2),
        ("--unknown -", PLAN, 2),
        ("- -", PLAN, 2),
        ("", PLAN, 2),
    ] {
        let (status, _, errors) = run(arguments, input);
        assert_eq!(status, expected, "{arguments}: {errors}");
        assert!(status == 0 || !errors.is_empty(), "{arguments}");
    }
}

#[test]
fn the_patterns_feature_exists() {
    let manifest = include_str!("../../../Cargo.toml");
    let features = manifest.split("\n[").find(|table| table.starts_with("features]"));
    assert!(features.unwrap().contains("\npatterns = "));
}
