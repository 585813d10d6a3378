//! Writes restart preferences as a script that installs or removes them.

use std::collections::BTreeMap;

use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::Assessment;
use headroom_assess::scheduler::{Preferences, supports_preferences};
use headroom_model::base::words::counted;
use headroom_model::model::platform::MoveTool;
use headroom_model::model::{Plan, Scheduler};
use headroom_model::settings::choices::Choice;
use headroom_solver::cluster::VmIndex;
use headroom_text::report;
use headroom_text::report::proposal::{rejection, status_lines};

use super::dialect::Dialect;
use crate::export::vm_id::script_id;

/// Explains why the plan's platform cannot have restart preferences, or returns `None` if it can.
pub(in crate::export) fn unsupported_reason(plan: &Plan) -> Option<&'static str> {
    (!supports_preferences(plan.platform)).then_some(
        "Restart preferences are not available for this platform. They need Pacemaker, Proxmox VE, \
         or Hyper-V 2008 R2 or later. Move VMs or add capacity instead.",
    )
}

/// The script, or `None` if the platform's tool cannot express preferences.
pub(in crate::export) fn script(analysis: &Analysis) -> Option<String> {
    let (plan, assessment) = (analysis.plan(), analysis.overview()?.assessment());
    let (mut preferences, schedulers) = analysis.advice().restart_preferences()?;
    let outcome = match analysis.advice().check_preferences(&preferences)?.advise() {
        Ok(change) => status_lines(change.before(), change.after()).to_vec(),
        Err(reason) => {
            let summary = assessment.uncounted_summary();
            let mut lines = status_lines(&summary, &summary).to_vec();
            if preferences.vm_count() > 0 {
                lines.push(format!(
                    "The preferences that were found are left out. {}",
                    rejection(&reason)
                ));
            }
            (preferences.list, preferences.restrictions) = (Vec::new(), Vec::new());
            lines
        }
    };
    let (cluster, dialect) = (&assessment.cluster, Dialect(plan.platform_facts().move_tool));
    let templates = dialect.preference_templates()?;
    let vm_id = |vm: VmIndex| {
        let vm = cluster.vms.get(vm.position())?;
        script_id(plan, vm)
    };
    let (mut steps, mut notes) =
        (String::new(), header_notes(analysis, assessment, &preferences, &schedulers));
    notes.extend(outcome);
    let mut preference_by_vm: BTreeMap<VmIndex, _> =
        preferences.list.iter().map(|preference| (preference.vm, preference)).collect();
    // A VM with both a host restriction and a preference gets one step that sets both.
    for rule in &preferences.restrictions {
        let (id, name) = (vm_id(rule.vm), cluster.vm_name(rule.vm));
        let hosts: Vec<String> = rule.hosts.iter().map(|host| cluster.host_name(*host)).collect();
        let hosts: Vec<&str> = hosts.iter().map(String::as_str).collect();
        let from = cluster.host_name(rule.home);
        let to = preference_by_vm
            .remove(&rule.vm)
            .map(|preference| cluster.host_name(preference.restart));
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
            let message = format!(
                "The names of {name} and its nodes cannot be passed safely. Correct them in the plan."
            );
            steps += &dialect.step("stop", &[("Manual", &[&message])]);
        }
    }
    for preference in preference_by_vm.values() {
        let (id, name) = (vm_id(preference.vm), cluster.vm_name(preference.vm));
        let [from, to] = [preference.home, preference.restart].map(|host| cluster.host_name(host));
        if dialect.can_address(id, &name, &[&from, &to]) {
            let fields: [(&str, &[&str]); 4] =
                [("Id", id.as_slice()), ("Name", &[&name]), ("From", &[&from]), ("To", &[&to])];
            steps += &dialect.step("prefer", &fields);
        } else {
            let message = format!(
                "The names {name}, {from} and {to} cannot be passed safely. Correct them in the plan."
            );
            steps += &dialect.step("stop", &[("Manual", &[&message])]);
        }
    }
    // The result relies on the plan's own preferences, which an earlier script may have installed.
    for (index, vm) in cluster.vms.iter().enumerate() {
        let group = plan.vms.get(vm.group)?;
        let is_restricted = dialect.0 == MoveTool::Proxmox && !group.possible_owners.is_empty();
        if is_restricted || !group.preferred_owners.is_empty() {
            let name = cluster.vm_name(VmIndex(index as u32));
            let id = script_id(plan, vm);
            steps += &dialect.step("keep", &[("Id", id.as_slice()), ("Name", &[&name])]);
        }
    }
    let [dry_run, undo] =
        if dialect.is_powershell() { ["-DryRun", "-Undo"] } else { ["--dry-run", "--undo"] };
    notes.extend([
        "The preferences cover one host failure. Regenerate them when VMs move or change. Run the"
            .to_owned(),
        format!("script with {undo} to remove them, then import a new inventory and export again."),
        "The script moves no running VM and keeps your own rules. You can run it more than once."
            .to_owned(),
        dialect.run_instructions().to_owned(),
        format!("Try it with {dry_run} first."),
    ]);
    let header = dialect.header(notes.iter().map(String::as_str));
    Some(header + dialect.body("[switch] $Undo", &steps, &templates).as_str())
}

/// The sentences of the header comment, which summarize the preferences and their limitations.
fn header_notes(
    analysis: &Analysis,
    assessment: &Assessment,
    preferences: &Preferences,
    schedulers: &[Scheduler],
) -> Vec<String> {
    let (plan, cluster) = (analysis.plan(), &assessment.cluster);
    let mut notes = vec![format!("Headroom, plan: {}", report::title(plan))];
    if !preferences.restrictions.is_empty() {
        let vms = counted(preferences.restrictions.len() as u64, "VM", "VMs");
        notes.push(format!("Restricts {vms} to the nodes that have the disks."));
    }
    notes.push(match preferences.list.len() {
        0 if !preferences.restrictions.is_empty() => "Sets no restart hosts.".to_owned(),
        0 if preferences.unresolved.is_empty() && assessment.restart.finding.is_none() => {
            "No new restart preferences are needed.".to_owned()
        }
        0 => "Headroom found no restart preferences that help.".to_owned(),
        1 => "Sets a restart host for 1 VM.".to_owned(),
        count => format!("Sets a restart host for {count} VMs."),
    });
    if !preferences.unresolved.is_empty() {
        let hosts = preferences.unresolved.iter();
        let hosts: Vec<String> = hosts.map(|host| cluster.host_name(*host)).collect();
        notes.push(format!(
            "Warning: restarts are still not confirmed if one of these hosts fails: {}.",
            hosts.join(", ")
        ));
    }
    let keys: Vec<&str> = schedulers.iter().map(|scheduler| scheduler.word().key).collect();
    notes.push(format!("Schedulers covered: {}.", keys.join(", ")));
    if keys.len() > 1 {
        notes.push("Fewer preferences may suffice if you set policy.scheduler.".to_owned());
    }
    if cluster.vms.iter().any(|vm| vm.restarts && !vm.is_stopped && vm.home.is_none()) {
        let warning =
            "Warning: some VMs have no current host, so this assumes the proposed placement.";
        notes.push(warning.to_owned());
    }
    if plan.platform_facts().move_tool == MoveTool::Proxmox && !preferences.list.is_empty() {
        let failback = "With failback, which is the default, HA moves these guests back to their current node \
                        after a failover or a migration. That restarts a container.";
        notes.push(failback.to_owned());
    }
    notes
}
