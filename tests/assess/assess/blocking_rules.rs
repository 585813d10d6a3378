//! Identification of the rules that make a plan unsafe.

use headroom_assess::assess::blocking_rules::{BlockingRules, VmRule};
use headroom_model::model::HostState;

use test_support::simple::{assessment, simple_plan};

/// If h0 fails, v0 could restart only on h1. Both its possible owners and its anti-affinity rule
/// forbid that.
#[test]
fn rules_that_block_the_same_restart_are_reported_together() {
    let mut plan = simple_plan(&[16, 16], &[(8, 0), (1, 1)]);
    plan.policy.anti_affinity_is_hard = Some(true);
    for vm in &mut plan.vms {
        vm.anti_affinity = Some("apart".to_owned());
    }
    plan.vms[0].possible_owners = vec!["h0".to_owned()];
    assert_eq!(
        assessment(&plan).blame_for_loss,
        BlockingRules {
            rules: vec![
                VmRule::AntiAffinity("apart".to_owned()),
                VmRule::PossibleOwners(vec!["h0".to_owned()]),
            ],
            together: true,
        }
    );
}

/// Two rules keep v0 on h0. A third applies to other VMs, so removing it does not help.
#[test]
fn irrelevant_rules_are_not_reported() {
    let mut plan = simple_plan(&[16, 16, 16], &[(8, 0), (1, 1), (1, 2)]);
    plan.policy.anti_affinity_is_hard = Some(true);
    for vm in &mut plan.vms[1..] {
        vm.anti_affinity = Some("apart".to_owned());
    }
    plan.vms[0].possible_owners = vec!["h0".to_owned()];
    plan.vms[0].copies_on = vec!["h0".to_owned()];
    let blame = assessment(&plan).assessment.blame_for_loss;
    assert!(blame.together);
    let owners = VmRule::PossibleOwners(vec!["h0".to_owned()]);
    assert!(
        blame.rules == [VmRule::CopiesOn, owners.clone()]
            || blame.rules == [owners, VmRule::CopiesOn],
        "{blame:?}"
    );
}

/// v0 is bound to a host in maintenance and stays down. Even without that rule, its affinity
/// partner v1 would use the capacity that v2 needs after h0 fails.
#[test]
fn rule_is_not_reported_if_removing_it_does_not_help() {
    let mut plan = simple_plan(&[8, 8, 8], &[(1, 2), (6, 1), (3, 0)]);
    plan.hosts[2].state = HostState::Maintenance;
    plan.vms[0].host_bound = true;
    for vm in &mut plan.vms[..2] {
        vm.affinity = Some("together".to_owned());
    }
    assert_eq!(assessment(&plan).blame_for_loss, BlockingRules::default());
}
