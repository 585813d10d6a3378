//! The sidebar, which is a bottom bar on phones, and the heading and tabs of the open view.

use headroom_model::model::Plan;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use super::deferred::Loading;
use crate::browser::address;
use crate::browser::dom::on_arrow_key;
use crate::kit::WorkerError;
use crate::kit::{Icon, roving_tabindex, sends};
use crate::page::{Opened, Page};
use crate::routes::{self, CALCULATOR, Route, Section};
use crate::shared::Shared;
use crate::state::sizing::is_only_sizing;
use crate::state::{Action, Model, Origin, STARTER_LINK};
use crate::views::{are_whole_plan, overview, problems, proposal_banner, verdict};

/// The name, the subtitle and the icon of a link in the sidebar.
type SidebarEntry = (&'static str, &'static str, Icon);

/// The sidebar. It has the same sections whether or not a cluster is open.
pub fn sidebar(page: Page<'_>) -> Html {
    let model = page.model;
    let cluster = match other_cluster(model) {
        _ if shows_open_plan(model) => super::top_bar::cluster_name(model),
        Some((_, plan)) => plan.name.clone(),
        None => "Example".to_owned(),
    };
    html! {
        <aside class="side" aria-label="Headroom">
            <p class="brand">
                <svg width="24" height="24" viewBox="0 0 24 24" aria-hidden="true">
                    <rect width="24" height="24" rx="6" /><path d="M6 6.5h12M7.5 18v-5M12 18v-7M16.5 18v-4" />
                </svg>
                { "Headroom" }
            </p>
            <nav aria-label="Sections">
                if model.clusters.is_some() {
                    <div class="fleet-entry">{ link(page, Section::Fleet) }</div>
                }
                <p class="group">{ cluster }</p>
                { for Section::CLUSTER_SECTIONS.map(|section| link(page, section)) }
            </nav>
            <button type="button" id="help" aria-haspopup="dialog" onclick={sends(page.open, Opened::Help)}>
                { Icon::Help.html() }{ "Help " }<small>{ concat!("Version ", env!("CARGO_PKG_VERSION")) }</small>
            </button>
            <p class="foot">{ Icon::Lock.html() }<small>{ "Runs in your browser." }<br />{ "Nothing is uploaded." }</small></p>
        </aside>
    }
}

/// Whether a plan holds nothing but the options of a sizing, and the VMs that were typed there.
fn is_bare_sizing(plan: &Plan) -> bool {
    is_only_sizing(plan) && are_whole_plan(plan)
}

/// Whether the sections lead to the open plan. A sizing that was started without a cluster does not
/// take the place of the one that they showed before.
fn shows_open_plan(model: &Model) -> bool {
    let is_beside =
        matches!(model.route().section, Section::Sizing | Section::Report | Section::Start);
    model.has_cluster() && !(is_beside && !model.is_shared() && is_bare_sizing(model.plan()))
}

/// The ID and the plan of the cluster that the sections show instead of the open plan, unless that
/// is the example.
fn other_cluster(model: &Model) -> Option<(String, Shared<Plan>)> {
    if !model.has_cluster() {
        return model.clusters.as_ref()?.at_highest_risk();
    }
    model.own_clusters().into_iter().find(|(_, plan)| !is_bare_sizing(plan))
}

/// The URL fragment that opens a view on another plan than the open one, if it needs that.
///
/// Without an open cluster, views show the first one of the fleet, or else the example of the
/// first screen. That screen is the example's overview.
fn fragment_with_cluster(model: &Model, key: &str) -> Option<String> {
    let (is_overview, is_starter) = (key == "overview", model.document().is_starter());
    if key == "size" && (is_starter || !model.has_cluster() && model.clusters.is_none()) {
        let mut own = model.documents().filter(|document| document.origin == Origin::Own);
        let sizing = own.find(|document| is_bare_sizing(document.plan()))?;
        return Some(format!("id={}&/size", sizing.id));
    }
    if shows_open_plan(model) {
        return (is_overview && is_starter).then(|| "/new".to_owned());
    }
    routes::find(key).filter(|route| route.needs_cluster)?;
    Some(match other_cluster(model) {
        Some((id, _)) => format!("id={id}&/{key}"),
        None if is_overview => "/new".to_owned(),
        None => format!("{STARTER_LINK}&/{key}"),
    })
}

/// Opens a view as its link in the sidebar does.
pub fn open_view(model: &Model, key: &str, dispatch: &Callback<Action>) {
    match fragment_with_cluster(model, key) {
        Some(fragment) => address::navigate(&fragment),
        None => dispatch.emit(Action::Navigate(address::view_state().with_view(key))),
    }
}

fn section_entry(section: Section) -> SidebarEntry {
    let (subtitle, icon) = match section {
        Section::Start => ("", Icon::Home),
        Section::Fleet => ("", Icon::Clusters),
        Section::Overview => ("", Icon::Gauge),
        Section::Failover => ("Can I lose a host?", Icon::Shield),
        Section::Migration => ("How long is a VM down?", Icon::Migrate),
        Section::Placement => ("Where should VMs run?", Icon::Layers),
        Section::Inventory => ("Hosts, VMs and settings", Icon::Servers),
        Section::Sizing => ("How many hosts to buy?", Icon::Add),
        Section::Update => ("", Icon::Copy),
        Section::Preview => ("", Icon::Copy),
        Section::Report => ("", Icon::Report),
    };
    (section.title(), subtitle, icon)
}

