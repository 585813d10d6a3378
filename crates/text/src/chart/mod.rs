//! Chart geometry. Each chart becomes a [`Drawing`], which every renderer shows in the same way.
//!
//! Values become positions on an axis: 0 is left or bottom, and [`AXIS_LENGTH`] is right or top. The text around a chart is in
//! [`crate::report`]. `docs/development/extending.md` explains how to add a chart.

pub mod bars;
pub mod curves;
pub mod hosts;
mod plot;
pub mod ranges;
pub mod runway;
mod scale;

pub use drawing::Drawing;
pub use headroom_model::presentation::{AXIS_LENGTH, Tick, drawing, format_position, navigation};
pub use scale::{Logarithmic, count_ticks, labeled_memory_ticks, memory_ticks, time_ticks};
