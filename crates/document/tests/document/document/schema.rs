//! Checks that the published schemas accept exactly the valid plan files.

use headroom_document::document;
use headroom_model::model::{PortRole, Protection, SharedDisk, StorageKind, Takeover, Team};
use headroom_model::settings::choices::Choice;
use proptest::prelude::*;
use serde_json::{Value, json};

use test_support::arbitrary;
use test_support::json_schema::schema_violations;
use test_support::wording;

const SCHEMAS: [&str; 11] = [
    include_str!("../../../../../docs/schema/plan-v1.schema.json"),
    include_str!("../../../../../docs/schema/plan-v2.schema.json"),
    include_str!("../../../../../docs/schema/plan-v3.schema.json"),
    include_str!("../../../../../docs/schema/plan-v4.schema.json"),
    include_str!("../../../../../docs/schema/plan-v5.schema.json"),
    include_str!("../../../../../docs/schema/plan-v6.schema.json"),
    include_str!("../../../../../docs/schema/plan-v7.schema.json"),
    include_str!("../../../../../docs/schema/plan-v8.schema.json"),
    include_str!("../../../../../docs/schema/plan-v9.schema.json"),
    include_str!("../../../../../docs/schema/plan-v10.schema.json"),
    include_str!("../../../../../docs/schema/plan-v11.schema.json"),
];

/// The fields and constraints of the versions up to this one never change.
const LAST_FROZEN_VERSION: u32 = 10;

fn schema(version: u32) -> Value {
    serde_json::from_str(SCHEMAS[version as usize - 1]).unwrap()
}

fn generated_schema(version: u32) -> String {
    serde_json::to_string_pretty(&document::schema(version)).unwrap() + "\n"
}

/// The lines of a schema, without the text of its descriptions.
fn constraints(schema: &str) -> Vec<&str> {
    let lines = schema.lines();
    lines.map(|line| line.split("\"description\": \"").next().unwrap()).collect()
}

/// The files of earlier versions keep the descriptions with which they were published.
#[test]
fn published_schemas_match_the_types() {
    for (version, published) in (1..=LAST_FROZEN_VERSION).zip(SCHEMAS) {
        assert!(
            constraints(&generated_schema(version)) == constraints(published),
            "the types changed version {version} of the plan file, which is final"
        );
    }
    let file = format!("docs/schema/plan-v{}.schema.json", document::VERSION);
    let newest = generated_schema(document::VERSION);
    #[cfg(not(target_family = "wasm"))]
    if std::env::var("HEADROOM_BLESS").is_ok_and(|value| value == "1") {
        std::fs::write(format!("{}/{file}", test_support::ROOT), newest).unwrap();
        return;
    }
    assert!(
        newest == SCHEMAS[document::VERSION as usize - 1],
        "{file} differs from the types; HEADROOM_BLESS=1 rewrites it"
    );
}

/// Validates a document against the schema of its version. The result is empty if it is valid.
fn schema_errors(document: &Value) -> Vec<String> {
    let supported_version = (1..=document::VERSION).find(|version| document["version"] == *version);
    let version = supported_version.unwrap_or(1);
    schema_violations(&schema(version), document)
}

