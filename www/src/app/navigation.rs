//! The sidebar, which is a bottom bar on phones, and the heading and tabs of the open view.

use web_sys::KeyboardEvent;
use yew::prelude::*;

use crate::browser::page::follow_arrows;
use crate::kit::{Icon, stop};
use crate::page::Page;
use crate::views::routes::{Entry, Route, Section};
use crate::views::{problems, proposal_banner};

/// The entries of a first visit, by the key of their view.
const TASKS: [(&str, Entry); 4] = [
    ("start", ("Start", "", Icon::Home)),
    ("new", ("Check", "Can I lose a host?", Icon::Shield)),
    (
        "calculator",
        ("Migration", "How long is a VM down?", Icon::Migrate),
    ),
    ("size", ("Sizing", "How many hosts to buy?", Icon::Servers)),
];

/// The sidebar.
pub fn sidebar(page: Page<'_>) -> Html {
    let current = page.model.route();
    let of_section = |section: Section| {
        let key = section.routes().next().map_or("", |route| route.key);
        link(page, key, current.section == section, section.entry())
    };
    let task = |(key, entry)| link(page, key, current.key == key, entry);
    let has_cluster = page.model.has_cluster();
    html! {
        <aside class="side" aria-label="Headroom">
            <p class="brand">
                <svg width="24" height="24" viewBox="0 0 24 24" aria-hidden="true">
                    <rect width="24" height="24" rx="6" /><path d="M6 6.5h12M7.5 18v-5M12 18v-7M16.5 18v-4" />
                </svg>
                { "Headroom" }
            </p>
            <nav aria-label="Sections">
                if page.model.clusters.is_some() {
                    <div class="fleet-entry">{ of_section(Section::Fleet) }</div>
                }
                if has_cluster {
                    <p class="group">{ super::top::cluster_name(page.model) }</p>
                    { for Section::OF_CLUSTER.map(of_section) }
                } else {
                    { for TASKS.map(task) }
                }
            </nav>
            <p class="foot">{ Icon::Lock.html() }<small>{ "Runs in your browser." }<br />{ "Nothing is uploaded." }</small></p>
        </aside>
    }
}

fn link(page: Page<'_>, key: &'static str, is_current: bool, entry: Entry) -> Html {
    let (name, question, icon) = entry;
    html! {
        <a href={page.href(key)} aria-current={is_current.then_some("page")} onclick={page.on_link(key)}>
            { icon.html() }
            <span><span>{ name }</span>if !question.is_empty() { <small>{ question }</small> }</span>
        </a>
    }
}

/// A row of links that is one stop of the Tab key. Arrow keys move within it.
fn tabs(page: Page<'_>, current: &Route) -> Html {
    if current.section.routes().count() < 2 {
        return Html::default();
    }
    let tab = |route: &Route| {
        let (key, name, is_current) = (route.key, route.title, route.key == current.key);
        html! {
            <a href={page.href(key)} aria-current={is_current.then_some("page")} tabindex={stop(is_current)}
                onclick={page.on_link(key)}>{ name }</a>
        }
    };
    html! {
        <nav class="tabs" aria-label="Tabs" data-arrows="true" onkeydown={|event: KeyboardEvent| follow_arrows(&event)}>
            { for current.section.routes().map(tab) }
        </nav>
    }
}

fn heading(page: Page<'_>, current: &'static Route) -> Html {
    let Some((title, line)) = current.heading else {
        return Html::default();
    };
    let has_tabs = page.model.has_cluster() && current.section != Section::Start;
    html! {
        <div class="view-heading">
            <h1>{ title }</h1>
            <p class="soft">{ line }</p>
            if has_tabs {
                { tabs(page, current) }
            }
        </div>
    }
}

/// The open view under its heading.
pub fn view(page: Page<'_>) -> Html {
    let route = page.model.route();
    let class = classes!("view", format!("is-{}", route.key.replace('/', "-")));
    let listed = |is_shown: bool| is_shown.then(|| problems(page, route.key));
    // Problems follow a form, so that nothing moves while the user types. The overview places its own.
    let is_form = route.section == Section::Inventory;
    let has_problems = route.needs_cluster && route.section != Section::Overview;
    html! {
        <>
            { crate::views::print_header(page) }
            <div>{ super::notices::address_warning(page) }</div>
            <div class="proposal-slot">{ proposal_banner(page) }</div>
            <div>{ heading(page, route) }</div>
            <div><div key={route.key} {class} id="view">
                { listed(has_problems && !is_form).unwrap_or_default() }
                { crate::views::draw(route, page) }
                { listed(is_form).unwrap_or_default() }
            </div></div>
        </>
    }
}
