//! Groups hosts into failure units: single hosts, fault domains or sites.

use headroom_model::base::Interner;
use headroom_model::model::{FailureUnit as Unit, HostState, Plan};
use headroom_model::settings::EffectivePolicy;

use super::{Cluster, FailureUnit, HostIndex};

impl Cluster {
    /// The failures to simulate: each host in service, and each fault domain or site if those can
    /// fail.
    pub fn single_failures(&self) -> impl Iterator<Item = FailureUnit> + '_ {
        let units = self.failure_units.iter();
        let domains = units.filter(|unit| unit.name.is_some()).cloned();
        domains.chain(self.hosts_in_service().map(FailureUnit::host))
    }

    /// All hosts of a failure unit, including those that are out of service.
    pub fn failing_with(&self, unit: &FailureUnit) -> Vec<HostIndex> {
        let location = |host| self.location_of(self.failure_unit, host);
        match unit.hosts.first().filter(|_| unit.name.is_some()) {
            Some(first) => {
                let hosts = self.host_indices();
                hosts.filter(|host| location(*host) == location(*first)).collect()
            }
            None => unit.hosts.clone(),
        }
    }
}

/// The failure units of the hosts in service, ordered by their first host.
pub(crate) fn failure_units(plan: &Plan, policy: &EffectivePolicy) -> Vec<FailureUnit> {
    failure_units_where(plan, policy, |state| state == HostState::InService)
}

/// The failure units of the hosts whose state satisfies `is_included`.
pub(super) fn failure_units_where(
    plan: &Plan,
    policy: &EffectivePolicy,
    is_included: impl Fn(HostState) -> bool,
) -> Vec<FailureUnit> {
    let mut units: Vec<FailureUnit> = Vec::new();
    let mut domains: Interner<String> = Interner::default();
    let mut unit_of_domain: Vec<usize> = Vec::new();
    let mut next_host = 0;
    for group in &plan.hosts {
        let hosts = (next_host..next_host + group.count).map(HostIndex);
        next_host += group.count;
        if !is_included(group.state) {
            continue;
        }
        let domain = group.fails_with(policy.failure_unit.value);
        let Some(domain) = domain else {
            units.extend(hosts.map(FailureUnit::host));
            continue;
        };
        let (domain_index, is_new) = domains.insert_full(domain.clone());
        if is_new {
            unit_of_domain.push(units.len());
            units.push(FailureUnit { name: Some(domain.clone()), hosts: Vec::new() });
        }
        units[unit_of_domain[domain_index]].hosts.extend(hosts);
    }
    units.retain(|unit| !unit.hosts.is_empty());
    units
}

/// For each host, an ID of its fault domain or site (as `unit` selects), or `None` if it has none.
pub(super) fn fault_domains(plan: &Plan, unit: Unit) -> Vec<Option<u32>> {
    let mut names: Interner<String> = Interner::default();
    let mut domains = Vec::new();
    for group in &plan.hosts {
        let domain = group.fails_with(unit).cloned().map(|name| names.insert_full(name).0 as u32);
        domains.extend(std::iter::repeat_n(domain, group.count as usize));
    }
    domains
}
