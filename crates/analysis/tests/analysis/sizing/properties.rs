//! Property tests of sizing, with seeded random requests on every platform family.

use headroom_analysis::sizing::{Item, Request};
use headroom_assess::assess::checks::SummaryStatus;
use headroom_document::document;
use headroom_model::model::PlatformId::*;
use headroom_model::model::{Plan, VmGroup, VmMemory};
use headroom_model::units::{CpuRatio, DiskSpace, Megahertz, Memory, Money, Percent};
use test_support::oracle::Random;

use super::examples::with_drives;
use super::{first_design, host_request};

const SEEDS: u64 = 96;

pub(super) fn pick<T: Copy>(random: &mut Random, values: &[T]) -> T {
    values[random.below(values.len() as u64) as usize]
}

fn add_vms(plan: &mut Plan, random: &mut Random, count: u64) {
    let memory = Memory::from_gib(pick(random, &[2, 4, 8, 8, 16, 32, 64]));
    let mut vm =
        VmGroup::new(&format!("g{}-", plan.vms.len()), memory, pick(random, &[1, 2, 4, 8]));
    vm.count = count as u32;
    vm.disk = Some(DiskSpace::from_gigabytes(pick(random, &[50, 200, 800])));
    vm.disk_used = vm.disk.map(|size| size.mul_div(1, 2));
    plan.vms.push(vm);
}

pub(super) fn random_case(seed: u64, random: &mut Random) -> (Plan, Request) {
    let platforms =
        [Vsphere8, HyperV2025, AzureLocal, Proxmox, KvmPacemaker, NutanixAhv, XcpNg, Ganeti];
    let mut plan = Plan::empty("", platforms[seed as usize % platforms.len()]);
    add_vms(&mut plan, random, 2);
    plan.vms[0].anti_affinity = random.chance(40).then(|| "pair".to_owned());
    for _ in 0..=random.below(4) {
        let count = 1 + random.below(40);
        add_vms(&mut plan, random, count);
    }
    if random.chance(50) {
        plan.set_cpu_load(Megahertz::new(plan.running_vcpus() * (100 + random.below(600))), false);
    }
    let mut request =
        with_drives(host_request(pick(random, &[384, 512, 1024]), pick(random, &[24, 48])), 4);
    let details = &mut request.hosts[0].details;
    details.drive_size = details.drive_size.filter(|_| random.chance(70));
    details.drives = details.drives.filter(|_| details.drive_size.is_some());
    (details.clock, details.price) =
        (Some(Megahertz::new(2000 + random.below(1500))), Some(Money::new(20_000)));
    request.tolerate = Some(pick(random, &[1, 1, 2]));
    request.vcpus_per_core = Some(CpuRatio::from_thousandths(pick(random, &[2500, 4000, 10_000])));
    request.reserved_cores = Some(random.below(5) as u32);
    request.host_reserve = Some(Memory::from_gib(16 + random.below(40)));
    request.memory_target = Some(Percent::new(75 + random.below(21)));
    request.cpu_target = Some(Percent::new(60 + random.below(41)));
    request.storage_target = Some(Percent::new(70 + random.below(21)));
    request.data_reduction = Some(Percent::new(100 + random.below(100)));
    request.count_provisioned = Some(random.chance(50));
    (request.core_price, request.license_years) = (Some(Money::new(50)), Some(3));
    (plan, request)
}

