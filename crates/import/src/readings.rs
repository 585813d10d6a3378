//! The columns and tables about which an import asks, and the user's answers.
//!
//! A *reading* gives a meaning to the column or the table with some name. A plan remembers the
//! readings that its import has used, and its updates apply them again.
//!
//! Invariant: a remembered answer settles only the question that it was given for. One column can
//! raise several, so the later kinds of questions are stored with a topic, as in “Notes (hosts)”.

use headroom_model::base::form_text::{is_special_in_option, reading_option};
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::words::alternatives;
use headroom_model::model::Plan;
use headroom_model::units::excerpt;

use crate::decode::sheet::Row;
use crate::headers::header_row::HeaderRow;
use crate::headers::meaning::Meaning;
use crate::layout::split::Table;

/// The prefix of the form field for a reading. The name follows it.
pub const READING_FIELD: &str = "read-as-";

/// A meaning for the columns, the sheet or the tables with a name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Reading {
    /// A header or the name of a sheet. A table that shares its sheet goes by its first header.
    pub name: String,
    /// How it is read.
    pub meaning: Meaning,
    /// Whether it answers one question, and not all about that name.
    pub(crate) is_exact: bool,
}

impl Reading {
    /// Parses `NAME=MEANING`.
    pub fn parse(text: &str) -> Result<Reading, String> {
        let (name, key) = text.rsplit_once('=').unwrap_or_default();
        let meaning = Meaning::from_key(key).filter(|_| !name.trim().is_empty());
        let reading = |meaning| Reading { name: name.trim().to_owned(), meaning, is_exact: false };
        meaning.map(reading).ok_or_else(|| {
            format!(
                "Enter a column or a sheet and its meaning, such as Amount=count. The meanings are {}.",
                headroom_model::base::words::list(Meaning::keys(), usize::MAX)
            )
        })
    }

    /// The readings that a plan remembers.
    pub fn of_plan(plan: &Plan) -> impl Iterator<Item = Reading> {
        let texts = &plan.read_as;
        let labels = [
            (&plan.policy.required_labels, Meaning::Rule),
            (&plan.policy.ignored_labels, Meaning::Ignore),
        ];
        let labels = labels.into_iter().flat_map(|(names, meaning)| {
            names.iter().map(move |name| Reading {
                name: Subject::Label.key(name),
                meaning,
                is_exact: true,
            })
        });
        texts.iter().filter_map(|text| Reading::parse_exact(text)).chain(labels)
    }

    /// Answers whether a label of a plan limits where VMs run, if this reading is about one. Returns whether it is.
    pub fn answer_label(&self, plan: &mut Plan) -> bool {
        let is_about = |name: &&str| self.answers(name, Subject::Label);
        let name = plan.label_names().into_iter().find(is_about).map(str::to_owned);
        name.inspect(|name| plan.answer_label(name, self.meaning == Meaning::Rule)).is_some()
    }

    /// Whether it answers a question about the column or the table with this name.
    pub(crate) fn answers(&self, name: &str, subject: Subject) -> bool {
        self.concerns(&subject.key(name))
            || !self.is_exact && subject.meanings().contains(&self.meaning) && self.concerns(name)
    }

    /// Parses the answer to one question.
    pub(crate) fn parse_exact(text: &str) -> Option<Reading> {
        Some(Reading { is_exact: true, ..Reading::parse(text).ok()? })
    }

    /// The reading as a URL-encoded form field, which ends with `&`.
    pub fn form_field(&self) -> String {
        let name =
            percent_encoding::utf8_percent_encode(&self.name, percent_encoding::NON_ALPHANUMERIC);
        format!("{READING_FIELD}{name}={}&", self.meaning.key())
    }

    /// Whether it is about this name, regardless of case and spaces. “?” stands for a character
    /// that a shell would interpret.
    pub fn concerns(&self, name: &str) -> bool {
        fn letters(text: &str) -> impl Iterator<Item = char> {
            text.chars().filter(|c| !c.is_whitespace()).flat_map(char::to_lowercase)
        }
        let mut others = letters(name).enumerate();
        let is_same = |own| {
            let other = others.next();
            other.is_some_and(|(at, other)| {
                own == other || own == '?' && is_special_in_option(at, other)
            })
        };
        letters(&self.name).all(is_same) && others.next().is_none()
    }
}

