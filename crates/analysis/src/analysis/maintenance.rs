//! Results derived from the maintenance schedule: time ranges, drains and failures during a wave.

use std::cmp::Reverse;

use super::Analysis;
use super::waves::{self, WindowFit};
use crate::advice::moves::Moves;
use crate::assess::Answers;
use crate::cluster::{Cluster, Dimension, HostIndex, Placement};
use crate::migration::schedule::bands::{self, Bands};
use crate::migration::schedule::{
    HostSchedule, PatchNight, ServiceOutage, drain_each_with, drain_host, explain_waves,
    parallel_update, service_outages, survives_one_more,
};
use crate::model::{FailureUnit, Plan};
use crate::settings::ranges::Unsure;
use crate::settings::{Effort, PolicyInForce};

/// The time ranges of a maintenance schedule, and the drain of each host.
#[non_exhaustive]
pub struct Maintenance {
    /// The time ranges of the schedule.
    pub ranges: Bands,
    /// The uncertain input with the largest effect on the total time.
    pub main_uncertainty: Option<Unsure>,
    /// The drain of each host alone.
    pub drains: Vec<HostSchedule>,
    /// The time ranges of those drains.
    pub drain_ranges: Vec<Bands>,
    /// The result of [`other_may_fail`].
    pub other_failure: Option<(FailureUnit, Vec<bool>)>,
    /// The services that the schedule stops.
    pub service_outages: Vec<ServiceOutage>,
    /// Whether it fits the plan's maintenance window, if there is one.
    pub window: Option<WindowFit>,
    /// A faster schedule with several hosts in a wave, which also meets the target throughout.
    pub parallel: Option<PatchNight>,
    /// Live migrations before the update that avoid shutdowns for lack of capacity.
    pub preparation: Option<Moves>,
}

impl Maintenance {
    pub(super) fn new(analysis: &Analysis, answers: &Answers, night: &PatchNight) -> Maintenance {
        let (plan, effort) = (analysis.plan(), analysis.effort());
        let (cluster, placement) = (&answers.cluster, &answers.placement);
        let serial = (night.hosts_at_once > 1).then(|| {
            explain_waves(
                cluster,
                placement,
                waves::schedule(plan, answers, Some(1), effort),
                effort,
            )
        });
        let drains = drain_each_with(
            plan,
            cluster,
            placement,
            (
                night.schedule.at_once,
                &serial.as_ref().unwrap_or(night).waves,
            ),
            effort,
        );
        let mut other_failure = other_may_fail(plan, placement, night, effort);
        if let Some((unit, tolerated)) = &mut other_failure {
            let mut by_unit = plan.clone();
            by_unit.policy.failure_unit = Some(*unit);
            let check = waves::check(&by_unit, answers, effort);
            for (wave, is_tolerated) in night.waves.iter().zip(tolerated) {
                *is_tolerated = *is_tolerated && check(&wave.hosts, &wave.placement, 1).is_none();
            }
        }
        let ranges = bands::night(plan, cluster, placement, night);
        Maintenance {
            window: WindowFit::new(plan, night, &ranges.total),
            parallel: parallel_update(
                plan,
                cluster,
                placement,
                night,
                &waves::check(plan, answers, effort),
                effort,
            ),
            preparation: waves::preparation(analysis, night),
            ranges,
            main_uncertainty: bands::matters_most(plan, cluster, placement, night),
            drain_ranges: bands::drains(plan, cluster, placement, &drains),
            drains,
            other_failure,
            service_outages: service_outages(plan, cluster, placement, &night.schedule),
        }
    }
}

/// The drain of the host whose VMs have the most memory.
#[non_exhaustive]
pub struct FullestDrain {
    /// The host.
    pub host: HostIndex,
    /// Its drain, with as many concurrent migrations as the maintenance schedule uses.
    pub drain: HostSchedule,
    /// The time ranges of the drain.
    pub ranges: Option<Bands>,
}

impl FullestDrain {
    pub(super) fn new(analysis: &Analysis) -> Option<FullestDrain> {
        let (plan, answers) = (analysis.plan(), analysis.answers()?);
        let (cluster, placement) = (&answers.cluster, &answers.placement);
        let mut memory = vec![0i64; cluster.hosts.len()];
        for unit in cluster.unit_indices() {
            if let Some(host) = placement.host_of(unit) {
                memory[host] += cluster.kind_of(unit).running.demand[Dimension::Memory];
            }
        }
        let host = cluster
            .hosts_in_service()
            .max_by_key(|host| (memory[*host], Reverse(*host)))
            .filter(|host| memory[*host] > 0)?;
        let emptied = (host, analysis.unexplained_update()?.schedule.at_once);
        let drain = drain_host(plan, cluster, placement, emptied, analysis.effort());
        let ranges = bands::drains(plan, cluster, placement, std::slice::from_ref(&drain)).pop();
        Some(FullestDrain {
            host,
            drain,
            ranges,
        })
    }
}

/// Checks a second kind of failure during each wave: a host if the plan tolerates larger units, and
/// otherwise a site or fault domain. Returns that unit and whether each wave is proved to survive it,
/// or `None` if the plan names nothing larger than a host.
pub fn other_may_fail(
    plan: &Plan,
    placement: &Placement,
    night: &PatchNight,
    effort: Effort,
) -> Option<(FailureUnit, Vec<bool>)> {
    let unit = other_unit(plan)?;
    let cluster = Cluster::failing_by(plan, unit);
    Some((unit, survives_one_more(&cluster, placement, night, effort)))
}

fn other_unit(plan: &Plan) -> Option<FailureUnit> {
    if PolicyInForce::of(plan).failure_unit.value != FailureUnit::Host {
        return Some(FailureUnit::Host);
    }
    let all_name = |unit: FailureUnit| {
        let mut groups = plan.hosts.iter().filter(|group| group.count > 0);
        groups.all(|group| group.fails_with(unit).is_some())
    };
    let units = [FailureUnit::Site, FailureUnit::FaultDomain];
    units.into_iter().find(|unit| all_name(*unit))
}
