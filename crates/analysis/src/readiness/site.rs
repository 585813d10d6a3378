//! Readiness checks for site failures.
//!
//! The arguments of `check` are the code, severity, title, risk, remedy and source. Only the user
//! can answer a check without `evaluated_by`. An evaluator returns `None` if its check does not
//! apply, `decided(place, passes, evidence)` if the plan settles it, and otherwise `unanswered`.
//! The place is the plan field to correct or fill in.

use std::collections::BTreeSet;
use std::time::Duration;

use headroom_assess::assess::Assessment;
use headroom_model::base::problem::Place;
use headroom_model::base::words::counted;
use headroom_model::model::{FailureUnit, Plan, QuorumRule, Service, StorageKind, WitnessPlace};
use headroom_model::settings::service::{is_stateful, replica};
use headroom_model::settings::{EffectiveStorage, Effort};
use headroom_model::units::{BitRate, duration};
use headroom_solver::cluster::{Cluster, HostIndex, Location, Voters};
use headroom_solver::survival::Verdict;

use super::Severity::{Advice, Error, Warning};
use super::{Check, Evaluation, State, check, decided, unanswered};
use crate::outage::service::replica_data_loss;

pub(super) const CHECKS: &[Check] = &[
    check(
        "L1",
        Error,
        "Data is copied off site, and a restore has been tested",
        "Fire, flood or ransomware can destroy all copies at one site.",
        "Replicate or back up to another site, and test a VM restore every month.",
        "Microsoft, Hyper-V Replica: a test failover every month",
    ),
    check(
        "L2",
        Error,
        "The cluster survives the failure of any one site",
        "VMs stay down after a site failure, for lack of capacity, quorum or storage.",
        "Set “Failure unit” to “One site”. The verdict then shows what falls short.",
        "Headroom's failure analysis",
    )
    .evaluated_by(check_site_survival),
    check(
        "L3",
        Error,
        "The witness is at a third site",
        "Without a witness, a split between two sites can stop all VMs. If the witness fails \
         with one site, the other loses quorum too.",
        "Use a file share at a third site, or a cloud witness on Windows Server 2016 and later.",
        "Microsoft, manage cluster quorum: sites with automatic failover",
    )
    .non_windows_remedy("Put a quorum device or the storage witness at a third site.")
    .evaluated_by(check_witness_site),
    check(
        "L4",
        Warning,
        "The recovery point objective (RPO) is defined, and replication meets it",
        "With replication every 15 minutes, up to 30 minutes of data can be lost.",
        "Choose an interval that meets the RPO (30 s, 5 min or 15 min), and a link that keeps up \
         with the changes.",
        "Microsoft, Hyper-V Replica: intervals",
    )
    .non_windows_remedy(
        "Choose an interval that meets the RPO, and a link that keeps up with the changes.",
    )
    .evaluated_by(check_replication),
    check(
        "L5",
        Advice,
        "On-call staff have practiced a site failover",
        "A site failover is manual, and may fall to someone who has never done it.",
        "A planned failover shuts the VMs down. Run one every six months, in a maintenance \
         window.",
        "Microsoft, Hyper-V Replica: planned failover every six months",
    ),
    check(
        "L6",
        Error,
        "Stretched storage is mirrored over a link with enough bandwidth and low latency",
        "An unmirrored volume fails with its site. A mirrored one waits for the link on every \
         write.",
        "Use array mirroring or Storage Replica over two links with a round trip of at most 5 ms \
         (1 ms for Storage Spaces Direct).",
        "Microsoft, Storage Replica, and campus clusters with Storage Spaces Direct; VMware, \
         stretched vSAN clusters",
    )
    .non_windows_remedy(
        "Use array mirroring or stretched storage over two links with a round trip of at most 5 \
         ms. vSAN needs 10 Gbit/s.",
    )
    .evaluated_by(check_mirroring),
];

