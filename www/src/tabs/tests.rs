//! Checks that tabs converge without losing edits, however late their updates arrive.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use headroom::model::{ImportNote, PlacementRule, PlatformId, VmGroup};
use headroom::units::Memory;

use super::*;

const PLAN: &str = "headroom.plan.v2.1";
const WRITER: &str = "headroom.writer.v2.1";

/// What one tab sees of the storage. As in browsers, its own writing is there at once, that of others when
/// it hears of it, and never over what it has written since.
#[derive(Clone, Default)]
struct View(Rc<RefCell<Seen>>);

#[derive(Default)]
struct Seen {
    texts: BTreeMap<String, String>,
    /// What was written here and is not yet on its way to others.
    written: Vec<(String, Option<String>)>,
    /// How much of each key was written here and has not come back.
    on_the_way: BTreeMap<String, usize>,
}

impl Seen {
    fn put(&mut self, key: &str, text: Option<&str>) {
        match text {
            Some(text) => drop(self.texts.insert(key.to_owned(), text.to_owned())),
            None => drop(self.texts.remove(key)),
        }
    }
}

impl Shelf for View {
    fn read(&self, key: &str) -> Option<String> {
        self.0.borrow().texts.get(key).cloned()
    }

    fn write(&self, key: &str, text: Option<&str>) -> bool {
        let mut seen = self.0.borrow_mut();
        if seen.texts.get(key).map(String::as_str) != text {
            seen.put(key, text);
            seen.written.push((key.to_owned(), text.map(str::to_owned)));
            *seen.on_the_way.entry(key.to_owned()).or_default() += 1;
        }
        true
    }

    fn keys(&self) -> Vec<String> {
        self.0.borrow().texts.keys().cloned().collect()
    }
}

/// A tab, as the page runs it.
struct Tab {
    view: View,
    keep: Keep<View>,
    shared: Shared,
    plan: Plan,
    stored: Plan,
    writer: String,
    /// What was written and is on its way here, with the tab that wrote it.
    inbox: VecDeque<(usize, String, Option<String>)>,
    /// The document that a worker has written, but nobody has stored.
    document: Option<Plan>,
    conflicts: Vec<Decided>,
}

struct Browser {
    tabs: Vec<Tab>,
    time: u64,
}

fn begin() -> Plan {
    let mut plan = Plan::empty("begin", PlatformId::Proxmox);
    for name in ["a", "b"] {
        plan.vms.push(VmGroup::new(name, Memory::from_gib(8), 1));
    }
    plan
}

impl Browser {
    fn new(tabs: usize) -> Browser {
        let text = document::encode(&begin());
        let tab = |name: usize| {
            let view = View::default();
            view.0.borrow_mut().put(PLAN, Some(&text));
            let mut keep = Keep::new(view.clone(), name.to_string(), "1");
            keep.has_read(text.clone());
            Tab {
                view,
                keep,
                shared: Shared::new(&name.to_string(), &text, None),
                plan: begin(),
                stored: begin(),
                writer: String::new(),
                inbox: VecDeque::new(),
                document: None,
                conflicts: Vec::new(),
            }
        };
        Browser {
            tabs: (0..tabs).map(tab).collect(),
            time: 0,
        }
    }

    /// The worker has written the document, or the tab stores it.
    fn store(&mut self, at: usize) {
        self.time += 1;
        let tab = &mut self.tabs[at];
        let Some(plan) = tab.document.take() else {
            tab.document = (tab.plan != tab.stored).then(|| tab.plan.clone());
            return;
        };
        let text = document::encode(&plan);
        let changes = tab.shared.note(&plan, self.time);
        assert_eq!(tab.keep.replace(&text, &changes, self.time), Ok(()));
        tab.stored = plan;
        let written = std::mem::take(&mut tab.view.0.borrow_mut().written);
        for (key, text) in written {
            for tab in &mut self.tabs {
                tab.inbox.push_back((at, key.clone(), text.clone()));
            }
        }
    }

    /// The tab hears of the next thing that was written.
    fn deliver(&mut self, at: usize) {
        self.time += 1;
        let tab = &mut self.tabs[at];
        let Some((from, key, text)) = tab.inbox.pop_front() else {
            return;
        };
        let mut seen = tab.view.0.borrow_mut();
        let on_the_way = seen.on_the_way.entry(key.clone()).or_default();
        if from == at {
            *on_the_way -= 1;
            return;
        }
        if *on_the_way == 0 {
            seen.put(&key, text.as_deref());
        }
        drop(seen);
        match (key.as_str(), text) {
            (WRITER, Some(text)) => tab.writer = text,
            (PLAN, Some(text)) => tab.hear(text, self.time),
            _ => {}
        }
    }

    /// Everything is stored and heard of.
    fn settle(&mut self) {
        for _ in 0..100 {
            for at in 0..self.tabs.len() {
                self.store(at);
                self.store(at);
                while !self.tabs[at].inbox.is_empty() {
                    self.deliver(at);
                }
            }
        }
    }
}

