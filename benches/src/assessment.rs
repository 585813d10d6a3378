//! Times assessments of heterogeneous plans.

use headroom_assess::assess::{CapacityLevels, assess};
use headroom_model::settings::Effort;

use crate::clusters::Demanding;
use crate::measure::{milliseconds, timed};
use crate::table::Table;

/// Prints a row for each demanding plan.
pub fn run() {
    let table = Table::new(
        "Demanding plans: the assessment and the tolerated failures, with thorough effort",
        &[("plan", 14), ("hosts", 7), ("VMs", 8), ("survives", 10), ("ms", 10)],
    );
    for demanding in Demanding::ALL {
        let plan = demanding.plan();
        let (results, time) = timed(|| {
            let assessment = assess(&plan, Effort::THOROUGH).ok()?;
            let levels = CapacityLevels::search(&plan, &assessment, Effort::THOROUGH);
            Some((assessment, levels))
        });
        let tolerated = results.and_then(|(assessment, levels)| {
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
