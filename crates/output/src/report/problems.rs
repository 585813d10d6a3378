//! The JSON form of errors and warnings.

#![allow(missing_docs)] // A field has a comment only if its name and type do not explain it.

use headroom_model::base::problem::{self, Place, Severity};
use headroom_model::model::Plan;
use headroom_model::settings::label;
use serde::Serialize;

/// An error or a warning about an input.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Problem {
    /// The problem code, such as `E1001`.
    pub code: String,
    /// `error` or `warning`.
    pub severity: &'static str,
    /// The part of the input that has the problem.
    pub place: ProblemPlace,
    /// What is wrong.
    pub cause: String,
    /// What to do.
    pub action: String,
}

/// The part of the input that has the problem.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "kind")]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum ProblemPlace {
    /// The plan as a whole.
    Plan,
    /// A field of the plan.
    Field { field: &'static str, label: &'static str },
    /// A host group.
    Host { index: usize, name: Option<String>, field: &'static str, label: &'static str },
    /// A VM group.
    Vm { index: usize, name: Option<String>, field: &'static str, label: &'static str },
    /// An additional storage pool.
    Pool { index: usize, name: Option<String>, field: &'static str, label: &'static str },
    /// A service.
    Service { index: usize, name: Option<String>, field: &'static str, label: &'static str },
    /// A row of an imported text, from 1.
    Row { row: usize },
    /// The text of a link or a file.
    Text,
}

/// Converts problems, with names from the plan if there is one.
pub fn problems(problems: &[problem::Problem], plan: Option<&Plan>) -> Vec<Problem> {
    problems
        .iter()
        .map(|problem| Problem {
            code: problem.code.to_string(),
            severity: match problem.severity {
                Severity::Warning => "warning",
                Severity::Error => "error",
            },
            place: place(&problem.place, plan),
            cause: problem.cause.clone(),
            action: problem.action.clone(),
        })
        .collect()
}

/// Converts the location of a problem, and looks up the name of its item in the plan.
pub(super) fn place(place: &Place, plan: Option<&Plan>) -> ProblemPlace {
    match *place {
        Place::Plan => ProblemPlace::Plan,
        Place::Field(field) => ProblemPlace::Field { field, label: label(field) },
        Place::Host(index, field) => ProblemPlace::Host {
            index,
            name: plan.and_then(|plan| plan.hosts.get(index)).map(|host| host.name.clone()),
            field,
            label: label(field),
        },
        Place::Vm(index, field) => ProblemPlace::Vm {
            index,
            name: plan.and_then(|plan| plan.vms.get(index)).map(|vm| vm.name.clone()),
            field,
            label: label(field),
        },
        Place::Pool(index, field) => ProblemPlace::Pool {
            index,
            name: plan.and_then(|plan| plan.pools.get(index)).map(|pool| pool.name.clone()),
            field,
            label: label(field),
        },
        Place::Service(index, field) => ProblemPlace::Service {
            index,
            name: plan
                .and_then(|plan| plan.services.get(index))
                .map(|service| service.name.clone()),
            field,
            label: label(field),
        },
        Place::Row(row) => ProblemPlace::Row { row },
        Place::Text => ProblemPlace::Text,
    }
}
