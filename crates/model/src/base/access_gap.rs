//! The reason and the fix for an object that some hosts lack.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::words::{list, verb};
use crate::model::platform::MoveTool;
use crate::model::{AccessKind, HostState, Plan, PlatformId, member_name};
use crate::units::excerpt;

/// The maximum number of hosts or VMs that a sentence names.
const MAX_NAMES: usize = 3;

/// One object that some hosts lack, with the VMs that need it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AccessGap {
    platform: PlatformId,
    /// `None` if the plan has only the VMs' storage hosts.
    object: Option<(AccessKind, String)>,
    groups: Vec<usize>,
    vms: Vec<String>,
    /// The hosts that lack it. Empty if each of the VMs has another limit too.
    hosts: Vec<String>,
    is_local: bool,
}

impl AccessGap {
    /// The gaps of the VM groups at these positions.
    pub fn find(plan: &Plan, groups: impl IntoIterator<Item = usize>) -> Vec<AccessGap> {
        let mut by_object: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for group in groups {
            let vm = &plan.vms[group];
            for (kind, name) in vm.limited_by.objects() {
                by_object.entry(Some((kind, name.clone()))).or_default().push(group);
            }
            if !vm.storage_hosts.is_empty() && vm.limited_by.objects().next().is_none() {
                by_object.entry(None).or_default().push(group);
            }
        }
        by_object.into_iter().map(|(object, groups)| AccessGap::new(plan, object, groups)).collect()
    }

    fn new(plan: &Plan, object: Option<(AccessKind, String)>, groups: Vec<usize>) -> AccessGap {
        let (mut vms, mut host_lists) = (Vec::new(), BTreeSet::new());
        for vm in groups.iter().map(|group| &plan.vms[*group]) {
            vms.extend(vm.member_names());
            if vm.limited_by.objects().count() <= 1 && !vm.storage_hosts.is_empty() {
                host_lists.insert(&vm.storage_hosts);
            }
        }
        let mut hosts = Vec::new();
        for host in plan.hosts.iter().filter(|host| host.state != HostState::Offline) {
            for name in (0..host.count).map(|member| member_name(&host.name, host.count, member)) {
                if host_lists.iter().any(|with_access| !with_access.contains(&name)) {
                    hosts.push(plan.host_label(&name).to_owned());
                }
            }
        }
        let is_local = groups.iter().all(|group| plan.vms[*group].storage_hosts.len() == 1);
        AccessGap { platform: plan.platform, object, groups, vms, hosts, is_local }
    }

    /// The kind of the object, if the plan names it.
    pub fn kind(&self) -> Option<AccessKind> {
        self.object.as_ref().map(|(kind, _)| *kind)
    }

    /// The positions of the VM groups that need the object.
    pub fn groups(&self) -> &[usize] {
        &self.groups
    }

    /// The names of their VMs.
    pub fn vms(&self) -> &[String] {
        &self.vms
    }

    /// The object in the platform's own term, such as "port group DMZ".
    fn object_phrase(&self) -> String {
        let Some((kind, name)) = &self.object else {
            return "storage, a network or a device".to_owned();
        };
        let is_vsphere = self.platform.facts().move_tool == MoveTool::PowerCli;
        let noun = match (kind, self.platform) {
            (AccessKind::Network, _) if is_vsphere => "port group",
            (AccessKind::Network, platform) if platform.is_windows() => "virtual switch",
            (AccessKind::Network, _) => "network",
            (AccessKind::Datastore, _) if is_vsphere => "datastore",
            (AccessKind::Datastore, PlatformId::XcpNg | PlatformId::XenServer8) => {
                "storage repository"
            }
            (AccessKind::Datastore, _) => "storage",
            (AccessKind::Image, _) => "the ISO image on",
            (AccessKind::Device, _) => "the device",
        };
        format!("{noun} {}", excerpt(name))
    }

    /// Whether the other hosts may have a storage of the same name, but no copy of the disks.
    fn may_lack_replica(&self) -> bool {
        self.platform == PlatformId::Proxmox
            && self.is_local
            && self.kind() == Some(AccessKind::Datastore)
    }

    /// A sentence that states what is missing, and where.
    pub fn reason(&self) -> String {
        if self.may_lack_replica() {
            let (vms, object) = (names(&self.vms), self.object_phrase());
            return format!("Only one host has the disks of {vms} on {object}.");
        }
        let hosts = match self.hosts.len() as u64 {
            0 => "some hosts lack".to_owned(),
            count => format!("{} {}", names(&self.hosts), verb(count, "lack")),
        };
        format!(
            "{} {} {}, which {hosts}.",
            names(&self.vms),
            verb(self.vms.len() as u64, "need"),
            self.object_phrase()
        )
    }

    /// The instruction that closes the gap. It names every host and VM to change.
    pub fn instruction(&self) -> String {
        let names = |names: &[String]| list(names.iter().map(|name| excerpt(name)), usize::MAX);
        let (object, vms) = (self.object_phrase(), names(&self.vms));
        let hosts = if self.hosts.is_empty() {
            "the hosts that lack it".to_owned()
        } else {
            names(&self.hosts)
        };
        match self.kind() {
            Some(AccessKind::Network) => format!("Add {object} to {hosts}."),
            Some(AccessKind::Datastore) if self.may_lack_replica() => format!(
                "Move the disks of {vms} from {object} to shared storage, or replicate them with ZFS."
            ),
            Some(AccessKind::Datastore) if self.is_local => format!(
                "Move the disks of {vms} from {object} to shared storage, or attach it to the other hosts."
            ),
            Some(AccessKind::Datastore) => format!("Attach {object} to {hosts}."),
            Some(AccessKind::Image) => format!("Eject {object} from {vms}."),
            Some(AccessKind::Device) => format!("Shut down {vms}, and remove {object}."),
            None => {
                format!("Make the storage, networks and devices of {vms} available on {hosts}.")
            }
        }
    }
}

fn names(names: &[String]) -> String {
    list(names.iter().map(|name| excerpt(name)), MAX_NAMES)
}
