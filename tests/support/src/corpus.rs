//! Optional external test cases, from the folder that `HEADROOM_CORPUS` names.
//!
//! Every test that uses them also has its own cases, so none is empty without the corpus.

use std::fs;
use std::path::PathBuf;

/// The path of a file or folder in the corpus. Without a corpus, it reports that the calling test
/// skips those cases.
#[track_caller]
pub fn require(name: &str) -> Option<PathBuf> {
    let Some(corpus) = std::env::var_os("HEADROOM_CORPUS") else {
        crate::report_skip(&format!("the cases in `{name}` need HEADROOM_CORPUS"));
        return None;
    };
    Some(PathBuf::from(corpus).join(name))
}

/// Reads a subfolder of the corpus as sorted pairs of file stem and content. Without a corpus, it
/// reports the skip and returns no files.
#[track_caller]
pub fn files(subfolder: &str) -> Vec<(String, String)> {
    let Some(folder) = require(subfolder) else {
        return Vec::new();
    };
    let entries = fs::read_dir(folder).unwrap();
    let paths = entries.map(|entry| entry.unwrap().path());
    let mut files: Vec<(String, String)> = paths
        .map(|path| {
            let name = path.file_stem().unwrap().to_string_lossy().into_owned();
            (name, fs::read_to_string(&path).unwrap())
        })
        .collect();
    files.sort();
    files
}
