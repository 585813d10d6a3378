//! Checks that all outputs describe the same failure, whichever check a plan fails.
//!
//! The CLI and the web app test the same plans, for the metrics and the view models.

use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::checks::CheckState;
use headroom_model::model::{CheckKind, Plan, PlatformId};
use headroom_output::export::exported;
use headroom_output::report::{self, Options};
use headroom_output::text;
use headroom_solver::survival::Verdict;
use headroom_text::report::advice::describe;
use headroom_text::report::fleet::FleetCluster;
use serde_json::Value;
use test_support::failing_checks::failing_checks;
use test_support::simple::{assessment, simple_plan};

use super::EFFORT;

fn options() -> Options {
    Options { outage: true, year: true, restart_plans: true, ..Options::default() }
}

fn json(plan: &Plan) -> Value {
    serde_json::to_value(report::assess(plan, &options())).unwrap()["answers"].take()
}

fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// The text of an export, without any markup.
fn export(plan: &Plan, kind: &str) -> Option<String> {
    let text = exported(plan, kind, EFFORT)?.text;
    Some(one_line(&text.split(['<', '>']).step_by(2).collect::<Vec<_>>().join(" ")))
}

/// The yearly unplanned downtime with live migration.
fn unplanned_seconds(plan: &Plan) -> Option<f64> {
    json(plan)["year"]["methods"][2]["unplannedSeconds"].as_f64()
}

#[test]
fn every_output_has_the_same_verdict_and_tolerates_no_failure() {
    for case in failing_checks() {
        let (plan, kind) = (&case.plan, case.kind);
        let analysis = Analysis::new(plan, EFFORT);
        let summary = analysis.overview().unwrap().assessment().summary();
        assert_eq!(
            Vec::from_iter(summary.concerns().map(|check| (check.kind, check.state))),
            [(kind, CheckState::Fail)]
        );
        let json = json(plan);
        assert_eq!(json["summary"]["headline"], summary.headline);
        assert_eq!(
            [&json["summary"]["failuresTolerated"], &json["year"]["tolerated"]],
            [0, 0],
            "{kind:?}"
        );
        let row = FleetCluster::new("", &analysis);
        assert_eq!((row.survives, &row.verdict), (Some(0), &summary.headline));
        let terminal = one_line(&text::from_analysis(&analysis, &options(), true));
        let markdown = exported(plan, "report", EFFORT).unwrap().text;
        for text in [&terminal, &markdown] {
            assert!(text.contains(&format!("Not safe: {}", summary.headline)), "{text}");
        }
        for text in [terminal, markdown, export(plan, "levels").unwrap()] {
            let counts = ["The cluster tolerates no host failure", "No host failure is confirmed"];
            assert!(counts.iter().any(|count| text.contains(count)), "{text}");
        }
    }
}

#[test]
fn every_output_has_the_same_worst_failure_and_restarts() {
    for case in failing_checks() {
        let (plan, kind) = (&case.plan, case.kind);
        let analysis = Analysis::new(plan, EFFORT);
        let (cluster, worst) = (
            &analysis.overview().unwrap().assessment().cluster,
            analysis.overview().unwrap().worst_failure(),
        );
        let host = worst.expected.failed[0];
        assert_eq!(cluster.host_name(host), case.worst, "{kind:?}");
        let restarts = worst
            .expected
            .restarted()
            .map(|(vm, host)| [cluster.vm_name(vm), cluster.host_name(host)]);
        let restarts: Vec<_> = restarts.collect();
        assert_eq!(Vec::from_iter(restarts.iter().map(|[vm, _]| vm)), case.restarted, "{kind:?}");

        let outages = &json(plan)["outages"];
        assert_eq!(outages["worstHost"], case.worst, "{kind:?}");
        let outage = &outages["losses"][host.position()];
        assert_eq!(outage["verdict"] == "fails", case.problem.is_some(), "{kind:?}");
        let timed_restarts = outage["restarts"].as_array().unwrap().iter();
        assert_eq!(
            restarts,
            Vec::from_iter(
                timed_restarts
                    .map(|restart| ["vm", "host"].map(|key| restart[key].as_str().unwrap()))
            )
        );

        let csv = exported(plan, "restarts", EFFORT).unwrap().text;
        let rows = csv.lines().map(|line| Vec::from_iter(line.split(',')));
        let rows = rows.filter(|row| row[0] == case.worst && row[4] == "restarts");
        assert_eq!(restarts, Vec::from_iter(rows.map(|row| [row[1], row[3]])), "{csv}");
        assert_eq!(export(plan, "outage").is_none(), restarts.is_empty(), "{kind:?}");
    }
}

