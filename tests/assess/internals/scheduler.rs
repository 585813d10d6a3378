//! Compares the bounds and the shortcuts with the full simulation, on seeded clusters.
//!
//! A *bound* proves a recovery without simulating it, and is then described as *clearing* that
//! failure. It is sound if the simulation of every cleared failure succeeds. *Shortcuts* speed up
//! the Pacemaker simulation, and must not change its result. The counters ensure that each test
//! reaches the cases of interest. `Random::chance` takes a percentage.

use test_support::oracle::{Random, case_count, cases};
use test_support::start_order::in_order;

use headroom_assess::scheduler::Simulator;
use headroom_assess::scheduler::bound::exceeds_without_largest;
use headroom_assess::scheduler::budget::Budget;
use headroom_assess::scheduler::engine::{Engine, Judgment};
use headroom_assess::scheduler::layout::Layout;
use headroom_assess::scheduler::pacemaker::{self, Cib, Settings, Strategy};
use headroom_assess::scheduler::symmetry::Symmetry;
use headroom_model::model::pacemaker as stored;
use headroom_model::model::{
    HostGroup, Plan, PlatformId, Power, Priority, Scheduler, Shed, VmGroup, VmOverhead,
};
use headroom_model::units::{CpuRatio, Memory};
use headroom_solver::cluster::{
    Claim, Cluster, Dimension, FailureUnit, FreeCapacity, HostIndex, Placement,
};
use headroom_solver::survival::slack::{self, Displaced};
use headroom_solver::survival::{PlacementState, Sets};

/// One GiB in KiB.
const GIB: i64 = 1 << 20;

fn pick<T: Copy>(random: &mut Random, options: &[T]) -> T {
    options[random.below(options.len() as u64) as usize]
}

/// Adds an imported configuration with fence devices, and with random stickiness, scores and colocations.
fn add_configuration(random: &mut Random, plan: &mut Plan) {
    let mut configuration =
        stored::Configuration { memory_attribute: "memory".to_owned(), ..Default::default() };
    let attribute_count = pick(random, &[1, 2]);
    let amounts = |memory: Memory, cpus: u32| {
        let utilization =
            [("memory".to_owned(), (memory.kib() / 1024) as u32), ("cpu".to_owned(), cpus)];
        utilization.into_iter().take(attribute_count).collect()
    };
    for host in &plan.hosts {
        let (mut node, mut fence) = (stored::Node::default(), stored::Resource::default());
        (node.name, node.utilization) = (host.name.clone(), amounts(host.memory, host.cores));
        (fence.name, fence.kind) =
            (format!("fence-{}", host.name), stored::ResourceKind::Primitive);
        fence.hosts.extend(random.chance(80).then(|| host.name.clone()));
        configuration.nodes.push(node);
        configuration.resources.push(fence);
    }
    for vm in &plan.vms {
        let mut resource = stored::Resource::default();
        (resource.name, resource.kind) = (vm.name.clone(), stored::ResourceKind::Vm);
        resource.hosts.clone_from(&vm.current_hosts);
        resource.utilization = amounts(vm.memory.assigned(), vm.vcpus);
        resource.stickiness = pick(random, &[-1, 0, 1, 100, stored::INFINITY]);
        resource.scores.extend(random.chance(10).then(|| (plan.hosts[0].name.clone(), -50)));
        configuration.resources.push(resource);
    }
    let mut colocation = stored::Colocation::default();
    (colocation.dependent, colocation.primary) =
        (plan.vms[0].name.clone(), plan.vms[1].name.clone());
    colocation.score = pick(random, &[-stored::INFINITY, 200, stored::INFINITY]);
    configuration.colocations.push(colocation);
    plan.pacemaker = Some(configuration.into());
}

