//! The JSON form of the failover capacity: the failures that the tested placement survives.

use headroom_analysis::analysis::overview::Overview;
use headroom_assess::assess::variants::MemoryAccounting;
use headroom_assess::assess::{Assessment, Basis, BestPlacement, CapacityOnly};
use headroom_assess::scheduler::{Prediction, PredictionKind};
use headroom_solver::cluster::{Cluster, FailureUnit, Placement, UnitIndex, VmIndex};
use headroom_solver::survival::{
    self, ClusterHealth, Health, QuorumAndStorage, Verdict, VmOutcome,
};
use headroom_text::report::describe_variant;
use headroom_text::report::levels::down;
use headroom_text::report::words::units_down;
use serde::Serialize;

use super::Options;
use super::amount::host_names;
use super::number::Number;
use super::reason::{Reason, Shortage};
use super::storage::Data;

/// The failover capacity, which is the number of hosts that can fail.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct FailoverCapacity {
    /// Whether the tested placement was `given`, `completed` or `planned` by Headroom.
    pub basis: &'static str,
    /// VMs without a specified host, for which Headroom chose one. An affinity group counts once.
    pub placed_by_headroom: u32,
    /// The placement that was tested.
    pub placement: Vec<Home>,
    /// The proof that the VMs without a host do not fit.
    pub homeless_reason: Option<Reason>,
    /// The most failures among `levels` with which every check passes. It never exceeds
    /// `summary.failuresTolerated`. `None`: the VMs do not all run even now.
    pub tolerated: Option<u32>,
    /// What the placement survives, for each number of failures, by capacity, quorum and storage alone. A
    /// level can survive although the cluster is not safe, for example because HA is off.
    pub levels: Vec<Level>,
    /// The results with other ways to count demand.
    pub counted_otherwise: Vec<CountedOtherwise>,
    /// The failures that quorum survives.
    pub quorum: Quorum,
    /// The failures that storage survives. `None` if the plan specifies no storage type.
    pub data: Option<Data>,
    /// The result for each storage pool, in order. `data` is the weakest one that VMs need.
    pub pools: Vec<Data>,
    /// What happens when each host fails alone; `None`: not asked for.
    pub restart_plans: Option<Vec<RestartPlan>>,
    /// The result of each fault domain or site failure. `null` unless requested.
    pub domain_restart_plans: Option<Vec<DomainRestartPlan>>,
}

/// The result with another way to count demand.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct CountedOtherwise {
    /// With `within-target`, no host exceeds the policy's utilization target. With `giving-back`, VMs restart one
    /// after another, and each releases the memory that it needs only to start. The latter is omitted if quorum or
    /// storage is the limit.
    pub count: &'static str,
    /// The largest number of hosts that can fail, in any combination, up to the target.
    pub tolerated: Option<u32>,
    /// The same result as text.
    pub sentence: String,
}

/// The failures that quorum survives.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Quorum {
    /// The effective votes before any failure. `None` if the cluster needs no quorum.
    pub votes: Option<u32>,
    /// The votes needed for quorum.
    pub needed: Option<u32>,
    /// How many hosts can fail simultaneously, in any combination. `None` if there is no quorum to begin with. A
    /// witness without a location is assumed to be in the worst one.
    pub survived_at_once: Option<u32>,
    /// How many may fail one after another.
    pub survived_one_after_another: Option<u32>,
    /// The failures survived in the policy's order, if a witness without a specified location is in an independent
    /// one.
    pub survived_if_witness_elsewhere: Option<u32>,
    /// Whether one failure is survived although the witness fails with it.
    pub one_survived_without_witness: bool,
    /// The same result as text.
    pub sentence: String,
}

/// Where a VM runs.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Home {
    /// The VM.
    pub vm: String,
    /// Its host. `None` if it does not fit.
    pub host: Option<String>,
}

