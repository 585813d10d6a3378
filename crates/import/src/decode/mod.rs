//! Stage 1: turns bytes into sheets of text cells, or into a whole plan.

pub(crate) mod api_responses;
pub(crate) mod console;
pub mod csv;
pub(crate) mod json_comments;
pub(crate) mod record_table;
pub(crate) mod sheet;
pub(crate) mod text;
