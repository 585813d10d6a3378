//! The outcome for each VM, and its consistency across outputs.

use headroom_analysis::analysis::chosen_failure::restart_hosts;
use std::collections::BTreeMap;

use headroom_analysis::analysis::Analysis;
use headroom_analysis::outage::timelines;
use headroom_model::model::{
    AfterFailure, FailureUnit, Plan, Power, Priority, QuorumRule, Shed, VmMemory, Witness,
};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_output::report::{self, Options};
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::{Verdict, VmOutcome};
use headroom_text::report::failure::failure;
use headroom_text::report::{placement, restarts};
use serde_json::Value;

use test_support::full::{FullAssessment, assess_fully};
use test_support::sentences;
use test_support::simple::{assessment, simple_plan};
use test_support::wording;

const EFFORT: Effort = Effort::INTERACTIVE;

/// The sentence that describes the failure of a host.
fn failure_text(solved: &FullAssessment, host: u32) -> String {
    let outcome = solved.fail(&[HostIndex(host)], EFFORT);
    failure(&solved.cluster, &solved.placement, &outcome).sentence
}

/// The VM names in a JSON array of names or objects.
fn vm_names(list: &Value) -> Vec<&str> {
    let entries = list.as_array().unwrap().iter();
    entries.map(|entry| entry.as_str().or(entry["vm"].as_str()).unwrap()).collect()
}

/// The answers of a report, with restarts and outages.
fn json(plan: &Plan) -> Value {
    let options = Options {
        effort: report::Effort::Interactive,
        restart_plans: true,
        outage: true,
        ..Options::default()
    };
    serde_json::to_value(report::assess(plan, &options)).unwrap()["answers"].take()
}

fn restart_plans(plan: &Plan) -> Value {
    json(plan)["failoverCapacity"]["restartPlans"].take()
}

/// v0 (5 GiB, low priority) and v1 (9 GiB) must share a host, and v2 (6 GiB) runs on the other 16
/// GiB host. If h0 fails, all three would need 20 GiB. v1 and v2 need 15 GiB, so only v0 stays
/// down.
#[test]
fn one_member_of_affinity_group_may_be_shed() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[16, 16], &[(5, 0), (9, 0), (6, 1)]);
    plan.policy.shed = Some(Shed::Low);
    plan.vms[0].priority = Priority::Low;
    for vm in &mut plan.vms[..2] {
        vm.affinity = Some("together".to_owned());
    }
    let solved = assessment(&plan);
    wording::check(&failure_text(&solved, 0), &["2", "h0", "h1", "v0"]);
    let json = restart_plans(&plan);
    assert_eq!(vm_names(&json[0]["restarts"]), ["v1"]);
    assert_eq!(vm_names(&json[0]["shed"]), ["v0"]);
    let outages = timelines(&plan, &solved, EFFORT);
    assert_eq!(outages[0].restarted().len(), 1);
    assert_eq!(outages[0].shed.stay_down.len(), 1);
    assert!(outages[0].not_restarted.is_empty());
}

/// Two 10 GiB hosts each run three 2 GiB VMs, all of which may be shed. One host fits five, so its
/// VMs keep running, two others restart, and one stays down.
#[test]
fn vm_is_shut_down_only_for_higher_priority() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[10, 10], &[(2, 0), (2, 1), (2, 0), (2, 1), (2, 0), (2, 1)]);
    plan.policy.shed = Some(Shed::LowAndMedium);
    let solved = assessment(&plan);
    wording::check(&failure_text(&solved, 0), &["2", "3", "h0", "h1", "v4"]);
    // A 6 GiB VM that must restart leaves capacity for only two others.
    plan.vms[0].priority = Priority::High;
    plan.vms[0].memory = VmMemory::Static(Memory::from_gib(6));
    let solved = assessment(&plan);
    wording::check(&failure_text(&solved, 0), &["3", "h0", "h1", "v2", "v4", "v5"]);
}

/// Two 10 GiB hosts each run a 6 GiB VM. The VM without autostart keeps running under every
/// shedding policy, so the other VM cannot restart on its host.
#[test]
fn a_vm_that_is_not_started_automatically_is_not_shut_down() {
    for shed in [Shed::Nothing, Shed::Low, Shed::LowAndMedium] {
        let mut plan = simple_plan(&[10, 10], &[(6, 0), (6, 1)]);
        plan.policy.shed = Some(shed);
        plan.vms[0].priority = Priority::NoAutoStart;
        plan.vms[1].priority = Priority::High;
        let solved = assessment(&plan);
        assert_eq!(solved.tolerated(), Some(0), "{shed:?}");
        let outcome = solved.fail(&[HostIndex(1)], EFFORT);
        assert_eq!(outcome.verdict, Verdict::Fails);
        assert_eq!(outcome.vms(VmOutcome::FindsNoRoom).count(), 1);
        assert_eq!(outcome.fates.len(), 1, "{:?}", outcome.fates);
        // If its own host fails, it stays down until the repair.
        let outcome = solved.fail(&[HostIndex(0)], EFFORT);
        assert_eq!(outcome.vms(VmOutcome::NotRestarted).count(), 1);
    }
}

