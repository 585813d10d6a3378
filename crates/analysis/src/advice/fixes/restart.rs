//! Fixes for the restart check that need no purchase: a scheduler mode, priorities, moves, restart
//! preferences.
//!
//! Invariant: after each returned action, the restart check is acceptable and no other check fails
//! or gets worse.

use std::collections::BTreeSet;

use headroom_assess::assess::{Assessment, Basis};
use headroom_assess::scheduler::{PreferenceGoal, RestartState, supports_preferences};
use headroom_model::base::sorting::inserted;
use headroom_model::edit::names::vm_labels;
use headroom_model::model::pacemaker::{CPU_ATTRIBUTE, Configuration};
use headroom_model::model::{AfterFailure, CheckKind, Plan, PlatformId, Priority, Scheduler};
use headroom_model::settings::choices::Choice;
use headroom_model::units::CpuRatio;
use headroom_solver::cluster::{Dimension, VmIndex};
use headroom_solver::packing::budget;
use headroom_solver::placement::Answer;

use super::super::recommendation::{Assessed, Change};
use super::super::recommendation::{Baseline, record};
use super::super::relocation::{Relocation, relocate_keeping_rules};
use super::super::shared::SharedSearches;
use super::action::Action;
use super::draft::Draft;
use super::fix::Fix;
use super::no_fix::NoFix;
use super::part::Part;
use crate::advice::preferences;

/// The number of rounds that raise the priority of one stranded VM each.
const SINGLE_VM_ROUNDS: usize = 3;

/// The number of further rounds, which raise all VMs that are at least as large as a stranded one.
const SIZE_ROUNDS: usize = 9;

/// The first release with the dynamic scheduler. Source: pve-ha-manager, debian/changelog.
const DYNAMIC_SINCE: &str = "pve-ha-manager 5.2.0";

/// The scheduler modes that account for the size of VMs.
pub(crate) const SIZE_AWARE: [Scheduler; 3] =
    [Scheduler::ProxmoxStatic, Scheduler::PacemakerBalanced, Scheduler::PacemakerUtilization];

/// The ways to fix the restart check, from the least effort.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Method {
    Mode,
    Priorities,
    Moves,
    Preferences,
    ModeWithPlacement,
    ModeWithPriorities,
    /// A mode that only some versions have. It comes last, because it has a condition.
    NewerMode,
}

impl Method {
    pub(crate) const ALL: [Method; 7] = [
        Method::Mode,
        Method::Priorities,
        Method::Moves,
        Method::Preferences,
        Method::ModeWithPlacement,
        Method::ModeWithPriorities,
        Method::NewerMode,
    ];

    /// Those that move no VM, and have no condition.
    pub(super) const SETTINGS: [Method; 3] =
        [Method::Mode, Method::Priorities, Method::ModeWithPriorities];

    /// The action after which the restart check passes, if this method finds one.
    pub(crate) fn fix(
        self,
        baseline: Baseline,
        shared: Option<&SharedSearches>,
    ) -> Result<Action, NoFix> {
        let restart = &baseline.assessment.restart;
        // An import note can leave the check open although the simulation succeeds.
        let is_needed =
            restart.state != RestartState::Pass || baseline.assessment.spread_concern().is_some();
        // If the scheduler picks a host without the VM's disks, only a rule fixes that reliably.
        let needs_rule =
            restart.finding.as_ref().is_some_and(|finding| !finding.misplaced.is_empty());
        if !is_needed || needs_rule && self != Method::Preferences {
            return Err(NoFix::NotFound);
        }
        let action = budget::trial(|| match self {
            Method::Mode => switch_mode(baseline),
            Method::Priorities => Action::new(baseline, vec![raise_priorities(baseline)?]),
            Method::Moves => move_vms(baseline, shared),
            Method::Preferences => install_preferences(baseline),
            Method::ModeWithPlacement => mode_with_placement(baseline),
            Method::ModeWithPriorities => mode_with_priorities(baseline),
            Method::NewerMode => newer_mode(baseline),
        })?;
        if passes(&action) && action.is_fix_for(baseline) {
            Ok(action)
        } else {
            Err(NoFix::NotFound)
        }
    }
}

fn passes(action: &Action) -> bool {
    action.then.summary.state(CheckKind::Restart).is_acceptable()
        && action.then.assessment.spread_concern().is_none()
}

