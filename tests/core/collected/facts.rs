//! Free space, restrictions, priorities and failover hosts reach the answers.

use headroom_analysis::analysis::Analysis;
use headroom_analysis::sizing::{HostModel, Request, size};
use headroom_analysis::what_if::{Change, WhatIf, what_if};
use headroom_assess::assess::checks::{CheckState, RestartEffect, SummaryStatus};
use headroom_document::{document, link};
use headroom_migration::Detection;
use headroom_model::model::{CheckKind, Plan, VmMemory};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_text::report::advice::action_sentences;
use headroom_text::report::headroom_answer;
use serde_json::json;
use test_support::advice::next_actions;
use test_support::advice::second_plan;
use test_support::clusters::reassess;

use super::site::Collector::{Govc, HyperV, PowerCli, Proxmox, Xapi};
use super::site::{Site, open};

fn try_change(plan: &Plan, change: Change) -> WhatIf {
    what_if(plan, &[change], Effort::THOROUGH).unwrap()
}

fn add_vms(plan: &Plan, count: u32) -> WhatIf {
    try_change(plan, Change::AddVms { count, memory_mib: 8192, vcpus: 2, gpus: None })
}

fn fixes(plan: &Plan) -> Vec<String> {
    let advice = next_actions(plan, Effort::THOROUGH).unwrap();
    assert!(advice.actions[0].then.summary.status.recovers());
    advice.actions.iter().map(|action| action_sentences(action).join(" ")).collect()
}

fn headroom(plan: &Plan) -> String {
    headroom_answer(&Analysis::new(plan, Effort::THOROUGH)).sentence
}

fn separate(plan: &mut Plan, vms: usize) {
    plan.policy.anti_affinity_is_hard = Some(true);
    for vm in &mut plan.vms[..vms] {
        vm.anti_affinity = Some("separated".into());
    }
}

fn overview(plan: &headroom_model::model::Plan) -> String {
    headroom_output::text::from_analysis(&headroom::analyze(plan), &Default::default(), false)
}

#[test]
fn free_space_limits_the_headroom_and_new_vms() {
    for collector in [HyperV, PowerCli, Govc, Proxmox, Xapi] {
        let mut plan = Site { max_disks: 9, ..Site::new(3, 6) }.collect(collector);
        assert_eq!(
            headroom(&plan),
            "You can add 3 VMs of 8 GiB and still survive one host failure."
        );
        assert!(!overview(&plan).contains(" enough "));
        assert!(add_vms(&plan, 3).is_possible() && !add_vms(&plan, 4).is_possible());
        assert!(headroom(&add_vms(&plan, 2).plan).starts_with("You can add 1 VM "));
        plan.storage.space = None;
        assert!(overview(&plan).contains(" enough "));
    }
}

#[test]
fn the_first_fix_names_the_missing_object() {
    for (collector, kind, fix) in [
        (PowerCli, CheckKind::Rules, "Add port group rare to h3."),
        (HyperV, CheckKind::Rules, "Add virtual switch rare to h3."),
        (Govc, CheckKind::Storage, "Attach datastore rare to h3."),
        (Xapi, CheckKind::Storage, "Attach storage repository rare to h3."),
    ] {
        let mut site = Site::new(3, 6);
        for (host, vm) in site.hosts.iter_mut().zip(&mut site.vms).take(2) {
            host.has_rare = true;
            *(if kind == CheckKind::Rules { &mut vm.network } else { &mut vm.datastore }) = "rare";
        }
        let mut plan = site.collect(collector);
        separate(&mut plan, 2);
        assert!(reassess(&plan).check(kind).unwrap().reason().contains("rare, which h3 lacks"));
        let fixes = fixes(&plan);
        assert_eq!(fixes[0], fix);
        assert!(fixes[1..].iter().all(|fix| fix.contains("removes redundancy")), "{fixes:?}");
        assert!(!document::encode(&link::anonymized(&plan)).contains("rare"));
    }
}

