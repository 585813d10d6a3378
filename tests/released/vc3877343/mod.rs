//! Release c3877343.

mod paths;
mod program;
