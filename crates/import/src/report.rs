//! What does an import hand back, and how many of its problems does it list?

use std::fmt;

use serde::Serialize;

use crate::base::problem::{Place, Problem, Severity};
use crate::base::words::counted;
use crate::model::Plan;
use headroom_document::{code, limits};

/// A plan opened from a text.
#[derive(Debug, Clone, PartialEq)]
pub struct Opened {
    /// The plan.
    pub plan: Plan,
    /// What was assumed or left out, in the order of the text.
    pub problems: Vec<Problem>,
    /// What the text was.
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

/// Problems of an import, as many as a reader can use.
#[derive(Debug, Clone, Default)]
pub(super) struct Problems {
    listed: Vec<Problem>,
    unlisted: usize,
    /// The problem for which nothing is answered, whatever else could be read.
    refusal: Option<Problem>,
}

impl Problems {
    pub(super) fn warn(&mut self, code: u16, place: Place, cause: String, action: &str) {
        self.push(Problem::warning(code, place, cause, action));
    }

    /// A warning about the text as a whole.
    pub(super) fn say(&mut self, code: u16, cause: String, action: &str) {
        self.warn(code, Place::Text, cause, action);
    }

    /// A warning about things by their names, unless there are none: “2 hosts are offline: a, b.” `are` is the
    /// beginning for one and for several.
    pub(super) fn say_of(
        &mut self,
        code: u16,
        names: &[&str],
        are: (&str, &str),
        what: &str,
        action: &str,
    ) {
        if !names.is_empty() {
            let number = counted(names.len() as u64, are.0, are.1);
            let cause = format!("{number} {what}: {}.", listed(names));
            self.say(code, cause, action);
        }
    }

    pub(super) fn push(&mut self, problem: Problem) {
        let is_full = self.listed.len() >= limits::PROBLEMS;
        // What keeps a requirement from being met is never beyond the limit.
        let in_doubt = super::leaves_rows_out;
        if !is_full || in_doubt(&problem) && !self.listed.iter().any(in_doubt) {
            self.listed.push(problem);
        } else {
            self.unlisted += 1;
        }
    }

    /// Takes back what was said before it was known what a list is about.
    pub(super) fn take_back(&mut self, codes: &[u16]) {
        self.listed
            .retain(|problem| !codes.contains(&problem.code.0));
    }

    /// Notes a problem for which there is no plan at all; only the first one is kept.
    pub(super) fn refuse(&mut self, problem: Problem) {
        self.refusal.get_or_insert(problem);
    }

    pub(super) fn refusal(&self) -> Option<&Problem> {
        self.refusal.as_ref()
    }

    /// All problems; what exceeds the limit is summed up in one line.
    pub(super) fn into_list(mut self) -> Vec<Problem> {
        if self.unlisted > 0 {
            self.listed.push(Problem::warning(
                code::MORE_PROBLEMS,
                Place::Text,
                format!("There are {} more problems of this kind.", self.unlisted),
                "Mend those listed, then open the text again to see the others.",
            ));
        }
        self.listed
    }
}

/// Why a text as a whole is not opened.
pub(super) fn refusal(code: u16, cause: String, action: &str) -> Problem {
    Problem::error(code, Place::Text, cause, action)
}

/// What is wrong with something that is left out beside what can be read.
pub(super) fn left_out(problem: Problem) -> Problem {
    Problem {
        severity: Severity::Warning,
        ..problem
    }
}

/// Names in a sentence: the first few, and how many more.
pub(super) fn listed(names: &[&str]) -> String {
    const SHOWN: usize = 5;
    let shown: Vec<String> = names
        .iter()
        .take(SHOWN)
        .map(|name| crate::units::shown(name))
        .collect();
    match names.len().saturating_sub(SHOWN) {
        0 => shown.join(", "),
        more => format!("{} and {more} more", shown.join(", ")),
    }
}
