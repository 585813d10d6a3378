//! Worker requests that convert plans to and from stored text, links and files.

use headroom_analysis::analysis::Analysis;
use headroom_document::{document, link};
use headroom_model::model::Plan;
use headroom_output::export;
use serde::{Deserialize, Serialize};

use super::open::OpenError;
use super::{WorkerCache, WorkerRequest};
use crate::example;

/// Opens the plan in the URL fragment of a link, or the example that it names.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenPlan(pub String);

impl WorkerRequest for OpenPlan {
    type Response = Result<Plan, OpenError>;

    fn handle(self, _: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let example = self.0.strip_prefix(example::LINK_PREFIX).and_then(example::by_name);
        let plan = example.map_or_else(|| link::decode(&self.0), Ok);
        plan.map_err(OpenError::from_problem)
    }
}

/// Decodes a plan document from browser storage.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResumePlan(pub String);

impl WorkerRequest for ResumePlan {
    type Response = Result<Plan, OpenError>;

    fn handle(self, _: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        document::decode(&self.0).map_err(OpenError::from_problem)
    }
}

/// Encodes the plan as a minified JSON document, for browser storage.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ToDocument;

impl WorkerRequest for ToDocument {
    type Response = String;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(String)) -> String {
        document::encode_compact(&cache.plan())
    }
}

/// Requests an export by its kind (see [`headroom_output::export`]). The response is `None` if
/// there is nothing to export.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ToExport(pub String);

/// An exported file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exported {
    /// Its name.
    pub name: String,
    /// Its media type.
    pub media_type: String,
    /// Its text.
    pub text: String,
}

impl WorkerRequest for ToExport {
    type Response = Option<Exported>;

    fn handle(self, cache: &mut WorkerCache, _: &mut dyn FnMut(Self::Response)) -> Self::Response {
        let plan = cache.plan_for_export();
        export::from_analysis(&Analysis::for_plan(&plan), &self.0).map(Exported::from)
    }
}

impl From<export::Exported> for Exported {
    fn from(file: export::Exported) -> Exported {
        Exported { name: file.name, media_type: file.media_type.to_owned(), text: file.text }
    }
}
