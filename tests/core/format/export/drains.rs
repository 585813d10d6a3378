//! Drain scripts, run against the stand-ins for each platform's tools.

use headroom_analysis::what_if::{Change, what_if};
use headroom_model::model::PlatformId::*;
use headroom_model::model::{
    AccessKind, HostGroup, Plan, PlatformId, Power, Priority, StorageKind, VmGroup,
};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_output::export::what_if_script;
use serde_json::json;

use super::lab::{Lab, VMS};
use super::powershell::{Cases, Expect::Stopped, done, vm};

fn lab_plan(platform: PlatformId) -> Plan {
    let mut plan = Plan::empty("Lab", platform);
    plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("h1", Memory::from_gib(64), 16) });
    for (_, name, host) in VMS {
        let mut vm = VmGroup::new(name, Memory::from_gib(4), 2);
        vm.current_hosts = vec![host.to_owned()];
        plan.vms.push(vm);
    }
    plan
}

fn drain_script(plan: &Plan, host: &str) -> String {
    script_for(plan, &[Change::Drain { host: host.into() }])
}

fn retirement_script(plan: &Plan) -> String {
    script_for(plan, &[Change::Retire { host: "h1".into() }])
}

fn script_for(plan: &Plan, changes: &[Change]) -> String {
    what_if_script(&what_if(plan, changes, Effort::QUICK).unwrap()).unwrap()
}

#[test]
fn shell_scripts_enter_verify_and_end_maintenance() {
    let cases: [(PlatformId, &[&str], &str); 4] = [
        (
            Proxmox,
            &["ha-manager crm-command node-maintenance enable h1"],
            "ha-manager crm-command node-maintenance disable h1",
        ),
        (
            XcpNg,
            &["xe host-disable uuid=u-h1", "xe host-evacuate uuid=u-h1"],
            "xe host-enable uuid=u-h1",
        ),
        (
            NutanixAhv,
            &["acli host.enter_maintenance_mode u-h1 wait=true"],
            "acli host.exit_maintenance_mode u-h1",
        ),
        (
            Ganeti,
            &[
                "gnt-instance migrate --migration-mode=live --force --target-node=h3 web",
                "gnt-node modify --auto-promote --drained=yes h1",
            ],
            "gnt-node modify --drained=no h1",
        ),
    ];
    for (platform, enter, leave) in cases {
        let (lab, script) = (Lab::new(), drain_script(&lab_plan(platform), "h1"));
        lab.set_vm("104", "new", "h1 running qemu");
        lab.run(&script, "").assert_stopped("no step moves it", 0);
        lab.set_vm("104", "new", "h1 stopped qemu");
        lab.run(&script, "--dry-run").assert_done(&[]);
        lab.run(&script, "").assert_done(enter);
        lab.run(&script, "").assert_done(&[]);
        lab.run(&script, "--undo").assert_done(&[leave]);
        let stuck = Lab::new().run(&script, "FAULT=ignore");
        assert!(!stuck.succeeded && !stuck.output.contains("Done"), "{stuck:#?}");
    }
}

#[test]
fn an_empty_host_enters_maintenance_too() {
    Lab::new()
        .run(&drain_script(&lab_plan(Proxmox), "h3"), "")
        .assert_done(&["ha-manager crm-command node-maintenance enable h3"]);
}

const PROXMOX_DRAIN: &str = "ha-manager crm-command node-maintenance enable h1";

#[test]
fn xcp_ng_evacuates_only_after_the_moves_that_it_refuses() {
    let (mut plan, settings) = (lab_plan(XcpNg), "POOL_HA=true BEST_EFFORT=101");
    let unaware = drain_script(&plan, "h1");
    plan.vms[0].priority = Priority::Low;
    for script in [drain_script(&plan, "h1"), unaware] {
        let run = Lab::new().run(&script, settings);
        assert!(run.succeeded && run.log[0].starts_with("xe vm-migrate uuid=101"), "{run:#?}");
        assert_eq!(run.log[1..], ["xe host-disable uuid=u-h1", "xe host-evacuate uuid=u-h1"]);
    }
}

