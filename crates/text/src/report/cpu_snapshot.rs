//! Says that an answer rests on a CPU snapshot, and how much more load fits.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_assess::assess::checks::cpu::SnapshotMargin;
use headroom_model::model::Plan;
use headroom_model::units::Megahertz;
use headroom_solver::cluster::Cluster;

/// The sentence for a cluster with this status. The CPU check reports a load that does not fit.
pub fn sentence(plan: &Plan, cluster: &Cluster, status: SummaryStatus) -> Option<String> {
    if plan.cpu_snapshot()?.mhz() == 0 {
        return Some("CPU is a snapshot without any load.".to_owned());
    }
    let margin = SnapshotMargin::new(plan, cluster)?;
    let claim = match cluster.failures {
        0 => "the cores suffice for".to_owned(),
        failures if status.recovers() => format!("N+{failures} holds up to"),
        failures => format!("at N+{failures}, the cores suffice for"),
    };
    Some(format!("CPU is a snapshot; {claim} {margin}."))
}

/// The error for a peak that the plan's snapshot disproves.
pub fn peak_too_low(peak: Megahertz, snapshot: Megahertz) -> String {
    format!(
        "A CPU peak of {peak} is below the measured load of {snapshot}. Enter the highest load \
         of all hosts together."
    )
}