/// One example document for each field and enum value that version 2 added, with its name in the
/// schema.
fn version_2_examples() -> Vec<(&'static str, Value)> {
    let document = |host: Value, policy: Value| {
        json!({
            "format": "headroom-plan", "version": 2, "platform": "proxmox-ve",
            "hosts": [host], "policy": policy,
        })
    };
    let host = json!({"name": "n1", "memoryMib": 1024, "cores": 4});
    let offline = json!({"name": "n1", "memoryMib": 0, "cores": 0, "state": "offline"});
    let mut documents = vec![
        ("State/offline", document(offline, json!({}))),
        (
            "Policy/witnessPlace",
            document(host.clone(), json!({"witnessPlace": {"faultDomain": "A"}})),
        ),
    ];
    // Builds a minimal document with `field` set in the object at the JSON pointer.
    let with_field = |pointer: &str, field: &str, value: &Value| {
        let mut document = document(host.clone(), json!({}));
        document["vms"] = json!([{"name": "v1", "memoryMib": 1024, "vcpus": 1}]);
        if pointer.starts_with("/pools") {
            document["pools"] = json!([{"name": "HDD"}]);
        }
        if pointer.starts_with("/services") {
            document["services"] = json!([{"name": "Shop"}]);
        }
        if pointer.ends_with("/disks/0") {
            document["vms"][0]["disks"] = json!([{"provisionedGigabytes": 100}]);
        }
        for part in ["storage", "network", "operations", "readiness", "costs"] {
            document[part] = json!({});
        }
        if pointer.ends_with("/ports/0") {
            document["network"] = json!({"ports": [{"count": 2}]});
        }
        document.pointer_mut(pointer).unwrap()[field] = value.clone();
        let fields = document.as_object_mut().unwrap();
        fields.retain(|_, part| *part != json!({}));
        document
    };
    // Each entry is (name in the schema, JSON pointer of the parent object, value).
    let fields = [
        ("Policy/targetPercent", "/policy", json!(80)),
        ("FailureUnit/site", "/policy", json!("site")),
        ("Host/site", "/hosts/0", json!("Berlin")),
        ("Host/drives", "/hosts/0", json!(4)),
        ("Host/driveGigabytes", "/hosts/0", json!(3840)),
        ("Host/price", "/hosts/0", json!(12_000)),
        ("Host/gpuParts", "/hosts/0", json!(4)),
        ("Host/processor", "/hosts/0", json!("Intel Ice Lake")),
        ("Policy/processorCompatibility", "/policy", json!(true)),
        ("Network/ports", "/network", json!([{"count": 2}])),
        ("Ports/roles", "/network/ports/0", json!(["guests"])),
        ("Ports/count", "/network/ports/0", json!(4)),
        ("Ports/gigabitsPerSecond", "/network/ports/0", json!(2.5)),
        ("Ports/team", "/network/ports/0", json!("lbfo")),
        ("Ports/rdma", "/network/ports/0", json!(true)),
        ("Ports/srIov", "/network/ports/0", json!(true)),
        ("Vm/gpuParts", "/vms/0", json!(1)),
        ("Vm/contact", "/vms/0", json!("Ada Byron")),
        ("Network/siteMilliseconds", "/network", json!(2)),
        ("Network/siteGigabitsPerSecond", "/network", json!(10)),
        ("Vm/diskMib", "/vms/0", json!(204_800)),
        ("Vm/diskUsedMib", "/vms/0", json!(0.5)),
        ("Vm/copiesOn", "/vms/0", json!(["n1"])),
        ("Vm/restartsToMove", "/vms/0", json!(true)),
        ("Vm/antiAffinityBy", "/vms/0", json!("site")),
        ("Vm/affinityBy", "/vms/0", json!("site")),
        (
            "Vm/disks",
            "/vms/0",
            json!([{"pool": "HDD", "provisionedGigabytes": 100, "usedGigabytes": 40}]),
        ),
        ("Disk/pool", "/vms/0/disks/0", json!("HDD")),
        ("Disk/provisionedGigabytes", "/vms/0/disks/0", json!(0.5)),
        ("Disk/usedGigabytes", "/vms/0/disks/0", json!(40)),
        ("Pool/name", "/pools/0", json!("SSD")),
        ("Pool/kind", "/pools/0", json!("ceph")),
        ("Pool/protection", "/pools/0", json!("two-copies")),
        ("Pool/drivesPerHost", "/pools/0", json!(4)),
        ("Pool/driveGigabytes", "/pools/0", json!(3840)),
        ("Pool/hosts", "/pools/0", json!(["n1"])),
        ("Pool/usableGigabytes", "/pools/0", json!(20_000)),
        ("Pool/fillPercent", "/pools/0", json!(67.5)),
        ("Pool/copiesApartBy", "/pools/0", json!("fault-domain")),
        ("Pool/place", "/pools/0", json!({"faultDomain": "A"})),
        ("Service/name", "/services/0", json!("Finance")),
        ("Service/vms", "/services/0", json!(["v1"])),
        ("Service/needed", "/services/0", json!(2)),
        ("Service/takeover", "/services/0", json!("guest-cluster")),
        ("Service/nodesElsewhere", "/services/0", json!(1)),
        ("Service/sharedDisk", "/services/0", json!("iscsi")),
        ("Service/monitored", "/services/0", json!(true)),
        ("Service/replicaSeconds", "/services/0", json!(300)),
        ("Service/outageHour", "/services/0", json!(2_500)),
        ("Service/changedGigabytesPerHour", "/services/0", json!(12)),
        ("Service/physicalNodes", "/services/0", json!(1)),
        ("Service/guestWitness", "/services/0", json!(false)),
        ("Service/keepsData", "/services/0", json!(true)),
        ("Service/knowsClusters", "/services/0", json!(false)),
        ("Storage/name", "/storage", json!("SSD")),
        ("Storage/kind", "/storage", json!("ceph")),
        ("Storage/protection", "/storage", json!("three-copies")),
        ("Storage/drivesPerHost", "/storage", json!(4)),
        ("Storage/driveGigabytes", "/storage", json!(3840)),
        ("Storage/rawGigabytes", "/storage", json!(32_000)),
        ("Storage/cacheGigabytes", "/storage", json!(3200)),
        ("Storage/usableGigabytes", "/storage", json!(20_000)),
        ("Storage/fillPercent", "/storage", json!(67.5)),
        ("Storage/copiesApartBy", "/storage", json!("fault-domain")),
        ("Storage/place", "/storage", json!("elsewhere")),
        ("Storage/writtenMegabytesPerSecond", "/storage", json!(35)),
        ("Network/setupMilliseconds", "/network", json!(2_000)),
        ("Network/resumeMilliseconds", "/network", json!(300)),
        ("Network/changeoverMilliseconds", "/network", json!(1_000)),
        ("Network/guestTickMilliseconds", "/network", json!(10)),
        ("Network/emptyPageNanoseconds", "/network", json!(1_000)),
        ("Transport/smb", "/network", json!("smb")),
        ("Transport/tunnel", "/network", json!("tunnel")),
        ("Method/post-copy-after-pass", "/network", json!("post-copy-after-pass")),
        ("Method/stop-and-copy", "/network", json!("stop-and-copy")),
        ("Operations/resiliencyLevel", "/operations", json!("always-isolate")),
        ("always-isolate", "/operations", json!("always-isolate")),
        ("isolate-on-special-heartbeat", "/operations", json!("isolate-on-special-heartbeat")),
        ("Operations/resiliencySeconds", "/operations", json!(10)),
        ("Operations/guestPatchesPerYear", "/operations", json!(6)),
        ("Operations/guestPatchMinutes", "/operations", json!(8)),
        ("Operations/guestMtbfHours", "/operations", json!(4_000)),
        ("Operations/loadBalancerSeconds", "/operations", json!(15)),
        ("Operations/detectionSeconds", "/operations", json!(300)),
        ("Readiness/met", "/readiness", json!(["H1", "P3"])),
        ("Readiness/missing", "/readiness", json!(["H2"])),
        ("Readiness/accepted", "/readiness", json!(["H2: two sites"])),
        ("Costs/currency", "/costs", json!("EUR")),
        ("Costs/outageHour", "/costs", json!(4_000)),
        ("Costs/yearsOfUse", "/costs", json!(6)),
        ("Costs/processors", "/costs", json!(1)),
        ("Costs/coreYear", "/costs", json!(135)),
        ("Costs/standard16Cores", "/costs", json!(1_070)),
        ("Costs/datacenter16Cores", "/costs", json!(6_200)),
        ("Costs/windowsVms", "/costs", json!(12)),
        ("Costs/hostWatts", "/costs", json!(450)),
        ("Costs/megawattHour", "/costs", json!(250)),
    ];
    for (name, pointer, value) in &fields {
        // A name is `Type/field`, except for enum values, whose field is given here.
        let field = match *name {
            "FailureUnit/site" => "failureUnit",
            "Transport/smb" | "Transport/tunnel" => "transport",
            "Method/post-copy-after-pass" | "Method/stop-and-copy" => "method",
            "always-isolate" | "isolate-on-special-heartbeat" => "resiliencyLevel",
            name => name.rsplit('/').next().unwrap(),
        };
        documents.push((name, with_field(pointer, field, value)));
    }
    for kind in StorageKind::ALL.iter().map(|kind| kind.word()).filter(|kind| kind.since <= 2) {
        let kind = kind.key;
        documents.push((kind, with_field("/storage", "kind", &json!(kind))));
    }
    for protection in Protection::ALL.iter().map(|choice| choice.word().key) {
        documents.push((protection, with_field("/storage", "protection", &json!(protection))));
    }
    for takeover in Takeover::ALL.iter().map(|choice| choice.word().key) {
        documents.push((takeover, with_field("/services/0", "takeover", &json!(takeover))));
    }
    for disk in SharedDisk::ALL.iter().map(|choice| choice.word().key) {
        documents.push((disk, with_field("/services/0", "sharedDisk", &json!(disk))));
    }
    for role in PortRole::ALL.iter().map(|choice| choice.word().key) {
        documents.push((role, with_field("/network/ports/0", "roles", &json!([role]))));
    }
    for team in Team::ALL.iter().map(|choice| choice.word().key) {
        documents.push((team, with_field("/network/ports/0", "team", &json!(team))));
    }
    documents
}

