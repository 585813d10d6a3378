//! Identifies the clusters of an inventory and their members.

pub(crate) mod files;
pub(crate) mod membership;
pub(crate) mod origins;
pub(crate) mod sections;
mod settings;
