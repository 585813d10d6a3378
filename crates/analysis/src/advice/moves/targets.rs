//! Candidate targets for the move search: hosts drained as spares, or the proposed placement.
//!
//! The proposed placement is aligned with the current one by greedy weighted matching of its hosts,
//! followed by pairwise swaps.
//!
//! Invariant: only interchangeable hosts exchange their units. The matching is not necessarily
//! optimal.
//!
//! A *unit* is a set of VMs that move together, and units of one *kind* are interchangeable. A
//! *failure unit* is a host, fault domain or site that fails as a whole.

use headroom_model::base::Interner;
use headroom_model::base::sorting::sort_by_key;
use headroom_solver::cluster::{Cluster, HostIndex, Placement, UnitIndex};
use headroom_solver::packing::{Assignment, assign};
use headroom_solver::placement::spare_choices;

use super::destinations::{FitStrategy, destination, relative_size};
use super::state::MoveState;

/// The largest class of interchangeable hosts whose greedy matching is improved by swaps.
const MAX_SWAP_HOSTS: usize = 200;

/// Sets of hosts to drain as spares, preferring those with the fewest units.
pub(super) fn drain_candidates(state: &MoveState, failures: u32) -> Vec<Vec<HostIndex>> {
    const MAX_SETS: usize = 3;
    let cluster = state.cluster;
    let spare_count = failures as usize;
    let load = |hosts: &Vec<HostIndex>| -> usize {
        let on_host = |host: &HostIndex| state.units_on(*host).len();
        hosts.iter().map(on_host).sum()
    };
    let mut candidates: Vec<Vec<HostIndex>> = Vec::new();
    // Sorts the sets by load, and joins each window of `spare_count` sets into one candidate.
    let mut add = |mut host_sets: Vec<Vec<HostIndex>>| {
        sort_by_key(&mut host_sets, load);
        if spare_count > 0 && host_sets.len() >= spare_count {
            // Offer several sets, because the units of the cheapest one may fit nowhere else.
            for first in 0..MAX_SETS.min(host_sets.len() - spare_count + 1) {
                candidates.push(host_sets[first..first + spare_count].concat());
            }
        }
    };
    // Spares that can replace any failure unit come first. Other failure units may be too small for
    // that, but may take fewer moves to drain.
    add(spare_choices(cluster, spare_count));
    let failure_units = cluster.failure_units.iter().map(|unit| unit.hosts.clone());
    add(failure_units.collect());
    let mut distinct: Interner<Vec<HostIndex>> = Interner::default();
    for hosts in candidates {
        distinct.insert_full(hosts);
    }
    distinct.into_iter().collect()
}

/// Moves every unit that fits elsewhere off these hosts, the largest first.
pub(super) fn drain(state: &mut MoveState, hosts: &[HostIndex], strategy: FitStrategy) {
    let mut units: Vec<UnitIndex> =
        hosts.iter().flat_map(|host| state.units_on(*host).iter().copied()).collect();
    sort_by_key(&mut units, |unit| (-relative_size(state, *unit), *unit));
    for unit in units {
        if let Some(to) = destination(state, unit, strategy, hosts) {
            state.move_unit(unit, to);
        }
    }
}

/// Permutes the interchangeable hosts of `planned` so that many units stay on their current host.
pub(super) fn align_with_current(
    cluster: &Cluster,
    current: &Placement,
    planned: &Placement,
) -> Placement {
    let planned_counts = kind_counts(cluster, planned);
    let current_counts = kind_counts(cluster, current);
    // For each host of `planned`, the host that receives its units.
    let mut host_map: Vec<HostIndex> = cluster.host_indices().collect();
    for class in interchangeable_hosts(cluster) {
        let staying_units = |planned_index: usize, actual_index: usize| {
            let (planned_host, actual_host) =
                (class[planned_index].position(), class[actual_index].position());
            let counts = planned_counts[planned_host].iter().zip(&current_counts[actual_host]);
            counts.map(|(wanted, present)| i64::from(*wanted.min(present))).sum()
        };
        for (planned_index, actual_index) in
            greedy_matching(class.len(), staying_units).into_iter().enumerate()
        {
            host_map[class[planned_index]] = class[actual_index];
        }
    }
    let assignments = planned_counts.iter().zip(&host_map).flat_map(|(counts, host)| {
        let kinds = counts.iter().zip(0..).filter(|(count, _)| **count > 0);
        kinds.map(|(count, kind)| Assignment {
            kind: headroom_solver::cluster::KindIndex(kind),
            host: *host,
            count: *count,
        })
    });
    assign(cluster, &assignments.collect::<Vec<Assignment>>())
}