/// A nearly full cluster of 3 to 12 hosts. Each kind of constraint occurs in some clusters.
fn random_plan(random: &mut Random, platform: PlatformId, scheduler: Scheduler) -> Plan {
    let mut plan = Plan::empty("", platform);
    plan.policy.scheduler = Some(scheduler);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    plan.policy.anti_affinity_is_hard = Some(random.chance(90));
    plan.policy.vcpus_per_core =
        random.chance(25).then(|| CpuRatio::from_thousandths(pick(random, &[1000, 2000, 4000])));
    plan.policy.shed = random.chance(15).then_some(Shed::Low);
    let host_count = 3 + random.below(10);
    // Scramble the names, so that their order differs from the order of the hosts.
    // They are unique, because 13 is prime and exceeds the number of hosts.
    let name = |host: u64| format!("h{}", host * 7 % 13);
    let [
        has_priorities,
        has_owners,
        has_preferences,
        has_affinity,
        is_uneven,
        has_mixed_hosts,
        has_idle_vms,
    ] = [50, 25, 25, 10, 50, 30, 20].map(|percent| random.chance(percent));
    let (max_gib, anti_affinity_percent, group_size) =
        (pick(random, &[1, 2, 4, 16]), pick(random, &[0, 20, 90]), pick(random, &[2, 2, 3, 5]));
    let (mut used_gib, mut group, mut group_hosts) = (vec![0; host_count as usize], 0, Vec::new());
    for number in 0..host_count * (1 + random.below(7)) {
        let home = if is_uneven { random.below(host_count) } else { number % host_count };
        let gib = 1 + random.below(max_gib);
        let mut vm = VmGroup::new(
            &format!("vm{number}"),
            Memory::from_gib(gib),
            2 + random.below(max_gib.min(3)) as u32,
        );
        used_gib[home as usize] += gib;
        vm.current_hosts = vec![name(home)];
        vm.memory_in_use = Some(Memory::from_gib(1 + random.below(gib)));
        if has_priorities {
            vm.priority = pick(random, &[Priority::High, Priority::Medium, Priority::Low]);
        }
        if has_idle_vms && random.chance(15) {
            vm.power = Power::Stopped;
        } else if has_idle_vms && random.chance(15) {
            vm.priority = Priority::NoAutoStart;
        }
        // Fill one anti-affinity group at a time. Rarely, two members share a host and break the
        // rule.
        if random.chance(anti_affinity_percent)
            && (!group_hosts.contains(&home) || random.chance(3))
        {
            vm.anti_affinity = Some(format!("apart{group}"));
            group_hosts.push(home);
            if group_hosts.len() == group_size {
                (group, group_hosts) = (group + 1, Vec::new());
            }
        }
        let may_add_rule = vm.anti_affinity.is_none() || random.chance(5);
        if may_add_rule && has_owners && random.chance(15) {
            vm.possible_owners = (0..host_count)
                .filter(|host| *host == home || random.chance(70))
                .map(name)
                .collect();
        } else if may_add_rule && has_preferences && random.chance(25) {
            vm.preferred_owners = (0..host_count).filter(|_| random.chance(25)).map(name).collect();
        } else if may_add_rule && has_preferences && random.chance(25) {
            // The form of a restart preference, which is the current host and one other.
            vm.preferred_owners =
                vec![name(home), name((home + 1 + random.below(host_count - 1)) % host_count)];
        } else if may_add_rule && has_affinity && random.chance(40) {
            vm.affinity = Some(format!("together{home}"));
        }
        plan.vms.push(vm);
    }
    let fullest = used_gib.iter().copied().max().unwrap();
    for (host, used_gib) in (0..).zip(used_gib) {
        let (gib, cores) = if has_mixed_hosts {
            (used_gib + 1 + random.below(3 * max_gib), pick(random, &[16, 24]))
        } else {
            (fullest + 1, 16)
        };
        let mut host = HostGroup::new(&name(host), Memory::from_gib(gib), cores);
        host.reserve = Some(Memory::ZERO);
        plan.hosts.push(host);
    }
    if platform == PlatformId::KvmPacemaker && host_count < 7 && random.chance(25) {
        add_configuration(random, &mut plan);
    }
    plan
}

/// A random cluster with its current placement and its scheduler.
struct Case {
    plan: Plan,
    cluster: Cluster,
    placement: Placement,
    simulator: Simulator,
}

impl Case {
    /// Returns `None` if the random rules contradict each other.
    fn new(random: &mut Random, platform: PlatformId, schedulers: &[Scheduler]) -> Option<Case> {
        let scheduler = pick(random, schedulers);
        Case::from_plan(random_plan(random, platform, scheduler))
    }

    fn from_plan(plan: Plan) -> Option<Case> {
        let cluster = headroom_solver::validate::check(&plan).cluster?;
        Some(Case {
            placement: Placement::given(&cluster),
            simulator: Simulator::new(&plan, &cluster),
            cluster,
            plan,
        })
    }

    fn layout(&self) -> Layout<'_> {
        Layout::new(&self.simulator, &self.cluster, &self.placement)
    }

    fn add_memory(&mut self, kib: i64) {
        for host in &mut self.cluster.hosts {
            host.capacity[Dimension::Memory] += kib;
        }
        self.simulator.add_installed_memory(kib);
    }

    fn random_failure(&self, random: &mut Random) -> Vec<HostIndex> {
        let mut sets = Sets::new(&self.cluster.failure_units, pick(random, &[1, 1, 2, 3]));
        sets.nth(random.below(sets.total()) as usize).unwrap()
    }
}

