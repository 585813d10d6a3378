//! Services, which are applications that run on one or more VMs.

use serde::{Deserialize, Serialize};

use super::{VmGroup, member_index};

/// An application and the VMs that run it. A field that is `None` takes its default.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Service {
    /// The display name.
    pub name: String,
    /// The names of its VMs, or of groups of them.
    pub vms: Vec<String>,
    /// The number of nodes that must run for the service to be available.
    pub needed: Option<u32>,
    /// The failover method for a VM that is down.
    pub takeover: Option<Takeover>,
    /// The number of nodes in another cluster or on physical servers.
    pub elsewhere: Option<u32>,
    /// The disk that its nodes share.
    pub shared_disk: Option<SharedDisk>,
    /// Whether monitoring detects a hung application in a running VM.
    pub is_monitored: Option<bool>,
    /// How often changes are sent to a replica, in seconds.
    pub replica_seconds: Option<u32>,
    /// The cost of a one-hour outage, in the plan's currency.
    pub outage_hour: Option<u32>,
    /// Gigabytes (10^9 bytes) of its disks that change in an hour.
    pub changed_gigabytes: Option<u32>,
    /// The number of physical servers among the `elsewhere` nodes.
    pub physical: Option<u32>,
    /// Whether a witness votes in its guest cluster.
    pub has_witness: Option<bool>,
    /// Whether the service is stateful.
    pub keeps_data: Option<bool>,
    /// Whether its application can run in a guest cluster.
    pub knows_clusters: Option<bool>,
}

/// The failover method for a VM that is down.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum Takeover {
    /// The host cluster restarts the VM on another host, and migrates it during patching.
    #[default]
    HostCluster,
    /// Another node of a guest cluster takes over the application.
    GuestCluster,
    /// A load balancer sends requests to the remaining nodes.
    LoadBalancer,
    /// No failover. The VM stays down until its host returns.
    Nothing,
}

/// The disk that the nodes of a guest cluster share.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum SharedDisk {
    /// Not specified.
    #[default]
    NotTold,
    /// None: each node has its own data.
    None,
    /// A LUN that the guests reach by iSCSI.
    Iscsi,
    /// A LUN that the guests reach by virtual Fibre Channel.
    FibreChannel,
    /// A share that the guests use by SMB 3.
    Smb,
    /// A shared VHDX file.
    SharedVhdx,
    /// A VHD set.
    VhdSet,
    /// A disk of the host that is passed through.
    PassThrough,
}

impl Service {
    /// Returns the zero-based indices of the members of `group` that belong to this service.
    ///
    /// A group's name can also be the name of its first member. It selects the entire group, unless
    /// the service lists other members too.
    pub fn members(&self, group: &VmGroup) -> Vec<u32> {
        if group.count <= 1 {
            // A fast path, because this runs for thousands of VMs.
            let is_named = group.count == 1 && self.vms.contains(&group.name);
            return if is_named { vec![0] } else { Vec::new() };
        }
        let member = |name: &String| member_index(&group.name, group.count, name);
        let mut members: Vec<u32> = self.vms.iter().filter_map(member).collect();
        members.sort_unstable();
        members.dedup();
        if self.vms.contains(&group.name) && members.iter().all(|member| *member == 0) {
            return (0..group.count).collect();
        }
        members
    }
}
