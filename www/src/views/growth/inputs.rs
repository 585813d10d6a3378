//! The inputs of the headroom and the forecast: a VM size and the monthly growth.

use headroom_model::base::form_text::{MemoryOwner, ambiguous_memory_warning};
use headroom_model::model::{Plan, ProbeVm};
use headroom_model::units::{Memory, Percent, parse_count, parse_memory, parse_percent};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser::dom;
use crate::kit::sends;
use crate::state::{Action, Edit, Patch};

/// The maximum of the growth slider, in percent.
const MAX_SLIDER_PERCENT: u64 = 20;

/// The values in the form.
#[derive(Clone, Copy, PartialEq)]
struct GrowthValues {
    /// The VM size in which headroom is counted.
    size: ProbeVm,
    growth: Option<Percent>,
}

#[derive(Clone, Copy, PartialEq)]
enum GrowthInput {
    Memory,
    Vcpus,
    Growth,
}

impl GrowthInput {
    /// The element id, the visible label and the accessible name.
    fn names(self) -> (&'static str, &'static str, &'static str) {
        match self {
            GrowthInput::Memory => ("growth-memory", "Memory", "VM size: memory"),
            GrowthInput::Vcpus => ("growth-vcpus", "vCPUs", "VM size: vCPUs"),
            GrowthInput::Growth => {
                ("growth-rate", "Percent of VMs", "Monthly growth, in percent of VMs")
            }
        }
    }
}

impl GrowthValues {
    /// Parses the text of an input into a plan edit. An empty text restores the default.
    fn parse(self, input: GrowthInput, text: &str) -> Result<Edit, String> {
        let is_empty = text.trim().is_empty();
        Ok(match input {
            GrowthInput::Memory | GrowthInput::Vcpus if is_empty => Edit::SetProbe(None),
            GrowthInput::Growth if is_empty => Edit::SetGrowth(None),
            GrowthInput::Memory => self.resize(memory_patch(text)?),
            GrowthInput::Vcpus => self.resize(vcpus_patch(text)?),
            GrowthInput::Growth => {
                let growth = parse_percent(text).map_err(|error| error.to_string())?;
                Edit::SetGrowth(Some(growth))
            }
        })
    }

    /// The edit that changes the VM size.
    fn resize(self, patch: Patch<ProbeVm>) -> Edit {
        Edit::Patch(Patch::new(move |plan: &mut Plan| {
            patch.apply(plan.probe.get_or_insert(self.size));
        }))
    }

    fn text(self, input: GrowthInput) -> String {
        match input {
            GrowthInput::Memory => self.size.memory.exact(),
            GrowthInput::Vcpus => self.size.vcpus.to_string(),
            GrowthInput::Growth => self.growth.map_or_else(String::new, Percent::exact),
        }
    }
}

/// The inputs of one card.
#[derive(Clone, Copy)]
pub enum InputGroup {
    Size,
    Growth,
}

/// A group of inputs. `default_size` applies if the plan specifies no VM size.
pub fn fields(
    group: InputGroup,
    plan: &Plan,
    default_size: ProbeVm,
    dispatch: &Callback<Action>,
) -> Html {
    let values =
        GrowthValues { size: plan.probe.unwrap_or(default_size), growth: plan.growth_per_month };
    let field =
        |input: GrowthInput| html! { <TextField {input} {values} dispatch={dispatch.clone()} /> };
    let default_hint = |is_set: bool, default: &str, reset: Edit| {
        html! {
            <p class="caption">
                if is_set {
                    <button type="button" class="plain no-print" onclick={sends(dispatch, Action::Edit(reset))}>
                        { format!("Reset to {default}") }
                    </button>
                } else {
                    { format!("Default: {default}") }
                }
            </p>
        }
    };
    let (legend, first, second, default_hint) = match group {
        InputGroup::Size => (
            "VM size",
            GrowthInput::Memory,
            field(GrowthInput::Vcpus),
            default_hint(plan.probe.is_some(), "the median size", Edit::SetProbe(None)),
        ),
        InputGroup::Growth => (
            "Monthly growth",
            GrowthInput::Growth,
            slider(values, dispatch),
            default_hint(values.growth.is_some(), "no forecast", Edit::SetGrowth(None)),
        ),
    };
    html! {
        <fieldset class="growth-inputs"><legend class="label">{ legend }</legend>{ field(first) }{ second }{ default_hint }</fieldset>
    }
}

