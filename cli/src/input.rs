//! Reads the files, links and standard input that arguments name.

use std::ffi::OsStr;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use headroom_document::limits;
use headroom_import::{Content, File, Progress};
use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};

use crate::answer::{Refusal, refusal};
use crate::save::versions;
use crate::terminal::progress;
use crate::wildcards;

/// Reads files, or standard input for “-”. Files get names only if there are several.
pub fn read(files: &[PathBuf]) -> Result<Vec<File>, Refusal> {
    progress::stage("Reading the input");
    let names = match files {
        [_] => vec![String::new()],
        _ => names(files),
    };
    let read = |(name, file): (String, &PathBuf)| {
        let bytes = read_bytes(file)?;
        versions::remember(file, Some(&bytes));
        Ok(File { name, content: unpack(bytes)? })
    };
    names.into_iter().zip(files).map(read).collect()
}

/// The display name of each file. Links have no name, so they are numbered. Files with the same name
/// get as many of their folders as tell them apart.
pub fn names<'f>(files: impl IntoIterator<Item = &'f PathBuf>) -> Vec<String> {
    let files = Vec::from_iter(files);
    let ending = |file: &Path, parts: usize| {
        let mut names = Vec::from_iter(file.iter().rev().take(parts).map(OsStr::to_string_lossy));
        names.reverse();
        names.join("/")
    };
    let mut links = 0;
    let name = |file: &&PathBuf| {
        if as_link(file).is_some() {
            links += 1;
            return format!("link {links}");
        }
        let shared_parts = |other: &&PathBuf| {
            file.iter().rev().zip(other.iter().rev()).take_while(|(a, b)| a == b).count()
        };
        let others = files.iter().filter(|other| *other != file);
        ending(file, 1 + others.map(shared_parts).max().unwrap_or(0))
    };
    files.iter().map(name).collect()
}

/// The content of one file or link, or of standard input.
pub fn read_bytes(file: &Path) -> Result<Vec<u8>, Refusal> {
    if let Some(link) = as_link(file) {
        return Ok(link.as_bytes().to_vec());
    }
    let bytes = if file == Path::new("-") {
        progress::hidden_during(|| read_limited(io::stdin().lock()))
    } else {
        std::fs::File::open(file).and_then(read_limited)
    };
    bytes.map_err(|error| {
        let cause = if wildcards::is_pattern(file) {
            format!(
                "“{}” matches no file, or includes a folder that cannot be read.",
                file.display()
            )
        } else {
            format!("“{}” cannot be read: {error}.", file.display())
        };
        refusal(Problem::error(
            code::UNREADABLE_FILE,
            Place::Text,
            cause,
            "Check the path and its permissions, or use “-” for standard input.",
        ))
    })
}

/// The argument as a link, if it looks like one and no such file exists.
fn as_link(file: &Path) -> Option<&str> {
    let is_link = |text: &&str| {
        let mut prefixes = ["http://", "https://", "#"].iter();
        prefixes.any(|prefix| text.starts_with(prefix)) && !file.exists()
    };
    file.to_str().filter(is_link)
}

/// Unpacks a workbook into its sheets and an archive into its files, and leaves other content unchanged.
pub fn unpack(bytes: Vec<u8>) -> Result<Content, Refusal> {
    match headroom_workbook::content(bytes, &mut Progress::new(&mut |_| {})) {
        Content::Refused(problem) => Err(refusal(problem)),
        content => Ok(content),
    }
}

/// Reads at most one byte over the size limit, so that the importer can report the excess.
fn read_limited(source: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    source.take(limits::IMPORT_BYTES as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}
