//! Model-written clusters like those that administrators have: 3 to 16 hosts with 20 to 800 VMs.

use headroom_document::document;
use headroom_model::edit::names::single_hosts;
use headroom_model::model::{HostGroup, Plan, PlatformId, Scheduler, VmGroup};
use headroom_model::units::Memory;

use crate::oracle::Random;

/// The hosts and the VMs of each cluster in [`benchmark_plans`].
const SHAPES: [(u32, u32); 10] = [
    (3, 20),
    (3, 60),
    (4, 100),
    (5, 80),
    (6, 200),
    (8, 150),
    (8, 400),
    (12, 300),
    (16, 250),
    (16, 800),
];

/// The GiB, the vCPUs and the frequency of each size of an imported VM.
const SIZES: [(u64, u32, u64); 10] = [
    (2, 1, 8),
    (4, 2, 22),
    (6, 2, 4),
    (8, 2, 18),
    (8, 4, 12),
    (12, 4, 5),
    (16, 4, 17),
    (24, 6, 4),
    (32, 8, 7),
    (64, 8, 3),
];

const RESERVE_GIB: u64 = 8;

/// What a generated cluster is like.
#[derive(Debug, Clone, Copy)]
pub struct Shape {
    /// The key of the platform.
    pub platform: &'static str,
    pub hosts: u32,
    pub vms: u32,
    /// Whether it has a few rows without current hosts, as in the form.
    pub is_typed: bool,
    /// The share of the memory that is in use after one host fails.
    pub percent: u64,
}

/// Eighty named plans: ten sizes on four platforms, each typed and imported.
pub fn benchmark_plans(seed: u64) -> Vec<(String, Plan)> {
    let (mut random, mut plans) = (Random::new(seed + 1).fork(), Vec::new());
    for (hosts, vms) in SHAPES {
        for platform in ["hyper-v-2022", "vsphere-8", "proxmox-ve", "kvm-pacemaker"] {
            for (form, is_typed) in [("typed", true), ("imported", false)] {
                let shape =
                    Shape { platform, hosts, vms, is_typed, percent: 60 + random.below(36) };
                let name = format!("{platform}-{form}-{hosts}x{vms}-{}", shape.percent);
                plans.push((name, ordinary_plan(shape, &mut random)));
            }
        }
    }
    plans
}

/// A cluster of this shape. Half of those on Proxmox VE and Pacemaker have a mode that weighs memory.
pub fn ordinary_plan(shape: Shape, random: &mut Random) -> Plan {
    let mut plan = Plan::empty("", document::platform(shape.platform).unwrap());
    plan.policy.scheduler = match plan.platform {
        PlatformId::Proxmox if random.chance(50) => Some(Scheduler::ProxmoxStatic),
        PlatformId::KvmPacemaker if random.chance(50) => Some(Scheduler::PacemakerBalanced),
        _ => None,
    };
    // The size of each host in halves of the smallest.
    let is_mixed = !shape.is_typed && random.chance(30);
    let shares: Vec<u64> =
        (0..shape.hosts).map(|host| if is_mixed && host % 3 == 0 { 3 } else { 2 }).collect();
    let mut loads = vec![0; shares.len()];
    plan.vms = if shape.is_typed {
        typed_vms(shape.vms, random)
    } else {
        imported_vms(&plan, shape.vms, &shares, &mut loads, random)
    };

    let surviving = shares.iter().sum::<u64>() - shares.iter().max().unwrap();
    let gib: u64 =
        plan.vms.iter().map(|vm| u64::from(vm.count) * (vm.memory.assigned().kib() >> 20)).sum();
    let vcpus: u64 = plan.vms.iter().map(|vm| u64::from(vm.count * vm.vcpus)).sum();
    let fullest = loads
        .iter()
        .zip(&shares)
        .map(|(load, share)| (load * 102).div_ceil(100 * share))
        .max()
        .unwrap();
    let half_gib = (gib * 101).div_ceil(shape.percent * surviving).max(fullest);
    // About two vCPUs for each core, so that memory is the limit.
    let half_cores = (vcpus / surviving / 2).max(8);
    for (index, share) in
        shares.iter().enumerate().take(if shape.is_typed { 1 } else { usize::MAX })
    {
        let memory = Memory::from_gib(half_gib * share + RESERVE_GIB);
        plan.hosts.push(HostGroup {
            count: if shape.is_typed { shape.hosts } else { 1 },
            reserve: Some(Memory::from_gib(RESERVE_GIB)),
            ..HostGroup::new(&host_name(index), memory, (half_cores * share) as u32)
        });
    }
    plan
}

