//! Valid plans with extreme values, for the tests that the core never panics.

use headroom_model::model::bounds::{MAX_CPUS, MAX_HOST_MEMORY, MAX_VM_MEMORY};
use headroom_model::model::{
    FailureUnit, HostGroup, HostState, Plan, VmGroup, VmMemory, member_name,
};
use headroom_model::settings::HasSettings;
use headroom_model::settings::choices::Choice;
use headroom_model::settings::value::Value;
use headroom_model::units::{DiskSpace, Megahertz, Memory};
use headroom_solver::validate;
use proptest::prelude::*;

use crate::arbitrary;
use crate::oracle::Random;

/// Arbitrary plans whose errors are repaired. Counts become small and names resolve, while the other extreme values
/// remain. Every plan passes validation, and a test fails if the repair leaves too many invalid.
pub fn extreme_plans() -> impl Strategy<Value = Plan> {
    let repaired = (arbitrary::plans(), any::<u64>()).prop_map(|(plan, seed)| repair(plan, seed));
    repaired.prop_filter("the plan has errors", |plan| validate::check(plan).cluster.is_some())
}

/// The plan after a repair, which removes nearly all errors.
pub fn repair(mut plan: Plan, seed: u64) -> Plan {
    let random = &mut Random::new(seed);
    // With arbitrary sizes and limits, hardly any VM fits on a host, and the searches end at once.
    let vms_fit = random.chance(60);
    repair_hosts(&mut plan, vms_fit, random);
    repair_policy(&mut plan, vms_fit);
    let hosts = plan
        .hosts
        .iter()
        .flat_map(|host| (0..host.count).map(|index| member_name(&host.name, host.count, index)));
    let hosts: Vec<String> = hosts.collect();
    for (index, pool) in plan.pools.iter_mut().enumerate() {
        pool.name = format!("p{index}-");
        pool.hosts.iter_mut().for_each(|name| *name = pick(&hosts, random));
        bring_into_range(pool, random);
    }
    for (index, rule) in plan.rules.iter_mut().enumerate() {
        rule.name = format!("r{index}");
    }
    let mut vms = std::mem::take(&mut plan.vms);
    let scopes = [(); 4].map(|()| pick(FailureUnit::ALL, random));
    for vm in &mut vms {
        repair_size(vm, &plan.hosts[0], vms_fit, random);
        repair_rules(vm, &plan, scopes, random);
        repair_host_names(vm, &hosts, random);
        repair_disks(vm, &plan, random);
    }
    for service in &mut plan.services {
        if !vms.is_empty() {
            service.vms.iter_mut().for_each(|name| *name = pick(&vms, random).name);
        }
        bring_into_range(service, random);
    }
    plan.vms = vms;
    for probe in [&mut plan.probe, &mut plan.second_probe].into_iter().flatten() {
        probe.memory = between_one_and(probe.memory, MAX_VM_MEMORY);
    }
    bring_into_range(&mut plan, random);
    plan
}

fn pick<T: Clone>(values: &[T], random: &mut Random) -> T {
    values[random.below(values.len() as u64) as usize].clone()
}

fn between_one_and(memory: Memory, max: Memory) -> Memory {
    Memory::from_kib(memory.kib() % max.kib().max(1) + 1)
}

/// Replaces each setting that is out of range with the limit that it crosses, or with a value in the range.
fn bring_into_range<T: HasSettings>(owner: &mut T, random: &mut Random) {
    for field in T::fields() {
        let (Some(_), Some(Value::Number(number))) = (field.problem(owner), field.entered(owner))
        else {
            continue;
        };
        let min = field.min.map_or(0, |(min, _)| min);
        let max = field.max.map_or(u64::MAX, |(max, _)| max);
        let within = match number.checked_sub(min) {
            Some(above) if random.chance(70) => min + above % (max - min + 1),
            _ => number.clamp(min, max),
        };
        field.enter(owner, Some(Value::Number(within)));
    }
}