/// The fields and enum values of a schema, such as `Policy/witnessPlace` and `State/offline`.
fn schema_names(schema: &Value) -> Vec<String> {
    let mut names = Vec::new();
    for (type_name, definition) in schema["$defs"].as_object().unwrap() {
        let fields = definition["properties"].as_object().into_iter().flatten();
        names.extend(fields.map(|(field, _)| format!("{type_name}/{field}")));
        let variants = definition["enum"].as_array().into_iter().flatten();
        names.extend(variants.map(|variant| format!("{type_name}/{}", variant.as_str().unwrap())));
    }
    names
}

#[test]
fn version_2_fields_round_trip_and_are_rejected_in_version_1() {
    // Until it is dropped, this guard collects the recorded messages for the wording snapshot.
    let _wording = wording::snapshot!();

    let v1_names = schema_names(&schema(1));
    let mut added_names = schema_names(&schema(2));
    added_names.retain(|name| !v1_names.contains(name));
    let examples = version_2_examples();
    let example_names: Vec<&str> = examples.iter().map(|(name, _)| *name).collect();
    for name in &added_names {
        // The values of an entirely new enum are listed without their type name.
        let variant = name.rsplit('/').next().unwrap();
        let has_example =
            example_names.contains(&name.as_str()) || example_names.contains(&variant);
        assert!(has_example, "no example of {name}");
    }
    assert_eq!(added_names.len(), example_names.len());
    for (name, mut document) in examples {
        assert_eq!(schema_errors(&document), Vec::<String>::new(), "{name}");
        let plan = document::from_value(document.clone()).unwrap();
        assert_eq!(document::to_value(&plan), without_defaults(&document), "{name}");
        document["version"] = 1.into();
        assert_ne!(schema_errors(&document), Vec::<String>::new(), "{name}");
        let problem = document::from_value(document).unwrap_err();
        // E3001 is an invalid plan file.
        assert_eq!(problem.code.0, 3001, "{problem}");
        assert!(wording::mentions(&problem.cause, &["2"]), "{problem}");
        if name == "Host/site" {
            wording::record(&problem.cause);
        }
        assert!(problem.action.contains("\"version\": 2"), "{problem}");
    }
}

