//! Stage 2: finds the tables in a sheet, and the rows that belong to none.

pub(crate) mod captions;
pub(crate) mod free_text;
pub(crate) mod labels;
pub(crate) mod mixed;
pub(crate) mod orphan_rows;
pub(crate) mod ranges;
pub(crate) mod row_kinds;
pub(crate) mod samples;
pub(crate) mod sections;
pub(crate) mod side_by_side;
pub(crate) mod skipped_ha_state;
pub(crate) mod split;
pub(crate) mod totals;
pub(crate) mod transposed;
pub(crate) mod unread_sheets;