/// For a plan without current hosts, another scheduler mode together with the placement that is proposed for it.
fn mode_with_placement(baseline: Baseline) -> Result<Action, NoFix> {
    let Baseline { plan, assessment, effort } = baseline;
    if assessment.basis != Basis::Planned || assessment.restart.state == RestartState::Pass {
        return Err(NoFix::NotFound);
    }
    for mode in offered_modes(plan) {
        let mut changed = plan.clone();
        changed.policy.scheduler = Some(mode);
        let result = Assessed::new(&changed, &[], effort)?;
        if result.assessment().restart.state != RestartState::Pass {
            continue;
        }
        let moved = Action::from_layout(baseline, &[adoption(plan, result.assessment())])?;
        if passes(&moved) {
            return Ok(moved);
        }
        match switch_mode(moved.baseline(effort)) {
            Err(NoFix::NotFound) => {}
            switched => return Ok(moved.followed_by(switched?)),
        }
    }
    Err(NoFix::NotFound)
}

/// For Pacemaker's default strategy, the balanced one together with the priorities that it needs.
fn mode_with_priorities(baseline: Baseline) -> Result<Action, NoFix> {
    let mode = Scheduler::PacemakerBalanced;
    let Baseline { plan, assessment, effort } = baseline;
    if assessment.simulator.effective.scheduler != Scheduler::PacemakerDefault
        || assessment
            .simulator
            .with_scheduler(mode)
            .passes(&assessment.cluster, assessment.assumed_placement())
        || !plan.schedulers().contains(&mode)
    {
        return Err(NoFix::NotFound);
    }
    let setting = mode_part(baseline, mode);
    let switched = Assessed::quick(plan, &setting.changes, effort)?;
    let raised = raise_priorities(Baseline::new(switched.plan(), switched.assessment(), effort))?;
    // The priorities come first, because the strategy alone would leave a VM down.
    Action::new(baseline, vec![raised, setting])
}

/// The modes to choose from. A platform with a single scheduler has no setting for it. A mode that
/// ignores memory is never offered, because it passes only by chance. See also [`newer_mode`].
fn offered_modes(plan: &Plan) -> Vec<Scheduler> {
    let mut modes = plan.schedulers().to_vec();
    modes.retain(|mode| *mode != Scheduler::Any);
    if modes.len() < 2 {
        return Vec::new();
    }
    modes.retain(|mode| !mode.counts_vms() && *mode != Scheduler::ProxmoxDynamic);
    modes
}

/// The mode that weighs memory, if the scheduler is a default one that only counts VMs.
pub(super) fn weighing_mode(assessment: &Assessment) -> Option<Scheduler> {
    match assessment.simulator.effective.scheduler {
        Scheduler::ProxmoxBasic => Some(Scheduler::ProxmoxStatic),
        Scheduler::PacemakerDefault => Some(Scheduler::PacemakerBalanced),
        _ => None,
    }
}

/// Switches to the first scheduler mode that passes the restart check and is harmless to apply.
fn switch_mode(baseline: Baseline) -> Result<Action, NoFix> {
    let Baseline { plan, assessment, .. } = baseline;
    let succeeds = |mode: &Scheduler| {
        let simulator = assessment.simulator.with_scheduler(*mode);
        simulator.passes(&assessment.cluster, assessment.assumed_placement())
    };
    for mode in offered_modes(plan).into_iter().filter(succeeds) {
        let action = set_mode(baseline, mode)?;
        if action.rejection(baseline).is_none() {
            return Ok(action);
        }
    }
    Err(NoFix::NotFound)
}

/// The dynamic mode of Proxmox VE, on condition that the version has it. With a known version, it
/// passes only where the static mode does.
fn newer_mode(baseline: Baseline) -> Result<Action, NoFix> {
    let (Baseline { plan, assessment, .. }, mode) = (baseline, Scheduler::ProxmoxDynamic);
    let passes = |mode| {
        assessment
            .simulator
            .with_scheduler(mode)
            .passes(&assessment.cluster, assessment.assumed_placement())
    };
    if !plan.schedulers().contains(&mode)
        || plan.effective_version().is_some()
        || passes(Scheduler::ProxmoxStatic)
        || !passes(mode)
    {
        return Err(NoFix::NotFound);
    }
    let version = Part::new(Fix::ConfirmVersion(DYNAMIC_SINCE), Vec::new());
    Action::new(baseline, vec![mode_part(baseline, mode), version])
}

