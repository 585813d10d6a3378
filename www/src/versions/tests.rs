//! Checks that no stored plan is lost, however the writes of several browser tabs interleave. A
//! *version* is a backup of a plan document.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use super::*;

const PLAN_KEY: &str = "headroom.plan.v2.1";

/// An in-memory replacement for browser storage. Clones share their content, as tabs do.
#[derive(Clone)]
struct FakeStorage {
    texts: Rc<RefCell<BTreeMap<String, String>>>,
    /// The maximum total length of all keys and values, in bytes.
    quota: Rc<Cell<usize>>,
}

impl KeyValueStore for FakeStorage {
    fn read(&self, key: &str) -> Option<String> {
        self.texts.borrow().get(key).cloned()
    }

    fn write(&self, key: &str, text: Option<&str>) -> bool {
        let mut texts = self.texts.borrow_mut();
        let Some(text) = text else {
            texts.remove(key);
            return true;
        };
        let others = texts.iter().filter(|(other_key, _)| *other_key != key);
        let used: usize = others.map(|(key, text)| key.len() + text.len()).sum();
        let fits = used + key.len() + text.len() <= self.quota.get();
        if fits {
            texts.insert(key.to_owned(), text.to_owned());
        }
        fits
    }

    fn keys(&self) -> Vec<String> {
        self.texts.borrow().keys().cloned().collect()
    }
}

/// Creates a storage with an ample quota and an optional plan document.
fn storage_with(stored: Option<&str>) -> FakeStorage {
    let storage = FakeStorage { texts: Rc::default(), quota: Rc::new(Cell::new(1_000_000)) };
    if let Some(text) = stored {
        assert!(storage.write(PLAN_KEY, Some(text)));
    }
    storage
}

/// Creates a tab that has not opened the stored plan.
fn new_tab(storage: &FakeStorage, name: &str) -> VersionedPlanStore<FakeStorage> {
    VersionedPlanStore::new(storage.clone(), name.to_owned(), "1")
}

/// Creates a tab that has opened the stored plan, if there is one.
fn tab_with_open_plan(storage: &FakeStorage, name: &str) -> VersionedPlanStore<FakeStorage> {
    let mut tab = new_tab(storage, name);
    if let Some(text) = tab.stored() {
        tab.mark_opened(text);
    }
    tab
}

/// The texts of all versions with their reasons, newest first.
fn version_texts(tab: &VersionedPlanStore<FakeStorage>) -> Vec<(VersionReason, String)> {
    let versions = tab.versions().into_iter();
    versions.filter_map(|version| Some((version.reason, tab.text(&version.key)?))).collect()
}

fn single_version(reason: VersionReason, text: &str) -> Vec<(VersionReason, String)> {
    vec![(reason, text.to_owned())]
}

#[test]
fn backs_up_an_unopened_document_before_overwriting_it() {
    let storage = storage_with(Some("{damaged"));
    let mut tab = new_tab(&storage, "a");
    assert_eq!(tab.replace("mine", "", 1), Ok(()));
    assert_eq!(tab.stored().as_deref(), Some("mine"));
    assert_eq!(version_texts(&tab), single_version(VersionReason::OtherTab, "{damaged"));
    assert_eq!(tab.replace("mine, changed", "", 2), Ok(()));
    assert_eq!(version_texts(&tab).len(), 1);
}

#[test]
fn backs_up_an_opened_plan_only_before_its_first_edit() {
    let storage = storage_with(Some("one"));
    let mut tab = tab_with_open_plan(&storage, "a");
    assert_eq!(tab.replace("one, changed", "", 1), Ok(()));
    assert_eq!(tab.replace("one, changed again", "", 2), Ok(()));
    assert_eq!(version_texts(&tab), single_version(VersionReason::Changed, "one"));
}

