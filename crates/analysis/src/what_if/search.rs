//! Finds the hosts and the steps that a what-if needs.
//!
//! It first places only the VMs that need a host. Other VMs move only if that makes the changes
//! possible, or leaves a cluster safe that would not be otherwise.

use std::cell::OnceCell;

use crate::advice::moves::move_times;
use crate::advice::recommendation::Change;
use headroom_assess::assess::Assessment;
use headroom_assess::assess::addition::existing_hosts;
use headroom_assess::scheduler::filling::Filling;
use headroom_assess::scheduler::search::Search;
use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use headroom_model::edit::{remove_host, set_state};
use headroom_model::model::{HostState, Plan};
use headroom_solver::cluster::Cluster;
use headroom_solver::cluster::Vm;
use headroom_solver::cluster::{HostIndex, Placement, VmIndex};
use headroom_solver::packing::budget;
use headroom_solver::survival::Verdict;

use super::drain::ScheduledDrain;
use super::hold;
use super::proposal::Proposal;
use super::relocate::requested_placement;
use super::{NewVmHosts, Obstacle, Request, Steps, WhatIf, assess_briefly, new_vm_hosts};
use crate::advice::change::placed;
use crate::advice::moves::passages::Passages;
use crate::advice::moves::{Move, MoveMethod, MoveTime};
use crate::advice::recommendation::Baseline;
use crate::advice::recommendation::edit::{Departure, EditedPlan};
use crate::advice::relocation::{NoRelocation, existing_part, moves_of_existing, relocate};

/// The cluster after the edits and restarts, from which placements are tried.
pub(super) struct ChangeSearch<'a> {
    baseline: Baseline<'a>,
    request: &'a Request,
    edited: &'a EditedPlan,
    /// The plan before the first move, without the new VMs.
    start: Plan,
    /// The assessment of `start`.
    assessment: Assessment,
    /// The same with the new VMs, which have no host. `None` if there are none.
    extended: Option<(Plan, Assessment)>,
    filled: OnceCell<Option<Placement>>,
}

