//! Text for one failure scenario: what happens to the VMs of the failed hosts.
//!
//! A result has two outcomes. `expected` is what the platform does, and `best_case` is the best
//! arrangement found. In an outcome, `verdict` covers capacity alone, `standing` is the health of
//! quorum and storage, and `left_over` lists the units (VMs placed together) that stay down. *Shed*
//! VMs are those that the policy leaves down or shuts down.
//!
//! `Cause::Data` means storage. `Health::IfElsewhere` means that the cluster survives only if its
//! witness or storage is in an independent location.

pub mod finding;
pub mod sentences;

use headroom_assess::assess::checks::words::{
    failed_clause, memory_rounded_up, shortfall, vm_names,
};
use headroom_assess::assess::{FailureResult, Failures, RestartBlocker};
use headroom_model::base::Status;
use headroom_model::base::words::{are, counted, list, verb, vms};
use headroom_model::units::count;
use headroom_solver::cluster::{Cluster, Dimension, HostIndex, HostSet, Placement, Vm, VmIndex};
use headroom_solver::survival::{
    Cause, FailureOutcome, Health, QuorumAndStorage, ShedVms, Verdict, VmOutcome,
};
use serde::{Deserialize, Serialize};

use super::caveats::location_caveat;
use super::reason::reason;
use super::storage::unavailability_reason;
use crate::report::words::{hosts, unit_name, unit_of_kind, units_down, vm_name, vms_of};

/// The outcome of a failure in sentences.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FailureText {
    /// Whether everything restarts.
    pub status: Status,
    /// The main result, such as "All 12 VMs from h3 restart on 4 other hosts.", followed by any VMs
    /// that stay down or are shut down.
    pub sentence: String,
    /// The shortfall of the first unplaced VM, or the proof that no arrangement exists.
    pub why: Option<String>,
    /// A sentence about the VMs on other hosts that move to free capacity, if any.
    pub room_made: Option<String>,
    /// A sentence about the VMs that the cluster does not restart, if any.
    pub not_restarted: Option<String>,
}

/// Describes what the platform does after a failure.
pub fn describe(failures: &Failures, result: &FailureResult) -> FailureText {
    let mut text = failure(failures.cluster(), failures.placement, &result.expected);
    let is_best_case = result.expected == result.best_case;
    // If the platform does worse than the best case, lead with the harm.
    if let Some(problem) = problem(failures.cluster(), result).filter(|_| !is_best_case) {
        (text.status, text.sentence) = (tone(result), problem);
        text.why = unplaced_reason(failures.cluster(), failures.placement, &result.best_case);
        // A blocker affects all VMs, so drop the note that counts only the unprotected ones.
        text.not_restarted.take_if(|_| result.blocker.is_some());
    }
    text
}

/// The color of a failure's result.
pub fn tone(result: &FailureResult) -> Status {
    match result.verdict {
        Verdict::Survives => Status::Ok,
        Verdict::Undecided => Status::Unknown,
        Verdict::Fails => Status::Broken,
    }
}

/// Describes the harm that a failure causes, as a sentence. `None` if there is none.
pub fn problem(cluster: &Cluster, result: &FailureResult) -> Option<String> {
    let effect = effect(cluster, result)?;
    Some(format!("If {}, {effect}.", failed_clause(cluster, &result.expected.failed)))
}

/// Like [`problem`], but as a clause, such as "db stays down".
pub(super) fn effect(cluster: &Cluster, result: &FailureResult) -> Option<String> {
    let (down, is_certain) = (&result.down, result.verdict == Verdict::Fails);
    let names = vm_names(cluster, down);
    let text = match result.blocker {
        Some(RestartBlocker::QuorumLost) => "the cluster may lose quorum and stop",
        Some(RestartBlocker::StorageLost) => "the cluster may lose storage and stop",
        Some(RestartBlocker::HaOff) => "no VM restarts, because HA is off",
        Some(_) => "no restart can be relied on, because the HA check fails",
        None if !down.is_empty() && is_certain => {
            &format!("{names} {} down", verb(down.len() as u64, "stay"))
        }
        None if !down.is_empty() => &format!("{names} may stay down"),
        None if result.is_overcommitted && is_certain => {
            "the VMs restart, but memory is overcommitted"
        }
        None if result.is_overcommitted => "the VMs restart, but memory may be overcommitted",
        None => return None,
    };
    Some(text.to_owned())
}

