//! The estimate for one VM agrees with the assessment of a plan, and its ranges are physically
//! possible.

use headroom_document::document;
use std::time::Duration;

use headroom_migration::convergence::Change;
use headroom_migration::estimate::{EstimateRequest, estimate};
use headroom_model::base::code::{INVALID_ESTIMATE_REQUEST, UNKNOWN_PLATFORM, UNREADABLE_OPTIONS};
use headroom_model::model::WorkloadProfile::{Cache, DatabaseWrite, General, Idle};
use headroom_model::model::{PlatformId, WorkloadProfile};
use headroom_model::settings::choices::Choice;
use headroom_model::units::{BitRate, ByteRate, DiskSpace, Memory};
use headroom_output::estimate::{request_from_json, to_json};
use serde_json::{Value, json};

fn request(gib: u64, gigabits: u64, workload: WorkloadProfile) -> EstimateRequest {
    let mut request = EstimateRequest::new(Memory::from_gib(gib));
    request.platform = Some(PlatformId::KvmPacemaker);
    request.link_speed = Some(BitRate::from_gigabits(gigabits));
    request.workload = Some(workload);
    request
}

fn estimate_json(input: &Value) -> Value {
    let request = request_from_json(&input.to_string()).unwrap();
    serde_json::from_str(&to_json(&estimate(&request).unwrap())).unwrap()
}

#[test]
fn an_estimate_has_the_times_of_the_same_vm_in_a_plan() {
    let workloads = WorkloadProfile::ALL.iter().cycle();
    for (index, (platform, workload)) in PlatformId::all().zip(workloads).enumerate() {
        let (key, manager) = (document::platform_key(platform), document::manager_key(platform));
        let (platform, workload) = (platform.facts().key, workload.word().key);
        // Rotate through the other inputs, instead of testing every combination on every platform.
        let link = [1, 10, 25, 10, 40][index % 5];
        let has_memory_in_use = index % 2 == 1;
        let has_local_disks = index % 4 == 3;
        let mut input = json!({
            "platform": platform, "workload": workload, "memoryMib": 32_768,
            "linkGigabitsPerSecond": link, "links": 2,
        });
        let mut vm = json!({
            "name": "vm", "memoryMib": 32_768, "vcpus": 4, "workload": {"profile": workload},
        });
        for object in [&mut input, &mut vm] {
            if has_memory_in_use {
                object["memoryInUseMib"] = 20_000.into();
            }
            if has_local_disks {
                object["diskMib"] = 200_000.into();
            }
        }
        vm["localDisks"] = has_local_disks.into();
        let plan = json!({
            "format": "headroom-plan", "version": 3, "platform": key, "vms": [vm],
            "policy": {"manager": manager},
            "hosts": [{"name": "host1", "count": 3, "memoryMib": 262_144, "cores": 16}],
            "network": {"linkGigabitsPerSecond": link, "links": 2},
        });
        let plan = headroom::read_plan(plan.to_string()).unwrap().plan;
        let assessed = headroom::to_json(&headroom::analyze(&plan), &[]);
        let assessed: Value = serde_json::from_str(&assessed).unwrap();
        let (assessed, estimated) =
            (&assessed["answers"]["migration"]["vms"][0], estimate_json(&input));
        // In JSON, `bands` has the ranges, and `helps` the remedies for a migration that stalls.
        let ranges = &assessed["bands"];
        assert!(ranges["quickDowntime"].is_object(), "{input}");
        assert_eq!(estimated["live"]["total"], ranges["liveTotal"], "{input}");
        assert_eq!(estimated["live"]["downtime"], ranges["liveDowntime"], "{input}");
        assert_eq!(estimated["live"]["helps"], ranges["helps"], "{input}");
        assert_eq!(estimated["quick"]["downtime"], ranges["quickDowntime"]);
        assert_eq!(
            estimated["hostFailure"]["downtime"]["likelySeconds"],
            assessed["unplanned"]["outageSeconds"],
            "{input}"
        );
    }
}

#[test]
fn entered_memory_is_never_sent_faster_than_the_line_rate() {
    use PlatformId::{HyperV2022, KvmPacemaker, Proxmox, Vsphere8, XcpNg};
    let mut checked = 0;
    for platform in [HyperV2022, KvmPacemaker, Proxmox, Vsphere8, XcpNg] {
        for (gib, in_use) in [(2, Some(1)), (256, Some(180)), (64, Some(50))] {
            let mut request = EstimateRequest::new(Memory::from_gib(gib));
            request.platform = Some(platform);
            request.memory_in_use = in_use.map(Memory::from_gib);
            let compression = platform.facts().compression.value.factor();
            for scenario in estimate(&request).unwrap().scenarios() {
                for link in &scenario.links {
                    let Some(live) = link.live else { continue };
                    let bits = scenario.inputs.in_use.bytes() * 8.0 / compression;
                    let min_seconds = bits / link.speed.bits_per_second() as f64;
                    assert!(live.total.low.as_secs_f64() >= min_seconds, "{request:?} {link:?}");
                    checked += 1;
                }
            }
        }
    }
    assert!(checked > 200, "{checked}");
}

