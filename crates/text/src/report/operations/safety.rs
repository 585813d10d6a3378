//! Describes the failures that the cluster tolerates while hosts are in maintenance.

use headroom_assess::migration::schedule::{
    QuorumOrStorageRisk, RollingUpdate, Wave, WaveObstacle, weakest_moment,
};
use headroom_model::base::Status;
use headroom_model::base::words::{are, capitalized, list};
use headroom_model::units::count;
use headroom_solver::cluster::Cluster;
use headroom_solver::survival::quorum::Quorum;
use headroom_solver::survival::{Cause, ClusterHealth, Health, QuorumAndStorage};

use super::super::blocks::Cell;
use super::super::caveats::location_clause;
use super::super::{quorum, storage};
use crate::report::FailureModel;

/// States the tolerance during the update, and whether it depends on an assumed witness.
pub(super) fn safety_summary(cluster: &Cluster, update: &RollingUpdate) -> String {
    let quorum = Quorum::from_cluster(cluster);
    let mut waves = update.waves.iter().filter(|wave| !wave.stops());
    let witness_note = waves.find_map(|wave| {
        let failures = wave.tolerates.unwrap_or_default();
        let failures = quorum.cap_failures(&wave.hosts, failures);
        quorum::assumed_witness_note(&quorum, &wave.hosts, failures)
    });
    let tolerance = tolerance_sentence(cluster, update);
    [tolerance].into_iter().chain(witness_note).collect::<Vec<_>>().join(" ")
}

/// States how many additional failures the waves tolerate. Waves that stop the cluster take
/// precedence over those that only miss the target.
fn tolerance_sentence(cluster: &Cluster, update: &RollingUpdate) -> String {
    let failures = cluster.failures;
    let all_waves: Vec<&Wave> = update.waves.iter().collect();
    let unproved: Vec<&Wave> = all_waves.iter().copied().filter(|wave| !wave.is_proved()).collect();
    let other_units = |failures: u32| other_units_phrase(cluster, failures);
    if unproved.is_empty() {
        return match (failures, update.waves.is_empty()) {
            (0, _) => "The target requires no failure tolerance.".to_owned(),
            (_, true) => String::new(),
            (target, _) => {
                format!("Any {} can fail at any time during the update.", other_units(target))
            }
        };
    }
    if unproved.iter().any(|wave| wave.stops()) {
        let stopping = unproved.iter().copied().filter(|wave| wave.stops());
        let stopping: Vec<&Wave> = stopping.collect();
        let (when, _) = maintenance_clause(cluster, &stopping, all_waves.len());
        let loses_storage =
            |wave: &&Wave| matches!(wave.doubt, Some(WaveObstacle::Ground(Cause::Data, _)));
        return if stopping.iter().any(|wave| leaves_no_host(cluster, wave)) {
            format!("{when}, no host is left to run VMs.")
        } else if stopping.iter().all(loses_storage) {
            let (storage_model, hosts_down) = (
                QuorumAndStorage::from_cluster(cluster).data,
                stopping.first().map(|wave| &wave.hosts),
            );
            let hosts_down = hosts_down.map_or(&[][..], Vec::as_slice);
            let reason =
                storage::unavailability_reason_after(storage_model.as_ref(), hosts_down, 0, false);
            format!("{when}, {reason}, so the cluster stops.")
        } else {
            format!("{when}, the cluster loses quorum and stops.")
        };
    }
    let (when, covers_all_waves) = maintenance_clause(cluster, &unproved, all_waves.len());
    let other_waves_note = match failures {
        _ if covers_all_waves => String::new(),
        0 => " The other waves have enough capacity.".to_owned(),
        target => format!(" During the other waves, any {} can fail.", other_units(target)),
    };
    let is_refuted = |wave: &&Wave| {
        matches!(
            wave.doubt,
            Some(
                WaveObstacle::Impossible(_)
                    | WaveObstacle::Ground(_, QuorumOrStorageRisk::NoFurtherFailure)
            )
        )
    };
    // A number of failures that none of these waves survives, if that is proved for each of them.
    let refuted_at = unproved.iter().map(|wave| wave.first_unproved()).max();
    let refuted_at = refuted_at.filter(|_| unproved.iter().all(is_refuted));
    let tolerance = match (update.tolerates(), refuted_at) {
        (None, Some(0)) => "the remaining hosts cannot run all VMs.".to_owned(),
        (None, _) => "the remaining hosts may lack the capacity for all VMs.".to_owned(),
        (Some(0), Some(1)) => format!("the failure of 1 {} can leave VMs down.", other_units(1)),
        (Some(0), _) => format!("the failure of 1 {} may leave VMs down.", other_units(1)),
        (Some(tolerated), Some(refuted_at)) => format!(
            "any {} can fail, but not {}.",
            other_units(tolerated),
            count(refuted_at.into())
        ),
        (Some(tolerated), None) => {
            format!("any {} can fail, but more failures are unconfirmed.", other_units(tolerated))
        }
    };
    format!("{when}, {tolerance}{other_waves_note}")
}

/// The check that does not pass during a wave, after the wave's hosts.
pub(super) fn wave_concern(cluster: &Cluster, wave: &Wave) -> Option<String> {
    let finding = &wave.concern.as_ref()?.finding;
    let hosts = wave.hosts.iter().map(|host| cluster.host_label(*host));
    Some(format!("With {} in maintenance: {finding}", list(hosts, 4)))
}

