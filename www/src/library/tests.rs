//! Checks that neither a migration nor a failing storage loses a plan.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use headroom_document::{document, plans};
use headroom_model::model::PlatformId;

use super::*;
use crate::requests::backup_file::Backup;

/// In-memory storage whose writes fail once `writes_left` reaches zero.
#[derive(Clone, Default)]
struct FakeStorage {
    texts: Rc<RefCell<BTreeMap<String, String>>>,
    writes_left: Rc<Cell<usize>>,
    /// Whether removals still succeed after that, as they do when storage is full.
    allows_removal: bool,
}

impl KeyValueStore for FakeStorage {
    fn read(&self, key: &str) -> Option<String> {
        self.texts.borrow().get(key).cloned()
    }

    fn write(&self, key: &str, text: Option<&str>) -> bool {
        let remaining = self.writes_left.get();
        self.writes_left.set(remaining.saturating_sub(1));
        let mut texts = self.texts.borrow_mut();
        match text {
            Some(text) if remaining > 0 => texts.insert(key.to_owned(), text.to_owned()),
            None if remaining > 0 || self.allows_removal => texts.remove(key),
            _ => return false,
        };
        true
    }

    fn keys(&self) -> Vec<String> {
        self.texts.borrow().keys().cloned().collect()
    }
}

fn plan_json(name: &str) -> String {
    document::encode_compact(&Plan::empty(name, PlatformId::Proxmox))
}

fn edited_south() -> String {
    document::encode_compact(&Plan::empty("South", PlatformId::XcpNg))
}

/// `[local, session]` storage in layout version 1, with a shared write budget. The third release
/// also stored fleet metadata (`has_facts`), and the second did not.
fn v1_storage(has_facts: bool, allows_removal: bool) -> [FakeStorage; 2] {
    let local = FakeStorage { allows_removal, ..FakeStorage::default() };
    let session = FakeStorage { texts: Rc::default(), ..local.clone() };
    local.writes_left.set(usize::MAX);
    for (key, text) in [
        ("headroom.plan.v1", edited_south()),
        ("headroom.plan.writer.v1", "a-1 0 {}".to_owned()),
        ("headroom.plan.earlier.v1", plan_json("Oldest")),
        ("headroom.version.v1.5.replaced.a-1", plan_json("Replaced")),
        ("headroom.version.v1.6.kept.a-1", plan_json("Kept")),
        ("headroom.version.v1.7.unread.", "{damaged".to_owned()),
    ] {
        local.write(key, Some(&text));
    }
    let fleet = plans::encode(plans::Kind::Fleet, vec![plan_json("North"), plan_json("South")]);
    session.write("headroom.clusters.v1", Some(&format!("a file\n{fleet}")));
    let facts = "remark all Skipped.\nedited 0\nopen 1\nremark 1 HA is off.\nopen 7\nother\n";
    session.write("headroom.cluster-facts.v1", has_facts.then_some(facts));
    [local, session]
}

/// Opens and migrates a library, allowing only `writes` writes.
fn load([local, session]: &[FakeStorage; 2], writes: usize) -> Library<FakeStorage> {
    local.writes_left.set(writes);
    let mut library = Library::new(local.clone(), "tab".to_owned());
    library.migrate(session, 10);
    library
}

/// The plans and fleets, followed by the versions.
fn entries(library: &Library<FakeStorage>) -> Vec<LibraryEntry> {
    [library.list(), library.list_versions()].concat()
}

fn contents(library: &Library<FakeStorage>) -> BTreeSet<String> {
    entries(library).into_iter().map(|entry| entry.text).collect()
}

#[test]
fn migration_keeps_every_plan_and_the_fleet_metadata() {
    let storage = v1_storage(true, false);
    let mut library = load(&storage, usize::MAX);
    let list = entries(&library);
    let fleet = FleetFile::parse(&list[0].text).unwrap();
    assert_eq!(fleet.plans, [plan_json("North"), edited_south()]);
    assert_eq!(fleet.remarks, ["Skipped."]);
    assert_eq!(fleet.clusters[1].remarks, ["HA is off."]);
    assert!(fleet.clusters[0].edited);
    let others = Vec::from_iter(list[1..].iter().map(|entry| entry.text.clone()));
    assert_eq!(
        others,
        [plan_json("Replaced"), plan_json("Oldest"), "{damaged".to_owned(), plan_json("Kept")]
    );
    let open_id = library.last_opened().plan.unwrap();
    assert_eq!(library.open_plan(&open_id), Some(edited_south()));
    assert!(storage[1].keys().is_empty());
}

