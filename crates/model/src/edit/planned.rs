//! Planned hardware: the hosts of an imported plan that the user has added or resized.
//!
//! A plan by itself keeps its status with them. Once an inventory has updated it without confirming
//! them, it has a finding that leaves the inventory unconfirmed.

use crate::base::code;
use crate::base::words::list;
use crate::model::{ImportNote, NoteResult, Plan, PlanPart};
use crate::units::excerpt;

/// The names of the planned hosts.
pub fn hosts(plan: &Plan) -> Vec<&str> {
    let names = plan.edited_hosts.iter().map(String::as_str);
    names.filter(|name| plan.host_index(name).is_some()).collect()
}

/// The sentence that names them, if there are any.
pub fn sentence(plan: &Plan) -> Option<String> {
    let hosts = hosts(plan);
    let names = list(hosts.iter().map(|name| excerpt(plan.host_label(name))), 4);
    (!hosts.is_empty())
        .then(|| format!("The hardware of {names} is as planned, and no inventory confirms it."))
}

/// Replaces the finding about the planned hosts after an update.
pub(crate) fn update_finding(plan: &mut Plan) {
    plan.import_notes.retain(|note| !note.is_about_planned_hosts());
    if let Some(text) = sentence(plan) {
        let mut note = ImportNote::unread_part(PlanPart::Hosts, code::PLANNED_HOSTS, text);
        let names = hosts(plan).into_iter().map(str::to_owned).collect();
        PlanPart::Hosts.set_subjects(&mut note, names);
        plan.import_notes.push(note);
    }
}

/// Whether an update has left the planned hosts unconfirmed.
pub fn has_finding(plan: &Plan) -> bool {
    let mut notes = plan.import_notes.iter();
    notes.any(|note| note.is_about_planned_hosts() && note.result != NoteResult::Read)
}

/// Records that the planned hosts exist as the plan has them.
pub fn confirm(plan: &mut Plan) {
    plan.edited_hosts.clear();
    update_finding(plan);
}
