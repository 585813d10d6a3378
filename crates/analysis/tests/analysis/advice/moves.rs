//! Recommended VM moves: worked cases, and small random clusters compared with exhaustive search.
//!
//! The reference implementation shares no code with the engine. It replays each migration, and
//! finds the minimum number of moves by breadth-first search. `HEADROOM_ORACLE_CASES` sets the
//! number of random clusters.

use headroom_analysis::advice::moves::{
    Advice, MoveMethod, Moves, Proof, fewest_moves, moves_towards,
};
use headroom_model::model::{
    HostGroup, HostState, PlacementRule, Plan, PlatformId, RuleKind, VmGroup, VmOverhead,
};
use headroom_model::settings::Effort;
use headroom_model::units::{CpuRatio, Memory};
use headroom_solver::audit;
use headroom_solver::cluster::{HostIndex, Placement};
use headroom_text::report;

use test_support::full::{FullAssessment, assess_fully};
use test_support::oracle::{Case, Oracle, Random};
use test_support::wording;

fn assessment(plan: &Plan) -> FullAssessment {
    assess_fully(plan, Effort::THOROUGH).assessment.unwrap()
}

fn advice(plan: &Plan) -> Advice {
    let assessment = assessment(plan);
    let times = &assessment.migration;
    fewest_moves(&assessment.cluster, &assessment.best_placement.planned, times, Effort::THOROUGH)
}

fn moves(plan: &Plan) -> Moves {
    match advice(plan) {
        Advice::Moves(moves) => moves,
        other => panic!("{other:?}"),
    }
}

/// Builds a plan from (host memory, memory of each VM on the host), all in GiB. Only memory limits
/// the placement. Host 1 is named `h1x`, and its first VM `v1-0x`.
fn plan_with_hosts(hosts: &[(u64, &[u64])]) -> Plan {
    let mut plan = Plan::empty("moves", PlatformId::HyperV2022);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    plan.policy.vcpus_per_core = Some(CpuRatio::new(1000));
    for (host_index, (memory, vms)) in hosts.iter().enumerate() {
        let mut host = HostGroup::new(&format!("h{host_index}x"), Memory::from_gib(*memory), 16);
        host.reserve = Some(Memory::ZERO);
        plan.hosts.push(host);
        for (vm_index, memory) in vms.iter().enumerate() {
            let name = format!("v{host_index}-{vm_index}x");
            let mut vm = VmGroup::new(&name, Memory::from_gib(*memory), 1);
            vm.current_hosts = vec![format!("h{host_index}x")];
            plan.vms.push(vm);
        }
    }
    plan
}

#[test]
fn safe_placement_needs_no_moves() {
    assert_eq!(advice(&plan_with_hosts(&[(8, &[4]), (8, &[4])])), Advice::Safe);
}

/// Two VMs with an affinity rule run on different hosts. Every failure is survived, but the rule is
/// violated.
#[test]
fn reunites_split_affinity_group() {
    let mut plan = plan_with_hosts(&[(16, &[4]), (16, &[4]), (16, &[])]);
    for vm in &mut plan.vms {
        vm.affinity = Some("pair".to_owned());
    }
    let moves = moves(&plan);
    assert_eq!((moves.steps.len(), moves.at_least), (1, 1));
}

/// No other host has 8 GiB free for the large VM. Moving one 2 GiB VM would fix that, but each of
/// them has a soft affinity to the other one on its host.
#[test]
fn moves_keep_soft_affinity_where_they_can() {
    let mut plan = plan_with_hosts(&[(16, &[8]), (16, &[2, 2, 5]), (16, &[2, 2, 5])]);
    for (name, pair) in [("a", [1, 2]), ("b", [4, 5])] {
        pair.iter().for_each(|vm| plan.vms[*vm].rules.push(name.to_owned()));
        plan.rules.push(PlacementRule {
            name: name.to_owned(),
            kind: RuleKind::Affinity,
            hard: Some(false),
            ..PlacementRule::default()
        });
    }
    let cluster = assessment(&plan).assessment.cluster;
    let final_placement = moves(&plan).leads_to(&cluster);
    assert_eq!(cluster.soft_affinity.len(), 2);
    assert!(cluster.soft_affinity.iter().all(|rule| rule.is_satisfied(&cluster, &final_placement)));
}

#[test]
fn recommends_no_moves_if_a_current_host_is_unknown() {
    let mut plan = plan_with_hosts(&[(8, &[4, 2]), (8, &[4])]);
    plan.vms[1].current_hosts.clear();
    assert_eq!(advice(&plan), Advice::NotKnown { units: 1 });
}