/// The possible data loss is known if the plan specifies every replication interval.
fn check_replication(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    let has_replica = |service: &Service| service.replica_seconds.is_some();
    let mut services = plan.services.iter().enumerate();
    if let Some((index, problem)) =
        services.find_map(|(index, service)| Some((index, replica(plan, service).err()?)))
    {
        return decided(Place::Service(index, "services[].replicaSeconds"), false, problem);
    }
    // A stateless service needs no replica.
    let needs_replica =
        |service: &Service| !has_replica(service) && is_stateful(service) != Some(false);
    let unreplicated = plan.services.iter().position(needs_replica);
    let place = |index| Place::Service(index, "services[].replicaSeconds");
    let intervals = plan.services.iter().filter_map(|service| service.replica_seconds);
    let Some(seconds) = intervals.max() else {
        let field = place(unreplicated.unwrap_or_default());
        return unanswered(field, "no replicated service specified");
    };
    let max_data_loss = replica_data_loss(seconds);
    let evidence = format!("up to {} of data loss", duration(max_data_loss));
    let is_failed = |evaluation: &Evaluation| evaluation.state == State::Missing;
    match (check_replication_link(plan, &evidence), unreplicated) {
        // A slow link fails the check even if other inputs are missing.
        (Some(evaluation), _) if is_failed(&evaluation) => Some(evaluation),
        (_, Some(index)) => {
            let name = &plan.services[index].name;
            unanswered(place(index), format!("{name} has no replica"))
        }
        (Some(evaluation), None) => Some(evaluation),
        (None, None) => decided(place(0), true, evidence),
    }
}

/// Checks the link between sites against the change rate of all replicas. Returns `None` if it is
/// sufficient.
fn check_replication_link(plan: &Plan, evidence: &str) -> Option<Evaluation> {
    let place = Place::Field("network.siteGigabitsPerSecond");
    let services = plan.services.iter();
    let replicated = services.filter(|service| service.replica_seconds.is_some());
    let changed = replicated.filter_map(|service| service.changed_gigabytes);
    let gigabytes: u64 = changed.map(u64::from).sum();
    let has_no_change_rate = |service: &Service| {
        service.replica_seconds.is_some() && service.changed_gigabytes.is_none()
    };
    let unspecified = plan.services.iter().position(has_no_change_rate);
    // Convert GB per hour to Mbit/s. For example, 9 GB per hour is 20 Mbit/s.
    let needed = BitRate::from_megabits((gigabytes * 8_000).div_ceil(3_600));
    let requirement = format!("{evidence}; replication needs {needed} between sites");
    match (plan.network.site_speed, unspecified) {
        (Some(speed), _) if speed < needed => {
            decided(place, false, format!("{requirement}, but the link has {speed}"))
        }
        (_, Some(index)) => unanswered(
            Place::Service(index, "services[].changedGigabytesPerHour"),
            format!(
                "{evidence} if the link keeps up; change rate not specified for {}",
                plan.services[index].name
            ),
        ),
        (None, None) if gigabytes > 0 => unanswered(place, requirement),
        _ => None,
    }
}

/// Applies only to clusters in several sites.
fn check_site_survival(plan: &Plan, assessment: &Assessment) -> Option<Evaluation> {
    let by_site = assessment.by_site(plan, Effort::QUICK)?;
    let units = by_site.cluster.failure_units.iter();
    let sites = units.filter(|unit| unit.name.is_some()).count();
    let evidence = counted(sites as u64, "site", "sites");
    let place = Place::Field("policy.failureUnit");
    match by_site.capacity_only().verdict_on(1) {
        // `ground.data` is the storage model.
        Verdict::Survives if by_site.ground.data.is_none() => unanswered(
            Place::Field("storage.kind"),
            format!(
                "any of {evidence} can fail if the storage survives; storage type not specified"
            ),
        ),
        Verdict::Survives => decided(place, true, format!("any of {evidence} can fail")),
        Verdict::Fails => decided(
            place,
            false,
            format!("at least one of {evidence} is a single point of failure"),
        ),
        Verdict::Undecided => {
            unanswered(place, format!("undecided whether any of {evidence} can fail"))
        }
    }
}

/// Applies only to clusters in several sites. More than two sites need no witness, unless their
/// votes can split into equal halves.
fn check_witness_site(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    let sites = plan.sites().len() as u64;
    if sites < 2 {
        return None;
    }
    let voters = Cluster::voters_failing_by(plan, FailureUnit::Site);
    if voters.rule == QuorumRule::NotNeeded {
        return None;
    }
    let can_split_evenly = sites == 2 || has_equal_halves(&voters);
    if !voters.has_witness() {
        let sites = counted(sites, "site", "sites");
        let evidence = format!("{sites} and no witness");
        let place = Place::Field("policy.witness");
        return can_split_evenly.then(|| decided(place, false, evidence))?;
    }
    if sites > 2 {
        return None;
    }
    let place = Place::Field("policy.witnessPlace");
    match voters.place {
        // A witness disk is on storage at one of the sites.
        Location::NotTold if voters.witness_is_a_disk() && !voters.witness_is_assumed => {
            decided(place, false, "a disk at one of the two sites")
        }
        Location::NotTold => unanswered(place, "witness location not specified"),
        Location::Elsewhere => decided(place, true, "outside both sites"),
        Location::In(_) | Location::On(..) | Location::Down => {
            decided(place, false, "at one of the two sites")
        }
    }
}

