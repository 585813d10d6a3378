//! Reads the request of a migration estimate from JSON, with the units of plan files.

use headroom_migration::estimate::EstimateRequest;
use headroom_model::base::problem::Problem;

use crate::form::Fields;

/// Reads the argument of the JavaScript function `estimate`.
///
/// # Errors
///
/// Fails if the text is not an object with the documented fields, or if a value is out of range.
pub fn request_from_json(text: &str) -> Result<EstimateRequest, Problem> {
    Fields::parse("EstimateInput", text)?.finish(EstimateRequest::default())
}

/// The schema of that argument.
#[cfg(feature = "schema")]
pub(crate) fn input_schema() -> serde_json::Value {
    let description = "The VM and network of a migration estimate. Omitted fields have defaults.";
    crate::form::schema::<EstimateRequest>(description, true)
}
