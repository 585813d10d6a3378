//! Applies every recommendation of a JSON report, then saves, reopens and reassesses the plan.

use std::collections::BTreeMap;

use headroom_analysis::what_if::what_if;
use headroom_assess::assess::checks::Summary;
use headroom_document::document;
use headroom_model::model::{HostGroup, HostState, Plan, member_name};
use headroom_model::settings::Effort;
use headroom_output::report::{self, Options};
use headroom_output::what_if::changes;
use serde_json::{Value, json};
use test_support::clusters::{reassess, seeds, typical_plan, without_placement};
use test_support::full::assess_fully;
use test_support::valid_plans::valid_plan;

const FAILED_SEEDS: [u64; 6] = [196, 334, 676, 700, 712, 780];

/// The steps that an unconfirmed check names where no change of the plan can confirm it.
const MANUAL_STEPS: [(u64, &str); 3] =
    [(676, "crm_simulate"), (700, "crm_simulate"), (780, "service")];

/// The verdict after some changes, which must not need further moves.
fn summary_after(plan: &Plan, change_list: &Value) -> Result<Summary, String> {
    let result = what_if(plan, &changes(&change_list.to_string()).unwrap(), Effort::thorough(plan))
        .map_err(|problem| problem.cause)?;
    if result.steps.as_ref().is_some_and(|steps| steps.moves_others) {
        return Err("other VMs had to move".to_owned());
    }
    Ok(reassess(&result.plan))
}

/// The plan while the hosts of wave `index` of a rolling update are offline. It is built directly
/// from the schedule's steps, independently of Headroom's code for applying changes.
fn plan_during_wave(plan: &Plan, update: &Value, index: usize) -> Plan {
    let (mut plan, wave) = (plan.clone(), &update["waves"][index]);
    let first_host =
        items(&update["hosts"]).iter().find(|host| host["host"] == wave["hosts"][0]).unwrap();
    for step in items(&update["steps"])
        .iter()
        .filter(|step| step["wave"] == first_host["wave"] && step["back"] == false)
    {
        for vm in &mut plan.vms {
            let host = |member| {
                if step["vm"] == member_name(&vm.name, vm.count, member) {
                    step["to"].as_str()
                } else {
                    vm.current_host(member)
                }
            };
            vm.current_hosts =
                (0..vm.count).map(|member| host(member).unwrap_or_default().to_owned()).collect();
        }
    }
    let hosts = plan.hosts.iter().flat_map(|group| {
        (0..group.count).map(move |member| {
            let name = member_name(&group.name, group.count, member);
            let state = if items(&wave["hosts"]).contains(&json!(name)) {
                HostState::Offline
            } else {
                group.state
            };
            HostGroup { name, count: 1, state, ..group.clone() }
        })
    });
    plan.hosts = hosts.collect();
    plan.policy.tolerate = wave["toleratedMeanwhile"].as_u64().map(|failures| failures as u32);
    plan
}

fn items(array: &Value) -> &[Value] {
    array.as_array().unwrap()
}

fn answers(plan: &Plan, advice: bool) -> Value {
    let options = Options { advice, schedule: true, ..Options::default() };
    serde_json::to_value(report::assess(plan, &options)).unwrap()["answers"].take()
}

