//! Draws a [`LoadChart`]: named host bars with a scale and a limit line.
//!
//! Positions and widths are fractions of the plot's width.
//!
//! A bar's `limit` is its host's usable memory, and its `misfit` is demand that does not fit there.
//! `is_short` refers to a shortage of capacity, not to the bar's length.

use headroom::base::words::capitalized;
use headroom::base::words::counted;
use yew::prelude::*;

use crate::kit::chart::width_class;
use crate::report::{BarState, LoadBar, LoadChart, Segment};

/// Up to this many hosts get tall bars.
const MAX_TALL_BARS: usize = 6;

/// Renders the axis and all bars. The hosts named in `proposed` are marked as not existing yet.
pub fn load_chart(chart: &LoadChart, proposed: &[String]) -> Html {
    let row = |bar: &LoadBar| {
        let is_proposed = proposed.contains(&bar.name);
        html! { <li key={bar.host} class="load-row" title={bar.description.clone()}>{ bar_cells(bar, is_proposed) }</li> }
    };
    html! {
        <div class={chart_class(chart)}>
            { axis(chart) }
            <ul aria-label="Memory on each host">{ for chart.bars.iter().map(row) }</ul>
            { unplaced_row(chart) }
        </div>
    }
}

/// The classes that size the rows and the name column.
pub fn chart_class(chart: &LoadChart) -> Classes {
    let longest = chart.bars.iter().map(|bar| bar.name.chars().count()).max();
    let name_width = match longest.unwrap_or(0) {
        ..=6 => None,
        7..=10 => Some("has-medium-names"),
        _ => Some("has-long-names"),
    };
    classes!("load-chart", name_width, (chart.bars.len() <= MAX_TALL_BARS).then_some("is-tall"))
}

fn percent(share: f32) -> String {
    format!("{:.2}%", share * 100.0)
}

/// The scale, with the usable memory and the header of the values.
pub fn axis(chart: &LoadChart) -> Html {
    // The limit's label ends at its line. Tick labels that would overlap it are hidden.
    let (limit, limit_label) = chart
        .limit
        .as_ref()
        // Without a limit on the axis, no tick is near it.
        .map_or((f32::MAX, ""), |(position, label)| (*position, label));
    let step = chart.ticks.get(1).map_or(1.0, |(position, _)| *position);
    let tick = |(index, (position, label)): (usize, &(f32, String))| {
        // A tick label is visible only if `text_to_fit` fits within `distance`. A narrow plot
        // therefore drops the labels near the limit, and every other one of the rest.
        let (text_to_fit, distance) = if *position > limit {
            (label.clone(), position - limit)
        } else if limit - position < step * 2.0 {
            (format!("{limit_label}{label}"), limit - position)
        } else if index % 2 == 1 {
            (format!("0 GiB{label}"), step)
        } else {
            (String::new(), 1.0)
        };
        let class = width_class(&text_to_fit, f64::from(distance))?;
        let anchor = match position {
            ..0.01 => "start",
            0.96.. => "end",
            _ => "middle",
        };
        Some(
            html! { <text {class} x={percent(*position)} y="12" text-anchor={anchor}>{ label }</text> },
        )
    };
    html! {
        <div class="load-row load-axis" aria-hidden="true">
            <span class="plot">
                // The key recreates the labels, so that a new scale does not count as a layout
                // shift.
                <svg key={format!("{step} {limit}")}>
                    { for chart.ticks.iter().enumerate().filter_map(tick) }
                    if let Some((position, label)) = &chart.limit {
                        <text class="load-usable" x={percent(*position)} y="12" text-anchor={if *position < 0.3 { "start" } else { "end" }}>{ label }</text>
                    }
                </svg>
            </span>
            <span key={chart.value_header.clone()} class="load-value">{ &chart.value_header }</span>
        </div>
    }
}

/// A segment of a bar. A minimum width keeps tiny amounts visible.
fn rect(class: &'static str, from: f32, width: f32) -> Html {
    html! { <rect {class} x={percent(from)} width={percent(width.max(0.004))} height="100%" rx="5" /> }
}

/// A label at the start of a span. A narrow span drops the suffix, or the whole label.
fn label(class: &'static str, from: f32, width: f32, segment: &Segment) -> Html {
    let (text, suffix) = (&segment.label, &segment.suffix);
    let Some(visibility) = width_class(text, f64::from(width)) else {
        return Html::default();
    };
    let suffix = width_class(&segment.text(), f64::from(width))
        .map(|class| html! { <tspan {class}>{ suffix.to_owned() }</tspan> });
    html! { <text class={classes!(class, visibility)} x={percent(from)} dx="6" y="50%">{ text.to_owned() }{ for suffix }</text> }
}