#[test]
fn a_full_xcp_ng_pool_must_lower_its_target() {
    let mut plan = lab_plan(XcpNg);
    let run = Lab::new().run(&drain_script(&plan, "h1"), "POOL_HA=true FULL_POOL=yes");
    run.assert_stopped("lower ha-host-failures-to-tolerate", 0);
    let large = VmGroup::new("large", Memory::from_gib(24), 1);
    plan.vms.iter_mut().for_each(|vm| vm.memory = large.memory);
    Lab::new().run(&drain_script(&plan, "h1"), "").assert_stopped("failures-to-tolerate=0", 0);
}

#[test]
fn proxmox_waits_until_a_local_image_is_ejected() {
    let mut plan = lab_plan(Proxmox);
    let stuck = Lab::new().run(&drain_script(&plan, "h1"), "IMAGE=101");
    stuck.assert_stopped("still runs vm:101", 1);
    plan.vms[0].limited_by.add(AccessKind::Image, "local");
    plan.vms[0].storage_hosts = vec!["h1".to_owned()];
    let (lab, script) = (Lab::new(), drain_script(&plan, "h1"));
    lab.run(&script, "IMAGE=101").assert_stopped("Eject the ISO image of web", 0);
    lab.run(&script, "--confirm 1").assert_done(&[PROXMOX_DRAIN]);
}

#[test]
fn proxmox_moves_an_unprotected_vm_with_its_local_disks() {
    let mut plan = lab_plan(Proxmox);
    (plan.vms[0].highly_available, plan.vms[0].local_disks) = (false, true);
    let run = Lab::new().run(&drain_script(&plan, "h1"), "LOCAL_DISK=101");
    assert!(run.succeeded && run.log[0].contains("--with-local-disks"), "{run:#?}");
    assert_eq!(run.log[1..], [PROXMOX_DRAIN]);
}

#[test]
fn an_older_proxmox_reports_maintenance_through_its_ha_manager() {
    let (lab, script) = (Lab::new(), drain_script(&lab_plan(Proxmox), "h1"));
    lab.run(&script, "OLD_PVE=yes").assert_done(&[PROXMOX_DRAIN]);
    let undo = lab.run(&script, "OLD_PVE=yes --undo");
    assert!(undo.succeeded && undo.output.contains("it stays on h3"), "{undo:#?}");
}

#[test]
fn ganeti_stops_at_its_master_before_any_move() {
    let script = drain_script(&lab_plan(Ganeti), "h1");
    Lab::new().run(&script, "MASTER=h1").assert_stopped("master-failover", 0);
}

#[test]
fn a_retired_host_is_not_empty_while_it_has_a_stopped_vm() {
    let (lab, mut plan) = (Lab::new(), lab_plan(Proxmox));
    lab.set_vm("104", "archive", "h1 stopped qemu");
    lab.run(&retirement_script(&plan), "").assert_stopped("vm:104 is still on h1", 0);
    plan.vms.push(VmGroup { name: "archive".into(), power: Power::Stopped, ..plan.vms[0].clone() });
    lab.run(&retirement_script(&plan), "").assert_stopped("archive", 0);
}

#[test]
fn several_hosts_enter_maintenance_before_the_script_waits_for_one() {
    let mut plan = lab_plan(XcpNg);
    plan.policy.ha_enabled = Some(false);
    let drains = ["h1", "h2"].map(|host| Change::Drain { host: host.into() });
    Lab::new().run(&script_for(&plan, &drains), "").assert_done(&[
        "xe host-disable uuid=u-h1",
        "xe host-disable uuid=u-h2",
        "xe host-evacuate uuid=u-h1",
        "xe host-evacuate uuid=u-h2",
    ]);
}