impl Tab {
    fn hear(&mut self, text: String, now: u64) {
        let theirs = Stored {
            text,
            writer: self.writer.clone(),
        };
        // A document of an earlier moment lacks what is heard now.
        self.document = None;
        let heard = hear(
            &mut self.keep,
            &mut self.shared,
            Some(&self.plan),
            &theirs,
            now,
        );
        let Ok(Heard::Joined(joined)) = heard else {
            panic!("{heard:?}");
        };
        if joined.is_theirs {
            self.stored = Plan::clone(&joined.plan);
        }
        self.plan = Plan::clone(&joined.plan);
        self.conflicts.extend(joined.conflict);
    }
}

/// Numbers that look random, the same ones for each seed.
fn numbers(seed: u64) -> impl FnMut(usize) -> usize {
    let mut state = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) + 1;
    move |below| {
        state = state
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1);
        (state >> 33) as usize % below
    }
}

#[test]
fn changes_of_different_fields_are_never_lost_whoever_hears_first() {
    for seed in 0..400 {
        let mut number = numbers(seed);
        let mut browser = Browser::new(3);
        let mut expect = begin();
        for turn in 0..60 {
            let at = number(3);
            let value = turn + 2;
            match number(4) {
                // Each tab has its own field.
                0 => {
                    let plans = [&mut expect, &mut browser.tabs[at].plan];
                    for plan in plans {
                        match at {
                            0 => plan.name = value.to_string(),
                            _ => plan.vms[at - 1].vcpus = value,
                        }
                    }
                }
                1 => browser.store(at),
                _ => browser.deliver(at),
            }
        }
        browser.settle();
        for tab in &browser.tabs {
            assert_eq!(tab.plan, expect, "seed {seed}");
            assert_eq!(tab.conflicts, [], "seed {seed}");
        }
    }
}

#[test]
fn all_tabs_come_to_one_plan_where_they_change_the_same_fields() {
    for seed in 0..400 {
        let mut number = numbers(seed);
        let mut browser = Browser::new(3);
        for turn in 0..60 {
            let at = number(3);
            match number(4) {
                0 => browser.tabs[at].plan.vms[number(2)].vcpus = turn + 2,
                1 => browser.store(at),
                _ => browser.deliver(at),
            }
        }
        browser.settle();
        let [first, others @ ..] = browser.tabs.as_slice() else {
            panic!("three tabs");
        };
        for tab in others {
            assert_eq!(tab.plan, first.plan, "seed {seed}");
        }
    }
}

#[test]
fn where_both_change_a_field_at_once_the_stored_one_stays_and_the_other_is_a_version() {
    let mut browser = Browser::new(2);
    for (at, name) in ["mine", "yours"].into_iter().enumerate() {
        browser.tabs[at].plan.name = name.to_owned();
        browser.store(at);
        browser.store(at);
    }
    browser.settle();
    let [first, second] = browser.tabs.as_slice() else {
        panic!("two tabs");
    };
    assert_eq!([&first.plan.name, &second.plan.name], ["yours", "yours"]);
    assert_eq!(first.conflicts, [Decided::There]);
    assert_eq!(second.conflicts, [Decided::Here]);
    let texts = second.keep.all();
    for name in ["mine", "yours"] {
        let has_name = |text: &String| text.contains(&format!("\"{name}\""));
        assert!(texts.iter().any(has_name), "{name} in {texts:?}");
    }
}

#[test]
fn rules_from_one_tab_and_import_notes_from_another_are_both_kept() {
    let add_rule = |plan: &mut Plan| {
        let name = "db".to_owned();
        plan.vms[0].rules.push(name.clone());
        plan.rules.push(PlacementRule {
            name,
            ..PlacementRule::default()
        });
    };
    let (mut browser, mut expect) = (Browser::new(2), begin());
    add_rule(&mut browser.tabs[0].plan);
    add_rule(&mut expect);
    for plan in [&mut browser.tabs[1].plan, &mut expect] {
        plan.import_notes.push(ImportNote::default());
    }
    browser.settle();
    for tab in &browser.tabs {
        assert_eq!(tab.plan, expect);
    }
}

/// Rows that both plans begin or end with are left out; what is said of the others is the same.
#[test]
fn changes_of_rows_are_found_between_equal_ones() {
    let plan = |names: &[&str]| {
        let mut plan = begin();
        plan.vms = names
            .iter()
            .map(|name| VmGroup::new(name, Memory::from_gib(8), 1))
            .collect();
        plan
    };
    let check = |before: &[&str], after: &[&str], expect: &[&str]| {
        let known = Content::Stored(Box::new(plan(before)));
        let [before, after] = known.beside(plan(after));
        let mut changed = Vec::new();
        differences("", &before, &after, &mut changed);
        assert_eq!(changed, expect);
    };
    check(&["a", "b", "c"], &["a", "b", "c"], &[]);
    check(
        &["a", "b", "c"],
        &["a", "x", "c"],
        &["\nvms\nb", "\nvms\nx", "\nvms\n"],
    );
    check(&["a", "b"], &["a", "a2", "b"], &["\nvms\na2", "\nvms\n"]);
    check(&["a", "b", "c"], &["b", "a", "c"], &["\nvms\n"]);
}
