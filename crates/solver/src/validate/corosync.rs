//! Checks Corosync's `two_node` option and per-node votes.

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::words::counted;
use headroom_model::model::{Plan, PlatformId, QuorumRule, Witness};
use headroom_model::settings::EffectivePolicy;
use headroom_model::units::{count, excerpt};

use crate::cluster::uses_votequorum;

/// The maximum votes of one host. It keeps the sum over a cluster far from overflow.
const MAX_VOTES: u32 = 1_000;

/// Votes that are out of range, have no effect, or leave the votes of a quorum device undefined.
pub(super) fn check_e1080_votes(
    plan: &Plan,
    policy: &EffectivePolicy,
    problems: &mut Vec<Problem>,
) {
    for (index, host) in plan.hosts.iter().enumerate() {
        if let Some(votes) = host.votes.filter(|votes| *votes > MAX_VOTES) {
            problems.push(Problem::error(
                code::TOO_MANY_VOTES,
                Place::Host(index, "hosts[].votes"),
                format!("“{}” has {} votes.", excerpt(&host.name), count(votes.into())),
                "Enter at most 1,000 votes.",
            ));
        }
    }
    let mut hosts = plan.hosts.iter().enumerate();
    let unequal =
        hosts.find(|(_, host)| host.count > 0 && host.votes.is_some_and(|votes| votes != 1));
    let Some((index, host)) = unequal else {
        return;
    };
    let place = Place::Host(index, "hosts[].votes");
    let votes = counted(host.votes.unwrap_or(1).into(), "vote", "votes");
    let name = excerpt(&host.name);
    let mut hosts = plan.hosts.iter();
    let marks_worker = plan.is_kubevirt() && host.votes == Some(0);
    if !uses_votequorum(plan, policy) && !marks_worker {
        problems.push(Problem::warning(
            code::VOTES_IGNORED,
            place,
            format!("“{name}” has {votes}, which is ignored. {ONLY_COROSYNC}"),
            "Remove the votes.",
        ));
    } else if policy.quorum.value == QuorumRule::Majority
        && plan.control_plane_nodes_elsewhere() == 0
        && hosts.all(|host| host.count == 0 || host.votes == Some(0))
    {
        problems.push(Problem::error(
            code::NO_VOTES,
            place,
            "No host has a vote, so the cluster can never have quorum.".to_owned(),
            "Give at least one host a vote.",
        ));
    } else if policy.witness.value == Witness::QuorumDevice {
        problems.push(Problem::warning(
            code::ASSUMED_DEVICE_VOTES,
            place,
            format!(
                "The quorum device is assumed to have one vote. Corosync has no default for it, \
                 because “{name}” has {votes}."
            ),
            "Check quorum.device.votes in corosync.conf.",
        ));
    }
}

const ONLY_COROSYNC: &str =
    "This setting applies only to a majority quorum on Proxmox VE or Pacemaker.";

/// A `two_node` option that is ignored or unsafe.
pub(super) fn check_e1084_two_node(
    plan: &Plan,
    policy: &EffectivePolicy,
    problems: &mut Vec<Problem>,
) {
    if plan.policy.two_node != Some(true) || plan.has_two_fenced_nodes() {
        return;
    }
    let place = Place::Field("policy.twoNode");
    let reason = if !uses_votequorum(plan, policy) {
        Some(ONLY_COROSYNC.to_owned())
    } else if plan.host_count() != 2 {
        let hosts = counted(plan.host_count(), "host", "hosts");
        Some(format!("It is for two hosts, and the plan has {hosts}."))
    } else if policy.witness.value != Witness::None {
        Some("Corosync does not accept it together with a quorum device.".to_owned())
    } else {
        None
    };
    if let Some(reason) = reason {
        problems.push(Problem::warning(
            code::TWO_NODE_IGNORED,
            place,
            format!("The two_node option is ignored. {reason}"),
            "Changing quorum options can require stopping the cluster and all its VMs. Remove \
             two_node from the plan, and from corosync.conf in a maintenance window.",
        ));
    } else if plan.platform == PlatformId::Proxmox {
        problems.push(Problem::warning(
            code::TWO_NODE_WITHOUT_FENCING,
            place,
            "With two_node, a network split can start a VM on both hosts. Proxmox VE fences only \
             a host that has lost quorum, and both hosts keep it."
                .to_owned(),
            "A host that loses quorum during the change reboots with its VMs. Replace two_node \
             with a quorum device while both hosts are up.",
        ));
    }
}
