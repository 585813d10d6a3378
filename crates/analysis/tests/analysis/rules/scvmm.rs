//! The four checks of SCVMM, on the clusters of Microsoft KB 3023928 and of Ganeti.

use headroom::rules::{Agreement, RuleOptions, Says};
use headroom::units::Memory;

use super::four_hosts;
use test_support::plain::plain;
use test_support::rules::{ask, ask_with, read, tolerating};
use test_support::wording;

/// KB 3023928, R = 2. Available 15, 15, 7, 13. By slots of 8: 1 + 2, 1 + 2, 0 + 1, 1 + 2, of
/// which the two smallest are 4 of 7. By sets: of AB slot 4, C 1 + 1 and D 3 + 2; of AC slot 8,
/// 3 + 3; of AD slot 4, B 3 + 2 and C 1 + 1. Proofs: 16 − 8 = 8 of 0 + 5; AB 12 of 3 + 9,
/// AC and BC 8 of 7 + 5, AD and BD 8 of 11 + 3, CD 4 of 7 + 7.
#[test]
fn the_four_checks_of_scvmm() {
    let _wording = wording::snapshot!();
    let asked = ask(&four_hosts(), "scvmm");
    assert_eq!((asked.says, asked.largest), (Says::Yes, Some(2)));
    asked.has(&[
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
    let lines = asked.lines.join("\n");
    wording::check_line(&lines, &["slot-simple", "| 8 GiB | 7 | 4 | no"]);
    wording::check_line(&lines, &["proof-simple", "| 8 GiB | 8 GiB | 5 GiB | no"]);
}

/// One failure passes all four: 3 + 3 + 1 = 7 by slots, and 8 − 8 = 0 of 7 + 5 + 0 by proof.
#[test]
fn one_failure_passes_every_check_of_scvmm() {
    let _wording = wording::snapshot!();
    let asked = ask(&tolerating(&four_hosts(), 1), "scvmm");
    assert_eq!((asked.says, asked.agreement), (Says::Yes, Agreement::Right));
    wording::check_line(
        &asked.lines.join("\n"),
        &["slot-simple", "| 8 GiB | 7 | 7 | yes"],
    );
    let checks = asked
        .lines
        .iter()
        .filter(|line| line.contains("slot-") || line.contains("proof-"));
    assert_eq!(
        checks.filter(|line| line.ends_with("| yes")).count(),
        10,
        "{asked:#?}"
    );
}

/// The 64 MB that SCVMM adds to each VM take the proof for two failures away: AB orphan
/// 16.25 − 4.0625 = 12.1875, and C and D have 2.8125 + 8.75 = 11.5625.
#[test]
fn scvmm_adds_64_mb_to_each_vm() {
    let options = RuleOptions {
        scvmm_overhead: Some(Memory::from_mib(64)),
        ..RuleOptions::default()
    };
    let asked = ask_with(&four_hosts(), "scvmm", options);
    assert_eq!((asked.says, asked.largest), (Says::No, Some(1)));
    // 12.1875 and 11.5625, three digits after the point.
    asked.has(&["proof-full | A and B | 4.063 GiB | 12.188 GiB | 11.563 GiB | no"]);
}

/// Without the special case a single VM of which nothing else is orphaned would pass: C has
/// 3000 and the others 1096 free, so 3000 − 3000 = 0 of 0 additional memory.
#[test]
fn scvmm_does_not_prove_what_nobody_can_take() {
    let plan = read("tests/scenarios/ganeti-shared-n1-failure/plan.json");
    let options = RuleOptions {
        scvmm_overhead: Some(Memory::ZERO),
        ..RuleOptions::default()
    };
    let asked = ask_with(&plan, "scvmm", options);
    assert_eq!((asked.says, asked.agreement), (Says::No, Agreement::Right));
    asked.has(&["proof-full | C | 2.93 GiB | 0 GiB | 0 GiB | no"]);
}

/// With an empty host no VM is lost, and no slot is needed.
#[test]
fn an_empty_host_needs_no_slots() {
    let asked = ask(&plain(&[16; 3], &[(8, 0), (8, 1)]), "scvmm");
    asked.has(&["slot-full | h2 | 0 GiB | 0 | 0 | yes"]);
}
