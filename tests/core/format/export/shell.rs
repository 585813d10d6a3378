//! Move scripts for a POSIX shell, run against stand-ins that keep state.

use headroom::format::export::commands::{Mode, Script, commands};
use headroom::model::PlatformId::{self, Ganeti, KvmPacemaker, NutanixAhv, Proxmox, XcpNg};

use super::lab::{Lab, one_move_plan, script, step, text_of, three_moves};

/// Each platform with its live migration of the VM 101 from `h1` to `h2`.
const LIVE: [(PlatformId, &str); 5] = [
    (
        Proxmox,
        "pvesh create /nodes/h1/qemu/101/migrate --target h2 --online 1",
    ),
    (XcpNg, "xe vm-migrate uuid=101 host-uuid=u-h2 live=true"),
    (NutanixAhv, "acli vm.migrate 101 host=u-h2 live=true"),
    (
        Ganeti,
        "gnt-instance migrate --migration-mode=live --force --target-node=h2 web",
    ),
    (
        KvmPacemaker,
        "virsh migrate --live --persistent --undefinesource --domain web --desturi qemu+ssh://h2/system",
    ),
];

fn web(platform: PlatformId, way: Mode) -> String {
    script(platform, &[step("web", "h1", "h2", way)])
}

#[test]
fn each_tool_stops_at_a_failure_and_waits_for_a_late_move() {
    for (platform, command) in LIVE {
        let (lab, text) = (Lab::new(), web(platform, Mode::Live));
        lab.run(&text, "FAULT=fail").assert_stopped("failed", 1);
        lab.run(&text, "FAULT=lag").assert_done(&[command]);
        assert!(!lab.dir.join("flight").exists(), "{platform:?}");
        lab.run(&text, "").assert_done(&[]);
    }
}

#[test]
fn each_tool_checks_vms_and_hosts_before_the_first_move() {
    for (platform, _) in LIVE {
        let (lab, text) = (Lab::new(), script(platform, &three_moves(Mode::Live)[1..]));
        lab.write("hosts", "h1 down\nh2 up\nh3 up\n");
        lab.run(&text, "").assert_stopped("Step 2", 0);
        lab.write("hosts", "h1 up\nh2 up\nh3 up\n");
        lab.vm("103", "other", "h2 running qemu");
        lab.run(&text, "").assert_stopped("not found", 0);
        lab.vm("103", "db", "h2 stopped qemu");
        lab.run(&text, "").assert_stopped("is stopped", 0);
    }
}

#[test]
fn an_id_tells_vms_of_the_same_name_apart() {
    for (platform, id) in [(Proxmox, "vm:104"), (XcpNg, "104"), (NutanixAhv, "104")] {
        let lab = Lab::new();
        lab.vm("104", "web", "h1 running qemu");
        let by_name = lab.run(&web(platform, Mode::Live), "");
        by_name.assert_stopped("Several VMs", 0);
        let by_id = lab.run(&text_of(&one_move_plan(platform, id), "moves"), "");
        assert!(by_id.succeeded, "{by_id:#?}");
        assert!(lab.read("vms/104").starts_with("h2"));
        assert!(lab.read("vms/101").starts_with("h1"));
    }
}

#[test]
fn a_dry_run_or_a_wrong_option_changes_nothing() {
    let (lab, text) = (Lab::new(), script(XcpNg, &three_moves(Mode::Live)));
    let dry = lab.run(&text, "--dry-run");
    dry.assert_done(&[]);
    assert!(dry.output.contains("Step 3, db from h2 to h1: live"));
    lab.run(&text, "--dryrun").assert_stopped("--dryrun", 0);
    lab.run(&text, "--confirm").assert_stopped("number", 0);
}

#[test]
fn a_script_stops_at_the_first_surprise() {
    let text = script(XcpNg, &three_moves(Mode::Live));
    let run = |fault| Lab::new().run(&text, fault);
    run("FAULT=ignore").assert_stopped("is running on h1", 1);
    run("FAULT=hang").assert_stopped("still busy", 1);
    run("FAULT=back").assert_stopped("Step 1, web", 2);
    let lab = Lab::new();
    lab.vm("103", "db", "h3 running qemu");
    lab.run(&text, "").assert_stopped("is running on h3", 0);
    // Only the final check can notice this return.
    let two = script(XcpNg, &three_moves(Mode::Live)[..2]);
    Lab::new()
        .run(&two, "FAULT=back")
        .assert_stopped("Step 1", 2);
}

#[test]
fn a_second_run_continues_by_way_of_a_third_host() {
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
    lab.run(&script(XcpNg, &steps), "")
        .assert_stopped("early", 0);
    let harmless = script(XcpNg, &[steps[0].clone(), steps[2].clone()]);
    lab.run(&harmless, "").assert_done(&[LIVE[1].1]);
}

