//! Draws a [`LoadChart`]: named host bars with a scale and a limit line.

use headroom::base::words::capitalised;
use yew::prelude::*;

use crate::kit::chart::width_class;
use crate::report::{BarState, LoadBar, LoadChart, Segment};

/// Up to this many hosts get tall bars.
const MAX_TALL_BARS: usize = 6;

/// A whole chart. The hosts named in `proposed` are marked as not existing yet.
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
    let names = match longest.unwrap_or(0) {
        ..=6 => None,
        7..=10 => Some("has-medium-names"),
        _ => Some("has-long-names"),
    };
    classes!(
        "load-chart",
        names,
        (chart.bars.len() <= MAX_TALL_BARS).then_some("is-tall")
    )
}

fn percent(share: f32) -> String {
    format!("{:.2}%", share * 100.0)
}

/// The scale, with the usable memory and the header of the values.
pub fn axis(chart: &LoadChart) -> Html {
    // The label of the limit ends at its line, and labels near it give way.
    let (limit, reach) = chart
        .limit
        .as_ref()
        .map_or((f32::MAX, ""), |(at, label)| (*at, label));
    let step = chart.ticks.get(1).map_or(1.0, |(at, _)| *at);
    let tick = |(number, (at, label)): (usize, &(f32, String))| {
        let (needed, distance) = if *at > limit {
            (label.clone(), at - limit)
        } else if limit - at < step * 2.0 {
            (format!("{reach}{label}"), limit - at)
        } else if number % 2 == 1 {
            (format!("0 GiB{label}"), step)
        } else {
            (String::new(), 1.0)
        };
        let class = width_class(&needed, f64::from(distance))?;
        let anchor = match at {
            ..0.01 => "start",
            0.96.. => "end",
            _ => "middle",
        };
        Some(html! { <text {class} x={percent(*at)} y="12" text-anchor={anchor}>{ label }</text> })
    };
    html! {
        <div class="load-row load-axis" aria-hidden="true">
            <span class="plot">
                // The key replaces the labels, so another scale does not count as a layout shift.
                <svg key={format!("{step} {limit}")}>
                    { for chart.ticks.iter().enumerate().filter_map(tick) }
                    if let Some((at, label)) = &chart.limit {
                        <text class="load-usable" x={percent(*at)} y="12" text-anchor={if *at < 0.3 { "start" } else { "end" }}>{ label }</text>
                    }
                </svg>
            </span>
            <span key={chart.value_header.clone()} class="load-value">{ &chart.value_header }</span>
        </div>
    }
}

fn rect(class: &'static str, from: f32, width: f32) -> Html {
    html! { <rect {class} x={percent(from)} width={percent(width.max(0.004))} height="100%" rx="5" /> }
}

/// A label at the start of a span. A narrow span drops the suffix, or the whole label.
fn label(class: &'static str, from: f32, width: f32, part: &Segment) -> Html {
    let (start, end) = (&part.label, &part.suffix);
    let Some(visibility) = width_class(start, f64::from(width)) else {
        return Html::default();
    };
    let end = width_class(&part.text(), f64::from(width))
        .map(|class| html! { <tspan {class}>{ end.to_owned() }</tspan> });
    html! { <text class={classes!(class, visibility)} x={percent(from)} dx="6" y="50%">{ start.to_owned() }{ for end }</text> }
}

fn marks(bar: &LoadBar) -> Html {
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
    let dividers: String = bar
        .dividers
        .iter()
        .map(|at| format!("M{at:.3} 0v1"))
        .collect();
    let within = |from: f32, to: f32| to.min(bar.limit) - from;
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
            if !dividers.is_empty() {
                <svg viewBox="0 0 1 1" preserveAspectRatio="none"><path class="load-dividers" d={dividers} /></svg>
            }
            { label("load-amount", 0.0, within(0.0, *running), &bar.running) }
            { for bar.restarted.iter().map(|part| label("load-added", *running, within(*running, used), part)) }
            { for bar.misfit.iter().map(|part| label("load-missing", used, within(used, end), part)) }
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
                    // The keys replace changed elements, so they do not count as layout shifts.
                    <g key={format!("{} {}", bar.limit, bar.description)}>
                        { marks(bar) }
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
    // A short bar has its label beside it.
    let from = if unplaced.width < 0.5 {
        unplaced.width
    } else {
        0.0
    };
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

/// The key of the marks that occur in a chart, with a footnote at its end.
pub fn load_legend(chart: &LoadChart, footnote: &str) -> Html {
    let any = |test: fn(&LoadBar) -> bool| chart.bars.iter().any(test);
    let misfit = chart.bars.iter().find_map(|bar| bar.misfit.as_ref());
    let entries = [
        (
            "is-running",
            any(|bar| bar.state == BarState::Serving).then(|| "Running".to_owned()),
        ),
        (
            "is-restarted",
            any(|bar| bar.restarted.is_some()).then(|| capitalised(chart.arrival.phrase())),
        ),
        (
            "is-misfit",
            misfit.map(|misfit| format!("Does not fit: {}", misfit.text())),
        ),
        (
            "is-misfit",
            any(|bar| bar.state == BarState::Stopped).then(|| "Stopped".to_owned()),
        ),
        (
            "is-over",
            any(|bar| bar.is_short && bar.misfit.is_none() && bar.used() > bar.limit)
                .then(|| "Over the limit".to_owned()),
        ),
        (
            "is-limit",
            chart.limit.is_none().then(|| "Usable memory".to_owned()),
        ),
    ];
    // One kind of mark needs no key.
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
