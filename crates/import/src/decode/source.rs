//! Detects the type of each input file and decodes it into sheets or a complete plan.

use crate::base::problem::Problem;
use crate::cells::names::Names;
use crate::cells::values::{Decimal, has_no_amount};
use crate::decode::api_responses;
use crate::decode::console;
use crate::decode::csv;
use crate::decode::json;
use crate::decode::json_comments;
use crate::decode::labeled;
use crate::decode::nested;
use crate::decode::paging::Page;
use crate::decode::sheet::{Row, Sheet};
use crate::decode::text;
use crate::headers::header::{Header, Recognised};
use crate::layout::samples;
use crate::layout::transposed;
use crate::progress::Progress;
use crate::report::{Kind, Opened, left_out, refusal};
use crate::units::shown;
use crate::vendors::collected::{self, Collected};
use crate::vendors::is_known;
use crate::vendors::{ganeti, proxmox_config};
use headroom_document::{code, document, limits, link};

/// A file, or something pasted.
#[derive(Debug, Clone)]
pub struct File {
    /// The file's name; empty: the text was pasted.
    pub name: String,
    /// What is in the file.
    pub content: Content,
}

/// What is in a file.
#[derive(Debug, Clone)]
pub enum Content {
    /// Bytes of any kind but a workbook.
    Bytes(Vec<u8>),
    /// The sheets of a workbook.
    Sheets(Vec<Sheet>),
    /// What could not be read: this is why.
    Refused(Problem),
}

impl Content {
    /// In bytes.
    fn size(&self) -> u64 {
        match self {
            Content::Bytes(bytes) => bytes.len() as u64,
            Content::Sheets(_) | Content::Refused(_) => 0,
        }
    }
}

/// What files hold.
#[derive(Debug)]
pub enum Gathered {
    /// A plan document or a link.
    Plan(Box<Opened>),
    /// Tables, or a cluster of Ganeti.
    Sources(Sources),
}

/// Tables of files, not read yet.
#[derive(Debug, Default)]
pub struct Sources {
    pub(crate) sheets: Vec<Source>,
    /// A cluster of Ganeti, which can be opened: the name of its file, and the text.
    pub(crate) ganeti: Option<(String, String)>,
    /// Clusters from collectors and CIBs, each with the name of its file.
    pub(crate) collected: Vec<(String, Collected)>,
    pub(crate) problems: Vec<Problem>,
    /// Files that say that there is more than they hold.
    pub(crate) pages: Vec<Page>,
}

/// A sheet and where it is from.
#[derive(Debug)]
pub(crate) struct Source {
    pub(crate) file: String,
    pub(crate) sheet: Sheet,
    /// What separates the sheet's cells.
    pub(crate) separator: char,
    /// How its numbers are written.
    pub(crate) decimal: Decimal,
    pub(crate) layout: Layout,
}

/// What a sheet was, which says where lists can begin and end in it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Layout {
    /// Lines of text: blank ones are rows.
    Text,
    /// A sheet of a workbook: blank rows are only seen as gaps between the numbers of rows.
    Workbook,
    /// Records with fields, such as objects of JSON: one list.
    Records,
}

impl Source {
    /// File and sheet in words; empty: the only text.
    pub(crate) fn place(&self) -> String {
        /// What interfaces call the list of an answer.
        const AROUND: [&str; 5] = ["data", "result", "results", "items", "value"];
        let is_around = self.layout == Layout::Records
            && !self.file.is_empty()
            && AROUND.contains(&self.sheet.name.as_str());
        let sheet = if is_around {
            ""
        } else {
            self.sheet.name.as_str()
        };
        match (self.file.as_str(), sheet) {
            (file, "") => shown(file),
            ("", sheet) => shown(sheet),
            (file, sheet) => format!("{}, {}", shown(file), shown(sheet)),
        }
    }
}

/// Finds out what files hold. Several may only be tables.
pub fn gather(files: Vec<File>) -> Result<Gathered, Problem> {
    gather_telling(files, &mut Progress::new(&mut |_| {}))
}