/// The CLI's option for a reading.
pub(crate) fn option(name: &str, meaning: Meaning) -> String {
    reading_option(name, meaning.key())
}

/// What an import asks about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Subject {
    /// A column that may have counts.
    Count,
    /// A column that may have the memory.
    Memory,
    /// A total that does not divide evenly.
    Total,
    /// A column whose text may state a count.
    Remark,
    /// A table that may list machines.
    Table,
    /// Rows that may describe machines, but have no header.
    Rows,
    /// The only table, which is read as hosts but may list VMs.
    Kind,
    /// A column that may name the VMs of a role.
    Members,
    /// A column that may show that some hosts run no VMs of the cluster.
    Hosts,
    /// A column that may divide the hosts into clusters.
    Clusters,
    /// A column that may restrict where VMs run.
    Rules,
    /// A table that may do so.
    RuleTable,
    /// A column that may mark disks as local.
    LocalDisks,
    /// An optional column whose cells do not fit its header.
    Values,
    /// A column that is as exact as the one that is read, and has other values.
    Rival,
    /// A column that may have a part of a host's memory.
    Reserve,
    /// A column whose cores may be those of one CPU or of the host.
    Cores,
    /// A column whose numbers have two readings.
    Numbers,
    /// A column that hosts and VMs share. The plan keeps it as a label, and remembers the answer itself.
    Label,
    /// A column with GPUs that may not be counted like those of the hosts.
    Gpus,
    /// A column that may change the result, but that no setting can hold.
    Unusable,
    /// A row that may be a total.
    Host,
    /// A file of an archive that is not read.
    File,
}

impl Subject {
    /// The name under which the answer about a column or a table is stored.
    pub(crate) fn key(self, name: &str) -> String {
        let topic = match self {
            Subject::Members => "names",
            Subject::Hosts => "hosts",
            Subject::Clusters => "clusters",
            Subject::Rules | Subject::RuleTable => "rules",
            Subject::LocalDisks => "disks",
            Subject::Values => "values",
            Subject::Numbers => "numbers",
            Subject::Label => "label",
            Subject::Gpus => "GPUs",
            Subject::Unusable => "unused",
            Subject::Host => "row",
            Subject::File => "file",
            _ => return name.to_owned(),
        };
        format!("{name} ({topic})")
    }

    /// The column or the table with this name, for the middle of a sentence.
    pub(crate) fn phrase(self, name: &str) -> String {
        let noun = match self {
            Subject::Table | Subject::Kind | Subject::RuleTable => "table",
            Subject::Rows => "rows in",
            Subject::Host => "row",
            Subject::File => "file",
            _ => "column",
        };
        format!("the {noun} “{}”", excerpt(name))
    }

    fn meanings(self) -> &'static [Meaning] {
        match self {
            Subject::Count => &[Meaning::Count, Meaning::Ignore],
            Subject::Memory => &[Meaning::Memory, Meaning::Ignore],
            Subject::Total => &[Meaning::Total, Meaning::Each],
            Subject::Table => &[Meaning::Vms, Meaning::Hosts, Meaning::Ignore],
            Subject::Kind => &[Meaning::Vms, Meaning::Hosts],
            Subject::Rival => &[Meaning::Use, Meaning::Ignore],
            Subject::Reserve => &[Meaning::Reserve, Meaning::Usable, Meaning::Ignore],
            Subject::Cores => &[Meaning::PerHost, Meaning::PerSocket],
            Subject::Numbers => &[Meaning::Thousands, Meaning::Decimals],
            Subject::Label => &[Meaning::Rule, Meaning::Ignore],
            Subject::Gpus => &[Meaning::Gpus, Meaning::Ignore],
            Subject::Host => &[Meaning::Hosts],
            _ => &[Meaning::Ignore],
        }
    }

    /// The label of an answer in the preview.
    pub(crate) fn label(self, meaning: Meaning) -> &'static str {
        match self {
            Subject::Kind if meaning == Meaning::Vms => "Its rows describe VMs",
            Subject::Kind => "Its rows describe hosts",
            Subject::Members => "Ignore the column: each row is one VM",
            Subject::Hosts => "Ignore the column: these are ordinary hosts of the cluster",
            Subject::Clusters => "Ignore the column: the hosts form one cluster",
            Subject::Host => "It is a host",
            Subject::File => "Ignore the file: it lists no hosts or VMs",
            Subject::Label | Subject::Gpus if meaning != Meaning::Ignore => meaning.label(),
            Subject::Rules | Subject::Label | Subject::Gpus => {
                "Ignore the column: it does not limit where VMs run"
            }
            Subject::RuleTable => "Ignore the table: it does not limit where VMs run",
            Subject::LocalDisks => "Ignore the column: every host can reach the VMs' disks",
            Subject::Values => "Ignore the cells that are not recognized",
            _ => meaning.label(),
        }
    }
}

