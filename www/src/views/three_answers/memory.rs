//! The bars of the memory sum.

use headroom_text::report::brief::FailureLoad;
use yew::prelude::*;

/// The space for the label of a bar, in percent of the width. One of its three parts always has it.
const LABEL_WIDTH: f64 = 33.3;

/// A bar for each number of failures, with the memory that the VMs need and that remains.
pub fn bars(loads: &[FailureLoad]) -> Html {
    let amounts = loads.iter().map(|load| load.sum.remaining().kib().max(load.sum.needed().kib()));
    let scale = amounts.fold(1, u64::max);
    let row = |load: &FailureLoad| {
        // Free memory would read as a pass where something else prevents the recovery.
        let is_blocked = load.obstacle.is_some();
        html! {
            <div class={classes!("board-row", is_over(load).then_some("is-over"), is_blocked.then_some("is-blocked"))}>
                <b>{ &load.failed }</b>{ bar(load, scale, true) }
                <span>{ if is_blocked { "Not tolerated" } else { &load.margin } }</span>
            </div>
        }
    };
    html! { <div class="board is-compact failure-loads">{ for loads.iter().map(row) }</div> }
}

/// One bar without text, on a scale that ends at `scale` KiB.
pub fn memory_bar(load: &FailureLoad, scale: u64) -> Html {
    html! { <div key={scale} class="board failure-loads is-single"><div class={is_over(load).then_some("is-over")}>{ bar(load, scale, false) }</div></div> }
}

fn is_over(load: &FailureLoad) -> bool {
    load.sum.needed() > load.sum.remaining()
}

fn bar(load: &FailureLoad, scale: u64, has_label: bool) -> Html {
    let [needed, available] = [load.sum.needed().kib(), load.sum.remaining().kib()]
        .map(|kib| 100.0 * kib as f64 / scale as f64);
    let percent = |value: f64| format!("{value:.2}%");
    let (used, label) = (needed.min(available), format!("{}% full", load.percent));
    let is_inside = used >= LABEL_WIDTH;
    let label_position = match available - used {
        _ if is_inside => used / 2.0,
        LABEL_WIDTH.. => used + 2.0,
        _ => available + 3.0,
    };
    html! {
        <svg role="img" aria-label={label.clone()}>
            <rect class="track" width={percent(available)} height="100%" />
            <rect class="shortfall" width={percent(needed)} height="100%" rx="3" />
            <rect class="need" width={percent(used)} height="100%" rx="3" />
            <rect class="limit" x={percent(available)} width="2" height="100%" />
            // The margin of an overload says more than its percentage.
            if has_label && needed <= available { <text class={(!is_inside).then_some("is-beside")} x={percent(label_position)} y="50%">{ label }</text> }
        </svg>
    }
}
