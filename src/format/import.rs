//! Reads inventory exports and spreadsheets into plans.
//!
//! The readers are in `headroom-import`, which does not depend on the solver. This module adds the
//! one part of a preview that does: the comparison with vCenter's HA slots.

#[path = "../compat/format/import.rs"]
mod compat;

#[doc(hidden)]
pub use self::compat::*;
pub use headroom_import::{
    Choice, Cluster, ClusterKind, ClusterOpened, Content, Controls, DecodedText, Draft, Each, File,
    Gathered, HostsFrom, Input, Kind, Opened, Options, Preview, Progress, ReportedSlots, Row,
    Sheet, Sources, Wanted, decode_text, detect_and_open, detect_and_open_each,
    detect_and_open_text, each_in, each_of, formats_described, gather, gather_telling,
    leaves_rows_out, may_be_titles, open, open_each, own_part, places_read, plans_in,
};

#[doc(hidden)]
pub use headroom_import::{open_with_progress, preview_with_progress};

/// Parses delimited text into rows of cells, following RFC 4180.
pub mod csv {
    pub use headroom_import::csv::read;
}

/// Imports a cluster in Ganeti's text format.
pub mod ganeti {
    pub use headroom_import::ganeti::{looks_like, open};
}

use crate::assess::assess;
use crate::base::problem::Problem;
use crate::model::Plan;
use crate::report::blocks::{Block, Table, TextSection};
use crate::report::rules::figures;
use crate::rules::compare;
use crate::settings::Effort;

/// Shows what an import with these options would give, before anything changes.
pub fn preview(sources: &Sources, options: &Options, current: Option<&Plan>) -> Preview {
    complete(headroom_import::preview(sources, options, current))
}

/// The tables of some files. Their rows are read once, however often the options change.
#[derive(Default)]
pub struct Lists(headroom_import::Lists);

impl Lists {
    /// Keeps the tables without reading their rows yet.
    pub fn of(sources: Sources) -> Lists {
        Lists(headroom_import::Lists::of(sources))
    }

    /// Shows what an import with these options would give.
    pub fn preview(
        &mut self,
        options: &Options,
        current: Option<&Plan>,
        progress: &mut Progress<'_>,
    ) -> Preview {
        complete(self.0.preview(options, current, progress))
    }

    /// Imports the tables as one plan.
    pub fn open(
        &mut self,
        options: &Options,
        current: Option<&Plan>,
        progress: &mut Progress<'_>,
    ) -> Result<Opened, Problem> {
        self.0.open(options, current, progress)
    }

    /// Imports each cluster as a plan of its own.
    pub fn open_each(&mut self, options: &Options) -> Result<Each, Problem> {
        self.0.open_each(options)
    }
}

fn complete(draft: Draft) -> Preview {
    let mut preview = draft.preview;
    if let Some(slots) = draft.slots {
        add_slot_comparison(&mut preview.outcome, &slots);
    }
    preview
        .outcome
        .blocks
        .splice(..0, draft.note.map(Block::Note));
    preview
}

/// Adds vCenter's slots and the result of the same rule on the plan to a preview.
///
/// They differ where vCenter has more information (each VM's overhead) or the plan does (excluded VMs, hosts in
/// maintenance).
#[doc(hidden)]
pub fn add_slot_comparison(outcome: &mut TextSection, reported: &ReportedSlots) {
    let Some(answers) = assess(&reported.plan, Effort::INTERACTIVE).answers else {
        return;
    };
    let compared = compare(&reported.plan, &answers);
    let Some(slots) = compared.iter().find(|one| one.rule.key == "vsphere-slots") else {
        return;
    };
    let ours = match slots.answer.largest {
        Some(level) => format!("failover level {level}"),
        None => "no failover level".to_owned(),
    };
    let table = Table::new(
        "vSphere HA slots according to vCenter and Headroom",
        ["Cluster", "vCenter", "Headroom, same rule"],
        [vec![
            reported.cluster.clone(),
            reported.figures.clone(),
            ours,
        ]],
    );
    let tables = figures(&answers.cluster, slots);
    let details = tables.into_iter().map(Block::Table).collect();
    let blocks = [
        Block::Table(table),
        Block::details("Slot calculation for this plan", details),
    ];
    let position = reported.position.min(outcome.blocks.len());
    outcome.blocks.splice(position..position, blocks);
}
