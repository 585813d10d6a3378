//! The new hosts that a fix proposes.

use headroom_model::model::{FailureUnit, HostGroup, Plan};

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
