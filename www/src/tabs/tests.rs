//! Checks that tabs converge without losing edits, however late their updates arrive.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use headroom_model::model::{ImportNote, PlacementRule, PlatformId, VmGroup};
use headroom_model::units::Memory;

use super::*;

const PLAN: &str = "headroom.plan.v2.1";
const WRITER: &str = "headroom.writer.v2.1";

/// One tab's simulated view of browser storage.
///
/// As in browsers, a tab sees its own writes immediately. Writes from other tabs appear on
/// delivery, and never replace a later write by this tab.
#[derive(Clone, Default)]
struct TabStorage(Rc<RefCell<StorageState>>);

#[derive(Default)]
struct StorageState {
    entries: BTreeMap<String, String>,
    /// The `(key, value)` writes of this tab that have not been broadcast yet.
    outbox: Vec<(String, Option<String>)>,
    /// For each key, the number of this tab's writes that have not yet come back through its inbox.
    in_flight: BTreeMap<String, usize>,
}

impl StorageState {
    fn set(&mut self, key: &str, text: Option<&str>) {
        match text {
            Some(text) => drop(self.entries.insert(key.to_owned(), text.to_owned())),
            None => drop(self.entries.remove(key)),
        }
    }
}

impl KeyValueStore for TabStorage {
    fn read(&self, key: &str) -> Option<String> {
        self.0.borrow().entries.get(key).cloned()
    }

    fn write(&self, key: &str, text: Option<&str>) -> bool {
        let mut state = self.0.borrow_mut();
        if state.entries.get(key).map(String::as_str) != text {
            state.set(key, text);
            state.outbox.push((key.to_owned(), text.map(str::to_owned)));
            *state.in_flight.entry(key.to_owned()).or_default() += 1;
        }
        true
    }

    fn keys(&self) -> Vec<String> {
        self.0.borrow().entries.keys().cloned().collect()
    }
}

/// A simulated tab that saves and merges like the web app.
struct Tab {
    storage: TabStorage,
    store: VersionedPlanStore<TabStorage>,
    merge_state: MergeState,
    plan: Plan,
    saved_plan: Plan,
    /// The last writer record received from another tab.
    writer: String,
    /// Undelivered writes, as `(sending tab, key, value)`.
    inbox: VecDeque<(usize, String, Option<String>)>,
    /// The plan that a worker has encoded but the tab has not stored yet.
    pending_save: Option<Plan>,
    conflicts: Vec<ConflictWinner>,
}

struct Browser {
    tabs: Vec<Tab>,
    time: u64,
}

fn initial_plan() -> Plan {
    let mut plan = Plan::empty("begin", PlatformId::Proxmox);
    for name in ["a", "b"] {
        plan.vms.push(VmGroup::new(name, Memory::from_gib(8), 1));
    }
    plan
}

impl Browser {
    fn new(tab_count: usize) -> Browser {
        let text = document::encode(&initial_plan());
        let tab = |name: usize| {
            let storage = TabStorage::default();
            storage.0.borrow_mut().set(PLAN, Some(&text));
            let mut store = VersionedPlanStore::new(storage.clone(), name.to_string(), "1");
            store.mark_opened(text.clone());
            Tab {
                storage,
                store,
                merge_state: MergeState::new(&name.to_string(), &text, None),
                plan: initial_plan(),
                saved_plan: initial_plan(),
                writer: String::new(),
                inbox: VecDeque::new(),
                pending_save: None,
                conflicts: Vec::new(),
            }
        };
        Browser { tabs: (0..tab_count).map(tab).collect(), time: 0 }
    }

    /// Runs the next of a save's two phases. The first encodes the plan if it has changed, and the
    /// second stores and broadcasts it.
    fn advance_save(&mut self, index: usize) {
        self.time += 1;
        let tab = &mut self.tabs[index];
        let Some(plan) = tab.pending_save.take() else {
            tab.pending_save = (tab.plan != tab.saved_plan).then(|| tab.plan.clone());
            return;
        };
        let text = document::encode(&plan);
        let timestamps = tab.merge_state.record_edits(&plan, self.time);
        assert_eq!(tab.store.replace(&text, &timestamps, self.time), Ok(()));
        tab.saved_plan = plan;
        let outbox = std::mem::take(&mut tab.storage.0.borrow_mut().outbox);
        for (key, text) in outbox {
            for tab in &mut self.tabs {
                tab.inbox.push_back((index, key.clone(), text.clone()));
            }
        }
    }

