//! Verifies a refutation (a proof that no placement survives) in exact integer arithmetic.
//!
//! It shares no code with the solvers. Demands are summed from the individual VMs, and weights are
//! recomputed. A *price proof* assigns points to each kind (a set of interchangeable VMs or VM
//! groups), and shows that the VMs total more points than the hosts can fit. Each host's limit is
//! verified either as a weighted sum of constraints, or by a branch-and-bound knapsack search.
//!
//! Invariant: [`Check::Holds`] is returned only for a proof that was rechecked. A proof that would
//! take too long to repeat gives [`Check::TooLong`].
//!
//! A price proof groups equivalent hosts into *classes*. In a class, `room` is the capacity of one
//! host, `most` is its point limit, and `ground` is the evidence for that limit. A *row* is a
//! linear constraint that every packing of one host satisfies. The multipliers of rows are
//! fractions with the common denominator `proof.unit`.

use std::ops::Deref;

use headroom_analysis::proof::PackingInstance;
use headroom_model::base::sorting::{sort_by, sort_by_key};
use headroom_solver::cluster::{Cluster, Dimension, HostIndex, KindIndex, Size};
use headroom_solver::packing::bounds::Reason;
use headroom_solver::packing::prices::{BoundReason, PriceProof, PricedClass, Row};
use headroom_solver::placement::Refutation;

/// The result of verifying a proof.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Check {
    /// The proof is valid.
    Holds,
    /// The proof is invalid, for this reason.
    Wrong(String),
    /// The proof was not verified, because that would take too long.
    TooLong,
}

/// The step budget of the knapsack search for one host.
const MAX_STEPS: u64 = 2_000_000;

/// Verifies a proof that the cluster cannot run all its VMs plus `probe_vms` VMs of the probe size.
pub fn refutation(cluster: &Cluster, probe_vms: u32, refutation: &Refutation) -> Check {
    let merged = cluster.with_merged_affinity();
    let checker = Checker(PackingInstance {
        cluster: &merged,
        more: i128::from(probe_vms),
        failed: &refutation.failed,
    });
    match &refutation.reason {
        Reason::FitsNowhere { kind, .. } => checker.check_fits_nowhere(*kind),
        Reason::Sum { dimension, hosts, .. } => checker.check_total_demand(*dimension, *hosts),
        Reason::Exclusion { group, .. } => checker.check_anti_affinity(*group),
        Reason::Prices(proof) => checker.check_prices(proof),
        // Verifying these would mean repeating the solver's search.
        Reason::Exhausted { .. } | Reason::NoRestart { .. } | Reason::NoPlacement { .. } => {
            Check::TooLong
        }
    }
}

/// Checks proofs against one cluster and one set of failed hosts. `hosts()` returns the surviving
/// hosts, and `counts()` the number of units of each kind that must run.
struct Checker<'a>(PackingInstance<'a>);

impl<'a> Deref for Checker<'a> {
    type Target = PackingInstance<'a>;

    fn deref(&self) -> &PackingInstance<'a> {
        &self.0
    }
}

