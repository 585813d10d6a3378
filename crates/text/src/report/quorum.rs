//! Text for quorum: the votes, the failures that they tolerate, and the fixes.

use headroom_assess::assess::Assessment;
use headroom_model::base::words::{are, counted, verb};
use headroom_model::model::{ControlPlane, QuorumRule, Witness};
use headroom_model::settings::choices::Choice;
use headroom_model::units::count;
use headroom_solver::cluster::{Cluster, HostIndex};
use headroom_solver::survival::Health;
use headroom_solver::survival::quorum::{Quorum, Remedy};

use super::FailureModel;

/// Follows a purchase of hosts that keeps quorum only with an assumed witness.
pub(super) const PURCHASE_NEEDS_WITNESS: &str = "With that many hosts, quorum needs a witness.";
pub(super) const REMOVE_QUORUM_DEVICE: &str =
    "Remove the quorum device before a node joins or leaves";

/// What to do about a removed quorum device, for an odd or an even number of nodes.
pub(super) fn after_device_removal(is_odd: bool) -> &'static str {
    if is_odd {
        "An odd number of nodes needs none, but may then tolerate fewer failures than shown. If \
         you set it up again with “lms” and it fails, no node may fail."
    } else {
        "Set it up again afterward. Until then, the cluster may tolerate fewer failures."
    }
}

/// Describes the votes: "The cluster has 5 votes (4 hosts and a disk witness) and needs 3. …"
pub fn sentence(assessment: &Assessment) -> String {
    describe_cluster(&assessment.cluster)
}

/// Like [`sentence`], for a cluster that has not been assessed.
pub(super) fn describe_cluster(cluster: &Cluster) -> String {
    let quorum = Quorum::from_cluster(cluster);
    let voters = match quorum.voting.rule {
        QuorumRule::NotNeeded => {
            return "This cluster needs no quorum.".to_owned();
        }
        QuorumRule::DiskOnly => {
            "The quorum disk has the only vote, so the cluster stops if it fails.".to_owned()
        }
        rule => {
            let dynamic = match rule {
                QuorumRule::Majority => "",
                _ => " Votes are reassigned after each failure.",
            };
            let pool = match rule {
                QuorumRule::DynamicWithPool => {
                    " The storage pool also needs a majority of all hosts."
                }
                _ => "",
            };
            let votes = quorum.votes_now().unwrap_or_default();
            format!(
                "The cluster has {} ({}) and needs {}.{dynamic}{pool}",
                counted(votes.into(), "vote", "votes"),
                voters(&quorum),
                count(quorum.needed_now().unwrap_or_default().into()),
            )
        }
    };
    let failure_model = FailureModel::from_cluster(cluster);
    let mut sentence = format!("{voters} {}", tolerance_sentence(&quorum, failure_model));
    if let Some(witness_note) = lost_witness(cluster) {
        sentence = format!("{sentence} {witness_note}");
    }
    if quorum.depends_on_witness_location() {
        let tolerated_if_elsewhere = quorum.tolerated_with_external_witness().unwrap_or_default();
        sentence += &format!(
            " With the witness in {}, quorum tolerates {}.",
            independent_location(quorum.location_count()),
            failure_model.events(tolerated_if_elsewhere),
        );
    }
    sentence
}

/// States that the witness counts as lost, which is inferred from the offline hosts at its location.
pub(super) fn lost_witness(cluster: &Cluster) -> Option<String> {
    let is_lost = cluster.voters.has_witness() && cluster.voters.place.is_unavailable(&[]);
    is_lost.then(|| {
        "The witness counts as lost, because all hosts at its location are offline.".to_owned()
    })
}

/// Describes the votes after `failures` failures in addition to `hosts_down`: "1 of 3 votes would
/// remain, and 2 are needed". `None` unless quorum is certainly lost.
pub(super) fn vote_shortfall(
    quorum: &Quorum,
    hosts_down: &[HostIndex],
    failures: u32,
) -> Option<String> {
    let votes = quorum.failing_tally(hosts_down, failures)?;
    let total = if votes.is_of_pool {
        format!("{} in the storage pool", counted(votes.all.into(), "vote", "votes"))
    } else {
        counted(votes.all.into(), "vote", "votes")
    };
    let remain_verb = match failures {
        0 => verb(votes.left.into(), "remain"),
        _ => "would remain".to_owned(),
    };
    let needed = votes.needed().into();
    Some(format!(
        "{} of {total} {remain_verb}, and {} {} needed",
        count(votes.left.into()),
        count(needed),
        are(needed)
    ))
}

