//! Steps that change the inventory after all rows are read.

pub(crate) mod disk_rows;
pub(crate) mod duplicates;
pub(crate) mod gpus;
pub(crate) mod joins;
pub(crate) mod named_hosts;
pub(crate) mod physical;
pub(crate) mod ranges;
pub(crate) mod rules;
mod unlisted_vms;
mod vm_tables;
