//! Divides an entered CPU peak among the sources of a sizing.

use super::errors::invalid;
use crate::base::problem::Problem;
use crate::model::Plan;
use crate::units::Megahertz;

/// Gives each source a share of the peak: by its load if all have one, and otherwise by its vCPUs.
pub(super) fn apply(sources: &mut [Plan], peak: Megahertz) -> Result<(), Problem> {
    let snapshots = sources.iter().filter_map(Plan::cpu_snapshot).map(Megahertz::mhz);
    let snapshot = Megahertz::new(snapshots.fold(0, u64::saturating_add));
    if snapshot > peak {
        return Err(invalid(
            format!("A CPU peak of {peak} is below the measured load of {snapshot}."),
            "Enter the highest load of all hosts together.",
        ));
    }
    let loads: Option<Vec<u64>> = sources.iter().map(positive_load).collect();
    let weights = loads.unwrap_or_else(|| sources.iter().map(Plan::running_vcpus).collect());
    let mut weight_left: u128 = weights.iter().copied().map(u128::from).sum();
    let mut peak_left = peak.mhz();
    for (source, weight) in sources.iter_mut().zip(weights) {
        let share = (u128::from(peak_left) * u128::from(weight) / weight_left.max(1)) as u64;
        source.set_cpu_load(Megahertz::new(share), true);
        peak_left -= share;
        weight_left -= u128::from(weight);
    }
    Ok(())
}

fn positive_load(plan: &Plan) -> Option<u64> {
    plan.running_cpu_load().map(Megahertz::mhz).filter(|mhz| *mhz > 0)
}