/// Draws a bar's segments from left to right: running VMs, restarted VMs, and the demand that does
/// not fit.
fn bar_shapes(bar: &LoadBar) -> Html {
    let running = &bar.running.width;
    match bar.state {
        BarState::Maintenance => return rect("load-empty", 0.0, 1.0),
        BarState::Failed => {
            return html! { <>{ rect("load-empty", 0.0, bar.limit) }{ label("load-muted", 0.0, bar.limit, &bar.running) }</> };
        }
        BarState::Serving | BarState::Stopped => {}
    }
    let used = bar.used();
    let end = used + bar.misfit.as_ref().map_or(0.0, |misfit| misfit.width);

    // A label may use only the part of its segment that is left of the limit line.
    let clipped_width = |from: f32, to: f32| to.min(bar.limit) - from;
    html! {
        <>
            { rect("load-track", 0.0, bar.limit) }
            if *running > 0.0 {
                { rect(if bar.state == BarState::Stopped { "load-misfit" } else { "load-running" }, 0.0, *running) }
            }
            if let Some(restarted) = &bar.restarted {
                { rect("load-restarted", *running, restarted.width) }
            }
            if let Some(misfit) = &bar.misfit {
                { rect("load-misfit", used, misfit.width) }
            }
            if bar.is_short && end > bar.limit {
                <rect class="load-over" x={percent(bar.limit)} width={percent(end - bar.limit)} height="100%" rx="2" />
            }

            { label("load-amount", 0.0, clipped_width(0.0, *running), &bar.running) }
            { for bar.restarted.iter().map(|segment| label("load-added", *running, clipped_width(*running, used), segment)) }
            { for bar.misfit.iter().map(|segment| label("load-missing", used, clipped_width(used, end), segment)) }
        </>
    }
}

/// The children of a `.load-row`: the name, the bar and the value.
pub fn bar_cells(bar: &LoadBar, is_proposed: bool) -> Html {
    let is_failed = bar.state == BarState::Failed;
    let is_bad = bar.is_short || is_failed || bar.state == BarState::Stopped;
    html! {
        <>
            <span class={classes!("load-name", is_failed.then_some("broken"))}>
                { &bar.name }
                if is_proposed { <small>{ "proposed" }</small> }
            </span>
            <span class="plot">
                <svg aria-hidden="true">
                    // The keys recreate changed elements, which avoids layout shifts.
                    <g key={format!("{} {}", bar.limit, bar.description)}>
                        { bar_shapes(bar) }
                        if bar.state != BarState::Maintenance {
                            <rect class="load-limit" x={percent(bar.limit)} />
                        }
                    </g>
                </svg>
            </span>
            <span key={bar.value.clone()} class={classes!("load-value", is_bad.then_some("broken"), (bar.state == BarState::Maintenance).then_some("soft"))}>{ &bar.value }</span>
            <span class="hidden">{ &bar.description }</span>
        </>
    }
}

/// The VMs that have no host and that no bar shows.
pub fn unplaced_row(chart: &LoadChart) -> Html {
    let Some(unplaced) = &chart.unplaced else {
        return Html::default();
    };
    // The label goes to the right of a short bar, and inside a long one.
    let from = if unplaced.width < 0.5 { unplaced.width } else { 0.0 };
    html! {
        <div class="load-row load-unplaced">
            <span class="load-name broken">{ if chart.bars.iter().any(|bar| bar.misfit.is_some()) { "Others down" } else { "Down" } }</span>
            <span class="plot">
                <svg role="img" aria-label={unplaced.text()}>
                    { rect("load-misfit", 0.0, unplaced.width) }
                    <text class="load-missing" x={percent(from)} dx="6" y="50%">{ unplaced.text() }</text>
                </svg>
            </span>
        </div>
    }
}

/// The legend for the marks that occur in a chart, followed by a footnote.
pub fn load_legend(chart: &LoadChart, footnote: &str) -> Html {
    let any_bar = |test: fn(&LoadBar) -> bool| chart.bars.iter().any(test);
    let misfit = chart.bars.iter().find_map(|bar| bar.misfit.as_ref());
    // The CSS class of each mark, and its text if the legend should list it.
    let entries = [
        ("is-running", any_bar(|bar| bar.state == BarState::Serving).then(|| "Running".to_owned())),
        (
            "is-restarted",
            any_bar(|bar| bar.restarted.is_some()).then(|| capitalized(chart.arrival.phrase())),
        ),
        ("is-misfit", misfit.map(|misfit| format!("Does not fit: {}", misfit.text()))),
        ("is-misfit", any_bar(|bar| bar.state == BarState::Stopped).then(|| "Stopped".to_owned())),
        (
            "is-over",
            any_bar(|bar| bar.is_short && bar.misfit.is_none() && bar.used() > bar.limit)
                .then(|| "Over the limit".to_owned()),
        ),
        ("is-limit", chart.limit.is_none().then(|| "Usable memory".to_owned())),
    ];
    // A single kind of mark needs no legend.
    let is_needed = entries.iter().filter(|(_, text)| text.is_some()).count() > 1;
    let entry =
        |(class, text): (&'static str, Option<String>)| Some(html! { <li {class}>{ text? }</li> });
    html! {
        <div class="load-legend">
            if is_needed { <ul aria-label="Legend">{ for entries.into_iter().filter_map(entry) }</ul> }
            if !footnote.is_empty() { <p>{ footnote.to_owned() }</p> }
        </div>
    }
}

/// The number of hosts that a chart leaves out, as a sentence. Empty if it shows all.
pub fn omitted_note(chart: &LoadChart) -> String {
    match chart.omitted {
        0 => String::new(),
        number => {
            format!("{} not shown.", counted(number as u64, "more host is", "more hosts are"))
        }
    }
}