/// A reason to ask about a column or a table.
#[derive(Debug, Clone)]
pub(crate) struct Inquiry {
    pub(crate) name: String,
    pub(crate) subject: Subject,
    pub(crate) code: u16,
    /// The finding, with the file and an example.
    pub(crate) cause: String,
    /// How to correct the input if no reading is right. It may be empty.
    pub(crate) correction: &'static str,
}

impl Inquiry {
    fn warning(&self) -> Problem {
        let it = self.subject.phrase(&self.name);
        let answer = match self.subject {
            Subject::Count => format!("read {it} as the count, or ignore it"),
            Subject::Memory => format!("read {it} as the memory, or ignore it"),
            Subject::Total => format!("read {it} as a total, or as the size of each machine"),
            Subject::Table => format!("read {it} as VMs or hosts, or ignore it"),
            Subject::Rival => format!("use {it}, or ignore it"),
            Subject::Reserve => {
                format!("read {it} as a reserve or as the usable memory, or ignore it")
            }
            Subject::Cores => format!("read the cores in {it} per host or per socket"),
            Subject::Numbers => format!("read {it} with thousands or with decimals"),
            Subject::Gpus => format!("count {it} like the GPUs of the hosts, or ignore it"),
            Subject::Host => format!("confirm that {it} is a host"),
            _ => format!("ignore {it}"),
        };
        Problem::warning(
            self.code,
            Place::Text,
            self.cause.clone(),
            &action(self.correction, &answer),
        )
    }
}

fn action(correction: &str, answer: &str) -> String {
    match correction {
        "" => format!("{}.", headroom_model::base::words::capitalized(answer)),
        correction => format!("{correction} Otherwise, {answer}."),
    }
}

/// The place of a column, for the last sentence of a finding.
///
/// Each such sentence starts with “See”, by which an update recognizes a finding that was resolved without it.
pub(crate) struct ColumnPlace {
    pub(crate) name: String,
    /// The file and the sheet; empty if they have no name.
    pub(crate) location: String,
}

impl ColumnPlace {
    pub(crate) fn new(location: String, header: &HeaderRow, index: usize) -> ColumnPlace {
        let name = column_name(header.raw().nth(index).unwrap_or_default(), index);
        ColumnPlace { name, location }
    }

    /// For a finding that quotes a cell.
    pub(crate) fn see_column(&self) -> String {
        self.see(format!("See the column “{}”", excerpt(&self.name)))
    }

    /// For a finding that names the column.
    pub(crate) fn see_cell(&self, cell: &str) -> String {
        self.see(format!("See, for example, the cell “{}”", excerpt(cell.trim())))
    }

    /// For a finding that does neither.
    pub(crate) fn see_both(&self, cell: &str) -> String {
        self.see(format!("See “{}” in the column “{}”", excerpt(cell.trim()), excerpt(&self.name)))
    }

    fn see(&self, start: String) -> String {
        match self.location.as_str() {
            "" => format!("{start}."),
            location => format!("{start} in {location}."),
        }
    }
}

/// The last sentence of a finding about a table, with one of its rows.
pub(crate) fn see_row(row: &Row<'_>) -> String {
    let cells = Vec::from_iter(row.cells().map(str::trim).filter(|cell| !cell.is_empty()));
    format!("See, for example, the row “{}”.", excerpt(&cells.join(", ")))
}

impl Table<'_> {
    /// The place of the column with this index.
    pub(crate) fn place(&self, index: usize) -> ColumnPlace {
        ColumnPlace::new(self.source.location(), &self.header, index)
    }

    /// The name for a reading of the table, which is that of its sheet if it is alone there.
    pub(crate) fn reading_name(&self, is_alone: bool) -> String {
        match &self.source.sheet.name {
            sheet if is_alone && !sheet.is_empty() => sheet.clone(),
            _ => column_name(self.first_header(), 0),
        }
    }
}

