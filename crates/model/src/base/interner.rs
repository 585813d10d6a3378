//! Which number does a thing have? Consecutive ones, in the order in which things are first seen.

use indexmap::{IndexMap, IndexSet};
use rustc_hash::FxBuildHasher;

/// Things with consecutive numbers. Iterating follows the numbers, so no order of hashes
/// reaches a result.
pub type Interner<T> = IndexSet<T, FxBuildHasher>;

/// What is looked up by a key, row after row. Its order is that of an [`Interner`].
pub type Lookup<K, V> = IndexMap<K, V, FxBuildHasher>;
