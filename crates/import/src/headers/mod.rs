//! Determines the meaning of each column, and whether the rows are hosts or VMs.

pub(crate) mod column_header;
pub(crate) mod columns;
pub(crate) mod extra_columns;
pub(crate) mod header_row;
pub(crate) mod hints;
pub(crate) mod meaning;
pub(crate) mod vocabulary;
