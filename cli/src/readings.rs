//! The option `--read-as`.

use headroom::base::code;
use headroom::base::problem::Place;
use headroom::units::{Memory, excerpt};
use headroom::{Plan, Problem};
use headroom_import::{Joined, Meaning, Question, Reading};
use headroom_model::base::words::alternatives;

/// The meanings of the columns and the sheets that an import would leave over.
#[derive(clap::Args, Clone, Default)]
pub struct Readings {
    /// Read a column as count, memory, total or each, or a sheet as vms or hosts, or ignore either; a saved plan remembers it
    #[arg(long, value_name = "NAME=MEANING", value_parser = Reading::parse)]
    read_as: Vec<Reading>,
}

impl Readings {
    /// The readings in order of precedence, so the last option comes first.
    pub fn all(&self) -> impl Iterator<Item = Reading> {
        self.read_as.iter().rev().cloned()
    }

    /// Makes the warnings about open questions name this option, and warns about its unused values.
    pub fn advise(&self, joined: &mut Joined) {
        let Joined { imported, questions, .. } = joined;
        let opened = imported.clusters.iter_mut().flat_map(|entry| &mut entry.opened);
        for problem in opened.flat_map(|opened| &mut opened.problems).chain(&mut imported.problems)
        {
            if let Some(question) = questions.iter().find(|question| question.has_warning(problem))
            {
                problem.action = options_for(question);
            }
        }
        // The only table that may list VMs was not recognized.
        let table = questions.iter().find(|question| question.meanings().contains(&Meaning::Vms));
        for entry in &mut imported.clusters {
            if let (Err(error), Some(table)) = (&mut entry.opened, table)
                && error.code.0 == code::UNREAD_LIST
            {
                error.action = options_for(table);
            }
        }
        let skipped =
            Vec::from_iter(questions.iter().filter(|question| question.is_skipped_table()));
        for opened in imported.clusters.iter_mut().flat_map(|entry| &mut entry.opened) {
            if lacks_hosts(&opened.plan) && !skipped.is_empty() {
                opened.problems.push(skipped_hosts_warning(&skipped));
            }
        }
        for reading in &self.read_as {
            if !questions.iter().any(|question| reading.concerns(question.name())) {
                imported.problems.push(unused_warning(reading));
            }
        }
    }

    /// Leaves one warning about each value that neither of two inputs has used.
    pub fn merge_warnings(&self, first: &mut [&mut Vec<Problem>], second: &mut Vec<Problem>) {
        for warning in self.read_as.iter().map(unused_warning) {
            if second.extract_if(.., |problem| *problem == warning).count() == 0 {
                first
                    .iter_mut()
                    .for_each(|problems| problems.retain(|problem| *problem != warning));
            }
        }
    }
}

fn unused_warning(reading: &Reading) -> Problem {
    let cause = format!(
        "--read-as has no effect on “{}”, because no such column or sheet is left over.",
        reading.name
    );
    Problem::warning(code::IGNORED_COLUMNS, Place::Text, cause, "Check the name.")
}

/// Whether the plan has no hosts, or only the names that its VMs refer to.
pub fn lacks_hosts(plan: &Plan) -> bool {
    plan.hosts.iter().all(|host| host.memory == Memory::ZERO && host.cores == 0)
}

/// Names the skipped tables of an input without hosts.
fn skipped_hosts_warning(tables: &[&Question]) -> Problem {
    let names = Vec::from_iter(tables.iter().map(|table| format!("“{}”", excerpt(table.name()))));
    let cause = format!(
        "No hosts were found, but the skipped table {} may list them.",
        alternatives(&names)
    );
    let options = Vec::from_iter(tables.iter().map(|table| option(table, Meaning::Hosts)));
    Problem::warning(code::NO_HOST, Place::Text, cause, &format!("Add {}.", alternatives(&options)))
}

/// The sentence with each option that settles a question.
fn options_for(question: &Question) -> String {
    let options = question.meanings().iter().map(|meaning| option(question, *meaning));
    format!("Add {}.", alternatives(&Vec::from_iter(options)))
}

fn option(question: &Question, meaning: Meaning) -> String {
    let is_safe = |sign: char| !"\"$`\\!%".contains(sign) && !sign.is_control();
    let name = Some(question.name()).filter(|name| name.chars().all(is_safe)).unwrap_or("NAME");
    let quote = if name.chars().all(|sign| sign.is_ascii_alphanumeric()) { "" } else { "\"" };
    format!("--read-as {quote}{name}={}{quote}", meaning.key())
}
