//! The assessment of a candidate plan, and the comparison of two.

use std::ops::Deref;

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::CheckState;
use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::settings::EffectiveOperations;
use headroom_model::settings::Effort;
use headroom_solver::survival::Verdict;

use crate::advice::drains;
use crate::advice::recommendation::Assessed;
use crate::readiness::{Severity, State, findings};

/// An [`Assessed`] plan with its deficiencies, by which actions of equal verdicts are ranked.
#[derive(Debug, Clone)]
pub struct PlanEvaluation {
    /// The plan and its verdict.
    pub assessed: Assessed,
    /// The deficiencies other than the failure target.
    pub lacks: Vec<Deficiency>,
}

impl Deref for PlanEvaluation {
    type Target = Assessed;

    fn deref(&self) -> &Assessed {
        &self.assessed
    }
}

/// The codes of problems with limits of the platform.
const LIMIT_CODES: std::ops::Range<u16> = code::CLUSTER_HOST_LIMIT..code::RESULT_NOT_VERIFIED;

/// A problem of a plan, other than capacity, quorum and storage for the failures to tolerate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Deficiency {
    /// The current placement violates a placement rule.
    Rules,
    /// The disks of the VMs do not fit, now or when copies are rebuilt.
    DiskSpace,
    /// More hosts are patched simultaneously than is safe.
    Night,
    /// A readiness check fails, so that a single fault may stop VMs.
    Danger {
        /// The code of the check.
        code: &'static str,
        /// The requirement of the check.
        title: &'static str,
        /// How to make the check pass.
        remedy: &'static str,
    },
}

impl PlanEvaluation {
    pub(super) fn new(plan: Plan, assessment: Assessment, effort: Effort) -> PlanEvaluation {
        // The advice for a cluster that meets its target looks at one more failure.
        let assessment = assessment.with_next_level(effort.to_decide(&plan));
        let cluster = &assessment.cluster;
        // A readiness check already reports anti-affinity violations.
        let breaks_rules = cluster.breaks_rules() && !cluster.violates_anti_affinity();
        let deficiencies = [
            breaks_rules.then_some(Deficiency::Rules),
            (!assessment.has_disk_space()).then_some(Deficiency::DiskSpace),
            patches_too_many(&plan, &assessment).then_some(Deficiency::Night),
        ];
        let lacks = deficiencies
            .into_iter()
            .flatten()
            .chain(readiness_errors(&plan, &assessment))
            .collect();
        let summary = assessment.uncounted_summary();
        PlanEvaluation { assessed: Assessed { plan, assessment, summary }, lacks }
    }

    /// The first platform limit that the plan exceeds. No recommended action fixes it.
    pub fn limit(&self) -> Option<&Problem> {
        self.assessment.warnings.iter().find(|problem| LIMIT_CODES.contains(&problem.code.0))
    }

    /// Whether the cluster survives any `failures` failures.
    pub fn survives(&self, failures: u32) -> bool {
        self.assessment.capacity_only().verdict_on(failures) == Verdict::Survives
    }

    /// Ranks the progress toward surviving `failures`. The rank is 0 if not all VMs fit, and
    /// otherwise 1 plus the number of those failures that are tolerated.
    pub(super) fn survival_rank(&self, failures: u32) -> u32 {
        let tolerated = self.assessment.capacity_only().tolerated();
        tolerated.map_or(0, |tolerated| tolerated.min(failures).saturating_add(1))
    }

    /// Whether the readiness check with this code fails.
    pub(super) fn fails_readiness(&self, check: &str) -> bool {
        let mut deficiencies = self.lacks.iter();
        deficiencies.any(
            |deficiency| matches!(deficiency, Deficiency::Danger { code, .. } if *code == check),
        )
    }

    /// The numbers of failed and of unconfirmed checks.
    pub(super) fn concern_counts(&self) -> (usize, usize) {
        let checks = || self.summary.checks.iter();
        let count = |state| checks().filter(|check| check.state == state).count();
        (count(CheckState::Fail), count(CheckState::Unconfirmed))
    }

    /// Whether a check that fails or is unconfirmed in `other` has a better result.
    pub(super) fn repairs_check_of(&self, other: &PlanEvaluation) -> bool {
        other.summary.concerns().any(|check| {
            ![check.state, CheckState::Fail, CheckState::NotApplicable]
                .contains(&self.summary.state(check.kind))
        })
    }

    /// Whether the status is Safe or Tight, and there is no deficiency.
    pub fn is_settled(&self) -> bool {
        self.summary.status.recovers() && self.lacks.is_empty()
    }

    /// Whether this plan is closer than `other` to that plan's target: it tolerates more of the
    /// required failures, fewer checks fail or are unconfirmed, or it has fewer deficiencies.
    pub fn improves_on(&self, other: &PlanEvaluation) -> bool {
        let target = other.assessment.cluster.failures;
        self.survival_rank(target) > other.survival_rank(target)
            || self.concern_counts() < other.concern_counts()
            || self.lacks.len() < other.lacks.len()
    }

    /// Whether this plan survives more of `failures` than `other`, or as many with fewer
    /// deficiencies or unresolved checks.
    ///
    /// A tie counts only if the verdict of `other` is decided, because it might otherwise survive
    /// more. Any new deficiency except a readiness error disqualifies the plan.
    pub(super) fn is_better_than(&self, other: &PlanEvaluation, failures: u32) -> bool {
        let (after, before) = (self.survival_rank(failures), other.survival_rank(failures));
        let existed_before = |deficiency: &Deficiency| other.lacks.contains(deficiency);
        let is_readiness_error =
            |deficiency: &Deficiency| matches!(deficiency, Deficiency::Danger { .. });
        if !self
            .lacks
            .iter()
            .all(|deficiency| is_readiness_error(deficiency) || existed_before(deficiency))
        {
            return false;
        }
        let has_fewer_deficiencies =
            self.lacks.len() < other.lacks.len() && self.lacks.iter().all(existed_before);
        let target = other.assessment.cluster.failures;
        let is_decided = other.assessment.capacity_only().verdict_on(target) != Verdict::Undecided;
        let passes_more = self.concern_counts() < other.concern_counts();
        after > before || after == before && (has_fewer_deficiencies || passes_more) && is_decided
    }
}

/// Whether the plan's wave size tolerates fewer failures during a rolling update than the automatic
/// size does.
fn patches_too_many(plan: &Plan, assessment: &Assessment) -> bool {
    if plan.operations.hosts_at_once.is_none_or(|hosts| hosts < 2) {
        return false;
    }
    let mut automatic = plan.clone();
    automatic.operations.hosts_at_once = None;
    let [requested, safe] = [plan, &automatic].map(|plan| {
        let max_hosts = EffectiveOperations::from_plan(plan).hosts_at_once.value;
        drains::tolerance(plan, assessment, max_hosts, Effort::INTERACTIVE)
    });
    requested < safe
}

/// The failed readiness checks that let a single fault stop VMs. The check for the failure target
/// is omitted, because the assessment reports it.
fn readiness_errors(plan: &Plan, assessment: &Assessment) -> Vec<Deficiency> {
    const FAILOVER_CHECK: &str = "N2";
    let errors = findings(plan, assessment, Severity::Error).into_iter();
    let missing = errors
        .filter(|finding| finding.state == State::Missing && finding.check.code != FAILOVER_CHECK);
    let deficiencies = missing.map(|finding| Deficiency::Danger {
        code: finding.check.code,
        title: finding.check.title,
        remedy: finding.check.remedy_on(plan.platform),
    });
    deficiencies.collect()
}
