//! Undo and redo, implemented as two stacks of plan snapshots.
//!
//! Edits from other tabs are not undo steps. Undo preserves them by applying them to each older
//! snapshot as it is restored.

use std::rc::Rc;

use headroom_model::model::Plan;

use super::Field;
use super::import_warnings::ImportWarnings;
use super::json_merge::apply_diff;

/// The budget of host and VM rows across all snapshots, so that large plans keep fewer steps.
const MAX_TOTAL_ROWS: usize = 200_000;
const MAX_STEPS: usize = 200;
const MIN_STEPS: usize = 10;

/// The current plan with its undo and redo stacks.
#[derive(Debug, Clone)]
pub struct History {
    /// The undo stack, oldest first.
    past: Vec<Rc<Plan>>,
    /// The number of old steps that were dropped from `past` and can no longer be undone.
    dropped_steps: usize,
    present: Rc<Plan>,
    /// The redo stack, with the next step last.
    future: Vec<Rc<Plan>>,
    /// The field whose keystrokes make up the present step.
    typed_field: Option<Field>,
    /// The edits from other tabs, oldest first.
    remote_edits: Vec<RemoteEdit>,
    /// `(step, warnings)` pairs, oldest first. Each applies from its step until the next entry.
    import_warnings: Vec<(usize, Option<ImportWarnings>)>,
}

/// A change that another tab has made.
#[derive(Debug, Clone)]
struct RemoteEdit {
    /// The plan before and after the edit.
    change: [Rc<Plan>; 2],
    /// The number of snapshots at the start of `past` that do not include this edit.
    unpatched_count: usize,
}

impl RemoteEdit {
    /// Applies the edit to an older snapshot. Returns it unchanged if the merged plan cannot be
    /// decoded.
    fn apply_to(&self, plan: Rc<Plan>) -> Rc<Plan> {
        apply_diff(self.change.each_ref().map(|plan| &**plan), &plan).map_or(plan, Rc::new)
    }
}

impl History {
    /// Creates a history with no steps.
    pub fn new(plan: Rc<Plan>) -> History {
        History {
            past: Vec::new(),
            dropped_steps: 0,
            present: plan,
            future: Vec::new(),
            typed_field: None,
            remote_edits: Vec::new(),
            import_warnings: Vec::new(),
        }
    }

    /// The present plan.
    pub fn plan(&self) -> &Rc<Plan> {
        &self.present
    }

    /// Whether there is a step to undo.
    pub fn can_undo(&self) -> bool {
        !self.past.is_empty()
    }

    /// Whether there is a step to redo.
    pub fn can_redo(&self) -> bool {
        !self.future.is_empty()
    }

    /// How many steps have led to the present plan.
    pub fn step_count(&self) -> usize {
        self.dropped_steps + self.past.len()
    }

    /// Whether the next keystroke in `field` would extend the present step.
    pub fn is_typing(&self, field: Field) -> bool {
        self.typed_field == Some(field)
    }

    /// The plan before the step that an edit of this field starts or extends.
    pub fn before_step(&self, typed_field: Option<Field>) -> &Plan {
        let extends = typed_field.is_some_and(|field| self.is_typing(field));
        self.past.last().filter(|_| extends).unwrap_or(&self.present)
    }

    /// The import warnings of the present plan.
    pub fn import_warnings(&self) -> Option<&ImportWarnings> {
        let mut changes = self.import_warnings.iter().rev();
        changes.find(|(step, _)| *step <= self.step_count())?.1.as_ref()
    }

    /// Sets the import warnings from the present step on.
    pub fn set_import_warnings(&mut self, warnings: Option<ImportWarnings>) {
        let current_step = self.step_count();
        let index = self.import_warnings.partition_point(|(step, _)| *step <= current_step);
        self.import_warnings.insert(index, (current_step, warnings));
    }

    /// Adds a step. Keystrokes in the same field are one step, or none if they restore the plan.
    pub fn push(&mut self, plan: Rc<Plan>, typed_field: Option<Field>) {
        if typed_field.is_some_and(|field| self.is_typing(field)) && self.past.last() == Some(&plan)
        {
            return self.discard_step();
        }
        let current_step = self.step_count();
        self.import_warnings.retain(|(step, _)| *step <= current_step);
        self.future.clear();
        let before = std::mem::replace(&mut self.present, plan);
        if typed_field.is_none() || typed_field != self.typed_field {
            self.past.push(before);
        }
        self.typed_field = typed_field;
        let surplus = self.past.len().saturating_sub(self.max_steps());
        self.past.drain(..surplus);
        self.dropped_steps += surplus;
        self.remote_edits.retain_mut(|edit| {
            edit.unpatched_count = edit.unpatched_count.saturating_sub(surplus);
            edit.unpatched_count > 0
        });
    }

