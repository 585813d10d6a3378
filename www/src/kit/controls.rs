//! Small controls: the segmented control and the meter.

use yew::prelude::*;

/// One option of a segmented control.
pub struct Segment {
    pub label: Html,
    pub is_selected: bool,
    pub onclick: Callback<MouseEvent>,
}

/// A row of mutually exclusive buttons. `label` names the group for screen readers.
pub fn segmented(label: &str, segments: impl IntoIterator<Item = Segment>) -> Html {
    let button = |segment: Segment| {
        html! {
            <button type="button" aria-pressed={segment.is_selected.to_string()} onclick={segment.onclick}>
                { segment.label }
            </button>
        }
    };
    html! { <div class="seg" role="group" aria-label={label.to_owned()}>{ for segments.into_iter().map(button) }</div> }
}

/// Where the tick for 100% is, in percent of the meter's width.
const TICK_POSITION: f64 = 75.0;

/// A utilization bar with a tick at a share of 1. It is decorative, so show the value next to it.
pub fn meter(share: f64) -> Html {
    let width = format!("{:.1}%", (share * TICK_POSITION).clamp(0.0, 100.0));
    let limit = format!("{TICK_POSITION}%");
    html! {
        <svg class={classes!("meter", (share > 1.0).then_some("is-over"))} height="14" aria-hidden="true">
            <rect class="track" y="3" width="100%" height="8" rx="4" />
            <rect class="load" y="3" {width} height="8" rx="4" />
            <rect class="tick" x={limit} width="1.5" height="14" />
        </svg>
    }
}
