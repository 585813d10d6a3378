//! `xcp-ng.sh`, its one-liner, and Xen Orchestra's objects.
//!
//! The fixture has two hosts of 64 GiB, and the VMs `db` (v1) and `erp` (v2) of 16 GiB each. Each
//! host reserves 5 GiB, which is 4 GiB for its control domain and 1 GiB of overhead. A line `@@
//! command` starts the output of that `xe` command. Tests vary the fixture with `(old text, new
//! text)` pairs.

use headroom_analysis::what_if::{Change, what_if};
use headroom_assess::assess::checks::CheckState::{Fail, Unconfirmed};
use headroom_assess::assess::checks::SummaryStatus;
use headroom_model::model::CheckKind::{Capacity, Ha, Rules, Storage};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use serde_json::json;

use super::{
    MockTool, assert_safe, assert_unconfirmed, assert_unsafe, one_liner, open, script, summary,
    updated, vm,
};

const FIXTURE: &str = include_str!("xapi.txt");

/// A mock of `xe`. It supports only list commands, and prints only the fields in `params`.
/// The empty `for` loop leaves the last argument, `params=a,b`, in `last`. The awk filter keeps
/// blank lines and those that start with a requested field.
const XE: &str = r#"[ -f "files/$1" ] || { echo "Unknown command: $1" >&2; exit 1; }
for last; do :; done
exec awk -v params=",${last#params=}," '!NF || params == ",all," || index(params, "," $1 ",")' "files/$1""#;

/// Each case is `(old text, new text, affected check, expected state)`.
#[test]
fn unsafe_pools_are_never_safe() {
    let (pool, script) = (MockTool::new("xe-unsafe", "xe", XE, FIXTURE), script("xcp-ng.sh"));
    let plan = pool.check_cases(
        &script,
        &[
            // HA is off for the pool.
            ("ha-enabled ( RO): true", "ha-enabled ( RO): false", Ha, Fail),
            // No VM is protected.
            ("( RW): restart", "( RW): ", Ha, Fail),
            // The second host is in maintenance.
            (
                "xcp2\n              enabled ( RO): true",
                "xcp2\n enabled ( RO): false",
                Capacity,
                Fail,
            ),
            // Control domains of 32 GiB leave 31 GiB per host for 32 GiB of VMs.
            ("4294967296", "34359738368", Capacity, Fail),
            // Disks are on local storage.
            ("nfs\n    is-tools-iso", "local\n is-tools-iso", Storage, Fail),
            // The shared storage is detached.
            (
                "nfs\n    currently-attached ( RO): true",
                "nfs\n currently-attached ( RO): false",
                Storage,
                Fail,
            ),
            // LINSTOR stores replicas on unknown hosts.
            ("type ( RO): nfs", "type ( RO): linstor", Storage, Unconfirmed),
            // `db` needs a vGPU.
            (
                "@@ vgpu-list",
                "@@ vgpu-list\nuuid ( RO): g1\n vm-uuid ( RO): v1",
                Rules,
                Unconfirmed,
            ),
        ],
    );
    assert_eq!((&*plan.name, plan.vms.len(), vm(&plan, "db").id(0)), ("lab", 2, Some("v1")));
    assert_eq!(plan.hosts[0].reserve, Some(Memory::from_gib(5)));
    let no_failing_call = "";
    let (_, output) = pool.run(&script, FIXTURE, no_failing_call);
    assert!(!super::readers::decode_link(&output).contains("secret"));

    let group = "@@ vm-group-list\nuuid ( RO): g\n name-label ( RW): spread\n placement ( RO): anti-affinity\n \
                 vm-uuids ( RO): v1; v2\n@@ vgpu-list";
    let plan = pool.collect_plan(&script, &[("@@ vgpu-list", group)]);
    // A plan can express anti-affinity as a VM field or as a named rule.
    assert!(vm(&plan, "erp").anti_affinity.is_some() || vm(&plan, "erp").rules == ["spread"]);
    assert!(summary(&plan).status.recovers(), "the rule is soft");
    // The script prints no link if any of these commands fails.
    pool.check_failures(
        &script,
        &["pool-list", "host-list", "vm-list", "vm-group-list", "vbd-list", "pbd-list"],
    );
}

