//! Checks that every field of a plan file has a link key, and that every platform is documented.

use headroom_model::model::PlatformId;

const FIELDS_SOURCE: &str = include_str!("../../../crates/document/src/document/fields.rs");
const LINK_KEYS_SOURCE: &str = include_str!("../../../crates/document/src/link_codec/keys.rs");
const DOCUMENTATION: &str = include_str!("../../../docs/reference/plan-file.md");

/// Converts a field name as serde does, such as `memory_mib` to `memoryMib`.
fn camel_case(name: &str) -> String {
    let mut parts = name.split('_');
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |text, part| {
        let (initial, rest) = part.split_at(1);
        format!("{text}{}{rest}", initial.to_uppercase())
    })
}

#[test]
fn each_field_of_the_document_has_a_link_key() {
    let fields = FIELDS_SOURCE
        .lines()
        .filter_map(|line| line.trim().strip_prefix("pub "))
        .filter_map(|line| line.split_once(':').map(|(name, _)| name))
        .filter(|name| !name.contains(' '));
    let mut count = 0;
    for name in fields {
        count += 1;
        let field = format!("`{}`", camel_case(name));
        // A field that is missing from the key table would be spelled out in every link.
        let key_entry = format!("    \"{}\",", camel_case(name));
        assert!(
            LINK_KEYS_SOURCE.contains(&key_entry),
            "{field} is not in crates/document/src/link_codec/keys.rs"
        );
    }
    assert!(count > 50, "only {count} fields found");
}

#[test]
fn each_platform_is_documented() {
    let documentation = DOCUMENTATION;
    for platform in PlatformId::all() {
        let key = format!("`{}`", platform.facts().key);
        assert!(documentation.contains(&key), "{key} is not in docs/reference/plan-file.md");
    }
}
