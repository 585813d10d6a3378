//! Separates the findings about a change from those about the rest of the cluster.

use headroom_model::model::{CheckKind, FailureUnit, ImportNote, NoteResult, Plan};
use headroom_model::settings::Effort;
use headroom_solver::cluster::HostIndex;

use super::check::from_note;
use super::{Check, CheckState, Summary, quorum, restart, storage, tiering};
use crate::assess::Assessment;

/// Whether a note reports a fault of the VMs that it names. The plan already ties those to their hosts.
fn is_fault_of_vms(note: &ImportNote) -> bool {
    note.result == NoteResult::Failed
        && matches!(note.check, CheckKind::Storage | CheckKind::Rules)
        && (!note.vms.is_empty() || note.is_about_local_storage())
}

impl Assessment {
    /// The import notes that keep a check from passing, each with its result.
    pub fn open_notes(&self) -> impl Iterator<Item = (&ImportNote, Check)> {
        self.findings.notes.iter().filter_map(|note| Some((note, from_note(note)?)))
    }

    /// The checks that fail even if no host does, apart from the faults of single VMs.
    pub fn failed_checks_now(&self, plan: &Plan, effort: Effort) -> Vec<Check> {
        let mut checks = if plan.import_notes.iter().any(is_fault_of_vms) {
            let (mut plan, mut assessment) = (plan.clone(), self.clone());
            plan.import_notes.retain(|note| !is_fault_of_vms(note));
            assessment.findings.notes.retain(|note| !is_fault_of_vms(note));
            assessment.summary_for(&plan, 0, effort).checks
        } else {
            self.summary_for(plan, 0, effort).checks
        };
        checks.retain(|check| check.state == CheckState::Fail);
        checks
    }

    /// The summary without the VMs that were already tied to their hosts `before`. `None` if there are none.
    pub fn summary_without_tied_vms(&self, before: &Assessment) -> Option<Summary> {
        let names = |assessment: &Assessment| {
            Vec::from_iter(
                assessment.findings.ha.stuck.iter().map(|vm| assessment.cluster.vm_name(*vm)),
            )
        };
        let (tied, known) = (names(self), names(before));
        if self.findings.ha.blocker.is_some()
            || tied.iter().any(|vm| !known.contains(vm))
            || tied.is_empty() && !self.findings.notes.iter().any(is_fault_of_vms)
        {
            return None;
        }
        let mut others = self.clone();
        others.findings.notes.retain(|note| !is_fault_of_vms(note));
        for check in &mut others.findings.precomputed {
            if (check.kind, check.state) == (CheckKind::Ha, CheckState::Fail) {
                *check = Check::new(CheckKind::Ha, CheckState::Pass, "HA restarts the other VMs.");
            }
        }
        Some(others.summary())
    }

    /// The doubts whether the VMs get their memory while no host fails.
    pub fn memory_doubts(&self, plan: &Plan) -> Vec<Check> {
        let tiering = self.findings.tiering.as_ref().and_then(|_| {
            let mut cluster = self.cluster.clone();
            cluster.failures = 0;
            tiering::check(plan, &cluster)
        });
        tiering.into_iter().chain(restart::impossible_overcommit(plan)).collect()
    }

    /// The doubts whether quorum and storage survive while these hosts are off.
    pub fn doubts_without(&self, plan: &Plan, hosts: &[HostIndex]) -> Vec<Check> {
        let mut units = self.failures().units(hosts);
        units.retain(|unit| unit.hosts.iter().all(|host| hosts.contains(host)));
        let mut other = self.clone();
        other.cluster.failures = units.len().max(1) as u32;
        let mut checks = Vec::from_iter(storage::measured_state(plan, &other));
        if !units.is_empty() {
            checks.extend([quorum::check(&other, other.target()), storage::check(plan, &other)]);
        }
        let is_site = self.cluster.failure_unit == FailureUnit::Site;
        checks.retain(|check| {
            check.state == CheckState::Unconfirmed && (check.is_serious || is_site)
        });
        checks
    }
}
