//! A tournament tree, which tracks the best node in logarithmic time per change.
//!
//! Invariant: after an update, each inner entry is the minimum of its two children, so the root is
//! the lowest key.

/// With more changed keys than this, building the tree again is faster than updating it.
const MAX_CHANGES: usize = 16;

/// Tracks the minimum of a fixed number of keys.
#[derive(Default)]
pub(super) struct Tournament {
    /// The keys are the second half. Entry `n` of the first half is the lower of the entries `2n` and `2n + 1`.
    entries: Vec<i128>,
    /// The first positions whose keys have changed since the last update, and their number.
    changes: ([usize; MAX_CHANGES], usize),
}

impl Tournament {
    /// Records that a key has changed.
    #[inline]
    pub(super) fn invalidate(&mut self, position: usize) {
        let (positions, count) = &mut self.changes;
        if *count == 0 || positions.get(*count - 1) != Some(&position) {
            if let Some(slot) = positions.get_mut(*count) {
                *slot = position;
            }
            *count += 1;
        }
    }

    /// The lowest of `length` keys.
    #[inline]
    pub(super) fn lowest(&mut self, length: usize, key: impl Fn(usize) -> i128) -> Option<i128> {
        let count = std::mem::take(&mut self.changes.1);
        if self.entries.is_empty() || count > MAX_CHANGES {
            self.entries.resize(2 * length, 0);
            for (position, entry) in self.entries[length..].iter_mut().enumerate() {
                *entry = key(position);
            }
            for index in (1..length).rev() {
                self.entries[index] = self.entries[2 * index].min(self.entries[2 * index + 1]);
            }
        } else {
            for position in &self.changes.0[..count] {
                let (mut index, mut lowest) = (length + position, key(*position));
                self.entries[index] = lowest;
                while index > 1 {
                    lowest = lowest.min(self.entries[index ^ 1]);
                    index /= 2;
                    self.entries[index] = lowest;
                }
            }
        }
        self.entries.get(1).copied()
    }
}
