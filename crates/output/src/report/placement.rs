//! The JSON form of the proposed placement and the headroom.

use headroom_analysis::analysis::overview::Overview;
use headroom_solver::cluster::probe_vm;
use headroom_solver::placement::{Answer, CapacityBound};
use headroom_solver::survival::QuorumAndStorage;
use serde::Serialize;

use super::amount::host_names;
use super::capacity::{Home, health_key, storage_key, vm_hosts};
use super::freedom::Freedom;
use super::number::Number;
use super::reason::Impossible;

/// A placement with which any k hosts can fail.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Placement {
    /// The number of simultaneous host failures, k.
    pub failures: u32,
    /// Whether capacity is sufficient: `possible`, `impossible` or `undecided`. The placement and the headroom are
    /// safe only if quorum and storage are kept too.
    pub verdict: &'static str,
    /// Whether the cluster keeps quorum after these failures: `kept`, `if-witness-elsewhere` or `lost`.
    pub votes: &'static str,
    /// Whether storage stays available, with the values of `votes`, or `not-told` without a storage type.
    pub data: &'static str,
    /// A placement that survives any k host failures.
    pub placement: Option<Vec<Home>>,
    /// Hosts that are kept empty for it.
    pub spares: Option<Vec<String>>,
    /// Whether it is safe because each spare is at least as large as every other host. `None` unless `possible`.
    pub by_spare_host_theorem: Option<bool>,
    /// The failure that no placement survives.
    pub refutation: Option<Impossible>,
    /// How many more VMs fit.
    pub headroom: Headroom,
    /// How much the placement matters, by every check.
    #[serde(flatten)]
    pub freedom: Freedom,
}

/// How many more VMs of one size fit while that many hosts can fail.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Headroom {
    /// The size.
    pub vm: VmSize,
    /// The VMs that can be added, as `summary.headroom.vms`.
    pub vms: u32,
    /// More than this certainly do not fit, even if all VMs move. This many need not be safe.
    pub at_most: u32,
    /// Whether the existing VMs fit.
    pub all_present_fit: bool,
    /// Why one more than `atMost` does not fit. `None` if disk space, a platform limit or the counting limit sets it.
    pub reason: Option<Impossible>,
    /// The platform limit that one more than `atMost` would exceed, if that ends the count.
    pub platform_limit: Option<PlatformLimit>,
}

/// A limit of the platform that ends the headroom.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct PlatformLimit {
    /// `vms-per-cluster`, `drive-letters`, `vcpus-per-vm`, `memory-per-vm` or `vcpus-per-host`.
    pub kind: &'static str,
    /// The limit with its value, such as `64 running vCPUs per host`.
    pub text: String,
}

/// The size of a VM.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct VmSize {
    /// Its memory, without overhead.
    pub memory_mib: Number,
    /// Its virtual CPUs.
    pub vcpus: u32,
}

impl Placement {
    pub(super) fn new(overview: Overview) -> Placement {
        let (cluster, evidence) = (&overview.assessment().cluster, overview.best_placement());
        let quorum_and_storage = QuorumAndStorage::from_cluster(cluster);
        let health = quorum_and_storage.after(cluster.failures);
        let undecided = Placement {
            freedom: Freedom::new(overview),
            failures: cluster.failures,
            verdict: "undecided",
            votes: health_key(health.votes),
            data: storage_key(&quorum_and_storage, health),
            placement: None,
            spares: None,
            by_spare_host_theorem: None,
            refutation: None,
            headroom: Headroom::new(overview, &evidence.bound),
        };
        match &evidence.planned {
            Answer::Placed(planned) => Placement {
                verdict: "possible",
                placement: Some(vm_hosts(cluster, &planned.placement)),
                spares: Some(host_names(cluster, planned.spares.iter().copied())),
                by_spare_host_theorem: Some(planned.by_theorem),
                ..undecided
            },
            Answer::Impossible(refutation) => Placement {
                verdict: "impossible",
                refutation: Some(Impossible::new(cluster, refutation)),
                ..undecided
            },
            Answer::Undecided => undecided,
        }
    }
}

impl Headroom {
    fn new(overview: Overview, bound: &CapacityBound) -> Headroom {
        let cluster = &overview.assessment().cluster;
        let probe = probe_vm(overview.plan(), overview.analysis().policy());
        Headroom {
            vm: VmSize { memory_mib: Number::mib(probe.memory), vcpus: probe.vcpus },
            vms: overview.headroom().map_or(0, |headroom| headroom.vms),
            at_most: bound.at_most,
            all_present_fit: bound.base_fits,
            reason: bound.limit.as_ref().map(|refutation| Impossible::new(cluster, refutation)),
            platform_limit: bound
                .platform_limit
                .map(|limit| PlatformLimit { kind: limit.key(), text: limit.phrase() }),
        }
    }
}
