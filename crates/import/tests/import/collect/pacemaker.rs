//! Tests of `pacemaker.sh` and of importing Pacemaker's cluster information base (CIB).

mod failover;

use headroom_assess::assess::checks::CheckState::{Fail, Unconfirmed};
use headroom_import::detect_and_open_text;
use headroom_model::model::CheckKind::{Capacity, Ha, Inventory, Quorum, Restart, Rules};
use headroom_model::model::{NoteResult, Plan, Scheduler};
use test_support::pacemaker::{Mix, cib, random_plan};

use super::{MockTool, assert_tied, assert_unsafe, open, replace_text, script, summary, vm};

const FIXTURE: &str = include_str!("pacemaker.txt");
const CONSTRAINTS_END: &str = "</constraints>";

pub(super) fn fixture_cib() -> &'static str {
    FIXTURE.split("\n@@ ").find_map(|file| file.strip_prefix("cib.xml\n")).unwrap()
}

/// Shell code that runs the real `cibadmin` on the fixture, or prints the fixture if the tool is
/// not installed.
fn cibadmin() -> String {
    if test_support::require_tool("cibadmin") {
        let path = test_support::find_tool("cibadmin").unwrap();
        format!("CIB_file=files/cib.xml exec {} \"$@\"", path.display())
    } else {
        "exec cat files/cib.xml".to_owned()
    }
}

