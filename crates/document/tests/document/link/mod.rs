//! Tests that a plan's link survives mail clients, URL scanners and pasting, and that a damaged
//! link gives a specific error.

mod anonymous;
mod lengths;

use base64::Engine;
use headroom_document::{document, link};
use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup, WitnessPlace};
use headroom_model::units::Memory;
use proptest::prelude::*;

use test_support::arbitrary;
use test_support::wording;

proptest! {
    #[test]
    fn encode_then_decode_round_trips(plan in arbitrary::plans()) {
        let payload = link::encode(&plan);
        prop_assert!(payload.chars().all(|c| c.is_ascii_alphanumeric() || "-_".contains(c)));
        prop_assert_eq!(link::decode(&payload), Ok(plan));
    }

    #[test]
    fn arbitrary_text_never_panics(text in any::<String>()) {
        let _ = link::decode(&text);
    }

    #[test]
    fn arbitrary_payload_never_panics(text in "[1-5][A-Za-z0-9_-]{0,200}") {
        let _ = link::decode(&text);
    }

    #[test]
    fn a_changed_character_never_opens_another_plan(
        plan in arbitrary::plans(),
        index in any::<prop::sample::Index>(),
        replacement in any::<char>(),
    ) {
        let mut payload: Vec<char> = link::encode(&plan).chars().collect();
        let index = index.index(payload.len());
        payload[index] = replacement;
        if let Ok(opened) = link::decode(&payload.into_iter().collect::<String>()) {
            prop_assert_eq!(opened, plan);
        }
    }

    #[test]
    fn truncated_link_reports_how_much_is_missing(
        plan in arbitrary::plans(),
        index in any::<prop::sample::Index>(),
    ) {
        let payload = link::encode(&plan);
        let length = 1 + index.index(payload.len() - 1);
        let problem = link::decode(&payload[..length]).unwrap_err();
        prop_assert_eq!(problem.code.to_string(), "E3102");
        if length >= 20 {
            let expected = format!("{length} of {} characters", payload.len());
            prop_assert!(problem.cause.contains(&expected), "{} / {}", problem, expected);
        }
    }
}

fn small_plan() -> Plan {
    let mut plan = Plan::empty("Small", PlatformId::Vsphere8);
    plan.hosts.push(HostGroup::new("esx1", Memory::from_gib(256), 16));
    plan.vms.push(VmGroup::new("db=1/2", Memory::from_gib(8), 2));
    plan
}

/// Asserts that `text` decodes to `small_plan()`.
#[track_caller]
fn assert_opens(text: &str) {
    assert_eq!(link::decode(text), Ok(small_plan()), "{text}");
}

#[test]
fn opens_in_common_pasted_forms() {
    let payload = link::encode(&small_plan());
    let url = format!("https://example.org/headroom/#{payload}");
    assert_opens(&payload);
    assert_opens(&format!("#{payload}"));
    assert_opens(&url);
    assert_opens(&format!("  \n{url}\n\n"));
    assert_opens(&format!("<{url}>"));
    assert_opens(&format!("(see {url})").replace("see ", ""));
    assert_opens(&format!("“{url}”."));
    assert_opens(&format!("[{url}],"));
    assert_opens(&format!("https://example.org/headroom/#/assess/{payload}"));
    assert_opens(&format!("https://example.org/headroom/#plan={payload}"));
    assert_opens(&format!("https://example.org/headroom/#{payload}&utm=x"));
    assert_opens(&format!("https://example.org/headroom/%23{payload}"));
    assert_opens(&format!("https://example.org/headroom/%2523{payload}"));
    assert_opens(&format!("{url} and some words"));
    assert_opens(&url.replace("1", "%31"));
}

#[test]
fn a_link_broken_into_quoted_lines_opens() {
    let payload = link::encode(&small_plan());
    let (first, rest) = payload.split_at(30);
    assert_opens(&format!("> https://example.org/#{first}\r\n> {rest}\r\n"));
    assert_opens(&format!("https://example.org/#{first}\u{200b}\n  {rest}"));
    assert_opens(&format!("{first}\n{rest}"));
}

