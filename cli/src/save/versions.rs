//! Remembers each file as this command first saw it, so that a save cannot overwrite a later change.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use super::write::is_same_file;
use crate::answer::Message;

/// Each path with the hash of its content, which is `None` if it did not exist.
static SEEN: Mutex<Vec<(PathBuf, Option<u64>)>> = Mutex::new(Vec::new());

/// Records the content of a file. Only the first record of a file counts.
pub fn remember(path: &Path, content: Option<&[u8]>) {
    let mut seen = SEEN.lock().unwrap_or_else(PoisonError::into_inner);
    seen.push((path.to_owned(), content.map(hash)));
}

/// Records the file that a command will save, if it reads standard input, which may come from that file.
pub fn remember_if_piped(inputs: &[PathBuf], target: Option<&Path>) {
    if let Some(path) = target.filter(|path| path.is_file())
        && inputs.iter().any(|input| input == Path::new("-"))
    {
        remember(path, std::fs::read(path).ok().as_deref());
    }
}

/// Fails if the file is no longer as it was first seen.
pub(super) fn check_unchanged(path: &Path) -> Result<(), Message> {
    let seen = SEEN.lock().unwrap_or_else(PoisonError::into_inner);
    let first = seen.iter().find(|(other, _)| is_same_file(other, path));
    if first.is_none_or(|(_, first)| *first == std::fs::read(path).ok().as_deref().map(hash)) {
        return Ok(());
    }
    Err(Message::error(format!(
        "Nothing was saved, because “{}” has changed while this command ran. Run the command again.",
        path.display()
    )))
}

fn hash(content: &[u8]) -> u64 {
    let mut hasher = DefaultHasher::new();
    content.hash(&mut hasher);
    hasher.finish()
}