fn random_settings(random: &mut Random, strategy: Strategy) -> Settings {
    Settings { strategy, reversed: random.below(u64::MAX), ranks_preferences: random.chance(50) }
}

/// Adds memory until the bound first proves a recovery, where it is tightest, and asserts that the
/// simulation agrees.
fn test_bound(
    platform: PlatformId,
    schedulers: &[Scheduler],
    succeeds: fn(&Engine, &[HostIndex], &mut Random) -> bool,
) {
    let (mut clusters, mut cleared) = (0, 0);
    for seed in cases(2000) {
        let random = &mut Random::new(seed << 1);
        clusters += 1;
        let Some(mut case) = Case::new(random, platform, schedulers) else {
            continue;
        };
        let mut uncleared: Vec<_> = (0..4).map(|_| case.random_failure(random)).collect();
        // Each host has at least 1 GiB free. Start with less, and add memory in growing steps.
        case.add_memory(-GIB / 2);
        let hosts: Vec<_> = case.cluster.hosts_in_service().map(FailureUnit::host).collect();
        for round in 0..24 {
            let engine = Engine::new(case.layout());
            uncleared.retain(|failed| {
                let Some(bound) = engine.bound(failed.len()) else {
                    return true;
                };
                let clears = bound.clears(failed);
                assert!(clears || !bound.clears_all(&hosts, failed.len()), "seed {seed}");
                assert!(
                    !clears || succeeds(&engine, failed, random),
                    "seed {seed}: {failed:?} is wrongly cleared"
                );
                cleared += u32::from(clears);
                !clears
            });
            if uncleared.is_empty() {
                break;
            }
            case.add_memory(GIB / 2 * (1 + round / 4));
        }
    }
    assert!(cleared > clusters / 2, "only {cleared} failures cleared");
}

fn all_models_succeed(engine: &Engine, failed: &[HostIndex], _: &mut Random) -> bool {
    matches!(engine.judge(failed, false, &mut Budget::default()), Judgment::Succeeds)
}

/// A cluster of 20 to 60 hosts with uneven loads, in which the hosts with few vCPUs attract the VMs.
fn large_static_plan(random: &mut Random) -> Plan {
    let mut plan = Plan::empty("", PlatformId::Proxmox);
    plan.policy.scheduler = Some(Scheduler::ProxmoxStatic);
    let (is_mixed, max_gib) = (random.chance(30), pick(random, &[4, 16]));
    for host in 0..20 + random.below(41) {
        let (name, max_vcpus, mut used_gib) = (format!("h{host}"), pick(random, &[1, 4, 4]), 0);
        while used_gib < 8 * max_gib {
            let (gib, vcpus) = (1 + random.below(max_gib), 1 + random.below(max_vcpus) as u32);
            let mut vm =
                VmGroup::new(&format!("vm{}", plan.vms.len()), Memory::from_gib(gib), vcpus);
            vm.anti_affinity = (used_gib == 0 && host < 6).then(|| format!("apart{}", host / 3));
            vm.current_hosts = vec![name.clone()];
            plan.vms.push(vm);
            used_gib += gib;
        }
        let (gib, cores) = if is_mixed { pick(random, &[(10, 16), (12, 24)]) } else { (10, 16) };
        plan.hosts.push(HostGroup::new(&name, Memory::from_gib(gib * max_gib), cores));
    }
    plan
}

#[test]
fn peak_bound_is_sound_where_it_first_holds() {
    let (mut clusters, mut cleared) = (0, 0);
    for seed in cases(200) {
        let random = &mut Random::new(seed << 1);
        let mut case = Case::from_plan(large_static_plan(random)).unwrap();
        let size = pick(random, &[1, 2]);
        clusters += 1;
        for _ in 0..40 {
            let engine = Engine::new(case.layout());
            if let Some(bound) = engine.peak_bound(size) {
                for failed in Sets::new(&case.cluster.failure_units, size).step_by(size.pow(4)) {
                    assert!(bound.clears(&failed), "seed {seed}");
                    assert!(
                        all_models_succeed(&engine, &failed, random),
                        "seed {seed}: {failed:?}"
                    );
                }
                cleared += 1;
                break;
            }
            case.add_memory(2 * GIB);
        }
    }
    assert!(cleared > clusters / 4, "only {cleared} of {clusters} clusters cleared");
}

