//! Caches the inventory while the user changes options in the preview.
//!
//! Few options affect how rows are parsed, so the rows are parsed again only when one of those changes.

use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::update::Stated;

use crate::assemble::current_plan::assemble_for;
use crate::assemble::current_plan::assemble_into;
use crate::assemble::per_cluster::{ImportedClusters, assemble_each};
use crate::input::Sources;
use crate::inventory::Inventory;
use crate::join::{join, only_cluster};
use crate::options::{Options, ParseOptions};
use crate::preview::draft::{Draft, preview_inventory};
use crate::progress::Progress;
use crate::readings::Question;
use crate::report::Opened;

/// Decoded input files, and the inventory that was last parsed from them.
#[derive(Default)]
pub struct InventoryCache {
    sources: Sources,
    cached: Option<(ParseOptions, Inventory)>,
}

impl InventoryCache {
    /// Creates an empty cache. Rows are parsed on first use.
    pub fn new(sources: Sources) -> InventoryCache {
        InventoryCache { sources, cached: None }
    }

    /// Previews an import with these options.
    pub fn preview(
        &mut self,
        options: &Options,
        current: Option<&Plan>,
        progress: &mut Progress<'_>,
    ) -> Draft {
        preview_inventory(self.inventory(&options.remembering(current), progress), options, current)
    }

    /// Imports a plan with these options.
    pub fn open(
        &mut self,
        options: &Options,
        current: Option<&Plan>,
        progress: &mut Progress<'_>,
    ) -> Result<Opened, Problem> {
        if self.sources.has_plans() {
            return only_cluster(self.open_each(options)?, options);
        }
        assemble_into(self.inventory(&options.remembering(current), progress), options, current)
    }

    /// Imports the inventory's own plan with what it states, so that the caller can choose the plan to update.
    pub fn open_for_update(
        &mut self,
        options: &Options,
        current: Option<&Plan>,
    ) -> Result<(Opened, Stated), Problem> {
        assemble_for(
            self.inventory(&options.remembering(current), &mut Progress::new(&mut |_| {})),
            options,
            current,
        )
    }

    /// Imports each cluster as a separate plan, and empties the cache.
    pub fn open_each(&mut self, options: &Options) -> Result<ImportedClusters, Problem> {
        if self.sources.has_plans() {
            return Ok(join(&self.sources, options)?.imported);
        }
        Ok(self.open_each_for_update(options)?.0)
    }

    /// Like [`Self::open_for_update`], for each cluster. It empties the cache.
    pub fn open_each_for_update(
        &mut self,
        options: &Options,
    ) -> Result<(ImportedClusters, Vec<Stated>), Problem> {
        self.inventory(options, &mut Progress::new(&mut |_| {}));
        let (_, inventory) = self.cached.take().unwrap_or_default();
        assemble_each(inventory, options)
    }

    /// The questions of the last preview.
    pub fn questions(&self) -> &[Question] {
        self.cached.as_ref().map_or(&[], |(_, inventory)| &inventory.questions.0)
    }

    fn inventory(&mut self, options: &Options, progress: &mut Progress<'_>) -> &Inventory {
        let parse_options = options.parse_options();
        let cached =
            self.cached.take().filter(|(cached_options, _)| *cached_options == parse_options);
        let cached = cached.unwrap_or_else(|| {
            let inventory = Inventory::from_sources(&self.sources, options, progress);
            (parse_options, inventory)
        });
        &self.cached.insert(cached).1
    }
}
