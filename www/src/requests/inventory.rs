//! Worker requests that read, preview and import an inventory. The worker caches the tables between
//! steps.
//!
//! The files are in the cache before [`ReadFiles`] is sent. A plan, a link or an export with
//! several clusters opens immediately, and other tables produce a preview. [`UpdatePreview`]
//! rebuilds the preview with other options, and [`ImportPlan`] imports the tables. The first two
//! report their progress.
//!
//! The plan sent with these requests is the *user plan*, which is the open plan without any
//! unchanged example data.

mod preview;

use headroom_document::{link, plans};
use headroom_import::{
    Content, DecodedInput, File, InventoryCache, Joined, Kind, Opened, Options, Progress, Reading,
    ReportedSlots, Sources, decode_files, decode_files_with_progress, join, open, open_decoded,
    plans_in, without_example_data,
};
use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_output::import::add_slot_comparison;
use headroom_text::report::blocks::TextSection;
use serde::{Deserialize, Serialize};

use self::preview::preview;
pub use self::preview::{ImportPreview, InputGroup};
use super::backup_file::Backup;
use super::fleet::Export;
use super::open::{OpenError, OpenResult};
use super::tables::ImportCache;
use super::{WorkerCache, WorkerRequest};
use headroom_model::update::{Match, Stated};

/// The progress or the result of reading files.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum ImportProgress {
    /// This share of the work is done.
    Reading(f64),
    /// A plan, a link, or an error.
    Opened(Box<OpenResult>),
    /// Backups of a browser's plans.
    Backup(Result<Vec<Backup>, OpenError>),
    /// A fleet file.
    Fleet(Export),
    /// Tables with several clusters that need no input from the user.
    Clusters(Export),
    /// A list of the VMs of the user's plan.
    Update(Box<PlanImport>),
    /// Tables whose import the user must confirm.
    Preview(Box<ImportPreview>),
}

/// Reads the files.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ReadFiles {
    /// The column mappings of earlier imports.
    pub saved_mappings: String,
    /// Whether a user plan was sent with the request.
    pub has_user_plan: bool,
    /// The options of an import that the user wants to revise. They always produce a preview.
    pub form: Option<String>,
}

impl WorkerRequest for ReadFiles {
    type Response = ImportProgress;

    fn handle(
        self,
        cache: &mut WorkerCache,
        emit: &mut dyn FnMut(ImportProgress),
    ) -> ImportProgress {
        let user_plan = self.has_user_plan.then(|| cache.plan());
        let mut emit = |fraction| emit(ImportProgress::Reading(fraction));
        let (files, done) = cache.tables.take_files(&mut emit);
        // Scale the remaining progress to the range that unpacking has left.
        let mut emit = |fraction| emit(done + (1.0 - done) * fraction);
        let mut progress = Progress::new(&mut emit);
        let backups = files.chunks(1).map(|file| match plans_in(file)? {
            (plans::Kind::Stored, text) => Some(Backup::parse(&text)),
            (plans::Kind::Fleet, _) => None,
        });
        if let Some(backups) = Option::from_iter(backups).filter(|_| !files.is_empty()) {
            return ImportProgress::Backup(backups);
        }
        let is_link = files.iter().filter_map(text_of).any(link::looks_like_link);
        // Parsing a text takes about as long as reading its rows.
        let is_text = |file: &File| matches!(file.content, Content::Bytes(_));
        progress.step_until(if files.iter().any(is_text) { 0.5 } else { 0.05 });
        match decode_files_with_progress(files, &mut progress) {
            Ok(DecodedInput::Sources(sources)) if !sources.stored().clusters.is_empty() => {
                open_with_plans(&sources, &Options::from_form(&self.saved_mappings))
            }
            Ok(DecodedInput::Sources(sources)) => {
                cache.tables.parsed = InventoryCache::new(sources);
                cache.tables.saved_mappings = self.saved_mappings;
                progress.step_until(0.95);
                let form = self.form.as_deref().unwrap_or_default();
                match preview(&mut cache.tables, form, user_plan.as_ref(), &mut progress) {
                    (_, Some(clusters)) if self.form.is_none() => {
                        ImportProgress::Clusters(clusters)
                    }
                    (preview, _) => {
                        let plan = user_plan.filter(|_| self.form.is_none());
                        match plan
                            .and_then(|plan| import_known_vms(&mut cache.tables, &preview, &plan))
                        {
                            Some(import) => ImportProgress::Update(Box::new(import)),
                            None => ImportProgress::Preview(Box::new(preview)),
                        }
                    }
                }
            }
            Ok(DecodedInput::Plan(opened)) => {
                ImportProgress::Opened(convert_result(Ok(*opened), is_link).into())
            }
            Err(problem) => ImportProgress::Opened(convert_result(Err(problem), is_link).into()),
        }
    }
}

