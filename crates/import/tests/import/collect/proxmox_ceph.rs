//! The state of Ceph, as `proxmox-ve.sh` collects it. The replies are model-written, and `labs` checks
//! the same states with a real Ceph.

use headroom_analysis::what_if::Change;
use headroom_assess::assess::checks::CheckState::{Fail, Pass, Unconfirmed};
use headroom_model::model::CheckKind::Storage;
use headroom_model::model::Plan;
use serde_json::json;

use super::proxmox::{answer, mock_pvesh};
use super::{open_undated, replace_text, script, summary};

/// The fixture with its guests on Ceph, which gives these replies.
pub(super) fn collect(test: &str, replies: &str) -> Plan {
    let ceph = format!("@@ etc/ceph.conf\n{replies}@@ cluster/options");
    let edits = [("nfs", "rbd"), ("@@ cluster/options", &ceph), ("65498251264", "4294967296")];
    mock_pvesh(test).collect_plan(&script("proxmox-ve.sh"), &edits)
}

/// Whether the host may be drained and then stopped.
pub(super) fn may_drain(plan: &Plan, host: &str) -> bool {
    let answer = answer(plan, Change::Drain { host: host.to_owned() });
    answer.starts_with("Yes") && !answer.contains("keep the drained hosts running")
}

/// The replies of three healthy nodes with two OSDs each.
fn healthy() -> String {
    let host = |node: u32| {
        let osd = |id| json!({"type": "osd", "id": id, "host": format!("pve{node}"), "in": 1, "status": "up"});
        json!({"type": "host", "children": [osd(10 * node), osd(10 * node + 1)]})
    };
    let monitor = |node| json!({"name": format!("pve{node}"), "quorum": 1});
    let pool = json!({"pool_name": "vms", "type": "replicated", "size": 3, "min_size": 2, "crush_rule_name": "fast"});
    let replies = [
        (
            "osd",
            json!({"root": {"children": [{"type": "root", "children": [host(1), host(2), host(3)]}]}}),
        ),
        ("mon", json!([monitor(1), monitor(2), monitor(3)])),
        ("pool", json!([pool])),
        ("status", json!({"pgmap": {"pgs_by_state": [{"state_name": "active+clean"}]}})),
        (
            "crush",
            json!(
                "rule fast {\n\tstep take default\n\tstep chooseleaf firstn 0 type host\n\tstep emit\n}\n"
            ),
        ),
    ];
    String::from_iter(
        replies.map(|(path, reply)| format!("@@ nodes/localhost/ceph/{path}\n{reply}\n")),
    )
}

#[test]
fn a_fault_of_one_node_forbids_the_loss_of_another() {
    let plan = collect("pve-ceph", &healthy());
    assert_eq!(summary(&plan).state(Storage), Pass);
    assert!(may_drain(&plan, "pve2"));
    for (from, to) in [
        (
            r#""host":"pve3","id":30,"in":1,"status":"up""#,
            r#""host":"pve3","id":30,"in":1,"status":"down""#,
        ),
        (
            r#"30,"in":1,"status":"up","type":"osd"},{"host":"pve3","id":31,"in":1,"status":"up""#,
            r#"30,"in":0,"status":"down","type":"osd"},{"host":"pve3","id":31,"in":0,"status":"down""#,
        ),
        (r#""name":"pve3","quorum":1"#, r#""name":"pve3""#),
    ] {
        let plan = collect("pve-ceph", &replace_text(&healthy(), from, to));
        assert_eq!(summary(&plan).state(Storage), Fail, "{to}");
        assert!(!may_drain(&plan, "pve2"), "{to}");
    }
}

#[test]
fn a_drive_whose_copies_are_rebuilt_is_no_fault() {
    let replies = replace_text(
        &healthy(),
        r#""host":"pve3","id":30,"in":1,"status":"up""#,
        r#""host":"pve3","id":30,"in":0,"status":"down""#,
    );
    let plan = collect("pve-ceph-out", &replies);
    assert_eq!((summary(&plan).state(Storage), plan.hosts[2].drives), (Pass, Some(1)));
    let rebuilding = replace_text(&replies, "active+clean", "active+undersized+degraded");
    assert_eq!(summary(&collect("pve-ceph-out", &rebuilding)).state(Storage), Fail);
}

#[test]
fn a_pool_must_separate_hosts() {
    for (from, to, state) in
        [("type host", "type osd", Fail), ("rule fast", "rule slow", Unconfirmed)]
    {
        let plan = collect("pve-ceph-rule", &replace_text(&healthy(), from, to));
        assert_eq!(summary(&plan).state(Storage), state, "{to}");
    }
}

#[test]
fn the_output_of_an_older_script_does_not_confirm_ceph() {
    let tool = mock_pvesh("pve-ceph-old");
    let older = replace_text(&script("proxmox-ve.sh"), "section ceph-groups placement_groups", ":");
    let ceph = format!("@@ etc/ceph.conf\n{}@@ cluster/options", healthy());
    let fixture = replace_text(&tool.fixture.replace("nfs", "rbd"), "@@ cluster/options", &ceph);
    let result = summary(&open_undated(&tool.run(&older, &fixture, "").1));
    let check = result.check(Storage).unwrap();
    assert!(check.state == Unconfirmed && check.reason().contains("older script"), "{check:?}");
}
