//! Checks that the published schemas accept exactly the valid plan files.

use headroom::format::document;
use headroom::model::{PortRole, Protection, SharedDisk, StorageKind, Takeover, Team};
use headroom::settings::choices::Choice;
use proptest::prelude::*;
use serde_json::{Value, json};

use test_support::arbitrary;
use test_support::json_schema::problems_by;
use test_support::wording;

const SCHEMAS: [&str; 4] = [
    include_str!("../../../../../docs/schema/plan-v1.schema.json"),
    include_str!("../../../../../docs/schema/plan-v2.schema.json"),
    include_str!("../../../../../docs/schema/plan-v3.schema.json"),
    include_str!("../../../../../docs/schema/plan-v4.schema.json"),
];

/// The schemas up to this version never change.
const LAST_FINAL: u32 = 3;

fn schema(version: u32) -> Value {
    serde_json::from_str(SCHEMAS[version as usize - 1]).unwrap()
}

#[test]
fn the_published_schemas_are_those_of_the_types() {
    for (version, published) in (1..).zip(SCHEMAS) {
        let text = serde_json::to_string_pretty(&document::schema(version)).unwrap() + "\n";
        #[cfg(not(target_family = "wasm"))]
        if version > LAST_FINAL && std::env::var("HEADROOM_BLESS").is_ok_and(|value| value == "1") {
            let root = test_support::ROOT;
            let file = format!("{root}/docs/schema/plan-v{version}.schema.json");
            std::fs::write(file, text).unwrap();
            continue;
        }
        assert!(
            text == published,
            "docs/schema/plan-v{version}.schema.json differs from the types; HEADROOM_BLESS=1 \
             rewrites it, except for the final versions up to {LAST_FINAL}"
        );
    }
}

/// What is wrong with a document by the schema of its version; empty: it is valid.
fn problems(document: &Value) -> Vec<String> {
    let known = (1..=document::VERSION).find(|version| document["version"] == *version);
    let version = known.unwrap_or(1);
    problems_by(&schema(version), document)
}

/// One document for each field, or word of a choice, that came with version 2, by its path.
fn documents_of_version_2() -> Vec<(&'static str, Value)> {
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
    let with = |at: &str, field: &str, value: &Value| {
        let mut document = document(host.clone(), json!({}));
        document["vms"] = json!([{"name": "v1", "memoryMib": 1024, "vcpus": 1}]);
        if at.starts_with("/pools") {
            document["pools"] = json!([{"name": "HDD"}]);
        }
        if at.starts_with("/services") {
            document["services"] = json!([{"name": "Shop"}]);
        }
        if at.ends_with("/disks/0") {
            document["vms"][0]["disks"] = json!([{"provisionedGigabytes": 100}]);
        }
        for part in ["storage", "network", "operations", "readiness", "costs"] {
            document[part] = json!({});
        }
        if at.ends_with("/ports/0") {
            document["network"] = json!({"ports": [{"count": 2}]});
        }
        document.pointer_mut(at).unwrap()[field] = value.clone();
        let fields = document.as_object_mut().unwrap();
        fields.retain(|_, part| *part != json!({}));
        document
    };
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
        (
            "Method/post-copy-after-pass",
            "/network",
            json!("post-copy-after-pass"),
        ),
        ("Method/stop-and-copy", "/network", json!("stop-and-copy")),
        (
            "Operations/resiliencyLevel",
            "/operations",
            json!("always-isolate"),
        ),
        ("always-isolate", "/operations", json!("always-isolate")),
        (
            "isolate-on-special-heartbeat",
            "/operations",
            json!("isolate-on-special-heartbeat"),
        ),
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
    for (name, at, value) in &fields {
        let field = match *name {
            "FailureUnit/site" => "failureUnit",
            "Transport/smb" | "Transport/tunnel" => "transport",
            "Method/post-copy-after-pass" | "Method/stop-and-copy" => "method",
            "always-isolate" | "isolate-on-special-heartbeat" => "resiliencyLevel",
            name => name.rsplit('/').next().unwrap(),
        };
        documents.push((name, with(at, field, value)));
    }
    for kind in StorageKind::ALL.iter().map(|kind| kind.word().key) {
        documents.push((kind, with("/storage", "kind", &json!(kind))));
    }
    for protection in Protection::ALL.iter().map(|one| one.word().key) {
        documents.push((
            protection,
            with("/storage", "protection", &json!(protection)),
        ));
    }
    for takeover in Takeover::ALL.iter().map(|one| one.word().key) {
        documents.push((takeover, with("/services/0", "takeover", &json!(takeover))));
    }
    for disk in SharedDisk::ALL.iter().map(|one| one.word().key) {
        documents.push((disk, with("/services/0", "sharedDisk", &json!(disk))));
    }
    for role in PortRole::ALL.iter().map(|one| one.word().key) {
        documents.push((role, with("/network/ports/0", "roles", &json!([role]))));
    }
    for team in Team::ALL.iter().map(|one| one.word().key) {
        documents.push((team, with("/network/ports/0", "team", &json!(team))));
    }
    documents
}

