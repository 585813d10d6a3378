//! Data types for tables and charts, shared by the importer's preview and the text layer.

pub mod blocks;
pub mod drawing;
pub mod input;
pub mod navigation;

/// A labeled value on an axis.
#[derive(Debug, Clone, PartialEq)]
pub struct Tick {
    /// The label's position.
    pub at: f64,
    /// The value with its unit.
    pub label: String,
}

/// The length of an axis in chart coordinates.
pub const AXIS_LENGTH: f64 = 1000.0;

/// Formats a position with at most one decimal, which resolves a pixel on the largest screens.
pub fn format_position(position: f64) -> String {
    crate::units::fixed(position, 1)
}
