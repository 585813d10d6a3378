//! Tests of the input and output formats: exports, migration logs, JSON reports and the settings
//! form.

mod docs;
mod export;
mod log_cases;
mod logs;
mod module;
mod report;
mod settings;
