//! The new hosts that a fix proposes.

use std::collections::BTreeSet;

use headroom_model::base::sorting::inserted;
use headroom_model::model::{FailureUnit, HostGroup, HostState, Plan};
use headroom_model::settings::EffectivePolicy;
use headroom_solver::validate::max_hosts;

use super::super::change::{with_hosts, with_hosts_in};

/// A purchase of identical hosts.
#[derive(Debug, Clone, PartialEq)]
pub struct HostPurchase {
    /// The template for the new hosts.
    pub like: HostGroup,
    /// The number of hosts.
    pub count: u32,
    /// Whether `domains` names fault domains or sites.
    pub unit: FailureUnit,
    /// The number of hosts for each domain. Empty if hosts fail independently.
    pub domains: Vec<(String, u32)>,
}

impl HostPurchase {
    /// The purchases of one model that the platform supports, the smallest first. If sites or fault
    /// domains fail, each gets the same number of hosts, up to `limit`.
    pub(super) fn candidates(plan: &Plan, model: &HostGroup, limit: u32) -> Vec<HostPurchase> {
        let unit = EffectivePolicy::from_plan(plan).failure_unit.value;
        let in_service = plan
            .hosts
            .iter()
            .filter(|host| host.state == HostState::InService && unit != FailureUnit::Host);
        let domains: BTreeSet<String> = inserted(in_service.filter_map(|host| match unit {
            FailureUnit::Site => host.site.clone(),
            _ => host.fault_domain.clone(),
        }));
        let purchases = (1..=limit).map(|per_domain| HostPurchase {
            like: model.clone(),
            count: per_domain * domains.len().max(1) as u32,
            unit,
            domains: domains.iter().map(|name| (name.clone(), per_domain)).collect(),
        });
        let most = max_hosts(plan).map_or(u64::MAX, u64::from);
        purchases.take_while(|bought| plan.host_count() + bought.hosts() <= most).collect()
    }

    /// The total number of hosts.
    pub fn hosts(&self) -> u64 {
        // The counts per domain take precedence over `count`.
        match self.domains.as_slice() {
            [] => self.count.into(),
            domains => domains.iter().map(|(_, count)| u64::from(*count)).sum(),
        }
    }

    /// The plan with these hosts.
    pub fn added_to(&self, plan: &Plan) -> Plan {
        match self.domains.as_slice() {
            [] => with_hosts(plan, &self.like, self.count),
            domains => with_hosts_in(plan, &self.like, self.unit, domains),
        }
    }
}
