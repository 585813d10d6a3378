//! Calibrates migration settings from pasted logs, and compares the measured and assumed values.

use std::rc::Rc;

use headroom::model::platform::MoveTool;
use headroom::report::migration::find_out;
use headroom::settings::priors::Unsure;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::{Page, results};
use crate::ask::learn::Learn;
use crate::browser::page::focus_soon;
use crate::kit::answer::blocks;
use crate::kit::how::About;
use crate::kit::{Card, Icon, facts, note, use_request};
use crate::state::{Action, Edit};

/// The logs that each platform provides.
const LOGS: [(&str, &str); 5] = [
    ("Hyper-V", "Events 20413, 20415 and 20417"),
    ("vCenter", "Migration events or tasks"),
    ("Proxmox VE", "The migration task log"),
    ("libvirt", "virsh domjobinfo VM --completed"),
    ("OpenStack", "The nova-compute log"),
];

/// Shows the log's input, and moves the focus to it.
pub fn open(page: Page<'_>) -> Callback<MouseEvent> {
    page.go("calibrate")
        .reform(|_| focus_soon("migration-log".to_owned()))
}

/// The log's input beside the supported logs.
pub fn calibrate(page: Page<'_>) -> Html {
    let results = page.link("migration", html! { "See the new times" });
    html! {
        <div class="split">
            <Calibration dispatch={page.dispatch.clone()} {results} />
            { sources(page.model.plan().platform_facts().move_tool, page.go("migration")) }
        </div>
    }
}

fn sources(tool: MoveTool, onclick: Callback<MouseEvent>) -> Html {
    let actions = html! { <button type="button" aria-label="Close calibration" {onclick}>{ "Close" }</button> };
    html! {
        <Card title="Supported logs" class="calibrate-sources" {actions}>
            { facts(LOGS.map(|(platform, log)| (platform.to_owned(), log.to_owned()))) }
            if let Some(command) = find_out::command(tool, Unsure::Orchestration) {
                <h3>{ "Collect them on this cluster" }</h3>
                <code>{ command }</code>
            }
        </Card>
    }
}

#[derive(Clone, PartialEq)]
enum Step {
    Empty,
    Read(Rc<str>),
    /// The values are in this plan, until it is edited or the change is undone.
    Applied(About),
}

#[derive(Properties, PartialEq)]
struct CalibrationProps {
    dispatch: Callback<Action>,
    /// A link to the calibrated times.
    results: Html,
}

#[component]
fn Calibration(props: &CalibrationProps) -> Html {
    let about = use_context::<About>();
    let area = use_node_ref();
    let step = use_state(|| Step::Empty);
    let log = match &*step {
        Step::Read(log) => Some(log.to_string()),
        Step::Empty | Step::Applied(_) => None,
    };
    let is_read = log.is_some();
    // The log is read again after an edit, so that applying it never reverts the edit.
    let response = use_request(Learn(log.unwrap_or_default()));
    let found = response
        .value
        .as_deref()
        .filter(|_| is_read && !response.is_working);
    let read = {
        let (area, step) = (area.clone(), step.setter());
        Callback::from(move |_: MouseEvent| {
            let text = area.cast::<HtmlTextAreaElement>().map(|area| area.value());
            step.set(Step::Read(text.unwrap_or_default().into()));
        })
    };
    let error = found
        .filter(|(_, plan)| plan.is_none())
        .map(|(text, _)| &text.headline);
    let result = found.and_then(|(text, plan)| {
        let plan = Rc::new(plan.clone()?);
        let (dispatch, step) = (props.dispatch.clone(), step.setter());
        let onclick = Callback::from(move |_: MouseEvent| {
            dispatch.emit(Action::Edit(Edit::Replace(plan.clone())));
            step.set(Step::Applied(About(plan.clone())));
        });
        let actions = html! { <button type="button" class="primary" {onclick}>{ "Apply these values" }</button> };
        Some(html! {
            <Card title="Measured values" class="calibrate-result" subtitle={text.headline.clone()} {actions}>{ blocks(&text.blocks) }</Card>
        })
    });
    let is_applied =
        matches!((&*step, &about), (Step::Applied(applied), Some(about)) if applied.0 == about.0);
    html! {
        <div class="stack">
            <section class="card empty-state calibrate-log">
                <span class="emblem">{ Icon::Gauge.html() }</span>
                <h2><label for="migration-log">{ "Paste a migration log" }</label></h2>
                <p>{ "Headroom learns the transfer rate, the setup time and each VM's memory in use. The text stays in this browser." }</p>
                <textarea id="migration-log" ref={area} rows="6" spellcheck="false" aria-invalid={error.map(|_| "true")}
                    aria-describedby={error.map(|_| "migration-log-message")} />
                if let Some(error) = error {
                    <div class="migration-error" id="migration-log-message" role="alert">{ error }</div>
                }
                <button type="button" class={result.is_none().then_some("primary")} onclick={read}>{ "Read the log" }</button>
                if is_read {
                    { results::progress(&response) }
                }
            </section>
            <div aria-live="polite">
                { for result }
                if is_applied {
                    { note(html! { "The cluster now uses the measured values." }, props.results.clone()) }
                }
            </div>
        </div>
    }
}
