//! Tests that advice is sufficient when the plan is assessed again, and related edge cases of rules
//! and storage.

use headroom_analysis::advice::moves::{Advice, fewest_moves};
use headroom_migration::{Obstacle, migration_times};
use headroom_model::model::{Plan, Protection, StorageKind};
use headroom_model::settings::Effort;
use headroom_solver::survival::Verdict;
use headroom_solver::survival::storage::StorageModel;
use headroom_text::report;

use test_support::full::{FullAssessment, assess_fully};
use test_support::oracle::Random;
use test_support::simple::simple_plan;
use test_support::wording;

fn assessment(plan: &Plan) -> FullAssessment {
    assess_fully(plan, Effort::THOROUGH).assessment.unwrap()
}

/// Once the moves reunite a split affinity group, its VMs must restart together.
#[test]
fn advised_moves_make_cluster_safe_with_split_affinity_groups() {
    let (mut moved_count, mut reunited_count) = (0, 0);
    for seed in test_support::oracle::rotating(2_000) {
        let mut random = Random::new(seed ^ 0xa9a1);
        let hosts: Vec<u64> = (0..3).map(|_| 10 + random.below(8)).collect();
        let vms: Vec<(u64, usize)> = (0..4 + random.below(3))
            .map(|_| (2 + random.below(5), random.below(3) as usize))
            .collect();
        let mut plan = simple_plan(&hosts, &vms);
        for vm in plan.vms.iter_mut().take(2) {
            vm.affinity = Some("pair".to_owned());
        }
        let before = assessment(&plan);
        let advice = fewest_moves(
            &before.cluster,
            &before.best_placement.planned,
            &before.migration,
            Effort::THOROUGH,
        );
        let Advice::Moves(moves) = advice else {
            continue;
        };
        if !moves.stuck.is_empty() {
            continue;
        }
        let final_placement = moves.leads_to(&before.cluster);
        for vm in &before.cluster.vms {
            let host = vm.unit.and_then(|unit| final_placement.host_of(unit)).unwrap();
            plan.vms[vm.group].current_hosts = vec![before.cluster.host_name(host)];
        }
        let after = assessment(&plan);
        assert_eq!(after.levels[1].verdict, Verdict::Survives, "seed {seed}: {plan:?}");
        moved_count += 1;
        reunited_count +=
            u32::from(!before.cluster.apart.is_empty() && after.cluster.apart.is_empty());
    }
    println!("{moved_count} clusters with moves, in {reunited_count} a group came together");
    assert!(moved_count > 300 && reunited_count > 40, "{moved_count}, {reunited_count}");
}

/// v0 runs on h0, but its only possible owner is h1. It can restart there, but once it has moved
/// there, it cannot survive the failure of h1.
#[test]
fn current_placement_can_survive_when_no_compliant_placement_does() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[12, 12, 12], &[(5, 0), (5, 1), (5, 2)]);
    plan.vms[0].possible_owners = vec!["h1".to_owned()];
    let result = assessment(&plan);
    assert_eq!(result.levels[1].verdict, Verdict::Survives);
    let basis = report::placement::basis(&result.cluster, result.basis);
    wording::record(&basis);
    let headroom_solver::placement::Answer::Impossible(refutation) = &result.best_placement.planned
    else {
        panic!("{:?}", result.best_placement.planned);
    };
    let explanation = report::refutation(&result.cluster, refutation, 1);
    wording::record(&explanation);
}

/// Storage on the hosts is lost with the last host.
#[test]
fn host_storage_never_survives_failure_of_all_hosts() {
    for host_count in 2..6 {
        let mut plan = simple_plan(&vec![16; host_count], &[(2, 0)]);
        plan.storage.kind = Some(StorageKind::StorageSpacesDirect);
        plan.storage.drives = Some(4);
        plan.storage.protection = Some(Protection::TwoCopies);
        for is_sequential in [false, true] {
            let pool = StorageModel::from_cluster(&assessment(&plan).cluster).unwrap().pools[0]
                .with_sequential_failures(is_sequential);
            let survived = pool.tolerated_failures().unwrap();
            assert!((survived as usize) < host_count, "{survived} of {host_count}");
        }
    }
}

#[test]
fn vm_restricted_to_its_current_host_cannot_migrate() {
    let unrestricted = simple_plan(&[16, 16, 16], &[(2, 0), (2, 1)]);
    let mut host_bound = unrestricted.clone();
    host_bound.vms[0].host_bound = true;
    let mut single_owner = unrestricted.clone();
    single_owner.vms[0].possible_owners = vec!["h0".to_owned()];
    for plan in [&host_bound, &single_owner] {
        let times = migration_times(plan);
        assert_eq!(times[0].quick, Err(Obstacle::Bound));
        assert!(times[0].live.is_none() && times[1].live.is_some());
    }
    // A VM that is not on its only possible owner has to move once.
    single_owner.vms[0].current_hosts = vec!["h1".to_owned()];
    assert!(migration_times(&single_owner)[0].live.is_some());
}
