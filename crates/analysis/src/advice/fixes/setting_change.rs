//! Finds the settings that fix problems in the plan itself.

use headroom_model::model::{HostState, Plan, Service, SharedDisk};
use headroom_model::settings::service::{has_node_failover, has_unsupported_disk, supported_disks};

use super::evaluation::Deficiency;
use super::fix::Fix;
use crate::outage::service::has_anti_affinity;
use crate::readiness::required_storage_speed;

/// The setting change that may fix a deficiency, if any. The codes identify readiness checks.
pub(super) fn for_deficiency(plan: &Plan, deficiency: &Deficiency) -> Option<Fix> {
    match deficiency {
        Deficiency::Night => Some(Fix::PatchSafely),
        Deficiency::Danger { code: "N8", .. } => Some(Fix::HostsVote),
        Deficiency::Danger { code: "P5", .. } => Some(Fix::LinkSpeed(required_storage_speed(plan))),
        Deficiency::Danger { code: "S2", .. } => {
            let services = plan.services.iter().enumerate();
            let affected = services.filter(|(_, service)| has_unsupported_disk(plan, service));
            let affected: Vec<(usize, &Service)> = affected.collect();
            let suits_all = |disk: &SharedDisk| {
                let mut services = affected.iter();
                services
                    .all(|(_, service)| supported_disks(plan, service).any(|other| other == *disk))
            };
            // Prefer the platform's native shared disks to storage that the guests access
            // directly.
            let native = [SharedDisk::VhdSet, SharedDisk::SharedVhdx].into_iter();
            let disks = plan.platform_facts().shared_disks.iter().copied();
            let disk = native.chain(disks).find(suits_all)?;
            Some(Fix::SharedDisk(disk, affected.iter().map(|(index, _)| *index).collect()))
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
