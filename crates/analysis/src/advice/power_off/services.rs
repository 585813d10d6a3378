//! Expresses redundant services as soft anti-affinity rules, so that their nodes stay on separate
//! hosts when hosts are powered off.

use headroom_model::edit::names::single_vms;
use headroom_model::model::{FailureUnit, PlacementRule, Plan, RuleKind};
use headroom_model::settings::service::has_node_failover;

/// Starts the name of each added rule. The name of the service follows.
const PREFIX: &str = "(service) ";

/// The plan with a soft anti-affinity rule for each service with redundant nodes. It has the same
/// VMs in the same order, but a group is split if only some of its members are in a service.
pub(super) fn with_rules(plan: &Plan) -> Plan {
    let mut changed = plan.clone();
    changed.vms.clear();
    for group in &plan.vms {
        let members: Vec<Vec<u32>> =
            plan.services.iter().map(|service| service.members(group)).collect();
        let rules_of = |member: u32| {
            let services = plan.services.iter().zip(&members);
            let memberships = services.filter(move |(service, nodes)| {
                has_node_failover(service) && nodes.binary_search(&member).is_ok()
            });
            memberships.map(|(service, _)| format!("{PREFIX}{}", service.name))
        };
        if (1..group.count).all(|member| rules_of(member).eq(rules_of(0))) {
            let mut group = group.clone();
            group.rules.extend(rules_of(0));
            changed.vms.push(group);
            continue;
        }
        // The members need different rules, so split the group and list them by name in their
        // services.
        for (member, mut vm) in (0..).zip(single_vms(group)) {
            vm.rules.extend(rules_of(member));
            let services = changed.services.iter_mut().zip(&members);
            for (service, _) in services.filter(|(_, nodes)| nodes.binary_search(&member).is_ok()) {
                service.vms.retain(|name| *name != vm.name && (member > 0 || *name != group.name));
                service.vms.push(vm.name.clone());
            }
            changed.vms.push(vm);
        }
    }
    for service in plan.services.iter().filter(|service| has_node_failover(service)) {
        let name = format!("{PREFIX}{}", service.name);
        if changed.rules.iter().all(|rule| rule.name != name) {
            changed.rules.push(PlacementRule {
                name,
                kind: RuleKind::AntiAffinity,
                hard: Some(false),
                by: FailureUnit::Host,
            });
        }
    }
    changed
}

/// The service that a rule was added for.
pub(super) fn service_of(rule: &str) -> Option<&str> {
    rule.strip_prefix(PREFIX)
}
