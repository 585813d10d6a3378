//! The what-if and the maintenance window describe the same drain.

use headroom_analysis::advice::moves::MoveMethod;
use headroom_analysis::analysis::Analysis;
use headroom_analysis::what_if::{Change, what_if};
use headroom_assess::migration::schedule::{MoveKind, QuickReason};
use headroom_model::model::{
    AccessKind, FailureUnit, HostGroup, Plan, PlatformId, Priority, VmGroup, Witness,
};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use test_support::clusters::{seeds, varied_plan};
use test_support::oracle::Random;

/// An unattended update saves Hyper-V's VMs of low priority, whereas a what-if migrates them first.
fn plan_without_saved_vms(seed: u64) -> Plan {
    let mut plan = varied_plan(seed);
    if plan.platform.is_windows() {
        for vm in &mut plan.vms {
            vm.priority = vm.priority.min(Priority::Medium);
        }
    }
    plan
}

#[test]
fn a_drain_has_the_moves_and_the_time_of_its_wave() {
    let mut compared = 0;
    for seed in seeds(&[1, 2, 3, 4, 107], 24) {
        let plan = plan_without_saved_vms(seed);
        let analysis = Analysis::new(&plan, Effort::THOROUGH);
        let assessment = analysis.overview().unwrap().assessment();
        let update = analysis.rolling_update().unwrap();
        let (wave, lane) = (&update.waves[0], update.schedule.lanes[0]);
        let result = what_if(
            &plan,
            &[Change::Drain { host: assessment.cluster.host_name(lane.host) }],
            Effort::THOROUGH,
        )
        .unwrap();
        let is_legal = assessment.capacity_only().verdict_on(0)
            == headroom_solver::survival::Verdict::Survives;
        let Some(steps) = result.steps.filter(|_| assessment.is_placement_known() && is_legal)
        else {
            continue;
        };
        assert_eq!(steps.moves.leads_to(&steps.assessment.cluster), wave.placement, "seed {seed}");
        assert_eq!(steps.moves.total, lane.empty, "seed {seed}");
        compared += 1;
    }
    assert!(compared > 0);
}

#[test]
fn draining_several_hosts_equals_their_wave() {
    let mut compared = 0;
    for seed in seeds(&[1, 2, 3, 4, 849], 12) {
        let mut plan = plan_without_saved_vms(seed);
        plan.vms.truncate(plan.vms.len() / 2);
        plan.operations.hosts_at_once = Some(2);
        let analysis = Analysis::new(&plan, Effort::THOROUGH);
        let (assessment, update) =
            (analysis.overview().unwrap().assessment(), analysis.rolling_update().unwrap());
        let is_legal = assessment.capacity_only().verdict_on(0)
            == headroom_solver::survival::Verdict::Survives;
        let wave = &update.waves[0];
        if wave.hosts.len() < 2 || !assessment.is_placement_known() || !is_legal {
            continue;
        }
        let names = wave.hosts.iter().map(|host| assessment.cluster.host_name(*host));
        let drains = Vec::from_iter(names.map(|host| Change::Drain { host }));
        let Some(steps) = what_if(&plan, &drains, Effort::THOROUGH).unwrap().steps else {
            continue;
        };
        let lanes = update.schedule.lanes.iter().filter(|lane| lane.wave == 0);
        assert_eq!(steps.moves.leads_to(&steps.assessment.cluster), wave.placement, "seed {seed}");
        assert_eq!(Some(steps.moves.total), lanes.map(|lane| lane.empty).max(), "seed {seed}");
        compared += 1;
    }
    assert!(compared > 0);
}

