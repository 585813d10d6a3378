//! Checks the cluster while its drained hosts reboot, and so lack their votes and disks.

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::{Check, CheckState};
use headroom_model::base::problem::Problem;
use headroom_model::edit::set_state;
use headroom_model::model::{CheckKind, HostState, Plan};
use headroom_model::settings::Effort;
use headroom_solver::survival::Health;

use super::WhatIf;
use super::restarts::host_indices;
use crate::advice::recommendation::{assess_current, first_error};

impl WhatIf {
    /// Assesses the changed plan with the drained hosts off, and records the result.
    pub(super) fn check_reboot(
        &mut self,
        drained: &[&String],
        effort: Effort,
    ) -> Result<(), Problem> {
        let mut rebooting = self.plan.clone();
        set_state(&mut rebooting, drained, HostState::Offline);
        let assessment = assess_current(&rebooting, effort).map_err(first_error)?;
        self.reboot_obstacle = failed_check(&rebooting, &assessment, effort)
            .or_else(|| self.storage_lost_without(drained));
        if self.reboot_obstacle.is_none() {
            self.needed_in_maintenance = needed_in_maintenance(&rebooting, effort);
        }
        self.during_reboot = Some(assessment.counted_summary(&rebooting));
        self.rebooting = Some(Box::new((rebooting, assessment)));
        Ok(())
    }

    /// The changed plan while the drained hosts reboot, and its assessment. `None` without a drain.
    pub fn rebooting(&self) -> Option<(&Plan, &Assessment)> {
        self.rebooting.as_deref().map(|(plan, assessment)| (plan, assessment))
    }

    /// The storage check, if it fails while several hosts are off together. No rebuild fits in between.
    fn storage_lost_without(&self, hosts: &[&String]) -> Option<Check> {
        if hosts.len() < 2 || self.plan.host_count() != self.original.host_count() {
            return None;
        }
        let checks = self.before.checks_lost_with(&host_indices(&self.original, hosts));
        checks.into_iter().find(|check| check.kind == CheckKind::Storage)
    }
}

/// The check of quorum or storage that fails without any further failure.
fn failed_check(plan: &Plan, assessment: &Assessment, effort: Effort) -> Option<Check> {
    // A shortage of space is the same with the hosts off, but a reported fault of the cluster is not.
    let is_lost = assessment.ground.after(0).overall() == Health::Lost;
    let lost = assessment.failed_checks_now(plan, effort).into_iter().filter(|_| is_lost);
    let reported = assessment.open_notes().filter(|(note, check)| {
        check.state == CheckState::Fail && note.vms.is_empty() && !note.is_about_local_storage()
    });
    lost.chain(reported.map(|(_, check)| check))
        .find(|check| matches!(check.kind, CheckKind::Quorum | CheckKind::Storage))
}

/// The hosts in maintenance, and the check that fails if they are all off.
fn needed_in_maintenance(plan: &Plan, effort: Effort) -> Option<(Vec<String>, Check)> {
    let hosts = plan.hosts.iter().filter(|host| host.state == HostState::Maintenance);
    let names = Vec::from_iter(hosts.map(|host| &host.name));
    let mut without = (!names.is_empty()).then(|| plan.clone())?;
    set_state(&mut without, &names, HostState::Offline);
    let check = failed_check(&without, &assess_current(&without, effort).ok()?, effort)?;
    Some((names.into_iter().cloned().collect(), check))
}
