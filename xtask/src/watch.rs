//! Detects source changes by polling timestamps a few times per second. For a hundred files this is
//! cheaper than operating system events, and it also works on shared and mounted folders.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

/// The paths that the web app is built from.
const WATCHED: [&str; 6] = ["crates", "src", "workbook", "www", "examples/plans", "Cargo.toml"];

const INTERVAL: Duration = Duration::from_millis(300);

/// The modification time and length of each source file at one moment.
#[derive(PartialEq)]
pub struct SourceSnapshot(BTreeMap<PathBuf, (Option<SystemTime>, u64)>);

impl SourceSnapshot {
    /// Takes a snapshot of the watched paths.
    pub fn now() -> Self {
        Self::scan(WATCHED.iter().map(|name| crate::root().join(name)))
    }

    /// Blocks until the sources differ from this snapshot and have been stable for one interval.
    pub fn wait_for_change(&self) {
        let mut previous = Self::now();
        loop {
            std::thread::sleep(INTERVAL);
            let current = Self::now();
            if current == previous && current != *self {
                return;
            }
            previous = current;
        }
    }

    fn scan(paths: impl Iterator<Item = PathBuf>) -> Self {
        let mut sources = Self(BTreeMap::new());
        for path in paths {
            sources.add(&path);
        }
        sources
    }

    fn add(&mut self, path: &Path) {
        let Ok(metadata) = std::fs::metadata(path) else {
            return;
        };
        if metadata.is_file() {
            self.0.insert(path.to_owned(), (metadata.modified().ok(), metadata.len()));
        } else if let Ok(entries) = std::fs::read_dir(path) {
            entries.flatten().for_each(|entry| self.add(&entry.path()));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn detects_created_modified_and_deleted_files() {
        let folder = std::env::temp_dir().join(format!("headroom-watch-{}", std::process::id()));
        let inner = folder.join("inner");
        std::fs::create_dir_all(&inner).unwrap();
        let snapshot = || SourceSnapshot::scan([folder.clone()].into_iter());
        let empty = snapshot();
        std::fs::write(inner.join("a.rs"), "1").unwrap();
        let created = snapshot();
        std::fs::write(inner.join("a.rs"), "12").unwrap();
        let modified = snapshot();
        std::fs::remove_dir_all(&folder).unwrap();
        assert!(empty != created && created != modified && modified != snapshot());
    }
}