#[test]
fn one_local_image_delays_the_headroom_until_it_is_ejected() {
    for (collector, storage) in [(HyperV, "D:"), (Proxmox, "local")] {
        let mut site = Site::new(3, 6);
        let settled = headroom(&site.collect(collector));
        site.vms[1].has_local_image = true;
        let plan = site.collect(collector);
        assert_eq!(reassess(&plan).status, SummaryStatus::Unconfirmed);
        let analysis = headroom::analyze(&plan);
        assert_eq!(headroom(second_plan(&analysis).unwrap().overview().plan()), settled);
        assert!(settled.starts_with(&format!(
            "You can add {} ",
            analysis.overview().unwrap().headroom_when_settled().unwrap()
        )));
        assert_eq!(fixes(&plan)[0], format!("Eject the ISO image on {storage} from app2."));
    }
}

#[test]
fn a_rule_with_one_vm_per_host_needs_no_purchase() {
    let mut plan = Site::new(4, 8).collect(PowerCli);
    separate(&mut plan, 4);
    assert!(fixes(&plan)[0].starts_with("Accept that each of app1"));
    let mut request = Request::default();
    request.hosts.push(HostModel::new(Memory::from_gib(512), 32));
    let design =
        size(&[plan], &request, Effort::THOROUGH).unwrap().options.remove(0).design.unwrap();
    assert_eq!(design.hosts(), 5);
    assert!(design.notes.concat().contains("you need 2 hosts"), "{:?}", design.notes);
}

#[test]
fn a_failover_host_takes_only_restarts() {
    for collector in [PowerCli, Govc] {
        let mut site = Site { vms: Site::new(2, 8).vms, ..Site::new(3, 0) };
        site.hosts[2].is_failover_host = true;
        let plan = site.collect(collector);
        let full = add_vms(&plan, 20);
        for result in [&full, &try_change(&plan, Change::Drain { host: "h1".into() })] {
            assert!(result.is_possible() && result.after.summary().status.recovers());
            assert!(
                result.plan.vms.iter().flat_map(|vm| &vm.current_hosts).all(|host| host != "h3")
            );
        }
        assert!(!add_vms(&plan, 30).is_possible());
        assert!(!try_change(&full.plan, Change::Drain { host: "h1".into() }).is_possible());
        assert!(
            !try_change(&plan, Change::MoveVm { vm: "app1".into(), host: "h3".into() })
                .is_possible()
        );
        let failure = try_change(&full.plan, Change::Fail { host: "h1".into() });
        assert!(failure.is_possible() && failure.restarted.iter().any(|(_, host)| host == "h3"));
    }
}

#[test]
fn nodes_of_equal_priority_share_the_restarts() {
    let mut site = Site::new(4, 8);
    site.proxmox_rules.push(json!({"rule": "home", "type": "node-affinity", "resources": "vm:100,vm:104", "nodes": "h1:5,h2:1,h3:3,h4:3"}));
    let plan = site.collect(Proxmox);
    assert_eq!((reassess(&plan).status, plan.vms[0].failback), (SummaryStatus::Safe, Some(true)));
    let restarts = try_change(&plan, Change::Fail { host: "h1".into() }).restarted;
    assert_eq!(Vec::from_iter(restarts.iter().map(|(_, host)| host)), ["h3", "h4"]);
    let retired = try_change(&plan, Change::Retire { host: "h3".into() }).plan;
    assert_eq!(retired.vms[0].owner_priorities, ["5", "3", "1"]);
}

#[test]
fn a_finding_that_a_new_import_would_repeat_is_to_be_inspected() {
    let mut site = Site::new(3, 6);
    site.proxmox_rules.push(json!({"rule": "novel", "type": "future-affinity"}));
    assert!(fixes(&site.collect(Proxmox))[0].starts_with("Check this on the cluster"));
}

