//! Release 3.

mod functions;
mod paths;
mod program;
mod types;
