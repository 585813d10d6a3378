//! Checks changes to a cluster before they are made.
//!
//! Size changes apply first. Then hosts fail, and the platform restarts the VMs that it can. Then
//! VMs move or are started, and new ones are created last.
//!
//! Invariant: searches only propose placements. The answer comes from assessing the resulting plan.
//!
//! A *departure* takes a host out of service by draining, retiring, failing or powering it off. The
//! *exact plan* has only the requested changes, while a *proposal* adds the placement and moves
//! that they need. *Baseline* refers to the cluster without any further failure.

pub mod locations;
mod relocate;
pub mod step_times;

use crate::advice::change::{is_in_service, move_to, placed};
use crate::advice::judge::assess_current;
use crate::advice::moves::{Move, MoveMethod, MoveTime, Moves};
use crate::advice::recommendation::answers_or_error;
use crate::advice::recommendation::edit::{Departure, EditedPlan, remove_host, set_state};
pub use crate::advice::recommendation::{Assignment, Change};
use crate::assess::checks::{Check, CheckState, Summary};
use crate::assess::{Answers, Basis, assess_failures};
use crate::base::problem::Problem;
use crate::base::sorting::sort_by_key;
use crate::cluster::{HostIndex, VmIndex};
use crate::model::{CheckKind, HostState, Plan};
use crate::packing::budget;
use crate::settings::Effort;
use crate::survival::Verdict;
use relocate::{Proposal, ProposalError};

/// The result of some changes.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct WhatIf {
    /// The reason that the changes cannot be made, or `None` if they can.
    pub obstacle: Option<Obstacle>,
    /// The assessment of the unchanged plan.
    pub before: Answers,
    /// The changed plan.
    pub plan: Plan,
    /// Its assessment.
    pub after: Answers,
    /// The verdict while the drained hosts reboot, if any are drained.
    pub during_reboot: Option<Summary>,
    /// The check that fails as soon as the drained hosts reboot, without any further failure.
    pub reboot_obstacle: Option<Check>,
    /// The VMs that the platform restarts or moves after the failures, each with its host.
    pub restarted: Vec<(String, String)>,
    /// The new VMs, each with its host.
    pub added: Vec<(String, String)>,
    /// Running VMs that cannot leave a drained host, and so must be shut down.
    pub shut_down: Vec<String>,
    /// Stopped VMs on a retired host. They have no host in the changed plan.
    pub left_behind: Vec<String>,
    /// The moves and starts that the administrator must perform, if any.
    pub steps: Option<Steps>,
}

/// Why changes cannot be made.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Obstacle {
    /// After the changes, this check fails without any further failure.
    Check(Check),
    /// After the changes, these VMs cannot run on any host.
    LostVms(Vec<String>),
    /// No order of moves was found that keeps every host within its capacity and rules.
    NoMoves,
    /// The search ran out of steps, so the changes may still be possible.
    OverBudget,
}

/// The moves and starts that some changes need.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Steps {
    /// The plan before the steps.
    pub plan: Plan,
    /// Its assessment, whose cluster the moves refer to.
    pub answers: Answers,
    /// The steps in their order.
    pub moves: Moves,
    /// Whether they move VMs that the changes do not concern.
    pub moves_others: bool,
    /// Whether they may rely on capacity that other changes add or free.
    pub follow_other_changes: bool,
}

impl WhatIf {
    /// Whether every VM can run after the changes. The cluster may then tolerate fewer failures.
    pub fn is_possible(&self) -> bool {
        self.obstacle.is_none()
    }

    /// Whether the plan specifies the host of every VM. Otherwise the steps start from an assumed placement.
    pub fn is_placement_known(&self) -> bool {
        is_placement_known(&self.before)
    }

    /// Assesses the changed plan with the drained hosts off, and records the result.
    fn check_reboot(&mut self, drained: &[&String], effort: Effort) -> Result<(), Problem> {
        let mut rebooting = self.plan.clone();
        set_state(&mut rebooting, drained, HostState::Offline);
        let answers = answers_or_error(assess_current(&rebooting, effort))?;
        let is_quorum_or_storage =
            |check: &Check| matches!(check.kind, CheckKind::Quorum | CheckKind::Storage);
        self.reboot_obstacle = baseline_failed_checks(&rebooting, &answers, effort)
            .into_iter()
            .find(is_quorum_or_storage);
        self.during_reboot = Some(answers.summary());
        Ok(())
    }

