//! Undo and redo, as a list of plans and a position in it.
//!
//! Edits from other tabs are not undo steps, and undo preserves them.

use std::rc::Rc;

use headroom::model::Plan;

use super::Field;
use super::parts::carry;
use super::remarks::Remarks;

/// Rows of hosts and VMs that all kept plans may have together: large plans keep fewer steps.
const ROWS: usize = 200_000;
const MAX_STEPS: usize = 200;
const FEWEST_STEPS: usize = 10;

/// The plans that undo and redo move between; there is always a present one.
#[derive(Debug, Clone)]
pub struct History {
    past: Vec<Rc<Plan>>,
    /// How many steps are too long ago to be undone.
    forgotten: usize,
    present: Rc<Plan>,
    /// Nearest step last.
    future: Vec<Rc<Plan>>,
    /// The field whose keystrokes make up the present step.
    typing: Option<Field>,
    /// What other tabs have changed, oldest first.
    foreign: Vec<Foreign>,
    /// The import remarks from each of these steps on, oldest first.
    remarks: Vec<(usize, Option<Remarks>)>,
}

/// A change that another tab has made.
#[derive(Debug, Clone)]
struct Foreign {
    /// The plan before and after it.
    change: [Rc<Plan>; 2],
    /// How many of the past plans do not have it.
    missing: usize,
}

impl Foreign {
    /// An earlier plan with this change.
    fn carried_into(&self, plan: Rc<Plan>) -> Rc<Plan> {
        carry(self.change.each_ref().map(|plan| &**plan), &plan).map_or(plan, Rc::new)
    }
}

impl History {
    /// Begins with a plan.
    pub fn of(plan: Rc<Plan>) -> History {
        History {
            past: Vec::new(),
            forgotten: 0,
            present: plan,
            future: Vec::new(),
            typing: None,
            foreign: Vec::new(),
            remarks: Vec::new(),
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
    pub fn steps(&self) -> usize {
        self.forgotten + self.past.len()
    }

    /// Whether the present step is made up of keystrokes in this field, and the next one belongs to it.
    pub fn is_typing(&self, field: Field) -> bool {
        self.typing == Some(field)
    }

    /// The import remarks of the present plan.
    pub fn remarks(&self) -> Option<&Remarks> {
        let mut changes = self.remarks.iter().rev();
        changes.find(|(step, _)| *step <= self.steps())?.1.as_ref()
    }

    /// Sets the import remarks from the present step on.
    pub fn set_remarks(&mut self, remarks: Option<Remarks>) {
        let now = self.steps();
        let at = self.remarks.partition_point(|(step, _)| *step <= now);
        self.remarks.insert(at, (now, remarks));
    }

    /// Adds a step. Keystrokes in the same field are one step.
    pub fn push(&mut self, plan: Rc<Plan>, typing: Option<Field>) {
        let now = self.steps();
        self.remarks.retain(|(step, _)| *step <= now);
        self.future.clear();
        let before = std::mem::replace(&mut self.present, plan);
        if typing.is_none() || typing != self.typing {
            self.past.push(before);
        }
        self.typing = typing;
        let surplus = self.past.len().saturating_sub(self.most_steps());
        self.past.drain(..surplus);
        self.forgotten += surplus;
        self.foreign.retain_mut(|foreign| {
            foreign.missing = foreign.missing.saturating_sub(surplus);
            foreign.missing > 0
        });
    }

    /// Another tab has made this of the present plan.
    pub fn take_over(&mut self, plan: Rc<Plan>) {
        self.typing = None;
        self.future.clear();
        let before = std::mem::replace(&mut self.present, plan.clone());
        self.foreign.push(Foreign {
            change: [before, plan],
            missing: self.past.len(),
        });
    }

    /// The next keystroke begins a new step.
    pub fn end_typing(&mut self) {
        self.typing = None;
    }

    /// Goes one step back; whether there was one.
    pub fn undo(&mut self) -> bool {
        self.typing = None;
        let Some(mut before) = self.past.pop() else {
            return false;
        };
        let left = self.past.len();
        for foreign in &mut self.foreign {
            if foreign.missing > left {
                before = foreign.carried_into(before);
                foreign.missing = left;
            }
        }
        self.future
            .push(std::mem::replace(&mut self.present, before));
        true
    }

    /// Goes one step back for good.
    pub fn forget(&mut self) {
        if self.undo() {
            self.future.pop();
        }
    }

    /// Goes one step forward again; whether there was one.
    pub fn redo(&mut self) -> bool {
        self.typing = None;
        let Some(after) = self.future.pop() else {
            return false;
        };
        self.past.push(std::mem::replace(&mut self.present, after));
        true
    }

    fn most_steps(&self) -> usize {
        let rows = self.present.hosts.len() + self.present.vms.len();
        (ROWS / rows.max(1)).clamp(FEWEST_STEPS, MAX_STEPS)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use headroom::model::PlatformId;

    fn plan(name: &str) -> Rc<Plan> {
        Rc::new(Plan::empty(name, PlatformId::Proxmox))
    }

    #[test]
    fn keystrokes_in_one_field_are_one_step() {
        let mut history = History::of(plan(""));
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
    fn what_another_tab_has_changed_stays_whatever_is_undone() {
        let platform = |plan: &Rc<Plan>, platform| {
            Rc::new(Plan {
                platform,
                ..Plan::clone(plan)
            })
        };
        let mut history = History::of(plan("1"));
        history.push(plan("2"), None);
        history.push(plan("3"), None);
        history.take_over(platform(&plan("3"), PlatformId::HyperV2022));
        let is = |history: &History, name: &str| {
            let plan = history.plan();
            assert_eq!(
                (plan.name.as_str(), plan.platform),
                (name, PlatformId::HyperV2022)
            );
        };
        assert!(history.undo());
        is(&history, "2");
        assert!(history.undo() && !history.can_undo());
        is(&history, "1");
        assert!(history.redo() && history.redo());
        is(&history, "3");
        assert!(history.undo());
        is(&history, "2");
    }

    #[test]
    fn a_new_step_forgets_what_was_undone() {
        let mut history = History::of(plan("1"));
        history.push(plan("2"), None);
        history.undo();
        history.push(plan("3"), None);
        assert!(!history.can_redo());
        assert!(history.undo());
        assert_eq!(history.plan().name, "1");
    }
}
