//! Checks the published schema of the JavaScript module against its types.

use headroom_output::module;

const SCHEMA: &str = include_str!("../../../docs/schema/module-v1.schema.json");

#[test]
fn published_schema_matches_the_types() {
    let text = serde_json::to_string_pretty(&module::schema()).unwrap() + "\n";
    #[cfg(not(target_family = "wasm"))]
    if std::env::var("HEADROOM_BLESS").is_ok_and(|value| value == "1") {
        let root = env!("CARGO_MANIFEST_DIR");
        std::fs::write(format!("{root}/docs/schema/module-v1.schema.json"), text).unwrap();
        return;
    }
    assert!(
        text == SCHEMA,
        "docs/schema/module-v1.schema.json differs from the types; HEADROOM_BLESS=1 regenerates it"
    );
}
