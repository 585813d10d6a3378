//! A drain keeps as many VMs running as it can, with or without other changes.

use headroom_analysis::advice::moves::MoveMethod;
use headroom_analysis::analysis::Analysis;
use headroom_analysis::what_if::{Change, WhatIf, what_if};
use headroom_assess::migration::schedule::{MoveKind, QuickReason, ShutdownReason};
use headroom_model::model::{HostGroup, Plan, PlatformId, Priority, VmGroup};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_output::export::what_if_script;
use headroom_text::report::what_if::{headline, reboot_warning};

/// Each host has one VM of the group `dc1`, and one of `app1`.
fn plan(platform: PlatformId, hosts: u32) -> Plan {
    let mut plan = Plan::empty("Drains", platform);
    plan.hosts.push(HostGroup { count: hosts, ..HostGroup::new("h1", Memory::from_gib(128), 32) });
    for name in ["dc1", "app1"] {
        let current_hosts = (1..=hosts).map(|number| format!("h{number}")).collect();
        plan.vms.push(VmGroup {
            count: hosts,
            current_hosts,
            ..VmGroup::new(name, Memory::from_gib(8), 2)
        });
    }
    plan
}

fn run(plan: &Plan, changes: &[Change]) -> WhatIf {
    what_if(plan, changes, Effort::THOROUGH).unwrap()
}

fn drain(host: &str) -> Change {
    Change::Drain { host: host.to_owned() }
}

#[test]
fn a_rule_with_one_vm_per_host_needs_one_shutdown() {
    for (platform, hosts) in [(PlatformId::Vsphere8, 2), (PlatformId::Proxmox, 3)] {
        let mut plan = plan(platform, hosts);
        plan.vms[0].anti_affinity = Some("dc".to_owned());
        let result = run(&plan, &[drain("h2")]);
        assert!(
            headline(&result).starts_with("Yes, if you shut down dc2."),
            "{}",
            headline(&result)
        );
        assert!(what_if_script(&result).unwrap().contains("Shut down dc2"));
        assert!(!run(&plan, &[Change::Retire { host: "h2".into() }]).is_possible());

        plan.hosts[0].count += 1;
        assert!(run(&plan, &[drain("h2")]).shut_down.is_empty());
        assert_eq!(run(&plan, &[drain("h1"), drain("h2")]).shut_down, ["dc1"]);
    }
}

/// How a rolling update first moves the VM `dc1`.
fn method_in_update(plan: &Plan) -> MoveKind {
    let analysis = Analysis::new(plan, Effort::THOROUGH);
    let cluster = &analysis.overview().unwrap().assessment().cluster;
    let steps = &analysis.rolling_update().unwrap().schedule.steps;
    steps.iter().find(|step| cluster.vm_name(step.vm) == "dc1").unwrap().way
}

#[test]
fn an_update_tells_a_rule_from_a_lack_of_capacity() {
    let mut plan = plan(PlatformId::Vsphere8, 2);
    plan.vms[0].anti_affinity = Some("dc".to_owned());
    assert_eq!(method_in_update(&plan), MoveKind::ShutDown(ShutdownReason::Bound));

    plan.hosts.push(HostGroup::new("small", Memory::from_gib(128), 32));
    let mut large = VmGroup::new("dc1", Memory::from_gib(200), 2);
    (large.count, large.anti_affinity) = (2, Some("dc".to_owned()));
    plan.hosts[0] = HostGroup { count: 2, ..HostGroup::new("h1", Memory::from_gib(512), 32) };
    plan.vms = vec![large];
    assert_eq!(method_in_update(&plan), MoveKind::ShutDown(ShutdownReason::NoRoom));
}

#[test]
fn only_an_update_saves_a_vm_of_low_priority() {
    let mut plan = plan(PlatformId::HyperV2022, 4);
    plan.vms[0].priority = Priority::Low;
    assert_eq!(method_in_update(&plan), MoveKind::Quick(QuickReason::LowPriority));
    let steps = run(&plan, &[drain("h1")]).steps.unwrap();
    let methods = Vec::from_iter(steps.moves.steps.iter().map(|step| step.time.way));
    assert_eq!(methods, [MoveMethod::Live; 2]);
}

#[test]
fn new_vms_do_not_change_the_drain() {
    let mut plan = plan(PlatformId::HyperV2022, 4);
    plan.vms[0].priority = Priority::Low;
    let new_vms = Change::AddVms { count: 2, memory_mib: 4096, vcpus: 1, gpus: None };
    let combined = run(&plan, &[drain("h1"), new_vms]);
    assert_eq!(combined.added.len(), 2);
    let [alone, combined] =
        [run(&plan, &[drain("h1")]), combined].map(|result| result.steps.unwrap());
    assert_eq!(alone.single_and_automatic(), combined.single_and_automatic());
    assert_eq!(alone.single_and_automatic().0.len(), 1);
    assert!(alone.moves.steps.iter().all(|step| step.time.way == MoveMethod::Live));
}

#[test]
fn proxmox_maintenance_is_not_left_a_vm_that_must_restart() {
    for (kind, single_moves) in [("vm", 1), ("ct", 0)] {
        let mut plan = plan(PlatformId::Proxmox, 3);
        plan.vms[0].ids = (101..=103).map(|id| format!("{kind}:{id}")).collect();
        plan.vms[1].ids = (201..=203).map(|id| format!("vm:{id}")).collect();
        plan.vms[0].restarts_to_move = true;
        let result = run(&plan, &[drain("h1")]);
        assert!(headline(&result).contains("accept an interruption of dc1"));
        assert_eq!(result.steps.unwrap().single_and_automatic().0.len(), single_moves, "{kind}");
    }
}

#[test]
fn a_script_states_the_status_during_the_reboot_if_that_is_worse() {
    let script =
        |hosts| what_if_script(&run(&plan(PlatformId::Proxmox, hosts), &[drain("h2")])).unwrap();
    // With one of four votes away, another failure leaves two, and three are needed.
    assert!(script(4).contains("Status while a drained host reboots: Not safe."));
    assert!(!script(6).contains("Status while"));
}

#[test]
fn a_second_drain_names_the_host_in_maintenance_whose_vote_it_needs() {
    let warning = |hosts| {
        let first = run(&plan(PlatformId::Proxmox, hosts), &[drain("h2")]);
        reboot_warning(&run(&first.plan, &[drain("h3")]), "h3")
    };
    assert!(warning(4).unwrap().starts_with("Keep h2 running while you reboot h3."));
    assert_eq!(warning(5), None);
}