/// How many units of each kind each host runs.
fn kind_counts(cluster: &Cluster, placement: &Placement) -> Vec<Vec<u32>> {
    let mut counts = vec![vec![0; cluster.kinds.len()]; cluster.hosts.len()];
    for unit in cluster.unit_indices() {
        if let Some(host) = placement.host_of(unit) {
            counts[host][cluster.unit(unit).kind] += 1;
        }
    }
    counts
}

/// Partitions the hosts in service into classes that can exchange all their units. Such hosts have
/// the same capacity, permissions, failure behavior and anti-affinity domains.
fn interchangeable_hosts(cluster: &Cluster) -> Vec<Vec<HostIndex>> {
    // The key is the capacity, the membership in each set of permitted hosts, the failure unit
    // (`usize::MAX` if the host fails alone), and the first host in the same anti-affinity domains.
    let mut classes: Interner<(headroom_solver::cluster::Size, Vec<bool>, usize, HostIndex)> =
        Interner::default();
    let mut members: Vec<Vec<HostIndex>> = Vec::new();
    for host in cluster.hosts_in_service() {
        let may_run = cluster.allowed_sets.iter().map(|set| set.contains(host));
        let mut failure_units = cluster.failure_units.iter();
        // Hosts that fail alone are interchangeable, those of a fault domain only among themselves.
        let domain =
            failure_units.position(|unit| unit.hosts.len() > 1 && unit.hosts.contains(&host));
        let mut hosts = cluster.hosts_in_service();
        let representative = hosts.find(|other| cluster.share_locations(*other, host));
        let representative = representative.unwrap_or(host);
        let key = (
            cluster.host(host).capacity,
            may_run.collect(),
            domain.unwrap_or(usize::MAX),
            representative,
        );
        let (class, is_new) = classes.insert_full(key);
        if is_new {
            members.push(Vec::new());
        }
        members[class].push(host);
    }
    members
}

/// Matches `size` rows to as many columns, aiming for a high total `gain`. Returns the column of
/// each row.
fn greedy_matching(size: usize, gain: impl Fn(usize, usize) -> i64) -> Vec<usize> {
    let mut partner: Vec<usize> = (0..size).collect();
    let mut pairs: Vec<(usize, usize)> =
        (0..size).flat_map(|row| (0..size).map(move |column| (row, column))).collect();
    let gains: Vec<i64> = pairs.iter().map(|(row, column)| gain(*row, *column)).collect();
    // Highest gain first. Ties prefer the diagonal, where a host keeps its planned units.
    sort_by_key(&mut pairs, |(row, column)| {
        (-gains[row * size + column], row != column, *row, *column)
    });
    let (mut column_used, mut row_used) = (vec![false; size], vec![false; size]);
    for (row, column) in pairs {
        if !column_used[column] && !row_used[row] {
            (column_used[column], row_used[row]) = (true, true);
            partner[row] = column;
        }
    }
    if size > MAX_SWAP_HOSTS {
        return partner;
    }
    // Swap partners until no swap helps. Each swap increases the total, so this terminates.
    let mut improved = true;
    while improved {
        improved = false;
        for row in 0..size {
            for other_row in row + 1..size {
                let (column, other_column) = (partner[row], partner[other_row]);
                let current_gain =
                    gains[row * size + column] + gains[other_row * size + other_column];
                let swapped_gain =
                    gains[row * size + other_column] + gains[other_row * size + column];
                if swapped_gain > current_gain {
                    partner.swap(row, other_row);
                    improved = true;
                }
            }
        }
    }
    partner
}
