//! Selects the failure that strains a cluster most, and restarts its VMs.

use super::Analysis;
use crate::assess::Answers;
use crate::base::sorting::sort_by_key;
use crate::cluster::{Dimension, FailureUnit, HostIndex};
use crate::settings::Effort;
use crate::survival::FailureOutcome;

impl Analysis<'_> {
    /// The outcome of the worst failure within the plan's target, after a short search.
    ///
    /// If some failure leaves VMs down, it is the one that the capacity or restart check names.
    /// Otherwise the hosts, fault domains or sites with the most memory fail, and among equals the fullest.
    pub fn worst_failure(&self) -> Option<&FailureOutcome> {
        let answers = self.answers()?;
        let find = || answers.fail(&failed_hosts(answers), self.effort.at_most(Effort::QUICK));
        Some(self.cached("worst_failure", &self.results.worst_failure, find))
    }
}

fn failed_hosts(answers: &Answers) -> Vec<HostIndex> {
    let deciding = answers.capacity_in(&answers.levels).1;
    if let Some(worst) = deciding.and_then(|level| level.worst.as_ref()) {
        return worst.hosts.clone();
    }
    let finding = answers.restart.finding.as_ref();
    if let Some(finding) = finding.filter(|one| !one.stranded.is_empty() && !one.failed.is_empty())
    {
        let mut hosts = [answers.restart.earlier.as_slice(), &finding.failed].concat();
        sort_by_key(&mut hosts, |host| *host);
        hosts.dedup();
        return hosts;
    }
    let cluster = &answers.cluster;
    let mut load = vec![0_i64; cluster.hosts.len()];
    for unit in cluster.unit_indices() {
        if let Some(host) = answers.placement.host_of(unit) {
            let demand = cluster.kind_of(unit).running.demand[Dimension::Memory];
            load[host.position()] = load[host.position()].saturating_add(demand);
        }
    }
    let mut units: Vec<&FailureUnit> = cluster.failure_units.iter().collect();
    sort_by_key(&mut units, |unit| {
        let (mut capacity, mut used) = (0_i64, 0_i64);
        for host in &unit.hosts {
            capacity = capacity.saturating_add(cluster.host(*host).capacity[Dimension::Memory]);
            used = used.saturating_add(load[host.position()]);
        }
        (-capacity, -used, unit.hosts.first().copied())
    });
    let largest = units.into_iter().take(answers.target() as usize);
    let mut hosts: Vec<HostIndex> = largest.flat_map(|unit| unit.hosts.clone()).collect();
    sort_by_key(&mut hosts, |host| *host);
    hosts
}
