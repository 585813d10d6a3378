//! Says that a CPU load meets an assumed clock, or exceeds all hosts in service.

use headroom_analysis::analysis::overview::Overview;
use headroom_assess::assess::Assessment;
use headroom_assess::assess::checks::Check;
use headroom_assess::assess::checks::cpu::load_and_capacity;
use headroom_model::base::words::counted;
use headroom_model::model::{CheckKind, HostGroup, Plan};
use headroom_model::units::{Megahertz, significant};
use headroom_solver::cluster::{Cluster, HostIndex};

/// A CPU load above the capacity of all hosts in service.
#[derive(Clone, Copy)]
pub(super) struct CpuShortage {
    load: u64,
    capacity: u64,
}

impl CpuShortage {
    pub(super) fn find(plan: &Plan, cluster: &Cluster) -> Option<CpuShortage> {
        CpuShortage::without(plan, cluster, &[])
    }

    /// The shortage while these hosts are drained.
    pub(super) fn without(
        plan: &Plan,
        cluster: &Cluster,
        drained: &[HostIndex],
    ) -> Option<CpuShortage> {
        let load = load_and_capacity(plan, cluster)?.0.mhz();
        let hosts = cluster.hosts_in_service().filter(|host| !drained.contains(host));
        let capacity = hosts
            .map(|host| &plan.hosts[cluster.host(host).group])
            .map(|host| host.clock.times(plan.cores_for_vms(host).into()).mhz())
            .fold(0, u64::saturating_add);
        (capacity > 0 && load > capacity).then_some(CpuShortage { load, capacity })
    }

    /// Whether the load is a larger multiple of the capacity.
    pub(super) fn exceeds(self, other: CpuShortage) -> bool {
        u128::from(self.load) * u128::from(other.capacity)
            > u128::from(other.load) * u128::from(self.capacity)
    }

    pub(super) fn sentence(self) -> String {
        format!("CPU is short before any failure: {}.", self.amounts())
    }

    /// The load and the capacity, as a clause.
    pub(super) fn amounts(self) -> String {
        let [load, capacity] =
            [self.load, self.capacity].map(|mhz| significant(mhz as f64 / 1000.0));
        format!("the load is {load} GHz, and the hosts in service have {capacity} GHz")
    }
}

/// The line of a check. That of the CPU check starts with any shortage.
pub(super) fn with_shortage(overview: Overview, check: &Check, text: &str) -> String {
    let cluster = &overview.assessment().cluster;
    if check.kind != CheckKind::Cpu || cluster.failures == 0 {
        return text.to_owned();
    }
    match CpuShortage::find(overview.plan(), cluster) {
        Some(shortage) if text.is_empty() => shortage.sentence(),
        Some(shortage) => format!("{} {text}", shortage.sentence()),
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
