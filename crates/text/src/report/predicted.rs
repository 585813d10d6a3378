//! Sentences and tables for the predicted behavior of the platform's scheduler.

use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::{describe_effect, describe_shortfall};
use headroom_assess::scheduler::{Prediction, PredictionKind};
use headroom_model::base::Status;
use headroom_model::base::words::{counted, list, verb};
use headroom_model::settings::choices::Choice;
use headroom_solver::cluster::{Cluster, HostIndex, VmIndex};
use serde::{Deserialize, Serialize};

use super::blocks::Table;

/// Why vSphere can restart a VM for which the capacity check finds no host.
pub(crate) const BY_RESERVATION: &str =
    "vSphere HA admits a VM by its reservation, so a host can exceed its usable memory.";

/// A prediction, formatted for display.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PredictedText {
    /// Whether every VM restarts.
    pub status: Status,
    /// The scheduler and its result.
    pub sentence: String,
}

/// Describes the scheduler's response to one failure. `None` if no VM is affected.
pub fn predicted(assessment: &Assessment, prediction: &Prediction) -> Option<PredictedText> {
    if prediction.restarts.is_empty()
        && prediction.displaced.is_empty()
        && prediction.rebooted.is_empty()
    {
        return None;
    }
    let (cluster, effective) = (&assessment.cluster, assessment.simulator.effective);
    let subject = match prediction.kind {
        PredictionKind::Simulated => {
            let assumed_suffix = if effective.is_stated { "" } else { " (assumed)" };
            format!("Predicted: {}{assumed_suffix}", effective.scheduler.word().phrase)
        }
        PredictionKind::StrandingOrder => {
            "The platform's restart order is not known. The worst order".to_owned()
        }
        _ => "The platform's choice of hosts is not known. One possible order".to_owned(),
    };
    let is_certain = effective.is_stated && prediction.kind == PredictionKind::Simulated;
    let (status, mut sentence) = if prediction.succeeds() {
        let all_start = prediction.restarts.iter().all(|(_, host)| host.is_some());
        let qualifier = if all_start { "" } else { " that must restart" };
        (Status::Ok, format!("{subject} restarts every VM{qualifier}."))
    } else {
        let problem = describe_effect(cluster, prediction, &|stem| verb(1, stem));
        let status = if is_certain { Status::Broken } else { Status::Unknown };
        let shortage = describe_shortfall(cluster, prediction);
        (status, format!("{subject} {problem}. {shortage}"))
    };
    let moved = prediction.displaced.iter().filter(|(_, to)| to.is_some());
    let moved = moved.count() as u64;
    if moved > 0 {
        let vms = counted(moved, "running VM", "running VMs");
        sentence += &format!(" It also moves {vms}.");
    }
    if !prediction.rebooted.is_empty() {
        let names = prediction.rebooted.iter().map(|(vm, _)| super::words::vm_name(cluster, *vm));
        sentence += &format!(" On the surviving hosts, it stops and boots {}.", list(names, 4));
    }
    if assessment.simulator.admits_by_reservation {
        sentence += &format!(" {BY_RESERVATION}");
    }
    Some(PredictedText { status, sentence })
}

/// One line for each VM, in start order: "db1 on h2".
pub fn lines(cluster: &Cluster, prediction: &Prediction) -> Vec<String> {
    let line = |[vm, outcome]: [String; 2]| format!("{vm} {outcome}");
    rows(cluster, prediction, "on ").map(line).collect()
}

/// The content of [`lines`] as a table.
pub fn table(cluster: &Cluster, prediction: &Prediction) -> Table {
    let caption = match prediction.kind {
        PredictionKind::Simulated => "Predicted restarts",
        PredictionKind::StrandingOrder => "Restarts in the worst order",
        _ => "Restarts in one possible order",
    };
    let rows = rows(cluster, prediction, "").map(Vec::from);
    Table::new(caption, ["VM", "Restarts on"], rows)
}

/// The name and outcome of each affected VM. `restart_prefix` precedes the name of the host on
/// which a VM restarts.
fn rows<'a>(
    cluster: &'a Cluster,
    prediction: &'a Prediction,
    restart_prefix: &'a str,
) -> impl Iterator<Item = [String; 2]> + 'a {
    let row =
        move |(vm, host): &(VmIndex, Option<HostIndex>), host_prefix: &str, no_host_text: &str| {
            let started = host.map(|host| format!("{host_prefix}{}", cluster.host_label(host)));
            [cluster.vm_name(*vm), started.unwrap_or_else(|| no_host_text.to_owned())]
        };
    let (restarts, displaced) = (prediction.restarts.iter(), prediction.displaced.iter());
    let restarts = restarts.map(move |entry| row(entry, restart_prefix, "stays down"));
    let rebooted = prediction.rebooted_in_place().map(move |entry| row(&entry, "reboots on ", ""));
    restarts
        .chain(displaced.map(move |entry| row(entry, "moves to ", "is stopped")))
        .chain(rebooted)
}
