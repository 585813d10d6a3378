//! Where do the marks of a chart go? Each chart becomes a [`Drawing`], which everybody shows alike.
//!
//! Values become positions on an axis: 0 is left or below, [`FULL`] is right or above. Here is the
//! geometry; the words around a chart are in [`crate::report`]. `docs/extending.md` tells how a
//! chart is added.

pub mod bars;
pub mod cells;
pub mod curves;
pub mod frontier;
pub mod hosts;
pub mod levels;
mod plot;
pub mod ranges;
pub mod runway;
mod scale;

pub use drawing::Drawing;
pub use headroom_model::presentation::{FULL, Tick, at, drawing, reading};
pub use scale::{Logarithmic, count_ticks, memory_ticks, time_ticks};
