//! Renders a migration estimate as text.

use crate::format::text::Outline;
use crate::migration::estimate::Estimate;
use crate::report::migration::estimate::describe;

/// The content of `headroom estimate`. `details` adds sources and derivations.
pub fn outline(estimate: &Estimate, details: bool) -> Outline {
    let mut outline = Outline::new(details);
    outline.text(0, &describe(estimate));
    outline.mention_details();
    outline
}

/// Renders an estimate as the text of `headroom estimate`, without wrapping it.
pub fn to_text(estimate: &Estimate) -> String {
    outline(estimate, false).to_string()
}