#[test]
fn a_large_database_takes_more_than_a_minute() {
    let mut request = request(256, 25, DatabaseWrite);
    request.platform = Some(PlatformId::Vsphere8);
    let ranges = estimate(&request).unwrap().main.ranges;
    let total = ranges.live.unwrap().total;
    // A database uses 85% of its 256 GiB. That is 234 GB, or 74.8 s at 25 Gbit/s.
    assert!(total.low > Duration::from_secs(74), "{total:?}");
    // The factor is not derived. It guards against a range too wide to be useful.
    assert!(total.high.unwrap() < 6 * total.low, "{total:?}");
    // Writing and then reading 234 GB takes over 300 s, even at a favorable 1.5 GB/s. The limit
    // allows for less memory in use.
    assert!(ranges.quick.unwrap().low > Duration::from_secs(240));
}

#[test]
fn compares_three_workloads_if_none_is_specified() {
    let estimated = estimate_json(&json!({"memoryMib": 65_536}));
    let workloads = estimated["workloads"].as_array().unwrap();
    let keys: Vec<&Value> = workloads.iter().map(|entry| &entry["workload"]).collect();
    assert_eq!(keys, ["idle", "general", "database-write"]);
    assert_eq!(estimated["live"], workloads[1]["live"]);
    let likely =
        |index: usize| workloads[index]["live"]["total"]["likelySeconds"].as_f64().unwrap();
    assert!(likely(0) < likely(1) && likely(1) < likely(2));
}

#[test]
fn the_required_link_is_the_slowest_that_meets_the_duration() {
    let mut with_deadline = request(64, 10, General);
    with_deadline.max_duration = Some(Duration::from_secs(60));
    let required = estimate(&with_deadline).unwrap().main.required_link.unwrap();
    assert_eq!(required.likely, Some(BitRate::from_gigabits(25)));
    let total = |gigabits| {
        let ranges = estimate(&request(64, gigabits, General)).unwrap().main.ranges;
        ranges.live.unwrap().total.likely.as_secs()
    };
    assert!(total(25) < 60 && total(10) > 60);
}

#[test]
fn suggests_a_sufficient_setting_if_no_link_is_enough() {
    let mut low_downtime = request(64, 10, General);
    low_downtime.max_downtime = Some(Duration::from_millis(50));
    let required = estimate(&low_downtime).unwrap().main.required_link.unwrap();
    assert_eq!(required.likely, None);
    let (limit, speed) = required.with_downtime_limit.unwrap();
    (low_downtime.downtime_limit, low_downtime.link_speed) = (Some(limit), Some(speed));
    let live = estimate(&low_downtime).unwrap().main.ranges.live.unwrap();
    assert!(live.downtime.likely <= Duration::from_millis(50));

    let mut short_duration = request(64, 10, General);
    short_duration.max_duration = Some(Duration::from_secs(12));
    let required = estimate(&short_duration).unwrap().main.required_link.unwrap();
    let (streams, speed) = required.with_streams.unwrap();
    (short_duration.streams, short_duration.link_speed) = (Some(streams), Some(speed));
    let live = estimate(&short_duration).unwrap().main.ranges.live.unwrap();
    assert!(live.total.likely <= Duration::from_secs(12));
}

#[test]
fn a_migration_that_does_not_converge_names_a_link_that_does() {
    let mut writes_to_disk = request(8, 1, Idle);
    writes_to_disk.disk = Some(DiskSpace::from_gigabytes(100));
    writes_to_disk.disk_write_rate = Some(ByteRate::from_megabytes(150));
    for mut request in [request(64, 1, Cache), writes_to_disk] {
        let stalled = estimate(&request).unwrap().main;
        assert_eq!(stalled.ranges.live, None);
        let Some(Change::FasterLinks(speed)) = stalled.helps.first() else {
            panic!("{:?}", stalled.helps);
        };
        request.link_speed = Some(*speed);
        assert!(estimate(&request).unwrap().main.ranges.live.is_some());
    }
}

#[test]
fn invalid_input_is_rejected() {
    let invalid_values = [
        json!({"memoryMib": 0}),
        json!({"memoryMib": -1024}),
        json!({"memoryMib": 1e30}),
        json!({"memoryMib": 1024, "memoryInUseMib": 2048}),
        json!({"memoryMib": 1024, "linkGigabitsPerSecond": 0}),
        json!({"memoryMib": 1024, "links": 0}),
        json!({"memoryMib": 1024, "maxDowntimeSeconds": -1}),
        json!({"memoryMib": 1024, "replicated": true}),
    ];
    let unreadable =
        [json!({"memoryMib": 1024, "workload": "unknown"}), json!({"memory": 1024}), json!([1024])];
    let assert_rejected = |input: Value, code| {
        let result = request_from_json(&input.to_string()).and_then(|request| estimate(&request));
        assert_eq!(result.unwrap_err().code.0, code, "{input}");
    };
    for input in invalid_values {
        assert_rejected(input, INVALID_ESTIMATE_REQUEST);
    }
    for input in unreadable {
        assert_rejected(input, UNREADABLE_OPTIONS);
    }
    assert_rejected(json!({"memoryMib": 1024, "platform": "unknown"}), UNKNOWN_PLATFORM);
}

#[test]
fn an_assumed_memory_in_use_does_not_raise_the_low_end() {
    let mut request = EstimateRequest::new(Memory::from_gib(32));
    request.platform = Some(PlatformId::KvmPacemaker);
    request.link_speed = Some(BitRate::from_gigabits(1));
    let total = estimate(&request).unwrap().main.ranges.live.unwrap().total;
    assert!(total.low < total.likely.mul_f64(0.7), "{total:?}");
}
