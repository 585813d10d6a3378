//! The proof that no placement survives a number of failures, for an independent checker.

use headroom_solver::placement::Refutation;

use super::Overview;
use crate::proof::{self, Formula};

/// The two files that a proof checker reads.
pub struct ProofFiles {
    /// The placement problem, in the OPB format.
    pub formula: String,
    /// The proof that it has no solution, in the VeriPB format.
    pub derivation: String,
}

impl Overview<'_> {
    /// Why no placement survives the target, or else the fewest failures for which that is proved.
    pub fn refutation(self) -> Option<Refutation> {
        proof::refutation(self.capacity_evidence())
    }

    /// The proof of [`Overview::refutation`]. `None` also if it has none that a checker can verify.
    pub fn proof(self) -> Option<ProofFiles> {
        let refutation = self.refutation()?;
        let merged = self.assessment().cluster.with_merged_affinity();
        let formula = Formula::new(&merged, &refutation.failed);
        let derivation = proof::derivation(&formula, &refutation.reason)?;
        Some(ProofFiles { formula: formula.text(), derivation })
    }
}