    /// Delivers the next write in the tab's inbox.
    fn deliver(&mut self, index: usize) {
        self.time += 1;
        let tab = &mut self.tabs[index];
        let Some((sender, key, text)) = tab.inbox.pop_front() else {
            return;
        };
        let mut state = tab.storage.0.borrow_mut();
        let in_flight = state.in_flight.entry(key.clone()).or_default();
        if sender == index {
            *in_flight -= 1;
            return;
        }
        if *in_flight == 0 {
            state.set(&key, text.as_deref());
        }
        drop(state);
        match (key.as_str(), text) {
            (WRITER, Some(text)) => tab.writer = text,
            (PLAN, Some(text)) => tab.receive(text, self.time),
            _ => {}
        }
    }

    /// Saves and delivers for enough rounds that no writes remain pending.
    fn settle(&mut self) {
        for _ in 0..100 {
            for index in 0..self.tabs.len() {
                self.advance_save(index);
                self.advance_save(index);
                while !self.tabs[index].inbox.is_empty() {
                    self.deliver(index);
                }
            }
        }
    }
}

impl Tab {
    fn receive(&mut self, text: String, now: u64) {
        let remote = RemoteWrite { text, writer: self.writer.clone() };
        // Cancel a pending save, which would lack the incoming edits.
        self.pending_save = None;
        let result = merge_remote_write(
            &mut self.store,
            &mut self.merge_state,
            Some(&self.plan),
            &remote,
            now,
        );
        let Ok(MergeResult::Merged(merged)) = result else {
            panic!("{result:?}");
        };
        if merged.equals_remote {
            self.saved_plan = Plan::clone(&merged.plan);
        }
        self.plan = Plan::clone(&merged.plan);
        self.conflicts.extend(merged.conflict);
    }
}

/// A linear congruential generator. Each call returns a number below its argument.
fn seeded_rng(seed: u64) -> impl FnMut(usize) -> usize {
    let mut state = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) + 1;
    move |bound| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (state >> 33) as usize % bound
    }
}

#[test]
fn edits_to_different_fields_survive_any_delivery_order() {
    for seed in test_support::oracle::quarter(test_support::oracle::rotating(400)) {
        let mut random = seeded_rng(seed);
        let mut browser = Browser::new(3);
        let mut expected = initial_plan();
        for turn in 0..60 {
            let index = random(3);
            let value = turn + 2;
            match random(4) {
                // Each tab has its own field.
                0 => {
                    let plans = [&mut expected, &mut browser.tabs[index].plan];
                    for plan in plans {
                        match index {
                            0 => plan.name = value.to_string(),
                            _ => plan.vms[index - 1].vcpus = value,
                        }
                    }
                }
                1 => browser.advance_save(index),
                _ => browser.deliver(index),
            }
        }
        browser.settle();
        for tab in &browser.tabs {
            assert_eq!(tab.plan, expected, "seed {seed}");
            assert_eq!(tab.conflicts, [], "seed {seed}");
        }
    }
}

