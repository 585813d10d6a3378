//! The derivation of a maintenance window's duration.

use headroom_migration::{Environment, goodput};
use headroom_model::base::explain::{Explanation, Input};
use headroom_model::model::Plan;
use headroom_model::settings::EffectiveOperations;
use headroom_model::units::{Memory, count, duration};

use super::{Limits, MoveKind, RollingUpdate, Schedule};

/// The derivation of a maintenance window's total time.
pub fn explain(plan: &Plan, update: &RollingUpdate) -> Explanation {
    let (network, storage) = {
        let environment = Environment::from_plan(plan);
        (environment.network, environment.storage)
    };
    let schedule = &update.schedule;
    let patch = EffectiveOperations::from_plan(plan).patch_minutes;
    let mut inputs = wave_inputs(schedule);
    inputs.push(Input::new("patch", format!("{} min", count(patch.value.into())), patch.origin));
    if !update.limits.repair.is_zero() {
        inputs.push(Input::new(
            "between waves",
            duration(update.limits.repair),
            "storage resynchronizes the patched hosts",
        ));
    }
    inputs.extend(concurrency_inputs(&update.limits, schedule));
    if let Some(bytes) = bytes_moved(schedule, |kind| kind == MoveKind::Live) {
        let total_goodput = goodput::together(&network, schedule.at_once.into());
        inputs.push(Input::new("sent live", bytes, "migration model"));
        let origin = "link speed, links, share and MTU of the migration network";
        inputs.push(Input::new("goodput, B", total_goodput, origin));
    }
    if let Some(bytes) = bytes_moved(schedule, |kind| matches!(kind, MoveKind::Quick(_))) {
        inputs.push(Input::new("saved", bytes, "migration model"));
        inputs.push(storage.write.input("write"));
        inputs.push(storage.read.input("read"));
    }
    Explanation {
        title: "Maintenance window".to_owned(),
        result: duration(schedule.total),
        formula: "Σ over waves of the time until the last host is drained, patched and refilled; \
                  each of n concurrent migrations takes setup + sent / (B / n) + resume, or saved \
                  / (write / n) + saved / (read / n); setup and resume overlap with other \
                  transfers if the platform supports it"
            .to_owned(),
        inputs,
        source:
            "Headroom's simulation, in which each migration gets its share of the bandwidth of \
                 the busier of its two hosts"
                .to_owned(),
    }
}

/// The duration of each wave. Waves beyond the first twelve are summed in one row.
fn wave_inputs(schedule: &Schedule) -> Vec<Input> {
    const MAX_LISTED_WAVES: usize = 12;
    let mut starts: Vec<_> = Vec::new();
    for lane in &schedule.lanes {
        match starts.last() {
            Some((wave, _)) if *wave == lane.wave => {}
            _ => starts.push((lane.wave, lane.start)),
        }
    }
    let ends = starts.iter().skip(1).map(|(_, start)| *start);
    let ends: Vec<_> = ends.chain([schedule.total]).collect();
    let rows = starts.iter().zip(ends).map(|((wave, start), end)| {
        let number = count(u64::from(*wave) + 1);
        let length = duration(end.saturating_sub(*start));
        Input::new(&format!("wave {number}"), length, "simulated")
    });
    let mut rows: Vec<Input> = rows.collect();
    let unlisted = rows.len().saturating_sub(MAX_LISTED_WAVES);
    if unlisted > 0 {
        rows.truncate(MAX_LISTED_WAVES);
        let unlisted_start =
            starts.get(MAX_LISTED_WAVES).map_or(schedule.total, |(_, start)| *start);
        let unlisted_time = duration(schedule.total.saturating_sub(unlisted_start));
        let name = format!("{} more waves", count(unlisted as u64));
        rows.push(Input::new(&name, unlisted_time, "simulated"));
    }
    rows
}

fn concurrency_inputs(limits: &Limits, schedule: &Schedule) -> [Input; 2] {
    let number = |number: u32| count(number.into());
    [
        Input::new(
            "concurrent migrations per host",
            number(schedule.at_once),
            "chosen to keep the most VMs running, then for the shortest window",
        ),
        Input::new("concurrent migration limit", number(limits.at_once), limits.origin),
    ]
}

/// The data transferred by all steps whose kind of move matches. `None` if there are none.
fn bytes_moved(schedule: &Schedule, is_match: impl Fn(MoveKind) -> bool) -> Option<Memory> {
    let mut steps = schedule.steps.iter().filter(|step| is_match(step.way)).peekable();
    steps.peek()?;
    let bytes = steps.fold(0u64, |sum, step| sum.saturating_add(step.bytes));
    Some(Memory::from_bytes_up(bytes))
}
