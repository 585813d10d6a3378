//! The text that describes recommended moves.

use headroom_analysis::advice::moves::fewest_moves;
use headroom_model::model::{FailureUnit, Plan, PlatformId, StorageKind};
use headroom_model::settings::Effort;
use headroom_text::report::moves::{MovesText, moves};

use test_support::simple::{assessment, simple_plan};

fn moves_text(plan: &Plan) -> MovesText {
    let results = assessment(plan);
    let (cluster, planned) = (&results.cluster, &results.best_case.planned);
    let advice = fewest_moves(cluster, planned, &results.migration, Effort::THOROUGH);
    moves(cluster, &advice)
}

/// Two VMs with an anti-affinity rule share a host. The cluster already tolerates any host failure.
#[test]
fn headline_mentions_rules_when_moves_only_fix_a_rule() {
    let mut plan = simple_plan(&[64; 3], &[(8, 0), (8, 0)]);
    assert_eq!(
        moves_text(&plan).headline,
        "No moves are needed, because all VMs fit after the failure of any 1 host."
    );
    plan.policy.anti_affinity_is_hard = Some(true);
    for vm in &mut plan.vms {
        vm.anti_affinity = Some("apart".to_owned());
    }
    assert_eq!(assessment(&plan).tolerated(), Some(1));
    assert_eq!(
        moves_text(&plan).headline,
        "After 1 move, all rules are met and all VMs fit after the failure of any 1 host."
    );
}

/// Two VMs must not share a site, but only one site remains after a failure. The location of the
/// vSAN witness cannot change that.
#[test]
fn infeasible_result_omits_the_witness_condition() {
    let mut plan = simple_plan(&[64; 2], &[(8, 0), (8, 1)]);
    plan.platform = PlatformId::Vsphere8;
    plan.storage.kind = Some(StorageKind::VsanOriginal);
    plan.storage.apart = Some(FailureUnit::Site);
    plan.policy.failure_unit = Some(FailureUnit::Site);
    for (index, host) in plan.hosts.iter_mut().enumerate() {
        host.site = Some(format!("site{index}"));
    }
    let safe = moves_text(&plan).headline;
    assert!(safe.contains("That applies only if the witness"), "{safe}");
    plan.policy.anti_affinity_is_hard = Some(true);
    for vm in &mut plan.vms {
        vm.anti_affinity = Some("apart".to_owned());
        vm.anti_affinity_by = FailureUnit::Site;
    }
    let refuted = moves_text(&plan).headline;
    assert!(refuted.starts_with("Moving VMs does not help."), "{refuted}");
    assert!(!refuted.contains("only if"), "{refuted}");
}
