//! Exit codes and outputs that follow from the checks of the verdict.

use headroom_document::{document, link};
use headroom_model::model::{CheckKind, ImportNote, NoteResult, Plan};
use headroom_model::units::Memory;
use headroom_output::report;
use test_support::json_schema::schema_violations;
use test_support::simple::simple_plan;
use test_support::valid_plans::valid_plan;

use crate::support::{CliOutput, json, run, run_assess};

/// Three hosts of 64 GiB and 16 cores, each with one VM. VMs are given as `(GiB, host index)`.
fn healthy_plan() -> Plan {
    simple_plan(&[64, 64, 64], &[(8, 0), (8, 1), (8, 2)])
}

/// A healthy plan with an import note that gives `check` this result.
fn plan_with_note(check: CheckKind, result: NoteResult) -> Plan {
    let mut plan = healthy_plan();
    plan.import_notes.push(ImportNote::new(check, result, "The finding."));
    plan
}

fn assess(plan: &Plan, arguments: &[&str]) -> CliOutput {
    run_assess(&[arguments, &["-"]].concat(), &document::encode(plan))
}

#[test]
fn exit_codes_follow_the_states_of_the_checks() {
    let (mut ha_off, mut busy) = (healthy_plan(), healthy_plan());
    ha_off.policy.ha_enabled = Some(false);
    // 360 vCPUs on the 32 cores that survive a failure exceed the usual 8 per core, so the CPU
    // check is unconfirmed.
    busy.vms[0].count = 12;
    (busy.vms[0].vcpus, busy.vms[0].memory) =
        (30, headroom_model::model::VmMemory::Static(Memory::from_gib(1)));
    // Each case has a plan, its status, a check, and the exit code if that check is accepted.
    let cases = [
        (healthy_plan(), "safe", "rules", 0),
        (ha_off, "not-safe", "ha", 1),
        (busy, "unconfirmed", "cpu", 0),
        (plan_with_note(CheckKind::Rules, NoteResult::NotExported), "unconfirmed", "rules", 0),
        (plan_with_note(CheckKind::Rules, NoteResult::NotExported), "unconfirmed", "cpu", 1),
        (plan_with_note(CheckKind::Inventory, NoteResult::Unread), "unconfirmed", "inventory", 1),
        (plan_with_note(CheckKind::Storage, NoteResult::Failed), "not-safe", "storage", 1),
    ];
    for (plan, status, check, accepted_code) in cases {
        let output = assess(&plan, &["--format=json", "--require", "1"]);
        assert_eq!(json(&output)["answers"]["summary"]["status"], status);
        assert_eq!(output.status, i32::from(status != "safe"), "{}", output.stderr);
        assert_eq!(output.stderr.contains("required: "), status != "safe");
        assert_eq!(assess(&plan, &["--require", "1", "--strict"]).status, output.status);
        let accepting = assess(&plan, &["--require", "1", "--accept", check]);
        assert_eq!(accepting.status, accepted_code, "{}", accepting.stderr);
        assert_eq!(assess(&plan, &[]).status, 0);
    }
    // `--strict` without `--require` is a usage error, which has exit code 2.
    assert_eq!(assess(&healthy_plan(), &["--strict"]).status, 2);
}

#[test]
fn a_junit_case_fails_if_its_check_fails_the_requirement() {
    let plan = plan_with_note(CheckKind::Rules, NoteResult::NotExported);
    let junit_case = |arguments: &[&str], check: &str| {
        let xml = assess(&plan, &[&["--format", "junit"], arguments].concat()).stdout;
        let name = format!("name=\"{check}\"");
        xml.lines().find(|line| line.contains(&name)).unwrap().to_owned()
    };
    assert!(junit_case(&["--require", "1", "--accept", "rules"], "rules").contains("<skipped"));
    assert!(junit_case(&["--require", "1"], "rules").contains("<failure"));
    assert!(junit_case(&["--require", "1"], "capacity").contains("<system-out>pass"));
    assert!(junit_case(&["--require", "3"], "capacity").contains("<failure"));
}

#[test]
fn all_outputs_state_the_same_status() {
    for seed in test_support::oracle::quarter(test_support::oracle::rotating(8)) {
        let plan = valid_plan(seed);
        let summary = json(&assess(&plan, &["--format=json"]))["answers"]["summary"].take();
        let status = summary["status"].as_str().unwrap();
        let label = match status {
            "safe" => "Safe: ",
            "tight" => "Tight: ",
            "unconfirmed" => "Unconfirmed: ",
            "not-safe" => "Not safe: ",
            other => panic!("seed {seed}: {other}"),
        };
        for format in ["text", "markdown", "junit"] {
            let text = assess(&plan, &["--format", format]).stdout;
            let line = text.lines().find(|line| line.contains(label));
            assert!(line.is_some(), "seed {seed}: {text}");
        }
        let metrics = assess(&plan, &["--format", "prometheus"]).stdout;
        // The sample of the status or state that applies has the value 1.
        let active_samples: Vec<&str> =
            metrics.lines().filter(|line| line.ends_with("} 1")).collect();
        let has_labels = |labels: String| active_samples.iter().any(|line| line.contains(&labels));
        assert!(has_labels(format!("status=\"{status}\"")), "seed {seed}");
        let mut cells = vec![status];
        for check in summary["checks"].as_array().unwrap() {
            assert!(
                has_labels(format!("check={},state={}", check["check"], check["state"])),
                "seed {seed}"
            );
            cells.push(check["state"].as_str().unwrap());
        }
        // The check states follow the status.
        let fleet = run("fleet", &["--format", "csv", "-"], &document::encode(&plan)).stdout;
        assert!(fleet.contains(&format!(",{},", cells.join(","))), "seed {seed}: {fleet}");
    }
}

