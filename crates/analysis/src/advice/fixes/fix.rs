//! The kinds of [`Fix`], with the cost, stage and role of each.
//!
//! `Fix::traits` lists all kinds, so a new one does not compile until it is classified.

use std::sync::Arc;

use headroom_assess::assess::blocking_rules::VmRule;
use headroom_model::base::access_gap::AccessGap;
use headroom_model::model::{
    CheckKind, FailureUnit, Plan, Protection, Scheduler, SharedDisk, Witness,
};
use headroom_model::units::{BitRate, CpuRatio, DiskSpace, Memory};

use super::super::change::host_names_by_group;
use super::super::relocation::Relocation;
use super::host_purchase::HostPurchase;
use super::placement_change::PlacementChange;

/// One thing that an administrator does, accepts or finds out.
#[derive(Debug, Clone, PartialEq)]
pub enum Fix {
    // Work that prepares the hosts and VMs.
    /// Enable HA for the cluster.
    EnableHa,
    /// Enable host monitoring, without which vSphere HA restarts nothing.
    EnableHostMonitoring,
    /// Enable HA for the VMs, none of which is protected.
    ProtectVms,
    /// Let vSphere DRS move VMs by itself, so that it frees capacity after a failover.
    AutomateDrs,
    /// Return hosts to service, because protected VMs are down without them.
    RestoreHosts {
        /// The names of the hosts.
        hosts: Vec<String>,
        /// The names of the VMs.
        vms: Vec<String>,
    },
    /// Correct the failure that the import found for this check.
    CorrectFinding(CheckKind),
    /// Give the highly available VMs with these names disks and devices that every host has.
    ShareDisks(Vec<String>),
    /// Give the other hosts the storage, networks and devices of the VMs with these names.
    ShareAccess(Vec<String>),
    /// Give the other hosts one network or datastore, or remove an image or device.
    ProvideAccess(AccessGap),
    /// Replace Corosync's `two_node` option with a quorum device.
    ReplaceTwoNode,
    /// Run KubeVirt's control plane on this many hosts.
    EnlargeControlPlane(u32),
    /// Add a node that runs only etcd beside the two hosts of a KubeVirt cluster.
    AddWitnessNode,
    /// Run Ceph monitors on the hosts with these names.
    AddMonitors(Vec<String>),
    /// Wait until the copies on the hosts with these names have been rebuilt.
    AwaitRebuild(Vec<String>),
    /// Restore the redundancy of the volumes with these names.
    RepairVolumes(Vec<String>),
    /// Repair the drives and start the Ceph monitors that are down on the hosts with these names.
    RepairStorage(Vec<String>),
    /// Let KubeVirt's node health check fence hosts while this many are up.
    LowerMinHealthy(u32),
    /// Add this much space to the shared datastores.
    AddDiskSpace(DiskSpace),
    /// Add this much memory to each host in service.
    AddMemory(Memory),
    /// Add memory to some hosts. The others need none.
    AddMemoryTo {
        /// The names of the hosts.
        hosts: Vec<String>,
        /// The amount for each of them.
        memory: Memory,
    },
    /// Add GPUs or GPU partitions to hosts in service.
    AddGpus {
        /// The number for each host.
        gpus: u32,
        /// Whether only the hosts that already have some get them.
        spares_others: bool,
    },
    /// Give VMs only as many vCPUs as the hosts that remain after a failure can run.
    ReduceVcpus {
        /// The names of the VMs.
        vms: Vec<String>,
        /// The new number of vCPUs of each.
        vcpus: u32,
    },

