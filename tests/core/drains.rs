//! The what-if and the maintenance window describe the same drain.

use headroom::analysis::Analysis;
use headroom::migration::schedule::MoveKind;
use headroom::model::{FailureUnit, Witness};
use headroom::what_if::{Change, what_if};
use headroom::{Effort, HostGroup, Memory, Plan, PlatformId, VmGroup};
use test_support::clusters::{seeds, varied_plan};

#[test]
fn a_drain_has_the_moves_and_the_time_of_its_wave() {
    for seed in seeds(&[], 24) {
        let plan = varied_plan(seed);
        let analysis = Analysis::new(&plan, Effort::THOROUGH);
        let answers = analysis.answers().unwrap();
        let update = analysis.rolling_update().unwrap();
        let (wave, lane) = (&update.waves[0], update.schedule.lanes[0]);
        let result = what_if(
            &plan,
            &[Change::Drain { host: answers.cluster.host_name(lane.host) }],
            Effort::THOROUGH,
        )
        .unwrap();
        let is_legal = answers.verdict_on(0) == headroom::survival::Verdict::Survives;
        let Some(steps) = result.steps.filter(|_| answers.is_placement_known() && is_legal) else {
            continue;
        };
        assert_eq!(steps.moves.leads_to(&steps.answers.cluster), wave.placement, "seed {seed}");
        assert_eq!(steps.moves.total, lane.empty, "seed {seed}");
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
    assert!(headroom::format::export::what_if_script(&result).unwrap().contains("Shut down vm2"));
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
    let script = headroom::format::export::what_if_script(&result).unwrap();
    assert!(script.contains("remove h2 from the cluster"), "{script}");
    assert!(!script.contains("After the maintenance"), "{script}");
}
