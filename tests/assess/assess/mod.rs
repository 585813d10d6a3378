//! Tests of whole assessments: worked examples, properties and an exhaustive oracle.

mod answers;
mod blocking_rules;
mod by_site;
mod checks;
mod cpu_load;
mod labels;
mod longer_search;
pub(crate) mod oracle;
mod oracle_fields;
mod properties;
mod reassessment;
mod restarts;
mod soundness;
mod variants;