#[test]
fn capacity_bound_is_sound_for_pacemaker() {
    test_bound(
        PlatformId::KvmPacemaker,
        &[Scheduler::PacemakerBalanced],
        |engine, failed, random| {
            let cib = Cib::without_shortcuts(&engine.layout, 0);
            [Strategy::Balanced, Strategy::Utilization, Strategy::Minimal].into_iter().all(
                |strategy| {
                    let settings = random_settings(random, strategy);
                    pacemaker::simulate(
                        &engine.layout,
                        &cib,
                        failed,
                        settings,
                        &mut Budget::default(),
                    )
                    .unwrap()
                    .succeeds()
                },
            )
        },
    );
}

/// Whether every order of these VMs, and every choice of hosts, starts them all.
fn always_restart(free: &FreeCapacity, pending: &[&Claim]) -> bool {
    (0..pending.len()).filter(|next| !pending[..*next].contains(&pending[*next])).all(|next| {
        let mut others = pending.to_vec();
        let claim = others.remove(next);
        let hosts: Vec<HostIndex> =
            free.open_hosts().filter(|host| free.accepts(claim, *host)).collect();
        !hosts.is_empty()
            && hosts.into_iter().all(|host| {
                let mut after = free.clone();
                after.put(claim, host, 1);
                always_restart(&after, &others)
            })
    })
}

/// Adds memory until the slack first proves a recovery, and tries every order and every host.
#[test]
fn brute_force_confirms_the_slack_bound() {
    const MAX_RESTARTS: usize = 5;
    const MAX_HOSTS: usize = 7;
    let (mut confirmed, mut with_rules, mut with_vcpus) = (0, 0, 0);
    for seed in 0..case_count(3000) {
        let random = &mut Random::new(seed << 1);
        let Some(mut case) = Case::new(random, PlatformId::NutanixAhv, &[Scheduler::Any]) else {
            continue;
        };
        let failed = case.random_failure(random);
        // Few cores let the vCPUs block a host before its memory does.
        let removed_vcpus = 1000 * random.below(16) as i64;
        for host in
            case.cluster.hosts.iter_mut().filter(|_| case.plan.policy.vcpus_per_core.is_some())
        {
            host.capacity[Dimension::Vcpus] -= removed_vcpus;
        }
        for _ in 0..if case.cluster.hosts.len() <= MAX_HOSTS { 40 } else { 0 } {
            let state = PlacementState::new(&case.cluster, &case.placement);
            let blocked_hosts = slack::blocked_hosts_by_group(&case.cluster);
            let (mut displaced, mut pending) =
                (Displaced::new(&state.after.obeyed, &blocked_hosts), Vec::new());
            for (host, batches) in case.cluster.host_indices().zip(&state.restarting) {
                for batch in batches {
                    let claim = &case.cluster.kind(batch.kind).restart;
                    displaced.add(host, claim, batch.count);
                    pending.extend(vec![
                        claim;
                        batch.count as usize * usize::from(failed.contains(&host))
                    ]);
                }
            }
            let Some(conditions) =
                displaced.conditions(failed.len()).filter(|_| pending.len() <= MAX_RESTARTS)
            else {
                break;
            };
            if conditions.iter().all(|condition| condition.is_met(&failed)) {
                let free = state.after.obeyed.after_failure_of(&failed);
                assert!(
                    always_restart(&free, &pending),
                    "seed {seed}: {failed:?} is wrongly cleared"
                );
                confirmed += 1;
                with_rules += u32::from(
                    pending
                        .iter()
                        .any(|claim| !claim.exclusions.is_empty() || claim.allowed.is_some()),
                );
                with_vcpus += u32::from(case.plan.policy.vcpus_per_core.is_some());
                break;
            }
            case.add_memory(GIB / 2);
        }
    }
    assert!(
        confirmed > 300 && with_rules > 30 && with_vcpus > 30,
        "{confirmed}, {with_rules}, {with_vcpus}"
    );
}

#[test]
fn count_bound_is_sound() {
    test_bound(PlatformId::KvmPacemaker, &[Scheduler::PacemakerDefault], all_models_succeed);
    test_bound(PlatformId::Proxmox, &[Scheduler::ProxmoxBasic], all_models_succeed);
}

#[test]
fn share_bound_is_sound() {
    test_bound(
        PlatformId::Proxmox,
        &[Scheduler::ProxmoxStatic, Scheduler::ProxmoxDynamic],
        all_models_succeed,
    );
}

