//! Writes files atomically, so that a failed write leaves the old content intact.

use std::fs::{self, File, Metadata};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

use crate::answer::Message;
use headroom::format::document;
use headroom::format::import::decode_text;

/// The longest chain of symbolic links that is followed, as on Linux.
const MAX_LINKS: usize = 40;

/// Creates or replaces a file. Devices and pipes, such as `/dev/stdout`, are written directly.
pub fn write(path: &Path, text: &str) -> Result<(), Message> {
    try_write(path, text.as_bytes()).map_err(|error| {
        let action = match error.kind() {
            ErrorKind::StorageFull | ErrorKind::QuotaExceeded | ErrorKind::FileTooLarge => {
                "Free some space, or choose another location."
            }
            ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem => {
                "Check that both the file and its directory are writable."
            }
            _ => "Check the path.",
        };
        let path = path.display();
        Message::error(format!("“{path}” cannot be written: {error}. {action}"))
    })
}

fn try_write(path: &Path, bytes: &[u8]) -> io::Result<()> {
    // Opening fails for a read-only file, which a rename would silently replace.
    let mut file = match File::options().append(true).open(path) {
        Ok(file) => file,
        Err(error) if error.kind() == ErrorKind::NotFound => {
            return replace(&follow_links(path), bytes, None);
        }
        Err(error) => return Err(error),
    };
    let (old, target) = (file.metadata()?, follow_links(path));
    // The standard streams share their position with the rest of the output.
    match descriptor(&target) {
        Some(1) => io::stdout().write_all(bytes),
        Some(2) => io::stderr().write_all(bytes),
        None if old.is_file() => {
            drop(file);
            replace(&target, bytes, Some(&old))
        }
        _ => file.write_all(bytes),
    }
}

/// The end of a chain of symbolic links, which need not exist. It stops at a file descriptor.
fn follow_links(path: &Path) -> PathBuf {
    let mut path = path.to_owned();
    for _ in 0..MAX_LINKS {
        match fs::read_link(&path) {
            Ok(target) if descriptor(&path).is_none() => path = directory(&path).join(target),
            _ => break,
        }
    }
    path
}

/// The file descriptor that a path such as `/dev/fd/1` refers to.
fn descriptor(path: &Path) -> Option<u32> {
    let number = path.file_name()?.to_str()?.parse().ok()?;
    (directory(path).canonicalize().ok()? == fs::canonicalize("/dev/fd").ok()?).then_some(number)
}

fn directory(path: &Path) -> &Path {
    let parent = path.parent().filter(|parent| *parent != Path::new(""));
    parent.unwrap_or(Path::new("."))
}

/// Writes a temporary file in the target's directory, and renames it once it is on disk.
fn replace(target: &Path, bytes: &[u8], old: Option<&Metadata>) -> io::Result<()> {
    let mut temporary = tempfile::Builder::new()
        .prefix(".headroom-")
        .make_in(directory(target), |path| create(path, old))?;
    let file = temporary.as_file_mut();
    file.write_all(bytes)?;
    file.sync_all()?;
    temporary.persist(target)?;
    Ok(())
}

/// Creates a file with the mode, group and owner of the old one.
#[cfg(unix)]
fn create(path: &Path, old: Option<&Metadata>) -> io::Result<File> {
    use std::os::unix::fs::{MetadataExt, OpenOptionsExt, fchown};

    let Some(old) = old else {
        return File::create_new(path);
    };
    let file = File::options().write(true).create_new(true).mode(0o600).open(path)?;
    // Only root can change the owner, and some file systems have neither owners nor modes.
    let _ = fchown(&file, None, Some(old.gid()));
    let _ = fchown(&file, Some(old.uid()), None);
    let _ = file.set_permissions(old.permissions());
    Ok(file)
}

/// Creates a file, which inherits the permissions of its directory.
#[cfg(not(unix))]
fn create(path: &Path, _old: Option<&Metadata>) -> io::Result<File> {
    File::create_new(path)
}

/// Whether writing to `path` would replace one of the input files.
pub fn is_input(path: &Path, inputs: &[PathBuf]) -> bool {
    let target = path.canonicalize().ok().filter(|target| target.is_file());
    target.is_some() && inputs.iter().any(|input| input.canonicalize().ok() == target)
}

/// Fails if writing to `path` would replace one of the input files.
pub fn protect_inputs(path: &Path, inputs: &[PathBuf]) -> Result<(), Message> {
    if is_input(path, inputs) {
        return Err(Message::error(format!(
            "“{}” is an input, and would be overwritten. Choose another file.",
            path.display()
        )));
    }
    Ok(())
}

/// Like [`protect_inputs`], but a plan file may be replaced with its next version.
pub fn protect_inputs_except_plan(path: &Path, inputs: &[PathBuf]) -> Result<(), Message> {
    if is_input(path, inputs) && read_text(path).is_some_and(|text| document::decode(&text).is_ok())
    {
        return Ok(());
    }
    protect_inputs(path, inputs)
}

/// The decoded content of a regular file.
pub fn read_text(path: &Path) -> Option<String> {
    let bytes = path.is_file().then(|| crate::input::read_bytes(path))?.ok()?;
    Some(decode_text(&bytes).ok()?.text)
}
