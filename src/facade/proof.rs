//! Infeasibility proofs that can be checked without trusting Headroom.

pub use headroom_analysis::proof::{Formula, Question, derivation, refutation};
