//! Replays schedules of small random clusters, and checks quorum and capacity by brute force
//! without product code.
//!
//! A *wave* is a set of hosts that are patched together. A *lane* is the timeline of one host,
//! which is down from `empty` until `patched`. A *step* moves or shuts down one VM. Its `way` is
//! the kind of move, and `back` marks the return to the original host.

use headroom_assess::migration::schedule::{MoveKind, RollingUpdate};
use headroom_model::model::{
    FailureOrder, FailureUnit, HostState, Plan, PlatformId, QuorumRule, Witness, WitnessPlace,
};
use headroom_solver::cluster::HostIndex;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use test_support::replay::rolling_update::false_claims;

use super::quorum::wave_claims;
use super::{assessment, schedule_update};
use test_support::simple::simple_plan;

/// A random cluster in plain numbers, independent of the solver's types.
#[derive(Debug, Clone)]
struct Case {
    /// The memory of each host.
    host_gib: Vec<u64>,
    states: Vec<HostState>,
    /// Each VM as `(GiB, current host, bit mask of possible owners)`.
    vms: Vec<(u64, usize, u32)>,
    rule: QuorumRule,
    witness: Witness,
    /// The number of host failures that the plan must tolerate.
    tolerate: u32,
}

/// Three to six hosts, of which the first two are in service, and one to five VMs. Each VM starts
/// on a possible owner that is in service. The mask `u32::MAX` allows every host.
fn cases() -> impl Strategy<Value = Case> {
    let rule = select(vec![
        QuorumRule::NotNeeded,
        QuorumRule::Majority,
        QuorumRule::Majority,
        QuorumRule::Dynamic,
        QuorumRule::DynamicWithPool,
        QuorumRule::DiskOnly,
    ]);
    let witness = select(vec![Witness::None, Witness::Disk, Witness::QuorumDevice]);
    let state = prop_oneof![
        8 => Just(HostState::InService),
        1 => Just(HostState::Maintenance),
        1 => Just(HostState::Offline),
    ];
    let owners = prop_oneof![3 => Just(u32::MAX), 1 => any::<u32>()];
    (3usize..7, 0u32..3).prop_flat_map(move |(hosts, tolerate)| {
        (
            vec(8u64..20, hosts),
            vec(state.clone(), hosts - 2),
            vec((1u64..6, 0..hosts, owners.clone()), 1..6),
            rule.clone(),
            witness.clone(),
        )
            .prop_map(move |(host_gib, states, vms, rule, witness)| {
                let first_two = [HostState::InService; 2];
                let states: Vec<HostState> = first_two.into_iter().chain(states).collect();
                let in_service = |host: usize| states[host] == HostState::InService;
                let vms = vms.into_iter().map(|(gib, host, owners)| {
                    let host = if in_service(host) { host } else { 0 };
                    (gib, host, owners | 1 << host)
                });
                Case { vms: vms.collect(), host_gib, states, rule, witness, tolerate }
            })
    })
}

fn plan_of(case: &Case) -> Plan {
    let vms: Vec<(u64, usize)> = case.vms.iter().map(|&(gib, host, _)| (gib, host)).collect();
    let mut plan = simple_plan(&case.host_gib, &vms);
    plan.platform = PlatformId::KvmPacemaker;
    plan.policy.quorum = Some(case.rule);
    plan.policy.witness = Some(case.witness);
    plan.policy.tolerate = Some(case.tolerate);
    for (host, state) in plan.hosts.iter_mut().zip(&case.states) {
        host.state = *state;
    }
    for (vm, (_, _, owners)) in plan.vms.iter_mut().zip(&case.vms) {
        let hosts = 0..case.host_gib.len();
        if *owners != u32::MAX {
            let permitted = hosts.filter(|host| owners >> host & 1 == 1);
            vm.possible_owners = permitted.map(|host| format!("h{host}")).collect();
        }
    }
    plan
}

