//! Compares link lengths with two common compression methods, and with the information content of the plans.

use std::collections::BTreeMap;

use headroom_document::link;
use headroom_model::model::{HostGroup, HostState, Plan, PlatformId, Priority, VmGroup};
use headroom_model::units::{BitRate, ByteRate, CpuRatio, Megahertz, Memory, Percent};
use serde_json::{Map, Value, json};

use test_support::oracle::Random;

/// A cluster as another tool might write it in JSON: hosts in racks, and individually named VMs
/// with random sizes and settings.
fn cluster_json(host_count: usize, vm_count: usize) -> Value {
    let mut random = Random::new(1);
    let host_name = |index: usize| format!("esx{:02}.dc1.example.com", index + 1);
    let vm = |index: usize| {
        let mut pick =
            |values: &[Value]| values[random.below(values.len() as u64) as usize].clone();
        let role =
            pick(&["web", "app", "db", "cache", "mail", "ci", "mon", "etl"].map(Value::from));
        let role = role.as_str().unwrap();
        let none = Value::Null;
        let anti_affinity = json!(format!("{role}-spread"));
        json!({
            "name": format!("{role}-prod-{:03}", index + 1),
            "vcpus": pick(&[1, 2, 2, 4, 8, 16].map(Value::from)),
            "memoryMib": pick(&[2048, 4096, 8192, 16384, 32768, 65536].map(Value::from)),
            "memoryReservedMib": 0,
            "haPriority": pick(&["low", "medium", "high"].map(Value::from)),
            "antiAffinity": pick(&[&[anti_affinity][..], &vec![none; 9]].concat()),
            "host": host_name(random.below(host_count as u64) as usize),
            "dirtyRateMibS": random.below(4000) as f64 / 10.0,
        })
    };
    let vms: Vec<Value> = (0..vm_count).map(vm).collect();
    json!({
        "name": "Production cluster 2026",
        "policy": {"hostFailuresToTolerate": 1, "cpuOvercommit": 4.0, "headroomPct": 10},
        "network": {"migrationGbps": 25.0, "parallelMigrations": 4, "maxDowntimeMs": 300},
        "hosts": (0..host_count).map(|index| json!({
            "name": host_name(index),
            "cpuCores": 64,
            "cpuMhz": 2600,
            "memoryMib": 1_048_576,
            "maintenance": false,
            "rack": format!("rack-{}", index % 4 + 1),
        })).collect::<Vec<_>>(),
        "vms": vms,
    })
}

/// A cluster of 16 hosts with 10 groups of identical VMs.
fn grouped_cluster_json() -> Value {
    let mut cluster = cluster_json(16, 0);
    const COUNTS: [u32; 10] = [54, 58, 22, 43, 8, 47, 15, 45, 30, 12];
    let group = |index: usize| {
        json!({
            "name": format!("size class {index}"),
            "count": COUNTS[index],
            "vcpus": 1 << (index % 5),
            "memoryMib": 2048 << (index % 6),
            "dirtyRateMibS": 25.0,
        })
    };
    cluster["workloads"] = (0..COUNTS.len()).map(group).collect();
    cluster
}

/// Converts the JSON fixture to a plan.
fn to_plan(cluster: &Value) -> Plan {
    let mut plan = Plan::empty(cluster["name"].as_str().unwrap(), PlatformId::Vsphere8);
    let (policy, network) = (&cluster["policy"], &cluster["network"]);
    plan.policy.tolerate = Some(number(&policy["hostFailuresToTolerate"]) as u32);
    plan.policy.vcpus_per_core = Some(CpuRatio::new(number(&policy["cpuOvercommit"])));
    plan.policy.memory_reserve = Some(Percent::new(number(&policy["headroomPct"])));
    plan.network.link_speed =
        Some(BitRate::from_megabits(1000 * number(&network["migrationGbps"])));
    plan.network.concurrent = Some(number(&network["parallelMigrations"]) as u32);
    plan.hosts = rows(cluster, "hosts").iter().map(to_host).collect();
    let vms = rows(cluster, "vms").iter().chain(rows(cluster, "workloads"));
    plan.vms = vms.map(to_vm).collect();
    plan
}

fn rows<'a>(cluster: &'a Value, table: &str) -> &'a [Value] {
    cluster[table].as_array().map_or(&[], Vec::as_slice)
}

fn number(value: &Value) -> u64 {
    value.as_f64().unwrap() as u64
}

fn text(value: &Value) -> Option<String> {
    value.as_str().map(str::to_owned)
}

fn to_host(row: &Value) -> HostGroup {
    let memory = Memory::from_mib(number(&row["memoryMib"]));
    let cores = number(&row["cpuCores"]) as u32;
    let mut host = HostGroup::new(row["name"].as_str().unwrap(), memory, cores);
    host.clock = Megahertz::new(number(&row["cpuMhz"]));
    host.fault_domain = text(&row["rack"]);
    if row["maintenance"] == true {
        host.state = HostState::Maintenance;
    }
    host
}