/// The answer for one number of failures.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Level {
    /// The number of simultaneous host failures, k.
    pub failures: u32,
    /// `survives`, `fails` or `undecided`, considering capacity, quorum and storage.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["survives", "fails", "undecided"])))]
    pub verdict: &'static str,
    /// The verdict for capacity alone.
    pub room: &'static str,
    /// Whether the cluster keeps quorum: `kept`, `if-witness-elsewhere` or `lost`.
    pub votes: &'static str,
    /// Whether storage stays available, with the values of `votes`, or `not-told` without a storage type.
    pub data: &'static str,
    /// How many sets of k hosts there are.
    pub sets: Number,
    /// How many of them were tested.
    pub tested: Number,
    /// Tested sets after which every VM fits.
    pub survived: Number,
    /// Tested sets after which some VM certainly stays down.
    pub failed: Number,
    /// Whether some set survives only because anti-affinity is ignored.
    pub breaks_anti_affinity: bool,
    /// The set that leaves the most VM memory unplaced.
    pub worst: Option<FailingSet>,
}

/// A set of hosts whose failure leaves VMs down.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct FailingSet {
    /// The hosts that fail. Empty if the VMs do not fit even without a failure.
    pub hosts: Vec<String>,
    /// The VM to name first.
    pub first_left_over: Option<String>,
    /// The VMs that stay down.
    pub left_over: Vec<String>,
    /// Memory of those VMs.
    pub left_over_memory_mib: Number,
    /// What the first of them lacks; `None`: no surviving host may run it.
    pub shortage: Option<Shortage>,
    /// Why no arrangement exists; `None`: undecided.
    pub reason: Option<Reason>,
}

/// What happens when one host fails.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct RestartPlan {
    /// The host that fails.
    pub failed_host: String,
    #[serde(flatten)]
    pub then: AfterFailure,
}

/// What happens when one fault domain or site fails.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct DomainRestartPlan {
    /// What fails.
    pub failed_domain: String,
    /// Its hosts that are in service.
    pub hosts: Vec<String>,
    #[serde(flatten)]
    pub then: AfterFailure,
}

/// The outcome for the VMs after a failure.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct AfterFailure {
    /// `survives`, `fails` or `undecided`, considering capacity, quorum and storage. Without quorum, storage or HA,
    /// all lists are empty and a failure that affects VMs `fails`.
    #[cfg_attr(feature = "schema", schemars(extend("enum" = ["survives", "fails", "undecided"])))]
    pub verdict: &'static str,
    /// Whether the cluster keeps quorum: `kept`, `if-witness-elsewhere` or `lost`. Without quorum, nothing restarts.
    pub votes: &'static str,
    /// Whether storage stays available, with the values of `votes`, or `not-told` without a storage type.
    pub data: &'static str,
    /// Where its VMs restart.
    pub restarts: Vec<Home>,
    /// VMs on other hosts that move to free capacity, with their targets.
    pub moves: Vec<Home>,
    /// VMs that stay down, or are shut down, as the policy permits.
    pub shed: Vec<String>,
    /// VMs without capacity, including stopped VMs that count.
    pub left_over: Vec<String>,
    /// Where the platform's scheduler puts each VM of the failed hosts, and each running VM that it displaces. The
    /// host is `null` for a VM that stays down. The restarts come first, in start order.
    pub predicted: Vec<Home>,
    /// `simulated` for a known scheduler; otherwise `stranding-order` or `example`. `null`: the cluster stops, or HA
    /// is off.
    pub predicted_by: Option<&'static str>,
    /// The VMs that are expected to stay down with the platform's scheduler. `verdict` and `leftOver` describe the best restart plan instead.
    pub expected_down: Vec<String>,
}

impl FailoverCapacity {
    /// Builds the failover capacity section of the report. A refutation in `best_placement` decides the
    /// levels that their own search left open.
    pub(super) fn new(
        overview: Overview,
        best_placement: &BestPlacement,
        options: &Options,
    ) -> FailoverCapacity {
        let (assessment, cluster) = (overview.assessment(), &overview.assessment().cluster);
        let only_target = options.failures.map(|_| overview.capacity_at_target());
        let by_capacity = match &only_target {
            Some(levels) => assessment.capacity_only().with_levels(levels),
            None => overview.capacity_levels(),
        };
        let mut section =
            FailoverCapacity::by_capacity(by_capacity.with_best_placement(best_placement));
        if options.restart_plans {
            let plans = cluster.hosts_in_service().map(|host| RestartPlan {
                failed_host: cluster.host_name(host),
                then: AfterFailure::new(overview, &FailureUnit::host(host)),
            });
            section.restart_plans = Some(plans.collect());
            let plans = cluster.single_failures().filter_map(|failed| {
                Some(DomainRestartPlan {
                    failed_domain: failed.name.clone()?,
                    hosts: host_names(cluster, failed.hosts.iter().copied()),
                    then: AfterFailure::new(overview, &failed),
                })
            });
            section.domain_restart_plans = Some(plans.collect());
        }
        let mut failures = overview.failures();
        if failures.is_lower_bound() && failures.count() < section.tolerated {
            failures = overview.with_exact_count().failures();
        }
        // A plan without VMs has no count.
        section.tolerated = section.tolerated.min(failures.count().or(Some(0)));
        section
    }

