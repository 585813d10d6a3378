//! Tests of whole assessments: worked examples, properties and an exhaustive oracle.

mod again;
mod answers;
mod blocking_rules;
mod by_site;
mod checks;
mod cpu_load;
mod further;
mod laws;
pub(crate) mod oracle;
mod oracle_fields;
mod restarts;
mod soundness;
mod variants;