fn link(page: Page<'_>, section: Section) -> Html {
    let (model, (name, subtitle, icon)) = (page.model, section_entry(section));
    let key = section.routes().next().map_or("", |route| route.key);
    let is_current = match model.route().section {
        _ if model.is_unknown_address() => false,
        Section::Start => {
            section == Section::Overview && !shows_open_plan(model) && model.clusters.is_none()
        }
        current => current == section,
    };
    let (href, onclick) = match fragment_with_cluster(model, key) {
        // Following the address would clear the form.
        Some(fragment) if is_current && model.route().section == Section::Start => {
            (format!("#{fragment}"), Some(page.on_link("new")))
        }
        Some(fragment) => (format!("#{fragment}"), None),
        None => (page.href(key), Some(page.on_link(key))),
    };
    html! {
        <a {href} aria-current={is_current.then_some("page")} {onclick}>
            { icon.html() }
            <span><span>{ name }</span>if !subtitle.is_empty() { <small>{ subtitle }</small> }</span>
        </a>
    }
}

/// The tabs of the current section. They form one tab stop, and arrow keys move between them.
fn tabs(page: Page<'_>, current: &Route) -> Html {
    if current.section.routes().count() < 2 {
        return Html::default();
    }
    let has_notes = page.model.plan().is_imported()
        || page.model.import_warnings().is_some_and(|warnings| !warnings.is_empty());
    let has_content =
        |route: &&Route| route.key != "plan/notes" || has_notes || route.key == current.key;
    let tab = |route: &Route| {
        let (key, name, is_current) = (route.key, route.title, route.key == current.key);
        html! {
            <a href={page.href(key)} aria-current={is_current.then_some("page")} tabindex={roving_tabindex(is_current || current.key == CALCULATOR)}
                onclick={page.on_link(key)}>{ name }</a>
        }
    };
    html! {
        <nav class="tabs" aria-label="Tabs" data-arrows="true" onkeydown={|event: KeyboardEvent| on_arrow_key(&event)}>
            { for current.section.routes().filter(has_content).map(tab) }
        </nav>
    }
}

fn heading(page: Page<'_>, current: &'static Route) -> Html {
    let Some((title, subtitle)) = current.heading else {
        return Html::default();
    };
    let has_tabs =
        page.model.has_cluster() && ![Section::Start, Section::Update].contains(&current.section);
    html! {
        <div class="view-heading">
            <h1>{ title }</h1>
            <p class="soft">{ subtitle }</p>
            if has_tabs {
                { tabs(page, current) }
            }
        </div>
    }
}

/// The open view under its heading.
pub fn view(page: Page<'_>, deferred: Loading) -> Html {
    if page.model.is_unknown_address() {
        return super::notices::missing_plan(page);
    }
    let route = page.model.route();
    let problems_if = |is_shown: bool| is_shown.then(|| problems(page, route.key));
    // Problems follow a form, so that nothing moves while the user types. The overview places its own.
    let is_form = route.section == Section::Inventory;
    let reports_sizing = route.section == Section::Report && is_only_sizing(page.model.plan());
    let has_problems = route.needs_cluster && route.section != Section::Overview && !reports_sizing;
    let uses_outdated_plan =
        matches!(route.section, Section::Sizing | Section::Fleet) && page.model.has_form_errors();
    let age = (has_problems && page.model.has_form_errors()).then_some("stale");
    let class = classes!("view", format!("is-{}", route.key.replace('/', "-")), age);
    let fixes = match deferred {
        Loading::Ready(ui) => ui.fixes,
        Loading::Pending => {
            |_: Page<'_>, _: &_| html! { <p class="state soft is-awaited">{ "Calculating…" }</p> }
        }
        Loading::Failed => |_: Page<'_>, _: &_| Html::default(),
    };
    let content = match deferred {
        _ if route.is_first_screen() => Some(overview(page, fixes)),
        Loading::Ready(ui) => Some((ui.view)(route, page)),
        Loading::Pending | Loading::Failed => None,
    };
    html! {
        <>
            { crate::views::print_header(page) }
            <div>{ super::notices::address_warning(page) }</div>
            <div class="proposal-slot">{ proposal_banner(page) }</div>
            <div>{ heading(page, route) }</div>
            <div>if has_problems || uses_outdated_plan { { verdict::outdated_banner(page) } }</div>
            <div>if page.model.has_worker_failed() || matches!(deferred, Loading::Failed) { <p class="card view-error"><WorkerError /></p> }</div>
            <div>
                if let Some(content) = content {
                    <div key={route.screen()} {class} id="view">
                        { problems_if(has_problems && !is_form).unwrap_or_default() }
                        { content }
                        { problems_if(is_form).unwrap_or_default() }
                    </div>
                } else if matches!(deferred, Loading::Pending) {
                    <p class="state soft loading-view" role="status">{ "Calculating…" }</p>
                }
            </div>
        </>
    }
}