/// Describes one arrangement of the VMs of the failed hosts, such as the best case.
pub fn failure(cluster: &Cluster, placement: &Placement, outcome: &FailureOutcome) -> FailureText {
    let failed = failed_name(cluster, outcome);
    let (status, sentence) = capacity_outcome(cluster, placement, outcome, &failed);
    // Lost quorum or storage is appended to a capacity failure, and replaces any other result.
    let (status, sentence) = match (outcome.standing.overall(), outcome.verdict) {
        (Health::Kept, _) => (status, sentence),
        (Health::Lost, Verdict::Fails) => (
            status,
            match outcome.standing.cause() {
                Some(Cause::Data) => format!(
                    "{sentence} In addition, {}.",
                    unavailability_reason(
                        QuorumAndStorage::from_cluster(cluster).data.as_ref(),
                        true
                    )
                ),
                _ => format!("{sentence} The cluster may also lose quorum and stop."),
            },
        ),
        (Health::Lost, _) => {
            return cluster_stopped_text(cluster, &failed, outcome.standing.cause());
        }
        (Health::IfElsewhere, Verdict::Fails) => (status, sentence),
        (Health::IfElsewhere, _) => (
            Status::Unknown,
            format!(
                "{sentence} {}",
                location_caveat(&QuorumAndStorage::from_cluster(cluster), outcome.standing, 1)
            ),
        ),
    };
    FailureText {
        status,
        sentence,
        why: unplaced_reason(cluster, placement, outcome),
        room_made: rearrangement_note(outcome),
        not_restarted: not_restarted_note(cluster, outcome),
    }
}

/// The text for a failure that loses quorum or storage.
fn cluster_stopped_text(cluster: &Cluster, failed: &str, cause: Option<Cause>) -> FailureText {
    let (sentence, explanation) = match cause {
        Some(Cause::Data) => (
            format!(
                "Without {failed}, {}. All VMs would stop, whatever the capacity.",
                unavailability_reason(QuorumAndStorage::from_cluster(cluster).data.as_ref(), true)
            ),
            super::storage::describe_cluster(cluster),
        ),
        _ => (
            format!(
                "Without {failed}, the cluster may lose quorum. All VMs would stop, \
                 whatever the capacity."
            ),
            super::quorum::describe_cluster(cluster),
        ),
    };
    FailureText {
        status: Status::Broken,
        sentence,
        why: Some(explanation),
        room_made: None,
        not_restarted: None,
    }
}

/// Names the failed host, hosts or fault domain.
fn failed_name(cluster: &Cluster, outcome: &FailureOutcome) -> String {
    match (&outcome.domain, outcome.failed.as_slice()) {
        (None, [host]) => cluster.host_label(*host),
        (_, failed_hosts) => hosts(cluster, failed_hosts),
    }
}

