//! Builds a rolling update: groups the hosts, confirms each wave, and simulates the migrations.

use std::cmp::Reverse;

use super::grouping::Grouping;
use super::services::Services;
use super::simulate::Work;
use super::wave::Planner;
use super::way::Ways;
use super::{Limits, PatchNight, Wave, WaveCheck, fastest, patch_time};
use crate::cluster::{Cluster, Placement};
use crate::model::{FailureUnit, Plan};
use crate::settings::ranges::Case;
use crate::settings::{Effort, OperationsInForce};

/// The update with waves of at most `hosts_at_once` hosts, each confirmed by `check`. Without that number, waves
/// are as large as is proved to be as safe as one host at a time. [`explain_waves`] completes the result.
pub fn rolling_update(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    hosts_at_once: Option<u32>,
    check: WaveCheck,
    effort: Effort,
) -> PatchNight {
    with_search(plan, cluster, placement, check, effort, |search| {
        let safe = match hosts_at_once {
            Some(0 | 1) => Vec::new(),
            _ => search.grouping.safe(),
        };
        let (candidates, are_fewest) = search.candidates(&safe, hosts_at_once);
        search.best(candidates, are_fewest)
    })
}

/// A faster update than `serial` that also meets the target throughout, and shuts down no further VM.
pub fn parallel_update(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    serial: &PatchNight,
    check: WaveCheck,
    effort: Effort,
) -> Option<PatchNight> {
    if serial.hosts_at_once > 1 || !serial.is_proved() {
        return None;
    }
    let shutdowns = |waves: &[Wave]| waves.iter().map(|wave| wave.down.len()).sum::<usize>();
    with_search(plan, cluster, placement, check, effort, |search| {
        search.grouping.assume_single_hosts_pass();
        let (safe, mut limit) = (search.grouping.safe(), None);
        safe.iter().find(|waves| largest(waves) > 1)?;
        loop {
            let (mut candidates, are_fewest) = search.candidates(&safe, limit);
            let size = candidates
                .iter()
                .map(|waves| largest(waves))
                .max()
                .filter(|size| *size > 1)?;
            candidates.retain(|waves| {
                waves.iter().all(Wave::is_proved) && shutdowns(waves) <= shutdowns(&serial.waves)
            });
            if !candidates.is_empty() {
                let update = search.best(candidates, are_fewest);
                return (update.schedule.total < serial.schedule.total).then_some(update);
            }
            limit = Some(Some(size * 3 / 4).filter(|size| *size > 1)?);
        }
    })
}

/// Adds to each wave that lacks capacity whether another placement would have it.
pub fn explain_waves(
    cluster: &Cluster,
    placement: &Placement,
    mut update: PatchNight,
    effort: Effort,
) -> PatchNight {
    let planner = Planner::of(cluster, placement, effort);
    update
        .waves
        .iter_mut()
        .for_each(|wave| planner.explain(wave));
    update
}

/// The most hosts in one wave.
fn largest(waves: &[Wave]) -> u32 {
    waves.iter().map(|wave| wave.hosts.len()).max().unwrap_or(0) as u32
}

/// What all candidate updates of one placement share.
struct UpdateSearch<'a> {
    plan: &'a Plan,
    planner: &'a Planner<'a>,
    grouping: Grouping<'a>,
    methods: &'a Ways<'a>,
    check: WaveCheck<'a>,
}

fn with_search<T>(
    plan: &Plan,
    cluster: &Cluster,
    placement: &Placement,
    check: WaveCheck,
    effort: Effort,
    work: impl FnOnce(&mut UpdateSearch) -> T,
) -> T {
    let planner = &Planner::of(cluster, placement, effort);
    let single = (cluster.failure_unit != FailureUnit::Host)
        .then(|| Cluster::failing_by(plan, FailureUnit::Host));
    let by_host = single
        .as_ref()
        .map(|cluster| Planner::of(cluster, placement, effort));
    let methods = &Ways::of(plan, cluster, &Case::LIKELY);
    let services = Services::of(plan, planner, methods, Limits::of(plan).at_once);
    let grouping = Grouping::of(planner, by_host.as_ref(), &services);
    work(&mut UpdateSearch {
        plan,
        planner,
        grouping,
        methods,
        check,
    })
}

impl UpdateSearch<'_> {
    /// The confirmed waves of the `safe` groupings that have this size, or else of another grouping. The flag is
    /// [`PatchNight::are_fewest`].
    fn candidates(&self, safe: &[Vec<Wave>], size: Option<u32>) -> (Vec<Vec<Wave>>, bool) {
        let confirm = |waves: Vec<Wave>| {
            waves
                .into_iter()
                .map(|wave| self.planner.confirm(wave, self.check))
                .collect()
        };
        let matching = safe
            .iter()
            .filter(|waves| size.is_none_or(|size| largest(waves) == size));
        let candidates: Vec<Vec<Wave>> = matching.cloned().map(confirm).collect();
        match size {
            Some(size) if candidates.is_empty() => {
                (vec![confirm(self.grouping.of_at_most(size))], false)
            }
            _ => (candidates, self.grouping.are_fewest),
        }
    }

    /// The candidate that tolerates the most failures, then has the least downtime, then ends first.
    fn best(&self, candidates: Vec<Vec<Wave>>, are_fewest: bool) -> PatchNight {
        let updates = candidates
            .into_iter()
            .map(|waves| self.simulate(waves, are_fewest));
        let best = updates.min_by_key(|one| {
            (
                Reverse(one.tolerates()),
                one.schedule.downtime(),
                one.schedule.total,
            )
        });
        best.unwrap_or_else(|| self.simulate(Vec::new(), false))
    }

    fn simulate(&self, waves: Vec<Wave>, are_fewest: bool) -> PatchNight {
        let limits = Limits::of(self.plan);
        let work = Work {
            cluster: self.planner.known,
            placement: self.planner.placement,
            waves: &waves,
            patch: Some(patch_time(&OperationsInForce::of(self.plan), &Case::LIKELY)),
            limits,
        };
        let (schedule, by_concurrency) = fastest(&work, self.methods);
        PatchNight {
            hosts_at_once: largest(&waves),
            are_fewest,
            schedule,
            by_concurrency,
            limits,
            waves,
        }
    }
}
