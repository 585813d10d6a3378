//! Tests that plan documents round-trip, and that any other text is rejected with a specific error.

mod schema;

use headroom_document::document;
use headroom_import::detect_and_open_text;
use headroom_model::model::{
    AfterFailure, FailoverPolicy, FailureOrder, FailureUnit, HostGroup, Plan, PlatformId, ProbeVm,
    SearchBudget, Shed, VmGroup, VmMemory,
};
use headroom_model::units::{Memory, Percent};
use proptest::prelude::*;
use serde_json::Value;

use test_support::arbitrary;
use test_support::wording;

proptest! {
    #[test]
    fn encode_then_decode_round_trips(plan in arbitrary::plans()) {
        prop_assert_eq!(document::decode(&document::encode(&plan)), Ok(plan.clone()));
        prop_assert_eq!(document::decode(&document::encode_compact(&plan)), Ok(plan));
    }

    #[test]
    fn arbitrary_text_never_panics(text in any::<String>()) {
        let _ = document::decode(&text);
    }

    #[test]
    fn corrupted_document_never_panics(
        plan in arbitrary::plans(),
        index in any::<prop::sample::Index>(),
        replacement in any::<char>(),
    ) {
        let mut text: Vec<char> = document::encode(&plan).chars().collect();
        let index = index.index(text.len());
        text[index] = replacement;
        let _ = document::decode(&text.into_iter().collect::<String>());
    }
}

fn small_plan() -> Plan {
    let mut plan = Plan::empty("Production", PlatformId::Proxmox);
    plan.hosts.push(HostGroup::new("node1", Memory::from_gib(512), 32));
    plan.vms.push(VmGroup::new("web1", Memory::from_kib(1025), 2));
    plan
}

#[test]
fn omits_default_values() {
    let expected = r#"{
  "format": "headroom-plan",
  "version": 1,
  "name": "Production",
  "platform": "proxmox-ve",
  "hosts": [
    {
      "name": "node1",
      "memoryMib": 524288,
      "cores": 32
    }
  ],
  "vms": [
    {
      "name": "web1",
      "memoryMib": 1.0009765625,
      "vcpus": 2
    }
  ]
}
"#;
    assert_eq!(document::encode(&small_plan()), expected);
}

#[test]
fn encodes_failover_policy_as_keywords() {
    let mut plan = small_plan();
    plan.vms[0].host_bound = true;
    plan.policy = FailoverPolicy {
        failure_order: Some(FailureOrder::OneAfterAnother),
        after_failure: Some(AfterFailure::Rearrange),
        failure_unit: Some(FailureUnit::FaultDomain),
        shed: Some(Shed::LowAndMedium),
        search_budget: Some(SearchBudget::Long),
        ..FailoverPolicy::default()
    };
    plan.second_probe = Some(ProbeVm { memory: Memory::from_gib(1), vcpus: 1 });
    plan.growth_per_month = Some(Percent::from_hundredths(250));
    let text = document::encode_compact(&plan);
    for part in [
        r#""vcpus":2,"hostBound":true}"#,
        r#""policy":{"failureOrder":"one-after-another","afterFailure":"rearrange","#,
        r#""failureUnit":"fault-domain","shed":"low-and-medium","searchBudget":"long"}"#,
        r#""secondProbe":{"memoryMib":1024,"vcpus":1},"growthPercentPerMonth":2.5}"#,
    ] {
        assert!(text.contains(part), "{part} is not in {text}");
    }
}

#[test]
fn amounts_are_rounded_to_the_smallest_unit() {
    let text = document::encode(&small_plan()).replace("1.0009765625", "0.3");
    let plan = document::decode(&text).unwrap();
    assert_eq!(
        plan.vms[0].memory,
        VmMemory::Static(Memory::from_kib(307)) // 307.2 KiB
    );
}