/// Removes an empty policy, as the encoder does.
fn without_defaults(document: &Value) -> Value {
    let mut document = document.clone();
    if document["policy"] == json!({}) {
        document.as_object_mut().unwrap().remove("policy");
    }
    document
}

proptest! {
    #[test]
    fn every_written_document_is_valid(plan in arbitrary::plans()) {
        let document = document::to_value(&plan);
        prop_assert_eq!(schema_errors(&document), Vec::<String>::new(), "{}", document);
    }

    /// After any value is replaced, a document that still satisfies the schema must decode.
    #[test]
    fn every_valid_document_can_be_read(
        plan in arbitrary::plans(),
        index in any::<prop::sample::Index>(),
        replacement in prop::sample::select(replacement_values()),
    ) {
        let mut document = document::to_value(&plan);
        let mut pointers = Vec::new();
        collect_pointers(&document, String::new(), &mut pointers);
        *document.pointer_mut(&pointers[index.index(pointers.len())]).unwrap() = replacement;
        let decoded = document::from_value(document.clone());
        prop_assert!(!schema_errors(&document).is_empty() || decoded.is_ok(), "{:?} {}", decoded, document);
    }
}

/// Values of every JSON type, most of which are invalid for most fields.
fn replacement_values() -> Vec<Value> {
    vec![
        json!(null),
        json!(true),
        json!(-1),
        json!(0),
        json!(7),
        json!(1.5),
        // `u32::MAX` and the first value above it.
        json!(4_294_967_295_u64),
        json!(4_294_967_296_u64),
        json!(1e17),
        json!(1e30),
        json!(""),
        json!("high"),
        json!("formula"),
        json!([]),
        json!([""]),
        json!([1]),
        json!({}),
        json!({"startupMib": 1, "minimumMib": 1, "maximumMib": 1}),
        json!({"memoryMib": 1, "vcpus": 1}),
    ]
}

