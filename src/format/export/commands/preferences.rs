//! Writes restart preferences as a script that installs or removes them.

use std::collections::BTreeMap;

use super::dialect::Dialect;
use crate::analysis::Analysis;
use crate::assess::Answers;
use crate::base::words::counted;
use crate::cluster::VmIndex;
use crate::model::platform::MoveTool;
use crate::model::{Plan, Scheduler};
use crate::report;
use crate::scheduler::{Preferences, supports_preferences};
use crate::settings::choices::Choice;

/// Why no script can install restart preferences for this plan's platform, if that is so.
pub(in crate::format::export) fn obstacle(plan: &Plan) -> Option<&'static str> {
    let is_supported = plan.foreign_manager().is_none() && supports_preferences(plan.platform);
    (!is_supported).then_some(
        "Restart preferences are not available for this platform. They need Pacemaker, Proxmox VE, \
         or Hyper-V 2008 R2 or later. Move VMs or add capacity instead.",
    )
}

/// The script, or `None` if the platform's tool cannot express preferences.
pub(in crate::format::export) fn script(analysis: &Analysis) -> Option<String> {
    let (plan, answers) = (analysis.plan(), analysis.answers()?);
    let (preferences, modes) = analysis.preferences_with_schedulers()?;
    let (cluster, dialect) = (&answers.cluster, Dialect(plan.platform_facts().move_tool));
    let templates = dialect.preference_templates()?;
    let id = |vm: VmIndex| {
        let vm = cluster.vms.get(vm.position())?;
        plan.vms.get(vm.group)?.id(vm.member)
    };
    let (mut steps, mut remarks) = (
        String::new(),
        remarks(analysis, answers, &preferences, &modes),
    );
    let mut pins: BTreeMap<VmIndex, _> = preferences.list.iter().map(|pin| (pin.vm, pin)).collect();
    for rule in &preferences.restrictions {
        let (id, name) = (id(rule.vm), cluster.vm_name(rule.vm));
        let hosts: Vec<String> = rule
            .hosts
            .iter()
            .map(|host| cluster.host_name(*host))
            .collect();
        let hosts: Vec<&str> = hosts.iter().map(String::as_str).collect();
        let from = cluster.host_name(rule.home);
        let to = pins
            .remove(&rule.vm)
            .map(|pin| cluster.host_name(pin.restart));
        let to = to.as_deref();
        if dialect.can_address(id, &name, &hosts) {
            let fields: [(&str, &[&str]); 5] = [
                ("Id", id.as_slice()),
                ("Name", &[&name]),
                ("From", &[&from]),
                ("Hosts", &hosts),
                ("To", to.as_slice()),
            ];
            steps += &dialect.step("restrict", &fields);
        } else {
            let what = format!(
                "The names of {name} and its nodes cannot be passed safely. Correct them in the plan."
            );
            steps += &dialect.step("stop", &[("Manual", &[&what])]);
        }
    }
    for preference in pins.values() {
        let (id, name) = (id(preference.vm), cluster.vm_name(preference.vm));
        let [from, to] = [preference.home, preference.restart].map(|host| cluster.host_name(host));
        if dialect.can_address(id, &name, &[&from, &to]) {
            let fields: [(&str, &[&str]); 4] = [
                ("Id", id.as_slice()),
                ("Name", &[&name]),
                ("From", &[&from]),
                ("To", &[&to]),
            ];
            steps += &dialect.step("prefer", &fields);
        } else {
            let what = format!(
                "The names {name}, {from} and {to} cannot be passed safely. Correct them in the plan."
            );
            steps += &dialect.step("stop", &[("Manual", &[&what])]);
        }
    }
    // The result relies on the plan's own preferences, which an earlier script may have installed.
    for (index, vm) in cluster.vms.iter().enumerate() {
        let group = plan.vms.get(vm.group)?;
        let is_restricted = dialect.0 == MoveTool::Proxmox && !group.possible_owners.is_empty();
        if is_restricted || !group.preferred_owners.is_empty() {
            let name = cluster.vm_name(VmIndex(index as u32));
            let id = group.id(vm.member);
            steps += &dialect.step("keep", &[("Id", id.as_slice()), ("Name", &[&name])]);
        }
    }
    let [dry_run, undo] = if dialect.is_powershell() {
        ["-DryRun", "-Undo"]
    } else {
        ["--dry-run", "--undo"]
    };
    remarks.extend([
        "The preferences cover one host failure. Regenerate them when VMs move or change. Run the"
            .to_owned(),
        format!("script with {undo} to remove them, then import a new inventory and export again."),
        "The script moves no running VM and keeps your own rules. You can run it more than once."
            .to_owned(),
        format!("{} Try it with {dry_run} first.", dialect.place()),
    ]);
    let header = dialect.header(remarks.iter().map(String::as_str));
    Some(header + dialect.body("[switch] $Undo", &steps, &templates).as_str())
}

/// The result and its limits, a sentence each.
fn remarks(
    analysis: &Analysis,
    answers: &Answers,
    preferences: &Preferences,
    modes: &[Scheduler],
) -> Vec<String> {
    let (plan, cluster) = (analysis.plan(), &answers.cluster);
    let mut remarks = vec![format!("Headroom, plan: {}", report::title(plan))];
    if !preferences.restrictions.is_empty() {
        let vms = counted(preferences.restrictions.len() as u64, "VM", "VMs");
        remarks.push(format!("Restricts {vms} to the nodes that have the disks."));
    }
    remarks.push(match preferences.list.len() {
        0 if !preferences.restrictions.is_empty() => "Sets no restart hosts.".to_owned(),
        0 if preferences.unresolved.is_empty() => {
            "No new restart preferences are needed.".to_owned()
        }
        0 => "Headroom found no restart preferences that help.".to_owned(),
        1 => "Sets a restart host for 1 VM.".to_owned(),
        count => format!("Sets a restart host for {count} VMs."),
    });
    if !preferences.unresolved.is_empty() {
        let hosts = preferences.unresolved.iter();
        let hosts: Vec<String> = hosts.map(|host| cluster.host_name(*host)).collect();
        remarks.push(format!(
            "Warning: restarts are still not confirmed if one of these hosts fails: {}.",
            hosts.join(", ")
        ));
    }
    let keys: Vec<&str> = modes.iter().map(|mode| mode.word().key).collect();
    remarks.push(format!("Schedulers covered: {}.", keys.join(", ")));
    if keys.len() > 1 {
        remarks.push("Fewer preferences may suffice if you set policy.scheduler.".to_owned());
    }
    if cluster
        .vms
        .iter()
        .any(|vm| vm.restarts && !vm.is_stopped && vm.home.is_none())
    {
        let proposed =
            "Warning: some VMs have no current host, so this assumes the proposed placement.";
        remarks.push(proposed.to_owned());
    }
    if plan.platform_facts().move_tool == MoveTool::Proxmox && !preferences.list.is_empty() {
        let failback = "With failback, which is the default, HA moves these guests back to their current node \
                        after a failover or a migration. That restarts a container.";
        remarks.push(failback.to_owned());
    }
    remarks
}