/// Finds out what files hold; `progress` hears how far it is.
pub fn gather_telling(files: Vec<File>, progress: &mut Progress<'_>) -> Result<Gathered, Problem> {
    let all: u64 = files.iter().map(|file| file.content.size()).sum();
    if let [only] = files.as_slice()
        && let Content::Bytes(bytes) = &only.content
    {
        return gather_one(&only.name, bytes, &mut |done| progress.at(done, all));
    }
    let mut sources = Sources::default();
    let mut before = 0;
    let mut names = Names::default();
    for mut file in files {
        // Two folders may have files of one name; their clusters go by it.
        if !file.name.is_empty() {
            file.name = names.another(file.name);
        }
        let size = file.content.size();
        let mut tell = |done| progress.at(before + done, all);
        let gathered = match file.content {
            Content::Sheets(sheets) => from_workbook(&file.name, sheets),
            Content::Bytes(bytes) => {
                let gathered = gather_one(&file.name, &bytes, &mut tell);
                match gathered.map_err(|problem| of_file(&file.name, problem)) {
                    Ok(gathered) => gathered,
                    // What a tool writes beside its lists need not be known.
                    Err(problem) if is_other_json(&bytes, &problem) => {
                        sources.problems.push(left_out(problem));
                        continue;
                    }
                    Err(problem) => return Err(problem),
                }
            }
            Content::Refused(problem) => return Err(problem),
        };
        before += size;
        match gathered {
            Gathered::Sources(more) => sources.take(more)?,
            Gathered::Plan(_) => return Err(plan_among_others(&file.name)),
        }
    }
    sources.check_size()?;
    Ok(Gathered::Sources(sources))
}

/// What is wrong with one of several files.
fn of_file(name: &str, problem: Problem) -> Problem {
    let cause = match name {
        "" => problem.cause,
        name => format!("{}: {}", shown(name), problem.cause),
    };
    Problem { cause, ..problem }
}

/// Whether a file is sound JSON that is about nothing known.
fn is_other_json(bytes: &[u8], problem: &Problem) -> bool {
    let is_unknown = [code::UNKNOWN_KIND, code::FOREIGN_JSON].contains(&problem.code.0);
    is_unknown && serde_json::from_slice::<serde::de::IgnoredAny>(bytes).is_ok()
}

impl Sources {
    fn take(&mut self, more: Sources) -> Result<(), Problem> {
        self.sheets.extend(more.sheets);
        self.problems.extend(more.problems);
        self.pages.extend(more.pages);
        self.collected.extend(more.collected);
        if self.ganeti.is_some() && more.ganeti.is_some() {
            return Err(two_ganeti_clusters());
        }
        self.ganeti = self.ganeti.take().or(more.ganeti);
        Ok(())
    }

    fn check_size(&self) -> Result<(), Problem> {
        let size: usize = self.sheets.iter().map(|source| source.sheet.size()).sum();
        if size > limits::SHEETS_BYTES {
            Err(crate::too_large(limits::SHEETS_BYTES))
        } else {
            Ok(())
        }
    }
}

fn from_workbook(file: &str, sheets: Vec<Sheet>) -> Gathered {
    let sources = sheets.into_iter().map(|sheet| Source {
        file: file.to_owned(),
        sheet: samples::by_server(transposed::upright(sheet)),
        separator: ',',
        decimal: Decimal::Point,
        layout: Layout::Workbook,
    });
    Gathered::Sources(Sources {
        sheets: sources.collect(),
        ..Sources::default()
    })
}

fn gather_one(name: &str, bytes: &[u8], tell: &mut dyn FnMut(u64)) -> Result<Gathered, Problem> {
    if bytes.len() > limits::IMPORT_BYTES {
        return Err(crate::too_large(limits::IMPORT_BYTES));
    }
    if let Some(what) = crate::known_binary(bytes) {
        return Err(crate::unknown_kind(what));
    }
    let decoded = text::decode_text(bytes)?;
    let mut gathered = gather_text(name, &decoded.text, tell)?;
    if let Some(problem) = decoded.problem {
        match &mut gathered {
            Gathered::Plan(opened) => opened.problems.insert(0, problem),
            Gathered::Sources(sources) => sources.problems.insert(0, problem),
        }
    }
    Ok(gathered)
}

