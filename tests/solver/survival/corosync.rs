//! Corosync's `two_node` option and per-node votes.

use headroom_model::model::{
    FailureOrder, FailureUnit, HostState, Plan, PlatformId, QuorumRule, Witness, WitnessPlace,
};
use headroom_output::report::{self, Options};
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::Health;
use headroom_solver::survival::quorum::Quorum;
use headroom_solver::validate::check;
use test_support::oracle::{Random, cases, failure_combinations};
use test_support::quorum_oracle::{
    describe_config, fails_with_unit, failure_units, is_initially_up, possible_locations,
};
use test_support::simple::assessment;
use test_support::sites::lightly_loaded;

fn with_votes(votes: &[u32]) -> Plan {
    let mut plan = lightly_loaded(PlatformId::KvmPacemaker, votes.len());
    for (host, votes) in plan.hosts.iter_mut().zip(votes) {
        host.votes = Some(*votes);
    }
    plan
}

fn two_node(platform: PlatformId, hosts: usize) -> Plan {
    let mut plan = lightly_loaded(platform, hosts);
    plan.policy.two_node = Some(true);
    plan
}

fn quorum(plan: &Plan) -> Quorum {
    Quorum::from_cluster(&check(plan).cluster.unwrap())
}

fn corosync_codes(plan: &Plan) -> Vec<u16> {
    let codes = check(plan).problems.into_iter().map(|problem| problem.code.0);
    codes.filter(|code| (1080..1090).contains(code)).collect()
}

#[test]
fn two_node_lets_either_of_two_hosts_fail() {
    let plan = two_node(PlatformId::KvmPacemaker, 2);
    assert_eq!(assessment(&plan).tolerated(), Some(1));
    assert_eq!(corosync_codes(&plan), [0; 0]);
    let tally = quorum(&plan).tally(1).unwrap();
    assert_eq!((tally.left, tally.all, tally.needed()), (1, 2, 1));
    let report = report::assess(&plan, &Options::default());
    let report = serde_json::to_value(report).unwrap();
    assert_eq!(report["answers"]["failoverCapacity"]["quorum"]["needed"], 1);
}

#[test]
fn two_node_is_assumed_only_for_a_pacemaker_pair_without_quorum_settings() {
    use headroom_assess::assess::checks::CheckState::{Assumed, Fail, Pass};
    for (platform, two_node, witness, expected) in [
        (PlatformId::KvmPacemaker, None, None, Assumed),
        (PlatformId::KvmPacemaker, Some(true), None, Pass),
        (PlatformId::KvmPacemaker, Some(false), None, Fail),
        (PlatformId::KvmPacemaker, None, Some(Witness::None), Fail),
        (PlatformId::Proxmox, None, None, Fail),
    ] {
        let mut plan = lightly_loaded(platform, 2);
        (plan.policy.two_node, plan.policy.witness) = (two_node, witness);
        assert_eq!(
            assessment(&plan).summary().state(headroom_model::model::CheckKind::Quorum),
            expected
        );
    }
}

#[test]
fn two_node_is_suggested_only_for_two_pacemaker_hosts() {
    let suggests = |plan: &Plan| {
        let assessment = assessment(plan);
        let text = headroom_text::report::verdict(assessment.capacity_only());
        format!("{text:?}").contains("two_node")
    };
    let mut pair = lightly_loaded(PlatformId::KvmPacemaker, 2);
    pair.policy.two_node = Some(false);
    assert!(suggests(&pair));
    assert!(!suggests(&lightly_loaded(PlatformId::Proxmox, 2)));
    let mut three_hosts = lightly_loaded(PlatformId::KvmPacemaker, 3);
    three_hosts.policy.tolerate = Some(2);
    assert!(!suggests(&three_hosts));
}

#[test]
fn two_node_is_ignored_where_corosync_would_not_use_it() {
    let mut with_device = two_node(PlatformId::KvmPacemaker, 2);
    with_device.policy.witness = Some(Witness::QuorumDevice);
    let mut windows = two_node(PlatformId::HyperV2008R2, 2);
    windows.policy.witness = Some(Witness::None);
    for mut plan in [two_node(PlatformId::KvmPacemaker, 4), with_device, windows] {
        assert_eq!(corosync_codes(&plan), [1084]);
        let with_option = (quorum(&plan).tolerated_failures(), quorum(&plan).needed_now());
        plan.policy.two_node = None;
        assert_eq!(with_option, (quorum(&plan).tolerated_failures(), quorum(&plan).needed_now()));
    }
    assert_eq!(corosync_codes(&two_node(PlatformId::Proxmox, 2)), [1085]);
}

#[test]
fn a_host_with_half_of_the_votes_must_not_fail() {
    let quorum = quorum(&with_votes(&[2, 1, 1]));
    assert_eq!((quorum.votes_now(), quorum.needed_now()), (Some(4), Some(3)));
    let survives = [0, 1, 2].map(|host| quorum.survives_host_failure(HostIndex(host)));
    assert_eq!(survives, [false, true, true]);
    assert_eq!((quorum.tolerated_failures(), quorum.hosts_for(1)), (Some(0), Some(4)));
}

