//! Splits the groups of a plan into single hosts and VMs, and forms them again.

use crate::base::Lookup;
use crate::edit::names::{single_hosts, single_vms};
use crate::model::bounds::{MAX_HOSTS, MAX_VMS};
use crate::model::{HostGroup, Plan, Service, VmGroup, member_name};

/// Whether a plan has groups. Those of a plan that validation refuses for its size stay whole.
fn can_split(plan: &Plan) -> bool {
    let has_groups =
        plan.hosts.iter().any(|host| host.count > 1) || plan.vms.iter().any(|vm| vm.count > 1);
    has_groups && plan.host_count() <= MAX_HOSTS && plan.vm_count() <= MAX_VMS
}

/// The plan with a row for each host and VM. Rows with a count of 0 stay.
pub fn split(plan: &Plan) -> Plan {
    let mut singles = plan.clone();
    if !can_split(plan) {
        return singles;
    }
    for host in std::mem::take(&mut singles.hosts) {
        match host.count {
            0 | 1 => singles.hosts.push(host),
            _ => singles.hosts.extend(single_hosts(&host)),
        }
    }
    for vm in std::mem::take(&mut singles.vms) {
        match vm.count {
            0 | 1 => singles.vms.push(vm),
            _ => singles.vms.extend(single_vms(&vm)),
        }
    }
    for service in &mut singles.services {
        service.vms = member_names(service, &plan.vms);
    }
    singles
}

fn member_names(service: &Service, vms: &[VmGroup]) -> Vec<String> {
    let mut names = Vec::new();
    for vm in vms {
        names.extend(
            service.members(vm).into_iter().map(|member| member_name(&vm.name, vm.count, member)),
        );
    }
    names
}

/// Forms the groups of `input` and `current` again, wherever their members are still identical.
pub fn rejoin(plan: &mut Plan, input: &Plan, current: &Plan) {
    let sources = [current, input].into_iter().filter(|source| can_split(source));
    let hosts = sources.clone().flat_map(|source| &source.hosts).filter(|group| group.count > 1);
    let hosts: Lookup<String, &HostGroup> =
        hosts.map(|group| (member_name(&group.name, group.count, 0), group)).collect();
    join_runs(&mut plan.hosts, |rest| join_hosts(hosts.get(&rest[0].name)?, rest));

    let vms = sources.flat_map(|source| &source.vms).filter(|group| group.count > 1);
    let vms: Lookup<String, &VmGroup> =
        vms.map(|group| (member_name(&group.name, group.count, 0), group)).collect();
    join_runs(&mut plan.vms, |rest| join_vms(vms.get(&rest[0].name)?, rest, &plan.services));

    for (service, original) in plan.services.iter_mut().zip(&current.services) {
        let is_known = |name: &String| {
            service.vms.contains(name) || plan.vms.iter().any(|vm| vm.name == *name)
        };
        if original.vms.iter().all(is_known) && member_names(original, &plan.vms) == service.vms {
            service.vms.clone_from(&original.vms);
        }
    }
}

/// Replaces runs of rows. `join` gets the remaining rows, and returns a group with its number of members.
fn join_runs<T>(rows: &mut Vec<T>, join: impl Fn(&[T]) -> Option<(T, usize)>) {
    let mut position = 0;
    while position < rows.len() {
        if let Some((group, count)) = join(&rows[position..]) {
            rows.splice(position..position + count, [group]);
        }
        position += 1;
    }
}

fn join_hosts(original: &HostGroup, rest: &[HostGroup]) -> Option<(HostGroup, usize)> {
    let members = rest.get(..original.count as usize)?;
    let group =
        HostGroup { name: original.name.clone(), count: original.count, ..members[0].clone() };
    let is_same = single_hosts(&group).zip(members).all(|(single, member)| single == *member);
    is_same.then_some((group, members.len()))
}

fn join_vms(
    original: &VmGroup,
    rest: &[VmGroup],
    services: &[Service],
) -> Option<(VmGroup, usize)> {
    let members = rest.get(..original.count as usize)?;
    let group = VmGroup {
        name: original.name.clone(),
        count: original.count,
        current_hosts: per_member(original, members, VmGroup::current_host)
            .unwrap_or_else(|| original.current_hosts.clone()),
        ids: per_member(original, members, VmGroup::id).unwrap_or_else(|| original.ids.clone()),
        ..members[0].clone()
    };
    // A service that names only the first member would refer to the whole group.
    let keeps_services = services
        .iter()
        .all(|service| service.members(&group).len() == member_names(service, members).len());
    let is_same = single_vms(&group).zip(members).all(|(single, member)| single == *member);
    (keeps_services && is_same).then_some((group, members.len()))
}

/// The value of each member, or `None` if the original group has the same values.
fn per_member(
    original: &VmGroup,
    members: &[VmGroup],
    value: fn(&VmGroup, u32) -> Option<&str>,
) -> Option<Vec<String>> {
    let differs =
        (0..).zip(members).any(|(index, member)| value(original, index) != value(member, 0));
    differs.then(|| {
        members.iter().map(|member| value(member, 0).unwrap_or_default().to_owned()).collect()
    })
}
