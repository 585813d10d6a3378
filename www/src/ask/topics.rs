//! Worker requests for results that are calculated on demand.

use headroom::assess::Answers;
use headroom::base::explain::Explanation;
use headroom::model::Plan;
use headroom::report::advice::{describe, effect};
use headroom::report::blocks::TextSection;
use headroom::report::compare::compare;
use headroom::report::explain::about;
use headroom::settings::Effort;
use serde::{Deserialize, Serialize};

use super::deepen::levels_of;
use super::{Ask, WorkerCache};
use crate::report::key_figures::{self, KeyFigure};
use crate::report::{placement, topic};

/// The result of a topic, by its key. `None` if the topic has nothing to report.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Topic(pub String);

impl Ask for Topic {
    type Answer = Option<TextSection>;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let analysis = desk.analysis();
        let plan = analysis.plan();
        match self.0.as_str() {
            "alternatives" => placement::alternatives(analysis),
            key => topic::of_page(plan, key).or_else(|| describe(analysis, key)),
        }
    }
}

/// The number of moves for the overview's placement card.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct FewestMoves;

impl Ask for FewestMoves {
    type Answer = Option<KeyFigure>;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let analysis = desk.analysis();
        let for_checks = analysis
            .moves_for_checks()
            .and_then(|_| placement::moving_fix(analysis))
            .map(|(_, moves)| headroom::advice::moves::Advice::Moves(moves.clone()));
        Some(key_figures::moves(
            analysis.answers()?,
            for_checks.as_ref().or(analysis.moves())?,
        ))
    }
}

/// How were the numbers behind the button of this key calculated?
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Explain(pub String);

impl Ask for Explain {
    type Answer = Vec<Explanation>;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Self::Answer)) -> Self::Answer {
        let (plan, known) = desk.settled();
        let levels = |answers: &Answers| levels_of(answers, Effort::thorough(plan));
        about(plan, &known.assessment, levels, &self.0)
    }
}

/// How does the plan differ from this one?
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Compare(pub Box<Plan>);

impl Ask for Compare {
    type Answer = TextSection;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(TextSection)) -> TextSection {
        let plan = desk.plan();
        let other = Plan {
            host_labels: plan.host_labels,
            ..*self.0
        };
        let both = [("The other plan", &other), ("This plan", &plan)];
        compare(both, Effort::thorough(&plan))
    }
}

/// What would this plan change about migrations?
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Effect {
    /// The plan with other settings.
    pub after: Box<Plan>,
    /// The VM groups that are looked at.
    pub groups: Vec<usize>,
}

impl Ask for Effect {
    type Answer = TextSection;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(TextSection)) -> TextSection {
        effect(&desk.plan(), &self.after, &self.groups)
    }
}
