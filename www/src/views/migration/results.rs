//! Draws result cards and the bar chart of total time and downtime.

use yew::prelude::*;

use crate::kit::{RequestState, hero, pill};
use crate::report::migration::ResultCard;
use crate::report::migration::bars::{TimeBar, TimeChart};

/// The status line of a request. It takes no space once there is a result.
pub fn progress<T>(request: &RequestState<T>) -> Html {
    let class =
        if request.value.is_some() { classes!("migration-progress") } else { request.classes() };
    html! { <div key={request.is_first_load.to_string()} {class}>{ request.status_line() }</div> }
}

/// A row of result cards. `badge` labels the highlighted one, unless it has a warning.
pub fn cards(cards: &[ResultCard], badge: Option<&'static str>) -> Html {
    let card = |card: &ResultCard| {
        let class = classes!("card", "time-card", card.is_highlighted.then_some("is-highlighted"));
        html! {
            <section {class}>
                <div class="time-title">
                    <h2>{ &card.title }</h2>
                    if let Some((tone, text)) = &card.warning {
                        { pill(*tone, text) }
                    } else if let Some(badge) = badge.filter(|_| card.is_highlighted) {
                        <span class="pill info">{ badge }</span>
                    }
                </div>
                if card.unit.is_empty() {
                    <p class="big time-value">{ &card.value }</p>
                } else {
                    { hero(Some("time-value"), [&card.value, &card.unit], card.second.as_ref()) }
                }
                <p class="caption time-range">{ &card.range }</p>
                <p class="time-text">{ &card.text }</p>
            </section>
        }
    };
    html! { <div class={classes!(if cards.len() == 3 { "cols3" } else { "cols2" }, "time-cards")}>{ for cards.iter().map(card) }</div> }
}

/// The legend for the colors of [`chart`].
pub fn legend() -> Html {
    html! {
        <ul class="time-legend caption">
            <li>{ "Copying, VM is running" }</li>
            <li>{ "VM is down" }</li>
        </ul>
    }
}

/// A table with a bar in each row. `name_header` is the header of the first column.
pub fn chart(chart: &TimeChart, name_header: &'static str) -> Html {
    let tick = |(position, label): &(f64, String)| {
        let anchor = if *position == 0.0 { "start" } else { "middle" };
        html! {
            <>
                <text x={percent(*position)} y="12" text-anchor={anchor}>{ label }</text>
                <rect x={percent(*position)} y="17" width="1" height="5" />
            </>
        }
    };
    html! {
        <div class="time-chart" role="table" aria-label="Total time and downtime">
            <div class="time-row is-head" role="row">
                <span role="columnheader">{ name_header }</span>
                <span role="columnheader" class="time-plot">
                    <span class="hidden">{ "Notes" }</span>
                    <svg height="22" aria-hidden="true">{ for chart.ticks.iter().map(tick) }</svg>
                </span>
                <span role="columnheader">{ "Total time" }</span>
                <span role="columnheader">{ "Downtime" }</span>
            </div>
            { for chart.bars.iter().map(row) }
        </div>
    }
}

/// Renders a bar of copy time followed by downtime. A migration that never converges fills the
/// width.
fn row(bar: &TimeBar) -> Html {
    let marks = match bar.segments {
        None => html! { <rect class="endless" x="0.5" y="3.5" width="100%" height="17" rx="3" /> },
        Some((0.0, down)) => {
            html! { <rect class="down" y="3" width={percent(down.max(0.5))} height="18" rx="3" /> }
        }
        // The last rectangle has a fixed width, which keeps a short downtime visible.
        Some((running, down)) => html! {
            <>
                <rect class="running" y="3" width={percent(running)} height="18" rx="3" />
                <rect class="down" x={percent(running)} width={percent(down)} height="24" rx="1.5" />
                <rect class="down" x={percent(running)} width="3" height="24" rx="1.5" />
            </>
        },
    };
    html! {
        <div class={classes!("time-row", bar.is_selected.then_some("is-selected"))} role="row">
            <span role="rowheader">{ &bar.name }</span>
            <span role="cell" class="time-plot">
                <svg height="24" aria-hidden="true">{ marks }</svg>
                if !bar.note.is_empty() {
                    <small>{ &bar.note }</small>
                }
            </span>
            <span role="cell">{ &bar.total }</span>
            <span role="cell">{ &bar.downtime }</span>
        </div>
    }
}

fn percent(share: f64) -> String {
    format!("{}%", headroom_text::chart::format_position(share))
}