#[test]
fn bounds_of_the_dynamic_mode_are_sound_where_they_first_clear_a_failure() {
    let (mut failures, mut cleared) = (0, 0);
    for seed in cases(200) {
        let random = &mut Random::new(seed << 1);
        let mut plan = large_static_plan(random);
        plan.policy.scheduler = Some(Scheduler::ProxmoxDynamic);
        let mut case = Case::from_plan(plan).unwrap();
        let size = pick(random, &[1, 2]);
        let sets = Sets::new(&case.cluster.failure_units, size);
        let mut uncleared = Vec::from_iter(sets.step_by(size.pow(5)));
        failures += uncleared.len();
        for _ in 0..40 {
            let engine = Engine::new(case.layout());
            let bounds = [engine.bound(size), engine.peak_bound(size)];
            let is_cleared =
                |failed: &mut Vec<_>| bounds.iter().flatten().any(|bound| bound.clears(failed));
            for failed in uncleared.extract_if(.., is_cleared) {
                assert!(all_models_succeed(&engine, &failed, random), "seed {seed}: {failed:?}");
                cleared += 1;
            }
            case.add_memory(2 * GIB);
        }
    }
    assert!(cleared > failures / 4, "only {cleared} of {failures} failures cleared");
}

#[test]
fn a_shuffled_order_reverses_rules_as_a_reordered_configuration_does() {
    let mut with_rules = 0;
    for seed in cases(2000) {
        let random = &mut Random::new(seed << 1);
        let Some(case) =
            Case::new(random, PlatformId::KvmPacemaker, &[Scheduler::PacemakerBalanced])
        else {
            continue;
        };
        let mut order = case.simulator.start_orders()[0].to_vec();
        for end in 1..order.len() {
            order.swap(end, random.below(end as u64 + 1) as usize);
        }
        let layout = case.layout();
        let first = Cib::new(&layout, 0);
        let reordered = first.reordered(&layout, &order);
        with_rules += u32::from(!case.cluster.exclusion_groups.is_empty());
        for strategy in [Strategy::Default, Strategy::Balanced, Strategy::Minimal] {
            let settings = Settings { reversed: 0, ..random_settings(random, strategy) };
            let (failed, budget) = (case.random_failure(random), &mut Budget::default());
            assert_eq!(
                pacemaker::simulate_in(&layout, &first, &order, &failed, settings, budget),
                pacemaker::simulate(&layout, &reordered, &failed, settings, budget),
                "seed {seed}: {settings:?}"
            );
        }
    }
    assert!(with_rules > 0);
}

#[test]
fn a_reordered_configuration_predicts_as_a_new_one() {
    let mut with_rules = 0;
    for seed in cases(2000) {
        let random = &mut Random::new(seed << 1);
        let Some(case) =
            Case::new(random, PlatformId::KvmPacemaker, &[Scheduler::PacemakerBalanced])
        else {
            continue;
        };
        let layout = case.layout();
        let (first, last) = (Cib::new(&layout, 0), case.simulator.start_orders().len() - 1);
        let reordered = first.reordered(&layout, case.simulator.start_orders()[last]);
        let built = Cib::new(&layout, last);
        with_rules += u32::from(last > 0 && !case.cluster.exclusion_groups.is_empty());
        for strategy in [Strategy::Default, Strategy::Balanced, Strategy::Minimal] {
            let (failed, settings) =
                (case.random_failure(random), random_settings(random, strategy));
            let predict =
                |cib| pacemaker::simulate(&layout, cib, &failed, settings, &mut Budget::default());
            assert_eq!(predict(&reordered), predict(&built), "seed {seed}: {settings:?}");
            let (order, budget) = (case.simulator.start_orders()[last], &mut Budget::default());
            let in_order =
                pacemaker::simulate_in(&layout, &first, order, &failed, settings, budget);
            assert_eq!(in_order, predict(&built), "seed {seed}: {settings:?}");
        }
    }
    assert!(with_rules > 0);
}

#[test]
fn shortcuts_change_no_pacemaker_prediction() {
    let (mut displacing, mut imported) = (0, 0);
    for seed in cases(2000) {
        let random = &mut Random::new(seed << 1);
        let Some(case) =
            Case::new(random, PlatformId::KvmPacemaker, &[Scheduler::PacemakerBalanced])
        else {
            continue;
        };
        imported += u32::from(case.plan.pacemaker.is_some());
        let layout = case.layout();
        let (fast, full) = (Cib::new(&layout, 0), Cib::without_shortcuts(&layout, 0));
        for strategy in
            [Strategy::Default, Strategy::Balanced, Strategy::Utilization, Strategy::Minimal]
        {
            let (failed, settings) =
                (case.random_failure(random), random_settings(random, strategy));
            let predict = |cib| {
                pacemaker::simulate(&layout, cib, &failed, settings, &mut Budget::default())
                    .unwrap()
            };
            let expected = predict(&full);
            assert_eq!(predict(&fast), expected, "seed {seed}: {settings:?}");
            displacing += u32::from(!expected.displaced.is_empty());
        }
    }
    assert!(displacing > 0 && imported > 0);
}