/// Detects and decodes the content of a text. `tell` receives the number of bytes read of a long table.
pub(crate) fn gather_text(
    name: &str,
    text: &str,
    tell: &mut dyn FnMut(u64),
) -> Result<Gathered, Problem> {
    let text = text::without_fence(text.trim_start_matches('\u{feff}'));
    let trimmed = text.trim();
    if let Some(sheet) = proxmox_config::read_empty(name, text) {
        return Ok(tables(name, vec![sheet], ',', Layout::Records));
    }
    if trimmed.is_empty() {
        return Err(refusal(
            code::EMPTY,
            "The input is empty.".to_owned(),
            "Open a file that has content, or paste a link or a table.",
        ));
    }
    if text.len() > limits::IMPORT_BYTES {
        return Err(crate::too_large(limits::IMPORT_BYTES));
    }
    if collected::detect(text) {
        let clusters = collected::read(text)?.into_iter();
        return Ok(Gathered::Sources(Sources {
            collected: clusters.map(|cluster| (name.to_owned(), cluster)).collect(),
            ..Sources::default()
        }));
    }
    if proxmox_config::detect(text) {
        let sheet = proxmox_config::read(text)?;
        return Ok(tables(name, vec![sheet], ',', Layout::Records));
    }
    if trimmed.starts_with(['/', '#'])
        && let Some(problem) = json_comments::refusal(text)
    {
        return Err(problem);
    }
    if let Some(drawn) = console::from_wiki(text) {
        return gather_text(name, &drawn, tell);
    }
    if let Some(joined) = nested::of_lines(trimmed).or_else(|| api_responses::rows(trimmed)) {
        return gather_json(name, &joined);
    }
    if trimmed.starts_with(['{', '[']) {
        // `[My plan](https://…)` is Markdown, and `[InternetShortcut]` a file of Windows.
        return gather_json(name, text).or_else(|problem| {
            let is_section = text::is_section(trimmed);
            gather_link(name, text, tell).map_err(|_| {
                if is_section {
                    crate::unknown_kind("an INI-style configuration file")
                } else {
                    json_comments::refusal(text).unwrap_or(problem)
                }
            })
        });
    }
    if link::looks_like_link(text) {
        return gather_link(name, text, tell);
    }
    if ganeti::looks_like(text) {
        return ganeti::open(text).map(|_| {
            Gathered::Sources(Sources {
                ganeti: Some((name.to_owned(), text.to_owned())),
                ..Sources::default()
            })
        });
    }
    // YAML is labelled lines, too, but with objects in objects.
    let starts = ["apiVersion:", "+--", "Cluster information"];
    if starts.iter().any(|start| trimmed.starts_with(start))
        && let Some(problem) = console::advice(text)
    {
        return Err(problem);
    }
    if let Some(sheets) = labeled::sheets(name, text)? {
        return Ok(tables(name, sheets, ',', Layout::Records));
    }
    if let Some(sheet) = console::drawn(text) {
        return Ok(tables(name, vec![sheet], ',', Layout::Text));
    }
    gather_list(name, text, tell)
}

/// The plan or the inventory in a link.
fn gather_link(name: &str, text: &str, tell: &mut dyn FnMut(u64)) -> Result<Gathered, Problem> {
    let Some(inventory) = link::inventory::decode(text) else {
        return plan(link::decode(text), Kind::Link);
    };
    let inventory = inventory?;
    // A link within a link would have no end.
    let is_link = std::str::from_utf8(&inventory).is_ok_and(link::looks_like_link);
    if is_link {
        Err(crate::unknown_kind("a link within a link"))
    } else {
        gather_one(name, &inventory, tell)
    }
}

/// A plan document, or tables of another tool.
fn gather_json(name: &str, text: &str) -> Result<Gathered, Problem> {
    let is_object = text.trim_start().starts_with('{');
    if is_object && document::names_its_format(text) {
        return plan(document::decode(text), Kind::Document);
    }
    let found = match json::tables(text) {
        Ok(found) => found,
        // What a document lacks, its own reader says best.
        Err(problem) if is_object && problem.code.0 == code::UNKNOWN_KIND => {
            json::Tables::default()
        }
        Err(problem) => return Err(problem),
    };
    let header = |sheet: &Sheet| sheet.rows().next().map(|row| Header::new(&row));
    let is_known = |sheet: &Sheet| header(sheet).is_some_and(|header| is_known(&header));
    // Nobody else knows what the columns of a list are: that can be said in the preview.
    let has_columns = |sheet: &Sheet| header(sheet).is_some_and(|header| header.title_count() > 1);
    let page = Page::of(name, &found);
    let mut sheets = found.lists;
    sheets.retain(has_columns);
    sheets.extend(found.objects.into_iter().filter(is_known));
    if !sheets.is_empty() {
        if let Some(key) = document::doubled::doubled_key(text) {
            return Err(stands_twice(&key));
        }
        let mut found = tables(name, sheets, ',', Layout::Records);
        if let Gathered::Sources(sources) = &mut found {
            sources.pages.extend(page);
        }
        return Ok(found);
    }
    if is_object {
        plan(document::decode(text), Kind::Document)
    } else {
        Err(crate::unknown_kind("a JSON list"))
    }
}

