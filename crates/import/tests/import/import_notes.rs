//! Tests that import findings are stored in the plan of the affected cluster, and in no other plan.

use headroom_assess::assess::checks::{Summary, SummaryStatus};
use headroom_document::{document, link};
use headroom_import::{ImportedClusters, Opened, Options, detect_and_open_text};
use headroom_model::model::{CheckKind, NoteResult, Plan, StorageKind};
use headroom_model::settings::Effort;
use headroom_output::import::{open, open_each};
use test_support::full::assess_fully;
use test_support::inventories::{codes, form_for_cluster, open_with_form, sources};
use test_support::samples::platforms::vendors::RVTOOLS;

/// Applies `(from, to)` replacements to all files. Panics if one of them matches no file.
#[track_caller]
pub fn apply_edits(files: &[&str], edits: &[(&str, &str)]) -> Vec<String> {
    let mut files: Vec<String> = files.iter().map(|&text| text.to_owned()).collect();
    for (from, to) in edits {
        assert!(files.iter().any(|text| text.contains(from)), "no {from}");
        files.iter_mut().for_each(|text| *text = text.replace(from, to));
    }
    files
}

pub fn with_file_names(files: &[String]) -> Vec<(&str, &str)> {
    let names = ["a", "b", "c", "d", "e", "f"];
    names.into_iter().zip(files.iter().map(String::as_str)).collect()
}

/// The results of the plan's import notes for one check, except for those about an assumed
/// platform or count.
pub fn note_results(plan: &Plan, check: CheckKind) -> Vec<NoteResult> {
    let notes =
        plan.import_notes.iter().filter(|note| note.check == check && !note.is_platform_guess());
    notes.filter(|note| !note.assumes_single_vms()).map(|note| note.result).collect()
}

pub fn summary(plan: &Plan) -> Summary {
    assess_fully(plan, Effort::INTERACTIVE).assessment.unwrap().summary()
}

/// Imports the edited RVTools sample. Returns the clusters North and South, and the problems that
/// they share.
fn import_clusters(edits: &[(&str, &str)]) -> (Opened, Opened, Vec<String>) {
    let sources = sources(&with_file_names(&apply_edits(&RVTOOLS, edits))).unwrap();
    let ImportedClusters { problems, clusters } = open_each(&sources, &Options::default()).unwrap();
    let mut opened = clusters.into_iter().map(|cluster| cluster.opened.unwrap());
    let shared_problems = problems.iter().map(ToString::to_string).collect();
    (opened.next().unwrap(), opened.next().unwrap(), shared_problems)
}

#[test]
fn a_complete_export_confirms_inventory_rules_and_ha() {
    let (north, ..) = import_clusters(&[]);
    assert_eq!(note_results(&north.plan, CheckKind::Inventory), [NoteResult::Read]);
    assert_eq!(note_results(&north.plan, CheckKind::Rules), [NoteResult::Read]);
    assert_eq!(north.plan.policy.ha_enabled, Some(true));
    assert_eq!(north.plan.vms[0].ids, ["vm-1"]);
    assert_eq!(summary(&north.plan).status, SummaryStatus::Safe);

    let (without_column, ..) = import_clusters(&[("Cluster rule name(s)", "Folder")]);
    assert_eq!(note_results(&without_column.plan, CheckKind::Rules), []);
}

