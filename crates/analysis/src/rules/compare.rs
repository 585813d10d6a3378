//! Compares each rule's answer with the proved one, and explains any difference.
//!
//! Invariant: a rule is called wrong only if it contradicts a proved result. A rule that guards
//! against the restart order is not too strict if an order is found that strands a VM.

use headroom_assess::assess::Assessment;
use headroom_assess::assess::CapacityOnly;
use headroom_assess::scheduler::Prediction;
use headroom_model::model::{Plan, Scheduler};
use headroom_model::settings::Effort;
use headroom_solver::cluster::HostIndex;
use headroom_solver::packing::bounds::Reason;
use headroom_solver::placement::{Answer, Refutation, all_batches, first_refuted};
use headroom_solver::survival::{self, Cause, FailingSet, FailureOutcome, Health, Level, Verdict};

use crate::rules::judgment::{Agreement, Proof, judge, max_accepted_failures};
use crate::rules::rule_view::{max_failed_hosts, target_host_failures};
use crate::rules::{Rule, RuleAnswer, RuleView};

/// A rule's answer compared with the proved one.
#[derive(Debug, Clone)]
pub struct RuleComparison {
    /// The rule.
    pub rule: &'static Rule,
    /// The rule's answer.
    pub answer: RuleAnswer,
    /// The proved verdict on the plan's failure target.
    pub proved: Verdict,
    /// The most host failures that the rule accepts. A "yes" without a number accepts the target.
    pub accepted: Option<u32>,
    /// The proved bounds on the number of host failures that are survived.
    pub proof: Proof,
    /// Whether the two agree.
    pub agreement: Agreement,
    /// The reason that the rule is wrong. `None` unless it is proved wrong.
    pub why: Option<Discrepancy>,
    /// The restart order that justifies a "no" although a restart plan exists.
    pub stranding_order: Option<Prediction>,
}

/// The simplest reason why a rule is wrong.
#[derive(Debug, Clone, PartialEq)]
pub enum Discrepancy {
    /// The rule overlooks this smallest failing set.
    Overlooks(FailingSet),
    /// The rule overlooks that no placement survives this number of failures.
    OverlooksAny(u32, Refutation),
    /// Capacity is sufficient, but quorum or storage, which the rule ignores, does not survive this many failures.
    Stops(u32, Cause),
    /// The rule rejects this failure, although every VM restarts.
    Restarts(FailureOutcome),
    /// The rule rejects a set of hosts that do not fail together.
    DoNotFailTogether(Vec<HostIndex>),
    /// Every failure was tested, and everything restarts.
    AllTested,
}

impl RuleComparison {
    /// Whether the rule contradicts the proved result.
    pub fn is_wrong(&self) -> bool {
        matches!(self.agreement, Agreement::NoThoughYes | Agreement::YesThoughNo)
    }
}

/// Compares each of `rules` with the proved answer.
pub fn compare(
    plan: &Plan,
    by_capacity: CapacityOnly,
    rules: impl IntoIterator<Item = &'static Rule>,
) -> Vec<RuleComparison> {
    let assessment = by_capacity.assessment;
    let view = RuleView::new(plan, &assessment.cluster, &assessment.placement);
    let target = target_host_failures(&assessment.cluster);
    let rule_answers = Vec::from_iter(rules.into_iter().map(|rule| (rule, rule.answer(&view))));
    let claims =
        rule_answers.iter().filter_map(|(_, answer)| max_accepted_failures(answer, target));
    let proved = ProvedLimits::new(by_capacity, claims.max());
    let mut rejections = RejectionCache { assessment, entries: Vec::new() };
    rule_answers
        .into_iter()
        .map(|(rule, answer)| {
            let mut agreement = judge(&answer, proved.proof, target);
            let may_guard_order =
                agreement == Agreement::NoThoughYes && ORDER_AWARE_RULES.contains(&rule.key);
            let stranding_order = may_guard_order.then(|| stranding_order(assessment)).flatten();
            if stranding_order.is_some() {
                agreement = Agreement::Right;
            }
            let discrepancy = match agreement {
                Agreement::Right | Agreement::Undecided | Agreement::Silent => None,
                Agreement::YesThoughNo => proved.failure_reason.clone(),
                Agreement::NoThoughYes => Some(rejections.explain_rejection(&answer.loss)),
            };
            RuleComparison {
                rule,
                accepted: max_accepted_failures(&answer, target),
                answer,
                proved: proved.verdict,
                proof: proved.proof,
                agreement,
                why: discrepancy,
                stranding_order,
            }
        })
        .collect()
}

/// The rules that require more than a restart plan, because they guard against the restart order.
const ORDER_AWARE_RULES: [&str; 2] = ["scvmm", "xapi"];

/// An order of restarts that leaves a VM down after a failure that the plan must tolerate.
fn stranding_order(assessment: &Assessment) -> Option<Prediction> {
    let (cluster, any_order) =
        (&assessment.cluster, assessment.simulator.with_scheduler(Scheduler::Any));
    let check = any_order.check_up_to(cluster, &assessment.placement, cluster.failures);
    check.finding.filter(|order| !order.stranded.is_empty())
}

/// The proved results at the failure target and beyond.
struct ProvedLimits {
    /// The verdict on the failure target.
    verdict: Verdict,
    proof: Proof,
    /// The explanation of `proof.refuted`.
    failure_reason: Option<Discrepancy>,
}