    /// The same section without restart plans. Its `tolerated` counts only capacity, quorum and storage.
    pub fn by_capacity(by_capacity: CapacityOnly) -> FailoverCapacity {
        let (assessment, cluster) = (by_capacity.assessment, &by_capacity.assessment.cluster);
        let (basis, placed_by_headroom) = match assessment.basis {
            Basis::Given => ("given", 0),
            Basis::Completed(placed) => ("completed", placed),
            Basis::Planned => ("planned", cluster.units.len() as u32),
        };
        FailoverCapacity {
            basis,
            placed_by_headroom,
            placement: vm_hosts(cluster, &assessment.placement),
            homeless_reason: assessment.homeless_reason.as_ref().map(|reason| {
                let unplaced = units_down(cluster, &assessment.placement, &[], &[]);
                Reason::new(cluster, reason, &unplaced)
            }),
            tolerated: by_capacity.tolerated(),
            levels: by_capacity.levels.iter().map(|level| Level::new(by_capacity, level)).collect(),
            counted_otherwise: by_capacity
                .variants
                .iter()
                .map(|variant| CountedOtherwise {
                    count: match variant.count {
                        MemoryAccounting::Within(_) => "within-target",
                        MemoryAccounting::GivingBack => "giving-back",
                    },
                    tolerated: variant.tolerated,
                    sentence: describe_variant(assessment, *variant),
                })
                .collect(),
            quorum: Quorum::new(assessment),
            data: Data::least_resilient(assessment),
            pools: Data::all_pools(assessment),
            restart_plans: None,
            domain_restart_plans: None,
        }
    }
}

impl Quorum {
    fn new(assessment: &Assessment) -> Quorum {
        let quorum = &assessment.ground.quorum;
        let votes = quorum.votes_now();
        Quorum {
            votes,
            needed: quorum.needed_now(),
            survived_at_once: quorum.tolerated_simultaneous(),
            survived_one_after_another: quorum.tolerated_sequential(),
            survived_if_witness_elsewhere: quorum.tolerated_with_external_witness(),
            one_survived_without_witness: quorum.survives_one_without_witness(),
            sentence: headroom_text::report::quorum::sentence(assessment),
        }
    }
}

impl Level {
    fn new(by_capacity: CapacityOnly, level: &survival::Level) -> Level {
        let assessment = by_capacity.assessment;
        Level {
            failures: level.failures,
            verdict: verdict_key(by_capacity.verdict(level)),
            room: verdict_key(by_capacity.capacity_verdict(level)),
            votes: health_key(assessment.ground.after(level.failures).votes),
            data: storage_key(&assessment.ground, assessment.ground.after(level.failures)),
            sets: Number::count(level.sets),
            tested: Number::count(level.tested),
            survived: Number::count(level.survived),
            failed: Number::count(level.failed),
            breaks_anti_affinity: level.breaks_soft_exclusion,
            worst: level.worst.as_ref().map(|set| FailingSet::new(assessment, set)),
        }
    }
}

impl FailingSet {
    fn new(assessment: &Assessment, set: &survival::FailingSet) -> FailingSet {
        let cluster = &assessment.cluster;
        let down = down(assessment, set);
        // Before a failure, all VMs of a unit count. After one, only those that restart do.
        let after_a_failure = !set.hosts.is_empty();
        let left_over = vm_names(cluster, &set.left_over, after_a_failure);
        FailingSet {
            hosts: host_names(cluster, set.hosts.iter().copied()),
            first_left_over: left_over.first().cloned(),
            left_over,
            left_over_memory_mib: Number::mib_of_kib(set.left_over_memory),
            shortage: set.shortage.as_ref().map(|shortage| Shortage::new(cluster, shortage)),
            reason: set.reason.as_ref().map(|reason| Reason::new(cluster, reason, &down)),
        }
    }
}

