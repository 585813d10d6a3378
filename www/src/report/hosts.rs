//! View data for the load of each host and for simulated failures.

use headroom::assess::checks::words::failed_clause;
use headroom::assess::{Answers, Failures};
use headroom::base::words::vms;
use headroom::cluster::{Cluster, Dimension, Placement, VmIndex};
use headroom::model::Plan;
use headroom::report::blocks::Table;
use headroom::report::hosts::load;
use headroom::report::words::exact_memory;
use headroom::survival::{FailureOutcome, VmOutcome};
use headroom::units::{Memory, Percent, count};
use headroom_analysis::analysis::chosen_failure::evaluate_failure;
use headroom_analysis::capacity::load::Loads;
use headroom_text::report::failure::failure;
use headroom_text::report::failure::finding::Finding;
use headroom_text::report::failure::sentences::{fullest_host_sentence, scheduler_detail};
use serde::{Deserialize, Serialize};

use super::host_numbers::hosts_from_numbers;
use super::load::{Arrival, BarState, LoadChart, bar_state, gib, load_chart, scale_end};
use crate::shared::Shared;

/// The load of each host.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct HostLoadReport {
    /// A sentence that names the fullest host.
    pub caption: String,
    /// Why usable and installed memory differ.
    pub footnote: String,
    pub chart: Shared<LoadChart>,
    /// The exact values.
    pub table: Shared<Table>,
}

/// A placement with the failures that the user has selected.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct SimulatedFailure {
    /// The loads after the best restart plan.
    pub hosts: Shared<HostLoadReport>,
    /// `None` if no host fails.
    pub impact: Option<FailureImpact>,
}

/// The effect of a failure on the VMs of the failed hosts.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct FailureImpact {
    /// The failure, such as "h1 and h2 fail".
    pub clause: String,
    /// Whether more fails than the plan is required to tolerate.
    pub is_beyond_target: bool,
    /// The best restart plan.
    pub best_case: RestartReport,
    /// The restarts that are expected from the platform's scheduler.
    pub scheduler: RestartReport,
    /// The loads after the scheduler's restarts, on the scale of [`SimulatedFailure::hosts`].
    pub scheduler_chart: Shared<LoadChart>,
}

/// One way to restart the VMs.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct RestartReport {
    pub finding: Finding,
    /// The result and its reason, in sentences.
    pub detail: String,
    /// The new host of each VM.
    pub table: Option<Shared<Table>>,
}

impl HostLoadReport {
    /// The loads without any failure.
    pub(super) fn new(plan: &Plan, answers: &Answers, placement: &Placement) -> HostLoadReport {
        let loads = Loads::without_failure(&answers.cluster, placement);
        HostLoadReport::with_chart(
            plan,
            &answers.cluster,
            &loads,
            LoadChart::new(answers, placement),
        )
    }

    fn with_chart(
        plan: &Plan,
        cluster: &Cluster,
        loads: &Loads,
        chart: LoadChart,
    ) -> HostLoadReport {
        HostLoadReport {
            caption: fullest_host_sentence(cluster, loads),
            footnote: host_reserve_sentence(plan, cluster),
            chart: Shared::new(chart),
            table: Shared::new(load_table(plan, cluster, loads)),
        }
    }
}

