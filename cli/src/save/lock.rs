//! Keeps other commands and signals away while files are replaced.

use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use same_file::Handle;
use signal_hook::consts::TERM_SIGNALS;

/// The exclusive right to replace files in a directory.
///
/// A saved file cannot carry the lock itself, because saving replaces it, and because a lock on Windows
/// also keeps readers out.
pub struct DirectoryLock {
    path: PathBuf,
    _file: Handle,
}

impl DirectoryLock {
    /// Waits until no other command saves in this directory.
    pub fn acquire(directory: &Path) -> io::Result<DirectoryLock> {
        let path = directory.join(".headroom.lock");
        loop {
            let file = File::options().read(true).append(true).create(true).open(&path)?;
            // Some file systems have no locks, such as NFS without its lock service. The check for a
            // changed file still protects a save there.
            let _ = file.lock();
            let file = Handle::from_file(file)?;
            // The previous owner removes the file before it releases the lock.
            if Handle::from_path(&path).is_ok_and(|current| current == file) {
                return Ok(DirectoryLock { path, _file: file });
            }
        }
    }
}

impl Drop for DirectoryLock {
    fn drop(&mut self) {
        // The next command reuses a file that stays.
        let _ = fs::remove_file(&self.path);
    }
}

/// Runs `work` to its end even if the command is interrupted, so that it can remove its temporary files.
pub fn uninterrupted<T>(work: impl FnOnce() -> T) -> T {
    let may_stop = Arc::new(AtomicBool::new(false));
    let signals = TERM_SIGNALS.iter();
    #[cfg(unix)]
    let signals = signals.chain(&[signal_hook::consts::SIGHUP]);
    for signal in signals {
        // This fails only for signals that cannot be caught.
        let _ = signal_hook::flag::register_conditional_default(*signal, may_stop.clone());
    }
    let result = work();
    may_stop.store(true, Ordering::SeqCst);
    result
}