#[test]
fn the_first_screen_lists_the_steps_and_their_commands() {
    for (platform, command) in [
        (Proxmox, PROXMOX_DRAIN),
        (XcpNg, "xe host-evacuate host=h1"),
        (Ganeti, "gnt-instance migrate --target-node=h3 web"),
        (Vsphere8, "Set-VMHost h1 -State Maintenance"),
        (HyperV2022, "Suspend-ClusterNode h1 -Drain -Wait"),
        (HyperV2022, "powershell.exe -ExecutionPolicy Bypass -File"),
    ] {
        let script = drain_script(&lab_plan(platform), "h1");
        let mut screen = script.lines().take(24);
        assert!(screen.any(|line| line.starts_with('#') && line.contains(command)), "{script}");
    }
}

/// Adds cases for what vSphere keeps on a host, and for a session that cannot control a cluster.
fn add_refusal_cases(cases: &mut Cases) {
    let mut plan = lab_plan(Vsphere8);
    cases.add_cluster();
    cases.run(&retirement_script(&plan), "template", Stopped("moves them: gold", 0));
    cases.add_cluster()["Vms"][1] = vm("102", "NTNX-1-A-CVM", "h1");
    cases.run(&drain_script(&plan, "h1"), "", Stopped("cvm_shutdown", 1));

    plan.storage.kind = Some(StorageKind::VsanExpress);
    plan.hosts[0].count = 5;
    cases.add_cluster();
    cases.run(&retirement_script(&plan), "", done(&["vSAN Full", "Drain h1"]));
    cases.add_cluster();
    cases.run(&drain_script(&lab_plan(HyperV2022), "h1"), "remote", Stopped("powershell.exe", 0));
}

#[test]
fn powershell_scripts_enter_verify_and_end_maintenance() {
    let mut cases = Cases::default();
    let logs: [(PlatformId, &str, u32, &[&str]); 5] = [
        (HyperV2022, "", 0, &["Drain h1"]),
        (HyperV2008R2, "", 0, &["Role 101 h3", "Pause h1"]),
        (HyperV2008, "", 1, &["cluster.exe 101 h3", "Pause h1"]),
        (Vsphere8, "", 0, &["Drain h1"]),
        (Vsphere8, "no-drs", 0, &["Move-VM 101 h3", "Pause h1"]),
    ];
    for (platform, fault, confirmed, log) in logs {
        let (script, arguments) =
            (drain_script(&lab_plan(platform), "h1"), json!({ "Confirmed": confirmed }));
        cases.add_cluster()["Vms"][1] = vm("102", "app", "h1");
        cases.run_with(&script, fault, arguments.clone(), Stopped("no step moves them", 0));
        cases.add_cluster();
        cases.run_with(&script, fault, arguments.clone(), done(log));
        cases.run_with(&script, fault, arguments, done(&[]));
        cases.run_with(&script, fault, json!({ "Undo": true }), done(&["Resume h1"]));
    }
    let mut plan = lab_plan(HyperV2022);
    cases.add_cluster();
    cases.run_with(
        &drain_script(&plan, "h1"),
        "ignore",
        json!({ "Timeout": 10 }),
        Stopped("Do not reboot", 1),
    );

    cases.add_cluster();
    plan.vms[0].restarts_to_move = true;
    cases.run(&drain_script(&plan, "h1"), "", Stopped("save or restart web", 0));
    plan.vms[0].host_bound = true;
    cases.run(&drain_script(&plan, "h1"), "", Stopped("Shut down web", 0));
    cases.run_with(
        &drain_script(&plan, "h1"),
        "",
        json!({ "Confirmed": 1 }),
        Stopped("moves them: web", 0),
    );
    plan.vms[1].highly_available = false;
    cases.run(&drain_script(&plan, "h2"), "", Stopped("no cluster role", 0));
    add_refusal_cases(&mut cases);
    cases.check();
}

#[test]
fn xapi_waits_for_a_shutdown_from_inside_the_guest() {
    let mut plan = lab_plan(XcpNg);
    (plan.vms[0].restarts_to_move, plan.vms[0].limited_by.manual_shutdown) = (true, true);
    // The first step accepts the interruption.
    let run = Lab::new().run(&drain_script(&plan, "h1"), "--confirm 1");
    run.assert_stopped("Shut web down from inside the guest", 0);
}
