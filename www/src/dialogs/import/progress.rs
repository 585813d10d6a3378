//! The progress bar of an import.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::kit::placeholder;

/// The milliseconds after which the bar appears.
const SHOW_DELAY_MS: u32 = 500;

/// The milliseconds without progress after which a warning appears.
const STALL_TIMEOUT_MS: u32 = 30_000;

/// A task and its progress.
#[derive(Properties, PartialEq)]
pub struct ProgressBarProps {
    pub label: AttrValue,
    /// The share that is done. `None` if no task is running.
    pub fraction: Option<f64>,
    #[prop_or_default]
    pub cancel: Option<Callback<()>>,
}

/// A progress bar that appears after a delay, with a warning if the task stalls.
#[component]
pub fn ProgressBar(props: &ProgressBarProps) -> Html {
    let is_visible = use_state(|| false);
    let is_stalled = use_state(|| false);
    {
        let is_stalled = is_stalled.setter();
        use_effect_with(props.fraction, move |fraction| {
            is_stalled.set(false);
            let timer =
                fraction.map(|_| Timeout::new(STALL_TIMEOUT_MS, move || is_stalled.set(true)));
            move || drop(timer)
        });
    }
    {
        let is_visible = is_visible.setter();
        use_effect_with(props.fraction.is_some(), move |is_working| {
            let timer = is_working.then(|| {
                let is_visible = is_visible.clone();
                Timeout::new(SHOW_DELAY_MS, move || is_visible.set(true))
            });
            move || {
                drop(timer);
                is_visible.set(false);
            }
        });
    }
    let Some(fraction) = props.fraction.filter(|_| *is_visible) else {
        return placeholder();
    };
    // Without a value, the bar is indeterminate.
    let value = (fraction > 0.0).then(|| fraction.to_string());
    html! {
        <div class="reading" role="status">
            { format!("{}… ", props.label) }
            <progress max="1" {value} aria-label={props.label.clone()} />
            if *is_stalled {
                { " This is taking longer than expected. Check your connection, or cancel and \
                   open the file again. " }
            }
            if let Some(cancel) = &props.cancel {
                <button type="button" onclick={cancel.reform(|_: MouseEvent| ())}>{ "Cancel" }</button>
            }
        </div>
    }
}
