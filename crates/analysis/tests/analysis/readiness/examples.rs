//! The failed and unanswered checks of typical clusters.

use headroom_analysis::readiness::{State, readiness};
use headroom_document::document;
use headroom_model::model::Plan;

use test_support::simple::assessment;

/// Reads a plan file, given its path from the repository root.
fn read_plan(path: &str) -> Plan {
    let path = format!("{}/{path}", test_support::ROOT);
    document::decode(&std::fs::read_to_string(path).unwrap()).unwrap()
}

/// (Example name, all failed checks, some of the unanswered checks). `docs/reference/readiness.md` lists the
/// codes.
type Example = (&'static str, &'static [&'static str], &'static [&'static str]);

const EXAMPLES: [Example; 10] = [
    // A single server is not a cluster, so its VMs stay down if it fails.
    ("ten-workloads-on-one-server", &["N1", "N2", "N4"], &["P4"]),
    // The desktops have low priority, so a drain saves their state instead of live-migrating them.
    ("120-servers-on-12-hosts", &["N4"], &["H3", "N3", "P1"]),
    ("sixteen-nodes-2008", &["N2", "N4", "N9"], &["N3", "P6"]),
    ("sixteen-nodes-2008-r2", &[], &["N3", "P6"]),
    ("two-nodes-with-their-own-disks", &[], &["P1", "L4"]),
    ("stretched-over-two-buildings", &[], &["L4", "L6"]),
    ("guests-in-two-clusters", &["S3"], &["L4"]),
    ("guests-beside-a-physical-server", &["S2", "S6"], &["S3"]),
    ("three-nodes-with-ceph", &[], &["P5"]),
    ("nearly-full-pool", &[], &["H4"]),
];

#[test]
fn examples_fail_the_expected_checks() {
    for (name, expected_failed, expected_unanswered) in EXAMPLES {
        let plan = read_plan(&format!("examples/plans/{name}.json"));
        let findings = readiness(&plan, &assessment(&plan));
        let codes = |state: State| -> Vec<&str> {
            let matching = findings.iter().filter(|finding| finding.state == state);
            matching.map(|finding| finding.check.code).collect()
        };
        assert_eq!(codes(State::Missing), expected_failed, "{name}");
        let unanswered = codes(State::NotTold);
        assert!(
            expected_unanswered.iter().all(|code| unanswered.contains(code)),
            "{name}: {unanswered:?}"
        );
    }
}

#[test]
fn drive_letter_limit_applies_only_without_shared_volumes() {
    for (name, has_too_many) in [("sixteen-nodes-2008", true), ("sixteen-nodes-2008-r2", false)] {
        let plan = read_plan(&format!("examples/plans/{name}.json"));
        let problems = headroom_solver::validate::check(&plan).problems;
        let is_reported = problems.iter().any(|problem| problem.code.0 == 2005);
        assert_eq!(is_reported, has_too_many, "{name}: {problems:?}");
    }
}
