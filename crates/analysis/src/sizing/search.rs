//! Finds the fewest hosts for one cluster, by assessing plans with different host counts.
//!
//! The search starts at a lower bound from sums. Quorum and the restart check are not monotonic in the
//! host count, so it first tries consecutive counts, and only then doubles its step and bisects.

use std::collections::BTreeMap;

use super::demand::by_demand;
use super::errors::{impossible, named_vms, no_vms};
use super::limit::Limit;
use crate::assess::checks::CheckState;
use crate::assess::{Answers, assess_loss};
use crate::base::code;
use crate::base::problem::{Problem, Severity};
use crate::cluster::Cluster;
use crate::cluster::sizing::host_room;
use crate::model::bounds::MAX_HOSTS;
use crate::model::{CheckKind, Plan, Scheduler, schedulers_of};
use crate::settings::{Effort, PolicyInForce};
use crate::units::Memory;
use crate::validate::{self, supported_hosts};

/// The consecutive host counts that are tried before the step doubles.
const LINEAR_STEPS: u32 = 6;

/// A cluster that passes every check.
pub(super) struct Found {
    pub plan: Plan,
    pub answers: Answers,
    /// Why one host fewer does not pass.
    pub limit: Limit,
}

/// Why there is no cluster.
pub(super) enum NotFound {
    /// Even the most hosts that the platform supports do not pass.
    AtMostHosts(Limit),
    /// The plan has an error, or a VM is too large.
    Problem(Problem),
}

/// One assessed host count.
struct Trial {
    plan: Plan,
    answers: Answers,
    passes: bool,
}

/// The most hosts in one cluster of a plan.
pub(super) fn max_hosts(plan: &Plan) -> u32 {
    supported_hosts(plan)
        .value
        .unwrap_or(u32::MAX)
        .min(MAX_HOSTS as u32)
}

/// The cluster of a plan with one host. It is an error if a VM does not fit on that host.
pub(super) fn single_host(plan: &Plan) -> Result<Cluster, Problem> {
    let checked = validate::check(plan);
    let mut problems = checked.problems.into_iter();
    let is_fatal = |one: &Problem| {
        one.severity == Severity::Error
            || matches!(one.code.0, code::HOST_CORE_LIMIT..=code::VM_MEMORY_LIMIT)
    };
    let (Some(cluster), None) = (checked.cluster, problems.clone().find(is_fatal)) else {
        let problem = problems.find(is_fatal).unwrap_or_else(no_vms);
        return Err(Problem {
            severity: Severity::Error,
            ..problem
        });
    };
    let (Some(host), Some(group)) = (cluster.host_indices().next(), plan.hosts.first()) else {
        return Err(no_vms());
    };
    let too_large = cluster.unit_indices().filter(|unit| {
        let claim = &cluster.kind_of(*unit).most;
        !claim.demand.fits(&cluster.host(host).capacity)
    });
    let too_wide = cluster
        .vms
        .iter()
        .filter(|vm| plan.vms[vm.group].vcpus > cluster.host(host).most_vcpus);
    let mut groups: Vec<usize> = too_large
        .flat_map(|unit| {
            cluster
                .unit(unit)
                .vms
                .iter()
                .map(|vm| cluster.vms[*vm].group)
        })
        .chain(too_wide.map(|vm| vm.group))
        .collect();
    groups.sort_unstable();
    groups.dedup();
    if groups.is_empty() {
        return Ok(cluster);
    }
    let vms = || groups.iter().map(|group| &plan.vms[*group]);
    let names = named_vms(
        vms().map(|vm| vm.name.as_str()).collect(),
        vms().map(|vm| u64::from(vm.count)).sum(),
    );
    let usable = host_room(plan, &PolicyInForce::of(plan), group).usable;
    let memory = vms()
        .map(|vm| vm.memory.assigned())
        .max()
        .unwrap_or(Memory::ZERO);
    let vcpus = vms().map(|vm| vm.vcpus).max().unwrap_or_default();
    Err(impossible(
        format!(
            "A host of {} and {} cores is too small for {names}, of up to {memory} and {vcpus} vCPUs. On {}, it has {usable} for VMs.",
            group.memory,
            group.cores,
            plan.platform_facts().name
        ),
        "Choose a larger host model. VMs in one affinity rule need one host together.",
    ))
}