/// Opens an input that has plans. An inventory among its files updates them.
fn open_with_plans(sources: &Sources, options: &Options) -> ImportProgress {
    let stored = Export::from(sources.stored().clone());
    let is_fleet = |joined: &Joined| {
        joined.imported.clusters.len() > 1 || !joined.report.is_empty() || !sources.has_inventory()
    };
    let Some(joined) = join(sources, options).ok().filter(is_fleet) else {
        return ImportProgress::Opened(convert_result(open(sources, options, None), false).into());
    };
    let mut export = Export { report: joined.report, ..joined.imported.into() };
    for (member, origin) in export.members.iter_mut().zip(joined.origins) {
        if let Some(stored) = origin.stored.map(|position| &stored.members[position]) {
            member.warnings.extend_from_slice(&stored.warnings);
            member.is_edited = stored.is_edited;
        }
    }
    export.warnings.extend(stored.warnings);
    ImportProgress::Fleet(export)
}

/// Imports a list of VMs at once if it certainly updates the user's plan, and leaves no question
/// about its columns. The Update view then serves as its preview.
fn import_known_vms(
    tables: &mut ImportCache,
    preview: &ImportPreview,
    plan: &Plan,
) -> Option<PlanImport> {
    if plan.vms.is_empty()
        || !preview.can_import
        || preview.separate_clusters.is_some()
        || preview.has_guessed_mapping()
    {
        return None;
    }
    let (opened, stated) = tables.parsed.open_for_update(&tables.options(""), Some(plan)).ok()?;
    let is_update =
        stated.has_vms && !stated.has_hosts && Match::new(plan, &opened.plan, &stated).is_certain();
    let saved_mappings = tables.saved_mappings.clone();
    is_update.then(|| PlanImport {
        result: convert_result(Ok(opened), false),
        stated,
        saved_mappings,
    })
}

/// Previews the import with the options of a form.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct UpdatePreview {
    /// The options, as URL-encoded form fields.
    pub form: String,
    /// Whether a user plan was sent with the request.
    pub has_user_plan: bool,
}

impl WorkerRequest for UpdatePreview {
    type Response = ImportProgress;

    fn handle(
        self,
        cache: &mut WorkerCache,
        emit: &mut dyn FnMut(ImportProgress),
    ) -> ImportProgress {
        let user_plan = self.has_user_plan.then(|| cache.plan());
        let mut emit = |fraction| emit(ImportProgress::Reading(fraction));
        let progress = &mut Progress::new(&mut emit);
        let (preview, _) = preview(&mut cache.tables, &self.form, user_plan.as_ref(), progress);
        ImportProgress::Preview(Box::new(preview))
    }
}

/// Adds the comparison with vCenter's HA slots to a preview. It needs the solver, which the module
/// that reads inventories does not contain.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct CompareSlots {
    /// The preview without the comparison.
    pub outcome: TextSection,
    /// The slot values reported by vCenter.
    pub slots: Box<ReportedSlots>,
}

impl WorkerRequest for CompareSlots {
    type Response = TextSection;

    fn handle(mut self, _: &mut WorkerCache, _: &mut dyn FnMut(TextSection)) -> TextSection {
        add_slot_comparison(&mut self.outcome, &self.slots);
        self.outcome
    }
}

/// Imports the tables as one plan.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ImportPlan {
    /// The options, as URL-encoded form fields.
    pub form: String,
    /// Whether a user plan was sent with the request.
    pub has_user_plan: bool,
}

