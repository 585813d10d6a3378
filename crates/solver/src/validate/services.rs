//! Checks that each service has valid settings and enough known VMs.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::words::counted;
use headroom_model::model::{Plan, Service, VmGroup, member_index};
use headroom_model::settings::fields::Field;
use headroom_model::settings::service::EffectiveService;
use headroom_model::units::{count, excerpt};

use super::ranges::report_fields;
use super::repeats::Repeats;

pub(super) fn check_e1055_ranges(plan: &Plan, problems: &mut Vec<Problem>) {
    for (index, service) in plan.services.iter().enumerate() {
        let place = |field: &Field<Service>| Place::Service(index, field.path);
        report_fields(code::INVALID_SERVICE_VALUE, service, place, Problem::error, "", problems);
    }
}

pub(super) fn check_e1056_unknown_vm(plan: &Plan, problems: &mut Vec<Problem>) {
    let vm_exists = |name: &&String| {
        let matches_name = |group: &VmGroup| {
            group.name == **name || member_index(&group.name, group.count, name).is_some()
        };
        plan.vms.iter().any(matches_name)
    };
    let mut unknown = Repeats::default();
    for (index, service) in plan.services.iter().enumerate() {
        if let Some(name) = service.vms.iter().find(|name| !vm_exists(name)) {
            unknown.add(Place::Service(index, "services[].vms"), || {
                format!("“{}” (VM “{}”)", excerpt(&service.name), excerpt(name))
            });
        }
    }
    unknown.report(problems, |place, services| {
        Problem::warning(
            code::UNKNOWN_SERVICE_VM,
            place,
            format!("A VM that is not in the plan is ignored for service {services}."),
            "Add the VM, or correct the name.",
        )
    });
}

pub(super) fn check_e1057_too_few_nodes(plan: &Plan, problems: &mut Vec<Problem>) {
    let mut undersized = Repeats::default();
    for (index, service) in plan.services.iter().enumerate() {
        let effective = EffectiveService::from_service(service);
        let needed = effective.needed.value.unwrap_or_default();
        // One node is enough, so skip the search among what may be thousands of VMs.
        if needed <= 1 {
            continue;
        }
        let vms = plan.vms.iter().map(|group| service.members(group).len() as u64);
        let nodes = vms.sum::<u64>() + u64::from(effective.elsewhere.value);
        if nodes > 0 && u64::from(needed) > nodes {
            undersized.add(Place::Service(index, "services[].needed"), || {
                let needed = counted(needed.into(), "node", "nodes");
                format!("“{}” (needs {needed}, has {})", excerpt(&service.name), count(nodes))
            });
        }
    }
    undersized.report(problems, |place, services| {
        Problem::warning(
            code::TOO_FEW_SERVICE_NODES,
            place,
            format!("A service with too few nodes is never available. This affects {services}."),
            "Require fewer nodes, or add VMs to the service.",
        )
    });
}
