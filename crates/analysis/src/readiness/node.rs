//! Readiness checks for cluster membership, quorum and live migration.
//!
//! The arguments of `check` are the code, severity, title, risk, remedy and source. Only the user
//! can answer a check without `evaluated_by`. An evaluator returns `None` if its check does not
//! apply, `decided(place, passes, evidence)` if the plan settles it, and otherwise `unanswered`.
//! The place is the plan field to correct or fill in.

use std::collections::BTreeMap;

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_assess::assess::checks::words::vm_name;
use headroom_assess::migration::schedule::vms_without_destination;
use headroom_assess::migration::schedule::{MoveKind, QuickReason, ShutdownReason};
use headroom_migration::mobility::Mobility;
use headroom_model::base::problem::Place;
use headroom_model::base::words::{counted, list};
use headroom_model::model::{HostGroup, Plan, PlatformId, Power, QuorumRule, Witness};
use headroom_model::settings::EffectivePolicy;
use headroom_model::settings::choices::Choice;
use headroom_model::settings::host::host_reserve;
use headroom_model::settings::processors::{
    CpuCompatibility, cpu_compatibility, has_unspecified_cpu, is_in_service, processors,
};
use headroom_model::units::{Memory, count};
use headroom_solver::cluster::{Location, Vm, VmIndex};
use headroom_solver::survival::Verdict;
use headroom_solver::validate::{host_limit_name, supported_hosts};

use super::Severity::{Error, Warning};
use super::hardware::cpu_mismatch_field;
use super::{Check, Evaluation, check, decided, unanswered};

pub(super) const CHECKS: &[Check] = &[
    check(
        "N1",
        Error,
        "The cluster has at least two hosts, and no more than the platform supports",
        "A single host has no failover target, and an oversized cluster is unsupported.",
        "Add a host, or split the cluster.",
        "the platform's limits",
    )
    .evaluated_by(check_host_count),
    check(
        "N2",
        Error,
        "The cluster survives the failures to tolerate",
        "VMs stay down after a failure that the plan should tolerate.",
        "The verdict shows whether capacity, quorum or storage falls short. Fix that first.",
        "Headroom's failure analysis",
    )
    .evaluated_by(check_survival),
    check(
        "N3",
        Error,
        "A cluster with an even number of votes has a witness",
        "If the cluster splits into equal halves, neither has quorum and all VMs stop.",
        "Add a file share, shared disk or cloud witness. A cloud witness needs Windows Server \
         2016 or later.",
        "Microsoft, manage cluster quorum",
    )
    .non_windows_remedy("Add a quorum device on a separate machine.")
    .evaluated_by(check_witness),
    check(
        "N4",
        Warning,
        "Every VM can be live migrated",
        "VMs that cannot be live migrated are interrupted whenever their host is patched.",
        "Removing a device usually needs a shutdown of its VM. Raise low priorities, remove \
         host-bound devices, or free capacity on hosts with compatible CPUs. Busy VMs need more \
         bandwidth. Live migration needs Windows Server 2008 R2 or later.",
        "Headroom's migration model",
    )
    .non_windows_remedy(
        "Removing a device usually needs a shutdown of its VM. Remove host-bound devices, or \
         free capacity on hosts with compatible CPUs. Busy VMs need more bandwidth.",
    )
    .evaluated_by(check_live_migration),
    check(
        "N5",
        Warning,
        "Hosts reserve memory for the hypervisor",
        "Without a reserve, memory that the hypervisor needs counts as capacity for VMs.",
        "Enter the memory that each host needs under “Host reserve”.",
        "the platform's default reserve",
    )
    .evaluated_by(check_host_reserve),
    check(
        "N6",
        Warning,
        "All hosts have the same patches and drivers",
        "A VM may fail to start on another host, and cluster validation fails.",
        "Updates can reboot a host, so drain each host first. Update all hosts in the same \
         maintenance window.",
        "Microsoft, Test-Cluster: validate software update levels",
    ),
    check(
        "N7",
        Warning,
        "Hosts run only the hypervisor",
        "Additional software needs patching and can take memory from VMs.",
        "Drain a host before you reinstall it. Install Server Core, and manage the hosts \
         remotely.",
        "Microsoft, Hyper-V best practices: Hyper-V should be the only enabled role",
    )
    .non_windows_remedy("Run other software in VMs, and manage the hosts remotely."),
    check(
        "N8",
        Error,
        "Quorum does not depend on a single disk",
        "If that disk fails, the whole cluster stops even though every host is healthy.",
        "Use node majority, with a witness if the number of hosts is even.",
        "Microsoft, manage cluster quorum: no majority (disk witness only) is not recommended",
    )
    .evaluated_by(check_disk_only_quorum),
    check(
        "N9",
        Warning,
        "There are enough drive letters for all VMs",
        "If each VM's volume needs its own drive letter, no VM can be added once the letters run \
         out.",
        "Changing a volume's path needs a shutdown of its VMs. Use mount points, or Cluster \
         Shared Volumes on Windows Server 2008 R2 and later.",
        "Windows: 26 letters without A, B, C, an optical drive and the witness disk",
    )
    .evaluated_by(check_drive_letters),
];

