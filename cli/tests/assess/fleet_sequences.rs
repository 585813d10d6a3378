//! Random edits, updates and saves of a fleet lose nothing that was not reported.

use std::fs;

use headroom_document::{document, plans};
use headroom_model::model::Plan;
use test_support::fleet_steps::{Step, edit, entered_values, steps, updated};
use test_support::oracle::{self, Random};

use crate::support::{CliOutput, run_assess, write_file};

fn read_plans(path: &str) -> Vec<Plan> {
    let text = fs::read_to_string(path).unwrap();
    let texts = plans::decode(&text).map_or(vec![text], |(_, texts)| texts);
    let mut plans: Vec<Plan> = texts.iter().map(|text| document::decode(text).unwrap()).collect();
    plans.sort_by_key(|plan| plan.name.clone());
    plans
}

/// Asserts that each cluster and entered value is still there, or that the output names it.
fn assert_accounted_for(before: &[Plan], after: &[Plan], output: &CliOutput, context: &str) {
    let text = output.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    let has_ceased =
        |name: &str| text.contains(&format!("Updated {name}: The cluster has ceased to exist."));
    let continues =
        |old: &str, new: &str| old == new || text.contains(&format!("name” ({old} → {new})"));
    for plan in before {
        let is_kept = after.iter().any(|later| continues(&plan.name, &later.name));
        assert!(is_kept || has_ceased(&plan.name), "{context}: {} is gone: {output:?}", plan.name);
    }
    let removals = text.split("Removed ").skip(1).map(|rest| rest.split('.').next().unwrap());
    let removals: Vec<&str> = removals.collect();
    let kept = entered_values(after);
    for ((cluster, name), value) in entered_values(before) {
        let is_kept =
            kept.iter().any(|((_, owner), later)| continues(&name, owner) && *later == value);
        let is_removed =
            removals.iter().any(|names| names.contains(&name) || names.ends_with(" more"));
        let is_reported = is_removed || name == cluster && has_ceased(&cluster);
        assert!(is_kept || is_reported, "{context}: {name} lost {value}: {output:?}");
    }
}

/// Runs one sequence, and returns the exit status of each command.
fn run_sequence(seed: u64) -> Vec<i32> {
    let (first, steps) = steps(seed);
    let (fleet, export) = (write_file("sequence.json", ""), write_file("sequence.csv", &first));
    assert_eq!(run_assess(&[&export, "--save", &fleet], "").status, 0);
    let (mut random, mut statuses) = (Random::new(!seed), Vec::new());
    for (number, step) in steps.into_iter().enumerate() {
        let (mut before, context) = (read_plans(&fleet), format!("seed {seed}, step {number}"));
        let (text, is_complete) = match step {
            Step::Import { text, is_complete } => (text, is_complete),
            Step::Edit { cluster, choice } => {
                let position = cluster % before.len();
                edit(&mut before[position], choice);
                let texts = before.iter().map(document::encode_compact).collect();
                fs::write(&fleet, plans::encode(plans::Kind::Fleet, texts)).unwrap();
                continue;
            }
        };
        fs::write(&export, &text).unwrap();
        let stored = fs::read(&fleet).unwrap();
        let (arguments, is_confirmed): (&[&str], _) = match random.below(8) {
            0 => (&[&export, "--save", &fleet], false),
            1 => (&[&fleet, &export, "--save", &export], false),
            2 | 3 => (&[&fleet, &export, "--save", &fleet], false),
            _ => (&[&fleet, &export, "--save", &fleet, "--confirm-update"], true),
        };
        let output = run_assess(arguments, "");
        assert_eq!(fs::read_to_string(&export).unwrap(), text, "{context}");
        assert!(output.status != 2 || fs::read(&fleet).unwrap() == stored, "{context}: {output:?}");
        let after = read_plans(&fleet);
        assert_accounted_for(&before, &after, &output, &context);
        if is_confirmed {
            let expected = updated(&before, &text);
            assert_eq!(output.status == 0, expected.is_some(), "{context}: {output:?}");
            assert_eq!(after, expected.unwrap_or(before), "{context}");
        }
        if is_confirmed && is_complete {
            assert_matches_export(&after, &text, &context);
        }
        statuses.push(output.status);
    }
    statuses
}

/// Asserts that each cluster of an export has a plan with exactly its hosts and VMs.
fn assert_matches_export(plans: &[Plan], export: &str, context: &str) {
    let members = |plan: &Plan| {
        let hosts = plan.hosts.iter().map(|host| host.name.clone());
        let vms = plan.vms.iter().map(|vm| format!("{} on {:?}", vm.name, vm.current_hosts));
        hosts.chain(vms).collect::<std::collections::BTreeSet<_>>()
    };
    for real in updated(&[], export).unwrap() {
        assert!(
            plans.iter().any(|plan| members(plan) == members(&real)),
            "{context}: {}",
            real.name
        );
    }
}

#[test]
fn no_sequence_of_updates_loses_a_value_or_saves_after_an_error() {
    let statuses: Vec<i32> = oracle::quarter(oracle::cases(160)).flat_map(run_sequence).collect();
    let count = |status| statuses.iter().filter(|found| **found == status).count();
    assert!(count(0) > statuses.len() / 4 && count(2) > statuses.len() / 8, "{statuses:?}");
}
