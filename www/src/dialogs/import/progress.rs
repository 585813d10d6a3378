//! The progress bar of an import.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// The milliseconds after which the bar appears.
const DELAY: u32 = 500;

/// The milliseconds without progress after which a warning appears.
const STALL: u32 = 30_000;

/// A task and its progress.
#[derive(Properties, PartialEq)]
pub struct WorkingProps {
    pub what: AttrValue,
    /// The share that is done. `None` if no task is running.
    pub part: Option<f64>,
    #[prop_or_default]
    pub cancel: Option<Callback<()>>,
}

/// A progress bar that appears after a delay, with a warning if the task stalls.
#[component]
pub fn Working(props: &WorkingProps) -> Html {
    let is_late = use_state(|| false);
    let is_stuck = use_state(|| false);
    {
        let is_stuck = is_stuck.setter();
        use_effect_with(props.part, move |part| {
            is_stuck.set(false);
            let timer = part.map(|_| Timeout::new(STALL, move || is_stuck.set(true)));
            move || drop(timer)
        });
    }
    {
        let is_late = is_late.setter();
        use_effect_with(props.part.is_some(), move |is_working| {
            let timer = is_working.then(|| {
                let is_late = is_late.clone();
                Timeout::new(DELAY, move || is_late.set(true))
            });
            move || {
                drop(timer);
                is_late.set(false);
            }
        });
    }
    let Some(part) = props.part.filter(|_| *is_late) else {
        return Html::default();
    };
    // Without a value, the bar is indeterminate.
    let value = (part > 0.0).then(|| part.to_string());
    html! {
        <div class="reading" role="status">
            { format!("{}… ", props.what) }
            <progress max="1" {value} aria-label={props.what.clone()} />
            if *is_stuck {
                { " This is taking longer than expected. Check your connection, or cancel and \
                   open the file again. " }
            }
            if let Some(cancel) = &props.cancel {
                <button type="button" onclick={cancel.reform(|_: MouseEvent| ())}>{ "Cancel" }</button>
            }
        </div>
    }
}
