//! The keywords of a plan file, with one enum per choice.
//!
//! The doc comments are frozen, because they are the descriptions in released schemas.
//! `docs/document.md` explains the keywords.

use serde::{Deserialize, Serialize};

#[cfg(feature = "schema")]
use super::constraints::newer;
#[cfg(feature = "schema")]
use crate::model;

/// Whether VMs may run on a host now.
#[derive(Debug, Default, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(extend("since2" = newer::<model::HostState>())))]
#[serde(rename_all = "kebab-case")]
pub enum State {
    #[default]
    InService,
    Maintenance,
    Offline,
}

/// Whether a VM runs.
#[derive(Debug, Default, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Power {
    #[default]
    Running,
    Stopped,
}

/// Restart priority.
#[derive(Debug, Default, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Priority {
    High,
    #[default]
    Medium,
    Low,
    NoAutoStart,
}

/// Typical workloads.
#[derive(Debug, Default, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Profile {
    Idle,
    #[default]
    General,
    FileServer,
    DatabaseRead,
    DatabaseWrite,
    Cache,
}

/// The order in which a guest writes to its working set.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Pattern {
    Sequential,
    Random,
    Skewed,
}

/// How much room a VM with dynamic memory needs.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum DynamicMemoryCount {
    Assigned,
    Startup,
    Maximum,
}

/// How the memory that the hypervisor needs for each VM is found.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum VmOverheadRule {
    Formula,
}

/// How the failures to tolerate follow one another.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum FailureOrder {
    AtOnce,
    OneAfterAnother,
}

/// What may move after a failure.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum AfterFailure {
    RestartOnly,
    Rearrange,
}

/// What fails as one.
#[derive(Debug, Default, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(extend("since2" = newer::<model::FailureUnit>())))]
#[serde(rename_all = "kebab-case")]
pub enum FailureUnit {
    #[default]
    Host,
    FaultDomain,
    Site,
}

/// Which VMs may stay down after a failure.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Shed {
    Nothing,
    Low,
    LowAndMedium,
}

/// How long proofs are searched for.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum SearchBudget {
    Short,
    Usual,
    Long,
}

/// How the cluster decides that enough of it is left.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum QuorumRule {
    NotNeeded,
    Majority,
    Dynamic,
    DynamicWithPool,
    DiskOnly,
}

/// What votes beside the hosts.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Witness {
    None,
    Disk,
    FileShare,
    Cloud,
    QuorumDevice,
}

/// Where the witness stands.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub enum WitnessPlace {
    /// In none of the fault domains.
    Elsewhere,
    /// In the fault domain with this name.
    FaultDomain(String),
}

/// What carries the pages of a migration.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(extend("since2" = newer::<model::Transport>())))]
#[serde(rename_all = "kebab-case")]
pub enum Transport {
    Tcp,
    Smb,
    Rdma,
    Tunnel,
}

/// What goes through a network port of a host.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum PortRole {
    Management,
    Heartbeat,
    Migration,
    Storage,
    Guests,
}

/// How network ports are joined.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Team {
    None,
    SwitchEmbedded,
    Lbfo,
    Bond,
}

/// How a running VM moves.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(extend("since2" = newer::<model::MigrationMethod>())))]
#[serde(rename_all = "kebab-case")]
pub enum Method {
    PreCopy,
    PostCopy,
    PostCopyAfterPass,
    StopAndCopy,
}

/// What a cluster does with the VMs of a host that has fallen silent.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Resiliency {
    AlwaysIsolate,
    IsolateOnSpecialHeartbeat,
}

/// What holds the disks of the VMs.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum StorageKind {
    NotTold,
    External,
    StorageSpacesDirect,
    Vsan,
    VsanExpress,
    Ceph,
    Nutanix,
    Replicated,
}

/// What goes on when a VM of a service does not.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Takeover {
    HostCluster,
    GuestCluster,
    LoadBalancer,
    Nothing,
}

/// The disk that the nodes of a guest cluster share.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum SharedDisk {
    NotTold,
    None,
    Iscsi,
    FibreChannel,
    Smb,
    SharedVhdx,
    VhdSet,
    PassThrough,
}

/// How data survive the loss of drives and hosts.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Protection {
    TwoCopies,
    ThreeCopies,
    FourCopies,
    SingleParity,
    DualParity,
    NestedMirror,
    NestedParity,
}

/// How the platform chooses a host for each VM that restarts.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Scheduler {
    PacemakerDefault,
    PacemakerBalanced,
    PacemakerUtilization,
    PacemakerMinimal,
    ProxmoxBasic,
    ProxmoxStatic,
    ProxmoxDynamic,
    Xapi,
    FewestGroups,
    Any,
}

/// Which amount of a VM's memory counts.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum MemoryBasis {
    Configured,
    Consumed,
}

/// The software that manages a KVM cluster.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum ClusterManager {
    Pacemaker,
    Kubevirt,
    Ovirt,
    Openstack,
    Cloudstack,
    Other,
}

/// Whether the VMs of a rule run together or separately.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum RuleKind {
    AntiAffinity,
    Affinity,
}

/// A check of the verdict.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum CheckKind {
    Capacity,
    Restart,
    Quorum,
    Storage,
    Rules,
    Ha,
    Cpu,
    Inventory,
}

/// The effect of an import note on its check.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum NoteResult {
    Read,
    NotExported,
    Unread,
    Failed,
}
