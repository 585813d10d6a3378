//! Tests that the failure chart agrees with the verdict for every cause of failure.

use headroom_model::base::Status;
use headroom_model::model::{
    AfterFailure, FailureUnit, HostGroup, Plan, PlatformId, Scheduler, VmGroup, VmOverhead, Witness,
};
use headroom_model::units::Memory;

use super::WorstFailure;
use crate::report::FailureScenarios;
use crate::report::board_view::{Arrival, RowState};
use crate::requests::assess::Assess;
use crate::requests::failure::{DrawFailure, ListFailures};
use crate::requests::run_sync;
use crate::state::{Edit, Field};

/// A cluster without reserves or overhead. Each entry of `hosts` is `(host memory, VM sizes)` in
/// GiB.
fn cluster(platform: PlatformId, hosts: &[(u64, &[u64])]) -> Plan {
    let mut plan = Plan::empty("", platform);
    plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
    for (host, (memory, vms)) in (1..).zip(hosts) {
        let name = format!("h{host}.lab.example");
        plan.hosts.push(HostGroup {
            reserve: Some(Memory::ZERO),
            ..HostGroup::new(&name, Memory::from_gib(*memory), 16)
        });
        plan.vms.extend((1..).zip(*vms).map(|(vm, memory)| VmGroup {
            current_hosts: vec![name.clone()],
            ..VmGroup::new(&format!("vm{host}-{vm}"), Memory::from_gib(*memory), 2)
        }));
    }
    plan
}

/// Requests the chart for these 1-based host numbers, or the default chart if `failed` is empty.
fn draw_failure(plan: &Plan, failed: &[u32]) -> WorstFailure {
    let request = DrawFailure { failed: failed.to_vec(), layout: None, max_hosts: 8 };
    run_sync(request, plan).expect("a valid plan")
}

fn scenarios(plan: &Plan) -> FailureScenarios {
    run_sync(ListFailures, plan).expect("a valid plan")
}

fn bar_values(failure: &WorstFailure) -> Vec<&str> {
    failure.board.rows.iter().map(|row| row.value.as_str()).collect()
}

#[test]
fn a_vm_that_stays_down_is_marked_with_what_it_lacks() {
    let plan = cluster(
        PlatformId::HyperV2022,
        &[(100, &[60]), (100, &[30, 25]), (100, &[25, 25]), (100, &[30, 30])],
    );
    let worst = draw_failure(&plan, &[]);
    assert_eq!(worst.title, "If h1 fails");
    let values = ["Failed", "45 GiB free", "50 GiB free", "40 GiB free", "10 GiB short on h3"];
    assert_eq!(bar_values(&worst), values);
    let [down] = worst.board.rows[4].blocks[..] else { panic!("one VM") };
    assert_eq!(worst.board.board.blocks[down].label(), "vm1-1 (60 GiB)");
    let failing = scenarios(&plan)
        .list
        .into_iter()
        .filter(|scenario| scenario.finding().tone == Status::Broken);
    assert_eq!(failing.map(|scenario| scenario.hosts).collect::<Vec<_>>(), [[1]]);
    assert_eq!(draw_failure(&plan, &[3]).outcome, "Both of its VMs restart.");
}

#[test]
fn unequal_hosts_have_their_own_limits_and_the_largest_is_the_tightest_failure() {
    let plan = cluster(PlatformId::HyperV2022, &[(100, &[20]), (200, &[10]), (100, &[10])]);
    let worst = draw_failure(&plan, &[]);
    assert_eq!(worst.failed, [2]);
    let limits = Vec::from_iter(worst.board.board.hosts.iter().map(|host| host.usable_kib >> 20));
    assert_eq!(limits, [100, 200, 100]);
    assert!(worst.outcome.contains("tightest"), "{}", worst.outcome);
}

#[test]
fn nothing_restarts_without_quorum_or_without_ha() {
    let hosts: [(u64, &[u64]); 2] = [(100, &[10]), (100, &[10])];
    let mut no_witness = cluster(PlatformId::HyperV2022, &hosts);
    no_witness.policy.witness = Some(Witness::None);
    let mut no_ha = cluster(PlatformId::HyperV2022, &hosts);
    no_ha.policy.ha_enabled = Some(false);
    for (plan, cause, survivor) in
        [(no_witness, "Quorum", RowState::Stopped), (no_ha, "HA", RowState::Serving)]
    {
        let worst = draw_failure(&plan, &[]);
        assert!(worst.outcome.contains(cause), "{}", worst.outcome);
        assert!(worst.board.rows.iter().any(|row| row.state == survivor));
        assert!(worst.board.rows.iter().all(|row| row.arrivals.is_empty()));
        assert_eq!(worst.board.rows[2].state, RowState::Down);
        assert_eq!(scenarios(&plan).list[0].finding().tone, Status::Broken);
    }
}