/// The status and sentence for capacity alone, ignoring quorum and storage.
fn capacity_outcome(
    cluster: &Cluster,
    placement: &Placement,
    outcome: &FailureOutcome,
    failed: &str,
) -> (Status, String) {
    let displaced = || displaced_vms(cluster, placement, outcome);
    let total = displaced().count() as u64;
    let stopped = displaced().filter(|vm| vm.is_stopped).count() as u64;
    let running = total - stopped;
    let down = vms_of(cluster, &outcome.left_over, false);
    let targets =
        HostSet::from_hosts(cluster.hosts.len(), outcome.restarted().map(|(_, host)| host));
    let restarted = outcome.restarted().count() as u64;
    let destinations = match (targets.len(), targets.iter().next()) {
        (1, Some(host)) => cluster.host_label(host),
        (host_count, _) => format!("{} other hosts", count(host_count as u64)),
    };

    let (status, sentence) = match outcome.verdict {
        Verdict::Survives if running == 0 => {
            (Status::Ok, format!("No VM from {failed} needs to restart."))
        }
        Verdict::Survives if restarted == 0 => {
            (Status::Ok, format!("No VM from {failed} restarts."))
        }
        Verdict::Survives => {
            let subject = match (restarted, running) {
                // "All" would wrongly include the stopped VMs.
                (restarted, running) if restarted == running && stopped > 0 => vms(restarted),
                (1, 1) => "The only VM".to_owned(),
                (2, 2) => "Both VMs".to_owned(),
                (restarted, running) if restarted == running => format!("All {}", vms(restarted)),
                (restarted, running) => format!("{} of the {}", count(restarted), vms(running)),
            };
            let sentence = format!(
                "{subject} from {failed} {} on {destinations}.",
                verb(restarted, "restart")
            );
            (Status::Ok, sentence)
        }
        Verdict::Fails => {
            let memory = memory_rounded_up(unplaced_memory(cluster, outcome));
            let sentence = match total {
                1 if stopped == 0 => {
                    format!("The only VM from {failed} cannot restart ({memory}).")
                }
                1 => format!(
                    "The only VM from {failed} is stopped and fits on no other host ({memory})."
                ),
                // The number comes first, because narrow cells truncate the rest.
                _ if stopped == 0 => format!(
                    "{} of {} from {failed} cannot restart ({memory}).",
                    count(down),
                    vms(total)
                ),
                _ => format!(
                    "{} of {} from {failed}, running or stopped, cannot be placed ({memory}).",
                    count(down),
                    vms(total)
                ),
            };
            (Status::Broken, sentence)
        }
        Verdict::Undecided => {
            let sentence = match total {
                1 => format!(
                    "The search found no host for the only VM from {failed}, but one may exist."
                ),
                _ => format!(
                    "The search found no host for {} of {} from {failed}, but an arrangement \
                     may exist.",
                    count(down),
                    vms(total)
                ),
            };
            (Status::Unknown, sentence)
        }
    };
    let shed = describe_shed(cluster, &outcome.shed_vms());
    let sentences =
        [Some(sentence), startable_note(outcome), shed, fault_domain_warning(cluster, outcome)];
    let sentences: Vec<String> = sentences.into_iter().flatten().collect();
    (status, sentences.join(" "))
}

/// The VMs that stay down or are shut down under the policy, if any. Every text about restarts
/// includes this.
pub(super) fn describe_shed(cluster: &Cluster, vms: &ShedVms) -> Option<String> {
    const MAX_NAMES: usize = 6;
    let names = |vms: &[VmIndex]| list(vms.iter().map(|vm| vm_name(cluster, *vm)), MAX_NAMES);
    let (stay_down, shut_down) = (&vms.stay_down, &vms.shut_down);
    let stay = verb(stay_down.len() as u64, "stay");
    let stay_clause = format!("{} {stay} down", names(stay_down));
    let are = are(shut_down.len() as u64);
    let shutdown_clause = format!("{} {are} shut down to free capacity", names(shut_down));
    let subject = match (stay_down.is_empty(), shut_down.is_empty()) {
        (true, true) => return None,
        (false, true) => stay_clause,
        (true, false) => shutdown_clause,
        (false, false) => format!("{stay_clause}, and {shutdown_clause}"),
    };
    Some(format!("{subject}, as the policy permits."))
}

/// Warns if the failed host is alone in its fault domain, and the failure of that whole domain may
/// lose quorum or storage.
fn fault_domain_warning(cluster: &Cluster, outcome: &FailureOutcome) -> Option<String> {
    let is_single_host = outcome.domain.is_none() && outcome.failed.len() == 1;
    if !is_single_host || outcome.stops() {
        return None;
    }
    let mut units = cluster.failure_units.iter();
    let unit = units.find(|unit| unit.hosts == outcome.failed)?;
    let name = unit.name.as_ref()?;
    let health = QuorumAndStorage::from_cluster(cluster).after_failure_of(&[], &unit.hosts);
    (health.overall() != Health::Kept).then(|| {
        format!("That covers the host only. If all of {name} fails, the cluster may stop.")
    })
}

/// How many stopped VMs of the failed hosts can be started elsewhere, if any.
fn startable_note(outcome: &FailureOutcome) -> Option<String> {
    let outcomes = outcome.fates.iter();
    let startable = outcomes.filter(|(_, vm_outcome)| matches!(vm_outcome, VmOutcome::HasRoom(_)));
    let vm_count = startable.count() as u64;
    (vm_count > 0).then(|| {
        let subject = counted(vm_count, "stopped VM", "stopped VMs");

        format!("{subject} can be started on another host.")
    })
}

