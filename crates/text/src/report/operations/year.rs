//! Describes the yearly downtime and availability of a VM.
//!
//! A *method* is a way to run the VM: without a cluster, with quick or live migration, or in a
//! guest cluster. Its downtime is split either into `planned` (patches) and `unplanned` (failures),
//! or into `cluster` (host patches and failures), guest patches and guest crashes.

use std::time::Duration;

use headroom_analysis::analysis::Analysis;
use headroom_analysis::outage::availability::{
    Method, MethodYear, NoEstimate, YEAR, Year, availability, chance, nines,
};
use headroom_analysis::outage::{Timeline, worst};
use headroom_assess::assess::Assessment;
use headroom_model::base::words::counted;
use headroom_model::model::Plan;
use headroom_model::settings::EffectiveOperations;
use headroom_model::settings::ranges::Range;
use headroom_model::units::{fixed, seconds};
use headroom_solver::survival::Health;

use super::super::blocks::{Block, Cell, Row, Table, TextSection};
use super::super::caveats::location_caveat;
use super::super::migration::rounded::{cell, time, with_range};
use super::outage::resiliency_period_warning;
use super::{derivation, ranges};
use crate::chart::Drawing;
use crate::chart::bars::{Bars, Span};
use crate::chart::drawing::{self, Tone};
use crate::report::advice::method_note;
use crate::report::failure::problem;

/// Describes the planned and unplanned yearly downtime for each method, and the probability of more
/// failures than the cluster tolerates. `None` if the plan has errors.
pub fn describe_year(analysis: &Analysis) -> Option<TextSection> {
    let (plan, assessment, timelines) =
        (analysis.plan(), analysis.overview()?.assessment(), analysis.timelines());
    let year = analysis.year()?;
    let mut blocks = Vec::new();
    let problem = worst(timelines).and_then(|worst| problem(&assessment.cluster, &worst.result));
    blocks.extend(downtime_chart(year, problem.as_deref()).map(Block::Picture));
    blocks.push(Block::Table(method_table(year)));
    blocks.extend(guest_downtime_note(plan, year).map(Block::Note));
    blocks.push(Block::Table(excess_failure_table(year)));
    blocks.push(Block::Details(derivation("Calculation of the probability", &year.formula)));
    blocks.push(ranges::yearly_inputs(plan));
    blocks.push(method_note(
        "Values are for the average running VM. A VM that does not restart waits for the repair. \
         Each host patch migrates a VM twice. A year has 365 days.",
    ));
    let resiliency_warning =
        timelines.first().and_then(|timeline| resiliency_period_warning(&timeline.detection));
    blocks.extend(resiliency_warning.map(Block::Note));
    Some(TextSection { headline: with_caveats(headline(year), assessment, timelines), blocks })
}

/// A headline, followed by what goes wrong in the worst failure, and by the condition of the figures.
pub(super) fn with_caveats(
    headline: String,
    assessment: &Assessment,
    timelines: &[Timeline],
) -> String {
    let problem = worst(timelines).and_then(|worst| problem(&assessment.cluster, &worst.result));
    let (quorum_and_storage, failures) = (&assessment.ground, assessment.cluster.failures);
    let health = quorum_and_storage.after(failures);
    let condition = (health.overall() == Health::IfElsewhere)
        .then(|| location_caveat(quorum_and_storage, health, failures));
    Vec::from_iter([headline].into_iter().chain(problem).chain(condition)).join(" ")
}

pub(super) fn method_name(method: Method) -> &'static str {
    match method {
        Method::Alone => "No cluster",
        Method::Quick => "Host cluster with quick migration",
        Method::Live => "Host cluster with live migration",
        Method::Guests => "Guest cluster",
    }
}

/// The yearly downtime with one method, or `None` if it cannot be calculated.
pub(super) fn method_result(year: &Year, wanted: Method) -> Option<&MethodYear> {
    let mut methods = year.methods.iter();
    let (_, result) = methods.find(|(method, _)| *method == wanted)?;
    result.as_ref().ok()
}

/// The result for live migration if it is possible, or else for quick migration.
pub(super) fn best_migration_result(year: &Year) -> Option<&MethodYear> {
    method_result(year, Method::Live).or(method_result(year, Method::Quick))
}

