//! Calculates the downtime of a service for each event, and per year.
//!
//! Throughout, `takeover` is the mechanism that protects the service, and `spare` is the number of
//! its nodes that may be down simultaneously.
//!
//! The nodes that go down together are sorted by their likely recovery time, and the service is
//! back once at most `spare` of them remain down.
//!
//! Invariant: a time per event is that of the worst guest or host, while the yearly total covers
//! all of them.
//!
//! A *node* is a VM of the service, and an *external* node runs outside this cluster.
//! `Takeover::Nothing` is an unprotected service, whose VMs neither migrate nor restart elsewhere.

use std::collections::BTreeMap;
use std::time::Duration;

use headroom_migration::{Environment, GuestFailover, START_UP, boot, range, ranges};
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{Plan, Service, Takeover};
use headroom_model::settings::EffectiveOperations;
use headroom_model::settings::ranges::{Range, UncertainInput};

use super::FailureScenarios;
use super::nodes::{Node, PlacedService};
use crate::outage::availability::total_downtime;
use crate::outage::interruptions::{
    Event, NO_DOWNTIME, events_per_year, patch_duration, repair_time,
};
use crate::outage::storm::NeverStarts;
use crate::outage::timeline::{Restarted, Timeline};

/// The downtime of a service, per event and per year.
#[derive(Debug, Clone, PartialEq)]
pub struct ServiceDowntime {
    /// The downtime per guest patch.
    pub guest_patch: Range,
    /// The downtime per guest crash.
    pub guest_crash: Range,
    /// The downtime per host patch, for the worst host.
    pub host_patch: Range,
    /// Whether the cluster stops while some host is patched.
    pub stops_for_patch: bool,
    /// The downtime per host failure, for the worst host. An error gives the reason that the
    /// service is down until the host is repaired.
    pub host_failure: Result<Range, NeverStarts>,
    /// The yearly total of these four events. No other cause of downtime is counted.
    pub year: Range,
}

/// The time until a load balancer stops sending requests to an unresponsive node.
pub fn load_balancer_detection(plan: &Plan) -> Range {
    let seconds = EffectiveOperations::from_plan(plan).load_balancer_seconds;
    let likely = Duration::from_secs(seconds.value.into());
    Range::for_input(UncertainInput::LoadBalancer, likely, !seconds.is_default())
}

/// Assumed time until a hung application is reported: likely, minimum and maximum.
pub const OPERATOR_RESPONSE: [Duration; 3] =
    [Duration::from_secs(30 * 60), Duration::from_secs(5 * 60), Duration::from_secs(2 * 3_600)];

/// The time until a hung guest is restarted. The cluster does this if it protects the guest and
/// monitors the application, and otherwise an operator does. If monitoring is not specified, the
/// range extends to the manual restart.
pub fn hang_detection(plan: &Plan, service: &Service, takeover: Takeover) -> Range {
    let heartbeat_timeout = plan.platform.failover().guest_silence.value;
    let monitored = Range::for_input(UncertainInput::Timers, heartbeat_timeout, false);
    let [likely, low, high] = OPERATOR_RESPONSE;
    let manual = Range::around(likely, low, Some(high));
    match service.is_monitored {
        _ if takeover == Takeover::Nothing => manual,
        Some(true) => monitored,
        Some(false) => manual,
        None => Range { high: manual.high, ..monitored },
    }
}

/// The downtime of one VM of a group, ignoring contention with other VMs.
struct GroupDowntime {
    boot: Range,
    /// Migrating off a host for a patch, and back. `None` if the VM cannot move and is shut down.
    round_trip: Option<Range>,
    /// Restarting on another host if HA were enabled for the VM. `None` if it already is, or the VM
    /// cannot restart.
    restarted: Option<Range>,
}

/// Calculates the downtime of one service under any takeover mechanism.
pub(super) struct DowntimeModel<'a> {
    placed: &'a PlacedService<'a>,
    operations: EffectiveOperations,
    guest_failover: GuestFailover,
    /// Keyed by the index of the VM group in the plan.
    groups: BTreeMap<usize, GroupDowntime>,
    hosts: Vec<ServiceHost<'a>>,
    pub(super) scenarios: &'a FailureScenarios,
}

/// A host that has a node, or without which the cluster stops.
struct ServiceHost<'a> {
    failure: &'a Timeline,
    nodes: Vec<Node>,
    /// Whether the cluster stops while the host is patched.
    stops_for_patch: bool,
}

