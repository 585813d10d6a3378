//! States how the VMs of a plan without hosts are spread, so that the answers hold for every such spread.

use headroom_analysis::analysis::overview::Overview;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_assess::assess::freedom::PlacementFreedom;
use headroom_assess::scheduler::Spread;
use headroom_solver::cluster::Dimension;

use super::clauses::scheduler_clause;

/// The sentences that make the placement exact, if the answers rest on an even spread. It may be empty.
pub(super) fn spread_method(overview: Overview) -> String {
    let Some((passing, spread)) = passing_spread(overview) else {
        return String::new();
    };
    let cluster = &passing.assessment().cluster;
    let mut sizes =
        cluster.hosts_in_service().map(|host| cluster.host(host).capacity[Dimension::Memory]);
    let has_equal_hosts = sizes.next().is_none_or(|first| sizes.all(|size| size == first));
    let is_uniform = spread != Spread::LargestFirst
        && cluster.units.len() % cluster.hosts_in_service().count().max(1) == 0;
    // Equally full hosts may run VMs of different sizes, so a tie can decide the last VM of the headroom.
    let rule = (spread == Spread::LargestFirst)
        .then_some("To spread the VMs, Headroom puts each one on the least full host, starting with the largest VM.");
    let ties = match (has_equal_hosts, is_uniform) {
        (true, true) => None,
        (true, false) => Some("Among equally full hosts, it picks the first by name."),
        (false, _) => Some(
            "It compares the used share of each host's usable memory. Among equally full hosts, it picks the largest, and then the first by name.",
        ),
    };
    let rule =
        rule.or(ties.map(|_| "To spread the VMs, Headroom puts each one on the least full host."));
    Vec::from_iter(rule.into_iter().chain(ties)).join(" ")
}

/// What the answers assume about the spread although any placement passes, beyond the headline.
pub(super) fn headroom_basis(overview: Overview) -> Option<String> {
    let (passing, spread) = passing_spread(overview)?;
    (passing.placement_freedom()? == &PlacementFreedom::Any).then_some(())?;
    let count_needs_spread = passing.summary().short_headline.is_some();
    // A Safe cluster has space for one VM on some host, even if its headroom is zero.
    (count_needs_spread || passing.headroom()?.vms > 0 || passing.status() == SummaryStatus::Safe)
        .then_some(())?;
    let basis = match (count_needs_spread, overview.second_plan()) {
        (false, _) => Some(format!("The headroom assumes that {}.", spread.clause())),
        // The headline names the fix instead of the spread.
        (true, Some(_)) => {
            Some(format!("The figures after the fix assume that {}.", spread.clause()))
        }
        (true, None) => None,
    };
    let sentences = Vec::from_iter(basis.into_iter().chain(protection_caution(passing)));
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

fn protection_caution(passing: Overview) -> Option<String> {
    let cluster = &passing.assessment().cluster;
    let mut protection = cluster.unit_indices().map(|unit| cluster.kind_of(unit).restarts);
    let is_mixed = protection.next().is_some_and(|first| protection.any(|other| other != first));
    is_mixed.then(|| {
        "For each size, spread the VMs that HA protects first, and then the others.".to_owned()
    })
}

/// The plan or its second plan, if that recovers with an even spread.
fn passing_spread(overview: Overview<'_>) -> Option<(Overview<'_>, Spread)> {
    let passing = overview.passing();
    Some((passing, passing.assessment().spread().filter(|_| passing.status().recovers())?))
}

/// What else an even spread must respect for the status to hold.
pub(super) fn spread_cautions(overview: Overview) -> Vec<String> {
    let Some((passing, _)) = passing_spread(overview) else {
        return Vec::new();
    };
    let mut sentences = Vec::from_iter(protection_caution(passing));
    if let Some(mode) = passing.mode_for_other_spreads() {
        sentences.push(format!(
            "With a different even spread, a restart can fail unless {}.",
            scheduler_clause(mode)
        ));
    }
    sentences
}
