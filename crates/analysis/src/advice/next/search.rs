//! Searches for steps that improve a plan, trying the results of the other analyses alone and
//! combined.

use super::super::change::{places, tolerating};
use super::super::growth::{grown, growth};
use super::super::hosts::{ClassPurchase, Purchases, of_classes};
use super::super::judge::worsened;
use super::super::moves::{Advice, fewest_moves, moves_towards};
use super::super::recommendation::{Change, Recommendation};
use super::super::shared::SharedSearches;
use super::action::Action;
use super::disks::{for_data, for_room};
use super::hardware;
use super::votes::{beside_more_hosts, for_sites, for_tie, for_votes, is_tied};
use super::{Bought, Lack, Mend, Moved, Outlook, Step};
use crate::assess::{Answers, Basis, times_away};
use crate::model::{FailureUnit, HostState, Plan, RuleKind};
use crate::outage::service::{has_rule, parted};
use crate::packing::budget;
use crate::placement::{self, Answer};
use crate::settings::Effort;
use crate::survival::{Health, Verdict};
use crate::units::Memory;
use crate::validate;

/// Growth beyond this month is ignored, because hosts are not ordered two years ahead.
const FAR: u32 = 24;
/// So many VMs get all steps that the fewest moves may take; for more each is dearer.
const MANY: u64 = 1_000;
/// The check that VMs which stand in for each other do not run together.
const APART: &str = "S1";
/// The check that any site may be lost.
const ANY_SITE: &str = "L2";

/// Passes each action that improves capacity, quorum, storage or readiness to `tell`.
pub(super) fn actions(
    plan: &Plan,
    now: &Outlook,
    shared: Option<&SharedSearches>,
    effort: Effort,
    tell: &mut dyn FnMut(&Action),
) {
    let asked = now.answers.cluster.failures;
    // What is not proved to fail may be survived as it is: then nothing has to be done for it.
    let one_more = now.answers.verdict_on(asked.saturating_add(1)) == Verdict::Fails;
    let is_more = now.survives(asked) && one_more && now.summary.concerns().next().is_none();
    let mut search = Search {
        plan,
        now,
        shared,
        failures: asked + u32::from(is_more),
        effort,
        found: Vec::new(),
        tell,
    };
    search.settings();
    search.moves();
    if !search.is_reached() {
        search.together();
    }
    search.try_setting_fixes();
    search.stand_ins();
    search.dangers();
    search.sites();
    if is_more && !now.is_settled() {
        search.purchase(Vec::new(), asked);
    }
    // One failure more is no matter while something is lacking that can be mended.
    if !is_more
        || now.is_settled()
        || !search
            .found
            .iter()
            .any(|action| action.then.improves_on(now))
    {
        search.purchases();
    }
    search.later();
    if !search.is_reached() && !now.survives(asked) {
        search.rules();
    }
}

struct Search<'a> {
    plan: &'a Plan,
    now: &'a Outlook,
    /// `None`: this is not the user's own plan.
    shared: Option<&'a SharedSearches>,
    /// How many failures are to be survived: those to tolerate, or one more where those are.
    failures: u32,
    effort: Effort,
    found: Vec<Action>,
    tell: &'a mut dyn FnMut(&Action),
}