/// The failures that quorum tolerates.
fn tolerance_sentence(quorum: &Quorum, failure_model: FailureModel) -> String {
    let noun = failure_model.noun(1);
    match (quorum.tolerated_simultaneous(), quorum.tolerated_sequential()) {
        (None, _) | (_, None) => "Too few votes remain, so the cluster cannot run.".to_owned(),
        (Some(0), _) => format!("A single {noun} failure can cause a loss of quorum."),
        (Some(simultaneous), Some(consecutive)) => format!(
            "Quorum tolerates {}.",
            tolerance_by_order(failure_model, simultaneous, consecutive)
        ),
    }
}

/// Tolerated failures in both orders: `2 host failures`, `2 simultaneous or 3 consecutive host failures`.
pub(super) fn tolerance_by_order(
    failure_model: FailureModel,
    simultaneous: u32,
    consecutive: u32,
) -> String {
    let (noun, first) = (failure_model.noun(1), count(simultaneous.into()));
    let failures = if consecutive == 1 { "failure" } else { "failures" };
    if simultaneous == consecutive {
        format!("{first} {noun} {failures}")
    } else {
        let second = count(consecutive.into());
        format!("{first} simultaneous or {second} consecutive {noun} {failures}")
    }
}

/// Lists the voters.
fn voters(quorum: &Quorum) -> String {
    let voting = quorum.voting;
    let hosts = match (voting.rule, quorum.missing.hosts) {
        _ if quorum.control_plane.is_some() => {
            let nodes = quorum.unequal_host_votes().unwrap_or(voting.hosts.into())
                + u64::from(quorum.votes_elsewhere());
            counted(nodes, "control-plane node", "control-plane nodes")
        }
        (_, 0) => counted(voting.hosts.into(), "host", "hosts"),
        (QuorumRule::Majority, missing) => format!(
            "{}, {} of them offline",
            counted(voting.hosts.into(), "host", "hosts"),
            count(missing.into())
        ),
        // With dynamic quorum, an offline host has no vote.
        (_, missing) => counted((voting.hosts - missing).into(), "host", "hosts"),
    };
    match voting.witness {
        Witness::None if quorum.is_two_node() => format!("{hosts} with two_node"),
        Witness::None => hosts,
        Witness::Disk => format!("{hosts} and a disk witness"),
        Witness::FileShare => format!("{hosts} and a file share witness"),
        Witness::Cloud => format!("{hosts} and a cloud witness"),
        Witness::QuorumDevice if has_last_man_standing(quorum) => {
            format!(
                "{hosts} and a quorum device with the “lms” algorithm, which has one \
                 vote fewer than all hosts together"
            )
        }
        Witness::QuorumDevice => format!("{hosts} and a quorum device"),
    }
}

/// Whether a quorum device is assumed to use the “lms” algorithm. With “ffsplit” it has one vote, which
/// helps only an even number of hosts.
pub(super) fn has_last_man_standing(quorum: &Quorum) -> bool {
    quorum.voting.witness == Witness::QuorumDevice
        && !quorum.voting.hosts.is_multiple_of(2)
        && quorum.unequal_host_votes().is_none()
}

/// The fix for lost quorum.
pub(super) fn remedy(quorum: &Quorum, failure_model: FailureModel, failures: u32) -> String {
    let remedy = primary_remedy(quorum, failure_model, failures);
    if failures == 1 && quorum.two_node_helps() {
        format!(
            "{remedy} Alternatively, use Corosync's two_node option with fencing, which can require \
             stopping the cluster and its VMs. If corosync.conf already has it, set “Corosync two_node” in the plan."
        )
    } else {
        remedy
    }
}