impl Checker<'_> {
    /// Whether one unit (VMs that must share a host) of a kind is allowed on an otherwise empty
    /// host, and fits there.
    fn fits(&self, kind: KindIndex, host: HostIndex) -> bool {
        let capacity = self.capacity(host);
        let size = self.size(kind);
        self.is_allowed(kind, host) && (0..Dimension::COUNT).all(|d| size.0[d] <= capacity.0[d])
    }

    /// Whether the rules allow a unit of a kind on a host, regardless of capacity.
    fn is_allowed(&self, kind: KindIndex, host: HostIndex) -> bool {
        self.may_run(kind, host) && !self.conflicts_with_bound_vm(kind, host)
    }

    /// Verifies that a required kind fits on no surviving host.
    fn check_fits_nowhere(&self, kind: KindIndex) -> Check {
        let is_required = self.counts().iter().any(|(other, _)| *other == kind);
        if !is_required {
            return invalid("no such VM must run");
        }
        match self.hosts().iter().find(|host| self.fits(kind, **host)) {
            Some(host) => invalid(&format!("it fits on host {}", host.0)),
            None => Check::Holds,
        }
    }

    /// Verifies that the VMs confined to a set of hosts need more of one resource than those hosts
    /// have. `set` indexes `allowed_sets`, and `None` means all hosts.
    fn check_total_demand(&self, dimension: Dimension, set: Option<usize>) -> Check {
        let is_in_set = |host: HostIndex| {
            set.is_none_or(|set| self.cluster.allowed_sets[set].iter().any(|member| member == host))
        };
        let all_hosts = (0..self.cluster.hosts.len() as u32).map(HostIndex);
        let other_hosts: Vec<HostIndex> = all_hosts.filter(|host| !is_in_set(*host)).collect();
        let is_confined =
            |kind: KindIndex| other_hosts.iter().all(|host| !self.may_run(kind, *host));
        let needed: i128 = self
            .counts()
            .iter()
            .filter(|(kind, _)| is_confined(*kind))
            .map(|(kind, count)| i128::from(self.size(*kind)[dimension]) * count)
            .sum();
        let capacity: i128 = self
            .hosts()
            .iter()
            .filter(|host| is_in_set(**host))
            .map(|host| i128::from(self.capacity(*host)[dimension].max(0)))
            .sum();
        if needed > capacity {
            Check::Holds
        } else {
            invalid(&format!("{needed} are needed and {capacity} are there"))
        }
    }

    /// Verifies that an anti-affinity group has more members than usable locations (hosts, fault
    /// domains or sites).
    fn check_anti_affinity(&self, group: u32) -> Check {
        let members: Vec<(KindIndex, i128)> = self
            .counts()
            .into_iter()
            .filter(|(kind, _)| self.groups(*kind).contains(&group))
            .collect();
        let fits_a_member =
            |host: &&HostIndex| members.iter().any(|(kind, _)| self.fits(*kind, **host));
        let mut locations: Vec<HostIndex> =
            self.hosts().iter().filter(fits_a_member).copied().collect();
        for location in &mut locations {
            *location = self.cluster.group_location(group, *location);
        }
        sort_by(&mut locations, Ord::cmp);
        locations.dedup();
        let location_count = locations.len() as i128;
        let count: i128 = members.iter().map(|(_, count)| count).sum();
        if count > location_count {
            Check::Holds
        } else {
            invalid(&format!("{count} members and {location_count} hosts"))
        }
    }

    /// Verifies that the VMs' points exceed the sum of the hosts' limits, and that each limit is
    /// valid.
    fn check_prices(&self, proof: &PriceProof) -> Check {
        if proof.kinds.iter().any(|kind| kind.points < 0) || proof.unit < 1 {
            return invalid("points or their unit are negative");
        }
        let counts = self.counts();
        let needed: i128 = counts.iter().map(|(kind, count)| points_of(proof, *kind) * count).sum();
        let mut total_limit: i128 = 0;
        for host in self.hosts() {
            let classes = || proof.classes.iter().filter(|class| class.hosts.contains(&host));
            let Some(class) = classes().next() else {
                return invalid(&format!("host {} is in no class", host.0));
            };
            if class.room != self.capacity(host) {
                return invalid(&format!("host {} has another room", host.0));
            }
            total_limit += class.most;
        }
        if needed <= total_limit {
            return invalid(&format!("needed {needed}, possible {total_limit}"));
        }
        proof
            .classes
            .iter()
            .map(|class| self.check_class(proof, class, &counts))
            .find(|check| *check != Check::Holds)
            .unwrap_or(Check::Holds)
    }

    /// Verifies that no packing of a host in this class of equivalent hosts exceeds the class's
    /// point limit.
    fn check_class(
        &self,
        proof: &PriceProof,
        class: &PricedClass,
        counts: &[(KindIndex, i128)],
    ) -> Check {
        let mut hosts = self.hosts();
        hosts.retain(|host| class.hosts.contains(host));
        // The proof's claim that the hosts allow the same kinds is not trusted.
        let fits_any_host = |kind: KindIndex| {
            let size = self.size(kind);
            (0..Dimension::COUNT).all(|d| size.0[d] <= class.room.0[d])
                && hosts.iter().any(|host| self.is_allowed(kind, *host))
        };
        let items: Vec<Item> = counts
            .iter()
            .filter(|(kind, _)| fits_any_host(*kind))
            .map(|&(kind, count)| Item { kind, count, points: points_of(proof, kind) })
            .collect();
        match &class.ground {
            BoundReason::Rows(rows) => self.check_constraints(proof, class, rows, &items),
            BoundReason::Search => {
                let mut search = KnapsackSearch {
                    checker: self,
                    items: items.into_iter().filter(|item| item.points > 0).collect(),
                    max_points: class.most,
                    steps: 0,
                };
                sort_by_key(&mut search.items, |item| std::cmp::Reverse(item.points));
                match search.exceeds(0, class.room, 0, &mut Vec::new()) {
                    // This comes first, because a search that ran out of steps also returns
                    // `false`.
                    _ if search.steps > MAX_STEPS => Check::TooLong,
                    true => invalid("a filling is worth more"),
                    false => Check::Holds,
                }
            }
        }
    }

    /// Verifies a point limit from `(constraint, multiplier)` pairs. The weighted sum of the
    /// constraints must cover each kind's points, and its right-hand side must not exceed the
    /// limit.
    fn check_constraints(
        &self,
        proof: &PriceProof,
        class: &PricedClass,
        rows: &[(Row, i128)],
        items: &[Item],
    ) -> Check {
        if rows.iter().any(|(_, multiplier)| *multiplier < 0) {
            return invalid("a multiplier is negative");
        }
        if rows.iter().any(|(row, _)| matches!(row, Row::Count(_, ..0))) {
            return invalid("a count row has a negative parameter");
        }
        let bound: i128 =
            rows.iter().map(|(row, multiplier)| multiplier * self.row_limit(*row, class)).sum();
        // Points are integers, so the bound may be rounded down.
        if bound / proof.unit > class.most {
            return invalid("the rows allow more points");
        }
        for Item { kind, points, .. } in items {
            let weights =
                rows.iter().map(|(row, multiplier)| multiplier * self.weight(*row, *kind, class));
            if *points > weights.sum::<i128>() / proof.unit {
                return invalid("a VM has more points than its weights give");
            }
        }
        Check::Holds
    }

    /// The right-hand side of a constraint.
    fn row_limit(&self, row: Row, class: &PricedClass) -> i128 {
        match row {
            Row::Room(dimension) => i128::from(class.room[dimension]),
            Row::Count(dimension, q) => i128::from(class.room[dimension]) * i128::from(q),
            // A host runs at most one member of an anti-affinity group.
            Row::Exclusion(_) => 1,
        }
    }

    /// The coefficient of a kind in a constraint.
    fn weight(&self, row: Row, kind: KindIndex, class: &PricedClass) -> i128 {
        let size = |dimension: Dimension| i128::from(self.size(kind)[dimension]);
        match row {
            Row::Room(dimension) => size(dimension),
            Row::Count(dimension, q) => {
                // The dual feasible function of Fekete and Schepers, scaled by `q * capacity`.
                let (q, capacity) = (i128::from(q), i128::from(class.room[dimension]));
                let scaled_size = (q + 1) * size(dimension);
                match scaled_size.checked_rem(capacity) {
                    None | Some(0) => q * size(dimension),
                    _ => scaled_size / capacity * capacity,
                }
            }
            Row::Exclusion(group) => i128::from(self.groups(kind).contains(&group)),
        }
    }
}