/// Two sites have one host each, and one has the disk witness. That site's failure costs two of
/// three votes, but its host's failure costs only one.
#[test]
fn host_failure_does_not_imply_site_failure() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[16, 16], &[(4, 0), (4, 1)]);
    plan.policy.failure_unit = Some(FailureUnit::FaultDomain);
    plan.policy.witness = Some(Witness::Disk);
    for (host, site) in plan.hosts.iter_mut().zip(["A", "B"]) {
        host.fault_domain = Some(site.to_owned());
    }
    plan.policy.witness_place =
        Some(headroom_model::model::WitnessPlace::FaultDomain("A".to_owned()));
    let solved = assessment(&plan);
    wording::check(&failure_text(&solved, 0), &["h0", "h1"]);
    let json = restart_plans(&plan);
    assert_eq!((&json[0]["verdict"], &json[0]["votes"]), (&"survives".into(), &"kept".into()));
    let rows = restarts::table(Analysis::new(&plan, EFFORT).overview().unwrap());
    let events: Vec<(&str, &str)> = rows.iter().map(|row| (&*row.lost, row.what)).collect();
    let stops = "is down: the cluster stops";
    let (site_a, site_b) = ("A (h0)", "B (h1)");
    let (sites, hosts) = events.split_at(3);
    assert_eq!(sites, [(site_a, stops), (site_a, stops), (site_b, "restarts")]);
    assert_eq!(hosts, [("h0", "restarts"), ("h1", "restarts")]);
}

/// Without a witness, one of two votes is not a quorum, so no output may show a restart.
#[test]
fn nothing_restarts_without_quorum() {
    let mut plan = simple_plan(&[16, 16], &[(4, 0), (4, 1)]);
    plan.policy.quorum = Some(QuorumRule::Majority);
    plan.policy.witness = Some(Witness::None);
    let solved = assessment(&plan);
    let json = restart_plans(&plan);
    assert_eq!(json[0]["verdict"], "fails");
    assert!(vm_names(&json[0]["restarts"]).is_empty(), "{json}");
    let rows = placement::table(
        &solved.cluster,
        &solved.placement,
        &restart_hosts(&solved, &solved.placement),
    );
    assert!(rows.iter().all(|row| row.restarts_on.is_empty()));
}

/// The new host of each restarted VM, and the sorted names of the VMs that stay down or are shut
/// down.
type RestartSummary = (BTreeMap<String, String>, Vec<String>);

fn restart_summary(scenario: &Value) -> RestartSummary {
    let restarts = scenario["restarts"].as_array().unwrap().iter();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let restarts = restarts.map(|entry| (text(&entry["vm"]), text(&entry["host"])));
    let mut shed: Vec<String> = scenario["shed"].as_array().unwrap().iter().map(text).collect();
    shed.sort();
    (restarts.collect(), shed)
}

/// On unusual random plans, the restart plans, the outages, the restart table and the placement
/// table agree for every host. No VM both restarts and stays down.
#[test]
fn all_outputs_report_same_restarts() {
    let (mut restarting, mut shed) = (0, 0);
    for seed in test_support::oracle::rotating(400) {
        let mut plan: Plan = sentences::edge_case_plan(seed);
        for (index, vm) in plan.vms.iter_mut().enumerate() {
            // VMs are compared by name, and must be running because a stopped VM has no outage.
            vm.name = format!("V{index}n");
            vm.power = Power::Running;
        }
        plan.policy.failure_unit = None;
        let Some(solved) = assess_fully(&plan, EFFORT).assessment else {
            continue;
        };
        let json = json(&plan);
        let plans = json["failoverCapacity"]["restartPlans"].as_array().unwrap();
        let outages = json["outages"]["losses"].as_array().unwrap();
        let rows = restarts::table(Analysis::new(&plan, EFFORT).overview().unwrap());
        let restart_hosts = restart_hosts(&solved, solved.assumed_placement());
        let placement_rows =
            placement::table(&solved.cluster, solved.assumed_placement(), &restart_hosts);
        let timelines = headroom_analysis::outage::timelines(&plan, &solved, EFFORT);
        for ((restart_plan, outage), timeline) in plans.iter().zip(outages).zip(&timelines) {
            let host = restart_plan["failedHost"].as_str().unwrap();
            let (restarts, down) = restart_summary(restart_plan);
            assert!(down.iter().all(|vm| !restarts.contains_key(vm)), "{seed}: {restart_plan}");
            // A restart plan is the best case. Everything else follows the platform.
            let (result, cluster) = (&timeline.result, &solved.cluster);
            let expected = result
                .expected
                .restarted()
                .map(|(vm, host)| (cluster.vm_name(vm), cluster.host_name(host)));
            let mut expected: RestartSummary =
                (expected.collect(), timeline.shed.all().map(|vm| cluster.vm_name(vm)).collect());
            expected.1.sort();
            if solved.spread_concern().is_none() {
                assert!(result.follows_scheduler || (restarts, down) == expected, "{seed}");
                assert!(
                    restart_plan["verdict"] == "survives" || outage["verdict"] != "survives",
                    "{seed}"
                );
            }
            assert_eq!(outage["verdict"], format!("{:?}", result.verdict).to_lowercase(), "{seed}");
            if outage["neverStarts"].is_null() {
                assert_eq!(restart_summary(outage), expected, "{seed}");
            }
            let (restarts, down) = expected;
            let host_rows = rows.iter().filter(|row| row.lost == host);
            let listed = host_rows.filter(|row| row.what == "restarts");
            let listed = listed.map(|row| (row.vm.clone(), row.runs_on.clone()));
            assert_eq!(listed.collect::<BTreeMap<_, _>>(), restarts, "{seed}");
            let from_placement = placement_rows.iter().filter(|row| row.host_planned == host);
            let from_placement = from_placement.filter(|row| !row.restarts_on.is_empty());
            let from_placement =
                from_placement.map(|row| (row.vm.clone(), row.restarts_on.clone()));
            assert_eq!(from_placement.collect::<BTreeMap<_, _>>(), restarts, "{seed}");
            restarting += restarts.len();
            shed += down.len();
        }
    }
    assert!(restarting > 100 && shed > 10, "{restarting} restart, {shed} do not");
}