#[test]
fn every_recommendation_gives_the_promised_status() {
    let (mut counts, mut failures) = (BTreeMap::<&str, u32>::new(), Vec::new());
    for seed in seeds(&FAILED_SEEDS, 80) {
        let plan = match seed % 4 {
            0 => valid_plan(seed),
            1 => without_placement(typical_plan(seed)),
            _ => typical_plan(seed),
        };
        let report = answers(&plan, true);
        // Checks that a result has the promised status, or any status that recovers if none is
        // promised. Saves the plan for debugging if it does not.
        let mut check = |topic, result: Result<Summary, String>, promised: Option<&str>| {
            *counts.entry(topic).or_default() += 1;
            let matches_promise = |summary: &Summary| {
                promised.map_or(summary.status.recovers(), |status| summary.status.key() == status)
            };
            if !result.as_ref().is_ok_and(matches_promise) {
                std::fs::write(
                    format!("{}/recommendation-{seed}.json", env!("CARGO_TARGET_TMPDIR")),
                    document::encode(&plan),
                )
                .unwrap();
                failures.push(format!(
                    "seed {seed}, {topic}, promised {promised:?}: {:?}",
                    result.map(|summary| (summary.label, summary.headline))
                ));
            }
        };
        let (summary, advice) = (&report["summary"], &report["advice"]);
        for action in items(&advice["actions"]) {
            check("action", summary_after(&plan, &action["changes"]), action["status"].as_str());
        }
        if let Some((_, step)) = MANUAL_STEPS.iter().find(|(other, _)| *other == seed) {
            assert!(
                reassess(&plan).concerns().any(|check| check.detail.contains(step)),
                "seed {seed}: {summary}"
            );
        } else if summary["status"] == "unconfirmed" {
            let best = items(&advice["actions"])
                .first()
                .ok_or(format!("no fix for {}", summary["headline"]));
            check(
                "settled",
                best.and_then(|action| summary_after(&plan, &action["changes"])),
                None,
            );
        }
        if summary["headroom"]["vms"] != 0 {
            check("headroom", summary_after(&plan, &summary["headroom"]["changes"]), None);
        }
        if let power_off @ Value::Object(_) = &advice["powerOff"] {
            check(
                "power-off",
                summary_after(&plan, &power_off["changes"]),
                power_off["status"].as_str(),
            );
        }
        if let Some(months) = advice["growth"]["verifiedUntil"]["month"].as_u64() {
            check(
                "growth",
                summary_after(&plan, &json!([{"type": "grow", "months": months}])),
                advice["growth"]["status"].as_str(),
            );
        }
        // Check each wave of the rolling update, and of the parallel alternative if one is
        // suggested.
        let mut updates = vec![report["patchNight"].clone()];
        if let Some(hosts) = updates[0]["parallel"]["hostsAtOnce"].as_u64() {
            let mut parallel = plan.clone();
            parallel.operations.hosts_at_once = Some(hosts as u32);
            updates.push(answers(&parallel, false)["patchNight"].take());
            assert_eq!(
                updates[1]["totalSeconds"], updates[0]["parallel"]["totalSeconds"],
                "seed {seed}"
            );
            assert_eq!(updates[1]["proved"], true, "seed {seed}");
        }
        let assessed = assess_fully(&plan, Effort::thorough(&plan)).assessment.unwrap();
        let placed_plan = headroom_analysis::advice::change::placed(
            &plan,
            &assessed.cluster,
            &assessed.placement,
        );
        for update in updates.iter().filter(|_| summary["status"] != "not-applicable") {
            for (index, wave) in items(&update["waves"]).iter().enumerate() {
                if wave["toleratedMeanwhile"].as_u64() > Some(0) {
                    check(
                        "wave",
                        Ok(reassess(&plan_during_wave(&placed_plan, update, index))),
                        None,
                    );
                }
            }
        }
    }
    println!("{counts:?}");
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    // A small sample may lack a rare kind of recommendation.
    if test_support::oracle::is_full() {
        assert_eq!(counts.len(), 6, "{counts:?}");
    }
}

#[test]
fn a_plan_without_a_placement_recovers_exactly_if_an_even_spread_does() {
    // Counts the plans that fail with an even spread, but not with an unknown placement.
    let mut placement_dependent = 0;
    for seed in test_support::oracle::rotating(120) {
        let spread = typical_plan(seed);
        let (even, unplaced) = (reassess(&spread), reassess(&without_placement(spread)));
        assert_eq!(
            unplaced.status.recovers(),
            even.status.recovers(),
            "seed {seed}: {} {}",
            unplaced.headline,
            even.headline
        );
        placement_dependent += u32::from(
            even.serious_concerns().count() > 0 && unplaced.serious_concerns().count() == 0,
        );
    }
    assert!(placement_dependent > 0);
}
