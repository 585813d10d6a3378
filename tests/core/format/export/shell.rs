//! Runs the POSIX shell move scripts against stateful mocks of each platform's tools.
//!
//! `FAULT` makes a move fail (`fail`), have no effect (`ignore`), finish late (`lag`), never finish
//! (`hang`) or be reverted (`back`). The lab's `flight` file describes a move in progress.

use headroom_model::model::PlatformId;
use headroom_model::model::PlatformId::{Ganeti, KvmPacemaker, NutanixAhv, Proxmox, XcpNg};
use headroom_output::export::commands::{Mode, Script, commands};

use super::lab::{Lab, export_text, one_move_plan, script, step, three_moves};

/// Each platform's command for the live migration of VM 101 from `h1` to `h2`.
const LIVE_COMMANDS: [(PlatformId, &str); 5] = [
    (Proxmox, "pvesh create /nodes/h1/qemu/101/migrate --target h2 --online 1"),
    (XcpNg, "xe vm-migrate uuid=101 host-uuid=u-h2 live=true"),
    (NutanixAhv, "acli vm.migrate 101 host=u-h2 live=true"),
    (Ganeti, "gnt-instance migrate --migration-mode=live --force --target-node=h2 web"),
    (
        KvmPacemaker,
        "virsh migrate --live --persistent --undefinesource --domain web --desturi qemu+ssh://h2/system",
    ),
];

fn move_web_script(platform: PlatformId, mode: Mode) -> String {
    script(platform, &[step("web", "h1", "h2", mode)])
}

#[test]
fn each_tool_stops_at_a_failure_and_waits_for_a_late_move() {
    for (platform, command) in LIVE_COMMANDS {
        let (lab, text) = (Lab::new(), move_web_script(platform, Mode::Live));
        lab.run(&text, "FAULT=fail").assert_stopped("failed", 1);
        lab.run(&text, "FAULT=lag").assert_done(&[command]);
        assert!(!lab.dir.join("flight").exists(), "{platform:?}");
        lab.run(&text, "").assert_done(&[]);
    }
}

#[test]
fn each_tool_checks_vms_and_hosts_before_the_first_move() {
    for (platform, _) in LIVE_COMMANDS {
        let (lab, text) = (Lab::new(), script(platform, &three_moves(Mode::Live)[1..]));
        lab.write("hosts", "h1 down\nh2 up\nh3 up\n");
        lab.run(&text, "").assert_stopped("Step 2", 0);
        lab.write("hosts", "h1 up\nh2 up\nh3 up\n");
        lab.set_vm("103", "other", "h2 running qemu");
        lab.run(&text, "").assert_stopped("not found", 0);
        lab.set_vm("103", "db", "h2 stopped qemu");
        lab.run(&text, "").assert_stopped("is stopped", 0);
    }
}

#[test]
fn id_distinguishes_vms_with_the_same_name() {
    for (platform, id) in [(Proxmox, "vm:104"), (XcpNg, "104"), (NutanixAhv, "104")] {
        let lab = Lab::new();
        lab.set_vm("104", "web", "h1 running qemu");
        let by_name = lab.run(&move_web_script(platform, Mode::Live), "");
        by_name.assert_stopped("Several VMs", 0);
        let by_id = lab.run(&export_text(&one_move_plan(platform, id), "moves"), "");
        assert!(by_id.succeeded, "{by_id:#?}");
        assert!(lab.read("vms/104").starts_with("h2"));
        assert!(lab.read("vms/101").starts_with("h1"));
    }
}

#[test]
fn a_dry_run_or_a_wrong_option_changes_nothing() {
    let (lab, text) = (Lab::new(), script(XcpNg, &three_moves(Mode::Live)));
    let dry_run = lab.run(&text, "--dry-run");
    dry_run.assert_done(&[]);
    assert!(dry_run.output.contains("Step 3, db from h2 to h1: live"));
    lab.run(&text, "--dryrun").assert_stopped("--dryrun", 0);
    lab.run(&text, "--confirm").assert_stopped("number", 0);
}

#[test]
fn script_stops_at_the_first_unexpected_state() {
    let text = script(XcpNg, &three_moves(Mode::Live));
    let run = |fault| Lab::new().run(&text, fault);
    run("FAULT=ignore").assert_stopped("is running on h1", 1);
    run("FAULT=hang").assert_stopped("still busy", 1);
    run("FAULT=back").assert_stopped("Step 1, web", 2);
    let lab = Lab::new();
    lab.set_vm("103", "db", "h3 running qemu");
    lab.run(&text, "").assert_stopped("is running on h3", 0);
    // The last step reverts the first move, so only the final check can detect it.
    let two_moves = script(XcpNg, &three_moves(Mode::Live)[..2]);
    Lab::new().run(&two_moves, "FAULT=back").assert_stopped("Step 1", 2);
}

