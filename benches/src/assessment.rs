//! Times complete assessments of heterogeneous plans.

use headroom_model::settings::Effort;

use crate::clusters::Demanding;
use crate::measure::{milliseconds, timed};
use crate::operations::assess_fully;
use crate::table::Table;

/// Prints a row for each demanding plan.
pub fn run() {
    let table = Table::new(
        "Demanding plans: the whole assessment with thorough effort",
        &[("plan", 14), ("hosts", 7), ("VMs", 8), ("survives", 10), ("ms", 10)],
    );
    for demanding in Demanding::ALL {
        let plan = demanding.plan();
        let (results, time) = timed(|| assess_fully(&plan, Effort::THOROUGH));
        let tolerated = results.and_then(|(assessment, levels, _)| {
            assessment.capacity_only().with_levels(&levels).tolerated()
        });
        table.row(&[
            demanding.name().to_owned(),
            plan.host_count().to_string(),
            plan.vm_count().to_string(),
            tolerated.map_or(String::new(), |failures| failures.to_string()),
            milliseconds(time),
        ]);
    }
}
