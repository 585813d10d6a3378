//! Reads each table into the inventory, by its export format or its column headers.

pub(crate) mod choices;
mod cluster_columns;
mod column_inquiry;
mod host_doubts;
pub(crate) mod inference;
mod leftover_columns;
pub(crate) mod readings;
pub(crate) mod rows;
pub(crate) mod tables;
mod unclear_columns;