/// Collects the JSON pointers of `value` and of every value nested in it.
fn collect_pointers(value: &Value, pointer: String, pointers: &mut Vec<String>) {
    match value {
        Value::Object(fields) => {
            for (name, field) in fields {
                collect_pointers(field, format!("{pointer}/{name}"), pointers);
            }
        }
        Value::Array(items) => {
            for (number, item) in items.iter().enumerate() {
                collect_pointers(item, format!("{pointer}/{number}"), pointers);
            }
        }
        _ => {}
    }
    pointers.push(pointer);
}

#[test]
fn the_document_in_the_documentation_is_valid() {
    let text = include_str!("../../../../../docs/reference/plan-file.md");
    let example = text.split("```json\n").nth(1).unwrap();
    let example = example.split("```").next().unwrap();
    let document: Value = serde_json::from_str(example).unwrap();
    assert_eq!(schema_errors(&document), Vec::<String>::new());
    assert!(document::decode(example).is_ok());
}

/// Applies `change` to a valid document, and asserts that the schema and the decoder both reject
/// the result.
fn assert_rejected(change: impl Fn(&mut Value)) {
    let mut document = json!({
        "format": "headroom-plan", "version": 1, "platform": "proxmox-ve",
        "vms": [{"name": "a", "memoryMib": 1024, "vcpus": 1}],
    });
    assert_eq!(schema_errors(&document), Vec::<String>::new());
    change(&mut document);
    assert!(!schema_errors(&document).is_empty(), "{document}");
    assert!(document::from_value(document.clone()).is_err(), "{document}");
}

#[test]
fn schema_and_decoder_both_reject_invalid_documents() {
    assert_rejected(|document| document["format"] = "other".into());
    // Version 12 does not exist, and `witnessPlace` needs version 2.
    assert_rejected(|document| document["version"] = 12.into());
    assert_rejected(|document| document["network"] = json!({"insecure": true}));
    assert_rejected(|document| document["assumed"] = json!({"platform": "proxmox-ve"}));
    assert_rejected(|document| document["policy"] = json!({"witnessPlace": "elsewhere"}));
    assert_rejected(|document| document["platform"] = "abacus".into());
    assert_rejected(|document| document["memory"] = 1.into());
    assert_rejected(|document| document["vms"][0]["vcpus"] = json!(1.5));
    assert_rejected(|document| document["vms"][0]["memoryMib"] = json!(-1));
    assert_rejected(|document| document["vms"][0]["memoryMib"] = json!(null));
    assert_rejected(|document| document["policy"] = json!({"tolerate": 4_294_967_296_u64}));
    // `dynamicMemory` excludes `memoryMib`, and the two overhead fields exclude each other.
    assert_rejected(|document| {
        document["vms"][0]["dynamicMemory"] =
            json!({"startupMib": 1, "minimumMib": 1, "maximumMib": 2});
    });
    assert_rejected(|document| {
        document["policy"] = json!({"vmOverhead": "formula", "vmOverheadMib": 1});
    });
    assert_rejected(|document| {
        document.as_object_mut().unwrap().remove("platform");
    });
}

