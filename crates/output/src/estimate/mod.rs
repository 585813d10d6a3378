//! Reads the request of a migration estimate from JSON, and renders the result as text or JSON.

mod json;
mod request;
mod text;

pub use json::{
    EstimateAssumption, EstimateHostFailure, EstimateLink, EstimateLive, EstimateMeasurement,
    EstimateQuick, EstimateReport, EstimateRequiredLink, EstimateWorkload, to_json,
};
#[cfg(feature = "schema")]
pub(super) use request::input_schema;
pub use request::request_from_json;
pub use text::{outline, to_text};
