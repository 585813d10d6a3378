//! `proxmox-ve.sh`, its one-liner, and files from `pvesh` and `/etc/pve/ha`.
//!
//! The fixture has three nodes of 64 GiB. `db` (vm:100) runs on pve1, and its 61 GiB fit only on
//! the empty pve3 after a failure. `erp` (vm:101) and `dns` (ct:102) run on pve2. The storage `san`
//! is shared, and `tank` is local ZFS.
//!
//! A line `@@ path` starts a file or an API response in the fixture. An *edit* is a pair `(old
//! text, new text)`. It discards text by moving it under `@@ unused`. Edits of `65498251264` shrink
//! `db` to 4 GiB (`4294967296`) or 32 GiB (`34359738368`).

use headroom_analysis::what_if::{Change, what_if};
use headroom_assess::assess::checks::CheckState::{Fail, Unconfirmed};
use headroom_model::model::CheckKind::{Capacity, Ha, Quorum, Rules, Storage};
use headroom_model::model::{Plan, Protection, Scheduler, StorageKind, Witness};
use headroom_model::settings::Effort;
use headroom_model::units::{DiskSpace, Memory};
use test_support::inventories::open_with_form;

use super::{
    MockTool, assert_safe, assert_tied, assert_unconfirmed, assert_unsafe, one_liner, replace_text,
    script, updated, vm,
};

const FIXTURE: &str = include_str!("proxmox.txt");

/// A mock of `pvesh`. It supports only `get`, so any other call fails the test.
const PVESH: &str = r#"[ "$1 $3 $4" = 'get --output-format json' ] || exit 2
if [ -f "files$2" ]; then exec cat "files$2"; fi
cat "files$2.error" >&2 || echo "No 'get' handler defined for '$2'" >&2
exit 1"#;

const DISABLED_PIN_RULE: &str =
    r#""type":"node-affinity","resources":"vm:100","nodes":"pve1","strict":1,"disable":1"#;

const SNAPSHOT_DISK: &str = "scsi2: san:100/vm-100-disk-9.qcow2";

pub(super) fn mock_pvesh(test: &str) -> MockTool {
    MockTool::new(test, "pvesh", PVESH, FIXTURE)
}

/// The fixture's output of `pvesh get /cluster/resources`.
fn resources() -> &'static str {
    FIXTURE.split("\n@@ ").find_map(|file| file.strip_prefix("cluster/resources\n")).unwrap()
}