/// States the downtime that no cluster prevents, and whether it is assumed.
fn guest_downtime_note(plan: &Plan, year: &Year) -> Option<String> {
    let operations = EffectiveOperations::from_plan(plan);
    let is_assumed = operations.guest_patches_per_year.is_default()
        || operations.guest_patch_minutes.is_default();
    let patching = if is_assumed { "Assumed restarts" } else { "Restarts" };
    let best = best_migration_result(year)?;
    Some(format!(
        "{patching} for the guest's own patches add {}, and guest crashes add {}.",
        time(best.guest_patches.likely),
        time(best.guest_crashes.likely)
    ))
}

/// The downtime with the best migration method, or else without a cluster.
fn headline(year: &Year) -> String {
    let clustered = best_migration_result(year).map(|best| {
        let migration = match best.method {
            Method::Live => "live migration",
            _ => "quick migration",
        };
        let total = best.downtime();
        format!(
            "With {migration}, host patches and failures take a VM down for {} a year. With \
             guest patches and crashes, the total is {}, or about {} availability.",
            with_range(&best.cluster),
            with_range(&total),
            availability_percent(&total)
        )
    });
    let standalone = method_result(year, Method::Alone).map(|standalone| {
        let total = standalone.downtime();
        format!(
            "Without a cluster, the total would be {}, or about {}.",
            with_range(&total),
            availability_percent(&total)
        )
    });
    clustered.or(standalone).unwrap_or_else(|| {
        "The yearly downtime cannot be calculated for this plan. The table gives the reason."
            .to_owned()
    })
}

/// Formats the availability, down to the first digit that varies across its range. It is rounded down, and has a
/// digit after its nines, because a reader compares it with a level such as 99.99%.
pub(super) fn availability_percent(downtime: &Range) -> String {
    const MAX_DECIMALS: usize = 6;
    let percent = |time| 100.0 * availability(time);
    let likely = percent(downtime.likely);
    let high = downtime.high.unwrap_or(downtime.likely);
    // A narrow range still gets only two digits of the unavailability.
    let width = (percent(downtime.low) - percent(high)).max((100.0 - likely) / 10.0);
    let mut decimals = 0;
    // The value of the last digit shown, in percentage points like `width`.
    let mut step = 1.0;
    while decimals < MAX_DECIMALS && (step > width || step * 2.0 > 100.0 - likely) {
        (decimals, step) = (decimals + 1, step / 10.0);
    }
    // The tolerance keeps an exact level from losing its last digit to floating-point error.
    format!("{}%", fixed((likely / step + 1e-6).floor() * step, decimals))
}

/// The range of the availability in nines, such as `range 3.2–4.1`. Empty if a bound is missing or
/// both are equal.
fn nines_range(downtime: &Range) -> String {
    let format_nines = |end: Duration| Some(fixed(nines(end)?, 1));
    // The highest downtime gives the fewest nines.
    let bounds = downtime.high.and_then(format_nines).zip(format_nines(downtime.low));
    let bounds = bounds.filter(|(low, high)| low != high);
    bounds.map_or(String::new(), |(low, high)| format!("range {low}–{high}"))
}

/// A lane for each clustered method. The downtime without a cluster would be off the scale.
fn downtime_chart(year: &Year, problem: Option<&str>) -> Option<Drawing> {
    let methods: Vec<&MethodYear> = [Method::Quick, Method::Live, Method::Guests]
        .into_iter()
        .filter_map(|method| method_result(year, method))
        .collect();
    let end = methods.iter().map(|method| method.downtime().likely).max()?;
    let mut bars = Bars::new(end);
    for method in &methods {
        let (planned, total) = (method.planned.likely, method.downtime().likely);
        let spans = [
            span(Duration::ZERO, planned, Tone::Move, "planned"),
            span(planned, total, Tone::Work, "unplanned"),
        ];
        let spans = spans.into_iter().filter(|span| span.from < span.to);
        bars.lane(
            match method.method {
                Method::Quick => "Quick migration",
                Method::Live => "Live migration",
                other => method_name(other),
            },
            &time(total),
            spans.collect(),
        );
    }
    let best = methods.iter().min_by_key(|method| method.downtime().likely)?;
    Some(Drawing {
        title: "Yearly downtime per VM".to_owned(),
        caption: format!(
            "{}{} has the least downtime, with {} for patches and {} for failures.",
            problem.map(|text| format!("{text} ")).unwrap_or_default(),
            method_name(best.method),
            time(best.planned.likely),
            time(best.unplanned.likely)
        ),
        rows: bars.rows,
        legend: drawing::legend([(Tone::Move, "planned"), (Tone::Work, "unplanned")]),
    })
}

