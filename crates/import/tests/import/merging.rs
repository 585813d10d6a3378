//! Several files that describe one cluster. All inputs are model-written.

use headroom_assess::assess::checks::SummaryStatus;
use headroom_import::{Opened, Options, detect_and_open_text};
use headroom_model::model::{CheckKind, NoteResult, Plan};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_output::import::preview;
use test_support::full::assess_fully;
use test_support::inventories::{open_with_form, sources};
use test_support::samples::collected::COLLECTED;

const HOSTS: &str = "Host,Memory (GiB),Cores\nN1.example.org,64,16\nn2,64,16\nn3,64,16\n";
const VMS: &str = "VM,Memory (GiB),vCPUs\nVM1,8,2\nvm2,8,2\nvm3,8,2\n";

/// A Pacemaker CIB of three nodes with a VM each. Sizes are `(GiB, CPUs)`, and 0 omits the
/// attribute.
fn cib(node: (u32, u32), vm: (u32, u32)) -> String {
    let utilization = |(gib, cpus): (u32, u32)| {
        let pairs = [("hv_memory", gib * 1024), ("cpu", cpus)].map(|(name, value)| match value {
            0 => String::new(),
            _ => format!(r#"<nvpair name="{name}" value="{value}"/>"#),
        });
        format!("<utilization>{}</utilization>", pairs.concat())
    };
    let for_each_node = |xml: &str| ["1", "2", "3"].map(|number| xml.replace('#', number)).concat();
    let nodes =
        for_each_node(&format!(r##"<node id="#" uname="n#">{}</node>"##, utilization(node)));
    let vms = for_each_node(&format!(
        r#"<primitive id="vm#" class="ocf" type="VirtualDomain">{}
        <meta_attributes><nvpair name="allow-migrate" value="true"/></meta_attributes>
        <operations><op name="migrate_to" interval="0" timeout="300s"/></operations></primitive>"#,
        utilization(vm)
    ));
    let status = for_each_node(
        r##"<node_state id="#" uname="n#" in_ccm="true" crmd="online" join="member"><lrm><lrm_resources>
        <lrm_resource id="vm#"><lrm_rsc_op operation="start" call-id="1" rc-code="0" op-status="0"/></lrm_resource>
        </lrm_resources></lrm></node_state>"##,
    );
    format!(
        r#"<cib><configuration><crm_config><cluster_property_set><nvpair name="cluster-name" value="lab"/>
        <nvpair name="have-watchdog" value="true"/><nvpair name="stonith-watchdog-timeout" value="10"/>
        </cluster_property_set></crm_config><nodes>{nodes}</nodes><resources>{vms}</resources>
        <constraints><rsc_location id="ban" rsc="vm1" node="n3" score="-INFINITY"/></constraints>
        <rsc_defaults><meta_attributes><nvpair name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
        </configuration><status>{status}</status></cib>"#
    )
}

fn status(plan: &Plan) -> SummaryStatus {
    assess_fully(plan, Effort::INTERACTIVE).assessment.unwrap().summary().status
}

fn clusters_in_preview(files: &[(&str, &str)]) -> usize {
    preview(&sources(files).unwrap(), &Options::default(), None).clusters
}

/// Imports the files, and checks that every rotation and its reverse give the same plan.
#[track_caller]
fn import_in_any_order(files: &[(&str, &str)]) -> Opened {
    assert_eq!(clusters_in_preview(files), 1);
    let first = open_with_form(files, "");
    let mut files = files.to_vec();
    for _ in 0..files.len() {
        files.rotate_left(1);
        for _ in 0..2 {
            files.reverse();
            assert_eq!(open_with_form(&files, "").plan, first.plan);
        }
    }
    first
}

#[track_caller]
fn assert_warning(opened: &Opened, parts: &[&str]) {
    let mut causes = opened.problems.iter().map(|problem| &problem.cause);
    assert!(
        causes.any(|cause| parts.iter().all(|part| cause.contains(part))),
        "{parts:?}: {:#?}",
        opened.problems
    );
}

fn has_unresolved_note(plan: &Plan, check: CheckKind) -> bool {
    plan.import_notes.iter().any(|note| note.check == check && note.result != NoteResult::Read)
}

#[test]
fn repeated_facts_change_no_collected_plan() {
    let full_cib = cib((64, 16), (40, 2));
    for text in COLLECTED.into_iter().chain([&*full_cib]) {
        let baseline = open_with_form(&[("a", text)], "").plan;
        let mut hosts = "Host,Memory (MiB)\n".to_owned();
        for host in baseline.hosts.iter().filter(|host| host.memory > Memory::ZERO) {
            hosts +=
                &format!("{}.example.org,{}\n", host.name.to_uppercase(), host.memory.kib() / 1024);
        }
        let mut vms = "VM,Memory (MiB),vCPUs,Host\n".to_owned();
        for vm in &baseline.vms {
            let (mib, host) =
                (vm.memory.assigned().kib() / 1024, vm.current_host(0).unwrap_or_default());
            vms += &format!("{},{mib},{},{host}\n", vm.name, vm.vcpus);
        }
        for extra_files in
            [&[text][..], &[&hosts], &[&vms], &[&hosts, &vms], &[&vms, &hosts, text, &vms, &hosts]]
        {
            for name in ["a", ""] {
                let files: Vec<_> =
                    [text].iter().chain(extra_files).map(|text| (name, *text)).collect();
                assert_eq!(import_in_any_order(&files).plan, baseline, "{extra_files:?}");
            }
        }
    }
}

#[test]
fn tables_supply_missing_sizes() {
    let cib_without_sizes = cib((0, 0), (0, 0));
    let with_count = "VM,Count,Memory (GiB),vCPUs\nvm,3,8,2\n";
    for vms in [VMS, with_count] {
        let imported =
            import_in_any_order(&[("cib", &cib_without_sizes), ("hosts", HOSTS), ("vms", vms)]);
        assert_eq!(imported.problems, []);
        let plan = imported.plan;
        assert_eq!((plan.hosts.len(), plan.vms.len()), (3, 3));
        let (host, vm) = (&plan.hosts[0], &plan.vms[0]);
        assert_eq!(
            (&*host.name, host.memory, host.cores, host.reserve),
            ("n1", Memory::from_gib(64), 16, None)
        );
        assert_eq!((&*vm.name, vm.memory.assigned(), vm.vcpus), ("vm1", Memory::from_gib(8), 2));
        assert_eq!(vm.current_hosts, ["n1"]);
        assert_eq!(vm.possible_owners, ["n1", "n2"]);
        assert_eq!(status(&plan), SummaryStatus::Safe);
    }
    assert_eq!(detect_and_open_text(&cib_without_sizes, None).unwrap_err().code.0, 3403);
    let partial = import_in_any_order(&[
        ("cib", &cib_without_sizes),
        ("hosts", HOSTS),
        ("vms", &VMS.replace("vm3,8,2\n", "")),
    ]);
    assert_eq!(status(&partial.plan), SummaryStatus::Unconfirmed);
}

#[test]
fn tables_supply_cpus_alone() {
    let text = cib((64, 0), (8, 0));
    assert!(has_unresolved_note(&import_in_any_order(&[("cib", &text)]).plan, CheckKind::Cpu));
    let imported = import_in_any_order(&[
        ("cib", &text),
        ("hosts", "Host,Cores\nn1,16\nn2,16\nn3,16\n"),
        ("vms", "VM,vCPUs\nvm1,4\nvm2,4\nvm3,4\n"),
    ]);
    assert_eq!(imported.problems, []);
    assert_eq!((imported.plan.hosts[2].cores, imported.plan.vms[2].vcpus), (16, 4));
    assert!(!has_unresolved_note(&imported.plan, CheckKind::Cpu));

    let proxmox =
        import_in_any_order(&[("pve", COLLECTED[0]), ("hosts", "Host,Cores\na,4\nb,4\n")]).plan;
    assert_eq!((proxmox.hosts[0].cores, proxmox.hosts[0].threads), (4, Some(8)));
    assert!(!has_unresolved_note(&proxmox, CheckKind::Inventory));
}

#[test]
fn conflicts_name_both_files_and_never_improve_the_status() {
    use SummaryStatus::{NotSafe, Safe, Unconfirmed};
    for (table, subject, expected) in [
        ("Host,Memory (GiB),Cores\nn1,512,16\nn2,512,16\nn3,512,16", "512 GiB", Safe),
        ("Host,Memory (GiB),Cores\nn1,48,16", "48 GiB", Unconfirmed),
        ("Host,Memory (GiB),Cores\nn2,12,16", "12 GiB", NotSafe),
        ("Host,Memory (GiB),Cores\nn1,64,8", "8 cores", Unconfirmed),
        ("Host,Memory (GiB),Cores,State\nn1,64,16,offline", "n1", Unconfirmed),
        ("Host,Memory (GiB),Cores\nn1,64,16\nspare,512,16", "spare", Safe),
        ("Host,Memory (GiB),Cores,Cluster\nn1,64,16,lab\nspare,512,16,lab", "spare", Safe),
        ("VM,Memory (GiB)\nvm1,1\nvm2,1\nvm3,1", "1 GiB", Safe),
        ("VM,Memory (GiB)\nvm1,60", "60 GiB", NotSafe),
        ("VM,Memory (GiB),Host\nvm1,8,n2", "on n2", Safe),
        ("VM,Memory (GiB),Host\nvm1,8,retired", "retired", Safe),
        ("VM,Memory (GiB),Host\nother,1,n2", "other", Unconfirmed),
        ("VM,Memory (GiB)\nother,1", "other", Unconfirmed),
        ("VM,Memory (GiB),Anti-affinity\nvm2,8,x\nvm3,8,x", "vm2", Unconfirmed),
    ] {
        let import_with_vm_gib = |gib| {
            import_in_any_order(&[("cib.xml", &cib((64, 16), (gib, 2))), ("table.csv", table)])
        };
        let imported = import_with_vm_gib(8);
        assert_warning(&imported, &["cib.xml", "table.csv", subject]);
        assert_eq!(imported.plan.hosts.len(), 3, "{table}");
        assert_eq!(status(&imported.plan), expected, "{table}");
        assert_eq!(status(&import_with_vm_gib(40).plan), NotSafe, "{table}");
    }
}

#[test]
fn the_larger_of_two_supplied_vm_sizes_is_used() {
    let imported = import_in_any_order(&[
        ("cib", &cib((64, 16), (0, 0))),
        ("a.csv", VMS),
        ("b.csv", &VMS.replace(",8,", ",9,")),
    ]);
    assert_warning(&imported, &["9 GiB in b.csv", "8 GiB in a.csv"]);
    assert_eq!(imported.plan.vms[0].memory.assigned(), Memory::from_gib(9));
}

#[test]
fn other_clusters_and_snapshots_add_no_capacity() {
    let text = cib((64, 16), (40, 2));
    for (first, second) in [
        (&*text, &*cib((64, 16), (8, 2))),
        (&text, "Host,Memory (GiB),Cores,Cluster\nn1,64,16,remote\nn2,64,16,remote"),
        (&text, "Host,Memory (GiB),Cores,Cluster\n10.0.0.1,64,16,lab\n10.0.0.2,64,16,lab"),
        (COLLECTED[3], &COLLECTED[3].replace("4096", "2048")),
    ] {
        for name in ["a", ""] {
            assert_eq!(clusters_in_preview(&[(name, first), (name, second)]), 2, "{second}");
        }
    }
}

#[test]
fn the_pacemaker_configuration_follows_its_hosts_and_vms() {
    let text = cib((64, 16), (8, 2));
    let files = [("cib", &*text), ("hosts", HOSTS)];
    for form in ["", "names=new", "vms=grouped&names=new"] {
        let plan = open_with_form(&files, form).plan;
        let configuration = plan.pacemaker.as_ref().unwrap();
        assert!(
            configuration
                .nodes
                .iter()
                .map(|node| &node.name)
                .eq(plan.hosts.iter().map(|host| &host.name))
        );
        assert!(configuration.vms().map(|vm| &vm.name).eq(plan.vms.iter().map(|vm| &vm.name)));
        assert_eq!(plan.hosts[0].name == "n1", form.is_empty());
        let updated = detect_and_open_text(VMS, Some(&plan)).unwrap().plan;
        let is_in_plan = |name: &String| updated.vms.iter().any(|vm| vm.name == *name);
        assert!(updated.pacemaker.as_ref().unwrap().vms().all(|vm| is_in_plan(&vm.name)));
    }
}

#[test]
fn two_cibs_in_one_file_are_refused() {
    let both = cib((64, 16), (8, 2)) + &cib((64, 16), (40, 2));
    assert_eq!(detect_and_open_text(&both, None).unwrap_err().code.0, 3201);
}