/// Applies only to Windows. Since 2008 R2, volumes are assumed to be shared unless the plan
/// specifies otherwise.
fn check_drive_letters(plan: &Plan, assessment: &Assessment) -> Option<Evaluation> {
    let letters = plan.platform_facts().drive_letters.value?;
    let vms = assessment.cluster.vms.len() as u64;
    let is_enough = vms <= letters.into();
    let place = Place::Field("storage.driveLetterPerVm");
    let evidence = format!("{} and {letters} drive letters", counted(vms, "VM", "VMs"));
    match plan.storage.drive_letter_per_vm {
        None if plan.platform != PlatformId::HyperV2008 => None,
        None if !is_enough => {
            unanswered(place, format!("{evidence}; not specified whether each VM needs one"))
        }
        Some(false) => decided(place, true, "volumes need no drive letters"),
        _ => decided(place, is_enough, evidence),
    }
}

/// Applies to clusters with a quorum. Only Windows has disk-only quorum.
fn check_disk_only_quorum(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    let quorum = EffectivePolicy::from_plan(plan).quorum;
    let (place, label) = (Place::Field("policy.quorum"), quorum.value.word().label);
    match quorum.value {
        QuorumRule::NotNeeded => None,
        _ if quorum.is_default() && plan.platform.is_windows() => {
            unanswered(place, format!("{label} (assumed)"))
        }
        rule => decided(place, rule != QuorumRule::DiskOnly, label),
    }
}

fn check_host_count(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    // Clusters of this size are reported on platforms without a documented limit.
    const MAX_REPORTED_HOSTS: u64 = 50;
    let place = Place::Host(0, "hosts[].count");
    let (hosts, max_hosts) = (plan.host_count(), supported_hosts(plan).value);
    let limit = max_hosts.map_or("no known limit".to_owned(), |max_hosts| {
        format!("{} supports {}", host_limit_name(plan), count(max_hosts.into()))
    });
    let is_supported = max_hosts.is_none_or(|max_hosts| hosts <= max_hosts.into());
    let evidence = format!("{}; {limit}", counted(hosts, "host", "hosts"));
    match max_hosts {
        None if hosts > MAX_REPORTED_HOSTS => unanswered(place, evidence),
        _ => decided(place, hosts >= 2 && is_supported, evidence),
    }
}

fn check_survival(_: &Plan, assessment: &Assessment) -> Option<Evaluation> {
    let target = assessment.cluster.failures;
    let failures = counted(target.into(), "failure", "failures");
    let place = Place::Field("policy.tolerate");
    match assessment.summary().status {
        SummaryStatus::NotSafe => {
            decided(place, false, format!("does not always survive {failures}"))
        }
        SummaryStatus::Unconfirmed => unanswered(place, format!("unconfirmed for {failures}")),
        _ if assessment.capacity_only().verdict_on(target) != Verdict::Survives => {
            decided(place, false, format!("does not survive {failures}"))
        }
        _ if target == 0 => decided(place, true, "no failures to tolerate"),
        _ => decided(place, true, format!("survives {failures}")),
    }
}

