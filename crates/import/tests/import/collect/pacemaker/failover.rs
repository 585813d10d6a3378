//! Fencing, timers, migrations in progress and edits of an imported Pacemaker cluster. All CIBs are model-written.

use headroom_analysis::outage::timelines;
use headroom_assess::assess::checks::CheckState::{Fail, Pass, Unconfirmed};
use headroom_model::model::CheckKind::{Ha, Restart};
use headroom_model::model::Plan;
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_text::report::advice::action_sentences;

use super::{open, replace_text, summary, vm};
use test_support::full::{FullAssessment, assess_fully};

const STARTED: &str =
    r#"<lrm_rsc_op id="a" operation="start" call-id="1" rc-code="0" op-status="0"/>"#;

/// An XML element with an `<nvpair>` for each space-separated `name=value` in `pairs`.
fn nvpair_set(tag: &str, pairs: &str) -> String {
    let pairs = pairs.split(' ').filter_map(|pair| pair.split_once('='));
    let pairs: String =
        pairs.map(|(name, value)| format!(r#"<nvpair name="{name}" value="{value}"/>"#)).collect();
    format!("<{tag}>{pairs}</{tag}>")
}

fn fence_device(id: &str, parameters: &str) -> String {
    format!(
        r#"<primitive id="{id}" class="stonith" type="fence_apc">{}</primitive>"#,
        nvpair_set("instance_attributes", parameters)
    )
}

/// A CIB with three nodes of 10 GiB. The VMs a, b and c have these sizes in GiB, and run on n1, n2
/// and n3.
fn cib(sizes: [u32; 3], options: &str, devices: &str, sections: &str) -> String {
    let (mut nodes, mut vms, mut status) = (String::new(), String::new(), String::new());
    for (id, name, gib) in [(3, "c", sizes[2]), (2, "b", sizes[1]), (1, "a", sizes[0])] {
        nodes += &format!(
            r#"<node id="{id}" uname="n{id}">{}</node>"#,
            nvpair_set("utilization", "cpu=8 host_memory=10240 hv_memory=10240")
        );
        let size =
            nvpair_set("utilization", &format!("cpu=1 host_memory={0} hv_memory={0}", gib * 1024));
        vms += &format!(r#"<primitive id="{name}" type="VirtualDomain">{size}</primitive>"#);
        status += &format!(
            r#"<node_state uname="n{id}" in_ccm="true" crmd="online"><lrm><lrm_resources>
            <lrm_resource id="{name}">{}</lrm_resource></lrm_resources></lrm></node_state>"#,
            STARTED.replace(r#""a""#, &format!("{name:?}"))
        );
    }
    format!(
        "<cib><configuration><crm_config>{}</crm_config><nodes>{nodes}</nodes><resources>{vms}{devices}</resources>
        <rsc_defaults>{}</rsc_defaults>{sections}</configuration><status>{status}</status></cib>",
        nvpair_set("cluster_property_set", options),
        nvpair_set("meta_attributes", "resource-stickiness=100 allow-migrate=true")
    )
}

/// Like `cib`, with one fence device for all nodes. Fencing is delayed by 15 s for n1 and 1 s for
/// n2.
fn cib_with_fencing(sizes: [u32; 3], options: &str, constraints: &str) -> String {
    let fence = fence_device("pdu", "pcmk_host_list=n1,n2,n3 pcmk_delay_base=n1:15s;n2:1s");
    cib(sizes, options, &fence, &format!("<constraints>{constraints}</constraints>"))
}

fn assessment(plan: &Plan) -> FullAssessment {
    assess_fully(plan, Effort::THOROUGH).assessment.unwrap()
}

#[test]
fn every_node_needs_a_usable_fence_device() {
    let n1_n2_device = fence_device("pdu", "pcmk_host_map=n1:1;N2:2,3");
    let n3_device = fence_device("bmc", "pcmk_host_list=n3");
    let all_devices = format!("{n1_n2_device}{n3_device}");
    let disabled = n1_n2_device.clone()
        + &n3_device.replace(
            "</primitive>",
            &(nvpair_set("meta_attributes", "target-role=Stopped") + "</primitive>"),
        );
    let kdump = n1_n2_device.clone() + &n3_device.replace("fence_apc", "fence_kdump");
    let fencing_level = |devices| {
        format!(
            r#"<fencing-topology><fencing-level target="n3" index="1" devices="{devices}"/></fencing-topology>"#
        )
    };
    let bans = |[banned_on_n1, banned_on_n2]: [&str; 2]| {
        format!(
            r#"<constraints><rsc_location rsc="{banned_on_n1}" node="n1" score="-INFINITY"/><rsc_location rsc="{banned_on_n2}" node="n2" score="-INFINITY"/></constraints>"#
        )
    };
    for (options, devices, sections, state, expected_text) in [
        ("", &all_devices, "", Pass, "enabled"),
        ("", &n1_n2_device, "", Fail, "covers n3."),
        ("", &disabled, "", Fail, "covers n3."),
        ("", &kdump, "", Fail, "covers n3."),
        ("", &all_devices, &bans(["bmc", "bmc"]), Fail, "covers n3."),
        ("", &all_devices, &fencing_level("bmc"), Pass, "enabled"),
        ("", &all_devices, &fencing_level("bmc,pdu"), Fail, "covers n3."),
        ("have-watchdog=true", &n1_n2_device, "", Fail, "covers n3."),
        ("have-watchdog=true stonith-watchdog-timeout=10s", &n1_n2_device, "", Pass, "enabled"),
        ("", &fence_device("pdu", ""), "", Pass, "is assumed"),
        ("", &(fence_device("ipmi-n1", "") + &fence_device("ipmi-n2", "")), "", Fail, "covers n3."),
        (
            "",
            &(fence_device("x", "") + &fence_device("y", "")),
            &bans(["x", "y"]),
            Unconfirmed,
            "covers n3.",
        ),
    ] {
        let summary = summary(&open(&cib([1; 3], options, devices, sections)));
        let check = summary.checks.iter().find(|check| check.kind == Ha).unwrap();
        assert_eq!(check.state, state, "{options} {devices} {sections}");
        assert!(check.reason().contains(expected_text), "{}", check.reason());
    }
}

#[test]
fn a_migrating_vm_has_one_host() {
    for (result, host) in [
        (r#"call-id="2" rc-code="0" op-status="0""#, Some("n2")),
        (r#"call-id="-1" rc-code="193" op-status="-1""#, Some("n1")),
        (r#"call-id="2" rc-code="1" op-status="0""#, None),
    ] {
        let operation =
            format!(r#"<lrm_rsc_op operation="migrate_to" migrate_target="n2" {result}/>"#);
        let plan = open(&replace_text(&cib_with_fencing([1; 3], "", ""), STARTED, &operation));
        assert_eq!(vm(&plan, "a").current_host(0), host);
        assert_eq!(summary(&plan).status.recovers(), host.is_some());
    }
}

#[test]
fn the_outage_includes_timers_and_ordered_vms() {
    let xml = cib_with_fencing([1; 3], "", r#"<rsc_order first="a" then="b"/>"#);
    let nodes = ["1", "2", "3"].map(|id| format!("node {{\nnodeid: {id}\n}}\n")).concat();
    let plan = open(&format!(
        "#headroom-inventory 1 pacemaker\n#section cib\n{xml}\n#section corosync\ntoken: 10000\n{nodes}#end\n"
    ));
    let assessment = assessment(&plan);
    let outages = timelines(&plan, &assessment, Effort::THOROUGH);
    // The token takes 10.65 s, consensus 12.78 s, and powering off is assumed to take 10 s.
    let detection_ms: Vec<u128> =
        outages.iter().map(|outage| outage.detection.total().as_millis()).collect();
    assert_eq!(detection_ms, [33_430, 34_430, 48_430]);
    let [first, second] = outages[2].restarted() else {
        panic!("two VMs must restart");
    };
    assert_eq!([first.vm, second.vm].map(|vm| assessment.cluster.vm_name(vm)), ["a", "b"]);
    assert!(second.begins > first.begins);
    assert_eq!(outages[1].restarted().len(), 1);
}

#[test]
fn migration_timeouts_are_inherited() {
    let timeout = |xml: &str| vm(&open(xml), "a").migration_timeout_seconds;
    assert_eq!(timeout(&cib_with_fencing([1; 3], "", "")), Some(20));
    let xml = cib(
        [1; 3],
        "",
        "",
        &format!("<op_defaults>{}</op_defaults>", nvpair_set("meta_attributes", "timeout=45")),
    );
    assert_eq!(timeout(&xml), Some(45));
    let vm_timeout = r#"Domain"><operations><op name="migrate_to" timeout="3min"/></operations>"#;
    assert_eq!(timeout(&xml.replace(r#"Domain">"#, vm_timeout)), Some(180));
}

#[test]
fn a_strategy_is_recommended_only_if_it_stops_no_vm() {
    let advice = |plan: &Plan| {
        let actions = test_support::advice::next_actions(plan, Effort::THOROUGH).unwrap().actions;
        assert!(!actions.is_empty());
        let mut texts = actions.iter().map(|action| action_sentences(action).join(" "));
        texts.find(|text| text.contains("placement-strategy"))
    };
    let xml = cib_with_fencing([6, 6, 1], "", "");
    let mut plan = open(&xml);
    assert!(advice(&plan).unwrap().contains("stops and moves no VM"));
    assert_eq!(
        advice(&open(&xml.replace(r#"hv_memory" value="10240""#, r#"hv_memory" value="0""#))),
        None
    );
    plan.pacemaker = None;
    let steps = advice(&plan).unwrap();
    let order = ["utilization attribute", "Then run “cibadmin --query", "Set Pacemaker's"];
    assert!(order.map(|part| steps.find(part).unwrap()).is_sorted(), "{steps}");
}

#[test]
fn headline_names_the_stopped_vm() {
    let xml = cib_with_fencing([9, 3, 8], "placement-strategy=balanced", "");
    let high_priority =
        format!(r#""a" type="VirtualDomain">{}"#, nvpair_set("meta_attributes", "priority=5"));
    let headline =
        summary(&open(&replace_text(&xml, r#""a" type="VirtualDomain">"#, &high_priority)))
            .headline;
    assert_eq!(headline, "If n1 fails, Pacemaker stops the running VM c.");
}

#[test]
fn simulation_reflects_plan_edits() {
    let anti_affinity = r#"<rsc_colocation id="apart" rsc="a" with-rsc="c" score="-INFINITY"/>"#;
    let plan = open(&cib_with_fencing([6, 6, 1], "placement-strategy=balanced", anti_affinity));
    let restart_state = |edit: &dyn Fn(&mut Plan)| {
        let mut plan = plan.clone();
        edit(&mut plan);
        summary(&plan).state(Restart)
    };
    let enlarge =
        |plan: &mut Plan| plan.hosts.iter_mut().for_each(|host| host.memory = Memory::from_gib(16));
    assert_eq!(restart_state(&|_| {}), Fail);
    assert_eq!(restart_state(&enlarge), Pass);
    assert_eq!(restart_state(&|plan| plan.vms.retain(|vm| vm.name != "b")), Pass);
    assert_eq!(
        restart_state(&|plan| plan
            .vms
            .iter_mut()
            .for_each(|vm| (vm.anti_affinity, vm.rules) = (None, Vec::new()))),
        Pass
    );
    let rename = |plan: &mut Plan| {
        enlarge(plan);
        (plan.vms[1].name, plan.vms[1].ids) = ("renamed".to_owned(), Vec::new());
    };
    assert_eq!(restart_state(&rename), Unconfirmed);
}