    // Work on the layout.
    /// Add a witness.
    Witness {
        /// The kind of the witness.
        kind: Witness,
        /// Whether it must be in a third location, independent of the hosts.
        is_elsewhere: bool,
    },
    /// Move the witness to a third location.
    ThirdPlace,
    /// Give each host one vote.
    EqualizeVotes,
    /// Run a Ceph monitor in a third location, on a small machine without VMs or data.
    AddTieBreaker,
    /// Return the hosts with these names to service.
    Return(Vec<String>),
    /// Move VMs to other hosts.
    Move(Arc<PlacementChange>),
    /// Switch the storage to this protection scheme.
    Protect(Protection),
    /// Store the copies of the data in separate fault domains or sites.
    KeepCopiesApart(FailureUnit),
    /// Move these external pools to a third location. Pool 0 is `plan.storage`.
    StorageElsewhere(Vec<usize>),
    /// Mirror the external storage between two rooms, with its tie-breaker in a third location.
    MirrorStorage,
    /// Move the witness of host-based storage to a third location.
    DataWitnessElsewhere,
    /// Meet the requirement of a readiness check.
    Settle {
        /// The code of the check.
        code: &'static str,
        /// How to make the check pass.
        remedy: &'static str,
    },
    /// Replace disk-only quorum with the platform's default, in which the hosts vote.
    HostsVote,
    /// Connect the hosts that store the disks at this link speed.
    LinkSpeed(BitRate),
    /// Switch the services at these indices to this kind of shared disk.
    SharedDisk(SharedDisk, Vec<usize>),
    /// Add an anti-affinity rule for the VMs of each service at these indices.
    KeepApart(Vec<usize>),
    /// Patch only as many hosts simultaneously as is proved safe.
    PatchSafely,
    /// Buy hosts before growth fills the existing ones.
    BuyLater {
        /// The month in which not all VMs fit without them.
        month: u32,
        /// The hosts that are enough for that month.
        bought: Vec<HostPurchase>,
    },
    /// Buy hosts now.
    Buy(Vec<HostPurchase>),
    /// Enlarge external storage.
    Enlarge {
        /// The month in which the disks stop fitting, or `None` if they already do not fit.
        month: Option<u32>,
        /// The index and new usable size of each pool. Pool 0 is `plan.storage`.
        pools: Vec<(usize, DiskSpace)>,
    },
    /// Add drives to each host that stores data.
    AddDrives {
        /// The month in which the disks stop fitting, or `None` if they already do not fit.
        month: Option<u32>,
        /// The index of each pool, and the drives to add per host. Pool 0 is `plan.storage`. If it has
        /// only a raw capacity, a drive is a quarter of that.
        pools: Vec<(usize, u32)>,
    },
    /// Drop a placement rule.
    Lift(VmRule),

    // Work that steers the restarts.
    /// Switch the platform's scheduler to this mode.
    SetScheduler(Scheduler),
    /// Give the VMs with these names a high restart priority.
    RaisePriority(Vec<String>),
    /// Install restart preferences for this number of VMs.
    InstallPreferences(usize),
    /// Add rules that limit this number of VMs to the hosts that have their disks.
    RestrictToDisks(usize),
    /// Make the soft placement rules with these names mandatory.
    HardenRules(Vec<String>),

    // Acceptances.
    /// Accept that VMs which a rule keeps on one host each stay down with their hosts.
    LeaveDown {
        /// The name of the rule.
        rule: String,
        /// The names of the VMs.
        vms: Vec<String>,
    },
    /// Accept that VMs which need their own hosts stay down with them.
    LeaveBoundDown {
        /// What they need.
        binding: Binding,
        /// The names of the VMs.
        vms: Vec<String>,
    },
    /// Limit the vCPUs per core to the usual maximum.
    LimitCpu(CpuRatio),
    /// Accept the present vCPUs per core, by setting this limit.
    AcceptCpuRatio(CpuRatio),
    /// Remove the memory overcommitment from the plan, because the platform has none.
    RemoveOvercommit,

    // Unknowns.
    /// Supply what the import could not read for this check. The resulting status assumes that it adds no constraint.
    SupplyInput(CheckKind),
    /// Verify a finding that a new import would repeat. The resulting status assumes that it adds no constraint.
    Inspect {
        /// The check that it leaves unconfirmed.
        check: CheckKind,
        /// The finding, or an empty string if a link omitted it.
        finding: String,
    },
    /// Measure the peak CPU load. The resulting status assumes that it fits.
    MeasureCpu,
    /// Lower the CPU load or add capacity. The measured load fits at this vCPU-to-core ratio.
    LimitCpuByLoad(CpuRatio),
    /// Verify that the active memory fits in the DRAM of hosts with memory tiering.
    ConfirmActiveMemory,
    /// Specify whether these labels limit where VMs run. The resulting status assumes that they do not.
    ConfirmLabels(Vec<String>),
    /// Verify that the data has the assumed protection.
    ConfirmProtection(Protection),
    /// Specify that the disks are on storage that survives the failure of any site.
    ConfirmSiteStorage,
    /// Specify that the disks are mirrored between two rooms.
    ConfirmMirror,
    /// Specify that the witness is in a third location.
    ConfirmThirdPlace,
    /// Verify that the platform supports what no source shows.
    ConfirmSupport,
    /// Enter the capacity of the storage that replaces the imported one.
    ConfirmDiskSpace,
    /// Check that the hosts mount the datastores of the VMs that a merge has added.
    ConfirmDatastores,
    /// Verify that the cluster runs this release or a later one, which another part needs.
    ConfirmVersion(&'static str),
}

/// What binds a VM to its hosts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Binding {
    /// A device that is passed through.
    Device,
    /// A disk that other hosts cannot reach.
    Disk,
    /// A list of permitted hosts.
    Rule,
    /// Anything else, or something that the plan does not name.
    Other,
}

