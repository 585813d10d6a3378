//! The contacts and the user's own notes, which a link for sharing leaves out. No answer depends on them.

use crate::base::Lookup;
use crate::model::{Plan, parse_accepted_risk};

/// Removes the contacts of the VMs, and the reasons for which risks were accepted.
pub fn remove(plan: &mut Plan) {
    plan.vms.iter_mut().for_each(|vm| vm.contact = None);
    plan.readiness.accepted =
        plan.readiness.accepted.iter().filter_map(|risk| unshared(risk)).collect();
}

/// Whether [`remove`] would change the plan.
pub fn is_present(plan: &Plan) -> bool {
    plan.vms.iter().any(|vm| vm.contact.is_some())
        || plan.readiness.accepted.iter().any(|risk| unshared(risk).as_ref() != Some(risk))
}

/// Gives a plan that was shared and sent back what was removed from `own`.
pub fn restore(returned: &mut Plan, own: &Plan) {
    let contacts: Lookup<&String, &String> =
        own.vms.iter().filter_map(|vm| Some((&vm.name, vm.contact.as_ref()?))).collect();
    for vm in returned.vms.iter_mut().filter(|vm| vm.contact.is_none()) {
        vm.contact = contacts.get(&vm.name).copied().cloned();
    }
    for risk in &mut returned.readiness.accepted {
        let mut originals = own.readiness.accepted.iter();
        if let Some(original) = originals.find(|own| unshared(own).as_ref() == Some(risk)) {
            risk.clone_from(original);
        }
    }
}

/// An accepted risk without its reason.
fn unshared(risk: &str) -> Option<String> {
    parse_accepted_risk(risk).map(|(code, _)| format!("{code}: reason not shared"))
}
