//! Tests drains and maintenance windows against an independent checker.

mod drain_packing;
mod false_claims;
mod oracle;
mod properties;
mod published;
pub(crate) mod quorum;
mod replay;
mod returning;
mod rules;
mod services;
mod time_ranges;
mod worked_examples;

use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::Assessment;
use headroom_assess::migration::schedule::{
    HostSchedule, RollingUpdate, Schedule, drain_each_host, explain_waves, rolling_update,
};
use headroom_migration::{Environment, goodput};
use headroom_model::model::{Plan, PlatformId};
use headroom_model::settings::Effort;
use headroom_solver::cluster::HostIndex;
use test_support::replay::schedule::{Flaw, Rules, schedule as check};
use test_support::wording;

use test_support::simple::{assessment, simple_plan};

/// Schedules a rolling update of all hosts, with an explanation for each wave.
pub(crate) fn schedule_update(plan: &Plan, assessment: &Assessment) -> RollingUpdate {
    // If the plan specifies no wave size, this yields the parallel option.
    let update = rolling_update(
        plan,
        &assessment.cluster,
        &assessment.placement,
        plan.operations.hosts_at_once,
        &|_, _, _| None,
        Effort::INTERACTIVE,
    );
    explain_waves(&assessment.cluster, &assessment.placement, update, Effort::INTERACTIVE)
}

/// Schedules the drain of one host, with as many concurrent migrations as the rolling update uses.
fn drain(plan: &Plan, assessment: &Assessment, host: u32) -> HostSchedule {
    let concurrency = schedule_update(plan, assessment).schedule.at_once;
    let Assessment { cluster, placement, .. } = assessment;
    let drains = drain_each_host(plan, cluster, placement, (concurrency, &[]), Effort::INTERACTIVE);
    drains.into_iter().find(|drain| drain.wave.hosts == [HostIndex(host)]).unwrap()
}

/// Runs the independent checker on a schedule. With `all_return`, every VM must end on its original
/// host.
fn find_flaws(
    plan: &Plan,
    assessment: &Assessment,
    schedule: &Schedule,
    all_return: bool,
) -> Vec<Flaw> {
    let environment = Environment::from_plan(plan);
    let failover = plan.platform.failover();
    let rules = Rules {
        at_once: environment.network.concurrent.value,
        each_way: failover.limits_each_way.value,
        links: goodput::together(&environment.network, environment.network.concurrent.value.into()),
        write: environment.storage.write.value,
        read: environment.storage.read.value,
        all_return,
    };
    check(&assessment.cluster, &assessment.placement, schedule, &rules)
}

/// With one host per wave, each drain has the same concurrency and duration as a standalone drain.
#[test]
fn a_single_drain_takes_as_long_as_in_a_rolling_update() {
    let mut plan = simple_plan(&[64, 64, 64], &[(2, 0), (4, 0), (24, 0), (8, 1), (3, 2), (1, 2)]);
    plan.platform = PlatformId::Proxmox;
    plan.operations.hosts_at_once = Some(1);
    let assessment = assessment(&plan);
    let update = schedule_update(&plan, &assessment);
    for lane in &update.schedule.lanes {
        let single_drain = drain(&plan, &assessment, lane.host.0);
        assert_eq!(single_drain.schedule.at_once, update.schedule.at_once);
        assert_eq!(single_drain.schedule.total, lane.empty - lane.start, "{lane:?}");
    }
}

/// Records the update's text in the wording snapshot. Returns the number of waves and whether it is
/// proved minimal.
fn record_waves(plan: &Plan) -> (usize, bool) {
    let assessment = assessment(plan);
    let update = schedule_update(plan, &assessment);
    let text = headroom_text::report::operations::describe_maintenance_window(&Analysis::new(
        plan,
        Effort::THOROUGH,
    ))
    .unwrap();
    wording::record_advice(&text);
    (update.waves.len(), update.are_fewest)
}

/// Three hosts lose quorum if two are down, which rules out two waves.
#[test]
fn reports_whether_the_wave_count_is_proved_minimal() {
    let _wording = wording::snapshot!();
    let mut plan = simple_plan(&[64, 64, 64], &[(2, 0), (4, 1), (8, 2)]);
    plan.platform = PlatformId::Proxmox;
    assert_eq!(record_waves(&plan), (3, true));
    plan.operations.hosts_at_once = Some(1);
    assert_eq!(record_waves(&plan), (3, false));
}

/// h1 and h3 can be drained together. Their VMs of 5, 3, 5 and 3 GiB fit into the free 10 and 6 GiB
/// only if both 5 GiB VMs share a host, which the largest-first heuristics miss.
#[test]
fn hosts_share_a_wave_even_if_greedy_placement_fails() {
    let _wording = wording::snapshot!();
    let vms = [(6, 0), (5, 1), (3, 1), (6, 2), (5, 3), (3, 3)];
    let mut plan = simple_plan(&[16, 9, 12, 9], &vms);
    plan.platform = PlatformId::Vsphere8;
    assert_eq!(record_waves(&plan), (3, true));
}