#[test]
fn the_fields_for_disk_copies_need_version_3() {
    for (pointer, field, value) in [
        ("/vms/0", "localDisks", json!(true)),
        ("/vms/0", "diskWriteMegabytesPerSecond", json!(5)),
        ("/storage", "replicationSeconds", json!(60)),
    ] {
        let mut document = json!({
            "format": "headroom-plan", "version": 3, "platform": "proxmox-ve", "storage": {},
            "vms": [{"name": "vm", "memoryMib": 1024, "vcpus": 1}],
        });
        document.pointer_mut(pointer).unwrap()[field] = value.clone();
        assert_eq!(schema_errors(&document), Vec::<String>::new(), "{field}");
        let written = document::to_value(&document::from_value(document.clone()).unwrap());
        assert_eq!(written["version"], 3, "{field}");
        assert_eq!(written.pointer(pointer).unwrap()[field], value);
        document["version"] = json!(2);
        assert!(document::from_value(document).is_err(), "{field}");
    }
}

/// Three hosts and two VMs, with the notes in which release 0.6.0 saved snapshots and software versions.
fn noted_facts() -> Value {
    let note = |code: u32, subjects: &str, name: &str| json!({"check": "inventory", "result": "read", "code": code, subjects: [name]});
    json!({
        "format": "headroom-plan", "version": 5, "platform": "proxmox-ve",
        "hosts": [{"name": "h1", "count": 3, "memoryMib": 65536, "cores": 8}],
        "vms": [{"name": "a", "memoryMib": 1024, "vcpus": 1}, {"name": "b", "memoryMib": 1024, "vcpus": 1}],
        "importNotes": [note(3448, "vms", "b"), note(3449, "hosts", "h3"), note(3449, "hosts", "h2")],
    })
}

#[test]
fn facts_in_released_notes_become_fields() {
    let mut plan = document::from_value(noted_facts()).unwrap();
    let written = document::to_value(&plan);
    assert_eq!(written["importNotes"], noted_facts()["importNotes"]);
    assert_eq!(document::from_value(written).as_ref(), Ok(&plan));

    plan.import_notes.clear();
    let written = document::to_value(&plan);
    assert_eq!(schema_errors(&written), Vec::<String>::new());
    assert_eq!(written["version"], 8);
    assert_eq!([0, 1].map(|vm| written["vms"][vm]["localSnapshot"] == true), [false, true]);
    let ages = |[first, second]: [&str; 2]| json!([{"hosts": [first], "newerVersions": 1}, {"hosts": [second], "newerVersions": 2}]);
    assert_eq!(written["softwareAges"], ages(["h3", "h2"]));
    let hidden = document::to_value(&headroom_document::link::anonymized(&plan));
    assert_eq!(hidden["softwareAges"], ages(["host3", "host2"]));
    assert_eq!(document::from_value(written), Ok(plan));
}

#[test]
fn settings_in_released_notes_become_fields() {
    let rewritten = |code: u32, network: Value| {
        let plan = document::from_value(json!({
            "format": "headroom-plan", "version": 3, "platform": "proxmox-ve", "network": network,
            "importNotes": [{"check": "capacity", "result": "read", "code": code}],
        }));
        let mut written = document::to_value(&plan.unwrap());
        assert_eq!(schema_errors(&written), Vec::<String>::new(), "{code}");
        written.as_object_mut().unwrap().retain(|key, _| key != "format" && key != "platform");
        written
    };
    let limit = |gigabits: u32| json!({"streamLimitGigabitsPerSecond": gigabits});
    assert_eq!(
        rewritten(3450, limit(11)),
        json!({"version": 7, "network": {"insecure": true, "streamLimitGigabitsPerSecond": 11}})
    );
    assert_eq!(
        rewritten(3450, limit(5))["network"],
        json!({"insecure": true, "streamLimitGigabitsPerSecond": 5})
    );
    assert_eq!(rewritten(3450, json!({})), json!({"version": 1}));
    assert_eq!(rewritten(3460, json!({})), json!({"version": 7, "policy": {"autoBalance": true}}));
    let link = json!({"linkGigabitsPerSecond": 10});
    assert_eq!(
        rewritten(3451, link.clone()),
        json!({"version": 7, "network": link, "assumed": link})
    );
    assert_eq!(rewritten(3451, json!({})), json!({"version": 1}));
}