    /// Replaces the present plan with one that includes another tab's edit, without adding an undo
    /// step.
    pub fn apply_remote_edit(&mut self, plan: Rc<Plan>) {
        self.typed_field = None;
        self.future.clear();
        let before = std::mem::replace(&mut self.present, plan.clone());
        let unpatched_count = self.past.len();
        match self.remote_edits.last_mut() {
            // Consecutive edits are applied to the older snapshots as one.
            Some(last)
                if last.unpatched_count == unpatched_count
                    && Rc::ptr_eq(&last.change[1], &before) =>
            {
                last.change[1] = plan;
            }
            _ => self.remote_edits.push(RemoteEdit { change: [before, plan], unpatched_count }),
        }
    }

    /// Makes the next keystroke start a new step.
    pub fn end_typing(&mut self) {
        self.typed_field = None;
    }

    /// Undoes the last step. Returns `false` if there is none.
    pub fn undo(&mut self) -> bool {
        self.typed_field = None;
        let Some(mut before) = self.past.pop() else {
            return false;
        };
        let remaining = self.past.len();
        for edit in &mut self.remote_edits {
            if edit.unpatched_count > remaining {
                before = edit.apply_to(before);
                edit.unpatched_count = remaining;
            }
        }
        self.future.push(std::mem::replace(&mut self.present, before));
        true
    }

    /// Undoes the last step without making it available for redo.
    pub fn discard_step(&mut self) {
        if self.undo() {
            self.future.pop();
        }
    }

    /// Redoes the last undone step. Returns `false` if there is none.
    pub fn redo(&mut self) -> bool {
        self.typed_field = None;
        let Some(after) = self.future.pop() else {
            return false;
        };
        self.past.push(std::mem::replace(&mut self.present, after));
        true
    }

    fn max_steps(&self) -> usize {
        let rows = self.present.hosts.len() + self.present.vms.len();
        (MAX_TOTAL_ROWS / rows.max(1)).clamp(MIN_STEPS, MAX_STEPS)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use headroom_model::model::PlatformId;

    fn plan(name: &str) -> Rc<Plan> {
        Rc::new(Plan::empty(name, PlatformId::Proxmox))
    }

    #[test]
    fn keystrokes_in_one_field_are_one_step() {
        let mut history = History::new(plan(""));
        for name in ["a", "ab", "abc"] {
            history.push(plan(name), Some(Field::Name));
        }
        history.end_typing();
        history.push(plan("abcd"), Some(Field::Name));
        assert!(history.undo());
        assert_eq!(history.plan().name, "abc");
        assert!(history.undo());
        assert_eq!(history.plan().name, "");
        assert!(!history.undo());
        assert!(history.redo() && history.redo() && !history.redo());
        assert_eq!(history.plan().name, "abcd");
    }

    #[test]
    fn undo_preserves_edits_from_other_tabs() {
        let platform = |plan: &Rc<Plan>, platform| Rc::new(Plan { platform, ..Plan::clone(plan) });
        let mut history = History::new(plan("1"));
        history.push(plan("2"), None);
        history.push(plan("3"), None);
        history.apply_remote_edit(platform(&plan("3"), PlatformId::HyperV2022));
        let assert_merged = |history: &History, name: &str| {
            let plan = history.plan();
            assert_eq!((plan.name.as_str(), plan.platform), (name, PlatformId::HyperV2022));
        };
        assert!(history.undo());
        assert_merged(&history, "2");
        assert!(history.undo() && !history.can_undo());
        assert_merged(&history, "1");
        assert!(history.redo() && history.redo());
        assert_merged(&history, "3");
        assert!(history.undo());
        assert_merged(&history, "2");
    }

    #[test]
    fn new_step_clears_the_redo_stack() {
        let mut history = History::new(plan("1"));
        history.push(plan("2"), None);
        history.undo();
        history.push(plan("3"), None);
        assert!(!history.can_redo());
        assert!(history.undo());
        assert_eq!(history.plan().name, "1");
    }
}
