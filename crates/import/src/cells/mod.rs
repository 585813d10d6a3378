//! Stage 4: parses cell values and turns rows into host, VM and cluster records.

pub(crate) mod cpu_load;
pub(crate) mod host_notes;
pub(crate) mod mapped_table;
pub(crate) mod records;
pub(crate) mod state_codes;
pub(crate) mod total_rows;
pub(crate) mod totals;
pub(crate) mod vm_names;
pub(crate) mod witness;