/// The error for a duplicate key, whose value is ambiguous.
fn stands_twice(key: &str) -> Problem {
    refusal(
        code::UNKNOWN_KIND,
        format!(
            "The inventory cannot be read, because the key {} occurs more than once in one \
             object.",
            shown(key)
        ),
        "Remove the duplicate key.",
    )
}

/// A separated text, or a link within a message.
fn gather_list(name: &str, text: &str, tell: &mut dyn FnMut(u64)) -> Result<Gathered, Problem> {
    // A header is read by itself: what is too wide is not of an unknown kind.
    let first = csv::lines(text).find(|line| !line.trim().is_empty());
    if let Some(Err(problem)) = first.map(csv::read)
        && problem.code.0 == code::TOO_MANY_ROWS
    {
        return Err(problem);
    }
    let header = list_header(text);
    if header.is_none()
        && let Ok(found) = gather_link(name, text, tell)
    {
        return Ok(found);
    }
    if header.is_none()
        && let Some(listed) = console::advice(text)
    {
        return Err(listed);
    }
    let unknown = || crate::unknown_kind(crate::kind_of_text(text.trim()));
    let Some(first) = first else {
        return Err(unknown());
    };
    if header.is_none() && line_header(first).is_none_or(|header| header.raw().count() < 2) {
        return Err(unknown());
    }
    let separator = csv::separator(header.unwrap_or(first));
    let mut after_quote = None;
    match csv::read_noting(text, separator, tell, &mut after_quote) {
        Ok(mut sheet) => {
            if header.is_none() {
                add_titles(&mut sheet);
            }
            let mut found = tables(name, vec![sheet], separator, Layout::Text);
            if let Gathered::Sources(sources) = &mut found {
                sources.problems.extend(after_quote);
            }
            Ok(found)
        }
        Err(problem) if header.is_some() => Err(problem),
        Err(_) => Err(unknown()),
    }
}

/// Adds generic headers to a table whose first row is data.
fn add_titles(sheet: &mut Sheet) {
    let is_blank = |row: &Row<'_>| row.cells().all(|cell| cell.trim().is_empty());
    let first = sheet.rows().find(|row| !is_blank(row));
    let Some(first) = first.filter(|first| !has_no_amount(first)) else {
        return;
    };
    let (line, cells) = (first.line(), first.cells().count());
    (1..=cells).for_each(|number| sheet.push(&format!("Column {number}")));
    sheet.end_row(line);
    sheet.last_row_first();
}

/// The first line that is the header of a list: the first one, or below a caption.
fn list_header(text: &str) -> Option<&str> {
    const MAX_ABOVE: usize = 20;
    let lines = csv::lines(text).filter(|line| !line.trim().is_empty());
    let mut lines = lines.take(MAX_ABOVE).enumerate();
    let found = lines.find(|(above, line)| {
        let header = line_header(line).filter(may_be_list);
        // A word by itself, in a message for instance, is no header.
        header.is_some_and(|header| *above == 0 || header.title_count() > 1)
    });
    found.map(|(_, line)| line)
}

fn line_header(line: &str) -> Option<Header> {
    let (sheet, _) = csv::read(line).ok()?;
    Some(Header::new(&sheet.rows().next()?))
}

fn may_be_list(header: &Header) -> bool {
    is_known(header) || header.recognised() == Recognised::Ambiguous
}

fn tables(name: &str, sheets: Vec<Sheet>, separator: char, layout: Layout) -> Gathered {
    let sources = sheets.into_iter().map(|sheet| Source {
        file: name.to_owned(),
        decimal: match layout {
            Layout::Text => Decimal::of(separator, &sheet),
            _ => Decimal::Point,
        },
        sheet: match layout {
            Layout::Records => sheet,
            _ => samples::by_server(transposed::upright(sheet)),
        },
        separator,
        layout,
    });
    Gathered::Sources(Sources {
        sheets: sources.collect(),
        ..Sources::default()
    })
}

fn plan(plan: Result<crate::model::Plan, Problem>, kind: Kind) -> Result<Gathered, Problem> {
    plan.map(|plan| {
        Gathered::Plan(Box::new(Opened {
            plan,
            problems: Vec::new(),
            kind,
        }))
    })
}

fn two_ganeti_clusters() -> Problem {
    refusal(
        code::UNKNOWN_KIND,
        "Two of the files are separate Ganeti clusters.".to_owned(),
        "Import them one at a time.",
    )
}

fn plan_among_others(name: &str) -> Problem {
    refusal(
        code::UNKNOWN_KIND,
        format!(
            "{} is a complete plan and cannot be combined with other files.",
            shown(name)
        ),
        "Open it separately.",
    )
}
