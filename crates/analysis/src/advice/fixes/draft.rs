//! Collects the parts of an action, each with the changes that it makes to a trial plan.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use headroom_model::base::sorting::inserted;
use headroom_model::model::{Assumable, Plan};

use super::super::recommendation::edit::{EditedPlan, assumption};
use super::super::recommendation::{Change, record};
use super::fix::Fix;
use super::layout;
use super::part::{self, Part};

/// The parts of an action that is not assessed yet.
#[derive(Clone)]
pub(super) struct Draft<'a> {
    plan: Plan,
    /// The plan before the edit in progress.
    recorded: Cow<'a, Plan>,
    pub(super) parts: Vec<Part>,
}

impl<'a> Draft<'a> {
    pub(super) fn new(plan: &'a Plan) -> Draft<'a> {
        Draft { plan: plan.clone(), recorded: Cow::Borrowed(plan), parts: Vec::new() }
    }

    /// The plan with all edits so far.
    pub(super) fn plan(&self) -> &Plan {
        &self.plan
    }

    pub(super) fn fixes(&self) -> impl Iterator<Item = &Fix> {
        part::fixes(&self.parts)
    }

    /// Adds fixes of the layout, and applies the changes of each.
    pub(super) fn with(mut self, fixes: &[Fix]) -> Draft<'a> {
        for fix in fixes {
            let changes = layout::changes(fix, &self.plan);
            // An invalid change is reported when the parts are assessed.
            if let Ok(edited) = EditedPlan::new(self.plan.clone(), &changes) {
                self.plan = edited.finish();
                self.recorded = Cow::Owned(self.plan.clone());
            }
            self.parts.push(Part::new(fix.clone(), changes));
        }
        self
    }

    /// Makes an edit, which returns its fix if it applies. Equal fixes become one part.
    pub(super) fn edit(&mut self, edit: impl FnOnce(&mut Plan) -> Option<Fix>) {
        if let Some(fix) = edit(&mut self.plan) {
            self.record(fix);
        }
    }

    /// Makes an edit that stands in for an unknown, and marks its field as assumed.
    pub(super) fn assume(&mut self, field: Assumable, edit: impl FnOnce(&mut Plan) -> Option<Fix>) {
        let position = self.parts.len();
        self.edit(edit);
        if let Some(part) = self.parts.get_mut(position) {
            part.changes.push(assumption(field));
        }
    }

    fn record(&mut self, fix: Fix) {
        let changes = record::settings(&self.recorded, &self.plan);
        match self.parts.iter_mut().find(|part| part.fix == fix) {
            Some(part) => part.changes.extend(changes),
            None => self.parts.push(Part::new(fix, changes)),
        }
        self.recorded = Cow::Owned(self.plan.clone());
    }

    /// Edits VMs and the findings about them, for any number of fixes. Each fix gets the changes to
    /// [its VMs](Fix::vms). An inventory can need hundreds, so the plan is compared only once.
    pub(super) fn edit_vms(&mut self, edit: impl FnOnce(&mut Plan) -> Vec<Fix>) {
        let fixes = edit(&mut self.plan);
        if !fixes.is_empty() {
            self.record_vms(fixes);
        }
    }

    fn record_vms(&mut self, fixes: Vec<Fix>) {
        let first_new = self.parts.len();
        self.parts.extend(fixes.into_iter().map(|fix| Part::new(fix, Vec::new())));
        let mut by_vm: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (position, part) in self.parts.iter().enumerate() {
            for vm in part.fix.vms() {
                by_vm.entry(vm.clone()).or_default().push(position);
            }
        }
        let parts_of = |vms: &[String]| -> BTreeSet<usize> {
            inserted(vms.iter().filter_map(|vm| by_vm.get(vm)).flatten().copied())
        };
        let [old, new] = [&*self.recorded, &self.plan].map(|plan| plan.import_notes.clone());
        for (note, changes) in record::by_entry(&old, &new) {
            let mut owners = parts_of(&note.vms);
            if owners.is_empty() {
                owners.extend(by_vm.values().flatten());
            }
            share(&mut self.parts, owners, changes);
        }
        for (vm, changes) in record::by_entry(&self.recorded.vms, &self.plan.vms) {
            let owners = parts_of(&Vec::from_iter(vm.member_names())).split_off(&first_new);
            share(&mut self.parts, owners, changes);
        }
        self.recorded = Cow::Owned(self.plan.clone());
    }
}

/// The plan after these fixes of the layout.
pub(super) fn plan_after(plan: &Plan, fixes: &[Fix]) -> Plan {
    Draft::new(plan).with(fixes).plan
}

/// Gives the changes to the first of the parts that they need.
fn share(parts: &mut [Part], mut owners: BTreeSet<usize>, changes: Vec<Change>) {
    let Some(first) = owners.pop_first() else { return };
    for other in owners {
        parts[other].enables.extend_from_slice(&changes);
    }
    parts[first].changes.extend(changes);
}
