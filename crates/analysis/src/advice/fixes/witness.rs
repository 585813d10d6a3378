//! Proposes witness changes that preserve quorum.

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::CheckState;
use headroom_model::base::code;
use headroom_model::model::{CheckKind, Plan, Witness};
use headroom_solver::survival::Health;
use headroom_solver::survival::quorum::{Quorum, Remedy};

use super::{Deficiency, Fix, PlanEvaluation};

/// The readiness check that a cluster with an even number of votes has a witness.
pub(super) const TIE_CHECK: &str = "N3";

/// Whether the votes can split into equal halves because there is no witness.
pub(super) fn can_tie(evaluation: &PlanEvaluation) -> bool {
    evaluation.fails_readiness(TIE_CHECK)
}

/// A witness change that may let either site survive alone, if a readiness check for sites (code
/// L…) fails.
pub(super) fn witness_for_sites(evaluation: &PlanEvaluation) -> Option<Fix> {
    let mut deficiencies = evaluation.lacks.iter();
    let fails_site_check = deficiencies.any(
        |deficiency| matches!(deficiency, Deficiency::Danger { code, .. } if code.starts_with('L')),
    );
    let quorum = &evaluation.assessment.ground.quorum;
    let kind = quorum.recommended_witness();
    if !fails_site_check {
        None
    } else if evaluation.assessment.cluster.voters.has_witness() {
        Some(Fix::ThirdPlace)
    } else {
        (kind != Witness::None).then_some(Fix::Witness { kind, is_elsewhere: true })
    }
}

/// One vote for each host, if they have other numbers and quorum does not survive these failures.
pub(super) fn equal_votes(plan: &Plan, assessment: &Assessment, failures: u32) -> Option<Fix> {
    let are_unequal = plan.hosts.iter().any(|host| host.votes.is_some_and(|votes| votes != 1));
    (are_unequal && assessment.ground.after(failures).votes != Health::Kept)
        .then_some(Fix::EqualizeVotes)
}

/// The witness change that lets quorum survive more failures, if any.
pub(super) fn witness_for_quorum(quorum: &Quorum) -> Option<Fix> {
    match quorum.remedy() {
        Remedy::TellPlace | Remedy::ThirdPlace(_) => Some(Fix::ThirdPlace),
        Remedy::Witness(kind, _) => Some(add_witness(quorum, kind)),
        Remedy::BringBack | Remedy::Hosts => None,
    }
}

/// Like [`witness_for_quorum`], but also proposes a change that may help only with additional
/// hosts.
pub(super) fn witness_for_more_hosts(quorum: &Quorum) -> Option<Fix> {
    let kind = Some(quorum.recommended_witness()).filter(|kind| *kind != Witness::None);
    witness_for_quorum(quorum).or_else(|| match quorum.voting.witness {
        Witness::None => kind.map(|kind| add_witness(quorum, kind)),
        _ => quorum.witness_may_fail().then_some(Fix::ThirdPlace),
    })
}

/// Like [`witness_for_quorum`], but also proposes a witness that only breaks a tie.
pub(super) fn witness_for_tie(evaluation: &PlanEvaluation) -> Option<Fix> {
    let quorum = &evaluation.assessment.ground.quorum;
    let kind = Some(quorum.recommended_witness())
        .filter(|kind| can_tie(evaluation) && *kind != Witness::None);
    witness_for_quorum(quorum).or_else(|| kind.map(|kind| add_witness(quorum, kind)))
}

/// The platform's own witness, if quorum depends on one that it does not support.
pub(super) fn supported_witness(evaluation: &PlanEvaluation) -> Option<Fix> {
    let quorum = &evaluation.assessment.ground.quorum;
    let kind = quorum.recommended_witness();
    let is_needed = evaluation.assessment.findings.has_warning(code::UNSUPPORTED_WITNESS)
        && evaluation.summary.state(CheckKind::Quorum) == CheckState::Unconfirmed;
    (is_needed && kind != Witness::None).then(|| add_witness(quorum, kind))
}

fn add_witness(quorum: &Quorum, kind: Witness) -> Fix {
    Fix::Witness { kind, is_elsewhere: quorum.witness_may_fail() }
}
