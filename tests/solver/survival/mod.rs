//! Tests of failure analysis.

mod consistency;
mod corosync;
mod deeper;
mod gpu;
mod implied_storage;
mod many_sets;
pub(crate) mod quorum;
mod quorum_and_storage;
mod resource_limits;
mod slots;
mod storage;
mod vm_outcome;
mod witness;

/// The headline of a verdict, and the text of its failed and unconfirmed checks.
fn explanation(text: &headroom_text::report::VerdictText) -> String {
    use headroom_assess::assess::checks::CheckState::{Fail, Unconfirmed};
    let checks = text.summary.checks.iter();
    let not_passed = checks.filter(|check| matches!(check.state, Fail | Unconfirmed));
    let parts = not_passed.flat_map(|check| [check.finding.as_str(), check.detail.as_str()]);
    let parts = parts.filter(|part| !part.is_empty() && *part != text.headline);
    parts.fold(text.headline.clone(), |joined, part| format!("{joined} {part}"))
}
