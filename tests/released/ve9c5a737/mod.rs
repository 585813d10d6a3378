//! Release e9c5a737.

mod functions;
mod paths;
mod program;
mod types;
