//! Says that a CPU load meets an assumed clock, or exceeds all hosts in service.

use headroom_analysis::analysis::overview::Overview;
use headroom_analysis::capacity::cpu_shortage::CpuShortage;
use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::Check;
use headroom_model::base::words::counted;
use headroom_model::model::{CheckKind, HostGroup, Plan};
use headroom_model::units::{Megahertz, significant};
use headroom_solver::cluster::Cluster;

/// States a shortage that exists before any failure.
pub(super) fn shortage_sentence(shortage: CpuShortage) -> String {
    format!("CPU is short before any failure: {}.", shortage_clause(shortage))
}

/// The load and the capacity, as a clause.
pub(super) fn shortage_clause(shortage: CpuShortage) -> String {
    let [load, capacity] =
        [shortage.load, shortage.capacity].map(|mhz| significant(mhz as f64 / 1000.0));
    format!("the load is {load} GHz, and the hosts in service have {capacity} GHz")
}

/// The line of a check. That of the CPU check starts with any shortage.
pub(super) fn with_shortage(overview: Overview, check: &Check, text: &str) -> String {
    let cluster = &overview.assessment().cluster;
    if check.kind != CheckKind::Cpu || cluster.failures == 0 {
        return text.to_owned();
    }
    match CpuShortage::find(overview.plan(), cluster) {
        Some(shortage) if text.is_empty() => shortage_sentence(shortage),
        Some(shortage) => format!("{} {text}", shortage_sentence(shortage)),
        None => text.to_owned(),
    }
}

fn hosts_in_service<'a>(
    plan: &'a Plan,
    cluster: &'a Cluster,
) -> impl Iterator<Item = &'a HostGroup> {
    let hosts = cluster.failure_units.iter().flat_map(|unit| &unit.hosts);
    hosts.map(|host| &plan.hosts[cluster.host(*host).group])
}

pub(super) fn has_load(plan: &Plan) -> bool {
    plan.running_cpu_load().map(Megahertz::mhz) > Some(0)
}

/// Names the default clock if it is assumed, and the result depends on it.
pub(super) fn assumed_clock(plan: &Plan, assessment: &Assessment) -> Option<String> {
    // An inventory's snapshot is a share of its hosts' capacity, so their clock cancels out.
    let is_share =
        plan.is_imported() && plan.policy.cpu_load.is_some() && plan.cpu_peak().is_none();
    if is_share || !has_load(plan) {
        return None;
    }
    let default = HostGroup::DEFAULT_CLOCK;
    let hosts = Vec::from_iter(hosts_in_service(plan, &assessment.cluster));
    let scope = match hosts.iter().filter(|host| plan.is_clock_assumed(host)).count() {
        0 => return None,
        all if all == hosts.len() => String::new(),
        some => format!(" of {}", counted(some as u64, "host", "hosts")),
    };
    Some(format!("The cores{scope} count as {default}, which is assumed unless a clock is given."))
}
