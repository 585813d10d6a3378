//! A renderer-independent chart, made of rows of marks between a name and a value.
//!
//! Horizontal positions run from 0 to [`AXIS_LENGTH`], so a chart scales to any width. Vertical positions are pixels from
//! the top of the row. The web app renders a drawing as elements, and `format::export` writes it to a
//! file.

use serde::{Deserialize, Serialize};

use super::{AXIS_LENGTH, Tick};

/// Height of a bar, in pixels.
pub const BAR_HEIGHT: f64 = 16.0;
/// Distance between two rows, in pixels.
pub const ROW_GAP: f64 = 10.0;
/// The minimum width of a rectangle, so that very short spans stay visible.
pub const MIN_WIDTH: f64 = 2.0;

/// A chart.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Drawing {
    /// The chart's title.
    pub title: String,
    /// A one-sentence summary. Empty if the surrounding section has one.
    pub caption: String,
    /// The rows from top to bottom, including the axis labels.
    pub rows: Vec<Row>,
    /// A label for each tone that needs an explanation.
    pub legend: Vec<(Tone, String)>,
}

/// A row of a chart.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct Row {
    /// The row's name, shown before the marks.
    pub name: String,
    /// A value after the marks; may be empty.
    pub figure: String,
    /// A note below the marks; may be empty.
    pub note: String,
    /// Height of the marks, in pixels.
    pub height: f64,
    /// The marks in painting order. Later ones cover earlier ones.
    pub marks: Vec<Mark>,
}

/// A visible element of a chart.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Mark {
    /// The meaning of the mark, which determines its color.
    pub tone: Tone,
    /// The mark's geometry.
    pub shape: Shape,
    /// The tooltip and accessible text of the mark, or empty. The row's name is added to it.
    pub title: String,
}

/// The geometry of a mark.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Shape {
    /// A filled rectangle.
    Area {
        /// Left edge.
        x: f64,
        /// Width in axis units.
        width: f64,
        /// Upper edge.
        y: f64,
        /// Height in pixels.
        height: f64,
    },
    /// Polylines of `(x, y)` points, all in the same style.
    Lines(Vec<Vec<(f64, f64)>>),
    /// A small disc centered on `(x, y)`.
    Dot(f64, f64),
    /// A text label.
    Text {
        /// The horizontal position.
        x: f64,
        /// The baseline of the text.
        y: f64,
        /// The offset from `x` in pixels, to the start of the text if positive and to its end if
        /// negative. Zero centers the text.
        aside: f64,
        /// The label's text.
        text: String,
    },
}

/// The meaning of a mark. Style sheets define a color for each tone.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Tone {
    /// VMs of more than 96 GiB.
    Huge,
    /// VMs of up to 96 GiB.
    Large,
    /// VMs of up to 24 GiB.
    Medium,
    /// VMs of up to 6 GiB.
    Small,
    /// VMs that restart on another host.
    Restarted,
    /// Capacity for VMs.
    Free,
    /// Memory that VMs may not use.
    Kept,
    /// The capacity limit.
    Limit,
    /// The line between two VMs.
    Divider,
    /// Work that takes time, such as the restart of VMs.
    Work,
    /// A migration or other transfer.
    Move,
    /// Waiting time.
    Wait,
    /// A proved success.
    Good,
    /// A warning, such as a tight result or a rule that is too strict.
    Strict,
    /// An undecided result.
    Open,
    /// A failure.
    Bad,
    /// A placeholder for a missing or pending result.
    Empty,
    /// Grid lines.
    Grid,
    /// An ordinary data line.
    Line,
    /// A highlighted data line, such as the one for the current plan.
    Own,
    /// A data point of the current plan.
    Point,
    /// A label next to a mark.
    Label,
    /// A label on a dark bar.
    Inside,
    /// An invisible area that gives several marks one tooltip.
    Together,
}

impl Tone {
    /// Returns the tone's CSS class and its color on a white background.
    pub fn style(self) -> (&'static str, &'static str) {
        match self {
            Tone::Huge => ("huge", "#2f4a70"),
            Tone::Large => ("large", "#51719c"),
            Tone::Medium => ("medium", "#809dc4"),
            Tone::Small => ("small", "#b0c4de"),
            Tone::Restarted => ("restarted", "#8a3a9c"),
            Tone::Free => ("room", "#e9eaec"),
            Tone::Kept => ("kept", "#f6f6f4"),
            Tone::Limit => ("limit", "#1b1e24"),
            Tone::Divider => ("divider", "#ffffff"),
            Tone::Work => ("work", "#51719c"),
            Tone::Move => ("move", "#8a3a9c"),
            Tone::Wait => ("wait", "#c9ccd2"),
            Tone::Good => ("good", "#177a41"),
            Tone::Strict => ("strict", "#875300"),
            Tone::Open => ("open", "#565c78"),
            Tone::Bad => ("bad", "#a11221"),
            Tone::Empty => ("empty", "#ffffff"),
            Tone::Grid => ("grid", "#d8dade"),
            Tone::Line => ("line", "#51719c"),
            Tone::Own => ("own", "#1d5bb5"),
            Tone::Point => ("point", "#8a3a9c"),
            Tone::Label => ("label", "#555b66"),
            Tone::Inside => ("inside", "#ffffff"),
            Tone::Together => ("together", "none"),
        }
    }