/// Asserts that decoding `text` fails with `code`, and that the message mentions `values`.
fn assert_rejected(text: &str, code: &str, values: &[&str]) {
    let problem = document::decode(text).unwrap_err();
    assert_eq!(problem.code.to_string(), code, "{problem}");
    wording::check(&problem.cause, values);
}

#[test]
fn each_kind_of_invalid_text_has_a_specific_error() {
    let _wording = wording::snapshot!();
    let valid = document::encode(&small_plan());
    assert_rejected("", "E3007", &[]);
    assert_rejected("\u{feff} \n", "E3007", &[]);
    assert_rejected("hello", "E3002", &["{"]);
    assert_rejected("[1, 2]", "E3002", &["{"]);
    assert_rejected("{}", "E3002", &["format"]);
    assert_rejected(r#"{"format":"tool","version":1}"#, "E3002", &["tool"]);
    assert_rejected(r#"{"format":"headroom-plan"}"#, "E3002", &["version"]);
    assert_rejected(&valid.replace(": 1,", ": 12,"), "E3003", &["12"]);
    assert_rejected(&valid[..valid.len() / 2], "E3001", &["EOF"]);
    assert_rejected(&valid.replace("cores", "kores"), "E3001", &["kores"]);
    assert_rejected(&valid.replace("524288", "-1"), "E3001", &[]);
    assert_rejected(&valid.replace("524288", "\"512 GiB\""), "E3001", &[]);
    assert_rejected(&valid.replace("524288", "1e300"), "E3001", &[]);
    // The error names the field, which is easier to find than a line and a column.
    for (from, to, field) in [
        ("524288", "-1", "hosts[].memoryMib"),
        (
            "\"hosts\": [",
            "\"operations\": {\"patchMinutes\": 30, \"hostMtbfHours\": \"abc\"}, \"hosts\": [",
            "operations.hostMtbfHours",
        ),
        (
            "\"vcpus\": 2",
            "\"vcpus\": 2, \"possibleOwners\": [\"node1\", 5]",
            "vms[].possibleOwners",
        ),
        (
            "\"hosts\": [",
            "\"operations\": {\"patchMinutes\": -5 }, \"hosts\": [",
            "operations.patchMinutes",
        ),
        ("\"hosts\": [", "\"storage\": {\"protection\": 0}, \"hosts\": [", "storage.protection"),
    ] {
        assert_rejected(&valid.replace(from, to), "E3001", &[field]);
    }
    assert_rejected(&valid.replace("proxmox-ve", "bare-metal"), "E3004", &["bare-metal"]);
    assert_rejected(&valid.replace("\"memoryMib\": 1.0009765625,", ""), "E3005", &["web1"]);
    assert_rejected(&" ".repeat(17 << 20), "E3006", &["16777216"]);
}

/// A document with `fields` after its `format`. Its hosts and VMs would also be accepted as a
/// generic JSON inventory.
fn document_with(fields: &str) -> String {
    format!(
        r#"{{"format":"headroom-plan",{fields}"platform":"proxmox-ve",
        "hosts":[{{"name":"n1","count":2,"memoryMib":65536,"cores":16}}],
        "vms":[{{"name":"v1","memoryMib":4096,"vcpus":2}}]}}"#
    )
}

