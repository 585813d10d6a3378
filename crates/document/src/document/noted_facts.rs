//! Converts the two facts that plan files before version 8 store only in import notes.
//!
//! These are the VMs with a local snapshot, and the hosts with older software. A plan has a field
//! for each, and keeps the note as a finding.
//!
//! Invariant: the notes of a written file contradict none of its fields.

use std::borrow::Cow;

use headroom_model::base::code;
use headroom_model::base::sorting::set_of;
use headroom_model::model::{ImportNote, Plan, VmGroup, member_index};

/// Enters the facts that the notes of a file contain.
pub(super) fn read(plan: &mut Plan) {
    let snapshots = noted_snapshots(plan);
    for (vm, is_noted) in plan.vms.iter_mut().zip(snapshots) {
        vm.limited_by.local_snapshot |= is_noted;
    }
    if plan.extras().software_ages().next().is_none() {
        let ages = Vec::from_iter(noted_ages(plan).map(|(age, hosts)| (age, hosts.to_vec())));
        plan.edit_extras().set_software_ages(ages.iter().map(|(age, hosts)| (*age, &hosts[..])));
    }
}

/// The plan without the notes that its fields contradict.
pub(super) fn to_write(plan: &Plan) -> Cow<'_, Plan> {
    let (mut written, snapshots) = (Cow::Borrowed(plan), noted_snapshots(plan));
    if snapshots.contains(&true)
        && plan.vms.iter().map(|vm| vm.limited_by.local_snapshot).ne(snapshots)
    {
        remove_notes(written.to_mut(), code::LOCAL_SNAPSHOT);
    }
    if noted_ages(plan).next().is_some() && plan.extras().software_ages().ne(noted_ages(plan)) {
        remove_notes(written.to_mut(), code::OLDER_SOFTWARE);
    }
    written
}

/// For each VM group, whether a note reports a snapshot of one of its members.
fn noted_snapshots(plan: &Plan) -> Vec<bool> {
    let names = set_of(notes(plan, code::LOCAL_SNAPSHOT).flat_map(|note| &note.vms));
    let is_noted = |vm: &VmGroup| match vm.count {
        1 => names.contains(&vm.name),
        count => names.iter().any(|name| member_index(&vm.name, count, name).is_some()),
    };
    plan.vms.iter().map(is_noted).collect()
}

/// Each older version has a note, the newest of them first.
fn noted_ages(plan: &Plan) -> impl Iterator<Item = (u32, &[String])> {
    let hosts = notes(plan, code::OLDER_SOFTWARE).map(|note| &note.hosts[..]);
    (1..).zip(hosts).filter(|(_, hosts)| !hosts.is_empty())
}

fn notes(plan: &Plan, code: u16) -> impl Iterator<Item = &ImportNote> {
    plan.findings().filter(move |note| note.code == Some(code.into()))
}

fn remove_notes(plan: &mut Plan, code: u16) {
    plan.edit_findings(|notes| notes.retain(|note| note.code != Some(code.into())));
}
