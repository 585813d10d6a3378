//! Collected clusters keep the facts that decide their answers.

mod changes;
mod facts;
mod remedies;
pub mod site;
