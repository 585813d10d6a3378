//! Updates from tables and collectors.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_document::document;
use headroom_import::{Content, DecodedInput, File, Options, decode_files};
use headroom_model::model::{NoteResult, Plan, PlatformId, Power, Priority, Service};
use headroom_model::units::Memory;
use headroom_output::import::open;
use serde_json::json;
use test_support::clusters::reassess;

use super::{open_all, updated};
use crate::collected::site::{Collector, Site};

pub const DEPOT: &str = "Host,Memory GiB,Cores,Cluster\nh1,128,16,Depot\nh2,128,16,Depot\nh3,128,16,Depot\n\nVM,Memory GiB,vCPUs,Host\ndns-a,4,2,h1\ndns-b,4,2,h2\nerp,32,8,h3\nmail,8,2,h3\n";

pub fn depot() -> Plan {
    let mut plan = headroom::read_plan(DEPOT).unwrap().plan;
    plan.set_platform(PlatformId::HyperV2025);
    plan.policy.anti_affinity_is_hard = Some(true);
    (plan.vms[0].anti_affinity, plan.vms[1].anti_affinity) =
        (Some("dns".into()), Some("dns".into()));
    plan.vms[2].priority = Priority::High;
    plan
}

/// The warnings of a confirmed update.
fn warnings(plan: &Plan, input: &str) -> String {
    let files = [document::encode(plan), input.to_owned()]
        .map(|text| File { name: String::new(), content: Content::Bytes(text.into()) });
    let Ok(DecodedInput::Sources(sources)) = decode_files(files.into()) else { panic!("{input}") };
    let mut options = Options::default();
    options.confirms_update = true;
    let opened = open(&sources, &options, None).unwrap();
    opened.problems.iter().map(ToString::to_string).collect()
}

#[test]
fn users_rule_judges_the_new_placement() {
    assert_eq!(reassess(&depot()).status, SummaryStatus::Safe);
    let plan = updated(&depot(), &DEPOT.replace("4,2,h2", "4,2,H1.example.org")).plan;
    assert_eq!(
        (reassess(&plan).status, plan.platform),
        (SummaryStatus::NotSafe, PlatformId::HyperV2025)
    );
}

#[test]
fn overwritten_value_and_lost_member_are_reported() {
    let table = "VM,Memory GiB,vCPUs,Priority\ndns-a,4,2,medium\nerp,32,8,medium\nmail,8,2,low\n";
    let text = warnings(&depot(), table);
    assert!(
        text.contains("erp (Restart priority")
            && text.contains("“Rule dns” (No longer applies to dns-b)")
            && !text.contains("mail"),
        "{text}"
    );
}

#[test]
fn column_states_its_default_but_a_missing_column_states_nothing() {
    let mut plan = depot();
    plan.vms[2].power = Power::Stopped;
    assert_eq!(updated(&plan, DEPOT).plan, plan);
    let erp =
        &updated(&plan, "VM,Memory GiB,State\ndns-a,4,on\ndns-b,4,on\nerp,32,on\n").plan.vms[2];
    assert_eq!((erp.power, erp.vcpus, erp.current_host(0)), (Power::Running, 8, Some("h3")));
}

#[test]
fn unreadable_row_removes_no_vm() {
    let plan = updated(&depot(), &DEPOT.replace("erp,32", "erp,lots")).plan;
    assert_eq!((&plan.vms, reassess(&plan).status), (&depot().vms, SummaryStatus::Unconfirmed));
    assert_eq!(updated(&plan, DEPOT).plan, depot());
}

#[test]
fn a_removed_or_renamed_vm_overwrites_no_setting() {
    let mut plan = depot();
    let vms = vec!["mail".into(), "dns-b".into()];
    plan.services.push(Service { name: "Post".into(), vms, ..Service::default() });
    for input in [DEPOT.replace("dns-b,4,2,h2\n", ""), DEPOT.replace("dns-b", "dns-c")] {
        let text = warnings(&plan, &input);
        assert!(
            text.contains("these settings with their VMs") && !text.contains("overwrites"),
            "{text}"
        );
    }
}

