//! JSON Schema constraints that the field types cannot express.

use serde_json::{Value, json};

use crate::model::{PlatformId, PlatformVersion};
use crate::settings::choices::Choice;

/// A VM has fixed or dynamic memory.
pub(super) fn memory_of_one_kind() -> Value {
    json!([
        {
            "required": ["memoryMib"],
            "properties": {"memoryMib": {"type": "number"}, "dynamicMemory": {"type": "null"}},
        },
        {
            "required": ["dynamicMemory"],
            "properties": {"dynamicMemory": {"type": "object"}, "memoryMib": {"type": "null"}},
        },
    ])
}

/// A policy has one rule for overheads.
pub(super) fn two_overheads() -> Value {
    json!({
        "required": ["vmOverhead", "vmOverheadMib"],
        "properties": {"vmOverhead": {"type": "string"}, "vmOverheadMib": {"type": "number"}},
    })
}

/// The keys of all platforms.
pub(super) fn platforms() -> Vec<&'static str> {
    PlatformId::all().map(|id| id.facts().key).collect()
}

/// The keys of all platform versions, and `null`.
pub(super) fn platform_versions() -> Vec<Option<&'static str>> {
    PlatformVersion::all()
        .map(|version| Some(version.key()))
        .chain([None])
        .collect()
}

/// The keys of the platforms that version 1 does not know.
pub(super) fn newer_platforms() -> Vec<&'static str> {
    let all = PlatformId::all().map(PlatformId::facts);
    all.filter(|facts| facts.since > 1)
        .map(|facts| facts.key)
        .collect()
}

/// The options of a choice that version 1 does not know.
pub(super) fn newer<Of: Choice>() -> Vec<&'static str> {
    let all = Of::ALL.iter().map(|option| option.word());
    all.filter(|word| word.since > 1)
        .map(|word| word.key)
        .collect()
}
