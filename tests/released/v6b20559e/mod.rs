//! Release 6b20559e.

mod example;
mod output;
mod paths;
mod program;
