//! Confirms a wave with all checks of the verdict, and tries other destinations if one does not pass.
//!
//! Invariant: confirmation never raises a wave's tolerance. Any tolerance above zero that remains
//! has passed the checks with the returned placement.

use headroom_solver::cluster::{HostIndex, Placement};
use headroom_solver::survival::Verdict;

use super::wave::WavePlanner;
use super::{Wave, WaveObstacle};

/// A check that does not pass during a wave.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WaveConcern {
    /// The check's finding.
    pub finding: String,
    /// Whether other destinations for the drained VMs might pass.
    pub depends_on_placement: bool,
}

impl WaveConcern {
    /// A concern that another placement may remove, if `depends_on_placement` is set.
    pub fn new(finding: String, depends_on_placement: bool) -> WaveConcern {
        WaveConcern { finding, depends_on_placement }
    }
}

/// Runs the checks, given the hosts that are down, a placement and a number of failures. Returns
/// `None` if all pass.
pub type WaveCheck<'a> = &'a dyn Fn(&[HostIndex], &Placement, u32) -> Option<WaveConcern>;

impl WavePlanner<'_> {
    /// Lowers the wave's tolerated failures until all checks pass, unless other destinations make
    /// them pass.
    pub(super) fn confirm(&self, mut wave: Wave, check: WaveCheck) -> Wave {
        while let Some(failures @ 1..) = wave.tolerates {
            let Some(concern) = check(&wave.hosts, &wave.placement, failures) else {
                break;
            };
            if concern.depends_on_placement
                && wave.drain.has_free_targets()
                && let Some(placement) = self.find_passing_placement(&wave, failures, check)
            {
                return Wave { placement, ..wave };
            }
            wave.tolerates = Some(failures - 1);
            (wave.doubt, wave.concern) = (Some(WaveObstacle::Undecided), Some(concern));
        }
        wave
    }

    /// Finds other destinations for the drained VMs that survive `failures` failures and pass all
    /// checks.
    fn find_passing_placement(
        &self,
        wave: &Wave,
        failures: u32,
        check: WaveCheck,
    ) -> Option<Placement> {
        let (remaining, down) = self.without(&wave.hosts);
        let mut tried = vec![wave.placement.clone()];
        for attempt in self.attempts(&wave.hosts, &remaining, &down) {
            let is_candidate = attempt.unplaced.is_empty()
                && attempt.breaks_soft_rules == wave.breaks_soft_rules
                && !tried.contains(&attempt.placement)
                && self.verdict(&remaining, &attempt.placement, &down, failures)
                    == Verdict::Survives;
            if is_candidate && check(&wave.hosts, &attempt.placement, failures).is_none() {
                return Some(attempt.placement);
            }
            tried.push(attempt.placement);
        }
        None
    }
}
