//! VMs that must share a site: clusters whose answers are known by hand.

use headroom::assess::assess;
use headroom::assess::blocking_rules::VmRule;
use headroom::base::problem::Code;
use headroom::cluster::{HostIndex, UnitIndex};
use headroom::model::{FailureUnit, Plan};
use headroom::placement::Answer;
use headroom::settings::Effort;
use headroom::survival::Verdict;

use test_support::plain::{answers, plain};
use test_support::wording;

/// Two hosts of 16 GiB in site a, two larger ones in b. Two VMs of so many GiB on these hosts share a site.
fn together(gib: u64, hosts: [usize; 2]) -> Plan {
    let mut plan = plain(&[16, 16, 64, 64], &hosts.map(|host| (gib, host)));
    plan.policy.tolerate = Some(1);
    for (host, site) in plan.hosts.iter_mut().zip(["a", "a", "b", "b"]) {
        host.site = Some(site.to_owned());
    }
    for vm in &mut plan.vms {
        vm.affinity = Some("pair".to_owned());
        vm.affinity_by = FailureUnit::Site;
    }
    plan
}

fn codes(plan: &Plan) -> Vec<Code> {
    let problems = assess(plan, Effort::INTERACTIVE).problems;
    problems.iter().map(|problem| problem.code).collect()
}

/// Of two VMs of 10 GiB one host of 16 holds one, although site b is empty.
#[test]
fn who_shares_a_site_restarts_in_it() {
    assert_eq!(
        answers(&together(8, [0, 1])).levels[1].verdict,
        Verdict::Survives
    );
    let tight = answers(&together(10, [0, 1]));
    assert_eq!(tight.levels[1].verdict, Verdict::Fails);
    assert_eq!(
        tight.blame_for_loss.rules,
        [VmRule::Affinity("pair".to_owned())]
    );
    assert!(matches!(tight.planned, Answer::Impossible(_)));
    // In site b there is room for both.
    assert_eq!(
        answers(&together(10, [2, 3])).levels[1].verdict,
        Verdict::Survives
    );
    // Nobody says where they run: where most memory is.
    let mut silent = together(10, [0, 1]);
    silent
        .vms
        .iter_mut()
        .for_each(|vm| vm.current_hosts.clear());
    let known = answers(&silent);
    assert_eq!(known.levels[1].verdict, Verdict::Survives);
    let hosts = known.placement.0.iter().flatten();
    assert!(hosts.into_iter().all(|host| host.position() >= 2));
}

/// When a site fails, all of them restart in the other one, if that has room for all: here 16 GiB go to 128 free
/// ones, and 80 GiB to the 32 of site a not.
#[test]
fn who_shares_a_site_leaves_it_together_when_it_fails() {
    let level = |gib, hosts, fails: FailureUnit, failures: usize| {
        let mut plan = together(gib, hosts);
        plan.policy.failure_unit = Some(fails);
        answers(&plan).levels[failures].verdict
    };
    let site = FailureUnit::Site;
    assert_eq!(level(8, [0, 1], site, 1), Verdict::Survives);
    assert_eq!(level(40, [2, 3], site, 1), Verdict::Fails);
    // Two hosts are all of site a; while one of them is left, the VMs of the other restart there.
    let mut plan = together(8, [0, 1]);
    plan.policy.tolerate = Some(2);
    assert_eq!(answers(&plan).levels[2].verdict, Verdict::Survives);
    let lost = answers(&plan).fail(&[HostIndex(0)], Effort::INTERACTIVE);
    assert_eq!(lost.restarts, [(UnitIndex(0), HostIndex(1))]);
    let both = answers(&plan).fail(&[HostIndex(0), HostIndex(1)], Effort::INTERACTIVE);
    assert!(both.restarts.iter().all(|(_, host)| host.0 >= 2) && both.restarts.len() == 2);
}

/// On two hosts of one site both rules hold; in one site and in two none can.
#[test]
fn together_in_a_site_and_apart_on_hosts_is_no_contradiction() {
    let mut plan = together(8, [2, 3]);
    for vm in &mut plan.vms {
        vm.anti_affinity = Some("nodes".to_owned());
    }
    assert!(!codes(&plan).contains(&Code(1019)));
    for vm in &mut plan.vms {
        vm.anti_affinity_by = FailureUnit::Site;
    }
    assert!(codes(&plan).contains(&Code(1019)));
}

/// Two run in b and one in a: that one has to move.
#[test]
fn who_runs_apart_from_most_has_to_join_them() {
    let _wording = wording::snapshot!();
    let mut plan = together(8, [2, 0]);
    let mut third = plan.vms[0].clone();
    third.name = "v2".to_owned();
    plan.vms.push(third);
    let problems = assess(&plan, Effort::INTERACTIVE).problems;
    let said = problems.iter().find(|problem| problem.code == Code(1023));
    wording::check(&said.unwrap().cause, &["v1", "h0", "pair"]);
    plan.vms[1].affinity_by = FailureUnit::FaultDomain;
    assert!(codes(&plan).contains(&Code(1049)));
}