/// Four hosts. The VMs of `h1` have random properties that affect how they move.
fn plan_with_varied_mobility(seed: u64) -> Plan {
    use PlatformId::*;
    let mut random = Random::new(seed).fork();
    let platforms = [HyperV2022, HyperV2008, Proxmox, Vsphere8, XcpNg, KvmPacemaker, NutanixAhv];
    let mut plan = Plan::empty("Mobility", platforms[random.below(7) as usize]);
    let has_mixed_cpus = random.chance(30);
    for (name, model) in [("h1", 106), ("h2", 85), ("h3", 85), ("h4", 85)] {
        let mut host = HostGroup::new(name, Memory::from_gib(256), 32);
        host.processor = has_mixed_cpus.then(|| format!("Intel64 Family 6 Model {model}"));
        plan.hosts.push(host);
    }
    plan.policy.processor_compatibility = has_mixed_cpus.then_some(false);
    for name in ["alpha", "bravo", "charlie", "delta"] {
        let mut vm = VmGroup::new(name, Memory::from_gib(2 << random.below(3)), 2);
        vm.current_hosts = vec!["h1".to_owned()];
        vm.limited_by.processor_compatibility = has_mixed_cpus && random.chance(50);
        match random.below(8) {
            0 => vm.priority = Priority::Low,
            1 => vm.priority = Priority::NoAutoStart,
            2 => vm.host_bound = true,
            3 => {
                vm.storage_hosts = vec!["h1".to_owned()];
                vm.limited_by.add(AccessKind::Image, "local");
            }
            4 if plan.platform == Proxmox => vm.restarts_to_move = true,
            5 if plan.platform == Proxmox => (vm.highly_available, vm.local_disks) = (false, true),
            _ => {}
        }
        plan.vms.push(vm);
    }
    plan
}

#[test]
fn every_output_gives_a_vm_the_same_way_to_move() {
    for seed in seeds(&[], 40) {
        let plan = plan_with_varied_mobility(seed);
        let analysis = Analysis::new(&plan, Effort::THOROUGH);
        let (assessment, update) =
            (analysis.overview().unwrap().assessment(), analysis.rolling_update().unwrap());
        let drain =
            what_if(&plan, &[Change::Drain { host: "h1".into() }], Effort::THOROUGH).unwrap();
        let script = headroom_output::export::what_if_script(&drain).unwrap();
        let moves = drain.steps.iter().flat_map(|steps| {
            steps.moves.steps.iter().map(|step| {
                (
                    steps
                        .assessment
                        .cluster
                        .vm_name(steps.assessment.cluster.unit(step.unit).vms[0]),
                    step,
                )
            })
        });
        let moves = Vec::from_iter(moves);
        for (index, vm) in plan.vms.iter().enumerate() {
            let context = format!("seed {seed}, {}", vm.name);
            let in_window = update.schedule.steps.iter().find(|step| {
                assessment
                    .cluster
                    .unit(step.unit)
                    .vms
                    .iter()
                    .any(|vm| assessment.cluster.vms[*vm].group == index)
            });
            let in_drain = moves.iter().find(|(name, _)| *name == vm.name);
            let quoted = format!("'{}'", vm.name);
            let in_script =
                script.lines().find(|line| !line.starts_with('#') && line.contains(&quoted));
            let is_live_in_script = in_script.is_some_and(|line| line.contains("'live"));
            match in_window.unwrap().way {
                MoveKind::Live | MoveKind::Quick(QuickReason::LowPriority) => {
                    assert_eq!(in_drain.unwrap().1.time.way, MoveMethod::Live, "{context}");
                    assert!(is_live_in_script, "{context}: {in_script:?}");
                    assert!(assessment.migration[index].live.is_some(), "{context}");
                }
                MoveKind::Quick(_) => {
                    assert_eq!(in_drain.unwrap().1.time.way, MoveMethod::Quick, "{context}");
                    assert!(!is_live_in_script, "{context}: {in_script:?}");
                }
                _ => {
                    assert!(drain.shut_down.contains(&vm.name) && in_drain.is_none(), "{context}");
                    assert!(assessment.migration[index].live.is_none(), "{context}");
                }
            }
        }
    }
}

#[test]
fn the_window_moves_other_vms_instead_of_shutting_one_down() {
    let mut plan = Plan::empty("Fragmented", PlatformId::HyperV2022);
    plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("h1", Memory::from_gib(128), 16) });
    for (name, gib, host) in [("db", 96, "h1"), ("app", 40, "h2"), ("web", 40, "h3")] {
        let mut vm = VmGroup::new(name, Memory::from_gib(gib), 2);
        vm.current_hosts = vec![host.to_owned()];
        plan.vms.push(vm);
    }
    let analysis = Analysis::new(&plan, Effort::THOROUGH);
    let update = analysis.rolling_update().unwrap();
    assert!(update.schedule.steps.iter().all(|step| step.way == MoveKind::Live));
    assert_eq!(update.waves.iter().map(|wave| wave.drain.single_moves.len()).sum::<usize>(), 1);
}

