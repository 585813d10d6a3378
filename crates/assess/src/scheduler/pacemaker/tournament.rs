//! A tournament tree, which tracks the best node in logarithmic time per update.
//!
//! Invariant: each inner entry is the minimum of its two children, so the root is the lowest key.

/// Tracks the minimum of a fixed number of keys.
pub(super) struct Tournament {
    /// The keys are the second half. Entry `n` of the first half is the lower of the entries `2n` and `2n + 1`.
    entries: Vec<i128>,
}

impl Tournament {
    pub(super) fn new(keys: &[i128]) -> Tournament {
        let mut entries = keys.repeat(2);
        for index in (1..keys.len()).rev() {
            entries[index] = entries[2 * index].min(entries[2 * index + 1]);
        }
        Tournament { entries }
    }

    #[inline]
    pub(super) fn set(&mut self, position: usize, mut key: i128) {
        let mut index = self.entries.len() / 2 + position;
        self.entries[index] = key;
        while index > 1 {
            key = key.min(self.entries[index ^ 1]);
            index /= 2;
            self.entries[index] = key;
        }
    }

    pub(super) fn lowest(&self) -> Option<i128> {
        self.entries.get(1).copied()
    }
}