/// The fields and the words that a schema has: `Policy/witnessPlace`, `State/offline`.
fn named(schema: &Value) -> Vec<String> {
    let mut names = Vec::new();
    for (of, part) in schema["$defs"].as_object().unwrap() {
        let fields = part["properties"].as_object().into_iter().flatten();
        names.extend(fields.map(|(field, _)| format!("{of}/{field}")));
        let words = part["enum"].as_array().into_iter().flatten();
        names.extend(words.map(|word| format!("{of}/{}", word.as_str().unwrap())));
    }
    names
}

#[test]
fn what_came_with_version_2_is_written_as_version_2_and_refused_in_version_1() {
    let _wording = wording::snapshot!();

    let known = named(&schema(1));
    let mut newer = named(&schema(2));
    newer.retain(|name| !known.contains(name));
    let examples = documents_of_version_2();
    let shown: Vec<&str> = examples.iter().map(|(name, _)| *name).collect();
    for name in &newer {
        // Words of choices that are new as a whole go by themselves.
        let word = name.rsplit('/').next().unwrap();
        let is_shown = shown.contains(&name.as_str()) || shown.contains(&word);
        assert!(is_shown, "no example of {name}");
    }
    assert_eq!(newer.len(), shown.len());
    for (name, mut document) in examples {
        assert_eq!(problems(&document), Vec::<String>::new(), "{name}");
        let plan = document::from_value(document.clone()).unwrap();
        assert_eq!(
            document::to_value(&plan),
            without_defaults(&document),
            "{name}"
        );
        document["version"] = 1.into();
        assert_ne!(problems(&document), Vec::<String>::new(), "{name}");
        let refused = document::from_value(document).unwrap_err();
        assert_eq!(refused.code.0, 3001, "{refused}");
        assert!(wording::mentions(&refused.cause, &["2"]), "{refused}");
        if name == "Host/site" {
            wording::record(&refused.cause);
        }
        assert!(refused.action.contains("\"version\": 2"), "{refused}");
    }
}

/// A document as it is written: without an empty policy.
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
        prop_assert_eq!(problems(&document), Vec::<String>::new(), "{}", document);
    }

    /// Whatever takes the place of a value: what is valid by the schema can be read.
    #[test]
    fn every_valid_document_can_be_read(
        plan in arbitrary::plans(),
        at in any::<prop::sample::Index>(),
        with in prop::sample::select(foreign()),
    ) {
        let mut document = document::to_value(&plan);
        let mut places = Vec::new();
        pointers(&document, String::new(), &mut places);
        *document.pointer_mut(&places[at.index(places.len())]).unwrap() = with;
        let read = document::from_value(document.clone());
        prop_assert!(!problems(&document).is_empty() || read.is_ok(), "{:?} {}", read, document);
    }
}

