//! Waits for changes to the web app's sources, using the file events of the operating system.

use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver};
use std::time::Duration;

use notify::{Config, Event, EventKindMask, RecommendedWatcher, RecursiveMode, Watcher};

use crate::failure::{Failure, TaskResult};

/// The folders that the web app is built from.
const FOLDERS: [&str; 4] = ["crates", "src", "www", "examples/plans"];

/// The only file at the root that the build reads but does not write.
const MANIFEST: &str = "Cargo.toml";

/// An editor or Git writes several files within this time.
const QUIET_TIME: Duration = Duration::from_millis(200);

/// Collects changes from its creation on, including those made during a build.
pub struct SourceWatcher {
    _watcher: RecommendedWatcher,
    changes: Receiver<()>,
}

impl SourceWatcher {
    /// Starts watching the sources below `root`.
    pub fn new(root: &Path) -> TaskResult<Self> {
        // macOS reports resolved paths.
        let root = root.canonicalize().map_err(Failure::for_path(root))?;
        Self::start(root)
            .map_err(|error| Failure::new(format!("the sources cannot be watched: {error}.")))
    }

    fn start(root: PathBuf) -> notify::Result<Self> {
        let (sender, changes) = mpsc::channel();
        let base = root.clone();
        let on_event = move |event: notify::Result<Event>| {
            let paths = event.map(|event| event.paths).unwrap_or_default();
            if paths.iter().any(|path| is_source(path.strip_prefix(&base).unwrap_or(path))) {
                // The receiver is gone only while the watcher is being dropped.
                let _ = sender.send(());
            }
        };
        // Without the mask, reading a file would count as a change.
        let config = Config::default().with_event_kinds(EventKindMask::CORE);
        let mut watcher = RecommendedWatcher::new(on_event, config)?;
        // Editors replace files, so the manifest is watched through its folder.
        watcher.watch(&root, RecursiveMode::NonRecursive)?;
        for folder in FOLDERS {
            watcher.watch(&root.join(folder), RecursiveMode::Recursive)?;
        }
        Ok(Self { _watcher: watcher, changes })
    }

    /// Blocks until a source has changed and the writing has ended. Returns `false` if the watcher
    /// has stopped.
    pub fn wait_for_change(&self) -> bool {
        let has_changed = self.changes.recv().is_ok();
        while self.changes.recv_timeout(QUIET_TIME).is_ok() {}
        has_changed
    }
}

fn is_source(path: &Path) -> bool {
    path == Path::new(MANIFEST) || FOLDERS.iter().any(|folder| path.starts_with(folder))
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn reports_a_file_written_in_a_nested_folder() {
        let root = std::env::temp_dir().join(format!("headroom-watch-{}", std::process::id()));
        for folder in FOLDERS {
            fs::create_dir_all(root.join(folder).join("inner")).unwrap();
        }
        let watcher = SourceWatcher::new(&root).unwrap();
        fs::write(root.join("www/inner/a.rs"), "1").unwrap();
        assert!(watcher.wait_for_change());
        fs::remove_dir_all(&root).unwrap();
    }

    #[test]
    fn build_output_is_no_source() {
        let paths = ["Cargo.toml", "crates/model/src/lib.rs", "Cargo.lock", "target", "dist"];
        assert_eq!(paths.map(|path| is_source(path.as_ref())), [true, true, false, false, false]);
    }
}
