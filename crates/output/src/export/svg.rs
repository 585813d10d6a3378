//! Renders a chart as a standalone SVG file in light colors, without styles, scripts or embedded fonts. The web app
//! converts it to PNG.
//!
//! From top to bottom, the file has a title, a caption, the rows and a legend. A row has a label on
//! the left, *marks* (bars, lines, dots and text) in the plot area, and a value (`figure`) on the
//! right. A mark's *tone* selects its color or hatching. Its `x` runs from 0 to `AXIS_LENGTH`, and
//! its `y` is in pixels below the top of the row. The lengths defined here are in pixels.

use headroom_text::chart::drawing::{Drawing, MIN_WIDTH, Mark, ROW_GAP, Row, Shape, Tone, path};
use headroom_text::chart::{AXIS_LENGTH, format_position};

use super::writer::Writer;

const WIDTH: f64 = 960.0;
const MARGIN: f64 = 24.0;
/// The width reserved for the value at the end of a row.
const VALUE_WIDTH: f64 = 160.0;
/// The height of a line of text.
const LINE_HEIGHT: f64 = 18.0;
/// The height of a note below a row.
const NOTE_HEIGHT: f64 = 16.0;
/// The assumed width of a character, for estimating the width of text.
const CHAR_WIDTH: f64 = 6.5;
/// The gap between the plot area and a row's label or value.
const TEXT_GAP: f64 = 12.0;
const MIN_LABEL_WIDTH: f64 = 72.0;
const MAX_LABEL_WIDTH: f64 = 300.0;
/// The title has a larger font than the caption, so fewer characters fit on a line.
const MAX_TITLE_LINE_CHARS: usize = 106;
/// The number of characters that fit in [`VALUE_WIDTH`] after the gap.
const MAX_VALUE_CHARS: usize = 22;
const MAX_NOTE_CHARS: usize = 100;
const TEXT_COLOR: &str = "#1b1e24";
const MUTED_COLOR: &str = "#555b66";

/// The horizontal extent of the marks, in pixels. The row labels to its left get the width of the
/// longest label, up to a limit.
#[derive(Clone, Copy)]
struct PlotArea {
    left: f64,
    width: f64,
}

impl PlotArea {
    fn for_drawing(drawing: &Drawing) -> PlotArea {
        let label_lengths = drawing.rows.iter().map(|row| row.name.chars().count());
        let label_width = label_lengths.max().unwrap_or(0) as f64 * CHAR_WIDTH;
        let left = MARGIN + label_width.clamp(MIN_LABEL_WIDTH, MAX_LABEL_WIDTH) + TEXT_GAP;
        PlotArea { left, width: WIDTH - VALUE_WIDTH - left }
    }

    /// Converts a position on the chart's axis to a pixel coordinate.
    fn pixel_x(self, x: f64) -> f64 {
        self.left + x / AXIS_LENGTH * self.width
    }
}

/// Renders a chart as an SVG document. `subject` is appended to its title.
pub(crate) fn svg(drawing: &Drawing, subject: &str) -> String {
    let plot = PlotArea::for_drawing(drawing);
    let title = format!("{} – {subject}", drawing.title);
    let title_lines = wrap(&title, MAX_TITLE_LINE_CHARS);
    let caption = wrap(&drawing.caption, ((WIDTH - 2.0 * MARGIN) / CHAR_WIDTH) as usize);
    let legend = Legend::new(&drawing.legend, plot);
    let rows_top = MARGIN + LINE_HEIGHT * (title_lines.len() + caption.len()) as f64 + 24.0;
    let legend_top = rows_top + drawing.rows.iter().map(row_height).sum::<f64>() + 8.0;
    let (width, total_height) =
        (format_position(WIDTH), format_position(legend_top + legend.height() + MARGIN));
    let view_box = format!("0 0 {width} {total_height}");
    let mut out = Writer::default();
    let attributes = [
        ("xmlns", "http://www.w3.org/2000/svg"),
        ("width", &*width),
        ("height", &total_height),
        ("viewBox", &view_box),
        ("font-family", "system-ui, sans-serif"),
        ("font-size", "12"),
        ("role", "img"),
    ];
    out.open("svg", &attributes);
    out.element("title", &[], &sanitize(&title));
    out.element("desc", &[], &sanitize(&drawing.caption));
    write_hatch_patterns(&mut out);
    let background = [("width", &*width), ("height", &total_height), ("fill", "#ffffff")];
    out.element("rect", &background, "");
    let mut y = MARGIN;
    out.open("g", &[("font-size", "15"), ("font-weight", "600")]);
    for line in title_lines {
        y += LINE_HEIGHT;
        draw_text(&mut out, (MARGIN, y - 4.0), "start", TEXT_COLOR, &line);
    }
    out.close("g");
    for line in caption {
        y += LINE_HEIGHT;
        draw_text(&mut out, (MARGIN, y), "start", MUTED_COLOR, &line);
    }
    let mut top = rows_top;
    for chart_row in &drawing.rows {
        draw_row(&mut out, chart_row, plot, top);
        top += row_height(chart_row);
    }
    legend.draw(&mut out, legend_top);
    out.close("svg");
    out.finish() + "\n"
}

