//! Tests of vendor-specific fields that affect a check.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_import::{Content, File, Opened, Options, csv};
use headroom_model::model::{
    CheckKind, HostState, NoteResult, PlatformId, Priority, Protection, RuleKind,
};
use headroom_model::settings::host::host_reserve;
use headroom_model::units::Memory;
use headroom_output::import::{open_each, open_each_in_files};
use test_support::inventories::{codes, open_with_form, plan_lines, sources};
use test_support::samples::platforms::vendors::{
    ALL, CLOUDSTACK, COLLECTOR, KUBEVIRT, NUTANIX, OPENSTACK, OVIRT,
};

use crate::import_notes::{apply_edits, note_results, summary, with_file_names};

/// Imports the files after applying these `(from, to)` edits.
#[track_caller]
fn import(files: &[&str], edits: &[(&str, &str)]) -> Opened {
    open_with_form(&with_file_names(&apply_edits(files, edits)), "")
}

/// The plan after its findings about HA are resolved.
fn with_ha(mut plan: headroom_model::model::Plan) -> headroom_model::model::Plan {
    plan.import_notes.retain(|note| note.check != CheckKind::Ha);
    plan
}

fn reserves(imported: &Opened) -> Vec<Option<Memory>> {
    imported.plan.hosts.iter().map(|host| host.reserve).collect()
}

#[test]
fn line_endings_and_a_byte_order_mark_change_nothing() {
    for files in ALL {
        let import_encoded = |bom: &str, line_ending: &str| {
            let files = files.iter().map(|text| bom.to_owned() + &text.replace('\n', line_ending));
            let sources = sources(&with_file_names(&files.collect::<Vec<_>>())).unwrap();
            open_each(&sources, &Options::default()).unwrap()
        };
        assert_eq!(import_encoded("\u{feff}", "\r\n"), import_encoded("", "\n"));
        assert_eq!(import_encoded("", "\r"), import_encoded("", "\n"));
    }
}

#[test]
fn detects_cluster_manager() {
    let collected = KUBEVIRT.replace(
        r#""kind":"Node""#,
        r#""kind":"Node","fences":"any","otherPodRequests":{"memory":0,"cpu":0}"#,
    );
    for (files, manager) in [
        (&[&*collected][..], PlatformId::KubeVirt),
        (&OVIRT, PlatformId::Ovirt),
        (&OPENSTACK, PlatformId::OpenStack),
        (&CLOUDSTACK, PlatformId::CloudStack),
    ] {
        let plan = import(files, &[]).plan;
        assert_eq!(plan.platform, manager);
        assert_eq!(note_results(&plan, CheckKind::Rules), [NoteResult::Read]);
        assert!(plan.vms.iter().all(|vm| vm.id(0).is_some()));
        // OpenStack restarts VMs only with a service that its export does not show.
        let is_open = manager == PlatformId::OpenStack;
        assert_eq!(summary(&plan).status == SummaryStatus::Unconfirmed, is_open);
        assert_eq!(summary(&with_ha(plan)).status, SummaryStatus::Safe);
    }
    let without_groups = import(&OVIRT[..2], &[]).plan;
    assert_eq!(note_results(&without_groups, CheckKind::Rules), [NoteResult::NotExported]);
}

