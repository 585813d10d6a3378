//! Finds spare hosts that can replace any others, as the spare-host theorem in [`super`] requires.
//!
//! Failure units are chosen greedily, largest first. One host *dominates* another if it has at
//! least as much capacity in every dimension and is allowed to run all of its restartable VMs.
//!
//! Invariant: for k failures, every failure unit that is not a spare is dominated by k spares.

use headroom_model::base::sorting::sort_by_key;

use crate::cluster::{Cluster, FailureUnit, HostIndex, Size};

/// The hosts of the `failures` largest failure units, if each of those units dominates all
/// non-spare units.
pub fn dominating_spares(cluster: &Cluster, failures: usize) -> Option<Vec<HostIndex>> {
    let checker = SpareChecker::new(cluster);
    let units = checker.units_by_size();
    if units.len() <= failures {
        return None;
    }
    let (chosen, others) = units.split_at(failures);
    let replaces_all =
        |spare: &Vec<HostIndex>| others.iter().all(|unit| checker.can_replace(spare, unit));
    chosen.iter().all(replaces_all).then(|| chosen.iter().flatten().copied().collect())
}

/// Finds spares for a cluster in which no `failures` units dominate all others. It takes that many
/// units of each type that is not already covered.
///
/// A failed host has a spare in its own group, and a failure costs at most one spare of one group,
/// so the theorem applies to each group. Returns `None` if too many hosts would be spares.
pub fn covering_spares(cluster: &Cluster, failures: usize) -> Option<Vec<HostIndex>> {
    let checker = SpareChecker::new(cluster);
    let mut uncovered = checker.units_by_size();
    let mut chosen: Vec<HostIndex> = Vec::new();
    while !uncovered.is_empty() {
        let largest = uncovered.remove(0);
        let (equivalent, others): (Vec<_>, Vec<_>) = uncovered.into_iter().partition(|unit| {
            checker.can_replace(unit, &largest) && checker.can_replace(&largest, unit)
        });
        // Equivalent units can replace each other, and anything that one of them can replace.
        let covers = equivalent.len() + 1 >= failures && checker.can_replace(&largest, &largest);
        chosen.extend(&largest);
        chosen.extend(equivalent.iter().take(failures.saturating_sub(1)).flatten());
        uncovered = others;
        uncovered.retain(|unit| !covers || !checker.can_replace(&largest, unit));
    }
    (chosen.len() * MIN_HOSTS_PER_SPARE <= cluster.hosts.len()).then_some(chosen)
}

/// Covering spares are used only if the cluster has at least this many hosts per spare.
const MIN_HOSTS_PER_SPARE: usize = 4;

/// The hosts of each failure unit that dominates all units. If there are fewer than `failures` such
/// units, returns the dominating spares instead.
pub fn spare_choices(cluster: &Cluster, failures: usize) -> Vec<Vec<HostIndex>> {
    let checker = SpareChecker::new(cluster);
    let units: Vec<Vec<HostIndex>> =
        cluster.failure_units.iter().map(|unit| checker.largest_first(unit)).collect();
    let replaces_all =
        |spare: &&Vec<HostIndex>| units.iter().all(|unit| checker.can_replace(spare, unit));
    let choices: Vec<Vec<HostIndex>> = units.iter().filter(replaces_all).cloned().collect();
    if choices.len() >= failures {
        return choices;
    }
    let spares = dominating_spares(cluster, failures).unwrap_or_default();
    let is_spare = |unit: &&Vec<HostIndex>| unit.iter().all(|host| spares.contains(host));
    units.iter().filter(is_spare).cloned().collect()
}

/// Decides which hosts can replace which others.
struct SpareChecker<'a> {
    cluster: &'a Cluster,
    /// The capacity of each host, minus the units that are pinned to it.
    available: Vec<Size>,
    /// The indices of the allowed sets that restrict restarts.
    restart_sets: Vec<usize>,
    /// Hosts that cannot be spares, because a unit pinned to them is in an anti-affinity group.
    ineligible: Vec<HostIndex>,
}

impl<'a> SpareChecker<'a> {
    fn new(cluster: &'a Cluster) -> SpareChecker<'a> {
        let mut checker = SpareChecker {
            cluster,
            available: cluster.hosts.iter().map(|host| host.capacity).collect(),
            restart_sets: Vec::new(),
            ineligible: Vec::new(),
        };
        for kind in &cluster.kinds {
            if let Some(set) = kind.restart.allowed
                && !checker.restart_sets.contains(&set)
            {
                checker.restart_sets.push(set);
            }
        }
        for unit in &cluster.units {
            if let Some(host) = cluster.bound_to(unit.kind) {
                let claim = &cluster.kind(unit.kind).kept;
                checker.available[host] -= claim.demand;
                if !claim.exclusions.is_empty() {
                    checker.ineligible.push(host);
                }
            }
        }
        checker
    }

    /// The hosts of each failure unit, largest unit first. Ties go to the unit that comes last in
    /// the plan.
    fn units_by_size(&self) -> Vec<Vec<HostIndex>> {
        let units = self.cluster.failure_units.iter();
        let mut units: Vec<Vec<HostIndex>> = units.map(|unit| self.largest_first(unit)).collect();
        sort_by_key(&mut units, |hosts| {
            let sizes = hosts.iter().map(|host| self.available[*host]);
            let sizes: Vec<Size> = sizes.collect();
            (std::cmp::Reverse(sizes), std::cmp::Reverse(hosts[0]))
        });
        units
    }

    fn largest_first(&self, unit: &FailureUnit) -> Vec<HostIndex> {
        let mut hosts = unit.hosts.clone();
        sort_by_key(&mut hosts, |host| (std::cmp::Reverse(self.available[*host]), *host));
        hosts
    }

    /// Whether each host of `other` is dominated by the corresponding host of `spare`. Both must be
    /// sorted largest first.
    fn can_replace(&self, spare: &[HostIndex], other: &[HostIndex]) -> bool {
        spare.len() >= other.len()
            && spare.iter().zip(other).all(|(spare, other)| {
                let (capacity, max_load) = (self.available[*spare], self.available[*other]);
                let may_run_all = self.restart_sets.iter().all(|set| {
                    let set = &self.cluster.allowed_sets[*set];
                    set.contains(*spare) || !set.contains(*other)
                });
                !self.ineligible.contains(spare) && max_load.fits(&capacity) && may_run_all
            })
    }
}