#[test]
fn a_problem_of_one_cluster_changes_only_its_plan_and_survives_saving() {
    use SummaryStatus::{NotSafe, Unconfirmed};
    let (healthy, _, shared_problems) = import_clusters(&[]);
    for (edit, status, expected_text) in [
        (("South,3,True", "South,3,False"), NotSafe, "HA is off"),
        ((",2,1024,", ",2,,"), Unconfirmed, "(wiki)"),
        ((",2,1024,", ",2,plenty,"), Unconfirmed, "plenty"),
        (("s3,South,8,16,131072", "s3,South,8,16,"), Unconfirmed, "(s3)"),
        (("blog.vmx,,", "blog.vmx,keep-away,"), Unconfirmed, "blog (keep-away)"),
        (("3,\"s1, s2, s3\"", "1,s2"), Unconfirmed, "wiki (nas)"),
    ] {
        let (north, south, shared_after_edit) = import_clusters(&[edit]);
        assert_eq!((&north, &shared_after_edit), (&healthy, &shared_problems), "{edit:?}");
        assert_eq!(summary(&south.plan).status, status, "{edit:?}");
        let mut problems = south.problems.iter();
        assert!(
            problems.any(|problem| problem.cause.contains(expected_text)),
            "{:#?}",
            south.problems
        );
        assert_eq!(document::decode(&document::encode(&south.plan)).unwrap(), south.plan);
        assert_eq!(link::decode(&link::encode(&south.plan)).unwrap(), south.plan);

        let files = apply_edits(&RVTOOLS, &[edit]);
        let files = with_file_names(&files);
        let north_only = open_with_form(&files, &form_for_cluster(&files, "North", ""));
        assert_eq!(north_only.plan, healthy.plan, "{edit:?}");
        let anonymous =
            open_with_form(&files, &form_for_cluster(&files, "South", "names=new&vms=grouped"))
                .plan;
        assert_eq!(summary(&anonymous).status, status, "{edit:?}");
        let text = document::encode(&anonymous);
        assert!(["wiki", "blog", "vm-2", "s3"].iter().all(|name| !text.contains(name)), "{text}");
    }
}

#[test]
fn skipped_row_affects_its_cluster_or_all_if_unknown() {
    let row = "2,1024,[nas] wiki/wiki.vmx,,South,s2";
    let inventory = |cluster: &Opened| note_results(&cluster.plan, CheckKind::Inventory);
    let (north, south, _) = import_clusters(&[(row, "2,,,,,s2")]);
    assert_eq!([inventory(&north), inventory(&south)], [[NoteResult::Read], [NoteResult::Unread]]);
    let (north, south, shared_problems) = import_clusters(&[(row, "2,,,,,")]);
    assert_eq!([inventory(&north), inventory(&south)], [[NoteResult::Unread]; 2]);
    assert!(shared_problems.iter().any(|problem| problem.starts_with("E3406")));
    assert!(!codes(&north).contains(&"E3406".to_owned()));
}

#[test]
fn a_cluster_without_rows_affects_no_other() {
    let (north, south, _) =
        import_clusters(&[("South,3,True,1\n", "South,3,True,1\nWest,0,False,1\n")]);
    assert_eq!([north, south].map(|cluster| cluster.plan.policy.ha_enabled), [Some(true); 2]);
}

#[test]
fn datastores_restrict_restarts_and_show_vsan() {
    let (north, south, _) =
        import_clusters(&[("3,\"s1, s2, s3\"", "2,\"s2, s3\""), ("nas,NFS", "nas,vsan")]);
    assert_eq!(south.plan.vms[1].storage_hosts, ["s2", "s3"]);
    assert!(south.plan.vms[0].storage_hosts.is_empty());
    let kinds = [north, south].map(|cluster| cluster.plan.storage.kind);
    assert_eq!(kinds, [None, Some(StorageKind::VsanOriginal)]);
}

#[test]
fn rows_with_the_same_problem_are_reported_together() {
    let text = "VM,vCPUs,Memory (GiB)\na,1,4\nb,1,\nc,1,\nd,1,\n";
    let imported = detect_and_open_text(text, None).unwrap();
    assert_eq!(codes(&imported), ["E3406"]);
    let cause = &imported.problems[0].cause;
    assert!(cause.starts_with("Row 3 (b) and 2 more rows (c, d): "), "{cause}");
}

