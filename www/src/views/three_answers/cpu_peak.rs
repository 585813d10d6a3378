//! The input that replaces a CPU snapshot with the real peak.

use headroom_model::model::Plan;
use headroom_model::units::{Megahertz, TwoReadings, parse_cpu_load};
use headroom_text::report::cpu_snapshot::peak_too_low;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::kit::inputs::{FormErrors, TextInput};
use crate::kit::placeholder;
use crate::shared::Shared;
use crate::state::{Action, Edit, Patch};

const ID: &str = "cpu-peak";

#[derive(Properties, PartialEq)]
pub struct CpuPeakProps {
    pub plan: Shared<Plan>,
    /// Counts plan changes other than typing. A new epoch discards the typed text.
    pub epoch: u32,
    pub dispatch: Callback<Action>,
}

/// Text that is not in the plan.
struct Draft {
    text: String,
    epoch: u32,
    error: Option<String>,
}

/// The input, for a plan with a measured load. It applies a finished entry only, because the first
/// digits would already replace the snapshot.
#[component]
pub fn CpuPeakField(props: &CpuPeakProps) -> Html {
    let state = use_state(|| None::<Draft>);
    let Some(load) = props.plan.running_cpu_load() else {
        return placeholder();
    };
    let epoch = props.epoch;
    let draft = state.as_ref().filter(|draft| draft.epoch == epoch);
    let saved = props.plan.cpu_peak().map(gigahertz).unwrap_or_default();
    let mut errors = FormErrors::default();
    if let Some(error) = draft.and_then(|draft| draft.error.as_ref()) {
        errors.add(ID, error);
    }
    let oninput = {
        let state = state.setter();
        Callback::from(move |text| state.set(Some(Draft { text, epoch, error: None })))
    };
    let onchange = {
        let (plan, state, dispatch) = (props.plan.clone(), state.setter(), props.dispatch.clone());
        Callback::from(move |event: Event| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            if let Err(error) = apply(&mut Plan::clone(&plan), &text) {
                return state.set(Some(Draft { text, epoch, error: Some(error) }));
            }
            // As typing, the edit does not discard what is typed into the next field meanwhile.
            let patch = Patch::new(move |plan| drop(apply(plan, &text)));
            dispatch.emit(Action::Edit(Edit::Keystroke(patch)));
            dispatch.emit(Action::EndTyping);
            state.set(None);
        })
    };
    let placeholder = format!("above {}", load.mhz() / 1000);
    let input = TextInput::new(ID, "CPU peak", draft.map_or(&saved, |draft| &draft.text), oninput);
    html! {
        <div class="cpu-peak no-print" {onchange}>
            { input.unit("GHz").placeholder(&placeholder).labeled(&errors) }
        </div>
    }
}

fn gigahertz(load: Megahertz) -> String {
    (load.mhz() as f64 / 1000.0).to_string()
}

/// Sets the plan's peak from a text, in which a bare number is GHz. The error says how to correct it.
fn apply(plan: &mut Plan, text: &str) -> Result<(), String> {
    let text = text.trim();
    if text.is_empty() && plan.cpu_peak().is_none() {
        return Ok(());
    }
    if text.is_empty() {
        return Err(
            "To remove the peak, select Undo, or clear “Measured CPU load” in the settings."
                .to_owned(),
        );
    }
    let unit = if text.ends_with(char::is_alphabetic) { "" } else { " GHz" };
    let peak = match parse_cpu_load(&format!("{text}{unit}")) {
        Err(error) if TwoReadings::of(text).is_some() => return Err(error.to_string()),
        peak => peak.ok().filter(|peak| peak.mhz() > 0),
    };
    let peak = peak.ok_or("Enter the highest load of all hosts together, such as 281 GHz.")?;
    plan.set_cpu_peak(peak).map_err(|snapshot| peak_too_low(peak, snapshot))
}