/// Three to eight typed hosts of a usual size, with `large` VMs of over a third of a host. Smaller
/// VMs fill them to this share of the memory that remains after one failure.
fn filled_plan(large: u32, percent: u64, random: &mut Random) -> Plan {
    const PLATFORMS: [&str; 5] =
        ["hyper-v-2022", "vsphere-8", "proxmox-ve", "kvm-pacemaker", "xcp-ng"];
    let mut plan =
        Plan::empty("", document::platform(PLATFORMS[random.below(5) as usize]).unwrap());
    let count = (3 + random.below(6) as u32).max(large + 2);
    let gib = [128, 192, 256, 384, 512][random.below(5) as usize];
    plan.hosts
        .push(HostGroup { count, ..HostGroup::new(&host_name(0), Memory::from_gib(gib), 48) });
    let large_gib = gib * (3 + random.below(3)) / 8;
    let rest = u64::from(count - 1) * gib * percent / 100 - u64::from(large) * large_gib;
    let sizes = [("web", 4 << random.below(2)), ("app", 16), ("db", 32)];
    let sizes = &sizes[..2 + random.below(2) as usize];
    for (name, size) in sizes {
        let count = rest.div_ceil(size * sizes.len() as u64) as u32;
        plan.vms.push(VmGroup { count, ..VmGroup::new(name, Memory::from_gib(*size), 2) });
    }
    plan.vms.push(VmGroup { count: large, ..VmGroup::new("erp", Memory::from_gib(large_gib), 8) });
    plan.vms.retain(|vm| vm.count > 0);
    plan
}

/// A typed cluster that fits by the memory sum, with one to three large VMs.
pub fn plan_with_large_vms(seed: u64) -> Plan {
    let random = &mut Random::new(seed + 1).fork();
    filled_plan(1 + random.below(3) as u32, 55 + random.below(28), random)
}

/// A cluster that lacks memory. A third have one large VM or a rule, and half have current hosts.
pub fn plan_lacking_memory(seed: u64) -> Plan {
    let random = &mut Random::new(seed + 1).fork();
    let mut plan = filled_plan(u32::from(seed.is_multiple_of(6)), 101 + random.below(15), random);
    if seed % 6 == 3 {
        plan.policy.anti_affinity_is_hard = Some(true);
        plan.vms.push(VmGroup {
            count: 2 + random.below(plan.host_count() - 1) as u32,
            anti_affinity: Some("proxies".to_owned()),
            ..VmGroup::new("proxy", Memory::from_gib(8), 2)
        });
    }
    if random.chance(50) {
        let mut loads = vec![0; plan.host_count() as usize];
        for vm in plan.vms.iter_mut().rev() {
            for _ in 0..vm.count {
                let host = (0..loads.len()).min_by_key(|host| loads[*host]).unwrap();
                loads[host] += vm.memory.assigned().kib();
                vm.current_hosts.push(host_name(host));
            }
        }
    }
    plan
}

/// A cluster whose memory sum is short. Some have a larger host, or hosts that differ by a few MiB.
pub fn plan_with_short_sum(seed: u64) -> Plan {
    let mut plan = plan_lacking_memory(seed);
    if seed % 5 < 2 {
        plan.hosts = single_hosts(&plan.hosts[0]).collect();
        let first = &mut plan.hosts[0].memory;
        *first = if seed.is_multiple_of(5) {
            first.times(2)
        } else {
            first.minus(Memory::from_kib(65_536))
        };
    }
    plan
}

fn host_name(index: usize) -> String {
    format!("node{:02}", index + 1)
}

/// Two to four groups, each with about the same memory in total.
fn typed_vms(count: u32, random: &mut Random) -> Vec<VmGroup> {
    let mut sizes = vec![(4, 2), (8, 2), (16, 4), (32, 8), (64, 8)];
    for _ in 0..1 + random.below(3) {
        sizes.remove(random.below(sizes.len() as u64) as usize);
    }
    let weights: Vec<u64> =
        sizes.iter().map(|(gib, _)| (60 + random.below(81)) * 64 / gib).collect();
    let total: u64 = weights.iter().sum();
    let rows = ["web", "app", "db", "erp"].into_iter().zip(sizes).zip(weights);
    rows.map(|((name, (gib, vcpus)), weight)| VmGroup {
        count: (u64::from(count) * weight / total).max(1) as u32,
        ..VmGroup::new(name, Memory::from_gib(gib), vcpus)
    })
    .collect()
}

/// A row for each VM, roughly balanced. A twentieth are in anti-affinity pairs.
fn imported_vms(
    plan: &Plan,
    count: u32,
    shares: &[u64],
    loads: &mut [u64],
    random: &mut Random,
) -> Vec<VmGroup> {
    let appetites: Vec<u64> = shares.iter().map(|share| share * (95 + random.below(11))).collect();
    let (mut vms, mut host) = (Vec::new(), usize::MAX);
    for index in 0..count {
        let (gib, vcpus) = random_size(random);
        let is_paired = index < count / 40 * 2;
        let allowed = (0..shares.len()).filter(|other| !is_paired || *other != host);
        host = allowed.min_by_key(|other| loads[*other] * 100_000 / appetites[*other]).unwrap();
        loads[host] += gib;
        vms.push(VmGroup {
            current_hosts: vec![host_name(host)],
            anti_affinity: is_paired.then(|| format!("pair{}", index / 2)),
            ids: Vec::from_iter(
                (plan.platform == PlatformId::Proxmox).then(|| format!("vm:{}", 100 + index)),
            ),
            ..VmGroup::new(&format!("vm{index:05}"), Memory::from_gib(gib), vcpus)
        });
    }
    vms
}

fn random_size(random: &mut Random) -> (u64, u32) {
    let mut draw = random.below(SIZES.iter().map(|(.., weight)| weight).sum());
    for (gib, vcpus, weight) in SIZES {
        if draw < weight {
            return (gib, vcpus);
        }
        draw -= weight;
    }
    unreachable!("the draw is below the sum of the weights")
}
