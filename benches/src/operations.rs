//! The operations to benchmark, separated so that each can be timed.

use headroom_analysis::advice::fixes::{RecommendedActions, recommend_actions};
use headroom_analysis::readiness::readiness;
use headroom_analysis::rules::{RuleComparison, compare};
use headroom_assess::assess::{Assessment, BestCase, CapacityLevels, assess};
use headroom_migration::precopy::outcome;
use headroom_migration::ranges::LiveSampler;
use headroom_migration::{Environment, VmInputs};
use headroom_model::model::{Plan, PlatformId, VmGroup, VmMemory};
use headroom_model::settings::Effort;
use headroom_model::units::{BitRate, ByteRate, Memory};
use headroom_solver::cluster::Placement;
use headroom_solver::placement::{Answer, Headroom};
use headroom_solver::survival::{self, Level, PlacementState, Verdict};
use headroom_solver::{placement, validate};

/// A plan with its initial assessment, so that later steps can be timed in isolation.
pub struct AssessedPlan {
    /// The plan.
    pub plan: Plan,
    /// The results with interactive effort.
    pub assessment: Assessment,
    levels: CapacityLevels,
    /// The best case with interactive effort.
    pub best_case: BestCase,
}

/// The whole assessment: the status, the levels beyond the target, and the best case.
pub fn assess_fully(plan: &Plan, effort: Effort) -> Option<(Assessment, CapacityLevels, BestCase)> {
    let assessment = assess(plan, effort).ok()?;
    let levels = CapacityLevels::search(plan, &assessment, effort);
    let best_case = BestCase::search(plan, &assessment, effort);
    Some((assessment, levels, best_case))
}

impl AssessedPlan {
    /// Assesses a plan. Returns `None` if it has errors.
    pub fn new(plan: Plan) -> Option<AssessedPlan> {
        let (assessment, levels, best_case) = assess_fully(&plan, Effort::INTERACTIVE)?;
        Some(AssessedPlan { plan, assessment, levels, best_case })
    }

    /// Validates the plan, and checks whether the current placement survives any single failure.
    pub fn verdict(&self) -> Option<Verdict> {
        let cluster = validate::check(&self.plan).cluster?;
        let placement = Placement::given(&cluster);
        let state = PlacementState::new(&cluster, &placement);
        Some(survival::level(&state, 1, Effort::INTERACTIVE).verdict)
    }

    /// Checks the current placement against every single failure, without validating the plan
    /// again.
    pub fn check_single_failures(&self) -> Level {
        survival::level(&self.assessment.placement_state(), 1, Effort::INTERACTIVE)
    }

    /// Checks the current placement against every pair of failures.
    pub fn check_failure_pairs(&self) -> Level {
        survival::level(&self.assessment.placement_state(), 2, Effort::THOROUGH)
    }

    /// Searches for a placement that survives any single failure.
    pub fn plan_placement(&self, effort: Effort) -> Answer {
        placement::plan(&self.assessment.cluster, 1, effort)
    }

    /// Calculates how many more probe VMs fit.
    pub fn headroom(&self, effort: Effort) -> Headroom {
        headroom_solver::placement::headroom::headroom(
            &self.assessment.cluster,
            1,
            &self.best_case.planned,
            effort,
        )
    }

    /// Compares each vendor rule with the proved result.
    pub fn compare_rules(&self) -> Vec<RuleComparison> {
        compare(&self.plan, self.assessment.capacity_only().with_levels(&self.levels))
    }

    /// Runs the readiness checks and counts the findings.
    pub fn check_readiness(&self) -> usize {
        readiness(&self.plan, &self.assessment).len()
    }

    /// Calculates the recommended actions, each with its verdict.
    pub fn advice(&self) -> Option<RecommendedActions> {
        recommend_actions(&self.plan, Effort::thorough(&self.plan))
    }

    /// Simulates a user's edit by toggling the first VM between 4 and 5 GiB.
    pub fn edit(&mut self) {
        if let Some(vm) = self.plan.vms.first_mut() {
            let four = VmMemory::Static(Memory::from_gib(4));
            let five = VmMemory::Static(Memory::from_gib(5));
            vm.memory = if vm.memory == four { five } else { four };
        }
    }
}

/// Predicts 10,000 live migrations (25 VM sizes, 20 link speeds and 20 dirty rates), and counts
/// those that converge unaided.
pub fn sweep_migrations(platform: PlatformId) -> u32 {
    sweep(platform, |environment| {
        move |vm| {
            let live = environment.live(&VmInputs::from_group(vm, platform));
            live.is_some_and(|live| outcome(&live).converges())
        }
    })
}

/// Calculates time ranges for the same migrations, and counts those that have one.
pub fn sweep_migration_ranges(platform: PlatformId) -> u32 {
    sweep(platform, |environment| {
        let live = LiveSampler::new(&environment);
        move |vm| live.ranges(vm).is_some()
    })
}

/// Counts the migrations that satisfy a predicate, which `make_predicate` builds for each link
/// speed.
fn sweep<Predicate: Fn(&VmGroup) -> bool>(
    platform: PlatformId,
    make_predicate: impl Fn(Environment) -> Predicate,
) -> u32 {
    let mut plan = Plan::empty("Sweep", platform);
    let mut count = 0;
    for gib in 1..=25 {
        let mut vm = VmGroup::new("vm", Memory::from_gib(gib * 4), 4);
        for link in 1..=20 {
            plan.network.link_speed = Some(BitRate::from_gigabits(link * 2));
            let predicate = make_predicate(Environment::from_plan(&plan));
            for rate in 1..=20 {
                vm.workload.dirty_rate = Some(ByteRate::from_megabytes(rate * rate * 5));
                count += u32::from(predicate(&vm));
            }
        }
    }
    count
}

/// The label of a placement result in tables.
pub fn answer_label(answer: &Answer) -> &'static str {
    match answer {
        Answer::Placed(_) => "yes",
        Answer::Impossible(_) => "no",
        Answer::Undecided => "open",
    }
}

/// The label of a verdict in tables.
pub fn verdict_label(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Survives => "yes",
        Verdict::Fails => "no",
        Verdict::Undecided => "open",
    }
}

#[cfg(test)]
mod tests {
    use headroom_model::settings::Effort;

    use super::AssessedPlan;
    use crate::clusters::plan_by_name;

    /// The gap remains because each CPU-heavy host has 0.5 GiB free, which no swap of two VMs can
    /// consolidate.
    #[test]
    fn headroom_bounds_differ_by_one_on_heterogeneous_hosts() {
        let assessed = plan_by_name("64x6000-unlike").and_then(AssessedPlan::new);
        let headroom = assessed.map(|assessed| assessed.headroom(Effort::QUICK));
        let bounds = headroom.map(|headroom| (headroom.at_least, headroom.at_most));
        assert_eq!(bounds, Some((962, 963)));
    }
}