/// The VMs of the failed hosts that would restart, or could be started, given enough capacity.
fn displaced_vms<'a>(
    cluster: &'a Cluster,
    placement: &'a Placement,
    outcome: &'a FailureOutcome,
) -> impl Iterator<Item = &'a Vm> {
    let vms = vms_on_failed_hosts(cluster, placement, outcome);
    vms.filter(|vm| vm.restarts || vm.restarts_if_room)
}

/// VMs that ran on the failed hosts.
fn vms_on_failed_hosts<'a>(
    cluster: &'a Cluster,
    placement: &'a Placement,
    outcome: &'a FailureOutcome,
) -> impl Iterator<Item = &'a Vm> {
    let host = |vm: &Vm| vm.unit.and_then(|unit| placement.host_of(unit));
    let is_on_failed_host =
        move |vm: &&Vm| host(vm).is_some_and(|host| outcome.failed.contains(&host));
    cluster.vms.iter().filter(is_on_failed_host)
}

/// Memory of the VMs that stay down in the best attempt, in KiB.
fn unplaced_memory(cluster: &Cluster, outcome: &FailureOutcome) -> i64 {
    outcome
        .left_over
        .iter()
        .map(|unit| cluster.kind_of(*unit).restart.demand[Dimension::Memory])
        .fold(0, i64::saturating_add)
}

/// Explains why VMs stay down, with a proof if there is one, or else the closest fit found.
fn unplaced_reason(
    cluster: &Cluster,
    placement: &Placement,
    outcome: &FailureOutcome,
) -> Option<String> {
    let failed = &outcome.failed;
    let down = units_down(cluster, placement, failed, &outcome.left_over);
    if let Some(certificate) = &outcome.reason {
        let proof = reason(cluster, certificate, failed, &down);
        return Some(match dynamic_memory_caveat(cluster, placement, failed) {
            Some(caveat) => format!("{proof} {caveat}"),
            None => proof,
        });
    }
    if let Some(problem) = &outcome.withheld {
        return Some(problem.cause.clone());
    }
    let unplaced = outcome.lack.as_ref()?;
    let unit = unit_of_kind(cluster, unplaced.kind, &down)?;
    let shortage = unplaced.shortage?;
    Some(format!(
        "In the best arrangement found, the closest fit for {}, {}, is {} short.",
        unit_name(cluster, unit),
        cluster.host_label(shortage.host),
        shortfall(shortage.dimension, shortage.missing),
    ))
}

/// The caveat for restarting VMs with dynamic memory, if there are any.
pub(super) fn dynamic_memory_caveat(
    cluster: &Cluster,
    placement: &Placement,
    failed: &[HostIndex],
) -> Option<&'static str> {
    let is_on_failed_host = |vm: &&Vm| {
        let host = vm.unit.and_then(|unit| placement.host_of(unit));
        vm.restarts && host.is_some_and(|host| failed.contains(&host))
    };
    let needs_more_at_startup = |vm: &Vm| {
        let memory = Dimension::Memory;
        vm.to_restart[memory] > vm.claim.demand[memory]
    };
    let applies = cluster.vms.iter().filter(is_on_failed_host).any(needs_more_at_startup);
    applies.then_some(
        "VMs with dynamic memory count with their startup memory. More may start \
         later, once others have released memory, but that is not checked.",
    )
}

fn rearrangement_note(outcome: &FailureOutcome) -> Option<String> {
    let moved = outcome.moved().count() as u64;
    (moved > 0).then(|| {
        let subject = vms(moved);
        format!("{subject} on other hosts {} to free capacity.", verb(moved, "move"))
    })
}

fn not_restarted_note(cluster: &Cluster, outcome: &FailureOutcome) -> Option<String> {
    let left_off = Vec::from_iter(outcome.vms(VmOutcome::NotRestarted));
    (!left_off.is_empty()).then(|| format!("HA does not restart {}.", vm_names(cluster, &left_off)))
}
