//! Readiness checks for cluster membership, quorum and live migration.

use std::collections::BTreeMap;

use super::Severity::{Error, Warning};
use super::hardware::of_processors;
use super::{Check, Seen, check, known, unknown};
use crate::assess::Answers;
use crate::assess::checks::SummaryStatus;
use crate::base::problem::Place;
use crate::base::words::{counted, list};
use crate::cluster::{Stands, Vm, VmIndex};
use crate::migration::Outcome;
use crate::migration::schedule::no_room_elsewhere;
use crate::model::{HostGroup, Plan, PlatformId, Power, Priority, QuorumRule, Witness};
use crate::settings::PolicyInForce;
use crate::settings::choices::Choice;
use crate::settings::host::host_reserve;
use crate::settings::processors::{Alike, alike, has_open_processor, processors, serves};
use crate::survival::Verdict;
use crate::units::{Memory, count};
use crate::validate::{host_limit_name, supported_hosts};

pub(super) const CHECKS: &[Check] = &[
    check(
        "N1",
        Error,
        "The cluster has at least two hosts, and no more than the platform supports",
        "A single host has no failover target, and an oversized cluster is unsupported.",
        "Add a host, or split the cluster.",
        "the platform's limits",
    )
    .by(number_of_hosts),
    check(
        "N2",
        Error,
        "The cluster survives the failures to tolerate",
        "VMs stay down after a failure that the plan should tolerate.",
        "The verdict shows whether capacity, quorum or storage falls short. Fix that first.",
        "Headroom's failure analysis",
    )
    .by(survives),
    check(
        "N3",
        Error,
        "A cluster with an even number of votes has a witness",
        "If the cluster splits into equal halves, neither has quorum and all VMs stop.",
        "Add a file share, shared disk or cloud witness. A cloud witness needs Windows Server 2016 or later.",
        "Microsoft, manage cluster quorum",
    )
    .elsewhere("Add a quorum device on a separate machine.")
    .by(has_witness),
    check(
        "N4",
        Warning,
        "Every VM can be live migrated",
        "VMs that cannot be live migrated are interrupted whenever their host is patched.",
        "Removing a device usually needs a shutdown of its VM. Raise low priorities, remove host-bound devices, or free capacity on hosts with compatible CPUs. Busy VMs need more bandwidth. Live migration needs Windows Server 2008 R2 or later.",
        "Headroom's migration model",
    )
    .elsewhere("Removing a device usually needs a shutdown of its VM. Remove host-bound devices, or free capacity on hosts with compatible CPUs. Busy VMs need more bandwidth.")
    .by(moves_live),
    check(
        "N5",
        Warning,
        "Hosts reserve memory for the hypervisor",
        "Without a reserve, memory that the hypervisor needs counts as capacity for VMs.",
        "Enter the memory that each host needs under “Host reserve”.",
        "the platform's default reserve",
    )
    .by(keeps_reserve),
    check(
        "N6",
        Warning,
        "All hosts have the same patches and drivers",
        "A VM may fail to start on another host, and cluster validation fails.",
        "Updates can reboot a host, so drain each host first. Update all hosts in the same maintenance window.",
        "Microsoft, Test-Cluster: validate software update levels",
    ),
    check(
        "N7",
        Warning,
        "Hosts run only the hypervisor",
        "Additional software needs patching and can take memory from VMs.",
        "Drain a host before you reinstall it. Install Server Core, and manage the hosts remotely.",
        "Microsoft, Hyper-V best practices: Hyper-V should be the only enabled role",
    )
    .elsewhere("Run other software in VMs, and manage the hosts remotely."),
    check(
        "N8",
        Error,
        "Quorum does not depend on a single disk",
        "If that disk fails, the whole cluster stops even though every host is healthy.",
        "Use node majority, with a witness if the number of hosts is even.",
        "Microsoft, manage cluster quorum: no majority (disk witness only) is not recommended",
    )
    .by(more_than_a_disk),
    check(
        "N9",
        Warning,
        "There are enough drive letters for all VMs",
        "If each VM's volume needs its own drive letter, no VM can be added once the letters run out.",
        "Changing a volume's path needs a shutdown of its VMs. Use mount points, or Cluster Shared Volumes on Windows Server 2008 R2 and later.",
        "Windows: 26 letters without A, B, C, an optical drive and the witness disk",
    )
    .by(has_letters),
];

/// Only for Windows. From 2008 R2 on volumes are shared, unless the plan says otherwise.
fn has_letters(plan: &Plan, answers: &Answers) -> Option<Seen> {
    let letters = plan.platform_facts().drive_letters.value?;
    let vms = answers.cluster.vms.len() as u64;
    let is_enough = vms <= letters.into();
    let place = Place::Field("storage.driveLetterPerVm");
    let found = format!("{} and {letters} drive letters", counted(vms, "VM", "VMs"));
    match plan.storage.drive_letter_per_vm {
        None if plan.platform != PlatformId::HyperV2008 => None,
        None if !is_enough => unknown(
            place,
            format!("{found}; not specified whether each VM needs one"),
        ),
        Some(false) => known(place, true, "volumes need no drive letters"),
        _ => known(place, is_enough, found),
    }
}