impl<'a> ChangeSearch<'a> {
    pub(super) fn new(
        baseline: Baseline<'a>,
        request: &'a Request,
        edited: &'a EditedPlan,
        start: Plan,
    ) -> Result<ChangeSearch<'a>, Problem> {
        let mut extended = None;
        if !edited.new_vms.is_empty() {
            let mut plan = start.clone();
            plan.vms.extend(edited.new_vms.iter().cloned());
            let assessment = assess_briefly(&plan, baseline.effort)?;
            extended = Some((plan, assessment));
        }
        Ok(ChangeSearch {
            assessment: assess_briefly(&start, baseline.effort)?,
            baseline,
            request,
            edited,
            start,
            extended,
            filled: OnceCell::new(),
        })
    }

    /// The plan with all VMs to place, and its assessment.
    fn with_new_vms(&self) -> (&Plan, &Assessment) {
        match &self.extended {
            Some((plan, assessment)) => (plan, assessment),
            None => (&self.start, &self.assessment),
        }
    }

    /// `exact_plan` has only the requested changes, if they leave no VM to be placed.
    pub(super) fn best_result(
        &self,
        drain: Option<&ScheduledDrain>,
        exact_plan: Option<&Plan>,
    ) -> Result<WhatIf, Problem> {
        let (effort, has_targets) = (self.baseline.effort, !self.edited.targets.is_empty());
        let mut drained = drain.map_or(Ok(None), |drain| self.after_drain(drain))?;
        if let Some(result) = drained.take_if(|result| self.extended.is_none() || result.passes()) {
            return Ok(result);
        }
        let direct = self.direct_proposal();
        // A requested move may take other VMs along.
        let exact_plan = exact_plan.filter(|_| direct.is_none() || !has_targets);
        let mut best = self.evaluate(direct, exact_plan)?;
        // Single moves replace the drain only if the new VMs then leave a better status.
        if let Some(drained) = drained
            && (!best.is_possible()
                || best.checked.after().status <= drained.checked.after().status)
        {
            return Ok(drained);
        }
        if has_targets {
            return Ok(best);
        }
        if !best.is_possible()
            || best.after.capacity_only().verdict_on(0) != Verdict::Survives
                && best.after.cluster.hosts.len() > best.before.cluster.hosts.len()
        {
            best = self.make_all_fit(best)?;
        }
        if !best.needs_remedy() {
            return Ok(best);
        }
        let moved = self.with_moves(self.assessment.cluster.failures).ok();
        let moved = moved.map(|proposal| self.evaluate(Some(proposal), None)).transpose()?;
        match moved.filter(WhatIf::is_possible) {
            Some(moved)
                if moved.after.placement_passes()
                    && moved.checked.after().status >= best.checked.after().status =>
            {
                Ok(moved)
            }
            moved => {
                let best = best.with_remedy(effort);
                let moved =
                    moved.filter(|_| best.remedy.is_none()).map(|moved| moved.with_remedy(effort));
                Ok(moved.filter(|moved| moved.remedy.is_some()).unwrap_or(best))
            }
        }
    }

    /// The result of the scheduled drain, after which any new VMs are added. `None` if that fails.
    fn after_drain(&self, drain: &ScheduledDrain) -> Result<Option<WhatIf>, Problem> {
        let Some(mut proposal) = drain.proposal(&self.assessment.cluster) else {
            return Ok(None);
        };
        if let Some((_, extended)) = &self.extended {
            let drained = placed(&self.start, &self.assessment.cluster, &proposal.placement);
            let next = ChangeSearch::new(self.baseline, self.request, self.edited, drained)?;
            let Some(added) = next.direct_proposal().filter(|added| added.moves.steps.is_empty())
            else {
                return Ok(None);
            };
            let (_, next_assessment) = next.with_new_vms();
            proposal.placement =
                existing_part(&extended.cluster, &next_assessment.cluster, &added.placement);
        }
        let result = self.evaluate(Some(proposal), None)?;
        // After a retirement the VMs stay where they are, so the platform's choice must pass.
        let is_usable = result.is_possible() && !result.needs_remedy();
        Ok(is_usable.then(|| WhatIf { rebooted: drain.rebooted(), ..result }))
    }

    /// The result if only the new VMs get a host.
    pub(super) fn without_moves(&self) -> Result<WhatIf, Problem> {
        self.evaluate(self.direct_proposal(), None)
    }

    /// The placement with each new VM on the host with the most free memory, if every step passes.
    /// `existing` has the hosts of the other VMs.
    fn fill_emptiest_hosts(
        &self,
        assessment: &Assessment,
        existing: &Placement,
    ) -> Option<Placement> {
        let (plan, effort) = (self.with_new_vms().0, self.baseline.effort);
        let start = existing_hosts(&self.assessment.cluster, existing, &assessment.cluster);
        let count = start.0.iter().filter(|host| host.is_none()).count();
        let filling = Filling::new(&assessment.simulator, &assessment.cluster, start);
        let passing = budget::separate(budget::limit(effort), || {
            filling.passing_count(effort.to_decide(plan))
        });
        (passing.0 == count).then(|| filling.placement(count))
    }

    /// The same if no other VM is asked to move.
    fn on_emptiest_hosts(&self) -> Option<&Placement> {
        let fill = || {
            let stays = self.edited.targets.is_empty() && self.edited.departures.is_empty();
            let (_, assessment) = self.extended.as_ref().filter(|_| stays)?;
            self.fill_emptiest_hosts(assessment, &self.assessment.placement)
        };
        self.filled.get_or_init(fill).as_ref()
    }

    /// Whether the new VMs pass only on the hosts that they have in this placement.
    fn needs_chosen_hosts(&self, placement: &Placement) -> bool {
        let Some((_, assessment)) = &self.extended else {
            return false;
        };
        let existing = existing_part(&self.assessment.cluster, &assessment.cluster, placement);
        let stays = self.edited.targets.is_empty() && self.edited.departures.is_empty();
        if stays && existing == self.assessment.placement {
            return self.on_emptiest_hosts().is_none();
        }
        self.fill_emptiest_hosts(assessment, &existing).is_none()
    }

    /// Moves other VMs so that all run, or else corrects the obstacle.
    fn make_all_fit(&self, mut direct: WhatIf) -> Result<WhatIf, Problem> {
        // Quorum and storage (`ground`) are intact, so capacity is what is missing.
        let lacks_capacity = !direct.is_possible()
            && direct.after.capacity_only().verdict_on(0) != Verdict::Survives
            && direct.after.ground.after(0).and(Verdict::Survives) == Verdict::Survives;
        match self.with_moves(0) {
            Ok(proposal) => return self.evaluate(Some(proposal), None),
            Err(NoRelocation::Undecided) if lacks_capacity => {
                direct.obstacle = Some(Obstacle::OverBudget)
            }
            Err(NoRelocation::NoMoves) if lacks_capacity => {
                direct.obstacle = Some(Obstacle::NoMoves)
            }
            Err(_) => {}
        }
        Ok(direct)
    }

    /// Places only the VMs that are new, are requested to move, or must leave their hosts.
    fn direct_proposal(&self) -> Option<Proposal> {
        let (plan, assessment) = self.with_new_vms();
        let (cluster, effort) = (&assessment.cluster, self.baseline.effort.to_decide(plan));
        let mut found = self.on_emptiest_hosts().cloned();
        let has_unplaced = cluster.units.iter().any(|unit| unit.home.is_none());
        if found.is_none() && self.edited.targets.is_empty() && has_unplaced {
            let search = Search::new(&assessment.simulator, cluster, effort);
            found = budget::shared(effort, || search.complete()).map(|found| found.placement);
        }
        let placement =
            found.or_else(|| requested_placement(plan, cluster, &self.edited.targets))?;
        let moves = moves_of_existing(&self.assessment, cluster, &placement)?;
        (moves.stuck.is_empty() && !placement.0.contains(&None))
            .then(|| Proposal::of_single_moves(placement, moves))
    }

    /// Moves any VMs, so that the checks pass for this number of failures.
    fn with_moves(&self, failures: u32) -> Result<Proposal, NoRelocation> {
        let effort = self.baseline.effort;
        let found = budget::shared(effort, || {
            relocate(self.with_new_vms().0, Some(&self.assessment), failures, effort)
        })?;
        Ok(Proposal::of_single_moves(found.placement, found.moves.ok_or(NoRelocation::NoMoves)?))
    }

    /// The names of the running VMs that the platform leaves on a failed host.
    pub(super) fn down_vms(&self) -> Vec<String> {
        let mut down = self.vms_on(Departure::Fail, |vm| !vm.is_stopped);
        // An inventory from during the outage may have a waiting VM on any host that is off.
        let notes = self
            .edited
            .plan
            .import_notes
            .iter()
            .filter(|note| note.code == Some(code::AWAITS_RESTART.into()));
        for vm in notes.flat_map(|note| &note.vms).filter(|_| !self.request.failed.is_empty()) {
            let is_off = |host| {
                self.start
                    .host_index(host)
                    .is_some_and(|host| !self.assessment.cluster.host(HostIndex(host)).in_service)
            };
            if !down.contains(vm)
                && self
                    .start
                    .vms
                    .iter()
                    .any(|group| group.name == *vm && group.current_host(0).is_some_and(is_off))
            {
                down.push(vm.clone());
            }
        }
        down.extend(self.request.left_out.iter().cloned());
        down
    }

    /// The names of the stopped or running VMs that are not part of the placement, and whose host
    /// has this departure.
    fn stranded_vms(&self, departure: Departure, is_stopped: bool) -> Vec<String> {
        self.vms_on(departure, |vm| vm.unit.is_none() && vm.is_stopped == is_stopped)
    }

    fn vms_on(&self, departure: Departure, is_selected: impl Fn(&Vm) -> bool) -> Vec<String> {
        let cluster = &self.assessment.cluster;
        let remaining = (0..).map(VmIndex).zip(&cluster.vms).filter(|(_, vm)| {
            let host = self.start.vms[vm.group].current_host(vm.member).unwrap_or_default();
            is_selected(vm) && self.edited.departures.get(host) == Some(&departure)
        });
        remaining.map(|(index, _)| cluster.vm_name(index)).collect()
    }

    /// Checks the plan that a proposal leads to. Without one, the checks explain what is missing.
    fn evaluate(
        &self,
        proposal: Option<Proposal>,
        exact_plan: Option<&Plan>,
    ) -> Result<WhatIf, Problem> {
        let (unplaced, assessment) = self.with_new_vms();
        let lost_vms = [Departure::Retire, Departure::Fail]
            .map(|departure| self.stranded_vms(departure, false))
            .concat();
        let mut plan = match (exact_plan, &proposal) {
            (Some(exact_plan), _) => exact_plan.clone(),
            (_, Some(proposal)) => {
                let mut moved = placed(unplaced, &assessment.cluster, &proposal.placement);
                super::preparations::apply(
                    &mut moved,
                    &self.assessment.cluster,
                    &proposal.moves.steps,
                );
                moved
            }
            (_, None) => unplaced.clone(),
        };
        set_state(&mut plan, &self.edited.departing_hosts(Departure::PowerOff), HostState::Offline);
        if proposal.is_some() && lost_vms.is_empty() {
            for host in self.edited.departing_hosts(Departure::Retire) {
                remove_host(&mut plan, host);
            }
        }

        let mut result = WhatIf::new(self.baseline, self.request, &plan)?;
        let mut held = Vec::new();
        if let Some(proposal) = proposal.as_ref().filter(|_| !self.request.failed.is_empty())
            && let Some((banned, vms)) =
                hold::ban_returns(&self.assessment, &proposal.moves, &result)
        {
            let with_bans = WhatIf::new(self.baseline, self.request, &banned)?;
            if with_bans.is_possible() {
                (result, held) = (with_bans, vms);
            }
        }
        let has_no_moves = proposal.is_none() && !self.request.only_relieves;
        // The other VMs of a failed host can still be started.
        let proposal = proposal.filter(|_| {
            result.is_possible() && self.stranded_vms(Departure::Retire, false).is_empty()
        });
        if let (Some(proposal), Some(_)) = (&proposal, &self.extended) {
            result.added = new_vm_hosts(&result.after, self.start.vms.len());
            if result.passes() && self.needs_chosen_hosts(&proposal.placement) {
                result.new_vm_hosts = NewVmHosts::Chosen;
            }
        }
        if result.is_possible() && !lost_vms.is_empty() {
            result.obstacle = Some(Obstacle::LostVms(lost_vms));
        } else if result.is_possible() && has_no_moves {
            result.obstacle = Some(Obstacle::NoMoves);
        }
        result.shut_down = [Departure::Drain, Departure::PowerOff]
            .map(|departure| self.stranded_vms(departure, false))
            .concat();
        result.left_behind = self.stranded_vms(Departure::Retire, true);
        // No VM moves in the exact plan, even if its host was already out of service.
        let steps =
            proposal.filter(|_| exact_plan.is_none()).and_then(|proposal| self.steps(proposal));
        Ok(result.with_steps(steps.map(|steps| Steps { held, ..steps })))
    }

    /// Gives the moves of VMs that are enlarged afterward the times of their present size.
    fn time_at_present_size(&self, steps: &mut [Move]) {
        let (before, cluster) = (self.baseline.assessment, &self.assessment.cluster);
        for (change, _) in self.request.resizes.iter().filter(|(_, is_early)| !is_early) {
            let Change::ResizeVm { vm, .. } = change else { continue };
            let unit_in = |cluster: &Cluster| {
                let mut vms = (0..).map(VmIndex).zip(&cluster.vms);
                vms.find(|(index, _)| cluster.vm_name(*index) == *vm)?.1.unit
            };
            let Some((old, new)) = unit_in(&before.cluster).zip(unit_in(cluster)) else { continue };
            let time = move_times(&before.cluster, &before.migration)[old];
            for step in
                steps.iter_mut().filter(|step| (step.unit, step.time.way) == (new, time.way))
            {
                step.time = time;
            }
        }
    }

    /// The steps of a proposal, or `None` if there are none.
    fn steps(&self, proposal: Proposal) -> Option<Steps> {
        let (mut moves, automatic_count) = (proposal.moves, proposal.automatic_count);
        let cluster = &self.assessment.cluster;
        let placement = moves.leads_to(cluster);
        // A VM that is down counts as placed if it must share the host of one that runs, but it still needs a start.
        for (unit, from) in cluster.vms.iter().filter_map(|vm| vm.unit.zip(vm.off)) {
            let time = MoveTime { way: MoveMethod::Start, total: None, downtime: None };
            if !moves.steps.iter().any(|step| step.unit == unit && step.time.way == time.way) {
                moves.steps.extend(placement.host_of(unit).map(|to| Move { unit, from, to, time }));
            }
        }
        if automatic_count.is_none() {
            self.time_at_present_size(&mut moves.steps);
            moves.total = moves.steps.iter().filter_map(|step| step.time.total).sum();
        }
        // `home` is set only for hosts in service, so no departure forces such a move.
        let moves_others = moves
            .steps
            .iter()
            .rev()
            .skip(automatic_count.unwrap_or(0))
            .any(|step| cluster.unit(step.unit).home == Some(step.from));
        (!moves.steps.is_empty()).then(|| Steps {
            plan: self.start.clone(),
            assessment: self.assessment.clone(),
            automatic_count,
            is_by_platform: proposal.is_by_platform,
            concurrency: proposal.concurrency,
            passages: Passages::new(&self.start, &self.assessment, &moves, &proposal.scheduled),
            held: Vec::new(),
            follow_other_changes: self.edited.changes_capacity,
            moves_others: moves_others && self.edited.targets.is_empty(),
            moves,
        })
    }
}
