//! Tests drains and maintenance windows against an independent checker.

mod bands;
mod by_hand;
mod false_claims;
mod laws;
mod leaving;
mod moments;
mod published;
mod replay;
mod returning;
mod rules;
mod services;
pub(crate) mod votes;

use headroom::assess::Answers;
use headroom::cluster::HostIndex;
use headroom::migration::{Environment, goodput};
use headroom::model::{Plan, PlatformId};
use headroom::settings::Effort;
use headroom_assess::migration::schedule::{
    HostSchedule, PatchNight, Schedule, drain_host, explain_waves, rolling_update,
};
use test_support::replay::schedule::{Flaw, Rules, schedule as check};
use test_support::wording;

use test_support::plain::{answers, plain};

pub(crate) fn night(plan: &Plan, answers: &Answers) -> PatchNight {
    // Without a number in the plan, this is the parallel option.
    let update = rolling_update(
        plan,
        &answers.cluster,
        &answers.placement,
        plan.operations.hosts_at_once,
        &|_, _, _| None,
        Effort::INTERACTIVE,
    );
    explain_waves(
        &answers.cluster,
        &answers.placement,
        update,
        Effort::INTERACTIVE,
    )
}

fn drain(plan: &Plan, answers: &Answers, host: u32) -> HostSchedule {
    let at_once = night(plan, answers).schedule.at_once;
    drain_host(
        plan,
        &answers.cluster,
        &answers.placement,
        (HostIndex(host), at_once),
        Effort::INTERACTIVE,
    )
}

/// What the checker finds.
fn flaws(plan: &Plan, answers: &Answers, schedule: &Schedule, all_return: bool) -> Vec<Flaw> {
    let environment = Environment::of(plan);
    let failover = plan.platform.failover();
    let rules = Rules {
        at_once: environment.network.concurrent.value,
        each_way: failover.limits_each_way.value,
        links: goodput::together(
            &environment.network,
            environment.network.concurrent.value.into(),
        ),
        write: environment.storage.write.value,
        read: environment.storage.read.value,
        all_return,
    };
    check(&answers.cluster, &answers.placement, schedule, &rules)
}

/// Hosts that are emptied one after another take as long as each alone: with as many migrations at once.
#[test]
fn a_host_is_emptied_alone_as_in_the_night() {
    let mut plan = plain(
        &[64, 64, 64],
        &[(2, 0), (4, 0), (24, 0), (8, 1), (3, 2), (1, 2)],
    );
    plan.platform = PlatformId::Proxmox;
    plan.operations.hosts_at_once = Some(1);
    let answers = answers(&plan);
    let night = night(&plan, &answers);
    for lane in &night.schedule.lanes {
        let alone = drain(&plan, &answers, lane.host.0);
        assert_eq!(alone.schedule.at_once, night.schedule.at_once);
        assert_eq!(alone.schedule.total, lane.empty - lane.start, "{lane:?}");
    }
}

/// How many waves there are, and whether no fewer are proved. Records how that is reported.
fn told(plan: &Plan) -> (usize, bool) {
    let answers = answers(plan);
    let night = night(plan, &answers);
    let text = headroom::report::operations::night(plan, &answers, Effort::THOROUGH);
    wording::record_advice(&text);
    (night.waves.len(), night.are_fewest)
}

/// Three hosts with votes: with two of them out the cluster would stop, so two waves were tried in vain.
#[test]
fn it_is_told_where_no_fewer_waves_are_proved() {
    let _wording = wording::snapshot!();
    let mut plan = plain(&[64, 64, 64], &[(2, 0), (4, 1), (8, 2)]);
    plan.platform = PlatformId::Proxmox;
    assert_eq!(told(&plan), (3, true));
    plan.operations.hosts_at_once = Some(1);
    assert_eq!(told(&plan), (3, false));
}

/// 5, 3, 5 and 3 GiB fill 10 and 6 GiB if both of 5 go together, which no rule does that takes the largest first:
/// h1 and h3 are out at once.
#[test]
fn hosts_are_out_together_where_only_a_search_places_their_vms() {
    let _wording = wording::snapshot!();
    let vms = [(6, 0), (5, 1), (3, 1), (6, 2), (5, 3), (3, 3)];
    let mut plan = plain(&[16, 9, 12, 9], &vms);
    plan.platform = PlatformId::Vsphere8;
    assert_eq!(told(&plan), (3, true));
}
