//! View data for the load of each host and for simulated failures.

use headroom::assess::Answers;
use headroom::base::words::vms;
use headroom::cluster::{Cluster, Dimension, HostIndex, Placement, VmIndex};
use headroom::model::Plan;
use headroom::report::blocks::Table;
use headroom::report::failure::{failure, left_over_memory};
use headroom::report::hosts::load;
use headroom::report::predicted::{self, BY_RESERVATION};
use headroom::report::words::exact_memory;
use headroom::scheduler::{Evidence, PredictionKind};
use headroom::survival::{FailureOutcome, Verdict, VmOutcome};
use headroom::units::{Memory, Percent, count};
use serde::{Deserialize, Serialize};

use super::failure::{Finding, Simulation, round_up};
use super::load::{BarState, LoadChart, Loads, gib};
use super::short_names;
use crate::kit::Shared;
use crate::kit::names::without_domain;

const ANY_ORDER: &str =
    "The VMs restart in any order. The chart shows one possible choice of hosts.";
const UNKNOWN_HOSTS: &str =
    "The choice of hosts cannot be predicted, so the chart repeats the plan that fits.";

/// The load of each host.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Hosts {
    /// The fullest host.
    pub caption: String,
    /// Why usable and installed memory differ.
    pub footnote: String,
    pub chart: Shared<LoadChart>,
    /// The exact values.
    pub table: Shared<Table>,
}

/// A placement with the failures that the user has selected.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Simulated {
    /// The loads after the best restart plan.
    pub hosts: Shared<Hosts>,
    /// `None`: no host fails.
    pub fallout: Option<Fallout>,
}

/// What happens to the VMs of the failed hosts.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Fallout {
    /// The failure, such as "h1 and h2 fail".
    pub clause: String,
    pub is_beyond_target: bool,
    /// The best restart plan.
    pub fit: Restarts,
    /// What the platform's scheduler does.
    pub scheduler: Restarts,
    /// The loads after the scheduler's restarts, on the scale of [`Simulated::hosts`].
    pub scheduler_chart: Shared<LoadChart>,
}

/// One way to restart the VMs.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Restarts {
    pub finding: Finding,
    /// The result and its reason, in sentences.
    pub detail: String,
    /// The new host of each VM.
    pub table: Option<Shared<Table>>,
}

impl Hosts {
    /// The loads without any failure.
    pub(super) fn new(plan: &Plan, answers: &Answers, placement: &Placement) -> Hosts {
        let loads = Loads::before(&answers.cluster, placement);
        Hosts::with_chart(
            plan,
            &answers.cluster,
            &loads,
            LoadChart::new(plan, answers, placement),
        )
    }

    fn with_chart(plan: &Plan, cluster: &Cluster, loads: &Loads, chart: LoadChart) -> Hosts {
        Hosts {
            caption: fullest_host(plan, cluster, loads),
            footnote: host_reserve(plan, cluster),
            chart: Shared::new(chart),
            table: Shared::new(short_names::table(plan, table(plan, cluster, loads))),
        }
    }
}

/// "The fullest host is h3, at 79%."
pub(super) fn fullest_host(plan: &Plan, cluster: &Cluster, loads: &Loads) -> String {
    let percent = |host: &HostIndex| {
        let usable = cluster.host(*host).capacity[Dimension::Memory].max(1);
        (loads.hosts[*host].used(Dimension::Memory) as f64 / usable as f64 * 100.0).round() as i64
    };
    let serving = cluster
        .host_indices()
        .filter(|host| loads.state(*host) == BarState::Serving);
    let Some(host) = serving.min_by_key(|host| -percent(host)) else {
        return "No host runs any VM.".to_owned();
    };
    let name = without_domain(plan, &cluster.host_name(host));
    format!("The fullest host is {name}, at {}%.", percent(&host))
}