/// The VM starts on a host that leaves enough failover capacity, so no other VM has to move.
#[test]
fn vm_on_offline_host_is_started_elsewhere() {
    let mut plan = plan_with_hosts(&[(16, &[8]), (16, &[4]), (16, &[4]), (16, &[4])]);
    plan.hosts[3].state = HostState::Offline;
    let moves = moves(&plan);
    let [start] = moves.steps.as_slice() else {
        panic!("{moves:?}");
    };
    assert_eq!((start.time.way, start.from), (MoveMethod::Start, HostIndex(3)));
    assert!(start.time.total.is_some() && moves.are_fewest());
    // A host-bound VM stays down, so it needs no start.
    plan.vms[3].host_bound = true;
    assert_eq!(advice(&plan), Advice::Safe);
}

#[test]
fn reports_impossible_if_no_placement_is_safe() {
    let plan = plan_with_hosts(&[(8, &[5]), (8, &[5])]);
    assert!(matches!(advice(&plan), Advice::Impossible(_)));
}

#[test]
fn one_move_frees_capacity_for_a_large_vm() {
    // The 8 GiB VM of the first host cannot restart, because the others have 6 GiB free each.
    // Moving one 2 GiB VM frees enough.
    let plan = plan_with_hosts(&[(16, &[8]), (16, &[8, 2]), (16, &[8, 2])]);
    let moves = moves(&plan);
    assert_eq!(moves.steps.len(), 1, "{moves:?}");
    assert!(moves.are_fewest());
    assert_eq!(moves.proof, Proof::NotSafe);
}

#[test]
fn capacity_bound_proves_two_moves_are_needed() {
    // The 12 GiB VM finds at most 8 GiB free, so two 2 GiB VMs must leave one of the other hosts.
    let plan = plan_with_hosts(&[(16, &[12]), (16, &[2, 2, 2, 2]), (16, &[2, 2, 2, 2])]);
    let moves = moves(&plan);
    assert_eq!(moves.steps.len(), 2, "{moves:?}");
    assert_eq!(moves.at_least, 2);
    assert!(matches!(moves.proof, Proof::Room { places: 1, .. }));
}

#[test]
fn one_move_relieves_an_overfull_host() {
    let plan = plan_with_hosts(&[(16, &[10, 6, 4]), (16, &[]), (16, &[])]);
    let moves = moves(&plan);
    assert_eq!(moves.steps.len(), 1);
    assert!(moves.are_fewest());
    assert!(Some(moves.total) >= moves.longest_downtime());
    assert!(moves.longest_downtime() > Some(std::time::Duration::ZERO));
}

#[test]
fn moves_vm_off_a_host_that_is_not_a_possible_owner() {
    let mut plan = plan_with_hosts(&[(16, &[2]), (16, &[2]), (16, &[])]);
    plan.vms[0].possible_owners = vec!["h1x".to_owned(), "h2x".to_owned()];
    let moves = moves(&plan);
    assert_eq!(moves.steps.len(), 1);
    assert_ne!(moves.steps[0].to, HostIndex(0));
}

#[test]
fn mutually_blocking_vms_use_a_third_host() {
    // Both VMs fill their hosts and must leave them. Only one of them may use the empty third host.
    let mut plan = plan_with_hosts(&[(8, &[8]), (8, &[8]), (8, &[])]);
    plan.policy.tolerate = Some(0);
    plan.vms[0].possible_owners = vec!["h1x".to_owned(), "h2x".to_owned()];
    plan.vms[1].possible_owners = vec!["h0x".to_owned()];
    let result = moves(&plan);
    assert_eq!(result.steps.len(), 2, "to the third host, and then the other");
    plan.vms[0].possible_owners = vec!["h1x".to_owned()];
    plan.vms[1].possible_owners = vec!["h0x".to_owned(), "h2x".to_owned()];
    assert_eq!(moves(&plan).steps.len(), 2);
}

#[test]
fn reports_deadlocked_moves_as_stuck() {
    let mut plan = plan_with_hosts(&[(8, &[8]), (8, &[8])]);
    plan.policy.tolerate = Some(0);
    plan.vms[0].possible_owners = vec!["h1x".to_owned()];
    plan.vms[1].possible_owners = vec!["h0x".to_owned()];
    let moves = moves(&plan);
    assert_eq!((moves.steps.len(), moves.stuck.len()), (0, 2));
    assert!(!moves.are_fewest());
}

