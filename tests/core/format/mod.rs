//! Texts, links, files and bytes that go in and out.

mod docs;
mod export;
mod logs;
mod module;
mod report;
mod settings;
