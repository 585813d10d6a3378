//! Former names in `format::import`.

use super::{Opened, Options, Preview, Progress, Sources, complete};
use crate::base::problem::Problem;
use crate::model::Plan;

/// Imports tables and reports progress.
#[deprecated = "use `headroom::format::import::Lists::open`"]
pub fn open_telling(
    sources: &Sources,
    options: &Options,
    current: Option<&Plan>,
    progress: &mut Progress<'_>,
) -> Result<Opened, Problem> {
    headroom_import::open_with_progress(sources, options, current, progress)
}

/// Previews an import and reports progress.
#[deprecated = "use `headroom::format::import::Lists::preview`"]
pub fn preview_telling(
    sources: &Sources,
    options: &Options,
    current: Option<&Plan>,
    progress: &mut Progress<'_>,
) -> Preview {
    complete(headroom_import::preview_with_progress(
        sources, options, current, progress,
    ))
}