#[test]
fn report_describes_the_moves() {
    let _wording = wording::snapshot!();
    let plan = plan_with_hosts(&[(16, &[12]), (16, &[2, 2, 2, 2]), (16, &[2, 2, 2, 2])]);
    let two_moves = report::moves::moves(&assessment(&plan).cluster, &moves(&plan));
    wording::check(&two_moves.why.unwrap(), &["v0-0x", "2"]);
    wording::record(&two_moves.times.unwrap());
    assert_eq!(two_moves.notes, Vec::<String>::new());
    assert_eq!((two_moves.rows.len(), two_moves.rows[1].step.as_str()), (2, "2"));
}

#[test]
fn finds_minimal_moves_for_2000_vms() {
    // 64 hosts with 31 VMs each, which use about 190 of 256 GiB. The first host has 16 more VMs and
    // is overfull.
    const SIZES: [u64; 8] = [2, 4, 8, 8, 4, 16, 2, 4];
    let vms: Vec<Vec<u64>> = (0..64)
        .map(|host: usize| {
            let vm_count = if host == 0 { 47 } else { 31 };
            (0..vm_count).map(|vm| SIZES[(vm + host) % 8]).collect()
        })
        .collect();
    let hosts: Vec<(u64, &[u64])> = vms.iter().map(|vms| (256, &vms[..])).collect();
    let plan = plan_with_hosts(&hosts);
    assert_eq!(plan.vms.len(), 2_000);
    let moves = moves(&plan);
    assert!(moves.are_fewest(), "{} moves, {:?}", moves.steps.len(), moves.proof);
    // `Mending` is the bound from the VMs that must leave the overloaded host.
    assert_eq!(moves.proof, Proof::Mending);
    assert!(moves.steps.iter().all(|step| step.from == HostIndex(0)));
}

/// The host index of each VM.
type VmHosts = Vec<usize>;

fn initial_hosts(case: &Case) -> VmHosts {
    case.vms.iter().map(|vm| vm.current_host.unwrap()).collect()
}

/// Groups the VM indices into units that move together. Omits units with a host-bound VM.
fn movable_units(case: &Case) -> Vec<Vec<usize>> {
    let mut units: Vec<Vec<usize>> = Vec::new();
    for (index, vm) in case.vms.iter().enumerate() {
        let shares_affinity = |unit: &&mut Vec<usize>| {
            vm.affinity.is_some() && case.vms[unit[0]].affinity == vm.affinity
        };
        match units.iter_mut().find(shares_affinity) {
            Some(unit) => unit.push(index),
            None => units.push(vec![index]),
        }
    }
    units.retain(|unit| unit.iter().all(|vm| !case.vms[*vm].host_bound));
    units
}

/// The (memory, vCPUs, VM count) in use on `host`.
fn load(case: &Case, vm_hosts: &VmHosts, host: usize) -> (u64, u64, u64) {
    let on_host = || (0..vm_hosts.len()).filter(|vm| vm_hosts[*vm] == host);
    (
        on_host().map(|vm| case.vms[vm].memory).sum(),
        on_host().map(|vm| case.vms[vm].vcpus).sum(),
        on_host().count() as u64,
    )
}

fn is_overfull(case: &Case, vm_hosts: &VmHosts, host: usize) -> bool {
    let (memory, vcpus, vm_count) = load(case, vm_hosts, host);
    let capacity = &case.hosts[host];
    let max_vms = case.max_vms_per_host.unwrap_or(u64::MAX);
    memory > capacity.memory || vcpus > capacity.cores || vm_count > max_vms
}

fn is_permitted(case: &Case, vm: usize, host: usize) -> bool {
    let vm = &case.vms[vm];
    let mut host_sets = vm.allowed.iter().chain(vm.affinity_domains.first());
    vm.host_bound || host_sets.all(|set| set.contains(&host))
}

/// Whether `vm` violates a hard anti-affinity rule with any other VM.
fn violates_anti_affinity(case: &Case, vm_hosts: &VmHosts, vm: usize) -> bool {
    (0..vm_hosts.len())
        .any(|other| case.violates_anti_affinity((vm, vm_hosts[vm]), (other, vm_hosts[other])))
}

/// Returns the placement after moving `unit` to host `to`, or `None` if the move is illegal.
fn try_move(case: &Case, vm_hosts: &VmHosts, unit: &[usize], to: usize) -> Option<VmHosts> {
    let mut next = vm_hosts.clone();
    for vm in unit {
        next[*vm] = to;
    }
    let changes_host = unit.iter().all(|vm| vm_hosts[*vm] != to);
    let permitted = unit.iter().all(|vm| is_permitted(case, *vm, to));
    let has_conflict = unit.iter().any(|vm| violates_anti_affinity(case, &next, *vm));
    (changes_host && permitted && !has_conflict && !is_overfull(case, &next, to)).then_some(next)
}