/// Applies to clusters with a quorum. Only Windows has disk-only quorum.
fn more_than_a_disk(plan: &Plan, _: &Answers) -> Option<Seen> {
    let quorum = PolicyInForce::of(plan).quorum;
    let (place, label) = (Place::Field("policy.quorum"), quorum.value.word().label);
    match quorum.value {
        QuorumRule::NotNeeded => None,
        _ if quorum.is_default() && plan.platform.is_of_windows() => {
            unknown(place, format!("{label} (assumed)"))
        }
        rule => known(place, rule != QuorumRule::DiskOnly, label),
    }
}

fn number_of_hosts(plan: &Plan, _: &Answers) -> Option<Seen> {
    // Clusters of this size are reported on platforms without a documented limit.
    const REPORTED: u64 = 50;
    let place = Place::Host(0, "hosts[].count");
    let (hosts, most) = (plan.host_count(), supported_hosts(plan).value);
    let limit = most.map_or("no known limit".to_owned(), |most| {
        format!("{} supports {}", host_limit_name(plan), count(most.into()))
    });
    let is_supported = most.is_none_or(|most| hosts <= most.into());
    let found = format!("{}; {limit}", counted(hosts, "host", "hosts"));
    match most {
        None if hosts > REPORTED => unknown(place, found),
        _ => known(place, hosts >= 2 && is_supported, found),
    }
}

fn survives(_: &Plan, answers: &Answers) -> Option<Seen> {
    let asked = answers.cluster.failures;
    let failures = counted(asked.into(), "failure", "failures");
    let place = Place::Field("policy.tolerate");
    match answers.summary().status {
        SummaryStatus::NotSafe => {
            known(place, false, format!("does not always survive {failures}"))
        }
        SummaryStatus::Unconfirmed => unknown(place, format!("unconfirmed for {failures}")),
        _ if answers.verdict_on(asked) != Verdict::Survives => {
            known(place, false, format!("does not survive {failures}"))
        }
        _ if asked == 0 => known(place, true, "no failures to tolerate"),
        _ => known(place, true, format!("survives {failures}")),
    }
}

fn has_witness(plan: &Plan, answers: &Answers) -> Option<Seen> {
    let policy = PolicyInForce::of(plan);
    if matches!(
        policy.quorum.value,
        QuorumRule::NotNeeded | QuorumRule::DiskOnly
    ) {
        return None;
    }
    let voters = &answers.cluster.voters;
    let hosts = voters.voting_hosts();
    let witness = policy.witness.value;
    let found = format!(
        "{}, witness: {}",
        counted(hosts, "voting host", "voting hosts"),
        witness.word().phrase
    );
    let place = Place::Field("policy.witness");
    let votes = voters.has_witness();
    let is_of_platform = plan.platform_facts().witnesses.contains(&witness);
    if votes && witness != Witness::None && !is_of_platform {
        let found = format!("{found} (not supported by {})", plan.platform_facts().name);
        return known(place, false, found);
    }
    if votes && matches!(voters.place, Stands::On(..)) {
        let found = format!("{found} (on a host of this cluster)");
        return known(Place::Field("policy.witnessPlace"), false, found);
    }
    if policy.witness.is_default() && voters.can_tie() && witness != Witness::None {
        return unknown(place, format!("{found} (assumed)"));
    }
    let may_be_a_vm = matches!(witness, Witness::FileShare | Witness::QuorumDevice);
    if votes && voters.can_tie() && may_be_a_vm && plan.policy.witness_place.is_none() {
        let found = format!("{found} (location not specified, so it may be a VM of this cluster)");
        return unknown(Place::Field("policy.witnessPlace"), found);
    }
    known(
        place,
        !voters.can_tie() || votes,
        if votes || witness == Witness::None {
            found
        } else {
            format!("{found} (has no vote here)")
        },
    )
}

/// Why a VM cannot be live migrated.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Blocker {
    Bound,
    Restarts,
    IsSaved,
    IsBusy,
    IncompatibleCpu,
    NoCapacity,
}

impl Blocker {
    /// In a sentence.
    fn words(self) -> &'static str {
        match self {
            Blocker::Bound => "host-bound",
            Blocker::Restarts => "must restart to move",
            Blocker::IsSaved => "low priority, so drained by quick migration",
            Blocker::IsBusy => "dirty rate exceeds the migration bandwidth",
            Blocker::IncompatibleCpu => "no other host has a compatible CPU",
            Blocker::NoCapacity => "no compatible host has enough free capacity",
        }
    }

    /// The field that causes it, for a VM of this group.
    fn place(self, plan: &Plan, group: usize) -> Place {
        let field = match self {
            Blocker::Bound => "vms[].hostBound",
            Blocker::Restarts => "vms[].restartsToMove",
            Blocker::IsSaved => "vms[].priority",
            Blocker::IsBusy => "vms[].workload.dirtyRateMegabytesPerSecond",
            Blocker::IncompatibleCpu => return of_processors(plan),
            Blocker::NoCapacity => "vms[].memoryMib",
        };
        Place::Vm(group, field)
    }
}

