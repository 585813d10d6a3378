//! Exposes each benchmark operation to JavaScript, where `tests/web/bench.mjs` times it.

use headroom_document::{document, link};
use headroom_model::model::PlatformId;
use headroom_model::settings::Effort;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::clusters::plan_by_name;
use crate::operations::{
    AssessedPlan, answer_label, assess_fully, sweep_migration_ranges, sweep_migrations,
    verdict_label,
};

/// An assessed benchmark plan and its encoded link.
#[wasm_bindgen]
pub struct Bench(AssessedPlan, String);

#[wasm_bindgen]
impl Bench {
    /// Builds and assesses the named cluster. Returns `None` if the name is unknown.
    pub fn prepare(name: &str) -> Option<Bench> {
        let assessed = AssessedPlan::new(plan_by_name(name)?)?;
        let link = link::encode(&assessed.plan);
        Some(Bench(assessed, link))
    }

    /// The number of VMs.
    pub fn vms(&self) -> u32 {
        self.0.plan.vm_count() as u32
    }

    /// Encodes the plan as a JSON document.
    pub fn document(&self) -> String {
        document::encode(&self.0.plan)
    }

    /// Validates the plan and returns the verdict for single failures.
    pub fn verdict(&self) -> String {
        self.0.verdict().map_or("errors", verdict_label).to_owned()
    }

    /// Checks the current placement against every single failure.
    #[wasm_bindgen(js_name = givenFailures)]
    pub fn given_failures(&self) -> String {
        verdict_label(self.0.check_single_failures().verdict).to_owned()
    }

    /// Checks the current placement against every pair of failures.
    #[wasm_bindgen(js_name = givenPairs)]
    pub fn given_pairs(&self) -> String {
        verdict_label(self.0.check_failure_pairs().verdict).to_owned()
    }

    /// Searches for a placement that survives any single failure.
    pub fn planned(&self) -> String {
        answer_label(&self.0.plan_placement(Effort::INTERACTIVE)).to_owned()
    }

    /// Compares each vendor rule with the proved result, and counts the wrong ones.
    pub fn rules(&self) -> String {
        let wrong = self.0.compare_rules().iter().filter(|rule| rule.is_wrong()).count();
        format!("{wrong} wrong")
    }

    /// Runs the readiness checks and counts the findings.
    pub fn checks(&self) -> usize {
        self.0.check_readiness()
    }

    /// Calculates the recommended actions with their verdicts, and counts them.
    pub fn next(&self) -> Option<usize> {
        self.0.advice().map(|advice| advice.actions.len())
    }

    /// The lower and upper bound on how many more probe VMs fit.
    pub fn headroom(&self, thorough: bool) -> Vec<u32> {
        let effort = if thorough { Effort::THOROUGH } else { Effort::INTERACTIVE };
        let headroom = self.0.headroom(effort);
        vec![headroom.at_least, headroom.at_most]
    }

    /// Encodes the plan as a link and returns its length.
    pub fn link(&self) -> u32 {
        link::encode(&self.0.plan).len() as u32
    }

    /// Decodes the link and returns whether it contains the same plan.
    #[wasm_bindgen(js_name = openLink)]
    pub fn open_link(&self) -> bool {
        link::decode(&self.1).is_ok_and(|plan| plan == self.0.plan)
    }

    /// Predicts 10,000 live migrations on the platform with this key, and counts those that
    /// converge.
    pub fn migrations(&self, platform: &str) -> u32 {
        PlatformId::from_key(platform).map_or(0, sweep_migrations)
    }

    /// Calculates time ranges for the same migrations, and counts those that have one.
    #[wasm_bindgen(js_name = bands)]
    pub fn migration_ranges(&self, platform: &str) -> u32 {
        PlatformId::from_key(platform).map_or(0, sweep_migration_ranges)
    }

    /// Edits one VM and reassesses the plan.
    pub fn edit(&mut self) -> bool {
        self.0.edit();
        assess_fully(&self.0.plan, Effort::INTERACTIVE).is_some()
    }
}
