//! Results derived from the maintenance schedule: time ranges, drains and failures during a wave.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use headroom_assess::assess::{Assessment, Basis};
use headroom_assess::migration::schedule::time_ranges::{self, ScheduleRanges};
use headroom_assess::migration::schedule::{
    HostSchedule, RollingUpdate, ServiceOutage, drain_each_host, explain_waves, service_outages,
    survives_one_more,
};
use headroom_assess::scheduler::even_spread;
use headroom_model::model::{FailureUnit, Plan};
use headroom_model::settings::ranges::UncertainInput;
use headroom_model::settings::{EffectivePolicy, Effort};
use headroom_solver::cluster::{Cluster, Dimension, HostIndex, Placement};

use super::Analysis;
use super::waves::{self, WindowFit};
use crate::advice::drains;
use crate::advice::moves::Moves;
use crate::capacity::cpu_shortage::CpuShortage;

/// The time ranges of a maintenance schedule, and the drain of each host.
pub struct Maintenance {
    /// The time ranges of the schedule.
    pub ranges: ScheduleRanges,
    /// The uncertain input with the largest effect on the total time.
    pub main_uncertainty: Option<UncertainInput>,
    /// The drain of each host alone.
    pub drains: Vec<HostSchedule>,
    /// The time ranges of those drains.
    pub drain_ranges: Vec<ScheduleRanges>,
    /// A second kind of failure, such as a site, and whether each wave is proved to survive it.
    pub other_failure: Option<(FailureUnit, Vec<bool>)>,
    /// The services that the schedule stops.
    pub service_outages: Vec<ServiceOutage>,
    /// The hosts of the first wave that leaves less CPU than the load needs, and that shortage. A
    /// what-if advises against their drain.
    pub cpu_overload: Option<(Vec<HostIndex>, CpuShortage)>,
    /// Whether the schedule fits the plan's maintenance window. `None` if the plan has no window.
    pub window: Option<WindowFit>,
    /// A faster schedule with several hosts in a wave, which also meets the target throughout.
    pub parallel: Option<RollingUpdate>,
    /// Live migrations before the update that avoid shutdowns for lack of capacity.
    pub preparation: Option<Moves>,
}

impl Maintenance {
    pub(super) fn new(
        analysis: &Analysis,
        assessment: &Assessment,
        update: &RollingUpdate,
    ) -> Maintenance {
        let (plan, effort) = (analysis.plan(), analysis.effort());
        let (cluster, placement) = (&assessment.cluster, &assessment.placement);
        // Per-host drains are derived from an update with one host per wave.
        let serial_update = (update.hosts_at_once > 1).then(|| {
            explain_waves(
                cluster,
                placement,
                drains::schedule(plan, assessment, Some(1), effort),
                effort,
            )
        });
        let drains = drain_each_host(
            plan,
            cluster,
            placement,
            (update.schedule.at_once, &serial_update.as_ref().unwrap_or(update).waves),
            effort,
        );
        let mut other_failure = other_failure_tolerance(plan, placement, update, effort);
        if let Some((unit, tolerated)) = &mut other_failure {
            // A wave tolerates the failure only if all other checks pass too.
            let mut unit_plan = plan.clone();
            unit_plan.policy.failure_unit = Some(*unit);
            let check = drains::checker(&unit_plan, assessment, effort);
            for (wave, is_tolerated) in update.waves.iter().zip(tolerated) {
                *is_tolerated = *is_tolerated && check(&wave.hosts, &wave.placement, 1).is_none();
            }
        }
        let ranges = time_ranges::update(plan, cluster, placement, update);
        let cpu_overload = update.waves.iter().find_map(|wave| {
            Some((wave.hosts.clone(), CpuShortage::without(plan, cluster, &wave.hosts)?))
        });
        Maintenance {
            window: WindowFit::new(plan, update, &ranges.total, cpu_overload.is_none()),
            cpu_overload,
            parallel: drains::parallel(plan, assessment, update, effort),
            preparation: waves::preparation(analysis, update),
            ranges,
            main_uncertainty: time_ranges::most_influential_input(plan, cluster, placement, update),
            drain_ranges: time_ranges::drains(plan, cluster, placement, &drains),
            drains,
            other_failure,
            service_outages: service_outages(plan, cluster, placement, &update.schedule),
        }
    }
}

impl Analysis<'_> {
    /// Whether the schedule of a plan without hosts for its VMs starts from another placement than
    /// the even spread.
    pub fn starts_from_proposed_placement(&self) -> bool {
        self.assessment().is_some_and(|assessment| {
            assessment.basis == Basis::Planned
                && even_spread(&assessment.cluster).as_ref() != Some(&assessment.placement)
        })
    }
}

/// The drain of the host whose VMs have the most memory.
pub struct FullestDrain {
    /// The host.
    pub host: HostIndex,
    /// Its drain, with as many concurrent migrations as the maintenance schedule uses.
    pub drain: HostSchedule,
    /// The time ranges of the drain.
    pub ranges: Option<ScheduleRanges>,
}

impl FullestDrain {
    pub(super) fn new(analysis: &Analysis) -> Option<FullestDrain> {
        let (plan, assessment) = (analysis.plan(), analysis.assessment()?);
        let (cluster, placement) = (&assessment.cluster, &assessment.placement);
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
        let drain = drains::drain(plan, assessment, &[host], analysis.effort());
        let ranges =
            time_ranges::drains(plan, cluster, placement, std::slice::from_ref(&drain)).pop();
        Some(FullestDrain { host, drain, ranges })
    }
}

/// Checks a second kind of failure during each wave: a host if the plan tolerates larger units, and
/// otherwise a site or fault domain. Returns that unit and whether each wave is proved to survive it,
/// or `None` unless the hosts are in several of those.
fn other_failure_tolerance(
    plan: &Plan,
    placement: &Placement,
    update: &RollingUpdate,
    effort: Effort,
) -> Option<(FailureUnit, Vec<bool>)> {
    let unit = other_failure_unit(plan)?;
    let cluster = Cluster::failing_by(plan, unit);
    Some((unit, survives_one_more(&cluster, placement, update, effort)))
}

/// The failure unit to check in addition to the plan's. See [`other_failure_tolerance`].
fn other_failure_unit(plan: &Plan) -> Option<FailureUnit> {
    if EffectivePolicy::from_plan(plan).failure_unit.value != FailureUnit::Host {
        return Some(FailureUnit::Host);
    }
    // The failure of the only site is no question of the schedule.
    let divides_hosts = |unit: FailureUnit| {
        let groups = plan.hosts.iter().filter(|group| group.count > 0);
        let names: Option<BTreeSet<_>> = groups.map(|group| group.fails_with(unit)).collect();
        names.is_some_and(|names| names.len() > 1)
    };
    let units = [FailureUnit::Site, FailureUnit::FaultDomain];
    units.into_iter().find(|unit| divides_hosts(*unit))
}
