//! Errors and warnings about an input, each with a code, a place, a cause and a fix.

use std::fmt;

/// An error or a warning about an input.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Problem {
    /// The stable code, such as `E1001`. The [catalog](super::catalog) describes each.
    pub code: Code,
    /// Whether the problem prevents a result.
    pub severity: Severity,
    /// The field, row or host that has the problem.
    pub place: Place,
    /// A description of the fault with the offending values, in complete sentences.
    pub cause: String,
    /// The recommended fix, in complete sentences.
    pub action: String,
}

/// A problem's stable number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Code(pub u16);

/// Whether the problem prevents a result.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// Something was assumed or skipped, and the results depend on that.
    Warning,
    /// There is no result until this is fixed.
    Error,
}

/// The part of the input that has a problem.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Place {
    /// The plan as a whole.
    Plan,
    /// A field of the plan, by its path in a document: `network.mtuBytes`.
    Field(&'static str),
    /// A host group, by position, and the path of the field: `hosts[].memoryMib`.
    Host(usize, &'static str),
    /// A VM group, by position, and the path of the field: `vms[].memoryMib`.
    Vm(usize, &'static str),
    /// An additional storage pool, by position, and the path of the field: `pools[].kind`.
    Pool(usize, &'static str),
    /// A service, by position, and the path of the field: `services[].vms`.
    Service(usize, &'static str),
    /// A row of an imported table, numbered from 1.
    Row(usize),
    /// The text of a link or a file.
    Text,
}

impl fmt::Display for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "E{:04}", self.0)
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {} {}", self.code, self.cause, self.action)
    }
}

impl std::error::Error for Problem {}

impl Problem {
    /// Creates a problem that prevents a result. `code` is a constant of [`code`](super::code).
    pub fn error(code: u16, place: Place, cause: String, action: &str) -> Problem {
        Problem {
            code: Code(code),
            severity: Severity::Error,
            place,
            cause,
            action: action.to_owned(),
        }
    }

    /// Creates a problem that still allows a result.
    pub fn warning(code: u16, place: Place, cause: String, action: &str) -> Problem {
        Problem { severity: Severity::Warning, ..Problem::error(code, place, cause, action) }
    }
}
