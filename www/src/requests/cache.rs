//! A worker's cache between requests: the last plan with its results, and the tables being
//! imported.

use headroom::Analysis;
use headroom::model::{HostLabels, Plan, PlatformId};
use headroom::settings::Effort;
use headroom_analysis::analysis::plan_results::PlanResults;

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

impl WorkerCache {
    /// Sets the encoded plan for the next request, and discards the cached results if it differs.
    /// `None` leaves the cache unchanged.
    pub fn set_plan(&mut self, plan: Option<&[u8]>) {
        let Some(plan_bytes) = plan.filter(|plan_bytes| *plan_bytes != self.plan_bytes) else {
            return;
        };
        self.plan_bytes = plan_bytes.to_vec();
        self.plan = decode(plan_bytes).map(|plan| Plan { host_labels: HostLabels::Short, ..plan });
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
        Plan { host_labels: HostLabels::Full, ..self.plan() }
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
        let plan = self.plan.get_or_insert_with(|| Plan::empty("", PlatformId::HyperV2022));
        let results = self.results.get_or_insert_with(|| PlanResults::interactive(plan));
        (plan, results)
    }

    /// Like [`Self::results`], but first replaces a provisional placement with the final one. Pool
    /// workers need this, because only the main worker receives refinements.
    pub fn settled_results(&mut self) -> (&Plan, &mut PlanResults) {
        let (plan, results) = self.results();
        results.settle(plan);
        (plan, results)
    }
}