/// The first choice of [`remedy`].
pub(super) fn primary_remedy(
    quorum: &Quorum,
    failure_model: FailureModel,
    failures: u32,
) -> String {
    match quorum.remedy() {
        Remedy::TellPlace => witness_location_advice(quorum, failure_model),
        Remedy::ThirdPlace(survived) => format!(
            "With the witness in {}, quorum tolerates {}.",
            independent_location(quorum.location_count()),
            tolerated(survived)
        ),
        Remedy::BringBack => {
            "Bring the offline hosts back, or remove them from the cluster.".to_owned()
        }
        Remedy::Witness(kind, survived) => format!(
            "With {}, quorum tolerates {}.",
            witness(kind, quorum.witness_may_fail().then(|| quorum.location_count())),
            tolerated(survived)
        ),
        Remedy::Hosts => match quorum.hosts_for(failures) {
            Some(hosts) => format!(
                "With {}, quorum tolerates {}.",
                counted(hosts.into(), "host", "hosts"),
                tolerated(Some(failures))
            ),
            None if quorum.control_plane.is_some() => format!(
                "Quorum needs control-plane nodes on {} separate {}.",
                count(
                    ControlPlane::nodes_for(failures)
                        .saturating_sub(quorum.votes_elsewhere())
                        .into()
                ),
                failure_model.noun(2)
            ),
            None => "Add hosts, or lower the target.".to_owned(),
        },
    }
}

/// The phrase for a location outside all `domain_count` fault domains or sites.
pub(super) fn independent_location(domain_count: usize) -> &'static str {
    match domain_count {
        0..=2 => "a third location",
        _ => "a separate location",
    }
}

/// Names a witness to add, such as `a disk witness in a third location`. Pass `domain_count` if the
/// witness must be outside the cluster's fault domains or sites.
pub(super) fn witness(kind: Witness, domain_count: Option<usize>) -> String {
    let kind = match kind {
        Witness::Disk => "a disk witness",
        Witness::FileShare => "a file share witness",
        // Every platform with a cloud witness also supports a file share.
        Witness::Cloud => "a file share or cloud witness",
        Witness::None | Witness::QuorumDevice => "a quorum device",
    };
    domain_count.map_or(kind.to_owned(), |domain_count| {
        format!("{kind} in {}", independent_location(domain_count))
    })
}

/// Why the witness location matters, and where to set it.
fn witness_location_advice(quorum: &Quorum, failure_model: FailureModel) -> String {
    let (domains_noun, location) =
        (failure_model.noun(2), independent_location(quorum.location_count()));
    let total = count(quorum.votes_now().unwrap_or_default().into());
    let lost_votes = count(quorum.votes_of_largest_with_witness().into());
    if quorum.witness_is_a_disk() {
        format!(
            "The disk witness is assumed to be in one of the {domains_noun}, whose failure \
             takes {lost_votes} of {total} votes. Use a witness in {location}. If the disk is \
             already in one, set “Witness location”."
        )
    } else {
        format!(
            "If the witness is in one of the {domains_noun}, a failure there takes {lost_votes} \
             of {total} votes. Set “Witness location”."
        )
    }
}

/// Formats a number of tolerated failures without a noun: `none`, `2`.
pub(super) fn count_or_none(survived: Option<u32>) -> String {
    match survived {
        None | Some(0) => "none".to_owned(),
        Some(failures) => count(failures.into()),
    }
}

/// A number of tolerated failures with its noun: `no failures`, `1 failure`.
pub(super) fn tolerated(survived: Option<u32>) -> String {
    match survived {
        None | Some(0) => "no failures".to_owned(),
        Some(failures) => counted(failures.into(), "failure", "failures"),
    }
}

/// States that a witness is assumed, if quorum needs it to tolerate `failures` failures in addition
/// to `hosts_down`.
pub(super) fn assumed_witness_note(
    quorum: &Quorum,
    hosts_down: &[HostIndex],
    failures: u32,
) -> Option<String> {
    let without_witness = quorum.without_assumed_witness()?;
    let survives = |quorum: &Quorum| quorum.survives(hosts_down, failures) != Health::Lost;
    (survives(quorum) && !survives(&without_witness)).then(|| {
        format!(
            "A witness is assumed ({}), because the plan names none. Without it, \
             quorum tolerates {}{}.",
            quorum.voting.witness.word().phrase,
            tolerated(without_witness.tolerated_while_down(hosts_down)),
            if hosts_down.is_empty() { "" } else { " while those hosts are out of service" }
        )
    })
}
