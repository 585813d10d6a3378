//! How is “as many of these VMs on this host” written with variables that are 0 or 1?
//!
//! As a sum of bits that are worth 1, 2, 4 and so on, the last of them worth what is left to the greatest
//! number: every number from none to that one can be written, and no greater one.

use crate::cluster::{HostIndex, Size};
use crate::packing::prices::Row;

/// A variable: whether as many more VMs of a kind as its worth are on a host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Bit {
    /// The number in its name: 12 is `x12`.
    pub(super) number: u32,
    /// Which of the kinds that must run.
    pub(super) kind: usize,
    /// How many VMs it stands for.
    pub(super) worth: i128,
    /// Whether a VM of the kind has room there by itself.
    pub(super) fits: bool,
}

/// A host that is left, with the inequalities about it.
#[derive(Debug, Clone)]
pub(super) struct Place {
    pub(super) host: HostIndex,
    pub(super) room: Size,
    pub(super) bits: Vec<Bit>,
    /// Each inequality with its number in the formula.
    pub(super) rows: Vec<(Row, u32)>,
}

/// The worths of the bits that count up to a number.
pub(super) fn worths(most: i128) -> impl Iterator<Item = i128> {
    let mut left = most;
    let mut next = 1;
    std::iter::from_fn(move || {
        let worth = next.min(left);
        left -= worth;
        next *= 2;
        (worth > 0).then_some(worth)
    })
}

impl Place {
    /// The number of the inequality of a row.
    pub(super) fn row(&self, row: Row) -> Option<u32> {
        let found = self.rows.iter().find(|(known, _)| *known == row);
        found.map(|(_, number)| *number)
    }
}

#[cfg(test)]
mod tests {
    use super::worths;

    #[test]
    fn bits_count_up_to_their_number_and_no_further() {
        for most in 1..70 {
            let worths: Vec<i128> = worths(most).collect();
            assert_eq!(worths.iter().sum::<i128>(), most);
            let mut reached = vec![true];
            for worth in worths {
                let before = reached.clone();
                reached.resize(reached.len() + worth as usize, false);
                for (at, is_reached) in before.into_iter().enumerate() {
                    reached[at + worth as usize] |= is_reached;
                }
            }
            assert!(reached.into_iter().all(|is_reached| is_reached), "{most}");
        }
    }
}
