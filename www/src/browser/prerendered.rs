//! The answers for the example in the form, which are embedded in the prerendered page.
//!
//! A first visit starts from them, without waiting for a worker.

use base64::Engine;
use base64::engine::general_purpose::STANDARD_NO_PAD;

use super::dom;
use crate::report::Report;
use crate::requests;

/// The ID of the element that contains the data. The app's first render removes it.
const ID: &str = "answers-of-example";

/// Encodes a report as an HTML `<data>` element.
#[cfg(test)]
pub fn data_element(report: &Report) -> String {
    let text = STANDARD_NO_PAD.encode(requests::encode(report));
    format!("<data id=\"{ID}\" value=\"{text}\"></data>")
}

/// Decodes the embedded report, or returns `None` if the document has none.
pub fn starter_report() -> Option<Report> {
    let text = dom::document()?.get_element_by_id(ID)?.get_attribute("value")?;
    requests::decode(&STANDARD_NO_PAD.decode(text).ok()?)
}