#[test]
fn a_link_wrapped_by_a_mail_scanner_opens() {
    let payload = link::encode(&small_plan());
    for hash in ["%23", "%2523"] {
        assert_opens(&format!(
            "https://eur01.safelinks.protection.outlook.com/?url=https%3A%2F%2Fexample.org\
             %2Fheadroom%2F{hash}{payload}&data=05%7C02%7Ca%40b.example&sdata=x%3D&reserved=0"
        ));
    }
    assert_opens(&format!(
        "https://eur01.safelinks.protection.outlook.com/ap/x-59584e83/?url=https%3A%2F%2F\
         example.org%2F&data=05%7C02&reserved=0#{payload}"
    ));
}

#[test]
fn opens_after_rewriting_by_other_tools() {
    let payload = link::encode(&small_plan());
    let url = format!("https://example.org/headroom/#{payload}");
    assert_opens(&format!("[The plan]({url} \"Plan #1\")"));
    assert_opens(&format!("[InternetShortcut]\r\nURL={url}\r\nIconIndex=0\r\n"));
    assert_opens(&format!("{url}?utm_source=mail&utm_medium=x"));
    assert_opens(&format!("\u{200e}{url}\u{202c}\u{2069}"));
    assert_opens(&url.replace('-', "+").replace("_", "/").replace("https:++", "https://"));
    let (start, rest) = url.split_at(60);
    assert_opens(&format!("{}=\r\n{rest}", start.replace('#', "=23")));
    let proofpoint_encode = |text: &str| {
        let escaped = text.chars().map(|character| match character {
            '/' => "_".to_owned(),
            ':' | '#' | '-' | '_' => format!("-{:02X}", character as u32),
            character => character.to_string(),
        });
        escaped.collect::<String>()
    };
    assert_opens(&format!(
        "https://urldefense.proofpoint.com/v2/url?u={}&d=DwMFaQ&c=x",
        proofpoint_encode(&url)
    ));
    assert_opens(&format!("https://urldefense.com/v3/__{}__;Iw!!ABC!xyz$", url.replace('#', "*")));
    assert_opens(&url.replace('_', "\\_"));
    assert_opens(&url.replace('-', " "));
    assert_opens(&format!("{url}:~:text=Small"));
    // A URL that two scanners have wrapped in turn.
    let nested = format!(
        "https://urldefense.proofpoint.com/v2/url?u={}&d=DwMFaQ&c=x",
        proofpoint_encode(&url)
    );
    let nested = nested.replace('?', "%3F").replace('&', "%26").replace('=', "%3D");
    assert_opens(&format!("https://eur01.safelinks.protection.outlook.com/?url={nested}&data=05"));
    let encoded = base64::engine::general_purpose::STANDARD.encode(&url);
    assert_opens(&format!(
        "https://eu-west-1.protection.sophos.com?d=example.org&u={encoded}&i=1&h=2"
    ));
    // The same URL in a quoted-printable email.
    let quoted = encoded.replace('=', "=3D");
    let (start, rest) = quoted.split_at(40);
    assert_opens(&format!(
        "https://eu-west-1.protection.sophos.com?d=3Dexample.org&u=3D{start}=\r\n{rest}&i=3D1&h=3D2"
    ));
}

