//! Worker requests that read, preview and import an inventory. The worker caches the tables between
//! steps.
//!
//! The files are in the cache before [`Look`] is sent. A plan, a link or an export with several
//! clusters opens immediately, and other tables produce a preview. [`Choose`] updates the preview
//! with other options, and [`Take`] imports the tables. Each request reports its progress.
//!
//! The plan sent with these requests is the part of the open plan that is the user's own.

mod preview;

use headroom::base::problem::Problem;
use headroom::format::import::{
    Content, File, Gathered, Kind, Opened, Options, Progress, ReportedSlots, add_slot_comparison,
    detect_and_open_text, each_of, gather_telling, own_part, plans_in,
};
use headroom::format::{document, link, plans};
use headroom::report::blocks::TextSection;
use headroom_import::Lists;
use serde::{Deserialize, Serialize};

use self::preview::preview;
pub use self::preview::{Group, Preview};
use super::fleet::Export;
use super::fleet_file::FleetFile;
use super::{Ask, WorkerCache};
use crate::state::open::{Arrived, Refusal};

/// The progress or the result of reading files.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Seen {
    /// This share of the work is done.
    Reading(f64),
    /// A plan, a link, or an error.
    Opened(Box<Arrived>),
    /// A backup of a browser's plans.
    Plans(Vec<String>),
    /// A fleet file.
    Fleet(Export),
    /// Tables with several clusters that raise no question.
    Clusters(Export),
    /// Tables whose import the user must confirm.
    Preview(Box<Preview>),
}

/// Reads the files.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Look {
    /// The column mappings of earlier imports.
    pub remembered: String,
    /// Whether the request's plan contains anything of the user's own.
    pub has_own: bool,
    /// The options of an import that the user wants to revise. They always produce a preview.
    pub form: Option<String>,
}

impl Ask for Look {
    type Answer = Seen;

    fn answer(self, desk: &mut WorkerCache, tell: &mut dyn FnMut(Seen)) -> Seen {
        let own = self.has_own.then(|| desk.plan());
        let mut tell = |part| tell(Seen::Reading(part));
        let (files, done) = desk.tables.read_files(&mut tell);
        let mut tell = |part| tell(done + (1.0 - done) * part);
        let mut progress = Progress::new(&mut tell);
        match plans_in(&files) {
            Some((plans::Kind::Stored, texts)) => return Seen::Plans(texts),
            Some((plans::Kind::Fleet, texts)) => {
                let file = files.iter().filter_map(text_of).find_map(FleetFile::parse);
                // Only the web app lists the clusters. The names in other files may need numbering.
                return Seen::Fleet(match file.filter(|file| !file.clusters.is_empty()) {
                    Some(file) => file.read(document::decode),
                    None => each_of(&texts).into(),
                });
            }
            None => {}
        }
        let is_link = files.iter().filter_map(text_of).any(link::looks_like_link);
        // Parsing a text takes about as long as reading its rows.
        let is_text = |file: &File| matches!(file.content, Content::Bytes(_));
        progress.step_until(if files.iter().any(is_text) { 0.5 } else { 0.05 });
        match gather_telling(files, &mut progress) {
            Ok(Gathered::Sources(sources)) => {
                desk.tables.lists = Lists::of(sources);
                desk.tables.remembered = self.remembered;
                progress.step_until(0.95);
                let form = self.form.as_deref().unwrap_or_default();
                match preview(&mut desk.tables, form, own.as_ref(), &mut progress) {
                    (_, Some(each)) if self.form.is_none() => Seen::Clusters(each.into()),
                    (preview, _) => Seen::Preview(Box::new(preview)),
                }
            }
            Ok(Gathered::Plan(opened)) => Seen::Opened(arrived(Ok(*opened), is_link).into()),
            Err(problem) => Seen::Opened(arrived(Err(problem), is_link).into()),
        }
    }
}

/// Previews the import with the options of a form.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Choose {
    /// The options, as URL-encoded form fields.
    pub form: String,
    /// Whether the request's plan contains anything of the user's own.
    pub has_own: bool,
}

impl Ask for Choose {
    type Answer = Seen;

    fn answer(self, desk: &mut WorkerCache, tell: &mut dyn FnMut(Seen)) -> Seen {
        let own = self.has_own.then(|| desk.plan());
        let mut tell = |part| tell(Seen::Reading(part));
        let progress = &mut Progress::new(&mut tell);
        let (preview, _) = preview(&mut desk.tables, &self.form, own.as_ref(), progress);
        Seen::Preview(Box::new(preview))
    }
}

/// Adds the comparison with vCenter's HA slots to a preview. It needs the solver, which the module
/// that reads inventories does not contain.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct CompareSlots {
    /// The preview without the comparison.
    pub outcome: TextSection,
    /// What vCenter reports.
    pub slots: Box<ReportedSlots>,
}

impl Ask for CompareSlots {
    type Answer = TextSection;

    fn answer(mut self, _: &mut WorkerCache, _: &mut dyn FnMut(TextSection)) -> TextSection {
        add_slot_comparison(&mut self.outcome, &self.slots);
        self.outcome
    }
}

/// Imports the tables as one plan.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Take {
    /// The options, as URL-encoded form fields.
    pub form: String,
    /// Whether the request's plan contains anything of the user's own.
    pub has_own: bool,
}

/// The result of an import.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Taken {
    /// The plan, or why there is none.
    pub arrived: Arrived,
    /// The column mappings to remember.
    pub remembered: String,
}

impl Ask for Take {
    type Answer = Taken;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Taken)) -> Taken {
        let own = self.has_own.then(|| desk.plan());
        let options = desk.tables.options(&self.form);
        let opened =
            desk.tables
                .lists
                .open(&options, own.as_ref(), &mut Progress::new(&mut |_| {}));
        Taken {
            arrived: arrived(opened, false),
            remembered: Options::remembered(&self.form, &desk.tables.remembered),
        }
    }
}

/// Reads spreadsheet rows with column headers, to be added to the request's plan.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ReadRows {
    /// The pasted text.
    pub text: String,
}

impl Ask for ReadRows {
    type Answer = Arrived;

    fn answer(self, desk: &mut WorkerCache, _: &mut dyn FnMut(Arrived)) -> Arrived {
        let present = desk.plan();
        let opened = detect_and_open_text(&self.text, Some(&present));
        // Return only the pasted rows, because the tables already contain the others.
        let rows = opened.map(|opened| Opened {
            plan: own_part(&opened.plan, &[present]).unwrap_or(opened.plan),
            ..opened
        });
        arrived(rows, false)
    }
}

fn text_of(file: &File) -> Option<&str> {
    match &file.content {
        Content::Bytes(bytes) => std::str::from_utf8(bytes).ok(),
        _ => None,
    }
}

/// Converts the result of an import. `is_link` is true if the text looks like a link.
fn arrived(opened: Result<Opened, Problem>, is_link: bool) -> Arrived {
    let is_link = is_link || matches!(&opened, Ok(opened) if opened.kind == Kind::Link);
    match opened {
        Ok(opened) => Arrived::of(opened, is_link),
        Err(problem) => Arrived {
            is_link,
            outcome: Err(Refusal::of(problem)),
            ..Arrived::default()
        },
    }
}
