//! The overview's answers that follow the verdict.

use headroom_analysis::analysis::Analysis;
use headroom_text::report::brief::{AdviceName, Brief, HeadroomCard};
use headroom_text::report::{HeadroomText, headroom_answer};
use serde::{Deserialize, Serialize};

use super::WorstFailure;
use super::second_plan::SecondPlan;
use crate::shared::Shared;

/// The brief of one plan, and what the web app needs to draw it and to act on it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Overview {
    pub brief: Brief,
    pub headroom_card: HeadroomCard,
    /// The headline's plan after the failure that decides its status.
    pub failure: Shared<WorstFailure>,
    /// Whether the verdict offers choices, which a later request finds.
    pub has_choices: bool,
    /// Whether the shown placement is the only condition.
    pub is_placed: bool,
    /// The number of VMs that can be added without a fix, and its text.
    pub more_vms: u32,
    pub headroom: HeadroomText,
    /// Whether a larger headroom is sought, and whether that search is still to come.
    pub seeks_larger: bool,
    pub awaits_larger: bool,
    pub second_plan: Option<Shared<SecondPlan>>,
}

impl Overview {
    /// Returns `None` if the plan has errors. Without `with_larger`, it skips the search for a larger headroom.
    pub fn new(analysis: &Analysis, with_larger: bool) -> Option<Overview> {
        let overview = analysis.overview()?;
        let mut brief = Brief::without_larger_headroom(overview, AdviceName::Section);
        if with_larger {
            brief.headroom.add_larger(overview, None);
        }
        let seeks_larger = overview.passing().seeks_larger_headroom();
        Some(Overview {
            brief: brief.beside_choices(overview),
            headroom_card: HeadroomCard::new(overview),
            failure: Shared::new(WorstFailure::for_verdict(overview.leading(), None)),
            has_choices: overview.has_choices(),
            is_placed: overview.placed_plan().is_some(),
            more_vms: overview.headroom().map_or(0, |headroom| headroom.vms),
            headroom: headroom_answer(analysis),
            seeks_larger,
            awaits_larger: seeks_larger && !with_larger,
            second_plan: SecondPlan::new(overview).map(Shared::new),
        })
    }
}
