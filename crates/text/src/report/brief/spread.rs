//! States how the VMs of a plan without hosts are spread, so that the answers hold for every such spread.

use headroom_analysis::analysis::overview::Overview;
use headroom_assess::scheduler::Spread;
use headroom_solver::cluster::Dimension;

use super::clauses::scheduler_clause;

/// The sentences that make the placement exact, if the answers rest on an even spread. It may be empty.
pub fn spread_method(overview: Overview) -> String {
    let passing = overview.second_plan().map_or(overview, |second| second.overview());
    let answers = passing.answers();
    let Some(spread) = answers.spread().filter(|_| passing.status().recovers()) else {
        return String::new();
    };
    let cluster = &answers.cluster;
    let mut sizes =
        cluster.hosts_in_service().map(|host| cluster.host(host).capacity[Dimension::Memory]);
    let has_equal_hosts = sizes.next().is_none_or(|first| sizes.all(|size| size == first));
    let is_uniform = spread != Spread::LargestFirst
        && cluster.units.len() % cluster.hosts_in_service().count().max(1) == 0;
    let mut protection = cluster.unit_indices().map(|unit| cluster.kind_of(unit).restarts);
    let is_mixed = protection.next().is_some_and(|first| protection.any(|other| other != first));
    // Such a scheduler breaks its ties by name, and so do new VMs. Equally full hosts may differ in both.
    let by_name = (answers.simulator.effective.scheduler.counts_vms() || is_mixed) && !is_uniform;
    let mut sentences = Vec::from_iter(
        [
            (spread == Spread::LargestFirst)
                .then_some("Give each, largest first, to the least full host."),
            match (has_equal_hosts, by_name) {
                (true, false) => None,
                (true, true) => Some("Break ties by host name."),
                (false, false) => Some("Break ties by host size, largest first."),
                (false, true) => Some("Break ties by host size, largest first, and then by name."),
            },
            is_mixed
                .then_some("Spread the protected VMs of each size separately, before the others."),
        ]
        .into_iter()
        .flatten()
        .map(str::to_owned),
    );
    if let Some(mode) = passing.mode_for_other_spreads() {
        sentences.push(format!("Other even spreads can fail unless {}.", scheduler_clause(mode)));
    }
    sentences.join(" ")
}
