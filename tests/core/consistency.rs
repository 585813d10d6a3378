//! Checks that all text and fields about a plan agree on the number of tolerated failures.
//!
//! It reads the CLI's text, the exports, the comparison and the JSON report of every scenario and of many random plans.
//! No result may promise a failure that quorum or storage does not tolerate. That covers outages, yearly downtime,
//! rolling updates, services, advice, vendor rules, restart tables and the fleet row, from which the monitoring exports
//! are made.
//!
//! `FullAssessment::tolerated` is the reference. It is an `Option`, and the comparisons rely on `None`
//! being less than `Some(0)`. A *fatal* host or failure unit is one whose failure stops the
//! cluster, and a *wave* is a set of hosts that a rolling update takes down together.

mod each_check;

use std::fs;
use std::path::Path;

use headroom_analysis::analysis::Analysis;
use headroom_analysis::outage::availability::{Method, year};
use headroom_analysis::outage::service::services;
use headroom_analysis::outage::timelines;
use headroom_analysis::rules;
use headroom_document::document;
use headroom_model::model::{
    FailureUnit, HostState, Plan, PlatformId, Protection, Service, StorageKind, Takeover, Witness,
    WitnessPlace,
};
use headroom_model::settings::Effort;
use headroom_output::export::{KINDS, exported};
use headroom_output::report::{FailoverCapacity, Options};
use headroom_output::text;
use headroom_solver::cluster::HostIndex;
use headroom_solver::placement::Answer;
use headroom_solver::survival::Health;
use headroom_text::report::compare::compare;
use headroom_text::report::fleet::FleetCluster;
use headroom_text::report::restarts;
use serde_json::Value;
use test_support::advice::{advice, next_actions};

use test_support::full::{FullAssessment, assess_fully};
use test_support::sentences::edge_case_plan;
use test_support::sites::{in_site, lightly_loaded, sites};

const EFFORT: Effort = Effort::INTERACTIVE;

/// Extracts the numbers of tolerated failures that a text states. Each has a flag that is set if
/// the number may exceed the assessed one, because its sentence assumes that startup memory is
/// released.
fn stated_tolerances(text: &str) -> Vec<(u32, bool)> {
    const PREFIXES: [(&str, bool); 2] =
        [("The cluster tolerates ", false), ("before the next one starts, any ", true)];
    // The terminal wraps its lines.
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut tolerances = Vec::new();
    for (prefix, may_exceed) in PREFIXES {
        for rest in text.split(prefix).skip(1) {
            let number = rest.split(' ').next().unwrap_or_default().replace(',', "");
            tolerances.extend(number.parse::<u32>().map(|number| (number, may_exceed)));
        }
    }
    tolerances
}

/// The numbers in a text that contradict `tolerated`.
fn incorrect_tolerances(text: &str, tolerated: Option<u32>) -> impl Iterator<Item = u32> {
    let incorrect = stated_tolerances(text).into_iter().filter(move |(stated, may_exceed)| {
        let is_correct = Some(*stated) == tolerated || *may_exceed && Some(*stated) > tolerated;
        !is_correct
    });
    incorrect.map(|(stated, _)| stated)
}

#[test]
fn extracts_tolerances_from_current_wording() {
    // If the text is reworded, `stated_tolerances` must be updated, or it would find nothing to
    // check.
    // Three 16 GiB hosts with a 6 GiB VM each tolerate one failure, which exceeds the target of 0.
    let mut plan = test_support::simple::simple_plan(&[16; 3], &[(6, 0), (6, 1), (6, 2)]);
    plan.policy.tolerate = Some(0);
    let details = text::from_analysis(&Analysis::new(&plan, EFFORT), &Options::default(), true);
    assert_eq!(stated_tolerances(&details), [(1, false)]);
}