    /// The result of changes that leave no host in service.
    fn all_vms_lost(before: Answers, plan: &Plan) -> WhatIf {
        let vms = before.cluster.units.iter().flat_map(|unit| &unit.vms);
        let obstacle = Obstacle::LostVms(vms.map(|vm| before.cluster.vm_name(*vm)).collect());
        WhatIf::without_steps(before.clone(), plan.clone(), before, Some(obstacle))
    }

    /// A result in which no VM moves.
    fn without_steps(
        before: Answers,
        plan: Plan,
        after: Answers,
        obstacle: Option<Obstacle>,
    ) -> WhatIf {
        WhatIf {
            obstacle,
            before,
            plan,
            after,
            during_reboot: None,
            reboot_obstacle: None,
            restarted: Vec::new(),
            added: Vec::new(),
            shut_down: Vec::new(),
            left_behind: Vec::new(),
            steps: None,
        }
    }
}

fn is_placement_known(answers: &Answers) -> bool {
    answers.basis != Basis::Planned
        && answers
            .cluster
            .units
            .iter()
            .all(|unit| unit.current_host().is_some())
}

/// Applies changes to a copy of a plan, and runs all checks on the result.
///
/// ```
/// use headroom::what_if::{Change, what_if};
/// # use headroom::{Effort, HostGroup, Memory, Plan, PlatformId, VmGroup};
/// let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
/// plan.hosts.push(HostGroup { count: 4, ..HostGroup::new("node1", Memory::from_gib(64), 16) });
/// plan.vms.push(VmGroup { count: 8, ..VmGroup::new("vm1", Memory::from_gib(8), 2) });
/// let result = what_if(&plan, &[Change::Retire { host: "node4".into() }], Effort::THOROUGH)?;
/// assert!(result.is_possible() && result.after.summary().status.recovers());
/// # Ok::<(), headroom::Problem>(())
/// ```
///
/// # Errors
///
/// Fails if a change names an unknown host or VM, or if the plan has errors before or after the changes.
pub fn what_if(plan: &Plan, changes: &[Change], effort: Effort) -> Result<WhatIf, Problem> {
    let before = answers_or_error(assess_current(plan, effort))?;
    let already_failing = baseline_failed_checks(plan, &before, effort);
    let requested = EditedPlan::new(plan.clone(), changes)?;
    let exact_plan = exact_plan(&requested);
    // Steps need a known start. Without one, the changed plan keeps the assumption of an even spread.
    if let Some(changed) = exact_plan.as_ref().filter(|changed| {
        !is_placement_known(&before)
            || changed.vm_count() > plan.vm_count() && requested.new_vms.is_empty()
    }) {
        let after = answers_or_error(assess_current(changed, effort))?;
        let obstacle = find_obstacle(changed, &after, &already_failing, effort);
        if obstacle.is_none() || before.basis == Basis::Planned {
            let added = match obstacle {
                None => new_vm_hosts(&after, requested.plan.vms.len()),
                Some(_) => Vec::new(),
            };
            return Ok(WhatIf {
                added,
                ..WhatIf::without_steps(before, changed.clone(), after, obstacle)
            });
        }
    }
    // Build the state from which moves start, with restarts done and departing hosts out of
    // service.
    let edited = EditedPlan::new(relocate::with_provisional_hosts(plan, &before), changes)?;
    let mut start = edited.plan.clone();
    let failed = edited.departing_hosts(Departure::Fail);
    let restarted = simulate_restarts(&mut start, &failed, effort)?;
    // The second call leaves the failed hosts offline, and puts the others in maintenance.
    set_state(&mut start, &failed, HostState::Offline);
    set_state(
        &mut start,
        &Vec::from_iter(edited.departures.keys()),
        HostState::Maintenance,
    );
    if !start.hosts.iter().any(is_in_service) {
        return Ok(WhatIf::all_vms_lost(before, plan));
    }
    start.vms.extend(edited.new_vms.iter().cloned());
    let unplaced = start.clone();
    if start.vm_count() > plan.vm_count() || !edited.new_vms.is_empty() {
        start = relocate::with_provisional_hosts(&start, &assess_briefly(&start, effort)?);
    }
    let search = ChangeSearch {
        answers: assess_briefly(&start, effort)?,
        already_failing,
        exact_plan: exact_plan.filter(|_| edited.new_vms.is_empty()),
        unplaced,
        start,
        before,
        edited,
        effort,
    };
    let mut result = search.best_result()?;
    result.restarted = restarted;
    let drained = search.edited.departing_hosts(Departure::Drain);
    if result.is_possible() && !drained.is_empty() {
        result.check_reboot(&drained, effort)?;
    }
    Ok(result)
}

