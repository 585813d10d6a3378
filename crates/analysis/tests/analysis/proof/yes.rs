//! The independent checker `tests/check_placement.py` accepts exported placements and rejects falsified ones.

use std::fs;
use std::process::Command;

use headroom::format::{document, export::exported};
use headroom::model::{
    AfterFailure, FailureUnit, HostGroup, Plan, PlatformId, QuorumRule, VmGroup, VmOverhead,
};
use headroom::settings::Effort;
use headroom::units::{CpuRatio, Memory, Percent};

use super::Folder;

/// A plan that leaves nothing to its platform: four hosts of 64 GiB in two racks, ten VMs.
fn told() -> Plan {
    let mut plan = Plan::empty("Told", PlatformId::KvmPacemaker);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::from_mib(128)));
    plan.policy.vcpus_per_core = Some(CpuRatio::new(4));
    plan.policy.memory_reserve = Some(Percent::from_hundredths(500));
    plan.policy.anti_affinity_is_hard = Some(true);
    plan.policy.tolerate = Some(1);
    for (at, rack) in ["a", "a", "b", "b"].iter().enumerate() {
        plan.hosts.push(HostGroup {
            reserve: Some(Memory::from_gib(2)),
            fault_domain: Some((*rack).to_owned()),
            ..HostGroup::new(&format!("h{at}"), Memory::from_gib(64), 16)
        });
    }
    plan.vms.push(VmGroup {
        count: 8,
        ..VmGroup::new("vm1", Memory::from_gib(10), 4)
    });
    plan.vms.push(VmGroup {
        count: 2,
        anti_affinity: Some("dns".to_owned()),
        possible_owners: ["h0", "h2", "h3"].map(str::to_owned).to_vec(),
        ..VmGroup::new("dns1", Memory::from_gib(4), 2)
    });
    plan
}

fn plans() -> Vec<(&'static str, Plan)> {
    let mut racks = told();
    racks.policy.failure_unit = Some(FailureUnit::FaultDomain);
    racks.policy.quorum = Some(QuorumRule::NotNeeded);
    // One of the racks has a single owner.
    racks.vms[1].anti_affinity = None;
    let mut moving = told();
    moving.policy.after_failure = Some(AfterFailure::Rearrange);
    let mut today = told();
    today.vms[0].current_hosts = ["h0", "h1", "h2", "h3"]
        .repeat(2)
        .into_iter()
        .map(str::to_owned)
        .collect();
    let mut unlike = told();
    unlike.hosts[1].memory = Memory::from_gib(128);
    unlike.vms[0].memory = headroom::model::VmMemory::Static(Memory::from_gib(13));
    vec![
        ("told", told()),
        ("racks", racks),
        ("moving", moving),
        ("today", today),
        ("unlike", unlike),
    ]
}

/// A table with one column of each row changed; the first row is its head.
fn with_column(table: &str, column: usize, change: impl Fn(&str) -> String) -> String {
    let lines = table.lines().enumerate().map(|(line, text)| {
        let mut cells: Vec<String> = text.split(',').map(str::to_owned).collect();
        if line > 0 && !cells[column].is_empty() {
            cells[column] = change(&cells[column]);
        }
        cells.join(",") + "\r\n"
    });
    lines.collect()
}

/// Whether the script finds nothing wrong.
fn accepts(folder: &Folder, plan: &Plan, placement: &str, restarts: &str) -> bool {
    let texts = [
        document::encode(plan),
        placement.to_owned(),
        restarts.to_owned(),
    ];
    let paths = ["plan.json", "placement.csv", "restarts.csv"].map(|name| folder.0.join(name));
    for (path, text) in paths.iter().zip(texts) {
        fs::write(path, text).unwrap();
    }
    let script = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../tests/check_placement.py"
    );
    let output = Command::new("python3")
        .arg(script)
        .args(paths)
        .output()
        .unwrap();
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(said.is_empty(), "{}: {said}", plan.name);
    output.status.success()
}

#[test]
fn others_accept_placements_and_reject_false_ones() {
    if !test_support::require_tool("python3") {
        return;
    }
    let folder = Folder::new("placements");
    for (name, plan) in plans() {
        let file = |kind| exported(&plan, kind, Effort::THOROUGH).unwrap().text;
        let (placement, restarts) = (file("placement"), file("restarts"));
        assert!(accepts(&folder, &plan, &placement, &restarts), "{name}");
        let missing: Vec<&str> = placement.lines().take(8).collect();
        let false_placements = [
            (
                "all on one host",
                with_column(&placement, 2, |_| "h3".to_owned()),
            ),
            (
                "not an owner",
                with_column(&placement, 2, |host| {
                    if host == "h1" { "h0" } else { "h1" }.to_owned()
                }),
            ),
            ("a VM without a host", missing.join("\r\n")),
        ];
        for (how, wrong) in false_placements {
            assert!(!accepts(&folder, &plan, &wrong, &restarts), "{name}: {how}");
        }
        let false_restarts = [
            (
                "all on one host",
                with_column(&restarts, 3, |_| "h3".to_owned()),
            ),
            ("nowhere", with_column(&restarts, 3, |_| String::new())),
        ];
        for (how, wrong) in false_restarts {
            assert!(
                !accepts(&folder, &plan, &placement, &wrong),
                "{name}: restarts {how}"
            );
        }
    }
}
