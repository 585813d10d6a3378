//! A proptest strategy for valid clusters that are often nearly full and have placement rules, and the
//! configuration of property tests.

use headroom_model::model::{
    FailureUnit, HostGroup, HostState, Plan, PlatformId, VmGroup, VmOverhead,
};
use headroom_model::units::{CpuRatio, Memory};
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

/// The configuration of a property test. It writes no file of failing seeds, because the printed plan is more useful.
///
/// A test whose assertions apply only to some cases calls `prop_assume!` for the others. Those do not count, so the
/// test fails if fewer than one case in 50 reaches its assertions.
pub fn config_with_cases(cases: u32) -> ProptestConfig {
    let default = ProptestConfig::default();
    let max_rejects = 50 * cases.max(32);
    ProptestConfig {
        cases,
        max_global_rejects: max_rejects,
        max_local_rejects: max_rejects,
        failure_persistence: None,
        ..default
    }
}

/// The same for the number of cases in `PROPTEST_CASES`.
pub fn config() -> ProptestConfig {
    config_with_cases(ProptestConfig::default().cases)
}