/// The plan with the changes applied as given. Returns `None` if a host leaves, unless it is powered
/// off along with explicit moves.
fn exact_plan(requested: &EditedPlan) -> Option<Plan> {
    let is_evacuated_power_off =
        |departure: &Departure| *departure == Departure::PowerOff && !requested.targets.is_empty();
    let is_complete = requested.departures.values().all(is_evacuated_power_off);
    is_complete.then(|| requested.clone().finish())
}

/// The name and the assumed host of each VM in the groups from `first_new_group` on.
fn new_vm_hosts(answers: &Answers, first_new_group: usize) -> Vec<(String, String)> {
    let (cluster, placement) = (&answers.cluster, answers.assumed_placement());
    let vms = (0..).map(VmIndex).zip(&cluster.vms);
    vms.filter(|(_, vm)| vm.group >= first_new_group)
        .filter_map(|(index, vm)| {
            let host = placement.host_of(vm.unit?)?;
            Some((cluster.vm_name(index), cluster.host_name(host)))
        })
        .collect()
}

/// Assesses an intermediate plan, whose verdict is not needed.
fn assess_briefly(plan: &Plan, effort: Effort) -> Result<Answers, Problem> {
    answers_or_error(assess_failures(plan, 0, effort.at_most(Effort::BRIEF)))
}

/// The checks that fail even if no host does.
fn baseline_failed_checks(plan: &Plan, answers: &Answers, effort: Effort) -> Vec<Check> {
    let mut checks = answers.summary_for(plan, 0, effort).checks;
    checks.retain(|check| check.state == CheckState::Fail);
    checks
}

/// The obstacle that prevents the placed VMs from running, if any. `already_failing` lists the
/// checks that failed before the changes.
fn find_obstacle(
    plan: &Plan,
    after: &Answers,
    already_failing: &[Check],
    effort: Effort,
) -> Option<Obstacle> {
    let baseline_verdict = after.verdict_on(0);
    // Capacity blocks only with a proof or an exceeded limit. Quorum and storage block if the
    // cluster cannot run. Otherwise a check blocks only if it did not fail before the changes.
    let blocks = |check: &Check| match check.kind {
        CheckKind::Capacity => {
            baseline_verdict == Verdict::Fails || after.cluster.exceeded_limit().is_some()
        }
        CheckKind::Quorum | CheckKind::Storage if baseline_verdict == Verdict::Fails => true,
        kind => already_failing.iter().all(|earlier| earlier.kind != kind),
    };
    let mut checks = baseline_failed_checks(plan, after, effort);
    // Without quorum, nothing else matters.
    sort_by_key(&mut checks, |check| check.kind != CheckKind::Quorum);
    if let Some(check) = checks.into_iter().find(blocks) {
        return Some(Obstacle::Check(check));
    }
    let effect = after
        .simulator
        .immediate_effect(&after.cluster, &after.placement);
    let stopped = effect.iter().flat_map(|effect| &effect.stranded);
    let stopped: Vec<String> = stopped.map(|vm| after.cluster.vm_name(*vm)).collect();
    if !stopped.is_empty() {
        return Some(Obstacle::LostVms(stopped));
    }
    (baseline_verdict != Verdict::Survives).then_some(Obstacle::OverBudget)
}

