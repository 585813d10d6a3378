//! Refines the undecided results of the first assessment in a background worker, until the plan
//! changes. The main worker merges the refinements into its cache.
//!
//! A *level* is the result of all scenarios with the same number of simultaneous failures.

use headroom::assess::{Answers, Refined, assess};
use headroom::model::Plan;
use headroom::settings::Effort;
use headroom::survival::{Level, deeper};
use serde::{Deserialize, Serialize};

use super::{WorkerCache, WorkerRequest};
use crate::report::Report;

/// Refines the placement and the headroom, and counts the failure levels, cheapest work first. Each
/// result is a partial response, and the final response is `None`.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct RefineResults;

/// A partial response to [`RefineResults`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Refinement {
    /// Counting has started for this number of failures.
    LevelStarted(u32),
    /// A level is complete.
    LevelCounted(Level),
    /// A longer search has produced new results for the placement and the headroom.
    Refined(Refined),
}

impl WorkerRequest for RefineResults {
    const IS_OPTIONAL: bool = true;

    type Response = Option<Refinement>;

    fn handle(
        self,
        cache: &mut WorkerCache,
        emit: &mut dyn FnMut(Option<Refinement>),
    ) -> Option<Refinement> {
        let plan = cache.plan();
        let mut answers = assess(&plan, Effort::INTERACTIVE).answers?;
        let thorough = Effort::thorough(&plan);
        let mut emit = |refinement| emit(Some(refinement));
        refine(&plan, &mut answers, Effort::QUICK.at_most(thorough), &mut emit);
        count_levels(&answers, thorough, &mut emit);
        if refine(&plan, &mut answers, thorough, &mut emit) {
            count_levels(&answers, thorough, &mut emit);
        }
        None
    }
}

/// Refines the undecided results with `effort`. Returns whether the tested placement changed, in
/// which case the levels must be counted again.
fn refine(
    plan: &Plan,
    answers: &mut Answers,
    effort: Effort,
    emit: &mut dyn FnMut(Refinement),
) -> bool {
    if !answers.can_refine() {
        return false;
    }
    let refined = answers.refine(effort);
    emit(Refinement::Refined(refined.clone()));
    answers.apply_refinement(plan, refined)
}

fn count_levels(answers: &Answers, effort: Effort, emit: &mut dyn FnMut(Refinement)) {
    let mut levels = answers.levels.clone();
    let state = answers.placement_state();
    deeper::count(&state, &mut levels, effort, &mut |failures, level| {
        emit(match level {
            None => Refinement::LevelStarted(failures),
            Some(level) => Refinement::LevelCounted(level.clone()),
        });
    });
}

/// Merges a refinement into the cached results of the same plan, and returns the updated report.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ApplyRefinement(pub Refinement);

impl WorkerRequest for ApplyRefinement {
    type Response = Report;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Report)) -> Report {
        let (plan, results) = cache.results();
        match self.0 {
            Refinement::LevelCounted(level) => deeper::put(&mut results.levels, level),
            Refinement::Refined(refined) => results.apply_refinement(plan, refined),
            Refinement::LevelStarted(_) => {}
        }
        Report::new(plan, results)
    }
}

#[cfg(test)]
mod tests {
    use super::{ApplyRefinement, RefineResults, Refinement, WorkerRequest};
    use crate::requests::{WorkerCache, encode};
    use headroom::assess::assess;
    use headroom::base::Status;
    use headroom::model::{HostGroup, Plan, PlatformId, VmGroup, VmOverhead};
    use headroom::report::pairs::Matrix;
    use headroom::settings::Effort;
    use headroom::survival::Verdict;
    use headroom::units::Memory;

    #[test]
    fn emitted_levels_match_a_thorough_assessment_and_are_cached() {
        let mut plan = Plan::empty("", PlatformId::Proxmox);
        let mut hosts = HostGroup::new("host", Memory::from_gib(128), 32);
        hosts.count = 30;
        plan.hosts.push(hosts);
        let mut vms = VmGroup::new("vm", Memory::from_gib(16), 2);
        vms.count = 180;
        plan.vms.push(vms);
        // Too few slots fit this VM for a slot bound to apply, so each scenario is tested
        // separately.
        plan.vms.push(VmGroup::new("large", Memory::from_gib(60), 2));
        let mut refinements = Vec::new();
        let mut cache = WorkerCache::default();
        cache.set_plan(Some(&encode(&plan)));
        assert_eq!(
            RefineResults.handle(&mut cache, &mut |partial| refinements.extend(partial)),
            None
        );
        let effort = Effort { failures: 3, ..Effort::THOROUGH };
        let answers = assess(&plan, effort).answers.expect("no errors");
        let mut counted = 0;
        for refinement in refinements {
            if let Refinement::LevelCounted(level) = &refinement {
                counted += 1;
                assert_eq!(*level, answers.levels[level.failures as usize]);
            }
            let report = ApplyRefinement(refinement).handle(&mut cache, &mut |_| {});
            assert!(report.answers.is_some());
        }
        assert!(counted > 0);
        assert!(cache.results().1.levels.iter().any(|level| level.failures == 3));
    }

    /// VMs fill five hosts to the last GiB, which takes a longer search. Other workers find that placement too.
    #[test]
    fn main_and_pool_workers_both_use_a_refined_placement() {
        let mut plan = Plan::empty("", PlatformId::HyperV2022);
        plan.policy.vm_overhead = Some(VmOverhead::Fixed(Memory::ZERO));
        plan.hosts.push(HostGroup {
            count: 6,
            reserve: Some(Memory::ZERO),
            ..HostGroup::new("host", Memory::from_gib(200), 16)
        });
        for (index, gib) in
            [37, 36, 37, 90, 43, 40, 40, 77, 42, 39, 50, 69, 50, 47, 50, 53, 56, 50, 46, 48]
                .iter()
                .enumerate()
        {
            let vm = VmGroup::new(&format!("vm{index}"), Memory::from_gib(*gib), 1);
            plan.vms.push(vm);
        }
        let mut cache = WorkerCache::default();
        cache.set_plan(Some(&encode(&plan)));
        assert_eq!(cache.results().1.levels[1].verdict, Verdict::Fails);
        let mut refinements = Vec::new();
        RefineResults.handle(&mut cache, &mut |partial| refinements.extend(partial));
        for refinement in refinements {
            ApplyRefinement(refinement).handle(&mut cache, &mut |_| {});
        }
        assert_eq!(cache.results().1.levels[1].verdict, Verdict::Survives);
        let mut pool_cache = WorkerCache::default();
        pool_cache.set_plan(Some(&encode(&plan)));
        assert_eq!(pool_cache.settled_results().1.levels[1].verdict, Verdict::Survives);
        // The failures still describe an even spread, which does not pass.
        let matrix = Matrix::from_answers(
            pool_cache.results().1.assessment.answers.as_ref().expect("no errors"),
            &|_| true,
        );
        let single_failures = matrix.rows.iter().filter_map(|row| row.last());
        assert!(
            single_failures.clone().count() == 6
                && single_failures.clone().any(|failure| failure.status != Status::Ok)
        );
    }
}
