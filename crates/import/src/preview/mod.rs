//! Shows what an import would produce, before anything changes.

pub(crate) mod cache;
pub(crate) mod choices;
pub(crate) mod draft;
pub(crate) mod form;
pub(crate) mod slots;
