//! Former names in `format`.
//!
//! The other files in this directory extend modules of this package. Those modules declare them as
//! children with `#[path]`, so that `format` and `compat` do not depend on each other.

pub mod markup;
pub mod wire;