/// Whether the placement keeps all rules, overfills no host and survives `failures` failures.
fn is_safe(case: &Case, vm_hosts: &VmHosts, failures: u32) -> bool {
    let mut placed = case.clone();
    for (vm, host) in placed.vms.iter_mut().zip(vm_hosts) {
        vm.current_host = Some(*host);
    }
    let all_legal = (0..vm_hosts.len()).all(|vm| {
        is_permitted(case, vm, vm_hosts[vm]) && !violates_anti_affinity(case, vm_hosts, vm)
    });
    let overfull = (0..case.hosts.len()).any(|host| is_overfull(case, vm_hosts, host));
    let survived = || Oracle::new(&placed).survived(failures);
    all_legal && !overfull && survived().iter().all(|survived| *survived)
}

/// Finds the fewest moves to a safe placement by breadth-first search. Returns `None` if
/// `max_moves` are not enough.
fn min_move_count(case: &Case, failures: u32, max_moves: usize) -> Option<usize> {
    let units = movable_units(case);
    let mut visited = std::collections::BTreeSet::from([initial_hosts(case)]);
    let mut frontier = vec![initial_hosts(case)];
    for moves in 0..=max_moves {
        if frontier.iter().any(|vm_hosts| is_safe(case, vm_hosts, failures)) {
            return Some(moves);
        }
        let mut next = Vec::new();
        for vm_hosts in &frontier {
            for unit in &units {
                for to in 0..case.hosts.len() {
                    let after = try_move(case, vm_hosts, unit, to);
                    next.extend(after.filter(|after| visited.insert(after.clone())));
                }
            }
        }
        frontier = next;
    }
    None
}

/// Replays the moves and checks that each is legal. The final placement must be safe unless some
/// moves are stuck.
fn replay(
    case: &Case,
    assessment: &FullAssessment,
    moves: &Moves,
    failures: u32,
) -> Result<(), String> {
    let mut vm_hosts = initial_hosts(case);
    for step in &moves.steps {
        let unit = assessment.cluster.unit(step.unit);
        let unit_vms: Vec<usize> = unit.vms.iter().map(|vm| vm.position()).collect();
        if unit_vms.iter().any(|vm| vm_hosts[*vm] != step.from.position()) {
            return Err(format!("{step:?} does not begin where the unit is"));
        }
        if !movable_units(case).contains(&unit_vms) {
            return Err(format!("{step:?} cannot move, or not alone"));
        }
        let after = try_move(case, &vm_hosts, &unit_vms, step.to.position());
        vm_hosts = after.ok_or_else(|| format!("{step:?} does not fit"))?;
    }
    if is_safe(case, &vm_hosts, failures) || !moves.stuck.is_empty() {
        Ok(())
    } else {
        Err("the goal is not reached".to_owned())
    }
}