fn to_vm(row: &Value) -> VmGroup {
    let memory = Memory::from_mib(number(&row["memoryMib"]));
    let mut vm = VmGroup::new(row["name"].as_str().unwrap(), memory, number(&row["vcpus"]) as u32);
    vm.count = row["count"].as_u64().unwrap_or(1) as u32;
    vm.memory_reservation = Memory::from_mib(row["memoryReservedMib"].as_u64().unwrap_or(0));
    let tenths = (row["dirtyRateMibS"].as_f64().unwrap() * 10.0).round() as u64;
    vm.workload.dirty_rate = Some(ByteRate::from_bytes_per_second(tenths * 100_000));
    vm.current_hosts.extend(text(&row["host"]));
    vm.anti_affinity = text(&row["antiAffinity"]);
    vm.priority = match row["haPriority"].as_str() {
        Some("high") => Priority::High,
        Some("low") => Priority::Low,
        _ => Priority::Medium,
    };
    vm
}

/// The entropy of all tables, in base64 characters.
fn entropy_characters(cluster: &Value) -> f64 {
    let tables = ["hosts", "vms", "workloads"];
    let bits: f64 = tables.iter().map(|table| entropy_bits(rows(cluster, table))).sum();
    bits / 6.0
}

/// The Shannon entropy of a table, with each column modeled by its own value frequencies.
fn entropy_bits(rows: &[Value]) -> f64 {
    let Some(first) = rows.first().and_then(Value::as_object) else {
        return 0.0;
    };
    let column_bits = |key: &String| {
        let mut frequencies: BTreeMap<String, f64> = BTreeMap::new();
        for row in rows {
            *frequencies.entry(row[key].to_string()).or_default() += 1.0;
        }
        let row_count = rows.len() as f64;
        frequencies.values().map(|count| count * (row_count / count).log2()).sum::<f64>()
    };
    first.keys().map(column_bits).sum()
}

/// The base64 length of the cluster after zlib compression. The tables are stored by column, which
/// compresses best.
fn columnar_zlib_length(cluster: &Value) -> usize {
    let mut columnar = cluster.clone();
    for table in ["hosts", "vms", "workloads"] {
        let mut columns: Map<String, Value> = Map::new();
        for row in rows(cluster, table) {
            for (key, value) in row.as_object().unwrap() {
                let column = columns.entry(key.clone()).or_insert_with(|| Value::Array(Vec::new()));
                column.as_array_mut().unwrap().push(value.clone());
            }
        }
        index_hosts(cluster, &mut columns);
        columnar[table] = Value::Object(columns);
    }
    let compressed =
        miniz_oxide::deflate::compress_to_vec_zlib(columnar.to_string().as_bytes(), 10);
    (compressed.len() * 4).div_ceil(3)
}

/// Replaces each VM's host name with the host's index, as a good columnar format would.
fn index_hosts(cluster: &Value, columns: &mut Map<String, Value>) {
    let hosts: Vec<&Value> = rows(cluster, "hosts").iter().map(|host| &host["name"]).collect();
    if let Some(Value::Array(column)) = columns.get_mut("host") {
        for host in column {
            let position = hosts.iter().position(|name| *name == host).unwrap();
            *host = Value::from(position);
        }
    }
}

/// Asserts that the link is shorter than `length_limit` characters, and much shorter than with
/// lz-string or zlib.
#[track_caller]
fn assert_short_link(cluster: &Value, length_limit: usize) {
    let plan = to_plan(cluster);
    let payload = link::encode(&plan);
    assert_eq!(link::decode(&payload), Ok(plan));
    let length = payload.len();
    let lz_string = lz_str::compress_to_encoded_uri_component(&cluster.to_string()).len();
    let zlib = columnar_zlib_length(cluster);
    let information = entropy_characters(cluster);
    println!(
        "{length} characters; lz-string {lz_string} ({:.1}), columns with zlib {zlib} ({:.2}), information {information:.0} ({:.2})",
        lz_string as f64 / length as f64,
        zlib as f64 / length as f64,
        length as f64 / information,
    );
    assert!(length < length_limit, "{length}");
    assert!(lz_string >= 6 * length && zlib * 10 >= length * 18);
    // A plan of a few groups is mostly names and settings, which these columns do not count.
    if rows(cluster, "vms").len() >= 100 {
        assert!(length as f64 <= 1.5 * information);
    }
}

#[test]
fn a_named_plan_of_200_vms_is_short() {
    assert_short_link(&cluster_json(16, 200), 1_600);
}

#[test]
fn a_named_plan_of_1000_vms_is_short() {
    assert_short_link(&cluster_json(32, 1_000), 7_000);
}

#[test]
fn a_plan_of_groups_is_very_short() {
    assert_short_link(&grouped_cluster_json(), 300);
}
