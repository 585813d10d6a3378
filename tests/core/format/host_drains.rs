//! JSON fields and CSV columns of this release.

use headroom_document::document;
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_output::export;
use headroom_output::report::{self, Options};
use serde_json::{Value, json};

/// Three hosts of 64 GiB that migrate one VM at a time and read and write 1,000 MB/s.
fn plan(platform: &str, vms: Value) -> Plan {
    let hosts = ["a", "b", "c"].map(|name| json!({"name": name, "memoryMib": 65536, "cores": 16}));
    let plan = json!({
        "format": "headroom-plan", "version": 2, "platform": platform, "hosts": hosts, "vms": vms,
        "network": {"concurrent": 1},
        "storage": {"writeMegabytesPerSecond": 1000, "readMegabytesPerSecond": 1000},
    });
    document::decode(&plan.to_string()).unwrap()
}

fn vms(name: &str, count: usize, host: &str) -> Value {
    json!({"name": name, "count": count, "memoryMib": 8192, "memoryInUseMib": 8192, "vcpus": 2, "currentHosts": vec![host; count]})
}

fn with(mut vms: Value, field: &str, value: impl Into<Value>) -> Value {
    vms[field] = value.into();
    vms
}

fn answers(plan: &Plan) -> Value {
    let options = Options { moves: true, ..Options::default() };
    serde_json::to_value(report::assess(plan, &options)).unwrap()["answers"].take()
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap()
}

#[test]
fn drain_of_each_host_adds_up_its_running_vms() {
    let off = with(vms("off", 1, "a"), "power", "stopped");
    let plan = plan("hyper-v-2022", json!([vms("web", 3, "a"), off, vms("db", 1, "b")]));
    let migration = &answers(&plan)["migration"];
    let (vm, hosts) = (&migration["vms"][0], migration["hosts"].as_array().unwrap());
    assert_eq!(hosts.iter().map(|host| &host["host"]).collect::<Vec<_>>(), ["a", "b", "c"]);
    for (host, count) in hosts.iter().zip([3.0, 1.0, 0.0]) {
        let (quick, live) = (&host["quick"], &host["live"]);
        for drain in [quick, live] {
            assert_eq!((number(&drain["moved"]), number(&drain["stay"])), (count, 0.0));
        }
        // Each VM writes 8 GiB and reads them back.
        let each = 2.0 * 8.589_934_592 + number(&vm["quick"]["fixedSeconds"]);
        assert!((number(&quick["seconds"]) - count * each).abs() < 0.01, "{quick}");
        assert_eq!(number(&quick["sentMib"]), count * 8192.0);
        let ratio = |field: &str, alone: &str| number(&live[field]) / number(&vm["live"][alone]);
        assert!((ratio("sentMib", "sentMib") - count).abs() < 0.01, "{live}");
        assert!((ratio("seconds", "totalSeconds") - count).abs() < 0.1, "{live}");
    }
    for method in ["quick", "live"] {
        assert_eq!(hosts[0][method]["longestDowntimeSeconds"], vm[method]["downtimeSeconds"]);
    }
    let part = report::migration_times(&plan, &Options::default()).answer;
    assert_eq!(&serde_json::to_value(part).unwrap(), migration);
}

#[test]
fn drain_counts_vms_that_cannot_move() {
    let bound = with(vms("gpu", 2, "a"), "hostBound", true);
    let host = &answers(&plan("hyper-v-2022", json!([vms("web", 1, "a"), bound])))["migration"]["hosts"]
        [0];
    for method in ["quick", "live"] {
        assert_eq!((number(&host[method]["moved"]), number(&host[method]["stay"])), (1.0, 2.0));
    }
}

#[test]
fn drain_has_no_live_estimate_without_live_migration() {
    let host =
        &answers(&plan("hyper-v-2008", json!([vms("web", 2, "a")])))["migration"]["hosts"][0];
    assert_eq!(host.get("live"), Some(&Value::Null));
    assert_eq!(number(&host["quick"]["moved"]), 2.0);
}

#[test]
fn blackout_of_moves_is_their_downtime() {
    // Host `a` is overloaded.
    let answers = answers(&plan("hyper-v-2022", json!([vms("web", 9, "a")])));
    let (moves, downtime) =
        (&answers["moves"], &answers["migration"]["vms"][0]["live"]["downtimeSeconds"]);
    assert!(number(downtime) > 0.0);
    assert_eq!(&moves["longestBlackoutSeconds"], downtime);
    assert_eq!(&moves["longestDowntimeSeconds"], downtime);
    let steps = moves["steps"].as_array().unwrap();
    assert_eq!(steps.len(), 2);
    for step in steps {
        assert_eq!((&step["blackoutSeconds"], &step["downtimeSeconds"]), (downtime, downtime));
    }
}

#[test]
fn schedule_repeats_the_downtime_as_away() {
    let plan = plan("hyper-v-2022", json!([vms("web", 2, "a")]));
    let text = export::exported(&plan, "schedule", Effort::INTERACTIVE).unwrap().text;
    let mut lines = text.lines();
    assert_eq!(lines.next(), Some("\u{feff}Wave,VM,From,To,How,Starts,Ends,Downtime,Sent,Away"));
    let downtime = answers(&plan)["migration"]["vms"][0]["live"]["downtimeSeconds"].take();
    let downtime =
        headroom_model::units::duration(headroom_model::units::seconds(number(&downtime)));
    let rows: Vec<Vec<&str>> = lines.map(|line| line.split(',').collect()).collect();
    // Both VMs leave and return.
    assert_eq!(rows.len(), 4);
    for row in rows {
        assert_eq!((row.len(), row[7], row[9]), (10, &*downtime, &*downtime));
    }
}
