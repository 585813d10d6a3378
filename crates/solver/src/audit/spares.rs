//! Checks that a placement has the spares that the spare-host theorem requires.
//!
//! A spare *replaces* a host if all restartable VMs of that host fit on it together and are allowed
//! there. A fault domain or site needs a separate spare for each of its hosts, which is a bipartite
//! matching, found by augmenting paths.
//!
//! Invariant: a placement passes for k failures only if no spare runs a restartable VM, and k
//! failure units of spares can each replace any failure unit that does.

use std::collections::BTreeSet;

use super::Violation;
use crate::cluster::{Cluster, Dimension, HostIndex, Planned, Size};

type Amounts = [i128; Dimension::COUNT];

/// Returns a violation for each host that too few spares can replace, if the placement relies on
/// the spare-host theorem (see [`crate::placement`]).
pub(super) fn check_spares(cluster: &Cluster, failures: u32, planned: &Planned) -> Vec<Violation> {
    // No spare is needed if the placement was tested directly, or if no host fails.
    if !planned.by_theorem || failures == 0 {
        return Vec::new();
    }
    let loads = host_loads(cluster, planned);
    let is_spare = |host: &HostIndex| planned.spares.contains(host);
    let has_restarts = |host: &HostIndex| loads[*host].restart_demand != [0; Dimension::COUNT];
    let replaces = |spare: HostIndex, host: HostIndex| {
        let (load, capacity) = (&loads[host], &cluster.hosts[spare].capacity.0);
        let resident = &loads[spare].resident_demand;
        let fits = (0..Dimension::COUNT)
            .all(|d| load.restart_demand[d] + resident[d] <= capacity[d].into());
        let mut sets = load.allowed_sets.iter();
        fits && sets.all(|set| cluster.allowed_sets[*set].contains(spare))
    };
    let spare_units = hosts_by_failure_unit(cluster, is_spare);
    let mut violations = Vec::new();
    for hosts in hosts_by_failure_unit(cluster, has_restarts) {
        let replacements = spare_units.iter().filter(|spares| {
            let mut matching =
                Matching { spares, replaces: &replaces, replaced: vec![None; spares.len()] };
            // A spare that fails together with the hosts cannot replace them.
            !fail_together(cluster, spares[0], hosts[0])
                && hosts.iter().all(|host| matching.augment(*host, &mut BTreeSet::new()))
        });
        if hosts.iter().any(is_spare) || replacements.count() < failures as usize {
            violations.extend(hosts.into_iter().map(Violation::NoStandIn));
        }
    }
    violations
}

/// The selected hosts of each failure unit that has any.
fn hosts_by_failure_unit(
    cluster: &Cluster,
    is_selected: impl Fn(&HostIndex) -> bool,
) -> Vec<Vec<HostIndex>> {
    cluster
        .failure_units
        .iter()
        .map(|unit| unit.hosts.iter().copied().filter(&is_selected).collect())
        .filter(|hosts: &Vec<HostIndex>| !hosts.is_empty())
        .collect()
}

fn fail_together(cluster: &Cluster, a: HostIndex, b: HostIndex) -> bool {
    let mut domains = cluster.failure_units.iter().filter(|unit| unit.hosts.len() > 1);
    domains.any(|unit| unit.hosts.contains(&a) && unit.hosts.contains(&b))
}

/// The VMs on one host.
#[derive(Clone, Default)]
struct HostLoad {
    /// The demand of the VMs that restart when this host fails.
    restart_demand: Amounts,
    /// The allowed sets of those VMs.
    allowed_sets: BTreeSet<usize>,
    /// The demand of the VMs that keep running when another host fails.
    resident_demand: Amounts,
}

fn host_loads(cluster: &Cluster, planned: &Planned) -> Vec<HostLoad> {
    let mut loads = vec![HostLoad::default(); cluster.hosts.len()];
    for vm in &cluster.vms {
        let Some(host) = vm.unit.and_then(|unit| planned.placement.host_of(unit)) else {
            continue;
        };
        let load = &mut loads[host];
        if !vm.sheddable {
            add(&mut load.resident_demand, &vm.claim.demand);
        }
        if vm.restarts {
            add(&mut load.restart_demand, &vm.to_restart);
            load.allowed_sets.extend(vm.claim.allowed);
        }
    }
    loads
}

fn add(sums: &mut Amounts, size: &Size) {
    for (sum, amount) in sums.iter_mut().zip(size.0) {
        *sum += i128::from(amount);
    }
}

/// Assigns hosts to separate spares.
struct Matching<'a> {
    spares: &'a [HostIndex],
    /// Whether the first host, a spare, can replace the second.
    replaces: &'a dyn Fn(HostIndex, HostIndex) -> bool,
    /// The host that each spare replaces so far.
    replaced: Vec<Option<HostIndex>>,
}

impl Matching<'_> {
    /// Finds a spare for `host`, if necessary by reassigning other hosts. `visited` contains the
    /// positions of the spares that this search has already tried to free.
    fn augment(&mut self, host: HostIndex, visited: &mut BTreeSet<usize>) -> bool {
        let (spares, replaces) = (self.spares, self.replaces);
        let suitable = || (0..spares.len()).filter(|index| replaces(spares[*index], host));
        let unused = suitable().find(|index| self.replaced[*index].is_none());
        let chosen = unused.or_else(|| {
            suitable().find(|index| {
                visited.insert(*index)
                    && self.replaced[*index].is_some_and(|other| self.augment(other, visited))
            })
        });
        if let Some(index) = chosen {
            self.replaced[index] = Some(host);
        }
        chosen.is_some()
    }
}