#[test]
fn an_outdated_note_does_not_replace_a_field() {
    let mut plan = document::from_value(noted_facts()).unwrap();
    plan.vms[1].limited_by.local_snapshot = false;
    plan.import_notes.reverse();
    let reopened = document::decode(&document::encode(&plan)).unwrap();
    assert_eq!((reopened.vms, reopened.software_ages), (plan.vms, plan.software_ages));
}

#[test]
fn the_fields_for_moves_need_version_8() {
    for (pointer, field, value) in [
        ("", "softwareAges", json!([{"hosts": ["h1"], "newerVersions": 1}])),
        ("/vms/0", "localSnapshot", json!(true)),
        ("/vms/0", "needsCertificates", json!(true)),
        ("/vms/0", "connectedDevices", json!(["CD/DVD drive 1"])),
        ("/vms/0", "manualShutdown", json!(true)),
    ] {
        let mut document = noted_facts();
        document.pointer_mut(pointer).unwrap()[field] = value.clone();
        (document["version"], document["policy"]) = (json!(7), json!({"autoBalance": true}));
        assert!(!schema_errors(&document).is_empty(), "{field}");
        assert!(document::from_value(document.clone()).is_err(), "{field}");
        document["version"] = json!(8);
        let written = document::to_value(&document::from_value(document).unwrap());
        assert_eq!(schema_errors(&written), Vec::<String>::new(), "{field}");
        assert_eq!(written.pointer(pointer).unwrap()[field], value);
    }
}

#[test]
fn the_fields_for_node_roles_and_mounts_need_version_9() {
    for (pointer, field, value) in [
        ("/policy", "controlPlaneNodesElsewhere", json!(1)),
        ("/policy", "memoryRequestPercent", json!(67)),
        ("", "assumed", json!({"vmsPerHost": 150})),
        ("/vms/0", "bindMount", json!(true)),
    ] {
        let mut document = noted_facts();
        (document["version"], document["policy"]) = (json!(8), json!({"vmsPerHost": 150}));
        document.pointer_mut(pointer).unwrap()[field] = value.clone();
        assert!(!schema_errors(&document).is_empty(), "{field}");
        assert!(document::from_value(document.clone()).is_err(), "{field}");
        document["version"] = json!(9);
        let written = document::to_value(&document::from_value(document).unwrap());
        assert_eq!(schema_errors(&written), Vec::<String>::new(), "{field}");
        assert_eq!(written.pointer(pointer).unwrap()[field], value);
    }
}

#[test]
fn the_date_of_the_inventory_needs_version_10() {
    let dated = |version: u32, date: &str| json!({"format": "headroom-plan", "version": version, "platform": "proxmox-ve", "inventoryDate": date});
    for date in ["2024-02-29", "2026-12-03T14:05:00", "2026-12-03T14:05:00Z"] {
        assert!(document::from_value(dated(9, date)).is_err(), "{date}");
        let written = document::to_value(&document::from_value(dated(10, date)).unwrap());
        assert_eq!(schema_errors(&written), Vec::<String>::new(), "{date}");
        assert_eq!(written, dated(10, date));
    }
    for date in ["", "2026-02-29", "2026-13-01", "03.12.2026", "2026-12-03T24:00:00", "2026-12-0ä"]
    {
        assert!(document::from_value(dated(10, date)).is_err(), "{date}");
    }
}

#[test]
fn a_document_may_name_its_schema() {
    let text = r#"{"$schema": "./plan-v1.schema.json", "format": "headroom-plan", "version": 1,
        "platform": "proxmox-ve"}"#;
    let plan = document::decode(text).unwrap();
    assert!(!document::encode(&plan).contains("$schema"));
    assert_eq!(schema_errors(&serde_json::from_str(text).unwrap()), Vec::<String>::new());
}

/// Editors show these descriptions to users who write a document by hand.
#[test]
fn every_field_is_described() {
    let root = schema(document::VERSION);
    let types = root["$defs"].as_object().unwrap().values().chain([&root]);
    let mut field_count = 0;
    for definition in types {
        for (name, field) in definition["properties"].as_object().into_iter().flatten() {
            assert!(field["description"].is_string(), "{name}");
            field_count += 1;
        }
    }
    // Guards against a schema layout in which the loop finds nothing.
    assert!(field_count > 60, "only {field_count} fields");
}
