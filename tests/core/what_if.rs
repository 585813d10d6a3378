//! Changes to seeded plans of every platform, checked through the public interface. `HEADROOM_WHAT_IF_CASES` sets the
//! number of plans.

use std::collections::BTreeMap;

use headroom_analysis::what_if::{Change, Obstacle, what_if};
use headroom_assess::assess::Assessment;
use headroom_document::document;
use headroom_model::model::{Plan, member_name};
use headroom_model::settings::Effort;
use headroom_output::what_if::serializable;
use headroom_solver::cluster::Dimension;
use headroom_solver::survival::Verdict;
use test_support::full::assess_fully;
use test_support::oracle::Random;
use test_support::valid_plans::valid_plan;

/// Maps each VM's name to its current host, or to an empty string if that is unknown.
fn host_by_vm(plan: &Plan) -> BTreeMap<String, String> {
    let members = plan.vms.iter().flat_map(|vm| (0..vm.count).map(move |member| (vm, member)));
    members
        .map(|(vm, member)| {
            (
                member_name(&vm.name, vm.count, member),
                vm.current_host(member).unwrap_or_default().to_owned(),
            )
        })
        .collect()
}

/// The KiB by which the VMs of each host exceed its memory.
fn excess_memory(assessment: &Assessment) -> BTreeMap<String, i64> {
    let cluster = &assessment.cluster;
    let excess = |host| {
        let units = cluster.unit_indices().filter(|unit| cluster.unit(*unit).home.unwrap() == host);
        let used: i64 =
            units.map(|unit| cluster.kind_of(unit).running.demand[Dimension::Memory]).sum();
        (cluster.host_name(host), (used - cluster.host(host).capacity[Dimension::Memory]).max(0))
    };
    cluster.hosts_in_service().map(excess).collect()
}

fn random_change(plan: &Plan, random: &mut Random) -> Option<Change> {
    let host = plan.host_name(random.below(plan.host_count().max(1)) as u32)?;
    let vm = host_by_vm(plan).into_keys().nth(random.below(plan.vm_count().max(1)) as usize)?;
    let (count, memory_mib) = (1 + random.below(3) as u32, 1024 << random.below(7));
    Some(match random.below(9) {
        0 => Change::AddVms { count, memory_mib, vcpus: 2, gpus: None },
        1 => Change::RemoveVm { vm },
        2 => Change::ResizeVm { vm, memory_mib, vcpus: 1 },
        3 => Change::MoveVm { vm, host },
        4 => Change::AddHosts { count, memory_mib: 262_144, cores: 32, gpus: None },
        5 => Change::ResizeHost { host, memory_mib: 131_072, cores: 32 },
        6 => Change::Drain { host },
        7 => Change::Retire { host },
        _ => Change::Fail { host },
    })
}

#[test]
fn the_steps_lead_to_a_plan_with_the_promised_status() {
    let cases = std::env::var("HEADROOM_WHAT_IF_CASES").map_or(100, |text| text.parse().unwrap());
    let (mut possible, mut impossible, mut undecided) = (0, 0, 0);
    for seed in test_support::oracle::rotating(cases) {
        let (plan, mut random) = (valid_plan(seed), Random::new(seed + 1));
        let changes: Vec<Change> =
            (0..=seed % 2).filter_map(|_| random_change(&plan, &mut random)).collect();
        let context = format!("seed {seed}, {changes:?}");
        let result = match what_if(&plan, &changes, Effort::THOROUGH) {
            Ok(result) => result,
            Err(problem) => {
                println!("{context}: {}", problem.cause);
                continue;
            }
        };
        let saved = document::decode(&document::encode(&result.plan)).unwrap();
        let reassessed = assess_fully(&saved, Effort::THOROUGH).assessment.unwrap();
        assert_eq!(reassessed.summary().status, result.after.summary().status, "{context}");
        if !result.is_possible() {
            impossible += 1;
            undecided += u64::from(result.obstacle == Some(Obstacle::OverBudget));
            continue;
        }
        possible += 1;
        // A host that was over capacity may stay so, but gets no worse.
        if result.before.capacity_only().verdict_on(0) == Verdict::Survives {
            assert_eq!(reassessed.capacity_only().verdict_on(0), Verdict::Survives, "{context}");
        } else if !result.request().only_relieves
            && reassessed.capacity_only().verdict_on(0) != Verdict::Survives
        {
            let earlier = excess_memory(&result.before);
            for (host, excess) in excess_memory(&reassessed) {
                assert!(excess <= earlier.get(&host).copied().unwrap_or(0), "{context}: {host}");
            }
        }
        // Replay the steps on the original placement, and compare the result with the saved plan.
        let mut hosts = host_by_vm(&plan);
        // Without a known placement there are no steps, so a requested move is the whole instruction.
        for change in changes.iter().filter(|_| !result.is_placement_known()) {
            if let Change::MoveVm { vm, host } = change {
                hosts.insert(vm.clone(), host.clone());
            }
        }
        hosts.extend(result.restarted.iter().chain(&result.added).cloned());
        for step in serializable(&result).steps {
            hosts.extend(step.vms.into_iter().map(|vm| (vm, step.to.clone())));
        }
        // A plan without a placement is saved without one. Its steps start from the assumed hosts.
        let (stepped, after_steps) = result.after_steps();
        assert!(after_steps.placement_passes() >= reassessed.placement_passes(), "{context}");
        let assumed = host_by_vm(&headroom_analysis::advice::change::placed(
            stepped,
            &after_steps.cluster,
            after_steps.assumed_placement(),
        ));
        for (vm, host) in host_by_vm(&saved) {
            let host = if host.is_empty() { assumed[&vm].clone() } else { host };
            let is_known =
                plan.host_index(&hosts[&vm]).is_some() && !result.left_behind.contains(&vm);
            assert!(
                !is_known || hosts[&vm] == host,
                "{context}: {vm} is on {host}, not {}",
                hosts[&vm]
            );
        }
        if let [Change::MoveVm { vm, host }] = &changes[..] {
            assert_eq!(&host_by_vm(&saved)[vm], host, "{context}");
        }
    }
    println!("{possible} possible, {impossible} not, of which {undecided} undecided");
    assert!(
        possible > cases / 5 && impossible > cases / 20 && possible + impossible > cases * 9 / 10
    );
}
