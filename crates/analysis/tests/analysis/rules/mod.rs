//! Vendor admission rules, tested against published examples and worked calculations.
//!
//! Each rule is compared with the proved result. `YesThoughNo` means that it accepts an unsafe
//! cluster, and `NoThoughYes` that it rejects a safe one. Strings such as `"C | 1 | 1"` are
//! expected rows of the rule's report tables.

mod agreement;
mod ganeti_drbd;
mod ganeti_global;
mod guarantees;
mod no_admission;
mod nutanix;
mod power_off;
mod scvmm;
mod vmm_2008;
mod vsphere_degradation;
mod vsphere_failover_hosts;
mod vsphere_percentage;
mod vsphere_slots;

use headroom_analysis::analysis::Analysis;
use headroom_analysis::rules::{Agreement, RULES, RuleVerdict, target_host_failures};
use headroom_model::model::{
    FailureUnit, HostGroup, HostState, Plan, PlatformId, VmGroup, WitnessPlace,
};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_output::export::from_analysis;
use headroom_solver::validate::check;
use headroom_text::report::advice::describe;

use test_support::rules::{all_reserved, evaluate_rule, read_plan_file, tolerating};
use test_support::simple::simple_plan;
use test_support::wording;

/// VMware vSphere Availability 6.0.1, page 26: hosts of 9 GHz / 9 GB, 9 / 6 and 6 / 6.
fn vsphere_guide_plan() -> Plan {
    all_reserved(&read_plan_file("tests/scenarios/vsphere-slot-example/plan.json"))
}

/// The cluster from Microsoft KB 3023928. It tolerates 0, 1 or 2 failures, depending on the rule.
fn four_hosts() -> Plan {
    read_plan_file("examples/plans/zero-one-or-two-failures.json")
}

/// - vSphere counts 2 + 2 + 1 + 2 slots of 8 GiB for 7 VMs, so it tolerates no failure.
/// - xapi's approximation counts 1 + 1 + 0 + 1 free slots. One failure leaves 2 slots for 2 VMs,
///   and two failures leave 1 slot for 4 VMs.
/// - SCVMM, xapi's exact mode and the proof tolerate two failures.
///
/// No rule accepts three failures.
#[test]
fn one_cluster_survives_zero_one_or_two_failures() {
    let plan = four_hosts();
    let slots = evaluate_rule(&plan, "vsphere-slots");
    assert_eq!((slots.verdict, slots.max_failures), (RuleVerdict::No, Some(0)));
    assert_eq!(slots.agreement, Agreement::NoThoughYes);
    slots.assert_lines(&["A, B and D | 2 | 2", "C | 1 | 1"]);
    let xapi = evaluate_rule(&plan, "xapi");
    assert_eq!((xapi.verdict, xapi.max_failures), (RuleVerdict::Yes, Some(2)));
    xapi.assert_lines(&["exact | – |  |  |  | yes", "approximate |  | 8 GiB | 4 | 1 | no"]);
    let one_failure = evaluate_rule(&tolerating(&plan, 1), "xapi");
    one_failure.assert_lines(&["exact | – |  |  |  | yes", "approximate |  | 8 GiB | 2 | 2 | yes"]);
    assert_eq!(evaluate_rule(&plan, "scvmm").agreement, Agreement::Right);
    // Small VMs share 8 GiB slots. The hosts have 1, 1, 0 and 1 free, and use 1 each. The 3 free
    // slots exceed the 2 slots of one host, but not the 4 of two.
    let vmm_2008 = evaluate_rule(&plan, "vmm-2008");
    assert_eq!((vmm_2008.verdict, vmm_2008.max_failures), (RuleVerdict::No, Some(1)));
    for rule in ["xapi", "scvmm", "vsphere-slots", "vmm-2008"] {
        let result = evaluate_rule(&tolerating(&plan, 3), rule);
        assert_eq!(
            (result.verdict, result.agreement),
            (RuleVerdict::No, Agreement::Right),
            "{rule}"
        );
    }
}

/// `compute_corosync_max_host_failures` in xapi-project/xen-api allows (hosts − offline − 1) / 2 +
/// offline failures. That is 1 for four hosts, or 2 if one is offline. A host in maintenance still
/// runs the cluster stack.
#[test]
fn xapi_corosync_limit_includes_offline_hosts() {
    let with_last_host = |state| {
        let mut plan = simple_plan(&[9, 9, 9, 9], &[(1, 0)]);
        plan.hosts.last_mut().unwrap().state = state;
        evaluate_rule(&plan, "xapi")
    };
    with_last_host(HostState::InService).assert_lines(&["4 | 0 | 1"]);
    with_last_host(HostState::Maintenance).assert_lines(&["4 | 0 | 1"]);
    with_last_host(HostState::Offline).assert_lines(&["4 | 1 | 2"]);
}

/// h0 runs VMs of 4, 3 and 2 GiB, while h1 has 5 GiB free and h2 has 4. A greedy restart puts 4 on
/// h1 and 3 on h2, which strands the last VM. Putting 4 on h2 and 3 + 2 on h1 works.
#[test]
fn greedy_rules_reject_a_feasible_cluster() {
    let _wording = wording::snapshot!();
    let plan = simple_plan(&[9, 5, 4], &[(4, 0), (3, 0), (2, 0)]);
    let xapi = evaluate_rule(&plan, "xapi");
    // A restart plan exists, but both rules guard against the order that strands a VM.
    assert_eq!((xapi.verdict, xapi.agreement), (RuleVerdict::No, Agreement::Right));
    wording::check(&xapi.explanation, &["h0", "v0"]);
    assert_eq!(evaluate_rule(&plan, "scvmm").agreement, Agreement::Right);
    let ganeti = evaluate_rule(&plan, "ganeti-global");
    assert_eq!(ganeti.agreement, Agreement::NoThoughYes);
    wording::check(&ganeti.explanation, &["3", "h0", "2", "v0", "h2", "v1", "h1", "v2"]);
}