/// Why usable and installed memory differ.
pub(super) fn host_reserve(plan: &Plan, cluster: &Cluster) -> String {
    let mut sizes = cluster.hosts_in_service().map(|host| {
        let host = cluster.host(host);
        (
            plan.hosts[host.group].memory.kib() as i64,
            host.capacity[Dimension::Memory],
        )
    });
    let size = sizes
        .next()
        .filter(|first| sizes.all(|other| other == *first));
    let is_overcommitted = plan
        .policy
        .memory_overcommit
        .is_some_and(|share| share > Percent::HUNDRED);
    match size {
        _ if is_overcommitted => "Usable memory includes the permitted overcommit.".to_owned(),
        Some((installed, usable)) => {
            let reserve = gib(installed).saturating_sub(gib(usable));
            format!(
                "Each host reserves {} of its {} GiB.",
                count(reserve),
                count(gib(installed))
            )
        }
        None => "Usable memory excludes each host's reserve.".to_owned(),
    }
}

fn table(plan: &Plan, cluster: &Cluster, loads: &Loads) -> Table {
    let rows = cluster.host_indices().map(|index| {
        let (host, here) = (cluster.host(index), &loads.hosts[index]);
        let installed = plan.hosts[host.group].memory;
        let usable = Memory::from_kib(host.capacity[Dimension::Memory].max(0) as u64);
        let (state, reserve) = match loads.state(index) {
            BarState::Serving => ("in service", true),
            BarState::Failed => ("failed", true),
            BarState::Stopped => ("VMs stop", true),
            BarState::Maintenance => ("not in service", false),
        };
        let mut cells = vec![
            cluster.host_name(index),
            state.to_owned(),
            count(here.vms),
            count(here.restarted_vms),
            exact_memory(installed),
            if reserve {
                exact_memory(installed.minus(usable))
            } else {
                "–".to_owned()
            },
        ];
        let limited = cluster.dimensions.iter();
        cells.extend(limited.map(|of| load(*of, here.used(*of), host.capacity[*of])));
        cells
    });
    let heads = [
        "Host",
        "State",
        "VMs",
        "Restarted here",
        "Installed",
        "Host reserve",
    ];
    let mut table = Table::new("Load per host", heads, rows);
    let limited = cluster.dimensions.iter().map(|dimension| match dimension {
        Dimension::Memory => "Memory needed",
        Dimension::Vcpus => "vCPUs needed",
        Dimension::Megahertz => "CPU reserved",
        Dimension::Vms => "VM count",
        Dimension::GpuParts => "GPU partitions",
    });
    table.heads.extend(limited.map(str::to_owned));
    table
}

impl Simulated {
    /// Fails these hosts simultaneously.
    pub fn new(simulation: &Simulation, failed: &[HostIndex]) -> Simulated {
        let Simulation {
            plan,
            answers,
            placement,
            ..
        } = *simulation;
        if failed.is_empty() {
            return Simulated {
                hosts: Shared::new(Hosts::new(plan, answers, placement)),
                fallout: None,
            };
        }
        let outcome = simulation.outcome(failed);
        let fitting = simulation.fitting_loads(&outcome);
        let (scheduler, scheduled) = scheduler(simulation, &outcome);
        let scale = fitting.scale().max(scheduled.scale());
        Simulated {
            hosts: Shared::new(Hosts::with_chart(
                plan,
                &answers.cluster,
                &fitting,
                fitting.chart(plan, scale),
            )),
            fallout: Some(Fallout {
                clause: simulation.clause(failed),
                is_beyond_target: simulation.is_beyond_target(failed),
                fit: fit(simulation, &outcome),
                scheduler,
                scheduler_chart: Shared::new(scheduled.chart(plan, scale)),
            }),
        }
    }
}

