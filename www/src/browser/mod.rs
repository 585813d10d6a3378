//! Wrappers for browser APIs: URL, storage, files, clipboard and workers. They contain no
//! application logic.

pub mod address;
pub mod clipboard;
pub mod dom;
pub mod files;
pub mod grid;
pub mod listen;
pub mod prerendered;
pub mod storage;
pub mod theme;
pub mod worker;