#[derive(Properties, PartialEq)]
struct TextFieldProps {
    input: GrowthInput,
    values: GrowthValues,
    dispatch: Callback<Action>,
}

/// A field that keeps the typed text until it is valid, or until the values of its group change.
#[component]
fn TextField(props: &TextFieldProps) -> Html {
    let (input, values) = (props.input, props.values);
    let draft = use_state_eq(|| None::<String>);
    let error = use_state_eq(|| None::<String>);
    let warning = use_state_eq(|| None::<String>);
    {
        let (draft, error) = (draft.setter(), error.setter());
        let group_values = match input {
            GrowthInput::Memory | GrowthInput::Vcpus => (Some(values.size), None),
            GrowthInput::Growth => (None, values.growth),
        };
        use_effect_with(group_values, move |_| {
            // The user may be typing here by the time that the previous field's edit is rendered.
            if !dom::has_focus(input.names().0) {
                draft.set(None);
                error.set(None);
            }
        });
    }
    let oninput = {
        let draft = draft.setter();
        Callback::from(move |event: InputEvent| {
            draft.set(Some(event.target_unchecked_into::<HtmlInputElement>().value()));
        })
    };
    let onchange = {
        let (draft, error, warning) = (draft.setter(), error.setter(), warning.setter());
        let dispatch = props.dispatch.clone();
        Callback::from(move |event: Event| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            match values.parse(input, &text) {
                Ok(edit) => {
                    let is_memory = input == GrowthInput::Memory;
                    warning.set(
                        ambiguous_memory_warning(&text, MemoryOwner::Vm).filter(|_| is_memory),
                    );
                    error.set(None);
                    draft.set(None);
                    dispatch.emit(Action::Edit(edit));
                }
                Err(cause) => error.set(Some(cause)),
            }
        })
    };
    let (id, label, name) = input.names();
    let message_id = format!("{id}-message");
    let value = (*draft).clone().unwrap_or_else(|| values.text(input));
    html! {
        <>
            <label>
                <small>{ label }</small>
                <input {id} {value} aria-label={name} autocomplete="off" {oninput} {onchange}
                    aria-invalid={error.is_some().then_some("true")} aria-describedby={message_id.clone()} />
            </label>
            <div id={message_id} class="growth-message">
                if let Some(error) = &*error {
                    <p class="error" role="alert">{ error }</p>
                } else if let Some(warning) = &*warning {
                    <p class="tight" role="alert">{ warning }</p>
                }
            </div>
        </>
    }
}

fn slider(values: GrowthValues, dispatch: &Callback<Action>) -> Html {
    let value = (values.growth).map_or(0.0, |growth| growth.hundredths() as f64 / 100.0);
    let oninput = dispatch.reform(|event: InputEvent| {
        let growth = parse_percent(&event.target_unchecked_into::<HtmlInputElement>().value()).ok();
        Action::Edit(Edit::Keystroke(Patch::new(move |plan: &mut Plan| {
            plan.growth_per_month = growth
        })))
    });
    html! {
        <input class="no-print" type="range" min="0" max={MAX_SLIDER_PERCENT.to_string()} step="0.5"
            value={value.to_string()} aria-label="Growth rate" {oninput} onchange={sends(dispatch, Action::EndTyping)} />
    }
}

fn memory_patch(text: &str) -> Result<Patch<ProbeVm>, String> {
    let memory = parse_memory(text, Memory::from_gib(1)).map_err(|error| error.to_string())?;
    Ok(Patch::new(move |size: &mut ProbeVm| size.memory = memory))
}

fn vcpus_patch(text: &str) -> Result<Patch<ProbeVm>, String> {
    let vcpus = parse_count(text).map_err(|error| error.to_string())?;
    let vcpus = u32::try_from(vcpus)
        .map_err(|_| "The number of vCPUs is too large. Enter a smaller number.")?;
    Ok(Patch::new(move |size: &mut ProbeVm| size.vcpus = vcpus))
}
