//! Scripts that carry out a proposed change of a plan.
//!
//! VMs are matched by position, so the proposed plan may split groups and append VMs.

use super::{Exported, commands, file_name, from_analysis, steps};
use crate::advice::moves::{Advice, Moves, moves_towards};
use crate::advice::next::Action;
use crate::analysis::Analysis;
use crate::assess::{Answers, assess};
use crate::cluster::{HostIndex, Placement};
use crate::model::{HostState, Plan, VmGroup};
use crate::report::moves::{MoveRow, moves as describe_moves};
use crate::settings::Effort;
use crate::what_if::WhatIf;

/// The script for the steps of a what-if. `None`: it has no steps, or the current placement is not known.
pub fn what_if_script(result: &WhatIf) -> Option<String> {
    let found = result
        .steps
        .as_ref()
        .filter(|_| result.is_placement_known())?;
    let mut script = steps::proposed(&found.plan, &found.answers, &found.moves);
    if found.follow_other_changes {
        let first = "First add or enlarge the hosts, and remove or shrink the VMs. Enlarge VMs and shrink hosts only after the moves.";
        script
            .tasks
            .insert(0, commands::Task::Manual(first.to_owned()));
    }
    Some(script.text_for(&found.plan))
}

/// An export for a fix of `plan`. Scripts carry out the fix, and other kinds describe the cluster after it.
pub fn for_fix(plan: &Plan, fix: &Action, kind: &str, effort: Effort) -> Option<Exported> {
    match kind {
        "moves" | "fewest-moves" => moves_between(plan, &fix.plan),
        "restart-preferences" => preferences_between(plan, &fix.plan, effort),
        "placement" => {
            let answers = &fix.then.answers;
            let rows =
                crate::report::placement::table(answers, &answers.placement, Effort::INTERACTIVE);
            Some(Exported {
                name: file_name(&plan.name, "-placement.csv"),
                media_type: "text/csv;charset=utf-8",
                text: super::placement_csv(&rows),
            })
        }
        _ => from_analysis(&Analysis::new(&fix.plan, effort), kind),
    }
}

/// The script that moves VMs from their hosts in `today` to their hosts in `proposed`. It expects new hosts to be in
/// service already.
///
/// Returns `None` if no VM moves, if the current placement is incomplete, or if a plan has errors.
///
/// ```
/// use headroom::format::export::moves_between;
/// # use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
/// # use headroom::units::Memory;
/// let mut today = Plan::empty("Branch office", PlatformId::Proxmox);
/// today.hosts.push(HostGroup { count: 3, ..HostGroup::new("node1", Memory::from_gib(64), 16) });
/// today.vms.push(VmGroup::new("web", Memory::from_gib(8), 2));
/// today.vms[0].current_hosts = vec!["node1".to_owned()];
/// assert_eq!(moves_between(&today, &today), None);
///
/// let mut proposed = today.clone();
/// proposed.hosts.push(HostGroup::new("spare", Memory::from_gib(64), 16));
/// proposed.vms[0].current_hosts = vec!["spare".to_owned()];
/// let script = moves_between(&today, &proposed).ok_or("no script")?;
/// assert!(script.text.contains("'web' 'node1' 'spare'"));
/// # Ok::<(), &str>(())
/// ```
pub fn moves_between(today: &Plan, proposed: &Plan) -> Option<Exported> {
    let (start, answers, moves) = sequence(today, proposed)?;
    if moves.steps.is_empty() && moves.stuck.is_empty() {
        return None;
    }
    let mut script = steps::proposed(&start, &answers, &moves);
    if start.host_count() > today.host_count() {
        let first = "Add the new hosts first, and put their real names in the steps below.";
        script.remarks.push(first.to_owned());
    }
    let suffix = format!("-proposed-moves.{}", commands::ending(today.platform));
    Some(Exported {
        name: file_name(&today.name, &suffix),
        media_type: "text/plain;charset=utf-8",
        text: script.text_for(today),
    })
}

/// The steps of [`moves_between`], in order. `None`: not every VM can reach its host.
#[doc(hidden)]
pub fn ordered_moves(today: &Plan, proposed: &Plan) -> Option<Vec<MoveRow>> {
    let (_, answers, moves) = sequence(today, proposed)?;
    let is_complete = moves.stuck.is_empty();
    is_complete.then(|| describe_moves(&answers.cluster, &Advice::Moves(moves)).rows)
}

/// The plan in which the moves start, its assessment, and the moves.
fn sequence(today: &Plan, proposed: &Plan) -> Option<(Plan, Answers, Moves)> {
    let start = before_moves(today, proposed);
    let answers = assess(&start, Effort::INTERACTIVE).answers?;
    let cluster = &answers.cluster;
    let mut target = Placement::given(cluster);
    for (vm, (group, member)) in cluster.vms.iter().zip(members(proposed)) {
        let host = group.current_host(member);
        if let Some((unit, host)) = vm.unit.zip(host.and_then(|host| start.host_called(host))) {
            target.0[unit] = Some(HostIndex(host));
        }
    }
    let moves = moves_towards(cluster, &target, &answers.migration)?;
    Some((start, answers, moves))
}

/// The script that installs the restart preferences that `proposed` needs once its other changes are made.
///
/// Returns `None` if the platform has no restart preferences, or if the plan has errors.
pub fn preferences_between(today: &Plan, proposed: &Plan, effort: Effort) -> Option<Exported> {
    let (mut start, mut earlier) = (proposed.clone(), members(today));
    let mut skipped = 0;
    for group in start.vms.iter_mut().filter(|group| group.count > 0) {
        if let Some((before, _)) = earlier.nth(skipped) {
            group.preferred_owners.clone_from(&before.preferred_owners);
            if !group.possible_owners.is_empty() {
                group.possible_owners.clone_from(&before.possible_owners);
            }
        } else {
            // A new VM is created without preferences.
            group.preferred_owners.clear();
        }
        skipped = group.count as usize - 1;
    }
    from_analysis(&Analysis::new(&start, effort), "restart-preferences")
}

/// Every VM as its group and its position in that group.
fn members(plan: &Plan) -> impl Iterator<Item = (&VmGroup, u32)> {
    let groups = plan.vms.iter();
    groups.flat_map(|group| (0..group.count).map(move |member| (group, member)))
}

/// The cluster while the VMs move. New hosts have joined it, and no host has left it yet.
fn before_moves(today: &Plan, proposed: &Plan) -> Plan {
    let mut start = today.clone();
    for group in &proposed.hosts {
        match start
            .hosts
            .iter_mut()
            .find(|known| known.name == group.name)
        {
            Some(known) if group.state == HostState::InService => known.clone_from(group),
            Some(_) => {}
            None => start.hosts.push(group.clone()),
        }
    }
    start
}
