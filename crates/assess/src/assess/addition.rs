//! Tests whether a number of probe VMs can be added with no other change.
//!
//! If the placement is known, the placement search chooses their hosts, as it does in a what-if.
//! Otherwise they join the assumed even spread.

use super::checks::Check;
use super::checks::cpu::vcpus_and_cores;
use super::memory_target::exceeded_target;
use super::{Answers, Basis, TestedPlacement, assess_checks};
use crate::cluster::probe_vm;
use crate::edit::new_vms;
use crate::model::{CheckKind, Plan};
use crate::packing::budget;
use crate::scheduler::Simulator;
use crate::scheduler::search::Search;
use crate::settings::{EffectivePolicy, Effort};
use crate::units::CpuRatio;
use crate::units::Percent;
use crate::validate;

/// What keeps another VM from being added.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum HeadroomLimit {
    /// This check would not pass.
    Check(Check),
    /// This check would run out of steps, so the VM may fit.
    OverBudget(Check),
    /// The plan's memory target.
    MemoryTarget(Percent),
    /// The space for disks.
    DiskSpace,
}

/// The plan with more VMs of the probe size, which have no host.
pub fn with_probes(plan: &Plan, count: u32) -> Plan {
    let added = new_vms(plan, &[], probe_vm(plan, &EffectivePolicy::from_plan(plan)), count);
    let mut plan = plan.clone();
    plan.pin_cpu_load();
    plan.vms.reserve_exact(1);
    plan.vms.push(added);
    plan
}

/// Tests additions to one assessed plan.
pub(super) struct Addition<'a> {
    before: &'a Answers,
    /// The plan with the probe VMs as its last group.
    plan: Plan,
    effort: Effort,
    /// Whether the search for hosts gives up early.
    pub(super) is_brief: bool,
}

impl<'a> Addition<'a> {
    pub(super) fn new(plan: &Plan, before: &'a Answers, effort: Effort) -> Addition<'a> {
        Addition {
            before,
            plan: with_probes(plan, 1),
            effort: effort.to_decide(plan),
            is_brief: false,
        }
    }

    /// Removes the memory and CPU targets, and raises the vCPU-to-core target so that one VM meets it.
    fn remove_margins(&mut self) {
        let (vcpus, cores) = vcpus_and_cores(&self.plan, &self.before.cluster);
        let added = self.plan.vms.last().map_or(0, |vm| u64::from(vm.vcpus));
        let needed = CpuRatio::from_thousandths(((vcpus + added) * 1000).div_ceil(cores.max(1)));
        let policy = &mut self.plan.policy;
        (policy.target, policy.cpu_target) = (None, None);
        policy.vcpu_target = policy.vcpu_target.map(|target| target.max(needed));
    }

    fn set_count(&mut self, count: u32) {
        if let Some(group) = self.plan.vms.last_mut() {
            group.count = count;
        }
    }

    /// Whether this many VMs can be added.
    pub(super) fn fits(&mut self, count: u32) -> bool {
        self.set_count(count);
        let (after, _) = budget::separate(budget::limit(self.effort), || self.assess());
        after.is_some_and(|after| self.exceeded_limit(&after).is_none())
    }

    /// The limit that this many VMs exceed if they are spread evenly.
    pub(super) fn limit(&mut self, count: u32) -> Option<HeadroomLimit> {
        self.set_count(count);
        let (after, _) =
            budget::separate(budget::limit(self.effort), || assess_checks(&self.plan, self.effort));
        self.exceeded_limit(&after.answers?)
    }

    /// Runs all checks. Returns `None` if the search finds no hosts.
    fn assess(&self) -> Option<Answers> {
        let (plan, effort) = (&self.plan, self.effort);
        if !self.before.is_placement_known() {
            return assess_checks(plan, effort).answers;
        }
        let checked = validate::check(plan);
        let mut cluster = checked.cluster?;
        let simulator = Simulator::new(plan, &cluster);
        let search = Search::new(&simulator, &cluster, effort);
        let found = if self.is_brief { search.complete_briefly() } else { search.complete() }?;
        for (unit, host) in cluster.units.iter_mut().zip(&found.placement.0) {
            unit.home = *host;
            unit.vms.iter().for_each(|vm| cluster.vms[*vm].home = *host);
        }
        let tested = TestedPlacement {
            basis: Basis::Given,
            placement: found.placement,
            reason: None,
            audit_violation: None,
        };
        let mut after = Answers::untested(plan, simulator, cluster, tested, &checked.problems);
        after.findings.relocate(plan, &after.cluster);
        after.levels = vec![found.level];
        after.evaluate_checks_with(plan, Some(found.restart), effort);
        Some(after)
    }

    fn exceeded_limit(&self, after: &Answers) -> Option<HeadroomLimit> {
        if let Some(target) = exceeded_target(&self.plan, &after.cluster) {
            return Some(HeadroomLimit::MemoryTarget(target));
        }
        let (before, summary) = (self.before.summary(), after.summary());
        let is_limit = |check: &&Check| {
            matches!(check.kind, CheckKind::Capacity | CheckKind::Restart | CheckKind::Cpu)
                || before.state(check.kind).is_acceptable()
        };
        match summary.concerns().find(is_limit).cloned() {
            _ if !after.has_disk_space() => Some(HeadroomLimit::DiskSpace),
            Some(check) if after.is_over_budget() => Some(HeadroomLimit::OverBudget(check)),
            check => check.map(HeadroomLimit::Check),
        }
    }
}

impl Answers {
    /// Whether the cluster recovers, but no VM can be added without another change.
    #[doc(hidden)]
    pub fn is_full(&self) -> bool {
        self.findings.is_full
    }

    /// Records whether one more VM can be added, which distinguishes Safe from Tight.
    pub(super) fn check_one_more(&mut self, plan: &Plan, effort: Effort) {
        self.findings.is_full = false;
        // A longer search may still decide the capacity.
        let may_recover = self
            .summary()
            .concerns()
            .all(|check| check.kind == CheckKind::Capacity && self.is_over_budget());
        if !may_recover || self.cluster.vms.is_empty() {
            return;
        }
        let mut addition = Addition::new(plan, self, effort);
        // A cluster that has only reached the plan's own margins still has capacity.
        addition.remove_margins();
        // With every failure tested, an undecided capacity means that no arrangement was found.
        let tests_all_failures = self.summary().status.recovers()
            && self
                .capacity_in(&self.levels)
                .1
                .is_some_and(|level| level.sets <= addition.effort.sets);
        self.findings.is_full = !addition.fits(1)
            && match addition.limit(1) {
                Some(HeadroomLimit::OverBudget(check)) => {
                    check.kind == CheckKind::Capacity && tests_all_failures
                }
                _ => true,
            };
    }
}
