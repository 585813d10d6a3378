//! Accesses cells by the meaning of their column, and parses one row into a record.

pub(crate) mod cpu_load;
pub(crate) mod differing_hosts;
pub(crate) mod formulas;
pub(crate) mod group_totals;
pub(crate) mod host_memory;
pub(crate) mod host_notes;
pub(crate) mod mapped_table;
pub(crate) mod processors;
pub(crate) mod records;
pub(crate) mod row_evidence;
pub(crate) mod state_codes;
pub(crate) mod total_rows;
pub(crate) mod totals;
pub(crate) mod vm_names;
pub(crate) mod witness;