/// Describes each output that contradicts the assessed number of tolerated failures. Checks the
/// CLI's text, the comparison, the headline, the JSON report and the exports in `kinds`.
fn inconsistencies(name: &str, plan: &Plan, kinds: &[(&str, &str)]) -> Vec<String> {
    let outcome = assess_fully(plan, EFFORT);
    let Some(assessment) = &outcome.assessment else {
        return Vec::new();
    };
    let options = Options::default();
    let analysis = Analysis::new(plan, EFFORT);
    let tolerated = analysis.overview().unwrap().with_exact_count().failures().count();
    let cli_text = text::from_analysis(&analysis, &options, true);
    let comparison = compare(["One", "Other"].map(|title| (title, Analysis::new(plan, EFFORT))));
    let mut violations = Vec::new();
    let comparison_text = format!("{:?}", comparison.blocks).replace("\\n", "\n");
    let files = kinds.iter().filter_map(|(kind, _)| {
        let file = exported(plan, kind, EFFORT)?;
        Some((*kind, file.text))
    });
    for (output_name, text) in
        [("the command", cli_text), ("the comparison", comparison_text)].into_iter().chain(files)
    {
        let incorrect = incorrect_tolerances(&text, tolerated);
        violations.extend(incorrect.map(|stated| {
            format!("{name}: {output_name} states {stated}, the answer is {tolerated:?}")
        }));
    }
    let headline = assessment.summary().headline;
    let promised =
        headline.strip_prefix("Any ").and_then(|rest| rest.split(' ').next()?.parse::<u32>().ok());
    if promised > tolerated {
        violations.push(format!("{name}: “{headline}”, the answer is {tolerated:?}"));
    }
    violations.extend(json_inconsistency(name, assessment));
    violations
}

/// Returns a message if `tolerated` differs from the highest survived level, or if a level's
/// verdict does not follow from its capacity, quorum and storage results.
fn json_inconsistency(name: &str, assessment: &FullAssessment) -> Option<String> {
    let capacity = FailoverCapacity::by_capacity(assessment.capacity_only());
    let json = serde_json::to_value(capacity).unwrap();
    let levels = json["levels"].as_array().unwrap();
    let survived = levels.iter().take_while(|level| level["verdict"] == "survives");
    let max_survived = survived.last().map_or(Value::Null, |level| level["failures"].clone());
    let levels_agree = levels.iter().all(|level| {
        // These JSON fields are the results for capacity, quorum and storage.
        let results = ["room", "votes", "data"].map(|field| level[field].as_str().unwrap());
        let all_pass = matches!(results, ["survives", "kept", "kept" | "not-told"]);
        all_pass == (level["verdict"] == "survives")
    });
    (json["tolerated"] != max_survived || !levels_agree).then(|| format!("{name}: JSON {json}"))
}

/// The plans of all scenarios, with their names.
fn scenarios() -> Vec<(String, Plan)> {
    let scenarios = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/scenarios");
    let folders = fs::read_dir(scenarios).unwrap().map(|entry| entry.unwrap().path());
    let plans = folders.filter_map(|folder| {
        let text = fs::read_to_string(folder.join("plan.json")).unwrap_or_default();
        let name = folder.file_name()?.to_string_lossy().into_owned();
        Some((name, document::decode(&text).ok()?))
    });
    let plans: Vec<(String, Plan)> = plans.collect();
    assert!(plans.len() > 20, "{} scenarios", plans.len());
    plans
}

fn edge_case_plans(count: u64) -> impl Iterator<Item = (String, Plan)> {
    (0..count).map(|seed| (format!("plan {seed}"), edge_case_plan(seed)))
}

#[test]
fn all_outputs_agree_on_tolerated_failures() {
    // The first 40 random plans are checked with every export, and the other 260 with the report.
    let fully_checked =
        scenarios().into_iter().chain(edge_case_plans(40)).chain(quorum_or_storage_failures());
    let in_all_files = test_support::oracle::quarter(fully_checked)
        .flat_map(|(name, plan)| inconsistencies(&name, &plan, &KINDS));
    let report_only = test_support::oracle::quarter(edge_case_plans(300).skip(40));
    let in_reports =
        report_only.flat_map(|(name, plan)| inconsistencies(&name, &plan, &[("report", "")]));
    let violations = in_all_files.chain(in_reports);
    let violations: Vec<String> = violations.collect();
    assert!(violations.is_empty(), "{violations:#?}");
}

