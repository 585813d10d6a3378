//! Converts the import notes of a plan file, which can stand for fields of a plan.
//!
//! | Note | Field of the plan | In files since |
//! |---|---|---|
//! | 3450 | `network.insecure` | Version 7 |
//! | 3451 | The mark of an assumed link speed | Version 7 |
//! | 3460 | `policy.auto_balance` | Version 7 |
//! | 3448, which stays a finding | The local snapshots of VMs | Version 8 |
//! | 3449, which stays a finding | `software_ages` | Version 8 |
//! | A prefix of the text | `ImportNote::part` | |
//!
//! Invariant: the notes of a written file contradict none of its fields.

use headroom_model::base::code;
use headroom_model::base::sorting::set_of;
use headroom_model::model::{
    Assumable, ImportNote, Plan, PlanPart, SoftwareAge, VmGroup, member_index,
};

/// Enters what the notes of a file stand for. A field of the file takes precedence.
pub(super) fn read(plan: &mut Plan) {
    if take(plan, code::INSECURE_MIGRATION) && plan.network.insecure.is_none() {
        // Removing the limit turned the mode off.
        plan.network.insecure = plan.network.stream_limit.map(|_| true);
    }
    if take(plan, code::ASSUMED_LINK) {
        plan.assume(Assumable::LinkSpeed);
    }
    if take(plan, code::BALANCER_IS_ON) {
        plan.policy.auto_balance.get_or_insert(true);
    }
    let snapshots = noted_snapshots(plan);
    for (vm, is_noted) in plan.vms.iter_mut().zip(snapshots) {
        vm.limited_by.local_snapshot |= is_noted;
    }
    if plan.software_ages.is_empty() {
        plan.software_ages = noted_ages(plan);
    }
    for note in &mut plan.import_notes {
        for part in [PlanPart::Hosts, PlanPart::Vms] {
            if let Some(text) =
                note.text.as_ref().and_then(|text| text.strip_prefix(part.note_prefix()))
            {
                (note.part, note.text) = (Some(part), Some(text.to_owned()));
                break;
            }
        }
    }
}

/// The notes as a file has them. Those that the plan's fields contradict are left out.
pub(super) fn to_write(plan: &Plan) -> Vec<ImportNote> {
    let mut notes = plan.import_notes.clone();
    let (snapshots, ages) = (noted_snapshots(plan), noted_ages(plan));
    if snapshots.contains(&true)
        && plan.vms.iter().map(|vm| vm.limited_by.local_snapshot).ne(snapshots)
    {
        remove(&mut notes, code::LOCAL_SNAPSHOT);
    }
    if !ages.is_empty() && ages != plan.software_ages {
        remove(&mut notes, code::OLDER_SOFTWARE);
    }
    for note in &mut notes {
        note.text = note.full_text();
    }
    notes
}

/// For each VM group, whether a note reports a snapshot of one of its members.
fn noted_snapshots(plan: &Plan) -> Vec<bool> {
    let names = set_of(with_code(plan, code::LOCAL_SNAPSHOT).flat_map(|note| &note.vms));
    let is_noted = |vm: &VmGroup| match vm.count {
        1 => names.contains(&vm.name),
        count => names.iter().any(|name| member_index(&vm.name, count, name).is_some()),
    };
    plan.vms.iter().map(is_noted).collect()
}

/// Each older version has a note, the newest of them first.
fn noted_ages(plan: &Plan) -> Vec<SoftwareAge> {
    let notes = (1..).zip(with_code(plan, code::OLDER_SOFTWARE));
    let ages = notes
        .map(|(newer_versions, note)| SoftwareAge { newer_versions, hosts: note.hosts.clone() });
    ages.filter(|age| !age.hosts.is_empty()).collect()
}

fn with_code(plan: &Plan, code: u16) -> impl Iterator<Item = &ImportNote> {
    plan.import_notes.iter().filter(move |note| note.code == Some(code.into()))
}

/// Removes the plan's notes with this code, and returns whether it had any.
fn take(plan: &mut Plan, code: u16) -> bool {
    let had_any = with_code(plan, code).next().is_some();
    remove(&mut plan.import_notes, code);
    had_any
}

fn remove(notes: &mut Vec<ImportNote>, code: u16) {
    notes.retain(|note| note.code != Some(code.into()));
}
