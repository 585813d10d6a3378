//! The least hardware for a cluster that has no second plan.
//!
//! It tests the candidates of the advice. New hosts are enough if the cluster passes with them, as
//! it is or after a free fix.
//!
//! Invariant: with either purchase, the capacity and restart checks are acceptable, the measured CPU
//! load and any entered ratio fit, and quorum and the copies of data survive. Nothing is bought for
//! the default vCPU-to-core ratio, which is an assumption. Disk space is not bought.

use headroom_assess::assess::Answers;
use headroom_assess::assess::checks::cpu::{exceeds_default_ratio, lacks_cores};
use headroom_assess::assess::checks::{CheckState, SummaryStatus};
use headroom_model::model::{CheckKind, HostGroup, Plan, Scheduler};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::packing::budget;

use super::Overview;
use crate::advice::fixes::hardware::{least_memory, purchases_of};
use crate::advice::fixes::{Action, Fix, HostPurchase, Step, Tie};
use crate::advice::host_classes::{host_classes, most_common_host};
use crate::advice::recommendation::Assessed;
use crate::analysis::Analysis;
use crate::capacity::memory_sum::MemorySum;
use crate::sizing::first_passing;

/// The most hosts that are proposed.
const MAX_HOSTS: u32 = 64;

/// The most host models that are tried in addition to the most common one.
const MAX_OTHER_MODELS: usize = 7;

/// The most searches for a free fix, for each host model.
const MAX_FIX_SEARCHES: u32 = 6;

/// More memory and more hosts, as alternatives. It has at least one of them.
#[derive(Debug, Clone, PartialEq)]
pub struct SmallestPurchase {
    memory: Option<Memory>,
    upgraded_hosts: Option<Vec<String>>,
    hosts: Option<HostPurchase>,
    needs: Needs,
    /// Whether the default vCPU-to-core ratio stays exceeded with the memory.
    memory_assumes_cpu: bool,
}

/// What new hosts need to be enough.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
struct Needs {
    moves: bool,
    /// Another scheduler mode.
    scheduler: Option<Scheduler>,
    /// Any other free change, such as a higher restart priority.
    other_changes: bool,
    witness: bool,
    /// One host fewer was rejected without a search for a free fix.
    is_upper_bound: bool,
    /// The default vCPU-to-core ratio stays exceeded.
    enough_cpu: bool,
}

impl SmallestPurchase {
    /// The memory to add to each upgraded host. `None` if doubling it is not enough.
    pub fn memory_per_host(&self) -> Option<Memory> {
        self.memory
    }

    /// The names of the hosts that get the memory, if the others need none.
    pub fn upgraded_hosts(&self) -> Option<&[String]> {
        self.upgraded_hosts.as_deref()
    }

    /// The number of hosts to add, and their model, which the cluster already has.
    pub fn hosts(&self) -> Option<(u32, &HostGroup)> {
        self.hosts.as_ref().map(|hosts| (hosts.count, &hosts.like))
    }

    /// The same with their locations.
    #[doc(hidden)]
    pub fn host_purchase(&self) -> Option<&HostPurchase> {
        self.hosts.as_ref()
    }

    /// Whether those hosts are enough only with a planned placement.
    pub fn needs_moves(&self) -> bool {
        self.needs.moves
    }

    /// The scheduler mode that those hosts need, if it differs from the plan's.
    pub fn needs_scheduler(&self) -> Option<Scheduler> {
        self.needs.scheduler
    }

    /// Whether those hosts need another free change, which the second plan with them names.
    pub fn needs_other_changes(&self) -> bool {
        self.needs.other_changes
    }

    /// Whether it is undecided if fewer hosts are enough.
    pub fn is_upper_bound(&self) -> bool {
        self.needs.is_upper_bound
    }

    /// Whether those hosts keep quorum only with a witness that the plan does not name.
    pub fn needs_witness(&self) -> bool {
        self.needs.witness
    }

    /// Whether the assumed limit of vCPUs per core stays exceeded with the additional memory.
    pub fn memory_assumes_enough_cpu(&self) -> bool {
        self.memory_assumes_cpu
    }

