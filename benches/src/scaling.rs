//! Measures how run time grows with hosts, with VMs, and with both.

mod cold;

pub use cold::assess_once;

use std::time::Duration;

use headroom_analysis::outage::service::services;
use headroom_bench::clusters::{Hardware, cluster, in_two_sites};
use headroom_bench::operations::assess_fully;
use headroom_bench::operations::{AssessedPlan, answer_label, verdict_label};
use headroom_migration::ranges::RangeSampler;
use headroom_model::settings::Effort;
use headroom_solver::validate;

use crate::measure::{milliseconds, timed};
use crate::table::Table;

/// `(hosts, VMs)` pairs in which both counts grow.
const GROWING_BOTH: [(u32, u32); 6] =
    [(4, 20), (8, 100), (16, 400), (32, 2_000), (64, 8_000), (96, 10_000)];
/// The same VMs on a growing number of smaller hosts.
const GROWING_HOSTS: [(u32, u32); 6] =
    [(4, 2_000), (8, 2_000), (16, 2_000), (32, 2_000), (64, 2_000), (96, 2_000)];
/// A growing number of VMs on 64 hosts, which are sized to match.
const GROWING_VMS: [(u32, u32); 6] =
    [(64, 500), (64, 1_000), (64, 2_000), (64, 4_000), (64, 8_000), (64, 16_000)];

/// Prints a table for each growth series and kind of hardware, followed by a breakdown by step.
pub fn run() {
    for (axis, sizes) in
        [("hosts and VMs", GROWING_BOTH), ("hosts", GROWING_HOSTS), ("VMs", GROWING_VMS)]
    {
        for hardware in Hardware::ALL {
            print_scaling(axis, &sizes, hardware);
        }
    }
    print_breakdown();
}

/// The column headers for [`Row::times`].
const TIME_COLUMNS: [&str; 5] = ["given", "planned", "headroom", "cold", "edit"];

fn print_scaling(axis: &str, sizes: &[(u32, u32)], hardware: Hardware) {
    let mut columns = vec![("hosts × VMs", 14), ("answers", 10), ("open", 6)];
    for name in TIME_COLUMNS {
        columns.extend([(name, 10), ("ratio", 8)]);
    }
    let title = format!(
        "Growing {axis}, hosts {}: median ms, and the ratio to the previous row (k = 1)",
        hardware.name()
    );
    let table = Table::new(&title, &columns);
    let mut previous = None;
    for (hosts, vms) in sizes {
        let Some(row) = Row::measure(*hosts, *vms, hardware) else {
            continue;
        };
        let mut cells = vec![format!("{hosts} × {vms}"), row.verdicts, row.headroom_gap];
        for (index, time) in row.times.iter().enumerate() {
            let ratio =
                previous.map(|previous: [Duration; 5]| format_ratio(*time, previous[index]));
            cells.extend([milliseconds(*time), ratio.unwrap_or_default()]);
        }
        table.row(&cells);
        previous = Some(row.times);
    }
}

fn format_ratio(time: Duration, previous: Duration) -> String {
    let ratio = time.as_secs_f64() / previous.as_secs_f64().max(1e-9);
    // A larger ratio only means that the previous case was trivial.
    match ratio {
        ratio if ratio < 1_000.0 => format!("×{ratio:.1}"),
        _ => "-".to_owned(),
    }
}

/// The results and run times for one cluster.
struct Row {
    /// The verdicts for the current and the planned placement.
    verdicts: String,
    /// The difference between the upper and lower bound on headroom.
    headroom_gap: String,
    times: [Duration; 5],
}

impl Row {
    fn measure(hosts: u32, vms: u32, hardware: Hardware) -> Option<Row> {
        let mut assessed = AssessedPlan::new(cluster(hosts, vms, hardware))?;
        let (given, given_time) = timed(|| assessed.verdict());
        let (planned, planned_time) = timed(|| assessed.plan_placement(Effort::INTERACTIVE));
        let (headroom, headroom_time) = timed(|| assessed.headroom(Effort::INTERACTIVE));
        let cold = cold::cold_start_time(&assessed.plan)?;
        let (_, edit) = timed(|| {
            assessed.edit();
            assess_fully(&assessed.plan, Effort::INTERACTIVE)
        });
        Some(Row {
            verdicts: format!("{}/{}", given.map_or("-", verdict_label), answer_label(&planned)),
            headroom_gap: (headroom.at_most - headroom.at_least).to_string(),
            times: [given_time, planned_time, headroom_time, cold, edit],
        })
    }
}

/// Times each step of an assessment of 64 hosts and 8,000 VMs.
fn print_breakdown() {
    let mut columns = vec![("part of an answer", 34)];
    columns.extend(Hardware::ALL.map(|hardware| (hardware.name(), 14)));
    let table = Table::new("Parts, 64 hosts × 8000 VMs: median ms", &columns);
    let assessed: Vec<AssessedPlan> = Hardware::ALL
        .into_iter()
        .filter_map(|hardware| AssessedPlan::new(cluster(64, 8_000, hardware)))
        .collect();
    let stretched: Vec<AssessedPlan> = Hardware::ALL
        .into_iter()
        .filter_map(|hardware| AssessedPlan::new(in_two_sites(cluster(64, 8_000, hardware))))
        .collect();
    let time_step_on = |clusters: &[AssessedPlan], name: &str, run: &dyn Fn(&AssessedPlan)| {
        let mut cells = vec![name.to_owned()];
        let times = clusters.iter().map(|cluster| timed(|| run(cluster)).1);
        cells.extend(times.map(milliseconds));
        table.row(&cells);
    };
    let time_step = |name: &str, run: &dyn Fn(&AssessedPlan)| time_step_on(&assessed, name, run);
    time_step("check the plan", &|cluster| {
        validate::check(&cluster.plan);
    });
    time_step("prepare the given placement", &|cluster| {
        cluster.assessment.placement_state();
    });
    time_step("its 64 failures", &|cluster| {
        cluster.check_single_failures();
    });
    time_step("its 2,016 pairs of failures", &|cluster| {
        cluster.check_failure_pairs();
    });
    time_step("plan a placement", &|cluster| {
        cluster.plan_placement(Effort::INTERACTIVE);
    });
    time_step("headroom", &|cluster| {
        cluster.headroom(Effort::INTERACTIVE);
    });
    time_step("every vendor's rule", &|cluster| {
        cluster.compare_rules();
    });
    time_step("migration times", &|cluster| {
        headroom_migration::migration_times(&cluster.plan);
    });
    time_step("migration time ranges", &|cluster| {
        let mut sampler = RangeSampler::from_plan(&cluster.plan);
        for vm in &cluster.plan.vms {
            sampler.downtime(vm);
        }
    });
    time_step("all checks of the stack", &|cluster| {
        cluster.check_readiness();
    });
    time_step_on(&stretched, "the same in two sites", &|cluster| {
        cluster.check_readiness();
    });
    time_step_on(&stretched, "downtime of ten services", &|cluster| {
        services(&cluster.plan, &cluster.assessment, Effort::QUICK);
    });
    time_step("advice, with every verdict", &|cluster| {
        cluster.advice();
    });
    time_step("the whole assessment", &|cluster| {
        assess_fully(&cluster.plan, Effort::INTERACTIVE);
    });
}
