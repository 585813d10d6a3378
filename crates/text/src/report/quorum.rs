//! Text for quorum: the votes, the failures that they tolerate, and the fixes.

use super::Loss;
use crate::assess::Answers;
use crate::base::words::{are, counted, verb};
use crate::cluster::{Cluster, HostIndex};
use crate::model::{QuorumRule, Witness};
use crate::settings::choices::Choice;
use crate::survival::Health;
use crate::survival::quorum::{Quorum, Remedy};
use crate::units::count;

/// Describes the votes: "The cluster has 5 votes (4 hosts and a disk witness) and needs 3. …"
pub fn sentence(answers: &Answers) -> String {
    of_cluster(&answers.cluster)
}

/// The same description for a cluster that has not been assessed.
pub(super) fn of_cluster(cluster: &Cluster) -> String {
    let quorum = Quorum::of(cluster);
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
    let loss = Loss::of(cluster);
    let mut sentence = format!("{voters} {}", losable(&quorum, loss));
    if let Some(lost) = lost_witness(cluster) {
        sentence = format!("{sentence} {lost}");
    }
    if quorum.place_matters() {
        let elsewhere = quorum.survived_if_elsewhere().unwrap_or_default();
        sentence += &format!(
            " With the witness in {}, quorum tolerates {}.",
            beside(quorum.places()),
            loss.events(elsewhere),
        );
    }
    sentence
}

/// States that the witness counts as lost, which is inferred from the offline hosts at its location.
pub(super) fn lost_witness(cluster: &Cluster) -> Option<String> {
    let is_lost = cluster.voters.has_witness() && cluster.voters.place.is_gone(&[]);
    is_lost.then(|| {
        "The witness counts as lost, because all hosts at its location are offline.".to_owned()
    })
}

/// The votes after `failures` failures while these hosts are out: "1 of 3 votes would remain, and 2 are needed".
/// `None`: quorum is not certainly lost.
pub(super) fn short(quorum: &Quorum, out: &[HostIndex], failures: u32) -> Option<String> {
    let votes = quorum.short(out, failures)?;
    let all = if votes.is_of_pool {
        format!(
            "{} in the storage pool",
            counted(votes.all.into(), "vote", "votes")
        )
    } else {
        counted(votes.all.into(), "vote", "votes")
    };
    let left = match failures {
        0 => verb(votes.left.into(), "remain"),
        _ => "would remain".to_owned(),
    };
    let needed = votes.needed().into();
    Some(format!(
        "{} of {all} {left}, and {} {} needed",
        count(votes.left.into()),
        count(needed),
        are(needed)
    ))
}

/// The failures that quorum tolerates.
fn losable(quorum: &Quorum, loss: Loss) -> String {
    let noun = loss.noun(1);
    match (quorum.at_once(), quorum.one_after_another()) {
        (None, _) | (_, None) => "Too few votes remain, so the cluster cannot run.".to_owned(),
        (Some(0), _) => format!("A single {noun} failure can cause a loss of quorum."),
        (Some(simultaneous), Some(consecutive)) => format!(
            "Quorum tolerates {}.",
            in_either_order(loss, simultaneous, consecutive)
        ),
    }
}

/// Tolerated failures in both orders: `2 host failures`, `2 simultaneous or 3 consecutive host failures`.
pub(super) fn in_either_order(loss: Loss, simultaneous: u32, consecutive: u32) -> String {
    let (noun, first) = (loss.noun(1), count(simultaneous.into()));
    let failures = if consecutive == 1 {
        "failure"
    } else {
        "failures"
    };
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
        // With the algorithm “ffsplit” it has a single vote, which helps an even number only.
        Witness::QuorumDevice
            if !voting.hosts.is_multiple_of(2) && quorum.unequal_host_votes().is_none() =>
        {
            format!(
                "{hosts} and a quorum device with the “lms” algorithm, which has one \
                 vote fewer than all hosts together"
            )
        }
        Witness::QuorumDevice => format!("{hosts} and a quorum device"),
    }
}