impl ServiceHost<'_> {
    /// Whether an event on this host affects the service. A cluster stop does not affect an
    /// unprotected service.
    fn affects_service(&self, stops_cluster: bool, takeover: Takeover) -> bool {
        !self.nodes.is_empty() || stops_cluster && takeover != Takeover::Nothing
    }
}

/// The downtime of a service after one event, and whether other nodes take over.
#[derive(Clone, Copy)]
struct EventDowntime {
    time: Range,
    others_take_over: bool,
}

impl<'a> DowntimeModel<'a> {
    pub(super) fn new(
        placed: &'a PlacedService<'a>,
        scenarios: &'a FailureScenarios,
    ) -> DowntimeModel<'a> {
        let environment = Environment::from_plan(placed.plan);
        let mut groups = BTreeMap::new();
        for node in &placed.nodes {
            groups.entry(node.group).or_insert_with(|| {
                let group = &placed.plan.vms[node.group];
                let migration = ranges::drained(&environment.for_vm(placed.plan, group), group);
                GroupDowntime {
                    boot: Range::from_fn(|case| boot(placed.plan.platform, group, case)),
                    round_trip: migration
                        .filter(|_| !group.is_bound())
                        .map(|one_way| one_way.plus(one_way)),
                    restarted: group.could_restart().then(|| range(placed.plan, group)),
                }
            });
        }
        let quorum_and_storage = &placed.assessment.ground;
        let hosts = scenarios.hosts.iter().map(|failure| {
            let nodes = placed.nodes.iter().copied();
            ServiceHost {
                failure,
                nodes: nodes.filter(|node| failure.failed.hosts.contains(&node.host)).collect(),
                stops_for_patch: !quorum_and_storage.is_available_without(&failure.failed.hosts),
            }
        });
        DowntimeModel {
            placed,
            operations: EffectiveOperations::from_plan(placed.plan),
            guest_failover: GuestFailover::from_plan(placed.plan),
            groups,
            hosts: hosts.collect(),
            scenarios,
        }
    }

    /// The downtime under this takeover mechanism, if `spare` nodes may be down simultaneously.
    pub(super) fn downtime(&self, takeover: Takeover, spare: u32) -> ServiceDowntime {
        let patch = patch_duration(self.operations.guest_patch_minutes);
        let groups = self.placed.nodes.iter().map(|node| &self.groups[&node.group]);
        let (planned_failover, unplanned_failover) = self.failover_times(takeover);
        let downtime_for = |node_downtimes: Vec<Range>, failover_time: Range| {
            combine_node_downtimes(node_downtimes, spare, failover_time)
        };
        let guest_patches: Vec<EventDowntime> =
            groups.clone().map(|_| downtime_for(vec![patch], planned_failover)).collect();
        let detection = hang_detection(self.placed.plan, self.placed.service, takeover);
        let guest_crashes =
            groups.map(|group| downtime_for(vec![detection.plus(group.boot)], unplanned_failover));
        let guest_crashes: Vec<EventDowntime> = guest_crashes.collect();
        let hosts = self.hosts.iter();
        let drained_hosts =
            hosts.filter(|host| host.affects_service(host.stops_for_patch, takeover));
        let host_patches: Vec<EventDowntime> =
            drained_hosts.map(|host| self.host_patch_downtime(host, takeover, spare)).collect();
        let hosts = self.hosts.iter();
        let failed_hosts =
            hosts.filter(|host| host.affects_service(host.failure.restarts.is_err(), takeover));
        let host_failures: Vec<Result<EventDowntime, NeverStarts>> =
            failed_hosts.map(|host| self.host_failure_downtime(host, takeover, spare)).collect();
        // After the cluster has stopped, the nodes boot again.
        let boots = self.groups.values().map(|group| group.boot);
        let slowest_boot = boots.max_by_key(|boot| boot.likely).unwrap_or(NO_DOWNTIME);
        let until_repaired =
            host_failures.iter().filter(|result| result.is_err()).map(|_| EventDowntime {
                time: repair_time(&self.operations).plus(slowest_boot),
                others_take_over: false,
            });
        let until_repaired: Vec<EventDowntime> = until_repaired.collect();
        let restarted: Vec<EventDowntime> = host_failures.iter().flatten().copied().collect();
        let failure_event = |ends_with_repair| Event::HostFailure { ends_with_repair };
        // Each event, its downtimes, and the number of guests or hosts on which it can occur.
        let year = [
            (Event::GuestPatch, &guest_patches, guest_patches.len()),
            (Event::GuestCrash, &guest_crashes, guest_crashes.len()),
            (Event::HostPatch, &host_patches, host_patches.len()),
            (failure_event(false), &restarted, host_failures.len()),
            (failure_event(true), &until_repaired, host_failures.len()),
        ];
        let year = year.into_iter().map(|(event, downtimes, source_count)| {
            self.yearly_downtime(event, downtimes, source_count)
        });
        ServiceDowntime {
            guest_patch: worst(&guest_patches),
            guest_crash: worst(&guest_crashes),
            host_patch: worst(&host_patches),
            stops_for_patch: takeover != Takeover::Nothing
                && self.hosts.iter().any(|host| host.stops_for_patch),
            year: year.fold(NO_DOWNTIME, Range::plus),
            host_failure: match host_failures.into_iter().find_map(Result::err) {
                Some(reason) => Err(reason),
                None => Ok(worst(&restarted)),
            },
        }
    }

    /// The service downtime for one patch of a host.
    fn host_patch_downtime(
        &self,
        host: &ServiceHost,
        takeover: Takeover,
        spare: u32,
    ) -> EventDowntime {
        let (planned_failover, _) = self.failover_times(takeover);
        if host.stops_for_patch && takeover != Takeover::Nothing {
            // The entire cluster stops, so all its nodes are down for the patch and a boot.
            let patch = patch_duration(self.operations.patch_minutes);
            let nodes = self.placed.nodes.iter();
            let node_downtimes = nodes.map(|node| patch.plus(self.groups[&node.group].boot));
            let external_spare = self.placed.spare_in_cluster_outage(takeover, spare);
            return combine_node_downtimes(
                node_downtimes.collect(),
                external_spare,
                planned_failover,
            );
        }
        let (shutdowns, migrations) = self.node_patch_downtimes(&host.nodes, takeover);
        // If any node is shut down, the downtime of those that migrate is ignored.
        if !shutdowns.is_empty() {
            return combine_node_downtimes(shutdowns, spare, planned_failover);
        }
        // A guest cluster has one active node, so its migration causes downtime even with spare
        // nodes.
        let is_guest_cluster = takeover == Takeover::GuestCluster;
        if !is_guest_cluster && spare > 0 {
            return combine_node_downtimes(migrations, spare, planned_failover);
        }
        // The nodes migrate one at a time, so their downtimes add up. A guest cluster fails over
        // first if that is faster.
        let time = migrations.into_iter().fold(NO_DOWNTIME, Range::plus);
        let is_taken_over = is_guest_cluster && planned_failover.likely < time.likely;
        EventDowntime {
            time: if is_taken_over { planned_failover } else { time },
            others_take_over: spare > 0,
        }
    }

    /// The time until other nodes take over, as `(after a planned shutdown, after a failure)`.
    pub(super) fn failover_times(&self, takeover: Takeover) -> (Range, Range) {
        match takeover {
            Takeover::GuestCluster => {
                (self.guest_failover.application, self.guest_failover.total())
            }
            Takeover::LoadBalancer => (NO_DOWNTIME, load_balancer_detection(self.placed.plan)),
            Takeover::HostCluster | Takeover::Nothing => (NO_DOWNTIME, NO_DOWNTIME),
        }
    }

    /// The time until a replica at another site responds. An operator is alerted and starts the
    /// replicas of all VMs one at a time, and then the slowest VM of this service boots.
    pub(super) fn replica_recovery_time(&self) -> Range {
        let [likely, low, high] = OPERATOR_RESPONSE;
        let starts = self.scenarios.replicas.max(self.placed.nodes.len()) as u32;
        let starts =
            Range::for_input(UncertainInput::StartUp, START_UP.value.saturating_mul(starts), false);
        let boots = self.groups.values().map(|group| group.boot);
        let boot = boots.max_by_key(|boot| boot.likely).unwrap_or(NO_DOWNTIME);
        Range::around(likely, low, Some(high)).plus(starts).plus(boot)
    }

    /// The downtime of each node on a patched host, as `(nodes that are shut down, nodes that
    /// migrate)`.
    fn node_patch_downtimes(&self, nodes: &[Node], takeover: Takeover) -> (Vec<Range>, Vec<Range>) {
        let patch = patch_duration(self.operations.patch_minutes);
        let (mut shutdowns, mut migrations) = (Vec::new(), Vec::new());
        for node in nodes {
            let group = &self.groups[&node.group];
            let fits_elsewhere = self.scenarios.unmovable.binary_search(&node.vm).is_err();
            match group.round_trip.filter(|_| fits_elsewhere && takeover != Takeover::Nothing) {
                Some(time) => migrations.push(time),
                None => shutdowns.push(patch.plus(group.boot)),
            }
        }
        (shutdowns, migrations)
    }

    /// The time until a node is up on another host. `None` if it waits for the repair of its host.
    ///
    /// If `takeover` adds HA protection, unprotected VMs are assumed to restart and to find enough
    /// capacity.
    pub(super) fn restart_time(
        &self,
        restarted: &[Restarted],
        node: &Node,
        takeover: Takeover,
    ) -> Option<Range> {
        let configured = self.placed.settings.takeover.value;
        let adds_ha = takeover == Takeover::HostCluster && configured != takeover;
        let restart = restarted.iter().find(|entry| entry.vm == node.vm);
        let restart = restart.map(Restarted::range);
        let restart = restart.or(self.groups[&node.group].restarted.filter(|_| adds_ha));
        restart.filter(|_| takeover != Takeover::Nothing)
    }

    /// The service downtime for one failure of a host. An error means that no VM can restart.
    fn host_failure_downtime(
        &self,
        host: &ServiceHost,
        takeover: Takeover,
        spare: u32,
    ) -> Result<EventDowntime, NeverStarts> {
        let (_, failover_time) = self.failover_times(takeover);
        let is_unprotected = takeover == Takeover::Nothing;
        let restarted = match &host.failure.restarts {
            Ok(restarted) => restarted.as_slice(),
            // An unprotected service does not depend on restarts, so its nodes wait for the repair.
            Err(_) if is_unprotected => &[],
            // The cluster stops, but enough external nodes remain.
            Err(_)
                if self.placed.nodes.len() as u32
                    <= self.placed.spare_in_cluster_outage(takeover, spare) =>
            {
                return Ok(combine_node_downtimes(Vec::new(), spare, failover_time));
            }
            Err(reason) => return Err(*reason),
        };
        let recovery_time = |node: &Node| {
            let restart = self.restart_time(restarted, node, takeover);
            restart.unwrap_or_else(|| {
                repair_time(&self.operations).plus(self.groups[&node.group].boot)
            })
        };
        Ok(combine_node_downtimes(
            host.nodes.iter().map(recovery_time).collect(),
            spare,
            failover_time,
        ))
    }

    /// Sums the yearly downtime from one type of event, which can occur on `source_count` guests or
    /// hosts. If other nodes take over, only events on the active node count.
    fn yearly_downtime(
        &self,
        event: Event,
        downtimes: &[EventDowntime],
        source_count: usize,
    ) -> Range {
        let sources = source_count.max(1) as f64;
        let yearly = downtimes.iter().map(|downtime| {
            let share = if downtime.others_take_over { 1.0 / sources } else { 1.0 };
            let frequency = |case: &_| events_per_year(event, &self.operations, case) * share;
            let year = downtime.time.map(|case, time| total_downtime(frequency(case), time));
            Range::around(year.likely, year.low, year.high)
        });
        yearly.fold(NO_DOWNTIME, Range::plus)
    }
}

/// The service downtime when several nodes go down simultaneously. It lasts until at most `spare`
/// of them are still down, or for `failover_time` if no more than `spare` went down.
fn combine_node_downtimes(
    mut node_downtimes: Vec<Range>,
    spare: u32,
    failover_time: Range,
) -> EventDowntime {
    sort_by_key(&mut node_downtimes, |time| time.likely);
    // For example, with three nodes down and one spare, the second to recover ends the outage.
    let last_needed = node_downtimes.len().checked_sub(1);
    let last_needed = last_needed.and_then(|last| last.checked_sub(spare as usize));
    match last_needed.and_then(|last_needed| node_downtimes.get(last_needed)) {
        Some(time) => EventDowntime { time: *time, others_take_over: false },
        None => EventDowntime { time: failover_time, others_take_over: true },
    }
}

fn worst(downtimes: &[EventDowntime]) -> Range {
    let times = downtimes.iter().map(|downtime| downtime.time);
    times.max_by_key(|time| time.likely).unwrap_or(NO_DOWNTIME)
}
