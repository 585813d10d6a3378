//! Checks that no stored plan is lost, in any interleaving of tabs.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use super::*;

const PLAN: &str = "headroom.plan.v2.1";

/// A storage with room for a number of characters, which several tabs share.
#[derive(Clone)]
struct Fake {
    texts: Rc<RefCell<BTreeMap<String, String>>>,
    room: Rc<Cell<usize>>,
}

impl Shelf for Fake {
    fn read(&self, key: &str) -> Option<String> {
        self.texts.borrow().get(key).cloned()
    }

    fn write(&self, key: &str, text: Option<&str>) -> bool {
        let mut texts = self.texts.borrow_mut();
        let Some(text) = text else {
            texts.remove(key);
            return true;
        };
        let others = texts.iter().filter(|(known, _)| *known != key);
        let taken: usize = others.map(|(key, text)| key.len() + text.len()).sum();
        let fits = taken + key.len() + text.len() <= self.room.get();
        if fits {
            texts.insert(key.to_owned(), text.to_owned());
        }
        fits
    }

    fn keys(&self) -> Vec<String> {
        self.texts.borrow().keys().cloned().collect()
    }
}

fn shelf(stored: Option<&str>) -> Fake {
    let shelf = Fake {
        texts: Rc::default(),
        room: Rc::new(Cell::new(1_000_000)),
    };
    if let Some(text) = stored {
        assert!(shelf.write(PLAN, Some(text)));
    }
    shelf
}

fn tab(shelf: &Fake, name: &str) -> Keep<Fake> {
    Keep::new(shelf.clone(), name.to_owned(), "1")
}

/// A tab that has opened what is stored.
fn reader(shelf: &Fake, name: &str) -> Keep<Fake> {
    let mut tab = tab(shelf, name);
    if let Some(text) = tab.stored() {
        tab.has_read(text);
    }
    tab
}

/// The texts of all versions with their reasons, newest first.
fn kept(tab: &Keep<Fake>) -> Vec<(Reason, String)> {
    let versions = tab.versions().into_iter();
    versions
        .filter_map(|version| Some((version.reason, tab.text(&version.key)?)))
        .collect()
}

fn one(reason: Reason, text: &str) -> Vec<(Reason, String)> {
    vec![(reason, text.to_owned())]
}

#[test]
fn a_text_that_was_not_read_becomes_a_version_first() {
    let shelf = shelf(Some("{damaged"));
    let mut tab = tab(&shelf, "a");
    assert_eq!(tab.replace("mine", "", 1), Ok(()));
    assert_eq!(tab.stored().as_deref(), Some("mine"));
    assert_eq!(kept(&tab), one(Reason::Foreign, "{damaged"));
    assert_eq!(tab.replace("mine, changed", "", 2), Ok(()));
    assert_eq!(kept(&tab).len(), 1);
}

#[test]
fn a_plan_that_was_opened_is_a_version_once() {
    let shelf = shelf(Some("one"));
    let mut tab = reader(&shelf, "a");
    assert_eq!(tab.replace("one, changed", "", 1), Ok(()));
    assert_eq!(tab.replace("one, changed again", "", 2), Ok(()));
    assert_eq!(kept(&tab), one(Reason::Changed, "one"));
}

#[test]
fn two_tabs_never_lose_the_text_of_the_other_and_fill_no_list() {
    let shelf = shelf(Some("begin"));
    let (mut a, mut b) = (reader(&shelf, "a"), reader(&shelf, "b"));
    for turn in 0..100 {
        assert_eq!(a.replace(&format!("a{turn}"), "", 2 * turn), Ok(()));
        assert_eq!(b.replace(&format!("b{turn}"), "", 2 * turn + 1), Ok(()));
        let all = kept(&b);
        assert!(
            all.contains(&(Reason::Foreign, format!("a{turn}"))),
            "{all:?}"
        );
    }
    let mut expect = ["a99", "b98"]
        .map(|text| (Reason::Foreign, text.to_owned()))
        .to_vec();
    expect.extend(one(Reason::Changed, "begin"));
    assert_eq!(kept(&a), expect);
    assert_eq!(a.stored().as_deref(), Some("b99"));
}

#[test]
fn what_nobody_has_signed_is_never_taken_for_a_later_text_of_the_same_tab() {
    let shelf = shelf(None);
    let mut tab = tab(&shelf, "a");
    for turn in 0..3 {
        assert_eq!(tab.replace("mine", "", turn), Ok(()));
        assert!(shelf.write(PLAN, Some(&format!("older page {turn}"))));
    }
    assert_eq!(tab.replace("mine", "", 9), Ok(()));
    assert_eq!(kept(&tab).len(), 3);
}

#[test]
fn a_text_that_was_written_over_in_the_same_moment_becomes_a_version_when_it_is_heard_of() {
    let shelf = shelf(Some("begin"));
    let mut tab = reader(&shelf, "a");
    assert_eq!(
        tab.heard("theirs", 1),
        Ok(()),
        "nothing of this tab is over it"
    );
    assert_eq!(kept(&tab), []);
    assert_eq!(tab.replace("mine", "", 2), Ok(()));
    assert_eq!(tab.heard("theirs", 3), Ok(()));
    assert_eq!(kept(&tab)[..1], one(Reason::Foreign, "theirs"));
}