fn repair_hosts(plan: &mut Plan, vms_fit: bool, random: &mut Random) {
    if plan.hosts.is_empty() {
        plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("", Memory::from_gib(256), 32) });
    }
    for (index, host) in plan.hosts.iter_mut().enumerate() {
        host.name = format!("h{index}-");
        host.count %= 4;
        host.memory = between_one_and(host.memory, MAX_HOST_MEMORY);
        host.cores = host.cores % MAX_CPUS + 1;
        host.votes = host.votes.filter(|_| random.chance(30)).map(|votes| votes % 1_000 + 1);
        if vms_fit || random.chance(60) {
            host.reserve = None;
        }
        if index == 0 || vms_fit && random.chance(70) {
            (host.count, host.state) = (host.count.max(1), HostState::InService);
            host.failover_only &= !vms_fit;
        }
        bring_into_range(host, random);
    }
}

fn repair_policy(plan: &mut Plan, vms_fit: bool) {
    let fewest_cores = plan.hosts.iter().map(|host| host.cores).min().unwrap();
    let policy = &mut plan.policy;
    policy.tolerate = policy.tolerate.map(|tolerate| tolerate % if vms_fit { 3 } else { 5 });
    policy.reserved_cores = policy.reserved_cores.map(|cores| cores % fewest_cores);
    if vms_fit {
        (policy.memory_reserve, policy.memory_overcommit, policy.vm_overhead) = (None, None, None);
        (policy.vcpus_per_core, policy.ha_enabled) = (None, None);
        plan.import_notes.clear();
    }
    plan.policy.scheduler = plan.policy.scheduler.filter(|mode| plan.schedulers().contains(mode));
}

fn repair_size(vm: &mut VmGroup, host: &HostGroup, vms_fit: bool, random: &mut Random) {
    let share = Memory::from_kib(host.memory.kib() / 4);
    let max = if vms_fit { share.min(MAX_VM_MEMORY) } else { MAX_VM_MEMORY };
    vm.count %= 6;
    vm.vcpus %= if vms_fit { host.cores.min(64) + 1 } else { MAX_CPUS };
    vm.memory_reservation = between_one_and(vm.memory_reservation, max);
    vm.memory = match vm.memory {
        VmMemory::Static(memory) => VmMemory::Static(between_one_and(memory, max)),
        VmMemory::Dynamic { startup, minimum, maximum, assigned } => {
            let mut sizes = [minimum, startup, maximum].map(|size| between_one_and(size, max));
            sizes.sort();
            let [minimum, startup, maximum] = sizes;
            let assigned = assigned.map(|size| between_one_and(size, max));
            VmMemory::Dynamic { startup, minimum, maximum, assigned }
        }
    };
    if vms_fit {
        (vm.gpu_parts, vm.cpu_reservation) = (0, Megahertz::new(0));
        vm.host_bound &= random.chance(10);
        vm.local_disks &= random.chance(10);
    }
}

/// Gives the VM at most one rule, so that no two rules conflict. `scopes` has the scope of each named group.
fn repair_rules(vm: &mut VmGroup, plan: &Plan, scopes: [FailureUnit; 4], random: &mut Random) {
    (vm.affinity, vm.anti_affinity, vm.rules) = (None, None, Vec::new());
    let group = random.below(2) as usize;
    match random.below(6) {
        0 => (vm.affinity, vm.affinity_by) = (Some(format!("t{group}")), scopes[group]),
        1 => {
            (vm.anti_affinity, vm.anti_affinity_by) = (Some(format!("a{group}")), scopes[2 + group])
        }
        2 if !plan.rules.is_empty() => vm.rules.push(pick(&plan.rules, random).name),
        _ => {}
    }
}

fn repair_host_names(vm: &mut VmGroup, hosts: &[String], random: &mut Random) {
    let listed = pick(&[0, 1, vm.count], random);
    vm.current_hosts = (0..listed).map(|_| pick(hosts, random)).collect();
    for names in [
        &mut vm.possible_owners,
        &mut vm.preferred_owners,
        &mut vm.copies_on,
        &mut vm.storage_hosts,
    ] {
        if random.chance(70) {
            names.clear();
        }
        names.iter_mut().for_each(|name| *name = pick(hosts, random));
    }
}

fn repair_disks(vm: &mut VmGroup, plan: &Plan, random: &mut Random) {
    if plan.pools.is_empty() || vm.disk.is_some() || vm.disk_used.is_some() {
        vm.disks.clear();
    }
    for disk in &mut vm.disks {
        disk.pool = pick(&plan.pools, random).name;
        disk.size = disk.size.max(DiskSpace::from_bytes(1));
    }
}
