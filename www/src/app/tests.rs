//! Renders every view and dialog without a browser.

use std::rc::Rc;

use headroom_assess::assess::assess;
use headroom_model::model::{HostGroup, Plan, PlatformId, VmGroup};
use headroom_model::settings::Effort;
use headroom_model::units::Memory;
use headroom_text::report::blocks::{Block, Table, TextSection};
use test_support::full::assess_fully;
use yew::prelude::*;

use super::{App, AppProps};
use crate::dialogs::dialog;
use crate::example;
use crate::kit::table::{PreviewHandler, PrintMode};
use crate::kit::{Answer, answer};
use crate::page::{Opened, Page};
use crate::requests::assess::Assess;
use crate::requests::{run_sync, topics};
use crate::shared;
use crate::shared::{Shared, ShownPlan};
use crate::state::{self, Action, ProposedChange, StartupInputs, ViewState};

mod first_view;
mod wording;

fn render<C: BaseComponent>(props: impl FnOnce() -> C::Properties + Send + 'static) -> String {
    let renderer = yew::ServerRenderer::<C>::with_props(props);
    futures::executor::block_on(renderer.hydratable(false).render())
}

fn example_start(view: &str) -> StartupInputs {
    let report = run_sync(Assess, &example::plan());
    let view_state = ViewState { view: view.to_owned(), ..ViewState::default() };
    StartupInputs { view_state, ..StartupInputs::for_example(Rc::new(report)) }
}

#[test]
fn every_view_renders_its_main_content() {
    let views = [
        ("plan", "id=\"host-0-hosts---memoryMib\""),
        ("plan/vms", "id=\"vm-0-vms---memoryMib\""),
        ("hosts", "Hosts that are down"),
        ("migration", "id=\"vm-times\""),
        ("maintenance", "id=\"night\""),
        ("outage", "Calculating…"),
        ("down", "Hosts that are down"),
        ("add", "VMs to add"),
        ("growth", "id=\"forecast\""),
        ("rules", "<h2>Vendor rules</h2>"),
        ("calibrate", "id=\"migration-log\""),
        ("report", "class=\"part\""),
    ];
    for (view, expected) in views {
        check_view(view, expected);
    }
}

/// Asserts that a view of the example is selected and contains `expect`.
#[track_caller]
fn check_view(view: &'static str, expected: &str) {
    let html = render::<App>(move || AppProps { start: Rc::new(example_start(view)) });
    assert!(html.contains(expected), "{view}: {html}");
    let route = crate::routes::find(view).expect("a route");
    let selected = format!("is-{}\"", route.key.replace('/', "-"));
    assert!(html.contains(&selected), "{view}: {html}");
}

/// Renders a view of `plan` to HTML.
fn render_view(plan: &Plan, view: &str) -> String {
    let (plan, view) = (plan.clone(), view.to_owned());
    render::<App>(move || AppProps {
        start: Rc::new(StartupInputs {
            report: Rc::new(run_sync(Assess, &plan)),
            plan: Rc::new(plan),
            ..example_start(&view)
        }),
    })
}

#[derive(Properties, PartialEq)]
struct TestDialogProps {
    opened: Opened,
}

/// A dialog for the example plan.
#[component]
fn TestDialog(props: &TestDialogProps) -> Html {
    let model = use_memo((), |()| state::start(&example_start("")));
    let page = Page { model: &model, dispatch: &Callback::noop(), open: &Callback::noop() };
    dialog(props.opened, page, Callback::noop())
}

#[derive(Properties, PartialEq)]
struct AnswerProps {
    answer: shared::Shared<Answer>,
}

#[component]
fn TestAnswer(props: &AnswerProps) -> Html {
    answer(&props.answer)
}

/// Calculates the result of a topic.
fn topic_section(plan: &Plan, topic: &str) -> TextSection {
    run_sync(topics::Topic(topic.to_owned()), plan)
        .unwrap_or_else(|| panic!("nothing about {topic}"))
}

/// Renders the result of a topic to HTML.
fn render_topic(plan: &Plan, topic: &str) -> String {
    let text = topic_section(plan, topic);
    render::<TestAnswer>(move || AnswerProps { answer: Shared::new(Answer::from(text)) })
}

#[test]
fn topics_render_accessible_charts() {
    let plan = example::plan();
    for topic in ["pairs", "rules", "year"] {
        let html = render_topic(&plan, topic);
        assert!(topic != "year" || html.contains("<table"), "{topic}: {html}");
        assert!(html.contains("<figure>") && html.contains("<svg"), "{topic}: {html}");
        // Each chart has one tab stop and one readout for the selected mark.
        let charts = html.matches("<figure>").count();
        for attribute in ["role=\"application\"", "class=\"readout"] {
            assert_eq!(html.matches(attribute).count(), charts, "{topic}, {attribute}: {html}");
        }
    }
}

/// An answer whose rows can be applied.
#[component]
fn PreviewableAnswer(props: &AnswerProps) -> Html {
    html! {
        <ContextProvider<ShownPlan> context={ShownPlan(Rc::new(example::plan()))}>
            <ContextProvider<PreviewHandler> context={PreviewHandler(Callback::noop())}>
                { answer(&props.answer) }
            </ContextProvider<PreviewHandler>>
        </ContextProvider<ShownPlan>>
    }
}