#[test]
fn a_wave_across_many_fault_domains_keeps_quorum() {
    let mut plan = Plan::empty("Racks", PlatformId::HyperV2022);
    for rack in 0..40 {
        let mut host = HostGroup::new(&format!("h{rack}"), Memory::from_gib(128), 16);
        host.fault_domain = Some(format!("r{rack}"));
        plan.hosts.push(host);
    }
    plan.vms.push(VmGroup { count: 40, ..VmGroup::new("vm1", Memory::from_gib(4), 1) });
    (plan.policy.failure_unit, plan.policy.witness) =
        (Some(FailureUnit::FaultDomain), Some(Witness::FileShare));
    plan.operations.hosts_at_once = Some(14);
    assert!(Analysis::new(&plan, Effort::THOROUGH).rolling_update().unwrap().is_proved());
}

#[test]
fn both_shut_down_a_vm_that_no_other_cpu_type_can_take() {
    let mut plan = Plan::empty("Mixed", PlatformId::HyperV2022);
    for (name, processor) in
        [("h1", "AMD EPYC 7443"), ("h2", "Intel Xeon 6338"), ("h3", "Intel Xeon 6338")]
    {
        let mut host = HostGroup::new(name, Memory::from_gib(128), 16);
        host.processor = Some(processor.to_owned());
        plan.hosts.push(host);
    }
    plan.vms.push(VmGroup {
        count: 3,
        current_hosts: ["h2", "h1", "h3"].map(str::to_owned).into(),
        ..VmGroup::new("vm1", Memory::from_gib(8), 2)
    });

    let analysis = Analysis::new(&plan, Effort::THOROUGH);
    let steps = &analysis.rolling_update().unwrap().schedule.steps;
    assert_eq!(steps.iter().filter(|step| matches!(step.way, MoveKind::ShutDown(_))).count(), 1);

    let result = what_if(&plan, &[Change::Drain { host: "h1".into() }], Effort::THOROUGH).unwrap();
    assert!(result.is_possible() && result.steps.is_none());
    assert_eq!(result.shut_down, ["vm2"]);
    assert!(headroom_output::export::what_if_script(&result).unwrap().contains("Shut down vm2"));
}

/// Proxmox VE would drain the large VM of `h1` to a host that is too small for it.
fn uneven_proxmox_plan() -> Plan {
    let mut plan = Plan::empty("Uneven", PlatformId::Proxmox);
    for (name, gib) in [("h1", 256), ("h2", 64), ("h3", 256), ("h4", 256)] {
        plan.hosts.push(HostGroup::new(name, Memory::from_gib(gib), 16));
    }
    for (name, gib, host) in [("db", 96, "h1"), ("app", 8, "h3"), ("web", 8, "h4")] {
        let mut vm = VmGroup::new(name, Memory::from_gib(gib), 2);
        vm.current_hosts = vec![host.to_owned()];
        plan.vms.push(vm);
    }
    plan
}

#[test]
fn the_headline_names_the_moves_that_precede_the_maintenance_command() {
    let drain = [Change::Drain { host: "h1".into() }];
    let result = what_if(&uneven_proxmox_plan(), &drain, Effort::THOROUGH).unwrap();
    let headline = headroom_text::report::what_if::headline(&result);
    assert!(headline.starts_with("Yes, if you move db."), "{headline}");
}

#[test]
fn the_script_of_a_retirement_asks_to_remove_the_host() {
    let retire = [Change::Retire { host: "h2".into() }];
    let result = what_if(&uneven_proxmox_plan(), &retire, Effort::THOROUGH).unwrap();
    let script = headroom_output::export::what_if_script(&result).unwrap();
    assert!(script.contains("remove h2 from the cluster"), "{script}");
    assert!(!script.contains("After the maintenance"), "{script}");
}
