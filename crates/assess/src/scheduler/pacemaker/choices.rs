//! Enumerates decisions that the inventory does not determine, such as those that Pacemaker leaves to the order of
//! a hash table. Each run of the simulation follows one path through them, depth first.
//!
//! Invariant: each path is visited once, provided that the same earlier choices lead to the same
//! options.

/// The current path through the tree of decisions.
#[derive(Default)]
pub(super) struct Choices {
    /// The option taken at each decision, and the number of options.
    path: Vec<(usize, usize)>,
    /// The position in `path` of this run's next decision.
    next: usize,
}

impl Choices {
    /// The option for this run. The first run takes the first one.
    pub(super) fn pick<T: Copy>(&mut self, options: &[T]) -> Option<T> {
        if options.len() < 2 {
            return options.first().copied();
        }
        if self.next == self.path.len() {
            self.path.push((0, options.len()));
        }
        self.next += 1;
        options.get(self.path[self.next - 1].0).copied()
    }

    /// Whether the run had nothing to choose.
    pub(super) fn is_empty(&self) -> bool {
        self.path.is_empty()
    }

    /// Prepares the next run, and returns whether there is one.
    pub(super) fn advance(&mut self) -> bool {
        self.next = 0;
        while let Some((taken, count)) = self.path.pop() {
            if taken + 1 < count {
                self.path.push((taken + 1, count));
                return true;
            }
        }
        false
    }
}