#[test]
fn inventory_round_trips_through_a_link() {
    let _wording = wording::snapshot!();
    let text = "VM,vCPU,Memory (GB)\na,2,4\n";
    let payload = link::inventory::encode(text.as_bytes());
    for link in [
        format!("#{payload}"),
        format!("https://example.org/#{payload}"),
        format!("[The cluster](https://example.org/#{payload})"),
        format!("[InternetShortcut]\r\nURL=https://example.org/#{payload}\r\n"),
        format!("<a href=\"https://example.org/#{payload}\">The cluster</a>"),
        format!("Hello,\n\nsee https://example.org/#{payload}.\n\nRegards"),
    ] {
        let opened = headroom_import::detect_and_open_text(&link, None).unwrap();
        assert_eq!(opened.plan.vms[0].name, "a");
    }
    let rows = (0..40).map(|index| format!("vm-{},{},4\n", index * 7919, index % 9 + 1));
    let text = format!("{text}{}", rows.collect::<String>());
    let payload = link::inventory::encode(text.as_bytes());
    let url = format!("https://example.org/#{payload}");
    let wrap_lines = |line_end: &str| {
        let characters: Vec<char> = url.chars().collect();
        let lines = characters.chunks(75).map(String::from_iter);
        lines.collect::<Vec<String>>().join(line_end)
    };
    for signature in ["", "Bob", "Regards", "Regards\nBob", "Grüße\nBob"] {
        for link in [
            format!("{}\n\n{signature}", wrap_lines("\n")),
            format!("Hello,\n\n{}\n\n{signature}", wrap_lines("=\r\n")),
            format!("<a href=3D\"{}\">{}…</a>\n{signature}", wrap_lines("=\r\n"), &url[..60]),
        ] {
            let decoded = link::inventory::decode(&link);
            assert_eq!(decoded, Some(Ok(text.clone().into_bytes())), "{link}");
        }
    }
    let decode_error =
        |payload: &str| link::inventory::decode(&format!("#{payload}")).unwrap().unwrap_err();
    let truncated = decode_error(&payload[..payload.len() - 20]);
    assert_eq!(truncated.code.to_string(), "E3102", "{truncated}");
    let nested = link::inventory::encode(format!("#{payload}").as_bytes());
    let nested = headroom_import::detect_and_open_text(&format!("#{nested}"), None);
    wording::record(&nested.unwrap_err().cause);
}

/// Asserts that decoding `text` fails with `code`, and that the message mentions `values`.
#[track_caller]
fn assert_rejected(text: &str, code: &str, values: &[&str]) {
    let problem = link::decode(text).unwrap_err();
    assert_eq!(problem.code.to_string(), code, "{problem}");
    wording::check(&problem.cause, values);
}

#[test]
fn each_kind_of_invalid_link_has_a_specific_error() {
    let _wording = wording::snapshot!();
    let payload = link::encode(&small_plan());
    assert_rejected("", "E3101", &[]);
    assert_rejected("https://example.org/", "E3101", &[]);
    assert_rejected("https://example.org/#", "E3101", &[]);
    assert_rejected("some words", "E3101", &[]);
    assert_rejected("1", "E3102", &[]);
    assert_rejected(&payload[..payload.len() - 9], "E3102", &["9"]);
    assert_rejected(&format!("{}…", &payload[..60]), "E3102", &[]);
    assert_rejected(&payload.replacen('2', "D", 1), "E3104", &["13", "12"]);
    let flipped = if payload.ends_with('A') { "w" } else { "A" };
    let damaged = format!("{}{flipped}{}", &payload[..40], &payload[41..]);
    assert_rejected(&damaged, "E3103", &[]);
    assert_rejected(&"x".repeat(5 << 20), "E3105", &[]);
}

#[test]
fn ignores_trailing_text() {
    assert_opens(&format!("{}AAAA", link::encode(&small_plan())));
}

#[test]
fn distinguishes_links_from_tables() {
    let payload = link::encode(&small_plan());
    for text in [
        payload.clone(),
        format!("\n<https://example.org/#{payload}>"),
        format!("{}\n{}", &payload[..50], &payload[50..]),
    ] {
        assert!(link::looks_like_link(&text), "{text}");
    }
    for text in
        ["", "name,memory\na,1", "web 1", "1234", "{\"a\": 1}", "host1\nhost2", "# hosts of site A"]
    {
        assert!(!link::looks_like_link(text), "{text}");
    }
}

#[test]
fn a_link_whose_version_is_a_letter_is_found_like_any_other() {
    let payload = include_str!("../../../../../tests/links/vA-nodes.txt").trim();
    let plan = link::decode(payload).unwrap();
    assert!(link::encode(&plan).starts_with('A'));
    for text in
        [payload.to_owned(), format!("#{payload}"), format!("<https://example.org/#{payload}>")]
    {
        assert!(link::looks_like_link(&text), "{text}");
        assert_eq!(link::decode(&text).as_ref(), Ok(&plan));
    }
    let both = format!("{payload}\n\n{}", link::encode(&small_plan()));
    assert_eq!(headroom_document::link::split(&both).len(), 2);
    for text in ["#Accounting", "Accounting-server-1\nAccounting-server-2\nAccounting-server-3"] {
        assert!(!link::looks_like_link(text), "{text}");
    }
}

