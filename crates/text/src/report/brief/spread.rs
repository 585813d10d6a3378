//! States how the VMs of a plan without hosts are spread, so that the answers hold for every such spread.

use headroom_analysis::analysis::overview::Overview;
use headroom_assess::scheduler::Spread;
use headroom_solver::cluster::Dimension;

use super::clauses::scheduler_clause;

/// The sentences that make the placement exact, if the answers rest on an even spread. It may be empty.
pub fn spread_method(overview: Overview) -> String {
    let Some((passing, spread)) = passing_spread(overview) else {
        return String::new();
    };
    let cluster = &passing.answers().cluster;
    let mut sizes =
        cluster.hosts_in_service().map(|host| cluster.host(host).capacity[Dimension::Memory]);
    let has_equal_hosts = sizes.next().is_none_or(|first| sizes.all(|size| size == first));
    let is_uniform = spread != Spread::LargestFirst
        && cluster.units.len() % cluster.hosts_in_service().count().max(1) == 0;
    // Equally full hosts may run VMs of different sizes, so a tie can decide the last VM of the headroom.
    let method = [
        (spread == Spread::LargestFirst)
            .then_some("The spread puts each VM, largest first, on the least full host."),
        match (has_equal_hosts, is_uniform) {
            (true, true) => None,
            (true, false) if spread != Spread::LargestFirst => {
                Some("The spread breaks ties by host name.")
            }
            (true, false) => Some("Ties go by host name."),
            (false, _) => Some("Ties go to the largest host, and then by name."),
        },
    ];
    let method = method.into_iter().flatten().map(str::to_owned);
    Vec::from_iter(method.chain(cautions(passing))).join(" ")
}

/// The plan or its second plan, if that recovers with an even spread.
pub(super) fn passing_spread(overview: Overview<'_>) -> Option<(Overview<'_>, Spread)> {
    let passing = overview.second_plan().map_or(overview, |second| second.overview());
    Some((passing, passing.answers().spread().filter(|_| passing.status().recovers())?))
}

/// The sentences of the [`spread_method`] on which the status can depend.
pub(super) fn cautions(passing: Overview) -> Vec<String> {
    let cluster = &passing.answers().cluster;
    let mut protection = cluster.unit_indices().map(|unit| cluster.kind_of(unit).restarts);
    let is_mixed = protection.next().is_some_and(|first| protection.any(|other| other != first));
    let separately = "Spread the protected VMs of each size separately, before the others.";
    let mut sentences = Vec::from_iter(is_mixed.then(|| separately.to_owned()));
    if let Some(mode) = passing.mode_for_other_spreads() {
        sentences.push(format!("Other even spreads can fail unless {}.", scheduler_clause(mode)));
    }
    sentences
}
