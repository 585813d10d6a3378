//! The warnings and assumptions of an import, and their format in browser storage.
//!
//! They affect no check, so they are not part of the plan. The store is keyed by a fingerprint of
//! the plan's names. Its size is limited, to leave the storage quota for plans.

use std::rc::Rc;

use headroom_model::base::words::counted;
use headroom_model::model::Plan;

/// The warnings of one import, each in the stored form of a [`crate::report::warning::Warning`].
pub type ImportWarnings = Rc<Vec<String>>;

/// The maximum number of plans whose warnings are stored.
const MAX_PLANS: usize = 16;
/// The size limit for one plan's warnings.
const MAX_BYTES_PER_PLAN: usize = 16_000;
/// The size limit for all warnings together.
const MAX_BYTES: usize = 64_000;

/// `(fingerprint, warnings)` pairs, newest first.
type Store = Vec<(u32, Vec<String>)>;

/// The FNV-1a hash of the names of a plan, its hosts and its VMs.
pub fn fingerprint(plan: &Plan) -> u32 {
    let hosts = plan.hosts.iter().map(|host| &host.name);
    let names = hosts.chain(plan.vms.iter().map(|vm| &vm.name));
    let bytes = names.chain([&plan.name]).flat_map(|name| name.bytes().chain([0]));
    bytes.fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}

fn parse(stored: &str) -> Store {
    serde_json::from_str(stored).unwrap_or_default()
}

/// Looks up a plan's warnings in the serialized store.
pub fn find(stored: &str, fingerprint: u32) -> Option<ImportWarnings> {
    let entry = parse(stored).into_iter().find(|(key, _)| *key == fingerprint);
    entry.map(|(_, warnings)| Rc::new(warnings))
}

/// Returns the serialized store with a plan's warnings replaced, evicting the oldest entries as
/// needed. `old_fingerprint` identifies the plan before an edit, and its entry is removed.
pub fn with_entry(
    stored: &str,
    fingerprint: u32,
    old_fingerprint: Option<u32>,
    warnings: &[String],
) -> String {
    let mut store = parse(stored);
    store.retain(|(key, _)| *key != fingerprint && Some(*key) != old_fingerprint);
    if !warnings.is_empty() {
        store.insert(0, (fingerprint, truncate_warnings(warnings)));
    }
    store.truncate(MAX_PLANS);
    let mut bytes = 0;
    store.retain(|(_, warnings)| {
        bytes += warnings.iter().map(String::len).sum::<usize>();
        bytes <= MAX_BYTES
    });
    serde_json::to_string(&store).unwrap_or_default()
}

/// Keeps the warnings that fit in [`MAX_BYTES_PER_PLAN`], and appends a count of any others.
fn truncate_warnings(warnings: &[String]) -> Vec<String> {
    let mut bytes = 0;
    let fitting = warnings.iter().take_while(|warning| {
        bytes += warning.len();
        bytes <= MAX_BYTES_PER_PLAN
    });
    let mut retained: Vec<String> = fitting.cloned().collect();
    if retained.len() < warnings.len() {
        let omitted = counted((warnings.len() - retained.len()) as u64, "more note", "more notes");
        retained.push(format!("Import the export again to see {omitted}."));
    }
    retained
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::example;
    use crate::requests::assess::Assess;
    use crate::requests::run_sync;
    use crate::state::{Action, Edit, Model, Notice};
    use yew::Reducible;

    #[test]
    fn warnings_stay_with_their_plan_through_undo_and_links() {
        let plan = Rc::new(example::plan());
        let mut model = Rc::new(Model::new(plan.clone(), Rc::new(run_sync(Assess, &plan)), 0));
        let import =
            || Action::Open(plan.clone(), Notice::opened("a file", vec!["E1: x".to_owned()]));
        // Each action, with the number of warnings expected after it.
        for (action, expected) in [
            (import(), 1),
            (Action::Edit(Edit::AddVm), 1),
            (Action::OpenLink(Ok(plan.clone())), 0),
            (Action::CloseShared, 1),
            (Action::open(example::plan(), "the example"), 0),
            (Action::UndoNotice, 1),
            (Action::Undo, 1),
            (Action::UndoNotice, 0),
            (Action::Edit(Edit::AddHost), 0),
        ] {
            model = model.reduce(action);
            assert_eq!(model.import_warnings().map_or(0, |warnings| warnings.len()), expected);
            assert!(model.notices.iter().all(|notice| notice.details.is_empty()));
        }
    }

    #[test]
    fn the_store_is_bounded_and_follows_a_renamed_plan() {
        let one_warning = ["E1: x".to_owned()];
        let stored =
            with_entry(&with_entry("damaged", 1, None, &one_warning), 2, Some(1), &one_warning);
        assert_eq!(
            (find(&stored, 1), find(&stored, 2)),
            (None, Some(Rc::new(one_warning.to_vec())))
        );
        assert_eq!(find(&with_entry(&stored, 2, None, &[]), 2), None);

        let many_warnings = vec!["x".repeat(1_000); 100];
        let stored =
            (0..50).fold(stored, |stored, key| with_entry(&stored, key, None, &many_warnings));
        assert!(stored.len() < MAX_BYTES + 1_000);
        let newest = find(&stored, 49).unwrap();
        assert!(newest.last().unwrap().contains("84"), "{:?}", newest.last());
    }
}