#[test]
fn one_option_switches_to_consumed_memory() {
    // One 64 GiB host survives. The 120 GiB configured do not fit on it, but the 30 GiB in use do.
    let mut plan = simple_plan(&[64, 64], &[(40, 0), (40, 0), (40, 1)]);
    plan.platform = headroom_model::model::PlatformId::Vsphere8;
    for vm in &mut plan.vms {
        vm.memory_in_use = Some(Memory::from_gib(10));
    }
    let summary = |arguments| json(&assess(&plan, arguments))["answers"]["summary"].take();
    let (configured, consumed) =
        (summary(&["--format=json"]), summary(&["--format=json", "--memory", "consumed"]));
    // A further VM would have its full 40 GiB.
    assert_eq!((&configured["status"], &consumed["status"]), (&"not-safe".into(), &"tight".into()));
    for (summary, basis) in [(configured, "configured"), (consumed, "consumed")] {
        let expected =
            serde_json::json!({"basis": basis, "configured": "fail", "consumed": "pass"});
        assert_eq!(summary["memory"], expected);
    }
    assert!(assess(&plan, &[]).stdout.contains("--memory consumed"));
    // Hyper-V allocates all configured memory. Warning E2015 reports that the option is ignored.
    plan.platform = headroom_model::model::PlatformId::HyperV2022;
    let output = assess(&plan, &["--memory", "consumed", "--require", "1"]);
    assert!(output.status == 1 && output.stderr.contains("E2015"), "{}", output.stderr);
}

#[test]
fn a_short_link_warns_if_it_changes_the_verdict() {
    // Only the current placement is unsafe, with 70 GiB of VMs on the first host.
    let crowded = simple_plan(&[64, 64, 64], &[(40, 0), (30, 0), (8, 1)]);
    let share = |plan: &Plan, option| run("link", &[option, "-"], &document::encode(plan));
    assert!(share(&crowded, "--short").stderr.contains("--hide-names"));
    assert_eq!(share(&healthy_plan(), "--short").stderr, "");
    let shared = link::decode(&share(&crowded, "--hide-names").stdout).unwrap();
    assert_eq!(
        json(&assess(&shared, &["--format=json"]))["answers"]["summary"]["status"],
        "not-safe"
    );
}

fn assert_published(name: &str, schema: &serde_json::Value) {
    let path = format!("{}/docs/schema/{name}-v1.schema.json", test_support::ROOT);
    let text = serde_json::to_string_pretty(schema).unwrap() + "\n";
    if std::env::var("HEADROOM_BLESS").is_ok_and(|value| value == "1") {
        std::fs::write(&path, &text).unwrap();
    }
    assert!(std::fs::read_to_string(&path).unwrap() == text, "HEADROOM_BLESS=1 rewrites {path}");
}

#[test]
fn the_overview_follows_its_schema_and_counts_by_all_checks() {
    let schema = report::overview_schema();
    assert_published("overview", &schema);
    let mut plan = healthy_plan();
    plan.policy.ha_enabled = Some(false);
    let mut overview = json(&assess(&plan, &["--format", "overview"]));
    assert_eq!(schema_violations(&schema, &overview), Vec::<String>::new());
    assert_eq!(overview["now"]["failuresTolerated"], 0);
    plan.policy.ha_enabled = Some(true);
    assert_eq!(
        overview["secondPlan"]["answers"],
        json(&assess(&plan, &["--format", "overview"]))["now"]
    );
    overview["now"]["status"] = "other".into();
    assert_ne!(schema_violations(&schema, &overview), Vec::<String>::new());
    let inventory = "Cluster,Host,Memory (GiB),Cores\nA,a1,64,8\nA,a2,64,8\nB,b1,64,8\n";
    let several = json(&run_assess(&["--format", "overview", "-"], inventory));
    assert_eq!(schema_violations(&schema, &several), Vec::<String>::new());
    assert_eq!(several["clusters"][1]["name"], "B");
}

#[test]
fn the_reports_of_several_clusters_follow_their_schema() {
    let schema = report::clusters_schema();
    assert_published("clusters", &schema);
    let inventory = "Cluster,Host,Memory (GiB),Cores\nA,a1,64,8\nA,a2,64,8\nB,b1,64,8\n\n\
                     Cluster,VM,Memory (GiB),vCPUs,Host\nA,web,8,2,a1\n";
    let mut reports = json(&run_assess(&["--format=json", "-"], inventory));
    assert_eq!(schema_violations(&schema, &reports), Vec::<String>::new());
    reports["clusters"][0]["kind"] = "other".into();
    assert_ne!(schema_violations(&schema, &reports), Vec::<String>::new());
}

#[test]
fn metrics_and_exit_codes_agree_whichever_check_fails() {
    for case in test_support::failing_checks::failing_checks() {
        let output = assess(&case.plan, &["--format", "prometheus", "--require", "1"]);
        assert_eq!(output.status, 1, "{:?}", case.kind);
        let lines = || output.stdout.lines();
        assert!(
            lines()
                .any(|line| line.starts_with("headroom_failures_survived") && line.ends_with(" 0"))
        );
        assert!(lines().any(|line| line.ends_with("status=\"not-safe\"} 1")));
        let failed: Vec<_> = lines().filter(|line| line.ends_with("state=\"fail\"} 1")).collect();
        let label = format!("check=\"{:?}\"", case.kind).to_lowercase();
        assert!(matches!(failed[..], [line] if line.contains(&label)), "{failed:?}");
    }
}
