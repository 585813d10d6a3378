//! Resolves the findings of an import.

use crate::model::{CheckKind, NoteResult, Plan};

/// Marks the finding at this position as dealt with. VMs that it reports as tied to their host can then run anywhere, as after its fix.
pub fn resolve_note(plan: &mut Plan, index: usize) {
    let Some(note) = plan.import_notes.get_mut(index) else {
        return;
    };
    note.result = NoteResult::Read;
    let note = note.clone();
    if note.is_about_planned_hosts() {
        plan.edited_hosts.clear();
    }
    if note.is_about_removable_device() && note.check == CheckKind::Storage {
        let named = plan.vms.iter_mut().filter(|vm| note.vms.contains(&vm.name));
        named.for_each(|vm| vm.limited_by.bind_mount = false);
    }
    let is_about_access = note.is_about_local_storage() || note.check == CheckKind::Rules;
    let open = plan
        .import_notes
        .iter()
        .filter(|other| other.check == CheckKind::Rules && other.result != NoteResult::Read);
    let still_open = Vec::from_iter(open.flat_map(|other| other.vms.clone()));
    for vm in plan.vms.iter_mut().filter(|vm| is_about_access && note.vms.contains(&vm.name)) {
        // The finding about its certificates is one of those about rules.
        if note.check == CheckKind::Rules && !still_open.contains(&vm.name) {
            vm.limited_by.needs_certificates = false;
        }
        if vm.is_bound_by_access() {
            vm.remove_access_limits();
        }
    }
}
