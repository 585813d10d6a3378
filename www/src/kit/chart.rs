//! Renders a chart from the core as SVG. The style sheet supplies the colors.
//!
//! Every chart is one tab stop. Arrow keys move between marks, a pointer or touch selects the
//! nearest one, and a tooltip describes it. Positions are percentages, so a chart fits any width,
//! and container queries hide the labels that would overlap.
//!
//! A drawing has rows, each rendered as a *lane* with a name, *marks* (bars, lines, dots and
//! labels) and a value (`figure`). In a row, `x` runs from 0 to `AXIS_LENGTH`, while `y` and a
//! label's horizontal offset (`aside`) are in pixels.

use headroom_text::chart::drawing::{Drawing, MIN_WIDTH, Mark, Row, Shape, Tone, path};
use headroom_text::chart::navigation::{Direction, MarkPosition};
use headroom_text::chart::{AXIS_LENGTH, format_position};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::names::CommonAffixes;
use crate::shared::Shared;

/// Names longer than this lose their common prefix and suffix.
const MAX_NAME_CHARS: usize = 16;
/// If a name and a value together are longer than this, narrow charts put both above the marks.
const MAX_INLINE_CHARS: usize = 18;
/// The average width of a character of a label, in pixels.
const CHAR_WIDTH: f64 = 7.0;
/// How far grid lines extend beyond their row, in pixels, so that they join across rows.
const GRID_OVERHANG: f64 = 9.0;

/// The common prefix and suffix of long row names.
fn common_affixes<'a>(rows: impl Iterator<Item = &'a Row>) -> CommonAffixes<'a> {
    CommonAffixes::from_names(rows.map(|row| row.name.as_str()), MAX_NAME_CHARS)
}

/// The class that hides a label unless its `.plot` is wide enough. `share` is the part of the plot's
/// width that the label may take. `None`: the label never fits.
pub fn width_class(label: &str, share: f64) -> Option<&'static str> {
    // Plot widths in pixels, ascending. Each class needs a container query in the style sheet.
    const WIDTHS: [(f64, &str); 6] = [
        (140.0, "from-140"),
        (220.0, "from-220"),
        (300.0, "from-300"),
        (400.0, "from-400"),
        (500.0, "from-500"),
        (720.0, "from-720"),
    ];
    let needed = label.chars().count() as f64 * CHAR_WIDTH + 8.0;
    let fitting = WIDTHS.iter().find(|(width, _)| width * share >= needed);
    fitting.map(|(_, class)| *class)
}

/// The content of a chart.
#[derive(Properties, PartialEq)]
pub struct ChartProps {
    /// The geometry and the labels.
    pub drawing: Shared<Drawing>,
}

/// A chart under its title and its caption.
#[component]
pub fn Chart(props: &ChartProps) -> Html {
    let drawing = &props.drawing;
    let selected = use_state_eq(|| None::<MarkPosition>);
    let onkeydown = {
        let (drawing, selected) = (drawing.clone(), selected.clone());
        Callback::from(move |event: KeyboardEvent| {
            let direction = match event.key().as_str() {
                "ArrowRight" => Direction::Next,
                "ArrowLeft" => Direction::Previous,
                "ArrowDown" => Direction::Down,
                "ArrowUp" => Direction::Up,
                "Home" => Direction::First,
                "End" => Direction::Last,
                _ => return,
            };
            event.prevent_default();
            selected.set(drawing.step(*selected, direction));
        })
    };
    let on_pointer = {
        let (drawing, selected) = (drawing.clone(), selected.setter());
        Callback::from(move |event: PointerEvent| {
            if let Some(position) = nearest_mark(&drawing, &event) {
                selected.set(Some(position));
            }
        })
    };
    let label = format!("{} {}", drawing.title, drawing.caption);
    let description = selected.and_then(|position| drawing.tooltip(position));
    let affixes = common_affixes(drawing.rows.iter());
    let lane = |(row_index, row): (usize, &Row)| {
        let mark = selected.filter(|(row, _)| *row == row_index).map(|(_, mark)| mark);
        let class =
            classes!("lane", is_axis(row).then_some("is-axis"), is_plot(row).then_some("is-plot"));
        html! {
            <div {class} data-row={row_index.to_string()}>
                { lane_cells(row, affixes, mark) }
                { mark.and_then(|mark| tooltip(row, mark)).unwrap_or_default() }
            </div>
        }
    };
    let longest = |text: &dyn Fn(&Row) -> usize| drawing.rows.iter().map(text).max().unwrap_or(0);
    let name_and_value_chars = longest(&|row| affixes.shorten(&row.name).chars().count())
        + longest(&|row| row.figure.chars().count());
    let class = classes!(
        "chart",
        "lanes",
        (name_and_value_chars > MAX_INLINE_CHARS).then_some("has-long-labels"),
        drawing.rows.iter().any(is_plot).then_some("has-plot"),
        (drawing.rows.len() > 10).then_some("is-dense"),
    );
    html! {
        <figure>
            if !label.trim().is_empty() {
                <figcaption>
                    if !drawing.title.is_empty() {
                        <strong>{ &drawing.title }</strong>{ " " }
                    }
                    { &drawing.caption }
                </figcaption>
            }
            <div {class} role="application" aria-roledescription="chart" aria-label={label} tabindex="0"
                {onkeydown} onpointerdown={on_pointer.clone()} onpointermove={on_pointer}>
                { for drawing.rows.iter().enumerate().map(lane) }
            </div>
            <p class="readout hidden" aria-live="polite">
                { description.unwrap_or_else(|| "Point at the chart, or use the arrow keys.".to_owned()) }
            </p>
            { legend(&drawing.legend) }
        </figure>
    }
}

