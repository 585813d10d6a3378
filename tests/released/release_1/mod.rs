//! Release 1.

mod example;
mod output;
