//! Omits VMs by name.

use headroom_model::base::problem::Problem;
use headroom_model::model::bounds::MAX_VMS;
use headroom_model::model::{Plan, VmGroup, member_name};
use headroom_model::settings::storage_memory::is_controller;
use headroom_model::units::excerpt;
use wildmatch::WildMatch;

use super::errors::{invalid, named_vms};

/// The name of the VM that a sizing adds to each Azure Local cluster.
pub(super) const RESOURCE_BRIDGE: &str = "arc-resource-bridge";

pub(super) fn is_excluded(patterns: &[String], name: &str) -> bool {
    patterns.iter().any(|pattern| WildMatch::new_case_insensitive(pattern).matches(name))
}

/// Removes the matching VMs, and returns a sentence about them. A pattern without a match is an error.
pub(super) fn exclude(
    sources: &mut [Plan],
    patterns: &[String],
) -> Result<Option<String>, Problem> {
    let mut removed: Vec<VmGroup> = Vec::new();
    for pattern in patterns {
        let matcher = WildMatch::new_case_insensitive(pattern);
        for source in &mut *sources {
            let mut position = 0;
            while let Some(offset) = source.vms[position..]
                .iter()
                .position(|vm| vm.member_names().any(|name| matcher.matches(&name)))
            {
                position += offset;
                let (matching, others): (Vec<_>, Vec<_>) = members(&source.vms[position])
                    .partition(|member| matcher.matches(&member.name));
                source.vms.splice(position..=position, others);
                removed.extend(matching);
            }
        }
        if pattern != RESOURCE_BRIDGE && !removed.iter().any(|vm| matcher.matches(&vm.name)) {
            return Err(invalid(
                format!("No VM matches the exclusion “{}”.", excerpt(pattern)),
                "Enter a whole name, or use * for any text, as in test-*.",
            ));
        }
    }
    Ok(named_vms(&removed).map(|vms| format!("The sizing excludes {vms}.")))
}

/// Each VM of a group as a group of its own, without its host and id.
pub(super) fn members(group: &VmGroup) -> impl Iterator<Item = VmGroup> {
    let single = VmGroup { count: 1, current_hosts: Vec::new(), ids: Vec::new(), ..group.clone() };
    (0..group.count).map(move |member| VmGroup {
        name: member_name(&group.name, group.count, member),
        ..single.clone()
    })
}

/// The names in `hidden` of the VMs that a sizing of `plan` omits because of their names. Both plans
/// must have the same VMs in the same order.
pub fn hidden_exclusions(plan: &Plan, hidden: &Plan, patterns: &[String]) -> Vec<String> {
    let [names, hidden_names] = [plan, hidden]
        .map(|plan| plan.vms.iter().flat_map(VmGroup::member_names).take(MAX_VMS as usize));
    let is_omitted =
        |name: &str| is_excluded(patterns, name) || is_controller(name) || name == RESOURCE_BRIDGE;
    let mut omitted: Vec<String> = names
        .zip(hidden_names)
        .filter(|(name, _)| is_omitted(name))
        .map(|(_, hidden)| hidden)
        .collect();
    omitted.extend(is_excluded(patterns, RESOURCE_BRIDGE).then(|| RESOURCE_BRIDGE.to_owned()));
    omitted
}

/// Whether a VM is a part of the platform that it runs on.
pub(super) fn is_platform_vm(vm: &VmGroup) -> bool {
    is_controller(&vm.name) || vm.name == RESOURCE_BRIDGE
}