/// A host count below which the sums of demand cannot fit. `cluster` has one host.
pub(super) fn lower_bound(plan: &Plan, cluster: &Cluster) -> u32 {
    let bounds = by_demand(plan, cluster).into_iter().map(|(_, hosts)| hosts);
    let bound = bounds.fold(u64::from(cluster.failures) + 1, u64::max);
    u32::try_from(bound).unwrap_or(u32::MAX)
}

/// The fewest hosts for a plan that has one host of the model.
pub(super) fn fewest_hosts(plan: &Plan, effort: Effort) -> Result<Found, NotFound> {
    let cluster = single_host(plan).map_err(NotFound::Problem)?;
    let most = max_hosts(plan);
    let mut search = Search {
        plan,
        effort,
        trials: BTreeMap::new(),
    };
    let first = lower_bound(plan, &cluster).min(most);
    let (mut failing, mut hosts) = (first - 1, first);
    while !search.passes(hosts)? {
        if hosts >= most {
            return Err(NotFound::AtMostHosts(search.limit(hosts)?));
        }
        let step = (hosts - first).saturating_sub(LINEAR_STEPS).max(1);
        (failing, hosts) = (hosts, (hosts + step).min(most));
    }
    while hosts - failing > 1 {
        let middle = failing + (hosts - failing) / 2;
        if search.passes(middle)? {
            hosts = middle;
        } else {
            failing = middle;
        }
    }
    let limit = search.limit(hosts - 1)?;
    let Trial { plan, answers, .. } = search.take(hosts)?;
    Ok(Found {
        plan,
        answers,
        limit,
    })
}

struct Search<'a> {
    plan: &'a Plan,
    effort: Effort,
    trials: BTreeMap<u32, Trial>,
}

impl Search<'_> {
    fn passes(&mut self, hosts: u32) -> Result<bool, NotFound> {
        let trial = self.take(hosts)?;
        let passes = trial.passes;
        self.trials.insert(hosts, trial);
        Ok(passes)
    }

    fn limit(&mut self, hosts: u32) -> Result<Limit, NotFound> {
        let failures = PolicyInForce::of(self.plan).tolerate.value;
        if hosts <= failures {
            return Ok(Limit::minimum(hosts, failures));
        }
        let trial = self.take(hosts)?;
        Ok(Limit::new(&trial.plan, &trial.answers))
    }

    /// The trial of a host count. If only the restart check objects, other scheduler modes are tried.
    fn take(&mut self, hosts: u32) -> Result<Trial, NotFound> {
        if let Some(known) = self.trials.remove(&hosts) {
            return Ok(known);
        }
        let own = self.assess(hosts, self.plan.policy.scheduler)?;
        let summary = own.answers.summary();
        let is_restart_only = summary
            .concerns()
            .all(|check| check.kind == CheckKind::Restart);
        if own.passes || !is_restart_only || self.plan.policy.scheduler.is_some() {
            return Ok(own);
        }
        // These modes account for the size of VMs.
        let modes = [
            Scheduler::ProxmoxStatic,
            Scheduler::PacemakerUtilization,
            Scheduler::PacemakerBalanced,
        ];
        let available = schedulers_of(self.plan.platform);
        for mode in modes.into_iter().filter(|mode| available.contains(mode)) {
            let other = self.assess(hosts, Some(mode))?;
            if other.passes {
                return Ok(other);
            }
        }
        Ok(own)
    }

    fn assess(&self, hosts: u32, scheduler: Option<Scheduler>) -> Result<Trial, NotFound> {
        let mut plan = self.plan.clone();
        plan.policy.scheduler = scheduler;
        plan.hosts.iter_mut().for_each(|group| group.count = hosts);
        let failures = PolicyInForce::of(&plan).tolerate.value;
        let full = Effort {
            tries: 0,
            counts: false,
            ..self.effort
        };
        let mut answers = None;
        for effort in [full.to_decide(&plan), full] {
            let assessment = assess_loss(&plan, failures, effort);
            let problem = assessment.problems.into_iter().next();
            let problem = || NotFound::Problem(problem.unwrap_or_else(no_vms));
            let found = assessment.answers.ok_or_else(problem)?;
            let is_open = found.is_provisional()
                || found.summary().state(CheckKind::Capacity) == CheckState::Unconfirmed;
            answers = Some(found);
            if !is_open {
                break;
            }
        }
        let answers = answers.ok_or_else(|| NotFound::Problem(no_vms()))?;
        let passes = answers.summary().concerns().next().is_none();
        Ok(Trial {
            plan,
            answers,
            passes,
        })
    }
}