#[test]
fn a_plan_shows_only_the_rules_of_its_platform() {
    let vsphere =
        ["vsphere-slots", "vsphere-percentage", "vsphere-failover-hosts", "vsphere-degradation"];
    for (platform, expected) in [
        (PlatformId::HyperV2008R2, &["vmm-2008", "wsfc"][..]),
        (PlatformId::HyperV2022, &["scvmm", "wsfc"]),
        (PlatformId::Vsphere8, &vsphere),
        (PlatformId::XcpNg, &["xapi"]),
        (PlatformId::NutanixAhv, &["nutanix"]),
        (PlatformId::Ganeti, &["ganeti-global", "ganeti-drbd"]),
    ] {
        let plan = Plan { platform, ..four_hosts() };
        let analysis = Analysis::new(&plan, Effort::QUICK);
        let keys = Vec::from_iter(analysis.vendor_rules().iter().map(|result| result.rule.key));
        assert_eq!(keys, expected, "{platform:?}");
    }
}

#[test]
fn a_platform_without_a_rule_gets_one_sentence() {
    for (platform, phrase) in [
        (PlatformId::Proxmox, "has no admission control"),
        (PlatformId::KvmPacemaker, "has no admission control"),
        (PlatformId::KubeVirt, "does not model"),
    ] {
        let plan = Plan { platform, ..four_hosts() };
        let analysis = Analysis::new(&plan, Effort::QUICK);
        let text = describe(&analysis, "rules").unwrap();
        assert!(text.headline.contains(phrase) && text.blocks.is_empty(), "{text:?}");
        assert!(from_analysis(&analysis, "rules").unwrap().text.contains(phrase), "{platform:?}");
    }
}

#[test]
fn every_rule_has_a_unique_key_assumptions_and_source() {
    let mut keys: Vec<&str> = RULES.iter().map(|rule| rule.key).collect();
    keys.sort_unstable();
    keys.dedup();
    assert_eq!(keys.len(), RULES.len());
    for rule in RULES {
        assert!(!rule.assumptions.is_empty() && !rule.source.is_empty(), "{}", rule.key);
        assert!(!rule.platforms.is_empty(), "no platform uses {}", rule.key);
    }
}

/// Each rack has a small host and a half-full large one, and can take the other rack's VM. Vendor
/// rules ignore racks, so they are evaluated for any two hosts, including the two large ones.
#[test]
fn fault_domain_counts_as_its_number_of_hosts() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[1, 16, 16, 1], &[(8, 1), (8, 2)]);
    plan.policy.failure_unit = Some(FailureUnit::FaultDomain);
    // A rack failure leaves three of five votes, provided that the witness is elsewhere.
    plan.policy.witness_place = Some(WitnessPlace::Elsewhere);
    for (host, rack) in plan.hosts.iter_mut().zip(["r1", "r1", "r2", "r2"]) {
        host.fault_domain = Some(rack.to_owned());
    }
    for rule in ["xapi", "scvmm"] {
        let result = evaluate_rule(&all_reserved(&plan), rule);
        assert_eq!((result.verdict, result.max_failures), (RuleVerdict::No, Some(1)), "{rule}");
        assert_eq!(result.agreement, Agreement::NoThoughYes, "{rule}");
        wording::check(&result.explanation, &["h1", "h2"]);
    }
    // Two racks contain all four hosts. Three racks map to more hosts than exist.
    let cluster = |failures| check(&tolerating(&plan, failures)).cluster.unwrap();
    assert_eq!([0, 1, 2, 3].map(|k| target_host_failures(&cluster(k))), [0, 2, 4, 5]);
    wording::record_advice(&describe(&Analysis::new(&plan, Effort::THOROUGH), "rules").unwrap());
}

/// A cluster without VMs survives any failure that leaves a host. One with a VM that fits no host
/// survives none.
#[test]
fn handles_degenerate_clusters() {
    let empty = simple_plan(&[8, 8], &[]);
    let mut oversized_vm = simple_plan(&[4], &[]);
    oversized_vm.vms.push(VmGroup::new("large", Memory::from_gib(8), 1));
    let mut many_hosts = Plan::empty("crowd", PlatformId::Vsphere8);
    many_hosts
        .hosts
        .push(HostGroup { count: 200, ..HostGroup::new("h", Memory::from_gib(64), 16) });
    for (plan, failures, wrong_verdict) in [
        (&empty, 0, RuleVerdict::No),
        (&empty, 1, RuleVerdict::No),
        (&many_hosts, 5, RuleVerdict::No),
        (&many_hosts, 199, RuleVerdict::No),
        (&oversized_vm, 1, RuleVerdict::Yes),
        (&oversized_vm, 300, RuleVerdict::Yes),
    ] {
        for rule in RULES {
            let result = evaluate_rule(&tolerating(plan, failures), rule.key);
            assert_ne!(result.verdict, wrong_verdict, "{}, {failures} failures", rule.key);
            // Without VMs the slot count is unbounded, and must not be printed as a huge number.
            let has_huge_count =
                |line: &String| line.contains(",294,967,") || line.contains(",143,98");
            assert!(!result.lines.iter().any(has_huge_count), "{result:?}");
        }
    }
}