#[test]
fn importing_hosts_or_vms_replaces_only_their_notes() {
    const HOSTS: &str = "Host,Cores,Memory (GiB)\nh1,8,64\nh2,8,64\n";
    const VMS: &str = "VM,vCPUs,Memory (GiB)\na,1,4\n";
    let import_into = |text: &str, current: Option<&Plan>, form: &str| {
        let sources = sources(&[("list", text)]).unwrap();
        open(&sources, &Options::from_form(form), current).unwrap().plan
    };
    let inventory = |plan: &Plan| note_results(plan, CheckKind::Inventory);
    let both_incomplete = import_into(&format!("{HOSTS}h3,8,\n\n{VMS}b,1,\n"), None, "");
    assert_eq!(inventory(&both_incomplete), [NoteResult::Unread; 2]);
    for (first, second) in [(HOSTS, VMS), (VMS, HOSTS)] {
        let partly_fixed = import_into(first, Some(&both_incomplete), "");
        assert_eq!(inventory(&partly_fixed), [NoteResult::Unread]);
        assert_eq!(inventory(&import_into(first, Some(&partly_fixed), "")), [NoteResult::Unread]);
        assert_eq!(inventory(&import_into(second, Some(&partly_fixed), "")), [NoteResult::Read]);
    }
    let added = import_into(VMS, Some(&both_incomplete), "present=kept");
    assert_eq!(inventory(&added), [NoteResult::Unread; 2]);

    let (_, ha_off, _) = import_clusters(&[("South,3,True", "South,3,False")]);
    let new_vms = import_into(VMS, Some(&ha_off.plan), "");
    assert_eq!(new_vms.policy.ha_enabled, Some(false));
    assert_eq!(
        note_results(&new_vms, CheckKind::Rules),
        note_results(&ha_off.plan, CheckKind::Rules)
    );
    let new_cluster = import_into(&format!("{HOSTS}\n{VMS}"), Some(&ha_off.plan), "");
    assert_eq!(new_cluster.policy.ha_enabled, None);
}

#[test]
fn a_name_is_expanded_only_on_request() {
    let table = "VM,vCPUs,Memory (GiB)\ndb[1-3],1,4\nubuntu22-104,1,4\n";
    let unexpanded = open_with_form(&[("list", table)], "");
    assert_eq!((unexpanded.plan.vm_count(), codes(&unexpanded)), (2, vec!["E3430".to_owned()]));
    assert_eq!(note_results(&unexpanded.plan, CheckKind::Inventory), [NoteResult::Unread]);
    let expanded = open_with_form(&[("list", table)], "ranges=on");
    assert_eq!((expanded.plan.vm_count(), codes(&expanded)), (4, vec![]));
    for single in
        ["VM,vCPUs,Memory (GiB),Count\ndb[1-3],1,4,1\n", "VM,vCPUs,Memory (GiB)\nwin10-22,1,4\n"]
    {
        let imported = open_with_form(&[("list", single)], "");
        assert_eq!((imported.plan.vm_count(), codes(&imported)), (1, vec![]));
    }
}

#[test]
fn a_row_with_a_host_and_a_power_state_is_one_machine() {
    for (row, is_ambiguous) in [
        ("lab01-04,1,4,h1,Running", false),
        ("web1/2,1,4,h1,Off", false),
        ("lab01-04,1,4,h1,", true),
        ("lab01-04,1,4,,Running", true),
        ("10x Desktop,1,4,h1,Running", true),
    ] {
        let table = format!(
            "Host,Cores,Memory (GiB)\nh1,8,64\nh2,8,64\n\nVM,vCPUs,Memory (GiB),Host,Power state\n{row}\n"
        );
        let imported = open_with_form(&[("list", &table)], "");
        let is_unread =
            note_results(&imported.plan, CheckKind::Inventory).contains(&NoteResult::Unread);
        assert_eq!((imported.plan.vm_count(), is_unread), (1, is_ambiguous), "{row}");
    }
}

#[test]
fn a_unit_may_be_one_letter() {
    let table = "Name,ProcessorCount,MemoryAssigned(M),MemoryDemand(M)\nshop,2,8192,3072\n";
    let vm = &open_with_form(&[("list", table)], "").plan.vms[0];
    assert_eq!(vm.memory.assigned().to_string(), "8 GiB");
    // Hyper-V migrates the assigned memory, whatever the demand.
    assert_eq!(vm.memory_in_use, None);
    let imported = open_with_form(&[("list", "VM,vCPUs,RAM [G]\nbig,8,768\n")], "");
    assert_eq!(imported.plan.vms[0].memory.assigned().to_string(), "768 GiB");
}

#[test]
fn reports_json_comment_with_its_line() {
    let row = r#"{"vm":"a//b","memory_gib":4}"#;
    for (text, line, comment) in [
        (format!("// exported today\n[{row}]"), 1, "// exported today"),
        (format!("\u{feff}[\r\n{row} /* test */\r\n]"), 2, "/* test */"),
        (format!("{{\"vms\":[\r{row}\r# end\r]}}"), 3, "# end"),
    ] {
        let cause = detect_and_open_text(&text, None).unwrap_err().cause;
        assert!(cause.starts_with(&format!("Line {line} ")) && cause.contains(comment), "{cause}");
    }
}
