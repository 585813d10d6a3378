//! Steps that change the inventory after all rows are read.

pub(crate) mod duplicates;
pub(crate) mod joins;
pub(crate) mod named_hosts;
pub(crate) mod physical;
pub(crate) mod rules;
pub(crate) mod vm_names;
mod vm_tables;
