//! Tests of items that the facade does not export. As unit tests, they would compile the crate twice.

mod costs;
mod effort;
mod exact;
mod form_text;
mod host_labels;
mod names;
mod navigation;
mod number;
mod parse;
mod ports;
mod presentation;
mod priors;
mod sizes;
mod sorting;
mod text;
