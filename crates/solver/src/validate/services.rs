//! Is a service made of VMs that there are?

use super::ranges::tell_of;
use crate::base::problem::{Place, Problem};
use crate::base::words::counted;
use crate::model::{Plan, Service, VmGroup, member_called};
use crate::settings::fields::Field;
use crate::settings::service::ServiceInForce;
use crate::units::{count, shown};

pub(super) fn check_e1055_ranges(plan: &Plan, problems: &mut Vec<Problem>) {
    for (at, service) in plan.services.iter().enumerate() {
        let place = |field: &Field<Service>| Place::Service(at, field.path);
        tell_of(1055, service, place, Problem::error, "", problems);
    }
}

pub(super) fn check_e1056_unknown_vm(plan: &Plan, problems: &mut Vec<Problem>) {
    let is_there = |name: &&String| {
        let is_it = |group: &VmGroup| {
            group.name == **name || member_called(&group.name, group.count, name).is_some()
        };
        plan.vms.iter().any(is_it)
    };
    for (at, service) in plan.services.iter().enumerate() {
        if let Some(name) = service.vms.iter().find(|name| !is_there(name)) {
            problems.push(Problem::warning(
                1056,
                Place::Service(at, "services[].vms"),
                format!(
                    "“{}” runs in “{}”, which is no VM of the plan; it is left out.",
                    shown(&service.name),
                    shown(name)
                ),
                "Add the VM, or correct the name.",
            ));
        }
    }
}

pub(super) fn check_e1057_too_few(plan: &Plan, problems: &mut Vec<Problem>) {
    for (at, service) in plan.services.iter().enumerate() {
        let in_force = ServiceInForce::of(service);
        let needed = in_force.needed.value.unwrap_or_default();
        // Any node is enough, so nobody looks for them among thousands of VMs.
        if needed <= 1 {
            continue;
        }
        let vms = plan
            .vms
            .iter()
            .map(|group| service.members(group).len() as u64);
        let nodes = vms.sum::<u64>() + u64::from(in_force.elsewhere.value);
        if nodes > 0 && u64::from(needed) > nodes {
            problems.push(Problem::warning(
                1057,
                Place::Service(at, "services[].needed"),
                format!(
                    "“{}” needs {}, and has {}: it never answers.",
                    shown(&service.name),
                    counted(needed.into(), "node", "nodes"),
                    count(nodes)
                ),
                "Enter fewer, or add VMs to it.",
            ));
        }
    }
}
