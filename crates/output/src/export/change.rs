//! Generates the scripts that apply a proposed change to a cluster.
//!
//! VMs are matched by position, so the proposed plan may split groups and append VMs.

use headroom_analysis::advice::fixes::Action;
use headroom_analysis::advice::recommendation::Checked;
use headroom_analysis::advice::transition::{check_fix, check_proposal};
use headroom_analysis::analysis::Analysis;
use headroom_analysis::what_if::WhatIf;
use headroom_model::edit::names::members;
use headroom_model::edit::record_entries;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_text::report::advice::FixText;
use headroom_text::report::what_if::instructions::{Instruction, after_moves, cpu_step};

use super::{Exported, commands, file_name, from_analysis, steps};
use super::{drain, placement};

/// The script for the steps of a what-if. Returns `None` if it has no steps, or if the current
/// placement is unknown.
pub fn what_if_script(result: &WhatIf) -> Option<String> {
    let has_drain = result.is_possible() && !result.request().emptied.is_empty();
    (result.steps.is_some() || has_drain).then(|| what_if_script_file(result))?
}

/// Like [`what_if_script`], but a possible change that needs no step gets a script without steps.
pub fn what_if_script_file(result: &WhatIf) -> Option<String> {
    let has_drain = result.is_possible() && !result.request().emptied.is_empty();
    if !result.is_placement_known() || result.steps.is_none() && !result.is_possible() {
        return None;
    }
    let mut script =
        if has_drain { drain::runbook(result) } else { steps::for_request(result.checked()) };
    if result.steps.as_ref().is_some_and(|steps| steps.follow_other_changes) {
        let prerequisite = "First add or enlarge the hosts, and remove or shrink the VMs. Enlarge VMs and shrink hosts only after the moves.";
        script.tasks.insert(0, commands::Task::Manual(prerequisite.to_owned()));
    }
    if let Some(step) = cpu_step(result) {
        script.tasks.insert(0, commands::Task::Manual(step.text()));
    }
    if result.after.cluster.hosts.len() + result.request().retired.len()
        > result.before.cluster.hosts.len()
    {
        script.notes.push(
            "New hosts have placeholder names. Replace them in the steps with the real ones."
                .to_owned(),
        );
    }
    if let Some(steps) = &result.steps {
        for (vm, _) in &steps.held {
            script.hold(&steps.assessment.cluster.vm_name(*vm));
        }
    }
    script.notes.extend(result.doubts().iter().map(|doubt| doubt.check.reason()));
    if !has_drain {
        script.notes.extend(after_moves(result).iter().map(Instruction::text));
    }
    for host in &result.request().retired_monitors {
        script.notes.push(format!("Before you remove {host}, create a Ceph monitor on a remaining host, and then destroy the one on {host}."));
    }
    Some(script.text_for(&result.plan))
}

/// An export for a fix of `plan`. Scripts carry out the fix, and other kinds describe the cluster after it.
///
/// What the fix only assumes stays unconfirmed there. A fix that has nothing else has no such plan.
pub fn for_fix(plan: &Plan, fix: &Action, kind: &str, effort: Effort) -> Option<Exported> {
    match kind {
        "moves" | "fewest-moves" => {
            let change = check_fix(plan, fix, effort)?;
            let text = FixText::new(fix);
            let mut purpose = vec![
                "These are the moves of a fix. The status after it needs all its steps.".to_owned(),
                format!("{}.", text.title),
            ];
            purpose.extend(text.lines());
            move_script(plan, &change, steps::for_advice(&change, purpose))
        }
        "restart-preferences" => preferences_between(plan, &fix.stored_plan(plan)?, effort),
        "placement" => Some(placement_file(plan, &*check_fix(plan, fix, effort)?)),
        _ => {
            let mut fixed = fix.stored_plan(plan)?;
            record_entries(plan, &mut fixed);
            from_analysis(&Analysis::new(&fixed, effort), kind)
        }
    }
}

/// The script that moves VMs from their hosts in `current` to their hosts in `proposed`. It expects
/// new hosts to be in service already.
///
/// Returns `None` if no VM moves, if the current placement is incomplete, or if a plan has errors.
///
/// ```
/// use headroom::format::export::moves_between;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// let mut current = Plan::empty("Branch office", PlatformId::Proxmox);
/// current.hosts.push(HostGroup { count: 3, ..HostGroup::new("node1", Memory::from_gib(64), 16) });
/// current.vms.push(VmGroup::new("web", Memory::from_gib(8), 2));
/// current.vms[0].current_hosts = vec!["node1".to_owned()];
/// assert_eq!(moves_between(&current, &current), None);
///
/// let mut proposed = current.clone();
/// proposed.hosts.push(HostGroup::new("spare", Memory::from_gib(64), 16));
/// proposed.vms[0].current_hosts = vec!["spare".to_owned()];
/// let script = moves_between(&current, &proposed).ok_or("no script")?;
/// assert!(script.text.contains("'web' 'node1' 'spare'"));
/// # Ok::<(), &str>(())
/// ```
pub fn moves_between(current: &Plan, proposed: &Plan) -> Option<Exported> {
    let change = check_proposal(current, proposed)?;
    move_script(current, &change, steps::for_request(&change))
}

/// The CSV file with the host of each VM in `current` and in `proposed`. `None` if a plan has errors.
pub fn placement_between(current: &Plan, proposed: &Plan) -> Option<Exported> {
    Some(placement_file(current, &check_proposal(current, proposed)?))
}

fn placement_file(plan: &Plan, change: &Checked) -> Exported {
    Exported {
        name: file_name(&plan.name, "-placement.csv"),
        media_type: "text/csv;charset=utf-8",
        text: placement::for_change(plan, change),
    }
}

/// The file for a script, or `None` if no VM moves.
fn move_script(
    current: &Plan,
    change: &Checked,
    mut script: commands::Runbook,
) -> Option<Exported> {
    if change.route()?.plan.host_count() > current.host_count() {
        let prerequisite = "Add the new hosts first, and put their real names in the steps below.";
        script.notes.push(prerequisite.to_owned());
    }
    let suffix = format!("-proposed-moves.{}", commands::file_extension(current.platform));
    Some(Exported {
        name: file_name(&current.name, &suffix),
        media_type: "text/plain;charset=utf-8",
        text: script.text_for(current),
    })
}

/// The script that installs the restart preferences that `proposed` needs once its other changes are made.
///
/// Returns `None` if the platform has no restart preferences, or if the plan has errors.
pub fn preferences_between(current: &Plan, proposed: &Plan, effort: Effort) -> Option<Exported> {
    // Restore the preferences that are installed now, so that the script contains the missing ones.
    // Each proposed group takes them from the current group of its first VM.
    let (mut start, mut current_vms) = (proposed.clone(), members(current));
    let mut to_skip = 0;
    for group in start.vms.iter_mut().filter(|group| group.count > 0) {
        if let Some((current_group, _)) = current_vms.nth(to_skip) {
            group.preferred_owners.clone_from(&current_group.preferred_owners);
            if !group.possible_owners.is_empty() {
                group.possible_owners.clone_from(&current_group.possible_owners);
            }
        } else {
            // A new VM is created without preferences.
            group.preferred_owners.clear();
        }
        to_skip = group.count as usize - 1;
    }
    from_analysis(&Analysis::new(&start, effort), "restart-preferences")
}