/// Places the VMs as the platform does after these hosts fail, and returns those that it starts or moves.
fn simulate_restarts(
    plan: &mut Plan,
    failed: &[&String],
    effort: Effort,
) -> Result<Vec<(String, String)>, Problem> {
    if failed.is_empty() {
        return Ok(Vec::new());
    }
    let answers = assess_briefly(plan, effort)?;
    let hosts: Vec<HostIndex> = failed
        .iter()
        .filter_map(|name| plan.host_index(name).map(HostIndex))
        .collect();
    let (cluster, mut restarted) = (&answers.cluster, Vec::new());
    let current_hosts = |vm: &crate::model::VmGroup| {
        (0..vm.count)
            .map(|member| vm.current_host(member).unwrap_or_default().to_owned())
            .collect()
    };
    let mut hosts_by_group: Vec<Vec<String>> = plan.vms.iter().map(current_hosts).collect();
    let prediction = answers.failure(&hosts, effort).predicted;
    for (index, host) in prediction
        .iter()
        .flat_map(|prediction| prediction.restarts.iter().chain(&prediction.displaced))
    {
        let (vm, host) = (
            &cluster.vms[*index],
            host.map(|host| cluster.host_name(host)),
        );
        // Assign a VM that the platform leaves down or stops to a failed host, so that it gets a
        // start step.
        hosts_by_group[vm.group][vm.member as usize].clone_from(host.as_ref().unwrap_or(failed[0]));
        restarted.extend(host.map(|host| (cluster.vm_name(*index), host)));
    }
    for (group, hosts) in plan.vms.iter_mut().zip(hosts_by_group) {
        move_to(group, &hosts);
    }
    Ok(restarted)
}

/// The cluster after the edits and restarts, from which placements are tried.
struct ChangeSearch {
    before: Answers,
    /// The checks that failed before the changes even without a failure.
    already_failing: Vec<Check>,
    edited: EditedPlan,
    /// The plan with only the requested changes, if they leave no VM to be placed.
    exact_plan: Option<Plan>,
    /// The plan in which new VMs have no host.
    unplaced: Plan,
    /// The plan in which new VMs have a provisional host.
    start: Plan,
    /// The assessment of `start`.
    answers: Answers,
    effort: Effort,
}

impl ChangeSearch {
    /// Moves other VMs only if that makes the changes possible, or keeps a cluster safe that would not be otherwise.
    fn best_result(&self) -> Result<WhatIf, Problem> {
        let direct = relocate::propose_direct(&self.start, &self.answers, &self.edited.targets);
        // A requested move may take other VMs along.
        let exact_plan = self
            .exact_plan
            .as_ref()
            .filter(|_| direct.is_none() || self.edited.targets.is_empty());
        let mut best = self.evaluate(direct, exact_plan)?;
        if !self.edited.targets.is_empty() {
            return Ok(best);
        }
        let search = |failures| {
            budget::shared(self.effort, || {
                relocate::propose_fewest_moves(&self.answers, failures, self.effort)
            })
        };
        if !best.is_possible() {
            // Quorum and storage (`ground`) are intact, so capacity is what is missing.
            let is_short_of_capacity = best.after.verdict_on(0) != Verdict::Survives
                && best.after.ground.after(0).and(Verdict::Survives) == Verdict::Survives;
            match search(0) {
                Ok(proposal) => best = self.evaluate(Some(proposal), None)?,
                Err(ProposalError::OverBudget) if is_short_of_capacity => {
                    best.obstacle = Some(Obstacle::OverBudget)
                }
                // The provisional hosts of new VMs would distort the reason.
                Err(_) if is_short_of_capacity && !self.edited.new_vms.is_empty() => {
                    best = self.evaluate(None, None)?
                }
                Err(_) => {}
            }
        }
        let recovers = |answers: &Answers| answers.summary().status.recovers();
        let may_stay_safe =
            recovers(&self.before) && self.edited.departing_hosts(Departure::Fail).is_empty();
        if best.is_possible()
            && may_stay_safe
            && !recovers(&best.after)
            && let Ok(proposal) = search(self.answers.cluster.failures)
        {
            let safer = self.evaluate(Some(proposal), None)?;
            if safer.is_possible() && recovers(&safer.after) {
                return Ok(safer);
            }
        }
        Ok(best)
    }

    /// Whether the changes add this VM. New groups follow those of the edited plan.
    fn is_new(&self, vm: VmIndex) -> bool {
        self.answers.cluster.vms[vm].group >= self.edited.plan.vms.len()
    }

    /// The names of the stopped or running VMs that are not part of the placement, and whose host
    /// has this departure.
    fn stranded_vms(&self, departure: Departure, is_stopped: bool) -> Vec<String> {
        let cluster = &self.answers.cluster;
        let remaining = (0..).map(VmIndex).zip(&cluster.vms).filter(|(_, vm)| {
            let host = self.start.vms[vm.group]
                .current_host(vm.member)
                .unwrap_or_default();
            vm.unit.is_none()
                && vm.is_stopped == is_stopped
                && self.edited.departures.get(host) == Some(&departure)
        });
        remaining.map(|(index, _)| cluster.vm_name(index)).collect()
    }