impl Search<'_> {
    /// Whether something was found after which the failures are survived.
    fn is_reached(&self) -> bool {
        let mut found = self.found.iter();
        found.any(|action| action.then.survives(self.failures))
    }

    fn with(&self, steps: &[Step]) -> Plan {
        let mut plan = self.plan.clone();
        for step in steps {
            step.apply(&mut plan);
        }
        plan
    }

    fn keep(&mut self, action: Action) {
        (self.tell)(&action);
        self.found.push(action);
    }

    /// Keeps these steps if they fix something.
    fn offer(&mut self, steps: Vec<Step>) {
        if !steps.is_empty()
            && let Some(action) = self.tried(steps)
        {
            self.keep_if_better(action);
        }
    }

    /// What these steps lead to; nothing if that is known already, or no plan without errors.
    fn tried(&self, steps: Vec<Step>) -> Option<Action> {
        let plan = self.with(&steps);
        if self
            .found
            .iter()
            .any(|action| self.with(&action.steps) == plan)
        {
            return None;
        }
        Action::from_steps(self.plan, steps, self.effort)
    }

    fn keep_if_better(&mut self, action: Action) {
        let asked = self.now.answers.cluster.failures;
        let is_better = |failures| action.then.is_better_than(self.now, failures);
        if is_better(self.failures) || is_better(asked) {
            self.keep(action);
        }
    }

    /// What needs neither moves nor purchases, each by itself.
    fn settings(&mut self) {
        let answers = &self.now.answers;
        let votes = for_tie(self.now).into_iter().chain(for_sites(self.now));
        let hosts = returning(self.plan);
        let data = for_data(self.plan, answers, self.failures);
        for step in votes.into_iter().chain(hosts).chain(data) {
            self.offer(vec![step]);
        }
        if self.now.lacks.contains(&Lack::DiskSpace) {
            self.offer(for_room(self.plan, None));
        }
    }

    /// Moves, such that VMs that are to be kept apart are, if there are such moves.
    fn moves(&mut self) {
        let cluster = &self.now.answers.cluster;
        let is_soft = !cluster.exclusion_is_hard && !cluster.exclusion_groups.is_empty();
        let mut apart = self.plan.clone();
        apart.policy.anti_affinity_is_hard = Some(true);
        for rule in apart
            .rules
            .iter_mut()
            .filter(|rule| rule.kind == RuleKind::AntiAffinity)
        {
            rule.hard = Some(true);
        }
        let asked = cluster.failures;
        let first = |ways: &[(&Plan, u32)]| {
            let mut ways = ways.iter();
            ways.find_map(|(plan, failures)| {
                moves_with(
                    plan,
                    *failures,
                    self.shared.filter(|_| *failures == asked),
                    self.effort,
                )
            })
        };
        let parting = cluster
            .has_met()
            .then(|| first(&[(&apart, asked), (&apart, 0)]));
        let saving = if self.now.survives(self.failures) {
            None
        } else {
            let ways = [(&apart, self.failures), (self.plan, self.failures)];
            first(&ways[..1 + usize::from(is_soft)])
        };
        let mending = if self.now.lacks.contains(&Lack::Rules) {
            first(&[(self.plan, asked), (self.plan, 0)])
        } else {
            None
        };
        let stand_ins = moves_apart(self.plan, &self.now.answers);
        let steps = [stand_ins, parting.flatten(), saving, mending];
        for step in steps.into_iter().flatten() {
            self.offer(vec![step]);
        }
    }

    /// What only helps together: quorum, storage and capacity may all be lacking.
    fn together(&mut self) {
        let answers = &self.now.answers;
        let mut steps = for_ground(self.plan, answers, self.failures);
        self.offer_with_moves(&steps);
        if let Some(hosts) = returning(self.plan) {
            steps.push(hosts);
            self.offer_with_moves(&steps);
        }
    }

    /// Offers steps with the moves that they need, where these are several and nothing else was enough.
    fn offer_with_moves(&mut self, steps: &[Step]) {
        if steps.is_empty() || self.is_reached() {
            return;
        }
        let moves = moves(&self.with(steps), self.failures, self.effort);
        let all: Vec<Step> = steps.iter().cloned().chain(moves).collect();
        if all.len() > 1 {
            self.offer(all);
        }
    }

    /// Rules of the plan that are to blame, where nothing else is enough.
    fn rules(&mut self) {
        let answers = &self.now.answers;
        for blame in [&answers.blame_for_loss, &answers.blame_for_placement] {
            let lifts: Vec<Step> = blame.rules.iter().cloned().map(Step::Lift).collect();
            // Each is enough by itself, or only all of them together are.
            let size = if blame.together { lifts.len() } else { 1 };
            for lifted in lifts.chunks(size.max(1)) {
                let ground = for_ground(self.plan, answers, self.failures);
                let steps: Vec<Step> = ground.into_iter().chain(lifted.iter().cloned()).collect();
                if let Some(alone) = self
                    .tried(steps.clone())
                    .filter(|one| one.then.survives(self.failures))
                {
                    self.keep_if_better(alone);
                    continue;
                }
                let moves = moves(&self.with(&steps), self.failures, self.effort);
                self.offer(steps.into_iter().chain(moves).collect());
            }
        }
    }

    /// Tries each setting change that may fix a shortcoming.
    fn try_setting_fixes(&mut self) {
        let lacks = self.now.lacks.iter();
        let fixes = lacks.filter_map(|lack| Mend::of(self.plan, lack));
        for fix in fixes.collect::<Vec<Mend>>() {
            let Some(mut action) = self.tried(vec![Step::Mend(fix)]) else {
                continue;
            };
            // Hosts that vote may have a tie.
            let is_new = is_tied(&action.then) && !is_tied(self.now);
            if let Some(vote) = for_tie(&action.then).filter(|_| is_new) {
                action.steps.push(vote);
                self.offer(action.steps);
            } else {
                self.keep_if_better(action);
            }
        }
    }

    /// Rules for VMs that only happen to be apart: for all services in one line, or else for each by itself.
    fn stand_ins(&mut self) {
        // Where too many run together now, a rule alone does not separate them.
        if self.now.answers.basis == Basis::Given && self.now.fails(APART) {
            return;
        }
        let loose = Mend::loose_services(self.plan);
        if loose.len() < 2 || !self.keep_apart(&loose) {
            for service in loose {
                self.keep_apart(&[service]);
            }
        }
    }

    /// Keeps rules for these services if nothing stands worse with them; whether it is so.
    fn keep_apart(&mut self, services: &[usize]) -> bool {
        let steps = vec![Step::Mend(Mend::KeepApart(services.to_vec()))];
        let plan = self.with(&steps);
        // A VM has one rule, even if it serves in several services.
        if !services
            .iter()
            .all(|at| has_rule(&plan, &plan.services[*at]))
        {
            return false;
        }
        let is_as_good = |then: &Outlook| {
            then.reached(self.failures) >= self.now.reached(self.failures)
                && then.lacks.iter().all(|lack| self.now.lacks.contains(lack))
                && !then.fails(APART)
        };
        let Some(action) = self.tried(steps).filter(|action| is_as_good(&action.then)) else {
            return false;
        };
        self.keep(action);
        true
    }

    /// Votes, copies, hosts and moves after which any site may be lost, where only a check of the stack asks for that.
    fn sites(&mut self) {
        let (now, effort) = (&self.now.answers, self.effort);
        let is_mended = self.found.iter().any(|one| !one.then.fails(ANY_SITE));
        let is_asked = now.cluster.failure_unit == FailureUnit::Site;
        // Whatever is tried restarts a whole site: of thousands of VMs that takes seconds.
        let is_large = now.cluster.units.len() as u64 > MANY;
        if !self.now.fails(ANY_SITE) || is_mended || is_asked || is_large {
            return;
        }
        let Some(answers) = now.where_sites_fail(self.plan, Effort::INTERACTIVE) else {
            return;
        };
        let mut plan = self.plan.clone();
        plan.policy.failure_unit = Some(FailureUnit::Site);
        let mut steps = for_ground_of_more_hosts(&plan, &answers, 1, None);
        steps.iter().for_each(|step| step.apply(&mut plan));
        let Some(purchases) = of_classes(&plan, 1, effort) else {
            return;
        };
        if let Some(bought) = offers(&purchases).into_iter().next().map(Step::Buy) {
            bought.apply(&mut plan);
            steps.push(bought);
        } else if !purchases.holds_now() {
            return;
        }
        if now.basis == Basis::Given {
            steps.extend(moves(&plan, 1, effort));
        }
        self.offer(steps);
    }

    /// What an administrator has reported as missing.
    fn dangers(&mut self) {
        for lack in &self.now.lacks {
            if let Lack::Danger { code, remedy, .. } = *lack
                && self.plan.readiness.missing.iter().any(|one| one == code)
                && let Some(action) = self.tried(vec![Step::Settle { code, remedy }])
                && !action.then.lacks.contains(lack)
            {
                self.keep(action);
            }
        }
    }

    /// The hosts to buy: by themselves, beside those that come back, and where a witness or copies in other places let
    /// fewer do.
    fn purchases(&mut self) {
        self.purchase(Vec::new(), self.failures);
        let answers = &self.now.answers;
        let returning: Vec<Step> = returning(self.plan).into_iter().collect();
        let is_of_sites = answers.cluster.failure_unit == FailureUnit::Site;
        let votes = is_of_sites.then(|| for_sites(self.now)).flatten();
        let ground = for_ground_of_more_hosts(self.plan, answers, self.failures, votes);
        let both = match (returning.is_empty(), ground.is_empty()) {
            (false, false) => [&returning[..], &ground[..]].concat(),
            _ => Vec::new(),
        };
        for first in [returning, ground, both] {
            if !first.is_empty() {
                self.purchase(first, self.failures);
            }
        }
    }

    /// The hosts to buy before growth has filled those that there are, or the storage that has to hold more.
    fn later(&mut self) {
        let asked = self.now.answers.cluster.failures;
        let rate = self
            .plan
            .growth_per_month
            .filter(|_| self.now.survives(asked));
        let forecast = || match self.shared {
            Some(shared) => budget::trial(|| shared.growth(self.plan, self.effort)),
            None => growth(self.plan, self.effort),
        };
        let Some((rate, forecast)) = rate.and_then(|rate| Some((rate, forecast()?))) else {
            return;
        };
        let Some(month) = forecast.end().filter(|month| (1..=FAR).contains(month)) else {
            return;
        };
        let grown = grown(self.plan, rate, month);
        let by_capacity = std::iter::once_with(|| bought(&grown, asked, self.effort)).flatten();
        let purchases = by_capacity
            .chain(hardware::purchases(self.plan))
            .map(|bought| vec![Step::BuyLater { month, bought }]);
        let candidates = [for_room(&grown, Some(month))].into_iter().chain(purchases);
        let lasts = |action: &Action| {
            let later = Recommendation::checked(
                &action.plan,
                vec![Change::Grow { months: month }],
                self.effort,
            );
            later.is_ok_and(|later| worsened(&self.now.summary, &later.summary).is_none())
        };
        let found = candidates
            .filter(|steps| !steps.is_empty())
            .filter_map(|steps| Action::from_steps(self.plan, steps, self.effort))
            .find(lasts);
        if let Some(action) = found {
            self.keep(action);
        }
    }

    /// The hosts to buy after these steps: a line for each option under “Hosts to buy”.
    fn purchase(&mut self, first: Vec<Step>, failures: u32) {
        let ways = match self.shared.filter(|_| first.is_empty()) {
            Some(shared) => budget::trial(|| shared.purchases(self.plan, failures, self.effort))
                .map_or_else(Vec::new, |found| offers(&found.purchases)),
            None => bought(&self.with(&first), failures, self.effort),
        };
        if !ways.is_empty() {
            for bought in ways {
                self.buy([&first[..], &[Step::Buy(bought)]].concat(), failures);
            }
        } else if !first.is_empty() {
            // There may be hosts enough after these steps.
            self.offer(first);
        } else if let Some(steps) = self.kept_on_more_hosts(failures) {
            self.buy(steps, failures);
        }
    }

    /// Offers a purchase with what it needs to help: a witness, storage changes and moves.
    fn buy(&mut self, steps: Vec<Step>, failures: u32) {
        let Some(alone) = self.tried(steps) else {
            return;
        };
        let (then, mut steps) = (&alone.then, alone.steps.clone());
        if !then.survives(failures) {
            steps.extend(for_ground(&alone.plan, &then.answers, failures));
            steps.extend(moves(&self.with(&steps), failures, self.effort));
        }
        if steps.len() == alone.steps.len() {
            self.keep_if_better(alone);
        } else {
            self.offer(steps);
        }
    }

    /// The hosts to buy, and how to keep the data on them, where no number of hosts is enough as they are kept.
    fn kept_on_more_hosts(&self, failures: u32) -> Option<Vec<Step>> {
        let ground = &self.now.answers.ground;
        let is_lost = ground.after(failures).data == Health::Lost;
        let data = ground.data.as_ref().filter(|_| is_lost)?;
        let pool = data.weakest(failures).filter(|pool| !pool.is_outside())?;
        let kept = Step::Protect(pool.protection_on_more_hosts(failures)?);
        let plan = self.with(std::slice::from_ref(&kept));
        let bought = bought(&plan, failures, self.effort).into_iter().next()?;
        Some(vec![Step::Buy(bought), kept])
    }
}

