//! Compares the model with a grid of QEMU 7.2 measurements that were not used to build it. `cargo
//! xtask validate-migration --write tests/migration/measured.csv` recorded them.
//!
//! `dirty_mb_s` is the measured dirty rate during the migration, or the configured rate with
//! auto-converge. Rows without times had not finished after 20 s.

use std::time::Duration;

use headroom_migration::dirtying::Pattern;
use headroom_migration::precopy::{Outcome, outcome};
use headroom_model::model::PlatformId;
use headroom_model::units::{ByteRate, Memory};

use super::{QEMU, migration};

const ROWS: &str = include_str!("measured.csv");

struct Row {
    /// `"link"` for a real link limit, or `"bandwidth"` for QEMU's max-bandwidth.
    limited_by: &'static str,
    auto_converges: bool,
    predicted: Outcome,
    /// Total time as the source reports it, and blackout, in ms.
    measured: Option<[f64; 2]>,
}

fn rows() -> Vec<Row> {
    ROWS.lines().skip(1).map(parse_row).collect()
}

fn parse_row(line: &'static str) -> Row {
    let cells: Vec<&str> = line.split(',').collect();
    let number = |column: usize| cells[column].parse::<f64>().ok();
    let required =
        |column: usize| number(column).unwrap_or_else(|| unreachable!("cell {column} of {line}"));
    let memory = |column: usize| Memory::from_mib(required(column) as u64);
    let rate = |megabytes: f64| ByteRate::from_bytes_per_second((megabytes * 1e6) as u64);
    let facts = PlatformId::KvmPacemaker.facts();
    let mut live = migration(memory(3), 0, QEMU).with_goodput(rate(required(6)));
    live.assigned = memory(2);
    live.writer.pattern = match cells[1] {
        "random" => Pattern::Random,
        _ => Pattern::Sequential,
    };
    live.writer.working_set = memory(4);
    live.writer.rate = rate(required(5));
    if cells[0] == "bandwidth" {
        live.final_goodput = rate(2200.0);
    }
    live.rule.remaining_fits = Some(Duration::from_millis(required(7) as u64));
    live.rule.slows_guest = cells[8] == "true";
    live.passes = facts.migration_loop.value;
    live.fixed = facts.live_fixed.value;
    live.tick = Some(Duration::from_millis(5));
    Row {
        limited_by: cells[0],
        auto_converges: live.rule.slows_guest,
        predicted: outcome(&live),
        measured: number(10).zip(number(12)).map(|(total, blackout)| [total, blackout]),
    }
}

/// The sorted errors of the matching rows: total times in percent, and blackouts in ms.
fn errors(limited_by: &str, auto_converges: bool) -> [Vec<f64>; 2] {
    let is_selected =
        |row: &Row| row.limited_by == limited_by && row.auto_converges == auto_converges;
    let row_errors = rows().into_iter().filter(is_selected).filter_map(|row| {
        let ([total, blackout], times) = (row.measured?, row.predicted.times()?);
        let percent = (times.source_total.as_secs_f64() * 1e3 / total - 1.0) * 100.0;
        let ms = times.downtime.as_secs_f64() * 1e3 - blackout;
        Some((percent.abs(), ms.abs()))
    });
    let (mut total, mut blackout): (Vec<f64>, Vec<f64>) = row_errors.unzip();
    total.sort_by(f64::total_cmp);
    blackout.sort_by(f64::total_cmp);
    [total, blackout]
}

fn median_and_max(values: &[f64]) -> (f64, f64) {
    (values[values.len() / 2], values[values.len() - 1])
}

#[test]
fn predicts_convergence_for_every_row() {
    let rows = rows();
    assert_eq!(rows.len(), 20);
    for (index, row) in rows.iter().enumerate() {
        let is_correct = match row.predicted {
            Outcome::Slowed { .. } => row.auto_converges && row.measured.is_some(),
            outcome => outcome.converges() == row.measured.is_some(),
        };
        assert!(is_correct, "row {index}: {:?}", row.predicted);
    }
}

#[test]
fn link_limited_migrations() {
    let [total, blackout] = errors("link", false).map(|errors| median_and_max(&errors));
    assert!(total.0 <= 1.0 && total.1 <= 6.0, "{total:?}");
    assert!(blackout.0 <= 12.0 && blackout.1 <= 40.0, "{blackout:?}");
}

#[test]
fn bandwidth_limited_migrations() {
    let [total, blackout] = errors("bandwidth", false).map(|errors| median_and_max(&errors));
    assert!(total.0 <= 2.0 && total.1 <= 7.0, "{total:?}");
    assert!(blackout.0 <= 2.0 && blackout.1 <= 5.0, "{blackout:?}");
}

#[test]
fn auto_converge() {
    let [total, _] = errors("link", true).map(|errors| median_and_max(&errors));
    assert!(total.1 <= 6.0, "{total:?}");
}
