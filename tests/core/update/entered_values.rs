//! An import states only what it has read.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_import::detect_and_open_text;
use headroom_model::model::{NoteResult, Plan, StorageKind};
use headroom_model::settings::Effort;
use headroom_model::units::{BitRate, Memory};

use super::{open_all, updated};

const HOSTS: &str = "Host,Memory GiB,Cores\nash,64,16\nelm,64,16\nfir,64,16\noak,64,16\n";
const VMS: &str = "VM,Memory GiB,vCPUs,Host\nmail,4,2,ash\nshop,4,2,fir\n";

fn open(text: &str) -> Plan {
    detect_and_open_text(text, None).unwrap().plan
}

fn summary(plan: &Plan) -> headroom_assess::assess::checks::Summary {
    test_support::full::assess_fully(plan, Effort::THOROUGH).assessment.unwrap().summary()
}

/// The tables of an RVTools export with vSAN, whose hosts have NICs of this speed.
fn rvtools(megabits: u32) -> [String; 4] {
    let rows = |row: &dyn Fn(&str) -> String| ["esx1", "esx2", "esx3"].map(row).concat();
    [
        "VM,Powerstate,Template,CPUs,Memory,Path,Host,Cluster,VI SDK Server\n\
         mail,poweredOn,False,2,4096,[vsanDatastore] mail/mail.vmx,esx1,Prod,vc\n"
            .to_owned(),
        "Host,Cluster,# CPU,Cores per CPU,# Cores,# Memory,ESX Version,VI SDK Server\n".to_owned()
            + &rows(&|host| format!("{host},Prod,2,8,16,262144,VMware ESXi 8.0.2,vc\n")),
        "Host,Cluster,Network Device,Driver,Speed,Duplex,Switch,Uplink port,VI SDK Server\n"
            .to_owned()
            + &rows(&|host| {
                format!("{host},Prod,vmnic0,i40en,{megabits},True,vSwitch0,Uplink 1,vc\n")
            }),
        "Name,Type,Accessible,Capacity MiB,Free MiB,# Hosts,Hosts,VI SDK Server\n\
         vsanDatastore,vsan,True,9000000,8000000,3,\"esx1, esx2, esx3\",vc\n"
            .to_owned(),
    ]
}

fn open_with(plan: Option<&Plan>, tables: &[String]) -> Plan {
    let plan = plan.map(headroom_document::document::encode);
    let texts: Vec<&str> = plan.iter().chain(tables).map(String::as_str).collect();
    open_all(&texts).unwrap().clusters.remove(0).opened.unwrap().plan
}

#[test]
fn a_guess_fills_a_blank_and_replaces_no_entered_value() {
    let tables = rvtools(25_000);
    let mut plan = open_with(None, &tables);
    assert_eq!(plan.network.link_speed, Some(BitRate::from_gigabits(25)));
    assert_eq!(plan.storage.kind, Some(StorageKind::VsanOriginal));
    plan.network.link_speed = Some(BitRate::from_gigabits(1));
    plan.storage.kind = Some(StorageKind::VsanExpress);
    let reopened = open_with(Some(&plan), &tables);
    plan.drop_ended_assumptions();
    assert_eq!(reopened, plan);
}

#[test]
fn a_resolved_finding_returns_only_with_other_facts() {
    let export = format!("{HOSTS}\n{VMS}broken,lots,2,elm\n");
    let mut plan = open(&export);
    let is_open =
        |plan: &Plan| plan.import_notes.iter().any(|note| note.result == NoteResult::Unread);
    assert!(is_open(&plan));
    plan.import_notes.iter_mut().for_each(|note| note.result = NoteResult::Read);
    assert!(!is_open(&updated(&plan, &export).plan));
    assert!(is_open(&updated(&plan, &format!("{export}another,many,2,oak\n")).plan));
}

