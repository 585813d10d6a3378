//! An assumed value stays assumed until it is entered, by every route. The inputs are model-written.

use headroom_model::model::PlatformId;
use serde_json::{Value, json};

use crate::support::{self, run, run_assess, write_file};

const TYPED: [&str; 6] = ["--hosts", "4,256GiB,32", "--vms", "20,8GiB,2", "--vms", "2,64GiB,8"];

fn saved(arguments: &[&str], input: &str) -> Value {
    support::json(&run_assess(&[arguments, &["--save", "-"]].concat(), input))
}

fn screen(plan: &Value) -> String {
    Vec::from_iter(run_assess(&["-"], &plan.to_string()).stdout.split_whitespace()).join(" ")
}

/// The assumed values of the overview, by path.
fn assumed(plan: &Value) -> Value {
    let overview = support::json(&run_assess(&["-", "--format", "overview"], &plan.to_string()));
    let items = overview["now"]["assumedValues"].as_array().unwrap().iter();
    items.map(|item| (item["path"].as_str().unwrap().to_owned(), item["value"].clone())).collect()
}

/// The files of an RVTools export whose hosts keep this memory, and have adapters of this speed.
fn export(name: &str, reserve_mib: u32, megabits: u32) -> Vec<String> {
    let rows = |row: &dyn Fn(u32) -> String| (1..=3).map(row).collect::<String>();
    let effective = 3 * (262_144 - reserve_mib);
    let tables = [
        (
            "vHost",
            "Host,Cluster,Speed,# CPU,Cores per CPU,# Cores,# Memory\n".to_owned()
                + &rows(&|n| format!("esx{n},Mill,2600,2,16,32,262144\n")),
        ),
        (
            "vInfo",
            "VM,Powerstate,Template,CPUs,Memory,Cluster,Host\n".to_owned()
                + &rows(&|n| format!("app{n},poweredOn,False,4,32768,Mill,esx{n}\n")),
        ),
        (
            "vNIC",
            "Host,Network Device,Speed,Switch\n".to_owned()
                + &rows(&|n| format!("esx{n},vmnic0,{megabits},vSwitch0\n")),
        ),
        (
            "vCluster",
            format!(
                "Name,NumHosts,numEffectiveHosts,TotalMemory,Effective Memory,HA enabled,Failover Level\nMill,3,3,786432,{effective},True,1\n"
            ),
        ),
    ];
    tables.map(|(table, text)| write_file(&format!("{name}_tab{table}.csv"), &text)).into()
}

fn imported(files: &[String], earlier: Option<&Value>) -> Value {
    let earlier = earlier.map(|plan| {
        write_file(&format!("{}.json", files[0].rsplit('/').next().unwrap()), &plan.to_string())
    });
    saved(&Vec::from_iter(earlier.iter().chain(files).map(String::as_str)), "")
}

#[test]
fn naming_the_platform_later_equals_typing_it() {
    let typed = [&TYPED[..], &["--set", "network.concurrent=3"]].concat();
    let first = saved(&typed, "");
    assert_eq!(assumed(&first)["platform"], "hyper-v-2022");
    assert_eq!(assumed(&first)["storage.kind"], "external");
    let link = run("link", &typed, "").stdout;
    for (key, _) in PlatformId::all().flat_map(PlatformId::choices) {
        let plan = |arguments: &[&str], input: &str| {
            run("link", &[arguments, &["--platform", key]].concat(), input).stdout
        };
        let direct = plan(&typed, "");
        assert!(!direct.is_empty(), "{key}");
        assert_eq!(plan(&["-"], &first.to_string()), direct, "{key}");
        assert_eq!(plan(&["-"], &link), direct, "{key}");
    }
    let strict = ["-", "--platform", "nutanix", "--require", "2", "--strict"];
    assert_eq!(run_assess(&strict, &first.to_string()).status, 1);
}

#[test]
fn a_san_is_named_on_a_platform_with_its_own_storage() {
    let plan = saved(
        &[&TYPED[..], &["--platform", "nutanix", "--set", "storage.kind=external"]].concat(),
        "",
    );
    assert!(screen(&plan).contains("a SAN instead of Nutanix"), "{}", screen(&plan));
}

