//! A sufficient test that other VMs cannot take all the capacity that one VM could use.
//!
//! To block a host, the other VMs must use a certain amount of one resource there. The host's
//! *cost* is the smallest such amount, as a share of their total demand for that resource. The
//! shares of each resource add up to at most 1. The VM is therefore safe if the costs add up to
//! more than the number of resources that can block any host.
//!
//! Invariant: a pass proves that the VM finds a host in every order. A failed test proves nothing.

use headroom_solver::cluster::{Dimension, Size};

/// The VMs that may start before the one in question.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Rivals {
    pub(super) total: Size,
    /// A common divisor of their demands in each dimension. 0 counts as 1.
    pub(super) divisor: Size,
    /// How many hosts they can block at no cost, by anti-affinity or by failing.
    pub(super) blocked_hosts: usize,
}

impl Rivals {
    /// Adds one VM.
    pub(super) fn add(&mut self, demand: Size) {
        self.total += demand;
        for (divisor, other) in self.divisor.0.iter_mut().zip(demand.0) {
            *divisor = common_divisor(*divisor, other);
        }
    }
}

/// The greatest common divisor, by Euclid's algorithm.
pub(super) fn common_divisor(mut first: i64, mut second: i64) -> i64 {
    while second != 0 {
        (first, second) = (second, first % second);
    }
    first
}

/// A cost of 1, in fixed point. Costs are rounded down, which only makes the test stricter.
const FIXED_POINT_ONE: i128 = 1 << 60;

/// Whether some host certainly keeps enough for `demand`. `free` is the free capacity of each host
/// that the VM may use.
pub(super) fn keeps_a_host<'a>(
    free: impl Iterator<Item = &'a Size> + Clone,
    demand: &Size,
    rivals: &Rivals,
) -> bool {
    if rivals.blocked_hosts == 0
        && let Some(keeps_a_host) = by_memory_alone(free.clone(), demand, rivals)
    {
        return keeps_a_host;
    }
    let mut can_block = [false; Dimension::COUNT];
    let mut costs: Vec<i128> = Vec::new();
    let mut unblockable = 0;
    for free in free.filter(|free| demand.fits(free)) {
        let mut cheapest: Option<i128> = None;
        for (index, dimension) in Dimension::ALL.into_iter().enumerate() {
            let (slack, total) = (free[dimension] - demand[dimension], rivals.total[dimension]);
            if slack < total {
                let divisor = rivals.divisor[dimension].max(1);
                let amount = (slack / divisor + 1) * divisor;
                let cost = i128::from(amount) * FIXED_POINT_ONE / i128::from(total);
                cheapest = Some(cheapest.map_or(cost, |other| other.min(cost)));
                can_block[index] = true;
            }
        }
        match cheapest {
            Some(cost) => costs.push(cost),
            None if unblockable == rivals.blocked_hosts => return true,
            None => unblockable += 1,
        }
    }
    // In the worst case, the hosts that are blocked at no cost are the most expensive ones.
    let dropped = rivals.blocked_hosts - unblockable;
    if dropped > 0 {
        headroom_model::base::sorting::sort_by(&mut costs, Ord::cmp);
        costs.truncate(costs.len().saturating_sub(dropped));
    }
    let resources = can_block.into_iter().filter(|is_blocking| *is_blocking).count();
    costs.into_iter().sum::<i128>() > FIXED_POINT_ONE * resources as i128
}

/// The usual case, which needs no shares. `None` if another resource can block a host.
fn by_memory_alone<'a>(
    free: impl Iterator<Item = &'a Size>,
    demand: &Size,
    rivals: &Rivals,
) -> Option<bool> {
    let mut unblockable = *demand;
    unblockable += rivals.total;
    unblockable[Dimension::Memory] = 0;
    let (divisor, mut needed) = (rivals.divisor[Dimension::Memory].max(1), 0);
    for free in free.filter(|free| demand.fits(free)) {
        unblockable.fits(free).then_some(())?;
        needed += ((free[Dimension::Memory] - demand[Dimension::Memory]) / divisor + 1) * divisor;
        if needed > rivals.total[Dimension::Memory] {
            // A later host could only add a resource that blocks, and this proof does not need that host.
            return Some(true);
        }
    }
    Some(false)
}