#[test]
fn the_collector_keeps_fence_targets_and_no_secrets() {
    let device = r#"<primitive id="pdu" class="stonith" type="fence_apc" description="MARKER">
        <instance_attributes id="p">
        <!-- MARKER -->
        <nvpair id="p1" name="snmp_priv" value="MARKER"/>
        <nvpair id="p2" name="pcmk_host_map" value="kvm1:7"/>
        <nvpair id="p3" name="pcmk_delay_base" value="17s"/>
        </instance_attributes>
        <meta_attributes id="q">
        <nvpair id="q1" name="bmc_password" value="MARKER"/>
        </meta_attributes>
        </primitive>
        </resources>"#;
    let fixture = replace_text(FIXTURE, "</resources>", device);
    let fixture = replace_text(&fixture, r#"call-id="9""#, r#"op-digest="MARKER" call-id="9""#);
    let cluster = MockTool::new("pacemaker-secrets", "cibadmin", &cibadmin(), &fixture);
    let text = super::readers::decode_link(&cluster.run(&script("pacemaker.sh"), &fixture, "").1);
    assert!(text.contains("kvm1:7") && text.contains("17s") && !text.contains("MARKER"), "{text}");
}

#[test]
fn unsafe_clusters_are_never_safe() {
    let (cluster, script) =
        (MockTool::new("pacemaker", "cibadmin", &cibadmin(), FIXTURE), script("pacemaker.sh"));
    let plan = cluster.check_cases(
        &script,
        &[
            (r#"mode" value="false""#, r#"mode" value="true""#, Ha, Fail),
            (r#"value="off""#, r#"value="on""#, Capacity, Fail),
            ("    two_node: 1\n", "", Quorum, Fail),
            (CONSTRAINTS_END, r#"<rsc_colocation id="x" rsc="vm_db" with-rsc="vm_web" score="-INFINITY"/></constraints>"#, Rules, Fail),
            (CONSTRAINTS_END, r#"<rsc_location id="x" rsc="vm_db" node="kvm1" score="-INFINITY"/></constraints>"#, Capacity, Fail),
            // The file system with the VM's disks runs on one node only.
            (CONSTRAINTS_END, r#"<rsc_location id="x" rsc="gfs-clone" node="kvm1" score="-INFINITY"/></constraints>"#, Capacity, Fail),
        ],
    );
    let placement: Vec<_> =
        plan.vms.iter().map(|vm| (vm.id(0).unwrap(), vm.current_host(0).unwrap())).collect();
    assert_eq!(placement, [("vm_web", "kvm1"), ("vm_db", "kvm2")]);
    assert_eq!(
        (plan.policy.scheduler, plan.policy.two_node),
        (Some(Scheduler::PacemakerMinimal), Some(true))
    );
    assert!(vm(&plan, "vm_db").restarts_to_move && !vm(&plan, "vm_web").restarts_to_move);
    assert!(!super::readers::decode_link(&cluster.run(&script, FIXTURE, "").1).contains("secret"));
    cluster.check_failures(&script, &["--query"]);
}

#[test]
fn faulty_or_unverifiable_cibs_are_not_safe() {
    assert_unsafe(&open(fixture_cib()), Quorum, Unconfirmed, "two nodes without corosync.conf");
    let base = replace_text(
        fixture_cib(),
        r#"name="maintenance-mode" value="false""#,
        r#"name="no-quorum-policy" value="ignore""#,
    );
    super::assert_safe(&open(&base));
    let option = r#"name="cluster-name" value="lab""#;
    let ping_rule = r#"<rsc_location id="x" rsc="vm_db"><rule id="r" score="-INFINITY">
        <expression id="e" attribute="pingd" operation="not_defined"/></rule></rsc_location></constraints>"#;
    for (from, to, check, state) in [
        (option, r#"name="stonith-enabled" value="false""#, Ha, Unconfirmed),
        (r#"class="stonith""#, r#"class="ocf""#, Ha, Fail),
        (
            r#"name="allow-migrate" value="true""#,
            r#"name="is-managed" value="false""#,
            Ha,
            Unconfirmed,
        ),
        (r#"call-id="9" rc-code="0""#, r#"call-id="9" rc-code="1""#, Ha, Fail),
        (r#"crmd="1767607200""#, r#"crmd="0""#, Capacity, Fail),
        (r#"name="site" value="a""#, r#"name="standby" value="true""#, Capacity, Fail),
        (
            r#"name="site" value="a""#,
            r#"name="fail-count-vm_web#start_0" value="INFINITY""#,
            Capacity,
            Fail,
        ),
        (r#"value="32""#, r#"value="5""#, Capacity, Fail),
        (r#"id="du2" name="cpu""#, r#"id="du2" name="gpus""#, Restart, Fail),
        (
            r#"id="du1" name="hv_memory" value="16384""#,
            r#"id="du1" name="hv_memory" value="0""#,
            Inventory,
            Unconfirmed,
        ),
        (r#"name="site" value="a""#, r#"name="shutdown" value="1767607200""#, Capacity, Fail),
        (CONSTRAINTS_END, ping_rule, Rules, Fail),
        (
            CONSTRAINTS_END,
            r#"<rsc_location id="x" rsc-pattern="^vm_" node="kvm1" score="-1"/></constraints>"#,
            Rules,
            Unconfirmed,
        ),
        (
            CONSTRAINTS_END,
            r#"<rsc_location id="x" rsc="vm_db" node="kvm1" score="-1"/></constraints>"#,
            Capacity,
            Fail,
        ),
        (
            r#"<clone id="gfs-clone">"#,
            r#"<clone id="gfs-clone"><meta_attributes id="m"><nvpair id="p" name="clone-min" value="2"/></meta_attributes>"#,
            Restart,
            Unconfirmed,
        ),
    ] {
        assert_unsafe(&open(&replace_text(&base, from, to)), check, state, to);
    }
    let opt_in = open(&replace_text(&base, option, r#"name="symmetric-cluster" value="false""#));
    assert!(!summary(&opt_in).status.recovers());
    let without_sizes = detect_and_open_text(&replace_text(&base, "hv_memory", "size"), None);
    assert_eq!(without_sizes.unwrap_err().code.0, 3403);
}

fn has_unread_rule(cib: &str) -> bool {
    let mut notes = open(cib).import_notes.into_iter();
    notes.any(|note| note.check == Rules && note.result == NoteResult::Unread)
}

#[test]
fn exclusive_discovery_limits_owners() {
    let owners = |nodes: &[&str], mode: &str| {
        let constraints = nodes.iter().map(|node| {
            format!(r#"<rsc_location id="{node}" rsc="vm_db" node="{node}" score="0" resource-discovery="{mode}"/>"#)
        });
        let cib = replace_text(
            fixture_cib(),
            CONSTRAINTS_END,
            &(constraints.collect::<String>() + CONSTRAINTS_END),
        );
        vm(&open(&cib), "vm_db").possible_owners.clone()
    };
    assert_eq!(owners(&["kvm2"], "exclusive"), ["kvm2"]);
    assert!(owners(&["kvm1", "kvm2"], "exclusive").is_empty());
    assert!(owners(&["kvm2"], "never").is_empty());
}

#[test]
fn unhealthy_nodes_are_not_possible_owners() {
    for (strategy, health, is_banned, is_unread) in [
        ("migrate-on-red", "red", true, false),
        ("migrate-on-red", "yellow", false, false),
        ("only-green", "yellow", true, false),
        ("progressive", "-50", false, true),
        ("none", "red", false, false),
    ] {
        let option = format!(r#""node-health-strategy" value="{strategy}""#);
        let attribute = format!(r##""#health-disk" value="{health}""##);
        let cib = replace_text(fixture_cib(), r#""cluster-name" value="lab""#, &option);
        let cib = replace_text(&cib, r#""site" value="a""#, &attribute);
        let is_limited = vm(&open(&cib), "vm_web").possible_owners == ["kvm1"];
        assert_eq!(
            (is_limited, has_unread_rule(&cib)),
            (is_banned, is_unread),
            "{strategy} {health}"
        );
    }
}

#[test]
fn a_vm_stays_down_without_a_resource_that_it_needs() {
    let web = r#"<primitive id="vm_web""#;
    let dependencies =
        r#"<primitive id="disk" type="LVM"/><group id="g"><primitive id="ip" type="IPaddr2"/>"#;
    let db = r#"<primitive id="vm_db""#;
    let base = replace_text(fixture_cib(), web, &format!("{dependencies}{web}"));
    let base = replace_text(&base, db, &format!("</group>{db}"));
    for (banned_resource, order, stays_down) in [
        ("ip", "", true),
        ("g", "", true),
        ("disk", "", false),
        ("disk", r#"<rsc_order id="o" first="disk" then="vm_db"/>"#, true),
        ("disk", r#"<rsc_order id="o" first="disk" then="ip"/>"#, true),
        ("disk", r#"<rsc_order id="o" first="vm_db" then="disk"/>"#, false),
        ("disk", r#"<rsc_order id="o" first="disk" then="vm_db" kind="Optional"/>"#, false),
        (
            "disk",
            r#"<rsc_order id="o"><resource_set id="s"><resource_ref id="disk"/><resource_ref id="vm_db"/></resource_set></rsc_order>"#,
            true,
        ),
    ] {
        let constraints = format!(
            r#"<rsc_location id="x" rsc="{banned_resource}" node="kvm2" score="-INFINITY"/>{order}{CONSTRAINTS_END}"#
        );
        assert_eq!(
            summary(&open(&replace_text(&base, CONSTRAINTS_END, &constraints))).state(Restart)
                == Fail,
            stays_down,
            "{constraints}"
        );
    }
}

#[test]
fn location_scores_become_preferences_after_the_current_host() {
    let preferred = |score: &str| {
        let constraint = format!(
            r#"<rsc_location id="x" rsc="vm_db" node="kvm1" score="{score}"/>{CONSTRAINTS_END}"#
        );
        vm(&open(&replace_text(fixture_cib(), CONSTRAINTS_END, &constraint)), "vm_db")
            .preferred_owners
            .clone()
    };
    assert_eq!(preferred("50"), ["kvm2", "kvm1"]);
    assert_eq!(preferred("INFINITY"), ["kvm1", "kvm2"]);
}

#[test]
fn plan_round_trips_through_cib() {
    let preserved_fields = |plan: &Plan| {
        let hosts: Vec<_> =
            plan.hosts.iter().map(|host| (host.name.clone(), host.memory)).collect();
        let vms = plan.vms.iter().map(|vm| {
            let allowed =
                |host: &&String| vm.possible_owners.is_empty() || vm.possible_owners.contains(host);
            let host_names = plan.hosts.iter().map(|host| &host.name);
            let failover_hosts =
                host_names.filter(allowed).filter(|host| !vm.current_hosts.contains(host));
            let failover_hosts: Vec<_> = failover_hosts
                .map(|host| (host.clone(), vm.preferred_owners.contains(host)))
                .collect();
            (vm.name.clone(), vm.memory, vm.current_hosts.clone(), failover_hosts)
        });
        (hosts, vms.collect::<Vec<_>>(), plan.policy.scheduler)
    };
    for seed in test_support::oracle::rotating(20) {
        let mut plan = random_plan(seed, Mix { preferences: true, ..Mix::default() });
        plan.policy.scheduler = Some(Scheduler::PacemakerBalanced);
        assert_eq!(preserved_fields(&open(&cib(&plan))), preserved_fields(&plan), "seed {seed}");
    }
}

/// Collects the fixture, in which `vm_web` has these parameters and this libvirt definition.
fn collect_web(test: &str, parameters: &[(&str, &str)], definition: &str) -> String {
    let pairs = parameters.iter().map(|(name, value)| {
        format!("<nvpair id=\"w-{name}\" name=\"{name}\" value=\"{value}\"/>\n")
    });
    let anchor = r#"<meta_attributes id="wm">"#;
    let pairs: String = pairs.collect();
    let set = format!("<instance_attributes id=\"w\">\n{pairs}</instance_attributes>\n{anchor}");
    let fixture = format!("{}\n@@ web.xml\n{definition}", replace_text(FIXTURE, anchor, &set));
    let cluster = MockTool::new(test, "cibadmin", &cibadmin(), &fixture);
    let link = cluster.run(&script("pacemaker.sh"), &fixture, "").1;
    super::assert_no_secret(&link);
    link
}

#[test]
fn the_devices_in_a_libvirt_definition_are_reported() {
    let collect = |devices: &str| {
        let definition = format!("<domain><graphics passwd='S3CRET'/>{devices}</domain>");
        open(&collect_web("pacemaker-devices", &[("config", "files/web.xml")], &definition))
    };
    let pci = "<hostdev mode='subsystem' type='pci'>\n<source/>\n</hostdev>";
    super::assert_safe(&collect(&format!("<!-- {pci} --><serial type='pty'></serial>")));
    let sev = "<launchSecurity type='sev'></launchSecurity>";
    assert_tied(&collect(&format!("{pci}{sev}")), "vm_web", &["hostdev", "launchSecurity"]);
    assert_tied(&collect("<interface type=\"hostdev\"></interface>"), "vm_web", &["hostdev"]);
    for device in [
        "<hostdev mode='subsystem' type='usb'></hostdev>",
        "<interface type='hostdev'><teaming type='transient'/></interface>",
        "<serial type='dev'></serial>",
    ] {
        assert_tied(&collect(device), "vm_web", &[]);
    }
}

#[test]
fn a_missing_definition_is_reported_unless_the_cluster_mounts_it() {
    let config = ("config", "/srv/guests/web.xml");
    let plan = open(&collect_web("pacemaker-undefined", &[config], ""));
    super::assert_unconfirmed(&plan, &[headroom_model::model::CheckKind::Storage]);
    let mounted = collect_web("pacemaker-mounted", &[config, ("directory", "/srv/guests")], "");
    super::assert_safe(&open(&mounted));
}

#[test]
fn two_nodes_with_only_a_watchdog_lose_quorum() {
    let start = FIXTURE.find(r#"class="stonith""#).unwrap();
    let fixture =
        format!("{}{}", &FIXTURE[..start], FIXTURE[start..].replace("stonith\"", "lsb\""));
    let options = r#"<nvpair id="w1" name="have-watchdog" value="true"/>
        <nvpair id="w2" name="stonith-watchdog-timeout" value="10"/>
        </cluster_property_set>"#;
    let fixture = replace_text(&fixture, "</cluster_property_set>", options);
    let cluster = MockTool::new("pacemaker-watchdog", "cibadmin", &cibadmin(), &fixture);
    let plan = open(&cluster.run(&script("pacemaker.sh"), &fixture, "").1);
    assert_unsafe(&plan, Quorum, Fail, "SBD resets the survivor");
}

#[test]
fn the_migration_parameters_are_read() {
    use headroom_model::model::Transport::{Rdma, Tunnel};
    for (options, streams, transport) in [
        ("--parallel --parallel-connections 8 --migrateuri tcp://S3CRET", Some(8), None),
        ("--parallel-connections=4 --parallel", Some(4), None),
        ("--parallel", Some(2), None),
        ("--p2p --tunnelled", None, Some(Tunnel)),
        ("--migrateuri rdma://S3CRET", None, Some(Rdma)),
    ] {
        let parameters = [("migrate_options", options), ("migration_speed", "100")];
        let network = open(&collect_web("pacemaker-options", &parameters, "")).network;
        assert_eq!((network.streams, network.transport), (streams, transport), "{options}");
        assert_eq!(network.bandwidth_cap.unwrap().bytes_per_second(), 100 << 20);
    }
}