/// Pairs a link of every released version with the document of the expected plan.
#[test]
fn links_of_released_versions_still_open() {
    let golden = [
        (
            include_str!("../../../../../tests/links/v1-mixed.txt"),
            include_str!("../../../../../tests/links/v1-mixed.json"),
        ),
        (
            include_str!("../../../../../tests/links/v1-failures.txt"),
            include_str!("../../../../../tests/links/v1-failures.json"),
        ),
        (
            include_str!("../../../../../tests/links/v2-mixed.txt"),
            include_str!("../../../../../tests/links/v1-mixed.json"),
        ),
        (
            include_str!("../../../../../tests/links/v2-failures.txt"),
            include_str!("../../../../../tests/links/v1-failures.json"),
        ),
        (
            include_str!("../../../../../tests/links/v2-short.txt"),
            include_str!("../../../../../tests/links/v2-short.json"),
        ),
        (
            include_str!("../../../../../tests/links/v3-offline.txt"),
            include_str!("../../../../../tests/links/v3-offline.json"),
        ),
        (
            include_str!("../../../../../tests/links/v4-checks.txt"),
            include_str!("../../../../../tests/links/v4-checks.json"),
        ),
        (
            include_str!("../../../../../tests/links/v5-pacemaker.txt"),
            include_str!("../../../../../tests/links/v5-pacemaker.json"),
        ),
        (
            include_str!("../../../../../tests/links/v5-resources.txt"),
            include_str!("../../../../../tests/links/v5-resources.json"),
        ),
        (
            include_str!("../../../../../tests/links/v5-load.txt"),
            include_str!("../../../../../tests/links/v5-load.json"),
        ),
        (
            include_str!("../../../../../tests/links/v6-monitors.txt"),
            include_str!("../../../../../tests/links/v6-monitors.json"),
        ),
        (
            include_str!("../../../../../tests/links/v7-processors.txt"),
            include_str!("../../../../../tests/links/v7-processors.json"),
        ),
        (
            include_str!("../../../../../tests/links/v8-assumed.txt"),
            include_str!("../../../../../tests/links/v8-assumed.json"),
        ),
        (
            include_str!("../../../../../tests/links/v9-moves.txt"),
            include_str!("../../../../../tests/links/v9-moves.json"),
        ),
        (
            include_str!("../../../../../tests/links/vA-nodes.txt"),
            include_str!("../../../../../tests/links/vA-nodes.json"),
        ),
        (
            include_str!("../../../../../tests/links/vB-labels.txt"),
            include_str!("../../../../../tests/links/vB-labels.json"),
        ),
    ];
    for (payload, plan) in golden {
        let expected = document::decode(plan).unwrap();
        assert_eq!(link::decode(payload), Ok(expected));
    }
}

/// A plan is encoded in the oldest version that supports all its fields, so released links are
/// reproduced byte for byte.
#[test]
fn encoding_is_stable_for_plans_without_newer_fields() {
    let golden = [
        include_str!("../../../../../tests/links/v2-mixed.txt"),
        include_str!("../../../../../tests/links/v2-failures.txt"),
        include_str!("../../../../../tests/links/v2-short.txt"),
        include_str!("../../../../../tests/links/v3-offline.txt"),
        include_str!("../../../../../tests/links/v4-checks.txt"),
        include_str!("../../../../../tests/links/v5-resources.txt"),
        include_str!("../../../../../tests/links/v5-load.txt"),
    ];
    for payload in golden {
        let plan = link::decode(payload).unwrap();
        assert_eq!(link::encode(&plan), payload.trim_end());
        let version = document::to_value(&plan)["version"].clone();
        assert_eq!(version == 1, payload.starts_with('2'));
    }
}

#[test]
fn long_pacemaker_node_and_attribute_names_round_trip() {
    let text = include_str!("../../../../../tests/links/v5-pacemaker.json");
    for name in ["kvm9", "hv_memory"] {
        let plan = document::decode(&text.replace(name, &"n".repeat(200))).unwrap();
        assert_eq!(link::decode(&link::encode(&plan)), Ok(plan));
    }
}

