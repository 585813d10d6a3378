//! What the result of an action depends on: facts that the input cannot show, and VMs that may
//! stay down with their hosts.

use super::action::Action;
use super::fix::{Assumption, Binding, Fix, Role};

/// The condition under which a cluster recovers. It has at least one assumption, tie or version.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Condition {
    assumptions: Vec<Assumption>,
    ties: Vec<(Tie, Vec<String>)>,
    version: Option<&'static str>,
    hosts: usize,
}

/// What keeps some VMs from restarting on another host.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Tie {
    /// The anti-affinity rule with this name leaves no host for them.
    AntiAffinity(String),
    /// They need their own hosts.
    Host(Binding),
}

impl Condition {
    /// Whether it gives up the restart of some VMs.
    pub fn gives_up(&self) -> bool {
        !self.ties.is_empty()
    }

    /// The good cases that it assumes.
    pub fn assumptions(&self) -> &[Assumption] {
        &self.assumptions
    }

    /// Each tie, with the names of its VMs.
    pub fn ties(&self) -> &[(Tie, Vec<String>)] {
        &self.ties
    }

    /// The earliest release with which the fix works, if the plan does not show that the cluster has it.
    pub fn version(&self) -> Option<&str> {
        self.version
    }

    /// The number of hosts in service.
    pub fn hosts(&self) -> usize {
        self.hosts
    }

    /// The names of the VMs that may stay down.
    pub fn tied_vms(&self) -> Vec<&str> {
        self.ties.iter().flat_map(|(_, vms)| vms).map(String::as_str).collect()
    }
}

impl Fix {
    /// Whether it is a part of a condition, and repairs nothing.
    pub fn is_condition(&self) -> bool {
        self.assumption().is_some() || self.tie().is_some() || self.version().is_some()
    }

    /// Whether it changes only the plan, and so is no step for the real cluster.
    pub fn edits_only_plan(&self) -> bool {
        self.role() != Role::Work
    }

    fn version(&self) -> Option<&'static str> {
        match self {
            Fix::ConfirmVersion(release) => Some(*release),
            _ => None,
        }
    }

    fn tie(&self) -> Option<(Tie, Vec<String>)> {
        match self {
            Fix::LeaveDown { rule, vms } => Some((Tie::AntiAffinity(rule.clone()), vms.clone())),
            Fix::LeaveBoundDown { binding, vms } => Some((Tie::Host(*binding), vms.clone())),
            _ => None,
        }
    }
}

impl Action {
    /// What its result depends on, if anything.
    pub fn condition(&self) -> Option<Condition> {
        let mut assumptions = Vec::new();
        for assumption in self.fixes().filter_map(Fix::assumption) {
            if !assumptions.contains(&assumption) {
                assumptions.push(assumption);
            }
        }
        let ties: Vec<_> = self.fixes().filter_map(Fix::tie).collect();
        let hosts = self.then.assessment.cluster.hosts_in_service().count();
        let version = self.fixes().find_map(Fix::version);
        let has_condition = self.fixes().any(Fix::is_condition);
        has_condition.then_some(Condition { assumptions, ties, version, hosts })
    }
}