/// What lets votes and data survive these failures, as far as hosts are not needed for it.
fn for_ground(plan: &Plan, answers: &Answers, failures: u32) -> Vec<Step> {
    let votes = match answers.ground.after(failures).votes {
        Health::Kept => None,
        _ => for_votes(&answers.ground.quorum),
    };
    votes
        .into_iter()
        .chain(for_data(plan, answers, failures))
        .collect()
}

/// The same beside further hosts; `votes`: what is known to help these.
fn for_ground_of_more_hosts(
    plan: &Plan,
    answers: &Answers,
    failures: u32,
    votes: Option<Step>,
) -> Vec<Step> {
    let lacks_votes = answers.ground.after(failures).votes != Health::Kept;
    let votes = votes.or_else(|| beside_more_hosts(&answers.ground.quorum).filter(|_| lacks_votes));
    let data = for_data(plan, answers, failures);
    votes.into_iter().chain(data).collect()
}

/// Hosts that are there, but not in service.
fn returning(plan: &Plan) -> Option<Step> {
    let groups = plan.hosts.iter().enumerate().filter(|(_, group)| {
        group.state != HostState::InService && group.count > 0 && group.memory > Memory::ZERO
    });
    let groups: Vec<usize> = groups.map(|(at, _)| at).collect();
    (!groups.is_empty()).then_some(Step::Return(groups))
}

