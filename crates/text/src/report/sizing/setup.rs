//! What a new cluster needs apart from its hosts.

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::CheckState;
use headroom_assess::assess::checks::support::needed_fencing;
use headroom_model::base::words::counted;
use headroom_model::edit::rooms::survives_one_room;
use headroom_model::model::{CheckKind, Plan, Protection, StorageKind, Witness};

/// The witness that the cluster relies on.
pub fn witness(plan: &Plan, assessment: &Assessment) -> Option<&'static str> {
    let is_assumed = assessment.uncounted_summary().state(CheckKind::Quorum) == CheckState::Assumed;
    let is_for_storage = assessment.cluster.storage.iter().any(|pool| pool.witness.is_some());
    match plan.policy.witness {
        _ if plan.is_kubevirt() => None,
        Some(Witness::QuorumDevice) => Some("a quorum device (QDevice) as a witness"),
        None if plan.assumes_two_node() => Some("Corosync's two_node option"),
        Some(Witness::None) if !is_for_storage => None,
        None if !is_assumed && !is_for_storage => None,
        _ => Some("a witness outside the hosts"),
    }
}

/// The Ceph monitors that the target needs, if those are more than the usual three.
pub(super) fn monitors(plan: &Plan, assessment: &Assessment) -> Option<String> {
    let needs_more = plan.storage_kind() == StorageKind::Ceph && assessment.target() > 1;
    let monitors = 2 * u64::from(assessment.target()) + 1;
    // With fewer hosts, the storage check already names what is missing.
    (needs_more && monitors <= plan.host_count()).then(|| format!("{monitors} Ceph monitors"))
}

/// What the status depends on and is easily left out, in a few words each.
pub(super) fn prerequisites(plan: &Plan, assessment: &Assessment) -> Vec<String> {
    let witness = witness(plan, assessment).map(|_| match plan.policy.witness {
        Some(Witness::QuorumDevice) => "a quorum device",
        None if plan.assumes_two_node() => "the two_node option",
        _ => "a witness",
    });
    let tie_breaker = (plan.storage.tie_breaker == Some(true)).then_some("a Ceph tie-breaker");
    let is_mirrored = survives_one_room(plan) && !plan.storage_kind().is_on_hosts();
    let parts =
        [witness, tie_breaker, is_mirrored.then_some("mirrored storage"), needed_fencing(plan)];
    parts.into_iter().flatten().map(str::to_owned).chain(monitors(plan, assessment)).collect()
}

/// How many hosts go into each of two rooms, as in `6 hosts in each room`.
pub(super) fn hosts_by_room(plan: &Plan) -> Option<String> {
    let in_site = |site: &str| {
        let hosts = plan.hosts.iter().filter(|host| host.site.as_deref() == Some(site));
        hosts.map(|host| u64::from(host.count)).sum::<u64>()
    };
    let counts = Vec::from_iter(plan.sites().into_iter().map(in_site));
    match counts[..] {
        _ if !survives_one_room(plan) => None,
        [first, second] if first != second => Some(format!(
            "{} in one room and {second} in the other",
            counted(first, "host", "hosts")
        )),
        _ => Some(format!("{} in each room", counted(*counts.first()?, "host", "hosts"))),
    }
}

/// The sentences on the hosts, the data and the third location of a cluster in two rooms.
pub(super) fn rooms(plan: &Plan, assessment: &Assessment) -> Option<String> {
    let hosts = format!("Put {}.", hosts_by_room(plan)?);
    let data = match plan.storage.protection.filter(|_| plan.storage_kind().is_on_hosts()) {
        Some(Protection::FourCopies) => "Keep two copies of the data in each room.",
        Some(_) => "Keep one copy of the data in each room.",
        None => "Mirror the storage between the rooms, with its tie-breaker in a third location.",
    };
    let witness = witness(plan, assessment).map(|_| match plan.policy.witness {
        Some(Witness::QuorumDevice) => "Run a quorum device (QDevice) in a third location.",
        _ => "Run a witness in a third location.",
    });
    let tie_breaker = (plan.storage.tie_breaker == Some(true)).then_some(
        "Run two Ceph monitors in each room, and a tie-breaker monitor in a third location.",
    );
    let is_small =
        witness.or(tie_breaker).map(|_| "A small machine without VMs or data is enough there.");
    let fencing = needed_fencing(plan).map(|fencing| {
        format!("Use {fencing}, because a room fails together with its management controllers.")
    });
    let sentences =
        [Some(hosts.as_str()), Some(data), witness, tie_breaker, is_small, fencing.as_deref()];
    Some(Vec::from_iter(sentences.into_iter().flatten()).join(" "))
}