#[test]
fn lost_storage_stops_the_vms_of_the_other_hosts() {
    let mut plan = cluster(PlatformId::Vsphere8, &[(200, &[10][..]); 3]);
    let storage = Edit::Text(Field::Setting("storage.kind"), "vsan".to_owned());
    assert_eq!(storage.apply(&mut plan), Ok(()));
    let pair = draw_failure(&plan, &[1, 2]);
    assert!(pair.outcome.starts_with("Storage"), "{}", pair.outcome);
    assert_eq!(bar_values(&pair), ["Failed", "Failed", "VMs stop", "No storage"]);
}

#[test]
fn a_limit_other_than_memory_is_named() {
    let mut plan = cluster(PlatformId::HyperV2022, &[(100, &[1]), (100, &[1]), (100, &[1])]);
    plan.vms.iter_mut().for_each(|vm| vm.vcpus = 10);
    let ratio = Field::Setting("policy.vcpusPerCore");
    assert_eq!(Edit::Text(ratio, "1".to_owned()).apply(&mut plan), Ok(()));
    let worst = draw_failure(&plan, &[]);
    assert!(bar_values(&worst).contains(&"4 vCPUs short on h2"), "{:?}", bar_values(&worst));
    assert!(worst.notes[0].text.contains("vCPU"), "{:?}", worst.notes);
}

#[test]
fn overloaded_cluster_is_shown_without_a_failure() {
    let plan = cluster(PlatformId::HyperV2022, &[(100, &[60, 52]), (100, &[10]), (100, &[10])]);
    let current = draw_failure(&plan, &[]);
    assert!(
        current.failed.is_empty() && current.outcome.starts_with("h1 is over capacity"),
        "{current:?}"
    );
    assert_eq!(bar_values(&current), ["112 of 100 GiB", "90 GiB free", "90 GiB free"]);
    assert!(scenarios(&plan).list.iter().all(|scenario| scenario.finding().tone == Status::Broken));
}

#[test]
fn no_row_has_another_shortfall_than_the_cluster() {
    let mut plan =
        cluster(PlatformId::Proxmox, &[(100, &[40, 30]), (100, &[80]), (100, &[30, 30])]);
    plan.policy.scheduler = Some(Scheduler::ProxmoxBasic);
    let overloaded = draw_failure(&plan, &[1]);
    let values = bar_values(&overloaded);
    assert!(values.iter().any(|value| value.ends_with(" of 100 GiB")), "{values:?}");
    assert!(!values.iter().any(|value| value.ends_with("over")), "{values:?}");

    let mut plan = cluster(PlatformId::Proxmox, &[(100, &[8; 15][..]); 2]);
    plan.vms.iter_mut().for_each(|vm| vm.current_hosts.clear());
    assert_eq!(bar_values(&draw_failure(&plan, &[])).last(), Some(&"6 VMs do not fit"));
}

#[test]
fn a_tied_vm_is_told_apart_from_one_without_ha() {
    let mut plan = cluster(PlatformId::Vsphere8, &[(100, &[10, 10, 10]), (100, &[10])]);
    (plan.vms[0].local_disks, plan.vms[1].highly_available) = (true, false);
    assert_eq!(bar_values(&draw_failure(&plan, &[1]))[2..], ["Tied to its host", "No HA restart"]);
}

#[test]
fn scenarios_use_the_failure_target_and_unit() {
    let mut plan = cluster(PlatformId::HyperV2022, &[(100, &[10][..]); 6]);
    assert!(draw_failure(&plan, &[1, 2]).is_beyond_target);
    plan.policy.tolerate = Some(2);
    let pair = draw_failure(&plan, &[]);
    assert_eq!((pair.failed.len(), scenarios(&plan).total, pair.is_beyond_target), (2, 15, false));
    plan.policy.tolerate = Some(1);
    plan.policy.failure_unit = Some(FailureUnit::FaultDomain);
    for (index, host) in plan.hosts.iter_mut().enumerate() {
        host.fault_domain = Some(format!("rack{}", index / 2 + 1));
    }
    let rack = draw_failure(&plan, &[]);
    assert_eq!((rack.title.as_str(), rack.failed), ("If rack1 fails", vec![1, 2]));
    assert_eq!((scenarios(&plan).list.len(), rack.is_beyond_target), (3, false));
}

