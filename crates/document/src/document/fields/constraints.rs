//! JSON Schema constraints that the field types cannot express.

use headroom_model::model::PlatformVersion;
use headroom_model::settings::choices::Choice;
use serde_json::{Value, json};

use super::super::platform::written_platforms;

/// The `oneOf` alternatives that require a VM to have either fixed or dynamic memory.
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

/// Matches a policy with both overhead fields, which the schema forbids with `not`.
pub(super) fn two_overheads() -> Value {
    json!({
        "required": ["vmOverhead", "vmOverheadMib"],
        "properties": {"vmOverhead": {"type": "string"}, "vmOverheadMib": {"type": "number"}},
    })
}

/// The keys of all platforms.
pub(super) fn platforms() -> Vec<&'static str> {
    written_platforms().map(|facts| facts.key).collect()
}

/// The keys of all platform versions, and `null`.
pub(super) fn platform_versions() -> Vec<Option<&'static str>> {
    PlatformVersion::all().map(|version| Some(version.key())).chain([None]).collect()
}

/// The keys of the distributions of KubeVirt.
pub(super) fn distributions() -> Vec<&'static str> {
    let distributions = PlatformVersion::all().filter(|version| version.since() == 10);
    distributions.map(PlatformVersion::key).collect()
}

/// The keys of the platforms that were added after version 1.
pub(super) fn newer_platforms() -> Vec<&'static str> {
    written_platforms().filter(|facts| facts.since > 1).map(|facts| facts.key).collect()
}

/// The keywords of a choice that were added after this version.
pub(super) fn newer<T: Choice>(version: u32) -> Vec<&'static str> {
    let keywords = T::ALL.iter().map(|option| option.word());
    keywords.filter(|keyword| keyword.since > version).map(|keyword| keyword.key).collect()
}
