//! The main drawback of a fix, in one line.

use headroom_analysis::advice::fixes::{Action, Deficiency, Fix, PlacementChange};
use headroom_analysis::analysis::overview::Overview;
use headroom_analysis::capacity::load::Loads;
use headroom_analysis::capacity::memory_sizes::{is_usual_size, next_usual_size, nominal};
use headroom_assess::assess::checks::CheckState;
use headroom_assess::assess::freedom::PlacementFreedom;
use headroom_model::base::words::{list, vms};
use headroom_model::model::CheckKind;
use headroom_solver::cluster::HostIndex;

use super::condition;

/// A host is nearly empty up to this percentage of its memory, and nearly full above the other.
const NEARLY_EMPTY: i64 = 10;
const NEARLY_FULL: i64 = 90;

/// The most hosts that a sentence names.
const MAX_NAMES: usize = 3;

/// A second drawback is named if the line then has at most this many characters.
const MAX_LENGTH: usize = 110;

/// The readiness check that a cluster with an even number of votes has a witness.
const TIE_CHECK: &str = "N3";

pub(super) const FEWER_VCPUS: &str =
    "A VM must be shut down for this. Check first that it does not need those vCPUs.";

/// The one or two worst drawbacks of a choice, after what its upgrade means for the hosts. `effect`
/// is a side effect of its steps, which serves if it has no other.
pub(super) fn line(action: &Action, before: Overview, effect: Option<String>) -> Option<String> {
    let load = action.high_cpu_load().filter(|_| action.buys_hardware());
    let sentences = [
        new_size(action),
        before.stopped_for_upgrade(action).map(stopped_vms),
        load.map(|percent| {
            format!("The CPUs would be {percent}% busy after a failure, so check the peak load.")
        }),
        worst(action).or(effect),
    ];
    let sentences = Vec::from_iter(sentences.into_iter().flatten());
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

/// The memory that upgraded hosts then have, if they are equal.
fn new_size(action: &Action) -> Option<String> {
    let (added, names) = action.fixes().find_map(Fix::added_memory)?;
    let cluster = &action.then.assessment.cluster;
    let is_upgraded =
        |host: &HostIndex| names.is_none_or(|names| names.contains(&cluster.host_name(*host)));
    let hosts = Vec::from_iter(cluster.hosts_in_service().filter(is_upgraded));
    // A platform reports a little less than is installed, so the size before the upgrade is rounded.
    let memory = |host: &HostIndex| action.then.plan.hosts[cluster.host(*host).group].memory;
    let mut sizes = hosts.iter().map(|host| nominal(memory(host).minus(added)).plus(added));
    let size = sizes.next().filter(|size| sizes.all(|other| other == *size))?;
    let labels = list(hosts.iter().map(|host| cluster.host_label(*host)), MAX_NAMES);
    let uneven = if is_usual_size(size) {
        String::new()
    } else {
        format!(", an uneven size that can slow the memory (usual: {})", next_usual_size(size))
    };
    Some(match names {
        None => format!("Each host then has {size}{uneven}."),
        Some([_]) => format!("{labels} then has {size}{uneven}."),
        Some(_) => format!("{labels} then have {size} each{uneven}."),
    })
}

fn worst(action: &Action) -> Option<String> {
    let copies = action.fixes().any(|fix| matches!(fix, Fix::Protect(_)));
    let license = if action.has_optional_setting() {
        "DRS needs a license. Without DRS, this also passes, but fewer VMs fit."
    } else {
        "DRS needs a license."
    };
    let moved = action.placements().next();
    let reduces_vcpus = action.fixes().any(|fix| matches!(fix, Fix::ReduceVcpus { .. }));
    let down = action.condition().filter(|condition| condition.gives_up());
    let drawbacks = [
        down.map(|down| format!("{}.", condition::staying_down(&down))),
        reduces_vcpus.then(|| FEWER_VCPUS.to_owned()),
        action.weakens_protection().then(|| "This gives up a copy of the data.".to_owned()),
        (copies && !action.weakens_protection() && !action.adds_disk_space())
            .then(|| "The new protection can need more disk space.".to_owned()),
        moved.and_then(|moved| uneven_load(action, moved)),
        placement(action, moved),
        witness(action),
        action.includes(&Fix::AutomateDrs).then(|| license.to_owned()),
    ];
    let mut drawbacks = drawbacks.into_iter().flatten();
    let first = drawbacks.next()?;
    let both = drawbacks.next().map(|second| format!("{first} {second}"));
    Some(both.filter(|both| both.chars().count() <= MAX_LENGTH).unwrap_or(first))
}

/// Names the hosts that moves leave nearly empty or nearly full.
pub(super) fn uneven_load(action: &Action, moved: &PlacementChange) -> Option<String> {
    // New hosts start empty, whatever the fix moves.
    if action.purchases().next().is_some() {
        return None;
    }
    let (cluster, moves) = (&action.then.assessment.cluster, moved.moves.as_ref()?);
    let loads = Loads::without_failure(cluster, &action.then.assessment.placement);
    let percent = |host: &HostIndex| loads.memory_percent(*host);
    let hosts = Vec::from_iter(cluster.hosts_in_service());
    let is_busy = hosts.iter().any(|host| percent(host) > 50);
    let select = |is_selected: &dyn Fn(i64) -> bool| {
        Vec::from_iter(hosts.iter().copied().filter(|host| is_selected(percent(host))))
    };
    let empty = select(&|percent| is_busy && percent <= NEARLY_EMPTY);
    let full = select(&|percent| percent > NEARLY_FULL);
    moves.steps.iter().find(|step| empty.contains(&step.from) || full.contains(&step.to))?;
    let names =
        |hosts: &[HostIndex]| list(hosts.iter().map(|host| cluster.host_label(*host)), MAX_NAMES);
    let mut parts = Vec::new();
    if !empty.is_empty() {
        let is_unused = |host| !action.then.assessment.placement.0.contains(&Some(host));
        let degree = if empty.iter().copied().all(is_unused) { "" } else { "nearly " };
        parts.push(format!("{} {degree}empty", names(&empty)));
    }
    if let Some(least) = full.iter().map(percent).min() {
        let is_rest =
            !empty.is_empty() && full.len() > 1 && empty.len() + full.len() == hosts.len();
        let subject = if is_rest { "the other hosts".to_owned() } else { names(&full) };
        let bound = if full.iter().all(|host| percent(host) == least) { "" } else { "at least " };
        parts.push(format!("{subject} {bound}{least}% full"));
    }
    Some(format!("The moves leave {}.", parts.join(" and ")))
}

/// Warns that a result depends on where each VM runs.
fn placement(action: &Action, moved: Option<&PlacementChange>) -> Option<String> {
    let is_planned = moved.is_some_and(|moved| moved.moves.is_none());
    let has_preferences = action.fixes().any(|fix| matches!(fix, Fix::InstallPreferences(_)));
    let text = match action.needs_placement() {
        _ if has_preferences => {
            "You must set the preferred hosts again whenever you add or move a VM."
        }
        _ if is_planned => match action.then.assessment.placement_freedom(&action.then.plan) {
            Some(PlacementFreedom::Any) => return None,
            Some(PlacementFreedom::Rule(_)) => {
                "It works only while the placement keeps room for the largest VMs."
            }
            _ => "It works only while each VM stays on the host that was chosen for it.",
        },
        true if action.buys_hardware() => "The hardware is not enough without the moves.",
        _ => return None,
    };
    Some(text.to_owned())
}

/// States how many VMs must stop while a host is switched off for its new memory.
fn stopped_vms(number: u32) -> String {
    match number {
        0 => "No VM must stop if you upgrade one host at a time.".to_owned(),
        1 => "1 VM must stop while a host is upgraded.".to_owned(),
        _ => format!("Up to {} must stop while a host is upgraded.", vms(number.into())),
    }
}

/// Names the witness that a cluster needs with its new hosts.
fn witness(action: &Action) -> Option<String> {
    action.purchases().next()?;
    let hosts = action.then.plan.host_count();
    let is_tie = |lack: &Deficiency| matches!(lack, Deficiency::Danger { code: TIE_CHECK, .. });
    if action.then.summary.state(CheckKind::Quorum) == CheckState::Assumed {
        Some(format!("With {hosts} hosts, the cluster needs a witness for quorum."))
    } else {
        let text = format!("With {hosts} hosts, the cluster should have a witness to break a tie.");
        action.then.lacks.iter().any(is_tie).then_some(text)
    }
}
