//! The four overcommitment checks of SCVMM, on example clusters from Microsoft KB 3023928 and
//! Ganeti.
//!
//! The expected rows come from two tables:
//!
//! - Hosts: name, available memory, used slots, memory of HA VMs, largest VM.
//! - Checks: name, failed hosts, largest VM, needed, available, passes.

use headroom_analysis::rules::{Agreement, RuleVerdict};
use headroom_model::model::VmOverhead;
use headroom_model::units::Memory;

use super::four_hosts;
use test_support::rules::{evaluate_rule, read_plan_file, tolerating};
use test_support::simple::simple_plan;
use test_support::wording;

/// KB 3023928 with two failures. Hosts A to D have 15, 15, 7 and 13 GiB available, and 7 slots are
/// in use.
///
/// - slot-simple: with 8 GiB slots, the hosts have 3, 3, 1 and 3 (free plus used). The two smallest
///   provide only 4.
/// - slot-full: the slot is the largest VM of the failed pair. Without AB or AD it is 4 GiB, and
///   2 + 5 slots remain. Without AC it is 8 GiB, and 3 + 3 remain.
/// - proof-simple: 16 − 8 = 8 GiB are needed, and 0 + 5 are available.
/// - proof-full: AB needs 12 of 3 + 9 GiB, AC and BC 8 of 7 + 5, AD and BD 8 of 11 + 3, and CD 4 of
///   7 + 7.
#[test]
fn matches_the_published_example() {
    let _wording = wording::snapshot!();
    let result = evaluate_rule(&four_hosts(), "scvmm");
    assert_eq!((result.verdict, result.max_failures), (RuleVerdict::Yes, Some(2)));
    result.assert_lines(&[
        "A and B | 15 GiB | 2 | 8 GiB | 4 GiB",
        "C | 7 GiB | 1 | 8 GiB | 8 GiB",
        "D | 13 GiB | 2 | 4 GiB | 2 GiB",
        "slot-full | A and B | 4 GiB | 7 | 7 | yes",
        "slot-full | A and C | 8 GiB | 7 | 6 | no",
        "slot-full | A and D | 4 GiB | 7 | 7 | yes",
        "slot-full | B and C | 8 GiB | 7 | 6 | no",
        "slot-full | B and D | 4 GiB | 7 | 7 | yes",
        "slot-full | C and D | 8 GiB | 7 | 6 | no",
        "proof-full | A and B | 4 GiB | 12 GiB | 12 GiB | yes",
        "proof-full | A and C | 8 GiB | 8 GiB | 12 GiB | yes",
        "proof-full | A and D | 4 GiB | 8 GiB | 14 GiB | yes",
        "proof-full | B and C | 8 GiB | 8 GiB | 12 GiB | yes",
        "proof-full | B and D | 4 GiB | 8 GiB | 14 GiB | yes",
        "proof-full | C and D | 8 GiB | 4 GiB | 14 GiB | yes",
    ]);
    let lines = result.lines.join("\n");
    wording::check_line(&lines, &["slot-simple", "| 8 GiB | 7 | 4 | no"]);
    wording::check_line(&lines, &["proof-simple", "| 8 GiB | 8 GiB | 5 GiB | no"]);
}

/// One failure leaves 3 + 3 + 1 = 7 slots. The proof check needs 8 − 8 = 0 GiB, with 7 + 5 + 0
/// available.
#[test]
fn one_failure_passes_every_check_of_scvmm() {
    let _wording = wording::snapshot!();
    let result = evaluate_rule(&tolerating(&four_hosts(), 1), "scvmm");
    assert_eq!((result.verdict, result.agreement), (RuleVerdict::Yes, Agreement::Right));
    wording::check_line(&result.lines.join("\n"), &["slot-simple", "| 8 GiB | 7 | 7 | yes"]);
    let checks =
        result.lines.iter().filter(|line| line.contains("slot-") || line.contains("proof-"));
    assert_eq!(checks.filter(|line| line.ends_with("| yes")).count(), 10, "{result:#?}");
}

/// With the overhead, the proof check for two failures no longer passes. The failure of A and B
/// needs 16.25 − 4.0625 = 12.1875 GiB, and C and D have 2.8125 + 8.75 = 11.5625 GiB.
#[test]
fn scvmm_adds_64_mb_to_each_vm() {
    let mut plan = four_hosts();
    plan.policy.vm_overhead = Some(VmOverhead::Formula);
    let result = evaluate_rule(&plan, "scvmm");
    assert_eq!((result.verdict, result.max_failures), (RuleVerdict::No, Some(1)));
    // The table rounds to three decimal places.
    result.assert_lines(&["proof-full | A and B | 4.063 GiB | 12.188 GiB | 11.563 GiB | no"]);
}

/// C runs a single 3,000 MiB VM, and the other hosts have 1,096 MiB free. The formula subtracts the
/// largest VM and would pass with 0 ≤ 0, so this needs a special case.
#[test]
fn proof_check_fails_if_a_lone_vm_fits_nowhere() {
    let mut plan = read_plan_file("tests/scenarios/ganeti-shared-n1-failure/plan.json");
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    let result = evaluate_rule(&plan, "scvmm");
    assert_eq!((result.verdict, result.agreement), (RuleVerdict::No, Agreement::Right));
    result.assert_lines(&["proof-full | C | 2.93 GiB | 0 GiB | 0 GiB | no"]);
}

/// The failure of an empty host displaces no VM.
#[test]
fn an_empty_host_needs_no_slots() {
    let result = evaluate_rule(&simple_plan(&[16; 3], &[(8, 0), (8, 1)]), "scvmm");
    result.assert_lines(&["slot-full | h2 | 0 GiB | 0 | 0 | yes"]);
}
