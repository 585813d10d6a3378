//! Checks the current placement against the plan's rules.

use std::collections::BTreeSet;

use super::{Cluster, Dimension, HostIndex, Unit};

impl Cluster {
    /// Whether the current placement breaks an affinity rule, an anti-affinity rule or a list of
    /// possible owners.
    pub fn breaks_rules(&self) -> bool {
        let is_on_forbidden_host = |(unit, home): (&Unit, HostIndex)| {
            !self.is_allowed(&self.kind(unit.kind).running, home)
        };
        !self.apart.is_empty()
            || self.placed_units().any(is_on_forbidden_host)
            || self.violates_any_group(|group| self.is_hard(group))
    }

    /// Whether the VMs could not be started where they currently run. Either they break a rule, or
    /// they have grown into the memory that must stay free when a VM starts.
    pub fn violates_start_conditions(&self) -> bool {
        let mut free: Vec<i64> =
            self.hosts.iter().map(|host| host.capacity[Dimension::Memory]).collect();
        for (unit, home) in self.placed_units() {
            free[home] -= self.kind(unit.kind).running.demand[Dimension::Memory];
        }
        let mut hosts = self.hosts.iter().zip(free);
        self.breaks_rules()
            || hosts.any(|(host, free)| (-host.kept_free_at_start..0).contains(&free))
    }

    /// Whether the current placement violates any anti-affinity group, hard or soft.
    pub fn violates_anti_affinity(&self) -> bool {
        self.violates_any_group(|_| true)
    }

    /// Whether two members of a group selected by `applies` currently share a location.
    fn violates_any_group(&self, applies: impl Fn(u32) -> bool) -> bool {
        let mut occupied = BTreeSet::new();
        self.placed_units().any(|(unit, home)| {
            let mut groups = self.kind(unit.kind).running.exclusions.iter();
            groups.any(|group| {
                applies(*group) && !occupied.insert((self.group_location(*group, home), *group))
            })
        })
    }

    /// Each unit that runs on a host in service, with that host.
    fn placed_units(&self) -> impl Iterator<Item = (&Unit, HostIndex)> {
        self.units.iter().filter_map(|unit| Some((unit, unit.home?)))
    }
}