#[test]
fn interrupted_migration_loses_nothing_and_resumes() {
    for (has_facts, allows_removal) in [(true, true), (true, false), (false, true), (false, false)]
    {
        let uninterrupted = load(&v1_storage(has_facts, allows_removal), usize::MAX);
        // Interrupt at each write of the full run. Then reload with no writes, and with unlimited
        // writes.
        for writes in 0..usize::MAX - uninterrupted.storage.writes_left.get() {
            let storage = v1_storage(has_facts, allows_removal);
            for allowed in [writes, 0, usize::MAX] {
                let library = load(&storage, allowed);
                assert_eq!(contents(&library), contents(&uninterrupted), "{writes} {allowed}");
                assert_eq!(
                    library.last_opened().plan,
                    uninterrupted.last_opened().plan,
                    "{writes} {allowed}"
                );
            }
            assert_eq!(entries(&load(&storage, 0)).len(), entries(&uninterrupted).len());
        }
    }
}

fn save(library: &mut Library<FakeStorage>, id: &str, name: &str) -> Result<(), SaveError> {
    let plan = Plan::empty(name, PlatformId::Proxmox);
    library.stage_plan(&id.into(), None, &plan, plan_json(name), 20);
    library.flush(20)
}

#[test]
fn resumed_migration_keeps_later_edits() {
    for writes in 0..10 {
        let storage = v1_storage(true, false);
        let mut library = load(&storage, writes);
        let id = library.last_opened().plan.unwrap();
        storage[0].writes_left.set(usize::MAX);
        assert_eq!(save(&mut library, &id, "Later"), Ok(()));
        assert_eq!(load(&storage, usize::MAX).open_plan(&id), Some(plan_json("Later")));
    }
}

#[test]
fn keeps_many_plans_with_duplicate_or_empty_names() {
    let mut library = load(&Default::default(), usize::MAX);
    for number in 0..180 {
        let name = ["My cluster", ""][number % 2];
        assert_eq!(save(&mut library, &number.to_string(), name), Ok(()));
    }
    let names = BTreeSet::from_iter(library.list().into_iter().map(|entry| entry.name));
    assert_eq!(names.len(), 180);
}

#[test]
fn plan_stays_available_after_a_failed_write_and_is_saved_later() {
    let storage = Default::default();
    let mut library = load(&storage, 0);
    assert_eq!(save(&mut library, "1", "Lab"), Err(SaveError::WriteFailed));
    assert!(library.list()[0].is_unsaved);
    assert_eq!(library.open_plan(&"1".into()), Some(plan_json("Lab")));
    storage[0].writes_left.set(usize::MAX);
    assert_eq!((library.flush(30), library.unsaved_count()), (Ok(()), 0));
    assert_eq!(contents(&load(&storage, 0)), [plan_json("Lab")].into());
}

/// Storage of version 1 with a fleet, and two plans of one name. Each kind has a version.
fn used_library() -> Library<FakeStorage> {
    let mut library = load(&v1_storage(true, false), usize::MAX);
    let cluster = library.last_opened().plan.unwrap();
    for (time, id) in (100..).zip(["a1", "b2", &cluster]) {
        assert_eq!(library.save_version(id, &plan_json(&format!("Earlier {id}")), time), Ok(()));
    }
    library.stage_proposal(&"a1".into(), "moves".to_owned());
    for id in ["a1", "b2"] {
        assert_eq!(save(&mut library, id, "Lab"), Ok(()));
    }
    library
}

fn backup_of(library: &Library<FakeStorage>) -> Backup {
    Backup::parse(&library.backup(library.list()).to_json()).unwrap()
}

/// What the list shows of each entry, with its ID and its text.
fn shown(library: &Library<FakeStorage>) -> Vec<String> {
    let describe = |entry: LibraryEntry| {
        let reason =
            if let SavedItem::Version(version) = &entry.item { version.reason.key() } else { "" };
        format!("{} {} {} {reason} {}", entry.id, entry.name, entry.time, entry.text)
    };
    entries(library).into_iter().map(describe).collect()
}

