//! Renders every view and dialog without a browser.

use std::rc::Rc;

use headroom::assess::assess;
use headroom::model::{HostGroup, Plan, PlatformId, VmGroup};
use headroom::report::blocks::{Block, Table, TextSection};
use headroom::settings::Effort;
use headroom::units::Memory;
use yew::prelude::*;

use super::{App, AppProps, first_view};
use crate::ask::assess::Assess;
use crate::ask::{at_once, topics};
use crate::dialogs::dialog;
use crate::kit::how::About;
use crate::kit::table::{Applied, Applies, Paper};
use crate::kit::{Answer, Shared, answer, shared};
use crate::page::Opened;
use crate::page::Page;
use crate::state::{self, Action, Look, Start, example};

mod wording;

fn drawn<C: BaseComponent>(props: impl FnOnce() -> C::Properties + Send + 'static) -> String {
    let page = yew::ServerRenderer::<C>::with_props(props);
    futures::executor::block_on(page.hydratable(false).render())
}

fn start(view: &str) -> Start {
    let report = at_once(Assess, &example::plan());
    let look = Look {
        view: view.to_owned(),
        ..Look::default()
    };
    Start {
        look,
        ..Start::of_example(Rc::new(report))
    }
}

#[test]
fn every_view_has_what_it_is_about() {
    let views = [
        ("plan", "id=\"host-0-hosts---memoryMib\""),
        ("plan/vms", "id=\"vm-0-vms---memoryMib\""),
        ("hosts", "data-host=\"12\""),
        ("migration", "id=\"vm-times\""),
        ("maintenance", "id=\"night\""),
        ("outage", "Calculating…"),
        ("down", "Hosts that are down"),
        ("add", "VMs to add"),
        ("growth", "id=\"frontier\""),
        ("rules", "<h2>Vendor rules</h2><p"),
        ("calibrate", "id=\"migration-log\""),
        ("report", "class=\"part\""),
    ];
    for (view, expect) in views {
        check_view(view, expect);
    }
}

/// Asserts that a view of the example is selected and contains `expect`.
#[track_caller]
fn check_view(view: &'static str, expect: &str) {
    let page = drawn::<App>(move || AppProps {
        start: Rc::new(start(view)),
    });
    assert!(page.contains(expect), "{view}: {page}");
    let route = crate::views::routes::find(view).expect("a route");
    let selected = format!("is-{}\"", route.key.replace('/', "-"));
    assert!(page.contains(&selected), "{view}: {page}");
}

/// A view of a plan that is not the example.
fn view_of(plan: &Plan, view: &str) -> String {
    let (plan, view) = (plan.clone(), view.to_owned());
    drawn::<App>(move || AppProps {
        start: Rc::new(Start {
            report: Rc::new(at_once(Assess, &plan)),
            plan: Rc::new(plan),
            ..start(&view)
        }),
    })
}

#[derive(Properties, PartialEq)]
struct OpenedProps {
    opened: Opened,
}

/// A dialog above the example.
#[component]
fn Above(props: &OpenedProps) -> Html {
    let model = use_memo((), |()| state::start(&start("")));
    let page = Page {
        model: &model,
        dispatch: &Callback::noop(),
        open: &Callback::noop(),
    };
    dialog(props.opened, page, Callback::noop())
}

#[derive(Properties, PartialEq)]
struct AnswerProps {
    shown: shared::Shared<Answer>,
}

#[component]
fn Answered(props: &AnswerProps) -> Html {
    answer(&props.shown)
}

/// The answer about a topic.
fn answered(plan: &Plan, topic: &str) -> TextSection {
    at_once(topics::Topic(topic.to_owned()), plan)
        .unwrap_or_else(|| panic!("nothing about {topic}"))
}

/// What a browser gets of the answer about a topic.
fn topic(plan: &Plan, topic: &str) -> String {
    let text = answered(plan, topic);
    drawn::<Answered>(move || AnswerProps {
        shown: Shared::new(Answer::from(text)),
    })
}

#[test]
fn answers_have_a_picture_with_its_table() {
    let plan = example::plan();
    for about in ["times", "rules", "curves", "year"] {
        let page = topic(&plan, about);
        assert!(
            about != "year" || page.contains("<table"),
            "{about}: {page}"
        );
        assert!(
            page.contains("<figure>") && page.contains("<svg"),
            "{about}: {page}"
        );
        // Each chart is one stop of the Tab key, with one place for what its marks say.
        let charts = page.matches("<figure>").count();
        for part in ["role=\"application\"", "class=\"readout"] {
            assert_eq!(
                page.matches(part).count(),
                charts,
                "{about}, {part}: {page}"
            );
        }
    }
}

/// An answer whose rows can be applied.
#[component]
fn Offered(props: &AnswerProps) -> Html {
    html! {
        <ContextProvider<About> context={About(Rc::new(example::plan()))}>
            <ContextProvider<Applies> context={Applies(Callback::noop())}>
                { answer(&props.shown) }
            </ContextProvider<Applies>>
        </ContextProvider<About>>
    }
}

