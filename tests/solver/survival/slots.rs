//! Proofs by slot counting, for VMs with rules.

use headroom_model::settings::Effort;
use headroom_solver::survival::{Verdict, level};
use test_support::oracle::{Case, Oracle, Random, cases};
use test_support::simple::{assessment, simple_plan};

/// Too little effort to enumerate the failures.
const ONE_SET: Effort = Effort { sets: 1, ..Effort::INTERACTIVE };

#[test]
fn a_few_rules_do_not_prevent_the_proof() {
    let vms = Vec::from_iter((0..400).map(|vm| (1 + vm as u64 % 23, vm % 40)));
    let mut plan = simple_plan(&[512; 40], &vms);
    plan.vms[0].possible_owners = (0..7).map(|host| format!("h{host}")).collect();
    for vm in &mut plan.vms[1..4] {
        vm.anti_affinity = Some("dc".to_owned());
    }
    let assessment = assessment(&plan);
    let verdict = |failures| level(&assessment.placement_state(), failures, ONE_SET).verdict;
    assert_eq!(verdict(6), Verdict::Survives);
    assert_ne!(verdict(7), Verdict::Survives);
}

#[test]
fn the_oracle_confirms_every_proof() {
    let (mut proofs, seeds) = (0, Vec::from_iter(test_support::oracle::quarter(cases(1600))));
    for seed in seeds.clone() {
        let random = &mut Random::new(seed);
        let mut case = Case::uniform(7, 16, 0, &[(1, true); 7]);
        for (index, (host, vm)) in case.hosts.iter_mut().zip(&mut case.vms).enumerate() {
            vm.memory = 1 + random.below(8);
            host.memory = vm.memory + random.below(20);
            vm.current_host = Some(index);
            vm.anti_affinity = random.chance(45).then(|| random.below(2));
            if random.chance(25) {
                vm.allowed =
                    Some((0..7).filter(|host| *host == index || random.chance(70)).collect());
            }
        }
        let assessment = assessment(&case.plan());
        if level(&assessment.placement_state(), 2, ONE_SET).verdict == Verdict::Survives {
            assert!(Oracle::new(&case).all_survive(2), "seed {seed}");
            proofs += 1;
        }
    }
    assert!(proofs * 20 > seeds.len(), "{proofs}");
}
