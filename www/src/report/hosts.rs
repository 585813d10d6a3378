//! View data for the load of each host and for simulated failures.

use headroom::assess::checks::words::failed_clause;
use headroom::assess::{Answers, FailureResult, Failures};
use headroom::base::words::vms;
use headroom::cluster::{Cluster, Dimension, HostIndex, Placement, VmIndex};
use headroom::model::Plan;
use headroom::report::blocks::Table;
use headroom::report::hosts::load;
use headroom::report::predicted::{self, BY_RESERVATION};
use headroom::report::words::exact_memory;
use headroom::scheduler::{Evidence, PredictionKind};
use headroom::survival::{FailureOutcome, VmOutcome};
use headroom::units::{Memory, Percent, count};
use headroom_text::report::failure::{describe, failure};
use serde::{Deserialize, Serialize};

use super::failure::{Finding, changes, evaluate, expected_loads, hosts};
use super::load::{BarState, LoadChart, Loads, gib};
use crate::kit::Shared;

const ANY_ORDER: &str =
    "The VMs restart in any order. The chart shows one possible choice of hosts.";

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
            LoadChart::new(answers, placement),
        )
    }

    fn with_chart(plan: &Plan, cluster: &Cluster, loads: &Loads, chart: LoadChart) -> Hosts {
        Hosts {
            caption: fullest_host(cluster, loads),
            footnote: host_reserve(plan, cluster),
            chart: Shared::new(chart),
            table: Shared::new(table(plan, cluster, loads)),
        }
    }
}

/// "The fullest host is h3, at 79%."
pub(super) fn fullest_host(cluster: &Cluster, loads: &Loads) -> String {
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
    let name = cluster.host_label(host);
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
            cluster.host_label(index),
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
    /// Fails the hosts with these numbers simultaneously.
    pub fn new(plan: &Plan, failures: &Failures, numbers: &[u32]) -> Simulated {
        let (cluster, placement) = (failures.cluster(), failures.placement);
        let failed = hosts(cluster, numbers);
        if failed.is_empty() {
            return Simulated {
                hosts: Shared::new(Hosts::new(plan, failures.answers, placement)),
                fallout: None,
            };
        }
        let result = evaluate(failures, &failed);
        let fitting = Loads::after(cluster, placement, changes(failures, &result.best_case));
        let scheduled = expected_loads(failures, &result);
        let scale = fitting.scale().max(scheduled.scale());
        Simulated {
            hosts: Shared::new(Hosts::with_chart(
                plan,
                cluster,
                &fitting,
                fitting.chart(scale),
            )),
            fallout: Some(Fallout {
                clause: failed_clause(cluster, &failed),
                is_beyond_target: failures.is_beyond_target(&failed),
                fit: fit(failures, &result.best_case),
                scheduler: Restarts {
                    finding: Finding::scheduled(cluster, &result),
                    detail: scheduler_detail(failures, &result),
                    table: restarts("Expected restarts", cluster, &result.expected),
                },
                scheduler_chart: Shared::new(scheduled.chart(scale)),
            }),
        }
    }
}

fn fit(failures: &Failures, outcome: &FailureOutcome) -> Restarts {
    let text = failure(failures.cluster(), failures.placement, outcome);
    let manual = failures
        .ha_blocker()
        .map(|_| "This needs HA, or a manual start.".to_owned());
    let sentences = [
        Some(text.sentence),
        text.why,
        text.room_made,
        text.not_restarted,
        manual,
    ];
    Restarts {
        finding: Finding::fit(failures, outcome),
        detail: Vec::from_iter(sentences.into_iter().flatten()).join(" "),
        table: restarts("Restart plan", failures.cluster(), outcome),
    }
}

fn scheduler_detail(failures: &Failures, result: &FailureResult) -> String {
    let answers = failures.answers;
    let Some(prediction) = &result.predicted else {
        return describe(failures, result).sentence;
    };
    let Some(text) = predicted::predicted(answers, prediction) else {
        return "The scheduler has no VM to restart.".to_owned();
    };
    let is_guaranteed = failures.restart.evidence == Evidence::Guarantee
        && prediction.kind == PredictionKind::Example
        && !failures.levels.is_empty()
        && !failures.is_beyond_target(&prediction.failed);
    match (is_guaranteed, answers.simulator.admits_by_reservation) {
        (true, true) => format!("{ANY_ORDER} {BY_RESERVATION}"),
        (true, false) => ANY_ORDER.to_owned(),
        _ if result.follows_scheduler => text.sentence,
        _ => format!("{} The chart shows the best case.", text.sentence),
    }
}

/// Where each VM restarts, and which others move to free capacity.
fn restarts(title: &str, cluster: &Cluster, outcome: &FailureOutcome) -> Option<Shared<Table>> {
    let row = |(vm, outcome): &(VmIndex, VmOutcome)| {
        let (order, result) = match *outcome {
            VmOutcome::FindsNoRoom => (0, "no host".to_owned()),
            VmOutcome::Restarts(host) => (1, cluster.host_label(host)),
            VmOutcome::Moves(host) => (2, format!("moves to {}", cluster.host_label(host))),
            VmOutcome::StaysDown => (3, "stays down".to_owned()),
            VmOutcome::ShutDown => (4, "is shut down".to_owned()),
            _ => return None,
        };
        Some(((order, *vm), vec![cluster.vm_name(*vm), result]))
    };
    let mut rows: Vec<_> = outcome.fates.iter().filter_map(row).collect();
    headroom::base::sorting::sort_by_key(&mut rows, |(order, _)| *order);
    let caption = format!("{title} for {}", vms(rows.len() as u64));
    let table = Table::new(
        caption,
        ["VM", "Restarts on"],
        rows.into_iter().map(|(_, cells)| cells),
    );
    (!table.rows.is_empty()).then(|| Shared::new(table))
}
