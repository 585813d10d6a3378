//! Clusters with recorded results from Ganeti's checker `hcheck`.

use headroom_import::{detect_and_open_each, ganeti};
use headroom_model::settings::Effort;

use super::{cluster_text, codes, open, shared_n1_failure};
use test_support::corpus;
use test_support::full::assess_fully;

/// The cluster of Ganeti's test n1-failure. The instances on four full nodes have their DRBD
/// secondaries on those same nodes, so the empty node does not help.
fn n1_failure() -> String {
    let node = |number: usize| format!("full{number}|256|0|0|4000|2000|16|N|uuid-1|1");
    let instance = |number: usize| {
        let (primary, secondary) = (number % 4, (number + 1) % 4);
        format!("i{number}|128|1000|1|running|Y|full{primary}|full{secondary}|drbd||1")
    };
    let mut nodes: Vec<String> = (0..4).map(node).collect();
    nodes.push("empty|65536|0|65536|4000|4000|16|N|uuid-1|1".to_owned());
    let instances: Vec<String> = (0..8).map(instance).collect();
    cluster_text(
        &nodes.iter().map(String::as_str).collect::<Vec<_>>(),
        &instances.iter().map(String::as_str).collect::<Vec<_>>(),
    )
}

/// `(cluster name, hosts, VMs, warning codes, nodes that cannot be evacuated when they fail)`.
///
/// The last value is GN1_FAIL in `hcheck` of Ganeti 3.0.2, or `None` if nothing runs.
type Expected = (&'static str, u64, u64, &'static [&'static str], Option<u64>);

/// Ganeti's own files, in the corpus.
const FILES: [Expected; 11] = [
    ("common-suffix", 2, 1, &["E3308"], Some(0)),
    ("empty-cluster", 0, 0, &[], None),
    ("hbal-excl-tags", 2, 5, &[], Some(0)),
    ("hspace-tiered", 4, 0, &[], None),
    ("hsqueeze-underutilized", 6, 8, &[], Some(0)),
    ("missing-resources", 2, 0, &["E3305"], Some(0)),
    ("multiple-tags", 6, 3, &["E3205"], Some(0)),
    ("n1-failure", 8, 8, &[], Some(4)),
    ("partly-used", 5, 3, &["E3305"; 5], Some(0)),
    ("shared-n1-failure", 4, 10, &[], Some(1)),
    ("shared-n1-restriction", 4, 8, &[], Some(0)),
];

/// The text of each cluster, with its expected results.
#[track_caller]
fn test_cases() -> Vec<(String, Expected)> {
    let mut cases = vec![
        (n1_failure(), ("four full nodes", 5, 8, &[][..], Some(4))),
        (shared_n1_failure(), ("one large instance", 4, 10, &[], Some(1))),
    ];
    for (name, text) in corpus::files("ganeti") {
        let expected = FILES.into_iter().find(|(file, ..)| *file == name);
        cases.extend(expected.map(|expected| (text, expected)));
    }
    cases
}

#[test]
fn clusters_open_as_hcheck_reads_them() {
    for (text, (name, hosts, vms, warnings, _)) in test_cases() {
        assert!(ganeti::detect(&text), "{name}");
        let opened = open(&text);
        let counts = (opened.plan.host_count(), opened.plan.vm_count());
        assert_eq!(counts, (hosts, vms), "{name}");
        assert_eq!(codes(&opened.problems), warnings, "{name}");
    }
}

#[test]
fn verdicts_agree_with_hcheck() {
    for (text, (name, .., expected_failures)) in test_cases() {
        let Some(expected_failures) = expected_failures else {
            continue;
        };
        // Each node group is a cluster.
        let imported = detect_and_open_each(text.as_bytes()).unwrap();
        let mut failed = 0;
        for cluster in imported.clusters {
            let outcome = assess_fully(&cluster.opened.unwrap().plan, Effort::THOROUGH);
            let mut levels = outcome.assessment.unwrap().levels.into_iter();
            let single_failure = levels.find(|level| level.failures == 1).unwrap();
            assert_eq!(
                single_failure.survived + single_failure.failed,
                single_failure.sets,
                "{name}"
            );
            failed += single_failure.failed;
        }
        assert_eq!(failed, expected_failures, "{name}");
    }
}