#[test]
fn moves_match_exhaustive_search() {
    const MAX_MOVES: usize = 3;
    let seeds = test_support::oracle::sample(1_500);
    let total = seeds.len() as u64;
    let (mut with_moves, mut within_limit, mut proved_minimal, mut not_found) =
        (0u64, 0u64, 0u64, 0u64);
    for seed in seeds {
        let mut random = Random::new(seed ^ 0x00f0_5e70);
        // Every VM has a current host. A third of the cases vary the domains, and a quarter add
        // rules.
        let mut case = Case::random(&mut random, true);
        if seed % 3 == 0 {
            case.vary_domains(&mut random);
        }
        if seed % 4 == 1 {
            case.add_rules(&mut random);
        }
        let plan = case.plan();
        let assessment = assessment(&plan);
        let failures = case.failures.min(assessment.cluster.failure_units.len() as u32);
        let case = case.effective().with_current_affinity();
        // The reference treats the VMs of a split affinity group as independent, but reuniting them
        // takes at least one move.
        let split_groups = &assessment.cluster.apart;
        let allow_for_split_groups =
            |minimum: usize| minimum.max(usize::from(!split_groups.is_empty()));
        let minimum = min_move_count(&case, failures, MAX_MOVES).map(allow_for_split_groups);
        let times = &assessment.migration;
        let advice = fewest_moves(
            &assessment.cluster,
            &assessment.best_placement.planned,
            times,
            Effort::THOROUGH,
        );
        match &advice {
            Advice::Safe => {
                let expected = Some(usize::from(!split_groups.is_empty()));
                assert_eq!(minimum, expected, "seed {seed}: {plan:?}");
            }
            Advice::Impossible(_) => assert_eq!(minimum, None, "seed {seed}: {plan:?}"),
            Advice::NotKnown { .. } => panic!("seed {seed}: every current host is known"),
            Advice::NotFound { at_least, .. } => {
                not_found += 1;
                assert!(
                    minimum.is_none_or(|minimum| *at_least as usize <= minimum),
                    "seed {seed}: {advice:?}, least {minimum:?}: {plan:?}"
                );
            }
            Advice::Moves(moves) => {
                let replayed = replay(&case, &assessment, moves, failures);
                assert_eq!(replayed, Ok(()), "seed {seed}: {advice:?} {case:?}");
                let lower_bound = minimum.unwrap_or(MAX_MOVES + 1);
                assert!(
                    moves.steps.len() >= lower_bound || !moves.stuck.is_empty(),
                    "seed {seed}: {advice:?}, least {minimum:?}"
                );
                assert!(
                    minimum.is_none_or(|minimum| moves.at_least as usize <= minimum),
                    "seed {seed}: {advice:?}, least {minimum:?} {case:?}"
                );
                with_moves += 1;
                if split_groups.is_empty() {
                    within_limit += u64::from(minimum.is_some());
                    proved_minimal += u64::from(minimum.is_some() && moves.are_fewest());
                }
            }
        }
    }
    println!("{total} clusters, {with_moves} with moves, {not_found} open");
    println!(
        "{within_limit} with at most {MAX_MOVES} moves, of {proved_minimal} these are proved the fewest"
    );
    // The sample must exercise moves, nearly all short solutions must be proved minimal, and at
    // most 5% of the cases may stay undecided.
    assert!(with_moves > total / 25, "{with_moves}");
    assert!(proved_minimal * 100 >= within_limit * 98, "{proved_minimal} of {within_limit}");
    assert!(not_found * 20 <= total, "{not_found}");
}

/// Plans the moves that take VM `i` to `hosts[i]`.
fn moves_to_hosts(plan: &Plan, hosts: &[u32]) -> (FullAssessment, Moves) {
    let assessment = assessment(plan);
    let target = Placement(hosts.iter().map(|host| Some(HostIndex(*host))).collect());
    let moves = moves_towards(&assessment.cluster, &target, &assessment.migration).unwrap();
    (assessment, moves)
}

/// Two 8 GiB VMs swap full hosts. One of them is parked on the third host in between.
#[test]
fn swaps_vms_via_a_third_host() {
    let _wording = wording::snapshot!();
    let plan = plan_with_hosts(&[(8, &[8]), (8, &[8]), (8, &[])]);
    let (assessment, moves) = moves_to_hosts(&plan, &[1, 0]);
    let steps: Vec<[u32; 3]> =
        moves.steps.iter().map(|step| [step.unit.0, step.from.0, step.to.0]).collect();
    // Each step is [VM, source host, destination host].
    assert_eq!(steps, [[0, 0, 2], [1, 1, 0], [0, 2, 1]]);
    let text = report::moves::moves(&assessment.cluster, &moves);
    wording::check(&text.notes.join("\n"), &["v0-0x", "h1x", "h2x"]);
    // The swap is impossible if the third host is too small.
    let (_, moves) = moves_to_hosts(&plan_with_hosts(&[(8, &[8]), (8, &[8]), (7, &[])]), &[1, 0]);
    assert_eq!((moves.steps.len(), moves.stuck.len()), (0, 2));
}

/// The 8 GiB VM can move only after both 4 GiB VMs are parked, each on a different host.
#[test]
fn swaps_a_large_vm_with_two_small_ones() {
    let plan = plan_with_hosts(&[(8, &[8]), (8, &[4, 4]), (4, &[]), (4, &[])]);
    let (assessment, moves) = moves_to_hosts(&plan, &[1, 0, 0]);
    // Each small VM moves twice, and the large one once.
    assert_eq!((moves.steps.len(), moves.stuck.len()), (5, 0), "{moves:?}");
    let steps = moves.steps.iter().map(|step| (step.unit, step.to));
    let vm_hosts = [0, 1, 1].map(HostIndex);
    assert_eq!(audit::moves(&assessment.cluster, &vm_hosts, steps), []);
    assert_eq!(moves.leads_to(&assessment.cluster).0, [1, 0, 0].map(|host| Some(HostIndex(host))));
    // One of the small VMs cannot be parked anywhere.
    let plan = plan_with_hosts(&[(8, &[8]), (8, &[4, 4]), (4, &[]), (3, &[])]);
    assert_eq!(moves_to_hosts(&plan, &[1, 0, 0]).1.stuck.len(), 3);
}
