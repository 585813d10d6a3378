//! Fixes for restarts that a missing object, or a rule with one VM per host, blocks.

use std::collections::BTreeSet;

use headroom_model::base::access_gap::AccessGap;
use headroom_model::base::sorting::inserted;
use headroom_model::model::{CheckKind, ImportNote, Plan, Power, VmGroup};

use super::super::recommendation::Baseline;
use super::action::Action;
use super::draft::Draft;
use super::fix::Fix;
use super::no_fix::NoFix;
use super::search::Goal;
use super::tied_vms::{leave_separated_down, may_need_device};

/// The maximum number of objects that are each tried alone.
const MAX_SINGLE_GAPS: usize = 4;

/// The positions of the running VM groups that HA is meant to restart, and that match. Free
/// fixes leave VMs with devices alone.
fn protected_groups(plan: &Plan, goal: Goal, matches: fn(&VmGroup) -> bool) -> Vec<usize> {
    let groups = plan.vms.iter().enumerate();
    groups
        .filter(|(_, vm)| vm.highly_available && vm.power == Power::Running && matches(vm))
        .filter(|(_, vm)| goal == Goal::All || !may_need_device(vm))
        .map(|(group, _)| group)
        .collect()
}

fn needs_its_host(vm: &VmGroup) -> bool {
    let has_local_image = vm.storage_hosts.is_empty() && !vm.limited_by.images.is_empty();
    vm.is_bound_by_access() || vm.storage_hosts.len() == 1 || has_local_image
}

/// Releases the protected VMs that only their own host can run, and resolves the findings about that.
pub(super) fn release_bound_vms(plan: &mut Plan, goal: Goal) -> Vec<Fix> {
    let groups = protected_groups(plan, goal, needs_its_host);
    if groups.is_empty() {
        return Vec::new();
    }
    let lacks_network: BTreeSet<String> = inserted(
        groups
            .iter()
            .map(|group| &plan.vms[*group])
            .filter(|vm| !vm.limited_by.networks.is_empty())
            .map(|vm| vm.name.clone()),
    );
    // A finding about other VMs, such as those on an inaccessible datastore, outlasts the fix.
    let unbound: BTreeSet<String> = inserted(
        plan.vms.iter().filter(|vm| vm.restarts() && !needs_its_host(vm)).map(|vm| vm.name.clone()),
    );
    for note in &mut plan.import_notes {
        let is_about_disks =
            note.is_about_local_storage() && !note.vms.iter().any(|vm| unbound.contains(vm));
        let is_about_networks = note.check == CheckKind::Rules
            && !note.vms.is_empty()
            && note.vms.iter().all(|vm| lacks_network.contains(vm));
        if is_about_disks || is_about_networks {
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

fn limited_groups(plan: &Plan, goal: Goal) -> Vec<usize> {
    protected_groups(plan, goal, |vm| !vm.storage_hosts.is_empty())
}

fn close(baseline: Baseline, groups: &[usize]) -> Result<Action, NoFix> {
    let mut draft = Draft::new(baseline.plan);
    draft.edit_vms(|plan| provide_access(plan, groups));
    Action::new(baseline, draft.parts)
}

/// Provides every missing object.
pub(super) fn close_all_gaps(baseline: Baseline, goal: Goal) -> Result<Action, NoFix> {
    close(baseline, &limited_groups(baseline.plan, goal))
}

/// Provides one missing object if that lets every VM restart, and otherwise all of them if that helps.
pub(super) fn close_gaps(baseline: Baseline, goal: Goal) -> Result<Action, NoFix> {
    let (groups, all) = (limited_groups(baseline.plan, goal), close_all_gaps(baseline, goal)?);
    if !all.then.assessment.placement_passes() {
        return (!baseline.assessment.access_gaps().is_empty())
            .then_some(all)
            .ok_or(NoFix::NotFound);
    }
    let gaps = AccessGap::find(baseline.plan, groups);
    for gap in gaps.iter().filter(|_| gaps.len() > 1).take(MAX_SINGLE_GAPS) {
        let single = close(baseline, gap.groups())?;
        if single.then.assessment.placement_passes() {
            return Ok(single);
        }
    }
    Ok(all)
}

/// Lets the VMs of each rule with one VM per host stay down with their hosts.
pub(super) fn leave_down(baseline: Baseline) -> Result<Action, NoFix> {
    let mut draft = Draft::new(baseline.plan);
    draft.edit_vms(|plan| leave_separated_down(plan, baseline.plan, &baseline.assessment.cluster));
    Action::new(baseline, draft.parts)
}
