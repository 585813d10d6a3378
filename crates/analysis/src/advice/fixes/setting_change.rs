//! Setting changes that fix problems found in the plan itself.

use headroom_model::model::{HostState, Plan, Service, SharedDisk};
use headroom_model::settings::service::{has_node_failover, has_unsupported_disk, supported_disks};
use headroom_model::units::BitRate;

use super::Deficiency;
use crate::outage::service::has_anti_affinity;
use crate::readiness::required_storage_speed;

/// A change to one setting of the plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SettingChange {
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
}

impl SettingChange {
    /// The setting change that may fix a deficiency, if any. The codes identify readiness checks.
    pub(super) fn for_deficiency(plan: &Plan, deficiency: &Deficiency) -> Option<SettingChange> {
        match deficiency {
            Deficiency::Night => Some(SettingChange::PatchSafely),
            Deficiency::Danger { code: "N8", .. } => Some(SettingChange::HostsVote),
            Deficiency::Danger { code: "P5", .. } => {
                Some(SettingChange::LinkSpeed(required_storage_speed(plan)))
            }
            Deficiency::Danger { code: "S2", .. } => {
                let services = plan.services.iter().enumerate();
                let affected = services.filter(|(_, service)| has_unsupported_disk(plan, service));
                let affected: Vec<(usize, &Service)> = affected.collect();
                let suits_all = |disk: &SharedDisk| {
                    let mut services = affected.iter();
                    services.all(|(_, service)| {
                        supported_disks(plan, service).any(|other| other == *disk)
                    })
                };
                // Prefer the platform's native shared disks to storage that the guests access
                // directly.
                let native = [SharedDisk::VhdSet, SharedDisk::SharedVhdx].into_iter();
                let disks = plan.platform_facts().shared_disks.iter().copied();
                let disk = native.chain(disks).find(suits_all)?;
                Some(SettingChange::SharedDisk(
                    disk,
                    affected.iter().map(|(index, _)| *index).collect(),
                ))
            }
            _ => None,
        }
    }

    /// The indices of the redundant services that have no anti-affinity rule, but could get one.
    pub(super) fn services_needing_rule(plan: &Plan) -> Vec<usize> {
        let in_service = plan.hosts.iter();
        let in_service = in_service.filter(|group| group.state == HostState::InService);
        let hosts: u64 = in_service.map(|group| u64::from(group.count)).sum();
        let services = plan.services.iter().enumerate();
        let unprotected = services.filter(|(_, service)| {
            let mut groups = plan.vms.iter();
            // The `anti_affinity` field applies to a whole group, and names only one rule.
            let can_have_rule = groups.all(|group| match service.members(group).len() {
                0 => true,
                count => count == group.count as usize && group.anti_affinity.is_none(),
            });
            let members = plan.vms.iter().map(|group| service.members(group).len());
            // The rule needs a separate host for each VM.
            let has_enough_hosts = members.sum::<usize>() as u64 <= hosts;
            has_node_failover(service)
                && can_have_rule
                && has_enough_hosts
                && !has_anti_affinity(plan, service)
        });
        unprotected.map(|(index, _)| index).collect()
    }

    /// Changes the plan.
    pub(super) fn apply(&self, plan: &mut Plan) {
        match self {
            SettingChange::HostsVote => plan.policy.quorum = None,
            SettingChange::LinkSpeed(speed) => plan.network.link_speed = Some(*speed),
            SettingChange::SharedDisk(disk, services) => {
                for index in services {
                    if let Some(service) = plan.services.get_mut(*index) {
                        service.shared_disk = Some(*disk);
                    }
                }
            }
            SettingChange::KeepApart(services) => {
                for service in services.iter().filter_map(|index| plan.services.get(*index)) {
                    let groups = plan.vms.iter_mut();
                    for group in groups.filter(|group| !service.members(group).is_empty()) {
                        group.anti_affinity = Some(service.name.clone());
                    }
                }
            }
            SettingChange::PatchSafely => plan.operations.hosts_at_once = None,
        }
    }
}