/// Defines the fill patterns of hatched areas. Each pattern's id is the name of its tone.
fn write_hatch_patterns(out: &mut Writer) {
    const TILE_SIZE: &str = "6";
    out.open("defs", &[]);
    for (tone, lines) in Tone::HATCHES {
        let (name, color) = tone.style();
        let pattern = [
            ("id", name),
            ("width", TILE_SIZE),
            ("height", TILE_SIZE),
            ("patternUnits", "userSpaceOnUse"),
        ];
        out.open("pattern", &pattern);
        let background = [("width", TILE_SIZE), ("height", TILE_SIZE), ("fill", color)];
        out.element("rect", &background, "");
        // Faint enough to keep a bar's label readable.
        let (stroke, opacity) = match tone {
            Tone::Kept => (MUTED_COLOR, "0.6"),
            _ => ("#ffffff", "0.35"),
        };
        let attributes =
            [("d", lines), ("fill", "none"), ("stroke", stroke), ("stroke-opacity", opacity)];
        out.element("path", &attributes, "");
        out.close("pattern");
    }
    out.close("defs");
}

/// The fill for a tone, which is a color or a pattern.
fn fill(tone: Tone) -> String {
    let (name, color) = tone.style();
    if Tone::HATCHES.iter().any(|(hatched, _)| *hatched == tone) {
        format!("url(#{name})")
    } else {
        color.to_owned()
    }
}

fn row_height(row: &Row) -> f64 {
    let note = if row.note.is_empty() { 0.0 } else { NOTE_HEIGHT };
    row.height + note + ROW_GAP
}

/// Draws a row's label, value, note and marks, with its upper edge at `top`.
fn draw_row(out: &mut Writer, row: &Row, plot: PlotArea, top: f64) {
    let (left, right) = (plot.left, plot.pixel_x(AXIS_LENGTH));
    let name = truncate(&row.name, ((left - TEXT_GAP - MARGIN) / CHAR_WIDTH) as usize);
    // Centered in a bar or cell, and at the top of taller shapes.
    let baseline = top + row.height.min(20.0) / 2.0 + 4.0;
    draw_text(out, (left - TEXT_GAP, baseline), "end", TEXT_COLOR, &name);
    let value = truncate(&row.figure, MAX_VALUE_CHARS);
    draw_text(out, (right + TEXT_GAP, baseline), "start", MUTED_COLOR, &value);
    let note = truncate(&row.note, MAX_NOTE_CHARS);
    let note_baseline = top + row.height + NOTE_HEIGHT - 2.0;
    draw_text(out, (left, note_baseline), "start", MUTED_COLOR, &note);
    for row_mark in &row.marks {
        draw_mark(out, row, row_mark, plot, top);
    }
}

/// Draws one mark of the row whose upper edge is at `top`.
fn draw_mark(out: &mut Writer, row: &Row, mark: &Mark, plot: PlotArea, top: f64) {
    let to_pixels = |x: f64, y: f64| (plot.pixel_x(x), top + y);
    let (_, color) = mark.tone.style();
    let tooltip = row.tooltip(mark).unwrap_or_default();
    match &mark.shape {
        Shape::Area { x, width, y, height } => {
            let size = (width.max(MIN_WIDTH) / AXIS_LENGTH * plot.width, *height);
            draw_rectangle(out, to_pixels(*x, *y), size, mark.tone, &tooltip);
        }
        Shape::Lines(lines) => {
            let path = path(lines, to_pixels);
            let attributes = [
                ("d", &*path),
                ("fill", "none"),
                ("stroke", color),
                ("stroke-width", mark.tone.thickness()),
            ];
            out.element("path", &attributes, "");
        }
        Shape::Dot(x, y) => {
            let (x, y) = to_pixels(*x, *y);
            let dot = [
                ("cx", &*format_position(x)),
                ("cy", &format_position(y)),
                ("r", "3.5"),
                ("fill", color),
            ];
            draw_with_tooltip(out, "circle", &dot, &tooltip);
        }
        Shape::Text { x, y, aside: offset, text } => {
            let (x, y) = to_pixels(*x, *y);
            draw_text(out, (x + offset, y), Shape::anchor(*offset), color, text);
        }
    }
}