#[test]
fn alternating_writes_keep_only_the_latest_version_of_each_tab() {
    let storage = storage_with(Some("begin"));
    let (mut a, mut b) = (tab_with_open_plan(&storage, "a"), tab_with_open_plan(&storage, "b"));
    for turn in 0..100 {
        assert_eq!(a.replace(&format!("a{turn}"), "", 2 * turn), Ok(()));
        assert_eq!(b.replace(&format!("b{turn}"), "", 2 * turn + 1), Ok(()));
        let versions = version_texts(&b);
        assert!(versions.contains(&(VersionReason::OtherTab, format!("a{turn}"))), "{versions:?}");
    }
    let mut expected =
        ["a99", "b98"].map(|text| (VersionReason::OtherTab, text.to_owned())).to_vec();
    expected.extend(single_version(VersionReason::Changed, "begin"));
    assert_eq!(version_texts(&a), expected);
    assert_eq!(a.stored().as_deref(), Some("b99"));
}

#[test]
fn keeps_every_document_from_an_unknown_writer() {
    let storage = storage_with(None);
    let mut tab = new_tab(&storage, "a");
    for turn in 0..3 {
        assert_eq!(tab.replace("mine", "", turn), Ok(()));
        assert!(storage.write(PLAN_KEY, Some(&format!("older page {turn}"))));
    }
    assert_eq!(tab.replace("mine", "", 9), Ok(()));
    assert_eq!(version_texts(&tab).len(), 3);
}

#[test]
fn backs_up_an_overwritten_concurrent_write_when_notified() {
    let storage = storage_with(Some("begin"));
    let mut tab = tab_with_open_plan(&storage, "a");
    assert_eq!(tab.preserve_if_overwritten("theirs", 1), Ok(()), "this tab has not overwritten it");
    assert_eq!(version_texts(&tab), []);
    assert_eq!(tab.replace("mine", "", 2), Ok(()));
    assert_eq!(tab.preserve_if_overwritten("theirs", 3), Ok(()));
    assert_eq!(version_texts(&tab)[..1], single_version(VersionReason::OtherTab, "theirs"));
}

#[test]
fn identical_documents_share_a_version_with_the_highest_ranked_reason() {
    let storage = storage_with(Some("{damaged"));
    let mut tab = new_tab(&storage, "a");
    for time in 1..5 {
        assert!(storage.write(PLAN_KEY, Some("{damaged")));
        if time != 1 {
            tab.mark_opened("{damaged".to_owned());
        }
        assert_eq!(tab.replace("mine", "", time), Ok(()));
    }
    assert_eq!(version_texts(&tab), single_version(VersionReason::OtherTab, "{damaged"));
    assert_eq!(tab.versions()[0].time, 4);
}

fn plan_json(name: &str, vms: u64) -> String {
    format!("{{\"name\":\"{name}\",\"vms\":{vms}}}")
}

/// Reloads the page and edits the stored plan.
fn edit_after_reload(storage: &FakeStorage, text: &str, time: u64) {
    assert_eq!(tab_with_open_plan(storage, "a").replace(text, "", time), Ok(()));
}

#[test]
fn pruning_keeps_saved_versions_and_the_newest_of_each_name() {
    let storage = storage_with(Some(&plan_json("Cork", 0)));
    let mut tab = tab_with_open_plan(&storage, "a");
    assert_eq!(tab.save_user_version(&plan_json("Cork", 0), 0), Ok(()));
    assert_eq!(tab.replace(&plan_json("Galway", 1), "", 1), Ok(()));
    edit_after_reload(&storage, &plan_json("Galway", 2), 2);
    for time in 3..100 {
        edit_after_reload(&storage, &plan_json("Cork", time), time);
    }
    let versions = version_texts(&tab);
    assert_eq!(versions[0].1, plan_json("Cork", 98));
    assert_eq!(
        versions[MAX_CHANGED..],
        [
            (VersionReason::Changed, plan_json("Galway", 2)),
            (VersionReason::UserSaved, plan_json("Cork", 0))
        ]
    );
}

