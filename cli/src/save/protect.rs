//! Decides whether saving would destroy something that the user cannot make again.

use std::path::{Path, PathBuf};

use headroom_document::document;
use headroom_document::plans::{self, FleetFile, Kind};
use headroom_import::{DecodedInput, Options, decode_files, decode_text};
use headroom_model::base::code;
use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::update::{KeptSettings, find_matches, lost_settings};

use super::write::is_same_file;
use crate::answer::Message;
use crate::output_files::{Content, SavedPlans};
use crate::{input, wildcards};

/// The content of an existing file.
enum Existing {
    /// A plan file, a link or a fleet file, with the inputs of its client report.
    Plans(Vec<Plan>, Vec<(String, String)>),
    /// Other data that Headroom recognizes, described by a noun phrase.
    Data(&'static str),
    /// Anything else.
    Unknown,
}

/// What saving would destroy.
enum Loss {
    /// These settings of the same cluster.
    Settings(String),
    /// The whole file, described by the predicate of a sentence about it.
    File(String),
}

/// Fails if replacing the file at `path` with `content` would lose data.
pub(super) fn check(path: &Path, content: &Content, inputs: &[PathBuf]) -> Result<(), Message> {
    let Some(bytes) = path.is_file().then(|| input::read_bytes(path).ok()) else { return Ok(()) };
    let is_input = wildcards::expand(inputs).iter().any(|input| is_same_file(input, path));
    let loss = match bytes {
        Some(bytes) if bytes == content.text().as_bytes() => None,
        Some(bytes) => loss(bytes, content, is_input),
        None => Some(Loss::File("cannot be read".to_owned())),
    };
    let Some(loss) = loss else { return Ok(()) };
    let action = match loss {
        Loss::Settings(_) if !is_input => {
            "To update it, name it as an input too. To replace it, add --force."
        }
        _ => "Choose another file, or add --force to replace it.",
    };
    let loss = match loss {
        Loss::Settings(settings) => format!("has settings that the result lacks: {settings}"),
        Loss::File(predicate) => predicate,
    };
    Err(Message::error(format!("Nothing was saved, because “{}” {loss}. {action}", path.display())))
}

fn loss(bytes: Vec<u8>, content: &Content, is_input: bool) -> Option<Loss> {
    if !is_input && is_version_of(&bytes, content) {
        return None;
    }
    match (classify(bytes), content) {
        (Existing::Plans(plans, report), Content::Plans(saved)) => {
            let loses_report = !report.is_empty() && !saved.reports.contains(&report);
            lost_plans(&plans, saved)
                .or_else(|| loses_report.then(|| Loss::Settings("a client report".to_owned())))
        }
        _ if is_input => Some(Loss::File("is an input".to_owned())),
        (Existing::Plans(..), _) => Some(Loss::File("is a plan".to_owned())),
        (Existing::Data(noun), _) => Some(Loss::File(format!("is {noun}"))),
        (Existing::Unknown, _) => None,
    }
}

/// Whether `bytes` are the same kind of output as `content`, from another run.
fn is_version_of(bytes: &[u8], content: &Content) -> bool {
    const CSV_COLUMNS: usize = 3;
    match content {
        // The other columns of a CSV file depend on the options and on the release.
        Content::Report(_) | Content::Export(_) if content.text().starts_with('\u{feff}') => {
            let header = bytes.split(|byte| b"\r\n".contains(byte)).next().unwrap_or_default();
            let has =
                |name: &str| header.split(|byte| *byte == b',').any(|old| old == name.as_bytes());
            let columns = content.text().lines().take(1).flat_map(|line| line.split(','));
            let count =
                if matches!(content, Content::Report(_)) { CSV_COLUMNS } else { usize::MAX };
            columns.take(count).all(has)
        }
        _ => signature(content).is_some_and(|start| bytes.starts_with(start.as_bytes())),
    }
}

/// The start of a file, if every file that has the same start is a version of it.
fn signature(content: &Content) -> Option<&str> {
    const MARKDOWN_TITLE: &str = "# Headroom: ";
    let text = content.text();
    let lines =
        |count: usize| text.match_indices('\n').nth(count - 1).map(|(end, _)| &text[..=end]);
    match content {
        Content::Plans(_) => None,
        Content::Script(_) | Content::Export(_) => text.lines().next(),
        // The first line of JSON or XML is also that of plans and inventories.
        Content::Report(_) if text.starts_with(['{', '[', '<']) => {
            lines(2).filter(|start| start.contains("\"format\""))
        }
        Content::Report(_) if text.starts_with(MARKDOWN_TITLE) => Some(MARKDOWN_TITLE),
        Content::Report(_) => lines(1).filter(|line| *line != "\n"),
    }
}

/// Describes the first of the `old` plans that `saved` does not continue.
fn lost_plans(old: &[Plan], saved: &SavedPlans) -> Option<Loss> {
    let mut unclaimed: Vec<_> = saved.plans.iter().map(|(plan, stated)| (plan, stated)).collect();
    let mut replaced = Vec::new();
    for plan in old.iter().filter(|plan| !saved.predecessors.contains(plan)) {
        match unclaimed.iter().position(|(new, _)| *new == plan) {
            Some(position) => drop(unclaimed.remove(position)),
            None => replaced.push(plan),
        }
    }
    let matches = find_matches(&replaced, &unclaimed, false);
    for (position, plan) in replaced.iter().enumerate() {
        let successor = matches.iter().position(|found| {
            found.is_some_and(|(matched, evidence)| matched == position && evidence.is_certain())
        });
        let redesign =
            || unclaimed.iter().position(|(new, _)| saved.is_design && new.name == plan.name);
        let Some((new, stated)) = successor.or_else(redesign).map(|input| unclaimed[input]) else {
            let name =
                if plan.has_own_name() { format!(" ({})", plan.name) } else { String::new() };
            return Some(Loss::File(format!("has the plan of another cluster{name}")));
        };
        let lost = KeptSettings::list(&lost_settings(plan, new, stated));
        if !lost.is_empty() {
            return Some(Loss::Settings(lost));
        }
    }
    None
}

fn classify(bytes: Vec<u8>) -> Existing {
    const UNREADABLE_PLAN: Existing = Existing::Data("a plan that this release cannot read");
    let text = decode_text(&bytes).map(|decoded| decoded.text).unwrap_or_default();
    if let Some(fleet) = FleetFile::parse(&text) {
        let plans: Result<_, _> = fleet.plans.iter().map(|text| document::decode(text)).collect();
        return plans.map_or(UNREADABLE_PLAN, |plans| Existing::Plans(plans, fleet.report));
    }
    if let Some((Kind::Stored, _)) = plans::decode(&text) {
        return Existing::Data("a backup of the web app");
    }
    let Ok(content) = input::unpack(bytes) else {
        return Existing::Data("a workbook or an archive");
    };
    match decode_files(vec![headroom_import::File { name: String::new(), content }]) {
        Ok(DecodedInput::Plan(opened)) if opened.kind != headroom_import::Kind::Ganeti => {
            Existing::Plans(vec![opened.plan], Vec::new())
        }
        Ok(DecodedInput::Sources(sources)) if !sources.stored().clusters.is_empty() => {
            let stored = sources.stored().clone();
            let plans = stored.clusters.into_iter().filter_map(|cluster| cluster.plan.ok());
            Existing::Plans(plans.collect(), stored.report)
        }
        Ok(decoded) => match headroom_import::open_each_decoded(decoded, &Options::default()) {
            Err(problem) if is_unrecognized(&problem) && !is_table(&text) => Existing::Unknown,
            Err(_) if is_text_report(&text) => Existing::Unknown,
            _ => Existing::Data("an inventory"),
        },
        Err(_) if text.contains("\"headroom-plan\"") || text.contains("\"headroom-fleet\"") => {
            UNREADABLE_PLAN
        }
        Err(problem) if is_unrecognized(&problem) && !is_table(&text) => Existing::Unknown,
        Err(_) => Existing::Data("a plan or an inventory that cannot be opened"),
    }
}

fn is_unrecognized(problem: &Problem) -> bool {
    [code::EMPTY, code::UNKNOWN_KIND, code::FOREIGN_JSON].contains(&problem.code.0)
}

/// Whether a text has rows and columns. It may be an inventory whose columns need a mapping.
fn is_table(text: &str) -> bool {
    let mut rows = text.lines().take(2).filter(|line| line.contains([',', ';', '\t']));
    !text.starts_with(['{', '[']) && rows.nth(1).is_some() && !is_text_report(text)
}

/// Whether a text opens with sentences, and has no delimited rows. The aligned tables of such a
/// report can look like an inventory that lacks columns.
fn is_text_report(text: &str) -> bool {
    let mut paragraph =
        text.lines().take_while(|line| !line.is_empty() && !line.trim().contains("  "));
    paragraph.any(|line| line.contains(' ') && line.ends_with('.'))
        && !text.lines().any(is_delimited)
}

/// Whether a line has a separator that divides neither clauses nor thousands.
fn is_delimited(line: &str) -> bool {
    let opens_cell =
        |part: &str| part.starts_with(|next: char| next != ' ' && !next.is_ascii_digit());
    line.contains(['\t', '|']) || line.split([',', ';']).skip(1).any(opens_cell)
}
