//! The fields of an import note.

use super::fields::{Field, always, optional};
use crate::model::ImportNote;

/// The fields of an import note.
pub static IMPORT_NOTE: &[Field<ImportNote>] = &[
    always!(ImportNote, check: "importNotes[].check", "Check").required().since(3),
    always!(ImportNote, result: "importNotes[].result", "Result").required().since(3),
    optional!(ImportNote, code: "importNotes[].code", "Problem code").placeholder("none").since(3),
    optional!(ImportNote, text: "importNotes[].text", "Finding").placeholder("none").since(3),
    always!(ImportNote, vms: "importNotes[].vms", "VMs concerned").placeholder("none").since(5),
    always!(ImportNote, hosts: "importNotes[].hosts", "Hosts concerned")
        .placeholder("none")
        .since(5),
    always!(ImportNote, rules: "importNotes[].rules", "Imported rules")
        .placeholder("none")
        .since(5),
];
