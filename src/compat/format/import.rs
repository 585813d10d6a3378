//! Former names in `format::import`.

use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;

use super::{Opened, Options, Preview, Progress, Sources, finish_preview};

/// Imports tables and reports progress.
#[deprecated = "use `headroom::format::import::InventoryCache::open`"]
pub fn open_telling(
    sources: &Sources,
    options: &Options,
    current: Option<&Plan>,
    progress: &mut Progress<'_>,
) -> Result<Opened, Problem> {
    super::open_with_progress(sources, options, current, progress)
}

/// Previews an import and reports progress.
#[deprecated = "use `headroom::format::import::InventoryCache::preview`"]
pub fn preview_telling(
    sources: &Sources,
    options: &Options,
    current: Option<&Plan>,
    progress: &mut Progress<'_>,
) -> Preview {
    finish_preview(headroom_import::preview_with_progress(sources, options, current, progress))
}
