//! Reports restarts that a missing network, datastore or device blocks.

use headroom_model::base::access_gap::AccessGap;
use headroom_model::model::{AccessKind, CheckKind};
use headroom_solver::survival::{Level, Verdict};

use super::{Check, CheckState};
use crate::assess::Assessment;

/// The maximum number of objects that a check names.
const MAX_GAPS: usize = 3;

/// Fails a check if one of its objects causes the failure of the capacity check.
pub(super) fn apply(assessment: &Assessment, levels: &[Level], check: Check) -> Check {
    if assessment.access_gaps().is_empty() || assessment.capacity_in(levels).0 != Verdict::Fails {
        return check;
    }
    let kind = check.kind;
    let gaps = assessment.access_gaps().iter().filter(|gap| check_of(gap) == kind);
    let failed = gaps.take(MAX_GAPS).map(|gap| Check::new(kind, CheckState::Fail, gap.reason()));
    // The missing object is the cause, so it precedes any rule that it makes impossible to keep.
    failed.chain([check.clone()]).reduce(Check::worst_of).unwrap_or(check)
}

fn check_of(gap: &AccessGap) -> CheckKind {
    match gap.kind() {
        Some(AccessKind::Network | AccessKind::Device) => CheckKind::Rules,
        _ => CheckKind::Storage,
    }
}

impl Assessment {
    /// The missing objects with which the worst failure would be survived.
    pub fn access_gaps(&self) -> &[AccessGap] {
        &self.findings.access_gaps
    }
}
