//! Records the steps that remove a VM's device, or make it available on the other hosts.
//!
//! Invariant: the finding about a device ends with the device, and no other finding changes.

use crate::base::Interner;
use crate::base::words::list;
use crate::model::{AccessKind, CheckKind, ImportNote, NoteResult, Plan, VmGroup};
use crate::units::excerpt;

/// The most VMs that a finding names.
const MAX_NAMES: usize = 5;

/// Ejects the ISO images of the VM groups at these positions.
pub fn eject_images(plan: &mut Plan, groups: &[usize]) {
    // Local disks and devices have a finding with the same code.
    let has_only_images = |vm: &&VmGroup| {
        !vm.local_disks
            && vm
                .limited_by
                .objects()
                .all(|(kind, _)| matches!(kind, AccessKind::Image | AccessKind::Network))
    };
    let vms = groups.iter().map(|group| &plan.vms[*group]).filter(has_only_images);
    let freed = Vec::from_iter(vms.map(|vm| vm.name.clone()));
    for group in groups {
        plan.vms[*group].release_from_image();
        plan.vms[*group].limited_by.images.clear();
    }
    end_image_findings(plan, &freed, |_| true);
}

/// Takes these VMs out of the selected findings about local storage, which their images have caused.
pub fn end_image_findings(plan: &mut Plan, vms: &[String], is_selected: fn(&ImportNote) -> bool) {
    let is_about_images = |note: &ImportNote| note.is_about_local_storage() && is_selected(note);
    end_findings(
        plan,
        vms,
        is_about_images,
        "have a disk or an ISO image that other hosts cannot reach",
    );
}

/// Disconnects the drives and ports of the VM groups at these positions.
pub fn disconnect_devices(plan: &mut Plan, groups: &[usize]) {
    let vms = edit_groups(plan, groups, |vm| vm.limited_by.connected_devices.clear());
    end_findings(plan, &vms, is_about_ports, "are connected to a port of their host");
    if plan.vms.iter().all(|vm| vm.limited_by.connected_devices.is_empty()) {
        plan.import_notes.retain(|note| !is_about_ports(note));
    }
}

/// Marks the bind mounts of the VM groups at these positions as shared.
pub fn share_mounts(plan: &mut Plan, groups: &[usize]) {
    let vms = edit_groups(plan, groups, |vm| vm.limited_by.bind_mount = false);
    end_findings(plan, &vms, is_about_mounts, "have a bind mount without shared=1");
    if plan.vms.iter().all(|vm| !vm.limited_by.bind_mount) {
        plan.import_notes.retain(|note| !is_about_mounts(note));
    }
}

/// Copies the TPM certificates of each host to all others, which serves every VM.
pub fn copy_certificates(plan: &mut Plan) {
    plan.vms.iter_mut().for_each(|vm| vm.limited_by.needs_certificates = false);
    plan.import_notes.retain(|note| !is_about_certificates(note));
}

fn is_about_ports(note: &ImportNote) -> bool {
    note.is_about_removable_device()
        && (note.check, note.result) == (CheckKind::Rules, NoteResult::Unread)
}

fn is_about_certificates(note: &ImportNote) -> bool {
    note.is_about_removable_device()
        && (note.check, note.result) == (CheckKind::Rules, NoteResult::NotExported)
}

fn is_about_mounts(note: &ImportNote) -> bool {
    note.is_about_removable_device() && note.check == CheckKind::Storage
}

/// Edits the groups at these positions, and returns their names.
fn edit_groups(plan: &mut Plan, groups: &[usize], edit: fn(&mut VmGroup)) -> Vec<String> {
    groups.iter().for_each(|group| edit(&mut plan.vms[*group]));
    groups.iter().map(|group| plan.vms[*group].name.clone()).collect()
}

/// Takes these VMs out of the selected findings. A finding about further VMs names only those
/// afterward, with this predicate.
fn end_findings(
    plan: &mut Plan,
    vms: &[String],
    is_selected: impl Fn(&ImportNote) -> bool,
    predicate: &str,
) {
    let vms: Interner<&String> = vms.iter().collect();
    plan.import_notes.retain_mut(|note| {
        let named = note.vms.len();
        if !is_selected(note) || named == 0 {
            return true;
        }
        note.vms.retain(|vm| !vms.contains(&vm));
        if note.vms.len() < named && note.text.is_some() {
            let names = list(note.vms.iter().map(|vm| excerpt(vm)), MAX_NAMES);
            note.text = Some(format!("These VMs {predicate}: {names}."));
        }
        !note.vms.is_empty()
    });
}
