//! Drain scripts, run against the stand-ins for each platform's tools.

use headroom::format::export::what_if_script;
use headroom::model::PlatformId::{self, *};
use headroom::model::Priority;
use headroom::what_if::{Change, what_if};
use headroom::{Effort, HostGroup, Memory, Plan, VmGroup};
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
    what_if_script(&what_if(plan, &[Change::Drain { host: host.into() }], Effort::QUICK).unwrap())
        .unwrap()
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
                "gnt-node modify --drained=yes h1",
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
    plan.vms[0].priority = Priority::Low;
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
    cases.check();
}