    /// Assesses the plan that a proposal leads to. Without one, the assessment explains what is missing.
    fn evaluate(
        &self,
        proposal: Option<Proposal>,
        exact_plan: Option<&Plan>,
    ) -> Result<WhatIf, Problem> {
        let cluster = &self.answers.cluster;
        let lost_vms = [Departure::Retire, Departure::Fail]
            .map(|departure| self.stranded_vms(departure, false))
            .concat();
        let mut plan = match (exact_plan, &proposal) {
            (Some(exact_plan), _) => exact_plan.clone(),
            (_, Some(proposal)) => placed(&self.start, cluster, &proposal.placement),
            (_, None) => self.unplaced.clone(),
        };
        set_state(
            &mut plan,
            &self.edited.departing_hosts(Departure::PowerOff),
            HostState::Offline,
        );
        if proposal.is_some() && lost_vms.is_empty() {
            for host in self.edited.departing_hosts(Departure::Retire) {
                remove_host(&mut plan, host);
            }
        }
        let after = answers_or_error(assess_current(&plan, self.effort))?;
        let blocker = find_obstacle(&plan, &after, &self.already_failing, self.effort);
        // The other VMs of a failed host can still be started.
        let has_steps = blocker.is_none() && self.stranded_vms(Departure::Retire, false).is_empty();
        let obstacle = blocker.or((!lost_vms.is_empty()).then_some(Obstacle::LostVms(lost_vms)));
        let new_vms = (0..cluster.vms.len() as u32)
            .map(VmIndex)
            .filter(|vm| has_steps && self.is_new(*vm));
        let added = new_vms.filter_map(|vm| {
            let host = proposal
                .as_ref()?
                .placement
                .host_of(cluster.vms[vm].unit?)?;
            Some((cluster.vm_name(vm), cluster.host_name(host)))
        });
        let obstacle = obstacle.or(proposal.is_none().then_some(Obstacle::NoMoves));
        Ok(WhatIf {
            added: added.collect(),
            shut_down: [Departure::Drain, Departure::PowerOff]
                .map(|departure| self.stranded_vms(departure, false))
                .concat(),
            left_behind: self.stranded_vms(Departure::Retire, true),
            steps: proposal
                // No VM moves in the exact plan, even if its host was already out of service.
                .filter(|_| has_steps && exact_plan.is_none())
                .and_then(|proposal| self.steps(proposal)),
            ..WhatIf::without_steps(self.before.clone(), plan, after, obstacle)
        })
    }

    /// The steps of a proposal, or `None` if there are none. New VMs are created on their final
    /// hosts, so their moves are omitted.
    fn steps(&self, proposal: Proposal) -> Option<Steps> {
        let Proposal {
            placement,
            mut moves,
        } = proposal;
        let cluster = &self.answers.cluster;
        moves
            .steps
            .retain(|step| !self.is_new(cluster.unit(step.unit).vms[0]));
        // A VM that is down counts as placed if it must share the host of one that runs, but it still needs a start.
        for (unit, from) in cluster.vms.iter().filter_map(|vm| vm.unit.zip(vm.off)) {
            let time = MoveTime {
                way: MoveMethod::Start,
                total: None,
                downtime: None,
            };
            if !moves
                .steps
                .iter()
                .any(|step| step.unit == unit && step.time.way == time.way)
            {
                moves.steps.extend(placement.host_of(unit).map(|to| Move {
                    unit,
                    from,
                    to,
                    time,
                }));
            }
        }
        moves.total = moves.steps.iter().filter_map(|step| step.time.total).sum();
        moves.longest_downtime = moves
            .steps
            .iter()
            .filter_map(|step| step.time.downtime)
            .max()
            .unwrap_or_default();
        // `home` is set only for hosts in service, so no departure forces such a move.
        let moves_others = moves
            .steps
            .iter()
            .any(|step| cluster.unit(step.unit).home == Some(step.from));
        (!moves.steps.is_empty()).then(|| Steps {
            plan: self.start.clone(),
            answers: self.answers.clone(),
            follow_other_changes: self.edited.changes_capacity,
            moves_others: moves_others && self.edited.targets.is_empty(),
            moves,
        })
    }
}
