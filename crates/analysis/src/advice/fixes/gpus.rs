//! Finds the fewest GPUs to add to the present hosts.

use headroom_model::edit::typed::parse::MAX_GPUS;
use headroom_model::model::HostGroup;
use headroom_solver::bisect::first_passing;

use super::super::change::is_in_service;
use super::super::recommendation::record;
use super::action::Action;
use super::fix::Fix;
use super::part::Part;
use super::trial::{Allowed, Trial};
use crate::capacity::gpus::{gpus_needed_and_left, lacks_gpus};

/// The most numbers that are tested, from the first whose sum suffices.
const MAX_TESTS: usize = 3;

/// It is assumed that a host can get this many more GPUs, or as many as one has already.
const MAX_ADDED: u32 = 4;

/// The start, followed by the same number of GPUs for each host that has some. If too few hosts do, all get them.
pub(super) fn upgrade(trial: Trial, start: &Action) -> Option<Action> {
    let (plan, cluster) = (&start.then.plan, &start.then.assessment.cluster);
    if !lacks_gpus(plan, cluster, &start.then.summary) {
        return None;
    }
    let present = |host: &HostGroup| host.gpu_parts.unwrap_or(0);
    let hosts = || plan.hosts.iter().filter(|host| is_in_service(host));
    let spares_others =
        hosts().any(|host| present(host) == 0) && gpus_needed_and_left(plan, cluster).1 > 0;
    let most = hosts().map(present).fold(MAX_ADDED, u32::max).min(MAX_GPUS);
    let with = |gpus: u32| {
        let mut upgraded = plan.clone();
        for host in upgraded.hosts.iter_mut().filter(|host| is_in_service(host)) {
            if present(host) > 0 || !spares_others {
                host.gpu_parts = Some(present(host).saturating_add(gpus));
            }
        }
        upgraded
    };
    let first = first_passing(1, most, |gpus| {
        let (needed, left) = gpus_needed_and_left(&with(gpus), cluster);
        needed <= left
    })?;
    let passing = |gpus| {
        let part =
            Part::new(Fix::AddGpus { gpus, spares_others }, record::settings(plan, &with(gpus)));
        trial.passing(start, part, Allowed::Placement)
    };
    (first..=most).take(MAX_TESTS).find_map(passing).map(|action| trial.finished(action))
}