#[test]
fn rows_have_preview_buttons_only_with_a_handler() {
    let mut plan = example::plan();
    plan.policy.tolerate = Some(3);
    let text = run_sync(topics::Topic("next".to_owned()), &plan).expect("a list");
    let props = |text: TextSection| AnswerProps { answer: Shared::new(Answer::from(text)) };
    let count_buttons = |html: String| html.matches("aria-label=\"Preview: ").count();
    let text_copy = text.clone();
    assert_eq!(count_buttons(render::<TestAnswer>(move || props(text_copy))), 0);
    assert!(count_buttons(render::<PreviewableAnswer>(move || props(text))) > 0);
}

/// Eleven VMs of 5 GiB on the first of five hosts of 64 GiB. The load is unbalanced, and small
/// enough for some hosts to be powered off.
fn all_vms_on_one_host() -> Plan {
    let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
    plan.hosts = vec![HostGroup { count: 5, ..HostGroup::new("node1", Memory::from_gib(64), 16) }];
    plan.vms = vec![VmGroup {
        count: 11,
        current_hosts: vec!["node1".to_owned()],
        ..VmGroup::new("vm1", Memory::from_gib(5), 1)
    }];
    plan
}

#[test]
fn applying_a_row_gives_the_result_that_it_states() {
    let mut demanding = all_vms_on_one_host();
    demanding.policy.tolerate = Some(4);
    for (topic, plan) in [
        ("next", demanding),
        ("start", all_vms_on_one_host()),
        ("balance", all_vms_on_one_host()),
        ("off", all_vms_on_one_host()),
    ] {
        let model = Rc::new(state::start(&StartupInputs {
            plan: Rc::new(plan.clone()),
            ..StartupInputs::for_example(Rc::default())
        }));
        let text = topic_section(&plan, topic);
        let tables = text.blocks.iter().filter_map(|block| match block {
            Block::Table(table) => Some(table),
            _ => None,
        });
        let rows = tables.flat_map(|table| &table.rows);
        let rows: Vec<_> = rows.filter(|row| row.changed.is_some()).collect();
        assert!(!rows.is_empty(), "{topic}: {text:?}");
        for row in rows {
            let after = row.changed.clone().expect("a plan");
            let action = Action::Preview(ProposedChange {
                before: model.plan().clone(),
                after: Rc::new(*after),
            });
            let applied = model.clone().reduce(action);
            let proposed = &applied.proposal().expect("a proposal").plan;
            let effort = Effort::THOROUGH.to_decide(proposed);
            let assessment = assess(proposed, effort).expect("no errors");
            let row_text = row.texts().join(" | ").to_lowercase();
            let summary = assessment.uncounted_summary();
            let verdict = format!("{}: {}", summary.label, summary.headline).to_lowercase();
            let tolerated = assess_fully(proposed, effort)
                .assessment
                .expect("no errors")
                .tolerated()
                .expect("a result");
            // A row states the verdict after the change, or the number of tolerated failures.
            let phrases =
                [verdict, format!("any {tolerated} "), format!("quorum tolerates {tolerated} ")];
            assert!(
                phrases.iter().any(|phrase| row_text.contains(phrase)),
                "{topic}: {row_text}, not {tolerated}"
            );
        }
    }
}

#[derive(Properties, PartialEq)]
struct PrintableAnswerProps {
    answer: Shared<Answer>,
    print_mode: PrintMode,
}

/// An answer inside a printable view.
#[component]
fn PrintableAnswer(props: &PrintableAnswerProps) -> Html {
    html! { <ContextProvider<PrintMode> context={props.print_mode}>{ answer(&props.answer) }</ContextProvider<PrintMode>> }
}

#[test]
fn printable_view_renders_all_rows_only_when_printing() {
    // Returns the number of rendered rows, and whether the truncation note is shown.
    let rows = |print_mode: PrintMode| {
        let html = render::<PrintableAnswer>(move || {
            let vms = (0..400).map(|index| vec![format!("vm{index}")]);
            let table = Block::Table(Table::new("All", ["VM"], vms));
            let text = TextSection { headline: String::new(), blocks: vec![table] };
            PrintableAnswerProps { answer: Shared::new(Answer::from(text)), print_mode }
        });
        (html.matches("<th scope=\"row\"").count(), html.contains("8 of 400"))
    };
    assert_eq!(rows(PrintMode::Preview), (8, true));
    assert_eq!(rows(PrintMode::Printing), (400, false));
}

#[test]
fn full_report_preview_limits_its_row_count() {
    let mut plan = Plan::empty("Large", PlatformId::Proxmox);
    plan.hosts = vec![HostGroup { count: 64, ..HostGroup::new("host1", Memory::from_gib(96), 32) }];
    let vm = |index: u64| VmGroup::new(&format!("vm{index}"), Memory::from_gib(2 + index % 9), 2);
    plan.vms = (0..60).map(vm).collect();
    let count_rows = |topic: &str| {
        let text = topic_section(&plan, topic);
        let html = render::<PrintableAnswer>(move || PrintableAnswerProps {
            answer: Shared::new(Answer::from(text)),
            print_mode: PrintMode::Preview,
        });
        html.matches("<tr").count() + html.matches("class=\"lane").count()
    };
    let topic_keys = ["night", "outage", "year", "worth", "rules", "readiness"];
    let total: usize = topic_keys.into_iter().map(count_rows).sum();
    // This keeps the total, including the host map and the other views, within 600 rows.
    assert!((100..400).contains(&total), "{total} rows");
}
