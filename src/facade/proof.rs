//! Infeasibility proofs that can be checked without trusting Headroom.

pub use headroom_analysis::proof::{Formula, PackingInstance, derivation, refutation};

#[doc(hidden)]
pub use headroom_analysis::proof::PackingInstance as Question;