/// Explains why usable and installed memory differ, with amounts if they are equal on all hosts.
pub(super) fn host_reserve_sentence(plan: &Plan, cluster: &Cluster) -> String {
    let mut sizes = cluster.hosts_in_service().map(|host| {
        let host = cluster.host(host);
        (
            plan.hosts[host.group].memory.kib() as i64,
            host.capacity[Dimension::Memory],
        )
    });
    let common_size = sizes
        .next()
        .filter(|first| sizes.all(|other| other == *first));
    let is_overcommitted = plan
        .policy
        .memory_overcommit
        .is_some_and(|share| share > Percent::HUNDRED);
    match common_size {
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

fn load_table(plan: &Plan, cluster: &Cluster, loads: &Loads) -> Table {
    let rows = cluster.host_indices().map(|index| {
        let (host, host_load) = (cluster.host(index), &loads.hosts[index]);
        let installed = plan.hosts[host.group].memory;
        let usable = Memory::from_kib(host.capacity[Dimension::Memory].max(0) as u64);
        let (state, shows_reserve) = match bar_state(loads, index) {
            BarState::Serving => ("in service", true),
            BarState::Failed => ("failed", true),
            BarState::Stopped => ("VMs stop", true),
            BarState::Maintenance => ("not in service", false),
        };
        let mut cells = vec![
            cluster.host_label(index),
            state.to_owned(),
            count(host_load.vms),
            count(host_load.restarted_vms),
            exact_memory(installed),
            if shows_reserve {
                exact_memory(installed.minus(usable))
            } else {
                "–".to_owned()
            },
        ];
        let dimensions = cluster.dimensions.iter();
        cells.extend(dimensions.map(|dimension| {
            load(
                *dimension,
                host_load.used(*dimension),
                host.capacity[*dimension],
            )
        }));
        cells
    });
    let headers = [
        "Host",
        "State",
        "VMs",
        "Restarted here",
        "Installed",
        "Host reserve",
    ];
    let mut table = Table::new("Load per host", headers, rows);
    let dimension_headers = cluster.dimensions.iter().map(|dimension| match dimension {
        Dimension::Memory => "Memory needed",
        Dimension::Vcpus => "vCPUs needed",
        Dimension::Megahertz => "CPU reserved",
        Dimension::Vms => "VM count",
        Dimension::GpuParts => "GPU partitions",
    });
    table.heads.extend(dimension_headers.map(str::to_owned));
    table
}

impl SimulatedFailure {
    /// Simulates the simultaneous failure of the hosts with these 1-based numbers.
    pub fn new(plan: &Plan, failures: &Failures, failed_numbers: &[u32]) -> SimulatedFailure {
        let (cluster, placement) = (failures.cluster(), failures.placement);
        let failed = hosts_from_numbers(cluster, failed_numbers);
        if failed.is_empty() {
            return SimulatedFailure {
                hosts: Shared::new(HostLoadReport::new(plan, failures.answers, placement)),
                impact: None,
            };
        }
        let result = evaluate_failure(failures, &failed);
        let best_case_loads = Loads::best_case(failures, &result);
        let scheduler_loads = Loads::expected(failures, &result);
        let scale = scale_end(&best_case_loads).max(scale_end(&scheduler_loads));
        SimulatedFailure {
            hosts: Shared::new(HostLoadReport::with_chart(
                plan,
                cluster,
                &best_case_loads,
                load_chart(&best_case_loads, scale, Arrival::Restarted),
            )),
            impact: Some(FailureImpact {
                clause: failed_clause(cluster, &failed),
                is_beyond_target: failures.is_beyond_target(&failed),
                best_case: best_case_report(failures, &result.best_case),
                scheduler: RestartReport {
                    finding: Finding::for_scheduler(cluster, &result),
                    detail: scheduler_detail(failures, &result),
                    table: restart_table("Expected restarts", cluster, &result.expected),
                },
                scheduler_chart: Shared::new(load_chart(
                    &scheduler_loads,
                    scale,
                    Arrival::Restarted,
                )),
            }),
        }
    }
}

fn best_case_report(failures: &Failures, outcome: &FailureOutcome) -> RestartReport {
    let text = failure(failures.cluster(), failures.placement, outcome);
    let manual_start_note = failures
        .ha_blocker()
        .map(|_| "This needs HA, or a manual start.".to_owned());
    let sentences = [
        Some(text.sentence),
        text.why,
        text.room_made,
        text.not_restarted,
        manual_start_note,
    ];
    RestartReport {
        finding: Finding::for_best_case(failures, outcome),
        detail: Vec::from_iter(sentences.into_iter().flatten()).join(" "),
        table: restart_table("Restart plan", failures.cluster(), outcome),
    }
}

/// Lists where each VM restarts, and which others move to free capacity. Returns `None` if there
/// are no rows.
fn restart_table(
    title: &str,
    cluster: &Cluster,
    outcome: &FailureOutcome,
) -> Option<Shared<Table>> {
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
