//! Readiness checks for site failures.

use std::collections::BTreeSet;
use std::time::Duration;

use super::Severity::{Advice, Error, Warning};
use super::{Check, Seen, State, check, known, unknown};
use crate::assess::Answers;
use crate::base::problem::Place;
use crate::base::words::counted;
use crate::cluster::{Cluster, HostIndex, Stands, Voters};
use crate::model::{FailureUnit, Plan, QuorumRule, Service, StorageKind, WitnessPlace};
use crate::settings::service::{keeps_data, replica};
use crate::settings::{Effort, StorageInForce};
use crate::survival::Verdict;
use crate::units::{BitRate, duration};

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
    .by(any_site),
    check(
        "L3",
        Error,
        "The witness is at a third site",
        "Without a witness, a split between two sites can stop all VMs. If the witness fails with one site, the other loses quorum too.",
        "Use a file share at a third site, or a cloud witness on Windows Server 2016 and later.",
        "Microsoft, manage cluster quorum: sites with automatic failover",
    )
    .elsewhere("Put a quorum device or the storage witness at a third site.")
    .by(third_place),
    check(
        "L4",
        Warning,
        "The recovery point objective (RPO) is defined, and replication meets it",
        "With replication every 15 minutes, up to 30 minutes of data can be lost.",
        "Choose an interval that meets the RPO (30 s, 5 min or 15 min), and a link that keeps up with the changes.",
        "Microsoft, Hyper-V Replica: intervals",
    )
    .elsewhere("Choose an interval that meets the RPO, and a link that keeps up with the changes.")
    .by(replicated),
    check(
        "L5",
        Advice,
        "On-call staff have practiced a site failover",
        "A site failover is manual, and may fall to someone who has never done it.",
        "A planned failover shuts the VMs down. Run one every six months, in a maintenance window.",
        "Microsoft, Hyper-V Replica: planned failover every six months",
    ),
    check(
        "L6",
        Error,
        "Stretched storage is mirrored over a link with enough bandwidth and low latency",
        "An unmirrored volume fails with its site. A mirrored one waits for the link on every write.",
        "Use array mirroring or Storage Replica over two links with a round trip of at most 5 ms (1 ms for Storage Spaces Direct).",
        "Microsoft, Storage Replica, and campus clusters with Storage Spaces Direct; VMware, stretched vSAN clusters",
    )
    .elsewhere("Use array mirroring or stretched storage over two links with a round trip of at most 5 ms. vSAN needs 10 Gbit/s.")
    .by(mirrored),
];

/// The possible data loss is known if the plan specifies every replication interval.
fn replicated(plan: &Plan, _: &Answers) -> Option<Seen> {
    let has_replica = |service: &Service| service.replica_seconds.is_some();
    let mut services = plan.services.iter().enumerate();
    if let Some((at, wrong)) = services.find_map(|(at, one)| Some((at, replica(plan, one).err()?)))
    {
        return known(
            Place::Service(at, "services[].replicaSeconds"),
            false,
            wrong,
        );
    }
    // A stateless service needs no replica.
    let needs_one = |one: &Service| !has_replica(one) && keeps_data(one) != Some(false);
    let without = plan.services.iter().position(needs_one);
    let place = |at| Place::Service(at, "services[].replicaSeconds");
    let intervals = plan.services.iter().filter_map(|one| one.replica_seconds);
    let Some(seconds) = intervals.max() else {
        let open = place(without.unwrap_or_default());
        return unknown(open, "no replicated service specified");
    };
    let lost = Duration::from_secs(2 * u64::from(seconds));
    let found = format!("up to {} of data loss", duration(lost));
    let is_missing = |seen: &Seen| seen.state == State::Missing;
    match (replication_link(plan, &found), without) {
        // A slow link fails the check even if other inputs are missing.
        (Some(seen), _) if is_missing(&seen) => Some(seen),
        (_, Some(at)) => {
            let name = &plan.services[at].name;
            unknown(place(at), format!("{name} has no replica"))
        }
        (Some(seen), None) => Some(seen),
        (None, None) => known(place(0), true, found),
    }
}

/// Checks the link between sites against the change rate of all replicas; `None`: it is sufficient.
fn replication_link(plan: &Plan, found: &str) -> Option<Seen> {
    let place = Place::Field("network.siteGigabitsPerSecond");
    let services = plan.services.iter();
    let replicated = services.filter(|one| one.replica_seconds.is_some());
    let changed = replicated.filter_map(|one| one.changed_gigabytes);
    let gigabytes: u64 = changed.map(u64::from).sum();
    let is_open = |one: &Service| one.replica_seconds.is_some() && one.changed_gigabytes.is_none();
    let open = plan.services.iter().position(is_open);
    // 9 GB an hour are 20 Mbit/s.
    let needed = BitRate::from_megabits((gigabytes * 8_000).div_ceil(3_600));
    let needs = format!("{found}; replication needs {needed} between sites");
    match (plan.network.site_speed, open) {
        (Some(speed), _) if speed < needed => {
            known(place, false, format!("{needs}, but the link has {speed}"))
        }
        (_, Some(at)) => unknown(
            Place::Service(at, "services[].changedGigabytesPerHour"),
            format!(
                "{found} if the link keeps up; change rate not specified for {}",
                plan.services[at].name
            ),
        ),
        (None, None) if gigabytes > 0 => unknown(place, needs),
        _ => None,
    }
}

