//! Topics that only the web app has, in addition to those of [`headroom_text::report::advice`].

use headroom_analysis::analysis::Analysis;
use headroom_analysis::analysis::pairs::MAX_HOSTS;
use headroom_text::report::blocks::{Block, TextSection};
use headroom_text::report::operations::compare_methods;
use headroom_text::report::pairs::Matrix;

/// Returns `None` if the topic is unknown or the plan has errors.
pub fn describe_web_topic(analysis: &Analysis, topic: &str) -> Option<TextSection> {
    if topic == "methods" {
        return compare_methods(analysis, false);
    }
    if topic != "pairs" {
        return None;
    }
    if analysis.plan().host_count() > MAX_HOSTS {
        return Some(TextSection::new(
            format!(
                "There are too many pairs of hosts. The matrix is drawn for up to {MAX_HOSTS} hosts."
            ),
            [],
        ));
    }

    let matrix = Matrix::new(analysis.overview()?);
    Some(TextSection { headline: String::new(), blocks: vec![Block::Picture(matrix.drawing())] })
}