/// Whether a wave leaves no host in service, so that quorum is irrelevant.
fn leaves_no_host(cluster: &Cluster, wave: &Wave) -> bool {
    let mut in_service = cluster.hosts_in_service();
    in_service.all(|host| wave.hosts.contains(&host))
}

/// Returns a clause that names the hosts of `waves`, and whether `waves` is the entire update.
fn maintenance_clause(cluster: &Cluster, waves: &[&Wave], wave_count: usize) -> (String, bool) {
    if waves.len() == wave_count {
        return ("During the update".to_owned(), true);
    }
    let hosts = waves.iter().flat_map(|wave| &wave.hosts);
    let names: Vec<String> = hosts.map(|host| cluster.host_label(*host)).collect();
    if waves.len() > 1 {
        return (format!("During the waves of {}", list(&names, 4)), false);
    }
    let are = are(names.len() as u64);
    (format!("While {} {are} in maintenance", list(&names, 4)), false)
}

/// Counts failure units: `other host`, `2 other sites`.
fn other_units_phrase(cluster: &Cluster, failures: u32) -> String {
    let noun = FailureModel::from_cluster(cluster).noun(failures.into());
    match failures {
        1 => format!("other {noun}"),
        failures => format!("{} other {noun}", count(failures.into())),
    }
}

/// The number of other failures that are tolerated during a wave.
pub(super) fn tolerance_cell(cluster: &Cluster, wave: &Wave) -> Cell {
    let failure_model = FailureModel::from_cluster(cluster);
    let tone = match (wave.is_proved(), wave.tolerates) {
        (true, _) => Status::Ok,
        (false, Some(1..)) => Status::Tight,
        (false, _) => match wave.doubt {
            Some(WaveObstacle::Impossible(_)) => Status::Broken,
            Some(WaveObstacle::Ground(
                _,
                QuorumOrStorageRisk::Stops | QuorumOrStorageRisk::NoFurtherFailure,
            )) => Status::Broken,
            _ => Status::Unknown,
        },
    };
    let text = wave.tolerates.map_or_else(
        || {
            if wave.stops() { "the cluster stops".to_owned() } else { "unconfirmed".to_owned() }
        },
        |failures| match failures {
            0 => format!("no {}", failure_model.noun(1)),
            tolerated => failure_model.counted(tolerated.into()),
        },
    );
    Cell::with_status(text, tone)
}

/// Explains why quorum or storage does not meet the target during a wave.
pub(super) fn shortfall(
    cluster: &Cluster,
    wave: &Wave,
    cause: Cause,
    severity: QuorumOrStorageRisk,
) -> String {
    let failures = match wave.first_unproved() {
        0 | 1 => "1 more failure".to_owned(),
        failures => format!("{} more failures", count(failures.into())),
    };
    match (cause, severity) {
        _ if leaves_no_host(cluster, wave) => "No other host is left.".to_owned(),
        (Cause::Votes, QuorumOrStorageRisk::Stops) => {
            format!("The cluster loses quorum ({}).", vote_count_clause(cluster, wave))
        }
        (Cause::Votes, QuorumOrStorageRisk::NoFurtherFailure) => format!(
            "After {failures}, the cluster loses quorum ({}).",
            vote_count_clause(cluster, wave)
        ),
        (_, QuorumOrStorageRisk::PlaceNotTold) => {
            let health_of = |component| {
                if cause == component { Health::IfElsewhere } else { Health::Kept }
            };
            let health =
                ClusterHealth { votes: health_of(Cause::Votes), data: health_of(Cause::Data) };
            let quorum_and_storage = QuorumAndStorage::from_cluster(cluster);
            let condition = location_clause(&quorum_and_storage, health, wave.first_unproved());
            match wave.first_unproved() {
                0 => capitalized(&format!("{condition}.")),
                _ => format!("After {failures}, {condition}."),
            }
        }
        (Cause::Data, QuorumOrStorageRisk::Stops) => {
            format!("Storage is unavailable. {}", storage::describe_cluster(cluster))
        }
        (Cause::Data, QuorumOrStorageRisk::NoFurtherFailure) => {
            let (storage_model, hosts_down) =
                (QuorumAndStorage::from_cluster(cluster).data, weakest_moment(cluster, wave));
            let reason = storage::unavailability_reason_after(
                storage_model.as_ref(),
                &hosts_down,
                wave.first_unproved(),
                true,
            );
            format!("After {failures}, {reason}.")
        }
    }
}

/// Counts the votes at the weakest moment of a wave, which may be while only some of its hosts are
/// down.
fn vote_count_clause(cluster: &Cluster, wave: &Wave) -> String {
    let hosts_down = weakest_moment(cluster, wave);
    let names = hosts_down.iter().map(|host| cluster.host_label(*host));
    let when = match hosts_down.len() {
        0 => "even with all hosts up, ".to_owned(),
        down_count if down_count == wave.hosts.len() => String::new(),
        down_count => format!("while only {} {} down, ", list(names, 4), are(down_count as u64)),
    };
    let quorum = Quorum::from_cluster(cluster);
    let failures = quorum.cap_failures(&hosts_down, wave.first_unproved());
    let votes = quorum::vote_shortfall(&quorum, &hosts_down, failures);
    format!("{when}{}", votes.unwrap_or_default())
}
