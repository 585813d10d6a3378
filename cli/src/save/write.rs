//! Writes files atomically, so that a failed write leaves the old content intact.

use std::fs::{self, File, Metadata};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

use tempfile::NamedTempFile;

use crate::answer::Message;

/// The longest chain of symbolic links that is followed, as on Linux.
const MAX_LINKS: usize = 40;

/// The new content of a file. It is on disk, but has not replaced the old one.
pub struct Staged {
    temporary: NamedTempFile,
    target: PathBuf,
    directory: PathBuf,
}

impl Staged {
    /// The canonical path of the directory that contains the file.
    pub fn directory(&self) -> &Path {
        &self.directory
    }

    /// Replaces the old content.
    pub fn commit(self) -> Result<(), Message> {
        #[cfg(windows)]
        if self.target.exists() {
            let result = replace_content(&self.target, self.temporary.into_temp_path());
            return result.map_err(|error| write_error(&self.target, &error));
        }
        let result = self.temporary.persist(&self.target);
        result.map(drop).map_err(|failure| write_error(&self.target, &failure.error))
    }
}

/// Whether the path names a device, a pipe or a file descriptor, such as `/dev/stdout`.
pub fn is_stream(path: &Path) -> bool {
    descriptor(&follow_links(path)).is_some() || path.exists() && !path.is_file()
}

/// Whether two paths lead to the same file, which need not exist.
pub fn is_same_file(first: &Path, second: &Path) -> bool {
    let location = |path| {
        let target = follow_links(path);
        let mut name = target.file_name()?.to_owned();
        if cfg!(windows) {
            name = name.to_string_lossy().to_lowercase().into();
        }
        Some(directory(&target).canonicalize().ok()?.join(name))
    };
    first == second || location(first).is_some_and(|first| Some(first) == location(second))
}

/// Writes to a [stream](is_stream) at once.
pub fn write_stream(path: &Path, text: &str) -> Result<(), Message> {
    let bytes = text.as_bytes();
    // The standard streams share their position with the rest of the output.
    let result = match descriptor(&follow_links(path)) {
        Some(1) => io::stdout().write_all(bytes),
        Some(2) => io::stderr().write_all(bytes),
        _ => File::options().append(true).open(path).and_then(|mut file| file.write_all(bytes)),
    };
    result.map_err(|error| write_error(path, &error))
}

/// Writes a temporary file in the directory of the target.
pub fn stage(path: &Path, text: &str) -> Result<Staged, Message> {
    try_stage(path, text.as_bytes()).map_err(|error| write_error(path, &error))
}

/// Fails if the file or its directory cannot be written. It leaves nothing on disk.
pub fn check_writable(path: &Path) -> Result<(), Message> {
    let probe = || tempfile::tempfile_in(directory(&follow_links(path)));
    let result = writable_metadata(path).and_then(|_| probe());
    result.map(drop).map_err(|error| write_error(path, &error))
}

/// The metadata of a file, if it exists. Fails for a read-only file, which a rename would silently replace.
fn writable_metadata(path: &Path) -> io::Result<Option<Metadata>> {
    match File::options().append(true).open(path) {
        Ok(file) => file.metadata().map(Some),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        Err(error) => Err(error),
    }
}

fn try_stage(path: &Path, bytes: &[u8]) -> io::Result<Staged> {
    let old = writable_metadata(path)?;
    let target = follow_links(path);
    let mut temporary = tempfile::Builder::new()
        .prefix(".headroom-")
        .make_in(directory(&target), |path| create(path, old.as_ref()))?;
    let file = temporary.as_file_mut();
    #[cfg(target_os = "linux")]
    if old.is_some() {
        copy_acl(&target, file)?;
    }
    file.write_all(bytes)?;
    file.sync_all()?;
    Ok(Staged { temporary, directory: directory(&target).canonicalize()?, target })
}

/// The error for a path that cannot be written.
pub fn write_error(path: &Path, error: &io::Error) -> Message {
    let action = match error.kind() {
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded | ErrorKind::FileTooLarge => {
            "Free some space, or choose another location."
        }
        ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem => {
            "Check that both the file and its directory are writable."
        }
        _ => "Check the path.",
    };
    Message::error(format!("“{}” cannot be written: {error}. {action}", path.display()))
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

/// Gives a new file the access control list of the old one, in place of its directory's default.
/// Without it, the mode would grant the list's mask to the whole group.
#[cfg(target_os = "linux")]
fn copy_acl(old: &Path, new: &File) -> io::Result<()> {
    use rustix::fs::{XattrFlags, fremovexattr, fsetxattr, getxattr};
    use rustix::io::Errno;

    const NAME: &str = "system.posix_acl_access";
    /// The limit of an extended attribute on Linux.
    const MAX_BYTES: usize = 65_536;

    let mut acl = vec![0; MAX_BYTES];
    let result = match getxattr(old, NAME, &mut acl[..]) {
        Ok(length) => fsetxattr(new, NAME, &acl[..length], XattrFlags::empty()),
        Err(Errno::NODATA) => fremovexattr(new, NAME),
        Err(error) => Err(error),
    };
    match result {
        Err(Errno::NODATA | Errno::NOTSUP) => Ok(()),
        result => Ok(result?),
    }
}

/// Replaces a file, and keeps its access control list. A rename would give it that of its directory.
#[cfg(windows)]
fn replace_content(old: &Path, new: tempfile::TempPath) -> io::Result<()> {
    let flags = winsafe::co::REPLACEFILE::default();
    match winsafe::ReplaceFile(&old.to_string_lossy(), &new.to_string_lossy(), None, flags) {
        Ok(()) => Ok(()),
        Err(error) if old.exists() => Err(io::Error::from_raw_os_error(error.raw().cast_signed())),
        // It can fail after it has removed the old file.
        Err(_) => Ok(new.persist(old)?),
    }
}

/// Creates a file, which inherits the permissions of its directory.
#[cfg(not(unix))]
fn create(path: &Path, _old: Option<&Metadata>) -> io::Result<File> {
    File::create_new(path)
}