/// The result of an import.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct PlanImport {
    /// The plan, or why there is none.
    pub result: OpenResult,
    /// What the inventory states.
    pub stated: Stated,
    /// The column mappings to remember.
    pub saved_mappings: String,
}

impl WorkerRequest for ImportPlan {
    type Response = PlanImport;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(PlanImport)) -> PlanImport {
        let user_plan = self.has_user_plan.then(|| cache.plan());
        let options = cache.tables.options(&self.form);
        let (opened, stated) =
            match cache.tables.parsed.open_for_update(&options, user_plan.as_ref()) {
                Ok((opened, stated)) => (Ok(opened), stated),
                Err(problem) => (Err(problem), Stated::default()),
            };
        PlanImport {
            stated,
            result: convert_result(opened, false),
            saved_mappings: Options::merge_mappings(&self.form, &cache.tables.saved_mappings),
        }
    }
}

/// Reads the files as the one cluster whose hosts a sizing uses.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ReadHosts {
    /// The column mappings of earlier imports.
    pub saved_mappings: String,
}

impl WorkerRequest for ReadHosts {
    type Response = OpenResult;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(OpenResult)) -> OpenResult {
        let (files, _) = cache.tables.take_files(&mut |_| {});
        let options = Options::from_form(&self.saved_mappings);
        let mut opened = decode_files(files).and_then(|input| match input {
            DecodedInput::Plan(opened) => Ok(*opened),
            DecodedInput::Sources(sources) => open(&sources, &options, None),
        });
        match &mut opened {
            // The sizing selects the platform.
            Ok(opened) => {
                opened.problems.retain(|problem| problem.code.0 != code::ASSUMED_PLATFORM)
            }
            Err(problem) if problem.code.0 == code::SEVERAL_CLUSTERS => {
                "Import the file, and select “Of a cluster”.".clone_into(&mut problem.action);
            }
            Err(_) => {}
        }
        convert_result(opened, false)
    }
}

/// Reads spreadsheet rows with column headers, to be added to the request's plan.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ReadRows {
    /// The pasted text.
    pub text: String,
    /// Whether it was pasted among the VMs or among the hosts. That decides what it lists, if its
    /// headers do not.
    pub is_among_vms: bool,
}

impl ReadRows {
    fn open(&self, current: &Plan) -> Result<Opened, Problem> {
        let open = |options: &Options| {
            let content = Content::Bytes(self.text.clone().into_bytes());
            let decoded = decode_files(vec![File { name: String::new(), content }])?;
            open_decoded(decoded, options, Some(current))
        };
        open(&Options::default().with_other_hosts(self.is_among_vms)).or_else(|problem| {
            let is_open = [code::AMBIGUOUS_TABLE, code::UNKNOWN_KIND].contains(&problem.code.0);
            if self.is_among_vms || !is_open {
                return Err(problem);
            }
            let header = self.text.split(['\t', ',', ';']).next().unwrap_or_default();
            let reading = Reading::parse(&format!("{}=hosts", header.trim_matches('"')));
            open(&Options::default().with_readings(reading))
        })
    }
}

impl WorkerRequest for ReadRows {
    type Response = OpenResult;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(OpenResult)) -> OpenResult {
        let current = cache.plan();
        let opened = self.open(&current);
        // Return only the pasted rows, because the tables already contain the others.
        let rows = opened.map(|opened| Opened {
            plan: without_example_data(&opened.plan, &[current]).unwrap_or(opened.plan),
            ..opened
        });
        convert_result(rows, false)
    }
}

fn text_of(file: &File) -> Option<&str> {
    match &file.content {
        Content::Bytes(bytes) => std::str::from_utf8(bytes).ok(),
        _ => None,
    }
}

/// Converts the result of an import. `is_link` is true if the text looks like a link.
fn convert_result(opened: Result<Opened, Problem>, is_link: bool) -> OpenResult {
    let is_link = is_link || matches!(&opened, Ok(opened) if opened.kind == Kind::Link);
    match opened {
        Ok(opened) => OpenResult::from_opened(opened, is_link),
        Err(problem) => OpenResult {
            is_link,
            outcome: Err(OpenError::from_problem(problem)),
            ..OpenResult::default()
        },
    }
}
