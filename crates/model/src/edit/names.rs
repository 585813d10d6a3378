//! Finds a host or VM by name, and gives it a group of its own so that it can change alone.

use crate::base::problem::{Place, Problem};
use crate::base::{Lookup, code};
use crate::model::{HostGroup, Plan, VmGroup, member_index, member_name};
use crate::units::excerpt;

/// Spelling suggestions compare only this many characters of each name.
const MAX_COMPARED_CHARS: usize = 64;

/// The names, with `#1`, `#2` and so on after those that occur more than once.
pub(crate) fn unique_labels(names: impl Iterator<Item = String>) -> Vec<String> {
    let names: Vec<String> = names.collect();
    // For each name, its total occurrences and those labeled so far.
    let mut counts: Lookup<&str, (u32, u32)> = Lookup::default();
    counts.reserve(names.len());
    for name in &names {
        counts.entry(name).or_default().0 += 1;
    }
    if counts.len() == names.len() {
        return names;
    }
    let labels = names.iter().map(|name| match counts.get_mut(name.as_str()) {
        Some((2.., seen)) => {
            *seen += 1;
            format!("{name}#{seen}")
        }
        _ => name.clone(),
    });
    labels.collect()
}

/// Every VM as its group and its position in that group.
pub fn members(plan: &Plan) -> impl Iterator<Item = (&VmGroup, u32)> {
    plan.vms.iter().flat_map(|group| (0..group.count).map(move |member| (group, member)))
}

/// The name by which changes refer to each VM, in the order of the plan.
pub fn vm_labels(plan: &Plan) -> Vec<String> {
    unique_labels(
        members(plan).map(|(group, member)| member_name(&group.name, group.count, member)),
    )
}

/// Splits the named host's group into single hosts, and returns the index of the host's new group.
pub fn isolate_host(plan: &mut Plan, name: &str) -> Result<usize, Problem> {
    let (position, member) =
        find("host", name, plan.hosts.iter().map(|group| (&group.name, group.count)))?;
    let group = plan.hosts[position].clone();
    plan.hosts.splice(position..=position, single_hosts(&group));
    Ok(position + member as usize)
}

/// Splits the named VM's group into single VMs, and returns the index of the VM's new group.
pub fn isolate_vm(plan: &mut Plan, name: &str) -> Result<usize, Problem> {
    let (position, member) =
        find("VM", name, plan.vms.iter().map(|group| (&group.name, group.count)))?;
    split_vm_group(plan, position);
    Ok(position + member as usize)
}

/// Splits a VM group into single VMs, which keep their names, hosts, IDs and services.
pub fn split_vm_group(plan: &mut Plan, position: usize) {
    let group = plan.vms[position].clone();
    let name_of = |member: u32| member_name(&group.name, group.count, member);
    for service in &mut plan.services {
        let members: Vec<String> = service.members(&group).into_iter().map(name_of).collect();
        service.vms.retain(|name| *name != group.name && !members.contains(name));
        service.vms.extend(members);
    }
    plan.vms.splice(position..=position, single_vms(&group));
}

/// Finds the `(group, member)` indices for a name, among `(name, count)` groups. `name#2` selects
/// the second match. `kind` is the noun for the error if the name is unknown or ambiguous.
pub fn find<'a>(
    kind: &str,
    name: &str,
    groups: impl Iterator<Item = (&'a String, u32)> + Clone,
) -> Result<(usize, u32), Problem> {
    let present = groups.clone().enumerate().filter(|(_, (_, count))| *count > 0);
    let named = |name| {
        present.clone().filter_map(move |(position, (group, count))| {
            Some((position, member_index(group, count, name)?))
        })
    };
    let mut matches = named(name);
    let numbered = || {
        let (name, number) = name.rsplit_once('#')?;
        named(name).nth(number.parse::<usize>().ok()?.checked_sub(1)?)
    };
    let (how_many, action) = match (matches.next().or_else(numbered), matches.next()) {
        (Some(only), None) => return Ok(only),
        (Some(_), Some(_)) => {
            ("more than one", format!("Write “{}#1” for the first of them.", excerpt(name)))
        }
        (None, _) => {
            let all_names = groups.flat_map(|(group, count)| {
                (0..count).map(move |member| member_name(group, count, member))
            });
            let nearest = most_similar(name, all_names)
                .map(|candidate| format!("Did you mean “{}”?", excerpt(&candidate)));
            ("no", nearest.unwrap_or_else(|| "Remove this change.".to_owned()))
        }
    };
    let cause = format!("The plan has {how_many} {kind} named “{}”.", excerpt(name));
    Err(Problem::error(code::INVALID_CHANGE, Place::Text, cause, &action))
}

/// The candidate that `name` is most likely a misspelling of.
fn most_similar(name: &str, candidates: impl Iterator<Item = String>) -> Option<String> {
    let folded =
        |text: &str| text.chars().take(MAX_COMPARED_CHARS).collect::<String>().to_lowercase();
    let wanted = folded(name);
    // Prefer a name that matches up to its first dot, and then the smallest edit distance.
    let distance = |candidate: &String| {
        let candidate = folded(candidate);
        (candidate.split('.').next() != Some(&wanted), strsim::osa_distance(&candidate, &wanted))
    };
    candidates.min_by_key(distance)
}

/// Splits a group into one group for each of its hosts.
pub fn single_hosts(group: &HostGroup) -> impl Iterator<Item = HostGroup> {
    (0..group.count).map(|member| HostGroup {
        name: member_name(&group.name, group.count, member),
        count: 1,
        ..group.clone()
    })
}

/// Splits a group into one group for each of its VMs.
pub fn single_vms(group: &VmGroup) -> impl Iterator<Item = VmGroup> {
    let template =
        VmGroup { count: 1, current_hosts: Vec::new(), ids: Vec::new(), ..group.clone() };
    (0..group.count).map(move |member| VmGroup {
        name: member_name(&group.name, group.count, member),
        current_hosts: Vec::from_iter(group.current_host(member).map(str::to_owned)),
        ids: Vec::from_iter(group.id(member).map(str::to_owned)),
        ..template.clone()
    })
}

/// Splits a VM group so that `member` has a group of its own, and returns the index of that group.
/// All VMs keep their names, IDs and services.
pub fn split_member(plan: &mut Plan, group: usize, member: u32) -> usize {
    let original = plan.vms[group].clone();
    if original.count <= 1 {
        // An earlier call may have split the member's group into single VMs.
        return group + member as usize;
    }
    // A service that names the first VM of a subgroup would refer to the whole subgroup.
    if plan.services.iter().any(|service| !service.members(&original).is_empty()) {
        split_vm_group(plan, group);
        return group + member as usize;
    }
    let subgroup = |from: u32, to: u32| VmGroup {
        name: member_name(&original.name, original.count, from),
        count: to - from,
        current_hosts: match original.current_hosts.as_slice() {
            [] | [_] => original.current_hosts.clone(),
            hosts => hosts.iter().skip(from as usize).take((to - from) as usize).cloned().collect(),
        },
        ids: original.ids.iter().take(to as usize).skip(from as usize).cloned().collect(),
        ..original.clone()
    };
    let parts =
        [subgroup(0, member), subgroup(member, member + 1), subgroup(member + 1, original.count)];
    let parts = parts.into_iter().filter(|part| part.count > 0);
    plan.vms.splice(group..=group, parts);
    group + usize::from(member > 0)
}
