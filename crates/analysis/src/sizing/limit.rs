//! Explains why a host count does not pass, and names the resource that is short.

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::Check;
use headroom_assess::assess::checks::words::{failures_clause, memory_rounded_up};
use headroom_model::base::words::counted;
use headroom_model::model::{CheckKind, Plan};
use headroom_model::settings::Effort;
use headroom_solver::cluster::{Cluster, Dimension};
use headroom_solver::packing::bounds::Reason;
use headroom_solver::placement::{Answer, plan_checked};
use headroom_solver::survival::Verdict;

/// A resource or requirement that determines the number of hosts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Resource {
    /// Memory.
    Memory,
    /// The vCPU-to-core ratio, the measured load, or reserved CPU.
    Cpu,
    /// GPUs or their partitions.
    Gpu,
    /// The platform's scheduler needs spare capacity to restart every VM.
    Restart,
    /// Quorum.
    Quorum,
    /// The redundancy or the space of the storage on the hosts.
    Storage,
    /// A hard placement rule.
    Rules,
    /// A limit of the platform, such as VMs per host.
    PlatformLimit,
    /// At least one host must survive, or a cluster has a minimum size.
    Minimum,
}

impl Resource {
    /// All resources.
    pub const ALL: [Resource; 9] = [
        Resource::Memory,
        Resource::Cpu,
        Resource::Gpu,
        Resource::Restart,
        Resource::Quorum,
        Resource::Storage,
        Resource::Rules,
        Resource::PlatformLimit,
        Resource::Minimum,
    ];

    /// The value in JSON.
    pub fn key(self) -> &'static str {
        self.key_and_label()[0]
    }

    /// The display name.
    pub fn label(self) -> &'static str {
        self.key_and_label()[1]
    }

    fn key_and_label(self) -> [&'static str; 2] {
        match self {
            Resource::Memory => ["memory", "Memory"],
            Resource::Cpu => ["cpu", "CPU"],
            Resource::Gpu => ["gpu", "GPUs"],
            Resource::Restart => ["restart", "Restart order"],
            Resource::Quorum => ["quorum", "Quorum"],
            Resource::Storage => ["storage", "Storage"],
            Resource::Rules => ["rules", "Rules"],
            Resource::PlatformLimit => ["platform-limit", "Platform limit"],
            Resource::Minimum => ["minimum", "Redundancy"],
        }
    }
}

/// Why a host count does not pass.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Limit {
    /// The host count that does not pass.
    pub hosts: u32,
    /// The insufficient resource.
    pub resource: Resource,
    /// The reason, in complete sentences.
    pub reason: String,
    /// Whether no placement at all can pass. Otherwise only the even spread does not.
    pub is_proved: bool,
    /// Whether the checks ended without a result, so that this count may be enough.
    pub is_undecided: bool,
}

impl Limit {
    /// The limit if no host would survive the failures.
    pub(super) fn minimum(hosts: u32, failures: u32) -> Limit {
        let reason = match failures {
            0 => "The VMs need a host.".to_owned(),
            _ => format!(
                "No host would be left after {}.",
                counted(failures.into(), "failure", "failures")
            ),
        };
        Limit { hosts, resource: Resource::Minimum, reason, is_proved: true, is_undecided: false }
    }

    /// The limit of a plan whose checks do not all pass.
    pub(super) fn new(plan: &Plan, assessment: &Assessment) -> Limit {
        let summary = assessment.summary();
        // A restart cannot be judged before everything else passes.
        let concern = summary.concerns().min_by_key(|check| check.kind == CheckKind::Restart);
        let hosts = plan.host_count() as u32;
        let limit = |resource, reason, is_proved| Limit {
            hosts,
            resource,
            reason,
            is_proved,
            is_undecided: false,
        };
        let Some(check) = concern else {
            return limit(Resource::Minimum, "The sums of demand do not fit.".to_owned(), false);
        };
        match check.kind {
            CheckKind::Capacity => {
                let cluster = &assessment.cluster;
                let (best, _) = plan_checked(cluster, cluster.failures, Effort::INTERACTIVE);
                let (resource, reason) = capacity_shortage(assessment, &best, check);
                let is_proved =
                    resource == Resource::PlatformLimit || matches!(best, Answer::Impossible(_));
                limit(resource, reason, is_proved)
            }
            CheckKind::Restart => limit(Resource::Restart, check.finding.clone(), false),
            CheckKind::Quorum => limit(Resource::Quorum, check.reason(), true),
            CheckKind::Storage => limit(Resource::Storage, check.reason(), true),
            CheckKind::Cpu => limit(Resource::Cpu, check.finding.clone(), true),
            CheckKind::Rules | CheckKind::Ha | CheckKind::Inventory => {
                limit(Resource::Rules, check.reason(), false)
            }
        }
    }
}

/// The resource and the reason behind a failed capacity check. `best` is the result of the
/// placement search.
fn capacity_shortage(assessment: &Assessment, best: &Answer, check: &Check) -> (Resource, String) {
    let cluster = &assessment.cluster;
    if assessment.capacity().0 == Verdict::Survives {
        return (Resource::PlatformLimit, check.reason());
    }
    let Answer::Impossible(refutation) = best else {
        return (scarcest_resource(cluster), check.finding.clone());
    };
    let failures = if refutation.is_without_failure() { 0 } else { cluster.failures };
    let clause = failures_clause(cluster, failures);
    match refutation.reason {
        Reason::Sum { dimension, needed, room: available, .. } => {
            let [needed, available] = match dimension {
                // Round the need up, and the capacity down to whole GiB, so that they never look
                // equal.
                Dimension::Memory => [
                    memory_rounded_up(needed),
                    memory_rounded_up(available - available % (1 << 20)),
                ],
                _ => [needed, available].map(|amount| dimension.show(amount)),
            };
            (
                resource_of(dimension),
                format!(
                    "The VMs need {needed}, but only {available} would be available if {clause}."
                ),
            )
        }
        Reason::Exclusion { members, .. } => (
            Resource::Rules,
            format!("An anti-affinity rule needs {members} separate hosts, even if {clause}."),
        ),
        _ => (
            scarcest_resource(cluster),
            format!("The VMs cannot be divided among the hosts so that all fit if {clause}."),
        ),
    }
}

/// The resource of which the VMs need the largest share.
pub(super) fn scarcest_resource(cluster: &Cluster) -> Resource {
    let share = |dimension: &Dimension| {
        let capacity = cluster.hosts.first().map_or(1, |host| host.capacity[*dimension].max(1));
        u128::from(demand(cluster, *dimension)) * 1000 / capacity as u128
    };
    Dimension::ALL.into_iter().max_by_key(share).map_or(Resource::Memory, resource_of)
}

/// The demand of all running VMs.
pub(super) fn demand(cluster: &Cluster, dimension: Dimension) -> u64 {
    let demands =
        cluster.unit_indices().map(|unit| cluster.kind_of(unit).running.demand[dimension] as u64);
    demands.fold(0, u64::saturating_add)
}

/// The resource that a dimension of demand belongs to.
fn resource_of(dimension: Dimension) -> Resource {
    match dimension {
        Dimension::Memory => Resource::Memory,
        Dimension::Vcpus | Dimension::Megahertz => Resource::Cpu,
        Dimension::GpuParts => Resource::Gpu,
        Dimension::Vms => Resource::PlatformLimit,
    }
}
