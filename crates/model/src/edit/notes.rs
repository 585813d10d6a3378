//! Resolves the findings of an import.

use crate::model::{CheckKind, NoteResult, Plan};

/// Marks the finding at this position as dealt with. VMs that it reports as tied to their host can then run anywhere, as after its fix.
pub fn resolve_note(plan: &mut Plan, index: usize) {
    let Some(note) = plan.findings_mut().nth(index) else {
        return;
    };
    note.result = NoteResult::Read;
    let note = note.clone();
    let is_about_access = note.is_about_local_storage() || note.check == CheckKind::Rules;
    for vm in plan.vms.iter_mut().filter(|vm| is_about_access && note.vms.contains(&vm.name)) {
        if vm.is_bound_by_access() {
            vm.remove_access_limits();
        }
    }
}
