//! Tests of `survival::quorum::votes`.

use headroom_model::model::{QuorumRule, Witness};
use headroom_solver::survival::quorum::votes::{LostVotes, Voting};

fn voting(rule: QuorumRule, hosts: u32, witness: Witness) -> Voting {
    Voting { hosts, rule, witness, witness_always_votes: false }
}

/// Whether one failure, two sequential failures and two simultaneous failures are survived. Where
/// Microsoft's table has an even chance, they are not.
fn table_row(voting: Voting) -> [bool; 3] {
    let survives = |already_lost, newly_lost| {
        voting.survives(LostVotes::from_hosts(already_lost), LostVotes::from_hosts(newly_lost))
    };
    [survives(0, 1), survives(0, 1) && survives(1, 1), survives(0, 2)]
}

#[test]
fn cluster_quorum_matches_microsoft_table() {
    let table = [
        (2, Witness::None, [false, false, false]),
        (2, Witness::Disk, [true, false, false]),
        (3, Witness::None, [true, false, false]),
        (3, Witness::Cloud, [true, true, false]),
        (4, Witness::None, [true, true, false]),
        (4, Witness::FileShare, [true, true, true]),
    ];
    for (hosts, witness, expected) in table {
        let actual = table_row(voting(QuorumRule::Dynamic, hosts, witness));
        assert_eq!(actual, expected, "{hosts} hosts, {witness:?}");
    }
    for hosts in 5..=64 {
        for witness in [Witness::None, Witness::Disk] {
            let actual = table_row(voting(QuorumRule::Dynamic, hosts, witness));
            assert_eq!(actual, [true; 3], "{hosts} hosts, {witness:?}");
        }
    }
}

#[test]
fn pool_quorum_matches_microsoft_table() {
    // The pool by itself uses static quorum.
    let table = [
        (2, Witness::None, [false, false, false]),
        (2, Witness::Disk, [true, false, false]),
        (3, Witness::None, [true, false, false]),
        (3, Witness::Disk, [true, false, false]),
        (4, Witness::None, [true, false, false]),
        (4, Witness::Disk, [true; 3]),
        (5, Witness::None, [true; 3]),
        (6, Witness::Disk, [true; 3]),
    ];
    for (hosts, witness, expected) in table {
        let pool = voting(QuorumRule::DynamicWithPool, hosts, witness).for_pool();
        assert_eq!(table_row(pool), expected, "{hosts} hosts, {witness:?}");
        // The combined rule survives only if both the cluster and the pool do.
        let both = voting(QuorumRule::DynamicWithPool, hosts, witness);
        let cluster = voting(QuorumRule::Dynamic, hosts, witness);
        for (already_lost, newly_lost) in [(0, 1), (1, 1), (0, 2)] {
            let expected = pool
                .survives(LostVotes::from_hosts(already_lost), LostVotes::from_hosts(newly_lost))
                && cluster.survives(
                    LostVotes::from_hosts(already_lost),
                    LostVotes::from_hosts(newly_lost),
                );
            assert_eq!(
                both.survives(
                    LostVotes::from_hosts(already_lost),
                    LostVotes::from_hosts(newly_lost)
                ),
                expected
            );
        }
    }
}

/// The largest number of simultaneous host failures that quorum survives.
fn max_tolerated(voting: Voting) -> u32 {
    let lost = (1..=voting.hosts)
        .take_while(|lost| voting.survives(LostVotes::from_hosts(0), LostVotes::from_hosts(*lost)));
    lost.count() as u32
}

#[test]
fn legacy_modes_tolerate_documented_failure_counts() {
    assert_eq!(max_tolerated(voting(QuorumRule::Majority, 7, Witness::None)), 3);
    let with_disk = voting(QuorumRule::Majority, 6, Witness::Disk);
    assert_eq!(max_tolerated(with_disk), 3);
    assert!(with_disk.survives(LostVotes::from_hosts(0), LostVotes { hosts: 2, witness: true }));
    assert!(!with_disk.survives(LostVotes::from_hosts(0), LostVotes { hosts: 3, witness: true }));
    for hosts in 1..=16u32 {
        let without_witness = voting(QuorumRule::Majority, hosts, Witness::None);
        assert_eq!(max_tolerated(without_witness), hosts.div_ceil(2) - 1);
        let disk_only = voting(QuorumRule::DiskOnly, hosts, Witness::Disk);
        assert_eq!(max_tolerated(disk_only), hosts - 1);
        if hosts.is_multiple_of(2) {
            let with_disk = voting(QuorumRule::Majority, hosts, Witness::Disk);
            assert_eq!(max_tolerated(with_disk), hosts / 2);
        }
    }
}

#[test]
fn corosync_caps_tolerated_failures_in_xen_pool() {
    // The cap is (n − 1) / 2, where n counts the hosts that are not disabled.
    for hosts in 1..=64 {
        let pool = voting(QuorumRule::Majority, hosts, Witness::None);
        assert_eq!(max_tolerated(pool), (hosts - 1) / 2);
    }
}

#[test]
fn quorum_device_votes_depend_on_host_count_parity() {
    assert_eq!(max_tolerated(voting(QuorumRule::Majority, 2, Witness::QuorumDevice)), 1);
    assert_eq!(max_tolerated(voting(QuorumRule::Majority, 4, Witness::QuorumDevice)), 2);
    let odd = voting(QuorumRule::Majority, 3, Witness::QuorumDevice);
    assert_eq!((odd.votes(LostVotes::from_hosts(0)), max_tolerated(odd)), (Some(5), 2));
    // In exchange, quorum is lost if the device fails together with any host.
    assert!(!odd.survives(LostVotes::from_hosts(0), LostVotes { hosts: 1, witness: true }));
}

#[test]
fn dynamic_quorum_shrinks_to_two_hosts_or_to_one_with_witness() {
    for hosts in 2..=64 {
        let without_witness = voting(QuorumRule::Dynamic, hosts, Witness::None);
        let with_disk = voting(QuorumRule::Dynamic, hosts, Witness::Disk);
        let tolerated_sequential = |voting: Voting| {
            (0..hosts)
                .take_while(|n| {
                    voting.survives(LostVotes::from_hosts(*n), LostVotes::from_hosts(1))
                })
                .count()
        };
        assert_eq!(tolerated_sequential(without_witness) as u32, hosts - 2);
        assert_eq!(tolerated_sequential(with_disk) as u32, hosts - 1);
    }
}

#[test]
fn quorum_is_lost_when_static_witness_fails_with_one_of_three_hosts() {
    let dynamic_witness = voting(QuorumRule::Dynamic, 3, Witness::FileShare);
    let static_witness = Voting { witness_always_votes: true, ..dynamic_witness };
    // If the witness votes, it and one of the three hosts have two of the four votes.
    assert!(
        dynamic_witness.survives(LostVotes::from_hosts(0), LostVotes { hosts: 1, witness: true })
    );
    assert!(
        !static_witness.survives(LostVotes::from_hosts(0), LostVotes { hosts: 1, witness: true })
    );
    assert_eq!(max_tolerated(static_witness), 1);
}

#[test]
fn adding_host_or_witness_never_lowers_tolerance() {
    for rule in [QuorumRule::Majority, QuorumRule::Dynamic, QuorumRule::DynamicWithPool] {
        for hosts in 1..=64 {
            let baseline = max_tolerated(voting(rule, hosts, Witness::None));
            assert!(max_tolerated(voting(rule, hosts, Witness::Disk)) >= baseline);
            assert!(max_tolerated(voting(rule, hosts + 1, Witness::None)) >= baseline);
        }
    }
}
