//! Proptest strategies for plans: valid clusters that are often nearly full and have placement
//! rules, and mostly valid plans with extreme values.

use headroom::model::{
    FailureUnit, HostGroup, HostState, Plan, PlatformId, VmGroup, VmOverhead, member_name,
};
use headroom::settings::choices::Choice;
use headroom::units::{CpuRatio, Memory};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;

/// A host's memory in GiB, its cores, and whether it is in maintenance.
type Host = (u64, u32, bool);

#[derive(Debug, Clone)]
struct Vm {
    gib: u64,
    vcpus: u32,
    count: u32,
    /// Selects the host to try first, modulo the number of hosts.
    host_seed: usize,
    highly_available: bool,
    /// The number of the anti-affinity group.
    anti_affinity: Option<u8>,
    has_affinity: bool,
    /// A bit mask of the possible owners, in addition to the current hosts.
    owners: Option<u8>,
}

/// Valid clusters without overheads, with 2 to 8 hosts and up to 12 VM groups. Half of them specify
/// the host of every VM, a quarter of some VMs, and a quarter of none.
pub fn clusters() -> impl Strategy<Value = Plan> {
    let size = prop_oneof![3 => (2usize..5, 1usize..7), 1 => (4usize..9, 4usize..13)];
    size.prop_flat_map(|(hosts, vms)| {
        (
            (any::<bool>(), vec(host(), hosts)),
            vec(vm(), vms),
            (0u32..3, any::<bool>(), option::of(1u64..4)),
            prop_oneof![2 => Just(100u32), 1 => 20u32..90, 1 => Just(0)],
            any::<bool>(),
        )
            .prop_map(
                |((identical_hosts, hosts), vms, policy, placed_percent, has_rules)| {
                    plan(identical_hosts, &hosts, &vms, policy, placed_percent, has_rules)
                },
            )
    })
}

fn host() -> impl Strategy<Value = Host> {
    (6u64..20, 4u32..12, proptest::bool::weighted(0.04))
}

prop_compose! {
    fn vm()(
        (gib, vcpus, count) in (1u64..7, 1u32..5, prop_oneof![3 => Just(1u32), 1 => 2u32..5]),
        host_seed in any::<usize>(),
        highly_available in proptest::bool::weighted(0.85),
        anti_affinity in option::weighted(0.25, 0u8..3),
        has_affinity in proptest::bool::weighted(0.1),
        owners in option::weighted(0.15, any::<u8>()),
    ) -> Vm {
        Vm { gib, vcpus, count, host_seed, highly_available, anti_affinity, has_affinity, owners }
    }
}

/// Builds a plan in which about `placed_percent` of the VM groups have current hosts.
fn plan(
    identical_hosts: bool,
    hosts: &[Host],
    vms: &[Vm],
    (tolerate, hard, ratio): (u32, bool, Option<u64>),
    placed_percent: u32,
    has_rules: bool,
) -> Plan {
    let mut plan = Plan::empty("law", PlatformId::HyperV2022);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    plan.policy.tolerate = Some(tolerate);
    plan.policy.anti_affinity_is_hard = Some(hard);
    plan.policy.vcpus_per_core = ratio.map(CpuRatio::new);
    for (index, spec) in hosts.iter().enumerate() {
        let (gib, cores, _) = if identical_hosts { hosts[0] } else { *spec };
        let mut host = HostGroup::new(&host_name(index), Memory::from_gib(gib), cores);
        host.reserve = Some(Memory::ZERO);
        host.site = Some(format!("site{}", index % 3));
        if index > 0 && spec.2 {
            host.state = HostState::Maintenance;
        }
        plan.hosts.push(host);
    }
    let mut used = vec![0u64; hosts.len()];
    for (index, vm) in vms.iter().enumerate() {
        plan.vms.push(vm_group(index, vm, &plan, &mut used, placed_percent, has_rules));
    }
    plan
}