#[test]
fn what_can_be_done_has_a_button_where_it_can_be_applied() {
    let mut plan = example::plan();
    plan.policy.tolerate = Some(3);
    let text = at_once(topics::Topic("next".to_owned()), &plan).expect("a list");
    let props = |text: TextSection| AnswerProps {
        shown: Shared::new(Answer::from(text)),
    };
    let buttons = |page: String| page.matches("aria-label=\"Preview: ").count();
    let again = text.clone();
    assert_eq!(buttons(drawn::<Answered>(move || props(again))), 0);
    assert!(buttons(drawn::<Offered>(move || props(text))) > 0);
}

/// Eleven VMs of 5 GiB on the first of five hosts of 64 GiB: too many for an even load, and few enough for hosts to
/// be off.
fn on_one_host() -> Plan {
    let mut plan = Plan::empty("Branch office", PlatformId::Proxmox);
    plan.hosts = vec![HostGroup {
        count: 5,
        ..HostGroup::new("node1", Memory::from_gib(64), 16)
    }];
    plan.vms = vec![VmGroup {
        count: 11,
        current_hosts: vec!["node1".to_owned()],
        ..VmGroup::new("vm1", Memory::from_gib(5), 1)
    }];
    plan
}

#[test]
fn each_row_that_is_applied_keeps_its_promise() {
    let mut demanding = on_one_host();
    demanding.policy.tolerate = Some(4);
    for (about, plan) in [
        ("next", demanding),
        ("moves", on_one_host()),
        ("start", on_one_host()),
        ("balance", on_one_host()),
        ("off", on_one_host()),
    ] {
        let model = Rc::new(state::start(&Start {
            plan: Rc::new(plan.clone()),
            ..Start::of_example(Rc::default())
        }));
        let text = answered(&plan, about);
        let tables = text.blocks.iter().filter_map(|block| match block {
            Block::Table(table) => Some(table),
            _ => None,
        });
        let rows = tables.flat_map(|table| &table.rows);
        let rows: Vec<_> = rows.filter(|row| row.changed.is_some()).collect();
        assert!(!rows.is_empty(), "{about}: {text:?}");
        for row in rows {
            let after = row.changed.clone().expect("a plan");
            let done = Action::Apply(Applied {
                before: model.plan().clone(),
                after: Rc::new(*after),
            });
            let applied = model.clone().reduce(done);
            let proposed = &applied.proposal().expect("a proposal").plan;
            let effort = Effort::THOROUGH.to_decide(proposed);
            let answers = assess(proposed, effort).answers.expect("no errors");
            let promised = row.texts().join(" | ").to_lowercase();
            let summary = answers.summary();
            let verdict = format!("{}: {}", summary.label, summary.headline).to_lowercase();
            let most = answers.tolerated().expect("a result");
            // A row states the verdict after the change, or the number of tolerated failures.
            let ways = [
                verdict,
                format!("any {most} "),
                format!("quorum tolerates {most} "),
            ];
            assert!(
                ways.iter().any(|survived| promised.contains(survived)),
                "{about}: {promised}, not {most}"
            );
        }
    }
}

#[derive(Properties, PartialEq)]
struct OnPaperProps {
    shown: Shared<Answer>,
    paper: Paper,
}

/// An answer in a view for paper.
#[component]
fn OnPaper(props: &OnPaperProps) -> Html {
    html! { <ContextProvider<Paper> context={props.paper}>{ answer(&props.shown) }</ContextProvider<Paper>> }
}

#[test]
fn a_view_for_paper_has_all_rows_as_soon_as_it_is_printed() {
    let rows = |paper: Paper| {
        let page = drawn::<OnPaper>(move || {
            let vms = (0..400).map(|at| vec![format!("vm{at}")]);
            let table = Block::Table(Table::new("All", ["VM"], vms));
            let text = TextSection {
                headline: String::new(),
                blocks: vec![table],
            };
            OnPaperProps {
                shown: Shared::new(Answer::from(text)),
                paper,
            }
        });
        (
            page.matches("<th scope=\"row\"").count(),
            page.contains("8 of 400"),
        )
    };
    assert_eq!(rows(Paper::Preview), (8, true));
    assert_eq!(rows(Paper::Printed), (400, false));
}

#[test]
fn the_whole_report_has_few_rows_until_it_is_printed() {
    let mut plan = Plan::empty("Large", PlatformId::Proxmox);
    plan.hosts = vec![HostGroup {
        count: 64,
        ..HostGroup::new("host1", Memory::from_gib(96), 32)
    }];
    let vm = |at: u64| VmGroup::new(&format!("vm{at}"), Memory::from_gib(2 + at % 9), 2);
    plan.vms = (0..60).map(vm).collect();
    let rows = |about: &str| {
        let text = answered(&plan, about);
        let page = drawn::<OnPaper>(move || OnPaperProps {
            shown: Shared::new(Answer::from(text)),
            paper: Paper::Preview,
        });
        page.matches("<tr").count() + page.matches("class=\"lane").count()
    };
    let all = [
        "times",
        "curves",
        "night",
        "outage",
        "year",
        "worth",
        "frontier",
        "rules",
        "readiness",
    ];
    let all: usize = all.into_iter().map(rows).sum();
    // With the map of the hosts and what stands in other views there are 600 at most.
    assert!((100..400).contains(&all), "{all} rows");
}