    /// The hatched tones, each with an SVG path in a 6-pixel square. Hatching keeps charts readable without color.
    pub const HATCHES: [(Tone, &str); 6] = {
        const DIAGONAL: &str = "M0 0L6 6M-1 5L1 7M5 -1L7 1";
        [
            (Tone::Kept, "M0 6L6 0M-1 1L1 -1M5 7L7 5"),
            (Tone::Restarted, DIAGONAL),
            (Tone::Move, DIAGONAL),
            (Tone::Bad, "M0 0L6 6M0 6L6 0"),
            (Tone::Open, "M0 3H3"),
            (Tone::Strict, "M3 0V6"),
        ]
    };

    /// The stroke width of lines in this tone, in pixels.
    pub fn thickness(self) -> &'static str {
        match self {
            Tone::Own => "2.5",
            Tone::Line | Tone::Limit => "1.5",
            _ => "1",
        }
    }
}

impl Shape {
    /// The text anchor for a horizontal offset.
    pub fn anchor(offset: f64) -> &'static str {
        match offset {
            0.0 => "middle",
            offset if offset < 0.0 => "end",
            _ => "start",
        }
    }
}

impl Row {
    /// A row that is `height` pixels high.
    pub fn new(name: impl Into<String>, value: impl Into<String>, height: f64) -> Row {
        Row { name: name.into(), figure: value.into(), height, ..Row::default() }
    }

    /// Creates a row with the tick labels of a horizontal axis.
    pub fn axis(ticks: &[Tick]) -> Row {
        let mut row = Row::new("", "", 12.0);
        for tick in ticks {
            row.text(Tone::Label, (tick.at, 10.0), 0.0, &tick.label);
        }
        row
    }

    /// Adds a mark above the others.
    pub fn draw(&mut self, tone: Tone, shape: Shape) {
        self.draw_with_tooltip(tone, shape, String::new());
    }

    /// Adds a mark with a tooltip, above the others.
    pub fn draw_with_tooltip(&mut self, tone: Tone, shape: Shape, tooltip: String) {
        self.marks.push(Mark { tone, shape, title: tooltip });
    }

    /// Adds a bar as high as the row, if it has any width.
    pub fn bar(&mut self, tone: Tone, x: f64, width: f64, tooltip: String) {
        if width > 0.0 {
            let (y, height) = (0.0, self.height);
            let area = Shape::Area { x, width, y, height };
            self.draw_with_tooltip(tone, area, tooltip);
        }
    }

    /// Adds a label at a point. See [`Shape::Text`] for the meaning of `offset`.
    pub fn text(&mut self, tone: Tone, (x, y): (f64, f64), offset: f64, text: &str) {
        let text = text.to_owned();
        self.draw(tone, Shape::Text { x, y, aside: offset, text });
    }

    /// Adds a vertical grid line at each tick, extended into the gaps to the adjacent rows.
    pub fn grid(&mut self, ticks: &[Tick]) {
        let (above, below) = (-ROW_GAP / 2.0, self.height + ROW_GAP / 2.0);
        let line = |tick: &Tick| vec![(tick.at, above), (tick.at, below)];
        self.draw(Tone::Grid, Shape::Lines(ticks.iter().map(line).collect()));
    }
}

/// Builds a [`Drawing::legend`] from tones and their labels.
pub fn legend<'a>(meanings: impl IntoIterator<Item = (Tone, &'a str)>) -> Vec<(Tone, String)> {
    let meanings = meanings.into_iter();
    meanings.map(|(tone, meaning)| (tone, meaning.to_owned())).collect()
}

/// Builds SVG path data for polylines. `transform` maps each point to output coordinates.
pub fn path(lines: &[Vec<(f64, f64)>], transform: impl Fn(f64, f64) -> (f64, f64)) -> String {
    let mut path = String::new();
    for line in lines {
        for (index, (x, y)) in line.iter().enumerate() {
            let (x, y) = transform(*x, *y);
            path.push(if index == 0 { 'M' } else { 'L' });
            path += &format!("{} {}", super::format_position(x), super::format_position(y));
        }
    }
    path
}

/// Scales `value` to axis units, so that `total` spans the entire axis.
pub fn scale_to_axis(value: f64, total: f64) -> f64 {
    value / total.max(1e-9) * AXIS_LENGTH
}
