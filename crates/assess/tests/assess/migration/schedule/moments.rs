//! Checks capacity, quorum and storage at every moment of a schedule by brute force, on small mixed
//! clusters. `HEADROOM_ORACLE_CASES` sets the number of clusters.

use headroom::assess::{Answers, Basis, assess};
use headroom::model::{HostState, Plan};
use headroom::settings::Effort;

use crate::migration::schedule::night;
use crate::migration::schedule::votes::claimed;
use test_support::oracle::sample;
use test_support::oracle::{Case, Oracle, Random, sets_of};
use test_support::replay::night::{Claim, Moment, moments};
use test_support::{data, votes};

/// The case at a moment: who is out takes nothing, who is down plays no part.
fn at(today: &Case, moment: &Moment) -> Case {
    let mut case = today.clone();
    for host in &moment.out {
        case.hosts[host.position()].state = HostState::Maintenance;
    }
    for (vm, host) in case.vms.iter_mut().zip(&moment.runs) {
        vm.home = host.map(|host| host.position()).filter(|_| vm.plays);
        vm.plays = vm.home.is_some();
        vm.leaves = None;
    }
    // Who shares a host moves one after another.
    case.as_it_runs()
}

/// What is false of a claim at a moment; `None`: nothing.
fn flaw(
    plan: &Plan,
    today: &Case,
    answers: &Answers,
    claim: &Claim,
    moment: &Moment,
) -> Option<String> {
    let out: Vec<usize> = moment.out.iter().map(|host| host.position()).collect();
    let has_vms = !answers.cluster.units.is_empty();
    let asks_data = answers.ground.data.is_some();
    let counts_votes = has_vms && today.ground.votes.is_some();
    if claim.goes_on && counts_votes && !votes::go_on(plan, &out, &[]) {
        return Some("no majority".to_owned());
    }
    let failures = claim.may_fail?;
    let mut units = votes::units(plan);
    units
        .iter_mut()
        .for_each(|unit| unit.retain(|host| !out.contains(host)));
    units.retain(|unit| !unit.is_empty());
    // With the last of them nothing is left that a claim could be about.
    if failures as usize >= units.len() {
        return None;
    }
    let losses = sets_of(&units, failures);
    let lost = losses
        .iter()
        .find(|loss| counts_votes && !votes::go_on(plan, &out, loss));
    if let Some(loss) = lost {
        return Some(format!("the votes do not survive {loss:?}"));
    }
    if asks_data && !data::survive(plan, &out, failures).0 {
        return Some(format!("the data do not survive {failures}"));
    }
    let case = at(today, moment);
    let is_left = Oracle::of(&case).survived(failures).len();
    (is_left > 0 && !Oracle::of(&case).all_survive(failures))
        .then(|| format!("no room after {failures}: {case:?}"))
}

#[test]
fn a_night_is_as_safe_as_it_claims_at_every_moment() {
    let (mut nights, mut tested, mut claimed_some) = (0u64, 0u64, 0u64);
    for seed in sample(1_500) {
        let mut random = Random::new(seed ^ 0x0009_1647);
        let written = Case::with_all_fields(&mut random, true).one_by_one();
        let plan = written.plan();
        let Some(answers) = assess(&plan, Effort::INTERACTIVE).answers else {
            continue;
        };
        if answers.basis == Basis::Planned || answers.placement.0.contains(&None) {
            continue;
        }
        let today = written.in_force().as_it_runs();
        let night = night(&plan, &answers);
        nights += 1;
        for claim in claimed(&night) {
            let (cluster, placement) = (&answers.cluster, &answers.placement);
            let moments = moments(cluster, placement, &night.schedule, claim.wave);
            for moment in moments.iter().filter(|moment| !moment.out.is_empty()) {
                tested += 1;
                claimed_some += u64::from(claim.may_fail > Some(0));
                let flaw = flaw(&plan, &today, &answers, &claim, moment);
                assert!(
                    flaw.is_none(),
                    "seed {seed}: while {:?} are out, {claim:?}: {flaw:?}\n{}\n{:?}",
                    moment.out,
                    votes::brief(&plan),
                    night.schedule.lanes
                );
            }
        }
    }
    println!("{nights} nights, {tested} moments, {claimed_some} with a claim about failures");
    assert!(claimed_some * 20 > tested, "{claimed_some} of {tested}");
}
