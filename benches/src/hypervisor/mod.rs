//! Measures QEMU migrations on this machine, and compares them with the model.
//!
//! A 512-byte guest dirties a known part of its memory at a known rate. Two QEMU processes migrate
//! it over loopback, in a network namespace that `cargo xtask validate-migration` creates. Software
//! emulation is sufficient, because the guest is timer-driven.

mod case;
mod mirror;
mod qemu;
mod qmp;

use std::fmt::Write;
use std::fs;
use std::path::Path;

use case::{Bottleneck, Case, GRID, Measurement};
use headroom_migration::Outcome;
use headroom_migration::dirtying::Pattern;

use crate::table::Table;

/// The header of the CSV output.
const COLUMNS: &str = "limited,pattern,memory_mib,fill_mib,window_mib,dirty_mb_s,goodput_mb_s,\
                       downtime_limit_ms,auto_converge,load,total_ms,downtime_ms,blackout_ms";

/// Measures a grid of migrations, prints the model's errors, and writes the rows to `file` if
/// given.
///
/// `links` includes the cases that rate-limit the loopback interface. `disks` selects the grid with
/// disk mirroring.
pub fn run(links: bool, disks: bool, file: Option<&Path>) -> Result<(), String> {
    if links {
        qemu::claim_loopback()?;
    }
    let folder = std::env::temp_dir().join(format!("headroom-qemu-{}", std::process::id()));
    fs::create_dir_all(&folder).map_err(|error| error.to_string())?;
    let csv = if disks { mirror::run(&folder) } else { Ok(measure_memory(links, &folder)) };
    let _ = fs::remove_dir_all(&folder);
    let csv = csv?;
    match file {
        Some(path) => fs::write(path, csv).map_err(|error| error.to_string()),
        None => Ok(()),
    }
}

/// Measures the migrations without disks, and returns the rows as CSV.
fn measure_memory(links: bool, folder: &Path) -> String {
    let table = Table::new(
        "Measured migrations (total time and blackout in ms, each with the model error)",
        &[
            ("limited by", 11),
            ("pattern", 11),
            ("fill", 6),
            ("window", 8),
            ("MB/s", 7),
            ("link", 6),
            ("limit", 7),
            ("total", 8),
            ("error %", 9),
            ("blackout", 10),
            ("error ms", 10),
        ],
    );
    let mut csv = format!("{COLUMNS}\n");
    let mut errors = ModelErrors::default();
    for case in GRID.iter().filter(|case| links || case.bottleneck == Bottleneck::Cap) {
        let measured = match qemu::measure(case, folder, links) {
            Ok(measured) => measured,
            Err(error) => {
                eprintln!("not measured: {error}");
                continue;
            }
        };
        table.row(&errors.record(case, &measured));
        write_row(&mut csv, case, &measured);
    }
    errors.print();
    csv
}

/// Accumulates the differences between predictions and measurements.
#[derive(Default)]
struct ModelErrors {
    /// The absolute errors of link-limited cases, as `[total time in percent, blackout in ms]`.
    link: [Vec<f64>; 2],
    /// The same errors for cases limited by QEMU's bandwidth cap.
    cap: [Vec<f64>; 2],
    cases: u32,
    /// The number of cases whose convergence was predicted correctly.
    correct: u32,
}

impl ModelErrors {
    /// Records the errors of one case, and returns its table cells.
    fn record(&mut self, case: &Case, measured: &Measurement) -> Vec<String> {
        // Auto-converge throttles the guest, and the model needs the unthrottled rate.
        let dirty_rate =
            if case.auto_converge { case.nominal_dirty_rate() } else { measured.dirty_rate };
        let outcome = case.predicted(dirty_rate);
        let converges = !matches!(outcome, Outcome::DoesNotConverge(_));
        self.cases += 1;
        self.correct += u32::from(converges == measured.times_ms.is_some());
        let mut cells = vec![
            match (case.bottleneck, case.auto_converge) {
                (Bottleneck::Link, false) => "link",
                (Bottleneck::Link, true) => "link, slowed",
                (Bottleneck::Cap, _) => "bandwidth",
            }
            .to_owned(),
            pattern(case.pattern).to_owned(),
            case.fill_mib.to_string(),
            case.window_mib.to_string(),
            format!("{dirty_rate:.1}"),
            case.bandwidth.to_string(),
            case.downtime_ms.to_string(),
        ];
        let (Some([total, _, blackout]), Some(times)) = (measured.times_ms, outcome.times()) else {
            let label = |converges| if converges { "ends" } else { "does not end" };
            let (actual, predicted) = (label(measured.times_ms.is_some()), label(converges));
            cells.push(format!("{actual}, predicted: {predicted}"));
            return cells;
        };
        let total_error_percent = (times.source_total.as_secs_f64() * 1e3 / total - 1.0) * 100.0;
        let blackout_error_ms = times.downtime.as_secs_f64() * 1e3 - blackout;
        if !case.auto_converge {
            let [totals, blackouts] = match case.bottleneck {
                Bottleneck::Link => &mut self.link,
                Bottleneck::Cap => &mut self.cap,
            };
            totals.push(total_error_percent.abs());
            blackouts.push(blackout_error_ms.abs());
        }
        cells.extend([
            format!("{total:.0}"),
            format!("{total_error_percent:+.1}"),
            format!("{blackout:.0}"),
            format!("{blackout_error_ms:+.0}"),
        ]);
        cells
    }

    fn print(&mut self) {
        println!();
        for (name, errors) in [("link", &mut self.link), ("bandwidth", &mut self.cap)] {
            let [total, blackout] = errors.each_mut().map(|values| median_and_max(values));
            println!(
                "limited by {name}: total error {:.1}% (median), {:.1}% (worst); \
                 blackout error {:.0} ms, {:.0} ms",
                total.0, total.1, blackout.0, blackout.1
            );
        }
        println!("verdicts: {} of {} right", self.correct, self.cases);
    }
}

fn median_and_max(values: &mut [f64]) -> (f64, f64) {
    values.sort_by(f64::total_cmp);
    let median = values.get(values.len() / 2).copied().unwrap_or_default();
    (median, values.last().copied().unwrap_or_default())
}

fn pattern(pattern: Pattern) -> &'static str {
    match pattern {
        Pattern::Sequential => "sequential",
        Pattern::Random => "random",
        Pattern::Skewed => "skewed",
    }
}

fn write_row(csv: &mut String, case: &Case, measured: &Measurement) {
    let bottleneck = match case.bottleneck {
        Bottleneck::Link => "link",
        Bottleneck::Cap => "bandwidth",
    };
    let times = match measured.times_ms {
        Some([total, downtime, blackout]) => format!("{total:.0},{downtime:.0},{blackout:.1}"),
        None => ",,".to_owned(),
    };
    // Writing to a string does not fail.
    let _ = writeln!(
        csv,
        "{bottleneck},{},{},{},{},{:.2},{},{},{},{:.2},{times}",
        pattern(case.pattern),
        case.memory_mib(),
        case.fill_mib,
        case.window_mib,
        if case.auto_converge { case.nominal_dirty_rate() } else { measured.dirty_rate },
        case.bandwidth,
        case.downtime_ms,
        case.auto_converge,
        measured.load,
    );
}
