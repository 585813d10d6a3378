//! Says that an answer rests on a CPU snapshot, and how much more load fits.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_assess::assess::checks::cpu::SnapshotMargin;
use headroom_model::model::Plan;
use headroom_model::units::Megahertz;
use headroom_solver::cluster::Cluster;

/// What a snapshot of the CPU load is.
pub(crate) const ONE_READING: &str = "The CPU load is one reading, not a peak.";

/// The sentence for a cluster with this status. The CPU check reports a load that does not fit.
pub fn sentence(plan: &Plan, cluster: &Cluster, status: SummaryStatus) -> Option<String> {
    if plan.cpu_snapshot()?.mhz() == 0 {
        return Some("The CPU load is one reading, which shows no load.".to_owned());
    }
    let margin = SnapshotMargin::new(plan, cluster)?;
    let claim = match cluster.failures {
        0 => "The cores suffice for".to_owned(),
        failures if status.recovers() => format!("The cluster keeps N+{failures} up to"),
        failures => format!("At N+{failures}, the cores suffice for"),
    };
    Some(format!("{ONE_READING} {claim} {margin}."))
}

/// The error for a peak that the plan's snapshot disproves.
pub fn peak_too_low(peak: Megahertz, snapshot: Megahertz) -> String {
    format!(
        "A CPU peak of {peak} is below the measured load of {snapshot}. Enter the highest load \
         of all hosts together."
    )
}