/// The fewest moves after which these failures are survived, considering capacity only.
fn moves(plan: &Plan, failures: u32, effort: Effort) -> Option<Step> {
    moves_with(plan, failures, None, effort)
}

fn moves_with(
    plan: &Plan,
    failures: u32,
    shared: Option<&SharedSearches>,
    effort: Effort,
) -> Option<Step> {
    let cluster = validate::cluster(&tolerating(plan, failures))?;
    // The fewest moves of thousands of VMs take longer than everything else here.
    let effort = Effort {
        joint_steps: effort.joint_steps / (cluster.units.len() as u64 / MANY).max(1),
        ..effort
    };
    let planned = budget::trial(|| placement::plan(&cluster, failures, effort));
    if matches!(planned, Answer::Impossible(_)) && cluster.apart.is_empty() {
        return None;
    }
    let times = times_away(plan, &cluster);
    let advice = budget::trial(|| match shared {
        Some(shared) => shared.moves(&cluster, &planned, &times, effort),
        None => fewest_moves(&cluster, &planned, &times, effort),
    });
    let (placement, moves) = match (advice, planned) {
        (Advice::Moves(moves), _) if moves.refuted.is_none() => {
            (moves.leads_to(&cluster), Some(moves))
        }
        // VMs that must share a host may stay apart for what fails, but not for their rule.
        (Advice::Safe, _) if cluster.apart.is_empty() => return None,
        (Advice::Impossible(_) | Advice::Moves(_), _) => return None,
        (_, Answer::Placed(planned)) => {
            let moves = moves_towards(&cluster, &planned.placement, &times);
            (planned.placement, moves)
        }
        _ => return None,
    };
    Some(Step::Move(Box::new(Moved {
        places: places(plan, &cluster, &placement),
        cluster,
        moves,
    })))
}