/// Asserts that the saved plan contains every setting of the request.
fn assert_keeps_inputs(saved: &Plan, request: &Request) {
    let (host, policy, storage, details) =
        (&saved.hosts[0], &saved.policy, &saved.storage, request.hosts[0].details);
    assert_eq!((host.memory, host.cores), (request.hosts[0].memory, request.hosts[0].cores));
    assert_eq!(
        (Some(host.clock), host.price, host.reserve),
        (details.clock, details.price.map(Money::rounded), request.host_reserve)
    );
    assert_eq!((policy.tolerate, policy.target), (request.tolerate, request.memory_target));
    assert_eq!(
        (policy.vcpu_target, policy.reserved_cores, policy.cpu_target),
        (request.vcpus_per_core, request.reserved_cores, request.cpu_target)
    );
    assert_eq!(
        (storage.fill, storage.data_reduction, storage.count_provisioned),
        (request.storage_target, request.data_reduction, request.count_provisioned)
    );
    assert_eq!(
        (saved.costs.core_year, saved.costs.years_of_use),
        (request.core_price.map(Money::rounded), request.license_years)
    );
    if !saved.platform_facts().storages.is_empty() {
        assert_eq!((storage.drives, storage.drive_size), (details.drives, details.drive_size));
    }
}

#[test]
fn the_saved_plan_keeps_every_input_and_is_safe() {
    for seed in test_support::oracle::rotating(SEEDS) {
        let (plan, request) = random_case(seed, &mut Random::new(seed));
        let sized = first_design(&plan, &request);
        assert_eq!(sized.summary.status, SummaryStatus::Safe, "seed {seed}: {:#?}", sized.summary);
        // Azure Local adds one resource bridge VM to each cluster.
        let resource_bridges = sized.clusters.len() as u64 * u64::from(plan.platform == AzureLocal);
        assert_eq!(
            sized.clusters.iter().map(Plan::vm_count).sum::<u64>(),
            plan.vm_count() + resource_bridges
        );
        for cluster in &sized.clusters {
            let saved = document::decode(&document::encode(cluster)).unwrap();
            assert_keeps_inputs(&saved, &request);
            assert_eq!(saved.policy.cpu_load, plan.policy.cpu_load);
            let mut unplaced = saved.clone();
            unplaced.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
            for plan in [saved, unplaced] {
                let summary = headroom::analyze(&plan).overview().unwrap().assessment().summary();
                assert_eq!(
                    (summary.status, summary.concerns().count()),
                    (SummaryStatus::Safe, 0),
                    "seed {seed}: {}",
                    document::encode(&plan)
                );
            }
        }
        // The other lines of the breakdown must add up to the installed capacity.
        let sums = |is_installed: bool| {
            let lines = sized
                .breakdown
                .iter()
                .filter(|line| (line.item == Item::Installed) == is_installed);
            let amounts = lines.map(|line| {
                [line.memory.kib(), line.vcpus, line.cpu_load.mhz(), line.storage.bytes()]
            });
            amounts.reduce(|sum, amount| std::array::from_fn(|index| sum[index] + amount[index]))
        };
        assert_eq!(sums(true), sums(false), "seed {seed}");
    }
}

#[test]
fn more_demand_never_needs_fewer_hosts() {
    let mut increases = 0;
    let seeds =
        Vec::from_iter(test_support::oracle::quarter(test_support::oracle::rotating(SEEDS)));
    for &seed in &seeds {
        let mut random = Random::new(seed);
        let (mut plan, mut request) = random_case(seed, &mut random);
        let mut before = first_design(&plan, &request);
        for step in 0..7 {
            let vm = &mut plan.vms[1];
            match step {
                0 => vm.vcpus += 1,
                1 => vm.memory = VmMemory::Static(vm.memory.assigned().plus(Memory::from_gib(1))),
                2 => vm.disk_used = vm.disk,
                3 | 4 => add_vms(&mut plan, &mut random, 1),
                _ => (request.growth, request.years) = (Percent::new(5), request.years + 1),
            }
            let after = first_design(&plan, &request);
            assert!(
                after.hosts() >= before.hosts(),
                "seed {seed}, step {step}: {:#?}",
                [before.needs, after.needs]
            );
            increases += u64::from(after.hosts() > before.hosts());
            before = after;
        }
    }
    // Guards against changes that are too small to matter.
    assert!(increases > seeds.len() as u64 / 3, "{increases}");
}
