//! `vsphere-govc.sh` and its one-liner.
//!
//! The fixture follows the output of govc 0.55 for vcsim (`cli/object/collect.go`,
//! `cli/cluster/rule/info.go`).

use headroom_assess::assess::checks::CheckState::{Fail, Unconfirmed};
use headroom_model::model::CheckKind::{Capacity, Cpu, Ha, Rules, Storage};
use headroom_model::model::{AfterFailure, PlatformId, Priority};
use headroom_model::units::Memory;

use super::{MockTool, assert_safe, assert_tied, assert_unconfirmed, one_liner, script, vm};

/// A mock of `govc`. Its `collect` command prints only the requested properties.
pub(super) const GOVC: &str = r#"[ -z "${GOVC_HOST:-}" ] || exit 2
case "$1 $*" in
    *config.hardware.device) cat files/devices ;;
    collect*) awk -F '"' -v asked=" $* " '!/^,/ || index(asked, " " $4 " ")' "files/$4" ;;
    'find find -i '*) echo ClusterComputeResource:domain-c1 ;;
    find*) echo /dc/any ;;
    *) cat "files/$1" ;;
esac"#;

fn object_reference(id: &str) -> String {
    format!(r#"{{"type":"Any","value":"{id}"}}"#)
}

/// One object as `govc collect` prints it, with a property per line so that the mock can filter
/// them.
pub(super) fn object_update(id: &str, name: &str, properties: &[(&str, &str)]) -> String {
    let changes = properties.iter().map(|(name, value)| {
        format!(",{{\"name\":\"{name}\",\"op\":\"assign\",\"val\":{value}}}\n")
    });
    format!(
        "{{\"kind\":\"enter\",\"obj\":{},\"changeSet\":[{{\"name\":\"name\",\"val\":\"{name}\"}}\n{}]}}\n",
        object_reference(id),
        changes.collect::<String>()
    )
}

/// A healthy cluster with two hosts, two VMs and a shared datastore.
pub(super) fn fixture() -> String {
    let [h1, h2, v1, v2] = ["host-1", "host-2", "vm-1", "vm-2"].map(object_reference);
    let config = format!(
        r#"{{"dasConfig":{{"enabled":true,"hostMonitoring":"enabled"}},
        "dasVmConfig":[{{"key":{v1},"dasSettings":{{"restartPriority":"high"}}}}],
        "group":[{{"name":"licensed","vm":[{v1}]}},{{"name":"left","host":[{h1}]}}],
        "rule":[{{"name":"pin","enabled":true,"mandatory":false,"vmGroupName":"licensed","affineHostGroupName":"left"}},
        {{"name":"a part","enabled":false,"vm":[{v1},{v2}]}}]}}"#
    );
    let hardware =
        r#"{"memorySize":68719476736,"cpuMhz":2400,"numCpuCores":16,"numCpuThreads":32}"#;
    let host = |number: u32, maintenance: &str| {
        let properties = [
            ("parent", &*object_reference("domain-c1")),
            ("summary.hardware", hardware),
            ("summary.quickStats.overallCpuUsage", "1234"),
            (
                "network",
                &format!(
                    "[{},{}]",
                    object_reference("lan"),
                    object_reference(&format!("edge-{number}"))
                ),
            ),
            ("summary.config.product", r#"{"version":"7.0.3"}"#),
            ("runtime.connectionState", r#""connected""#),
            ("runtime.powerState", r#""poweredOn""#),
            ("runtime.inMaintenanceMode", maintenance),
            ("runtime.dasHostState", r#"{"state":"connectedToMaster"}"#),
        ];
        object_update(&format!("host-{number}"), &format!("esx{number}"), &properties)
    };
    let vm = |id: &str, name: &str, host: &str| {
        let properties = [
            ("datastore", &*format!(r#"{{"_value":[{}]}}"#, object_reference("datastore-1"))),
            ("summary.config.memorySizeMB", "8192"),
            ("summary.config.numCpu", "2"),
            ("network", &format!("[{}]", object_reference("lan"))),
            ("summary.config.memoryReservation", "1024"),
            ("runtime.host", host),
            ("runtime.powerState", r#""poweredOn""#),
            ("runtime.dasVmProtection", r#"{"dasProtected":true}"#),
        ];
        object_update(id, name, &properties)
    };
    let mounts = format!(
        r#"{{"_value":[{{"key":{h1},"mountInfo":{{"mounted":true}}}},{{"key":{h2},"mountInfo":{{"accessible":true}}}}]}}"#
    );
    let cluster = [
        ("parent", &*object_reference("group-h4")),
        ("configurationEx", &config.replace('\n', "")),
        ("summary", r#"{"effectiveMemory":118784}"#),
    ];
    let host_info = |number: u32| {
        format!(
            r#"{{"self":{{"value":"host-{number}"}},"name":"esx{number}","summary":{{"hardware":{hardware}}}}}"#
        )
    };
    // The one-letter names are values of `-type`: folder, datacenter, cluster, host, VM and
    // datastore.
    let files = [
        ("f", object_update("group-h4", "host", &[("parent", &object_reference("datacenter-1"))])),
        ("d", object_update("datacenter-1", "dc", &[])),
        ("c", object_update("domain-c1", "lab", &cluster)),
        ("h", host(1, "false") + &host(2, "null")),
        ("m", vm("vm-1", "db", &h1) + &vm("vm-2", "erp", &h2)),
        (
            "s",
            object_update(
                "datastore-1",
                "san",
                &[("summary.type", r#""VMFS""#), ("host", &mounts)],
            ),
        ),
        (
            "cluster.rule.info",
            "Rule: pin\n  Type: ClusterVmHostRuleInfo\nRule: a part\n  Type: \
             ClusterAntiAffinityRuleSpec"
                .into(),
        ),
        (
            "devices",
            "{\n  \"obj\": {\n    \"value\": \"vm-2\"\n  },\n  \"backing\": {\n    \"fileName\": \
             \"x\"\n  }\n}"
                .into(),
        ),
        ("host.info", format!(r#"{{"hostSystems":[{},{}]}}"#, host_info(1), host_info(2))),
        (
            "vm.info",
            format!(
                r#"{{"virtualMachines":[{{"summary":{{"runtime":{{"host":{h1},"powerState":"poweredOn"}},"config":{{"name":"db","memorySizeMB":8192,"numCpu":2}}}}}}]}}"#
            ),
        ),
    ];
    files.iter().map(|(name, text)| format!("\n@@ {name}\n{text}")).collect()
}

#[test]
fn unsafe_clusters_are_never_safe() {
    let (vcenter, script) =
        (MockTool::new("govc", "govc", GOVC, &fixture()), script("vsphere-govc.sh"));
    let plan = vcenter.check_cases(
        &script,
        &[
            (r#"{"enabled":true"#, r#"{"enabled":false"#, Ha, Fail),
            (r#""hostMonitoring":"enabled""#, r#""hostMonitoring":"disabled""#, Ha, Fail),
            ("connectedToMaster", "initializationError", Ha, Unconfirmed),
            (r#""dasProtected":true"#, r#""dasProtected":false"#, Ha, Unconfirmed),
            (r#""mandatory":false"#, r#""mandatory":true"#, Capacity, Fail),
            (r#"{"name":"left","#, r#"{"name":"renamed","#, Rules, Unconfirmed),
            (r#""enabled":false"#, r#""enabled":true"#, Rules, Fail),
            (r#""val":null"#, r#""val":true"#, Capacity, Fail),
            (r#""accessible":true"#, r#""accessible":false"#, Storage, Fail),
            ("fileName", "systemId", Storage, Fail),
            (r#""lan"}]"#, r#""edge-1"}]"#, Rules, Fail),
            ("1234", "30000", Cpu, Unconfirmed),
            ("fileName", "vgpu", Rules, Unconfirmed),
        ],
    );
    let db = vm(&plan, "db");
    assert_eq!((&*plan.name, plan.platform), ("lab", PlatformId::Vsphere7));
    assert_eq!(
        (db.id(0), db.priority, db.memory_reservation),
        (Some("vm-1"), Priority::High, Memory::from_gib(1))
    );
    vcenter.check_secrets(
        &script,
        &[
            (r#""hostMonitoring""#, r#""option":[{"key":"das.token","value":"a\"S3CRET"}],"#),
            (r#""cpuMhz""#, r#""otherIdentifyingInfo":[{"identifierValue": "S3CRET"}],"#),
            (r#""fileName""#, r#""serviceURI": "S3CRET","#),
        ],
    );
    assert_eq!(db.preferred_owners, ["esx1"]);
    assert_eq!(plan.hosts[0].reserve, Some(Memory::from_gib(6)));
    vcenter.check_failures(
        &script,
        &["-type c /", "-type h", "-type s", "find", "rule.info", "hardware.device"],
    );
}

#[test]
fn vms_that_fit_only_with_memory_tiering_are_unconfirmed() {
    let vcenter = MockTool::new("govc-tiering", "govc", GOVC, &fixture());
    let collect = |kind: &str, vm_mib: &str| {
        let property = format!(
            ",{{\"name\":\"hardware.memoryTieringType\",\"val\":\"{kind}\"}}\n,{{\"name\":\"summary.hardware\""
        );
        let edits = [(r#",{"name":"summary.hardware""#, &*property), (":8192", vm_mib)];
        vcenter.collect_plan(&script("vsphere-govc.sh"), &edits)
    };
    assert_safe(&collect("noTiering", ":15360"));
    assert_safe(&collect("softwareTiering", ":4096"));
    assert_unconfirmed(&collect("softwareTiering", ":15360"), &[Capacity]);
}

#[test]
fn only_fully_automated_drs_rearranges_after_a_failure() {
    let vcenter = MockTool::new("govc-drs", "govc", GOVC, &fixture());
    for (level, expected) in
        [("fullyAutomated", AfterFailure::Rearrange), ("manual", AfterFailure::RestartOnly)]
    {
        let drs =
            format!(r#""drsConfig":{{"enabled":true,"defaultVmBehavior":"{level}"}},"group""#);
        let plan = vcenter.collect_plan(&script("vsphere-govc.sh"), &[(r#""group""#, &drs)]);
        assert_eq!(plan.policy.after_failure, Some(expected), "{level}");
    }
}

#[test]
fn one_liner_leaves_uncollected_checks_unconfirmed() {
    if !test_support::require_tool("jq") {
        return;
    }
    let (vcenter, line) = (MockTool::new("govc-line", "govc", GOVC, &fixture()), one_liner("govc"));
    assert_unconfirmed(&vcenter.collect_plan(line, &[]), &[Storage, Rules, Ha]);
    vcenter.check_secrets(line, &[
(r#""numCpu":2"#, r#""annotation":"S3CRET","#),
(r#""summary":{"runtime""#, r#""value":[{"value":"S3CRET"}],"config":{"extraConfig":[{"key":"guestinfo.userdata","value":"S3CRET"}]},"#),
]);
    vcenter.check_failures(line, &["find", "host.info", "vm.info"]);
}

#[test]
fn the_link_is_the_uplink_of_the_vmotion_adapter() {
    let properties = r#",{"name":"config.virtualNicManagerInfo.netConfig","val":{"_value":[{"nicType":"management"},{"nicType":"vmotion","selectedVnic":["k1"],"candidateVnic":[{"key":"k0"},{"key":"k1","portgroup":"move"}]}]}}
,{"name":"config.network.vswitch","val":[{"portgroup":["key-vim.host.PortGroup-move"],"pnic":["p1"]}]}
,{"name":"config.network.pnic","val":[{"key":"p0","linkSpeed":{"speedMb":25000}},{"key":"p1","linkSpeed":{"speedMb":1000}}]}
,{"name":"summary.hardware""#;
    let vcenter = MockTool::new("govc-vmotion", "govc", GOVC, &fixture());
    let plan = vcenter.collect_plan(
        &script("vsphere-govc.sh"),
        &[(r#",{"name":"summary.hardware""#, properties)],
    );
    assert_eq!(plan.network.link_speed.unwrap().to_string(), "1 Gbit/s");
    assert_eq!(plan.network.links, Some(1));
    assert!(!plan.has_guessed_link());
}

#[test]
fn each_device_of_a_host_is_reported() {
    let vcenter = MockTool::new("govc-devices", "govc", GOVC, &fixture());
    let collect = |devices: &[&str]| {
        let devices = devices.iter().zip(1..).map(|(fields, key)| {
            format!(r#"{{"key":{key},"deviceInfo":{{"label":"Device {key}"}},{fields}}},"#)
        });
        // govc prints one field per line.
        let lines = devices.collect::<String>().replace('{', "{\n").replace(',', ",\n");
        let lines = format!("\"val\": [{lines}\"key\": 99,\n\"backing\"");
        vcenter.collect_plan(&script("vsphere-govc.sh"), &[(r#""backing""#, &lines)])
    };
    assert_safe(&collect(&[
        r#""backing":{"deviceName":"LAN"},"connectable":{"connected":true},"macAddress":"00:50""#,
        r#""backing":{"deviceName":""},"connectable":{"startConnected":true,"connected":false}"#,
        r#""backing":{"deviceName":"","hostPointingDevice":"autodetect"}"#,
        r#""sharedBus":"physicalSharing""#,
    ]));
    let blocking = collect(&[
        r#""backing":{"deviceName":"/dev/char/serial/uart0"},"connectable":{"connected":true}"#,
        r#""sharedBus":"noSharing""#,
        r#""sharedBus":"virtualSharing""#,
        r#""backing":{"vgpu":"grid_a40-8q","migrateSupported":false}"#,
        r#""backing":{"deviceClass":"com.example.accelerator"}"#,
    ]);
    assert_tied(&blocking, "erp", &["vGPU", "Device 1", "Device 3", "Device 4", "Device 5"]);
    let usb = r#""backing":{"deviceName":"path:1/3","hostname":"localhost"},"connected":true"#;
    assert_tied(&collect(&[usb]), "erp", &[]);
}

#[test]
fn ballooned_and_swapped_memory_counts_as_in_use() {
    let vcenter = MockTool::new("govc-balloon", "govc", GOVC, &fixture());
    for (ballooned, swapped, in_use) in [(0, 0, 1_500), (1_000, 200, 2_700), (7_000, 0, 8_192)] {
        let next = r#",{"name":"runtime.host""#;
        let values = [
            ("hostMemoryUsage", 1_500),
            ("balloonedMemory", ballooned),
            ("swappedMemory", swapped),
        ];
        let lines = values.map(|(name, mib)| {
            format!(",{{\"name\":\"summary.quickStats.{name}\",\"val\":{mib}}}\n")
        });
        let edits = [(next, &*(lines.concat() + next))];
        let plan = vcenter.collect_plan(&script("vsphere-govc.sh"), &edits);
        assert_eq!(vm(&plan, "db").memory_in_use, Some(Memory::from_mib(in_use)));
    }
}

#[test]
fn vsan_without_its_witness_or_with_a_faulty_disk_is_degraded() {
    let tool = MockTool::new("govc-vsan", "govc", GOVC, &fixture());
    for (state, is_degraded) in [
        (r#"{"membershipList":[{},{},{}]}"#, false),
        (r#"{"membershipList":[{},{}]}"#, true),
        (r#"{"membershipList":[{},{},{}],"diskIssues":[{}]}"#, true),
    ] {
        let anchor = r#",{"name":"runtime.dasHostState""#;
        let added = format!(",{{\"name\":\"runtime.vsanRuntimeInfo\",\"val\":{state}}}\n{anchor}");
        let plan =
            tool.collect_plan(&script("vsphere-govc.sh"), &[("VMFS", "vsan"), (anchor, &added)]);
        assert_eq!(!plan.storage.degraded_volumes.is_empty(), is_degraded, "{state}");
    }
}