/// A good case that the input cannot show.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Assumption {
    /// The cluster has only the plan's placement rules.
    NoFurtherRules,
    /// The peak CPU load fits after the failures.
    EnoughCpu,
    /// The active memory fits in DRAM after the failures.
    EnoughDram,
    /// Nothing that the import could not read blocks a restart.
    NoOtherObstacle,
    /// All data has this protection.
    Protection(Protection),
    /// The storage survives the failure of any site.
    SiteStorage,
    /// The storage is mirrored between two rooms.
    Mirror,
    /// The witness is in a third location.
    ThirdPlace,
    /// The platform supports the design.
    Support,
    /// The disks fit in new storage, or in that of the cluster that they join.
    DisksFit,
}

impl Assumption {
    /// The value in JSON.
    pub fn key(self) -> &'static str {
        match self {
            Assumption::NoFurtherRules => "no-further-rules",
            Assumption::EnoughCpu => "enough-cpu",
            Assumption::EnoughDram => "enough-dram",
            Assumption::NoOtherObstacle => "no-other-obstacle",
            Assumption::Protection(_) => "data-protection",
            Assumption::DisksFit => "disks-fit",
            Assumption::SiteStorage | Assumption::Mirror => "site-storage",
            Assumption::ThirdPlace => "witness-elsewhere",
            Assumption::Support => "vendor-support",
        }
    }
}

/// What a part of an action asks of the administrator.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    /// A change to the real cluster.
    Work,
    /// A decision that only the plan records, such as a VM that may stay down.
    Acceptance,
    /// Something to find out. Its changes stand in for the answer, and are never stored.
    Unknown,
}

/// The effort or expense of a fix, ordered from the lowest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cost {
    /// Changing a setting, or using an existing machine.
    Setting,
    /// Moving VMs.
    Moves,
    /// Work on hosts, networks or storage.
    Work,
    /// Buying hardware in a later month.
    Later,
    /// Buying hardware now.
    Purchase,
    /// Giving up a rule or target of the plan.
    Wish,
}

/// When a fix is made within its action, from the earliest.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stage {
    /// It gives a single check what that needs, such as HA, shared disks or memory.
    Preparation,
    /// It changes which hosts, votes, copies and rules the cluster has, or where its VMs run. Such
    /// fixes build on each other, so their order matters.
    Layout,
    /// It steers the restarts within that layout.
    Restarts,
}

/// How a fix takes part in an action.
struct Traits {
    cost: Cost,
    stage: Stage,
    needs_import: bool,
}

impl Fix {
    /// The fix that leads to a new placement.
    pub(super) fn moving(plan: &Plan, relocation: Relocation) -> Fix {
        let Relocation { cluster, placement, moves } = relocation;
        let places = host_names_by_group(plan, &cluster, &placement);
        Fix::Move(Arc::new(PlacementChange { cluster, moves, places }))
    }

    fn traits(&self) -> Traits {
        let setting =
            Traits { cost: Cost::Setting, stage: Stage::Preparation, needs_import: false };
        let layout = |cost| Traits { cost, stage: Stage::Layout, needs_import: false };
        match self {
            Fix::EnableHa
            | Fix::AutomateDrs
            | Fix::EnableHostMonitoring
            | Fix::ProtectVms
            | Fix::RestoreHosts { .. }
            | Fix::AwaitRebuild(_)
            | Fix::LimitCpu(_)
            | Fix::LimitCpuByLoad(_)
            | Fix::RemoveOvercommit
            | Fix::ConfirmSiteStorage
            | Fix::ConfirmMirror
            | Fix::ConfirmThirdPlace
            | Fix::ConfirmSupport
            | Fix::LeaveDown { .. }
            | Fix::LeaveBoundDown { .. }
            | Fix::AddMonitors(_)
            | Fix::EnlargeControlPlane(_)
            | Fix::AddWitnessNode
            | Fix::RepairVolumes(_)
            | Fix::RepairStorage(_)
            | Fix::LowerMinHealthy(_)
            | Fix::ConfirmProtection(_)
            | Fix::ConfirmVersion(_)
            | Fix::ReplaceTwoNode => setting,
            Fix::CorrectFinding(_)
            | Fix::SupplyInput(_)
            | Fix::ConfirmActiveMemory
            | Fix::ConfirmLabels(_)
            | Fix::MeasureCpu
            | Fix::ConfirmDiskSpace
            | Fix::ConfirmDatastores
            | Fix::Inspect { .. } => Traits { needs_import: true, ..setting },
            Fix::SetScheduler(_)
            | Fix::InstallPreferences(_)
            | Fix::RestrictToDisks(_)
            | Fix::RaisePriority(_)
            | Fix::HardenRules(_) => Traits { stage: Stage::Restarts, ..setting },
            Fix::AcceptCpuRatio(_) | Fix::ReduceVcpus { .. } => {
                Traits { cost: Cost::Wish, ..setting }
            }
            Fix::AddMemory(_) | Fix::AddMemoryTo { .. } | Fix::AddGpus { .. } => {
                Traits { cost: Cost::Purchase, ..setting }
            }
            Fix::ShareDisks(_) | Fix::AddDiskSpace(_) => Traits { cost: Cost::Work, ..setting },
            Fix::ShareAccess(_) | Fix::ProvideAccess(_) => {
                Traits { cost: Cost::Work, needs_import: true, ..setting }
            }
            Fix::Witness { .. }
            | Fix::ThirdPlace
            | Fix::EqualizeVotes
            | Fix::AddTieBreaker
            | Fix::DataWitnessElsewhere
            | Fix::Return(_)
            | Fix::HostsVote
            | Fix::KeepApart(_)
            | Fix::PatchSafely => layout(Cost::Setting),
            Fix::Move(_) => layout(Cost::Moves),
            Fix::Protect(_)
            | Fix::KeepCopiesApart(_)
            | Fix::StorageElsewhere(_)
            | Fix::MirrorStorage
            | Fix::LinkSpeed(_)
            | Fix::SharedDisk(..)
            | Fix::Enlarge { month: None, .. }
            | Fix::AddDrives { month: None, .. }
            | Fix::Settle { .. } => layout(Cost::Work),
            Fix::BuyLater { .. } | Fix::Enlarge { .. } | Fix::AddDrives { .. } => {
                layout(Cost::Later)
            }
            Fix::Buy(_) => layout(Cost::Purchase),
            Fix::Lift(_) => layout(Cost::Wish),
        }
    }