#[test]
fn outage_and_year_name_the_problem_in_text_and_charts() {
    for case in failing_checks() {
        let analysis = Analysis::new(&case.plan, EFFORT);
        for topic in ["outage", "year"] {
            let headline = describe(&analysis, topic).unwrap().headline;
            for text in export(&case.plan, topic).into_iter().chain([headline]) {
                assert_eq!(
                    text.contains(&format!("If {} fails,", case.worst)),
                    case.problem.is_some(),
                    "{text}"
                );
                assert!(case.problem.is_none_or(|problem| text.contains(problem)), "{text}");
            }
        }
    }
}

#[test]
fn vms_that_stay_down_count_in_the_yearly_downtime() {
    let [_, stranded, quorum, storage, ha_off, ..] = failing_checks().map(|case| case.plan);
    assert_eq!([&quorum, &storage].map(unplanned_seconds), [None, None]);
    let mut unprotected = ha_off.clone();
    unprotected.policy.ha_enabled = None;
    assert!(unplanned_seconds(&ha_off) > unplanned_seconds(&unprotected));
    unprotected.vms.iter_mut().for_each(|vm| vm.highly_available = false);
    assert_eq!(unplanned_seconds(&ha_off), unplanned_seconds(&unprotected));
    // Pacemaker starts all VMs if the large one comes first.
    let mut reordered = stranded.clone();
    reordered.vms[2].priority = headroom_model::model::Priority::High;
    assert!(unplanned_seconds(&stranded).unwrap() > 2.0 * unplanned_seconds(&reordered).unwrap());
}

#[test]
fn the_headline_and_the_restart_check_state_what_the_platform_does() {
    let overcommits = "If h1 fails, HA restarts v2, but memory is overcommitted by 8 GiB.";
    for (platform, is_ha_on, headline, restart) in [
        (PlatformId::Vsphere8, false, "HA is off, so no VM restarts after a host failure.", "N/A"),
        (PlatformId::Vsphere8, true, overcommits, "Overcommitted"),
        (PlatformId::Proxmox, true, overcommits, "Overcommitted"),
        (PlatformId::HyperV2022, true, "If h1 fails, v2 cannot restart.", "Fail"),
    ] {
        let mut plan = simple_plan(&[64; 3], &[(12, 0), (12, 0), (48, 1), (12, 2), (12, 2)]);
        (plan.platform, plan.policy.ha_enabled) = (platform, Some(is_ha_on));
        let summary = assessment(&plan).summary();
        assert_eq!(summary.headline, headline);
        assert_eq!(summary.check(CheckKind::Restart).unwrap().state_label(), restart);
    }
}

#[test]
fn a_host_bound_vm_does_not_keep_the_others_from_restarting() {
    let mut plan = simple_plan(&[64; 3], &[(24, 0), (4, 1), (4, 1)]);
    plan.vms[2].host_bound = true;
    let analysis = Analysis::new(&plan, EFFORT);
    let worst = analysis.overview().unwrap().worst_failure();
    assert_eq!((worst.blocker, worst.verdict), (None, Verdict::Fails));
    assert_eq!((worst.down.len(), worst.expected.restarted().count()), (1, 1));
}

#[test]
fn the_ranking_agrees_with_the_verdict_and_the_outages_on_random_plans() {
    let mut compared = 0;
    for (name, plan) in super::edge_case_plans(400) {
        let analysis = Analysis::new(&plan, EFFORT);
        let Some(overview) = analysis.overview() else {
            continue;
        };
        let (assessment, worst) = (overview.assessment(), overview.worst_failure());
        let hosts = &worst.expected.failed;
        if hosts.is_empty() {
            continue;
        }
        assert_eq!(*hosts, assessment.failures().ranked()[0].hosts, "{name}");
        assert!(
            !assessment.summary().status.recovers() || worst.verdict == Verdict::Survives,
            "{name}: {worst:?}"
        );
        if assessment.target() == 1 && worst.verdict != Verdict::Survives {
            let outage = headroom_analysis::outage::worst(analysis.timelines()).unwrap();
            assert_eq!(outage.failed.hosts, *hosts, "{name}");
            compared += 1;
        }
    }
    assert!(compared > 10, "{compared}");
}

#[test]
fn worst_failure_assumes_even_spread_if_placement_is_unknown() {
    // Each host has 10 GiB free in an even spread, but all VMs also fit on two hosts.
    let mut plan = simple_plan(&[30; 3], &[12, 12, 12, 4, 4, 4, 4, 2, 2, 2, 2].map(|gib| (gib, 0)));
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    let analysis = Analysis::new(&plan, EFFORT);
    let headline = analysis.overview().unwrap().assessment().summary().headline;
    let worst = analysis.overview().unwrap().worst_failure();
    assert_eq!((worst.verdict, worst.down.len()), (Verdict::Undecided, 1), "{headline}");
    let host = format!("h{}", worst.expected.failed[0].0);
    assert!(headline.contains(&format!("If {host} fails")), "{headline}");
    assert_eq!(json(&plan)["outages"]["worstHost"], host);
}