    /// The same with the additional hosts.
    pub fn hosts_assume_enough_cpu(&self) -> bool {
        self.needs.enough_cpu
    }
}

impl<'a> Overview<'a> {
    /// The least hardware found with which the VMs fit, after any [free steps](Overview::free_steps).
    /// `None` if the cluster recovers, has a second plan, or may lack a part of its inventory.
    pub fn smallest_purchase(self) -> Option<&'a SmallestPurchase> {
        let is_needed = self.status() <= SummaryStatus::Unconfirmed
            && self.second_plan().is_none()
            && !self.may_lack_inventory();
        if !is_needed {
            return None;
        }
        let (plan, answers) = match self.steps_before_purchase() {
            Some(steps) => (&steps.plan, &steps.then.answers),
            None => (self.plan(), self.answers),
        };
        if passes(plan, answers) {
            return None;
        }
        let find = || find(plan, answers, self.analysis.effort);
        self.analysis.results.smallest_purchase.get_or_init(find).as_ref()
    }

    /// The free steps, unless they place VMs that have no host, which new hardware would change again.
    #[doc(hidden)]
    pub fn steps_before_purchase(self) -> Option<&'a Action> {
        self.free_steps().filter(|steps| !steps.moves_vms() || self.answers.is_placement_known())
    }

    /// Whether the disks do not fit, which no [`SmallestPurchase`] covers.
    #[doc(hidden)]
    pub fn lacks_disk_space(self) -> bool {
        lacks_disk_space(self.answers)
    }
}

fn find(plan: &Plan, answers: &Answers, effort: Effort) -> Option<SmallestPurchase> {
    let brief = effort.to_decide(plan);
    let is_enough = |proposed: &Plan| {
        let result = Assessed::quick(proposed, Vec::new(), brief);
        result.is_ok_and(|result| passes(proposed, result.answers()))
    };
    let limit = budget::limit(brief);
    let (upgrade, _) = budget::separate(limit, || least_memory(plan, is_enough));
    let memory = upgrade.as_ref().map(|upgrade| upgrade.added);
    let upgraded_hosts = upgrade.and_then(|upgrade| upgrade.host_names(plan));
    let (hosts, needs) = budget::separate(limit, || fewest_hosts(plan, effort)).0.unzip();
    let needs = needs.unwrap_or_default();
    (memory.is_some() || hosts.is_some()).then_some(SmallestPurchase {
        memory,
        upgraded_hosts,
        hosts,
        needs,
        memory_assumes_cpu: memory.is_some() && exceeds_default_ratio(plan, &answers.cluster),
    })
}

/// The purchase, and what else it needs. As in the advice, the fewest hosts win, and then the smallest.
fn fewest_hosts(plan: &Plan, effort: Effort) -> Option<(HostPurchase, Needs)> {
    let common = most_common_host(plan)?;
    let others = host_classes(plan).into_iter().filter(|model| *model != common);
    let mut best = fewest_of(plan, common.clone(), MAX_HOSTS, effort)?;
    for model in others.take(MAX_OTHER_MODELS) {
        let is_smaller = (model.memory, model.cores) < (best.0.like.memory, best.0.like.cores);
        let found = fewest_of(plan, model, best.0.count - u32::from(!is_smaller), effort);
        best = found.filter(|found| found.0.size() < best.0.size()).unwrap_or(best);
    }
    Some(best)
}