#[test]
fn a_script_stops_at_a_manual_step() {
    let mut steps = three_moves(Mode::Live);
    steps[1].way = Mode::StartedAnew;
    let (lab, text) = (Lab::new(), script(NutanixAhv, &steps));
    lab.run(&text, "").assert_stopped("Step 2", 1);
    lab.run(&text, "--confirm 2").assert_stopped("Step 2", 0);
    lab.vm("102", "app", "h3 running qemu");
    lab.run(&text, "")
        .assert_done(&["acli vm.migrate 103 host=u-h1 live=true"]);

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
    lab.run(&text, "--confirm 1")
        .assert_stopped("--confirm 3", 1);
}

#[test]
fn names_are_only_data() {
    let name = "-a'; echo >x; '$(echo >x) `echo >x` \\n \"*\" Größe";
    for platform in [Proxmox, XcpNg, NutanixAhv, Ganeti, KvmPacemaker] {
        let lab = Lab::new();
        lab.vm("101", name, "h1 running qemu");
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
fn each_method_has_its_command() {
    use Mode::{Quick, Restarted, StartedAnew, Stopped};
    let check = |platform, way, guest: &str, log: &[&str]| {
        let lab = Lab::new();
        lab.vm("101", "web", &format!("h1 {guest}"));
        lab.run(&web(platform, way), "FAULT=").assert_done(log);
    };
    let (on, off) = ("running qemu", "stopped qemu");
    check(
        Proxmox,
        Stopped,
        off,
        &["pvesh create /nodes/h1/qemu/101/migrate --target h2"],
    );
    check(
        Proxmox,
        Stopped,
        "stopped lxc",
        &["pvesh create /nodes/h1/lxc/101/migrate --target h2"],
    );
    check(
        XcpNg,
        Quick,
        on,
        &["xe vm-suspend uuid=101", "xe vm-resume uuid=101 on=h2"],
    );
    check(
        XcpNg,
        StartedAnew,
        on,
        &["xe vm-shutdown uuid=101", "xe vm-start uuid=101 on=h2"],
    );
    check(
        XcpNg,
        Stopped,
        off,
        &["xe vm-param-set uuid=101 affinity=u-h2"],
    );
    check(
        NutanixAhv,
        Quick,
        on,
        &["acli vm.migrate 101 host=u-h2 live=false"],
    );
    check(NutanixAhv, Stopped, off, &[]);
    check(
        Ganeti,
        Quick,
        on,
        &["gnt-instance migrate --non-live --force --target-node=h2 web"],
    );
    check(
        Ganeti,
        Stopped,
        off,
        &["gnt-instance failover --force --target-node=h2 web"],
    );
    check(
        KvmPacemaker,
        Stopped,
        off,
        &[&LIVE[4].1.replace("--live", "--offline")],
    );

    let lab = Lab::new();
    lab.vm("101", "web", "h1 running lxc");
    lab.run(&web(Proxmox, Mode::Live), "")
        .assert_stopped("without a restart", 0);
    let container = lab.run(&web(Proxmox, Restarted), "FAULT=lag");
    container.assert_done(&["pvesh create /nodes/h1/lxc/101/migrate --target h2 --restart 1"]);
    assert!(!lab.dir.join("flight").exists());

    let mut plan = one_move_plan(Proxmox, "vm:101");
    plan.storage.kind = Some(headroom::model::StorageKind::Replicated);
    plan.vms[0].copies_on = vec!["h1".to_owned(), "h2".to_owned()];
    let replicated = Lab::new().run(&text_of(&plan, "moves"), "");
    replicated.assert_done(&[&format!("{} --with-local-disks 1", LIVE[0].1)]);
}

#[test]
fn proxmox_rules_that_would_change_a_move_stop_the_script() {
    let (lab, text) = (Lab::new(), web(Proxmox, Mode::Live));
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
    let pair = r#""type":"resource-affinity","affinity":"positive","resources":"vm:101,vm:103""#;
    lab.vm("103", "db", "h1 running qemu");
    dry_run(pair).assert_stopped("also move vm:103", 0);
    // HA moves the second VM with the first, so its step only waits.
    lab.write("flight", "103 h2 1\n");
    let both = ["web", "db"].map(|vm| step(vm, "h1", "h2", Mode::Live));
    lab.run(&script(Proxmox, &both), "")
        .assert_done(&[LIVE[0].1]);

    let lab = Lab::new();
    lab.write("groups", r#"[{"group":"g","nodes":"h1"}]"#);
    lab.run(&text, "").assert_stopped("group g", 0);
    lab.write("groups", r#"[{"group":"g","nodes":"h1","nofailback":1}]"#);
    lab.run(&text, "--dry-run").assert_done(&[]);
}

#[test]
fn ganeti_and_virsh_refuse_what_would_do_harm() {
    let (lab, text) = (Lab::new(), web(Ganeti, Mode::Live));
    lab.run(&text, "ALWAYS_FAILOVER=Y")
        .assert_stopped("restart", 0);
    lab.run(&text, "SECONDARY=h3")
        .assert_stopped("secondary", 0);
    let elsewhere = lab.run(&web(KvmPacemaker, Mode::Live), "PACEMAKER=yes");
    elsewhere.assert_stopped("Pacemaker runs on h1", 0);
}
