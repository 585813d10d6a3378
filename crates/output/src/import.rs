//! Completes an import with the results that need an analysis, which `headroom-import` cannot run.
//!
//! These are the review of an update, and the comparison with vCenter's HA slots in a preview.

use headroom_analysis::analysis::Analysis;
use headroom_assess::assess::checks::SummaryStatus;
use headroom_import::UpdateReview;
use headroom_import::{
    Draft, File, ImportedClusters, Opened, Options, Preview, Progress, ReportedSlots, Sources,
    decode_files,
};
use headroom_model::base::problem::Problem;
use headroom_model::model::{CheckKind, Plan};
use headroom_model::update::Requirement;
use headroom_text::report::blocks::{Block, Table, TextSection};
use headroom_text::report::rules::calculation_tables;

/// Judges an update by the plan's own target.
pub struct OwnTarget;

impl UpdateReview for OwnTarget {
    fn passes(&self, plan: &Plan) -> Vec<Requirement> {
        requirements(plan, None, None)
    }
}

/// Lists whether a plan avoids Not safe, has no serious concern, and meets a job's requirement. The
/// results for its own target precede those for `required` failures. The list is empty for an invalid
/// plan. `accepted` has the checks whose doubts the job accepts, and is `None` without a job.
pub fn requirements(
    plan: &Plan,
    required: Option<u32>,
    accepted: Option<&[CheckKind]>,
) -> Vec<Requirement> {
    let analysis = Analysis::for_plan(plan);
    let Some(assessment) = analysis.overview().map(|overview| overview.assessment()) else {
        return Vec::new();
    };
    let required = required.map(|failures| assessment.summary_with_target(plan, failures));
    let mut results = Vec::new();
    for summary in [assessment.uncounted_summary()].into_iter().chain(required) {
        let meets_job = summary.unmet(accepted.unwrap_or_default()).next().is_none();
        results.extend([
            Requirement { is_met: summary.status != SummaryStatus::NotSafe, is_demanded: true },
            Requirement { is_met: summary.serious_concerns().next().is_none(), is_demanded: true },
            Requirement { is_met: meets_job, is_demanded: accepted.is_some() },
        ]);
    }
    results
}

/// Builds a plan from the tables and the import options.
pub fn open(
    sources: &Sources,
    options: &Options,
    current: Option<&Plan>,
) -> Result<Opened, Problem> {
    headroom_import::open(sources, &options.with_review(OwnTarget), current)
}

/// Like [`open`], but reports progress.
pub fn open_with_progress(
    sources: &Sources,
    options: &Options,
    current: Option<&Plan>,
    progress: &mut Progress<'_>,
) -> Result<Opened, Problem> {
    headroom_import::open_with_progress(sources, &options.with_review(OwnTarget), current, progress)
}

/// Imports each cluster separately. If the input also has plans, each is updated from the cluster that it matches.
///
/// A doubtful update gives the warning E3441 instead, unless [`Options::confirms_update`] is set.
pub fn open_each(sources: &Sources, options: &Options) -> Result<ImportedClusters, Problem> {
    headroom_import::open_each(sources, &options.with_review(OwnTarget))
}

/// Opens each cluster in these files, with the default options.
pub fn open_each_in_files(files: Vec<File>) -> Result<ImportedClusters, Problem> {
    headroom_import::open_each_decoded(
        decode_files(files)?,
        &Options::default().with_review(OwnTarget),
    )
}

/// Previews an import with these options, without changing the current plan.
pub fn preview(sources: &Sources, options: &Options, current: Option<&Plan>) -> Preview {
    finish_preview(headroom_import::preview(sources, options, current))
}

/// Decoded input files with their parsed rows cached, for repeated previews and imports.
#[derive(Default)]
pub struct InventoryCache(headroom_import::InventoryCache);

impl InventoryCache {
    /// Creates an empty cache. Rows are parsed on first use.
    pub fn new(sources: Sources) -> InventoryCache {
        InventoryCache(headroom_import::InventoryCache::new(sources))
    }

    /// Previews an import with these options.
    pub fn preview(
        &mut self,
        options: &Options,
        current: Option<&Plan>,
        progress: &mut Progress<'_>,
    ) -> Preview {
        finish_preview(self.0.preview(options, current, progress))
    }

    /// Imports the tables as one plan.
    pub fn open(
        &mut self,
        options: &Options,
        current: Option<&Plan>,
        progress: &mut Progress<'_>,
    ) -> Result<Opened, Problem> {
        self.0.open(&options.with_review(OwnTarget), current, progress)
    }

    /// Imports each cluster as a plan of its own.
    pub fn open_each(&mut self, options: &Options) -> Result<ImportedClusters, Problem> {
        self.0.open_each(&options.with_review(OwnTarget))
    }
}

/// Adds the slot comparison and the leading note to the importer's draft.
fn finish_preview(draft: Draft) -> Preview {
    let mut preview = draft.preview;
    if let Some(slots) = draft.slots {
        add_slot_comparison(&mut preview.outcome, &slots);
    }
    preview.outcome.blocks.splice(..0, draft.note.map(Block::Note));
    preview
}

/// Adds vCenter's slots and the result of the same rule on the plan to a preview.
///
/// They differ where vCenter has more information (each VM's overhead) or the plan does (excluded VMs, hosts in
/// maintenance).
pub fn add_slot_comparison(outcome: &mut TextSection, reported: &ReportedSlots) {
    let analysis = Analysis::for_plan(&reported.plan).with_brief_extras();
    let (Some(overview), Some(slots)) = (analysis.overview(), analysis.vsphere_slots()) else {
        return;
    };
    let computed_level = match slots.answer.largest {
        Some(level) => format!("failover level {level}"),
        None => "no failover level".to_owned(),
    };
    let table = Table::new(
        "vSphere HA slots according to vCenter and Headroom",
        ["Cluster", "vCenter", "Headroom, same rule"],
        [vec![reported.cluster.clone(), reported.figures.clone(), computed_level]],
    );
    let tables = calculation_tables(&overview.assessment().cluster, &slots);
    let details = tables.into_iter().map(Block::Table).collect();
    let blocks = [Block::Table(table), Block::details("Slot calculation for this plan", details)];
    let position = reported.position.min(outcome.blocks.len());
    outcome.blocks.splice(position..position, blocks);
}
