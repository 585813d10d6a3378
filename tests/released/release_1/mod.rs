//! Release 1.

mod example;
mod output;
mod paths;
mod program;