/// Applies to majority quorums. A voting witness that is unsupported or runs on this cluster always
/// fails the check. Otherwise the witness matters only if the hosts' votes can tie.
fn check_witness(plan: &Plan, assessment: &Assessment) -> Option<Evaluation> {
    let policy = EffectivePolicy::from_plan(plan);
    if matches!(policy.quorum.value, QuorumRule::NotNeeded | QuorumRule::DiskOnly)
        || plan.is_kubevirt()
    {
        return None;
    }
    let voters = &assessment.cluster.voters;
    let hosts = voters.voting_hosts();
    let witness = policy.witness.value;
    let evidence = format!(
        "{}, witness: {}",
        counted(hosts, "voting host", "voting hosts"),
        witness.word().phrase
    );
    let place = Place::Field("policy.witness");
    let witness_has_vote = voters.has_witness();
    let is_supported = plan.platform_facts().witnesses.contains(&witness);
    if witness_has_vote && witness != Witness::None && !is_supported {
        let evidence = format!("{evidence} (not supported by {})", plan.platform_facts().name);
        return decided(place, false, evidence);
    }
    if witness_has_vote && matches!(voters.place, Location::On(..)) {
        let evidence = format!("{evidence} (on a host of this cluster)");
        return decided(Place::Field("policy.witnessPlace"), false, evidence);
    }
    if policy.witness.is_default() && voters.can_tie() && witness != Witness::None {
        return unanswered(place, format!("{evidence} (assumed)"));
    }
    let may_be_a_vm = matches!(witness, Witness::FileShare | Witness::QuorumDevice);
    if witness_has_vote && voters.can_tie() && may_be_a_vm && plan.policy.witness_place.is_none() {
        let evidence =
            format!("{evidence} (location not specified, so it may be a VM of this cluster)");
        return unanswered(Place::Field("policy.witnessPlace"), evidence);
    }
    decided(
        place,
        !voters.can_tie() || witness_has_vote,
        if witness_has_vote || witness == Witness::None {
            evidence
        } else {
            format!("{evidence} (has no vote here)")
        },
    )
}

/// Why a VM cannot be live migrated. The finding lists the reasons in this order, and points to the
/// field of the first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Blocker {
    HostBound,
    RestartsToMove,
    QuickMigrated,
    DoesNotConverge,
    IncompatibleCpu,
    NoCapacity,
}

impl Blocker {
    /// A phrase for the finding's evidence.
    fn description(self) -> &'static str {
        match self {
            Blocker::HostBound => "host-bound",
            Blocker::RestartsToMove => "must restart to move",
            Blocker::QuickMigrated => "low priority, so drained by quick migration",
            Blocker::DoesNotConverge => "dirty rate exceeds the migration bandwidth",
            Blocker::IncompatibleCpu => "no other host has a compatible CPU",
            Blocker::NoCapacity => "no compatible host has enough free capacity",
        }
    }

    /// The field that causes it, for a VM of this group.
    fn place(self, plan: &Plan, group: usize) -> Place {
        let field = match self {
            Blocker::HostBound => "vms[].hostBound",
            Blocker::RestartsToMove => "vms[].restartsToMove",
            Blocker::QuickMigrated => "vms[].priority",
            Blocker::DoesNotConverge => "vms[].workload.dirtyRateMegabytesPerSecond",
            Blocker::IncompatibleCpu => return cpu_mismatch_field(plan),
            Blocker::NoCapacity => "vms[].memoryMib",
        };
        Place::Vm(group, field)
    }
}

