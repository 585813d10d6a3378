//! The result of reading a file, pasted text or link.

use std::rc::Rc;

use headroom_import::{Kind, Opened};
use headroom_model::base::problem::{Problem, Severity};
use headroom_model::base::sorting::sort_by_key;
use headroom_model::model::{Plan, PlatformId};
use serde::{Deserialize, Serialize};

use crate::report::warning::Warning;

/// The reason why a file, text or link could not be opened.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenError {
    /// A description of the fault.
    pub cause: String,
    /// The suggested fix.
    pub action: String,
}

impl OpenError {
    /// Converts a problem that a parser reported.
    pub fn from_problem(problem: Problem) -> OpenError {
        OpenError { cause: problem.cause, action: problem.action }
    }

    /// The error for a worker that failed to load or respond.
    pub fn worker_failed() -> OpenError {
        OpenError {
            cause: "This part of Headroom could not be loaded, or has stopped working.".to_owned(),
            action: "Check your connection and try again.".to_owned(),
        }
    }
}

/// The result of opening a file, text or link, with any import warnings.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct OpenResult {
    /// Whether the input was recognized as a link, valid or not.
    pub is_link: bool,
    /// The name of the detected import format. Empty for a plan file or a link.
    pub kind: String,
    /// Import warnings about assumed or skipped data, errors first.
    pub warnings: Vec<String>,
    /// The plan, or why there is none.
    pub outcome: Result<Plan, OpenError>,
}

impl Default for OpenResult {
    fn default() -> OpenResult {
        OpenResult {
            is_link: false,
            kind: String::new(),
            warnings: Vec::new(),
            outcome: Ok(Plan::empty("", PlatformId::HyperV2022)),
        }
    }
}

impl OpenResult {
    /// Converts a successful import, and formats its problems as text.
    pub fn from_opened(opened: Opened, is_link: bool) -> OpenResult {
        let mut problems = opened.problems;
        sort_by_key(&mut problems, |problem| problem.severity != Severity::Error);
        OpenResult {
            is_link,
            kind: match opened.kind {
                Kind::Document | Kind::Link => String::new(),
                kind => kind.to_string(),
            },
            warnings: problems.iter().map(Warning::encode).collect(),
            outcome: Ok(opened.plan),
        }
    }

    /// The result for a worker that failed to load or respond.
    pub fn worker_failed() -> OpenResult {
        OpenResult { outcome: Err(OpenError::worker_failed()), ..OpenResult::default() }
    }
}

/// A decoded plan, or the reason why it could not be read.
pub type PlanReadResult = Result<Rc<Plan>, OpenError>;