/// The fault domain that contains the plan's witness, if any.
fn witness_domain(plan: &Plan) -> Option<String> {
    match &plan.policy.witness_place {
        Some(WitnessPlace::FaultDomain(name)) => Some(name.clone()),
        Some(WitnessPlace::Elsewhere) | None => None,
    }
}

/// The non-empty names of the plan and of its hosts, VMs, fault domains and rules.
fn names(plan: &Plan) -> Vec<String> {
    let hosts = plan.hosts.iter();
    let domains = hosts.clone().filter_map(|host| host.fault_domain.clone());
    let rules = plan.vms.iter().flat_map(|vm| [vm.anti_affinity.clone(), vm.affinity.clone()]);
    let owners =
        plan.vms.iter().flat_map(|vm| vm.possible_owners.iter().chain(&vm.current_hosts).cloned());
    let machine_names =
        hosts.map(|host| host.name.clone()).chain(plan.vms.iter().map(|vm| vm.name.clone()));
    let all_names = machine_names
        .chain(domains)
        .chain(rules.flatten())
        .chain(owners)
        .chain(witness_domain(plan))
        .chain([plan.name.clone()]);
    all_names.filter(|name| !name.is_empty()).collect()
}

proptest! {
    #[test]
    fn short_link_drops_names_but_keeps_all_machines(plan in arbitrary::plans()) {
        let short = link::without_names(&plan);
        prop_assert_eq!(short.host_count(), plan.host_count());
        prop_assert_eq!(short.vm_count(), plan.vm_count());
        let mut policy = plan.policy.clone();
        policy.witness_place.clone_from(&short.policy.witness_place);
        policy.required_labels.clone_from(&short.policy.required_labels);
        policy.ignored_labels.clone_from(&short.policy.ignored_labels);
        prop_assert_eq!(short.required_labels().count(), plan.required_labels().count());
        if plan.vms.iter().any(|vm| vm.cpu_load.is_some()) {
            // The loads of single VMs become one total.
            prop_assert_eq!(short.policy.cpu_load, plan.running_cpu_load().or(policy.cpu_load));
            let short_policy = &short.policy;
            (policy.cpu_load, policy.cpu_load_vcpus) = (short_policy.cpu_load, short_policy.cpu_load_vcpus);
            (policy.cpu_load_vm_sum, policy.cpu_load_is_peak) = (short_policy.cpu_load_vm_sum, short_policy.cpu_load_is_peak);
        }
        prop_assert_eq!(short.policy.clone(), policy);
        prop_assert_eq!(short.policy.witness_place.is_some(), plan.policy.witness_place.is_some());
        let remaining_names = names(&short);
        for name in names(&plan) {
            let is_placeholder = ["host", "group", "rule", "domain", "missing"].iter().any(|prefix| name.starts_with(prefix));
            prop_assert!(is_placeholder || !remaining_names.contains(&name), "{}", name);
        }
        prop_assert_eq!(link::without_names(&short).host_count(), short.host_count());
        prop_assert_eq!(link::decode(&link::encode(&short)), Ok(short));
    }
}

#[test]
fn short_link_groups_identical_hosts_and_vms() {
    let mut plan = Plan::empty("Secret", PlatformId::Vsphere8);
    for name in ["paris", "rome", "oslo"] {
        plan.hosts.push(HostGroup::new(name, Memory::from_gib(256), 16));
    }
    plan.hosts[2].memory = Memory::from_gib(512);
    for (name, owner) in [("a", "rome"), ("b", "rome"), ("c", "oslo"), ("d", "bern")] {
        let mut vm = VmGroup::new(name, Memory::from_gib(8), 2);
        vm.possible_owners = vec![owner.to_owned()];
        vm.current_hosts = vec![owner.to_owned()];
        plan.vms.push(vm);
    }
    let short = link::without_names(&plan);
    let hosts: Vec<_> = short.hosts.iter().map(|host| (&*host.name, host.count)).collect();
    assert_eq!(hosts, [("host1", 2), ("host3", 1)]);
    let vms: Vec<_> =
        short.vms.iter().map(|vm| (&*vm.name, vm.count, &*vm.possible_owners[0])).collect();
    assert_eq!(vms, [("group1-", 2, "host2"), ("group2", 1, "host3"), ("group3", 1, "missing1")]);
}
