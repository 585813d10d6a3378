//! Release 2.

mod paths;
mod program;
