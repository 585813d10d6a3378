//! Release 3.

mod program;