/// Whether quorum survives `failed` simultaneous host failures while `patching` other hosts are
/// down. All hosts have one vote, so only the counts matter.
fn keeps_quorum(case: &Case, patching: usize, failed: usize) -> bool {
    let members = case.host_gib.len();
    let is_off = |state: &&HostState| **state == HostState::Offline;
    let absent = case.states.iter().filter(is_off).count() + patching;
    let up = members - absent;
    let survivors = up as i64 - failed as i64;
    let witness_votes = match case.witness {
        Witness::None => 0,
        // With an odd number of members, a quorum device has one vote fewer than all of them.
        Witness::QuorumDevice if members % 2 == 1 => members as i64 - 1,
        _ => 1,
    };
    let static_majority = 2 * (survivors + witness_votes) > members as i64 + witness_votes;
    // Microsoft's pool quorum table: more than half of the servers, or exactly half with a witness.
    let pool_majority =
        2 * survivors > members as i64 || 2 * survivors == members as i64 && witness_votes > 0;
    // Dynamic quorum reassigns votes among the running hosts so that their total is odd.
    let (votes, lost_votes) = match (up % 2, case.witness) {
        (1, _) => (up as i64, failed as i64),
        (_, Witness::None) => (up as i64 - 1, failed as i64),
        _ => (up as i64 + 1, failed as i64),
    };
    let dynamic_majority = 2 * (votes - lost_votes) > votes;
    survivors > 0
        && match case.rule {
            QuorumRule::NotNeeded | QuorumRule::DiskOnly => true,
            QuorumRule::Majority => static_majority,
            QuorumRule::Dynamic => dynamic_majority,
            QuorumRule::DynamicWithPool => dynamic_majority && pool_majority,
        }
}

/// Whether the `waiting` VMs fit, by exhaustive backtracking. `free` has each host's free GiB, or
/// `None` if it is unavailable.
fn can_place(case: &Case, waiting: &[usize], free: &mut Vec<Option<i64>>) -> bool {
    let Some((vm, rest)) = waiting.split_first() else {
        return true;
    };
    let (gib, _, owners) = case.vms[*vm];
    for host in 0..free.len() {
        let Some(free_gib) = free[host] else { continue };
        if owners >> host & 1 == 1 && free_gib >= gib as i64 {
            free[host] = Some(free_gib - gib as i64);
            let is_placed = can_place(case, rest, free);
            free[host] = Some(free_gib);
            if is_placed {
                return true;
            }
        }
    }
    false
}

/// Whether the VMs of the failed hosts restart on those that are left.
fn can_restart(
    case: &Case,
    vm_hosts: &[Option<usize>],
    patching: &[usize],
    failed: &[usize],
) -> bool {
    let is_available = |host: &usize| {
        case.states[*host] == HostState::InService
            && !patching.contains(host)
            && !failed.contains(host)
    };
    let mut free: Vec<Option<i64>> = (0..case.host_gib.len())
        .map(|host| Some(case.host_gib[host] as i64).filter(|_| is_available(&host)))
        .collect();
    let mut waiting = Vec::new();
    for (vm, host) in vm_hosts.iter().enumerate() {
        match host {
            Some(host) if failed.contains(host) => waiting.push(vm),
            Some(host) => {
                if let Some(free_gib) = &mut free[*host] {
                    *free_gib -= case.vms[vm].0 as i64;
                }
            }
            None => {}
        }
    }
    can_place(case, &waiting, &mut free)
}

fn subsets(hosts: &[usize], size: usize) -> Vec<Vec<usize>> {
    match (size, hosts.split_first()) {
        (0, _) => vec![Vec::new()],
        (_, None) => Vec::new(),
        (_, Some((first, rest))) => {
            let with_first = subsets(rest, size - 1).into_iter();
            let with_first = with_first.map(|set| [vec![*first], set].concat());
            with_first.chain(subsets(rest, size)).collect()
        }
    }
}

/// Returns `(wave, hosts being patched, host of each VM)` for each event during which a host is
/// being patched. A VM that is shut down has no host.
fn replay(case: &Case, update: &RollingUpdate) -> Vec<(u32, Vec<usize>, Vec<Option<usize>>)> {
    let schedule = &update.schedule;
    let mut instants: Vec<_> = schedule.steps.iter().map(|step| step.end).collect();
    for lane in &schedule.lanes {
        instants.extend([lane.empty, lane.patched]);
    }
    instants.sort();
    instants.dedup();
    let mut moments = Vec::new();
    for instant in instants {
        let lanes = schedule.lanes.iter();
        let patching = lanes.filter(|lane| lane.empty <= instant && instant < lane.patched);
        let patching: Vec<(u32, usize)> =
            patching.map(|lane| (lane.wave, lane.host.position())).collect();
        let mut vm_hosts: Vec<Option<usize>> = case.vms.iter().map(|vm| Some(vm.1)).collect();
        let mut steps = schedule.steps.clone();
        steps.sort_by_key(|step| (step.end, step.back));
        for step in steps {
            let vm = step.vm.position();
            match step.way {
                MoveKind::ShutDown(_) if step.start <= instant && instant < step.end => {
                    vm_hosts[vm] = None
                }
                MoveKind::ShutDown(_) => {}
                _ if step.end <= instant => vm_hosts[vm] = Some(step.to.position()),
                _ => {}
            }
        }
        if let Some((wave, _)) = patching.first() {
            moments.push((*wave, patching.iter().map(|(_, host)| *host).collect(), vm_hosts));
        }
    }
    moments
}