/// Whether a row contains only the labels of a horizontal axis.
fn is_axis(row: &Row) -> bool {
    let is_text = |mark: &Mark| matches!(mark.shape, Shape::Text { .. });
    row.name.is_empty() && row.marks.iter().all(is_text)
}

/// Whether a row has a vertical axis, whose labels extend to the left of the marks.
fn is_plot(row: &Row) -> bool {
    let is_left = |mark: &Mark| matches!(mark.shape, Shape::Text { x: 0.0, aside: offset, .. } if offset < 0.0);
    row.marks.iter().any(is_left)
}

/// The description of the selected mark, on the mark's side of the chart.
fn tooltip(row: &Row, mark: usize) -> Option<Html> {
    let mark = row.marks.get(mark)?;
    let is_right = match mark.shape {
        Shape::Area { x, .. } | Shape::Dot(x, _) | Shape::Text { x, .. } => x > AXIS_LENGTH / 2.0,
        Shape::Lines(_) => false,
    };
    let class = classes!("chart-tip", is_right.then_some("is-right"));
    Some(html! { <span {class} aria-hidden="true" data-text={row.tooltip(mark)?}></span> })
}

/// The `(row, mark)` indices of the mark nearest to the pointer, among those with a description.
fn nearest_mark(drawing: &Drawing, event: &PointerEvent) -> Option<MarkPosition> {
    let target: Element = event.target()?.dyn_into().ok()?;
    let lane = target.closest("[data-row]").ok()??;
    let row_index = lane.get_attribute("data-row")?.parse().ok()?;
    let (x, y) = relative_position(&lane.query_selector("svg").ok()??, event);
    drawing.nearest(row_index, (x * AXIS_LENGTH, y * drawing.rows.get(row_index)?.height))
}

/// The position of the pointer in an element, as shares of its width and height.
pub fn relative_position(element: &Element, event: &MouseEvent) -> (f64, f64) {
    let bounds = element.get_bounding_client_rect();
    let fraction = |from: f64, to: i32, length: f64| (f64::from(to) - from) / length.max(1.0);
    (
        fraction(bounds.left(), event.client_x(), bounds.width()),
        fraction(bounds.top(), event.client_y(), bounds.height()),
    )
}

/// A color key for each tone.
pub fn legend(entries: &[(Tone, String)]) -> Html {
    let meaning = |(tone, meaning): &(Tone, String)| {
        let (class, _) = tone.style();
        html! {
            <li key={meaning.as_str()}>
                <svg class="key" aria-hidden="true">
                    <rect {class} width="100%" height="100%" rx="3" />
                </svg>
                { meaning }
            </li>
        }
    };
    if entries.is_empty() {
        return Html::default();
    }
    html! { <ul class="chart legend">{ for entries.iter().map(meaning) }</ul> }
}

