//! Calibrates migration settings from pasted logs, and compares the measured and assumed values.

use std::rc::Rc;

use headroom::model::platform::MoveTool;
use headroom::report::migration::measure;
use headroom::settings::priors::UncertainInput;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::{Page, results};
use crate::browser::dom::focus_soon;
use crate::kit::answer::blocks;
use crate::kit::{Card, Icon, facts, note, use_request};
use crate::requests::calibrate::Calibrate;
use crate::shared::ShownPlan;
use crate::state::{Action, ProposedChange};

/// The logs that each platform provides.
const LOGS: [(&str, &str); 5] = [
    ("Hyper-V", "Events 20413, 20415 and 20417"),
    ("vCenter", "Migration events or tasks"),
    ("Proxmox VE", "The migration task log"),
    ("libvirt", "virsh domjobinfo VM --completed"),
    ("OpenStack", "The nova-compute log"),
];

/// Returns a callback that shows the log input and focuses it.
pub fn open(page: Page<'_>) -> Callback<MouseEvent> {
    page.go_to("calibrate").reform(|_| focus_soon("migration-log".to_owned()))
}

/// Renders the log input next to the list of supported logs.
pub fn calibrate(page: Page<'_>) -> Html {
    let results = page.link("migration", html! { "See the new times" });
    html! {
        <div class="split">
            <Calibration dispatch={page.dispatch.clone()} {results} />
            { supported_logs_card(page.model.plan().platform_facts().move_tool, page.go_to("migration")) }
        </div>
    }
}

fn supported_logs_card(tool: MoveTool, onclick: Callback<MouseEvent>) -> Html {
    let actions = html! { <button type="button" aria-label="Close calibration" {onclick}>{ "Close" }</button> };
    html! {
        <Card title="Supported logs" class="calibrate-sources" {actions}>
            { facts(LOGS.map(|(platform, log)| (platform.to_owned(), log.to_owned()))) }
            if let Some(command) = measure::command(tool, UncertainInput::Orchestration) {
                <h3>{ "Collect them on this cluster" }</h3>
                <code>{ command }</code>
            }
        </Card>
    }
}

#[derive(Clone, PartialEq)]
enum CalibrationStep {
    Empty,
    /// The user has submitted this log text.
    Submitted(Rc<str>),
    /// The measured values were applied, producing this plan. The confirmation stays until the plan
    /// is edited or the change is undone.
    Applied(ShownPlan),
}

#[derive(Properties, PartialEq)]
struct CalibrationProps {
    dispatch: Callback<Action>,
    /// A link to the calibrated times.
    results: Html,
}

#[component]
fn Calibration(props: &CalibrationProps) -> Html {
    let shown_plan = use_context::<ShownPlan>();
    let textarea = use_node_ref();
    let step = use_state(|| CalibrationStep::Empty);
    let log = match &*step {
        CalibrationStep::Submitted(log) => Some(log.to_string()),
        CalibrationStep::Empty | CalibrationStep::Applied(_) => None,
    };
    let is_submitted = log.is_some();
    // The log is read again after an edit, so that applying it never reverts the edit.
    let response = use_request(Calibrate(log.unwrap_or_default()));
    let calibration = response.value.as_deref().filter(|_| is_submitted && !response.is_loading);
    let submit = {
        let (textarea, step) = (textarea.clone(), step.setter());
        Callback::from(move |_: MouseEvent| {
            let text = textarea.cast::<HtmlTextAreaElement>().map(|textarea| textarea.value());
            step.set(CalibrationStep::Submitted(text.unwrap_or_default().into()));
        })
    };
    let error = calibration.filter(|(_, plan)| plan.is_none()).map(|(text, _)| &text.headline);
    let result = calibration.and_then(|(text, plan)| {
        let change = ProposedChange { before: response.plan.clone()?.0, after: Rc::new(plan.clone()?) };
        let (dispatch, step) = (props.dispatch.clone(), step.setter());
        let onclick = Callback::from(move |_: MouseEvent| {
            dispatch.emit(Action::Record(change.clone()));
            step.set(CalibrationStep::Applied(ShownPlan(change.after.clone())));
        });
        let actions = html! { <button type="button" class="primary" {onclick}>{ "Apply these values" }</button> };
        Some(html! {
            <Card title="Measured values" class="calibrate-result" subtitle={text.headline.clone()} {actions}>{ blocks(&text.blocks) }</Card>
        })
    });
    let is_applied = matches!((&*step, &shown_plan), (CalibrationStep::Applied(applied), Some(shown_plan)) if applied.0 == shown_plan.0);
    html! {
        <div class="stack">
            <section class="card empty-state calibrate-log">
                <span class="emblem">{ Icon::Gauge.html() }</span>
                <h2><label for="migration-log">{ "Paste a migration log" }</label></h2>
                <p>{ "Headroom learns the transfer rate, the setup time and each VM's memory in use. The text stays in this browser." }</p>
                <textarea id="migration-log" ref={textarea} rows="6" spellcheck="false" aria-invalid={error.map(|_| "true")}
                    aria-describedby={error.map(|_| "migration-log-message")} />
                if let Some(error) = error {
                    <div class="migration-error" id="migration-log-message" role="alert">{ error }</div>
                }
                <button type="button" class={result.is_none().then_some("primary")} onclick={submit}>{ "Read the log" }</button>
                if is_submitted {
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