/// Values of every kind, most of which are wrong in most places.
fn foreign() -> Vec<Value> {
    vec![
        json!(null),
        json!(true),
        json!(-1),
        json!(0),
        json!(7),
        json!(1.5),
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

/// The address of every value of a document.
fn pointers(value: &Value, at: String, all: &mut Vec<String>) {
    match value {
        Value::Object(fields) => {
            for (name, field) in fields {
                pointers(field, format!("{at}/{name}"), all);
            }
        }
        Value::Array(items) => {
            for (number, item) in items.iter().enumerate() {
                pointers(item, format!("{at}/{number}"), all);
            }
        }
        _ => {}
    }
    all.push(at);
}

#[test]
fn the_document_in_the_documentation_is_valid() {
    let text = include_str!("../../../../../docs/document.md");
    let example = text.split("```json\n").nth(1).unwrap();
    let example = example.split("```").next().unwrap();
    let document: Value = serde_json::from_str(example).unwrap();
    assert_eq!(problems(&document), Vec::<String>::new());
    assert!(document::decode(example).is_ok());
}

fn check_refused(change: impl Fn(&mut Value)) {
    let mut document = json!({
        "format": "headroom-plan", "version": 1, "platform": "proxmox-ve",
        "vms": [{"name": "a", "memoryMib": 1024, "vcpus": 1}],
    });
    assert_eq!(problems(&document), Vec::<String>::new());
    change(&mut document);
    assert!(!problems(&document).is_empty(), "{document}");
    assert!(
        document::from_value(document.clone()).is_err(),
        "{document}"
    );
}

#[test]
fn what_is_no_document_is_not_valid() {
    check_refused(|document| document["format"] = "other".into());
    check_refused(|document| document["version"] = 5.into());
    check_refused(|document| document["policy"] = json!({"witnessPlace": "elsewhere"}));
    check_refused(|document| document["platform"] = "abacus".into());
    check_refused(|document| document["memory"] = 1.into());
    check_refused(|document| document["vms"][0]["vcpus"] = json!(1.5));
    check_refused(|document| document["vms"][0]["memoryMib"] = json!(-1));
    check_refused(|document| document["vms"][0]["memoryMib"] = json!(null));
    check_refused(|document| document["policy"] = json!({"tolerate": 4_294_967_296_u64}));
    check_refused(|document| {
        document["vms"][0]["dynamicMemory"] =
            json!({"startupMib": 1, "minimumMib": 1, "maximumMib": 2});
    });
    check_refused(|document| {
        document["policy"] = json!({"vmOverhead": "formula", "vmOverheadMib": 1});
    });
    check_refused(|document| {
        document.as_object_mut().unwrap().remove("platform");
    });
}

#[test]
fn the_fields_for_disk_copies_need_version_3() {
    for (place, field, value) in [
        ("/vms/0", "localDisks", json!(true)),
        ("/vms/0", "diskWriteMegabytesPerSecond", json!(5)),
        ("/storage", "replicationSeconds", json!(60)),
    ] {
        let mut document = json!({
            "format": "headroom-plan", "version": 3, "platform": "proxmox-ve", "storage": {},
            "vms": [{"name": "vm", "memoryMib": 1024, "vcpus": 1}],
        });
        document.pointer_mut(place).unwrap()[field] = value.clone();
        assert_eq!(problems(&document), Vec::<String>::new(), "{field}");
        let written = document::to_value(&document::from_value(document.clone()).unwrap());
        assert_eq!(written["version"], 3, "{field}");
        assert_eq!(written.pointer(place).unwrap()[field], value);
        document["version"] = json!(2);
        assert!(document::from_value(document).is_err(), "{field}");
    }
}

#[test]
fn a_document_may_name_its_schema() {
    let text = r#"{"$schema": "./plan-v1.schema.json", "format": "headroom-plan", "version": 1,
        "platform": "proxmox-ve"}"#;
    let plan = document::decode(text).unwrap();
    assert!(!document::encode(&plan).contains("$schema"));
    assert_eq!(
        problems(&serde_json::from_str(text).unwrap()),
        Vec::<String>::new()
    );
}

/// Whoever edits a document by hand sees what each field means.
#[test]
fn every_field_is_described() {
    let root = schema(document::VERSION);
    let types = root["$defs"].as_object().unwrap().values().chain([&root]);
    let mut fields = 0;
    for one in types {
        for (name, field) in one["properties"].as_object().into_iter().flatten() {
            assert!(field["description"].is_string(), "{name}");
            fields += 1;
        }
    }
    assert!(fields > 60, "only {fields} fields");
}
