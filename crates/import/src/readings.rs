//! The columns and tables about which an import asks, and the user's answers.
//!
//! A *reading* gives a meaning to the column or the table with some name. A plan remembers the
//! readings that its import has used, and its updates apply them again.

use headroom_model::base::problem::Problem;
use headroom_model::model::Plan;
use headroom_model::model::extras::READ_AS;

use crate::headers::meaning::Meaning;

/// The prefix of the form field for a reading. The name follows it.
pub const READING_FIELD: &str = "read-as-";

/// A meaning for the columns, the sheet or the tables with a name.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reading {
    /// A header or the name of a sheet. A table that shares its sheet goes by its first header.
    pub name: String,
    /// How it is read.
    pub meaning: Meaning,
}

impl Reading {
    /// Parses `NAME=MEANING`.
    pub fn parse(text: &str) -> Result<Reading, String> {
        let (name, key) = text.rsplit_once('=').unwrap_or_default();
        let meaning = Meaning::from_key(key).filter(|_| !name.trim().is_empty());
        meaning.map(|meaning| Reading { name: name.trim().to_owned(), meaning }).ok_or_else(|| {
            format!(
                "Enter a column or a sheet and its meaning, such as Amount=count. The meanings are {}.",
                headroom_model::base::words::list(Meaning::keys(), usize::MAX)
            )
        })
    }

    /// The readings that a plan remembers.
    pub fn of_plan(plan: &Plan) -> impl Iterator<Item = Reading> {
        let texts = plan.extras().values(READ_AS).unwrap_or_default();
        texts.iter().filter_map(|text| Reading::parse(text).ok())
    }

    /// The reading as a URL-encoded form field, which ends with `&`.
    pub fn form_field(&self) -> String {
        let name =
            percent_encoding::utf8_percent_encode(&self.name, percent_encoding::NON_ALPHANUMERIC);
        format!("{READING_FIELD}{name}={}&", self.meaning.key())
    }

    /// Whether it is about this name, regardless of case and spaces.
    pub fn concerns(&self, name: &str) -> bool {
        let letters = |text: &str| {
            Vec::from_iter(text.chars().filter(|c| !c.is_whitespace()).flat_map(char::to_lowercase))
        };
        letters(&self.name) == letters(name)
    }
}

/// What an import would leave over.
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
}

/// A column or a table that needs a reading, or has one.
#[derive(Debug, Clone, PartialEq)]
pub struct Question {
    pub(crate) name: String,
    pub(crate) subject: Subject,
    pub(crate) answer: Option<Meaning>,
    /// The warnings that stand for it while it has no answer.
    pub(crate) warnings: Vec<Problem>,
}

impl Question {
    /// The name for its reading.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The meanings that settle it.
    pub fn meanings(&self) -> &'static [Meaning] {
        match self.subject {
            Subject::Count => &[Meaning::Count, Meaning::Ignore],
            Subject::Memory => &[Meaning::Memory, Meaning::Ignore],
            Subject::Total => &[Meaning::Total, Meaning::Each],
            Subject::Table => &[Meaning::Vms, Meaning::Hosts, Meaning::Ignore],
            Subject::Rows | Subject::Remark => &[Meaning::Ignore],
        }
    }

    /// Whether it is about a table that is left out until it has a reading.
    pub fn is_skipped_table(&self) -> bool {
        self.subject == Subject::Table && self.answer.is_none()
    }

    /// Whether a warning of the import is about this question.
    pub fn has_warning(&self, problem: &Problem) -> bool {
        self.warnings.iter().any(|warning| warning.cause == problem.cause)
    }
}

/// The questions of an import, each once and in the order of their names.
#[derive(Debug, Clone, Default)]
pub(crate) struct Questions(pub(crate) Vec<Question>);

impl Questions {
    /// Records a question that has an answer.
    pub(crate) fn settle(&mut self, name: &str, subject: Subject, answer: Meaning) {
        self.entry(name, subject).answer = Some(answer);
    }

    /// Records an open question.
    pub(crate) fn open(&mut self, name: &str, subject: Subject, warning: Problem) {
        self.entry(name, subject).warnings.push(warning);
    }

    fn entry(&mut self, name: &str, subject: Subject) -> &mut Question {
        let position = self.0.binary_search_by(|question| question.name.as_str().cmp(name));
        let position = position.unwrap_or_else(|position| {
            let name = name.to_owned();
            self.0.insert(position, Question { name, subject, answer: None, warnings: Vec::new() });
            position
        });
        &mut self.0[position]
    }

    /// Makes a plan remember the answers.
    pub(crate) fn store(&self, plan: &mut Plan) {
        let text =
            |question: &Question| Some(format!("{}={}", question.name, question.answer?.key()));
        plan.edit_extras().set_values(READ_AS, &Vec::from_iter(self.0.iter().filter_map(text)));
    }
}

/// The name of a column for its reading. One without a header goes by its number.
pub(crate) fn column_name(header: &str, index: usize) -> String {
    match header.trim() {
        "" => format!("Column {}", index + 1),
        header => Vec::from_iter(header.split_whitespace()).join(" "),
    }
}