#[test]
fn editing_the_file_equals_set_for_every_assumed_field() {
    let mut plan = imported(&export("edited", 20_480, 10_000), None);
    plan["storage"] = json!({"kind": "vsan", "protection": "two-copies"});
    plan["policy"]["quorum"] = json!("majority");
    plan["policy"]["vcpusPerCore"] = json!(1);
    for (name, section) in [
        ("kind", "storage"),
        ("protection", "storage"),
        ("quorum", "policy"),
        ("vcpusPerCore", "policy"),
    ] {
        plan["assumed"][name] = plan[section][name].clone();
    }
    let plan = saved(&["-"], &plan.to_string());
    assert_eq!(plan["assumed"].as_object().unwrap().len(), 6, "{plan}");
    for (key, pointer, value) in [
        ("network.linkGigabitsPerSecond", "/network/linkGigabitsPerSecond", json!(25)),
        ("storage.kind", "/storage/kind", json!("vsan-express")),
        ("storage.protection", "/storage/protection", json!("single-parity")),
        ("policy.quorum", "/policy/quorum", json!("dynamic")),
        ("policy.vcpusPerCore", "/policy/vcpusPerCore", json!(3)),
        ("hosts[esx1].reserveMib", "/hosts/0/reserveMib", json!(4096)),
    ] {
        let mut edited = plan.clone();
        *edited.pointer_mut(pointer).unwrap() = value.clone();
        let assignment = format!("{key}={}", value.to_string().trim_matches('"'));
        let by_option = saved(&["-", "--set", &assignment], &plan.to_string());
        assert_eq!(saved(&["-"], &edited.to_string()), by_option, "{key}");
        assert_eq!(by_option.pointer(pointer), Some(&value));
        assert!(assumed(&by_option).get(key).is_none(), "{key}");
    }
    // Entering the same value confirms it.
    let confirmed = saved(&["-", "--link-speed", "10"], &plan.to_string());
    assert!(assumed(&plan).get("network.linkGigabitsPerSecond") == Some(&json!(10)));
    assert!(assumed(&confirmed).get("network.linkGigabitsPerSecond").is_none());
}

#[test]
fn links_keep_the_assumptions() {
    let plan = imported(&export("linked", 20_480, 25_000), None);
    assert_eq!(plan["assumed"], json!({"reserveMib": [20_480], "linkGigabitsPerSecond": 25}));
    let decoded = headroom_document::document::from_value(plan.clone()).unwrap();
    use headroom_document::document::to_value;
    use headroom_document::link;
    for shared in [decoded.clone(), link::anonymized(&decoded), link::without_names(&decoded)] {
        let opened = link::decode(&link::encode(&shared)).unwrap();
        assert_eq!(to_value(&opened)["assumed"], plan["assumed"]);
    }
    let mut edited = decoded;
    edited.network.link_speed = Some(headroom_model::units::BitRate::from_gigabits(40));
    assert_eq!(to_value(&edited)["assumed"], json!({"reserveMib": [20_480]}));
}

#[test]
fn an_update_replaces_estimates_in_either_direction_and_keeps_entries() {
    let high = imported(&export("high", 65_536, 25_000), None);
    for (name, reserve) in [("lower", 20_480), ("default", 1_024), ("higher", 81_920)] {
        let files = export(name, reserve, 10_000);
        assert_eq!(imported(&files, Some(&high)), imported(&files, None), "{name}");
    }
    let entries = ["-", "--set", "hosts[].reserveMib=64GiB", "--link-speed", "25"];
    let entered = saved(&entries, &high.to_string());
    assert!(entered["assumed"].is_null(), "{entered}");
    assert_eq!(imported(&export("kept", 20_480, 10_000), Some(&entered)), entered);
}

#[test]
fn an_entered_clock_is_not_called_assumed() {
    let typed = [&TYPED[..], &["--platform", "vsphere", "--cpu-peak", "100GHz"]].concat();
    assert_eq!(assumed(&saved(&typed, ""))["hosts[].clockMhz"], 2500);
    let entered = saved(&[&typed[..], &["--set", "hosts[].clockMhz=2500"]].concat(), "");
    assert!(entered["version"].as_u64() < Some(7) && entered["hosts"][0]["clockMhz"] == 2500);
    assert!(assumed(&entered).get("hosts[].clockMhz").is_none(), "{}", screen(&entered));
}