/// The action that sets a scheduler mode.
pub(super) fn set_mode(baseline: Baseline, mode: Scheduler) -> Result<Action, NoFix> {
    Action::new(baseline, vec![mode_part(baseline, mode)])
}

fn mode_part(baseline: Baseline, mode: Scheduler) -> Part {
    let mut proposed = baseline.plan.clone();
    proposed.policy.scheduler = Some(mode);
    // Pacemaker's placement strategies also enforce the CPU utilization attribute.
    let has_cpu = |configuration: &Configuration| {
        configuration.vms().any(|vm| vm.utilization.contains_key(CPU_ATTRIBUTE))
    };
    if baseline.plan.pacemaker_configuration().is_some_and(has_cpu) {
        proposed.policy.vcpus_per_core = Some(CpuRatio::new(1));
    }
    Part::new(Fix::SetScheduler(mode), record::settings(baseline.plan, &proposed))
}

/// Adds the host restrictions and restart preferences that steer each VM to a suitable host.
fn install_preferences(baseline: Baseline) -> Result<Action, NoFix> {
    let Baseline { plan, assessment, .. } = baseline;
    if !supports_preferences(plan.platform) {
        return Err(NoFix::NotFound);
    }
    let (suggested, _) =
        preferences::find(baseline, PreferenceGoal::Target).ok_or(NoFix::NotFound)?;
    if suggested.vm_count() == 0 || !suggested.unresolved.is_empty() {
        return Err(NoFix::NotFound);
    }
    let mut restricted = record::preferences(plan, &assessment.cluster, &suggested);
    let pinned = restricted.split_off(suggested.restrictions.len());
    let mut parts = vec![
        Part::new(Fix::RestrictToDisks(restricted.len()), restricted),
        Part::new(Fix::InstallPreferences(pinned.len()), pinned),
    ];
    parts.retain(|part| !part.changes.is_empty());
    // Preferences work only in the placement that they were made for.
    if assessment.basis == Basis::Planned {
        parts.splice(..0, Draft::new(plan).with(&[adoption(plan, assessment)]).parts);
    }
    Action::new(baseline, parts)
}

/// Whether the cluster has DRS that is not fully automated, and some placement may have the capacity.
pub(super) fn can_automate_drs(baseline: Baseline) -> bool {
    let Baseline { plan, assessment, .. } = baseline;
    plan.platform.is_same_product(PlatformId::Vsphere8)
        && assessment.cluster.after_failure != AfterFailure::Rearrange
        && !matches!(assessment.best_placement.planned, Answer::Impossible(_))
}

/// The action that lets DRS rearrange the VMs after a failover.
pub(super) fn automate_drs(baseline: Baseline) -> Result<Action, NoFix> {
    if !can_automate_drs(baseline) {
        return Err(NoFix::NotFound);
    }
    let mut proposed = baseline.plan.clone();
    proposed.policy.after_failure = Some(AfterFailure::Rearrange);
    budget::trial(|| Action::from_fix(baseline, Fix::AutomateDrs, &proposed))
}

/// Raises the priority of the VMs that are left down, so that they start while there is still capacity.
/// After the first rounds, it raises all VMs that are at least as large.
fn raise_priorities(baseline: Baseline) -> Result<Part, NoFix> {
    let Baseline { plan, assessment, effort } = baseline;
    if !assessment.simulator.gains_from_priorities() {
        return Err(NoFix::NotFound);
    }
    let cluster = &assessment.cluster;
    let mut finding = assessment.simulator.check(cluster, assessment.assumed_placement()).finding;
    let mut raised = BTreeSet::new();
    for round in 0..SINGLE_VM_ROUNDS + SIZE_ROUNDS {
        let Some(&stranded) = finding.as_ref().and_then(|finding| finding.stranded.first()) else {
            break;
        };
        let previous_count = raised.len();
        let size = cluster.vms[stranded].to_restart[Dimension::Memory];
        let peers = default_priority_from_size(baseline, size).into_iter();
        // In an even spread, any VM of that size may be in its place.
        let is_alike = |vm: &VmIndex| {
            !assessment.is_placement_known()
                && cluster.vms[*vm].to_restart[Dimension::Memory] == size
        };
        raised.extend(
            peers.filter(|vm| *vm == stranded || is_alike(vm) || round >= SINGLE_VM_ROUNDS),
        );
        if raised.len() == previous_count {
            return Err(NoFix::NotFound);
        }
        let (names, changes) = high_priority(plan, &raised);
        let result = Assessed::quick(plan, &changes, effort)?;
        if result.assessment().restart.state == RestartState::Pass {
            return Ok(Part::new(Fix::RaisePriority(names), changes));
        }
        finding = result.assessment().restart.finding.clone();
    }
    Err(NoFix::NotFound)
}

