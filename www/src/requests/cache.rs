//! A worker's cache between requests: the last plan with its results, and the tables being
//! imported.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::analysis::overview::Overview;
use headroom_analysis::analysis::reuse::Reusable;
use headroom_model::model::{HostLabels, Plan, PlatformId};
use headroom_model::settings::Effort;

use super::decode;
use super::tables::ImportCache;

/// The state that a worker keeps between requests.
#[derive(Default)]
pub struct WorkerCache {
    /// The encoded plan, used to detect whether the next request has the same plan.
    plan_bytes: Vec<u8>,
    plan: Option<Plan>,
    provisional: Option<Analysis<'static>>,
    analysis: Option<Analysis<'static>>,
    /// The results of the last provisional and final analyses that may hold for the next plan.
    reusable: [Vec<Reusable>; 2],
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
        for (old, reusable) in
            [self.provisional.take(), self.analysis.take()].iter().zip(&mut self.reusable)
        {
            if let Some(old) = old {
                *reusable = old.reusable();
            }
        }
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

    /// The analysis of the plan. It keeps its results until the plan changes.
    pub fn analysis(&mut self) -> &Analysis<'static> {
        let analysis = self.analysis.take().unwrap_or_else(|| {
            let plan = self.plan();
            let effort = Effort::thorough(&plan);
            Analysis::owning(plan, effort).reusing(std::mem::take(&mut self.reusable[1]))
        });
        self.analysis.insert(analysis)
    }

    /// The analysis that the main worker gives while the user types. It may be undecided where the
    /// final one is not.
    pub fn provisional(&mut self) -> &Analysis<'static> {
        let analysis = self.provisional.take().unwrap_or_else(|| {
            Analysis::owning(self.plan(), Effort::INTERACTIVE)
                .reusing(std::mem::take(&mut self.reusable[0]))
        });
        self.provisional.insert(analysis)
    }

    /// The provisional analysis if it has decided the placement and its failures, and otherwise the final one.
    pub fn decided(&mut self) -> &Analysis<'static> {
        let is_open = |overview: Overview| {
            overview.assessment().is_provisional() || overview.assessment().is_over_budget()
        };
        if self.analysis.is_some() || self.provisional().overview().is_some_and(is_open) {
            return self.analysis();
        }
        self.provisional()
    }
}
