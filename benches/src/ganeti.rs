//! Compares results and run times with Ganeti's `hspace` and `hcheck`.
//!
//! `hspace` adds instances of one size by best fit for as long as every node can fail. `hcheck`
//! counts the nodes whose failure leaves an instance down. Both correspond to Headroom with k = 1.
//! The clusters are ones that both tools can describe: memory is the only constraint, disks are
//! shared and large, and no vCPU ratio is reached. `hspace` moves no existing instance, but
//! Headroom may.

mod text;
mod tools;

use std::time::Duration;

use headroom_import::ganeti;
use headroom_model::model::ProbeVm;
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_solver::cluster::Placement;
use headroom_solver::survival::{self, Level, PlacementState};
use headroom_solver::{placement, validate};

use crate::clusters::{Hardware, cluster};
use crate::measure::{milliseconds, timed};
use crate::operations::AssessedPlan;
use crate::table::Table;
use tools::{Request, Tool, hcheck, hspace, is_installed};

/// The memory of a simulated node.
const NODE_MIB: u64 = 512 * 1024;

/// Prints a table for each tool, if it is installed.
pub fn run(full: bool) {
    if is_installed(Tool::Hspace) {
        compare_headroom(full);
    } else {
        println!("\nhspace is not on the PATH: nothing to compare headroom with.");
    }
    if is_installed(Tool::Hcheck) {
        compare_verdicts(full);
    } else {
        println!("\nhcheck is not on the PATH: nothing to compare verdicts with.");
    }
}

fn compare_headroom(full: bool) {
    let table = Table::new(
        "Ganeti's hspace: instances of one size that fit in addition, k = 1 (Headroom time includes the import)",
        &[
            ("cluster", 26),
            ("instance GiB", 14),
            ("hspace", 8),
            ("Headroom", 10),
            ("at most", 9),
            ("hspace ms", 11),
            ("Headroom ms", 13),
            ("ratio", 9),
        ],
    );
    let node_counts: &[usize] = if full { &[8, 16, 32, 64] } else { &[8, 16] };
    for nodes in node_counts {
        let text = text::empty(*nodes, NODE_MIB);
        let simulated = Request::simulated(*nodes, NODE_MIB);
        let name = format!("{nodes} × 512 GiB, empty");
        headroom_row(&table, &name, &text, &simulated, 8);
        headroom_row(&table, &name, &text, &Request::from_text(&text), 48);
    }
    let sizes: &[(u32, u32)] =
        if full { &[(8, 100), (16, 400), (32, 2_000)] } else { &[(8, 100), (16, 400)] };
    for (hosts, vms) in sizes {
        for hardware in Hardware::ALL {
            let Some(text) = generate_text(*hosts, *vms, hardware, 100) else {
                continue;
            };
            let name = format!("{hosts} × {vms}, {}", hardware.name());
            for gib in [8, 48] {
                headroom_row(&table, &name, &text, &Request::from_text(&text), gib);
            }
        }
    }
}

fn headroom_row(table: &Table, name: &str, text: &str, request: &Request, gib: u64) {
    let Some((count, their_time)) = hspace(request, gib * 1024) else {
        println!("{name}: hspace gave no answer.");
        return;
    };
    let (bounds, our_time) = timed(|| headroom_bounds(text, gib));
    let Some((at_least, at_most)) = bounds else {
        println!("{name}: Headroom cannot assess this plan.");
        return;
    };
    table.row(&[
        name.to_owned(),
        gib.to_string(),
        count.to_string(),
        at_least.to_string(),
        at_most.to_string(),
        milliseconds(their_time),
        milliseconds(our_time),
        ratio(their_time, our_time),
    ]);
}

/// Imports a cluster in Ganeti's format, and returns the lower and upper bound on how many more VMs
/// of `gib` fit.
fn headroom_bounds(text: &str, gib: u64) -> Option<(u32, u32)> {
    let mut plan = ganeti::open(text).ok()?.plan;
    plan.probe = Some(ProbeVm { memory: Memory::from_gib(gib), vcpus: tools::VCPUS });
    let cluster = validate::check(&plan).cluster?;
    let planned = placement::plan(&cluster, 1, Effort::INTERACTIVE);
    let headroom =
        headroom_solver::placement::headroom::headroom(&cluster, 1, &planned, Effort::INTERACTIVE);
    Some((headroom.at_least, headroom.at_most))
}

fn compare_verdicts(full: bool) {
    let table = Table::new(
        "Ganeti's hcheck: nodes whose failure leaves an instance down (Headroom time includes the import)",
        &[
            ("cluster", 30),
            ("hcheck", 8),
            ("Headroom", 10),
            ("undecided", 11),
            ("hcheck ms", 11),
            ("Headroom ms", 13),
            ("ratio", 9),
        ],
    );
    let mut sizes = vec![(16, 400), (32, 512), (64, 2_000)];
    if full {
        sizes.push((64, 8_000));
    }
    for (hosts, vms) in sizes {
        for hardware in [Hardware::Identical, Hardware::Generations] {
            // Shrink the nodes until only this percentage of their free memory remains.
            for free_percent in [100, 20, 10] {
                let Some(text) = generate_text(hosts, vms, hardware, free_percent) else {
                    continue;
                };
                let name = format!("{hosts} × {vms}, {}, {free_percent} % free", hardware.name());
                verdict_row(&table, &name, &text);
            }
        }
    }
}

fn verdict_row(table: &Table, name: &str, text: &str) {
    let Some((failing, their_time)) = hcheck(text) else {
        println!("{name}: hcheck gave no answer.");
        return;
    };
    let (level, our_time) = timed(|| single_failures(text));
    let Some(level) = level else {
        println!("{name}: Headroom cannot assess this plan.");
        return;
    };
    table.row(&[
        name.to_owned(),
        failing.to_string(),
        level.failed.to_string(),
        (level.tested - level.failed - level.survived).to_string(),
        milliseconds(their_time),
        milliseconds(our_time),
        ratio(their_time, our_time),
    ]);
}

/// Imports a cluster in Ganeti's format, and checks every single failure.
fn single_failures(text: &str) -> Option<Level> {
    let plan = ganeti::open(text).ok()?.plan;
    let cluster = validate::check(&plan).cluster?;
    let placement = Placement::given(&cluster);
    let state = PlacementState::new(&cluster, &placement);
    Some(survival::level(&state, 1, Effort::INTERACTIVE))
}

/// Generates a cluster in Ganeti's text format. Each node keeps `free_percent` of its free memory.
fn generate_text(hosts: u32, vms: u32, hardware: Hardware, free_percent: u64) -> Option<String> {
    let assessed = AssessedPlan::new(cluster(hosts, vms, hardware))?;
    text::from_assessment(&assessed.assessment, free_percent)
}

fn ratio(their_time: Duration, our_time: Duration) -> String {
    format!("{:.0}", their_time.as_secs_f64() / our_time.as_secs_f64().max(1e-9))
}