#[test]
fn a_new_host_has_no_rack_but_gets_the_common_reserve() {
    let mut plan = open(&format!("{HOSTS}\n{VMS}"));
    plan.policy.failure_unit = Some(headroom_model::model::FailureUnit::FaultDomain);
    for (host, rack) in plan.hosts.iter_mut().zip(["A", "B", "C", "C"]) {
        (host.fault_domain, host.reserve) = (Some(rack.to_owned()), Some(Memory::from_gib(7)));
    }
    assert!(!summary(&plan).concerns().any(|check| check.key() == "inventory"));
    let later = updated(&plan, &format!("{HOSTS}yew,64,16\n\n{VMS}")).plan;
    assert_eq!(later.hosts[4].reserve, Some(Memory::from_gib(7)));
    assert!(summary(&later).status <= SummaryStatus::Unconfirmed);
    assert!(summary(&later).serious_concerns().any(|check| check.key() == "inventory"));
}

#[test]
fn cores_beside_sockets_are_per_socket() {
    let plan = open(&format!("{HOSTS}\nVM,Memory GiB,Sockets,Cores\nmail,4,2,3\nshop,4,1,2\n"));
    assert_eq!([plan.vms[0].vcpus, plan.vms[1].vcpus], [6, 2]);
    let plan = open(&format!("{HOSTS}\nVM,Memory GiB,Sockets,vCPUs\nmail,4,2,6\n"));
    assert_eq!(plan.vms[0].vcpus, 6);
}

#[test]
fn irregular_headers_keep_their_meaning() {
    let counted = open("Node,Total VM,Memory GiB,Cores\nash,3,64,16\nelm,5,64,16\n");
    assert_eq!((counted.host_count(), counted.vm_count()), (2, 0));
    let with_units = open("Host,Memory,Cores\n-,GiB,count\nash,64,16\nelm,64,16\n");
    assert_eq!((with_units.host_count(), with_units.hosts[0].memory), (2, Memory::from_gib(64)));
}

#[test]
fn a_running_vm_of_low_priority_keeps_others_of_its_rule_off_its_host() {
    for platform in ["vsphere-8", "nutanix-ahv"] {
        let vm = |host: &str, priority: &str| {
            serde_json::json!({"name": format!("dns-{host}"), "memoryMib": 4096, "vcpus": 1,
                "antiAffinity": "dns", "currentHosts": [host], "priority": priority})
        };
        let plan = serde_json::json!({"format": "headroom-plan", "version": 4, "platform": platform,
            "hosts": [{"name": "n1", "count": 3, "memoryMib": 262_144, "cores": 32}],
            "vms": [vm("n1", "high"), vm("n2", "high"), vm("n3", "low")],
            "policy": {"shed": "low", "antiAffinityIsHard": true}});
        let summary = summary(&open(&plan.to_string()));
        assert!(summary.concerns().any(|check| check.key() == "restart"), "{platform}");
    }
}

#[test]
fn a_recognized_column_that_is_not_used_is_reported() {
    let text = format!("{HOSTS}\nVM,Memory GiB,Sockets,vCPUs\nmail,4,2,6\n");
    let problems = detect_and_open_text(&text, None).unwrap().problems;
    assert!(
        problems.iter().any(|problem| problem.cause.ends_with("precedence: Sockets.")),
        "{problems:?}"
    );
}

#[test]
fn another_sheet_supplies_the_power_states_that_vinfo_lacks() {
    let mut tables = rvtools(10_000).to_vec();
    tables[0] = "VM,CPUs,Memory,Cluster,VI SDK Server\nmail,2,4096,Prod,vc\nold,2,4096,Prod,vc\n"
        .to_owned();
    tables.push(
        "VM,Powerstate,Template,Size MiB,Overhead,Consumed,Host,Cluster,VI SDK Server\n\
         mail,poweredOn,False,4096,50,2000,esx2,Prod,vc\nold,poweredOff,False,4096,0,0,esx1,Prod,vc\n".to_owned(),
    );
    let plan = open_with(None, &tables);
    assert_eq!(plan.vms[0].current_hosts, ["esx2"]);
    assert_ne!(plan.vms[0].power, plan.vms[1].power);
}
