//! [`FixText`], the form in which every output shows a fix: a title, numbered steps and conditions.
//!
//! Invariant: a step that protects comes before a step that adds load or risk, and each side effect
//! belongs to one step.

use headroom_analysis::advice::fixes::{Action, Binding, Fix, Stage};
use headroom_model::base::words::capitalized;
use serde::{Deserialize, Serialize};

use super::super::proposal::{balancer_instruction, has_automated_drs};
use super::side_effects::{self, uses_pacemaker};
use super::steps::{Source, instruction};
use super::titles;

/// A longer instruction is too long for a title.
const MAX_TITLE_LENGTH: usize = 90;

/// The words for a fix.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct FixText {
    /// The steps in a few words, or else the conditions. It has no period.
    pub title: String,
    /// The changes to the real cluster, in a safe order.
    pub steps: Vec<FixStep>,
    /// What to accept or to verify. These change only the plan.
    pub conditions: Vec<FixStep>,
}

/// One setting, one set of moves, or one condition.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct FixStep {
    /// A test to run first.
    pub precaution: Option<String>,
    /// What to do.
    pub instruction: String,
    /// What this step alone does to running VMs.
    pub effect: Option<String>,
}

impl FixStep {
    /// All its sentences.
    pub fn text(&self) -> String {
        let sentences = self.precaution.iter().chain([&self.instruction]).chain(&self.effect);
        Vec::from_iter(sentences.cloned()).join(" ")
    }

    fn add_effect(&mut self, sentence: &str) {
        let earlier = self.effect.take().map_or_else(String::new, |effect| effect + " ");
        self.effect = Some(earlier + sentence);
    }
}

impl FixText {
    /// Words an action.
    pub fn new(action: &Action) -> FixText {
        FixText::from_steps(action, ordered_steps(action))
    }

    fn from_steps(action: &Action, steps: Vec<(Source, FixStep)>) -> FixText {
        let merged = merged_conditions(action);
        let conditions =
            merged.iter().map(|fix| (Source::Fix(fix), word(action, Source::Fix(fix))));
        let conditions = Vec::from_iter(conditions);
        let titled = if steps.is_empty() { &conditions } else { &steps };
        let title = match titled.as_slice() {
            [(_, only)] if only.instruction.chars().count() <= MAX_TITLE_LENGTH => {
                only.instruction.trim_end_matches('.').to_owned()
            }
            parts => titles::title(action, parts.iter().map(|(source, _)| *source)),
        };
        let [steps, conditions] =
            [steps, conditions].map(|parts| parts.into_iter().map(|(_, step)| step).collect());
        FixText { title, steps, conditions }
    }

    fn is_title(&self, step: &FixStep) -> bool {
        step.instruction.strip_suffix('.') == Some(&self.title)
    }

    /// The steps to number under the title. A single step needs no number.
    pub fn numbered(&self) -> &[FixStep] {
        if self.steps.len() > 1 { &self.steps } else { &[] }
    }

    /// What follows those steps: a single step and the conditions, without repeating the title.
    pub fn remarks(&self) -> Vec<String> {
        let unlisted = self.steps.iter().filter(|_| self.numbered().is_empty());
        let mut remarks = Vec::new();
        for step in unlisted.chain(&self.conditions) {
            if self.is_title(step) {
                remarks.extend(step.precaution.iter().chain(&step.effect).cloned());
            } else {
                remarks.push(step.text());
            }
        }
        remarks
    }

    /// The lines under the title: one for each numbered step, and one for the remarks.
    pub fn lines(&self) -> Vec<String> {
        let steps = (1..).zip(self.numbered());
        let steps = steps.map(|(number, step)| format!("Step {number}: {}", step.text()));
        let remarks = Some(self.remarks().join(" ")).filter(|text| !text.is_empty());
        steps.chain(remarks).collect()
    }

    /// The whole fix for a table cell or a sentence. A single step needs no title there.
    pub fn paragraph(&self) -> String {
        if self.numbered().is_empty() {
            return self.sentences().join(" ");
        }
        [vec![format!("{}.", self.title)], self.lines()].concat().join(" ")
    }

    /// The text of each step, followed by that of each condition.
    pub fn sentences(&self) -> Vec<String> {
        self.steps.iter().chain(&self.conditions).map(FixStep::text).collect()
    }

    /// Whether a step has a test to run first.
    pub(crate) fn has_precaution(&self) -> bool {
        self.steps.iter().any(|step| step.precaution.is_some())
    }

    /// Whether a step has a side effect or a test to run first.
    pub(crate) fn has_side_effects(&self) -> bool {
        self.has_precaution() || self.steps.iter().any(|step| step.effect.is_some())
    }
}