/// A column or a table that needs a reading, or has one.
#[derive(Debug, Clone, PartialEq)]
pub struct Question {
    pub(crate) name: String,
    /// See [`Subject::key`].
    pub(crate) key: String,
    pub(crate) subject: Subject,
    pub(crate) answer: Option<Meaning>,
    /// The warnings that stand for it while it has no answer, each with its correction.
    warnings: Vec<(Problem, &'static str)>,
}

impl Question {
    /// The name for its reading.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The name of its input in the preview's form.
    pub fn field(&self) -> String {
        format!("{READING_FIELD}{}", self.key)
    }

    /// The meanings that settle it.
    pub fn meanings(&self) -> &'static [Meaning] {
        self.subject.meanings()
    }

    /// Whether a reading is about it.
    pub fn is_answered_by(&self, reading: &Reading) -> bool {
        reading.concerns(&self.name) || reading.concerns(&self.key)
    }

    /// Whether it is about a table that is left out until it has a reading.
    pub fn is_skipped_table(&self) -> bool {
        self.subject == Subject::Table && self.answer.is_none()
    }

    /// Whether it is about a table that counts as hosts until it has a reading.
    pub fn assumes_hosts(&self) -> bool {
        self.subject == Subject::Kind && self.answer.is_none()
    }

    /// The CLI's option that gives it this meaning.
    pub fn option(&self, meaning: Meaning) -> String {
        option(&self.name, meaning)
    }

    /// The sentence with each option that settles it, after a correction that may be empty.
    pub fn options(&self, correction: &str) -> String {
        let options = Vec::from_iter(self.meanings().iter().map(|meaning| self.option(*meaning)));
        action(correction, &format!("add {}", alternatives(&options)))
    }

    /// If a warning of the import is about this question, how to correct the input instead of
    /// answering. That may be empty.
    pub fn correction_for(&self, problem: &Problem) -> Option<&'static str> {
        // The finding about some VMs also has their names.
        let is_same = |warning: &Problem| {
            warning.action == problem.action && problem.cause.contains(&warning.cause)
        };
        self.warnings
            .iter()
            .find(|(warning, _)| is_same(warning))
            .map(|(_, correction)| *correction)
    }
}

/// The questions of an import, each once and in the order of their keys.
#[derive(Debug, Clone, Default)]
pub(crate) struct Questions(pub(crate) Vec<Question>);

impl Questions {
    /// Records a question that has an answer.
    pub(crate) fn settle(&mut self, name: &str, subject: Subject, answer: Meaning) {
        self.entry(name, subject).answer = Some(answer);
    }

    /// Records an open question, and returns its warning.
    pub(crate) fn open(&mut self, inquiry: &Inquiry) -> Problem {
        let warning = inquiry.warning();
        let question = self.entry(&inquiry.name, inquiry.subject);
        question.warnings.push((warning.clone(), inquiry.correction));
        warning
    }

    /// Records a question that may stay open without a warning.
    pub(crate) fn offer(&mut self, name: &str, subject: Subject) {
        self.entry(name, subject);
    }

    /// Drops the questions about something that no longer applies.
    pub(crate) fn withdraw(&mut self, subject: Subject) {
        self.0.retain(|question| question.subject != subject);
    }

    fn entry(&mut self, name: &str, subject: Subject) -> &mut Question {
        let key = subject.key(name);
        let position = self.0.binary_search_by(|question| question.key.cmp(&key));
        let position = position.unwrap_or_else(|position| {
            let (name, warnings) = (name.to_owned(), Vec::new());
            self.0.insert(position, Question { name, key, subject, answer: None, warnings });
            position
        });
        &mut self.0[position]
    }

    /// Makes a plan remember the answers.
    pub(crate) fn store(&self, plan: &mut Plan) {
        let text =
            |question: &Question| Some(format!("{}={}", question.key, question.answer?.key()));
        let questions = self.0.iter().filter(|question| question.subject != Subject::Label);
        plan.read_as = questions.filter_map(text).collect();
    }
}

/// The name of a column for its reading. One without a header goes by its number.
pub(crate) fn column_name(header: &str, index: usize) -> String {
    match header.trim() {
        "" => format!("Column {}", index + 1),
        header => Vec::from_iter(header.split_whitespace()).join(" "),
    }
}
