//! Renders a migration estimate as text.

use headroom_migration::estimate::Estimate;
use headroom_text::report::migration::estimate::{describe, summary};

use crate::text::Outline;

/// The content of `headroom estimate`. `details` adds sources and derivations.
pub fn outline(estimate: &Estimate, details: bool) -> Outline {
    let mut outline = Outline::new(details);
    if details {
        outline.text(0, &describe(estimate));
    } else {
        outline.text(0, &summary(estimate));
        outline.blank();
        outline.paragraphs(0, ["Add --details for more."]);
    }
    outline
}

/// Renders an estimate as the text of `headroom estimate`, without wrapping it.
pub fn to_text(estimate: &Estimate) -> String {
    outline(estimate, false).to_string()
}
