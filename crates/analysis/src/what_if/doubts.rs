//! Finds the doubts about a change itself, as opposed to those about a further failure.
//!
//! Invariant: a finding about certain VMs counts only if one of them moves or restarts. One about the
//! inventory or the memory of the hosts counts for every change that needs capacity.

use headroom_assess::assess::checks::{Check, CheckState};
use headroom_model::model::{CheckKind, ImportNote};

use super::WhatIf;
use super::prerequisites::Prerequisite;
use super::restarts::host_indices;

/// A finding that could change the answer to a what-if.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Doubt {
    /// The finding.
    pub check: Check,
    /// Whether it puts other VMs at risk too. Otherwise, the worst result is a move or a restart that fails.
    pub is_decisive: bool,
}

impl WhatIf {
    /// The findings that could change the answer.
    pub fn doubts(&self) -> Vec<Doubt> {
        let (request, moved) = (&self.request, self.moved_without_preparation());
        let needs_capacity = request.new_vms > 0
            || !request.resizes.is_empty() && !request.only_relieves
            || !request.leaving.is_empty()
            || !request.failed.is_empty()
            || !moved.is_empty();
        if !needs_capacity {
            return Vec::new();
        }
        // The sums in a note about the inventory are those of the unchanged cluster.
        let listed =
            self.before.open_notes().filter(|(note, _)| note.check == CheckKind::Inventory);
        let others = self.after.open_notes().filter(|(note, _)| note.check != CheckKind::Inventory);
        let notes = listed.chain(others);
        let mut doubts =
            Vec::from_iter(notes.filter_map(|(note, check)| self.doubt(note, check, &moved)));
        if !self.is_possible() {
            // Only a host that is missing from the inventory could remove an obstacle.
            doubts.retain(|doubt| doubt.check.kind == CheckKind::Inventory);
            return doubts;
        }
        let mut checks = self.after.memory_doubts(&self.plan);
        let leaving = host_indices(&self.original, &Vec::from_iter(&request.leaving));
        if !leaving.is_empty() && self.reboot_obstacle.is_none() {
            checks.extend(self.before.doubts_without(&self.original, &leaving));
        }
        doubts.extend(checks.into_iter().map(|check| Doubt { check, is_decisive: true }));
        doubts
    }

    fn doubt(&self, note: &ImportNote, check: Check, moved: &[String]) -> Option<Doubt> {
        let request = &self.request;
        let is_open = check.state == CheckState::Unconfirmed;
        let has_moved = moved.iter().any(|vm| note.vms.is_empty() || note.vms.contains(vm));
        let is_involved = |host: &String| {
            request.leaving.contains(host) || self.restarted.iter().any(|(_, to)| to == host)
        };
        let (applies, is_decisive) = match note.check {
            CheckKind::Cpu => return None,
            // The steps start the VMs that were left out because their host is down.
            CheckKind::Inventory => (!note.is_about_vcpus(), request.left_out.is_empty()),
            CheckKind::Capacity => (is_open, check.is_serious),
            CheckKind::Quorum | CheckKind::Storage
                if note.vms.is_empty() && !note.is_about_local_storage() =>
            {
                let applies = !request.leaving.is_empty() && self.reboot_obstacle.is_none();
                (applies, check.is_serious)
            }
            CheckKind::Ha | CheckKind::Restart => {
                let has_host = note.hosts.is_empty() || note.hosts.iter().any(is_involved);
                (is_open && has_moved && has_host && !self.restarted.is_empty(), false)
            }
            _ => (is_open && has_moved, false),
        };
        applies.then_some(Doubt { check, is_decisive })
    }

    /// The VMs that change their host, except those for which the answer already has a step.
    fn moved_without_preparation(&self) -> Vec<String> {
        let mut vms = self.request.moved.clone();
        vms.extend(self.restarted.iter().map(|(vm, _)| vm.clone()));
        if let Some(steps) = &self.steps {
            vms.extend(super::prerequisites::moved_vms(steps, |_| true));
        }
        for prerequisite in self.prerequisites() {
            if let Prerequisite::Prepare(_, prepared) = prerequisite {
                vms.retain(|vm| !prepared.contains(vm));
            }
        }
        vms
    }
}
