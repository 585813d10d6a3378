//! Compares the choices of Proxmox VE's static scheduler with TOPSIS, computed without shortcuts.

use headroom_model::model::{PlatformId, Scheduler, VmMemory};
use headroom_model::units::Memory;
use headroom_solver::cluster::HostIndex;
use test_support::oracle::Random;

use super::{Case, plan};

/// The mean and the peak share of CPU, and those of memory, with the VM on one node.
fn costs(shares: &[[f64; 2]], vm: [f64; 2], node: usize) -> Vec<f64> {
    let mut costs = Vec::new();
    for resource in 0..2 {
        let mut after: Vec<f64> = shares.iter().map(|share| share[resource]).collect();
        after[node] += vm[resource];
        let squares: f64 = after.iter().map(|share| share * share).sum();
        costs.push(1.0 + (squares / after.len() as f64).sqrt());
        costs.push(1.0 + after.into_iter().fold(0.0, f64::max));
    }
    costs
}

fn scores(shares: &[[f64; 2]], vm: [f64; 2]) -> Vec<f64> {
    let rows: Vec<_> = (0..shares.len()).map(|node| costs(shares, vm, node)).collect();
    let mut distances = vec![(0.0_f64, 0.0_f64); rows.len()];
    for (column, weight) in [1.0, 2.0, 5.0, 10.0].into_iter().enumerate() {
        let values = || rows.iter().map(|row| row[column]);
        let scale = weight / values().map(|cost| cost * cost).sum::<f64>().sqrt();
        let (best, worst) = (values().fold(f64::MAX, f64::min), values().fold(0.0, f64::max));
        for (cost, (to_best, to_worst)) in values().zip(&mut distances) {
            *to_best = to_best.hypot(scale * (cost - best));
            *to_worst = to_worst.hypot(scale * (cost - worst));
        }
    }
    distances
        .into_iter()
        .map(|(best, worst)| worst / (best + worst).max(f64::MIN_POSITIVE))
        .collect()
}

#[test]
fn each_vm_goes_to_the_best_of_many_equal_nodes() {
    for seed in 1..=200 {
        let random = &mut Random::new(seed);
        let sizes: Vec<Vec<u64>> =
            (0..8 + seed % 40).map(|_| (0..8).map(|_| 1 + random.below(7)).collect()).collect();
        let hosts: Vec<&[u64]> = sizes.iter().map(Vec::as_slice).collect();
        let mut plan = plan(PlatformId::Proxmox, Some(Scheduler::ProxmoxStatic), &hosts);
        let (mut shares, mut vms) = (vec![[0.0; 2]; hosts.len()], Vec::new());
        let add = |to: [f64; 2], vm: [f64; 2]| [to[0] + vm[0], to[1] + vm[1]];
        for (index, (vm, gib)) in plan.vms.iter_mut().zip(sizes.concat()).enumerate() {
            vm.vcpus = 1 + random.below(4) as u32;
            // Measured sizes give nodes whose shares differ only slightly.
            let mib = gib * 1024 + random.below(1 + seed % 3);
            vm.memory = VmMemory::Static(Memory::from_mib(mib));
            vms.push([f64::from(vm.vcpus) / 16.0, mib as f64 / 65_536.0]);
            shares[index / 8] = add(shares[index / 8], vms[index]);
        }
        let Case { cluster, placement, simulator } = Case::new(&plan);
        let prediction = simulator.predict(&cluster, &placement, &[HostIndex(0), HostIndex(1)]);
        assert_eq!(prediction.restarts.len(), 16);
        let survivors = &mut shares[2..];
        for (vm, host) in prediction.restarts {
            let (vm, node) = (vms[cluster.vms[vm].group], host.unwrap().0 as usize - 2);
            let scores = scores(survivors, vm);
            assert!(scores.iter().all(|score| *score <= scores[node] + 1e-10), "seed {seed}");
            survivors[node] = add(survivors[node], vm);
        }
    }
}