#[test]
fn a_saved_version_survives_later_edits_by_the_tab_that_wrote_it() {
    let storage = storage_with(None);
    let (mut a, mut b) = (new_tab(&storage, "a"), new_tab(&storage, "b"));
    assert_eq!(a.replace("wanted", "", 1), Ok(()));
    assert_eq!(b.save_version("wanted", VersionReason::OtherTab, 2), Ok(()));
    assert_eq!(a.save_user_version("wanted", 3), Ok(()));
    assert_eq!(a.replace("edited", "", 4), Ok(()));
    assert_eq!(b.replace("other", "", 5), Ok(()));
    assert_eq!(b.all_documents(), ["other", "edited", "wanted"]);
}

#[test]
fn refuses_to_save_rather_than_drop_protected_versions() {
    let storage = storage_with(None);
    let mut tab = new_tab(&storage, "a");
    for time in 0..MAX_PROTECTED as u64 {
        assert!(storage.write(PLAN_KEY, Some(&format!("foreign {time}"))));
        assert_eq!(tab.replace("mine", "", time), Ok(()));
    }
    assert!(storage.write(PLAN_KEY, Some("one too many")));
    assert_eq!(tab.replace("mine", "", 99), Err(SaveError::TooManyVersions));
    assert_eq!(tab.stored().as_deref(), Some("one too many"));
    let oldest = tab.versions().pop().map(|version| version.key);
    assert!(oldest.is_some_and(|key| tab.discard(&key)));
    assert_eq!(tab.replace("mine", "", 99), Ok(()));
}

#[test]
fn never_prunes_a_version_saved_by_the_user() {
    let storage = storage_with(None);
    let mut tab = new_tab(&storage, "a");
    assert_eq!(tab.save_user_version("wanted", 1), Ok(()));
    for time in 2..2 * MAX_CHANGED as u64 + 2 {
        edit_after_reload(&storage, &format!("plan {time}"), time);
    }
    let versions = tab.versions();
    assert_eq!(versions.len(), MAX_CHANGED + 1);
    assert_eq!(versions.last().map(|version| version.reason), Some(VersionReason::UserSaved));
    // After the plan is opened and edited, it still has one version, marked as saved by the user.
    assert_eq!(tab.replace("wanted", "", 98), Ok(()));
    edit_after_reload(&storage, "another", 99);
    let saved = tab.versions().into_iter();
    let saved = saved.filter(|version| tab.text(&version.key).as_deref() == Some("wanted"));
    assert_eq!(saved.map(|version| version.reason).collect::<Vec<_>>(), [VersionReason::UserSaved]);
}

#[test]
fn full_storage_preserves_the_stored_document() {
    let large = "x".repeat(600);
    let storage = storage_with(Some(&large));
    storage.quota.set(1_000);
    let mut tab = new_tab(&storage, "a");
    assert_eq!(tab.replace("mine", "", 1), Err(SaveError::WriteFailed));
    assert_eq!(tab.stored(), Some(large.clone()));
    // Now the backup fits, but the new document does not.
    storage.quota.set(1_500);
    assert_eq!(tab.replace(&"y".repeat(900), "", 2), Err(SaveError::WriteFailed));
    assert_eq!(tab.stored(), Some(large.clone()));
    assert_eq!(tab.replace("mine", "", 3), Ok(()));
    assert_eq!(version_texts(&tab), single_version(VersionReason::OtherTab, &large));
}

#[test]
fn an_opened_plan_is_editable_without_space_for_a_backup() {
    let large = "x".repeat(600);
    let storage = storage_with(Some(&large));
    storage.quota.set(1_000);
    let mut tab = tab_with_open_plan(&storage, "a");
    assert_eq!(tab.replace("changed", "", 1), Ok(()));
    assert_eq!(tab.stored().as_deref(), Some("changed"));
    assert_eq!(version_texts(&tab), []);
}
