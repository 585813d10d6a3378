//! Release 6b20559e.

mod output;
mod paths;
mod program;