/// v0 (10 GiB) does not fit with v1 (8 GiB) on a 16 GiB host. The text gives a VM count only if the
/// failed host has several.
#[test]
fn text_omits_count_for_single_vm() {
    let _wording = wording::snapshot!();
    let solved = assessment(&simple_plan(&[16, 16], &[(10, 0), (8, 1)]));
    wording::check(&failure_text(&solved, 0), &["h0", "10 GiB"]);
    let solved = assessment(&simple_plan(&[16, 16], &[(10, 0), (2, 0), (8, 1)]));
    wording::check(&failure_text(&solved, 0), &["2", "h0", "10 GiB"]);
}

/// If stopped VMs count, the result reports whether there is capacity to start them, but they do
/// not restart.
#[test]
fn stopped_vm_reserves_capacity_but_does_not_restart() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[16, 16], &[(4, 0), (6, 0), (4, 1)]);
    plan.policy.count_stopped = Some(true);
    plan.vms[1].power = Power::Stopped;
    let solved = assessment(&plan);
    wording::check(&failure_text(&solved, 0), &["h0", "h1"]);
    let outcome = solved.fail(&[HostIndex(0)], EFFORT);
    let restarted: Vec<u32> = outcome.restarted().map(|(vm, _)| vm.0).collect();
    assert_eq!(restarted, [0]);
    assert_eq!(outcome.vms(VmOutcome::HasRoom(HostIndex(1))).count(), 1);
    assert_eq!(vm_names(&restart_plans(&plan)[0]["restarts"]), ["v0"]);
    plan.vms[1].memory = VmMemory::Static(Memory::from_gib(10));
    wording::check(&failure_text(&assessment(&plan), 0), &["2", "h0", "4 GiB"]);
    plan.vms.remove(0);
    plan.vms[0].memory = VmMemory::Static(Memory::from_gib(14));
    wording::check(&failure_text(&assessment(&plan), 0), &["h0", "14 GiB"]);
}

/// When h1 fails, v2 (10 GiB) fits only if v1 and v3 (4 GiB each) move onto one host. v0 (2 GiB)
/// runs on h0 although only h1 is allowed, and may stay there.
#[test]
fn rule_violator_may_stay_on_its_host() {
    let mut plan = simple_plan(&[12; 3], &[(2, 0), (4, 0), (10, 1), (4, 2)]);
    plan.policy.after_failure = Some(AfterFailure::Rearrange);
    plan.vms[0].possible_owners = vec!["h1".to_owned()];
    let outcome = assessment(&plan).fail(&[HostIndex(1)], EFFORT);
    assert_eq!(outcome.withheld, None);
    assert_eq!(outcome.verdict, Verdict::Survives, "{outcome:?}");
    let moved: Vec<u32> = outcome.moved().map(|(vm, _)| vm.0).collect();
    assert!(moved == [1] || moved == [3], "{moved:?}");
    // If v1 has 9 GiB, no rearrangement fits, wherever v0 goes.
    plan.vms[1].memory = VmMemory::Static(Memory::from_gib(9));
    let outcome = assessment(&plan).fail(&[HostIndex(1)], EFFORT);
    assert_eq!(outcome.verdict, Verdict::Fails, "{outcome:?}");
}