/// Whether some subset of the sites has exactly half of all votes (subset sum).
fn has_equal_halves(voters: &Voters) -> bool {
    let sites = voters.units.iter().filter(|unit| unit.name.is_some());
    let votes =
        |hosts: &[HostIndex]| hosts.iter().map(|host| u64::from(voters.votes_of(*host))).sum();
    let sites: Vec<u64> = sites.map(|site| votes(&site.hosts)).collect();
    let total_votes: u64 = sites.iter().sum();
    let mut sums = BTreeSet::from([0]);
    for site in sites {
        let sums_with_site: Vec<u64> = sums.iter().map(|sum| sum + site).collect();
        sums.extend(sums_with_site);
    }
    total_votes.is_multiple_of(2) && sums.contains(&(total_votes / 2))
}

/// The maximum round trip and the minimum bandwidth for stretched storage.
fn link_requirements(plan: &Plan) -> (Duration, BitRate) {
    // Each pair is `(milliseconds, Gbit/s)`, and 0 means no minimum. Check L6 names the sources.
    let requirements = plan.storage_kinds().map(|kind| match kind {
        StorageKind::StorageSpacesDirect => (1, 0),
        StorageKind::VsanOriginal | StorageKind::VsanExpress => (5, 10),
        _ => (5, 0),
    });
    let strictest = requirements.reduce(|(time, speed), (other_time, other_speed)| {
        (time.min(other_time), speed.max(other_speed))
    });
    let (milliseconds, gigabits) = strictest.unwrap_or((5, 0));
    (Duration::from_millis(milliseconds), BitRate::from_gigabits(gigabits))
}

/// Checks the latency and bandwidth of the link between sites, as far as they are specified.
fn check_site_link(plan: &Plan) -> Option<Evaluation> {
    const SPEED: Place = Place::Field("network.siteGigabitsPerSecond");
    const LATENCY: Place = Place::Field("network.siteMilliseconds");
    let (max_round_trip, min_speed) = link_requirements(plan);
    let Some(time) = plan.network.site_round_trip else {
        return unanswered(LATENCY, "round trip between sites not specified");
    };
    let evidence = format!("{} round trip", duration(time));
    if time > max_round_trip {
        let limit = duration(max_round_trip);
        return decided(LATENCY, false, format!("{evidence}; the maximum is {limit}"));
    }
    let write_rate = EffectiveStorage::from_plan(plan).written;
    let bits = write_rate.value.bytes_per_second().saturating_mul(8);
    let needed = BitRate::from_bits_per_second(bits).max(min_speed);
    let Some(speed) = plan.network.site_speed else {
        return unanswered(SPEED, format!("{evidence}; bandwidth between sites not specified"));
    };
    let evidence = format!("{evidence}, {speed} for writes that need {needed}");
    if speed < needed {
        decided(SPEED, false, evidence)
    } else if write_rate.is_default() {
        unanswered(
            Place::Field("storage.writtenMegabytesPerSecond"),
            format!("{evidence} (write rate assumed)"),
        )
    } else {
        decided(SPEED, true, evidence)
    }
}

/// Applies to clusters in several sites. The plan decides it only if it separates copies by site, or has all disks
/// at one site.
fn check_mirroring(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    if plan.sites().len() < 2 {
        return None;
    }
    let storage = &plan.storage;
    if let (Some(WitnessPlace::FaultDomain(site)), Some(StorageKind::External)) =
        (&storage.place, storage.kind)
    {
        let evidence = format!("the storage is only in {site}");
        return decided(Place::Field("storage.place"), false, evidence);
    }
    let evaluation = check_site_link(plan)?;
    // `apart` is the level across which the storage separates its copies.
    if storage.apart == Some(FailureUnit::Site) || evaluation.state != State::Met {
        Some(evaluation)
    } else {
        // A sufficient link does not show that the storage is mirrored.
        unanswered(
            Place::Field("storage.copiesApartBy"),
            format!("{}; mirroring not specified", evaluation.found),
        )
    }
}