#[test]
fn unencrypted_migration_is_a_setting_that_every_output_names() {
    let secure =
        saved(&[&TYPED[..], &["--platform", "proxmox-ve", "--link-speed", "25"]].concat(), "");
    let insecure = saved(&["-", "--set", "network.insecure=true"], &secure.to_string());
    assert_eq!(insecure["version"], 7);
    assert!(screen(&insecure).contains("unencrypted (insecure mode)"), "{}", screen(&insecure));
    assert_eq!(assumed(&insecure)["network.insecure"], true);
    let report = support::json(&run_assess(&["-", "--format=json"], &insecure.to_string()));
    assert_eq!(report["network"]["insecure"]["value"], true);
    assert_eq!(report["network"]["transport"]["value"], "tcp");

    let files = [("secure.json", &secure), ("insecure.json", &insecure)]
        .map(|(name, plan)| write_file(name, &plan.to_string()));
    let comparison = run("compare", &[&files[0], &files[1]], "").stdout;
    assert!(
        comparison.contains("Insecure migration") && comparison.contains("is down for"),
        "{comparison}"
    );
    assert!(!comparison.contains("Import notes"), "{comparison}");

    // With a field that needs version 7, the note becomes a field too.
    let newer = saved(&["-", "--set", "policy.autoBalance=false"], &insecure.to_string());
    assert_eq!((&newer["version"], &newer["network"]["insecure"]), (&json!(7), &json!(true)));
    assert!(
        newer["importNotes"].is_null()
            && newer["network"]["streamLimitGigabitsPerSecond"].is_null()
    );
    assert_eq!(screen(&newer), screen(&insecure));
}

#[test]
fn the_memory_sum_names_what_it_counts() {
    let plan = |in_use: Value| {
        json!({"format": "headroom-plan", "version": 1, "platform": "vsphere-8",
            "hosts": [{"name": "esx1", "count": 2, "memoryMib": 131_072, "cores": 16}],
            "vms": [{"name": "a1", "count": 4, "memoryMib": 32_768, "vcpus": 2, "memoryInUseMib": in_use},
                {"name": "b", "memoryMib": 8_192, "vcpus": 2}]})
    };
    let consumed = |plan: Value| {
        screen(&saved(&["-", "--set", "policy.memoryBasis=consumed"], &plan.to_string()))
    };
    let configured = screen(&plan(json!(16_384)));
    assert!(configured.contains("GiB of configured memory"), "{configured}");
    assert!(configured.contains("Counting only consumed memory"), "{configured}");
    assert!(consumed(plan(json!(16_384))).contains("For 1 VM without a measurement"));
    let unmeasured = consumed(plan(Value::Null));
    assert!(
        unmeasured.contains("of configured memory")
            && unmeasured.contains("No VM has a measurement")
    );
}

#[test]
fn a_measured_reserve_replaces_a_larger_or_smaller_default() {
    for mib in [10_752, 13_312] {
        assert_eq!(imported(&export("measured", mib, 10_000), None)["hosts"][0]["reserveMib"], mib);
    }
}

#[test]
fn an_assumed_platform_is_named_once() {
    let overview = run_assess(&TYPED, "");
    assert!(
        overview.stdout.contains("Assumes Hyper-V") && overview.stderr.is_empty(),
        "{overview:?}"
    );
    // These outputs have no line of assumptions.
    for options in [&["--year"][..], &["--format", "json"]] {
        let output = run_assess(&[&TYPED[..], options].concat(), "");
        assert!(output.stderr.contains("E3412"), "{output:?}");
    }
}

#[test]
fn the_memory_in_use_is_assumed_until_it_is_entered() {
    const PATH: &str = "vms[].memoryInUseMib";
    assert!(assumed(&saved(&TYPED, "")).get(PATH).is_some());
    let entered = saved(&[&TYPED[..], &["--set", "vms[].memoryInUseMib=4GiB"]].concat(), "");
    assert!(assumed(&entered).get(PATH).is_none());
    assert!(screen(&entered).contains("uses 6% of its memory"), "{}", screen(&entered));
}

#[test]
fn storage_on_the_hosts_names_its_unchecked_space() {
    let screen = screen(&saved(&[&TYPED[..], &["--platform", "nutanix"]].concat(), ""));
    assert!(screen.contains("the default data protection, enough disk space"), "{screen}");
}