/// The VMs that cannot be live migrated, by reason.
fn blocked_vms(plan: &Plan, assessment: &Assessment) -> BTreeMap<Blocker, Vec<VmIndex>> {
    let cluster = &assessment.cluster;
    let without_capacity = vms_without_destination(cluster, &assessment.placement);
    // Reasons in the VM itself, which take precedence over the lack of a destination.
    let blocker = |vm: &Vm| {
        let mobility = Mobility::in_drain(&plan.vms[vm.group], plan.platform);
        match mobility.kind(assessment.migration.get(vm.group)?) {
            MoveKind::Live | MoveKind::Stopped => None,
            MoveKind::Quick(QuickReason::Restart) => Some(Blocker::RestartsToMove),
            MoveKind::Quick(QuickReason::LowPriority) => Some(Blocker::QuickMigrated),
            MoveKind::Quick(QuickReason::NeverEnds)
            | MoveKind::ShutDown(ShutdownReason::CannotMove) => Some(Blocker::DoesNotConverge),
            MoveKind::Quick(QuickReason::Platform) | MoveKind::ShutDown(_) => {
                Some(Blocker::HostBound)
            }
        }
    };
    let destination_blocker = |vm: &Vm| {
        let home = vm.unit.and_then(|unit| assessment.placement.host_of(unit));
        if home.is_some_and(|home| cluster.has_no_compatible_peer(home)) {
            Blocker::IncompatibleCpu
        } else {
            Blocker::NoCapacity
        }
    };
    let mut blocked: BTreeMap<Blocker, Vec<VmIndex>> = BTreeMap::new();
    for (index, vm) in (0..).map(VmIndex).zip(&cluster.vms) {
        let lacks_capacity = without_capacity.binary_search(&index).is_ok();
        let reason = blocker(vm).or_else(|| lacks_capacity.then(|| destination_blocker(vm)));
        if let Some(reason) = reason.filter(|_| plan.vms[vm.group].power == Power::Running) {
            blocked.entry(reason).or_default().push(index);
        }
    }
    blocked
}

fn check_live_migration(plan: &Plan, assessment: &Assessment) -> Option<Evaluation> {
    if !plan.platform_facts().live_migration.value {
        let evidence = "the platform has no live migration";
        return decided(Place::Field("platform"), false, evidence);
    }
    let (cluster, blocked) = (&assessment.cluster, blocked_vms(plan, assessment));
    let evidence = blocked.iter().map(|(reason, vms)| {
        let names = vms.iter().map(|vm| vm_name(cluster, *vm));
        format!("{}: {}", list(names, 3), reason.description())
    });
    let evidence: Vec<String> = evidence.collect();
    let first_field = blocked.iter().find_map(|(reason, vms)| {
        let vm = vms.first()?;
        Some(reason.place(plan, cluster.vms[*vm].group))
    });
    let unspecified_cpu = plan.hosts.iter().position(has_unspecified_cpu);
    match (first_field, unspecified_cpu) {
        (Some(place), _) => decided(place, false, evidence.join("; ")),
        (None, Some(index)) => unanswered(
            Place::Host(index, "hosts[].processor"),
            "all VMs can if the CPUs are compatible; CPU models not specified",
        ),
        _ if cpu_compatibility(plan) == CpuCompatibility::IfCompatible => unanswered(
            Place::Field("policy.processorCompatibility"),
            format!(
                "all VMs can if compatibility mode is on; hosts have {}",
                list(processors(plan), 3)
            ),
        ),
        _ => decided(Place::Field("network.linkGigabitsPerSecond"), true, "all VMs can"),
    }
}

/// Reports a host without a reserve, or else the one with the lowest relative to its default.
fn check_host_reserve(plan: &Plan, _: &Assessment) -> Option<Evaluation> {
    let compare_reserve = |host: &HostGroup| {
        let default_host = HostGroup { reserve: None, ..host.clone() };
        let (reserve, default_reserve) =
            (host_reserve(plan, host), host_reserve(plan, &default_host).value);
        let percent_of_default = 100 * reserve.value.kib() / default_reserve.kib().max(1);
        (reserve, default_reserve, percent_of_default)
    };
    let hosts = plan.hosts.iter().enumerate();
    let hosts = hosts.filter(|(_, host)| is_in_service(host));
    let hosts = hosts.map(|(index, host)| (index, host, compare_reserve(host)));
    let (index, host, (reserve, default_reserve, percent_of_default)) =
        hosts.min_by_key(|(_, _, (reserve, _, percent_of_default))| {
            (reserve.value > Memory::ZERO, *percent_of_default)
        })?;
    let place = Place::Host(index, "hosts[].reserveMib");
    let evidence = format!("{} on {}", reserve.value, host.name);
    match reserve.value {
        _ if reserve.is_default() && !plan.platform_facts().host_reserve.verified => {
            unanswered(place, format!("{evidence} (assumed)"))
        }
        // A reserve below the default may be enough, but one below a tenth of it is probably a mistake.
        Memory::ZERO => decided(place, false, evidence),
        _ if percent_of_default < 10 => {
            decided(place, false, format!("{evidence}; the default is {default_reserve}"))
        }
        _ => decided(place, true, evidence),
    }
}