#[test]
fn a_vm_that_is_added_in_place_changes_no_pacemaker_prediction() {
    let mut added = 0;
    for seed in 0..case_count(2000) {
        let random = &mut Random::new(seed << 1);
        let Some(case) =
            Case::new(random, PlatformId::KvmPacemaker, &[Scheduler::PacemakerBalanced])
        else {
            continue;
        };
        let unit = pick(random, &case.cluster.unit_indices().collect::<Vec<_>>());
        let [vm] = case.cluster.unit(unit).vms[..] else {
            continue;
        };
        let mut without_vm = case.placement.clone();
        without_vm.0[unit] = None;
        let mut extended = Cib::new(&Layout::new(&case.simulator, &case.cluster, &without_vm), 0);
        let layout = case.layout();
        if extended.add_vm(&layout, 0, vm).is_none() {
            continue;
        }
        added += 1;
        let full = Cib::without_shortcuts(&layout, 0);
        for strategy in
            [Strategy::Default, Strategy::Balanced, Strategy::Utilization, Strategy::Minimal]
        {
            let (failed, settings) =
                (case.random_failure(random), random_settings(random, strategy));
            let predict = |cib| {
                pacemaker::simulate(&layout, cib, &failed, settings, &mut Budget::default())
                    .unwrap()
            };
            assert_eq!(predict(&extended), predict(&full), "seed {seed}: {settings:?}");
        }
    }
    assert!(added > 0);
}

#[test]
fn a_vm_that_is_moved_in_place_changes_no_pacemaker_prediction() {
    let mut moved = 0;
    for seed in 0..case_count(2000) {
        let random = &mut Random::new(seed << 1);
        let Some(case) =
            Case::new(random, PlatformId::KvmPacemaker, &[Scheduler::PacemakerBalanced])
        else {
            continue;
        };
        let unit = pick(random, &case.cluster.unit_indices().collect::<Vec<_>>());
        let [vm] = case.cluster.unit(unit).vms[..] else {
            continue;
        };
        let mut earlier = case.placement.clone();
        earlier.0[unit] = Some(pick(random, &case.cluster.host_indices().collect::<Vec<_>>()));
        let mut updated = Cib::new(&Layout::new(&case.simulator, &case.cluster, &earlier), 0);
        let layout = case.layout();
        if earlier == case.placement || updated.move_vm(&layout, vm).is_none() {
            continue;
        }
        moved += 1;
        let full = Cib::without_shortcuts(&layout, 0);
        for strategy in
            [Strategy::Default, Strategy::Balanced, Strategy::Utilization, Strategy::Minimal]
        {
            let (failed, settings) =
                (case.random_failure(random), random_settings(random, strategy));
            let predict = |cib| {
                pacemaker::simulate(&layout, cib, &failed, settings, &mut Budget::default())
                    .unwrap()
            };
            assert_eq!(predict(&updated), predict(&full), "seed {seed}: {settings:?}");
        }
    }
    assert!(moved > 0);
}

#[test]
fn skipped_directions_give_the_same_recovery() {
    let mut with_rules = 0;
    for seed in cases(4000) {
        let random = &mut Random::new(seed << 1);
        let Some(case) =
            Case::new(random, PlatformId::KvmPacemaker, &[Scheduler::PacemakerDefault])
        else {
            continue;
        };
        let (layout, failed) = (case.layout(), case.random_failure(random));
        if !Cib::new(&layout, 0).ignores_directions(&layout, &failed) {
            continue;
        }
        let cib = Cib::without_shortcuts(&layout, 0);
        let predict = |settings| {
            pacemaker::simulate(&layout, &cib, &failed, settings, &mut Budget::default()).unwrap()
        };
        let settings = random_settings(random, Strategy::Default);
        assert_eq!(predict(settings), predict(Settings { reversed: 0, ..settings }), "seed {seed}");
        with_rules += u32::from(!case.cluster.exclusion_groups.is_empty());
    }
    assert!(with_rules > 0);
}

#[test]
fn symmetry_reduction_is_sound() {
    let mut cleared = 0;
    for seed in cases(1000) {
        let random = &mut Random::new(seed << 1);
        let Some(case) = Case::new(random, PlatformId::HyperV2022, &[Scheduler::Any]) else {
            continue;
        };
        let engine = Engine::new(case.layout());
        let Some(mut symmetry) = Symmetry::new(&engine.layout) else {
            continue;
        };
        for failed in (0..12).map(|_| case.random_failure(random)) {
            cleared += u32::from(symmetry.clears(&failed));
            match engine.judge(&failed, false, &mut Budget::default()) {
                Judgment::Succeeds => symmetry.add_success(&failed),
                Judgment::OverBudget => {}
                _ => assert!(!symmetry.clears(&failed), "seed {seed}: {failed:?}"),
            }
        }
    }
    assert!(cleared > 0);
}