/// The moves after which others can take over each service, whichever host fails.
fn moves_apart(plan: &Plan, answers: &Answers) -> Option<Step> {
    let (cluster, placement) = (answers.cluster.clone(), parted(plan, answers)?);
    Some(Step::Move(Box::new(Moved {
        places: places(plan, &cluster, &placement),
        moves: moves_towards(&cluster, &placement, &answers.migration),
        cluster,
    })))
}

/// The [`offers`] with which these failures are survived.
fn bought(plan: &Plan, failures: u32, effort: Effort) -> Vec<Vec<Bought>> {
    of_classes(plan, failures, effort).map_or_else(Vec::new, |purchases| offers(&purchases))
}

/// Each by itself is enough: what costs least where prices are known, else the fewest of one class; then fewer
/// in new places, where there are such.
fn offers(purchases: &Purchases) -> Vec<Vec<Bought>> {
    if let Some(mix) = &purchases.cheapest {
        let each = mix.hosts.iter().map(|(like, count)| Bought {
            like: like.clone(),
            count: *count,
            unit: FailureUnit::Host,
            domains: Vec::new(),
        });
        return vec![each.collect()];
    }
    let enough = |class: &ClassPurchase| {
        let at = class.hosts.above.as_ref().filter(|at| at.number > 0)?;
        Some(vec![Bought {
            like: class.like.clone(),
            count: at.number,
            unit: at.tried.cluster.failure_unit,
            domains: at.tried.domains.clone(),
        }])
    };
    let advised = purchases.advised().map(|(class, _)| class);
    let classes = advised.into_iter().chain(&purchases.in_new_places);
    classes.filter_map(enough).collect()
}
