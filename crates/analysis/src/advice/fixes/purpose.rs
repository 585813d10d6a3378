//! The kinds of [`Fix`], with the cost, order and instruction of each.
//!
//! Every match lists all kinds, so a new one does not compile until it is described.

use headroom_model::base::access_gap::AccessGap;
use headroom_model::base::words::{alternatives, counted, list, vms};
use headroom_model::model::{CheckKind, Protection, Scheduler};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{CpuRatio, DiskSpace, Memory, excerpt, significant};

use super::step::Cost;

/// A part of an action that addresses one check of the verdict.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Fix {
    /// Enable HA for the cluster.
    EnableHa,
    /// Enable HA for the VMs, none of which is protected.
    ProtectVms,
    /// Return hosts to service, because protected VMs are down without them.
    RestoreHosts {
        /// The names of the hosts.
        hosts: Vec<String>,
        /// The names of the VMs.
        vms: Vec<String>,
    },
    /// Wait until the copies on the hosts with these names have been rebuilt.
    AwaitRebuild(Vec<String>),
    /// Correct the failure that the import found for this check.
    CorrectFinding(CheckKind),
    /// Supply what the import could not read for this check. The resulting status assumes that it adds no constraint.
    SupplyInput(CheckKind),
    /// Limit the vCPUs per core to the usual maximum.
    LimitCpu(CpuRatio),
    /// Accept the present vCPUs per core, by setting this limit.
    AcceptCpuRatio(CpuRatio),
    /// Switch the platform's scheduler to this mode.
    SetScheduler(Scheduler),
    /// Install restart preferences for this number of VMs.
    InstallPreferences(usize),
    /// Add rules that limit this number of VMs to the hosts that have their disks.
    RestrictToDisks(usize),
    /// Lower the CPU load or add capacity. The measured load fits at this vCPU-to-core ratio.
    LimitCpuByLoad(CpuRatio),
    /// Give the VMs with these names a high restart priority.
    RaisePriority(Vec<String>),
    /// Add this much memory to each host in service.
    AddMemory(Memory),
    /// Give the highly available VMs with these names disks and devices that every host has.
    ShareDisks(Vec<String>),
    /// Remove the memory overcommitment from the plan, because the platform has none.
    RemoveOvercommit,
    /// Make the soft placement rules with these names mandatory.
    HardenRules(Vec<String>),
    /// Specify that the disks are on storage that survives the failure of any site.
    ConfirmSiteStorage,
    /// Enter the capacity of the storage that replaces the imported one.
    ConfirmDiskSpace,
    /// Check that the hosts mount the datastores of the VMs that a merge has added.
    ConfirmDatastores,
    /// Replace Corosync's `two_node` option with a quorum device.
    ReplaceTwoNode,
    /// Give the other hosts the storage, networks and devices of the VMs with these names.
    ShareAccess(Vec<String>),
    /// Give the other hosts one network or datastore, or remove an image or device.
    ProvideAccess(AccessGap),
    /// Accept that VMs which a rule keeps on one host each stay down with their hosts.
    LeaveDown {
        /// The name of the rule.
        rule: String,
        /// The names of the VMs.
        vms: Vec<String>,
    },
    /// Run Ceph monitors on the hosts with these names.
    AddMonitors(Vec<String>),
    /// Add this much space to the shared datastores.
    AddDiskSpace(DiskSpace),
    /// Restore the redundancy of the volumes with these names.
    RepairVolumes(Vec<String>),
    /// Verify that the data has the assumed protection.
    ConfirmProtection(Protection),
    /// Let vSphere DRS move VMs by itself, so that it frees capacity after a failover.
    AutomateDrs,
    /// Verify a finding that a new import would repeat. The resulting status assumes that it adds no constraint.
    Inspect {
        /// The check that it leaves unconfirmed.
        check: CheckKind,
        /// The finding, or an empty string if a link omitted it.
        finding: String,
    },
    /// Accept that VMs which need their own hosts stay down with them.
    LeaveBoundDown {
        /// What they need.
        binding: Binding,
        /// The names of the VMs.
        vms: Vec<String>,
    },
    /// Measure the peak CPU load. The resulting status assumes that it fits.
    MeasureCpu,
    /// Enable host monitoring, without which vSphere HA restarts nothing.
    EnableHostMonitoring,
    /// Verify that the active memory fits in the DRAM of hosts with memory tiering.
    ConfirmActiveMemory,
    /// Specify whether these labels limit where VMs run. The resulting status assumes that they do not.
    ConfirmLabels(Vec<String>),
    /// Add memory to some hosts. The others need none.
    #[non_exhaustive]
    AddMemoryTo {
        /// The names of the hosts.
        hosts: Vec<String>,
        /// The amount for each of them.
        memory: Memory,
    },
    /// Verify that the cluster runs this release or a later one, which another part needs.
    ConfirmVersion(&'static str),
    /// Run KubeVirt's control plane on this many hosts.
    EnlargeControlPlane(u32),
    /// Add a node that runs only etcd beside the two hosts of a KubeVirt cluster.
    AddWitnessNode,
    /// Give VMs only as many vCPUs as the hosts that remain after a failure can run.
    #[non_exhaustive]
    ReduceVcpus {
        /// The names of the VMs.
        vms: Vec<String>,
        /// The new number of vCPUs of each.
        vcpus: u32,
    },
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
            Assumption::SiteStorage => "site-storage",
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

/// How a fix takes part in an action.
pub(super) struct Traits {
    cost: Cost,
    comes_last: bool,
    pub(super) needs_import: bool,
}

impl Fix {
    pub(super) fn traits(&self) -> Traits {
        let setting = Traits { cost: Cost::Setting, comes_last: false, needs_import: false };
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
            | Fix::LeaveDown { .. }
            | Fix::LeaveBoundDown { .. }
            | Fix::AddMonitors(_)
            | Fix::EnlargeControlPlane(_)
            | Fix::AddWitnessNode
            | Fix::RepairVolumes(_)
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
            | Fix::HardenRules(_) => Traits { comes_last: true, ..setting },
            // `Wish` is the cost of giving up a rule or target.
            Fix::AcceptCpuRatio(_) | Fix::ReduceVcpus { .. } => {
                Traits { cost: Cost::Wish, ..setting }
            }
            Fix::AddMemory(_) | Fix::AddMemoryTo { .. } => {
                Traits { cost: Cost::Purchase, ..setting }
            }
            Fix::ShareDisks(_) | Fix::AddDiskSpace(_) => Traits { cost: Cost::Work, ..setting },
            Fix::ShareAccess(_) | Fix::ProvideAccess(_) => {
                Traits { cost: Cost::Work, needs_import: true, ..setting }
            }
        }
    }

    /// The effort that the fix takes.
    pub fn cost(&self) -> Cost {
        self.traits().cost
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
            _ => None,
        }
    }

    /// Whether it follows the steps of its action. Other fixes precede them.
    pub fn comes_last(&self) -> bool {
        self.traits().comes_last
    }

    /// The instruction for a fix.
    pub fn instruction(&self) -> String {
        let label = |name: &String| {
            if name.trim().is_empty() { "Unnamed VM".to_owned() } else { excerpt(name) }
        };
        let names = |names: &[String]| list(names.iter().map(label), 3);
        let all_names = |names: &[String]| list(names.iter().map(label), usize::MAX);
        let ratio = |limit: &CpuRatio| significant(limit.thousandths() as f64 / 1000.0);
        match self {
            Fix::AutomateDrs => {
                "Set DRS to fully automated, and turn it on if it is off.".to_owned()
            }
            Fix::EnableHa => "Enable HA for the cluster.".to_owned(),
            Fix::EnableHostMonitoring => "Enable host monitoring.".to_owned(),
            Fix::ConfirmActiveMemory => {
                "Check that the active memory fits in DRAM after a failure, and mark the import \
                 note as resolved."
                    .to_owned()
            }
            Fix::ProtectVms => "Enable HA for the VMs.".to_owned(),
            Fix::RestoreHosts { hosts, vms } => {
                format!("Return {} to service and start {}.", names(hosts), names(vms))
            }
            Fix::AwaitRebuild(hosts) => format!(
                "Wait until the copies on {} are rebuilt, then set the drives of each \
                 absent host to 0 in the plan.",
                names(hosts)
            ),
            Fix::ShareAccess(vms) => format!(
                "Make the storage, networks and devices of {} available on the other hosts. For \
                 a datastore, mount it there or move the files to shared storage.",
                all_names(vms)
            ),
            Fix::ProvideAccess(gap) => gap.instruction(),
            Fix::LeaveDown { vms, .. } | Fix::LeaveBoundDown { vms, .. } => {
                let subject = match vms.len() {
                    ..=3 => alternatives(&Vec::from_iter(vms.iter().map(label))),
                    _ => format!("each of {}", all_names(vms)),
                };
                format!("Accept that {subject} stays down until its host returns.")
            }
            Fix::ConfirmVersion(release) => {
                format!("Check that the cluster has {release} or later.")
            }
            Fix::EnlargeControlPlane(nodes) => format!(
                "Run the control plane on {nodes} hosts if your distribution supports that, or \
                 else on separate machines."
            ),
            Fix::AddWitnessNode => "Add a small witness node (an arbiter on OpenShift), which \
                 votes with both hosts but runs no VMs."
                .to_owned(),
            Fix::AddMonitors(hosts) => format!(
                "Run a Ceph monitor on {}.",
                list(hosts.iter().map(|name| excerpt(name)), 7)
            ),
            Fix::AddDiskSpace(space) => {
                format!("Free or add {space} of usable space on the shared datastores.")
            }
            Fix::RepairVolumes(volumes) => format!("Let the repair of {} finish.", names(volumes)),
            Fix::ConfirmProtection(protection) => format!(
                "Check that all data is stored with {}, and enter that as the data protection.",
                protection.word().phrase
            ),
            Fix::ConfirmLabels(names) => format!(
                "Specify whether {} limits where VMs run.",
                list(names.iter().map(|name| format!("“{}”", excerpt(name))), 3)
            ),
            Fix::ConfirmDatastores => {
                "Check that every host mounts the datastores of the arriving VMs.".to_owned()
            }
            Fix::ConfirmDiskSpace => "Enter the type and the drives of the new storage.".to_owned(),
            Fix::Inspect { check, finding } if finding.is_empty() => format!(
                "Check the import note about the {} check on the cluster, and mark it as \
                 resolved if it blocks no restart.",
                check.word().phrase
            ),
            Fix::Inspect { finding, .. } => format!(
                "Check this on the cluster, and mark its import note as resolved if it blocks no \
                 restart: {finding}"
            ),
            Fix::CorrectFinding(kind) => format!(
                "Correct what the import found for the {} check, and import the cluster again.",
                kind.word().phrase
            ),
            Fix::SupplyInput(CheckKind::Rules) => {
                "Import the cluster again with its placement rules.".to_owned()
            }
            Fix::SupplyInput(CheckKind::Inventory) => {
                "Import a complete export of the cluster.".to_owned()
            }
            Fix::SupplyInput(kind) => format!(
                "Import the cluster again with the information that the {} check lacks.",
                kind.word().phrase
            ),
            Fix::LimitCpu(limit) => format!(
                "Measure the peak CPU load, or keep to {} vCPUs per core after a failure.",
                ratio(limit)
            ),
            Fix::AcceptCpuRatio(limit) => format!(
                "If the measured CPU load allows it, accept up to {} vCPUs per core in the plan.",
                ratio(limit)
            ),
            Fix::SetScheduler(mode) => scheduler_instruction(*mode),
            Fix::RestrictToDisks(count) => format!(
                "Restrict {} to the nodes that have the disks, with strict HA rules.",
                vms(*count as u64)
            ),
            Fix::LimitCpuByLoad(_) => {
                "Lower the CPU load or add hosts, until the measured load fits.".to_owned()
            }
            Fix::MeasureCpu => "Measure the peak CPU load, and enter it.".to_owned(),
            Fix::InstallPreferences(count) => {
                format!("Set a preferred failover host for {}.", vms(*count as u64))
            }
            Fix::RaisePriority(vms) => {
                format!("Give {} a high restart priority.", all_names(vms))
            }
            Fix::AddMemory(memory) => format!("Add {memory} of memory to each host."),
            Fix::AddMemoryTo { hosts, memory } => {
                let each = if hosts.len() > 1 { "each of " } else { "" };
                format!("Add {memory} of memory to {each}{}.", all_names(hosts))
            }
            Fix::ShareDisks(vms) => {
                format!("Give {} shared storage and no host devices.", all_names(vms))
            }
            Fix::ReduceVcpus { vms, vcpus } => {
                format!(
                    "Reduce {} to {}.",
                    all_names(vms),
                    counted((*vcpus).into(), "vCPU", "vCPUs")
                )
            }
            Fix::RemoveOvercommit => "Remove the memory overcommit from the plan.".to_owned(),
            Fix::HardenRules(rules) => format!(
                "Make these rules mandatory: {}. To keep them soft, import the CIB, which has \
                 their scores.",
                names(rules)
            ),
            Fix::ConfirmSiteStorage => {
                "Enter the storage type and its location. This result is for external storage \
                 that survives the loss of any site."
                    .to_owned()
            }
            Fix::ReplaceTwoNode => "Replace the two_node option with a quorum device.".to_owned(),
        }
    }
}

fn scheduler_instruction(mode: Scheduler) -> String {
    // The key starts with the product, and the rest is that product's own name for the mode.
    let key = mode.word().key;
    match key.split_once('-') {
        Some(("pacemaker", strategy)) => {
            format!("Set Pacemaker's placement-strategy to {strategy}.")
        }
        Some(("proxmox", mode)) => {
            format!("Set the HA scheduler mode to {mode} (crs: ha={mode} in datacenter.cfg).")
        }
        _ => format!("Set the scheduler to {key}."),
    }
}