/// An XCP-ng pool in which the hosts of two kinds run equal VMs, under names in a random order.
fn pool_of_equal_hosts(random: &mut Random) -> Plan {
    let mut plan = Plan::empty("", PlatformId::XcpNg);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    plan.policy.vcpus_per_core = random.chance(50).then(|| CpuRatio::from_thousandths(1000));
    plan.policy.shed = random.chance(30).then_some(Shed::Low);
    for kind in 0..2 {
        let priorities = [Priority::High, Priority::Medium, Priority::Low, Priority::NoAutoStart];
        let vms: Vec<(u64, u32, Priority)> = (0..2 + random.below(3))
            .map(|_| (2 + random.below(2), pick(random, &[1, 4]), pick(random, &priorities)))
            .collect();
        let gib = vms.iter().map(|vm| vm.0).sum::<u64>() + 2 + random.below(4);
        let cores = vms.iter().map(|vm| vm.1).sum::<u32>() + pick(random, &[1, 4, 5, 64]);
        for number in 0..3 {
            let host = format!("h{}-{kind}{number}", random.below(100));
            let mut group = HostGroup::new(&host, Memory::from_gib(gib), cores);
            group.reserve = Some(Memory::ZERO);
            plan.hosts.push(group);
            for (index, &(gib, vcpus, priority)) in vms.iter().enumerate() {
                let name = format!("vm{}-{kind}{number}{index}", random.below(100));
                let mut vm = VmGroup::new(&name, Memory::from_gib(gib), vcpus);
                (vm.priority, vm.current_hosts) = (priority, vec![host.clone()]);
                plan.vms.push(vm);
            }
        }
    }
    plan
}

#[test]
fn equivalent_failures_of_an_xcp_ng_pool_have_one_result() {
    let (mut cleared, mut failing) = (0, 0);
    for seed in cases(4000) {
        let case = Case::from_plan(pool_of_equal_hosts(&mut Random::new(seed << 1))).unwrap();
        let engine = Engine::new(case.layout());
        let Some(mut symmetry) = engine.symmetry(2) else {
            continue;
        };
        let mut unsuccessful = Vec::new();
        for failed in (1..=2).flat_map(|size| Sets::new(&case.cluster.failure_units, size)) {
            cleared += u32::from(symmetry.clears(&failed));
            match engine.judge(&failed, false, &mut Budget::default()) {
                Judgment::Succeeds => symmetry.add_success(&failed),
                _ => unsuccessful.push(failed),
            }
        }
        for failed in unsuccessful {
            assert!(!symmetry.clears(&failed), "seed {seed}: {failed:?}");
            failing += 1;
        }
    }
    assert!(cleared > 0 && failing > 0);
}

/// A typed cluster that is nearly full after two failures. Some have unequal hosts, a rule or VMs outside HA.
fn typed_cluster(random: &mut Random) -> Plan {
    let (platform, scheduler) = pick(
        random,
        &[
            (PlatformId::Proxmox, Scheduler::ProxmoxBasic),
            (PlatformId::Proxmox, Scheduler::ProxmoxStatic),
            (PlatformId::Proxmox, Scheduler::ProxmoxDynamic),
            (PlatformId::KvmPacemaker, Scheduler::PacemakerBalanced),
        ],
    );
    let mut plan = Plan::empty("", platform);
    (plan.policy.scheduler, plan.policy.tolerate) = (Some(scheduler), Some(2));
    let count = 5 + random.below(6) as u32;
    let name = pick(random, &["host01", "host7"]);
    plan.hosts.push(HostGroup { count, ..HostGroup::new(name, Memory::from_gib(128), 16) });
    if random.chance(40) {
        let (gib, cores) = pick(random, &[(192, 16), (128, 32), (96, 16)]);
        let name = pick(random, &["a1", "z1"]);
        plan.hosts
            .push(HostGroup { count: 2, ..HostGroup::new(name, Memory::from_gib(gib), cores) });
    }
    let mut left = (plan.host_count() - 2) * (85 + random.below(40));
    for (name, gib, percent) in
        [("m01", pick(random, &[24, 48]), 30), ("z01", 12, 30), ("a01", 8, 100)]
    {
        let count = left * if percent < 100 { random.below(percent) } else { percent } / 100 / gib;
        left -= count * gib;
        let vm = VmGroup::new(name, Memory::from_gib(gib), pick(random, &[2, 4, 8]));
        plan.vms.extend((count > 0).then_some(VmGroup { count: count as u32, ..vm }));
    }
    if random.chance(30) {
        let vm = VmGroup::new("dc1", Memory::from_gib(8), 2);
        plan.vms.push(VmGroup { count: 2, anti_affinity: Some("dc".to_owned()), ..vm });
    }
    if random.chance(30) {
        let vm = VmGroup::new("test1", Memory::from_gib(8), 2);
        plan.vms.push(VmGroup { count: 1 + random.below(8) as u32, highly_available: false, ..vm });
    }
    plan
}

