//! The order of a plan's rows does not decide its verdict.

use test_support::clusters::{reassess, seeds, varied_plan, without_placement};
use test_support::oracle::Random;

const FAILED_SEEDS: [u64; 2] = [88, 165];

fn shuffle<T>(rows: &mut [T], random: &mut Random) {
    for end in 1..rows.len() {
        rows.swap(end, random.below(end as u64 + 1) as usize);
    }
}

#[test]
fn shuffled_hosts_and_vms_keep_the_status() {
    let mut faults = Vec::new();
    for seed in seeds(&FAILED_SEEDS, 60) {
        for mut plan in [varied_plan(seed), without_placement(varied_plan(seed))] {
            let (expected, mut random) = (reassess(&plan), Random::new(seed));
            shuffle(&mut plan.hosts, &mut random);
            shuffle(&mut plan.vms, &mut random);
            let shuffled = reassess(&plan);
            if shuffled.status != expected.status {
                faults.push(format!("seed {seed}: {} {}", expected.headline, shuffled.headline));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
