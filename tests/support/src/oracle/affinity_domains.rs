//! Ranks the domains (fault domains or sites) in which the oracle's affinity group could run.

use std::cmp::Reverse;

use headroom_model::model::HostState;

use super::case::Case;

impl Case {
    /// The hosts of each domain that the affinity group could share, in order of preference.
    ///
    /// The domain that currently runs the most members comes first. Next are the domains in which
    /// every member has an allowed host, and then the rest. Both are sorted by decreasing memory
    /// capacity.
    pub(super) fn ranked_affinity_domains(&self) -> Vec<Vec<usize>> {
        let is_up = |host: &usize| self.hosts[*host].state == HostState::InService;
        // A host without a domain forms its own.
        let domain_hosts = |host: usize| -> Vec<usize> {
            let domain = self.hosts[host].domain_at(self.affinity_by);
            let is_in_domain = |other: &usize| {
                *other == host
                    || domain.is_some() && self.hosts[*other].domain_at(self.affinity_by) == domain
            };
            (0..self.hosts.len()).filter(is_in_domain).collect()
        };
        let members = self.vms.iter().filter(|vm| vm.affinity.is_some());
        let members = members.filter(|vm| !vm.stopped || self.count_stopped);
        let current_hosts: Vec<usize> =
            members.clone().filter_map(|vm| vm.current_host).filter(is_up).collect();
        let capacity = |hosts: &[usize]| -> u64 {
            hosts
                .iter()
                .filter(|host| is_up(host))
                .map(|host| self.memory_capacity(&self.hosts[*host]))
                .sum()
        };
        let member_count =
            |hosts: &[usize]| current_hosts.iter().filter(|host| hosts.contains(host)).count();
        let mut domains: Vec<Vec<usize>> =
            (0..self.hosts.len()).filter(is_up).map(domain_hosts).collect();
        domains.sort_by_key(|hosts| (Reverse(capacity(hosts)), hosts[0]));
        domains.dedup();
        // On a tie, prefer the domain that comes first in the plan.
        let rank = |hosts: &&Vec<usize>| (member_count(hosts), Reverse(hosts[0]));
        let occupied = domains.iter().filter(|hosts| member_count(hosts) > 0);
        let current_domain = occupied.max_by_key(rank).cloned();
        // The sort is stable, so capacity remains the secondary key.
        let allows_all_members = |hosts: &Vec<usize>| {
            let mut owners = members.clone().filter_map(|vm| vm.allowed.as_ref());
            owners.all(|owners| owners.iter().any(|host| hosts.contains(host)))
        };
        domains.sort_by_key(|hosts| !allows_all_members(hosts));
        if let Some(current_domain) = current_domain {
            domains.retain(|hosts| *hosts != current_domain);
            domains.insert(0, current_domain);
        }
        domains
    }
}
