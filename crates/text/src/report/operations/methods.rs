//! Answers “Host cluster or guest cluster?” with the yearly downtime of each method.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::outage::availability::{Method, MethodYear, NoEstimate, Year};
use headroom_model::base::words::{counted, list};
use headroom_model::model::Plan;
use headroom_model::settings::EffectiveOperations;
use headroom_model::units::count;

use super::year::{
    availability_percent, best_migration_result, method_name, method_result, no_result_reason,
    with_caveats,
};
use crate::report::blocks::{Block, Cell, Table, TextSection};
use crate::report::migration::rounded::{cell, time};

const DIFFERENCE: &str = "A host cluster moves or restarts the whole VM, so the application is still \
    down while the VM's own operating system is patched or has crashed. A guest cluster runs the \
    application in VMs on different hosts, so another VM takes over.";

/// One sentence that compares the methods, and a row for each. `None` if the plan has errors.
///
/// `with_inputs` adds the rates of patches and failures, for an output that has no fields for them.
pub fn compare_methods(analysis: &Analysis, with_inputs: bool) -> Option<TextSection> {
    let (assessment, year) = (analysis.overview()?.assessment(), analysis.year()?);
    let headers = ["Method", "Downtime per year", "Caused by hosts", "Availability"];
    let mut blocks = vec![
        Block::Table(Table::new("For an average VM", headers, year.methods.iter().map(row))),
        Block::Note(DIFFERENCE.to_owned()),
    ];
    blocks.extend(with_inputs.then(|| Block::Note(inputs(analysis.plan()))));
    Some(TextSection {
        headline: with_caveats(comparison(year), assessment, analysis.timelines()),
        blocks,
    })
}

fn comparison(year: &Year) -> String {
    let host_cluster = best_migration_result(year).map(|best| match best.method {
        Method::Live => (best, "in a host cluster with live migration"),
        _ => (best, "in a host cluster with quick migration"),
    });
    let others = [(Method::Guests, "in a guest cluster"), (Method::Alone, "without a cluster")];
    let others = others.map(|(method, place)| Some((method_result(year, method)?, place)));
    let results = [host_cluster].into_iter().chain(others).flatten();
    let mut results = results.map(|(result, place)| (time(result.downtime().likely), place));
    let Some((downtime, place)) = results.next() else {
        return "The yearly downtime cannot be calculated for this plan. The table gives the reason."
            .to_owned();
    };
    let others = Vec::from_iter(results.map(|(downtime, place)| format!("{downtime} {place}")));
    let lead = format!("An application is down for about {downtime} a year {place}");
    if others.is_empty() {
        format!("{lead}.")
    } else {
        format!("{lead}, compared with {}.", list(others, usize::MAX))
    }
}

fn row((method, outcome): &(Method, Result<MethodYear, NoEstimate>)) -> Vec<Cell> {
    let [total, by_hosts, availability] = match outcome {
        Ok(result) => [
            cell(&result.downtime()),
            Cell::from(time(result.cluster.likely)),
            Cell::from(availability_percent(&result.downtime())),
        ],
        Err(reason) => [no_result_reason(*reason), "", ""].map(Cell::from),
    };
    vec![Cell::from(method_name(*method)), total, by_hosts, availability]
}

/// The inputs that decide the comparison.
fn inputs(plan: &Plan) -> String {
    let operations = EffectiveOperations::from_plan(plan);
    let times = |number: u32| counted(number.into(), "time", "times");
    format!(
        "Assumes that each VM is patched {} a year, for {} min each time, and that a guest cluster \
         fails over in {} s. Each host is patched {} a year, fails once in {} hours, and is \
         repaired in {}.",
        times(operations.guest_patches_per_year.value),
        count(operations.guest_patch_minutes.value.into()),
        count(operations.application_seconds.value.into()),
        times(operations.patches_per_year.value),
        count(operations.host_mtbf_hours.value.into()),
        counted(operations.repair_hours.value.into(), "hour", "hours"),
    )
}
