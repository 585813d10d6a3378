//! The cheapest mix of host classes, compared with exhaustive search.

use headroom_analysis::advice::hosts::{Purchases, purchases};
use headroom_model::model::{HostGroup, Plan};
use headroom_model::settings::Effort;

use test_support::oracle::Random;
use test_support::simple::simple_plan;

/// A plan with `vm_count` VMs of 16 GiB and one host that is too small for any. Each class that can
/// be bought is (memory in GiB, price per host).
fn plan_with_priced_classes(vm_count: usize, classes: &[(u64, u32)]) -> Plan {
    let sizes: Vec<u64> = classes.iter().map(|(gib, _)| *gib).chain([8]).collect();
    let mut plan = simple_plan(&sizes, &[(16, 0)]);
    plan.vms[0].count = vm_count as u32;
    plan.vms[0].current_hosts.clear();
    plan.policy.tolerate = Some(0);
    for (host, (_, price)) in plan.hosts.iter_mut().zip(classes) {
        (host.count, host.price) = (0, Some(*price));
    }
    plan
}

/// The purchases for no failure and for one.
fn hosts_to_buy(plan: &Plan) -> [Purchases; 2] {
    [0, 1].map(|failures| purchases(plan, failures, Effort::THOROUGH).unwrap())
}

#[test]
fn mix_of_two_classes_can_be_cheaper_than_one_class() {
    // A large host fits 16 of the 40 VMs and a small one 8. Three large hosts cost 27, five small
    // ones 25, and two large plus one small 23.
    let plan = plan_with_priced_classes(40, &[(256, 9), (128, 5)]);
    assert!(
        headroom_solver::validate::check(&plan)
            .problems
            .iter()
            .all(|problem| problem.code.0 != 1005)
    );
    let purchases = hosts_to_buy(&plan);
    let mix = purchases[0].cheapest.as_ref().unwrap();
    let hosts: Vec<(u32, u32)> =
        mix.hosts.iter().map(|(template, hosts)| (template.price.unwrap(), *hosts)).collect();
    assert_eq!((mix.price, &hosts[..]), (23, &[(9, 2), (5, 1)][..]));
    // To tolerate one failure, six small hosts cost 30. Three large hosts plus a small one would
    // cost 32.
    let mix = purchases[1].cheapest.as_ref().unwrap();
    assert_eq!((mix.price, mix.hosts.len()), (30, 1));
    // No mix is calculated once one of the two classes has no price.
    let mut plan = plan;
    plan.hosts[0].price = None;
    assert_eq!(hosts_to_buy(&plan)[0].cheapest, None);
}

/// All VMs have the same size, so capacity is a VM count per host, and the worst failure is that of
/// the largest hosts.
#[test]
fn cheapest_mix_matches_exhaustive_search() {
    let mut compared = 0;
    for seed in test_support::oracle::rotating(40) {
        let mut random = Random::new(seed);
        let classes: Vec<(u64, u32)> = (0..2 + random.below(2))
            .map(|_| (16 * (2 + random.below(9)), 1 + random.below(20) as u32))
            .collect();
        let vm_count = 5 + random.below(30) as usize;
        let plan = plan_with_priced_classes(vm_count, &classes);
        for purchase in hosts_to_buy(&plan) {
            let Some(mix) = &purchase.cheapest else {
                continue;
            };
            let classes: Vec<&HostGroup> = purchase
                .classes
                .iter()
                .map(|class| &class.like)
                .filter(|host| host.price.is_some())
                .collect();
            let vms_per_host = |template: &HostGroup| template.memory.kib() / (16 << 20);
            // `hosts` contains (class index, host count) pairs.
            let is_enough = |hosts: &[(usize, u32)]| {
                let capacities = hosts.iter().flat_map(|(class, count)| {
                    vec![vms_per_host(classes[*class]); *count as usize]
                });
                let mut capacities: Vec<u64> = capacities.collect();
                capacities.sort_unstable();
                capacities.truncate(capacities.len().saturating_sub(purchase.failures as usize));
                capacities.iter().sum::<u64>() >= vm_count as u64
            };
            // Try every pair of classes with 0 to 39 hosts each.
            let mut min_price = u64::MAX;
            for first in 0..classes.len() {
                for second in 0..classes.len() {
                    for counts in (0..40 * 40).map(|index| [index / 40, index % 40]) {
                        let hosts = [(first, counts[0]), (second, counts[1])];
                        let price = hosts.iter().map(|(class, count)| {
                            u64::from(classes[*class].price.unwrap()) * u64::from(*count)
                        });
                        let price = price.sum();
                        if price < min_price && is_enough(&hosts) {
                            min_price = price;
                        }
                    }
                }
            }
            assert_eq!(mix.price, min_price, "seed {seed}: {mix:?}");
            compared += 1;
        }
    }
    assert!(compared >= 40, "{compared} purchases");
}