    /// The effort or money that it costs.
    pub fn cost(&self) -> Cost {
        self.traits().cost
    }

    /// When it is made within its action.
    pub fn stage(&self) -> Stage {
        self.traits().stage
    }

    /// Whether its stage is [`Stage::Layout`].
    pub fn changes_layout(&self) -> bool {
        self.stage() == Stage::Layout
    }

    /// Whether it takes effect only after the inventory is imported again.
    pub(super) fn needs_import(&self) -> bool {
        self.traits().needs_import
    }

    /// The new placement, if it moves VMs.
    pub fn placement(&self) -> Option<&PlacementChange> {
        match self {
            Fix::Move(moved) => Some(moved),
            _ => None,
        }
    }

    pub(super) fn role(&self) -> Role {
        match self {
            Fix::LeaveDown { .. }
            | Fix::LeaveBoundDown { .. }
            | Fix::LimitCpu(_)
            | Fix::AcceptCpuRatio(_)
            | Fix::RemoveOvercommit => Role::Acceptance,
            Fix::LimitCpuByLoad(_)
            | Fix::ConfirmVersion(_)
            | Fix::CorrectFinding(CheckKind::Inventory) => Role::Unknown,
            _ if self.assumption().is_some() => Role::Unknown,
            _ => Role::Work,
        }
    }

    /// The memory that it adds to a host, and the hosts unless all get it.
    pub fn added_memory(&self) -> Option<(Memory, Option<&[String]>)> {
        match self {
            Fix::AddMemory(memory) => Some((*memory, None)),
            Fix::AddMemoryTo { hosts, memory } => Some((*memory, Some(hosts))),
            _ => None,
        }
    }

    /// The VMs that it frees from their hosts, or lets stay down with them.
    pub(super) fn vms(&self) -> &[String] {
        match self {
            Fix::ProvideAccess(gap) => gap.vms(),
            Fix::ShareAccess(vms)
            | Fix::ShareDisks(vms)
            | Fix::LeaveDown { vms, .. }
            | Fix::LeaveBoundDown { vms, .. } => vms,
            _ => &[],
        }
    }

    /// The good case that the result assumes, if the fix only supplies information.
    pub(super) fn assumption(&self) -> Option<Assumption> {
        match self {
            Fix::SupplyInput(CheckKind::Rules) | Fix::ConfirmLabels(_) => {
                Some(Assumption::NoFurtherRules)
            }
            Fix::SupplyInput(CheckKind::Cpu) | Fix::MeasureCpu => Some(Assumption::EnoughCpu),
            Fix::SupplyInput(_) | Fix::Inspect { .. } => Some(Assumption::NoOtherObstacle),
            Fix::ConfirmProtection(protection) => Some(Assumption::Protection(*protection)),
            Fix::ConfirmActiveMemory => Some(Assumption::EnoughDram),
            Fix::ConfirmDiskSpace | Fix::ConfirmDatastores => Some(Assumption::DisksFit),
            Fix::ConfirmSiteStorage => Some(Assumption::SiteStorage),
            Fix::ConfirmMirror => Some(Assumption::Mirror),
            Fix::ConfirmThirdPlace => Some(Assumption::ThirdPlace),
            Fix::ConfirmSupport => Some(Assumption::Support),
            _ => None,
        }
    }
}
