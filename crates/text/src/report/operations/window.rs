//! States whether a rolling update fits the maintenance window, and lists the alternatives.

use headroom_analysis::advice::moves::Moves;
use headroom_analysis::advice::moves::{Move, MoveMethod, MoveTime};
use headroom_analysis::analysis::{Analysis, Maintenance, WindowFit};
use headroom_assess::assess::checks::words::host_names;
use headroom_assess::migration::schedule::RollingUpdate;
use headroom_model::base::words::{are, counted, list};
use headroom_model::units::duration;
use headroom_solver::cluster::Cluster;

use crate::report::cpu_capacity::shortage_clause;
use crate::report::migration::rounded_time;
use crate::report::passages::preparation_steps;
use crate::report::words::{unit_name, vm_name};

pub(super) fn fit_sentence(window: WindowFit) -> String {
    let length = duration(window.length);
    match (window.time_fits, window.fits, window.fits_range) {
        (false, ..) => format!("Does not fit in {length}."),
        (_, false, _) => format!("Do not patch at this CPU load, even with {length} to do it."),
        (.., true) => format!("Fits in {length}."),
        (.., false) => format!("Probably fits in {length}, but may take longer."),
    }
}

/// Describes the first wave that leaves too little CPU.
pub(super) fn slow_wave(cluster: &Cluster, maintenance: &Maintenance) -> Option<String> {
    let (hosts, shortage) = maintenance.cpu_overload.as_ref()?;
    Some(format!(
        "The VMs would run slowly while {} {} drained, because {}. Patch when the load is lower, \
         or shut down some VMs first.",
        host_names(cluster, hosts),
        are(hosts.len() as u64),
        shortage_clause(*shortage)
    ))
}

/// States that the schedule of a plan without hosts starts from another placement than the even spread.
pub(super) fn assumed_placement(analysis: &Analysis) -> Option<String> {
    let sentence = "This starts from the proposed placement, not an even spread.";
    analysis.starts_from_proposed_placement().then(|| sentence.to_owned())
}

/// Suggests splitting the update over several windows, or patching more hosts per wave.
pub(super) fn options(maintenance: &Maintenance) -> Vec<String> {
    let split =
        maintenance.window.filter(|window| !window.time_fits).map(|window| match window.windows {
            Some(windows) => format!("Use {}.", counted(windows.into(), "window", "windows")),
            None => "Even one wave takes longer than the window.".to_owned(),
        });
    let parallel = maintenance.parallel.as_ref().map(|update| {
        format!(
            "If your update tool allows it, patching {} hosts per wave takes about {} and meets \
             the target too.",
            update.hosts_at_once,
            rounded_time(update.schedule.total)
        )
    });
    split.into_iter().chain(parallel).collect()
}

/// Lists the migrations that avoid shutdowns if they are made before the update.
pub(super) fn preparation(cluster: &Cluster, moves: &Moves) -> String {
    let migrations = moves.steps.iter().map(|step| {
        format!("{} to {}", unit_name(cluster, step.unit), cluster.host_label(step.to))
    });
    format!(
        "To avoid shutdowns for lack of capacity, first migrate {} (see the fewest moves).",
        list(migrations, 3)
    )
}

/// The steps without which the platform would refuse some of the moves.
pub(super) fn preparations(cluster: &Cluster, update: &RollingUpdate) -> Option<String> {
    let time = MoveTime { way: MoveMethod::Live, total: None, downtime: None };
    let departures = update.schedule.steps.iter().filter(|step| !step.back && step.from != step.to);
    let moves: Vec<Move> = departures
        .map(|step| Move { unit: step.unit, from: step.from, to: step.to, time })
        .collect();
    let steps = preparation_steps(cluster, &moves, 3);
    (!steps.is_empty()).then(|| steps.join(" "))
}

/// Names the moves that must precede the maintenance command, for the first host that needs any.
pub(super) fn single_moves(cluster: &Cluster, update: &RollingUpdate) -> Option<String> {
    let mut waves = update.waves.iter().filter(|wave| !wave.drain.single_moves.is_empty());
    let first = waves.next()?;
    let moves =
        first.drain.single_moves.iter().map(|(unit, to)| {
            format!("{} to {}", unit_name(cluster, *unit), cluster.host_label(*to))
        });
    let mut text = format!(
        "Before {} enters maintenance, move {}.",
        cluster.host_label(first.hosts[0]),
        list(moves, 3)
    );
    let others = list(waves.map(|wave| cluster.host_label(wave.hosts[0])), 3);
    if !others.is_empty() {
        text += &format!(" Such moves also precede the drain of {others}.");
    }
    Some(text)
}

/// Warns if the platform's own choice of hosts would not give the stated tolerance.
pub(super) fn required_destinations(update: &RollingUpdate) -> Option<String> {
    let applies = update
        .waves
        .iter()
        .any(|wave| wave.drain.needs_planned_targets && wave.tolerates > Some(0));
    applies.then(|| {
        "In waves of several hosts, this holds only if each VM moves to its scheduled host. The \
         platform would choose worse hosts."
            .to_owned()
    })
}

/// Names the VMs that the cluster manager reboots during a drain.
pub(super) fn reboots(cluster: &Cluster, update: &RollingUpdate) -> Option<String> {
    let vms: std::collections::BTreeSet<_> =
        update.waves.iter().flat_map(|wave| &wave.drain.rebooted).collect();
    (!vms.is_empty()).then(|| {
        format!("Pacemaker reboots {}.", list(vms.into_iter().map(|vm| vm_name(cluster, *vm)), 3))
    })
}
