//! Stage 4: parses cell values and turns rows into host, VM and cluster records.

pub(crate) mod amounts;
pub(crate) mod cpu_load;
pub(crate) mod ha;
pub(crate) mod host_notes;
pub(crate) mod mapped_table;
pub(crate) mod names;
pub(crate) mod not_with;
pub(crate) mod records;
pub(crate) mod state_codes;
pub(crate) mod state_words;
pub(crate) mod states;
pub(crate) mod tables;
pub(crate) mod totals;
pub(crate) mod values;