/// Clusters with ample capacity that lose quorum or storage in a failure.
fn quorum_or_storage_failures() -> Vec<(String, Plan)> {
    // In the first three clusters, one failure can leave no majority (1 of 2 votes, or 1 of 3).
    let two_hosts = lightly_loaded(PlatformId::Proxmox, 2);
    let mut without_witness = lightly_loaded(PlatformId::HyperV2022, 2);
    without_witness.policy.witness = Some(Witness::None);
    let mut witness_on_a_host = lightly_loaded(PlatformId::HyperV2022, 2);
    witness_on_a_host.policy.witness = Some(Witness::FileShare);
    witness_on_a_host.policy.witness_place = Some(WitnessPlace::FaultDomain("h0".to_owned()));
    // One more failure leaves 2 of 5 votes.
    let mut two_offline = lightly_loaded(PlatformId::Proxmox, 5);
    for host in &mut two_offline.hosts[3..] {
        host.state = HostState::Offline;
    }
    // Two failures leave half of the servers, and no witness breaks the tie.
    let mut pool = lightly_loaded(PlatformId::HyperV2022, 4);
    pool.storage.kind = Some(StorageKind::StorageSpacesDirect);
    pool.policy.tolerate = Some(2);
    pool.policy.witness = Some(Witness::None);
    // Two failures can leave one of three copies, and Ceph needs two.
    let mut ceph = lightly_loaded(PlatformId::Proxmox, 5);
    ceph.storage.kind = Some(StorageKind::Ceph);
    ceph.storage.protection = Some(Protection::ThreeCopies);
    ceph.policy.tolerate = Some(2);
    // In the last two clusters, the witness or the storage fails with the first site.
    let mut witness_in_a_site = sites(PlatformId::HyperV2022, &[2, 2]);
    witness_in_a_site.policy.witness = Some(Witness::FileShare);
    witness_in_a_site.policy.witness_place = in_site(0);
    let mut storage_in_a_site = sites(PlatformId::HyperV2022, &[2, 2]);
    storage_in_a_site.policy.witness = Some(Witness::Cloud);
    storage_in_a_site.storage.kind = Some(StorageKind::External);
    storage_in_a_site.storage.place = in_site(0);
    let plans = [
        ("two hosts", two_hosts),
        ("no witness", without_witness),
        ("witness on a host", witness_on_a_host),
        ("two hosts off", two_offline),
        ("pool", pool),
        ("copies", ceph),
        ("witness in a site", witness_in_a_site),
        ("storage in a site", storage_in_a_site),
    ];
    plans.map(|(name, plan)| (name.to_owned(), plan)).to_vec()
}

