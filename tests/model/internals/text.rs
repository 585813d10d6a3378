//! Tests of `settings::text`.

use headroom_model::model::HostGroup;
use headroom_model::settings::HasSettings;
use headroom_model::units::Memory;

/// Checks whether a text is accepted, and what the input then shows.
#[track_caller]
fn check(path: &str, text: &str, is_accepted: bool, expected_text: &str) {
    let mut host = HostGroup::new("host", Memory::from_gib(64), 16);
    let field = HostGroup::fields().find(|field| field.path == path);
    let field = field.unwrap();
    assert_eq!(field.read(&mut host, text).is_ok(), is_accepted, "{path}");
    let value = field.entered(&host).unwrap();
    assert_eq!(field.text(value), expected_text, "{path}");
}

#[test]
fn empty_input_is_accepted_only_if_value_may_be_missing() {
    check("hosts[].name", " ", true, "");
    check("hosts[].memoryMib", "", true, "");
    check("hosts[].memoryMib", "1,5 TiB", true, "1536 GiB");
    check("hosts[].count", "", false, "1");
    check("hosts[].state", "", false, "in-service");
}