#[test]
fn text_with_the_plan_format_is_never_imported_as_an_inventory() {
    let _wording = wording::snapshot!();
    let open = |text: &str| detect_and_open_text(text, None);
    let expected = open(&document_with("\"version\":1,")).unwrap();
    assert_eq!(expected.plan.platform, PlatformId::Proxmox);
    for version in ["1.0", "1e0", "10e-1"] {
        let opened = open(&document_with(&format!("\"version\":{version},")));
        assert_eq!(opened.as_ref(), Ok(&expected), "{version}");
    }
    for (fields, code, value) in [
        ("\"version\":\"2\",", "E3001", "2"),
        ("\"version\":-1,", "E3001", "-1"),
        ("\"version\":0,", "E3001", "0"),
        ("\"version\":1.5,", "E3001", "1.5"),
        ("\"version\":null,", "E3001", "null"),
        ("\"version\":true,", "E3001", "true"),
        ("\"version\":[1],", "E3001", "version"),
        ("\"version\":{\"a\":1},", "E3001", "version"),
        ("\"version\":1e300,", "E3001", "1e300"),
        ("\"version\":99999999999,", "E3003", "99999999999"),
        ("", "E3002", "version"),
        ("\"version\":1,\"version\":1,", "E3001", "version"),
        ("\"format\":\"headroom-plan\",\"version\":1,", "E3001", "format"),
        ("\"format\":\"other\",\"version\":1,", "E3001", "format"),
        ("\"version\":1,\"hosts\":[],", "E3001", "hosts"),
        ("\"version\":1,\"surprise\":[],", "E3001", "surprise"),
    ] {
        let text = document_with(fields);
        let problem = open(&text).unwrap_err();
        assert_eq!(problem.code.to_string(), code, "{problem}");
        wording::check(&problem.cause, &[value]);
        assert_rejected(&text, code, &[value]);
    }
    // A syntax error after the `format` field is still reported as an invalid document.
    let damaged =
        open(&document_with("\"version\":1,").replace("\"vcpus\"", "\"vcpus")).unwrap_err();
    assert_eq!(damaged.code.to_string(), "E3001");
    // As in JSON Schema, 2.0 counts as the integer 2.
    let float_count = document_with("\"version\":1,").replace("\"count\":2", "\"count\":2.0");
    assert_eq!(open(&float_count).unwrap(), expected);
    assert_rejected(&float_count.replace("2.0", "2.5"), "E3001", &[]);
    assert_rejected(&float_count.replace("2.0", "-2"), "E3001", &[]);
    assert_rejected(&float_count.replace("2.0", "4294967296"), "E3001", &[]);
}

/// Serializes `value`, duplicating the key that follows the first `keys_to_skip` keys in
/// depth-first order. Stores that key in `key`, which is unchanged if there are too few keys.
fn with_duplicate_key(value: &Value, keys_to_skip: &mut Option<usize>, key: &mut String) -> String {
    match value {
        Value::Object(fields) => {
            let mut parts = Vec::new();
            for (name, value) in fields {
                let should_duplicate = *keys_to_skip == Some(0);
                *keys_to_skip = keys_to_skip.and_then(|keys_to_skip| keys_to_skip.checked_sub(1));
                let text = with_duplicate_key(value, keys_to_skip, key);
                if should_duplicate {
                    key.clone_from(name);
                    parts.push(format!("{name:?}:{text}"));
                }
                parts.push(format!("{name:?}:{text}"));
            }
            format!("{{{}}}", parts.join(","))
        }
        Value::Array(items) => {
            let items = items.iter().map(|item| with_duplicate_key(item, keys_to_skip, key));
            format!("[{}]", items.collect::<Vec<_>>().join(","))
        }
        other => other.to_string(),
    }
}

#[test]
fn rejects_and_names_a_duplicate_key_at_any_depth() {
    let texts = [
        include_str!("../../../../../tests/links/v1-mixed.json"),
        include_str!("../../../../../tests/links/v1-failures.json"),
        include_str!("../../../../../tests/links/v3-offline.json"),
    ];
    for text in texts {
        let value: Value = serde_json::from_str(text).unwrap();
        let mut rejected_count = 0;
        for index in 0.. {
            let mut key = String::new();
            let with_duplicate = with_duplicate_key(&value, &mut Some(index), &mut key);
            if key.is_empty() {
                break;
            }
            let problem = document::decode(&with_duplicate).unwrap_err();
            assert_eq!(problem.code.to_string(), "E3001", "{key}: {problem}");
            assert!(problem.cause.contains(&key), "{key}: {problem}");
            rejected_count += 1;
        }
        assert!(rejected_count > 20, "only {rejected_count} keys");
    }
}
