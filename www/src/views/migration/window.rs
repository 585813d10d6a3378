//! The Patch window tab: whether a rolling update fits the user's window, and its timeline.

use headroom::Status;
use yew::prelude::*;

use super::results;
use crate::ask::migration::PatchWindow;
use crate::kit::answer::blocks;
use crate::kit::chart::Chart;
use crate::kit::table::Paper;
use crate::kit::{Card, Folded, Segment, icon, segmented, use_request};
use crate::plan::inputs::Inputs;
use crate::report::migration::window::WindowTimes;
use crate::state::{Action, Edit, Field};

const LENGTH: Field = Field::Setting("operations.windowMinutes");
const HOSTS_PER_WAVE: Field = Field::Setting("operations.hostsAtOnce");
/// Common lengths of a window.
const HOURS: [u32; 5] = [2, 4, 6, 8, 12];

/// The parts of the tab that act on the plan.
#[derive(Properties, PartialEq)]
pub struct WindowProps {
    /// The card with the update settings.
    pub settings: Html,
    pub inputs: Inputs,
}

/// The tab. A report omits its settings.
#[component]
pub fn Window(props: &WindowProps) -> Html {
    let response = use_request(PatchWindow);
    let is_report = use_context::<Paper>().is_some();
    let content = match response.value.as_deref() {
        Some(Some(found)) => {
            let tone = if found.is_uneventful {
                Status::Ok
            } else {
                Status::Tight
            };
            html! {
                <>
                    <section id="window-fit" class="card" aria-label="Result">
                        { answer(found, (!is_report).then_some(&props.inputs)) }
                        if !is_report {
                            { length(&props.inputs) }
                        }
                    </section>
                    { results::cards(&found.cards, None) }
                    <div class={if is_report { "stack" } else { "split" }}>
                        <Card title="Timeline" class="window-timeline">
                            if !found.findings.is_empty() {
                                <div class={classes!("callout", format!("is-{}", tone.key()))}>
                                    { icon(tone) }<p>{ &found.findings }</p>
                                </div>
                            }
                            <Chart drawing={found.timeline.clone()} />
                        </Card>
                        <div class="stack">
                            if !is_report {
                                { props.settings.clone() }
                            }
                            <Card title="Notes">
                                <ul class="migration-notes">{ for found.notes.iter().map(|note| html! { <li>{ note }</li> }) }</ul>
                            </Card>
                        </div>
                    </div>
                    <Folded title="Schedule, drains and calculation">
                        <div class="migration-details">{ blocks(&found.details) }</div>
                    </Folded>
                </>
            }
        }
        Some(None) => html! { <p class="soft">{ "This cluster has no update schedule." }</p> },
        None => Html::default(),
    };
    html! {
        <div id="night" class="stack migration-view" aria-busy={response.is_working.to_string()}>
            { content }
            { results::progress(&response) }
        </div>
    }
}

/// The answer and the alternatives. Without inputs, it has no controls.
fn answer(found: &WindowTimes, inputs: Option<&Inputs>) -> Html {
    html! {
        <div class="window-answer">
            if let Some(fit) = found.fit {
                <span class={classes!("emblem", fit.key())}>{ icon(fit) }</span>
            }
            <div aria-live="polite">
                <h2 class="big">{ &found.answer }</h2>
                if found.fit.is_none() && inputs.is_some() {
                    <p class="no-print">{ "Select the length of your window to see whether it fits." }</p>
                }
                { for found.options.iter().map(|option| html! { <p class="soft">{ option }</p> }) }
                if let Some(((hosts, label), inputs)) = found.parallel.as_ref().zip(inputs) {
                    <button type="button" onclick={set(inputs, HOSTS_PER_WAVE, hosts.clone())}>{ label }</button>
                }
            </div>
        </div>
    }
}

fn length(inputs: &Inputs) -> Html {
    let preset = |hours: u32| Segment {
        label: format!("{hours} h").into(),
        is_selected: inputs.plan.operations.window_minutes == Some(hours * 60),
        onclick: set(inputs, LENGTH, (hours * 60).to_string()),
    };
    html! { <div class="window-length">{ inputs.input(LENGTH, false) }{ segmented("Common window lengths", HOURS.map(preset)) }</div> }
}

/// Sets a field in an undo step of its own.
fn set(inputs: &Inputs, field: Field, text: String) -> Callback<MouseEvent> {
    let dispatch = inputs.dispatch.clone();
    Callback::from(move |_| {
        dispatch.emit(Action::Edit(Edit::Text(field, text.clone())));
        dispatch.emit(Action::EndTyping);
    })
}
