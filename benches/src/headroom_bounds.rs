//! Measures the gap between the bounds on headroom, and the time to calculate them.

use headroom_model::settings::Effort;

use crate::clusters::{Published, plan_by_name};
use crate::measure::{milliseconds, timed};
use crate::operations::AssessedPlan;
use crate::table::Table;

const GENERATED: [&str; 9] = [
    "64x6000-alike",
    "64x6000-generations",
    "64x6000-unlike",
    "64x2000-alike",
    "64x2000-generations",
    "64x2000-unlike",
    "16x400-alike",
    "16x400-generations",
    "16x400-unlike",
];

/// Prints a row for each cluster and effort.
pub fn run() {
    let table = Table::new(
        "Headroom, k = 1: lower and upper bounds",
        &[
            ("cluster", 24),
            ("VMs", 7),
            ("effort", 13),
            ("at least", 10),
            ("at most", 9),
            ("open", 6),
            ("ms", 10),
        ],
    );
    let published = Published::ALL.into_iter().map(Published::name);
    for name in GENERATED.into_iter().chain(published) {
        let Some(assessed) = plan_by_name(name).and_then(AssessedPlan::new) else {
            continue;
        };
        for (label, effort) in
            [("interactive", Effort::INTERACTIVE), ("thorough", Effort::THOROUGH)]
        {
            let (headroom, time) = timed(|| assessed.headroom(effort));
            table.row(&[
                name.to_owned(),
                assessed.plan.vm_count().to_string(),
                label.to_owned(),
                headroom.at_least.to_string(),
                headroom.at_most.to_string(),
                (headroom.at_most - headroom.at_least).to_string(),
                milliseconds(time),
            ]);
        }
    }
}