/// The same for one model, with up to `limit` hosts.
fn fewest_of(
    plan: &Plan,
    model: HostGroup,
    limit: u32,
    effort: Effort,
) -> Option<(HostPurchase, Needs)> {
    let mut candidates = Vec::from_iter(purchases_of(plan, model, limit));
    let last = candidates.len().checked_sub(1)? as u32;
    let (mut needs, mut searches, mut unsearched) = (Needs::default(), 0, Vec::new());
    let brief = effort.to_decide(plan);
    // The last candidate that passes is the result.
    let position = first_passing(0, last, |position| {
        let mut proposed = plan.clone();
        Step::Buy(candidates[position as usize].clone()).apply(&mut proposed);
        let Ok(result) = Assessed::quick(&proposed, Vec::new(), brief) else { return false };
        let answers = result.answers();
        let as_is = Needs::new(&proposed, answers);
        let found = if passes(&proposed, answers) {
            Some(as_is)
        } else if MemorySum::new(answers).shortfall().is_some()
            || lacks_cores(&proposed, &answers.cluster)
        {
            None
        } else if has_passing_placement(result, brief) {
            Some(Needs { moves: true, ..as_is })
        } else if searches < MAX_FIX_SEARCHES {
            searches += 1;
            after_free_fix(&proposed, effort)
        } else {
            unsearched.push(position + 1);
            None
        };
        needs = found.unwrap_or(needs);
        found.is_some()
    })?;
    needs.is_upper_bound = unsearched.contains(&position);
    Some((candidates.swap_remove(position as usize).pop()?, needs))
}

impl Needs {
    /// What a plan assumes as it is.
    fn new(plan: &Plan, answers: &Answers) -> Needs {
        let assumes_quorum = answers.summary().state(CheckKind::Quorum) == CheckState::Assumed;
        Needs {
            witness: assumes_quorum && !plan.assumes_two_node(),
            enough_cpu: exceeds_default_ratio(plan, &answers.cluster),
            ..Needs::default()
        }
    }
}

/// The free changes with which a plan passes. Only a VM that needs its own host may stay down.
fn after_free_fix(plan: &Plan, effort: Effort) -> Option<Needs> {
    let analysis = Analysis::new(plan, effort);
    let overview = analysis.overview()?;
    let fix = overview.second_plan().map(|second| second.fix()).or(overview.free_steps())?;
    let gives_up_rule = fix.condition().is_some_and(|condition| {
        condition.ties().iter().any(|(tie, _)| matches!(tie, Tie::AntiAffinity(_)))
    });
    let is_named = |part: &Fix| part.is_condition() || matches!(part, Fix::SetScheduler(_));
    let scheduler = fix.plan.policy.scheduler;
    (passes(&fix.plan, &fix.then.answers) && !gives_up_rule).then(|| Needs {
        moves: fix.moves_vms(),
        scheduler: scheduler.filter(|_| scheduler != plan.policy.scheduler),
        other_changes: !fix.fixes.iter().all(is_named)
            || fix.steps.iter().any(|step| !matches!(step, Step::Move(_))),
        ..Needs::new(plan, overview.answers())
    })
}

/// Whether an assessment without the hosts of the movable VMs proposes a placement that passes.
fn has_passing_placement(tested: Assessed, effort: Effort) -> bool {
    let Assessed { mut plan, answers, .. } = tested;
    if !passes_totals(&plan, &answers) {
        return false;
    }
    for vm in plan.vms.iter_mut().filter(|vm| !vm.is_bound()) {
        vm.current_hosts.clear();
    }
    Assessed::new(&plan, Vec::new(), effort).is_ok_and(|result| result.answers().placement_passes())
}

fn passes(plan: &Plan, answers: &Answers) -> bool {
    let summary = answers.summary();
    summary.state(CheckKind::Capacity).is_acceptable()
        && summary.state(CheckKind::Restart).is_acceptable()
        && passes_totals(plan, answers)
}

/// The checks that do not depend on the placement.
fn passes_totals(plan: &Plan, answers: &Answers) -> bool {
    let summary = answers.summary();
    let fails = |check| summary.state(check) == CheckState::Fail;
    let lacks_copies = plan.storage_kind().is_on_hosts()
        && fails(CheckKind::Storage)
        && !lacks_disk_space(answers);
    !fails(CheckKind::Cpu)
        && !lacks_cores(plan, &answers.cluster)
        && answers.cluster.exceeded_limit().is_none()
        && !fails(CheckKind::Quorum)
        && !lacks_copies
}

fn lacks_disk_space(answers: &Answers) -> bool {
    let mut pools = answers.ground.data.iter().flat_map(|storage| &storage.pools);
    answers.cluster.disk_shortfall().is_some()
        || pools.any(|pool| pool.max_capacity().is_some_and(|space| pool.storage.used > space))
}