/// Only for a cluster whose hosts are in several sites.
fn any_site(plan: &Plan, answers: &Answers) -> Option<Seen> {
    let by_site = answers.by_site(plan, Effort::QUICK)?;
    let units = by_site.cluster.failure_units.iter();
    let sites = units.filter(|unit| unit.name.is_some()).count();
    let found = counted(sites as u64, "site", "sites");
    let place = Place::Field("policy.failureUnit");
    match by_site.verdict_on(1) {
        Verdict::Survives if by_site.ground.data.is_none() => unknown(
            Place::Field("storage.kind"),
            format!("any of {found} can fail if the storage survives; storage type not specified"),
        ),
        Verdict::Survives => known(place, true, format!("any of {found} can fail")),
        Verdict::Fails => known(
            place,
            false,
            format!("at least one of {found} is a single point of failure"),
        ),
        Verdict::Undecided => unknown(place, format!("undecided whether any of {found} can fail")),
    }
}

/// Only for a cluster in several sites. More than two have a majority without a witness, unless the votes
/// can be divided into equal halves.
fn third_place(plan: &Plan, _: &Answers) -> Option<Seen> {
    let sites = plan.sites().len() as u64;
    if sites < 2 {
        return None;
    }
    let voters = Cluster::voters_failing_by(plan, FailureUnit::Site);
    if voters.rule == QuorumRule::NotNeeded {
        return None;
    }
    let can_part = sites == 2 || has_equal_halves(&voters);
    if !voters.has_witness() {
        let sites = counted(sites, "site", "sites");
        let found = format!("{sites} and no witness");
        let place = Place::Field("policy.witness");
        return can_part.then(|| known(place, false, found))?;
    }
    if sites > 2 {
        return None;
    }
    let place = Place::Field("policy.witnessPlace");
    match voters.place {
        // A witness disk is on storage at one of the sites.
        Stands::NotTold if voters.witness_is_a_disk() && !voters.witness_is_assumed => {
            known(place, false, "a disk at one of the two sites")
        }
        Stands::NotTold => unknown(place, "witness location not specified"),
        Stands::Elsewhere => known(place, true, "outside both sites"),
        Stands::In(_) | Stands::On(..) | Stands::Down => {
            known(place, false, "at one of the two sites")
        }
    }
}

/// Whether some sites have exactly half of all votes.
fn has_equal_halves(voters: &Voters) -> bool {
    let sites = voters.units.iter().filter(|unit| unit.name.is_some());
    let votes = |hosts: &[HostIndex]| {
        hosts
            .iter()
            .map(|host| u64::from(voters.votes_of(*host)))
            .sum()
    };
    let sites: Vec<u64> = sites.map(|site| votes(&site.hosts)).collect();
    let all: u64 = sites.iter().sum();
    let mut sums = BTreeSet::from([0]);
    for site in sites {
        let with: Vec<u64> = sums.iter().map(|sum| sum + site).collect();
        sums.extend(with);
    }
    all.is_multiple_of(2) && sums.contains(&(all / 2))
}

/// The maximum round trip and the minimum bandwidth for stretched storage.
fn needs(plan: &Plan) -> (Duration, BitRate) {
    let needs = plan.storage_kinds().map(|kind| match kind {
        StorageKind::StorageSpacesDirect => (1, 0),
        StorageKind::VsanOriginal | StorageKind::VsanExpress => (5, 10),
        _ => (5, 0),
    });
    let most = needs.reduce(|(time, speed), (other, more)| (time.min(other), speed.max(more)));
    let (milliseconds, gigabits) = most.unwrap_or((5, 0));
    (
        Duration::from_millis(milliseconds),
        BitRate::from_gigabits(gigabits),
    )
}

/// Checks the latency and bandwidth of the link between sites, as far as they are specified.
fn over_the_link(plan: &Plan) -> Option<Seen> {
    const SPEED: Place = Place::Field("network.siteGigabitsPerSecond");
    const FAR: Place = Place::Field("network.siteMilliseconds");
    let (longest, slowest) = needs(plan);
    let Some(time) = plan.network.site_round_trip else {
        return unknown(FAR, "round trip between sites not specified");
    };
    let found = format!("{} round trip", duration(time));
    if time > longest {
        let limit = duration(longest);
        return known(FAR, false, format!("{found}; the maximum is {limit}"));
    }
    let written = StorageInForce::of(plan).written;
    let bits = written.value.bytes_per_second().saturating_mul(8);
    let needed = BitRate::from_bits_per_second(bits).max(slowest);
    let Some(speed) = plan.network.site_speed else {
        return unknown(
            SPEED,
            format!("{found}; bandwidth between sites not specified"),
        );
    };
    let found = format!("{found}, {speed} for writes that need {needed}");
    if speed < needed {
        known(SPEED, false, found)
    } else if written.is_default() {
        unknown(
            Place::Field("storage.writtenMegabytesPerSecond"),
            format!("{found} (write rate assumed)"),
        )
    } else {
        known(SPEED, true, found)
    }
}

/// Applies to clusters in several sites. The plan decides it only if it separates copies by site, or has all disks
/// at one site.
fn mirrored(plan: &Plan, _: &Answers) -> Option<Seen> {
    if plan.sites().len() < 2 {
        return None;
    }
    let storage = &plan.storage;
    if let (Some(WitnessPlace::FaultDomain(site)), Some(StorageKind::External)) =
        (&storage.place, storage.kind)
    {
        let found = format!("the storage is only in {site}");
        return known(Place::Field("storage.place"), false, found);
    }
    let seen = over_the_link(plan)?;
    if storage.apart == Some(FailureUnit::Site) || seen.state != State::Met {
        Some(seen)
    } else {
        // A sufficient link does not show that the storage is mirrored.
        unknown(
            Place::Field("storage.copiesApartBy"),
            format!("{}; mirroring not specified", seen.found),
        )
    }
}