/// The text of each step of an action in order, followed by that of each condition.
pub fn sentences(action: &Action) -> Vec<String> {
    FixText::new(action).sentences()
}

/// The title of an action, without a period.
pub fn title(action: &Action) -> String {
    FixText::new(action).title
}

/// The same, but `None` if the action has only conditions.
pub fn free_steps_title(action: &Action) -> Option<String> {
    let text = FixText::new(action);
    (!text.steps.is_empty()).then_some(text.title)
}

/// Every step in order and in a few words, without a period. A title can merge or omit some.
pub fn step_titles(action: &Action) -> Vec<String> {
    let mut titles = Vec::new();
    for (source, step) in ordered_steps(action) {
        // The names of images and devices would keep the steps of several clusters from being equal.
        let is_long = matches!(source, Source::Fix(Fix::ProvideAccess(_)))
            || step.instruction.chars().count() > MAX_TITLE_LENGTH;
        let title = if is_long {
            capitalized(&titles::step_phrase(action, source))
        } else {
            step.instruction.trim_end_matches('.').to_owned()
        };
        if !titles.contains(&title) {
            titles.push(title);
        }
    }
    if titles.is_empty() { vec![title(action)] } else { titles }
}

/// The steps in order, with Pacemaker's dry run and its reaction.
pub(in crate::report) fn ordered_steps(action: &Action) -> Vec<(Source<'_>, FixStep)> {
    let mut steps =
        Vec::from_iter(order(action).into_iter().map(|source| (source, word(action, source))));
    let is_trigger = |source: &Source| match source {
        Source::Fix(fix) => side_effects::fix_triggers_scheduler(fix),
        Source::Balancer(_) => false,
    };
    let [dry_run, reaction] = side_effects::for_action(action);
    if let Some((_, step)) = steps.iter_mut().find(|(source, _)| is_trigger(source)) {
        step.precaution = dry_run;
    }
    if let Some(((_, last), reaction)) = steps.last_mut().zip(reaction) {
        last.add_effect(&reaction);
    }
    steps
}

/// The balancer stops first. A witness precedes HA, which fences a host that has lost quorum. Restart
/// settings precede the moves, except on Pacemaker, which applies them to running VMs at once.
fn order(action: &Action) -> Vec<Source<'_>> {
    let (mut quorum, mut early, mut layout, mut late) = (vec![], vec![], vec![], vec![]);
    for fix in action.fixes().filter(|fix| !fix.edits_only_plan()) {
        let phase = match fix {
            Fix::Witness { .. } | Fix::ThirdPlace | Fix::HostsVote | Fix::EqualizeVotes
                if layout.is_empty() =>
            {
                &mut quorum
            }
            Fix::SetScheduler(_) | Fix::RaisePriority(_) if !uses_pacemaker(&action.then.plan) => {
                &mut early
            }
            Fix::AddMonitors(_) if action.purchases().next().is_some() => &mut late,
            _ => match fix.stage() {
                Stage::Preparation => &mut early,
                Stage::Layout => &mut layout,
                Stage::Restarts => &mut late,
            },
        };
        phase.push(Source::Fix(fix));
    }
    let mut sources = [quorum, early, layout, late].concat();
    let balancer = balancer_instruction(&action.then.plan).filter(|_| action.moves_vms());
    // DRS follows a new rule at once, so the hosts must be ready for the VMs.
    let first_move = sources.iter().position(|source| matches!(source, Source::Fix(Fix::Move(_))));
    let position = first_move.filter(|_| has_automated_drs(&action.then.plan)).unwrap_or(0);
    sources.splice(position..position, balancer.map(Source::Balancer));
    sources
}

/// The parts that change only the plan. The VMs that may stay down share the first.
fn merged_conditions(action: &Action) -> Vec<Fix> {
    let (mut vms, mut others) = (Vec::new(), Vec::new());
    for fix in action.fixes().filter(|fix| fix.edits_only_plan()) {
        match fix {
            Fix::LeaveDown { vms: names, .. } | Fix::LeaveBoundDown { vms: names, .. } => {
                vms.extend_from_slice(names);
            }
            _ => others.push(fix.clone()),
        }
    }
    let tie = (!vms.is_empty()).then_some(Fix::LeaveBoundDown { binding: Binding::Other, vms });
    tie.into_iter().chain(others).collect()
}

fn word(action: &Action, source: Source) -> FixStep {
    let (instruction, effect) = match source {
        Source::Balancer(instruction) => (instruction.to_owned(), None),
        Source::Fix(fix) => (
            instruction(fix, &action.then.plan, &action.then.assessment),
            side_effects::for_fix(action, fix),
        ),
    };
    FixStep { precaution: None, instruction, effect }
}