#[test]
fn equal_failures_of_a_typed_cluster_have_one_result() {
    let (mut cleared, mut failing) = (0, 0);
    for seed in cases(400) {
        let plan = typed_cluster(&mut Random::new(seed << 1));
        let cluster = headroom_solver::validate::cluster(&plan).unwrap();
        let Some(placement) = headroom_assess::scheduler::even_spread(&cluster) else { continue };
        let simulator = Simulator::new(&plan, &cluster);
        let engine = Engine::new(Layout::new(&simulator, &cluster, &placement));
        let Some(mut symmetry) = engine.symmetry(2) else { continue };
        let mut unsuccessful = Vec::new();
        for failed in (1..=2).flat_map(|size| Sets::new(&cluster.failure_units, size)) {
            cleared += u32::from(symmetry.clears(&failed));
            match engine.judge(&failed, false, &mut Budget::default()) {
                Judgment::Succeeds => symmetry.add_success(&failed),
                _ => unsuccessful.push(failed),
            }
        }
        assert_eq!(simulator.passes(&cluster, &placement), unsuccessful.is_empty(), "seed {seed}");
        for failed in unsuccessful {
            assert!(!symmetry.clears(&failed), "seed {seed}: {failed:?}");
            failing += 1;
        }
    }
    assert!(cleared > 0 && failing > 0, "{cleared} cleared, {failing} failing");
}

/// Adds memory until the recovery is just confirmed, and then replays orders that aim at each host.
#[test]
fn a_pass_of_a_counting_scheduler_holds_in_other_orders() {
    let (mut confirmed, mut unproved, mut wrong) = (0, 0, Vec::new());
    for seed in cases(1000) {
        let random = &mut Random::new(seed << 1);
        let (platform, scheduler) = pick(
            random,
            &[
                (PlatformId::Proxmox, Scheduler::ProxmoxBasic),
                (PlatformId::KvmPacemaker, Scheduler::PacemakerDefault),
            ],
        );
        let Some(mut case) =
            Case::new(random, platform, &[scheduler]).filter(|case| case.plan.pacemaker.is_none())
        else {
            continue;
        };
        let (failed, mut was_unproved) = (case.random_failure(random), false);
        let Some(added) = (1..40).find(|_| {
            case.add_memory(GIB);
            let judgment = Engine::new(case.layout()).judge(&failed, false, &mut Budget::default());
            was_unproved |= matches!(judgment, Judgment::Unproved);
            matches!(judgment, Judgment::Succeeds)
        }) else {
            continue;
        };
        confirmed += 1;
        unproved += u32::from(was_unproved);
        for last in case.cluster.host_indices().flat_map(|host| [host; 4]) {
            let plan = in_order(&case.plan, |vm| {
                let home = case.cluster.vms[vm].home;
                (
                    home == Some(last),
                    home.is_some_and(|home| failed.contains(&home)),
                    random.below(u64::MAX),
                )
            });
            let mut replay = Case::from_plan(plan).unwrap();
            replay.add_memory(added * GIB);
            let prediction = replay.simulator.predict(&replay.cluster, &replay.placement, &failed);
            if !prediction.succeeds() {
                wrong.push(format!("seed {seed}, {scheduler:?}: {prediction:?}"));
                break;
            }
        }
    }
    println!("{confirmed} confirmed, of which {unproved} may pass with less memory");
    assert!(confirmed > 0 && wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_sum_that_stops_early_agrees_with_the_whole_sum() {
    // Every list of five values from 0 to 3.
    for digits in 0..1024_i64 {
        let values = (0..5).map(|index| (digits >> (2 * index)) & 3);
        for excluded in 0..7 {
            let largest = slack::sum_of_largest(values.clone().collect(), excluded);
            let rest = values.clone().sum::<i64>() - largest;
            assert!(exceeds_without_largest(values.clone(), excluded, rest - 1));
            assert!(!exceeds_without_largest(values.clone(), excluded, rest));
        }
    }
}

#[test]
fn the_first_values_decide_the_sum_of_a_long_list() {
    let values = (0..1_000).map(|index| if index < 13 { 2 } else { panic!("value {index}") });
    assert!(exceeds_without_largest(values, 2, 20));
}