#[test]
fn a_finding_keeps_missing_vms_until_it_is_resolved() {
    let doubtful = DEPOT.replace("erp,32,8", "erp,32,").replace("mail,8,2,h3\n", "");
    let mut plan = updated(&depot(), &doubtful).plan;
    assert_eq!(plan.vms, depot().vms);
    plan.import_notes.iter_mut().for_each(|note| note.result = NoteResult::Read);
    assert_eq!(updated(&plan, &doubtful).plan.vm_count(), 3);
}

#[test]
fn another_cluster_inherits_nothing() {
    let other = "Host,Memory GiB,Cores,Cluster\ns1,64,8,Shop\ns2,64,8,Shop\n\nVM,Memory GiB,vCPUs,Host\ndns-a,4,2,s1\ntill,4,2,s2\n";
    let alone = headroom::read_plan(other).unwrap().plan;
    let joined = open_all(&[&headroom_document::document::encode(&depot()), other]).unwrap();
    assert_eq!(
        Vec::from_iter(joined.clusters.into_iter().map(|entry| entry.opened.unwrap().plan)),
        [depot(), alone.clone()]
    );
    assert_eq!(headroom_import::detect_and_open_text(other, Some(&depot())).unwrap().plan, alone);
}

#[test]
fn unedited_plan_becomes_the_new_collection() {
    for collector in [
        Collector::HyperV,
        Collector::PowerCli,
        Collector::Govc,
        Collector::Proxmox,
        Collector::Xapi,
        Collector::Pacemaker,
        Collector::KubeVirt,
    ] {
        let (healthy, mut faulty) = (Site::new(4, 9), Site::new(5, 7));
        (faulty.hosts[0].has_rare, faulty.hosts[4].is_drained, faulty.hosts[1].gib) =
            (true, true, 512);
        (faulty.vms[0].datastore, faulty.vms[0].network) = ("rare", "rare");
        for (earlier, later) in [(&healthy, &faulty), (&faulty, &healthy), (&faulty, &faulty)] {
            let [plan, expected] = [
                updated(&earlier.collect(collector), &later.inventory(collector)).plan,
                later.collect(collector),
            ]
            .map(|plan| headroom_document::document::encode_compact(&plan));
            assert_eq!(plan, expected, "{collector:?}");
        }
    }
}

#[test]
fn renamed_vm_keeps_its_settings_by_id() {
    let mut site = Site::new(3, 6);
    let mut plan = site.collect(Collector::Proxmox);
    plan.vms[0].workload.working_set = Some(Memory::from_gib(1));
    plan.services.push(Service {
        name: "Shop".into(),
        vms: vec![plan.vms[0].name.clone()],
        ..Service::default()
    });
    site.vms[0].name = "renamed".into();
    let result = updated(&plan, &site.inventory(Collector::Proxmox)).plan;
    assert_eq!(result.vms[0].workload, plan.vms[0].workload);
    assert_eq!([&result.vms[0].name, &result.services[0].vms[0]], ["renamed"; 2]);
}

#[test]
fn clusters_rules_come_and_go_while_the_users_stay() {
    let mut site = Site::new(3, 6);
    let mut plan = site.collect(Collector::Proxmox);
    (plan.vms[0].anti_affinity, plan.vms[1].anti_affinity) =
        (Some("mine".into()), Some("mine".into()));
    site.proxmox_rules = vec![
        json!({"rule": "theirs", "type": "resource-affinity", "affinity": "negative", "resources": format!("vm:{},vm:{}", site.vms[0].id, site.vms[2].id)}),
    ];
    plan = updated(&plan, &site.inventory(Collector::Proxmox)).plan;
    assert_eq!(plan.vms[0].rule_names().count(), 2);
    site.proxmox_rules.clear();
    plan = updated(&plan, &site.inventory(Collector::Proxmox)).plan;
    assert_eq!(Vec::from_iter(plan.vms.iter().flat_map(|vm| vm.rule_names())), ["mine"; 2]);
}
