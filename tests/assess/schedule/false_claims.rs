//! Deliberately false claims about a schedule, which the checker must reject.

use headroom_model::model::{Plan, PlatformId, QuorumRule, Witness};
use test_support::replay::rolling_update::{FalseClaim, false_claims};

use crate::schedule::quorum::wave_claims;
use crate::schedule::schedule_update;
use test_support::simple::{assessment, simple_plan};
use test_support::sites::{in_site, lightly_loaded, sites};

/// Claims that every wave tolerates one failure, and returns the claims that the checker rejects.
fn check_with_one_failure_claimed(plan: &Plan) -> Vec<FalseClaim> {
    let assessment = assessment(plan);
    let update = schedule_update(plan, &assessment);
    let mut inflated = wave_claims(&update);
    for claim in &mut inflated {
        claim.tolerated_failures = Some(1);
    }
    let (cluster, placement) = (&assessment.cluster, &assessment.placement);
    false_claims(cluster, placement, &update.schedule, &inflated)
}

#[test]
fn the_checker_rejects_false_claims() {
    assert!(!check_with_one_failure_claimed(&lightly_loaded(PlatformId::Proxmox, 3)).is_empty());
    // These hosts are too full to tolerate a failure during a drain.
    let mut full = simple_plan(&[16; 3], &[(10, 0), (10, 1), (1, 2)]);
    full.platform = PlatformId::Vsphere8;
    assert!(!check_with_one_failure_claimed(&full).is_empty());
}

/// Each case loses quorum only because of its specific rule. Disk-only quorum needs no particular
/// number of hosts but does need its disk, and dynamic quorum without a pool would keep enough
/// votes.
#[test]
fn the_checker_applies_disk_only_and_pool_quorum() {
    for (sizes, rule, witness) in [
        (&[2, 2, 2][..], QuorumRule::DiskOnly, Witness::Disk),
        (&[1; 4], QuorumRule::DynamicWithPool, Witness::FileShare),
        (&[1; 4], QuorumRule::DynamicWithPool, Witness::None),
    ] {
        let mut plan = sites(PlatformId::HyperV2022, sizes);
        plan.policy.quorum = Some(rule);
        plan.policy.witness = Some(witness);
        plan.policy.witness_place = in_site(0).filter(|_| witness != Witness::None);
        plan.operations.hosts_at_once = Some(1);
        let rejected = check_with_one_failure_claimed(&plan);
        let is_quorum_lost = |claim: &FalseClaim| matches!(claim, FalseClaim::QuorumLost(..));
        assert!(rejected.iter().any(is_quorum_lost), "{rule:?}, {witness:?}");
    }
}