#[test]
fn kubevirt_node_capacity_is_allocatable_memory() {
    let gib = |gib| vec![Some(Memory::from_gib(gib)); 2];
    assert_eq!(reserves(&import(&[KUBEVIRT], &[])), gib(24));
    let hugepages = r#""hugepages":{"pageSize":"1Gi"},"guest""#;
    let all_hugepages = import(&[KUBEVIRT], &[(r#""guest""#, hugepages)]);
    assert_eq!(
        (reserves(&all_hugepages), note_results(&all_hugepages.plan, CheckKind::Capacity)),
        (gib(44), vec![NoteResult::NotExported])
    );
    let some_hugepages =
        import(&[KUBEVIRT], &[(r#""guest":"4Gi""#, &format!(r#"{hugepages}:"4Gi""#))]);
    assert_eq!(reserves(&some_hugepages), gib(4));
    assert_eq!(
        note_results(&some_hugepages.plan, CheckKind::Capacity),
        [NoteResult::NotExported, NoteResult::Unread]
    );

    let label = r#""k2","labels":{"kubevirt.io/schedulable":"true"}"#;
    for replacement in [&label.replace("true", "false"), r#""k2""#] {
        let plan = import(&[KUBEVIRT], &[(label, replacement)]).plan;
        let states = [plan.hosts[0].state, plan.hosts[1].state];
        assert_eq!(states, [HostState::InService, HostState::Maintenance]);
    }
}

#[test]
fn kubevirt_vms_that_cannot_restart_or_migrate_are_marked() {
    let blog_flags = |edit| {
        let plan = import(&[KUBEVIRT], &[edit]).plan;
        let vm = plan.vms.iter().find(|vm| vm.name == "blog").unwrap();
        (
            (vm.highly_available, vm.host_bound, vm.restarts_to_move),
            note_results(&plan, CheckKind::Storage),
        )
    };
    for strategy in ["Once", "Manual"] {
        assert_eq!(blog_flags(("RerunOnFailure", strategy)), ((false, false, false), vec![]));
    }
    assert_eq!(
        blog_flags(("containerDisk", "hostDisk")),
        ((false, true, false), vec![NoteResult::Unread])
    );
    let shared = (r#""containerDisk":{}"#, r#""hostDisk":{"shared":true}"#);
    assert_eq!(blog_flags(shared), ((true, false, false), vec![]));
    let not_migratable = (r#""status":"True""#, r#""status":"False""#);
    assert_eq!(blog_flags(not_migratable), ((true, false, true), vec![NoteResult::NotExported]));
}

#[test]
fn a_kubevirt_instance_without_a_vm_takes_memory_and_does_not_restart() {
    let instance = r#"Instance","metadata":{"name":"blog","namespace":"a""#;
    let plan = import(&[KUBEVIRT], &[(instance, &instance.replace(r#""a""#, r#""b""#))]).plan;
    let bare_instance = plan.vms.iter().find(|vm| vm.id(0) == Some("b/blog")).unwrap();
    assert_eq!(
        (plan.vms.len(), bare_instance.highly_available, bare_instance.current_host(0)),
        (3, false, Some("k2"))
    );
    assert!(plan.vms[1].highly_available && plan.vms[1].current_hosts.is_empty());
}

#[test]
fn a_preferred_kubevirt_anti_affinity_is_a_soft_rule() {
    let affinity = r#""affinity":{"podAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":1,
        "podAffinityTerm":{"labelSelector":{"matchLabels":{"app":"web"}},"topologyKey":"kubernetes.io/hostname"}}]}},"volumes""#;
    let plan = import(&[KUBEVIRT], &[(r#""volumes""#, affinity)]).plan;
    assert_eq!((plan.rules[0].kind, plan.rules[0].hard), (RuleKind::AntiAffinity, Some(false)));
    assert!(plan.vms.iter().all(|vm| vm.rules == ["app=web"]));
}

#[test]
fn ovirt_has_rules_for_vms_and_for_hosts() {
    let plan = import(&OVIRT, &[]).plan;
    assert_eq!((plan.vms[0].highly_available, plan.vms[0].priority), (true, Priority::High));
    assert!(plan.vms.iter().all(|vm| vm.possible_owners == ["o1", "o2"] && vm.affinity.is_none()));
    assert!(plan.rules.is_empty());

    let hosts_rule = r#"{"positive":"true","enforcing":"true""#;
    let avoid = import(&OVIRT, &[(hosts_rule, r#"{"positive":"false","enforcing":"false""#)]).plan;
    assert!(
        avoid.vms.iter().all(|vm| vm.preferred_owners == ["o3"] && vm.possible_owners.is_empty())
    );

    let vms_rule = r#""vms_rule":{"enabled":"false""#;
    let soft = import(&OVIRT, &[(vms_rule, &vms_rule.replace("false", "true"))]).plan;
    assert_eq!((soft.rules[0].kind, soft.rules[0].hard), (RuleKind::AntiAffinity, Some(false)));

    let labels =
        import(&OVIRT, &[(r#""vms":"#, r#""vm_labels":{"affinity_label":[{"id":"l"}]},"vms":"#)])
            .plan;
    assert_eq!(note_results(&labels, CheckKind::Rules), [NoteResult::Unread]);
}

#[test]
fn openstack_groups_may_be_soft_or_allow_several_per_host() {
    let plan = import(&OPENSTACK, &[]).plan;
    let groups: Vec<_> = plan.vms.iter().map(|vm| vm.anti_affinity.as_deref().unwrap()).collect();
    assert_ne!(groups[0], groups[2], "they share a host");
    let limit = r#""max_server_per_host":2"#;
    let strict = import(&OPENSTACK, &[(limit, "")]).plan;
    assert_eq!(summary(&strict).status, SummaryStatus::NotSafe);
    let soft = import(&OPENSTACK, &[(limit, ""), ("anti-affinity", "soft-anti-affinity")]).plan;
    assert_eq!(summary(&with_ha(soft)).status, SummaryStatus::Tight);
}

#[test]
fn cloudstack_host_tags_are_possible_owners() {
    let plan = import(&CLOUDSTACK, &[]).plan;
    assert_eq!(plan.hosts.len(), 3);
    assert_eq!(plan.vms[0].possible_owners, ["s1", "s2"]);
    let unknown = import(&CLOUDSTACK[..2], &[]).plan;
    assert_eq!(note_results(&unknown, CheckKind::Rules), [NoteResult::Unread]);
    let identical_tags = import(&CLOUDSTACK[..2], &[(r#":"ssd"}"#, r#":"gpu,ssd"}"#)]).plan;
    assert_eq!(note_results(&identical_tags, CheckKind::Rules), [NoteResult::Read]);
    let local = import(&CLOUDSTACK, &[("shared", "local")]).plan;
    assert_eq!(note_results(&local, CheckKind::Storage), [NoteResult::Unread]);
}

#[test]
fn reads_nutanix_redundancy_from_matching_cluster() {
    let tolerance = r#""currentMaxFaultTolerance":2"#;
    let import_with_tolerance =
        |value: &str| import(&NUTANIX, &[(tolerance, &tolerance.replace('2', value))]);
    assert_eq!(import_with_tolerance("2").plan.storage.protection, Some(Protection::ThreeCopies));
    assert_eq!(import_with_tolerance("1").plan.storage.protection, Some(Protection::TwoCopies));
    assert_eq!(note_results(&import_with_tolerance("1").plan, CheckKind::Storage), []);
    assert_eq!(
        note_results(&import_with_tolerance("0").plan, CheckKind::Storage),
        [NoteResult::Failed]
    );
    assert_eq!(codes(&import_with_tolerance("2")), [""; 0]);
}

#[test]
fn a_listed_controller_vm_is_counted_once() {
    let plan = import(&NUTANIX[..2], &[("shop", "NTNX-A-CVM")]).plan;
    let reserve = |index: usize| host_reserve(&plan, &plan.hosts[index]).value;
    assert!(reserve(0).plus(Memory::from_gib(20)) < reserve(1));
}

#[test]
fn a_nutanix_vcpu_can_have_several_cores() {
    let table = "VM name,Num_vcpus,Num_cores_per_vcpu,Memory (GiB)\nshop,2,3,8\n";
    assert_eq!(import(&[table], &[]).plan.vms[0].vcpus, 6);
}

#[test]
fn paginated_response_is_complete_only_with_all_pages() {
    let inventory =
        |files: &[&str], edit| note_results(&import(files, &[edit]).plan, CheckKind::Inventory);
    let total = (r#"Results":1"#, r#"Results":2"#);
    let [hosts, page, _] = NUTANIX;
    let next_page = page.replace("v1", "v2").replace("shop", "blog");
    assert_eq!(inventory(&[hosts, page], total), [NoteResult::Unread]);
    assert!(inventory(&[hosts, page, page], total).contains(&NoteResult::Unread));
    assert_eq!(inventory(&[hosts, page, &next_page], total), [NoteResult::Read]);
    // Without a total, one of the pages must be the last.
    let open_ended = (r#""rel":"self""#, r#""rel":"next""#);
    assert!(inventory(&[hosts, page, &next_page], open_ended).contains(&NoteResult::Unread));
    let last_page = next_page.replace("self", "last");
    assert_eq!(inventory(&[hosts, page, &last_page], open_ended), [NoteResult::Read]);
}

#[test]
fn a_trimmed_cluster_table_with_the_ha_state_is_never_safe() {
    let vms = "VM,Powerstate,CPUs,Memory,Cluster,Host\nweb,poweredOn,2,4096,Prod,h1\n";
    let hosts =
        "Host,Cluster,# Cores,# Memory\nh1,Prod,32,262144\nh2,Prod,32,262144\nh3,Prod,32,262144\n";
    for cluster in [
        "Name,HA enabled\nProd,False\n",
        "Name,NumHosts,HA enabled\nProd,3,False\n",
        "Cluster,HA\nProd,off\n",
        "Cluster,vSphere HA status\nProd,Turned off\n",
        "Name,IsHaEnabled\nProd,False\n",
        "Name,Configuration.DasConfig.Enabled\nProd,False\n",
        "Cluster,High availability on?\nProd,no\n",
        "Cluster,Hochverfügbarkeit\nProd,aus\n",
    ] {
        let sheets =
            [("vInfo", vms), ("vHost", hosts), ("vCluster", cluster)].map(|(name, text)| {
                let (mut sheet, _) = csv::read(text).unwrap();
                sheet.name = name.to_owned();
                sheet.is_unread = name == "vCluster";
                sheet
            });
        let file =
            File { name: "trimmed.xlsx".to_owned(), content: Content::Sheets(sheets.into()) };
        let all_clusters = open_each_in_files(vec![file]).unwrap();
        let from_files = open_with_form(&[("a", vms), ("b", hosts), ("c", cluster)], "");
        let from_one_file = open_with_form(&[("a", &format!("{vms}\n{hosts}\n{cluster}"))], "");
        for imported in
            [all_clusters.clusters[0].opened.as_ref().unwrap(), &from_files, &from_one_file]
        {
            assert_eq!(
                note_results(&imported.plan, CheckKind::Ha),
                [NoteResult::Unread],
                "{cluster}"
            );
            assert_eq!(summary(&imported.plan).status, SummaryStatus::Unconfirmed, "{cluster}");
        }
    }
}

#[test]
fn a_skipped_table_about_something_else_leaves_the_ha_check_alone() {
    let vms = "VM,Powerstate,CPUs,Memory,Cluster,Host\nweb,poweredOn,2,4096,Prod,h1\n";
    let hosts = "Host,Cluster,# Cores,# Memory\nh1,Prod,32,262144\nh2,Prod,32,262144\n";
    for unrelated_table in [
        "Name,Hardware status\nswitch1,ok\n",
        "Name,DAS status\nshelf1,ok\n",
        "Name,HA license key\nProd,none\n",
    ] {
        let imported = open_with_form(&[("a", vms), ("b", hosts), ("c", unrelated_table)], "");
        let results = note_results(&imported.plan, CheckKind::Ha);
        assert!(!results.contains(&NoteResult::Unread), "{unrelated_table}");
    }
}

#[test]
fn the_sheets_of_nutanix_collector_are_joined() {
    let vm_list =
        "VM Name,Power State,vCPUs,Memory (MiB),Cluster Name\nshop,poweredOn,6,12288,North\n";
    let names = ["vCluster", "vHosts", "vInfo", "vCPU", "vMemory", "vmList"];
    let sheets = names.into_iter().zip(COLLECTOR.into_iter().chain([vm_list]));
    let sheets = sheets.map(|(name, text)| {
        let (mut sheet, _) = csv::read(text).unwrap();
        sheet.name = name.to_owned();
        sheet
    });
    let file =
        File { name: "collector.xlsx".to_owned(), content: Content::Sheets(sheets.collect()) };
    let all_clusters = open_each_in_files(vec![file]).unwrap();
    assert_eq!((all_clusters.clusters.len(), &all_clusters.problems[..]), (1, &[][..]));
    let plan = &all_clusters.clusters[0].opened.as_ref().unwrap().plan;
    assert_eq!((&*plan.name, plan.platform.facts().key), ("North", "vsphere-8"));
    assert!(plan_lines(plan).ends_with("GHz\nshop 12 GiB 6 vCPU on e2\n"), "{}", plan_lines(plan));
}

/// The columns are properties of `Get-SCVirtualMachine` in Microsoft's cmdlet reference.
#[test]
fn scvmm_is_recognized_by_its_status_string() {
    let table = "Name,Memory,CPUCount,StatusString\nshop,4096,2,Running\nold,2048,1,PowerOff\n";
    assert_eq!(
        plan_lines(&import(&[table], &[]).plan),
        "shop 4 GiB 2 vCPU\nold 2 GiB 1 vCPU, stopped\n"
    );
}