#[test]
fn scheduler_overcommit_is_shown_alongside_the_best_placement() {
    let mut plan = cluster(
        PlatformId::Proxmox,
        &[(100, &[40]), (100, &[70]), (100, &[5, 5, 5]), (100, &[5, 5, 5])],
    );
    plan.policy.scheduler = Some(Scheduler::ProxmoxBasic);
    let worst = draw_failure(&plan, &[1]);
    assert_eq!(worst.outcome, "Its only VM restarts. Memory is overcommitted.");
    assert_eq!(bar_values(&worst)[1], "10 GiB over");
    assert_eq!(worst.notes[0].lead, "The VMs would fit in another arrangement.");
    let scenario = &scenarios(&plan).list[0];
    assert_eq!((scenario.best_case.tone, scenario.scheduler.tone), (Status::Ok, Status::Broken));
}

#[test]
fn a_large_cluster_shows_the_failed_and_the_closest_host() {
    let mut hosts: Vec<(u64, &[u64])> = vec![(100, &[30, 30]); 64];
    hosts[40] = (100, &[70]);
    hosts[50] = (100, &[25, 25]);
    let worst = draw_failure(&cluster(PlatformId::HyperV2022, &hosts), &[]);
    assert_eq!((worst.board.rows.len(), worst.board.omitted), (9, 56));
    assert_eq!(bar_values(&worst)[6..], ["40 GiB free", "Failed", "20 GiB short on h51"]);
}

#[test]
fn chart_shortfall_matches_the_verdict() {
    let plan = cluster(
        PlatformId::HyperV2022,
        &[(100, &[60, 10, 10]), (100, &[55]), (100, &[50]), (100, &[58])],
    );
    let summary = run_sync(Assess, &plan).answers.expect("a valid plan").verdict.summary;
    let worst = draw_failure(&plan, &[]);
    let (lack, host) = worst.board.rows[4].value.split_once(" on ").expect("a host");
    let expected = format!("{host}, is {lack}");
    assert!(summary.checks[0].detail.contains(&expected), "{expected}: {summary:?}");
}

#[test]
fn the_views_agree_whichever_check_fails() {
    for case in test_support::failing_checks::failing_checks() {
        let (plan, kind) = (&case.plan, case.kind);
        let answers = run_sync(Assess, plan).answers.expect("a valid plan");
        let tolerance = crate::requests::assess::streamed(plan).2;
        assert!(tolerance.count.starts_with("0 "), "{kind:?}");
        let worst = draw_failure(plan, &[]);
        assert_eq!(worst.title, format!("If {} fails", case.worst));
        assert_eq!(
            scenarios(plan).list[0].finding().tone == Status::Broken,
            case.problem.is_some(),
            "{kind:?}"
        );
        let has_restarts = worst.board.rows.iter().any(|row| !row.arrivals.is_empty());
        let analysis = headroom_analysis::analysis::Analysis::new(
            plan,
            headroom_model::settings::Effort::THOROUGH,
        );
        let has_times = headroom_analysis::outage::timeline::worst(analysis.timelines())
            .is_some_and(|timeline| timeline.recovery_milestones().is_some());
        assert_eq!([has_restarts, has_times], [!case.restarted.is_empty(); 2], "{kind:?}");
        let [_, outage] = answers.downtime.unwrap().figures.pop().unwrap();
        assert!(has_times || outage == "May stay down", "{kind:?}");
    }
}

#[test]
fn domain_is_stripped_from_displayed_host_names_only() {
    let mut plan =
        cluster(PlatformId::HyperV2022, &[(100, &[60]), (100, &[25, 25]), (100, &[25, 25])]);
    plan.vms[0].name = "db.lab.example.org".to_owned();
    let answers = run_sync(Assess, &plan).answers.expect("a valid plan");
    assert_eq!(answers.verdict.headline, "If h1 fails, db.lab.example.org cannot restart.");
    let export = run_sync(crate::requests::plan_io::ToExport("restarts".to_owned()), &plan);
    assert!(export.expect("a file").text.contains("h1.lab.example,"));
}

#[test]
fn a_rearrangement_moves_only_the_vms_that_make_room() {
    let small = (256, &[8; 15][..]);
    let mut plan = cluster(PlatformId::Vsphere8, &[(256, &[160]), small, small, small]);
    plan.policy.after_failure = Some(AfterFailure::Rearrange);
    let board = draw_failure(&plan, &[1]).board;
    // A host has 136 GiB free, so three VMs must leave it.
    let arrivals: usize = board.rows.iter().map(|row| row.arrivals.len()).sum();
    assert_eq!((arrivals, board.arrival), (1 + 3, Arrival::Moved));
}