fn span(from: Duration, to: Duration, tone: Tone, label: &str) -> Span {
    Span::new((from, to), tone, label, format!("{label}, {}", time(to.saturating_sub(from))))
}

fn method_table(year: &Year) -> Table {
    let row = |(method, outcome): &(Method, Result<MethodYear, NoEstimate>)| match outcome {
        Ok(result) => {
            let downtime = result.downtime();
            let nines = nines(downtime.likely).map(|nines| fixed(nines, 1));
            let cells = vec![
                Cell::from(method_name(*method)),
                cell(&result.cluster),
                cell(&result.guest_patches),
                cell(&result.guest_crashes),
                cell(&downtime),
                Cell::from(availability_percent(&downtime)),
                Cell {
                    between: nines_range(&downtime),
                    ..Cell::from(nines.unwrap_or_else(|| "all".to_owned()))
                },
            ];
            let mut details = derivation("Formulas", &result.formulas[0]);
            details.blocks.extend(derivation("", &result.formulas[1]).blocks);
            Row { cells, details: Some(details), ..Row::default() }
        }
        Err(reason) => {
            let mut cells =
                vec![Cell::from(method_name(*method)), Cell::from(no_result_reason(*reason))];
            // Pad the row to the seven columns below.
            cells.resize(7, Cell::default());
            Row::from(cells)
        }
    };
    Table::new(
        "Yearly downtime per VM, by method",
        [
            "Method",
            "Host patches and failures",
            "Guest patches",
            "Guest crashes",
            "Total",
            "Availability",
            "Nines",
        ],
        year.methods.iter().map(row),
    )
}

pub(super) fn no_result_reason(reason: NoEstimate) -> &'static str {
    match reason {
        NoEstimate::NoLiveMigration => "the platform has no live migration",
        NoEstimate::NothingRuns => "no VM runs",
        NoEstimate::SomeCannotMove => "a VM cannot migrate live or be saved",
        NoEstimate::NeverStarts => "VMs cannot restart after a failure",
        NoEstimate::ClusterStops => "a failure within the target costs quorum or storage",
        NoEstimate::NoTimeBetweenFailures => "the time between failures is 0",
        NoEstimate::SingleHost => "its VMs need at least two hosts",
    }
}

/// Tabulates the risk that more hosts or fault domains are down than the cluster tolerates.
fn excess_failure_table(year: &Year) -> Table {
    let tolerated = year
        .tolerated
        .map_or("none".to_owned(), |number| counted(number.into(), "failure", "failures"));
    // `beyond` is the probability that too many are down, and `beyond_between` is its range.
    let (probability_text, time_text) = match year.beyond {
        None => ("unknown".to_owned(), "unknown".to_owned()),
        Some(probability) => {
            let (low, high) = year.beyond_between.unwrap_or((probability, probability));
            let time_per_year = |chance: f64| seconds(chance * YEAR.as_secs_f64());
            let range = Range::around(
                time_per_year(probability),
                time_per_year(low),
                Some(time_per_year(high)),
            );
            let range_text = if chance(low) == chance(high) {
                String::new()
            } else {
                format!(" (range {} to {})", chance(low), chance(high))
            };
            (format!("{}{range_text}", chance(probability)), with_range(&range))
        }
    };
    let restart = year.mean_restart.map_or("no VM restarts".to_owned(), |mean| with_range(&mean));
    Table::new(
        "Risk of more simultaneous failures than the cluster tolerates",
        ["Measure", "Value"],
        [
            vec![
                "Hosts or fault domains".to_owned(),
                headroom_model::units::count(year.units.into()),
            ],
            vec!["Tolerated simultaneously".to_owned(), tolerated],
            vec!["Probability that more are down".to_owned(), probability_text],
            vec!["Expected time per year".to_owned(), time_text],
            vec!["Mean downtime per restart".to_owned(), restart],
        ],
    )
}
