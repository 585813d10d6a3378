//! Renders an analysis as text, for terminals and logs.
//!
//! [`outline()`] selects the content, as headings, paragraphs and tables with their tones. The
//! [`Display`](std::fmt::Display) of an [`Outline`] aligns the tables but wraps and colors nothing.
//! The CLI lays out the same outline for the width of its terminal.

mod choices;
mod details;
mod load;
mod outline;
mod overview;
mod plain;
mod printable;
mod sections;

pub use outline::{Item, Outline};
pub use printable::{is_unprintable, printable};

use headroom_analysis::analysis::Analysis;
use headroom_model::base::problem::{Problem, Severity};
use headroom_text::report::blocks::TextSection;
use headroom_text::report::brief::{AdviceName, Brief};
use headroom_text::report::summary;

use crate::report::Options;

/// The text of an analysis. See [`outline()`] for its content.
pub fn from_analysis(analysis: &Analysis, options: &Options, details: bool) -> String {
    outline(analysis, options, None, details).to_string()
}

/// The content of `headroom assess`.
///
/// By default it is an overview that fits one screen. If `options` selects sections, or `platforms`
/// is an analysis for the platform comparison, only the status precedes those sections. `details`
/// includes everything in full. If the plan cannot be assessed, the outline lists the hosts that
/// its VMs need, or is empty.
pub fn outline(
    analysis: &Analysis,
    options: &Options,
    platforms: Option<&Analysis>,
    details: bool,
) -> Outline {
    let mut outline = Outline::new(details);
    let Some(overview) = analysis.overview() else {
        if let Some(section) = summary::hosts_needed(analysis) {
            outline.section(&section);
        }
        return outline;
    };
    let mut selected = sections::selected(analysis, overview.assessment(), options, details);
    if let Some(analysis) = platforms {
        sections::platforms(&mut selected, analysis);
    }
    let is_overview = !details && selected.items().is_empty();
    outline.heading(&overview::heading(analysis.plan(), is_overview));
    if is_overview {
        overview::add(&mut outline, overview);
        return outline;
    }
    let overview = if details { overview.with_exact_count() } else { overview };
    let summary = overview.summary();
    overview::status(&mut outline, &summary, &summary.headline);
    if details {
        details::add(&mut outline, overview, &summary);
    }
    if !selected.items().is_empty() {
        outline.append(selected);
        outline.mention_details();
    }
    outline
}

/// The start of the overview in [`outline()`], if its choices are yet to be searched for.
pub fn verdict_before_choices(analysis: &Analysis) -> Option<Outline> {
    let (overview, mut outline) = (analysis.overview()?, Outline::new(false));
    overview.has_choices().then(|| {
        outline.heading(&overview::heading(analysis.plan(), true));
        let brief = Brief::without_larger_headroom(overview, AdviceName::Option);
        overview::verdict(&mut outline, overview, &brief);
        outline
    })
}

/// The section that compares the plan on every platform. `details` adds what differs on each.
pub fn platforms(analysis: &Analysis, details: bool) -> String {
    let mut outline = Outline::new(details);
    sections::platforms(&mut outline, analysis);
    outline.to_string()
}

/// A problem as one line, with its severity, code, cause and fix.
pub fn problem(problem: &Problem) -> String {
    let severity = match problem.severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
    };
    format!("{severity} {}\n", printable(&problem.to_string()))
}

/// The lines of a section, with all its details.
pub fn section_lines(text: TextSection) -> Vec<String> {
    let mut outline = Outline::new(true);
    outline.text(0, &text);
    outline.to_string().lines().map(str::to_owned).collect()
}