fn fit(simulation: &Simulation, outcome: &FailureOutcome) -> Restarts {
    let cluster = simulation.cluster();
    let text = failure(cluster, simulation.placement, outcome);
    let sentence = round_up(&text.sentence, left_over_memory(cluster, outcome));
    let manual = simulation
        .is_ha_off()
        .then(|| "This needs HA, or a manual start.".to_owned());
    let sentences = [
        Some(sentence),
        text.why,
        text.room_made,
        text.not_restarted,
        manual,
    ];
    let sentences: Vec<String> = sentences.into_iter().flatten().collect();
    let down = outcome.vms(VmOutcome::FindsNoRoom).count() as u64;
    let table = short_names::table(simulation.plan, restarts(cluster, outcome));
    Restarts {
        finding: simulation.fit(outcome.standing, outcome.verdict, down),
        detail: simulation.shorten(&sentences.join(" ")),
        table: (!table.rows.is_empty()).then(|| Shared::new(table)),
    }
}

fn scheduler<'a>(simulation: &Simulation<'a>, outcome: &FailureOutcome) -> (Restarts, Loads<'a>) {
    let answers = simulation.answers;
    if outcome.stops() || simulation.is_ha_off() {
        let detail = if outcome.stops() {
            "A cluster that has stopped restarts nothing."
        } else {
            "HA does not protect these VMs, so they stay down until they are started manually."
        };
        let restarts = Restarts {
            finding: simulation.scheduled(outcome.standing, outcome.verdict, None),
            detail: detail.to_owned(),
            table: None,
        };
        return (restarts, simulation.loads_without_restarts(outcome));
    }
    let prediction = simulation.prediction(&outcome.failed);
    let is_arbitrary = prediction.kind == PredictionKind::Example && prediction.succeeds();
    if is_arbitrary
        && answers.simulator.admits_by_reservation
        && outcome.verdict == Verdict::Survives
    {
        // The example goes by reservations alone, so it may stack VMs on one host for no real reason.
        let restarts = Restarts {
            finding: simulation.scheduled(outcome.standing, outcome.verdict, Some(&prediction)),
            detail: format!("{UNKNOWN_HOSTS} {BY_RESERVATION}"),
            table: None,
        };
        return (restarts, simulation.fitting_loads(outcome));
    }
    let text = predicted::predicted(answers, &prediction);
    let table = text.as_ref().map(|_| {
        Shared::new(short_names::table(
            simulation.plan,
            predicted::table(&answers.cluster, &prediction),
        ))
    });
    let mut detail = text.map_or_else(
        || "The scheduler has no VM to restart.".to_owned(),
        |text| text.sentence,
    );
    let is_guaranteed = answers.restart.evidence == Evidence::Guarantee
        && !simulation.levels.is_empty()
        && !simulation.is_beyond_target(&outcome.failed);
    if is_guaranteed && table.is_some() && is_arbitrary {
        detail = ANY_ORDER.to_owned();
        if answers.simulator.admits_by_reservation {
            detail = format!("{detail} {BY_RESERVATION}");
        }
    }
    let restarts = Restarts {
        finding: simulation.scheduled(outcome.standing, outcome.verdict, Some(&prediction)),
        detail: simulation.shorten(&detail),
        table,
    };
    (restarts, simulation.scheduled_loads(&prediction))
}

/// Where each VM restarts, and which others move to free capacity.
fn restarts(cluster: &Cluster, outcome: &FailureOutcome) -> Table {
    let row = |vm: VmIndex, result: String| vec![cluster.vm_name(vm), result];
    let mut rows: Vec<Vec<String>> = Vec::new();
    rows.extend(
        outcome
            .vms(VmOutcome::FindsNoRoom)
            .map(|vm| row(vm, "no host".to_owned())),
    );
    rows.extend(
        outcome
            .restarted()
            .map(|(vm, host)| row(vm, cluster.host_name(host))),
    );
    let moved = outcome.moved();
    rows.extend(moved.map(|(vm, host)| row(vm, format!("moves to {}", cluster.host_name(host)))));
    rows.extend(
        outcome
            .vms(VmOutcome::StaysDown)
            .map(|vm| row(vm, "stays down".to_owned())),
    );
    rows.extend(
        outcome
            .vms(VmOutcome::ShutDown)
            .map(|vm| row(vm, "is shut down".to_owned())),
    );
    let caption = format!("Restart plan for {}", vms(rows.len() as u64));
    Table::new(caption, ["VM", "Restarts on"], rows)
}
