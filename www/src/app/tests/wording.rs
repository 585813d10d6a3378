//! Tests of the labels and sentences in views and dialogs.

use super::*;

#[test]
fn the_first_view_is_drawn_without_a_browser() {
    let page = first_view();
    for task in [
        "Check my cluster",
        "Estimate migration downtime",
        "Size a new cluster",
    ] {
        assert!(page.contains(task), "{task}: {page}");
    }
    assert!(!page.contains("class=\"verdict"), "{page}");
}

#[test]
fn a_view_without_answers_says_what_to_do() {
    let empty = Plan::empty("Empty", PlatformId::Proxmox);
    for view in [
        "hosts",
        "failures",
        "placement",
        "growth",
        "short",
        "present",
    ] {
        let page = view_of(&empty, view);
        assert!(page.contains("Enter hosts and VMs"), "{view}: {page}");
    }
}

#[test]
fn a_report_for_a_decision_says_nothing_twice() {
    let mut plan = on_one_host();
    plan.vms[0].count = 14;
    let said = "node1 is over capacity";
    for view in ["short", "present"] {
        let page = view_of(&plan, view);
        let main = page.split("<main").nth(1).expect("a view");
        // What the chart says is its name as well.
        assert_eq!(
            main.matches(&format!(">{said}")).count(),
            1,
            "{view}: {main}"
        );
        assert!(!main.contains("see Placement"), "{view}: {main}");
    }
}

#[test]
fn every_dialog_says_what_it_is_for_and_can_be_left() {
    let dialogs = [
        (Opened::Share, "The whole plan, with names"),
        (Opened::Exports, "Copy: Report, Markdown"),
        (Opened::Versions, "Save all plans as one file"),
        (Opened::Settings, "Empty fields use the default"),
        (Opened::Examples, "Three nodes with Ceph"),
        (Opened::Keys, "<kbd>"),
    ];
    for (opened, expect) in dialogs {
        let page = drawn::<Above>(move || OpenedProps { opened });
        assert!(page.contains(expect), "{opened:?}: {page}");
        let can_be_left = ["Close", "Cancel"].iter().any(|word| page.contains(word));
        assert!(can_be_left, "{opened:?}: {page}");
    }
}

#[test]
fn views_name_their_subject() {
    check_view("overview", "of N+1 memory is in use");
    check_view("failures", "in 3 of 66 scenarios");
    check_view("checks", "If hv10 and hv11 fail");
    check_view("placement", "Adopt this placement");
    check_view("compare", "Compare");
    check_view("short", "Assumptions");
}

#[test]
fn answers_explain_their_charts() {
    let plan = example::plan();
    for (about, expect) in [
        ("times", "The longest downtime of a VM is"),
        (
            "rules",
            "dangerous if it accepts one that the cluster does not",
        ),
        ("curves", "Chart data"),
    ] {
        let page = topic(&plan, about);
        assert!(page.contains(expect), "{about}: {page}");
    }
}