/// A kind that fits on a host of the class being checked.
#[derive(Clone, Copy)]
struct Item {
    kind: KindIndex,
    count: i128,
    /// The points of one unit.
    points: i128,
}

/// The points of one unit of a kind, or 0 if the proof omits the kind.
fn points_of(proof: &PriceProof, kind: KindIndex) -> i128 {
    let priced = proof.kinds.iter().find(|priced| priced.kind == kind);
    priced.map_or(0, |priced| priced.points)
}

/// A branch-and-bound search for a packing of one host that is worth more than `max_points`.
struct KnapsackSearch<'a> {
    checker: &'a Checker<'a>,
    /// Sorted by descending points.
    items: Vec<Item>,
    max_points: i128,
    steps: u64,
}

impl KnapsackSearch<'_> {
    /// Whether adding items from `index` on can raise `value` above `max_points`. `used_groups` has
    /// the anti-affinity groups already on the host. Also returns `false` when the step budget runs
    /// out.
    fn exceeds(
        &mut self,
        index: usize,
        free: Size,
        value: i128,
        used_groups: &mut Vec<u32>,
    ) -> bool {
        self.steps += 1;
        if value > self.max_points {
            return true;
        }
        if index == self.items.len()
            || self.steps > MAX_STEPS
            || value + self.upper_bound(index, &free) <= self.max_points
        {
            return false;
        }
        let Item { kind, count, points } = self.items[index];
        let size = self.checker.size(kind);
        let kind_groups = self.checker.groups(kind).to_vec();
        let mut max_copies = (0..Dimension::COUNT)
            .filter(|d| size.0[*d] > 0)
            .map(|d| i128::from(free.0[d] / size.0[d]))
            .min()
            .unwrap_or(count)
            .min(count);
        // Anti-affinity allows one member of each group on the host.
        if kind_groups.iter().any(|group| used_groups.contains(group)) {
            max_copies = 0;
        } else if !kind_groups.is_empty() {
            max_copies = max_copies.min(1);
        }
        for copies in (0..=max_copies).rev() {
            let mut remaining = free;
            for d in 0..Dimension::COUNT {
                remaining.0[d] -= size.0[d] * copies as i64;
            }
            let group_count = used_groups.len();
            if copies > 0 {
                used_groups.extend(&kind_groups);
            }
            let is_exceeded =
                self.exceeds(index + 1, remaining, value + points * copies, used_groups);
            used_groups.truncate(group_count);
            if is_exceeded {
                return true;
            }
        }
        false
    }

    /// An upper bound on the points that the items from `index` on can add within `free`. Relaxes
    /// each dimension to a fractional knapsack, and takes the tightest result.
    fn upper_bound(&self, index: usize, free: &Size) -> i128 {
        let total_points: i128 =
            self.items[index..].iter().map(|item| item.count * item.points).sum();
        (0..Dimension::COUNT)
            .map(|d| {
                // Fill the dimension at the best ratio of points to size. Items of size zero count
                // in full.
                let mut zero_size_points = 0;
                let (mut best_points, mut best_size) = (0i128, 1i128);
                for Item { kind, count, points } in &self.items[index..] {
                    let size = i128::from(self.checker.size(*kind).0[d]);
                    if size == 0 {
                        zero_size_points += count * points;
                    } else if points * best_size > best_points * size {
                        (best_points, best_size) = (*points, size);
                    }
                }
                // Adding 1 covers the fraction that the division drops.
                zero_size_points + i128::from(free.0[d]) * best_points / best_size + 1
            })
            .fold(total_points, i128::min)
    }
}

fn invalid(reason: &str) -> Check {
    Check::Wrong(reason.to_owned())
}
