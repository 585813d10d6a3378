//! The `quorum` check: the cluster keeps quorum after the target failures.

use headroom_model::base::code;
use headroom_model::base::words::{are, counted};
use headroom_model::model::{CheckKind, ControlPlane};
use headroom_model::settings::choices::Choice;
use headroom_model::units::count;
use headroom_solver::survival::Health;
use headroom_solver::survival::quorum::Tally;

use super::words::{failure_noun, failures_clause};
use super::{Check, CheckState};
use crate::assess::Assessment;

pub(super) fn check(assessment: &Assessment, target: u32) -> Check {
    let (cluster, quorum) = (&assessment.cluster, &assessment.ground.quorum);
    let result = |state, finding: String| Check::new(CheckKind::Quorum, state, finding);
    if !quorum.counts_votes() {
        return result(CheckState::NotApplicable, "This cluster needs no quorum.".to_owned());
    }
    if quorum.after(0) == Health::Lost {
        return result(CheckState::Fail, "The cluster has no quorum.".to_owned())
            .and(describe_votes(quorum.failing_tally(&[], 0), "available"));
    }
    let clause = failures_clause(cluster, target);
    let is_assumed = |plane: ControlPlane| plane.is_assumed && quorum.voting.hosts >= plane.nodes;
    match quorum.after(target) {
        Health::Lost if target == 1 && assessment.findings.has_two_fenced_nodes => result(
            CheckState::Unconfirmed,
            "OpenShift's two nodes with fencing keep running only if the other node is fenced, \
             which Headroom does not check."
                .to_owned(),
        )
        .and("Test a failover, or add an arbiter node."),
        Health::Lost if quorum.control_plane.is_some_and(is_assumed) => result(
            CheckState::Unconfirmed,
            format!("Three control-plane nodes are assumed, which can lose quorum if {clause}."),
        )
        .and("Enter their number (policy.controlPlaneNodes), or 0 if they are other machines.")
        .serious(),
        Health::Lost => {
            let check =
                result(CheckState::Fail, format!("The cluster can lose quorum if {clause}."))
                    .and(describe_votes(quorum.failing_tally(&[], target), "left"));
            if quorum.control_plane.is_some_and(|plane| plane.is_assumed) {
                check.and("If the control plane runs on other machines, set policy.controlPlaneNodes to 0.")
            } else {
                check
            }
        }
        Health::IfElsewhere => result(
            CheckState::Unconfirmed,
            format!(
                "The cluster keeps quorum only if the witness is outside every {}.",
                failure_noun(cluster, 1)
            ),
        )
        .and("Enter the location of the witness.")
        .serious(),
        Health::Kept if assessment.findings.has_warning(code::TWO_NODE_WITHOUT_FENCING) => result(
            CheckState::Unconfirmed,
            "With two_node, both hosts keep quorum if the network splits, so a VM can start twice."
                .to_owned(),
        )
        .and("Use a quorum device instead."),
        Health::Kept
            if assessment.findings.has_warning(code::UNSUPPORTED_WITNESS)
                && quorum.without_witness().after(target) == Health::Lost =>
        {
            let witness = quorum.voting.witness.word().phrase;
            let finding = format!(
                "Quorum depends on a witness that this platform does not support ({witness})."
            );
            result(CheckState::Unconfirmed, finding).and("Enter a supported witness.").serious()
        }
        Health::Kept
            if target > 0 && quorum.is_two_node() && assessment.findings.assumes_two_node =>
        {
            result(
                CheckState::Assumed,
                "Corosync's two_node option is assumed, because pcs sets it for two nodes."
                    .to_owned(),
            )
            .and(format!("Without it, the cluster can lose quorum if {clause}."))
        }
        Health::Kept => {
            let without_witness = quorum.without_assumed_witness();
            if without_witness
                .is_some_and(|without_witness| without_witness.after(target) == Health::Lost)
            {
                let witness = quorum.voting.witness.word().phrase;
                let finding =
                    format!("A witness is assumed ({witness}), because the plan names none.");
                result(CheckState::Assumed, finding)
                    .and(format!("Without it, the cluster can lose quorum if {clause}."))
            } else {
                result(CheckState::Pass, format!("The cluster keeps quorum if {clause}."))
                    .and(describe_votes(quorum.tally(target), "left"))
            }
        }
    }
}

/// Formats a tally, as in "4 of 5 votes are left, and 3 are needed." Returns an empty string for
/// `None`.
fn describe_votes(tally: Option<Tally>, adjective: &str) -> String {
    tally.map_or(String::new(), |tally| {
        let (singular, plural) = if tally.is_of_pool {
            ("storage pool vote", "storage pool votes")
        } else {
            ("vote", "votes")
        };
        let (remaining, needed) = (u64::from(tally.left), u64::from(tally.needed()));
        format!(
            "{} of {} {} {adjective}, and {} {} needed.",
            count(remaining),
            counted(tally.all.into(), singular, plural),
            are(remaining),
            count(needed),
            are(needed)
        )
    })
}
