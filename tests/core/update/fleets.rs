//! Hosts and VMs keep their settings when they change clusters, and count once.

use headroom_document::document;
use headroom_import::detect_and_open_text;
use headroom_model::model::Plan;
use headroom_model::units::Memory;
use test_support::fleet_steps::updated;

use super::open_all;

const HOSTS: &str = "Host,Memory GiB,Cores,Cluster\nash,64,8,North\nelm,64,8,North\nfir,64,8,North\n\
                     oak,64,8,South\nyew,64,8,South\n\n";
const VMS: &str = "VM,Memory GiB,vCPUs,Host\nmail,4,2,ash\nshop,4,2,elm\nwiki,4,2,elm\n\
                   dnsa,4,2,oak\ndnsb,4,2,yew\nlog,4,2,yew\nchat,4,2,oak\n";

fn fleet() -> Vec<Plan> {
    let mut plans = updated(&[], &format!("{HOSTS}{VMS}")).unwrap();
    plans[0].hosts[2].reserve = Some(Memory::from_gib(11));
    for vm in &mut plans[1].vms[..2] {
        (vm.anti_affinity, vm.contact) = (Some("dns".to_owned()), Some("Network".to_owned()));
    }
    plans
}

#[test]
fn moved_hosts_and_vms_keep_their_settings_and_rules() {
    let hosts = HOSTS.replace("fir,64,8,North", "fir,64,8,South");
    let vms = VMS.replace("dnsa,4,2,oak", "dnsa,4,2,ash").replace("dnsb,4,2,yew", "dnsb,4,2,ash");
    let plans = updated(&fleet(), &format!("{hosts}{vms}")).unwrap();
    let arrived: Vec<_> = plans[0].vms.iter().filter(|vm| vm.name.starts_with("dns")).collect();
    assert_eq!(arrived.len(), 2);
    assert!(arrived.iter().all(|vm| vm.anti_affinity.is_some() && vm.contact.is_some()));
    let host = plans[1].hosts.iter().find(|host| host.name == "fir").unwrap();
    assert_eq!(host.reserve, Some(Memory::from_gib(11)));
    assert_eq!(plans.iter().map(Plan::vm_count).sum::<u64>(), 7);
}

#[test]
fn a_merged_cluster_ceases_to_exist() {
    let plans = updated(&fleet(), &format!("{}{VMS}", HOSTS.replace("South", "North"))).unwrap();
    assert_eq!((plans.len(), plans[0].host_count(), plans[0].vm_count()), (1, 5, 7));
    assert_eq!(plans[0].vms.iter().filter(|vm| vm.contact.is_some()).count(), 2);
}

#[test]
fn a_doubtful_update_changes_no_plan() {
    let texts: Vec<String> = fleet().iter().map(document::encode).collect();
    let filtered = format!("{HOSTS}VM,Memory GiB,vCPUs,Host\nmail,4,2,ash\ndnsa,4,2,oak\n");
    let imported = open_all(&[&texts[0], &texts[1], &filtered]).unwrap();
    for (entry, plan) in imported.clusters.into_iter().zip(fleet()) {
        let opened = entry.opened.unwrap();
        assert_eq!((opened.plan, opened.problems[0].code.0), (plan, 3441));
    }
}

#[test]
fn a_reused_proxmox_id_is_a_new_vm() {
    let resources = |name: &str, gib: u64| {
        let node = |name| serde_json::json!({"type": "node", "id": format!("node/{name}"), "node": name, "status": "online", "maxmem": 64_u64 << 30, "maxcpu": 16});
        let vm = |id: u32, name: &str, gib: u64| serde_json::json!({"type": "qemu", "id": format!("qemu/{id}"), "vmid": id, "name": name, "node": "ash", "status": "running", "maxmem": gib << 30, "maxcpu": 2});
        serde_json::json!([
            node("ash"),
            node("elm"),
            vm(100, name, gib),
            vm(101, "shop", 4),
            vm(102, "wiki", 4)
        ])
        .to_string()
    };
    let mut plan = detect_and_open_text(&resources("mail", 4), None).unwrap().plan;
    plan.vms[0].contact = Some("Post".to_owned());
    let keeps_contact = |name, gib| {
        let later = super::updated(&plan, &resources(name, gib)).plan;
        later.vms.iter().find(|vm| vm.name == name).unwrap().contact.is_some()
    };
    assert_eq!(
        [keeps_contact("post", 4), keeps_contact("mail", 8), keeps_contact("build", 8)],
        [true, true, false]
    );
}