fn shutdown_count(update: &RollingUpdate) -> usize {
    let steps = update.schedule.steps.iter();
    steps.filter(|step| matches!(step.way, MoveKind::ShutDown(_))).count()
}

proptest! {
    #![proptest_config(test_support::strategies::config_with_cases(800))]

    /// The failure tolerance that an update claims applies whenever a host is being patched.
    #[test]
    fn every_claim_is_true_at_every_moment(case in cases()) {
        let plan = plan_of(&case);
        let assessment = assessment(&plan);
        let update = schedule_update(&plan, &assessment);
        prop_assume!(update.waves.iter().any(|wave| wave.tolerates.is_some() && wave.down.is_empty()));
        for (wave, patching, vm_hosts) in replay(&case, &update) {
            let wave = &update.waves[wave as usize];
            // Skip waves that claim nothing or shut down VMs (`down`).
            let Some(tolerated) = wave.tolerates.filter(|_| wave.down.is_empty()) else {
                continue;
            };
            prop_assert!(keeps_quorum(&case, patching.len(), 0), "{patching:?} are out");
            let others: Vec<usize> = (0..case.host_gib.len())
                .filter(|host| case.states[*host] == HostState::InService && !patching.contains(host))
                .collect();
            if tolerated as usize >= others.len() {
                continue;
            }
            for failed in subsets(&others, tolerated as usize) {
                prop_assert!(
                    keeps_quorum(&case, patching.len(), failed.len()),
                    "quorum: {patching:?} are out and {failed:?} fail"
                );
                prop_assert!(
                    can_restart(&case, &vm_hosts, &patching, &failed),
                    "capacity: {patching:?} are out and {failed:?} fail, VMs at {vm_hosts:?}"
                );
            }
        }
    }

    /// The shared schedule checker agrees, also for fault domain failures and any witness location.
    #[test]
    fn the_checker_finds_no_false_claim(
        case in cases(),
        sites in vec(0u8..3, 6),
        witness_location in 0u8..4,
        is_sequential in any::<bool>(),
    ) {
        let mut plan = plan_of(&case);
        plan.policy.failure_unit = Some(FailureUnit::FaultDomain);
        if is_sequential {
            plan.policy.failure_order = Some(FailureOrder::OneAfterAnother);
        }
        for (host, site) in plan.hosts.iter_mut().zip(&sites) {
            // Site 2 represents a host without a fault domain.
            host.fault_domain = (*site < 2).then(|| format!("site{site}"));
        }
        plan.policy.witness_place = match witness_location {
            0 => None,
            1 => Some(WitnessPlace::Elsewhere),
            site => Some(WitnessPlace::FaultDomain(format!("site{}", site - 2))),
        };
        let assessment = assessment(&plan);
        let update = schedule_update(&plan, &assessment);
        let (cluster, placement) = (&assessment.cluster, &assessment.placement);
        let rejected = false_claims(cluster, placement, &update.schedule, &wave_claims(&update));
        prop_assert!(rejected.is_empty(), "{rejected:?}");
    }

    /// A wave loses quorum only if it consists of a single host.
    #[test]
    fn no_wave_loses_quorum(case in cases(), wave_size in proptest::option::of(1u32..5)) {
        let mut plan = plan_of(&case);
        plan.operations.hosts_at_once = wave_size;
        let assessment = assessment(&plan);
        for wave in &schedule_update(&plan, &assessment).waves {
            let patching = wave.hosts.len();
            let needs_quorum = case.rule != QuorumRule::NotNeeded;
            prop_assert!(patching == 1 || !needs_quorum || keeps_quorum(&case, patching, 0), "{:?}", wave.hosts);
        }
    }

    /// Compared with patching one host at a time, the chosen schedule has no more shutdowns or
    /// waves, and tolerates as many failures.
    #[test]
    fn waves_are_no_worse_than_one_host_at_a_time(case in cases()) {
        let mut plan = plan_of(&case);
        let assessment = assessment(&plan);
        let chosen = schedule_update(&plan, &assessment);
        plan.operations.hosts_at_once = Some(1);
        let serial = schedule_update(&plan, &assessment);
        prop_assert!(shutdown_count(&chosen) <= shutdown_count(&serial));
        prop_assert!(chosen.waves.len() <= serial.waves.len());
        prop_assert!(chosen.tolerates() >= serial.tolerates());
        let mut hosts: Vec<HostIndex> = chosen.waves.iter().flat_map(|wave| wave.hosts.clone()).collect();
        hosts.sort();
        let in_service: Vec<HostIndex> = assessment.cluster.hosts_in_service().collect();
        prop_assert_eq!(hosts, in_service);
    }
}
