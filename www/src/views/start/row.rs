//! One row in a table of sizes, as it is typed or pasted.

/// The maximum number of rows in a form. For more VM sizes, an import is more practical.
pub const MAX_ROWS: usize = 12;

/// The texts of a row, which are its count, memory and CPUs.
pub type Row = [String; 3];
