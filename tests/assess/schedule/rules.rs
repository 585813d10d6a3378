//! Waves keep named placement rules.

use headroom_model::model::{PlacementRule, RuleKind};
use test_support::simple::{assessment, simple_plan};

use super::schedule_update;

#[test]
fn a_drained_pair_with_soft_affinity_stays_together() {
    let mut plan = simple_plan(&[64; 5], &[(8, 0), (8, 0), (8, 1), (8, 2), (8, 3), (8, 4)]);
    plan.rules.push(PlacementRule {
        name: "pair".to_owned(),
        kind: RuleKind::Affinity,
        hard: Some(false),
        ..PlacementRule::default()
    });
    for vm in &mut plan.vms[..2] {
        vm.rules.push("pair".to_owned());
    }
    let assessment = assessment(&plan);
    let (cluster, update) = (&assessment.cluster, schedule_update(&plan, &assessment));
    assert!(update.waves.len() > 1);
    for wave in &update.waves {
        assert!(cluster.soft_affinity[0].is_satisfied(cluster, &wave.placement), "{wave:?}");
    }
}
