//! The warnings and assumptions of an import, and their format in browser storage.
//!
//! They affect no check, so they are not part of the plan. The store finds them again by a
//! fingerprint of the plan's names. It is bounded, so that it leaves the space to the plans.

use std::rc::Rc;

use headroom::base::words::counted;
use headroom::model::Plan;

/// The remarks of one import, each as “code: cause action”.
pub type Remarks = Rc<Vec<String>>;

/// The plans whose remarks are stored.
const MAX_PLANS: usize = 16;
/// The stored bytes of one plan's remarks.
const MAX_BYTES_PER_PLAN: usize = 16_000;
/// The stored bytes of all remarks.
const MAX_BYTES: usize = 64_000;

/// The stored entries, newest first.
type Store = Vec<(u32, Vec<String>)>;

/// The FNV-1a hash of the names of a plan, its hosts and its VMs.
pub fn fingerprint(plan: &Plan) -> u32 {
    let hosts = plan.hosts.iter().map(|host| &host.name);
    let names = hosts.chain(plan.vms.iter().map(|vm| &vm.name));
    let bytes = names
        .chain([&plan.name])
        .flat_map(|name| name.bytes().chain([0]));
    bytes.fold(0x811c_9dc5, |hash, byte| {
        (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193)
    })
}

fn parse(stored: &str) -> Store {
    serde_json::from_str(stored).unwrap_or_default()
}

/// The stored remarks of a plan.
pub fn find(stored: &str, fingerprint: u32) -> Option<Remarks> {
    let entry = parse(stored)
        .into_iter()
        .find(|(key, _)| *key == fingerprint);
    entry.map(|(_, remarks)| Rc::new(remarks))
}

/// The store with the remarks of a plan. `earlier` is the fingerprint that it had before an edit.
pub fn with(stored: &str, fingerprint: u32, earlier: Option<u32>, remarks: &[String]) -> String {
    let mut store = parse(stored);
    store.retain(|(key, _)| *key != fingerprint && Some(*key) != earlier);
    if !remarks.is_empty() {
        store.insert(0, (fingerprint, shortened(remarks)));
    }
    store.truncate(MAX_PLANS);
    let mut bytes = 0;
    store.retain(|(_, remarks)| {
        bytes += remarks.iter().map(String::len).sum::<usize>();
        bytes <= MAX_BYTES
    });
    serde_json::to_string(&store).unwrap_or_default()
}

/// The first remarks, and a last one that counts those that do not fit.
fn shortened(remarks: &[String]) -> Vec<String> {
    let mut bytes = 0;
    let fitting = remarks.iter().take_while(|remark| {
        bytes += remark.len();
        bytes <= MAX_BYTES_PER_PLAN
    });
    let mut kept: Vec<String> = fitting.cloned().collect();
    if kept.len() < remarks.len() {
        let omitted = counted(
            (remarks.len() - kept.len()) as u64,
            "more note",
            "more notes",
        );
        kept.push(format!("Import the export again to see {omitted}."));
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ask::assess::Assess;
    use crate::ask::at_once;
    use crate::state::{Action, Edit, Model, Notice, example};
    use yew::Reducible;

    #[test]
    fn remarks_follow_their_plan_through_undo_and_links() {
        let plan = Rc::new(example::plan());
        let mut model = Rc::new(Model::new(plan.clone(), Rc::new(at_once(Assess, &plan)), 0));
        let import = || {
            Action::Open(
                plan.clone(),
                Notice::opened("a file", vec!["E1: x".to_owned()]),
            )
        };
        for (action, expected) in [
            (import(), 1),
            (Action::Edit(Edit::AddVm), 1),
            (Action::OpenLink(Ok(plan.clone())), 0),
            (Action::BackToMine, 1),
            (Action::open(example::plan(), "the example"), 0),
            (Action::Undo, 1),
            (Action::Undo, 1),
            (Action::Undo, 0),
            (Action::Redo, 1),
            (Action::Undo, 0),
            (Action::Edit(Edit::AddHost), 0),
        ] {
            model = model.reduce(action);
            assert_eq!(model.remarks().map_or(0, |all| all.len()), expected);
            assert!(model.notices.iter().all(|notice| notice.details.is_empty()));
        }
    }

    #[test]
    fn the_store_is_bounded_and_follows_a_renamed_plan() {
        let one = ["E1: x".to_owned()];
        let stored = with(&with("damaged", 1, None, &one), 2, Some(1), &one);
        assert_eq!(
            (find(&stored, 1), find(&stored, 2)),
            (None, Some(Rc::new(one.to_vec())))
        );
        assert_eq!(find(&with(&stored, 2, None, &[]), 2), None);

        let many = vec!["x".repeat(1_000); 100];
        let stored = (0..50).fold(stored, |stored, key| with(&stored, key, None, &many));
        assert!(stored.len() < MAX_BYTES + 1_000);
        let newest = find(&stored, 49).unwrap();
        assert!(newest.last().unwrap().contains("84"), "{:?}", newest.last());
    }
}