/// Each case is `(old text, new text, affected check, expected state)`.
#[test]
fn unsafe_clusters_are_never_safe() {
    let anti_affinity =
        r#""type":"resource-affinity","affinity":"negative","resources":"vm:100,vm:101,ct:102""#;
    let plan = mock_pvesh("pve-unsafe").check_cases(
        &script("proxmox-ve.sh"),
        &[
            (r#""armed-state":"armed""#, r#""armed-state":"disarmed""#, Ha, Fail),
            (r#"1073741824,"hastate":"started""#, r#"1073741824,"hastate":"error""#, Ha, Fail),
            (
                r#"1073741824,"hastate":"started""#,
                r#"1073741824,"hastate":"freeze""#,
                Ha,
                Unconfirmed,
            ),
            // Enables the rule that pins `db` to pve1.
            (r#","disable":1"#, "", Capacity, Fail),
            // Three guests need separate nodes.
            (DISABLED_PIN_RULE, anti_affinity, Rules, Fail),
            (r#""disable":1"#, r#""errors":{"resources":"conflict"}"#, Rules, Unconfirmed),
            ("pve3 (idle,", "pve3 (maintenance mode,", Capacity, Fail),
            // pve1 has 3 of 5 votes.
            ("nodeid: 1\n    quorum_votes: 1", "nodeid: 1\n    quorum_votes: 3", Quorum, Fail),
            ("provider: corosync_votequorum", "device {\nmodel: net\n}", Quorum, Fail),
            ("scsi1: san:", "scsi1: tank:", Storage, Fail),
            ("scsihw:", "hostpci0: 0000:03:00.0,pcie=1\nscsihw:", Storage, Fail),
            ("scsihw:", "hostpci0: mapping=gpu\nscsihw:", Rules, Unconfirmed),
            ("rootfs:", "mp0: /srv/data,mp=/data\nrootfs:", Storage, Unconfirmed),
            ("ide2: none", "ide2: tank:iso/setup.iso", Storage, Unconfirmed),
            // `san` is not active on pve3.
            (
                r#""node":"pve3","status":"available""#,
                r#""node":"pve3","status":"unknown""#,
                Capacity,
                Fail,
            ),
        ],
    );
    assert_eq!((&*plan.name, plan.vms.len()), ("lab", 3));
    assert_eq!(plan.policy.scheduler, Some(Scheduler::ProxmoxStatic));
    assert_eq!((vm(&plan, "db").id(0), vm(&plan, "dns").id(0)), (Some("vm:100"), Some("ct:102")));
    // 32 GiB + 1 TiB. The disk that exists only in a snapshot does not count.
    assert_eq!(vm(&plan, "db").disk, Some(DiskSpace::from_gib(1056)));
}

#[test]
fn a_cluster_without_managed_guests_is_not_safe() {
    let edits = [(r#","hastate":"started""#, ""), (r#"[{"sid""#, "[]\n@@ unused\n")];
    for commands in [&script("proxmox-ve.sh"), one_liner("pvesh")] {
        assert_unsafe(&mock_pvesh("pve-no-ha").collect_plan(commands, &edits), Ha, Fail, commands);
    }
}

#[test]
fn two_nodes_need_a_quorum_device() {
    let (cluster, script) = (mock_pvesh("pve-two"), script("proxmox-ve.sh"));
    // Remove pve3 from the resources and from Corosync, and shrink `db` to fit on pve2.
    let mut edits = vec![
        (r#""node/pve3","type":"node""#, r#""sdn/pve3","type":"sdn""#),
        ("  node {\n    name: pve3\n    nodeid: 3\n    quorum_votes: 1\n  }\n", ""),
        ("65498251264", "4294967296"),
    ];
    assert_unsafe(&cluster.collect_plan(&script, &edits), Quorum, Fail, "no device");
    edits.push(("provider: corosync_votequorum", "device {\nmodel: net\nvotes: 1\n}"));
    assert_unsafe(&cluster.collect_plan(&script, &edits), Quorum, Fail, "disconnected");
    edits.push(("qdevice\n{}", "qdevice\n{\"State\":\"Connected\"}"));
    let plan = cluster.collect_plan(&script, &edits);
    assert_eq!(plan.policy.witness, Some(Witness::QuorumDevice));
    assert_safe(&plan);
}

#[test]
fn groups_priorities_replication_and_ceph_are_read() {
    let (cluster, script) = (mock_pvesh("pve-more"), script("proxmox-ve.sh"));
    // Proxmox VE 8 has HA groups instead of rules. In `node:priority`, higher is preferred.
    let version_8 = [
        ("@@ cluster/ha/rules", "@@ unused"),
        (
            "groups.error\ncannot",
            "groups\n[{\"group\":\"g\",\"nodes\":\"pve1,pve3:1\",\"restricted\":1}]\n@@ unused\n",
        ),
        (r#""state":"started""#, r#""group":"g""#),
    ];
    let plan = cluster.collect_plan(&script, &version_8);
    assert_eq!(vm(&plan, "db").possible_owners, ["pve1", "pve3"]);
    assert_eq!(vm(&plan, "db").preferred_owners, ["pve3", "pve1"]);

    let preference = r#""type":"node-affinity","resources":"vm:100","nodes":"pve3:1,pve1:2""#;
    let job =
        "replication\n[{\"id\":\"100-0\",\"guest\":100,\"target\":\"pve3\",\"type\":\"local\"}]";
    let plan = cluster.collect_plan(
        &script,
        &[
            (DISABLED_PIN_RULE, preference),
            ("scsi1: san:", "scsi1: tank:"),
            ("replication\n[]", job),
            ("65498251264", "34359738368"),
        ],
    );
    assert_eq!(vm(&plan, "db").preferred_owners, ["pve1", "pve3"]);
    assert_eq!(vm(&plan, "db").copies_on, ["pve3"]);
    // The default reserve of 2 GiB, plus 10% of 64 GiB.
    assert_eq!(plan.hosts[0].reserve, Some(Memory::from_mib(2048 + 6553)), "with the ZFS cache");
    assert_safe(&plan);

    let ceph = "@@ etc/ceph.conf\n@@ nodes/localhost/ceph/osd\n\
                {\"root\":{\"children\":[{\"type\":\"root\",\"children\":[\
                {\"type\":\"host\",\"children\":[{\"type\":\"osd\",\"id\":0,\"host\":\"pve1\"},{\"type\":\"osd\",\"id\":1,\"host\":\"pve1\"}]},\
                {\"type\":\"host\",\"children\":[{\"type\":\"osd\",\"id\":2,\"host\":\"pve2\"}]}]}]}}\n\
                @@ nodes/localhost/ceph/mon\n[{},{},{}]\n@@ nodes/localhost/ceph/pool\n\
                [{\"pool_name\":\"vms\",\"type\":\"replicated\",\"size\":2,\"min_size\":2}]\n@@ cluster/options";
    let plan = cluster.collect_plan(
        &script,
        &[("nfs", "rbd"), ("@@ cluster/options", ceph), ("65498251264", "4294967296")],
    );
    assert_eq!(
        (plan.storage.kind, plan.storage.protection),
        (Some(StorageKind::Ceph), Some(Protection::TwoCopies))
    );
    assert_eq!(Vec::from_iter(plan.hosts.iter().map(|host| host.drives)), [2, 1, 0].map(Some));
    // With `min_size` equal to `size`, the pool stops writing when one copy is missing.
    assert!(!super::summary(&plan).state(Storage).is_acceptable());
}

#[test]
fn failed_calls_and_secrets_stay_out_of_links() {
    let (cluster, script) = (mock_pvesh("pve-fail"), script("proxmox-ve.sh"));
    let calls = [
        "/cluster/resources",
        "ha/resources",
        "status",
        "rules",
        "groups",
        "options",
        "replication",
        "qdevice",
    ];
    cluster.check_failures(&script, &calls);
    cluster.check_failures(one_liner("pvesh"), &["resources"]);
    assert!(!super::readers::decode_link(&cluster.run(&script, FIXTURE, "").1).contains("secret"));
}

#[test]
fn one_liner_leaves_uncollected_checks_unconfirmed() {
    let plan = mock_pvesh("pve-line").collect_plan(one_liner("pvesh"), &[]);
    assert_eq!(vm(&plan, "dns").id(0), Some("ct:102"));
    let summary = super::summary(&plan);
    assert_eq!([Storage, Rules].map(|check| summary.state(check)), [Unconfirmed; 2]);
}

#[test]
fn resources_alone_show_ha_states_and_nodes_without_storage() {
    let open = |text: &str| open_with_form(&[("resources.json", text)], "").plan;
    let without_san = replace_text(
        resources(),
        r#""storage/pve3/san","type":"storage""#,
        r#""sdn/x","type":"sdn""#,
    );
    assert_unsafe(&open(&without_san), Storage, Unconfirmed, "local storage remains");
    let plan = open(&replace_text(
        &without_san,
        r#""shared":0,"content":"images,rootdir""#,
        r#""shared":0,"content":"iso""#,
    ));
    assert_eq!(vm(&plan, "db").storage_hosts, ["pve1", "pve2"]);
    assert_unsafe(&plan, Capacity, Fail, "no storage on pve3");
    for (state, result) in [("error", Fail), ("freeze", Unconfirmed)] {
        assert_unsafe(&open(&replace_text(resources(), "started", state)), Ha, result, state);
    }
}

#[test]
fn a_stopped_guest_that_ha_should_run_needs_capacity() {
    let (from, to) = (r#""status":"running""#, r#""status":"stopped""#);
    for plan in [
        open_with_form(&[("resources.json", &replace_text(resources(), from, to))], "").plan,
        mock_pvesh("pve-down").collect_plan(&script("proxmox-ve.sh"), &[(from, to)]),
    ] {
        assert_eq!(vm(&plan, "db").power, headroom_model::model::Power::Running);
        assert_unsafe(&plan, Ha, Unconfirmed, "stopped");
        let mut notes = plan.import_notes.iter().filter(|note| note.check == Ha);
        assert!(notes.any(|note| note.text.as_ref().is_some_and(|text| text.contains("db"))));
    }
}

#[test]
fn configuration_files_are_read_with_any_line_ending() {
    let rules = "# HA rules\nnode-affinity: license\n\tnodes pve1,pve2:5\n\tresources vm:100\n\tstrict 1\n\n\
                 node-affinity: off\n\tcomment not in use\n\tdisable\n\tnodes pve2\n\tresources vm:101\n\tstrict 1\n";
    for text in [
        rules.to_owned(),
        format!("\u{feff}{}", rules.replace('\n', "\r\n")),
        rules.replace('\n', "\r"),
    ] {
        let plan =
            open_with_form(&[("resources.json", resources()), ("rules.cfg", &text)], "").plan;
        assert_eq!(vm(&plan, "db").possible_owners, ["pve1", "pve2"]);
        assert_eq!(vm(&plan, "db").preferred_owners, ["pve2", "pve1"]);
        assert!(vm(&plan, "erp").possible_owners.is_empty());
    }
    let files = [
        ("resources.json", resources()),
        ("groups.cfg", "group: left\n\tnodes pve1,pve3\n\trestricted 1\n"),
        ("resources.cfg", "vm: 100\n\tgroup left\n\tstate started\n\nvm: 101\n\nct: 102\n"),
    ];
    assert_eq!(vm(&open_with_form(&files, "").plan, "db").possible_owners, ["pve1", "pve3"]);
}

#[test]
fn overlapping_rules_all_apply() {
    let rule = |name: &str, members: &str| {
        format!("resource-affinity: {name}\n\taffinity negative\n\tresources {members}\n\n")
    };
    let small = replace_text(resources(), "65498251264", "4294967296");
    let spread = replace_text(&small, r#""dns","node":"pve2""#, r#""dns","node":"pve3""#);
    let chain = rule("a", "vm:100,vm:101") + &rule("b", "vm:101,ct:102");
    // The three pairs together need three nodes, but a failure leaves two.
    let triangle = chain + &rule("c", "vm:100,ct:102");
    let plan =
        |rules: &str| open_with_form(&[("resources.json", &spread), ("rules.cfg", rules)], "").plan;
    assert_unsafe(&plan(&triangle), Rules, Fail, "triangle");
    assert_unconfirmed(&plan(&rule("a", "vm:100,vm:101")), &[Storage]);
}

#[test]
fn secrets_stay_out_of_the_link() {
    mock_pvesh("pve-line-secrets").check_secrets(
        one_liner("pvesh"),
        &[(r#""type":"#, r#""tags":"S3CRET","pool":"S3CRET","#)],
    );
    mock_pvesh("pve-secrets").check_secrets(
        &script("proxmox-ve.sh"),
        &[
            (r#""type":"#, r#""comment":"S3CRET","tags":"S3CRET","#),
            (r#""crs":"#, r#""http_proxy":"http://user:S3CRET@proxy","#),
            (
                "ide2:",
                "#S3CRET\ncipassword: S3CRET\nsshkeys: S3CRET\nargs: -spice password=S3CRET\n",
            ),
            ("nodelist {", "key: S3CRET\n"),
        ],
    );
}

#[test]
fn the_version_is_known_if_all_nodes_agree() {
    let (cluster, script) = (mock_pvesh("pve-version"), script("proxmox-ve.sh"));
    // The installed version (`OldVersion`) of pve-ha-manager on each node.
    for (releases, key) in [
        (["4.0.7"; 3], "proxmox-ve-8"),
        (["5.0.8", "5.1.1", "5.1.0"], "proxmox-ve-9.0"),
        (["5.1.2", "5.1.10", "5.2.0"], "proxmox-ve-9.2"),
        (["5.2.0", "5.0.8", "5.2.0"], "proxmox-ve"),
        (["5.2.0", "5.2.0", ""], "proxmox-ve"),
    ] {
        let mut files = String::new();
        for (node, release) in (1..).zip(releases) {
            let packages = format!(
                r#"[{{"Package":"pve-ha-manager","OldVersion":"{release}","Version":"6.0"}}]"#
            );
            files += &format!(
                "@@ etc/nodes/pve{node}/config\n#\n@@ nodes/pve{node}/apt/versions\n{packages}\n"
            );
        }
        files += "@@ cluster/options";
        assert_eq!(
            cluster.collect_plan(&script, &[("@@ cluster/options", &files)]).platform_key(),
            key
        );
    }
}

#[test]
fn the_cpu_load_is_a_snapshot_of_all_nodes() {
    let (from, to) = (r#""maxcpu":32"#, r#""maxcpu":32,"cpu":0.75"#);
    for plan in [
        open_with_form(&[("resources.json", &replace_text(resources(), from, to))], "").plan,
        mock_pvesh("pve-load").collect_plan(&script("proxmox-ve.sh"), &[(from, to)]),
    ] {
        // 3 nodes × 32 CPUs × 2,500 MHz (the default) × 0.75.
        assert_eq!(plan.policy.cpu_load.unwrap().mhz(), 180_000);
        assert_unsafe(&plan, headroom_model::model::CheckKind::Cpu, Unconfirmed, "busy");
    }
}

#[test]
fn a_rules_file_may_be_empty_but_has_a_limit() {
    let open = |rules: &str| {
        open_with_form(&[("resources.json", resources()), ("rules.cfg", rules)], "").plan
    };
    assert!(super::summary(&open("")).state(Rules).is_acceptable());
    let rule = |number| {
        format!("resource-affinity: r{number}\n\tresources vm:100,vm:101\n\taffinity negative\n")
    };
    let rules: String = (0..10_000).map(rule).collect();
    // The first rule becomes the anti-affinity group of its VMs.
    assert_eq!(open(&rules).rules.len(), 9_999);
    let error = headroom::read_plan(rules + &rule(10_000)).unwrap_err();
    assert!(format!("{error:?}").contains("10000 HA rules"));
}

pub(super) fn answer(plan: &Plan, change: Change) -> String {
    let result = what_if(plan, &[change], Effort::QUICK).unwrap();
    headroom_output::what_if::serializable(&result).headline
}

#[test]
fn a_drain_copies_local_disks_and_asks_to_eject_a_local_image() {
    let (cluster, script) = (mock_pvesh("pve-local"), script("proxmox-ve.sh"));
    let drain = |edits: &[(&str, &str)]| {
        answer(&cluster.collect_plan(&script, edits), Change::Drain { host: "pve1".into() })
    };
    let small = ("65498251264", "4294967296");
    let with_image = drain(&[small, ("ide2: none", "ide2: tank:iso/setup.iso")]);
    assert!(with_image.starts_with("Yes, if you eject the ISO image of db"), "{with_image}");
    let with_disk = drain(&[
        (r#"65498251264,"hastate":"started""#, "4294967296"),
        (r#"{"sid":"vm:100","type":"vm","state":"started"},"#, ""),
        ("scsi1: san:", "scsi1: tank:"),
    ]);
    assert!(with_disk.starts_with("Yes") && !with_disk.contains("shut down"), "{with_disk}");
}

#[test]
fn a_retirement_names_the_templates_of_the_node() {
    let plan = mock_pvesh("pve-retire").collect_plan(&script("proxmox-ve.sh"), &[]);
    let retire = |host: &str| answer(&plan, Change::Retire { host: host.into() });
    assert!(retire("pve1").contains("relocate the templates"), "{}", retire("pve1"));
    assert!(!retire("pve3").contains("templates"));
}

#[test]
fn a_guest_of_a_dead_node_is_down_with_or_without_its_configuration() {
    let (cluster, script) = (mock_pvesh("pve-outage"), script("proxmox-ve.sh"));
    let mut edits = vec![
        (r#""node":"pve2","status":"online""#, r#""node":"pve2","status":"offline""#),
        (
            r#""name":"erp","node":"pve2","status":"running","template":0,"maxcpu":1,"maxmem":1073741824,"hastate":"started""#,
            r#""node":"pve2","status":"unknown""#,
        ),
        (r#"{"sid":"vm:101","type":"vm"},"#, ""),
        (r#""name":"dns","node":"pve2""#, r#""name":"dns","node":"pve3""#),
    ];
    let fail = || Change::Fail { host: "pve2".into() };
    let earlier_script = script.replace("section offline-guests", ": ");
    let unnamed = answer(&cluster.collect_plan(&earlier_script, &edits), fail());
    assert!(unnamed.starts_with("vm:101 is down"), "{unnamed}");

    edits.push(("ide0: tank", "name: erp\nmemory: 6144\nide0: tank"));
    let plan = cluster.collect_plan(&script, &edits);
    assert_eq!(vm(&plan, "erp").memory.assigned(), Memory::from_gib(6));
    assert!(answer(&plan, fail()).starts_with("erp is down"), "{}", answer(&plan, fail()));
}

#[test]
fn only_a_capable_pci_mapping_migrates_live() {
    let (cluster, script) = (mock_pvesh("pve-devices"), script("proxmox-ve.sh"));
    let mappings = "@@ cluster/mapping/pci\n[{\"id\":\"a\",\"live-migration-capable\":1},{\"id\":\"b\"}]\n@@ cluster/options";
    for (device, is_live) in [
        ("hostpci0: mapping=a", true),
        ("hostpci0: mapping=b", false),
        ("usb0: mapping=a", false),
        ("virtiofs0: a", false),
    ] {
        let line = format!("{device}\nscsihw:");
        let plan =
            cluster.collect_plan(&script, &[("@@ cluster/options", mappings), ("scsihw:", &line)]);
        let guest = plan.vms.iter().find(|vm| vm.id(0) == Some("vm:100")).unwrap();
        assert_eq!(guest.restarts_to_move, !is_live, "{device}");
    }
}

#[test]
fn the_migration_type_and_the_adapter_below_a_bond_are_read() {
    let ip = "ip() { [ \"$5\" = 192.0.2.0/24 ] && echo '7: bond0 inet'; }";
    let script = format!("{ip}\nHEADROOM_NET_DIR=files/net\n{}", script("proxmox-ve.sh"));
    let files = "@@ net/bond0/speed\n50000\n@@ net/bond0/lower_eth0/device\n\n@@ net/bond0/lower_eth0/speed\n25000\n@@ cluster/options";
    let option = r#"{"migration":{"network":"192.0.2.0/24","type":"insecure"},"crs""#;
    let cluster = mock_pvesh("pve-migration");
    let plan =
        cluster.collect_plan(&script, &[("@@ cluster/options", files), (r#"{"crs""#, option)]);
    assert!(plan.has_insecure_migration() && plan.has_guessed_link());
    assert_eq!(plan.network.link_speed.unwrap().to_string(), "25 Gbit/s");
    let secure = cluster.collect_plan(&script, &[]);
    assert!(!secure.has_insecure_migration());

    let mut stated = headroom_model::update::Stated::default();
    stated.checks.insert(headroom_model::model::CheckKind::Capacity);
    let updated = headroom_model::update::update(&plan, &secure, &stated).plan;
    assert!(updated.has_guessed_link() && updated.network.stream_limit.is_none());
}

#[test]
fn a_rule_that_avoids_a_node_leaves_the_others() {
    let (cluster, script) = (mock_pvesh("pve-avoid"), script("proxmox-ve.sh"));
    let soft =
        r#""type":"node-affinity","affinity":"negative","resources":"vm:100","nodes":"pve2""#;
    let plan = cluster.collect_plan(&script, &[(DISABLED_PIN_RULE, soft)]);
    assert!(vm(&plan, "db").possible_owners.is_empty());
    assert_eq!(vm(&plan, "db").preferred_owners, ["pve1", "pve3"]);
    let strict = format!(r#"{soft},"strict":1"#);
    let plan = cluster.collect_plan(&script, &[(DISABLED_PIN_RULE, &strict)]);
    assert_eq!(vm(&plan, "db").possible_owners, ["pve1", "pve3"]);
}

#[test]
fn every_local_resource_of_qemu_server_is_reported() {
    let (cluster, script) = (mock_pvesh("pve-local-resources"), script("proxmox-ve.sh"));
    let collect =
        |lines: &str| cluster.collect_plan(&script, &[("scsihw:", &format!("{lines}\nscsihw:"))]);
    for line in ["serial0: /dev/ttyUSB0", "parallel1: /dev/parport0", "hostusb: 0403:6001"] {
        let plan = collect(line);
        assert_unsafe(&plan, Storage, Fail, line);
        assert!(vm(&plan, "db").is_bound(), "{line}");
    }
    let plan = collect("amd-sev: type=std\nintel-tdx: tdx,attestation=1\nivshmem: size=32");
    assert_tied(&plan, "db", &["amd-sev", "intel-tdx", "ivshmem"]);
    let plan = collect("serial0: socket\nusb0: host=SPICE\nvga: serial0");
    assert_safe(&plan);
    assert!(!vm(&plan, "db").restarts_to_move);
}

#[test]
fn a_vnc_clipboard_migrates_live_from_machine_version_10_1() {
    let (cluster, script) = (mock_pvesh("pve-clipboard"), script("proxmox-ve.sh"));
    for (machine, is_live) in
        [("pc-q35-9.2+pve1", false), ("pc-i440fx-10.1+pve0", true), ("", false)]
    {
        let status = format!(
            "@@ nodes/pve1/qemu/100/status/current\n{{\"running-machine\":\"{machine}\"}}\n@@ cluster/options"
        );
        let edits =
            [("scsihw:", "vga: std,clipboard=vnc\nscsihw:"), ("@@ cluster/options", &status)];
        let plan = cluster.collect_plan(&script, &edits);
        assert_safe(&plan);
        assert_eq!(vm(&plan, "db").restarts_to_move, !is_live, "{machine}");
    }
}

#[test]
fn the_bandwidth_limit_and_the_workers_are_read() {
    let (cluster, script) = (mock_pvesh("pve-limits"), script("proxmox-ve.sh"));
    let collect = |limit: &str| {
        let options = format!(r#"{{"bwlimit":"{limit}","max_workers":2,"crs""#);
        cluster.collect_plan(&script, &[(r#"{"crs""#, &options)])
    };
    for (limit, kib) in [
        ("default=51200,migration=102400", Some(102_400)),
        ("restore=1,default=51200", Some(51_200)),
        ("default=51200,migration=0", None),
        ("restore=51200", None),
    ] {
        let plan = collect(limit);
        let cap = plan.network.bandwidth_cap.map(|cap| cap.bytes_per_second() / 1024);
        assert_eq!(cap, kib, "{limit}");
        assert_eq!((plan.network.concurrent, plan.operations.starts_at_once), (Some(2), Some(2)));
    }
    // Only a collector that reads the limit can show that it is gone.
    let limited = collect("migration=102400");
    for (script, has_cap) in
        [(script.replace("section limits", ":"), true), (script.clone(), false)]
    {
        let plan = updated(&limited, &cluster.run(&script, FIXTURE, "").1);
        assert_eq!(plan.network.bandwidth_cap.is_some(), has_cap);
    }
}

#[test]
fn a_snapshot_on_local_storage_blocks_a_live_migration() {
    let (cluster, script) = (mock_pvesh("pve-snapshots"), script("proxmox-ve.sh"));
    for (volume, is_blocking) in [
        ("scsi2: tank:vm-100-disk-9", true),
        ("ide2: tank:iso/setup.iso,media=cdrom", true),
        ("ide2: tank:vm-100-cloudinit,media=cdrom", false),
        ("ide2: none,media=cdrom", false),
        ("scsi2: san:100/vm-100-disk-9.qcow2", false),
    ] {
        let edits = [("65498251264", "4294967296"), (SNAPSHOT_DISK, volume)];
        let plan = cluster.collect_plan(&script, &edits);
        assert_safe(&plan);
        let drain = answer(&plan, Change::Drain { host: "pve1".into() });
        assert_eq!(drain.contains("delete the local snapshots of db"), is_blocking, "{drain}");
    }
}

#[test]
fn a_restart_needs_pending_changes_bridges_and_snippets() {
    let (cluster, script) = (mock_pvesh("pve-needs"), script("proxmox-ve.sh"));
    let bridges = |others: &str| {
        let node = |node: u32, name: &str| {
            format!("@@ nodes/pve{node}/network\n[{{\"iface\":\"{name}\",\"type\":\"bridge\"}}]\n")
        };
        format!("{}{}{}@@ etc/corosync.conf", node(1, "vmbr9"), node(2, others), node(3, others))
    };
    let collect = |setting: &str, others: &str| {
        let (setting, bridges) = (format!("{setting}\nscsihw:"), bridges(others));
        let third_node = "@@ etc/nodes/pve3/qemu-server/900.conf\n@@ etc/nodes/pve2/lxc/102.conf";
        cluster.collect_plan(
            &script,
            &[
                ("scsihw:", &setting),
                ("@@ etc/corosync.conf", &bridges),
                ("@@ etc/nodes/pve2/lxc/102.conf", third_node),
            ],
        )
    };
    let adapter = "net0: virtio=BC:24:11:00:00:01,bridge=vmbr9,firewall=1";
    assert_safe(&collect(adapter, "vmbr9"));
    assert_unsafe(&collect(adapter, "vmbr0"), Rules, Fail, "only pve1 has the bridge");
    assert_safe(&collect("net0: virtio=BC:24:11:00:00:01,bridge=vnet1", "vmbr0"));
    assert_safe(&collect("hookscript: san:snippets/start.sh", "vmbr9"));
    for snippet in
        ["hookscript: tank:snippets/start.sh", "cicustom: meta=san:a,user=tank:snippets/b"]
    {
        assert_unsafe(&collect(snippet, "vmbr9"), Storage, Unconfirmed, snippet);
    }
    cluster.check_cases(
        &script,
        &[
            ("[before-upgrade]", "[PENDING]\nmemory: 131072\n[before-upgrade]", Capacity, Fail),
            (
                "[before-upgrade]",
                "[PENDING]\nhostpci0: 0000:03:00.0\n[before-upgrade]",
                Storage,
                Fail,
            ),
            (
                "rootfs:",
                "lxc.mount.entry: /dev/ttyUSB0 dev/ttyUSB0 none bind\nrootfs:",
                Rules,
                Unconfirmed,
            ),
        ],
    );
}

#[test]
fn a_replica_exists_only_after_a_replication() {
    let (cluster, script) = (mock_pvesh("pve-replicas"), script("proxmox-ve.sh"));
    let collect = |state: &str| {
        let job = format!(
            "replication\n[{{\"id\":\"100-0\",\"target\":\"pve3\"}}]\n\
             @@ nodes/pve1/replication\n[{{\"id\":\"100-0\",{state}}}]"
        );
        let edits = [
            ("scsi1: san:", "scsi1: tank:"),
            ("replication\n[]", &job),
            ("65498251264", "4294967296"),
        ];
        cluster.collect_plan(&script, &edits)
    };
    assert_safe(&collect(r#""last_sync":1767607200,"fail_count":0"#));
    assert_unsafe(
        &collect(r#""last_sync":1767607200,"fail_count":3"#),
        Storage,
        Unconfirmed,
        "old",
    );
    assert_unsafe(&collect(r#""last_sync":0,"fail_count":3"#), Storage, Fail, "never replicated");
}

#[test]
fn cores_the_zfs_cache_and_the_memory_on_the_host_are_read() {
    let status = r#"{"cpuinfo":{"cores":6,"sockets":1,"cpus":12,"model":"AMD EPYC 7302P"}}"#;
    let files = format!(
        "@@ nodes/pve1/status\n{status}\n@@ arcstats\nc_max 4 34359738368\nmemory_all_bytes 4 68719476736\n@@ cluster/options"
    );
    let edits = [
        ("@@ cluster/options", files.as_str()),
        ("scsi1: san:", "scsi1: tank:"),
        (r#""maxmem":65498251264"#, r#""memhost":64424509440,"maxmem":65498251264"#),
    ];
    let plan = mock_pvesh("pve-memory").collect_plan(&script("proxmox-ve.sh"), &edits);
    assert_eq!(
        (plan.hosts[0].cores, plan.hosts[0].processor.as_deref()),
        (6, Some("AMD EPYC 7302P"))
    );
    assert_eq!(plan.hosts[0].reserve, Some(Memory::from_gib(2 + 32)));
    assert_eq!(vm(&plan, "db").memory_in_use, Some(Memory::from_gib(60)));
}
