//! Prepares the plans whose VMs move, in the same way for counted and for given hosts.

use headroom_model::base::sorting::set_of;
use headroom_model::model::{CheckKind, PlacementRule, Plan, PlanPart, RuleKind};

/// A plan whose VMs leave its hosts.
pub(super) fn without_host_findings(source: &Plan) -> Plan {
    let mut plan = source.clone();
    plan.import_notes.retain(|note| note.part != Some(PlanPart::Hosts));
    plan
}

/// Makes the VMs and rules independent of the networks and the settings of their own cluster.
pub(super) fn detach(sources: &mut [Plan]) {
    let default_hardness = sources.first().and_then(|first| first.policy.anti_affinity_is_hard);
    for source in sources {
        drop_access_findings(source);
        if source.policy.anti_affinity_is_hard != default_hardness {
            pin_hardness(source);
        }
    }
}

/// Whether the hosts' own drives store the disks.
pub(super) fn stores_on_hosts(plan: &Plan) -> bool {
    plan.storage_kind().is_on_hosts() || plan.storage.space_hosts.is_some()
}

/// Drops the findings about networks that only some hosts have, because those limits are dropped too.
fn drop_access_findings(plan: &mut Plan) {
    let limited = plan.vms.iter().filter(|vm| vm.is_bound_by_access());
    let limited = set_of(limited.map(|vm| vm.name.clone()));
    plan.import_notes.retain(|note| {
        note.check != CheckKind::Rules
            || note.vms.is_empty()
            || !note.vms.iter().all(|vm| limited.contains(vm))
    });
}

/// Copies a plan's setting for anti-affinity into its rules, so that another plan's does not apply.
fn pin_hardness(plan: &mut Plan) {
    let Some(is_hard) = plan.policy.anti_affinity_is_hard else { return };
    for vm in &mut plan.vms {
        if let Some(name) = vm.anti_affinity.take() {
            let rule = PlacementRule { name, by: vm.anti_affinity_by, ..PlacementRule::default() };
            vm.rules.push(rule.name.clone());
            if !plan.rules.contains(&rule) {
                plan.rules.push(rule);
            }
        }
    }
    for rule in plan.rules.iter_mut().filter(|rule| rule.kind == RuleKind::AntiAffinity) {
        rule.hard.get_or_insert(is_hard);
    }
}