#[test]
fn one_liner_leaves_uncollected_checks_unconfirmed() {
    let (pool, line) = (MockTool::new("xe-line", "xe", XE, FIXTURE), one_liner("xe host-list"));
    let plan = pool.collect_plan(line, &[]);
    assert_eq!((plan.vms.len(), plan.hosts[1].reserve), (2, Some(Memory::from_gib(5))));
    assert!(vm(&plan, "db").possible_owners.is_empty());
    assert_unconfirmed(&plan, &[Storage, Ha]);
    assert_unsafe(
        &pool.collect_plan(line, &[("( RW): restart", "( RW): ")]),
        Ha,
        Fail,
        "no protected VM",
    );
    pool.check_failures(line, &["host-list", "vm-list"]);
}

/// The input follows the examples of the REST API in vatesfr/xen-orchestra.
#[test]
fn xen_orchestra_control_domains_are_reserves() {
    let plan = open(
        r#"[{"type":"host","id":"h1","name_label":"xcp1","memory":{"size":68719476736},"cpus":{"cores":8},"$pool":"p"},
        {"type":"VM-controller","id":"d1","name_label":"dom0","memory":{"size":6442450944},"CPUs":{"number":4},
         "power_state":"Running","high_availability":"","$container":"h1","$pool":"p"},
        {"type":"VM","id":"v1","name_label":"db","memory":{"size":4294967296},"CPUs":{"number":2},
         "power_state":"Running","high_availability":"restart","$container":"h1","$pool":"p"}]"#,
    );
    assert_eq!((plan.vms.len(), plan.hosts[0].reserve), (1, Some(Memory::from_gib(6))));
}

#[test]
fn secrets_stay_out_of_the_link() {
    let pool = MockTool::new("xe-secrets", "xe", XE, FIXTURE);
    let secrets = "name-description ( RW): S3CRET\n other-config (MRW): key: S3CRET\n xenstore-data (MRW): key: S3CRET\n ";
    for commands in [&script("xcp-ng.sh"), one_liner("xe host-list")] {
        pool.check_secrets(
            commands,
            &[
                ("name-label", secrets),
                ("currently-attached", "device-config (MRO): password: S3CRET\n "),
            ],
        );
    }
}

#[test]
fn the_product_version_selects_xenserver_9() {
    let pool = MockTool::new("xe-version", "xe", XE, FIXTURE);
    for (release, key) in [("8.4.0", "xenserver-8"), ("9.0.0", "xenserver-9")] {
        let lines = format!(
            "software-version (MRO): product_version: {release}; product_brand: XenServer\ncpu_info"
        );
        assert_eq!(
            pool.collect_plan(&script("xcp-ng.sh"), &[("cpu_info", &lines)]).platform_key(),
            key
        );
    }
}

#[test]
fn a_vgpu_migrates_live_only_if_xapi_allows_it() {
    let pool = MockTool::new("xe-migration", "xe", XE, FIXTURE);
    let sections = "@@ pif-list\nuuid ( RO): n1\n management ( RO): true\n physical ( RO): true\n \
                    speed ( RO): 1000 Mbit/s\n@@ vgpu-list\nuuid ( RO): g1\n vm-uuid ( RO): v1";
    for (operations, is_live) in [("pause; pool_migrate", true), ("pause", false)] {
        let name = format!("( RW): db\n allowed-operations (SRO): {operations}");
        let plan = pool.collect_plan(
            &script("xcp-ng.sh"),
            &[("@@ vgpu-list", sections), ("( RW): db", &name)],
        );
        assert_eq!(super::vm(&plan, "db").restarts_to_move, !is_live);
        assert_eq!(plan.network.link_speed.unwrap().to_string(), "1 Gbit/s");
    }
}

#[test]
fn a_vm_that_xapi_does_not_migrate_is_safe_only_without_a_device() {
    let (pool, script) = (MockTool::new("xe-devices", "xe", XE, FIXTURE), script("xcp-ng.sh"));
    let collect = |script: &str, fields: &str, sections: &str| {
        let record = format!("( RW): db\n allowed-operations (SRO): pause\n {fields}");
        let sections = format!("{sections}\n@@ vgpu-list");
        pool.collect_plan(script, &[("( RW): db", &record), ("@@ vgpu-list", &sections)])
    };
    let no_tools = "PV-drivers-detected ( RO): <not in database>";
    let pci = "other-config (MRW): auto_poweron: true; pci: 0/0000:04:01.0";
    let usb = "@@ vusb-list\nuuid ( RO): u1\n vm-uuid ( RO): v1";
    let plan = collect(&script, &format!("{no_tools}\n {pci}"), usb);
    assert_unsafe(&plan, Storage, Fail, "USB and PCI");
    assert!(vm(&plan, "db").is_bound());
    assert_eq!(vm(&plan, "db").limited_by.devices, ["USB passthrough", "PCI passthrough"]);

    let earlier_script = script.replace("section pci-vms", ":");
    for plan in [
        collect(&script, "platform (MRW): nested-virt: false", ""),
        collect(&earlier_script, no_tools, ""),
    ] {
        assert_unconfirmed(&plan, &[Rules]);
        assert!(vm(&plan, "db").limited_by.devices.is_empty());
    }
    for cause in
        [no_tools, "platform (MRW): acpi: 1; nested-virt: TRUE", "platform (MRW): nomigrate: 1"]
    {
        let plan = collect(&script, cause, "");
        assert_safe(&plan);
        assert!(vm(&plan, "db").restarts_to_move, "{cause}");
        let repaired = updated(&plan, &pool.run(&script, FIXTURE, "").1);
        assert!(!vm(&repaired, "db").restarts_to_move, "{cause}");
    }
}

