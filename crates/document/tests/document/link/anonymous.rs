//! Tests the anonymization of plans for shared links.

use headroom_document::{document, link};
use headroom_model::model::{HostGroup, Plan, PlatformId, SizingOption, VmGroup, member_name};
use headroom_model::units::Memory;
use proptest::prelude::*;
use test_support::arbitrary;

#[test]
fn removes_all_names_and_free_text() {
    let plan = document::decode(
        r#"{"format": "headroom-plan", "version": 3, "name": "secret", "platform": "kvm-pacemaker",
        "hosts": [{"name": "secret1", "count": 2, "memoryMib": 9000, "cores": 4, "faultDomain": "secret-a", "site": "secret-b"}],
        "vms": [{"name": "secret", "memoryMib": 1024, "vcpus": 1, "currentHosts": ["secret1"], "possibleOwners": ["secret9"],
          "preferredOwners": ["secret2"], "copiesOn": ["secret2"], "antiAffinity": "secret", "affinity": "secret",
          "rules": ["secret-r"], "ids": ["vm_secret"], "contact": "secret", "disks": [{"pool": "secret", "provisionedGigabytes": 1}]}],
        "rules": [{"name": "secret-r", "kind": "affinity"}],
        "pools": [{"name": "secret", "hosts": ["secret1"], "place": {"faultDomain": "secret-a"}}],
        "storage": {"name": "secret-s", "place": {"faultDomain": "secret1"}},
        "policy": {"witnessPlace": {"faultDomain": "secret-b"}},
        "services": [{"name": "secret", "vms": ["secret", "secret-gone"]}],
        "readiness": {"accepted": ["H2: secret"]},
        "importNotes": [{"check": "rules", "result": "unread", "text": "secret"}]}"#,
    )
    .unwrap();
    for anonymized in [link::anonymized(&plan), link::without_names(&plan)] {
        let text = document::encode(&anonymized);
        assert!(!text.contains("secret"), "{text}");
        assert_eq!(anonymized.import_notes.len(), 1);
    }
}

#[test]
fn decisions_are_stored_and_hidden_with_their_plan() {
    let mut plan = Plan::empty("", PlatformId::Proxmox);
    plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("pve1", Memory::from_gib(64), 8) });
    plan.vms.push(VmGroup::new("erp", Memory::from_gib(1), 1));
    (plan.decision.title, plan.decision.note) = ("No change".to_owned(), "secret".to_owned());
    plan.report.push(("author".to_owned(), "a=secret".to_owned()));
    plan.imported_name = Some("secret".to_owned());

    assert!(document::encode(&plan).contains(r#""version": 11"#));
    assert_eq!(document::decode(&document::encode(&plan)).as_ref(), Ok(&plan));
    assert_eq!(link::decode(&link::encode(&plan)).as_ref(), Ok(&plan));
    let hidden = link::anonymized(&plan);
    assert!(!document::encode(&hidden).contains("secret"));
    assert_eq!(headroom_document::link::restore_names(&hidden, &plan), Some(plan));
}

#[test]
fn sizing_options_are_stored_and_hidden_with_their_plan() {
    let mut plan = Plan::empty("", PlatformId::Proxmox);
    plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("pve1", Memory::from_gib(64), 8) });
    plan.vms.push(VmGroup::new("secret", Memory::from_gib(1), 1));
    let without_options = plan.clone();
    let options = ["count=4;memory=768;years=3", "exclude=secret;years=3"].map(SizingOption::parse);
    plan.sizing_options = options.to_vec();

    assert!(document::encode(&plan).contains(r#""version": 7"#));
    assert_eq!(document::decode(&document::encode(&plan)).as_ref(), Ok(&plan));
    assert_eq!(link::decode(&link::encode(&plan)).as_ref(), Ok(&plan));
    let hidden = link::anonymized(&plan);
    assert_eq!(hidden.sizing_options, &options[..1]);
    assert_eq!(
        headroom_document::link::restore_names(&hidden, &plan).unwrap().sizing_options,
        options
    );

    plan.sizing_options.clear();
    assert_eq!(document::encode(&plan), document::encode(&without_options));
}

#[test]
fn hosts_keep_their_positions_and_the_order_of_their_names() {
    let mut plan = Plan::empty("", PlatformId::Proxmox);
    plan.hosts.push(HostGroup { count: 3, ..HostGroup::new("pve8", Memory::from_gib(64), 8) });
    plan.hosts.push(HostGroup { count: 2, ..HostGroup::new("a1", Memory::from_gib(32), 8) });
    let mut vm = VmGroup::new("web", Memory::from_gib(1), 1);
    (vm.current_hosts, vm.ids) = (vec!["pve10".to_owned()], vec!["vm:100".to_owned()]);
    plan.vms.push(vm);
    let anonymized = link::anonymized(&plan);
    let members = |group: &HostGroup| {
        let names = (0..group.count).map(|member| member_name(&group.name, group.count, member));
        names.collect::<Vec<_>>()
    };
    let names: Vec<String> = anonymized.hosts.iter().flat_map(members).collect();
    assert_eq!(names, ["host4", "host5", "host3", "host1", "host2"]);
    assert_eq!(
        (anonymized.vms[0].current_host(0), anonymized.vms[0].id(0)),
        (Some("host3"), Some("vm:100"))
    );
}

proptest! {
    #[test]
    fn preserves_host_and_vm_counts(plan in arbitrary::plans()) {
        let anonymized = link::anonymized(&plan);
        prop_assert_eq!((anonymized.host_count(), anonymized.vm_count()), (plan.host_count(), plan.vm_count()));
    }
}
