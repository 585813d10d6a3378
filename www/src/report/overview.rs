//! The overview's answers that follow the verdict.

use headroom_analysis::analysis::Analysis;
use headroom_text::report::advice::FixText;
use headroom_text::report::brief::{AdviceName, Brief, FailureLoad};
use headroom_text::report::{HeadroomText, brief, headroom_answer, survived_failures};
use serde::{Deserialize, Serialize};

use super::WorstFailure;
use super::figure::Figure;
use super::placement_answer::PlacementAnswer;
use super::second_plan::SecondPlan;
use crate::shared::Shared;

/// The brief answers, the headroom and the placement of one plan.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Overview {
    pub brief: Brief,
    /// The headline's plan after the failure that decides its status.
    pub failure: Shared<WorstFailure>,
    /// The next step without a reference to the advice.
    pub step_above_advice: Option<(String, String)>,
    /// Whether the verdict offers choices, which a later request finds.
    pub has_choices: bool,
    /// Whether the shown placement is the only condition.
    pub is_placed: bool,
    /// The status in a few words, with the count of failures.
    pub short_status: String,
    /// The memory that the VMs need, and what the target failures leave.
    pub memory: String,
    pub loads: Vec<FailureLoad>,
    /// The number of VMs that can be added.
    pub more_vms: u32,
    pub headroom: HeadroomText,
    pub headroom_figure: Figure,
    /// The headroom and its limit, as far as the comparison lacks them.
    pub headroom_line: Option<String>,
    /// The larger headroom with its condition. With a second plan, it belongs to that plan.
    pub larger_headroom: Option<String>,
    /// Whether a larger headroom is sought, and whether that search is still to come.
    pub seeks_larger: bool,
    pub awaits_larger: bool,
    /// The side effects of the change behind the larger headroom.
    pub side_effects: Vec<String>,
    pub placement: PlacementAnswer,
    pub second_plan: Option<Shared<SecondPlan>>,
}

impl Overview {
    /// Returns `None` if the plan has errors. Without `with_larger`, it skips the search for a larger headroom.
    pub fn new(analysis: &Analysis, with_larger: bool) -> Option<Overview> {
        let overview = analysis.overview()?;
        let (answers, leading) = (overview.answers(), brief::leading_plan(overview));
        let shown = leading.map_or(overview, |second| second.overview());
        let (recovers, is_placed) =
            (shown.status().recovers(), brief::placed_plan(overview).is_some());
        let model = headroom_text::report::FailureModel::from_cluster(&answers.cluster);
        let (label, failures) =
            (answers.uncounted_summary().label, shown.failures().count().filter(|_| recovers));
        let brief = Brief::without_larger_headroom(overview, AdviceName::Section);
        let headroom_line = if recovers {
            Some(headroom_answer(shown.analysis()).text())
        } else {
            overview.second_plan().and(brief.headroom.clone())
        };
        let second = overview.second_plan();
        let passing = second.map_or(overview, |second| second.overview());
        let searched = Some(passing).filter(|_| with_larger);
        let change = searched.and_then(|passing| passing.larger_headroom()?.change());
        let second_plan = SecondPlan::new(overview);
        Some(Overview {
            brief: brief.beside_choices(overview),
            has_choices: overview.has_choices(),
            failure: Shared::new(WorstFailure::for_verdict(shown, None)),
            headroom_figure: headroom_figure(passing, second_plan.as_ref()),
            step_above_advice: brief::next_step(overview, None).filter(|_| !overview.has_choices()),
            is_placed,
            short_status: match failures.map(|count| (count, model.counted(count.into()))) {
                Some(_) if leading.is_some() => label,
                Some((_, units)) if model.has_domain_failures() => format!("{label}: {units}"),
                Some((count, _)) => format!("{label}: N+{count}"),
                None => label,
            },
            memory: brief::memory_sentences(overview, false),
            loads: brief::drawn_loads(overview),
            more_vms: overview.headroom().map_or(0, |headroom| headroom.vms),
            headroom: headroom_answer(analysis),
            headroom_line,
            larger_headroom: searched.and_then(|_| brief::larger_headroom(overview, None)),
            seeks_larger: passing.seeks_larger_headroom(),
            awaits_larger: !with_larger && passing.seeks_larger_headroom(),
            side_effects: change.map(|change| FixText::new(change).lines()).unwrap_or_default(),
            second_plan: second_plan.map(Shared::new),
            placement: PlacementAnswer::new(overview),
        })
    }
}

/// The headroom of the plan that passes. If that is the `second` one, the figure rises from zero.
fn headroom_figure(
    passing: headroom_analysis::analysis::overview::Overview,
    second: Option<&SecondPlan>,
) -> Figure {
    let text = headroom_answer(passing.analysis());
    let Some(headroom) = passing.headroom().filter(|headroom| headroom.vms > 0) else {
        return Figure::new("0", "more VMs", text.text());
    };
    let number = if text.exact { text.number } else { format!("{}+", text.number) };
    let survive = survived_failures(headroom).map(|target| format!(" and still survive {target}"));
    let addition = format!("can add this many{}.", survive.unwrap_or_default());
    let (value, line) = match second {
        Some(second) => (format!("0 → {number}"), format!("{}, you {addition}", second.labels[1])),
        None => (number, format!("You {addition}")),
    };
    let unit = if headroom.vms == 1 { "more VM" } else { "more VMs" };
    Figure::new(&value, &format!("{unit} of {}", headroom.size.memory), line)
}
