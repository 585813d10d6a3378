//! Calibrates migration settings from pasted logs, and compares the measured and assumed values.

use std::cell::RefCell;
use std::rc::Rc;

use headroom_model::base::words::list;
use headroom_model::model::platform::MoveTool;
use headroom_model::settings::priors::UncertainInput;
use headroom_model::units::{Memory, excerpt, parse_memory};
use headroom_text::report::migration::measure;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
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
    let plan_id = AttrValue::from(page.model.document().id.to_string());
    let results = page.link("migration", html! { "See the new times" });
    html! {
        <div class="split">
            <Calibration key={plan_id.to_string()} plan_id={plan_id.clone()} dispatch={page.dispatch.clone()} {results} />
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

/// The form asks for the sizes of at most this many VMs at a time.
const MAX_SIZE_FIELDS: usize = 8;

thread_local! {
    /// The ID of a plan and the log that was pasted for it, which outlasts a visit to another view.
    static PASTED: RefCell<(AttrValue, AttrValue)> = RefCell::default();
}

#[derive(Clone, PartialEq)]
enum CalibrationStep {
    /// The inputs have changed since they were last read.
    Editing,
    Submitted(Rc<Calibrate>),
    /// The values with these names were applied, producing this plan. The confirmation stays until
    /// the plan is edited or the change is undone.
    Applied(ShownPlan, String),
}

/// The name of each VM whose size was asked for, and the text of its input.
type Sizes = Vec<(String, String)>;

fn parse_size(text: &str) -> Option<Memory> {
    parse_memory(text, Memory::from_gib(1)).ok().filter(|memory| *memory > Memory::ZERO)
}

#[derive(Properties, PartialEq)]
struct CalibrationProps {
    plan_id: AttrValue,
    dispatch: Callback<Action>,
    /// A link to the calibrated times.
    results: Html,
}

#[component]
fn Calibration(props: &CalibrationProps) -> Html {
    let shown_plan = use_context::<ShownPlan>();
    let log = use_state(|| {
        let (plan_id, log) = PASTED.with_borrow(Clone::clone);
        if plan_id == props.plan_id { log } else { AttrValue::default() }
    });
    let sizes = use_state(Sizes::new);
    let step = use_state(|| CalibrationStep::Editing);
    let request = match &*step {
        CalibrationStep::Submitted(request) => Some(Calibrate::clone(request)),
        CalibrationStep::Editing | CalibrationStep::Applied(..) => None,
    };
    let is_submitted = request.is_some();
    // The log is read again after an edit of the plan, so that applying it never reverts the edit.
    let response = use_request(request.unwrap_or_default());
    let learned = response.value.as_deref().filter(|_| is_submitted && !response.is_loading);
    let oninput = {
        let (log, sizes, step) = (log.setter(), sizes.setter(), step.setter());
        let plan_id = props.plan_id.clone();
        Callback::from(move |event: InputEvent| {
            let text =
                AttrValue::from(event.target_unchecked_into::<HtmlTextAreaElement>().value());
            PASTED.set((plan_id.clone(), text.clone()));
            log.set(text);
            sizes.set(Sizes::new());
            step.set(CalibrationStep::Editing);
        })
    };
    let submit = {
        let (log, sizes, step) = (log.clone(), sizes.clone(), step.setter());
        Callback::from(move |_: MouseEvent| {
            let sizes = sizes.iter().filter_map(|(vm, text)| Some((vm.clone(), parse_size(text)?)));
            let request = Calibrate { log: log.to_string(), sizes: sizes.collect() };
            step.set(CalibrationStep::Submitted(Rc::new(request)));
        })
    };
    let mut asked = Sizes::clone(&sizes);
    for vm in learned.iter().flat_map(|learned| &learned.unsized_vms).take(MAX_SIZE_FIELDS) {
        if asked.iter().all(|(known, _)| known != vm) {
            asked.push((vm.clone(), String::new()));
        }
    }
    let on_sizes = {
        let (sizes, step) = (sizes.setter(), step.setter());
        Callback::from(move |edited| {
            sizes.set(edited);
            step.set(CalibrationStep::Editing);
        })
    };
    let error =
        learned.filter(|learned| learned.plan.is_none()).map(|learned| &learned.text.headline);
    let can_apply = learned.is_some_and(|learned| !learned.values.is_empty());
    let result = learned.and_then(|learned| {
        let change = ProposedChange { before: response.plan.clone()?.0, after: Rc::new(learned.plan.clone()?) };
        let (dispatch, step) = (props.dispatch.clone(), step.setter());
        let values = list(learned.values.iter().cloned(), learned.values.len());
        let onclick = Callback::from(move |_: MouseEvent| {
            dispatch.emit(Action::Record(change.clone()));
            step.set(CalibrationStep::Applied(ShownPlan(change.after.clone()), values.clone()));
        });
        let actions = html! {
            if can_apply { <button type="button" class="primary" {onclick}>{ "Apply these values" }</button> }
        };
        Some(html! {
            <Card title="What the log shows" class="calibrate-result" subtitle={learned.text.headline.clone()} {actions}>{ blocks(&learned.text.blocks) }</Card>
        })
    });
    let applied = match (&*step, &shown_plan) {
        (CalibrationStep::Applied(plan, values), Some(shown)) if plan.0 == shown.0 => Some(values),
        _ => None,
    };
    html! {
        <div class="stack">
            <section class="card empty-state calibrate-log">
                <span class="emblem">{ Icon::Gauge.html() }</span>
                <h2><label for="migration-log">{ "Paste a migration log" }</label></h2>
                <p>{ "Headroom learns the transfer rate, the setup time, the pause and each VM's memory in use, as far as the log shows them. The text stays in this browser." }</p>
                <textarea id="migration-log" rows="6" spellcheck="false" value={(*log).clone()} {oninput}
                    aria-invalid={error.filter(|_| asked.is_empty()).map(|_| "true")} aria-describedby={error.map(|_| "migration-log-message")} />
                if let Some(error) = error {
                    <div class="migration-error" id="migration-log-message" role="alert">{ error }</div>
                }
                { size_fields(&asked, &on_sizes) }
                <button type="button" class={(!can_apply).then_some("primary")} onclick={submit}>{ "Read the log" }</button>
                if is_submitted {
                    { results::progress(&response) }
                }
            </section>
            <div aria-live="polite">
                { for result }
                if let Some(values) = applied {
                    { note(html! { format!("The cluster now uses the {values} from the log.") }, props.results.clone()) }
                }
            </div>
        </div>
    }
}

/// An input for the memory of each logged VM that the plan lacks.
fn size_fields(sizes: &Sizes, on_change: &Callback<Sizes>) -> Html {
    let field = |(position, (vm, text)): (usize, &(String, String))| {
        let (id, sizes) = (format!("logged-vm-{position}"), sizes.clone());
        let oninput = on_change.reform(move |event: InputEvent| {
            let mut sizes = sizes.clone();
            sizes[position].1 = event.target_unchecked_into::<HtmlInputElement>().value();
            sizes
        });
        let is_invalid = !text.trim().is_empty() && parse_size(text).is_none();
        html! {
            <div class="entry">
                <label class="label" for={id.clone()}>{ format!("Memory of {} in GiB", excerpt(vm)) }</label>
                <input type="text" inputmode="decimal" {id} value={text.clone()} {oninput} aria-invalid={is_invalid.then_some("true")} />
                if is_invalid { <div class="migration-error" role="alert">{ "Enter a size, such as 64." }</div> }
            </div>
        }
    };
    html! {
        <div class="calibrate-sizes" hidden={sizes.is_empty()}>{ for sizes.iter().enumerate().map(field) }</div>
    }
}
