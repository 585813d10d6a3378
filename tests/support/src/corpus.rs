//! Cases that the project does not carry: the folder that `HEADROOM_CORPUS` names.
//!
//! They come on top. Whoever asks for them has cases of its own, so that no test is empty without
//! them.

use std::fs;

/// The files of a part of the corpus by name, without endings; none where there is no corpus.
pub fn files(part: &str) -> Vec<(String, String)> {
    let Ok(corpus) = std::env::var("HEADROOM_CORPUS") else {
        return Vec::new();
    };
    let entries = fs::read_dir(format!("{corpus}/{part}")).unwrap();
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
