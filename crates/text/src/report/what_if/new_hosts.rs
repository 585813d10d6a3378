//! Words what new hosts need to replace the retired ones.

use headroom_analysis::what_if::WhatIf;
use headroom_analysis::what_if::new_hosts::Need;
use headroom_model::base::words::list;
use headroom_model::model::{HostGroup, member_name};
use headroom_model::units::excerpt;

/// The name and the group of each host that the changes add.
pub(super) fn added_hosts(result: &WhatIf) -> Vec<(String, &HostGroup)> {
    let mut hosts = Vec::new();
    let kept = result.original().host_count().saturating_sub(result.request().retired.len() as u64);
    if result.plan.host_count() > kept {
        for group in &result.plan.hosts {
            hosts.extend(
                (0..group.count)
                    .map(|member| (member_name(&group.name, group.count, member), group)),
            );
        }
        hosts.retain(|(name, _)| result.original().host_index(name).is_none());
    }
    hosts
}

/// The need as a clause that follows "if you".
pub(super) fn clause(need: &Need, max_names: usize) -> String {
    let names = |names: &[String]| list(names.iter().map(|name| excerpt(name)), max_names);
    match need {
        Need::Networks(networks) => {
            let noun = if networks.len() == 1 { "network" } else { "networks" };
            format!("give the new hosts the {noun} {}", names(networks))
        }
        Need::Datastores(datastores) => {
            format!("attach the storage {} to the new hosts", names(datastores))
        }
        Need::Access(vms) => {
            format!("give the new hosts the storage, networks and devices of {}", names(vms))
        }
        Need::SharedDisks(vms) => format!("move the disks of {} to shared storage", names(vms)),
        Need::Owners(vms) => format!("allow {} to run on the new hosts", names(vms)),
        Need::Space(space) => {
            format!("give the new hosts at least {space} of usable disk space in total")
        }
    }
}

/// The reason for the need, or a precaution.
pub(super) fn note(need: &Need) -> &'static str {
    match need {
        Need::Networks(_) | Need::Datastores(_) | Need::Access(_) => {
            "Only some of the present hosts have that access."
        }
        Need::SharedDisks(_) => "Only a retired host reaches them now.",
        Need::Owners(_) => {
            "Change the host rule or the possible owners, if the licenses permit it."
        }
        Need::Space(_) => {
            "This holds only the present disks, after data protection. Add space for rebuilds and growth."
        }
    }
}
