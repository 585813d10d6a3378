//! Binary encoding of the number of VMs of one kind on a host.
//!
//! The bits have weights 1, 2, 4 and so on, and the last one has the remainder. Invariant: they can
//! express every number up to the maximum, and none above it.

use headroom_solver::cluster::{HostIndex, Size};
use headroom_solver::packing::prices::Row;

/// A Boolean variable that adds its weight to the number of VMs of a kind on a host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Bit {
    /// The number in the variable's name, such as 12 for `x12`.
    pub(super) number: u32,
    /// The index in the formula's `kinds`.
    pub(super) kind: usize,
    /// The bit's weight, which is the number of VMs that it represents.
    pub(super) vm_count: i128,
    /// Whether a single VM of the kind fits on the host.
    pub(super) fits: bool,
}

/// The variables and inequalities of one surviving host.
#[derive(Debug, Clone)]
pub(super) struct HostEncoding {
    pub(super) host: HostIndex,
    pub(super) capacity: Size,
    pub(super) bits: Vec<Bit>,
    /// Each inequality with its number in the formula.
    pub(super) rows: Vec<(Row, u32)>,
}

/// The bit weights for counting from 0 to `max`.
pub fn bit_weights(max: i128) -> impl Iterator<Item = i128> {
    let mut remaining = max;
    let mut next = 1;
    std::iter::from_fn(move || {
        let weight = next.min(remaining);
        remaining -= weight;
        next *= 2;
        (weight > 0).then_some(weight)
    })
}

impl HostEncoding {
    /// The number of the inequality of a row.
    pub(super) fn row(&self, row: Row) -> Option<u32> {
        let entry = self.rows.iter().find(|(candidate, _)| *candidate == row);
        entry.map(|(_, number)| *number)
    }
}
