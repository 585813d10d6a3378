//! The Patch window tab, which shows whether a rolling update fits the maintenance window, and its
//! timeline.

use headroom_model::base::Status;
use yew::prelude::*;

use super::results;
use crate::kit::answer::blocks;
use crate::kit::chart::Chart;
use crate::kit::table::PrintMode;
use crate::kit::{Card, CollapsibleCard, Segment, icon, segmented, use_request};
use crate::plan::inputs::FormInputs;
use crate::report::migration::window::WindowTimes;
use crate::requests::migration::PatchWindow;
use crate::state::{Action, Edit, Field};

const WINDOW_LENGTH: Field = Field::Setting("operations.windowMinutes");
const HOSTS_PER_WAVE: Field = Field::Setting("operations.hostsAtOnce");
/// Common lengths of a window.
const PRESET_HOURS: [u32; 5] = [2, 4, 6, 8, 12];

/// The parts of the tab that act on the plan.
#[derive(Properties, PartialEq)]
pub struct WindowProps {
    /// The card with the update settings.
    pub settings: Html,
    pub inputs: FormInputs,
}

/// Renders the tab. In a report, the settings are omitted.
#[component]
pub fn Window(props: &WindowProps) -> Html {
    let response = use_request(PatchWindow);
    let is_report = use_context::<PrintMode>().is_some();
    let content = match response.value.as_deref() {
        Some(Some(times)) => {
            let tone = if times.is_uneventful { Status::Ok } else { Status::Tight };
            html! {
                <>
                    <section id="window-fit" class="card" aria-label="Result">
                        { fit_summary(times, (!is_report).then_some(&props.inputs)) }
                        if !is_report {
                            { length_input(&props.inputs) }
                        }
                    </section>
                    { results::cards(&times.cards, None) }
                    <div class={if is_report { "stack" } else { "split" }}>
                        <Card title="Timeline" class="window-timeline">
                            if !times.findings.is_empty() {
                                <div class={classes!("callout", format!("is-{}", tone.key()))}>
                                    { icon(tone) }<p>{ &times.findings }</p>
                                </div>
                            }
                            <Chart drawing={times.timeline.clone()} />
                        </Card>
                        <div class="stack">
                            if !is_report {
                                { props.settings.clone() }
                            }
                            <Card title="Notes">
                                <ul class="migration-notes">{ for times.notes.iter().map(|note| html! { <li>{ note }</li> }) }</ul>
                            </Card>
                        </div>
                    </div>
                    <CollapsibleCard title="Schedule, drains and calculation">
                        <div class="migration-details">{ blocks(&times.details) }</div>
                    </CollapsibleCard>
                </>
            }
        }
        Some(None) => html! { <p class="soft">{ "This cluster has no update schedule." }</p> },
        None => Html::default(),
    };
    html! {
        <div id="night" class="stack migration-view" aria-busy={response.is_loading.to_string()}>
            { content }
            { results::progress(&response) }
        </div>
    }
}

/// Renders whether the update fits, and the alternatives. Without `inputs`, the controls are
/// omitted.
fn fit_summary(times: &WindowTimes, inputs: Option<&FormInputs>) -> Html {
    html! {
        <div class="window-answer">
            if let Some(fit) = times.fit {
                <span class={classes!("emblem", fit.key())}>{ icon(fit) }</span>
            }
            <div aria-live="polite">
                <h2 class="big">{ &times.answer }</h2>
                <p class="soft">{ &times.scope }</p>
                if times.fit.is_none() && inputs.is_some() {
                    <p class="no-print">{ "Select the length of your window to see whether it fits." }</p>
                }
                { for times.options.iter().map(|option| html! { <p class="soft">{ option }</p> }) }
                if let Some(((hosts, label), inputs)) = times.parallel.as_ref().zip(inputs) {
                    <button type="button" onclick={set_field(inputs, HOSTS_PER_WAVE, hosts.clone())}>{ label }</button>
                }
            </div>
        </div>
    }
}

fn length_input(inputs: &FormInputs) -> Html {
    let preset = |hours: u32| Segment {
        label: format!("{hours} h").into(),
        is_selected: inputs.plan.operations.window_minutes == Some(hours * 60),
        onclick: set_field(inputs, WINDOW_LENGTH, (hours * 60).to_string()),
    };
    html! { <div class="window-length">{ inputs.input(WINDOW_LENGTH, false) }{ segmented("Common window lengths", PRESET_HOURS.map(preset)) }</div> }
}

/// Returns a callback that sets a field as a separate undo step.
fn set_field(inputs: &FormInputs, field: Field, text: String) -> Callback<MouseEvent> {
    let dispatch = inputs.dispatch.clone();
    Callback::from(move |_| {
        dispatch.emit(Action::Edit(Edit::Text(field, text.clone())));
        dispatch.emit(Action::EndTyping);
    })
}
