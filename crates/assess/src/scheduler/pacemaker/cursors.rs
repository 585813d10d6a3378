//! Finds the first node by name among those with the lowest cost that may have room for a VM, without
//! visiting every node for each VM. There is one cursor for each class of sizes.
//!
//! Invariant: during a transition, costs only grow and free capacity only shrinks. A node that a
//! cursor has passed can therefore never have its lowest cost.

use headroom_solver::cluster::HostIndex;

/// Sizes are in one class if they agree in this many leading bits.
const CLASS_BITS: u32 = 3;

/// No node with `size` free has a lower cost than `cost`, and those before `next` have a higher one.
struct Cursor {
    size: i64,
    cost: u64,
    next: usize,
}

/// The cursors of one transition.
#[derive(Default)]
pub(super) struct Cursors(Vec<Cursor>);

impl Cursors {
    /// The position of the first node with the lowest cost, among those that have room for the class
    /// of a positive size. `cost` is `None` for a node that is down, or has less free than the given amount.
    #[inline]
    pub(super) fn first(
        &mut self,
        size: i64,
        nodes: &[HostIndex],
        cost: impl Fn(HostIndex, i64) -> Option<u64>,
    ) -> Option<usize> {
        let dropped_bits = (size.ilog2() + 1).saturating_sub(CLASS_BITS);
        let size = size >> dropped_bits << dropped_bits;
        let index = self.0.iter().position(|cursor| cursor.size == size).unwrap_or_else(|| {
            self.0.push(Cursor { size, cost: 0, next: nodes.len() });
            self.0.len() - 1
        });
        let cursor = &mut self.0[index];
        let is_lowest = |host: &HostIndex| cost(*host, size) == Some(cursor.cost);
        if let Some(offset) = nodes[cursor.next..].iter().position(is_lowest) {
            cursor.next += offset;
        } else {
            let costs = nodes.iter().enumerate();
            let costs = costs.filter_map(|(position, host)| Some((cost(*host, size)?, position)));
            (cursor.cost, cursor.next) = costs.min()?;
        }
        Some(cursor.next)
    }
}