/// The legend, wrapped to as many lines as it needs.
struct Legend<'a> {
    /// Each entry as `(left edge, line index, (tone, label))`.
    entries: Vec<(f64, usize, &'a (Tone, String))>,
}

impl Legend<'_> {
    fn new(legend: &[(Tone, String)], plot: PlotArea) -> Legend<'_> {
        let (mut x, mut line) = (plot.left, 0);
        let entries = legend.iter().map(|entry| {
            // The swatch takes 20 pixels before the label, and a gap of 24 follows it.
            let width = 44.0 + CHAR_WIDTH * entry.1.chars().count() as f64;
            if x + width > WIDTH && x > plot.left {
                (x, line) = (plot.left, line + 1);
            }
            let positioned = (x, line, entry);
            x += width;
            positioned
        });
        Legend { entries: entries.collect() }
    }

    fn height(&self) -> f64 {
        self.entries.last().map_or(0.0, |(_, line, _)| (line + 1) as f64 * LINE_HEIGHT)
    }

    fn draw(&self, out: &mut Writer, top: f64) {
        for (x, line, (tone, label)) in &self.entries {
            let y = top + *line as f64 * LINE_HEIGHT;
            draw_rectangle(out, (*x, y), (14.0, 12.0), *tone, "");
            draw_text(out, (x + 20.0, y + 11.0), "start", MUTED_COLOR, label);
        }
    }
}

fn draw_rectangle(
    out: &mut Writer,
    (x, y): (f64, f64),
    (width, height): (f64, f64),
    tone: Tone,
    tooltip: &str,
) {
    let attributes = [
        ("x", &*format_position(x)),
        ("y", &format_position(y)),
        ("width", &format_position(width)),
        ("height", &format_position(height)),
        ("fill", &fill(tone)),
    ];
    draw_with_tooltip(out, "rect", &attributes, tooltip);
}

/// Writes an element, with a tooltip unless that is empty.
fn draw_with_tooltip(
    out: &mut Writer,
    tag: &'static str,
    attributes: &[(&str, &str)],
    tooltip: &str,
) {
    out.open(tag, attributes);
    if !tooltip.is_empty() {
        out.element("title", &[], &sanitize(tooltip));
    }
    out.close(tag);
}

/// Writes a text element, unless the text is empty.
fn draw_text(out: &mut Writer, (x, y): (f64, f64), anchor: &str, color: &str, text: &str) {
    if !text.is_empty() {
        let (x, y) = (format_position(x), format_position(y));
        let attributes = [("x", &*x), ("y", &y), ("text-anchor", anchor), ("fill", color)];
        out.element("text", &attributes, &sanitize(text));
    }
}

/// Replaces control characters and others that XML forbids with U+FFFD.
fn sanitize(text: &str) -> String {
    let is_forbidden = |c: char| c.is_control() || matches!(c, '\u{fffe}' | '\u{ffff}');
    text.chars().map(|c| if is_forbidden(c) { '\u{fffd}' } else { c }).collect()
}

/// Wraps text at whitespace to lines of at most `max_chars` characters. Longer words are truncated.
fn wrap(text: &str, max_chars: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if line.chars().count() + word.chars().count() < max_chars => {
                line.push(' ');
                *line += word;
            }
            _ => lines.push(truncate(word, max_chars)),
        }
    }
    lines
}

/// Truncates text to at most `max_chars` characters, including an ellipsis.
fn truncate(text: &str, max_chars: usize) -> String {
    if text.chars().count() <= max_chars {
        return text.to_owned();
    }
    let prefix = text.chars().take(max_chars.saturating_sub(1));
    prefix.chain(['…']).collect()
}
