//! Ganeti with DRBD: each instance may go to one other node only.

use headroom::rules::{Agreement, Says};

use test_support::rules::{ask, read};

/// Ganeti's test n1-failure: four full nodes, of which each pair of instances may go to the
/// next only: 4 bad nodes, 8 instances. On shared storage every node can be evacuated.
#[test]
fn drbd_ties_instances_to_full_nodes() {
    let drbd = read("tests/scenarios/ganeti-n1-failure-drbd/plan.json");
    let asked = ask(&drbd, "ganeti-global");
    assert_eq!(
        asked.lines,
        [
            "full1 | 2 | 2",
            "full2 | 2 | 2",
            "full3 | 2 | 2",
            "full4 | 2 | 2"
        ]
    );
    assert_eq!((asked.says, asked.agreement), (Says::No, Agreement::Right));
    let pairs = ask(&drbd, "ganeti-drbd");
    assert_eq!((pairs.says, pairs.agreement), (Says::No, Agreement::Right));
    pairs.has(&["full1, full2, full3 and full4 | 0 GiB | 0.25 GiB | no"]);
    let shared = read("tests/scenarios/ganeti-n1-failure-shared/plan.json");
    let asked = ask(&shared, "ganeti-global");
    assert_eq!((asked.says, asked.agreement), (Says::Yes, Agreement::Right));
}
