//! Tests of the labels and sentences in views and dialogs.

use super::*;

#[test]
fn prerendered_view_has_the_form_and_a_labeled_example() {
    let html = first_view::html();
    for task in [
        "Check my cluster",
        "Migration link",
        "This is an example",
        "hosts can fail",
        "Fail host01",
        "#example&",
    ] {
        assert!(html.contains(task), "{task}: {html}");
    }
    for view in ["down", "migration", "placement", "plan"] {
        assert!(html.contains(&format!("href=\"#example&amp;/{view}\"")), "{view}: {html}");
    }
    assert!(!html.contains("Calculating") && !html.contains("Host size 2"), "{html}");
}

#[test]
fn the_address_of_a_missing_plan_shows_only_its_notice() {
    use crate::state::Visit;
    use crate::state::place::Place;
    let html = render::<App>(|| {
        let place = Place { plan: Some("0123456789".into()), fleet: None };
        let start = StartupInputs {
            starter: Some(Rc::new(run_sync(Assess, &crate::views::starter_plan()))),
            actions: vec![Action::Visit(Box::new(Visit { place, ..Visit::default() }))],
            ..StartupInputs::for_example(Rc::default())
        };
        AppProps { start: Rc::new(start) }
    });
    assert!(html.contains("is not available in this browser"), "{html}");
    assert!(!html.contains("verdict") && !html.contains("quick-form"), "{html}");
}

#[test]
fn views_without_results_prompt_for_hosts_and_vms() {
    let empty = Plan::empty("Empty", PlatformId::Proxmox);
    for view in ["hosts", "failures", "placement", "growth", "short", "present"] {
        let html = render_view(&empty, view);
        assert!(html.contains("Enter hosts and VMs"), "{view}: {html}");
    }
}

#[test]
fn summary_reports_state_a_finding_only_once() {
    let mut plan = all_vms_on_one_host();
    plan.vms[0].count = 14;
    let message = "By configured memory, node1 is over capacity";
    for view in ["short", "present"] {
        let html = render_view(&plan, view);
        let main = html.split("<main").nth(1).expect("a view");
        // Match only element text, because the chart's accessible name repeats the message.
        assert_eq!(main.matches(&format!(">{message}")).count(), 1, "{view}: {main}");
        assert!(!main.contains("see Placement"), "{view}: {main}");
    }
}

#[test]
fn every_dialog_states_its_purpose_and_can_be_closed() {
    let dialogs = [
        (Opened::Share, "The link includes all names"),
        (Opened::Exports, "Copy: Report, Markdown"),
        (Opened::Versions, "Save all plans as one file"),
        (Opened::Settings, "Empty fields use the default"),
        (Opened::Examples, "Three nodes with Ceph"),
        (Opened::Help, "<kbd>"),
        (Opened::Help, env!("CARGO_PKG_VERSION")),
    ];
    for (opened, expected) in dialogs {
        let html = render::<TestDialog>(move || TestDialogProps { opened });
        assert!(html.contains(expected), "{opened:?}: {html}");
        let can_be_closed = ["Close", "Cancel"].iter().any(|label| html.contains(label));
        assert!(can_be_closed, "{opened:?}: {html}");
    }
}

#[test]
fn views_name_their_subject() {
    check_view("overview", "live migration of a 24\u{a0}GiB VM");
    check_view("year", "Host cluster or guest cluster?");
    check_view("failures", "Failures tolerated");
    check_view("checks", "Any 1 of 12 hosts can fail");
    check_view("placement", "Where should each VM run?");
    check_view("compare", "Update your plan");
    check_view("short", "Assumptions");
}

#[test]
fn answers_explain_their_charts() {
    let plan = example::plan();
    let html = render_topic(&plan, "rules");
    assert!(html.contains("dangerous if it accepts failures that the cluster does not"), "{html}");
}
