//! Checks that neither a migration nor a failing storage loses a plan.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use headroom::format::{document, plans};
use headroom::model::PlatformId;

use super::*;

/// A storage that refuses every write after a number of them.
#[derive(Clone, Default)]
struct Fake {
    texts: Rc<RefCell<BTreeMap<String, String>>>,
    writes_left: Rc<Cell<usize>>,
    /// Whether it still removes keys then, as a full storage does.
    is_only_full: bool,
}

impl Shelf for Fake {
    fn read(&self, key: &str) -> Option<String> {
        self.texts.borrow().get(key).cloned()
    }

    fn write(&self, key: &str, text: Option<&str>) -> bool {
        let left = self.writes_left.get();
        self.writes_left.set(left.saturating_sub(1));
        let mut texts = self.texts.borrow_mut();
        match text {
            Some(text) if left > 0 => texts.insert(key.to_owned(), text.to_owned()),
            None if left > 0 || self.is_only_full => texts.remove(key),
            _ => return false,
        };
        true
    }

    fn keys(&self) -> Vec<String> {
        self.texts.borrow().keys().cloned().collect()
    }
}

fn text(name: &str) -> String {
    document::encode_compact(&Plan::empty(name, PlatformId::Proxmox))
}

fn edited_south() -> String {
    document::encode_compact(&Plan::empty("South", PlatformId::XcpNg))
}

/// Local and session storage as the second release leaves them, or with facts as the third does.
fn storage_1(has_facts: bool, is_only_full: bool) -> [Fake; 2] {
    let local = Fake {
        is_only_full,
        ..Fake::default()
    };
    let session = Fake {
        texts: Rc::default(),
        ..local.clone()
    };
    local.writes_left.set(usize::MAX);
    for (key, text) in [
        ("headroom.plan.v1", edited_south()),
        ("headroom.plan.writer.v1", "a-1 0 {}".to_owned()),
        ("headroom.plan.earlier.v1", text("Oldest")),
        ("headroom.version.v1.5.replaced.a-1", text("Replaced")),
        ("headroom.version.v1.6.kept.a-1", text("Kept")),
        ("headroom.version.v1.7.unread.", "{damaged".to_owned()),
    ] {
        local.write(key, Some(&text));
    }
    let fleet = plans::encode(plans::Kind::Fleet, vec![text("North"), text("South")]);
    session.write("headroom.clusters.v1", Some(&format!("a file\n{fleet}")));
    let facts = "remark all Skipped.\nedited 0\nopen 1\nremark 1 HA is off.\nopen 7\nother\n";
    session.write("headroom.cluster-facts.v1", has_facts.then_some(facts));
    [local, session]
}

fn load([local, session]: &[Fake; 2], writes: usize) -> Library<Fake> {
    local.writes_left.set(writes);
    let mut library = Library::new(local.clone(), "tab".to_owned());
    library.migrate(session, 10);
    library
}

fn contents(library: &Library<Fake>) -> BTreeSet<String> {
    library.list().into_iter().map(|one| one.text).collect()
}

#[test]
fn a_migration_keeps_every_plan_and_the_facts_of_the_fleet() {
    let storage = storage_1(true, false);
    let mut library = load(&storage, usize::MAX);
    let list = library.list();
    let fleet = FleetFile::parse(&list[0].text).unwrap();
    assert_eq!(fleet.plans, [text("North"), edited_south()]);
    assert_eq!(fleet.remarks, ["Skipped."]);
    assert_eq!(fleet.clusters[1].remarks, ["HA is off."]);
    assert!(fleet.clusters[0].edited);
    let others = Vec::from_iter(list[1..].iter().map(|one| one.text.clone()));
    assert_eq!(
        others,
        [
            text("Replaced"),
            text("Oldest"),
            "{damaged".to_owned(),
            text("Kept")
        ]
    );
    let open = library.last().plan.unwrap();
    assert_eq!(library.open_plan(&open), Some(edited_south()));
    assert!(storage[1].keys().is_empty());
}

#[test]
fn a_migration_that_stops_at_any_write_loses_nothing_and_is_completed_later() {
    for (has_facts, is_only_full) in [(true, true), (true, false), (false, true), (false, false)] {
        let whole = load(&storage_1(has_facts, is_only_full), usize::MAX);
        for writes in 0..usize::MAX - whole.shelf.writes_left.get() {
            let storage = storage_1(has_facts, is_only_full);
            for allowed in [writes, 0, usize::MAX] {
                let library = load(&storage, allowed);
                assert_eq!(contents(&library), contents(&whole), "{writes} {allowed}");
                assert_eq!(library.last().plan, whole.last().plan, "{writes} {allowed}");
            }
            assert_eq!(load(&storage, 0).list().len(), whole.list().len());
        }
    }
}

fn save(library: &mut Library<Fake>, id: &str, name: &str) -> Result<(), Unkept> {
    let plan = Plan::empty(name, PlatformId::Proxmox);
    library.put_plan(&id.into(), None, &plan, text(name), 20);
    library.flush(20)
}

#[test]
fn a_continued_migration_keeps_later_edits() {
    for writes in 0..10 {
        let storage = storage_1(true, false);
        let mut library = load(&storage, writes);
        let id = library.last().plan.unwrap();
        storage[0].writes_left.set(usize::MAX);
        assert_eq!(save(&mut library, &id, "Later"), Ok(()));
        assert_eq!(
            load(&storage, usize::MAX).open_plan(&id),
            Some(text("Later"))
        );
    }
}

#[test]
fn plans_are_kept_whatever_their_names_and_number() {
    let mut library = load(&Default::default(), usize::MAX);
    for number in 0..180 {
        let name = ["My cluster", ""][number % 2];
        assert_eq!(save(&mut library, &number.to_string(), name), Ok(()));
    }
    assert_eq!(library.list().len(), 180);
}

#[test]
fn a_refused_plan_stays_available_and_is_saved_later() {
    let storage = Default::default();
    let mut library = load(&storage, 0);
    assert_eq!(save(&mut library, "1", "Lab"), Err(Unkept::Refused));
    assert!(library.list()[0].is_unsaved);
    assert_eq!(library.open_plan(&"1".into()), Some(text("Lab")));
    storage[0].writes_left.set(usize::MAX);
    assert_eq!((library.flush(30), library.unsaved_count()), (Ok(()), 0));
    assert_eq!(contents(&load(&storage, 0)), [text("Lab")].into());
}

#[test]
fn a_backup_restores_plans_and_fleets_once() {
    let mut library = load(&storage_1(true, false), usize::MAX);
    let before = contents(&library);
    for one in library.list() {
        assert!(library.delete(&one.item));
    }
    assert_eq!(library.shelf.keys(), [LAST]);
    let backup = Vec::from_iter(before.clone());
    assert_eq!(
        [100, 200].map(|seed| library.restore(&backup, seed)),
        [5, 0]
    );
    assert_eq!((library.flush(30), contents(&library)), (Ok(()), before));
}
