//! Fixes for restarts that a missing object, or a rule with one VM per host, blocks.

use std::collections::BTreeSet;

use super::super::recommendation::Baseline;
use super::action::Action;
use super::purpose::Fix;
use crate::assess::blocking_rules::one_per_host_rules;
use crate::base::access_gap::AccessGap;
use crate::model::{CheckKind, ImportNote, Plan, Power, VmGroup};

/// The maximum number of objects that are each tried alone.
const MAX_SINGLE_GAPS: usize = 4;

/// The positions of the running VM groups that HA is meant to restart, and that match.
fn protected_groups(plan: &Plan, matches: fn(&VmGroup) -> bool) -> Vec<usize> {
    let groups = plan.vms.iter().enumerate();
    groups
        .filter(|(_, vm)| vm.highly_available && vm.power == Power::Running && matches(vm))
        .map(|(group, _)| group)
        .collect()
}

fn needs_its_host(vm: &VmGroup) -> bool {
    let has_local_image = vm.storage_hosts.is_empty() && !vm.limited_by.images.is_empty();
    vm.is_bound_by_access() || vm.storage_hosts.len() == 1 || has_local_image
}

/// Releases the protected VMs that only their own host can run, and resolves the findings about that.
pub(crate) fn release_bound_vms(plan: &mut Plan) -> Vec<Fix> {
    let groups = protected_groups(plan, needs_its_host);
    if groups.is_empty() {
        return Vec::new();
    }
    let lacks_network: BTreeSet<&String> = groups
        .iter()
        .map(|group| &plan.vms[*group])
        .filter(|vm| !vm.limited_by.networks.is_empty())
        .map(|vm| &vm.name)
        .collect();
    for note in &mut plan.import_notes {
        let is_about_networks = note.check == CheckKind::Rules
            && !note.vms.is_empty()
            && note.vms.iter().all(|vm| lacks_network.contains(vm));
        if note.is_about_local_storage() || is_about_networks {
            *note = ImportNote::read(note.check);
        }
    }
    provide_access(plan, &groups)
}

/// Gives every host all objects that these VM groups need.
fn provide_access(plan: &mut Plan, groups: &[usize]) -> Vec<Fix> {
    let gaps = AccessGap::find(plan, groups.iter().copied());
    for group in groups {
        plan.vms[*group].remove_access_limits();
    }
    let fixes = gaps.into_iter().map(|gap| match gap.kind() {
        Some(_) => Fix::ProvideAccess(gap),
        None => Fix::ShareAccess(gap.vms().to_vec()),
    });
    fixes.collect()
}

/// Provides one missing object if that lets every VM restart, and otherwise all of them if that helps.
pub(super) fn close_gaps(baseline: Baseline) -> Option<Action> {
    let close = |groups: &[usize]| {
        let mut plan = baseline.plan.clone();
        let fixes = provide_access(&mut plan, groups);
        Action::from_fixes(baseline, fixes, &plan)
    };
    let groups = protected_groups(baseline.plan, |vm| !vm.storage_hosts.is_empty());
    let all = close(&groups)?;
    if !all.then.answers.placement_passes() {
        return (!baseline.answers.access_gaps().is_empty()).then_some(all);
    }
    let gaps = AccessGap::find(baseline.plan, groups);
    let mut single = gaps
        .iter()
        .filter(|_| gaps.len() > 1)
        .take(MAX_SINGLE_GAPS)
        .filter_map(|gap| close(gap.groups()));
    single.find(|action| action.then.answers.placement_passes()).or(Some(all))
}

/// Lets the VMs of each rule with one VM per host stay down with their hosts.
pub(super) fn leave_down(baseline: Baseline) -> Option<Action> {
    let (mut plan, mut fixes) = (baseline.plan.clone(), Vec::new());
    for (rule, groups) in one_per_host_rules(baseline.plan) {
        let mut vms = Vec::new();
        for group in groups {
            if plan.vms[group].restarts() {
                plan.vms[group].highly_available = false;
                vms.extend(plan.vms[group].member_names());
            }
        }
        if !vms.is_empty() {
            fixes.push(Fix::LeaveDown { rule, vms });
        }
    }
    Action::from_fixes(baseline, fixes, &plan)
}
