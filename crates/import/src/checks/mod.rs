//! Steps that inspect the inventory and report what is missing or ambiguous.

pub(crate) mod free_text;
pub(crate) mod leftover_tables;
pub(crate) mod missing;
mod rechecked;
pub(crate) mod row_states;
mod shared_columns;
pub(crate) mod storage_reach;
pub(crate) mod totals;
pub(crate) mod unread_columns;
pub(crate) mod unread_rules;
pub(crate) mod unread_sheets;