#[test]
fn equal_texts_are_one_version_and_the_stronger_reason_counts() {
    let shelf = shelf(Some("{damaged"));
    let mut tab = tab(&shelf, "a");
    for time in 1..5 {
        assert!(shelf.write(PLAN, Some("{damaged")));
        if time != 1 {
            tab.has_read("{damaged".to_owned());
        }
        assert_eq!(tab.replace("mine", "", time), Ok(()));
    }
    assert_eq!(kept(&tab), one(Reason::Foreign, "{damaged"));
    assert_eq!(tab.versions()[0].time, 4);
}

fn plan(name: &str, vms: u64) -> String {
    format!("{{\"name\":\"{name}\",\"vms\":{vms}}}")
}

/// Reloads the page and edits the stored plan.
fn edit_after_reload(shelf: &Fake, text: &str, time: u64) {
    assert_eq!(reader(shelf, "a").replace(text, "", time), Ok(()));
}

#[test]
fn edits_drop_only_old_states_of_edited_plans() {
    let shelf = shelf(Some(&plan("Cork", 0)));
    let mut tab = reader(&shelf, "a");
    assert_eq!(tab.shelve(&plan("Cork", 0), 0), Ok(()));
    assert_eq!(tab.replace(&plan("Galway", 1), "", 1), Ok(()));
    edit_after_reload(&shelf, &plan("Galway", 2), 2);
    for time in 3..100 {
        edit_after_reload(&shelf, &plan("Cork", time), time);
    }
    let all = kept(&tab);
    assert_eq!(all[0].1, plan("Cork", 98));
    assert_eq!(
        all[MAX_CHANGED..],
        [
            (Reason::Changed, plan("Galway", 2)),
            (Reason::Kept, plan("Cork", 0))
        ]
    );
}

#[test]
fn a_saved_version_survives_later_edits_by_the_tab_that_wrote_it() {
    let shelf = shelf(None);
    let (mut a, mut b) = (tab(&shelf, "a"), tab(&shelf, "b"));
    assert_eq!(a.replace("wanted", "", 1), Ok(()));
    assert_eq!(b.keep("wanted", Reason::Foreign, 2), Ok(()));
    assert_eq!(a.shelve("wanted", 3), Ok(()));
    assert_eq!(a.replace("edited", "", 4), Ok(()));
    assert_eq!(b.replace("other", "", 5), Ok(()));
    assert_eq!(b.all(), ["other", "edited", "wanted"]);
}

#[test]
fn guarded_texts_are_never_dropped_rather_is_nothing_stored() {
    let shelf = shelf(None);
    let mut tab = tab(&shelf, "a");
    for time in 0..MAX_GUARDED as u64 {
        assert!(shelf.write(PLAN, Some(&format!("foreign {time}"))));
        assert_eq!(tab.replace("mine", "", time), Ok(()));
    }
    assert!(shelf.write(PLAN, Some("one too many")));
    assert_eq!(tab.replace("mine", "", 99), Err(Unkept::TooMany));
    assert_eq!(tab.stored().as_deref(), Some("one too many"));
    let oldest = tab.versions().pop().map(|version| version.key);
    assert!(oldest.is_some_and(|key| tab.discard(&key)));
    assert_eq!(tab.replace("mine", "", 99), Ok(()));
}

#[test]
fn what_somebody_wants_to_keep_stays_however_many_others_come() {
    let shelf = shelf(None);
    let mut tab = tab(&shelf, "a");
    assert_eq!(tab.shelve("wanted", 1), Ok(()));
    for time in 2..2 * MAX_CHANGED as u64 + 2 {
        edit_after_reload(&shelf, &format!("plan {time}"), time);
    }
    let versions = tab.versions();
    assert_eq!(versions.len(), MAX_CHANGED + 1);
    assert_eq!(
        versions.last().map(|version| version.reason),
        Some(Reason::Kept)
    );
    // Opened, changed and replaced, it is still one version, and still wanted.
    assert_eq!(tab.replace("wanted", "", 98), Ok(()));
    edit_after_reload(&shelf, "another", 99);
    let wanted = tab.versions().into_iter();
    let wanted = wanted.filter(|version| tab.text(&version.key).as_deref() == Some("wanted"));
    assert_eq!(
        wanted.map(|version| version.reason).collect::<Vec<_>>(),
        [Reason::Kept]
    );
}

#[test]
fn where_there_is_no_room_nothing_is_lost() {
    let large = "x".repeat(600);
    let shelf = shelf(Some(&large));
    shelf.room.set(1_000);
    let mut tab = tab(&shelf, "a");
    assert_eq!(tab.replace("mine", "", 1), Err(Unkept::Refused));
    assert_eq!(tab.stored(), Some(large.clone()));
    // A version of it is there, but the new text does not fit.
    shelf.room.set(1_500);
    assert_eq!(tab.replace(&"y".repeat(900), "", 2), Err(Unkept::Refused));
    assert_eq!(tab.stored(), Some(large.clone()));
    assert_eq!(tab.replace("mine", "", 3), Ok(()));
    assert_eq!(kept(&tab), one(Reason::Foreign, &large));
}

#[test]
fn a_plan_without_room_for_a_version_can_still_be_changed() {
    let large = "x".repeat(600);
    let shelf = shelf(Some(&large));
    shelf.room.set(1_000);
    let mut tab = reader(&shelf, "a");
    assert_eq!(tab.replace("changed", "", 1), Ok(()));
    assert_eq!(tab.stored().as_deref(), Some("changed"));
    assert_eq!(kept(&tab), []);
}