#[test]
fn a_vm_restarts_only_on_hosts_with_its_networks() {
    let (pool, script) = (MockTool::new("xe-networks", "xe", XE, FIXTURE), script("xcp-ng.sh"));
    let collect = |hosts: &[&str]| {
        let pif = |host| {
            format!("uuid ( RO): p{host}\n host-uuid ( RO): {host}\n network-uuid ( RO): n1\n")
        };
        let sections = format!(
            "@@ pif-list\n{}@@ vif-list\nuuid ( RO): f1\n vm-uuid ( RO): v1\n network-uuid ( RO): n1\n \
             network-name-label ( RO): DMZ\n@@ vgpu-list",
            String::from_iter(hosts.iter().map(pif))
        );
        pool.collect_plan(&script, &[("@@ vgpu-list", &sections)])
    };
    assert_safe(&collect(&["h1", "h2"]));
    let plan = collect(&["h1"]);
    assert_unsafe(&plan, Rules, Fail, "one host has the network");
    assert_eq!(vm(&plan, "db").limited_by.networks, ["DMZ"]);
}

#[test]
fn only_a_move_to_older_software_needs_an_update() {
    let (pool, script) = (MockTool::new("xe-versions", "xe", XE, FIXTURE), script("xcp-ng.sh"));
    for (own, other, is_needed) in
        [("25.10.0", "25.6.0", true), ("25.6.0", "25.10.0", false), ("25.6.0", "25.6.0", false)]
    {
        let [own, other] = [("xcp1", own), ("xcp2", other)].map(|(host, build)| {
            format!("( RW): {host}\n software-version (MRO): xapi_build: {build}; xen: 4.17.5-13")
        });
        let mut plan =
            pool.collect_plan(&script, &[("( RW): xcp1", &own), ("( RW): xcp2", &other)]);
        let needs_update = |plan: &headroom_model::model::Plan| {
            let drain = what_if(plan, &[Change::Drain { host: "xcp1".into() }], Effort::QUICK);
            let text = headroom_output::what_if::serializable(&drain.unwrap()).headline;
            text.contains("update the target host")
        };
        assert_eq!(needs_update(&plan), is_needed, "{own} and {other}");

        // An updated host is preferred, although the older one has more free memory.
        let mut updated_host = plan.hosts[0].clone();
        (updated_host.name, updated_host.memory) = ("xcp3".into(), Memory::from_gib(40));
        plan.hosts.push(updated_host);
        assert!(!needs_update(&plan), "{own} and {other}");
    }
}

#[test]
fn a_host_can_reboot_once_its_local_image_is_ejected() {
    let pool = MockTool::new("xe-image", "xe", XE, FIXTURE);
    let plan = pool.collect_plan(
        &script("xcp-ng.sh"),
        &[
            (
                "@@ vbd-list",
                "@@ vbd-list\nuuid ( RO): cd\n vm-uuid ( RO): v1\n vdi-uuid ( RO): setup",
            ),
            ("@@ vdi-list", "@@ vdi-list\nuuid ( RO): setup\n sr-uuid ( RO): images"),
            ("@@ sr-list", "@@ sr-list\nuuid ( RO): images\n type ( RO): iso"),
        ],
    );
    assert_unsafe(&plan, Storage, Fail, "local image");
    let answer = super::drain(&plan, "xcp1");
    assert!(answer.contains("eject the ISO image of db") && !answer.contains("reboot"), "{answer}");
}

