//! Combines direct fixes, capacity steps and restart fixes into actions after which no check fails.

use std::rc::Rc;

use super::super::judge::worsened;
use super::super::shared::SharedSearches;
use super::action::Action;
use super::fix::{Fix, for_failed, for_unconfirmed};
use super::outlook::Outlook;
use super::{Step, hardware, restart, search};
use crate::assess::checks::{CheckState, SummaryStatus};
use crate::model::{CheckKind, Plan};
use crate::settings::Effort;

/// How often the search continues from the best action that leaves the cluster unsafe.
const MAX_CONTINUATIONS: u32 = 2;

/// The actions that were found.
#[derive(Default)]
pub(super) struct Found {
    /// Those that may be listed.
    pub(super) fixes: Vec<Rc<Action>>,
    /// The best one after which a check still fails.
    pub(super) partial: Option<Rc<Action>>,
}

/// Searches all actions for a plan. `progress` receives the result so far whenever it grows.
pub(super) fn actions(
    plan: &Plan,
    now: &Outlook,
    shared: &SharedSearches,
    effort: Effort,
    progress: &mut dyn FnMut(&Found),
) -> Found {
    let mut planner = Planner {
        now,
        shared,
        effort,
        found: Found::default(),
        progress,
    };
    let mut fixed = plan.clone();
    let fixes = for_failed(&mut fixed, now);
    let start = Action::from_fixes(plan, fixes, &fixed, effort);
    let start = start.unwrap_or_else(|| Action::none(plan, now));
    if start.then.summary.status == SummaryStatus::Unconfirmed {
        planner.confirm(&start);
    }
    planner.continue_from(&start);
    let mut last = Rc::new(start);
    for _ in 0..MAX_CONTINUATIONS {
        let is_new =
            |partial: &Rc<Action>| partial.plan != last.plan && planner.found.fixes.is_empty();
        let Some(partial) = planner.found.partial.clone().filter(is_new) else {
            break;
        };
        planner.continue_from(&partial);
        last = partial;
    }
    planner.found
}

struct Planner<'a> {
    now: &'a Outlook,
    shared: &'a SharedSearches,
    effort: Effort,
    found: Found,
    progress: &'a mut dyn FnMut(&Found),
}

impl Planner<'_> {
    /// Offers an action by itself, and with whatever else its plan needs.
    fn continue_from(&mut self, start: &Action) {
        let effort = self.effort;
        if !start.is_empty() {
            self.keep(start.clone());
        }
        if needs_restart_fix(&start.then) {
            for fix in restart::fixes(&start.plan, &start.then, effort) {
                self.keep(start.followed_by(fix));
            }
        }
        // Optional improvements are searched only for the plan as it is.
        if start.is_empty() || fails_beside_restart(&start.then) {
            let shared = start.is_empty().then_some(self.shared);
            search::actions(&start.plan, &start.then, shared, effort, &mut |action| {
                // An optional improvement is not combined with a fix that works without it.
                if action.is_optional(&start.then)
                    && !fails_beside_restart(&start.then)
                    && needs_restart_fix(&start.then)
                {
                    self.keep(start.followed_by(action.clone()));
                } else {
                    self.finish(start.followed_by(action.clone()));
                }
            });
        }
        if let Some(action) = hardware::memory(&start.plan, &start.then, effort) {
            self.keep(start.followed_by(action));
        }
        let buys = |action: &Rc<Action>| {
            !action.is_optional(self.now)
                && action.steps.iter().any(|step| matches!(step, Step::Buy(_)))
        };
        if (needs_restart_fix(&start.then) || !self.found.fixes.iter().any(buys))
            && let Some(action) = hardware::hosts(&start.plan, &start.then, effort)
        {
            self.keep(start.followed_by(action));
        }
    }

    /// Offers the fixes that confirm the unconfirmed checks.
    fn confirm(&mut self, start: &Action) {
        for accepts_ratio in [false, true] {
            let mut plan = start.plan.clone();
            let fixes = for_unconfirmed(&mut plan, &start.then, accepts_ratio);
            if accepts_ratio
                && !fixes
                    .iter()
                    .any(|fix| matches!(fix, Fix::AcceptCpuRatio(_)))
            {
                return;
            }
            match Action::from_fixes(&start.plan, fixes, &plan, self.effort) {
                Some(action) if fails_beside_restart(&action.then) => {
                    self.continue_from(&start.followed_by(action));
                }
                Some(action) => self.finish(start.followed_by(action)),
                None => {}
            }
        }
    }

    /// Offers an action, with the cheapest restart fix if it needs one.
    fn finish(&mut self, action: Action) {
        let (plan, then, effort) = (&action.plan, &action.then, self.effort);
        let cheapest = || {
            let free = restart::fixes(plan, then, effort).next();
            free.or_else(|| hardware::hosts(plan, then, effort))
        };
        let fix = needs_restart_fix(then).then(cheapest).flatten();
        self.keep(match fix {
            Some(fix) => action.followed_by(fix),
            None => action,
        });
    }

    fn keep(&mut self, action: Action) {
        if action.ignores_dependency() {
            return;
        }
        let found = &mut self.found;
        if action.is_fix_for(self.now) {
            let is_same =
                |known: &Rc<Action>| known.cost() == action.cost() && known.plan == action.plan;
            if !found.fixes.iter().any(is_same) {
                found.fixes.push(Rc::new(action));
                (self.progress)(found);
            }
            return;
        }
        let progress = |one: &Outlook| {
            let target = self.now.answers.cluster.failures;
            (std::cmp::Reverse(one.concerns()), one.reached(target))
        };
        let best = found.partial.as_ref().map_or(self.now, |known| &known.then);
        let is_harmless = worsened(&self.now.summary, &action.then.summary).is_none();
        // A direct fix can uncover a failure that it does not cause, so it is always worth continuing from.
        let is_first = found.partial.is_none() && !action.fixes.is_empty();
        let is_unsafe = self.now.summary.status == SummaryStatus::NotSafe;
        let is_better = is_first || is_harmless && progress(&action.then) > progress(best);
        if is_unsafe && is_better && !action.is_harmful() {
            found.partial = Some(Rc::new(action));
        }
    }
}

fn fails_beside_restart(outlook: &Outlook) -> bool {
    let mut concerns = outlook.summary.concerns();
    concerns.any(|check| check.state == CheckState::Fail && check.kind != CheckKind::Restart)
}

fn needs_restart_fix(outlook: &Outlook) -> bool {
    let is_open = !outlook.summary.state(CheckKind::Restart).is_acceptable()
        || outlook.answers.spread_concern().is_some();
    is_open && !fails_beside_restart(outlook)
}