/// The children of a `.lane`: its name, marks, value and note. `selected` is the index of a mark.
fn lane_cells(row: &Row, affixes: CommonAffixes<'_>, selected: Option<usize>) -> Html {
    let selected = selected.and_then(|selected| row.marks.get(selected));
    let is_axis = is_axis(row);
    let render_mark = |(index, item): (usize, &Mark)| {
        let visibility = if is_axis { tick_class(row, index) } else { bar_label_class(row, index) };
        mark(item, classes!(item.tone.style().0, visibility), row.height, is_axis)
    };
    html! {
        <>
            <span class="name" title={row.name.clone()}>{ affixes.shorten(&row.name) }</span>
            <span class="plot">
                <svg height={format_position(row.height)} aria-hidden="true">
                    { for row.marks.iter().enumerate().map(render_mark) }
                    // A separate group keeps the elements of the marks stable.
                    <g>{ for selected.map(|selected| mark(selected, classes!("read"), row.height, false)) }</g>
                </svg>
            </span>
            // The key replaces the element, so a new value does not count as a layout shift.
            <span key={row.figure.clone()} class="number">{ &row.figure }</span>
            if !row.note.is_empty() {
                <span class="note">{ &row.note }</span>
            }
        </>
    }
}

/// Hides every second label of an axis while the labels would overlap.
/// `None` means that the label is always visible.
fn tick_class(axis: &Row, index: usize) -> Option<&'static str> {
    let ticks = axis.marks.iter().filter_map(|mark| match &mark.shape {
        Shape::Text { x, text, .. } => Some((*x, text.as_str())),
        _ => None,
    });
    let steps = ticks.clone().zip(ticks.clone().skip(1));
    let step = steps.map(|((x, _), (next_x, _))| next_x - x).fold(AXIS_LENGTH, f64::min);
    let (_, longest) = ticks.max_by_key(|(_, text)| text.len())?;
    // The outer labels are not centered, so they need more than their share.
    (index % 2 == 1).then(|| width_class(longest, 0.8 * step / AXIS_LENGTH).unwrap_or("from-720"))
}

/// Hides the label of a bar while the bar is too narrow for it.
/// A bar's label is a text that directly follows the bar in `marks` and has the same `x`. Other
/// marks get `None`, and are always visible.
fn bar_label_class(row: &Row, index: usize) -> Option<&'static str> {
    match row.marks.get(index.checked_sub(1)?..=index)? {
        [
            Mark { shape: Shape::Area { x: start, width, .. }, .. },
            Mark { shape: Shape::Text { x, text, .. }, .. },
        ] if x == start => Some(width_class(text, width / AXIS_LENGTH).unwrap_or("from-720")),
        _ => None,
    }
}

/// Renders a mark (a bar, lines, a dot or a label) as SVG.
fn mark(mark: &Mark, class: Classes, row_height: f64, is_tick: bool) -> Html {
    let percent = |position: f64| format!("{}%", format_position(position / AXIS_LENGTH * 100.0));
    match &mark.shape {
        Shape::Area { x, width, y, height } => html! {
            <rect {class} x={percent(*x)} width={percent(width.max(MIN_WIDTH))} y={format_position(*y)} height={format_position(*height)} rx="3" />
        },
        // Paths cannot use percentages, so a nested SVG stretches them. Their stroke does not scale.
        Shape::Lines(lines) => {
            let extend_grid = |x, y: f64| match mark.tone {
                Tone::Grid if y < 0.0 => (x, -GRID_OVERHANG),
                Tone::Grid if y > row_height => (x, row_height + GRID_OVERHANG),
                _ => (x, y),
            };
            html! {
                <svg viewBox={format!("0 0 {AXIS_LENGTH} {}", format_position(row_height))} preserveAspectRatio="none">
                    <path {class} d={path(lines, extend_grid)} stroke-width={mark.tone.thickness()} />
                </svg>
            }
        }
        Shape::Dot(x, y) => {
            html! { <circle {class} cx={percent(*x)} cy={format_position(*y)} r="3.5" /> }
        }
        Shape::Text { x, y, aside: offset, text } => {
            // The outer labels of an axis stay inside the plot.
            let anchor = match x / AXIS_LENGTH {
                ..0.01 if is_tick => "start",
                0.96.. if is_tick => "end",
                _ => Shape::anchor(*offset),
            };
            html! { <text {class} x={percent(*x)} y={format_position(*y)} dx={format_position(*offset)} text-anchor={anchor}>{ text }</text> }
        }
    }
}

/// The hatch patterns of all charts, which keep results readable without color.
pub fn patterns() -> Html {
    let hatch = |(tone, lines): &(Tone, &'static str)| {
        html! {
            <pattern id={format!("hatch-{}", tone.style().0)} width="6" height="6" patternUnits="userSpaceOnUse">
                <rect width="6" height="6" /><path d={*lines} />
            </pattern>
        }
    };
    html! {
        <svg class="patterns" width="0" height="0" aria-hidden="true">{ for Tone::HATCHES.iter().map(hatch) }</svg>
    }
}