/// The action that gives a high priority to the VMs with at least this much memory, in KiB.
pub(super) fn raise_from_size(baseline: Baseline, size: i64) -> Result<Action, NoFix> {
    let (names, changes) =
        high_priority(baseline.plan, &default_priority_from_size(baseline, size));
    changes.first().ok_or(NoFix::NotFound)?;
    Action::new(baseline, vec![Part::new(Fix::RaisePriority(names), changes)])
}

/// The action that gives a high priority to the VMs of rules, which few hosts may take, and to those from a size on.
pub(super) fn raise_restricted(baseline: Baseline, size: Option<i64>) -> Result<Action, NoFix> {
    let mut vms = default_priority_from_size(baseline, 0);
    vms.retain(|vm| {
        let group = &baseline.plan.vms[baseline.assessment.cluster.vms[*vm].group];
        group.anti_affinity.is_some() || !group.rules.is_empty()
    });
    vms.first()
        .filter(|_| baseline.assessment.simulator.gains_from_priorities())
        .ok_or(NoFix::NotFound)?;
    vms.extend(size.into_iter().flat_map(|size| default_priority_from_size(baseline, size)));
    let (names, changes) = high_priority(baseline.plan, &vms);
    Action::new(baseline, vec![Part::new(Fix::RaisePriority(names), changes)])
}

/// The protected VMs with at least this much memory that have the default priority.
fn default_priority_from_size(baseline: Baseline, size: i64) -> BTreeSet<VmIndex> {
    let vms = (0..).map(VmIndex).zip(&baseline.assessment.cluster.vms);
    let selected = vms.filter(|(_, vm)| {
        vm.restarts
            && vm.to_restart[Dimension::Memory] >= size
            && baseline.plan.vms[vm.group].priority == Priority::Medium
    });
    inserted(selected.map(|(index, _)| index))
}

/// The names of these VMs, and the changes that give them a high priority.
fn high_priority(plan: &Plan, vms: &BTreeSet<VmIndex>) -> (Vec<String>, Vec<Change>) {
    let labels = vm_labels(plan);
    let names: Vec<String> = vms.iter().map(|vm| labels[vm.position()].clone()).collect();
    let raise = |vm: &String| Change::SetPriority {
        vm: vm.clone(),
        priority: Priority::High.word().key.to_owned(),
    };
    let changes = names.iter().map(raise).collect();
    (names, changes)
}

/// Moves VMs to a placement that passes the restart check. A plan without a current placement
/// adopts the proposed one.
fn move_vms(baseline: Baseline, shared: Option<&SharedSearches>) -> Result<Action, NoFix> {
    let Baseline { plan, assessment, effort } = baseline;
    let failures = assessment.cluster.failures;
    if assessment.basis == Basis::Planned {
        return Action::from_layout(baseline, &[adoption(plan, assessment)]);
    }
    let relocation = match shared {
        Some(shared) => shared.relocation(plan, failures, effort),
        None => relocate_keeping_rules(plan, failures, effort),
    };
    let relocation = relocation.map_err(|_| NoFix::NotFound)?;
    Action::from_layout(baseline, &[Fix::moving(plan, relocation)])
}

/// The step that adopts the proposed placement of a plan without a current one.
fn adoption(plan: &Plan, assessment: &Assessment) -> Fix {
    Fix::moving(
        plan,
        Relocation {
            cluster: assessment.cluster.clone(),
            placement: assessment.placement.clone(),
            moves: None,
        },
    )
}
