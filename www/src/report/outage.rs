//! View data for the outage after a failure and for the yearly downtime.

use headroom::Analysis;
use headroom::base::words::vms;
use headroom::outage::availability::{Method, Year};
use headroom::outage::worst;
use headroom::report::advice::describe;
use headroom::report::blocks::{Block, TextSection};
use headroom::report::migration::rounded_time;
use headroom_text::report::failure::problem;
use serde::{Deserialize, Serialize};

use super::migration::ResultCard;

/// The main estimates, and the charts behind them.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct OutageReport {
    pub estimates: Vec<ResultCard>,
    /// The restart timeline and the yearly downtime, each with its title.
    pub sections: Vec<(String, TextSection)>,
}

impl OutageReport {
    /// Builds the report, or returns `None` if the plan has errors.
    pub fn new(analysis: &Analysis) -> Option<OutageReport> {
        let cluster = &analysis.answers()?.cluster;
        let mut estimates = Vec::new();
        let timeline = describe(analysis, "outage")?;
        let mut title = "Host failure".to_owned();
        if let Some(worst) = worst(analysis.timelines())
            && let Some([_, median, last]) = worst.recovery_milestones()
        {
            let name = worst.failed_name(cluster);
            let restarted = vms(worst.restarted().len() as u64);
            let last_explanation = problem(cluster, &worst.result).unwrap_or_else(|| {
                format!("In the worst case, {name} fails and {restarted} must restart.")
            });
            let median_explanation = "Half of the restarted VMs are back by then.".to_owned();
            estimates.push(ResultCard::timed(
                "Last VM to restart",
                &last,
                "down",
                last_explanation,
            ));
            estimates.push(ResultCard::timed(
                "Typical VM",
                &median,
                "down",
                median_explanation,
            ));
            title = format!("Recovery by priority if {name} fails");
        }
        let has_timeline = !estimates.is_empty();
        let mut sections = vec![(
            title,
            collapse_details(
                timeline,
                has_timeline,
                "Times for each host, and assumptions",
            ),
        )];
        let yearly = analysis.year().and_then(yearly_estimate);
        if let Some(year) = describe(analysis, "year") {
            let year = collapse_details(
                year,
                yearly.is_some(),
                "Availability by method, and assumptions",
            );
            sections.push(("Yearly downtime per VM".to_owned(), year));
        }
        estimates.extend(yearly);
        Some(OutageReport {
            estimates,
            sections,
        })
    }
}

/// Estimates the yearly downtime with live migration if that is possible, or else with quick
/// migration.
fn yearly_estimate(year: &Year) -> Option<ResultCard> {
    let methods = [(Method::Live, "live"), (Method::Quick, "quick")];
    methods.into_iter().find_map(|(method, name)| {
        let (_, result) = year.methods.iter().find(|(other, _)| *other == method)?;
        let result = result.as_ref().ok()?;
        let explanation = format!(
            "Includes guest patches and crashes. The hosts cause {} of this with {name} migration.",
            rounded_time(result.cluster.likely)
        );
        Some(ResultCard::timed(
            "Average VM per year",
            &result.downtime(),
            "down",
            explanation,
        ))
    })
}

/// Moves everything but the charts into a collapsed block labeled `summary`. The headline moves
/// there too if an estimate repeats it.
fn collapse_details(section: TextSection, has_estimate: bool, summary: &str) -> TextSection {
    let is_chart = |block: &Block| matches!(block, Block::Picture(_));
    let (mut blocks, mut collapsed): (Vec<_>, Vec<_>) =
        section.blocks.into_iter().partition(is_chart);
    let mut headline = section.headline;
    if has_estimate {
        collapsed.insert(0, Block::Note(std::mem::take(&mut headline)));
    }
    blocks.push(Block::details(summary, collapsed));
    TextSection { headline, blocks }
}
