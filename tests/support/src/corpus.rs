//! Optional external test cases, from the folder that `HEADROOM_CORPUS` names.
//!
//! Every test that uses them also has its own cases, so none is empty without the corpus.

use std::fs;

/// Reads a subfolder of the corpus as sorted pairs of file stem and content. Returns no files if
/// `HEADROOM_CORPUS` is not set.
pub fn files(subfolder: &str) -> Vec<(String, String)> {
    let Ok(corpus) = std::env::var("HEADROOM_CORPUS") else {
        return Vec::new();
    };
    let entries = fs::read_dir(format!("{corpus}/{subfolder}")).unwrap();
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