/// Describes each result that assumes the cluster keeps running although it loses quorum or
/// storage.
fn false_promises(plan: &Plan) -> Vec<String> {
    let outcome = assess_fully(plan, EFFORT);
    let Some(assessment) = &outcome.assessment else {
        return Vec::new();
    };
    let (cluster, quorum_and_storage) = (&assessment.cluster, &assessment.ground);
    let stops_cluster =
        |host: &HostIndex| quorum_and_storage.after_host_failure(*host).overall() == Health::Lost;
    let has_fatal_host = cluster.hosts_in_service().any(|host| stops_cluster(&host));
    let stops_at_target = quorum_and_storage.after(cluster.failures).overall() == Health::Lost;
    let mut violations = Vec::new();
    // `condition` must be true. `message` describes the violation if it is not.
    let mut check = |condition: bool, message: &str| {
        if !condition {
            violations.push(message.to_owned());
        }
    };

    // Outages and yearly downtime.
    let outages = timelines(plan, assessment, EFFORT);
    let restarts_vms = |host: &HostIndex| {
        let is_for_host = |outage: &&_| -> bool {
            let outage: &headroom_analysis::outage::Timeline = outage;
            outage.is_host_failure() && outage.failed.hosts == [*host]
        };
        outages.iter().find(is_for_host).unwrap().restarts.is_ok()
    };
    let mut hosts = cluster.hosts_in_service();
    check(
        hosts.all(|host| stops_cluster(&host) != restarts_vms(&host)),
        "a failure that stops the cluster restarts VMs",
    );
    let advice_text = |topic: &str| format!("{:?}", advice(plan, topic, EFFORT));
    check(
        !(has_fatal_host && advice_text("outage").contains("restart on other hosts after")),
        "the outage text promises restarts in a stopped cluster",
    );
    let yearly_downtimes = year(plan, assessment, &outages).methods;
    let has_cluster_estimate =
        |(method, year): &(Method, Result<_, _>)| *method != Method::Alone && year.is_ok();
    check(
        !(has_fatal_host && yearly_downtimes.iter().any(has_cluster_estimate)),
        "a cluster that stops has a yearly downtime estimate",
    );

    // Rolling updates.
    let analysis = Analysis::new(plan, EFFORT);
    let update = analysis.rolling_update().unwrap();
    for wave in &update.waves {
        let stays_up = quorum_and_storage.is_available_without(&wave.hosts);
        check(stays_up || wave.tolerates.is_none(), "a patch stops the cluster");
        check(
            !(stops_at_target && cluster.failures > 0 && wave.is_proved()),
            "more failures are tolerated during a wave than with all hosts",
        );
    }

    // Services.
    let mut with_service = plan.clone();
    for takeover in [Takeover::GuestCluster, Takeover::HostCluster] {
        with_service.services = vec![Service {
            vms: plan.vms.iter().take(1).map(|vm| vm.name.clone()).collect(),
            takeover: Some(takeover),
            ..Service::default()
        }];
        for times in services(&with_service, assessment, EFFORT)
            .into_iter()
            .flat_map(|service| service.times)
        {
            let mut hosts = cluster.hosts_in_service();
            let patch_stops = hosts.any(|host| !quorum_and_storage.is_available_without(&[host]));
            check(times.host_failure.is_err() || !has_fatal_host, "a service outlives its cluster");
            check(
                times.stops_for_patch == patch_stops,
                "a service does not notice a patch that stops its cluster",
            );
        }
    }

    // The fleet row.
    let row = FleetCluster::new("", &Analysis::new(plan, EFFORT));
    let has_capacity = !matches!(assessment.best_placement.planned, Answer::Impossible(_));
    // The row counts the failures with which every check passes, so quorum and storage bound it.
    let recovers =
        |failures| assessment.summary_for(plan, failures, Effort::thorough(plan)).status.recovers();
    let count = row.survives.unwrap_or(0);
    check(
        (1..=count).all(|failures| {
            recovers(failures) && assessment.ground.after(failures).overall() == Health::Kept
        }) && (count as usize == cluster.failure_units.len() || !recovers(count + 1)),
        "the fleet row has a different number of failures",
    );
    check(
        !(stops_at_target && has_capacity) || row.verified_headroom.is_none(),
        "the fleet row reports headroom",
    );
    // The restart table.
    let is_fatal = |unit: &&headroom_solver::cluster::FailureUnit| {
        assessment.tested_failures().evaluate_unit(unit, EFFORT).best_case.stops()
    };
    let fatal_units = cluster.failure_units.iter().filter(is_fatal).count();
    let restart_rows = restarts::table(Analysis::new(plan, EFFORT).overview().unwrap());
    let stopped_rows = restart_rows.iter().filter(|row| row.what.ends_with("the cluster stops"));
    check(
        (stopped_rows.count() > 0) == (fatal_units > 0 && !cluster.units.is_empty()),
        "the restart table omits that the cluster stops",
    );
    // Vendor rules and advice.
    let is_confirmed_pass = |rule: &rules::RuleComparison| {
        rule.answer.says == rules::RuleVerdict::Yes && rule.agreement == rules::Agreement::Right
    };
    let stops_on_host_failures = stops_at_target && cluster.failure_unit == FailureUnit::Host;
    check(
        !(stops_on_host_failures
            && rules::compare(plan, assessment.capacity_only(), rules::RULES)
                .iter()
                .any(is_confirmed_pass)),
        "a vendor rule's false pass is rated correct",
    );
    check(
        !(stops_at_target && advice_text("growth").contains("capacity lasts")),
        "the forecast promises capacity",
    );
    violations
}

#[test]
fn no_result_ignores_quorum_or_storage_failure() {
    let others = test_support::oracle::quarter(scenarios().into_iter().chain(edge_case_plans(60)));
    let plans = quorum_or_storage_failures().into_iter().chain(others);
    let violations = plans.flat_map(|(name, plan)| {
        let messages = false_promises(&plan).into_iter();
        messages.map(move |message| format!("{name}: {message}"))
    });
    let violations: Vec<String> = violations.collect();
    assert!(violations.is_empty(), "{violations:#?}");
    // The search for fixes starts from the same result as the assessment.
    for (name, plan) in quorum_or_storage_failures() {
        let baseline =
            next_actions(&plan, EFFORT).unwrap().now.assessment.capacity_only().tolerated();
        assert_eq!(baseline, assess_fully(&plan, EFFORT).assessment.unwrap().tolerated(), "{name}");
    }
}