/// Builds a VM group, and adds its memory to `used`, which has the GiB in use on each host.
fn vm_group(
    index: usize,
    vm: &Vm,
    plan: &Plan,
    used: &mut [u64],
    placed_percent: u32,
    has_rules: bool,
) -> VmGroup {
    let mut group = VmGroup::new(&format!("vm{index}x"), Memory::from_gib(vm.gib), vm.vcpus);
    group.count = vm.count;
    group.highly_available = vm.highly_available;
    // Use first fit from the selected host onward, so that many placements are valid.
    let current_hosts: Vec<usize> = (0..vm.count as usize)
        .map(|member| {
            let start = (vm.host_seed + member) % used.len();
            let is_in_service = |host: &usize| {
                let host = &plan.hosts[*host];
                host.state == HostState::InService
            };
            let fits =
                |host: &usize| Memory::from_gib(used[*host] + vm.gib) <= plan.hosts[*host].memory;
            let order = (0..used.len()).map(|step| (start + step) % used.len());
            let chosen = order.filter(is_in_service).find(fits).unwrap_or(0);
            used[chosen] += vm.gib;
            chosen
        })
        .collect();
    if (vm.host_seed % 100) < placed_percent as usize {
        group.current_hosts = current_hosts.iter().map(|host| host_name(*host)).collect();
    }
    if has_rules {
        group.anti_affinity = vm.anti_affinity.map(|group| format!("apart{group}"));
        if vm.anti_affinity == Some(2) {
            group.anti_affinity_by = FailureUnit::Site;
        }
        // Affinity applies within one VM group, so that its members can share a host.
        if vm.has_affinity && vm.anti_affinity.is_none() {
            group.affinity = Some(format!("together{index}"));
            group.current_hosts.truncate(1);
        }
        if let Some(mask) = vm.owners {
            let hosts = (0..used.len())
                .filter(|host| current_hosts.contains(host) || mask >> host & 1 == 1);
            group.possible_owners = hosts.map(host_name).collect();
        }
    }
    group
}

fn host_name(index: usize) -> String {
    format!("host{index}x")
}

/// Adjusts arbitrary plans so that many pass validation and reach the solver. Counts become small
/// and host references valid, while other extreme values remain.
pub fn mostly_valid(plans: impl Strategy<Value = Plan>) -> impl Strategy<Value = Plan> {
    (plans, any::<u64>()).prop_map(|(mut plan, seed)| {
        let mut state = seed;
        // A linear congruential generator.
        let mut random_below = |bound: u64| {
            state = state
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            (state >> 33) % bound
        };
        for (index, host) in plan.hosts.iter_mut().enumerate() {
            host.name = format!("h{index}-");
            host.count %= 4;
            host.cores = host.cores % 65_536 + 1;
            if random_below(3) > 0 {
                host.reserve = None;
            }
        }
        let names: Vec<String> = plan
            .hosts
            .iter()
            .flat_map(|host| {
                (0..host.count).map(|index| member_name(&host.name, host.count, index))
            })
            .collect();
        let mut random_scopes =
            || [FailureUnit::ALL, FailureUnit::ALL].map(|scopes| scopes[random_below(3) as usize]);
        let (anti_affinity_by, affinity_by) = (random_scopes(), random_scopes());
        for vm in &mut plan.vms {
            vm.count %= 6;
            vm.vcpus %= 65_536;
            let group = random_below(2);
            vm.affinity = (random_below(4) == 0).then(|| format!("t{group}"));
            vm.affinity_by = affinity_by[group as usize];
            let group = random_below(2);
            vm.anti_affinity = (random_below(4) == 0).then(|| format!("a{group}"));
            vm.anti_affinity_by = anti_affinity_by[group as usize];
            if !names.is_empty() {
                let mut pick = || names[random_below(names.len() as u64) as usize].clone();
                vm.current_hosts = vec![pick()];
                vm.possible_owners.truncate(1);
                vm.possible_owners.iter_mut().for_each(|name| *name = pick());
                vm.preferred_owners.iter_mut().for_each(|name| *name = pick());
            }
            if random_below(3) == 0 {
                vm.current_hosts.clear();
            }
        }
        let policy = &mut plan.policy;
        policy.tolerate = policy.tolerate.map(|tolerate| tolerate % 5);
        policy.memory_reserve = None;
        if random_below(2) == 0 {
            policy.memory_overcommit = None;
            policy.vcpus_per_core = None;
        }
        plan
    })
}
