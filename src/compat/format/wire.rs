//! Messages between two threads or workers of one build. The bytes have no version: do not store them.
//!
//! The functions are `#[inline]` so that only programs that call them compile the serializers.

#![deprecated = "serialize the types with serde, or use `headroom::format::document`"]

use headroom_assess::assess::Refined;
use headroom_model::base::problem::{Problem, Severity};
use headroom_model::model::Plan;
use headroom_solver::cluster::HostIndex;
use headroom_solver::survival::Level;
use serde::{Deserialize, Serialize};

use crate::format::import::{Kind, Opened};

/// Encodes a plan.
#[inline]
pub fn encode(plan: &Plan) -> Vec<u8> {
    to_bytes(plan)
}

/// Decodes a plan; `None` if the bytes are not exactly one plan.
#[inline]
pub fn decode(bytes: &[u8]) -> Option<Plan> {
    serde_json::from_slice(bytes).ok()
}

/// The result of opening a text.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Answer {
    /// Whether the text was meant to be a link.
    pub is_link: bool,
    pub outcome: Result<Arrived, Refusal>,
}

/// A plan that was read from a text.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Arrived {
    pub plan: Plan,
    /// The kind of input; empty for a plan document or a link.
    pub kind: String,
    /// The import's problems, errors first.
    pub remarks: Vec<String>,
}

/// The reason that a text could not be opened.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refusal {
    pub cause: String,
    pub action: String,
}

impl Answer {
    /// Converts the result of an import.
    pub fn of(opened: Result<Opened, Problem>, is_link: bool) -> Answer {
        Answer {
            is_link: is_link || matches!(&opened, Ok(opened) if opened.kind == Kind::Link),
            outcome: opened
                .map(summarize_import)
                .map_err(|problem| Refusal { cause: problem.cause, action: problem.action }),
        }
    }

    #[inline]
    pub fn encode(&self) -> Vec<u8> {
        to_bytes(self)
    }

    #[inline]
    pub fn decode(bytes: &[u8]) -> Option<Answer> {
        serde_json::from_slice(bytes).ok()
    }
}

fn summarize_import(opened: Opened) -> Arrived {
    let mut problems = opened.problems;
    problems.sort_by_key(|problem| problem.severity != Severity::Error);
    Arrived {
        plan: opened.plan,
        kind: match opened.kind {
            Kind::Document | Kind::Link => String::new(),
            kind => kind.to_string(),
        },
        remarks: problems.iter().map(Problem::to_string).collect(),
    }
}

/// A progress message from a worker that counts failure sets.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Counted {
    /// Counting starts for this number of failures.
    Begins(u32),
    /// A finished level, with the hosts of its worst failure set.
    Level(Level, Option<Vec<HostIndex>>),
    /// A better answer for placement and headroom.
    Refined(Refined),
}

impl Counted {
    /// Wraps a level, keeping only the hosts of its worst failure set.
    pub fn level(mut level: Level) -> Counted {
        let worst = level.worst.take().map(|set| set.hosts);
        Counted::Level(level, worst)
    }

    #[inline]
    pub fn encode(&self) -> Vec<u8> {
        to_bytes(self)
    }

    #[inline]
    pub fn decode(bytes: &[u8]) -> Option<Counted> {
        serde_json::from_slice(bytes).ok()
    }
}

fn to_bytes(value: &impl Serialize) -> Vec<u8> {
    // Writing JSON fails only for maps with keys that are not strings, and these types have none.
    serde_json::to_vec(value).unwrap_or_default()
}