#[test]
fn second_run_resumes_a_swap_through_a_third_host() {
    let steps = [
        step("web", "h1", "h3", Mode::Live),
        step("db", "h2", "h1", Mode::Live),
        step("web", "h3", "h2", Mode::Live),
    ];
    let (lab, text) = (Lab::new(), script(XcpNg, &steps));
    lab.run(&text, "FAULT=hang").assert_stopped("still busy", 1);
    lab.run(&text, "FAULT=lag").assert_done(&[
        "xe vm-migrate uuid=103 host-uuid=u-h1 live=true",
        "xe vm-migrate uuid=101 host-uuid=u-h2 live=true",
    ]);
    lab.run(&text, "").assert_done(&[]);
}

#[test]
fn an_early_arrival_stops_the_script_only_if_a_step_needs_its_capacity() {
    let steps = [
        step("web", "h1", "h2", Mode::Live),
        step("app", "h2", "h3", Mode::Live),
        step("db", "h3", "h2", Mode::Live),
    ];
    let lab = Lab::new();
    lab.run(&script(XcpNg, &steps), "").assert_stopped("early", 0);
    let harmless = script(XcpNg, &[steps[0].clone(), steps[2].clone()]);
    lab.run(&harmless, "").assert_done(&[LIVE_COMMANDS[1].1]);
}

#[test]
fn a_script_stops_at_a_manual_step() {
    let mut steps = three_moves(Mode::Live);
    steps[1].way = Mode::StartedAnew;
    let (lab, text) = (Lab::new(), script(NutanixAhv, &steps));
    lab.run(&text, "").assert_stopped("Step 2", 1);
    lab.run(&text, "--confirm 2").assert_stopped("Step 2", 0);
    lab.set_vm("102", "app", "h3 running qemu");
    lab.run(&text, "").assert_done(&["acli vm.migrate 103 host=u-h1 live=true"]);

    let content = Script {
        remarks: Vec::new(),
        steps: vec![
            step("a\ntouch x", "h1", "h2", Mode::Live),
            step("web", "h1", "h2", Mode::Live),
        ],
        stuck: vec![step("db", "h2", "h1", Mode::Live)],
    };
    let (lab, text) = (Lab::new(), commands(XcpNg, &content));
    lab.run(&text, "").assert_stopped("--confirm 1", 0);
    lab.run(&text, "--confirm 1").assert_stopped("--confirm 3", 1);
}

#[test]
fn names_cannot_inject_shell_commands() {
    let name = "-a'; echo >x; '$(echo >x) `echo >x` \\n \"*\" Größe";
    for platform in [Proxmox, XcpNg, NutanixAhv, Ganeti, KvmPacemaker] {
        let lab = Lab::new();
        lab.set_vm("101", name, "h1 running qemu");
        let outcome = lab.run(&script(platform, &[step(name, "h1", "h2", Mode::Live)]), "");
        // Proxmox VE and Ganeti allow only DNS names.
        if [Proxmox, Ganeti].contains(&platform) {
            assert!(!outcome.succeeded && outcome.log.is_empty(), "{outcome:#?}");
        } else {
            assert!(outcome.succeeded, "{outcome:#?}");
            assert!(lab.read("vms/101").starts_with("h2"));
        }
        assert!(!lab.dir.join("x").exists());
        for host in ["h2;echo >x", "-oProxyCommand=x", "a/b"] {
            let text = script(platform, &[step("web", "h1", host, Mode::Live)]);
            assert!(text.contains("\n  manual '") && !text.contains("\n  move '"));
        }
    }
}

#[test]
fn xapi_leaves_a_vm_with_a_device_of_its_host_running() {
    for device in ["USB=u1", "PCI=0/0000:04:01.0"] {
        let script = move_web_script(XcpNg, Mode::StartedAnew);
        Lab::new().run(&script, device).assert_stopped("USB or PCI device", 0);
    }
}