#[test]
fn missing_monitors_are_added() {
    let mut site = Site { is_hyperconverged: true, ..Site::new(4, 8) };
    site.hosts[1].has_monitor = false;
    assert_eq!(fixes(&site.collect(Proxmox))[0], "Run a Ceph monitor on h2.");
}

#[test]
fn dynamic_memory_restarts_with_its_startup_size() {
    let mut plan = Site::new(2, 2).collect(HyperV);
    assert_eq!(Detection::from_plan(&plan).silence.value.as_secs(), 20);
    for (startup, effect) in [(4, RestartEffect::Overcommitted), (60, RestartEffect::VmsDown)] {
        let [startup, minimum, maximum, assigned] = [startup, 2, 96, 62].map(Memory::from_gib);
        for vm in &mut plan.vms {
            vm.memory = VmMemory::Dynamic { startup, minimum, maximum, assigned: Some(assigned) };
        }
        let summary = reassess(&plan);
        let capacity = summary.check(CheckKind::Capacity).unwrap();
        assert_eq!((capacity.state, capacity.effect), (CheckState::Fail, Some(effect)));
        assert!(
            capacity.detail.contains("as it is assigned")
                && capacity.detail.contains("default host reserve"),
            "{capacity:?}"
        );
    }
}

#[test]
fn an_earlier_collectors_output_names_what_it_lacks() {
    for collector in [HyperV, PowerCli, Govc, Proxmox, Xapi] {
        let current = Site::new(3, 3).inventory(collector);
        let warns = |text: &str| {
            open(text)
                .problems
                .iter()
                .any(|problem| problem.cause.contains("The current one also records"))
        };
        assert!(!warns(&current) && warns(&current.replace("#section revision\n3\n", "")));
    }
}

#[test]
fn a_rule_that_avoids_a_host_allows_a_new_one() {
    use super::site::Collector::Pacemaker;
    let mut site = Site::new(3, 0);
    site.add_vm("db", 100, "h1");
    site.add_vm("mail", 60, "h2");
    let inventory = |site: &Site, collector, is_avoiding: bool| {
        let mut site = site.clone();
        let (affinity, nodes, drs_type, drs_hosts) = if is_avoiding {
            ("negative", "h3", "MustNotRunOn", json!(["h3"]))
        } else {
            ("positive", "h1,h2", "MustRunOn", json!(["h1", "h2"]))
        };
        site.proxmox_rules.push(json!({
            "rule": "r", "type": "node-affinity", "affinity": affinity, "nodes": nodes, "strict": 1, "resources": "vm:100",
        }));
        let drs = json!([{"name": "r", "enabled": true, "type": drs_type, "vms": ["db"], "hosts": drs_hosts}]);
        let ban = if is_avoiding {
            r#"<rsc_location id="r" rsc="db" node="h3" score="-INFINITY"/>"#
        } else {
            r##"<rsc_location id="r" rsc="db"><rule score="-INFINITY"><expression attribute="#uname" operation="ne" value="h1"/><expression attribute="#uname" operation="ne" value="h2"/></rule></rsc_location>"##
        };
        site.inventory(collector)
            .replace(r#""haEnabled""#, &format!(r#""rules":{drs},"haEnabled""#))
            .replace("</resources>", &format!("</resources><constraints>{ban}</constraints>"))
    };
    for collector in [Proxmox, PowerCli, Pacemaker] {
        for is_avoiding in [true, false] {
            let plan = open(&inventory(&site, collector, is_avoiding)).plan;
            let plan = document::decode(&document::encode(&plan)).unwrap();
            let larger = headroom_analysis::advice::change::with_hosts(&plan, &plan.hosts[0], 1);
            let passes = |plan: &Plan| {
                let analysis = Analysis::new(plan, Effort::THOROUGH);
                analysis.overview().unwrap().status() != SummaryStatus::NotSafe
            };
            assert_eq!((passes(&plan), passes(&larger)), (false, is_avoiding), "{collector:?}");
            assert!(!larger.vms[0].possible_owners.contains(&"h3".to_owned()));
        }
    }
}
