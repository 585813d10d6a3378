//! Describes the link speed that meets a limit, and what makes a migration converge.

use headroom_migration::Outcome;
use headroom_migration::convergence::Change;
use headroom_migration::estimate::{Estimate, RequiredLink, Scenario};
use headroom_migration::precopy::Limit;
use headroom_model::base::words::capitalized;
use headroom_model::units::{duration, significant};

use super::subject;
use crate::report::blocks::{Block, Table};
use crate::report::migration::impact::live_times;
use crate::report::migration::rounded::time;
use crate::report::migration::{effects, limit};

/// States the link speed that meets the requested time limits for each scenario, the main one
/// first. Empty if no limit was requested.
pub(super) fn required_links(estimate: &Estimate) -> Vec<String> {
    let request = &estimate.request;
    let limits = [(request.max_downtime, "of downtime"), (request.max_duration, "in total")];
    let limits = limits.map(|(max, label)| Some(format!("{} {label}", duration(max?))));
    let limits = limits.into_iter().flatten().collect::<Vec<_>>();
    let goal = format!("at most {}", limits.join(" and "));
    let others = estimate.idle_and_busy.iter().flatten();
    let scenarios = [&estimate.main].into_iter().chain(others);
    let describe = |scenario: &Scenario| {
        let required = scenario.required_link.filter(|_| scenario.times.live.is_some())?;
        let mut text = required_link(estimate, scenario, &goal, &required);
        if let Some((option, speed)) = estimate.required_transport(scenario) {
            text +=
                &format!(" {speed} is enough with {}.", limit::transport(&request.plan(), option));
        }
        Some(text)
    };
    scenarios.filter_map(describe).collect()
}

fn required_link(
    estimate: &Estimate,
    scenario: &Scenario,
    goal: &str,
    required: &RequiredLink,
) -> String {
    let guest = subject(estimate, scenario);
    let Some(likely) = required.likely else {
        let mut text = format!("No link speed alone migrates {guest} with {goal}.");
        if let Some((limit, speed)) = required.with_downtime_limit {
            let limit = duration(limit);
            text += &format!(" {speed} is enough with the downtime limit lowered to {limit}.");
        }
        if let Some((streams, speed)) = required.with_streams {
            text += &format!(" {speed} is enough with {streams} parallel connections.");
        }
        return text;
    };
    let margin = match required.whole_range {
        Some(speed) if speed == likely => "That covers the whole range.".to_owned(),
        Some(speed) => format!("The upper end of the range needs {speed}."),
        None => "The upper end of the range exceeds that at every speed.".to_owned(),
    };
    let live = scenario.links.iter().find_map(|link| link.live.filter(|_| link.speed == likely));
    let times = live.map(|live| format!(" At that speed, live migration {}.", live_times(&live)));
    let (guest, links) = (capitalized(guest), limit::links(&estimate.request.plan(), likely));
    format!("{guest} needs {links} to migrate with {goal}.{} {margin}", times.unwrap_or_default())
}

/// Explains a live migration that does not converge by itself.
pub(super) fn convergence_cause(estimate: &Estimate, scenario: &Scenario) -> Option<String> {
    let diverging_copy = (scenario.disk_copy).filter(|copy| copy.while_running().is_none());
    let result = match (scenario.times.live, diverging_copy) {
        (None | Some(Outcome::Converged(_) | Outcome::PostCopy { .. }), _) => return None,
        (Some(Outcome::DoesNotConverge(_)), Some(copy)) => format!(
            "does not converge, because the guest writes {} to disks that are copied at {}",
            copy.write_rate,
            copy.rate()
        ),
        (Some(Outcome::DoesNotConverge(_)), None) => format!(
            "does not converge, because the guest changes memory too fast ({})",
            scenario.inputs.writer.rate
        ),
        (Some(Outcome::Slowed { speed, .. }), _) => {
            format!("finishes only because the guest is throttled to {speed} of its speed")
        }
        (Some(Outcome::Forced { limit, .. }), _) => match limit {
            Limit::Raised(limit) => format!(
                "finishes only because the platform raises its downtime limit to {}",
                duration(limit)
            ),
            _ => "finishes only because the platform stops the VM after its last round".to_owned(),
        },
    };
    let guest = subject(estimate, scenario);
    Some(format!("Live migration of {guest} {result}."))
}

/// Lists what would make a live migration converge. The summary has the main scenario's cause.
pub(super) fn convergence(estimate: &Estimate, scenario: &Scenario) -> Vec<Block> {
    let guest = subject(estimate, scenario);
    let mut blocks = Vec::from_iter(
        convergence_cause(estimate, scenario)
            .filter(|_| *scenario != estimate.main)
            .map(Block::Note),
    );
    if !scenario.helps.is_empty() {
        let effect = effects::settings_warning(&estimate.request.plan());
        blocks.extend(effect.map(|note| Block::Note(note.to_owned())));
        let caption = format!("Changes that each make {guest} converge");
        let rows = scenario.helps.iter().map(change);
        blocks.push(Block::Table(Table::new(caption, ["Change", "Value"], rows)));
    }
    blocks
}

/// The (change, value) table row for a remedy.
fn change(change: &Change) -> Vec<String> {
    let (name, value) = match *change {
        Change::FasterLinks(speed) => ("Use faster links", format!("at least {speed}")),
        Change::LongerDowntime(limit) => {
            ("Raise the downtime limit", format!("to {}", duration(limit)))
        }
        Change::Compression(ratio) => {
            ("Compress memory", format!("at least {}:1", significant(ratio.factor())))
        }
        Change::SlowerGuest(share) => ("Reduce the dirty rate", format!("to {share} of its value")),
        Change::PostCopy { downtime, at_risk } => (
            "Use post-copy",
            format!(
                "{} of downtime; a host or network failure in the next {} loses the VM",
                time(downtime),
                time(at_risk)
            ),
        ),
    };
    vec![name.to_owned(), value]
}