impl ProvedLimits {
    /// The proved results, as far as needed to judge rules that accept at most `claimed` hosts.
    fn new(by_capacity: CapacityOnly, claimed: Option<u32>) -> ProvedLimits {
        let assessment = by_capacity.assessment;
        let cluster = &assessment.cluster;
        let units = cluster.failure_units.len() as u32;
        let target = cluster.failures.min(units);
        // A level is the result for one failure count. Evaluate the target's if the assessment
        // omitted it.
        let target_level =
            by_capacity.levels.iter().all(|level| level.failures != target).then(|| {
                survival::level(&assessment.placement_state(), target, Effort::INTERACTIVE)
            });
        let levels = || by_capacity.levels.iter().chain(&target_level);
        // Rules check only capacity. The proved verdict includes quorum and storage.
        let fails = |level: &&Level| by_capacity.verdict(level) == Verdict::Fails;
        let failing = levels().filter(fails).min_by_key(|level| level.failures);
        let survives = |level: &&Level| by_capacity.verdict(level) == Verdict::Survives;
        let survived = levels().filter(survives).map(|level| level.failures).max();
        let survived_hosts = survived.map(|max_survived| {
            if max_survived == units { u32::MAX } else { max_failed_hosts(cluster, max_survived) }
        });
        let refuted = failing.and_then(|level| refuted_by_level(assessment, level)).or_else(|| {
            let has_unproved_claim = claimed > survived_hosts;
            refuted_for_all_placements(by_capacity, survived)
                .filter(|_| has_unproved_claim || survived < Some(target))
        });
        let (refuted, discrepancy) = refuted.unzip();
        let verdict = if survived >= Some(target) {
            Verdict::Survives
        } else if refuted
            .is_some_and(|min_refuted| min_refuted <= max_failed_hosts(cluster, target))
        {
            Verdict::Fails
        } else {
            Verdict::Undecided
        };
        ProvedLimits {
            verdict,
            proof: Proof { survived: survived_hosts, refuted },
            failure_reason: discrepancy,
        }
    }
}

/// The number of hosts in a failing level, and the reason. For a simultaneous failure, it is the size of the worst
/// set.
fn refuted_by_level(assessment: &Assessment, level: &Level) -> Option<(u32, Discrepancy)> {
    let cluster = &assessment.cluster;
    if level.verdict != Verdict::Fails {
        let health = assessment.ground.after(level.failures);
        let cause = health.cause().filter(|_| health.overall() == Health::Lost)?;
        let hosts = max_failed_hosts(cluster, level.failures);
        return Some((hosts, Discrepancy::Stops(level.failures, cause)));
    }
    let worst = level.worst.as_ref()?;
    let hosts = match &worst.reason {
        None | Some(Reason::NoRestart { .. }) => max_failed_hosts(cluster, level.failures),
        Some(_) => worst.hosts.len() as u32,
    };
    Some((hosts, Discrepancy::Overlooks(worst.clone())))
}

/// The smallest number of failed hosts that no placement survives, and the reason.
fn refuted_for_all_placements(
    by_capacity: CapacityOnly,
    survived: Option<u32>,
) -> Option<(u32, Discrepancy)> {
    let cluster = &by_capacity.assessment.cluster;
    let (failures, refutation) = match (&by_capacity.best_placement.planned, by_capacity.refuted())
    {
        (Answer::Impossible(refutation), Some(min_refuted)) if survived < Some(min_refuted) => {
            (min_refuted, refutation.clone())
        }
        _ => {
            let from = survived.map_or(0, |max_survived| max_survived.saturating_add(1));
            first_refuted(cluster, &all_batches(cluster), from)?
        }
    };
    let hosts = max_failed_hosts(cluster, failures);
    Some((hosts, Discrepancy::OverlooksAny(failures, refutation)))
}

/// Caches failure outcomes, because the rules of a platform often name the same hosts.
struct RejectionCache<'a> {
    assessment: &'a Assessment,
    entries: Vec<(Vec<HostIndex>, Discrepancy)>,
}

impl RejectionCache<'_> {
    /// Whether every failure unit is a single host.
    fn hosts_fail_individually(&self) -> bool {
        let units = &self.assessment.cluster.failure_units;
        units.iter().all(|unit| unit.hosts.len() == 1)
    }

    /// Explains why a rule is wrong to reject the failure of these hosts.
    fn explain_rejection(&mut self, hosts: &[HostIndex]) -> Discrepancy {
        if let Some((_, discrepancy)) =
            self.entries.iter().find(|(cached_hosts, _)| cached_hosts == hosts)
        {
            return discrepancy.clone();
        }
        let discrepancy = match hosts {
            [] => Discrepancy::AllTested,
            hosts => {
                let outcome = self.assessment.fail(hosts, Effort::INTERACTIVE);
                match outcome.overall() {
                    Verdict::Survives => Discrepancy::Restarts(outcome),
                    // The target can exclude this set only if hosts fail by fault domain.
                    _ if self.hosts_fail_individually() => Discrepancy::AllTested,
                    Verdict::Fails | Verdict::Undecided => {
                        Discrepancy::DoNotFailTogether(hosts.to_vec())
                    }
                }
            }
        };
        self.entries.push((hosts.to_vec(), discrepancy.clone()));
        discrepancy
    }
}
