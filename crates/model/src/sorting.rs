//! Stable sorts that share one compiled copy of the standard sort.
//!
//! Short slices use insertion sort. Longer ones sort their indices through a `dyn` comparator, and
//! then apply that permutation.
//!
//! Invariant: the result equals that of the standard stable sort.
//!
//! The compiler generates 3 to 4 KB of sort code for each type and closure. About 40 copies would be an eighth of
//! the web app's first download. Use these functions for infrequent sorts, and the standard library in hot loops.

use std::cmp::Ordering;
use std::collections::BTreeSet;

/// Lists up to this length are sorted without an allocation.
const MAX_INSERTION_SORT: usize = 8;

/// Stable sort with a comparator.
pub fn sort_by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    if items.len() <= MAX_INSERTION_SORT {
        for end in 1..items.len() {
            let mut index = end;
            while index > 0 && compare(&items[index], &items[index - 1]).is_lt() {
                items.swap(index, index - 1);
                index -= 1;
            }
        }
        return;
    }
    let mut order: Vec<usize> = (0..items.len()).collect();
    sort_positions(&mut order, &|a, b| compare(&items[a], &items[b]));
    // Apply the permutation in place, one cycle at a time.
    for start in 0..order.len() {
        let mut index = start;
        while order[index] != start {
            let next = std::mem::replace(&mut order[index], index);
            items.swap(index, next);
            index = next;
        }
        order[index] = index;
    }
}

/// Stable sort by a key.
pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    sort_by(items, |a, b| key(a).cmp(&key(b)));
}

fn sort_positions(order: &mut [usize], compare: &dyn Fn(usize, usize) -> Ordering) {
    order.sort_by(|a, b| compare(*a, *b));
}

/// Fills a B-tree one item at a time, because `collect` would compile another sort for it.
pub fn inserted<C: Default + Extend<T>, T>(items: impl IntoIterator<Item = T>) -> C {
    let mut collection = C::default();
    collection.extend(items);
    collection
}

/// The same for a set whose type is not written out.
pub fn set_of<T: Ord>(items: impl IntoIterator<Item = T>) -> BTreeSet<T> {
    inserted(items)
}