/// The fix for lost quorum.
pub(super) fn remedy(quorum: &Quorum, loss: Loss, failures: u32) -> String {
    let remedy = usual_remedy(quorum, loss, failures);
    if failures == 1 && quorum.two_node_helps() {
        format!(
            "{remedy} Alternatively, use Corosync's two_node option with fencing, which can require \
             stopping the cluster and its VMs. If corosync.conf already has it, set “Corosync two_node” in the plan."
        )
    } else {
        remedy
    }
}

fn usual_remedy(quorum: &Quorum, loss: Loss, failures: u32) -> String {
    match quorum.remedy() {
        Remedy::TellPlace => third_place(quorum, loss),
        Remedy::ThirdPlace(survived) => format!(
            "With the witness in {}, quorum tolerates {}.",
            beside(quorum.places()),
            tolerated(survived)
        ),
        Remedy::BringBack => {
            "Bring the offline hosts back, or remove them from the cluster.".to_owned()
        }
        Remedy::Witness(kind, survived) => format!(
            "With {}, quorum tolerates {}.",
            witness(kind, quorum.witness_may_fail().then(|| quorum.places())),
            tolerated(survived)
        ),
        Remedy::Hosts => match quorum.hosts_for(failures) {
            Some(hosts) => format!(
                "With {}, quorum tolerates {}.",
                counted(hosts.into(), "host", "hosts"),
                tolerated(Some(failures))
            ),
            None => "Add hosts, or lower the target.".to_owned(),
        },
    }
}

/// A location outside this many fault domains or sites.
pub(super) fn beside(places: usize) -> &'static str {
    match places {
        0..=2 => "a third location",
        _ => "a separate location",
    }
}

/// A witness to add, with its location if it must be outside `places`: `a disk witness in a third location`.
pub(super) fn witness(kind: Witness, places: Option<usize>) -> String {
    let kind = match kind {
        Witness::Disk => "a disk witness",
        Witness::FileShare => "a file share witness",
        // Every platform with a cloud witness also supports a file share.
        Witness::Cloud => "a file share or cloud witness",
        Witness::None | Witness::QuorumDevice => "a quorum device",
    };
    places.map_or(kind.to_owned(), |places| {
        format!("{kind} in {}", beside(places))
    })
}

/// Why the witness location matters, and where to set it.
fn third_place(quorum: &Quorum, loss: Loss) -> String {
    let (places, beside) = (loss.noun(2), beside(quorum.places()));
    let all = count(quorum.votes_now().unwrap_or_default().into());
    let lost = count(quorum.votes_of_largest_with_witness().into());
    if quorum.witness_is_a_disk() {
        format!(
            "The disk witness is assumed to be in one of the {places}, whose failure \
             takes {lost} of {all} votes. Use a witness in {beside}. If the disk is \
             already in one, set “Witness location”."
        )
    } else {
        format!(
            "If the witness is in one of the {places}, a failure there takes {lost} \
             of {all} votes. Set “Witness location”."
        )
    }
}

/// A number of failures that are survived.
pub(super) fn number(survived: Option<u32>) -> String {
    match survived {
        None | Some(0) => "none".to_owned(),
        Some(some) => count(some.into()),
    }
}

/// A number of tolerated failures with its noun: `no failures`, `1 failure`.
pub(super) fn tolerated(survived: Option<u32>) -> String {
    match survived {
        None | Some(0) => "no failures".to_owned(),
        Some(some) => counted(some.into(), "failure", "failures"),
    }
}

/// States that a witness is assumed, if tolerating the failures while these hosts are out depends on it.
pub(super) fn assumed(quorum: &Quorum, out: &[HostIndex], failures: u32) -> Option<String> {
    let without = quorum.without_assumed_witness()?;
    let survives = |quorum: &Quorum| quorum.survives(out, failures) != Health::Lost;
    (survives(quorum) && !survives(&without)).then(|| {
        format!(
            "A witness is assumed ({}), because the plan names none. Without it, \
             quorum tolerates {}{}.",
            quorum.voting.witness.word().phrase,
            tolerated(without.survived_while(out)),
            if out.is_empty() {
                ""
            } else {
                " while those hosts are out of service"
            }
        )
    })
}