/// The VMs that cannot be live migrated, by reason.
fn blocked_vms(plan: &Plan, answers: &Answers) -> BTreeMap<Blocker, Vec<VmIndex>> {
    let cluster = &answers.cluster;
    let crowded = no_room_elsewhere(cluster, &answers.placement);
    let saves_low = plan.platform.failover().drains_low_by_quick.value;
    let blocker = |vm: &Vm| match answers.migration.get(vm.group)?.live {
        None if plan.vms[vm.group].restarts_to_move => Some(Blocker::Restarts),
        None => Some(Blocker::Bound),
        Some(_) if saves_low && plan.vms[vm.group].priority == Priority::Low => {
            Some(Blocker::IsSaved)
        }
        Some(Outcome::DoesNotConverge(_)) => Some(Blocker::IsBusy),
        Some(_) => None,
    };
    let for_lack = |vm: &Vm| {
        let home = vm.unit.and_then(|unit| answers.placement.host_of(unit));
        if home.is_some_and(|home| cluster.is_unlike_all(home)) {
            Blocker::IncompatibleCpu
        } else {
            Blocker::NoCapacity
        }
    };
    let mut all: BTreeMap<Blocker, Vec<VmIndex>> = BTreeMap::new();
    for (at, vm) in (0..).map(VmIndex).zip(&cluster.vms) {
        let lacks_capacity = crowded.binary_search(&at).is_ok();
        let why = blocker(vm).or_else(|| lacks_capacity.then(|| for_lack(vm)));
        if let Some(why) = why.filter(|_| plan.vms[vm.group].power == Power::Running) {
            all.entry(why).or_default().push(at);
        }
    }
    all
}

fn moves_live(plan: &Plan, answers: &Answers) -> Option<Seen> {
    if !plan.platform_facts().live_migration.value {
        let found = "the platform has no live migration";
        return known(Place::Field("platform"), false, found);
    }
    let (cluster, all) = (&answers.cluster, blocked_vms(plan, answers));
    let found = all.iter().map(|(why, vms)| {
        let names = vms.iter().map(|vm| cluster.vm_name(*vm));
        format!("{}: {}", list(names, 3), why.words())
    });
    let found: Vec<String> = found.collect();
    let first = all.iter().find_map(|(why, vms)| {
        let vm = vms.first()?;
        Some(why.place(plan, cluster.vms[*vm].group))
    });
    let open = plan.hosts.iter().position(has_open_processor);
    match (first, open) {
        (Some(place), _) => known(place, false, found.join("; ")),
        (None, Some(at)) => unknown(
            Place::Host(at, "hosts[].processor"),
            "all VMs can if the CPUs are compatible; CPU models not specified",
        ),
        _ if alike(plan) == Alike::IfCompatible => unknown(
            Place::Field("policy.processorCompatibility"),
            format!(
                "all VMs can if compatibility mode is on; hosts have {}",
                list(processors(plan), 3)
            ),
        ),
        _ => known(
            Place::Field("network.linkGigabitsPerSecond"),
            true,
            "all VMs can",
        ),
    }
}

/// Reports the host whose reserve is lowest relative to its default.
fn keeps_reserve(plan: &Plan, _: &Answers) -> Option<Seen> {
    let kept = |host: &HostGroup| {
        let usual = HostGroup {
            reserve: None,
            ..host.clone()
        };
        let (kept, usual) = (host_reserve(plan, host), host_reserve(plan, &usual).value);
        let share = 100 * kept.value.kib() / usual.kib().max(1);
        (kept, usual, share)
    };
    let hosts = plan.hosts.iter().enumerate();
    let hosts = hosts.filter(|(_, host)| serves(host));
    let hosts = hosts.map(|(at, host)| (at, host, kept(host)));
    let (at, host, (kept, usual, share)) =
        hosts.min_by_key(|(_, _, (kept, _, share))| (kept.value > Memory::ZERO, *share))?;
    let place = Place::Host(at, "hosts[].reserveMib");
    let found = format!("{} on {}", kept.value, host.name);
    match kept.value {
        _ if kept.is_default() && !plan.platform_facts().host_reserve.verified => {
            unknown(place, format!("{found} (assumed)"))
        }
        // A reserve below the default may be enough, but one below a tenth of it is probably a mistake.
        Memory::ZERO => known(place, false, found),
        _ if share < 10 => known(place, false, format!("{found}; the default is {usual}")),
        _ => known(place, true, found),
    }
}
