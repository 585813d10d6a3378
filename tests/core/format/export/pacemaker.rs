//! Runs the Pacemaker move script with the real Pacemaker tools on a CIB (cluster information base)
//! file.
//!
//! No daemon runs. Instead, a mock of `crm_resource --wait` applies `crm_simulate` to the file and
//! logs the actions. The CIB's structure follows "Pacemaker Explained".

use headroom_migration::ranges::RangeSampler;
use headroom_model::model::PlatformId::KvmPacemaker;
use headroom_model::model::WorkloadProfile;
use headroom_output::export::commands::Mode;
use headroom_output::export::moves_between;

use super::lab::{Lab, VMS, export_text, one_move_plan, script, slow_plan, step};

const MIGRATED: &str = "Migrate vm_web ( h1 -> h3 )";

/// The administrator's own constraints.
const ADMIN_CONSTRAINTS: &str = r#"<rsc_location id="likes" rsc="vm_web" node="h1" score="50"/>
<rsc_location id="cli-ban-vm_web-on-h2" rsc="vm_web" role="Started" node="h2" score="-INFINITY"/>"#;

/// A running cluster with a resource `vm_NAME` for each VM of the lab. `edits` are `(old, new)`
/// text replacements in its CIB. Returns `None` if Pacemaker is not installed.
fn cluster(edits: &[(&str, &str)]) -> Option<Lab> {
    let lab = Lab::with_pacemaker(|lab| {
        let (mut resources, mut nodes, mut status) = (String::new(), String::new(), String::new());
        for (id, name, _) in VMS {
            let domain = format!("<domain>\n<name>{name}</name>\n<uuid>{id}</uuid>\n</domain>\n");
            lab.write(&format!("{id}.xml"), &domain);
            resources += &format!(
                r#"<primitive id="vm_{name}" class="ocf" provider="heartbeat" type="VirtualDomain">
<instance_attributes id="i{id}"><nvpair id="c{id}" name="config" value="{id}.xml"/></instance_attributes></primitive>"#
            );
        }
        for node in ["h1", "h2", "h3"] {
            nodes += &format!(r#"<node id="{node}" uname="{node}"/>"#);
            status += &format!(
                r#"<node_state id="{node}" uname="{node}" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="{node}"><lrm_resources>"#
            );
            for (_, name, _) in VMS.iter().filter(|(.., host)| *host == node) {
                let key = "1:1:0:00000000-0000-0000-0000-000000000000";
                status += &format!(
                    r#"<lrm_resource id="vm_{name}" class="ocf" provider="heartbeat" type="VirtualDomain">
<lrm_rsc_op id="vm_{name}_last_0" operation_key="vm_{name}_start_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="{key}" transition-magic="0:0;{key}"/></lrm_resource>"#
                );
            }
            status += "</lrm_resources></lrm></node_state>";
        }
        let cib = format!(
            r#"<cib validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/>
<nvpair id="p" name="enable-startup-probes" value="false"/></cluster_property_set></crm_config>
<nodes>{nodes}</nodes><resources>{resources}</resources><constraints>{ADMIN_CONSTRAINTS}</constraints>
<rsc_defaults><meta_attributes id="d"><nvpair id="s" name="resource-stickiness" value="100"/>
<nvpair id="m" name="allow-migrate" value="true"/></meta_attributes></rsc_defaults>
</configuration><status>{status}</status></cib>"#
        );
        edits.iter().fold(cib, |cib, (old, new)| {
            assert!(cib.contains(old), "{old}");
            cib.replace(old, new)
        })
    })?;
    // The first transition records the digests of the resources' parameters.
    lab.run("crm_resource --wait", "");
    Some(lab)
}

fn move_web_script(host: &str) -> String {
    script(KvmPacemaker, &[step("web", "h1", host, Mode::Live)])
}

#[test]
fn finds_vm_by_config_and_removes_temporary_constraint() {
    let Some(lab) = cluster(&[]) else { return };
    let (before, text) = (lab.read("cib.xml"), move_web_script("h3"));
    lab.run(&text, "--dry-run").assert_done(&[]);
    assert_eq!(lab.read("cib.xml"), before);
    lab.run(&text, "").assert_done(&[MIGRATED]);
    let after = lab.read("cib.xml");
    assert!(after.contains("\"likes\"") && after.contains("cli-ban-vm_web-on-h2"));
    assert!(!after.contains("headroom-move"));
    lab.run(&text, "").assert_done(&[]);
}

#[test]
fn nothing_changes_if_pacemaker_would_not_follow_the_plan() {
    let colocation =
        r#"<constraints><rsc_colocation id="c" rsc="vm_app" with-rsc="vm_db" score="INFINITY"/>"#;
    let move_db = script(KvmPacemaker, &[step("db", "h2", "h3", Mode::Live)]);
    let no_migration = (r#"migrate" value="true""#, r#"migrate" value="false""#);
    let standby = r#"<node id="h3" uname="h3"><instance_attributes id="n"><nvpair id="b" name="standby" value="on"/></instance_attributes></node>"#;
    let maintenance = (
        r#"name="enable-startup-probes" value="false""#,
        r#"name="maintenance-mode" value="true""#,
    );
    for (edit, text, reason) in [
        (no_migration, move_web_script("h3"), "allow-migrate"),
        ((r#"score="50""#, r#"score="500""#), move_web_script("h3"), "would not stay"),
        (("likes", "likes"), move_web_script("h2"), "would not move"),
        (("<constraints>", colocation), move_db, "Migrate vm_app"),
        ((r#"<node id="h3" uname="h3"/>"#, standby), move_web_script("h3"), "Host h3"),
        (maintenance, move_web_script("h3"), "unmanaged"),
        // In these two cases, virsh could make Pacemaker start the VM twice.
        (("101.xml", "missing.xml"), move_web_script("h3"), "Cannot tell"),
        (("<cib ", "<broken "), move_web_script("h3"), "Cannot read"),
    ] {
        let Some(lab) = cluster(&[edit]) else { return };
        let before = lab.read("cib.xml");
        lab.run(&text, "").assert_stopped(reason, 0);
        assert_eq!(lab.read("cib.xml"), before);
    }
}

#[test]
fn colocated_vms_move_together_if_the_plan_moves_both() {
    let colocation =
        r#"<constraints><rsc_colocation id="c" rsc="vm_app" with-rsc="vm_db" score="INFINITY"/>"#;
    let Some(lab) = cluster(&[("<constraints>", colocation)]) else {
        return;
    };
    let steps = ["app", "db"].map(|vm| step(vm, "h2", "h3", Mode::Live));
    let moved = ["Migrate vm_app ( h2 -> h3 )", "Migrate vm_db ( h2 -> h3 )"];
    lab.run(&script(KvmPacemaker, &steps), "").assert_done(&moved);
}

#[test]
fn an_interrupted_move_is_completed_by_the_next_run() {
    let Some(lab) = cluster(&[]) else { return };
    lab.run(&move_web_script("h3"), "FAULT=hang").assert_stopped("idle", 0);
    assert!(lab.read("cib.xml").contains("headroom-move-vm_web"));
    lab.run(&move_web_script("h3"), "").assert_done(&[MIGRATED]);
    assert!(!lab.read("cib.xml").contains("headroom-move"));
}

#[test]
fn a_failed_migration_stops_the_script() {
    let Some(lab) = cluster(&[]) else { return };
    let steps = [("web", "h1"), ("db", "h2")].map(|(vm, from)| step(vm, from, "h3", Mode::Live));
    let outcome = lab.run(&script(KvmPacemaker, &steps), "FAULT=fail");
    outcome.assert_stopped("failed action", outcome.log.len());
    assert!(outcome.log.iter().all(|action| action.contains("vm_web")));
    assert!(!lab.read("cib.xml").contains("headroom-move"));
}

#[test]
fn virsh_moves_only_a_vm_that_no_resource_manages() {
    let Some(lab) = cluster(&[(r#"node="h2" score="-INFINITY""#, r#"node="h2" score="0""#)]) else {
        return;
    };
    let run = |id| lab.run(&export_text(&one_move_plan(KvmPacemaker, id), "moves"), "");
    // libvirt accepts this id, which is the name of a managed domain.
    run("web").assert_stopped("another name", 0);
    lab.set_vm("104", "solo", "h1 running qemu");
    let unmanaged = run("104");
    assert!(unmanaged.succeeded && unmanaged.log[0].starts_with("virsh migrate"), "{unmanaged:#?}");
    run("vm_web").assert_done(&["Migrate vm_web ( h1 -> h2 )"]);
    run("101").assert_done(&[]);
}

/// Lets `web` run on `h2`.
const NO_BAN: (&str, &str) = (r#"score="-INFINITY""#, r#"score="0""#);

/// A replacement for `<rsc_defaults>` that sets the timeout of all operations.
fn default_timeout(value: &str) -> String {
    format!(
        r#"<op_defaults><meta_attributes id="od"><nvpair id="t" name="timeout" value="{value}"/></meta_attributes></op_defaults><rsc_defaults>"#
    )
}

#[test]
fn the_timeout_in_the_cib_decides_whether_a_migration_starts() {
    let mut plan = slow_plan(KvmPacemaker, "vm_web");
    plan.vms[0].workload.profile = WorkloadProfile::default();
    plan.vms[0].migration_timeout_seconds = Some(20);
    let text = export_text(&plan, "moves");
    let long_timeout = default_timeout("10min");
    let long_timeout = ("<rsc_defaults>", long_timeout.as_str());
    let short_timeout = (
        r#"101.xml"/></instance_attributes>"#,
        r#"101.xml"/></instance_attributes><operations><op id="op" name="migrate_to" interval="0" timeout="9s"/></operations>"#,
    );
    for (edits, reason) in
        [(&[NO_BAN][..], "after 20 s"), (&[NO_BAN, long_timeout, short_timeout], "after 9 s")]
    {
        let Some(lab) = cluster(edits) else { return };
        lab.run(&text, "--dry-run").assert_stopped(reason, 0);
        lab.run(&text, "").assert_stopped(reason, 0);
    }
    let lab = cluster(&[NO_BAN, long_timeout]).unwrap();
    lab.run(&text, "").assert_done(&["Migrate vm_web ( h1 -> h2 )"]);
}

#[test]
fn colocated_vms_need_a_timeout_for_their_combined_time() {
    let mut current = one_move_plan(KvmPacemaker, "vm_app");
    current.vms[0].possible_owners.clear();
    current.vms[0].current_hosts = vec!["h2".to_owned()];
    current.vms.push(current.vms[0].clone());
    (current.vms[1].name, current.vms[1].ids) = ("db".to_owned(), vec!["vm_db".to_owned()]);
    let mut proposed = current.clone();
    for vm in &mut proposed.vms {
        vm.current_hosts = vec!["h3".to_owned()];
    }
    let text = moves_between(&current, &proposed).unwrap().text;
    let single_vm_time =
        RangeSampler::from_plan(&current).downtime(&current.vms[0]).live.unwrap().total;
    let timeout = default_timeout(&format!("{}s", single_vm_time.high.unwrap().as_secs() + 2));
    let timeout = ("<rsc_defaults>", timeout.as_str());
    let Some(lab) = cluster(&[timeout]) else {
        return;
    };
    lab.run(&text, "--dry-run").assert_done(&[]);
    let colocation =
        r#"<constraints><rsc_colocation id="c" rsc="vm_app" with-rsc="vm_db" score="INFINITY"/>"#;
    let lab = cluster(&[timeout, ("<constraints>", colocation)]).unwrap();
    lab.run(&text, "").assert_stopped("migrate_to timeout", 0);
}

#[test]
fn a_vm_that_does_not_converge_moves_only_by_a_requested_restart() {
    let Some(lab) = cluster(&[NO_BAN]) else {
        return;
    };
    let mut plan = slow_plan(KvmPacemaker, "vm_web");
    for timeout in [None, Some(3_600)] {
        plan.vms[0].migration_timeout_seconds = timeout;
        lab.run(&export_text(&plan, "moves"), "--dry-run").assert_stopped("restartsToMove", 0);
    }
    plan.network.slows_guest = Some(true);
    lab.run(&export_text(&plan, "moves"), "").assert_stopped("migrate_options", 0);
    plan.vms[0].restarts_to_move = true;
    let text = export_text(&plan, "moves");
    lab.run(&text, "").assert_stopped("allow-migrate=false", 0);
    lab.run("crm_resource -r vm_web --meta -p allow-migrate -v false", "");
    lab.run(&text, "").assert_done(&["Move vm_web ( h1 -> h2 )"]);
}

#[test]
fn no_move_restarts_a_dependent_vm() {
    let order = r#"<constraints><rsc_order id="then" first="vm_web" then="vm_db"/>"#;
    let Some(lab) = cluster(&[("<constraints>", order)]) else {
        return;
    };
    lab.run(&move_web_script("h3"), "--dry-run").assert_done(&[]);
    lab.run("crm_resource -r vm_web --meta -p allow-migrate -v false", "");
    let restart = script(KvmPacemaker, &[step("web", "h1", "h3", Mode::Restarted)]);
    lab.run(&restart, "").assert_stopped("Restart vm_db", 0);

    // The restart of a group's first member also restarts the second, whose step is labeled live.
    let lab = cluster(&[
        (r#"<primitive id="vm_app""#, r#"<group id="g"><primitive id="vm_app""#),
        ("</resources>", "</group></resources>"),
    ])
    .unwrap();
    lab.run("crm_resource -r vm_app --meta -p allow-migrate -v false", "");
    let steps = [("app", Mode::Restarted), ("db", Mode::Live)];
    let steps = steps.map(|(vm, mode)| step(vm, "h2", "h3", mode));
    lab.run(&script(KvmPacemaker, &steps), "").assert_stopped("Move vm_db", 0);
}

#[test]
fn preferences_are_not_removed_if_a_vm_would_move() {
    // Only Headroom's constraint keeps the VM from the host that the administrator prefers.
    let constraints = r#"<rsc_location id="headroom-restart-vm_web" rsc="vm_web" node="h1" score="1"/>
<rsc_location id="own" rsc="vm_web" node="h3" score="101"/>"#;
    let Some(lab) = cluster(&[(ADMIN_CONSTRAINTS, constraints)]) else {
        return;
    };
    let text = export_text(&one_move_plan(KvmPacemaker, "vm_web"), "restart-preferences");
    let before = lab.read("cib.xml");
    for options in ["--undo --dry-run", "--undo", ""] {
        lab.run(&text, options).assert_stopped("Migrate vm_web", 0);
    }
    assert_eq!(lab.read("cib.xml"), before);
}
