//! A worker's cache between requests: the last plan with its results, and the tables being
//! imported.

use headroom::Analysis;
use headroom::assess::{Answers, Assessment, Refined, assess};
use headroom::model::{HostLabels, Plan, PlatformId};
use headroom::settings::Effort;
use headroom::survival::{Level, deeper};

use super::decode;
use super::tables::ImportCache;

/// The state that a worker keeps between requests.
#[derive(Default)]
pub struct WorkerCache {
    /// The encoded plan, used to detect whether the next request has the same plan.
    plan_bytes: Vec<u8>,
    plan: Option<Plan>,
    results: Option<PlanResults>,
    analysis: Option<Analysis<'static>>,
    /// Files that are being imported.
    pub tables: ImportCache,
}

/// The results calculated for a plan so far.
pub struct PlanResults {
    /// The plan's problems and answers.
    pub assessment: Assessment,
    /// The results for each number of simultaneous failures counted so far.
    pub levels: Vec<Level>,
}

impl PlanResults {
    /// Assesses the plan with an effort low enough for interactive use.
    pub fn interactive(plan: &Plan) -> PlanResults {
        let assessment = assess(plan, Effort::INTERACTIVE);
        let levels = assessment.answers.as_ref().map(interactive_levels);
        PlanResults {
            levels: levels.unwrap_or_default(),
            assessment,
        }
    }

    /// Merges the results of a longer search on the same plan.
    pub fn apply_refinement(&mut self, plan: &Plan, refined: Refined) {
        if let Some(answers) = &mut self.assessment.answers
            && answers.apply_refinement(plan, refined)
        {
            self.levels = interactive_levels(answers);
        }
    }

    /// Whether a longer search could improve the results.
    pub fn can_refine(&self) -> bool {
        let can_refine = |answers: &Answers| {
            answers.can_refine()
                || deeper::next(&answers.placement_state(), &self.levels, 0).is_some()
        };
        self.assessment.answers.as_ref().is_some_and(can_refine)
    }
}

/// The levels of the assessment, plus those that are cheap to count.
fn interactive_levels(answers: &Answers) -> Vec<Level> {
    let mut levels = answers.levels.clone();
    deeper::count_small(&answers.placement_state(), &mut levels);
    levels
}

impl WorkerCache {
    /// Sets the encoded plan for the next request, and discards the cached results if it differs.
    /// `None` leaves the cache unchanged.
    pub fn set_plan(&mut self, plan: Option<&[u8]>) {
        let Some(plan_bytes) = plan.filter(|plan_bytes| *plan_bytes != self.plan_bytes) else {
            return;
        };
        self.plan_bytes = plan_bytes.to_vec();
        self.plan = decode(plan_bytes).map(|plan| Plan {
            host_labels: HostLabels::Short,
            ..plan
        });
        self.results = None;
        self.analysis = None;
    }

    /// The plan of the current request, or an empty plan if none was ever sent.
    pub fn plan(&self) -> Plan {
        let plan = self.plan.clone();
        plan.unwrap_or_else(|| Plan::empty("", PlatformId::HyperV2022))
    }

    /// The plan for exported files, which name hosts in full.
    pub fn plan_for_export(&self) -> Plan {
        Plan {
            host_labels: HostLabels::Full,
            ..self.plan()
        }
    }

    /// The thorough analysis of the plan. It keeps its results until the plan changes.
    pub fn analysis(&mut self) -> &Analysis<'static> {
        let analysis = self.analysis.take().unwrap_or_else(|| {
            let plan = self.plan();
            let effort = Effort::thorough(&plan);
            Analysis::owning(plan, effort)
        });
        self.analysis.insert(analysis)
    }

    /// The plan and its results. The first call runs the interactive assessment.
    pub fn results(&mut self) -> (&Plan, &mut PlanResults) {
        let plan = self
            .plan
            .get_or_insert_with(|| Plan::empty("", PlatformId::HyperV2022));
        let results = self
            .results
            .get_or_insert_with(|| PlanResults::interactive(plan));
        (plan, results)
    }

    /// Like [`Self::results`], but first replaces a provisional placement with the final one. Pool
    /// workers need this, because only the main worker receives refinements.
    pub fn settled_results(&mut self) -> (&Plan, &mut PlanResults) {
        let (plan, results) = self.results();
        if let Some(answers) = &mut results.assessment.answers
            && answers.is_provisional()
            && answers.refine_until_decided(plan, Effort::thorough(plan), false)
        {
            results.levels = interactive_levels(answers);
        }
        (plan, results)
    }
}
