//! The independent checker `tests/check_placement.py` accepts exported placements and rejects falsified ones.

use std::fs;
use std::process::Command;

use headroom_document::document;
use headroom_model::model::{
    AfterFailure, FailureUnit, HostGroup, Plan, PlatformId, QuorumRule, VmGroup, VmOverhead,
};
use headroom_model::settings::Effort;
use headroom_model::units::{CpuRatio, Memory, Percent};
use headroom_output::export::exported;

use super::TempDir;

/// A plan that relies on no platform defaults, with four 64 GiB hosts in two racks and ten VMs.
fn explicit_plan() -> Plan {
    let mut plan = Plan::empty("Told", PlatformId::KvmPacemaker);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::from_mib(128)));
    plan.policy.vcpus_per_core = Some(CpuRatio::new(4));
    plan.policy.memory_reserve = Some(Percent::from_hundredths(500));
    plan.policy.anti_affinity_is_hard = Some(true);
    plan.policy.tolerate = Some(1);
    for (index, rack) in ["a", "a", "b", "b"].iter().enumerate() {
        plan.hosts.push(HostGroup {
            reserve: Some(Memory::from_gib(2)),
            fault_domain: Some((*rack).to_owned()),
            ..HostGroup::new(&format!("h{index}"), Memory::from_gib(64), 16)
        });
    }
    plan.vms.push(VmGroup { count: 8, ..VmGroup::new("vm1", Memory::from_gib(10), 4) });
    plan.vms.push(VmGroup {
        count: 2,
        anti_affinity: Some("dns".to_owned()),
        possible_owners: ["h0", "h2", "h3"].map(str::to_owned).to_vec(),
        ..VmGroup::new("dns1", Memory::from_gib(4), 2)
    });
    plan
}

fn plan_variants() -> Vec<(&'static str, Plan)> {
    let mut racks = explicit_plan();
    racks.policy.failure_unit = Some(FailureUnit::FaultDomain);
    racks.policy.quorum = Some(QuorumRule::NotNeeded);
    racks.policy.scheduler = Some(headroom_model::model::Scheduler::PacemakerBalanced);
    // Rack a has only one possible owner for the two DNS VMs, so they must be able to share it.
    racks.vms[1].anti_affinity = None;
    let mut rearranging = explicit_plan();
    rearranging.policy.after_failure = Some(AfterFailure::Rearrange);
    let mut with_current_hosts = explicit_plan();
    with_current_hosts.vms[0].current_hosts =
        ["h0", "h1", "h2", "h3"].repeat(2).into_iter().map(str::to_owned).collect();
    let mut heterogeneous = explicit_plan();
    // The default strategy overcommits a small host in some start orders.
    heterogeneous.policy.scheduler = racks.policy.scheduler;
    heterogeneous.hosts[1].memory = Memory::from_gib(128);
    heterogeneous.vms[0].memory = headroom_model::model::VmMemory::Static(Memory::from_gib(13));
    vec![
        ("told", explicit_plan()),
        ("racks", racks),
        ("moving", rearranging),
        ("today", with_current_hosts),
        ("unlike", heterogeneous),
    ]
}

/// Applies `change` to the nonempty cells in one column of a CSV table, except for the header.
fn map_column(table: &str, column: usize, change: impl Fn(&str) -> String) -> String {
    let lines = table.lines().enumerate().map(|(line, text)| {
        let mut cells: Vec<String> = text.split(',').map(str::to_owned).collect();
        if line > 0 && !cells[column].is_empty() {
            cells[column] = change(&cells[column]);
        }
        cells.join(",") + "\r\n"
    });
    lines.collect()
}

/// Whether the checker script accepts the placement and restart tables.
fn checker_accepts(dir: &TempDir, plan: &Plan, placement: &str, restarts: &str) -> bool {
    let texts = [document::encode(plan), placement.to_owned(), restarts.to_owned()];
    let paths = ["plan.json", "placement.csv", "restarts.csv"].map(|name| dir.0.join(name));
    for (path, text) in paths.iter().zip(texts) {
        fs::write(path, text).unwrap();
    }
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/check_placement.py");
    let output = Command::new("python3").arg(script).args(paths).output().unwrap();
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(stderr.is_empty(), "{}: {stderr}", plan.name);
    output.status.success()
}

#[test]
fn checker_accepts_exports_and_rejects_corrupted_ones() {
    if !test_support::require_tool("python3") {
        return;
    }
    let dir = TempDir::new("placements");
    for (name, plan) in plan_variants() {
        let export = |kind| exported(&plan, kind, Effort::THOROUGH).unwrap().text;
        let (placement, restarts) = (export("placement"), export("restarts"));
        assert!(checker_accepts(&dir, &plan, &placement, &restarts), "{name}");
        let truncated: Vec<&str> = placement.lines().take(8).collect();
        let invalid_placements = [
            ("all on one host", map_column(&placement, 2, |_| "h3".to_owned())),
            (
                "not an owner",
                map_column(&placement, 2, |host| if host == "h1" { "h0" } else { "h1" }.to_owned()),
            ),
            ("a VM without a host", truncated.join("\r\n")),
        ];
        for (defect, invalid) in invalid_placements {
            assert!(!checker_accepts(&dir, &plan, &invalid, &restarts), "{name}: {defect}");
        }
        let invalid_restarts = [
            ("all on one host", map_column(&restarts, 3, |_| "h3".to_owned())),
            ("nowhere", map_column(&restarts, 3, |_| String::new())),
        ];
        for (defect, invalid) in invalid_restarts {
            assert!(
                !checker_accepts(&dir, &plan, &placement, &invalid),
                "{name}: restarts {defect}"
            );
        }
    }
}
