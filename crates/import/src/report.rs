//! The result of an import, and helpers for its messages.

use std::fmt;

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem, Severity};
use headroom_model::model::Plan;
use serde::Serialize;

/// A plan opened from a text.
#[derive(Debug, Clone, PartialEq)]
pub struct Opened {
    /// The plan.
    pub plan: Plan,
    /// Warnings about assumptions and skipped data, in input order.
    pub problems: Vec<Problem>,
    /// The detected type of input.
    pub kind: Kind,
}

/// What a text was.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[cfg_attr(feature = "schema", schemars(rename = "OpenedKind"))]
#[serde(rename_all = "camelCase")]
pub enum Kind {
    /// A link to a plan.
    Link,
    /// A plan document.
    Document,
    /// A cluster in Ganeti's text format.
    Ganeti,
    /// A list of hosts; the VMs are those of the plan before.
    HostList,
    /// A list of VMs; the hosts are those of the plan before.
    VmList,
    /// A list of hosts and a list of VMs.
    HostAndVmLists,
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Kind::Link => "a link to a plan",
            Kind::Document => "a plan document",
            Kind::Ganeti => "a Ganeti cluster",
            Kind::HostList => "a list of hosts",
            Kind::VmList => "a list of VMs",
            Kind::HostAndVmLists => "a list of hosts and a list of VMs",
        })
    }
}

/// An error that rejects the whole input.
pub(crate) fn refusal(code: u16, cause: String, action: &str) -> Problem {
    Problem::error(code, Place::Text, cause, action)
}

/// Downgrades an error to a warning, for data that is skipped while the rest is imported.
pub(crate) fn into_warning(problem: Problem) -> Problem {
    Problem { severity: Severity::Warning, ..problem }
}

/// Adds to an error that the encoding was guessed, which may be its cause.
pub(crate) fn with_encoding(error: Problem, guess: &Problem) -> Problem {
    let cause = format!("{} {}", error.cause, guess.cause);
    Problem {
        cause,
        action: format!("{} If that does not help, save the file as UTF-8.", error.action),
        ..error
    }
}

/// The maximum number of names in one message.
const MAX_SHOWN: usize = 5;

/// Lists the first few names and counts the rest, as in "a, b, c, d, e and 3 more".
pub(crate) fn list_names(names: &[&str]) -> String {
    first_few(names.iter().map(|name| headroom_model::units::excerpt(name)))
}

/// Like [`list_names`], for texts that are already formatted for display.
pub(crate) fn first_few(texts: impl ExactSizeIterator<Item = String>) -> String {
    let total = texts.len();
    let shown: Vec<String> = texts.take(MAX_SHOWN).collect();
    match total - shown.len() {
        0 => shown.join(", "),
        more => format!("{} and {more} more", shown.join(", ")),
    }
}

pub(crate) fn unknown_table_error(location: &str) -> Problem {
    match location {
        "" => unknown_format_error("a table without host or VM columns that include memory"),
        location => unknown_format_error(&format!(
            "a table without host or VM columns that include memory ({location})"
        )),
    }
}

pub(crate) fn unknown_format_error(description: &str) -> Problem {
    refusal(
        code::UNKNOWN_KIND,
        format!("This looks like {description}."),
        "Open a plan file or link, an RVTools export, the output of a collection script, or a \
         workbook or CSV file with a header such as “VM, vCPUs, Memory (GiB), Host”.",
    )
}

pub(crate) fn too_large_error(limit: usize) -> Problem {
    refusal(
        code::TOO_LARGE,
        format!("The input exceeds the limit of {limit} bytes ({} MiB).", limit >> 20),
        "Import one cluster at a time.",
    )
}