#[test]
fn a_backup_restores_the_same_list_once() {
    let (original, mut fresh) = (used_library(), load(&Default::default(), usize::MAX));
    let backup = backup_of(&original);
    assert_eq!(
        fresh.restore(&backup, 500, 900),
        Restored { plans: 4, fleets: 1, versions: 5, failures: 0 }
    );
    assert_eq!(fresh.restore(&backup, 600, 950), Restored::default());
    assert_eq!(shown(&fresh), shown(&original));
    assert_eq!(fresh.proposal("a1").as_deref(), Some("moves"));
    // The CLI reads each plan and each cluster once.
    assert_eq!(
        headroom_document::plans::read(&backup.to_json()).unwrap().unwrap().clusters.len(),
        6
    );
}

#[test]
fn a_backup_never_overwrites_a_plan_that_has_changed_since() {
    let mut library = used_library();
    let backup = backup_of(&library);
    assert!(library.delete(&SavedItem::Plan("b2".into())));
    assert_eq!(save(&mut library, "a1", "Later"), Ok(()));
    let restored = library.restore(&backup, 0xc00, 900);
    assert_eq!(restored, Restored { plans: 2, versions: 2, ..Restored::default() });
    assert_eq!(library.open_plan(&"a1".into()), Some(plan_json("Later")));
    for copy in library.list().iter().filter(|entry| entry.text == plan_json("Lab")) {
        assert_eq!(library.versions_of(&copy.id).len(), 1, "{}", copy.id);
    }
    assert_eq!(library.restore(&backup, 0xd00, 950), Restored::default());
}

#[test]
fn a_backup_of_an_earlier_release_restores_every_text_in_its_order() {
    let texts = Vec::from_iter(entries(&used_library()).into_iter().map(|entry| entry.text));
    let backup = Backup::parse(&plans::encode(plans::Kind::Stored, texts.clone())).unwrap();
    let mut library = load(&Default::default(), usize::MAX);
    library.restore(&backup, 100, 900);
    assert_eq!(library.restore(&backup, 200, 950), Restored::default());
    assert_eq!(Vec::from_iter(library.list().into_iter().map(|entry| entry.text)), texts);
}

#[test]
fn an_id_in_a_backup_cannot_reach_another_key() {
    let mut backup = backup_of(&used_library());
    backup.saved.iter_mut().for_each(|record| record.id.push_str(".x&y"));
    backup.versions.iter_mut().for_each(|version| version.plan.push_str(".x&y"));
    let mut library = load(&Default::default(), usize::MAX);
    library.restore(&backup, 100, 900);
    assert_eq!(contents(&library), contents(&used_library()));
    assert!(library.storage.keys().iter().all(|key| !key.contains('&')));
}

#[test]
fn deleting_a_plan_or_a_fleet_deletes_its_versions_and_no_others() {
    let mut library = used_library();
    for entry in library.list().iter().filter(|entry| &*entry.id != "b2") {
        assert!(library.delete(&entry.item));
    }
    let owners =
        Vec::from_iter(library.list_versions().into_iter().map(|entry| entry.id.to_string()));
    assert_eq!(owners, ["b2", "", ""]);
}

#[test]
fn a_saved_version_keeps_its_date_through_the_next_edit() {
    let mut library = used_library();
    let text = library.open_plan(&"a1".into()).unwrap();
    assert_eq!(library.save_version("a1", &text, 7), Ok(()));
    assert_eq!(save(&mut library, "a1", "Later"), Ok(()));
    assert_eq!(
        Vec::from_iter(library.versions_of("a1").iter().map(|version| version.time)),
        [100, 7]
    );
}

#[test]
fn a_proposal_outlasts_a_failed_write_and_is_deleted_with_its_plan_or_fleet() {
    let storage = Default::default();
    let mut library = load(&storage, 0);
    let ids = ["1", "2-0", "22-0"];
    for id in ids {
        library.stage_proposal(&id.into(), "moves".to_owned());
    }
    assert!(library.flush(20).is_err() && library.has_unsaved_proposal());
    storage[0].writes_left.set(usize::MAX);
    assert_eq!(library.flush(30), Ok(()));
    library.delete(&SavedItem::Plan("1".into()));
    library.delete(&SavedItem::Fleet("2".into()));
    assert_eq!(ids.map(|id| load(&storage, 0).proposal(id).is_some()), [false, false, true]);
}