#[test]
fn each_method_has_its_command() {
    use Mode::{Quick, Restarted, StartedAnew, Stopped};
    let check = |platform, mode, guest: &str, log: &[&str]| {
        let lab = Lab::new();
        lab.set_vm("101", "web", &format!("h1 {guest}"));
        lab.run(&move_web_script(platform, mode), "FAULT=").assert_done(log);
    };
    let (running, stopped) = ("running qemu", "stopped qemu");
    check(Proxmox, Stopped, stopped, &["pvesh create /nodes/h1/qemu/101/migrate --target h2"]);
    check(Proxmox, Stopped, "stopped lxc", &["pvesh create /nodes/h1/lxc/101/migrate --target h2"]);
    check(XcpNg, Quick, running, &["xe vm-suspend uuid=101", "xe vm-resume uuid=101 on=h2"]);
    check(XcpNg, StartedAnew, running, &["xe vm-shutdown uuid=101", "xe vm-start uuid=101 on=h2"]);
    check(XcpNg, Stopped, stopped, &["xe vm-param-set uuid=101 affinity=u-h2"]);
    check(NutanixAhv, Quick, running, &["acli vm.migrate 101 host=u-h2 live=false"]);
    check(NutanixAhv, Stopped, stopped, &[]);
    check(
        Ganeti,
        Quick,
        running,
        &["gnt-instance migrate --non-live --force --target-node=h2 web"],
    );
    check(Ganeti, Stopped, stopped, &["gnt-instance failover --force --target-node=h2 web"]);
    check(KvmPacemaker, Stopped, stopped, &[&LIVE_COMMANDS[4].1.replace("--live", "--offline")]);

    let lab = Lab::new();
    lab.set_vm("101", "web", "h1 running lxc");
    lab.run(&move_web_script(Proxmox, Mode::Live), "").assert_stopped("without a restart", 0);
    let container = lab.run(&move_web_script(Proxmox, Restarted), "FAULT=lag");
    container.assert_done(&["pvesh create /nodes/h1/lxc/101/migrate --target h2 --restart 1"]);
    assert!(!lab.dir.join("flight").exists());

    let mut plan = one_move_plan(Proxmox, "vm:101");
    plan.storage.kind = Some(headroom_model::model::StorageKind::Replicated);
    plan.vms[0].copies_on = vec!["h1".to_owned(), "h2".to_owned()];
    let replicated = Lab::new().run(&export_text(&plan, "moves"), "");
    replicated.assert_done(&[&format!("{} --with-local-disks 1", LIVE_COMMANDS[0].1)]);
}

#[test]
fn proxmox_rules_that_would_change_a_move_stop_the_script() {
    let (lab, text) = (Lab::new(), move_web_script(Proxmox, Mode::Live));
    let dry_run = |rule: &str| {
        lab.write("rules", &format!("{{\"rule\":\"r\",{rule}}}\n"));
        lab.run(&text, "--dry-run")
    };
    let nodes = r#""type":"node-affinity","resources":"vm:101","nodes":"#;
    dry_run(&format!(r#"{nodes}"h1:2,h2:1""#)).assert_stopped("reverse", 0);
    dry_run(&format!(r#"{nodes}"h1,h2""#)).assert_done(&[]);
    let rule = |affinity: &str, nodes: &str| {
        format!(
            r#""type":"node-affinity","resources":"vm:101,vm:109","affinity":"{affinity}","nodes":"{nodes}""#
        )
    };
    dry_run(&rule("positive", "h1,h2")).assert_done(&[]);
    dry_run(&rule("negative", "h3")).assert_done(&[]);
    dry_run(&rule("negative", "h2")).assert_stopped("reverse", 0);
    let affinity_rule =
        r#""type":"resource-affinity","affinity":"positive","resources":"vm:101,vm:103""#;
    lab.set_vm("103", "db", "h1 running qemu");
    dry_run(affinity_rule).assert_stopped("also move vm:103", 0);
    // HA moves the second VM with the first, so its step only waits.
    lab.write("flight", "103 h2 1\n");
    let steps = ["web", "db"].map(|vm| step(vm, "h1", "h2", Mode::Live));
    lab.run(&script(Proxmox, &steps), "").assert_done(&[LIVE_COMMANDS[0].1]);

    let lab = Lab::new();
    lab.write("groups", r#"[{"group":"g","nodes":"h1"}]"#);
    lab.run(&text, "").assert_stopped("group g", 0);
    lab.write("groups", r#"[{"group":"g","nodes":"h1","nofailback":1}]"#);
    lab.run(&text, "--dry-run").assert_done(&[]);
}

#[test]
fn ganeti_and_virsh_scripts_refuse_unsafe_moves() {
    let (lab, text) = (Lab::new(), move_web_script(Ganeti, Mode::Live));
    lab.run(&text, "ALWAYS_FAILOVER=Y").assert_stopped("restart", 0);
    lab.run(&text, "SECONDARY=h3").assert_stopped("secondary", 0);
    let outcome = lab.run(&move_web_script(KvmPacemaker, Mode::Live), "PACEMAKER=yes");
    outcome.assert_stopped("Pacemaker runs on h1", 0);
}
