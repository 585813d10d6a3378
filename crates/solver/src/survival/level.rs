//! The result of the failure analysis for one number of failures.

use serde::{Deserialize, Serialize};

use super::{PlacementState, Sets};
use crate::cluster::{AfterFailure, FailureOrder, HostIndex, UnitIndex};
use crate::packing::bounds::{Reason, Shortage};

/// The result for one number of failures.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Level {
    /// The number of hosts or fault domains that fail (k).
    pub failures: u32,
    /// The number of sets of k failures. For sequential failures, it is the number of possible
    /// first failures.
    pub sets: u64,
    /// The number of sets that were tested individually or covered by a common proof.
    pub tested: u64,
    /// Tested sets after which every VM is restarted.
    pub survived: u64,
    /// Tested sets after which some VM is proved to stay down.
    pub failed: u64,
    /// Whether all sets are survived.
    pub verdict: Verdict,
    /// The set that leaves the most memory unplaced, preferring proved failures to undecided sets.
    /// If many sets fail, later ones are considered only if sum bounds show them to be worse.
    pub worst: Option<FailingSet>,
    /// Whether some set survives only because a soft anti-affinity rule is ignored.
    pub breaks_soft_exclusion: bool,
}

/// Whether failures are survived. Both `Survives` and `Fails` are proved.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// Every set was tested and survived.
    Survives,
    /// At least one set is proved to fail.
    Fails,
    /// Neither is proved.
    Undecided,
}

/// A set of hosts whose failure leaves VMs down.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct FailingSet {
    /// The hosts that fail.
    pub hosts: Vec<HostIndex>,
    /// The units that stay down, starting with the one to report first.
    pub left_over: Vec<UnitIndex>,
    /// Memory of those VMs in KiB.
    pub left_over_memory: i64,
    /// The shortfall of the first unit, or `None` if no surviving host may run it.
    pub shortage: Option<Shortage>,
    /// The proof that no restart plan exists, or `None` if the set is undecided.
    pub reason: Option<Reason>,
}

impl FailingSet {
    /// An undecided set without any details.
    pub(super) fn unknown(hosts: &[HostIndex]) -> FailingSet {
        FailingSet {
            hosts: hosts.to_vec(),
            left_over: Vec::new(),
            left_over_memory: 0,
            shortage: None,
            reason: None,
        }
    }
}

impl Level {
    /// The result if every set is known to be survived.
    pub fn survived(state: &PlacementState, failures: u32) -> Level {
        let level = Level::untested(state, failures);
        Level { tested: level.sets, survived: level.sets, verdict: Verdict::Survives, ..level }
    }

    pub(super) fn untested(state: &PlacementState, failures: u32) -> Level {
        let units = &state.cluster.failure_units;
        Level {
            failures,
            sets: if is_sequential(state, failures) {
                units.len() as u64
            } else {
                Sets::new(units, failures as usize).total()
            },
            tested: 0,
            survived: 0,
            failed: 0,
            verdict: Verdict::Undecided,
            worst: None,
            breaks_soft_exclusion: false,
        }
    }
}

/// Whether failures must be simulated in sequence. The order is irrelevant for a single failure, or
/// if surviving VMs may be moved.
pub(super) fn is_sequential(state: &PlacementState, failures: u32) -> bool {
    failures > 1
        && state.cluster.failure_order == FailureOrder::OneAfterAnother
        && state.cluster.after_failure == AfterFailure::RestartOnly
}