impl AfterFailure {
    /// Evaluates the failure of one host, fault domain or site.
    fn new(overview: Overview, failed: &FailureUnit) -> AfterFailure {
        let (assessment, cluster) = (overview.assessment(), &overview.assessment().cluster);
        let name = |vm| cluster.vm_name(vm);
        let vm_host =
            |(vm, host)| Home { vm: cluster.vm_name(vm), host: Some(cluster.host_name(host)) };
        let result = overview.tested_failure(failed);
        let (outcome, verdict) = match result.blocker {
            Some(_) => (&result.expected, result.verdict),
            None => (&result.best_case, result.best_case.overall()),
        };
        let prediction = result.predicted;
        AfterFailure {
            expected_down: result.expected.vms(VmOutcome::FindsNoRoom).map(name).collect(),
            predicted: predicted_hosts(cluster, prediction.as_ref()),
            predicted_by: prediction.map(|prediction| match prediction.kind {
                PredictionKind::Simulated => "simulated",
                PredictionKind::StrandingOrder => "stranding-order",
                _ => "example",
            }),
            verdict: verdict_key(verdict),
            votes: health_key(outcome.standing.votes),
            data: storage_key(&assessment.ground, outcome.standing),
            restarts: outcome.restarted().map(vm_host).collect(),
            moves: outcome.moved().map(vm_host).collect(),
            shed: outcome.shed_vms().all().map(name).collect(),
            left_over: outcome.vms(VmOutcome::FindsNoRoom).map(name).collect(),
        }
    }
}

/// The restarts of a prediction in start order, then the VMs that it displaces or reboots.
pub(super) fn predicted_hosts(cluster: &Cluster, prediction: Option<&Prediction>) -> Vec<Home> {
    let assignments = prediction.into_iter();
    let assignments = assignments.flat_map(|prediction| {
        prediction
            .restarts
            .iter()
            .chain(&prediction.displaced)
            .copied()
            .chain(prediction.rebooted_in_place())
    });
    assignments
        .map(|(vm, host)| Home {
            vm: cluster.vm_name(vm),
            host: host.map(|host| cluster.host_name(host)),
        })
        .collect()
}

/// The host of each VM, in plan order. VMs that belong to no placement unit are omitted.
pub(super) fn vm_hosts(cluster: &Cluster, placement: &Placement) -> Vec<Home> {
    let vms = (0..).map(VmIndex).zip(&cluster.vms);
    vms.filter_map(|(index, vm)| {
        let host = placement.host_of(vm.unit?);
        Some(Home { vm: cluster.vm_name(index), host: host.map(|host| cluster.host_name(host)) })
    })
    .collect()
}

pub(super) fn verdict_key(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Survives => "survives",
        Verdict::Fails => "fails",
        Verdict::Undecided => "undecided",
    }
}

/// The JSON keyword for the health of storage, or `not-told` if the plan specifies no storage type.
pub(super) fn storage_key(
    quorum_and_storage: &QuorumAndStorage,
    health: ClusterHealth,
) -> &'static str {
    match quorum_and_storage.data {
        Some(_) => health_key(health.data),
        None => "not-told",
    }
}

/// The JSON keyword for the health of quorum or storage.
pub(super) fn health_key(health: Health) -> &'static str {
    match health {
        Health::Kept => "kept",
        Health::IfElsewhere => "if-witness-elsewhere",
        Health::Lost => "lost",
    }
}

fn vm_names(cluster: &Cluster, units: &[UnitIndex], only_restarting: bool) -> Vec<String> {
    let vms = units.iter().flat_map(|unit| &cluster.unit(*unit).vms);
    vms.filter(|vm| !only_restarting || cluster.vms[**vm].restarts)
        .map(|vm| cluster.vm_name(*vm))
        .collect()
}