#[test]
fn tabs_converge_after_editing_the_same_fields() {
    for seed in test_support::oracle::quarter(test_support::oracle::rotating(400)) {
        let mut random = seeded_rng(seed);
        let mut browser = Browser::new(3);
        for turn in 0..60 {
            let index = random(3);
            match random(4) {
                0 => browser.tabs[index].plan.vms[random(2)].vcpus = turn + 2,
                1 => browser.advance_save(index),
                _ => browser.deliver(index),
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
fn later_write_wins_a_conflict_and_the_loser_becomes_a_version() {
    let mut browser = Browser::new(2);
    for (index, name) in ["mine", "yours"].into_iter().enumerate() {
        browser.tabs[index].plan.name = name.to_owned();
        browser.advance_save(index);
        browser.advance_save(index);
    }
    browser.settle();
    let [first, second] = browser.tabs.as_slice() else {
        panic!("two tabs");
    };
    assert_eq!([&first.plan.name, &second.plan.name], ["yours", "yours"]);
    assert_eq!(first.conflicts, [ConflictWinner::Remote]);
    assert_eq!(second.conflicts, [ConflictWinner::Local]);
    let documents = second.store.all_documents();
    for name in ["mine", "yours"] {
        let has_name = |text: &String| text.contains(&format!("\"{name}\""));
        assert!(documents.iter().any(has_name), "{name} in {documents:?}");
    }
}

#[test]
fn rules_from_one_tab_and_import_notes_from_another_are_both_kept() {
    let add_rule = |plan: &mut Plan| {
        let name = "db".to_owned();
        plan.vms[0].rules.push(name.clone());
        plan.rules.push(PlacementRule { name, ..PlacementRule::default() });
    };
    let (mut browser, mut expected) = (Browser::new(2), initial_plan());
    add_rule(&mut browser.tabs[0].plan);
    add_rule(&mut expected);
    for plan in [&mut browser.tabs[1].plan, &mut expected] {
        plan.import_notes.push(ImportNote::default());
    }
    browser.settle();
    for tab in &browser.tabs {
        assert_eq!(tab.plan, expected);
    }
}

/// Trimming the common prefix and suffix must not affect which paths are reported as changed.
#[test]
fn detects_changed_rows_between_unchanged_rows() {
    let plan = |names: &[&str]| {
        let mut plan = initial_plan();
        plan.vms = names.iter().map(|name| VmGroup::new(name, Memory::from_gib(8), 1)).collect();
        plan
    };
    let check = |before: &[&str], after: &[&str], expected: &[&str]| {
        let snapshot = Snapshot::Stored(Box::new(plan(before)));
        let [before, after] = snapshot.diff_inputs(plan(after));
        let mut changed = Vec::new();
        collect_changed_paths("", &before, &after, &mut changed);
        assert_eq!(changed, expected);
    };
    check(&["a", "b", "c"], &["a", "b", "c"], &[]);
    check(&["a", "b", "c"], &["a", "x", "c"], &["\nvms\nb", "\nvms\nx", "\nvms\n"]);
    check(&["a", "b"], &["a", "a2", "b"], &["\nvms\na2", "\nvms\n"]);
    check(&["a", "b", "c"], &["b", "a", "c"], &["\nvms\n"]);
}

#[test]
fn a_row_that_one_tab_renames_takes_the_other_tabs_edit() {
    let start = crate::example::plan();
    let text = document::encode_compact(&start);
    let [mut first, mut second] = ["a", "b"].map(|tab| MergeState::new(tab, &text, None));
    let (mut renamed, mut counted) = (start.clone(), start.clone());
    // Another row takes the old name afterward.
    renamed.vms[0].name = "portal01".to_owned();
    first.record_edits(&renamed, 10);
    renamed.vms.push(start.vms[0].clone());
    counted.vms[0].count += 15;
    let times = [first.record_edits(&renamed, 20), second.record_edits(&counted, 20)];

    let mut expected = renamed.clone();
    expected.vms[0].count += 15;
    for (state, own, other, times) in
        [(&mut first, &renamed, &counted, &times[1]), (&mut second, &counted, &renamed, &times[0])]
    {
        let merged = state.merge(own, &document::encode_compact(other), times, 30).unwrap();
        assert_eq!((&*merged.plan, merged.conflict), (&expected, None));
    }
}

#[test]
fn an_idle_tab_has_no_conflict_if_an_edit_needs_a_newer_format() {
    let before = initial_plan();
    let after = Plan { edited_vms: vec!["a".to_owned()], ..before.clone() };
    let [old, new] = [&before, &after].map(document::encode_compact);
    assert_ne!(document::to_value(&before)["version"], document::to_value(&after)["version"]);
    let mut writer = MergeState::from_plan("writer", None);
    let mut idle = MergeState::new("idle", &old, Some(&writer.record_edits(&before, 1)));
    let merged = idle.merge(&before, &new, &writer.record_edits(&after, 2), 3).unwrap();
    assert_eq!((merged.conflict, merged.equals_remote, &*merged.plan), (None, true, &after));
}
