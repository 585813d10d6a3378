//! Divides an entered CPU peak among the sources of a sizing.

use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::units::Megahertz;

use super::errors::invalid;

/// Gives each source a share of the peak: by its load if all have one, and otherwise by its vCPUs.
pub(super) fn apply(sources: &mut [Plan], peak: Megahertz) -> Result<(), Problem> {
    let snapshot = total(sources.iter().map(Plan::cpu_snapshot));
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

/// Gives the remaining VMs the `peaks` that the sources had before some were removed, because it is
/// unknown which VMs caused them. A plan's own peak follows the VMs if it has their loads.
///
/// Returns a sentence if the removal affects a peak.
pub(super) fn restore(
    sources: &mut [Plan],
    peaks: &[Option<Megahertz>],
    entered: Option<Megahertz>,
) -> Result<Option<String>, Problem> {
    let before = total(peaks.iter().copied());
    if total(sources.iter().map(Plan::cpu_peak)) >= before {
        return Ok(None);
    }
    if let Some(peak) = entered {
        apply(sources, peak)?;
        return Ok(Some(whole_peak_sentence(peak)));
    }
    for (source, peak) in sources.iter_mut().zip(peaks) {
        if let Some(peak) = peak.filter(|_| source.policy.cpu_load_vm_sum.is_none()) {
            source.set_cpu_load(peak, true);
        }
    }
    Ok(Some(match total(sources.iter().map(Plan::cpu_peak)) {
        after if after < before => format!(
            "The CPU peak is assumed to fall from {before} to {after} without the omitted VMs."
        ),
        _ => whole_peak_sentence(before),
    }))
}

fn whole_peak_sentence(peak: Megahertz) -> String {
    format!("The whole CPU peak of {peak} counts for the remaining VMs.")
}

fn total(loads: impl Iterator<Item = Option<Megahertz>>) -> Megahertz {
    Megahertz::new(loads.flatten().map(Megahertz::mhz).fold(0, u64::saturating_add))
}

fn positive_load(plan: &Plan) -> Option<u64> {
    plan.running_cpu_load().map(Megahertz::mhz).filter(|mhz| *mhz > 0)
}