#[test]
fn votes_are_validated() {
    assert_eq!(corosync_codes(&with_votes(&[2, 1, 0])), [0; 0]);
    assert_eq!(corosync_codes(&with_votes(&[u32::MAX, 1])), [1080]);
    assert_eq!(corosync_codes(&with_votes(&[0, 0])), [1082]);
    let mut plan = with_votes(&[2, 1, 1]);
    plan.policy.witness = Some(Witness::QuorumDevice);
    assert_eq!(corosync_codes(&plan), [1083]);
    plan.policy.witness = None;
    plan.policy.quorum = Some(QuorumRule::Dynamic);
    assert_eq!(corosync_codes(&plan), [1081]);
    assert_eq!(quorum(&plan).votes_now(), Some(3));
}

/// Two to six hosts with random votes, racks, states and quorum options.
fn random_plan(random: &mut Random) -> Plan {
    let hosts = 2 + random.below(5);
    let mut votes: Vec<u32> = (0..hosts).map(|_| random.below(4) as u32).collect();
    votes[0] = 1 + random.below(3) as u32;
    let mut plan = with_votes(&votes);
    for host in &mut plan.hosts {
        host.fault_domain = random.chance(60).then(|| format!("rack{}", random.below(3)));
    }
    for host in &mut plan.hosts[1..] {
        host.state = match random.below(10) {
            0 => HostState::Offline,
            1 => HostState::Maintenance,
            _ => HostState::InService,
        };
    }
    let policy = &mut plan.policy;
    policy.two_node = Some(random.chance(50));
    policy.failure_unit =
        Some([FailureUnit::Host, FailureUnit::FaultDomain][random.below(2) as usize]);
    policy.failure_order = random.chance(30).then_some(FailureOrder::OneAfterAnother);
    policy.witness = random.chance(50).then_some(Witness::QuorumDevice);
    policy.witness_place = match random.below(4) {
        0 => None,
        1 => Some(WitnessPlace::Elsewhere),
        2 => Some(WitnessPlace::FaultDomain(format!("rack{}", random.below(3)))),
        _ => Some(WitnessPlace::FaultDomain(format!("h{}", random.below(hosts)))),
    };
    plan
}

/// The votes beyond the quorum after these units fail, in the worst location of the quorum device.
/// Follows `calculate_quorum` of votequorum, and shares no code with the solver.
fn spare_votes(plan: &Plan, failed: &[Vec<usize>]) -> i64 {
    let votes = |index: usize| i64::from(plan.hosts[index].votes.unwrap());
    let hosts = 0..plan.hosts.len();
    let device_votes = match plan.policy.witness {
        None => 0,
        Some(_) if hosts.len() % 2 == 1 && hosts.clone().all(|index| votes(index) == 1) => {
            hosts.len() as i64 - 1
        }
        Some(_) => 1,
    };
    let expected = hosts.clone().map(votes).sum::<i64>() + device_votes;
    let is_two_node = plan.policy.two_node == Some(true) && hosts.len() == 2 && device_votes == 0;
    let needed = if is_two_node { 1 } else { (expected + 2) / 2 };
    let is_up = |index: &usize| {
        plan.hosts[*index].state != HostState::Offline && !failed.concat().contains(index)
    };
    let remaining: i64 = hosts.filter(is_up).map(votes).sum();
    let sites = possible_locations(plan, plan.policy.witness_place.as_ref());
    let has_device = sites.iter().all(|site| {
        is_initially_up(plan, site) && !failed.iter().any(|unit| fails_with_unit(plan, site, unit))
    });
    remaining + i64::from(has_device) * device_votes - needed
}

#[test]
fn quorum_agrees_with_counting_every_failure_set() {
    let mut outcome_counts = [0; 2];
    for seed in cases(3_000) {
        let plan = random_plan(&mut Random::new(seed));
        let (quorum, units) = (quorum(&plan), failure_units(&plan));
        let votes: Vec<_> = plan.hosts.iter().map(|host| host.votes).collect();
        let context = format!("seed {seed}: {votes:?} {}", describe_config(&plan));
        for failures in 0..units.len() as u32 {
            let sets = failure_combinations(&units, failures);
            let worst = sets.iter().map(|set| spare_votes(&plan, set)).min().unwrap();
            outcome_counts[usize::from(worst >= 0)] += 1;
            let has_quorum = quorum.after(failures) == Health::Kept;
            assert_eq!(has_quorum, worst >= 0, "{failures} failures, {context}");
            let tally = quorum.tally(failures);
            let spare = tally.map(|tally| i64::from(tally.left) - i64::from(tally.needed()));
            assert_eq!(spare, (worst >= 0).then_some(worst), "{failures} failures, {context}");
            for set in sets {
                let failed: Vec<_> =
                    set.concat().iter().map(|index| HostIndex(*index as u32)).collect();
                let has_quorum = quorum.after_failure_of(&[], &failed) == Health::Kept;
                assert_eq!(has_quorum, spare_votes(&plan, &set) >= 0, "{set:?}, {context}");
            }
        }
    }
    assert!(outcome_counts[0] > 0 && outcome_counts[1] > 0, "{outcome_counts:?}");
}