#[test]
fn only_a_vm_without_a_clean_shutdown_needs_a_manual_one() {
    let (pool, script) = (MockTool::new("xe-shutdown", "xe", XE, FIXTURE), script("xcp-ng.sh"));
    for (operations, is_manual) in [("pause", true), ("pause; clean_shutdown", false)] {
        let record = format!("( RW): db\n allowed-operations (SRO): {operations}");
        let plan = pool.collect_plan(&script, &[("( RW): db", &record)]);
        assert_eq!(vm(&plan, "db").limited_by.manual_shutdown, is_manual);
        let repaired = updated(&plan, &pool.run(&script, FIXTURE, "").1);
        assert!(!vm(&repaired, "db").limited_by.manual_shutdown);
    }
}

#[test]
fn a_drain_leaves_the_vms_of_a_private_network_on_their_host() {
    let (pool, script) = (MockTool::new("xe-private", "xe", XE, FIXTURE), script("xcp-ng.sh"));
    let earlier_script = script.replace("section shared-networks", ":");
    for (script, setting, is_private) in [
        (&script, "managed ( RO): true", true),
        (&earlier_script, "managed ( RO): true", true),
        (&script, "managed ( RO): false", false),
        (&script, "other-config (MRW): a: b; assume_network_is_shared: true", false),
    ] {
        let collect = |vms: &[&str]| {
            let vif =
                |vm| format!("uuid ( RO): f\n vm-uuid ( RO): {vm}\n network-uuid ( RO): n1\n");
            let vifs = String::from_iter(vms.iter().map(vif));
            let sections = format!(
                "@@ network-list\nuuid ( RO): n1\n {setting}\n@@ vif-list\n{vifs}@@ vgpu-list"
            );
            let on_first_host = ("resident-on ( RO): h2", "resident-on ( RO): h1");
            pool.collect_plan(script, &[("@@ vgpu-list", &sections), on_first_host])
        };
        let (alone, together) = (collect(&["v1"]), collect(&["v1", "v2"]));
        assert_safe(&alone);
        assert_eq!(vm(&alone, "db").restarts_to_move, is_private, "{setting}");
        let answer = super::drain(&together, "xcp1");
        assert_eq!(answer.contains("shut down db and erp"), is_private, "{setting}: {answer}");
        assert_eq!(summary(&together).state(Rules) == Unconfirmed, is_private, "{setting}");
    }
}

#[test]
fn xen_orchestra_agrees_with_the_collector_on_a_pci_device() {
    let objects = |user: &str| {
        let host = |name| json!({"type": "host", "id": name, "name_label": name, "memory": {"size": 64u64 << 30}, "cpus": {"cores": 8}, "$pool": "p"});
        let vm = |name, host| {
            json!({
                "type": "VM", "id": name, "name_label": name, "memory": {"size": 16u64 << 30}, "CPUs": {"number": 2},
                "power_state": "Running", "high_availability": "restart", "$container": host, "$pool": "p", "attachedPcis": (name == user).then_some(["0000:04:01.0"]),
            })
        };
        json!([host("xcp1"), host("xcp2"), vm("db", "xcp1"), vm("erp", "xcp2")]).to_string()
    };
    let pci = ("( RW): db", "( RW): db\n other-config (MRW): pci: 0/0000:04:01.0");
    let pool = MockTool::new("xe-orchestra", "xe", XE, FIXTURE);
    let listed = open(&objects("db"));
    for plan in [&listed, &pool.collect_plan(&script("xcp-ng.sh"), &[pci])] {
        assert_eq!(summary(plan).status, SummaryStatus::NotSafe);
        assert!(super::drain(plan, "xcp1").contains("shut down db"));
    }
    assert!(!vm(&updated(&listed, &objects("erp")), "db").is_bound());
}

#[test]
fn a_host_that_does_not_reach_the_state_file_leaves_quorum_unconfirmed() {
    let (pool, script) = (MockTool::new("xe-statefile", "xe", XE, FIXTURE), script("xcp-ng.sh"));
    let with_file = |id: &str| format!("ha-statefiles ( RO): {id}\nha-enabled ( RO)");
    assert_safe(&pool.collect_plan(&script, &[("ha-enabled ( RO)", &with_file("i1"))]));
    let detached = "@@ vdi-list\nuuid ( RO): i9\nsr-uuid ( RO): gone\n\n";
    let edits = [("ha-enabled ( RO)", &*with_file("i9")), ("@@ vdi-list\n", detached)];
    let quorum = headroom_model::model::CheckKind::Quorum;
    assert_unsafe(&pool.collect_plan(&script, &edits), quorum, Unconfirmed, "detached");
}
